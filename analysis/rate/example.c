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

static constexpr unsigned LENGTH_TRIES = 3; /* each is half as long again */
static constexpr unsigned BISECTIONS = 5;
static constexpr uint64_t BISECTION_SEEDS
    = 8; /* with more, only bad luck would depose the leader */
/* At a lower rate, the runs of all seeds together would hardly have one. */
static constexpr double AS_WRITTEN_PER_DAY_MIN = 0.05;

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

static bool is_loss(const struct rate_example *x)
{
    return (fault_kinds[x->fault]->effects & FAULT_LOSES) != 0;
}

unsigned rate_example_changes(struct arena *arena, const struct rate_example *x,
                              struct override changes[EXAMPLE_CHANGES_MAX])
{
    unsigned count = 0;
    if (x->kind == EXAMPLE_STALL)
        changes[count++] = (struct override){
            "faults",
            arena_format(arena, "[{at: %s, for: %s, %s: %s%s}]", duration_text(arena, x->at),
                         duration_text(arena, rounded_up(x->length, MILLISECOND)),
                         fault_kinds[x->fault]->name, is_loss(x) ? "100%, of: " : "",
                         stall_target_names[x->target])};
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
static bool try_seeds(struct rate_example *x, const struct scenario *scenario, uint64_t seed_count,
                      struct failure *failure)
{
    struct arena arena = {0};
    struct override changes[EXAMPLE_CHANGES_MAX];
    struct diagnostics wrong = {0};
    const unsigned count = rate_example_changes(&arena, x, changes);
    struct scenario *changed = scenario_changed(scenario, changes, count, &wrong);
    struct batch batch = {changed,
                          {1, seed_count},
                          .budget = EXAMPLE_EVENTS,
                          .budget_cuts = true,
                          .without_hash = true};
    const bool good = changed == NULL || batch_run(&batch, take_run, x, failure);
    scenario_free(changed);
    diagnostics_clear(&wrong);
    arena_free(&arena);
    return good;
}

/* To two digits. */
static sim_ns round_length(sim_ns length)
{
    sim_ns unit = MILLISECOND;
    while (length >= 100 * unit)
        unit *= 10;
    return rounded_up(length, unit);
}

/* The example argues for a longer timeout, and a typical fault often deposes the leader at that
 * timeout, too. One that only just deposes the leader does not. */
static bool shorten_fault(struct rate_example *x, const struct scenario *scenario,
                          struct failure *failure)
{
    sim_ns harmless = 0;
    for (unsigned i = 0; i < BISECTIONS; i++) {
        struct rate_example shorter = *x;
        shorter.length = round_length(harmless + (x->length - harmless) / 2);
        shorter.election = 0;
        if (shorter.length >= x->length)
            return true;
        if (!try_seeds(&shorter, scenario, BISECTION_SEEDS, failure))
            return false;
        if (shorter.election != 0)
            *x = shorter;
        else
            harmless = shorter.length;
    }
    return true;
}

/* The typical fault can be just too short without the bad luck that came with it. */
static bool try_fault(struct rate_example *x, const struct scenario *scenario,
                      struct failure *failure)
{
    const sim_ns start = sim_times(times_timeout(scenario), START_TIMEOUTS);
    x->kind = EXAMPLE_STALL;
    x->at = start > START_MIN ? rounded_up(start, SECOND) : START_MIN;
    for (unsigned i = 0; i < LENGTH_TRIES && x->election == 0; i++) {
        if (i > 0)
            x->length = sim_add(x->length, x->length / 2);
        const sim_ns end = sim_add(sim_times(x->at, 2), x->length > x->at / 2 ? x->length : 0);
        x->duration = scenario->duration < end ? rounded_up(end, SECOND) : 0;
        if (!try_seeds(x, scenario, EXAMPLE_SEEDS, failure))
            return false;
    }
    return x->election == 0 || shorten_fault(x, scenario, failure);
}

static bool try_as_written(struct rate_example *x, double per_day, const struct scenario *scenario,
                           struct failure *failure)
{
    const double days = fmin(1 / per_day / 4, 1); /* about every fourth run should do */
    const sim_ns wanted = rounded_up((sim_ns) (days * DAY), MINUTE);
    x->kind = EXAMPLE_AS_WRITTEN;
    x->duration = wanted <= scenario->duration ? 0 : wanted;
    return per_day < AS_WRITTEN_PER_DAY_MIN || try_seeds(x, scenario, EXAMPLE_SEEDS, failure);
}

bool rate_find_example(struct rate *rate, const struct scenario *scenario, struct failure *failure)
{
    if (rate->example.kind != EXAMPLE_UNSOUGHT || !rate_has_hits(rate))
        return true;
    struct rate_example x = rate->example;
    /* A total loss only stands for a run of lost packets, so a real one comes first. */
    const bool has_loss = x.length > 0 && is_loss(&x);
    if (rate_is_of_stalls(rate) && !try_fault(&x, scenario, failure))
        return false;
    if (x.election == 0 && !try_as_written(&x, rate->per_day.value, scenario, failure))
        return false;
    if (x.election == 0 && has_loss && !try_fault(&x, scenario, failure))
        return false;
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
