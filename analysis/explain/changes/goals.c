#include "analysis/explain/changes/goals.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/statistics/decision.h"

/* ---- The goals ------------------------------------------------------------------------------- */

struct user_goals user_goals_of(const struct scenario *s, const struct goal_options *options,
                                struct arena *arena)
{
    struct user_goals g = {.objectives = scenario_objectives(arena, s), .arena = arena};
    const size_t most = 1 + s->expectation_count + options->required_count + g.objectives.count;
    g.all = arena_array(arena, most, sizeof *g.all);
    if (g.all == NULL)
        return (struct user_goals){.arena = arena};
    if (options->unwanted != NULL)
        g.all[g.count++] = (struct user_goal){
            USER_REJECTS, builder_format(arena, "not (%s)", options->unwanted_text),
            options->unwanted, 0};
    for (uint32_t i = 0; i < s->expectation_count; i++) {
        const struct expectation *e = &s->expectations[i];
        if (!e->sometimes)
            g.all[g.count++]
                = (struct user_goal){USER_EXPECTS, e->text, e->step == 0 ? e->expression : NULL, i};
    }
    for (uint32_t i = 0; i < options->required_count; i++)
        g.all[g.count++] = (struct user_goal){USER_REQUIRES, options->required_texts[i],
                                              options->required[i], i};
    for (uint32_t i = 0; i < g.objectives.count; i++)
        g.all[g.count++] = (struct user_goal){USER_OBJECTIVE, g.objectives.all[i].text, NULL, i};
    return g;
}

/* The first bound whose metric's name contains this text, or NULL. */
static const struct objective_bound *bound_of(const struct objective_term *t, const char *part)
{
    if (t->kind == OBJECTIVE_BOUND)
        return strstr(metric_infos[t->bound.metric].name, part) != NULL ? &t->bound : NULL;
    const struct objective_bound *left = bound_of(t->left, part);
    return left != NULL ? left : bound_of(t->right, part);
}

bool user_goal_reads(const struct user_goals *goals, const struct user_goal *goal, const char *part)
{
    if (goal->kind == USER_OBJECTIVE)
        return bound_of(goals->objectives.all[goal->index].root, part) != NULL;
    for (uint32_t i = 0; goal->expression != NULL && i < metric_count(); i++)
        if (strstr(metric_infos[i].name, part) != NULL
            && expression_has_metric(goal->expression, metric_infos[i].name))
            return true;
    return false;
}

