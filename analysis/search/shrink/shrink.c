#include "analysis/search/shrink/shrink.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/interrupt.h"
#include "analysis/base/phrase.h"
#include "analysis/record/labels.h"
#include "analysis/runner/waiting.h"
#include "scenarios/language/read/failure_timeout.h"

#define EVENTS_MAX UINT64_C(20000000) /* of one attempt; a run with more events is not small */
#define ROUNDS_MAX 4
/* A few fixed faults are clearer than a recurring one that needs many times the faults or time. */
#define FEW_FAULTS 5u
#define MANY_TIMES 10u

bool shrink_is_over(const struct shrinker *s)
{
    const bool is_spent
        = s->runs >= s->runs_max || (s->budget != NULL && budget_is_spent(s->budget));
    return is_spent || s->has_failed || interrupt_came();
}

bool shrink_keeps_mechanism(const struct shrinker *s)
{
    return s->likeness != NULL && s->goal.expression != NULL;
}

struct shrink_mark shrink_remember(struct shrinker *s)
{
    return (struct shrink_mark){sketch_remember(&s->sketch), s->best};
}

void shrink_restore(struct shrinker *s, const struct shrink_mark *mark)
{
    s->best = mark->best;
    sketch_restore(&s->sketch, &mark->sketch);
}

/* ---- Attempts -------------------------------------------------------------------------------- */

static uint32_t count_entries(const struct scenario *scenario)
{
    return scenario->fault_count + scenario->chaos.faults;
}

/* A fault for a single message replaces a loss or a delay that was there before. */
static uint32_t count_early_faults(const struct sketch *t, const struct run_result *r)
{
    const sim_ns first_leader = r->outage_count > 0 ? r->outages[0].end : 0;
    uint32_t all = 0, of_messages = 0;
    for (uint32_t i = 0; i < r->fault_count; i++)
        all += r->faults[i].begin <= first_leader;
    for (uint32_t i = 0; i < t->fault_count; i++) {
        const struct sketch_fault *f = &t->faults[i];
        of_messages += f->kept && f->arguments == NULL && f->at <= first_leader;
    }
    return all > of_messages ? all - of_messages : 0;
}

static struct attempt describe(struct shrinker *s, const struct run_record *record)
{
    const struct scenario *scenario = record->scenario;
    const struct run_result *r = &record->result;
    struct attempt a = {
        .text = sketch_text(&s->sketch),
        .ends_in_outage = r->outage_count > 1 && r->outages[r->outage_count - 1].open,
        .latency_is_constant = scenario->network.latency.kind == DISTRIBUTION_CONSTANT,
        .step_count = scenario->step_count,
        .fault_count = record->result.fault_count,
        .nodes = scenario->nodes,
        .early_faults = count_early_faults(&s->sketch, &record->result),
        .entry_count = count_entries(scenario),
        .seed = record->result.seed,
        .ended_at = record->result.ended_at,
        .state = failed_step_state(record),
    };
    struct builder b;
    goal_tell(builder_open(&b, &s->sketch.arena), &s->goal, record);
    a.problem = builder_close(&b);
    return a;
}

static void charge(struct shrinker *s, uint64_t events)
{
    if (s->budget != NULL)
        budget_take(s->budget, events);
}

static bool is_acceptable(struct shrinker *s, const struct run_record *record, uint64_t events_max)
{
    if (!run_record_is_complete(record) || !goal_met(&s->goal, record)
        || goal_is_empty(&s->goal, record, s->sketch.scenario->nodes))
        return false;
    if (s->expects_problem
        && !expression_shows(record->scenario->expectations[0].expression, record->result.metrics))
        return false;
    if (s->keeps_state && failed_step_state(record) != s->best.state)
        return false;
    if (shrink_keeps_mechanism(s) && s->best.text != NULL
        && count_early_faults(&s->sketch, &record->result) > s->best.early_faults)
        return false;
    if (s->likeness == NULL)
        return true;
    charge(s, likeness_runs(s->likeness) * budget_cost_of(record));
    return likeness_holds(s->likeness, &s->goal, record, events_max);
}

