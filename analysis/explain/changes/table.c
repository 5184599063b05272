#include "analysis/explain/changes/table.h"

#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/guards.h"
#include "analysis/explain/changes/judge.h"
#include "analysis/explain/changes/moves.h"
#include "analysis/record/origins.h"
#include "sim/cluster/times.h"

/* Marks need no further seed once so many runs have the problem, and take these events. */
#define ENOUGH_RUNS 5u
#define ENOUGH_EVENTS UINT64_C(125000)
#define FIRST_SEEDS 5u
#define PROMISE 0.1 /* of the worst problem, with the explained seed */
#define UNLUCKY 0.2 /* in a score: one seed is enough to prefer a row, but not to dismiss it */

/* `why` answers at once. For goals, it takes so many runs, unless these are long. */
#define QUICK_RUNS 450u
#define QUICK_EVENTS UINT64_C(2000000)
#define LAST_IN_TIE 1e-6
#define SHORTER_SIZE 1.0
#define SCREEN_RUNS 10u
#define USUAL_ROWS UINT64_C(64) /* of a step */
#define OBJECTIVE_FACTOR 10u    /* objectives need so many times the runs */
#define OBJECTIVE_RUNS 1600u    /* show the margin of a p99, before its verdict takes all events */
#define FAILURES_ENOUGH 10u     /* a solution gets the seeds in which the scenario fails so often */
#define FRESH_RUNS_MIN 200u     /* and half as many for `why` */
#define CHEAP_RUNS_MAX 1000u
#define WRITTEN_RUNS_MAX 10000u
#define CHEAP_SHARES 40u /* runs are cheap while they take one of so many shares of the events */

static uint64_t clamp(uint64_t value, uint64_t least, uint64_t most)
{
    return value < least ? least : value > most ? most : value;
}

/* ---- Runs ------------------------------------------------------------------------------------ */

/* A program is slow, and with `draw:` another seed is another scenario. */
static bool has_one_seed(const struct scenario *scenario, uint64_t seed)
{
    return plugin_is_program(scenario->algorithm->name) || scenario_draws(scenario)
           || seed > UINT64_MAX - UINT32_MAX;
}

static unsigned seeds_max(const struct change_table *t)
{
    return has_one_seed(t->scenario, t->seed) ? 1 : CHANGE_SEEDS_MAX;
}

static uint64_t events_per_run(const struct change_row *row)
{
    return row->goals.events / row->goals.runs;
}

static uint64_t scale_of(const struct change_table *t)
{
    return t->goals.objectives.count > 0 ? OBJECTIVE_FACTOR : 1;
}

static uint64_t final_max(const struct change_table *t)
{
    return t->goals.objectives.count > 0 ? OBJECTIVE_RUNS : CHANGE_SEEDS_MAX;
}

static struct goal_runs runs_of(struct change_table *t, const struct change_row *row, uint64_t runs)
{
    return (struct goal_runs){row->scenario != NULL ? row->scenario : t->scenario, t->seed, runs,
                              .jobs = t->request.jobs, .setup = &t->setup};
}

/* Spends at most `allowed` events. With `decides`, objectives get the runs that they need. */
static bool spend(struct change_table *t, struct goal_sample *sample, struct goal_runs runs,
                  uint64_t allowed, bool decides)
{
    allowed = clamp(allowed, 0, t->setup.events);
    uint64_t left = allowed;
    runs.events = &left;
    const bool good = (decides ? goal_sample_decide : goal_sample_extend)(sample, &t->goals, runs,
                                                                          t->setup.failure);
    t->setup.events -= allowed - left;
    return good;
}

