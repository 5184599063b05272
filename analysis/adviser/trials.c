#include "analysis/adviser/trials.h"

#include <math.h>
#include <string.h>

#include "analysis/adviser/meanwhile.h"
#include "analysis/adviser/rates.h"
#include "analysis/adviser/testbed/writes.h"
#include "analysis/adviser/thresholds.h"
#include "sim/assert.h"
#include "sim/cluster/times.h"
#include "sim/faults/fault.h"
#include "sim/machine/clock.h"

#define CERTAINTY (UINT64_C(1) << 32) /* of a rate */

/* The trial of frequent faults has each fault this often, and so many timeouts between two. */
#define OCCURRENCES 4
#define APART_TIMEOUTS 20

/* How a trial differs from the scenario as written. */
struct variation {
    double stretch; /* of the faults' lengths, the latencies, the losses and the clocks' errors */
    bool is_calm, is_frequent;
};

/* ---- Warnings -------------------------------------------------------------------------------- */

static bool check(const struct result_job *job, const struct trial *)
{
    struct bench *bench = job->bench;
    struct count *counts = job->result->counts;
    struct warning_list list = {.skipped = WARNING_ON_FILE};
    struct warning warning;
    warning_list_add(&list, job->scenario, true);
    job->result->warnings
        = arena_array(bench->arena, bench->symptoms.capacity, sizeof(const char *));
    for (size_t i = 0; i < list.count; i++) {
        if (!warning_list_entry(&list, i, &warning))
            continue;
        const unsigned symptom = symptoms_of_warning(&bench->symptoms, &warning);
        if (counts[symptom].runs == 0)
            job->result->warnings[symptom] = arena_format(bench->arena, "%s", warning.words);
        count_add(&counts[symptom], 1);
    }
    warning_list_clear(&list);
    count_add(&counts[SYMPTOM_RANGE], value_ranges_have_absurd(&bench->ranges, job->scenario));
    count_add(&counts[SYMPTOM_HEARTBEAT],
              value_ranges_have_rare_heartbeat(&bench->ranges, job->scenario));
    count_add(&counts[SYMPTOM_LIMITS], !value_ranges_allow(&bench->ranges, job->scenario));
    job->result->depth = DEPTH_VERIFY;
    return true;
}

/* ---- Longer faults --------------------------------------------------------------------------- */

/* A copy in the arena; NULL if there is nothing to copy. */
static void *copy_of(struct arena *arena, const void *items, size_t count, size_t size)
{
    if (items == NULL || count == 0)
        return NULL;
    return memcpy(arena_array(arena, count, size), items, count * size);
}

static sim_ns stretched(sim_ns time, double factor)
{
    return (sim_ns) fmin((double) time * factor, (double) DISTRIBUTION_MAX / 2);
}

static int64_t stretched_signed(int64_t value, double factor, int64_t most)
{
    return (int64_t) copysign(fmin(fabs((double) value) * factor, (double) most), (double) value);
}

static void stretch_times(struct distribution *d, double factor, struct arena *arena)
{
    int64_t *table = copy_of(arena, d->table, d->table_count, sizeof *table);
    for (uint32_t i = 0; table != NULL && i < d->table_count; i++)
        table[i] = stretched(table[i], factor);
    if (table != NULL)
        d->table = table;
    d->a = stretched(d->a, factor);
    if (d->kind == DISTRIBUTION_UNIFORM || d->kind == DISTRIBUTION_NORMAL)
        d->b = stretched(d->b, factor);
}

/* A loss goes at most half way to 100 %. */
static uint64_t stretched_loss(uint64_t rate, double factor)
{
    return (uint64_t) fmin((double) rate * factor, (double) (CERTAINTY + rate) / 2);
}

static void stretch_link(struct link_conditions *link, double factor, struct arena *arena)
{
    stretch_times(&link->latency, factor, arena);
    link->loss = stretched_loss(link->loss, factor);
}

static void stretch_fault(struct fault_spec *f, double factor, struct arena *arena)
{
    const uint32_t effects = fault_kinds[f->kind]->effects;
    struct distribution *lengths = copy_of(arena, f->lengths, 1, sizeof *lengths);
    if (lengths != NULL) {
        stretch_times(lengths, factor, arena);
        f->lengths = lengths;
    }
    f->lasting
        = (struct sim_range){stretched(f->lasting.min, factor), stretched(f->lasting.max, factor)};
    if ((effects & (FAULT_DELAYS | FAULT_DEFERS)) != 0)
        stretch_times(&f->arguments.latency, factor, arena);
    if ((effects & FAULT_LOSES) != 0)
        f->arguments.rate = stretched_loss(f->arguments.rate, factor);
    f->arguments.by = stretched_signed(f->arguments.by, factor, DISTRIBUTION_MAX / 2);
    f->arguments.drift = stretched_signed(f->arguments.drift, factor, CLOCK_DRIFT_MAX_PPB);
}

