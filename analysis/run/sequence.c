#include "analysis/run/sequence.h"

#include "analysis/runner/sequence.h"

bool sequence_doubles(struct run_sums *sums)
{
    const uint64_t runs = sums->ledger->runs, most = sequence_events_max(sums->scenario);
    const enum sequence_limit limit = sequence_limit_of(runs, 2 * sums->events, most);
    if (runs < SEQUENCE_FIRST_LOOK && limit == SEQUENCE_GOES_ON)
        return true;
    struct arena arena = {0};
    const struct checks checks = run_sums_judge(sums, &arena);
    const struct sequence_state state
        = {.runs = runs,
           .has_failed = checks.variants->has_failed,
           .is_undecided = objectives_need_runs(checks.objectives),
           /* Without any goal, the runs look for a violated invariant. */
           .has_expectations = checks.expectation_count > 0 || !checks.has_objectives};
    arena_free(&arena);
    return sequence_goes_on(sequence_need_of(state), limit, runs, most);
}

bool sequence_record(bool is_auto, struct store *store, struct failure *failure)
{
    struct sweep_plan plan;
    if (!is_auto)
        return true;
    if (!store_read_plan(store, &plan, failure))
        return false;
    const struct sweep_plan own = {1, 1, 0, 1, SEEDS_CHOSEN};
    return plan.variant_count > 0 || store_plan(store, &own, NULL, failure);
}