/* It is a worker_watcher. */
static void show_progress(void *shrinker, const struct world *)
{
    const struct shrinker *s = shrinker;
    if (s->budget == NULL)
        progress_say(s->progress, "shrinking: %" PRIu64 " runs", s->runs);
    else
        progress_say(s->progress, "shrinking: %" PRIu64 " runs, %" PRIu64 " %% of the budget",
                     s->runs, 100 - 100 * s->budget->left / s->budget->total);
}

/* Otherwise a smaller run could end in an outage with which `run` passes. */
static bool needs_tail(const struct goal *goal, const struct run_record *record)
{
    if (goal->expression != NULL && waiting_decides(goal->expression))
        return true;
    const bool is_open = goal->is_from_tail || goal->truth == TRUTH_UNDECIDED;
    return goal->kind == GOAL_EXPECTATION && is_open
           && expression_judge(goal->expression, &record->result) == TRUTH_UNDECIDED;
}

static bool shows(struct shrinker *s, const struct scenario *scenario, struct run_record *record)
{
    const uint64_t twice = 2 * s->original_events;
    const uint64_t events_max = twice > EVENTS_MAX ? twice : EVENTS_MAX;
    const struct worker_options options
        = {MEMORY_MAX_DEFAULT, s->watch, s->watch != NULL, .without_hash = true};
    struct worker *worker = worker_create_with(scenario, &options);
    if (worker != NULL)
        worker_watch(worker, show_progress, s);
    bool has_run = worker != NULL && worker_run(worker, s->sketch.seed, events_max, record);
    worker_free(worker);
    if (has_run && needs_tail(&s->goal, record)) {
        struct failure ignored = {0}; /* `has_failed` stands for it */
        has_run = run_find_prognosis(record, &ignored);
        failure_clear(&ignored);
    }
    if (interrupt_came()) /* the signal may have ended a program of this run */
        return false;
    s->has_failed |= !has_run;
    if (has_run)
        charge(s, budget_cost_of(record));
    return has_run && is_acceptable(s, record, events_max);
}

bool shrink_try(struct shrinker *s, struct run_record *record)
{
    struct run_record own = {0};
    struct run_record *into = record == NULL ? &own : record;
    *into = (struct run_record){0};
    if (shrink_is_over(s) || s->sketch.nodes < s->nodes_min)
        return false;
    s->runs++;
    show_progress(s, NULL);
    struct arena arena = {0};
    struct builder b;
    sketch_write(builder_open(&b, &arena), &s->sketch);
    /* The text can be invalid, for example if a fault names a removed node. */
    struct written w
        = written_open(s->sketch.scenario, s->sketch.scenario->file, builder_close(&b));
    const bool met = w.scenario != NULL && shows(s, w.scenario, into);
    if (met)
        s->best = describe(s, into);
    into->scenario = NULL;
    written_close(&w);
    arena_free(&arena);
    run_record_free(&own);
    return met;
}

/* ---- Delta debugging ------------------------------------------------------------------------- */

/* Clears the flags [from, to). Sets them again if the run does not show the problem any more. */
static uint32_t take_away(struct shrinker *s, bool **flags, uint32_t from, uint32_t to)
{
    uint32_t taken = to - from;
    for (uint32_t i = from; i < to; i++)
        *flags[i] = false;
    if (shrink_try(s, NULL))
        return taken;
    for (uint32_t i = from; i < to; i++)
        *flags[i] = true;
    return 0;
}

/* Moves the flags that are still set to the front. Returns their number. */
static uint32_t gather_set(bool **flags, uint32_t count)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < count; i++)
        if (*flags[i])
            flags[kept++] = flags[i];
    return kept;
}

uint32_t shrink_flags(struct shrinker *s, bool **flags, uint32_t count, uint32_t most)
{
    uint32_t all = gather_set(flags, count), left = all;
    for (uint32_t size = left; size > 0 && left > 0 && !shrink_is_over(s);) {
        uint32_t taken = 0;
        for (uint32_t from = 0; from < left; from += size)
            taken += take_away(s, flags, from, from + size < left ? from + size : left);
        left = gather_set(flags, left);
        bool stuck = taken == 0 && left / size > most; /* each share has a flag that must stay */
        if (stuck || (size == 1 && taken == 0))
            break;
        size = size == 1 ? 1 : taken > 0 && size <= left ? size : (size + 1) / 2;
        size = size > left ? left : size;
    }
    return all - left;
}