/* A change that makes the runs far longer must leave events for the others. */
static bool extend(struct change_table *t, struct change_row *row, uint64_t count)
{
    struct goal_runs runs = runs_of(t, row, count);
    /* The figures of all rows are of the same first seeds. */
    runs.figures = &row->sample;
    runs.figure_runs = row == &t->written ? CHANGE_SEEDS_MAX : t->written.sample.runs;
    runs.first = row == &t->written ? t->request.record : NULL;
    const uint64_t fair = row == &t->written
                              ? UINT64_MAX
                              : 3 * count * events_per_run(&t->written) + t->request.events / 6;
    const bool good = spend(t, &row->goals, runs, fair, false);
    row->sample.is_cut = row->goals.is_cut;
    return good;
}

/* ---- The scenario as written ----------------------------------------------------------------- */

/* These runs show how often the goals fail, and so how many runs a solution needs. */
static bool run_for_goals(struct change_table *t)
{
    const struct goal_sample *now = &t->written.goals;
    const uint64_t cost = events_per_run(&t->written), runs_max = t->setup.events / cost;
    const uint64_t cheap = clamp(runs_max / CHEAP_SHARES, 1, CHEAP_RUNS_MAX);
    t->final = clamp(runs_max / 32, 1, final_max(t));
    t->screen = clamp(runs_max / (3 * USUAL_ROWS * t->request.steps), 1, SCREEN_RUNS * scale_of(t));
    if (!extend(t, &t->written, clamp(t->final, 1, clamp(2 * cheap, 1, CHANGE_SEEDS_MAX))))
        return false;
    struct goal_runs runs = runs_of(t, &t->written, cheap);
    runs.failures = scale_of(t) == 1 ? FAILURES_ENOUGH : 0;
    if (!spend(t, &t->written.goals, runs, t->setup.events / 4, true))
        return false;
    runs.runs = WRITTEN_RUNS_MAX;
    runs.failures = FAILURES_ENOUGH;
    if (now->failed_runs > 0 && !spend(t, &t->written.goals, runs, t->setup.events / 4, true))
        return false;
    /* Other timing would only hide a violation. */
    t->is_for_goals = goal_sample_failure(now, &t->goals) != NULL && now->violations == 0;
    const uint64_t least = FRESH_RUNS_MIN / (t->request.record != NULL ? 2 : 1);
    t->fresh = t->is_for_goals ? clamp(cheap, least, CHEAP_RUNS_MAX) : cheap;
    if (now->failed_runs > 0)
        t->fresh = clamp(FAILURES_ENOUGH * now->runs / now->failed_runs, t->fresh, UINT64_MAX);
    return true;
}

static bool run_for_marks(struct change_table *t)
{
    const struct change_sample *s = &t->written.sample;
    const uint64_t affordable = t->setup.events / events_per_run(&t->written) / 8;
    while (t->written.goals.runs == s->runs && s->runs < clamp(affordable, 1, seeds_max(t))
           && !s->is_cut) {
        const unsigned shown = change_runs_with_problem(t);
        /* Long runs repeat the problem by themselves. */
        const bool is_certain = shown == s->runs && s->events >= 4 * ENOUGH_EVENTS;
        if (shown >= ENOUGH_RUNS ? s->events >= ENOUGH_EVENTS
                                 : is_certain && !change_problem_is_rare(t))
            break;
        if (!extend(t, &t->written, s->runs + 1))
            return false;
    }
    t->screen = 1;
    t->final = s->runs;
    return true;
}

static enum change_outcome outcome_of(const struct change_table *t)
{
    const struct change_sample *s = &t->written.sample;
    if (fidelity_of_runs(t->scenario, &s->problems, s->ends_down > 0) != FIDELITY_FULL)
        return CHANGES_OTHER_INCIDENT;
    return !t->is_for_goals && change_problem_is_rare(t) ? CHANGES_RARE : CHANGES_JUDGED;
}