/* Whether stretch_fault() changes it. */
static bool can_be_stretched(const struct fault_spec *f)
{
    const uint32_t effects = fault_kinds[f->kind]->effects;
    const bool moves_clock = f->arguments.by != 0 || f->arguments.drift != 0;
    return f->has_for || moves_clock
           || (effects & (FAULT_DELAYS | FAULT_DEFERS | FAULT_LOSES)) != 0;
}

/* Aim: a run cuts off no fault because it was stretched. So the run grows by as much as its longest
 * fault, and goes on for a timeout after a single one. A fault that is as long as the run has no
 * end to wait for. */
static sim_ns stretched_duration(const struct scenario *written, sim_ns duration, double factor,
                                 sim_ns timeout)
{
    double longest = (double) duration;
    for (uint32_t i = 0; i < written->fault_count; i++) {
        const struct fault_spec *f = &written->faults[i];
        if (!f->has_for || f->lasting.max >= duration)
            continue;
        const double length = (double) f->lasting.max;
        longest = fmax(longest, (double) duration + (factor - 1) * length);
        if (!f->recurring && f->at.max < duration)
            longest = fmax(longest, (double) f->at.max + factor * length
                                        + fmin((double) timeout, (double) duration));
    }
    return (sim_ns) longest;
}

static void stretch_recording(struct hiccup_source *source, double factor, struct arena *arena)
{
    struct recording *r = copy_of(arena, source->recording, 1, sizeof *r);
    struct recorded_stall *stalls
        = r != NULL ? copy_of(arena, r->stalls, r->count, sizeof *stalls) : NULL;
    if (stalls == NULL)
        return;
    for (uint32_t i = 0; i < r->count; i++)
        stalls[i].length = stretched(stalls[i].length, factor);
    r->stalls = stalls;
    source->recording = r;
}

/* ---- More frequent faults -------------------------------------------------------------------- */

static sim_ns mean_gap(const struct fault_spec *f)
{
    return f->at.min / 2 + f->at.max / 2;
}

/* The entries of `faults` and then of `hiccups`. */
static const struct fault_spec *entry_of(const struct scenario *s, uint32_t i)
{
    return i < s->fault_count ? &s->faults[i] : &s->hiccups[i - s->fault_count].fault;
}

static const struct recording *recording_of(const struct scenario *s, uint32_t i)
{
    return i < s->fault_count ? NULL : s->hiccups[i - s->fault_count].recording;
}

static bool is_rare(const struct scenario *s, uint32_t i)
{
    const struct fault_spec *f = entry_of(s, i);
    return f->recurring && recording_of(s, i) == NULL && mean_gap(f) > s->duration / 2;
}

/* The time between two of the rare faults; 0 if there are none. */
static sim_ns closer_gap(const struct scenario *s)
{
    double gap = 0;
    for (uint32_t i = 0; i < s->fault_count + s->hiccup_count; i++) {
        const struct fault_spec *f = entry_of(s, i);
        const double length = f->has_for && f->lengths == NULL ? (double) f->lasting.max : 0;
        if (is_rare(s, i))
            gap = fmax(gap, MUCH * length + APART_TIMEOUTS * (double) times_timeout(s));
    }
    return (sim_ns) gap;
}

/* A run must contain the rare faults, and each recording that is shorter than a day. */
static sim_ns frequent_duration(const struct scenario *s)
{
    double duration = fmax((double) s->duration, (OCCURRENCES + 0.5) * (double) closer_gap(s));
    for (uint32_t i = 0; i < s->fault_count + s->hiccup_count; i++) {
        const struct recording *r = recording_of(s, i);
        if (r != NULL && r->count > 0 && r->period < DAY - MINUTE)
            duration = fmax(duration, (double) r->period);
    }
    return (sim_ns) duration;
}

/* ---- The scenario ---------------------------------------------------------------------------- */