/* ---- Progress -------------------------------------------------------------------------------- */

void shrink_tell(struct shrinker *s, const char *what)
{
    uint32_t settings = 0;
    if (s->steps == NULL)
        return;
    for (uint32_t i = 0; i < s->sketch.setting_count; i++)
        settings += s->sketch.settings[i].kept;
    fprintf(s->steps, "%6" PRIu64 " runs: %5u faults, %3u nodes, %10s, %3u settings  %s\n", s->runs,
            sketch_kept_faults(&s->sketch), s->sketch.nodes,
            phrase_instant(s->sketch.duration).text, settings, what);
}

/* ---- Passes ---------------------------------------------------------------------------------- */

static void shrink_faults(struct shrinker *s, uint32_t most)
{
    struct sketch *t = &s->sketch;
    bool **flags = arena_array(&t->arena, t->fault_count, sizeof *flags);
    for (uint32_t i = 0; i < t->fault_count; i++)
        flags[i] = &t->faults[i].kept;
    if (shrink_flags(s, flags, t->fault_count, most) > 0)
        shrink_tell(s, "faults removed");
}

/* The title, the algorithm or system, its options and the network's latency always stay. */
static bool is_subject(const struct sketch *t, const struct setting *setting)
{
    static const char *const sections[]
        = {"scenario", "algorithm", "system", "assumed", FAILURE_TIMEOUT_KEY};
    for (size_t i = 0; i < sizeof sections / sizeof *sections; i++)
        if (strcmp(setting->section, sections[i]) == 0)
            return true;
    if (strcmp(setting->section, "network") == 0)
        return setting->key != NULL && strcmp(setting->key, "latency") == 0;
    return sketch_configures(t, setting->section);
}

/* The preconditions of a scripted test. Without them, the same step can fail with correct code. */
static bool is_premise(const struct sketch *t, const struct setting *setting)
{
    if (t->scenario->step_count == 0)
        return false;
    if (strcmp(setting->section, "cluster") == 0)
        return setting->key != NULL && strcmp(setting->key, "initial") == 0;
    return strcmp(setting->section, "campaigns") == 0 || strcmp(setting->section, "requires") == 0;
}

static void shrink_settings(struct shrinker *s)
{
    struct sketch *t = &s->sketch;
    uint32_t count = 0;
    bool **flags = arena_array(&t->arena, t->setting_count, sizeof *flags);
    for (uint32_t i = 0; i < t->setting_count; i++)
        if (!is_subject(t, &t->settings[i]) && !is_premise(t, &t->settings[i])
            && !(s->keeps_workload && strcmp(t->settings[i].section, "workload") == 0))
            flags[count++] = &t->settings[i].kept;
    if (shrink_flags(s, flags, count, UINT32_MAX) > 0)
        shrink_tell(s, "settings removed");
}

/* Runs the scenario as it is written. False: it does not show the problem. */
static bool begin(struct shrinker *s, struct run_record *record)
{
    bool is_shown = shrink_try(s, record);
    if (!is_shown && s->likeness != NULL && !shrink_is_over(s)) {
        run_record_free(record);
        s->likeness = NULL;
        is_shown = shrink_try(s, record);
    }
    if (is_shown)
        shrink_tell(s, "the original run");
    return is_shown;
}

/* Replaces random faults by those that happened in the run of `best`. Keeps the random ones if the
 * new run does not show the problem. */
static void freeze(struct shrinker *s, struct run_record *record)
{
    struct sketch *t = &s->sketch;
    s->frozen = written_open(t->scenario, t->scenario->file, s->best.text);
    /* The text was valid before, but a file that it names can have changed. */
    if (s->frozen.scenario == NULL || shrink_is_over(s))
        return;
    const struct sketch_copy before = sketch_remember(t);
    record->scenario = s->frozen.scenario;
    sketch_freeze_faults(t, record);
    for (uint32_t i = 0; shrink_keeps_mechanism(s) && i < t->fault_count; i++)
        if (t->faults[i].was_cut) {
            t->faults[i].has_for = true;
            t->faults[i].lasting += SECOND - t->faults[i].lasting % SECOND;
        }
    if (shrink_try(s, NULL))
        shrink_tell(s, "random faults replaced by fixed ones");
    else
        sketch_restore(t, &before);
}

