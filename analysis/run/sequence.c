#include "analysis/run/sequence.h"

#include "analysis/runner/sequence.h"

bool sequence_goes_on(struct objective_runs *runs, const struct scenario *scenario, uint64_t events,
                      bool has_failed)
{
    const uint64_t most = sequence_events_max(scenario);
    const enum sequence_limit limit = sequence_limit_of(runs->count, 2 * events, most);
    if (runs->count < SEQUENCE_FIRST_LOOK && limit == SEQUENCE_GOES_ON)
        return true;
    struct arena arena = {0};
    const struct objective_verdicts verdicts = objectives_judge(&arena, runs);
    const bool needs_runs = !has_failed && objectives_need_runs(&verdicts);
    runs->out_of_memory |= arena.failed;
    arena_free(&arena);
    if (needs_runs && limit != SEQUENCE_GOES_ON)
        sequence_tell_limit(limit, runs->count, most);
    return needs_runs && limit == SEQUENCE_GOES_ON;
}

bool sequence_record(bool is_auto, struct store *store, struct failure *failure)
{
    struct sweep_plan plan;
    if (!is_auto)
        return true;
    if (!store_read_plan(store, &plan, failure))
        return false;
    const struct sweep_plan own = {1, 1, 0, 1, SEEDS_CHOSEN};
    return plan.variant_count > 0 || store_plan(store, &own, failure);
}
