/* Finds a short run that shows one false failover, so that a user can ask `why` about it. */
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/rate/estimate.h"
#include "analysis/runner/batch.h"
#include "analysis/runner/next.h"
#include "scenarios/language/text/units.h"
#include "sim/cluster/times.h"

#define EXAMPLE_SEEDS 40u
#define EXAMPLE_EVENTS 2000000u
#define START_MIN (30 * SECOND)
#define START_TIMEOUTS 10

static const char *duration_text(struct arena *arena, sim_ns time)
{
    char text[UNIT_TEXT_MAX];
    write_duration(text, time);
    return arena_format(arena, "%s", text);
}

static sim_ns rounded_up(sim_ns time, sim_ns unit)
{
    return sim_times(time / unit + (time % unit != 0), unit);
}

unsigned rate_example_changes(struct arena *arena, const struct rate_example *x,
                              struct override changes[EXAMPLE_CHANGES_MAX])
{
    unsigned count = 0;
    if (x->kind == EXAMPLE_STALL)
        changes[count++] = (struct override){
            "faults",
            arena_format(arena, "[{at: %s, for: %s, %s: %s}]", duration_text(arena, x->at),
                         duration_text(arena, rounded_up(x->length, MILLISECOND)),
                         fault_kinds[x->fault]->name, stall_target_names[x->target])};
    if (x->kind >= EXAMPLE_STALL && x->duration > 0)
        changes[count++] = (struct override){"duration", duration_text(arena, x->duration)};
    return count;
}

static bool take_run(void *context, const struct run_record *record)
{
    struct rate_example *x = context;
    const struct run_result *r = &record->result;
    for (uint32_t i = 0; i < r->election_count && r->status == WORLD_ENDED; i++) {
        const struct election_suspect suspect = r->elections[i].suspect;
        const bool follows_stall = suspect.length > 0 && suspect.spec == 0; /* the only fault */
        if (r->elections[i].false_failover == FALSE_FAILOVER_NONE
            || (x->kind == EXAMPLE_STALL && !follows_stall))
            continue;
        x->seed = r->seed;
        x->election = r->elections[i].number;
        return false;
    }
    return true;
}

/* Sets the seed and the election, if a run has a false failover. With EXAMPLE_STALL, the added
 * stall must be its cause. */
static bool try_seeds(struct rate_example *x, const struct scenario *scenario,
                      struct failure *failure)
{
    struct arena arena = {0};
    struct override changes[EXAMPLE_CHANGES_MAX];
    struct diagnostics wrong = {0};
    const unsigned count = rate_example_changes(&arena, x, changes);
    struct scenario *changed = scenario_changed(scenario, changes, count, &wrong);
    struct batch batch = {changed,
                          {1, EXAMPLE_SEEDS},
                          .budget = EXAMPLE_EVENTS,
                          .budget_cuts = true,
                          .without_hash = true};
    const bool good = changed == NULL || batch_run(&batch, take_run, x, failure);
    scenario_free(changed);
    diagnostics_clear(&wrong);
    arena_free(&arena);
    return good;
}

/* Whether stalls cause at least half of the rate. Only the plain runs count the other causes. */
static bool is_mostly_of_stalls(const struct rate *rate)
{
    return 2 * (double) rate->other_count <= rate_per_day(rate).value * rate->plain.days;
}

bool rate_find_example(struct rate *rate, const struct scenario *scenario, struct failure *failure)
{
    if (rate->example.kind != EXAMPLE_UNSOUGHT || rate_count(rate) == 0)
        return true;
    struct rate_example x = rate->example;
    if (x.length > 0 && is_mostly_of_stalls(rate)) {
        const sim_ns start = sim_times(times_timeout(scenario), START_TIMEOUTS);
        x.kind = EXAMPLE_STALL;
        x.at = start > START_MIN ? rounded_up(start, SECOND) : START_MIN;
        x.duration = scenario->duration < sim_times(x.at, 2) ? sim_times(x.at, 2) : 0;
        if (!try_seeds(&x, scenario, failure))
            return false;
    }
    if (x.election == 0) {
        /* A daily fault happens in each run. Otherwise, about every fourth run should do. */
        const double days = fmin(1 / rate_per_day(rate).value / 4, 1);
        const sim_ns wanted = rounded_up((sim_ns) (days * DAY), MINUTE);
        x.kind = EXAMPLE_AS_WRITTEN;
        x.duration = rate_is_of_daily_faults(rate) || wanted <= scenario->duration ? 0 : wanted;
        if (!try_seeds(&x, scenario, failure))
            return false;
    }
    x.kind = x.election == 0 ? EXAMPLE_NONE : x.kind;
    rate->example = x;
    return true;
}

const char *rate_example_command(struct arena *arena, const struct rate *rate,
                                 const struct scenario *scenario, const struct override *changes,
                                 unsigned change_count)
{
    if (rate->example.kind < EXAMPLE_STALL || strcmp(scenario->file, "-") == 0)
        return NULL;
    const char *name = next_name(arena, scenario->file);
    struct override *all = arena_array(arena, change_count + EXAMPLE_CHANGES_MAX, sizeof *all);
    for (unsigned i = 0; i < change_count; i++)
        all[i] = changes[i];
    change_count += rate_example_changes(arena, &rate->example, all + change_count);
    struct builder b;
    FILE *out = builder_open(&b, arena);
    repeat_write(out, &(struct repeat){scenario, name == scenario->file ? NULL : name,
                                       .seed = &rate->example.seed, .changes = all,
                                       .change_count = change_count, .command = "why"});
    fprintf(out, " --election %" PRIu32, rate->example.election);
    return builder_close(&b);
}
