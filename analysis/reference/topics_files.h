/* The pages of `describe` about files other than scenarios: those of systems, of log patterns, and
 * exports of logs. Their lists of keys come from the tables of the parsers. */
#ifndef CONCLAVE_REFERENCE_TOPICS_FILES_H
#define CONCLAVE_REFERENCE_TOPICS_FILES_H

#include <stddef.h>

#include "analysis/reference/topics.h"

typedef void file_key_visitor(void *context, const char *name, const char *about);

struct key_list {
    const char *heading;
    void (*visit)(file_key_visitor *visit, void *context);
};

struct file_topic {
    struct topic page;
    const struct key_list *lists; /* ends with a NULL heading */
};

/* Adds the page of an optional part, unless it is there already. */
void file_topic_register(const struct file_topic *topic);
/* NULL after the last page. */
const struct topic *file_topic_at(size_t index);

/* Calls the visitor for each key that the page lists. Other pages have no keys. */
void file_topic_visit(const char *topic, file_key_visitor *visit, void *context);
void file_topic_print_keys(const char *topic);

#endif
