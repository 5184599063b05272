#include "analysis/adviser/goals.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/adviser/testbed/writes.h"
#include "analysis/base/memory.h"
#include "analysis/base/phrase_goal.h"
#include "analysis/statistics/decision.h"
#include "scenarios/language/expression/reading.h"
#include "scenarios/language/expression/renamed_metrics.h"
#include "scenarios/language/warnings/unmeasured.h"

/* ---- The goals ------------------------------------------------------------------------------- */

bool user_goal_needs_problem(struct arena *arena, const struct expression *expression)
{
    struct metric_value *best = arena_array(arena, metric_count(), sizeof *best);
    for (uint32_t i = 0; i < metric_count(); i++) {
        const struct metric_info *m = &metric_infos[i];
        const double value = m->less_is_better ? 0 : 1;
        best[i] = m->less_is_better || m->unit == UNIT_RATIO
                      ? (struct metric_value){.defined = true, .lo = value, .hi = value}
                      : (struct metric_value){.unbounded = true};
    }
    return expression_evaluate(expression, best) == TRUTH_FALSE;
}

/* In `downtime.max > 1s and split_brain == 0`, only the first part states a problem. */
static void add_expectation(struct user_goals *g, const struct expectation *e, uint32_t index)
{
    if (e->step > 0 || !user_goal_needs_problem(g->arena, e->expression)) {
        g->all[g->count++] = (struct user_goal){
            USER_EXPECTS, e->text, e->step == 0 ? e->expression : NULL, .index = index};
        return;
    }
    const struct expression_part *first = expression_conjuncts(g->arena, e->expression);
    for (const struct expression_part *p = first; p != NULL; p = p->next) {
        const char *text
            = first->next == NULL
                  ? e->text
                  : arena_format(g->arena, "%.*s", (int) (p->end - p->begin), e->text + p->begin);
        g->all[g->count++]
            = (struct user_goal){USER_EXPECTS, text, p->expression, index,
                                 .needs_problem = user_goal_needs_problem(g->arena, p->expression)};
    }
}

static void drop_required(struct user_goals *g, const struct goal_options *options)
{
    unsigned kept = 0;
    for (const struct user_goal *goal = g->all; goal != NULL && goal < g->all + g->count; goal++) {
        bool is_required = false;
        for (unsigned i = 0; goal->kind == USER_EXPECTS && i < options->required_count; i++)
            is_required |= strcmp(goal->text, options->required_texts[i]) == 0;
        if (!is_required)
            g->all[kept++] = *goal;
    }
    g->count = kept;
}

struct user_goals user_goals_of(const struct scenario *s, const struct goal_options *options,
                                struct arena *arena)
{
    struct user_goals g = {.objectives = scenario_objectives(arena, s), .arena = arena};
    size_t most = 1 + options->required_count + g.objectives.count;
    for (uint32_t i = 0; i < s->expectation_count; i++) {
        const struct expression_part *p
            = expression_conjuncts(arena, s->expectations[i].expression);
        for (; p != NULL; p = p->next)
            most++;
    }
    g.all = arena_array(arena, most, sizeof *g.all);
    if (options->unwanted != NULL)
        g.all[g.count++] = (struct user_goal){
            USER_REJECTS, arena_format(arena, "not (%s)", options->unwanted_text),
            .unwanted_text = options->unwanted_text, .expression = options->unwanted};
    for (uint32_t i = 0; i < s->expectation_count; i++)
        if (!s->expectations[i].sometimes)
            add_expectation(&g, &s->expectations[i], i);
    drop_required(&g, options);
    for (uint32_t i = 0; i < options->required_count; i++)
        g.all[g.count++]
            = (struct user_goal){USER_REQUIRES, options->required_texts[i], options->required[i],
                                 .index = i, .is_surveyed = options->is_surveyed};
    for (uint32_t i = 0; i < g.objectives.count; i++)
        g.all[g.count++] = (struct user_goal){USER_OBJECTIVE, g.objectives.all[i].text, .index = i};
    return g;
}

/* The first bound on this metric, or NULL. */
static const struct objective_bound *bound_of(const struct objective_term *t,
                                              const struct metric_info *metric)
{
    if (t->kind == OBJECTIVE_BOUND)
        return &metric_infos[t->bound.metric] == metric ? &t->bound : NULL;
    const struct objective_bound *left = bound_of(t->left, metric);
    return left != NULL ? left : bound_of(t->right, metric);
}

