#include "analysis/explain/changes/table.h"

#include "analysis/base/builder.h"
#include "analysis/explain/changes/guards.h"
#include "analysis/explain/changes/judge.h"
#include "analysis/explain/changes/moves.h"
#include "analysis/record/origins.h"
#include "sim/cluster/times.h"

/* No further seed is needed once so many runs have the problem, and all rows take these events. */
#define ENOUGH_RUNS 5u
#define ENOUGH_EVENTS 500000u
#define PROBE_EVENTS (CHANGE_EVENTS / 4)
#define FIRST_SEEDS 5u

bool change_has_one_seed(const struct scenario *scenario, uint64_t seed)
{
    return plugin_is_program(scenario->algorithm->name) || scenario_draws(scenario)
           || seed > UINT64_MAX - UINT32_MAX;
}

static unsigned seeds_max(const struct change_table *t)
{
    return change_has_one_seed(t->scenario, t->seed) ? 1 : CHANGE_SEEDS_MAX;
}

static bool try_named_leader(struct change_table *t, struct change_row *row,
                             struct change_setup *setup)
{
    const node_id named = setup->named.node, leader = row->sample.leader;
    row->helped_if_named = leader == named ? row->helped : 0;
    row->gone_if_named = leader == named ? row->gone : 0;
    if (leader == named || leader == NODE_NONE || row->helped == 0)
        return true;
    const struct fix_changes faults
        = {{{"faults", named_leader_exchange(t->scenario, named, leader, &t->arena)}}, 1};
    struct change_row control = {.scenario = change_apply(row->scenario, &faults, &t->arena),
                                 .helped_if_named = UINT32_MAX,
                                 .gone_if_named = UINT32_MAX};
    if (control.scenario == NULL)
        return true;
    const bool good = change_sample_extend(&control.sample, control.scenario, 1, setup);
    change_compare(t, &control);
    row->helped_if_named = control.helped;
    row->gone_if_named = control.gone;
    row->sample.is_cut |= control.sample.is_cut;
    scenario_free(control.scenario);
    return good;
}

static bool try_explained_seed(struct change_table *t, struct change_setup *setup)
{
    for (struct change_row *row = t->candidates; row != NULL; row = row->next) {
        /* A change that makes the run far longer must leave events for the others. */
        const uint64_t fair = 3 * t->written.sample.events + CHANGE_EVENTS / 6;
        const uint64_t kept = setup->events > fair ? setup->events - fair : 0;
        setup->events -= kept;
        if (!change_sample_extend(&row->sample, row->scenario, 1, setup))
            return false;
        change_screen(t, row);
        if (!try_named_leader(t, row, setup))
            return false;
        row->avoids_problem &= (row->gone_if_named & 1) != 0;
        setup->events += kept;
    }
    return true;
}

/* The runs as written decide how many seeds all rows get. */
static bool choose_seeds(struct change_table *t, struct change_setup *setup)
{
    struct change_sample *written = &t->written.sample;
    uint64_t declaring = 0, all = 0;
    for (const struct change_row *row = t->candidates; row != NULL; row = row->next) {
        declaring += row->is_promising ? row->sample.events : 0;
        all += row->sample.events;
    }
    const uint64_t per_seed = written->events + (declaring > 0 ? declaring : all);
    const uint64_t affordable = 1 + setup->events / (per_seed + per_seed / 8);
    while (written->runs < seeds_max(t) && written->runs < affordable && !written->is_cut) {
        if (change_runs_with_problem(t) >= ENOUGH_RUNS && written->runs * per_seed >= ENOUGH_EVENTS)
            break;
        if (written->events >= ENOUGH_EVENTS && change_runs_with_problem(t) == written->runs
            && !change_problem_is_rare(t))
            break; /* long runs repeat the problem by themselves */
        if (!change_sample_extend(written, t->scenario, written->runs + 1, setup))
            return false;
    }
    return true;
}

static bool complete(struct change_table *t, struct change_row *row, struct change_setup *setup)
{
    change_compare(t, row);
    while (row->helped != 0 && row->sample.runs < t->written.sample.runs) {
        if (!change_sample_extend(&row->sample, row->scenario, row->sample.runs + 1, setup))
            return false;
        change_compare(t, row);
    }
    return true;
}

/* One seed is enough to prefer other changes, but not to say that none helps. */
static bool try_other_seeds(struct change_table *t, struct change_setup *setup)
{
    bool has_help = false;
    for (struct change_row *row = t->candidates; row != NULL; row = row->next) {
        if (row->is_promising && !complete(t, row, setup))
            return false;
        has_help |= row->helped != 0 && !change_is_rejected(t, row);
    }
    for (struct change_row *row = t->candidates; row != NULL; row = row->next) {
        if (row->is_promising || row->sample.is_cut || t->written.sample.runs == 1)
            continue;
        if (has_help || row->sample.events * (t->written.sample.runs - 1) > setup->events)
            t->tried_once++;
        else if (!complete(t, row, setup))
            return false;
    }
    return true;
}

static bool is_redundant(const struct change_table *t, const struct change_row *row)
{
    const bool is_shown_once = row->kind == CHANGE_TIMEOUT || row->kind == CHANGE_VERSION;
    for (unsigned i = 0; i < t->row_count; i++) {
        const struct change_row *shown = t->rows[i];
        if (shown == row || (is_shown_once && shown->kind == row->kind))
            return true;
        const bool adds_nothing = (shown->gone & 1) != 0 && shown->verdict != CHANGE_TRADE_OFF
                                  && (row->helped & ~shown->gone) == 0;
        if ((row->helped & 1) == 0 && adds_nothing)
            return true;
    }
    return false;
}

