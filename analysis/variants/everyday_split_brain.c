#include "analysis/variants/everyday_split_brain.h"

#include <stdlib.h>

#include "analysis/base/memory.h"
#include "analysis/rate/split_brain.h"
#include "analysis/runner/stored_text.h"

static bool is_unsafe(const struct scores *run)
{
    return run->of[SCORE_SPLIT_BRAIN] > 0 || run->of[SCORE_STALE_WRITES] > 0
           || run->of[SCORE_LOST_WRITES] > 0;
}

bool contender_splits_only_everyday(struct database *d, const struct contender *c,
                                    bool *is_everyday, struct failure *failure)
{
    *is_everyday = false;
    if (!c->traits.splits_everyday || problems_have(&c->problems, PROBLEM_VIOLATION)
        || contender_runs_with(c, SCORE_DOUBLE_GRANTS) > 0)
        return true;
    uint64_t *seeds = memory_array(c->run_count, sizeof *seeds);
    size_t count = 0;
    for (const struct scores *run = c->runs; run < c->runs + c->run_count; run++)
        if (is_unsafe(run))
            seeds[count++] = run->seed;
    struct stored_scenario stored = {};
    bool good = stored_text_rebuild(d, c->runs[0].run, (struct rebuilding){0}, &stored, failure);
    if (good && stored.scenario != NULL) {
        struct other_causes other;
        good = split_brain_find_other_causes(stored.scenario, seeds, count, &other, failure);
        *is_everyday = other.problems == 0;
    }
    stored_scenario_free(&stored);
    free(seeds);
    return good;
}
