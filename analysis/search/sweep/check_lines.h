/* Prints the checks of a judged sweep. */
#ifndef CONCLAVE_SEARCH_SWEEP_CHECK_LINES_H
#define CONCLAVE_SEARCH_SWEEP_CHECK_LINES_H

#include "analysis/search/sweep/sweep.h"

/* `quiet`: only what fails or is undecided, and what another shard must show. */
void sweep_print_checks(struct sweep *s, bool quiet);
/* Only what was not tested, if that fails. `said`: the topics of untested.h that the output has
 * already. */
void sweep_print_gaps(struct sweep *s, unsigned said);
/* Only what more runs could not change. */
void sweep_print_certain_failures(struct sweep *s);
/* The warnings of a variant's summary and an empty line; or nothing. */
void sweep_print_problems(struct sweep *s, unsigned variant);
/* Whether the output has room for causes and caveats. The table of several variants has none. */
bool sweep_prints_causes(const struct sweep *s);
void sweep_print_causes(const struct sweep *s);
/* Prints the caveats of a sweep that passes, and its bound. */
void sweep_print_pass(struct sweep *s);

#endif