static bool list_moves(struct change_table *t, bool for_marks)
{
    struct remedies list = {.arena = &t->arena};
    uint32_t problems = for_marks ? 0 : UINT32_MAX;
    for (const struct change_problem *p = t->problems; p < t->problems + t->problem_count; p++)
        problems |= !p->is_marked || p->topic >= TOPIC_STORMS ? AVAILABILITY_PROBLEMS
                    : p->topic == TOPIC_INVARIANTS            ? PROBLEM_BIT(PROBLEM_VIOLATION)
                                                              : SAFETY_PROBLEMS;
    if (t->request.limit_count == 0
        && !change_list_moves(&list, t->scenario, &t->space, t->setup.failure))
        return false;
    for (const struct remedy *r = list.first; r != NULL; r = r->next) {
        const bool is_switch
            = r->changes.count == 1 && strcmp(r->changes.list[0].value, "true") == 0;
        if ((is_switch || (r->meant_for & problems) != 0) && (for_marks || r->factor == 0))
            search_add_move(&t->search, r);
    }
    /* Only a goal of the user justifies a shorter timeout. */
    t->search.reach = for_marks ? 0 : SEARCH_REACH;
    t->search.tries_all = for_marks;
    t->search.equal = for_marks ? FIX_EQUAL : 0;
    return true;
}

static bool has_topic(const struct change_table *t)
{
    for (unsigned i = 0; i < t->problem_count; i++)
        if (t->request.topics == 0
            || (t->problems[i].is_marked && (t->request.topics >> t->problems[i].topic & 1) != 0))
            return true;
    return false;
}

bool change_table_open(struct change_table *t, const struct change_request *r,
                       struct failure *failure)
{
    const struct scenario *s = r->scenario;
    const struct named_leader nobody = {NODE_NONE, 0};
    *t = (struct change_table){
        .scenario = s,
        .seed = r->seed,
        .goals = r->goals != NULL ? *r->goals : (struct user_goals){.arena = &t->arena},
        .request = *r,
        .setup = {times_timeout(s), r->seed, r->events, failure,
                  r->record != NULL ? named_leader_of(r->record) : nobody},
        .search = {s, .limits = r->limits, .limit_count = r->limit_count, .steps = r->steps,
                   .measure = change_table_measure, .context = t, .arena = &t->arena}};
    if ((t->goals.count > 0 || r->record != NULL) && !extend(t, &t->written, 1))
        return false;
    t->first = t->written.sample;
    if (t->first.runs > 0)
        change_find_problems(t);
    if (t->goals.count > 0 && t->first.runs > 0 && !run_for_goals(t))
        return false;
    const bool for_marks = !t->is_for_goals && r->record != NULL;
    if (for_marks && !has_topic(t))
        return true;
    if (!list_moves(t, for_marks) || (for_marks && t->search.move_count > 0 && !run_for_marks(t)))
        return false;
    const struct goal_result *now = t->written.goals.results;
    if (t->is_for_goals)
        t->search.present.score = goals_judge(now, now, t->goals.count, false);
    else if (for_marks)
        t->search.present.score = change_score(t, &t->written);
    if (t->is_for_goals || (for_marks && t->search.move_count > 0))
        t->outcome = outcome_of(t);
    return true;
}

/* ---- One row --------------------------------------------------------------------------------- */

const struct goal_sample *change_row_goals(const struct change_row *row)
{
    return row->fresh.runs > 0 ? &row->fresh : &row->goals;
}

bool change_row_rests_on_guess(const struct change_table *t, const struct change_row *row)
{
    const struct fix_changes *changed
        = row->remedy.kind == REMEDY_GROWS ? NULL : &row->remedy.changes;
    return change_rests_on_guess(t->scenario, &t->space, changed, row->raises_timeout);
}

static enum change_kind kind_of(const struct remedy *r, bool changes_timeout)
{
    if (fix_changes_value(&r->changes, "system") != NULL)
        return CHANGE_VERSION;
    if (r->kind >= REMEDY_GROWS || fix_changes_value(&r->changes, "workload.guard") != NULL)
        return CHANGE_COSTLY;
    return changes_timeout ? CHANGE_TIMEOUT : CHANGE_SETTING;
}

