#include "analysis/rate/estimate.h"

#include "analysis/base/array.h"
#include "analysis/base/progress.h"
#include "analysis/rate/shared.h"
#include "analysis/rate/words.h"
#include "analysis/rate/writes.h"
#include "scenarios/language/text/units.h"

/* Without writes, a stalled disk would pass with any timeout. NULL: it needs or allows none. */
static struct scenario *with_missing_writes(const struct scenario *scenario)
{
    if (!scenario_lacks_writes(scenario))
        return NULL;
    char interval[UNIT_TEXT_MAX];
    struct diagnostics wrong = {0};
    write_duration(interval, writes_interval(scenario, WRITES_TO_DETECT));
    struct scenario *changed
        = scenario_changed(scenario, &(struct override){"workload.interval", interval}, 1, &wrong);
    diagnostics_clear(&wrong);
    return changed;
}

/* An example that was sought is one of the caller's own scenario. */
static void take_round(struct rate *rate, struct rate later, const struct scenario *scenario)
{
    if (rate->example.kind != EXAMPLE_UNSOUGHT)
        later.example = rate->example;
    later.is_undisturbed = !rate_has_hits(&later) && later.days > 0 && scenario_is_calm(scenario);
    later.single_stall = everyday_single_stall(scenario);
    *rate = later;
}

static bool go_on(struct rate *rate, struct shared_estimate *e, const struct scenario *scenario,
                  struct rate_test test, struct rate_work work, struct failure *failure)
{
    struct strata *strata = &e->strata;
    while (rate->rounds < strata->rounds && !rate_is_enough(rate, test))
        take_round(rate, e->rates[rate->rounds], scenario);
    if (rate_is_enough(rate, test))
        return true;
    struct rate_model model;
    model_open(&model, scenario);
    struct progress progress = progress_begin(work.is_quiet);
    bool good = true;
    while (!rate_is_enough(rate, test)
           && (good = strata_add_round(strata, &model, work.jobs, failure))) {
        size_t count = strata->rounds - 1;
        ARRAY_APPEND(&strata->arena, e->rates, count, strata_rate(strata, &model));
        if (strata->rounds > rate->rounds) /* a stored rate can have more rounds */
            take_round(rate, e->rates[strata->rounds - 1], scenario);
        if (progress_is_due(&progress))
            progress_say(&progress, "estimating the false failovers at a timeout of %s: %s",
                         phrase_time(model.scale.timeout).text, rate_cell(rate, test.limit).text);
    }
    progress_end(&progress);
    model_close(&model);
    return good;
}

bool rate_estimate(struct rate *rate, const struct scenario *scenario, struct rate_test test,
                   struct rate_work work, struct failure *failure)
{
    if (rate_is_enough(rate, test) || !everyday_exists(scenario))
        return true;
    struct scenario *with_writes = with_missing_writes(scenario);
    if (with_writes != NULL)
        scenario = with_writes;
    struct shared_estimate own = {};
    struct shared_estimate *e = work.is_altered ? &own : shared_estimate_take(scenario);
    const bool good = go_on(rate, e, scenario, test, work, failure);
    if (work.is_altered)
        arena_free(&own.strata.arena);
    else
        shared_estimate_release(e);
    scenario_free(with_writes);
    return good;
}