/* A violation is a bug after any steps. */
static bool is_of_step(const struct goal *goal)
{
    return goal->end.text != NULL && goal->kind != GOAL_VIOLATION;
}

/* Time goes first, because it makes all later attempts cheap. */
static void repeat_passes(struct shrinker *s)
{
    const bool keeps_time = s->kept == KEPT_DURATION;
    const bool steps_decide_end = s->sketch.scenario->ends_with_steps || is_of_step(&s->goal);
    uint64_t before = 0;
    for (int round = 0; round < ROUNDS_MAX && !shrink_is_over(s); round++) {
        size_t size = strlen(s->best.text);
        if (size == before)
            break;
        before = size;
        shrink_faults(s, UINT32_MAX);
        if (!keeps_time && !steps_decide_end)
            shrink_time(s);
        if (!keeps_time)
            shrink_wait(s);
        shrink_settings(s);
        if (!is_of_step(&s->goal))
            shrink_nodes(s);
        /* New faults could fail a step with any code, and cannot join faults as written. */
        if (!s->keeps_state && !sketch_has(&s->sketch, "faults", NULL))
            shrink_luck(s);
        shrink_digits(s);
    }
}

static bool has_recurring_fault(const struct scenario *scenario)
{
    for (uint32_t i = 0; i < scenario->fault_count; i++)
        if (scenario->faults[i].recurring)
            return true;
    return false;
}

static bool is_clearer(const struct attempt *fixed, const struct attempt *as_written)
{
    const bool is_far_larger = as_written->fault_count > MANY_TIMES * fixed->fault_count
                               || as_written->ended_at / MANY_TIMES > fixed->ended_at;
    return fixed->fault_count <= FEW_FAULTS && is_far_larger;
}

/* A problem often needs all occurrences of a recurring fault, and it takes long to find that out.
 * So the entries shrink first as they are written. */
static void shrink_recurring(struct shrinker *s)
{
    const uint32_t entries = count_entries(s->sketch.scenario);
    struct run_record record = {0};
    repeat_passes(s);
    /* Stalls may name files, on which the result should not depend. */
    const bool can_stay = !sketch_has(&s->sketch, "hiccups", NULL);
    const uint32_t most = can_stay ? entries + FEW_FAULTS : UINT32_MAX;
    const struct shrink_mark as_written = shrink_remember(s);
    const bool has_run = shrink_try(s, &record);
    if (has_run)
        freeze(s, &record);
    run_record_free(&record);
    shrink_faults(s, most);
    if (sketch_kept_faults(&s->sketch) <= most)
        repeat_passes(s);
    const bool has_unrolled = has_run && s->best.entry_count > entries;
    if (has_unrolled && can_stay && !is_clearer(&s->best, &as_written.best)) {
        shrink_restore(s, &as_written);
        shrink_tell(s, "back to the faults as written");
    }
}

/* --twin proves that each smaller run can pass. */
static bool has_counterfactual(const struct shrinker *s)
{
    return s->likeness != NULL && s->likeness->counterfactual_count > 0;
}

static enum shrink_kept what_must_stay(struct shrinker *s)
{
    if (has_counterfactual(s) || !goal_is_met_by_idle_run(&s->sketch.arena, &s->goal))
        return goal_is_rate(&s->goal) ? KEPT_DURATION : KEPT_NOTHING;
    const bool needs_fault = s->likeness != NULL && s->likeness->has_fault;
    return needs_fault ? KEPT_DURATION : KEPT_ALL;
}

bool shrink(struct shrinker *s)
{
    struct run_record record;
    const bool is_shown = begin(s, &record), recurs = has_recurring_fault(s->sketch.scenario);
    s->kept = what_must_stay(s);
    const bool can_shrink = is_shown && s->kept != KEPT_ALL;
    if (can_shrink && !recurs)
        freeze(s, &record);
    run_record_free(&record);
    s->keeps_state = is_of_step(&s->goal) && !has_counterfactual(s);
    if (can_shrink && recurs)
        shrink_recurring(s);
    else if (can_shrink)
        repeat_passes(s);
    return !s->has_failed;
}

void shrink_close(struct shrinker *s)
{
    written_close(&s->frozen);
    sketch_free(&s->sketch);
}