static struct change_row *best_of_rest(const struct change_table *t)
{
    struct change_row *best = NULL;
    for (struct change_row *row = t->candidates; row != NULL; row = row->next) {
        if (row->helped == 0 || change_is_rejected(t, row) || is_redundant(t, row))
            continue;
        if (best == NULL || change_rank(t, row) < change_rank(t, best))
            best = row;
    }
    return best;
}

static bool probe(struct change_table *t, struct change_row *row, struct change_setup *setup)
{
    if (t->written.probes[0].set.count == 0
        && !change_probes_run(t->written.probes, t->scenario, seeds_max(t), setup, &t->arena))
        return false;
    if (!change_probes_run(row->probes, row->scenario, seeds_max(t), setup, &t->arena))
        return false;
    row->is_probed = true;
    row->verdict = change_verdict_of(t, row);
    return true;
}

bool change_probe(struct change_table *t, struct change_row *row, struct change_setup setup)
{
    setup.events = PROBE_EVENTS;
    change_compare(t, row);
    return probe(t, row, &setup);
}

bool change_row_rests_on_guess(const struct change_table *t, const struct change_row *row)
{
    const struct fix_changes *changed
        = row->remedy.kind == REMEDY_GROWS ? NULL : &row->remedy.changes;
    return change_rests_on_guess(t->scenario, &t->space, changed, row->raises_timeout);
}

/* Probes can only lower a row's place. So a row needs them only when it is the best of the rest. */
static bool choose_rows(struct change_table *t, struct change_setup *setup)
{
    for (struct change_row *row;
         t->row_count < CHANGE_ROWS_MAX && (row = best_of_rest(t)) != NULL;) {
        if (!row->is_probed) {
            if (!probe(t, row, setup))
                return false;
        } else if (!change_row_rests_on_guess(t, row)) {
            t->rows[t->row_count++] = row;
        } else if (t->row_count > 0) {
            row->helped = 0;
        } else {
            t->withheld = row;
            t->outcome = CHANGES_GUESSED;
            break;
        }
    }
    return true;
}

bool change_is_other_incident(const struct change_table *t)
{
    const struct change_sample *s = &t->written.sample;
    const struct simulated_problems runs
        = {(double) s->problems.of[PROBLEM_LEADER_CHANGES].count / s->runs,
           problems_time_down(&s->problems) / s->runs,
           s->problems.of[PROBLEM_SPLIT_BRAIN].seconds / s->runs, s->ends_down > 0};
    return fidelity_of_runs(t->scenario, &runs) != FIDELITY_FULL;
}

static enum change_outcome outcome_of(const struct change_table *t)
{
    if (change_is_other_incident(t))
        return CHANGES_OTHER_INCIDENT;
    return change_problem_is_rare(t) ? CHANGES_RARE : CHANGES_JUDGED;
}

static bool try_candidates(struct change_table *t, struct change_setup *setup)
{
    const uint64_t budget = setup->events;
    setup->events -= PROBE_EVENTS;
    if (!try_explained_seed(t, setup) || !choose_seeds(t, setup))
        return false;
    t->outcome = outcome_of(t);
    if (t->outcome == CHANGES_JUDGED && !try_other_seeds(t, setup))
        return false;
    setup->events += PROBE_EVENTS;
    if (t->outcome == CHANGES_JUDGED && !choose_rows(t, setup))
        return false;
    for (const struct change_row *row = t->candidates; row != NULL; row = row->next)
        if (row->helped == 0 || !change_is_rejected(t, row))
            ++*(row->sample.is_cut ? &t->untried : &t->tried);
    t->events = budget - setup->events;
    return arena_check(&t->arena, setup->failure);
}

bool change_table_of_run(struct change_table *t, const struct run_record *record,
                         struct failure *failure)
{
    const struct scenario *s = record->scenario;
    const struct problems problems = problems_of(record, 0);
    struct change_setup setup
        = {times_timeout(s), record->result.seed,
           CHANGE_EVENTS + CHANGE_RUNS * record->result.events, failure, named_leader_of(record)};
    *t = (struct change_table){.scenario = s,
                               .seed = setup.seed,
                               .stays_down = problems_have(&problems, PROBLEM_STAYS_DOWN)};
    const bool is_scripted = s->step_count > 0 || s->campaigns == CAMPAIGNS_MANUAL;
    if (is_scripted || record->result.status != WORLD_ENDED)
        return true;
    if (!change_sample_add(&t->written.sample, record, &setup))
        return false;
    change_find_problems(t, record);
    if (t->problem_count == 0)
        return true;
    if (change_list_moves(t, failure))
        return t->candidates == NULL || try_candidates(t, &setup);
    if (!failure->user)
        return false;
    failure_clear(failure); /* a wrong remedy in a system's file is for `tune` to report */
    return true;
}

bool change_table_of_scenario(struct change_table *t, const struct scenario *scenario,
                              uint64_t events_max, struct failure *failure)
{
    *t = (struct change_table){.scenario = scenario};
    bool good = true;
    uint64_t events = 0;
    for (unsigned i = 0; good && i < FIRST_SEEDS && t->problem_count == 0 && events < events_max;
         i++) {
        struct run_record record = {0};
        good = run_once(scenario, scenario->seed + i, events_max, NULL, &record, failure)
               && run_find_prognosis(&record, failure) && change_table_of_run(t, &record, failure);
        events += record.result.events;
        run_record_free(&record);
    }
    return good;
}

void change_rows_free(struct change_row *first)
{
    for (struct change_row *row = first; row != NULL; row = row->next) {
        scenario_free(row->scenario);
        goal_sample_free(&row->goals);
        goal_sample_free(&row->fresh);
    }
}

void change_table_close(struct change_table *t)
{
    change_rows_free(&t->written);
    change_rows_free(t->candidates);
    arena_free(&t->arena);
    *t = (struct change_table){0};
}
