/* Finds where the files of the members do not fit together. `must_fit` in the system's file has the
 * rules. A wrong cause is worse than none, so only what the files surely set counts. */
#ifndef CONCLAVE_IMPORT_MISCONFIGURATIONS_H
#define CONCLAVE_IMPORT_MISCONFIGURATIONS_H

#include "analysis/operate/import/unread.h"
#include "scenarios/language/read/misconfiguration.h"

enum place_form {
    PLACES_AS_GIVEN,
    PLACES_SHORT /* for what travels: only the folders that tell the files apart */
};

/* The misconfigurations, in the order of the rules. No text has a value of the files
 * except the names of members. The cluster's arena owns the result. */
struct misconfigurations cluster_misconfigurations(struct cluster *c, enum place_form form);
/* Refuses the files with which a member does not start. False after such a diagnostic. */
bool cluster_check_startup(struct cluster *c);
/* Asks about each misconfiguration that something outside the input can prevent, and about the
 * system's `questions`: adds a note for each, and sets c->open_questions. */
void cluster_note_questions(struct cluster *c);
/* Adds an open question, unless the scenario ignores its name. */
void cluster_ask(struct cluster *c, struct unread asked);

#endif