static struct goal_result result_of_verdict(const struct objective *objective,
                                            const struct objective_verdict *v)
{
    static const enum goal_state states[] = {[OBJECTIVE_PASS] = GOAL_HOLDS,
                                             [OBJECTIVE_TOO_FEW_RUNS] = GOAL_OPEN,
                                             [OBJECTIVE_NOT_TESTED] = GOAL_UNTESTED,
                                             [OBJECTIVE_FAIL] = GOAL_FAILS};
    struct goal_result r = {.state = states[v->result]};
    const struct objective_bound *b
        = v->samples > 0 ? bound_of(objective->root, v->metric->name) : NULL;
    const bool is_beyond
        = b != NULL
          && !limit_holds((struct limit_of_values){v->limit, b->is_upper, b->is_inclusive},
                          v->figure.value);
    if (r.state != GOAL_HOLDS && is_beyond)
        r.distance = distance_of_value(v->figure.value, v->limit) + DISTANCE_LEAST;
    else if (r.state == GOAL_FAILS)
        r.distance = DISTANCE_UNKNOWN;
    else if (r.state == GOAL_OPEN && b != NULL && b->is_upper)
        r.doubt = distance_of_doubt(v->figure.value, v->figure.high, v->limit);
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

bool user_goal_fails(const struct user_goals *goals, const struct user_goal *goal,
                     const struct run_record *record)
{
    switch (goal->kind) {
    case USER_REJECTS:
        return expression_shows(goal->expression, record->result.metrics);
    case USER_EXPECTS:
        return (goal->expression != NULL ? expression_judge(goal->expression, &record->result)
                                         : record->expectations[goal->index].truth)
               != TRUTH_TRUE;
    case USER_REQUIRES: /* undecided only says that a fault came just before the end */
        return expression_evaluate(goal->expression, record->result.metrics) == TRUTH_FALSE;
    case USER_OBJECTIVE:
        break;
    }
    const struct objective_verdict verdict = verdict_of_run(goals, goal, record);
    return result_of_verdict(&goals->objectives.all[goal->index], &verdict).distance > 0;
}

struct phrase user_goal_value(const struct user_goals *goals, const struct user_goal *goal,
                              const struct run_record *record)
{
    double value;
    if (goal->kind == USER_OBJECTIVE) {
        const struct objective_verdict verdict = verdict_of_run(goals, goal, record);
        return objective_value(&verdict);
    }
    return goal->expression != NULL
                   && expression_value(goal->expression, record->result.metrics, &value)
               ? phrase_value(goal->expression, value)
               : phrase_format("-");
}

bool objectives_worst_seed(const struct objective_runs *runs,
                           const struct objective_verdicts *verdicts, uint64_t *seed)
{
    for (size_t i = 0; i < verdicts->count && runs->rows != NULL; i++) {
        const struct objective_verdict *v = &verdicts->all[i];
        if (v->result != OBJECTIVE_FAIL || v->metric == NULL)
            continue;
        const bool is_upper = bound_of(runs->objectives.all[i].root, v->metric->name)->is_upper;
        const struct table_row *row = &runs->rows[v->metric - metric_infos].whole;
        const struct run_value *worst = NULL;
        for (size_t k = 0; k < row->count; k++) {
            const struct run_value *run = &row->values[k];
            if (worst == NULL || (is_upper ? run->value > worst->value : run->value < worst->value))
                worst = run;
        }
        if (worst != NULL) {
            *seed = worst->seed;
            return true;
        }
    }
    return false;
}

/* ---- Runs ------------------------------------------------------------------------------------ */

bool goal_result_add(struct goal_result *r, const struct user_goals *goals,
                     const struct user_goal *goal, const struct run_record *record)
{
    const struct metric_value *metrics = record->result.metrics;
    const bool fails = user_goal_fails(goals, goal, record), wanted = goal->kind != USER_REJECTS;
    double distance = 0, margin;
    if (fails && goal->expression != NULL)
        distance = distance_of_expression(goal->expression, wanted, metrics);
    if (fails && distance == 0)
        distance = DISTANCE_UNKNOWN;
    r->distance += (distance - r->distance) / (double) ++r->runs;
    r->failed += fails;
    r->state = r->failed > 0 ? GOAL_FAILS : GOAL_HOLDS;
    if (goal->expression == NULL || !expression_margin(goal->expression, metrics, &margin))
        return fails;
    margin = wanted ? margin : -margin;
    if (!r->has_value || margin < r->margin) {
        r->has_value = expression_value(goal->expression, metrics, &r->worst);
        r->margin = margin;
    }
    return fails;
}

struct extension {
    struct goal_sample *sample;
    const struct user_goals *goals;
    const struct goal_runs *runs;
};

static bool has_enough(const struct goal_sample *s, const struct goal_runs *runs)
{
    return s->runs >= runs->runs || (runs->failures > 0 && s->failed_runs >= runs->failures);
}

static bool add_run(void *context, const struct run_record *record)
{
    const struct extension *x = context;
    struct goal_sample *s = x->sample;
    const uint64_t cost = record->result.events + SETUP_EVENTS;
    *x->runs->events -= cost < *x->runs->events ? cost : *x->runs->events;
    if (record->result.status != WORLD_ENDED)
        return false;
    bool fails = false;
    s->runs++;
    s->events += cost;
    for (unsigned i = 0; i < x->goals->count; i++)
        if (x->goals->all[i].kind != USER_OBJECTIVE)
            fails |= goal_result_add(&s->results[i], x->goals, &x->goals->all[i], record);
    s->failed_runs += fails;
    s->violations += run_record_broken(record) > 0;
    objective_runs_add(&s->objective_runs, record);
    const bool needs_figures
        = x->runs->figures != NULL && x->runs->figures->runs < x->runs->figure_runs;
    return (!needs_figures || change_sample_add(x->runs->figures, record, x->runs->setup))
           && !has_enough(s, x->runs) && *x->runs->events > 0;
}

bool goal_sample_extend(struct goal_sample *s, const struct user_goals *goals,
                        struct goal_runs runs, struct failure *failure)
{
    if (s->is_cut || has_enough(s, &runs))
        return true;
    if (s->results == NULL)
        s->results = arena_array(goals->arena, goals->count + 1, sizeof *s->results);
    s->objective_runs.objectives = goals->objectives;
    struct extension x = {s, goals, &runs};
    if (!arena_check(goals->arena, failure))
        return false;
    if (runs.first != NULL && s->runs == 0)
        (void) add_run(&x, runs.first);
    struct batch batch = {runs.scenario,
                          {runs.seed + s->runs, runs.runs - s->runs},
                          runs.jobs,
                          .events_max = *runs.events,
                          .without_hash = true,
                          .keeps_draw = true,
                          .finds_prognoses = goals->objectives.count > 0};
    const bool needs_runs = *runs.events > 0 && !has_enough(s, &runs);
    if (failure->set || (needs_runs && !batch_run(&batch, add_run, &x, failure)))
        return false;
    s->is_cut = !has_enough(s, &runs);
    if (s->runs == 0 || goals->objectives.count == 0)
        return true;
    s->verdicts = objectives_judge(goals->arena, &s->objective_runs);
    const unsigned first = goals->count - goals->objectives.count;
    for (size_t i = 0; i < s->verdicts.count; i++)
        s->results[first + i] = result_of_verdict(&goals->objectives.all[i], &s->verdicts.all[i]);
    return arena_check(goals->arena, failure);
}

bool goal_sample_decide(struct goal_sample *s, const struct user_goals *goals,
                        struct goal_runs runs, struct failure *failure)
{
    s->objective_runs.is_sequential = true;
    if (goals->objectives.count > 0 && runs.runs < SEQUENCE_FIRST_LOOK)
        runs.runs = SEQUENCE_FIRST_LOOK;
    for (;; runs.runs *= 2) {
        if (!goal_sample_extend(s, goals, runs, failure))
            return false;
        const bool is_last = s->runs < runs.runs || 2 * runs.runs > SEQUENCE_RUNS_MAX;
        if (is_last || !objectives_need_runs(&s->verdicts))
            return true;
    }
}

void goal_sample_free(struct goal_sample *sample)
{
    objective_runs_free(&sample->objective_runs);
}

/* ---- Results --------------------------------------------------------------------------------- */

enum goal_state goal_sample_state(const struct goal_sample *sample, unsigned goal)
{
    return sample->runs > 0 ? sample->results[goal].state : GOAL_UNTESTED;
}

const struct user_goal *goal_sample_failure(const struct goal_sample *sample,
                                            const struct user_goals *goals)
{
    for (unsigned i = 0; i < goals->count; i++)
        if (goal_sample_state(sample, i) == GOAL_FAILS)
            return &goals->all[i];
    return NULL;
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

struct phrase goal_sample_outcome(const struct goal_sample *s, const struct user_goals *goals,
                                  unsigned goal)
{
    static const char *const words[] = {[GOAL_UNTESTED] = "was not tested in",
                                        [GOAL_HOLDS] = "holds in",
                                        [GOAL_OPEN] = "is undecided after",
                                        [GOAL_FAILS] = "fails over"};
    const enum goal_state state = goal_sample_state(s, goal);
    const struct phrase runs = phrase_counted(s->runs, "run");
    if (state == GOAL_FAILS && goals->all[goal].kind != USER_OBJECTIVE)
        return phrase_format("fails in %" PRIu64 " of %s", s->results[goal].failed, runs.text);
    return phrase_format("%s %s", words[state], runs.text);
}

void goal_write_json(struct json *j, const struct user_goal *goal, struct goal_result result)
{
    json_begin(j, NULL, '{');
    json_text(j, "goal", goal->text);
    json_bool(j, "met", result.state == GOAL_HOLDS);
    json_unsigned(j, "runs", result.runs);
    json_end(j, '}');
}

void goal_sample_write_json(struct json *j, const struct goal_sample *sample,
                            const struct user_goals *goals)
{
    json_begin(j, "goals", '[');
    for (unsigned i = 0; i < goals->count; i++)
        goal_write_json(j, &goals->all[i],
                        (struct goal_result){goal_sample_state(sample, i), .runs = sample->runs});
    json_end(j, ']');
}
