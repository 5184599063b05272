#include "analysis/search/shrink/shrink.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/record/labels.h"
#include "scenarios/language/language.h"
#include "scenarios/language/read/failure_timeout.h"

#define EVENTS_MAX UINT64_C(20000000) /* of one attempt; a run with more events is not small */
#define ROUNDS_MAX 4
/* A few fixed faults are clearer than a recurring one that occurs many times as often. */
#define FEW_FAULTS 5u
#define MANY_TIMES 10u

bool shrink_is_over(const struct shrinker *s)
{
    return s->sketch.arena.failed || s->runs >= s->runs_max;
}

static uint32_t count_entries(const struct scenario *scenario)
{
    return scenario->fault_count + scenario->chaos.faults;
}

static void describe(struct attempt *a, const struct goal *goal, const struct run_record *record)
{
    struct builder b;
    goal_tell(builder_open(&b, &a->arena), goal, record);
    a->problem = builder_close(&b);
    a->availability = metric_of_run(&record->result, "availability")->lo;
    a->latency_is_constant = record->scenario->network.latency.kind == DISTRIBUTION_CONSTANT;
    a->step_count = record->scenario->step_count;
    a->fault_count = record->result.fault_count;
    a->entry_count = count_entries(record->scenario);
    a->nodes = record->scenario->nodes;
    a->seed = record->result.seed;
    a->ended_at = record->result.ended_at;
    a->state = failed_step_state(record);
}

/* Whether the text is a valid scenario whose run shows the problem. It can be invalid, for example
 * if a fault names a removed node. */
static bool shows(struct shrinker *s, struct attempt *a, struct run_record *record)
{
    struct diagnostics diagnostics = {0};
    struct source source = {s->sketch.scenario->file, a->text, strlen(a->text)};
    struct document *document = document_open(&source, &diagnostics);
    document_borrow_inputs(document, s->sketch.scenario);
    struct scenario *scenario
        = document == NULL ? NULL : document_scenario(document, NULL, NULL, 0, NULL, &diagnostics);
    const struct worker_options options
        = {MEMORY_MAX_DEFAULT, s->watch, s->watch != NULL, .without_hash = true};
    struct worker *worker = scenario == NULL ? NULL : worker_create_with(scenario, &options);
    bool met = false;
    if (worker != NULL && worker_run(worker, s->sketch.seed, EVENTS_MAX, record))
        met = run_record_is_complete(record) && goal_met(&s->goal, record)
              && (!s->keeps_state || failed_step_state(record) == s->best.state)
              && !goal_is_empty(&s->goal, record, s->sketch.scenario->nodes)
              && (s->likeness == NULL || likeness_holds(s->likeness, &s->goal, record, EVENTS_MAX));
    else if (scenario != NULL || diagnostics.out_of_memory)
        a->arena.failed = true;
    if (met)
        describe(a, &s->goal, record);
    record->scenario = NULL; /* freed below */
    worker_free(worker);
    scenario_free(scenario);
    document_free(document);
    diagnostics_clear(&diagnostics);
    return met;
}