/* The scenario then borrows from the arena. */
static void vary(struct scenario *s, const struct variation *v, const struct bench *bench,
                 struct arena *arena)
{
    const sim_ns gap = v->is_frequent ? closer_gap(bench->scenario) : 0;
    struct fault_spec *faults = copy_of(arena, s->faults, s->fault_count, sizeof *faults);
    struct hiccup_source *stalls = copy_of(arena, s->hiccups, s->hiccup_count, sizeof *stalls);
    struct link_rule *links = copy_of(arena, s->links, s->link_count, sizeof *links);
    for (uint32_t i = 0; i < s->fault_count + s->hiccup_count; i++) {
        struct fault_spec *f = i < s->fault_count ? &faults[i] : &stalls[i - s->fault_count].fault;
        stretch_fault(f, v->stretch, arena);
        if (gap > 0 && is_rare(s, i) && mean_gap(f) > gap) {
            f->at = (struct sim_range){gap - gap / 8, gap + gap / 8};
            f->gaps = NULL;
        }
    }
    for (uint32_t i = 0; i < s->hiccup_count; i++)
        stretch_recording(&stalls[i], v->stretch, arena);
    for (uint32_t i = 0; i < s->link_count; i++)
        stretch_link(&links[i].conditions, v->stretch, arena);
    stretch_link(&s->network, v->stretch, arena);
    s->faults = faults;
    s->hiccups = stalls;
    s->links = links;
}

/* The caller owns the result, which borrows from the arena. NULL: it refuses the writes. */
static struct scenario *trial_scenario(const struct trial *trial, const struct result_job *job,
                                       struct arena *arena)
{
    const struct variation *v = trial->context;
    const struct bench *bench = job->bench;
    struct fix_changes changes = {0};
    if (bench->symptoms.goals.need_writes
        || (v->is_frequent && scenario_lacks_writes(job->scenario)))
        writes_add_missing(&changes, bench->scenario, bench->arena);
    job->result->set = changes;
    struct scenario *s = result_scenario(job, &changes);
    if (s == NULL)
        return NULL;
    if (v->is_frequent || v->stretch > 1)
        vary(s, v, bench, arena);
    if (v->is_calm)
        s->fault_count = s->hiccup_count = s->chaos.faults = 0;
    const bool is_whole = bench->duration == bench->scenario->duration;
    s->duration = v->is_frequent && is_whole ? frequent_duration(bench->scenario) : bench->duration;
    s->duration += job->scenario->duration - bench->scenario->duration; /* of a control */
    if (v->stretch > 1)
        s->duration
            = stretched_duration(bench->scenario, s->duration, v->stretch, job->pace->timeout);
    return s;
}

static bool run_scenario(const struct result_job *job, const struct trial *trial)
{
    const struct variation *v = trial->context;
    struct arena arena = {0};
    struct scenario *s = trial_scenario(trial, job, &arena);
    const bool good = s != NULL ? result_run(job, s, (struct counting){true, .stretch = v->stretch})
                                : failure_set(job->failure, "the scenario cannot run with writes");
    /* The user's goals are meant for the faults at their own rate. */
    if (v->is_frequent)
        result_forget_goals(job);
    /* So is the limit of false failovers. */
    if (v->is_frequent || v->stretch > 1) {
        job->result->counts[SYMPTOM_FALSE_FAILOVERS] = (struct count){0};
        job->result->counts[SYMPTOM_SINGLE_STALL] = (struct count){0};
    }
    if (v->is_frequent && closer_gap(job->bench->scenario) > 0)
        job->result->counts[SYMPTOM_LONG_OUTAGE] = (struct count){0};
    scenario_free(s);
    arena_free(&arena);
    return good;
}

static bool run_written(const struct result_job *job, const struct trial *trial)
{
    if (job->bench->limit.is_objective) {
        if (!rates_estimate(job))
            return false;
        job->result->goals.objective_runs.rate = job->pace->rate;
    }
    return run_scenario(job, trial);
}

/* The result stays empty if the scenario has no fault for it. */
static bool run_meanwhile(const struct result_job *job, const struct trial *)
{
    const struct bench *bench = job->bench;
    struct meanwhile_crash crash;
    if (!meanwhile_crash_of(bench->scenario, &crash) || crash.at + crash.length > bench->duration)
        return true;
    struct arena arena = {0};
    struct scenario *s = meanwhile_scenario(job->scenario, &crash, &arena);
    /* A fault that ends within a usual failover cannot show that it prevents one. */
    const bool can_elect = (double) crash.length > MUCH * bench->usual_failover * 1e9;
    const struct counting counting = {true, .stretch = 1, .crash_at = can_elect ? crash.at : 0};
    const bool good = s == NULL || result_run(job, s, counting);
    result_forget_goals(job);
    scenario_free(s);
    arena_free(&arena);
    return good;
}

