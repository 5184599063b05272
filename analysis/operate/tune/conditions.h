/* The user's goals and --require in the answer. */
#ifndef CONCLAVE_TUNE_CONDITIONS_H
#define CONCLAVE_TUNE_CONDITIONS_H

#include "analysis/operate/tune/search.h"

/* The first one, or NULL. */
const struct user_goal *tune_failed_goal(const struct tune *t, const struct tune_candidate *c);

/* Whether the search for the goals has ended with settings that fail one. */
bool tune_misses_goal(const struct tune *t);

/* A sentence for each goal that the present settings fail, and `after` it. */
void tune_write_failed_goals(const struct tune *t, FILE *out, const char *after);
void tune_write_no_solution(const struct tune *t, FILE *out);

/* These are about the choice; without one, about the present settings. */
/* A sentence about the first goal that has not passed; it begins with a space. */
void tune_write_open_goal(const struct tune *t, FILE *out);
void tune_print_conditions(const struct tune *t, FILE *out);
void tune_put_conditions(struct json *j, const struct tune *t);

#endif
