/* Prints the checks of a judged sweep. */
#ifndef CONCLAVE_SEARCH_SWEEP_CHECK_LINES_H
#define CONCLAVE_SEARCH_SWEEP_CHECK_LINES_H

#include "analysis/run/verdict.h"
#include "analysis/search/sweep/goals.h"

/* `quiet`: only what fails or is undecided, and what another shard must show. */
void sweep_print_checks(struct sweep *s, bool quiet);
/* Only what was not tested, if that fails. `said`: the topics of untested.h that the output has
 * already. */
void sweep_print_gaps(struct sweep *s, unsigned said);
/* Only what more runs could not change. */
void sweep_print_certain_failures(struct sweep *s);
/* The warnings of a variant's summary and an empty line; or nothing. */
void sweep_print_problems(struct sweep *s, unsigned variant, const struct problem_table *table);
/* The checks of `run` for a sweep of one variant. `failure` is why it fails, or NULL. */
struct run_verdict sweep_run_verdict(struct sweep *s, const struct problem_table *table,
                                     const char *failure);

#endif
