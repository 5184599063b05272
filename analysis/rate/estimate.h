/* Estimates the rate of false failovers of a scenario by importance sampling. The result depends
 * neither on the scenario's seeds, `runs` and `duration`, nor on the number of jobs. strata.h plans
 * the runs, and nominal_run.h explains one of them.
 *
 *     struct rate rate = {0};
 *     const struct rate_test test = {RATE_DECIDE, rate_limit_of_scenario(scenario)};
 *     if (rate_estimate(&rate, scenario, test, (struct rate_work){0}, failure))
 *         … rate_ruling(&rate, test.limit) … */
#ifndef CONCLAVE_RATE_ESTIMATE_H
#define CONCLAVE_RATE_ESTIMATE_H

#include "analysis/base/failure.h"
#include "analysis/rate/rule.h"
#include "scenarios/language/language.h"
#include "scenarios/language/text/arena.h"

/* Adds rounds of runs to *rate until it is enough for the test. Pass a rate of the same scenario to
 * go on with it. The rate stays unknown unless everyday_exists(). False: *failure says why. */
bool rate_estimate(struct rate *rate, const struct scenario *scenario, struct rate_test test,
                   struct rate_work work, struct failure *failure);

/* Looks for a short run with one of the false failovers, and sets rate->example. It does nothing
 * the second time. False: *failure says why. */
bool rate_find_example(struct rate *rate, const struct scenario *scenario, struct failure *failure);

#define EXAMPLE_CHANGES_MAX 2u
/* The --set with which `why` repeats the example. Returns their number; 0: there is no example. */
unsigned rate_example_changes(struct arena *arena, const struct rate_example *x,
                              struct override changes[EXAMPLE_CHANGES_MAX]);
/* "conclave why FILE --set … --seed 1 --election 2", or NULL without an example or a file.
 * `changes` come first, and can be NULL. */
const char *rate_example_command(struct arena *arena, const struct rate *rate,
                                 const struct scenario *scenario, const struct override *changes,
                                 unsigned change_count);

#endif