bool shrink_try(struct shrinker *s, struct run_record *record)
{
    struct run_record own = {0};
    struct run_record *into = record == NULL ? &own : record;
    *into = (struct run_record){0};
    if (shrink_is_over(s) || s->sketch.nodes < s->nodes_min)
        return false;
    s->runs++;
    progress_say(s->progress, "shrinking: %" PRIu64 " runs", s->runs);
    struct attempt a = {0};
    struct builder b;
    sketch_write(builder_open(&b, &a.arena), &s->sketch);
    a.text = builder_close(&b);
    const bool met = !a.arena.failed && shows(s, &a, into);
    s->sketch.arena.failed |= a.arena.failed;
    arena_free(met ? &s->best.arena : &a.arena);
    if (met)
        s->best = a;
    if (record == NULL)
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

static void shrink_faults(struct shrinker *s)
{
    struct sketch *t = &s->sketch;
    bool **flags = arena_array(&t->arena, t->fault_count, sizeof *flags);
    for (uint32_t i = 0; flags != NULL && i < t->fault_count; i++)
        flags[i] = &t->faults[i].kept;
    if (flags != NULL && shrink_flags(s, flags, t->fault_count, UINT32_MAX) > 0)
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
    for (uint32_t i = 0; flags != NULL && i < t->setting_count; i++)
        if (!is_subject(t, &t->settings[i]) && !is_premise(t, &t->settings[i])
            && !(s->keeps_workload && strcmp(t->settings[i].section, "workload") == 0))
            flags[count++] = &t->settings[i].kept;
    if (flags != NULL && shrink_flags(s, flags, count, UINT32_MAX) > 0)
        shrink_tell(s, "settings removed");
}

/* Replaces random faults by the faults that happened. Keeps the random ones if the new run does not
 * show the problem. */
static bool freeze(struct shrinker *s)
{
    struct sketch_copy before;
    struct run_record record;
    bool shown = shrink_try(s, &record);
    if (!shown && s->likeness != NULL) {
        run_record_free(&record);
        s->likeness = NULL;
        shown = shrink_try(s, &record);
    }
    if (!shown || !sketch_remember(&s->sketch, &before)) {
        run_record_free(&record);
        return false;
    }
    shrink_tell(s, "the original run");
    s->sketch.arena.failed |= !sketch_freeze_faults(&s->sketch, &record);
    run_record_free(&record);
    if (shrink_try(s, NULL))
        shrink_tell(s, "random faults replaced by fixed ones");

    else
        sketch_restore(&s->sketch, &before);
    return true;
}

/* A violation is a bug after any steps. */
static bool is_of_step(const struct goal *goal)
{
    return goal->end.text != NULL && goal->kind != GOAL_VIOLATION;
}

/* Time goes first, because it makes all later attempts cheap. */
static void repeat_passes(struct shrinker *s)
{
    const bool keeps_time = goal_is_rate(&s->goal);
    const bool steps_decide_end = s->sketch.scenario->ends_with_steps || is_of_step(&s->goal);
    uint64_t before = 0;
    for (int round = 0; round < ROUNDS_MAX && !shrink_is_over(s); round++) {
        size_t size = strlen(s->best.text);
        if (size == before)
            break;
        before = size;
        shrink_faults(s);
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

static bool has_unrolled(const struct shrinker *s)
{
    const struct scenario *original = s->sketch.scenario;
    bool recurs = false;
    for (uint32_t i = 0; i < original->fault_count; i++)
        recurs |= original->faults[i].recurring;
    return recurs && s->best.entry_count > count_entries(original);
}

/* Shrinks the original again without fixing its faults, and keeps the clearer result. */
static void shrink_as_written(struct shrinker *s, const struct sketch_copy *original)
{
    struct sketch_copy fixed_sketch;
    if (!sketch_remember(&s->sketch, &fixed_sketch))
        return;
    struct attempt fixed = s->best;
    s->best = (struct attempt){.state = fixed.state};
    sketch_restore(&s->sketch, original);
    /* They may name files, on which the result must not depend. */
    sketch_keep(&s->sketch, "hiccups", NULL, false);
    const bool is_shown = shrink_try(s, NULL);
    if (is_shown) {
        shrink_tell(s, "again, with the faults as written");
        repeat_passes(s);
    }
    const bool hides_cause
        = fixed.fault_count <= FEW_FAULTS && s->best.fault_count > MANY_TIMES * fixed.fault_count;
    if (is_shown && !hides_cause) {
        arena_free(&fixed.arena);
        return;
    }
    arena_free(&s->best.arena);
    s->best = fixed;
    sketch_restore(&s->sketch, &fixed_sketch);
}

bool shrink(struct shrinker *s)
{
    struct sketch_copy original;
    if (!sketch_remember(&s->sketch, &original) || !freeze(s))
        return !s->sketch.arena.failed;
    /* --twin proves that the scripted test can pass. */
    const bool has_counterfactual = s->likeness != NULL && s->likeness->counterfactual_count > 0;
    s->keeps_state = is_of_step(&s->goal) && !has_counterfactual;
    repeat_passes(s);
    if (has_unrolled(s))
        shrink_as_written(s, &original);
    return !s->sketch.arena.failed;
}

void shrink_close(struct shrinker *s)
{
    arena_free(&s->best.arena);
    sketch_free(&s->sketch);
}