/* NULL: the settings are refused, or are no fix whatever their runs would show. */
static struct change_row *make_row(struct change_table *t, const struct remedy *r)
{
    struct scenario *s = change_apply(t->scenario, &r->changes, &t->arena);
    if (s == NULL)
        return NULL;
    const sim_ns longer = times_timeout(s) - times_timeout(t->scenario);
    const enum change_kind kind = kind_of(r, longer != 0);
    const bool raises = kind == CHANGE_TIMEOUT && longer > 0;
    /* A longer timeout or a larger cluster would only hide a violation under these faults. */
    const bool hides = t->first.marks[TOPIC_INVARIANTS] > 0 && (raises || r->kind == REMEDY_GROWS);
    const bool warns
        = (t->is_for_goals || t->search.tries_all) && change_adds_warning(s, t->scenario);
    const bool is_unsafe
        = t->is_for_goals ? remedy_allows_split_brain(r) : hides && t->search.tries_all;
    struct change_row **last = &t->candidates;
    while (*last != NULL)
        last = &(*last)->next;
    if (!is_unsafe && !warns)
        *last = arena_take(&t->arena, sizeof **last);
    if (*last == NULL)
        scenario_free(s);
    else
        **last = (struct change_row){
            *r, kind, s, raises, .helped_if_named = UINT32_MAX, .gone_if_named = UINT32_MAX};
    return *last;
}

static bool probe(struct change_table *t, struct change_row *row)
{
    struct change_row *const both[] = {&t->written, row};
    const unsigned seeds = t->is_for_goals ? t->written.sample.runs : seeds_max(t);
    for (unsigned i = 0; i < 2; i++)
        if (both[i]->probes[0].set.count == 0
            && !change_probes_run(both[i]->probes, runs_of(t, both[i], 0).scenario, seeds,
                                  &t->setup, &t->arena))
            return false;
    change_compare(t, row);
    row->verdict = change_verdict_of(t, row);
    return true;
}

static bool try_named_leader(struct change_table *t, struct change_row *row)
{
    const node_id named = t->setup.named.node, leader = row->sample.leader;
    row->helped_if_named = leader == named ? row->helped : 0;
    row->gone_if_named = leader == named ? row->gone : 0;
    if (leader == named || leader == NODE_NONE || row->helped == 0)
        return true;
    const struct fix_changes faults
        = {{{"faults", named_leader_exchange(row->scenario, named, leader, &t->arena)}}, 1};
    struct change_row control = {.scenario = change_apply(row->scenario, &faults, &t->arena),
                                 .helped_if_named = UINT32_MAX,
                                 .gone_if_named = UINT32_MAX};
    if (control.scenario == NULL)
        return true;
    const bool good = change_sample_extend(&control.sample, control.scenario, 1, &t->setup);
    change_compare(t, &control);
    row->helped_if_named = control.helped;
    row->gone_if_named = control.gone;
    scenario_free(control.scenario);
    return good;
}

static bool screen_marks(struct change_table *t, struct change_row *row, struct search_row *place)
{
    if (!extend(t, row, 1))
        return false;
    change_compare(t, row);
    if (!try_named_leader(t, row))
        return false;
    row->avoids_problem = (row->gone & row->gone_if_named & 1) != 0;
    place->score = change_score(t, row);
    place->score.is_out |= t->outcome != CHANGES_JUDGED;
    /* The table ranks all rows that may help, so each of them needs all seeds. */
    if (!place->score.is_out && place->score.distance < t->search.present.score.distance - PROMISE)
        place->stage = STAGE_MEASURED;
    place->score.distance -= UNLUCKY;
    return true;
}

