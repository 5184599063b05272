/* Recognizes the form of the input: plain lines, JSON, a table, or the fields of the journal. Each
 * form becomes lines with a time, a member and a message. */
#ifndef CONCLAVE_LOGS_FORMS_H
#define CONCLAVE_LOGS_FORMS_H

#include "analysis/operate/logs/read/events.h"

struct forms;

/* A line, or a part of a long line. A NUL follows the text, and the text can change. */
struct piece {
    char *text;
    size_t length;
    bool begins_line, ends_line;
    bool may_be_last; /* in its file */
};

struct forms *forms_create(struct log_events *e);
void forms_destroy(struct forms *f);

/* Call events_begin_file() before the first piece of a file, and check e->failure afterwards. */
void forms_add(struct forms *f, const struct piece *piece);
void forms_end_file(struct forms *f);

#endif