/* Whether the tail of the latency, or of the time of a sync, comes near the timeout. */
static bool is_slow_without_faults(const struct scenario *s)
{
    const double delay = (double) times_round_trip(s) + (double) times_sync(s);
    return MUCH * delay > (double) times_timeout(s);
}

/* Whether the network or the disks can disturb the cluster by themselves. */
static bool is_unreliable(const struct scenario *s)
{
    return scenario_loses_messages(s) || is_slow_without_faults(s);
}

/* Aim: claim no margin if the runs have the same faults as the scenario. The result stays empty. */
static bool run_longer(const struct result_job *job, const struct trial *trial)
{
    const struct scenario *s = job->bench->scenario;
    bool has_margin = !has_any_fault(s) || is_unreliable(s) || s->hiccup_count > 0;
    for (uint32_t i = 0; i < s->fault_count; i++)
        has_margin |= can_be_stretched(&s->faults[i]);
    return !has_margin || run_scenario(job, trial);
}

/* Whether a longer run has more of what disturbs the cluster. */
static bool has_lasting_condition(const struct scenario *s)
{
    bool lasts = !has_any_fault(s) || is_unreliable(s) || s->hiccup_count > 0;
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const struct fault_spec *f = &s->faults[i];
        const bool degrades = (fault_kinds[f->kind]->effects & (FAULT_LOSES | FAULT_DELAYS)) != 0;
        lasts |= (f->recurring && f->when == NULL) || (degrades && !f->has_for);
    }
    return lasts;
}

/* Whether each occurrence lasts until the next one, so that they are one fault without an end. */
static bool is_unbroken(const struct fault_spec *f)
{
    const bool has_bounds = f->when == NULL && f->gaps == NULL;
    return has_bounds && f->has_for && f->lasting.min >= f->at.max;
}

/* Whether several occurrences have had their effect within the run, and so show what the last one
 * does. An effect is known once the fault is over, or the timeout has expired. */
static bool has_shown_effect(const struct fault_spec *f, sim_ns duration, sim_ns timeout)
{
    if (f->when != NULL || is_unbroken(f))
        return false;
    const double first = f->has_first ? (double) f->first.max : 0, wait = MUCH * (double) timeout;
    const double effect = f->has_for ? fmin((double) f->lasting.max, wait) : wait;
    return first + OCCURRENCES * (double) mean_gap(f) + effect <= (double) duration;
}

/* By this time, the timeout has expired after each fault that the end of the run cuts off. 0: there
 * is no such fault. */
static sim_ns end_of_effects(const struct scenario *s, sim_ns timeout)
{
    const double wait = MUCH * (double) timeout;
    /* `chaos` and stalls begin at any time, so the early ones show the effect if the run lasts. */
    const bool hides_random = s->chaos.faults + s->hiccup_count > 0 && wait > (double) s->duration;
    double end = hides_random ? (double) s->duration + wait : 0;
    for (const struct fault_spec *f = s->faults; f != NULL && f < s->faults + s->fault_count; f++) {
        const sim_ns last = f->until > 0 && f->until < s->duration ? f->until : s->duration;
        const sim_ns begin = f->recurring ? last : f->at.max;
        const bool counts
            = f->recurring ? !has_shown_effect(f, s->duration, timeout) : f->at.min < s->duration;
        if (counts && (!f->has_for || f->lasting.max > s->duration - begin))
            end = fmax(end, (double) begin + wait);
    }
    return (sim_ns) end;
}

/* No new fault or stall recurs at `end` or later. `chaos` spreads the same number of faults over
 * any duration, so it adds none. The scenario then borrows from the arena. */
static void end_recurrences(struct scenario *s, sim_ns end, struct arena *arena)
{
    struct fault_spec *faults = copy_of(arena, s->faults, s->fault_count, sizeof *faults);
    struct hiccup_source *stalls = copy_of(arena, s->hiccups, s->hiccup_count, sizeof *stalls);
    for (uint32_t i = 0; i < s->fault_count + s->hiccup_count; i++) {
        struct fault_spec *f = i < s->fault_count ? &faults[i] : &stalls[i - s->fault_count].fault;
        const bool goes_on = f->recurring && (f->until == 0 || f->until > end);
        if (goes_on && !is_unbroken(f))
            f->until = end;
    }
    s->faults = faults;
    s->hiccups = stalls;
}