static bool measure_marks(struct change_table *t, struct change_row *row, struct search_row *place)
{
    if (place->stage == STAGE_SCREENED && !screen_marks(t, row, place))
        return false;
    if (place->stage == STAGE_SCREENED)
        return true;
    place->score.is_out
        = row->sample.events / row->sample.runs * (t->final - row->sample.runs) > t->setup.events;
    t->tried_once += place->score.is_out;
    /* The runs that the row lacks count as flawless. So once it helps nothing, it needs no more. */
    for (bool may_help = !place->score.is_out; may_help && row->sample.runs < t->final;) {
        if (!extend(t, row, row->sample.runs + 1))
            return false;
        change_compare(t, row);
        may_help = row->helped != 0;
    }
    if (place->score.is_out || (place->stage == STAGE_VERIFIED && !probe(t, row)))
        return !t->setup.failure->set;
    change_compare(t, row);
    place->score = change_score(t, row);
    place->score.is_out |= row->helped == 0;
    return true;
}

/* Whether further new seeds will probably confirm the row. */
static bool is_promising(const struct change_table *t, const struct change_row *row)
{
    const struct goal_result *now = t->written.goals.results;
    return row->fresh.runs == 0
           || goals_judge(now, row->fresh.results, t->goals.count, false).distance == 0;
}

/* The best of many rows is often only lucky, so it gets a part of the events first. */
static bool verify(struct change_table *t, struct change_row *row)
{
    struct goal_runs runs = runs_of(t, row, t->fresh);
    runs.seed += final_max(t);
    runs.failures = 1;
    if (t->is_for_goals && (!probe(t, row) || t->fresh > t->setup.events / events_per_run(row)))
        return !t->setup.failure->set;
    if (!spend(t, &row->fresh, runs, t->setup.events / 10, true))
        return false;
    const bool goes_on = row->fresh.is_cut && is_promising(t, row);
    row->fresh.is_cut = false;
    /* If the goals hold as written, later rows need events, too. */
    return !goes_on
           || spend(t, &row->fresh, runs, t->setup.events / (t->is_for_goals ? 1 : 2), true);
}

/* Goals that hold as written only must not be lost, so just the new seeds test them. */
static bool measure_goals(struct change_table *t, struct change_row *row, struct search_row *place)
{
    const bool verifies
        = place->stage == STAGE_VERIFIED && place->score.missed == 0 && t->written.goals.runs > 0;
    if (t->is_for_goals && !extend(t, row, place->stage == STAGE_SCREENED ? t->screen : t->final))
        return false;
    if (verifies && !verify(t, row))
        return false;
    const struct goal_sample *s = change_row_goals(row);
    place->score = (struct goal_score){0};
    if (s->runs > 0)
        place->score = goals_judge(t->written.goals.results, change_credited_results(t, row),
                                   t->goals.count, verifies && t->is_for_goals);
    /* An upgrade, or timeouts of any length, must not end the search before the factors. */
    const bool is_coarse = row->kind != CHANGE_SETTING && row->remedy.factor == 0;
    /* The elections that a shorter timeout causes can be too rare for these runs. So a factor that
     * shortens several settings is no better than the default of one. */
    const bool shortens = times_timeout(row->scenario) < times_timeout(t->scenario);
    place->score.cost = is_coarse || (shortens && row->remedy.changes.count > 1) ? LAST_IN_TIE : 0;
    place->size += place->stage == STAGE_SCREENED && shortens ? SHORTER_SIZE : 0;
    /* A few runs say little about a margin, and a goal that holds as written needs none. */
    if (place->score.missed == 0 && (!t->is_for_goals || place->stage == STAGE_SCREENED))
        place->score.distance = 0;
    if (!t->is_for_goals)
        return true;
    const bool holds = verifies && place->score.missed == 0;
    row->meets_goals = holds && row->fresh.runs >= t->fresh && !place->score.is_open;
    place->score.is_out
        = !change_may_meet_goals(t, row) || s->violations > 0 || change_is_rejected(t, row);
    if (holds && !row->meets_goals)
        place->score.distance += DISTANCE_LEAST / (double) (row->fresh.runs + 1);
    t->is_spent |= holds && !row->meets_goals;
    t->search.is_spent |= t->setup.events == 0 || (holds && row->fresh.runs == 0);
    return true;
}