static bool reads(const struct user_goals *goals, const struct user_goal *goal,
                  const struct metric_info *metric)
{
    if (goal->kind == USER_OBJECTIVE)
        return bound_of(goals->objectives.all[goal->index].root, metric) != NULL;
    return goal->expression != NULL && expression_has_metric(goal->expression, metric->name);
}

struct metric_traits user_goal_traits(const struct user_goals *goals, const struct user_goal *goal)
{
    struct metric_traits all = {0};
    for (uint32_t i = 0; goal != NULL && i < metric_count(); i++)
        if (reads(goals, goal, &metric_infos[i]))
            metric_traits_add(&all, &metric_infos[i]);
    return all;
}

bool user_goal_limits_rate(const struct user_goals *goals, const struct user_goal *goal)
{
    return goal != NULL && goal->kind == USER_OBJECTIVE
           && rate_limit_of((struct objectives){&goals->objectives.all[goal->index], 1})
                  .is_objective;
}

static const char *why_valueless(const struct user_goals *goals, const struct user_goal *goal,
                                 const struct scenario *s)
{
    for (const struct metric_info *m = metric_infos; m < metric_infos + metric_count(); m++) {
        const char *reason = reads(goals, goal, m) ? valueless_reason(s, m->name) : NULL;
        if (reason != NULL)
            return arena_format(goals->arena, "`%s` %s", m->name, reason);
    }
    return NULL;
}

static bool has_removed_bound(const struct objective_term *t)
{
    return t != NULL
           && (t->bound.is_removed || has_removed_bound(t->left) || has_removed_bound(t->right));
}

static bool is_on_removed_metric(const struct user_goals *goals, const struct user_goal *goal)
{
    if (goal->kind == USER_OBJECTIVE)
        return has_removed_bound(goals->objectives.all[goal->index].root);
    return goal->expression != NULL && expression_has_removed_metric(goal->expression);
}

static void find_obstacle(const struct user_goals *goals, struct user_goal *goal,
                          const struct scenario *s)
{
    if (is_on_removed_metric(goals, goal)) {
        goal->obstacle = REMOVED_METRIC_WORDS;
        return;
    }
    goal->obstacle
        = goal->expression != NULL ? expression_constant_reason(s, goal->expression) : NULL;
    goal->is_constant = goal->obstacle != NULL;
    if (!goal->is_constant)
        goal->obstacle = why_valueless(goals, goal, s);
}

void user_goals_fit(struct user_goals *g, const struct scenario *s)
{
    struct fix_changes writes = {0};
    bool counts_messages = false; /* the added writes would then break the goal */
    for (const struct user_goal *goal = g->all; goal != NULL && goal < g->all + g->count; goal++) {
        const struct metric_traits traits = user_goal_traits(g, goal);
        g->need_writes |= (traits.flags & METRIC_TESTS_WORKLOAD) != 0;
        counts_messages |= (traits.subject & ABOUT_MESSAGES) != 0 && !goal->is_surveyed;
    }
    g->need_writes &= s->workload.interval == 0 && !scenario_has_client(s) && !counts_messages;
    if (g->need_writes)
        writes_add_missing(&writes, s, g->arena);
    struct scenario *writing = writes.count > 0 ? change_apply(s, &writes) : NULL;
    g->need_writes = writing != NULL;
    for (struct user_goal *goal = g->all; goal < g->all + g->count; goal++)
        find_obstacle(g, goal, writing != NULL ? writing : s);
    scenario_free(writing);
}

static struct goal_result result_of_verdict(const struct objective *objective,
                                            const struct objective_verdict *v)
{
    static const enum goal_state states[] = {[OBJECTIVE_PASS] = GOAL_HOLDS,
                                             [OBJECTIVE_TOO_FEW_RUNS] = GOAL_OPEN,
                                             [OBJECTIVE_NOT_TESTED] = GOAL_UNTESTED,
                                             [OBJECTIVE_FAIL] = GOAL_FAILS};
    struct goal_result r = {.state = states[v->result]};
    const struct objective_bound *b = v->samples > 0 ? bound_of(objective->root, v->metric) : NULL;
    r.runs = v->runs;
    r.measured = v->samples;
    r.has_value = b != NULL && b->is_upper;
    r.worst = v->estimate.value;
    r.is_beyond = r.state == GOAL_FAILS;
    if (b != NULL && r.state != GOAL_HOLDS)
        r.is_beyond |= !limit_holds(
            (struct limit_of_values){v->limit, b->is_upper, b->is_inclusive}, v->estimate.value);
    r.failed = r.state == GOAL_FAILS ? r.runs : 0;
    return r;
}

