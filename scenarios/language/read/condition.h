/* Reads the condition of a `wait` or a `check`, and the `when` of a fault. */
#ifndef CONCLAVE_LANGUAGE_CONDITION_H
#define CONCLAVE_LANGUAGE_CONDITION_H

#include "scenarios/language/read/reader.h"
#include "sim/steps/step.h"

/* The scalar as a condition for this step, whose kind and time are known. NULL after a diagnostic,
 * or when memory is out. */
const struct clause *read_condition(struct reader *r, const struct yaml *value,
                                    const struct scenario_step *step);

/* The same for the `when` of a fault: actions, joined by `or`. */
const struct clause *read_actions(struct reader *r, const struct yaml *value);

/* Whether conditions give the word a meaning of their own. Then `as` cannot make it a name. */
bool condition_has_word(const char *word);

/* Calls the visitor for each word that a condition can have, with its meaning. */
void condition_visit_words(void (*visitor)(void *context, const char *word, const char *about),
                           void *context);

/* By enum role; NULL at the end. */
extern const char *const condition_roles[];
/* "leader" for `primary` and `master`, as some systems call it; else the word itself. */
const char *condition_usual_role(const char *word);

#endif
