#include "analysis/rate/stored.h"

#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/shell.h"
#include "analysis/rate/estimate.h"
#include "analysis/runner/repeat.h"
#include "analysis/runner/stored_text.h"
#include "analysis/store/stored_rates.h"
#include "analysis/store/sweep_plan.h"

/* Leaves stored->scenario NULL if no estimate is possible. */
static bool rebuild(struct database *d, struct kept_rate *kept, struct stored_scenario *stored,
                    struct failure *failure)
{
    struct sweep_plan plan = {0};
    if (!sweep_plan_of(d, &plan, failure))
        return false;
    const bool good = plan.shard_count > 1
                      || stored_text_rebuild(d, kept->run, (struct rebuilding){0}, stored, failure);
    kept->is_final = stored->scenario == NULL;
    return good;
}

const struct rate *rate_of_stored(struct database *d, int64_t run, struct rate_test test,
                                  struct failure *failure)
{
    struct kept_rate *kept = stored_rate_of(d, run, failure);
    if (kept == NULL)
        return NULL;
    if (kept->is_final || rate_is_enough(&kept->rate, test))
        return &kept->rate;
    struct stored_scenario stored = {0};
    bool good = rebuild(d, kept, &stored, failure);
    if (good && !kept->is_final)
        good = rate_estimate(&kept->rate, stored.scenario, test, database_rates(d)->work, failure);
    kept->is_final |= !rate_is_known(&kept->rate);
    kept->is_changed |= !kept->is_final;
    stored_scenario_free(&stored);
    return good ? &kept->rate : NULL;
}

static const char *command_of(struct database *d, const struct kept_rate *kept, struct arena *arena)
{
    const struct rate_example *x = &kept->rate.example;
    struct override changes[EXAMPLE_CHANGES_MAX];
    const unsigned count = rate_example_changes(arena, x, changes);
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fputs("conclave why", out);
    shell_put_path(out, database_path(d));
    fprintf(out, " %" PRId64, kept->run);
    repeat_put_settings(out, changes, count);
    fprintf(out, " --seed %" PRIu64 " --election %" PRIu32, x->seed, x->election);
    return builder_close(&b);
}

bool rate_stored_example(struct database *d, int64_t run, struct arena *arena, const char **command,
                         struct failure *failure)
{
    struct kept_rate *kept = stored_rate_of(d, run, failure);
    bool good = kept != NULL;
    *command = NULL;
    if (good && kept->rate.example.kind == EXAMPLE_UNSOUGHT && !kept->is_final) {
        struct stored_scenario stored = {0};
        good = rebuild(d, kept, &stored, failure)
               && (kept->is_final || rate_find_example(&kept->rate, stored.scenario, failure));
        kept->is_changed |= kept->rate.example.kind != EXAMPLE_UNSOUGHT;
        stored_scenario_free(&stored);
    }
    if (good && kept->rate.example.kind >= EXAMPLE_STALL)
        *command = command_of(d, kept, arena);
    return good;
}