static struct objective_verdict verdict_of_run(const struct user_goals *goals,
                                               const struct user_goal *goal,
                                               const struct run_record *record)
{
    struct objective_runs runs = {.objectives = {&goals->objectives.all[goal->index], 1}};
    objective_runs_add(&runs, record);
    const struct objective_verdicts verdicts = objectives_judge(goals->arena, &runs);
    objective_runs_free(&runs);
    return verdicts.count > 0 ? verdicts.all[0]
                              : (struct objective_verdict){.result = OBJECTIVE_NOT_TESTED};
}

/* An expectation sees the end of an open outage, as it does in `run`. */
static const struct metric_value *metrics_for(const struct user_goal *goal,
                                              const struct run_record *record)
{
    return goal->kind == USER_EXPECTS ? run_record_judged(record) : record->result.metrics;
}

static enum truth truth_of_absence(const struct expression *unwanted,
                                   const struct metric_value *metrics)
{
    if (expression_shows(unwanted, metrics))
        return TRUTH_FALSE;
    return expression_evaluate(unwanted, metrics) == TRUTH_UNDECIDED ? TRUTH_UNDECIDED : TRUTH_TRUE;
}

static enum truth truth_of(const struct user_goal *goal, const struct run_record *record)
{
    if (goal->kind == USER_REJECTS)
        return truth_of_absence(goal->expression, record->result.metrics);
    if (goal->expression == NULL)
        return record->expectations[goal->index].truth;
    struct run_result judged = record->result;
    judged.metrics = metrics_for(goal, record);
    return expression_judge(goal->expression, &judged);
}

bool user_goal_fails(const struct user_goals *goals, const struct user_goal *goal,
                     const struct run_record *record)
{
    switch (goal->kind) {
    case USER_REJECTS:
        return expression_shows(goal->expression, record->result.metrics);
    case USER_EXPECTS:
        return truth_of(goal, record) != TRUTH_TRUE;
    case USER_REQUIRES: /* undecided only says that a fault came just before the end */
        return expression_evaluate(goal->expression, record->result.metrics) == TRUTH_FALSE;
    case USER_OBJECTIVE:
        break;
    }
    const struct objective_verdict verdict = verdict_of_run(goals, goal, record);
    return result_of_verdict(&goals->objectives.all[goal->index], &verdict).is_beyond;
}

struct phrase user_goal_value(const struct user_goals *goals, const struct user_goal *goal,
                              const struct run_record *record)
{
    if (goal->kind == USER_OBJECTIVE) {
        const struct objective_verdict verdict = verdict_of_run(goals, goal, record);
        return objective_value(&verdict);
    }
    return goal->expression != NULL ? phrase_goal_value(goal->expression, metrics_for(goal, record))
                                    : phrase_format("-");
}

/* ---- Runs ------------------------------------------------------------------------------------ */

/* Whether the run ends before the election that replaces a leader which cannot come back. */
static bool awaits_successor(const struct run_record *record)
{
    const struct run_result *r = &record->result;
    const struct scenario *s = record->scenario;
    if (!record->tail.recovers || !r->outages[r->outage_count - 1].open)
        return false;
    const struct leadership_row *last = &r->leaderships[r->leadership_count - 1];
    bool is_gone = last->end_reason != LEADERSHIP_RUN_ENDED;
    for (const struct fault_row *f = r->faults; f < r->faults + r->fault_count; f++)
        is_gone |= f->spec < s->fault_count && f->lasts && !s->faults[f->spec].has_for
                   && f->begin >= last->begin;
    return is_gone;
}

