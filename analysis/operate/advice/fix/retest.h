/* Validates a fix. A search picks the best of many candidates on the same few seeds, which biases
 * the winner's result. A retest runs the changed scenario with seeds that no search has used. It
 * may use the reserved part of the budget; if that runs out, the retest is untried, which is no
 * failure. A function with a `failure` returns false if *failure says why. */
#ifndef CONCLAVE_ADVICE_FIX_RETEST_H
#define CONCLAVE_ADVICE_FIX_RETEST_H

#include "analysis/operate/advice/fix/search.h"

#define RETEST_SKIPPED_SEEDS 1000u

/* Fills in c->retests[kind], once. `kind` comes from retest_kind_of(). */
bool fix_retest(struct fix_search *search, struct fix *c, enum retest_kind kind,
                struct failure *failure);
/* The first kind that has the same runs as this one. */
enum retest_kind retest_kind_of(const struct fix_search *search, enum retest_kind kind);
/* Fills in c->year. Runs with the stalls at their real rates override it if they disagree. */
bool fix_retest_year(struct fix_search *search, struct fix *c, struct failure *failure);

/* Runs any scenario with and without the changes. If it refuses them, they are untried. */
bool retest_scenario(const struct scenario *scenario, const struct fix_changes *changes,
                     struct budget *shared_budget, unsigned jobs, struct retest *result,
                     struct failure *failure);

#endif
