/* Tests the choice with each fault that the logs allow, so that the answer claims a gain only where
 * the runs show one. */
#include "analysis/operate/tune/tune.h"

#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/explain/advice/thresholds.h"
#include "sim/cluster/times.h"

/* The logs only estimate the length. A fault that is too short to cause the incident is retried
 * longer, up to this many attempts. */
#define LENGTHS 4u
#define CALM_TIMEOUTS 6 /* before the fault, and after it */

static const char *const fault_texts[POSSIBLE_FAULT_COUNT]
    = {[POSSIBLE_PAUSE] = "pause: leader",
       [POSSIBLE_CUT] = "isolate: leader",
       [POSSIBLE_FOLLOWER_CUT] = "isolate: follower",
       [POSSIBLE_STORE] = "pause: store",
       [POSSIBLE_DISK_STALL] = "disk_stall: leader",
       [POSSIBLE_OTHERS_LOST] = "crash: followers",
       [POSSIBLE_CRASH] = "crash: leader"};

#define EFFECT_ROW(id, key, words) {key, words},
static const struct {
    const char *key, *words;
} effects[EFFECT_COUNT] = {FIX_EFFECTS(EFFECT_ROW)};

static const struct observed *logs_of(const struct tune *t)
{
    return &scenario_provenance(t->adviser.scenario)->observed;
}

/* *sizes stays zero if the algorithm has no such fault. */
static bool run_row(struct advice_table *table, struct row *row, enum possible_fault fault,
                    sim_ns length, struct problem_sizes *sizes, struct failure *failure)
{
    const int64_t calm = CALM_TIMEOUTS * table->choice->pace.timeout / MILLISECOND + 1;
    const int64_t lasting = length / MILLISECOND + 1;
    struct arena *arena = &table->arena;
    struct fix_changes changes = row->changes;
    fix_changes_calm(&changes, table->bench.scenario);
    fix_changes_set(&changes, "duration",
                    builder_format(arena, "%" PRId64 "ms", 4 * calm + lasting));
    fix_changes_set(&changes, "faults",
                    builder_format(arena,
                                   "[{at: %" PRId64 "ms..%" PRId64 "ms, for: %" PRId64 "ms, %s}]",
                                   calm, 2 * calm, lasting, fault_texts[fault]));
    struct scenario *s = change_apply(table->bench.scenario, &changes, arena);
    struct cell *cell = cell_create(&table->bench);
    const struct cell_job job
        = {&table->bench, s, &row->pace, cell, DEPTH_SAMPLE, .failure = failure};
    const bool good
        = arena_check(arena, failure) && (s == NULL || cell_run(&job, s, (struct counting){0}));
    if (good && cell->problems.runs > 0)
        *sizes = problem_sizes_of(&cell->problems);
    scenario_free(s);
    return good;
}

static double size_of(const struct problem_sizes *sizes)
{
    return sizes->of[PROBLEM_LEADER_CHANGES] + (sizes->of[PROBLEM_SPLIT_BRAIN] > 0);
}

static enum fix_effect effect_of(const struct problem_sizes *before,
                                 const struct problem_sizes *after)
{
    if (size_of(before) < 0.5)
        return EFFECT_UNKNOWN;
    for (unsigned kind = 0; kind < PROBLEM_OUTAGE; kind++)
        if (after->of[kind] > 0 && before->of[kind] == 0)
            return EFFECT_HARMS;
    if (size_of(after) <= NOISE_SHARE)
        return EFFECT_HELPS;
    return MUCH * size_of(after) <= size_of(before) ? EFFECT_MITIGATES : EFFECT_NO_HELP;
}

static bool try_fault(struct tune *t, enum possible_fault fault, struct failure *failure)
{
    struct advice_table *table = &t->adviser.table;
    sim_ns length
        = logs_of(t)->silence > 0 ? logs_of(t)->silence : 2 * table->present->pace.timeout;
    enum fix_effect effect = budget_is_spent(&t->adviser.budget) ? EFFECT_UNTRIED : EFFECT_UNKNOWN;
    for (unsigned i = 0; i < LENGTHS && effect == EFFECT_UNKNOWN; i++, length += length / 2) {
        struct problem_sizes before = {{0}}, after = {{0}};
        if (!run_row(table, table->present, fault, length, &before, failure)
            || !run_row(table, table->choice, fault, length, &after, failure))
            return false;
        effect = effect_of(&before, &after);
        t->other_faults.lengths[fault] = length;
    }
    t->other_faults.with[effect] |= 1u << fault;
    return true;
}

static void add_condition(struct tune *t, unsigned others)
{
    struct builder b;
    FILE *out = builder_open(&b, &t->adviser.table.arena);
    fputs("the fault was ", out);
    possible_faults_write(out, logs_of(t)->assumed_faults, " or ");
    fputs("; the answer can differ for ", out);
    possible_faults_write(out, others, " or ");
    advice_add_line(&t->lines, "Only if", builder_close(&b));
}

/* The choice can be about another problem, so the assumed fault is named by its effect, too. */
static void add_effects(struct tune *t)
{
    struct builder b;
    FILE *out = builder_open(&b, &t->adviser.table.arena);
    fputs("the change was tried with each fault that fits the logs", out);
    for (unsigned e = 0; e < EFFECT_COUNT; e++) {
        if (t->other_faults.with[e] == 0)
            continue;
        fprintf(out, "; %s", effects[e].words);
        possible_faults_write(out, t->other_faults.with[e],
                              e <= EFFECT_MITIGATES ? " and " : " or ");
    }
    advice_add_line(&t->lines, "Also", builder_close(&b));
}

bool tune_try_other_faults(struct tune *t, struct failure *failure)
{
    const struct advice_table *table = &t->adviser.table;
    const struct observed *logs = logs_of(t);
    const unsigned others = logs->possible_faults & ~logs->assumed_faults;
    if (others == 0 || !has_guessed_fault(t->adviser.scenario)
        || table->fidelity > FIDELITY_OTHER_COUNTS)
        return true;
    if (table->choice == table->present) {
        add_condition(t, others);
        return true;
    }
    for (unsigned f = 0; f < POSSIBLE_FAULT_COUNT; f++)
        if ((logs->possible_faults >> f & 1) != 0 && !try_fault(t, f, failure))
            return false;
    add_effects(t);
    return true;
}

void tune_write_other_faults_json(struct json *j, const struct tune *t)
{
    json_begin(j, "possible_faults", '[');
    for (unsigned f = 0; f < POSSIBLE_FAULT_COUNT; f++)
        for (unsigned e = 0; e < EFFECT_COUNT; e++) {
            if ((t->other_faults.with[e] >> f & 1) == 0)
                continue;
            json_begin(j, NULL, '{');
            json_text(j, "fault", possible_faults[f].key);
            json_real(j, "seconds", true, (double) t->other_faults.lengths[f] / 1e9);
            json_text(j, "effect", effects[e].key);
            json_end(j, '}');
        }
    json_end(j, ']');
}