bool change_table_measure(void *table, struct search_row *place, struct failure *failure)
{
    struct change_table *t = table;
    /* A further row is useless without the events to confirm it. */
    uint64_t needed = t->is_for_goals ? (t->fresh + 3 * t->final) * events_per_run(&t->written) : 0;
    if (t->is_for_goals && t->goals.objectives.count > 0)
        needed = place->stage == STAGE_VERIFIED ? 0 : t->request.events / 3;
    else if (place->data != NULL)
        needed = 0;
    const bool is_affordable = t->setup.events >= clamp(needed, 0, t->request.events / 2);
    t->setup.failure = failure;
    if (place->data == NULL && is_affordable)
        place->data = make_row(t, &place->remedy);
    t->is_spent |= !is_affordable;
    place->score.is_out = place->data == NULL || !is_affordable;
    return place->score.is_out
           || (t->search.tries_all ? measure_marks : measure_goals)(t, place->data, place);
}

/* ---- The rows -------------------------------------------------------------------------------- */

static void show(struct change_table *t, const struct change_row *row)
{
    if (!change_row_rests_on_guess(t, row)) {
        t->rows[t->row_count++] = row;
    } else if (t->row_count == 0) {
        t->withheld = row;
        t->outcome = CHANGES_GUESSED;
    }
}

static bool is_redundant(const struct change_row *row, const struct change_row *shown)
{
    const bool is_shown_once = row->kind == CHANGE_TIMEOUT || row->kind == CHANGE_VERSION;
    const bool adds_nothing = (shown->gone & 1) != 0 && shown->verdict != CHANGE_TRADE_OFF
                              && (row->helped & (1 | ~shown->gone)) == 0 && row->helped != 0;
    return row == shown || (is_shown_once && shown->kind == row->kind) || adds_nothing;
}

static bool fill_for_marks(struct change_table *t, struct search_row *best)
{
    const double useless = t->search.present.score.distance - 1.25 * UNLUCKY;
    while (best != NULL && best->data != NULL && t->outcome == CHANGES_JUDGED) {
        if (t->row_count == 0 || !is_redundant(best->data, t->rows[0]))
            show(t, best->data);
        for (struct search_row *other = &t->search.present; other != NULL; other = other->next)
            other->score.is_out |= other->data == NULL || is_redundant(other->data, best->data);
        if (t->row_count == CHANGE_ROWS_MAX)
            break;
        if (!search_next(&t->search, useless, &best, t->setup.failure))
            return false;
    }
    return true;
}

/* Whether the row meets a goal that only a change can meet, and loses one of the best row. */
static bool conflicts(const struct change_table *t, uint64_t best, uint64_t row)
{
    return (best & t->search.present.score.missed & ~row) != 0 && (row & ~best) != 0;
}

/* Without a solution, a second row shows the conflict: it meets a goal that the best one misses. */
static bool fill_for_goals(struct change_table *t, const struct search_row *best)
{
    const uint64_t missed = best->score.missed;
    const struct search_row *both[] = {best, NULL};
    for (const struct search_row *r = t->search.present.next; r != NULL; r = r->next)
        if (conflicts(t, missed, r->score.missed) && !r->score.is_out
            && (both[1] == NULL || r->score.distance < both[1]->score.distance))
            both[1] = r;
    for (unsigned i = 0; i < 2 && t->outcome == CHANGES_JUDGED; i++) {
        struct change_row *row = both[i] != NULL ? both[i]->data : NULL;
        if (row != NULL && !(extend(t, row, t->written.sample.runs) && probe(t, row)))
            return false;
        if (row == NULL || !change_may_meet_goals(t, row) || change_is_rejected(t, row))
            continue;
        /* Its first few runs can have met that goal by luck. */
        const struct goal_score all
            = goals_judge(t->written.goals.results, row->goals.results, t->goals.count, false);
        if (i == 0 || conflicts(t, missed, both[i]->score.missed | all.missed))
            show(t, row);
    }
    t->is_spent
        = (t->is_spent || t->search.is_spent) && (t->row_count == 0 || !t->rows[0]->meets_goals);
    return true;
}

