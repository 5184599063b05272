/* The rows of the summary, in words. Only problem_table.c uses this. */
#ifndef CONCLAVE_PROBLEMS_PROBLEM_ROWS_H
#define CONCLAVE_PROBLEMS_PROBLEM_ROWS_H

#include "analysis/problems/problem_table.h"

/* The arguments are those of problem_table_of(). */
struct problem_row problem_row_of(struct arena *arena, const struct wording *wording,
                                  const struct problems *problems, const struct problem_sums *sums,
                                  enum problem_topic topic);

/* Whether a text must say that the availability includes the start. */
bool problem_start_matters(const struct problem_sums *p);

#endif