/* Aim: a goal gets no credit for a failover that comes only after the end of the run. */
static bool fails_with_one_more_election(const struct user_goal *goal,
                                         const struct metric_value *metrics)
{
    struct metric_value *later = memory_array(metric_count(), sizeof *later);
    for (uint32_t i = 0; i < metric_count(); i++) {
        const unsigned subject = metric_traits_of(&metric_infos[i]).subject;
        const bool counts_it = metric_infos[i].unit == UNIT_COUNT
                               && (subject & (ABOUT_LEADER_CHANGES | ABOUT_ELECTIONS)) != 0;
        later[i] = metrics[i];
        later[i].lo += counts_it;
        later[i].hi += counts_it;
    }
    const bool fails = goal->kind == USER_REJECTS
                           ? expression_shows(goal->expression, later)
                           : expression_evaluate(goal->expression, later) == TRUTH_FALSE;
    free(later);
    return fails;
}

/* For a goal that holds in the run. The rule is that of `run`. What --for rejects is also
 * absent if the run has nothing of its kind. */
static bool is_vacuous(const struct user_goal *goal, const struct run_record *record)
{
    if (goal->is_constant || goal->kind == USER_REJECTS || goal->expression == NULL)
        return goal->obstacle != NULL;
    struct run_result judged = record->result;
    judged.metrics = metrics_for(goal, record);
    return !expression_is_measured(goal->expression, &judged);
}

static enum goal_state state_of(const struct goal_result *r, const struct user_goal *goal)
{
    if (r->failed > 0)
        return GOAL_FAILS;
    if (goal->obstacle != NULL && r->vacuous > 0)
        return GOAL_UNTESTED;
    /* A fault just before the end leaves a run undecided. That must not be true of most runs. */
    if (2 * r->undecided > r->runs)
        return GOAL_OPEN;
    return r->vacuous + r->undecided == r->runs ? GOAL_UNTESTED : GOAL_HOLDS;
}

static void add_run(struct goal_result *r, const struct user_goal *goal,
                    const struct run_record *record)
{
    const struct metric_value *metrics = metrics_for(goal, record);
    enum truth truth = truth_of(goal, record);
    double margin;
    if (truth == TRUTH_TRUE && goal->expression != NULL && awaits_successor(record)
        && fails_with_one_more_election(goal, metrics))
        truth = TRUTH_UNDECIDED;
    r->runs++;
    r->failed += truth == TRUTH_FALSE;
    r->undecided += truth == TRUTH_UNDECIDED;
    r->vacuous += truth == TRUTH_TRUE && is_vacuous(goal, record);
    r->state = state_of(r, goal);
    if (goal->expression == NULL || !expression_margin(goal->expression, metrics, &margin))
        return;
    r->measured++;
    if (goal->kind == USER_REJECTS)
        margin = -margin;
    if (!r->has_value || margin < r->margin) {
        r->has_value = expression_value(goal->expression, metrics, &r->worst);
        r->margin = margin;
    }
}

void goal_sample_add(struct goal_sample *s, const struct user_goals *goals,
                     const struct run_record *record)
{
    if (s->results == NULL)
        s->results = arena_array(goals->arena, goals->count + 1, sizeof *s->results);
    s->runs++;
    for (unsigned i = 0; i < goals->count; i++)
        if (goals->all[i].kind != USER_OBJECTIVE)
            add_run(&s->results[i], &goals->all[i], record);
    s->objective_runs.objectives = goals->objectives;
    objective_runs_add(&s->objective_runs, record);
}

void goal_sample_judge(struct goal_sample *s, const struct user_goals *goals)
{
    if (s->runs == 0 || goals->objectives.count == 0)
        return;
    s->verdicts = objectives_judge(goals->arena, &s->objective_runs);
    const unsigned first = goals->count - goals->objectives.count;
    for (size_t i = 0; i < s->verdicts.count; i++)
        s->results[first + i] = result_of_verdict(&goals->objectives.all[i], &s->verdicts.all[i]);
}

void goal_sample_free(struct goal_sample *sample)
{
    objective_runs_free(&sample->objective_runs);
}

/* ---- Results --------------------------------------------------------------------------------- */

struct goal_result goal_sample_result(const struct goal_sample *sample, unsigned goal)
{
    return sample->runs > 0 ? sample->results[goal] : (struct goal_result){0};
}

struct phrase goal_sample_value(const struct goal_sample *s, const struct user_goals *goals,
                                unsigned goal)
{
    const struct user_goal *g = &goals->all[goal];
    if (g->kind == USER_OBJECTIVE && g->index < s->verdicts.count)
        return objective_value(&s->verdicts.all[g->index]);
    return s->runs > 0 && s->results[goal].has_value
               ? phrase_value(g->expression, s->results[goal].worst)
               : phrase_format("-");
}