bool change_table_fill(struct change_table *t, struct search_row *best, struct failure *failure)
{
    t->setup.failure = failure;
    if (t->outcome == CHANGES_JUDGED && best != NULL
        && !(t->is_for_goals ? fill_for_goals(t, best) : fill_for_marks(t, best)))
        return false;
    for (const struct change_row *row = t->candidates; row != NULL; row = row->next)
        if (row->helped == 0 || !change_is_rejected(t, row))
            ++*(row->goals.is_cut ? &t->untried : &t->tried);
    return arena_check(&t->arena, failure);
}

/* ---- Whole tables ---------------------------------------------------------------------------- */

static bool make(struct change_table *t, struct change_request r, struct failure *failure)
{
    const struct run_record *record = r.record;
    const struct scenario *s = r.scenario = record->scenario;
    const struct problems problems = problems_of(record, 0);
    const uint64_t cost = record->result.events + SETUP_EVENTS;
    struct search_row *best = NULL;
    r.seed = record->result.seed;
    r.events = CHANGE_EVENTS + CHANGE_RUNS * record->result.events;
    if (has_one_seed(s, r.seed) || run_record_broken(record) > 0)
        r.goals = NULL;
    if (r.goals != NULL)
        r.events = clamp(QUICK_RUNS * cost, 0, clamp(CHANGE_RUNS * cost, QUICK_EVENTS, r.events));
    *t = (struct change_table){.scenario = s};
    if (s->step_count > 0 || s->campaigns == CAMPAIGNS_MANUAL
        || record->result.status != WORLD_ENDED)
        return true;
    if (!change_table_open(t, &r, failure)) {
        if (failure->user)
            failure_clear(failure); /* a wrong remedy in a system's file is for `tune` to report */
        return !failure->set;
    }
    t->stays_down = problems_have(&problems, PROBLEM_STAYS_DOWN);
    const bool searches = t->outcome == CHANGES_JUDGED || t->outcome == CHANGES_RARE;
    return (!searches || search_steps(&t->search, &t->search.present, &best, failure))
           && change_table_fill(t, best, failure);
}

bool change_table_of_run(struct change_table *t, const struct run_record *record,
                         const struct user_goals *goals, struct failure *failure)
{
    return make(t, (struct change_request){.steps = 1, .goals = goals, .record = record, .jobs = 1},
                failure);
}

bool change_table_of_scenario(struct change_table *t, const struct scenario *scenario,
                              uint64_t events_max, uint32_t topics, struct failure *failure)
{
    *t = (struct change_table){.scenario = scenario};
    bool good = true;
    uint64_t events = 0;
    for (unsigned i = 0; good && i < FIRST_SEEDS && !has_topic(t) && events < events_max / 8; i++) {
        struct run_record record = {0};
        const struct change_request r
            = {.steps = 1, .record = &record, .topics = topics, .jobs = 1};
        change_table_close(t);
        good = run_once(scenario, scenario->seed + i, events_max, NULL, &record, failure)
               && run_find_prognosis(&record, failure) && make(t, r, failure);
        events += record.result.events;
        run_record_free(&record);
    }
    return good;
}

void change_table_close(struct change_table *t)
{
    t->written.next = t->candidates;
    for (struct change_row *row = &t->written; row != NULL; row = row->next) {
        scenario_free(row->scenario);
        goal_sample_free(&row->goals);
        goal_sample_free(&row->fresh);
    }
    arena_free(&t->arena);
    *t = (struct change_table){0};
}
