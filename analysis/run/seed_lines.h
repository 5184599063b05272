/* What the seeds of one scenario say about its expectations, in lines. `tallies` has a place for
 * each expectation, and the texts live in the arena. */
#ifndef CONCLAVE_RUN_SEED_LINES_H
#define CONCLAVE_RUN_SEED_LINES_H

#include "analysis/problems/untested.h"
#include "analysis/runner/summary/tally.h"

bool seeds_skip_expectation(const struct scenario *scenario, const struct tally *tallies);
/* The steps that failed; with `shows_all`, also the expectations that did not. A failed expectation
 * is a struct failed_goal. */
const char *seeds_expectation_lines(struct arena *arena, struct palette p, bool shows_all,
                                    const struct scenario *scenario, const struct tally *tallies);
const char *seeds_untested_lines(struct arena *arena, const struct scenario *scenario,
                                 const struct untested *untested, const struct tally *tallies);
/* Why --strict fails, although no single run is to blame. */
const char *seeds_strict_lines(struct arena *arena, const struct scenario *scenario,
                               const struct untested *untested, const struct tally *tallies);

#endif