/* Runs the scenario for this long, if the candidate waits longer. With `adds_faults`, recurring
 * faults go on after the written end. */
static bool run_until(const struct result_job *job, sim_ns duration, bool adds_faults)
{
    const struct bench *bench = job->bench;
    const struct scenario *written = bench->scenario;
    if (job->pace->timeout <= times_timeout(written))
        return true;
    const struct phrase text = exact_time(duration);
    struct fix_changes changes = {{{"duration", text.text}}, 1};
    if (bench->symptoms.goals.need_writes)
        writes_add_missing(&changes, written, bench->arena);
    struct arena arena = {0};
    struct scenario *s = result_scenario(job, &changes);
    if (s != NULL && !adds_faults)
        end_recurrences(s, written->duration, &arena);
    const bool good = s == NULL || result_run(job, s, (struct counting){true, .stretch = 1});
    scenario_free(s);
    arena_free(&arena);
    return good;
}

/* Aim: a longer timeout also holds if a lasting cause has had many chances to exhaust it. */
static bool run_extended(const struct result_job *job, const struct trial *)
{
    const struct scenario *written = job->bench->scenario;
    const sim_ns duration = EXTENDED_TIMEOUTS * job->pace->timeout;
    const bool is_covered = duration <= frequent_duration(written); /* by another trial */
    const bool good
        = is_covered || !has_lasting_condition(written) || run_until(job, duration, true);
    /* The user's goals are meant for the faults of one run. */
    result_forget_goals(job);
    return good;
}

/* Aim: a longer timeout gets no credit because the run ends before it can expire. */
static bool run_completed(const struct result_job *job, const struct trial *)
{
    const struct scenario *written = job->bench->scenario;
    const sim_ns duration = end_of_effects(written, job->pace->timeout);
    return duration <= written->duration || run_until(job, duration, false);
}

/* ---- The list -------------------------------------------------------------------------------- */

#define OF_SCENARIO(name_, role_, ...)                                                             \
    {                                                                                              \
        name_, role_, PART_SCENARIO, run_scenario, .context = &(const struct variation)            \
        {                                                                                          \
            __VA_ARGS__                                                                            \
        }                                                                                          \
    }

static const struct trial first_trials[] = {
    [TRIAL_CHECK] = {"check", ROLE_STANDARD, PART_SCENARIO, .measure = check},
    [TRIAL_WRITTEN] = {"in your scenario", ROLE_OWN, PART_SCENARIO, run_written,
                       .context = &(const struct variation){.stretch = 1}},
    [TRIAL_LONGER] = {"with faults " MARGIN_WORDS " times as severe", ROLE_EVIDENCE, PART_SCENARIO,
                      run_longer, .context = &(const struct variation){.stretch = MARGIN_FACTOR}},
    [TRIAL_MEANWHILE]
    = {"if the leader crashes meanwhile", ROLE_EVIDENCE, PART_SCENARIO, .measure = run_meanwhile},
    [TRIAL_EXTENDED] = {"in a longer run", ROLE_EVIDENCE, PART_SCENARIO, .measure = run_extended},
    [TRIAL_COMPLETED]
    = {"after the end of the run", ROLE_EVIDENCE, PART_SCENARIO, .measure = run_completed},
    [TRIAL_CALM] = OF_SCENARIO("no faults", ROLE_EVIDENCE, 1, .is_calm = true),
    [TRIAL_RATE] = {"everyday stalls and loss", ROLE_OWN, PART_STALLS, .measure = rates_measure},
};
static const struct trial frequent
    = OF_SCENARIO("frequent faults", ROLE_OWN, 1, .is_frequent = true);

static const struct variation frequent_and_longer = {MARGIN_FACTOR, .is_frequent = true};

unsigned trials_list(struct trial trials[TRIALS_MAX], const struct bench *bench)
{
    const struct scenario *s = bench->scenario;
    unsigned count = sizeof first_trials / sizeof *first_trials;
    memcpy(trials, first_trials, sizeof first_trials);
    sim_assert(count == TRIAL_CRASH);
    trials_add_failures(trials, &count, bench);
    if (closer_gap(s) > 0 || frequent_duration(s) > s->duration || scenario_lacks_writes(s))
        trials[count++] = frequent;
    if (closer_gap(s) > 0 && bench->symptoms.goals.count == 0)
        trials[TRIAL_LONGER].context = &frequent_and_longer;
    return count;
}

bool trial_varies_scenario(const struct trial *trial)
{
    return trial->measure == run_written || trial->measure == run_scenario
           || trial->measure == run_longer;
}
