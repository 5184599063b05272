#include "analysis/search/shrink/own_limits.h"

#include <string.h>

#include "analysis/adviser/goals.h"
#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/search/shrink/goal.h"
#include "scenarios/language/read/objectives.h"
#include "scenarios/language/text/yaml.h"

/* ---- Lists ----------------------------------------------------------------------------------- */

static void add(struct own_limits *limits, struct own_limit limit)
{
    ARRAY_APPEND(limits->arena, limits->all, limits->count, limit);
}

static bool is_per_time(const struct objective_term *term)
{
    if (term->kind != OBJECTIVE_BOUND)
        return is_per_time(term->left) || is_per_time(term->right);
    const enum metric_unit unit = metric_infos[term->bound.metric].unit;
    return term->bound.per > 0 || (unit != UNIT_SECONDS && unit != UNIT_COUNT);
}

static bool needs_problem(const struct user_goals *goals, uint32_t expectation)
{
    for (uint32_t i = 0; i < goals->count; i++)
        if (goals->all[i].needs_problem && goals->all[i].index == expectation)
            return true;
    return false;
}

struct own_limits own_limits_of(struct arena *arena, const struct scenario *scenario,
                                const char *except)
{
    struct own_limits limits = {.arena = arena};
    const struct user_goals goals = user_goals_of(scenario, &(struct goal_options){0}, arena);
    for (uint32_t i = 0; i < scenario_expect_count(scenario); i++) {
        const struct expectation *e = &scenario->expectations[i];
        const bool is_excepted = !e->sometimes && except != NULL && strcmp(e->text, except) == 0;
        if (!is_excepted)
            add(&limits,
                (struct own_limit){e->text, e->sometimes ? OWN_SOMETIMES : OWN_ALWAYS,
                                   goal_is_rate(&(struct goal){.expression = e->expression}),
                                   needs_problem(&goals, i)});
    }
    const struct objectives objectives = scenario_objectives(arena, scenario);
    for (uint32_t i = 0; i < objectives.count; i++) {
        const struct objective *o = &objectives.all[i];
        add(&limits,
            (struct own_limit){o->text, OWN_OBJECTIVE, .is_per_time = is_per_time(o->root)});
    }
    return limits;
}

static bool has(const struct own_limits *limits, const struct own_limit *limit)
{
    for (uint32_t i = 0; i < limits->count; i++)
        if (limits->all[i].kind == limit->kind && strcmp(limits->all[i].text, limit->text) == 0)
            return true;
    return false;
}

struct own_limits own_limits_without(const struct own_limits *limits,
                                     const struct own_limits *others)
{
    struct own_limits rest = {.arena = limits->arena};
    for (uint32_t i = 0; i < limits->count; i++)
        if (!has(others, &limits->all[i]))
            add(&rest, limits->all[i]);
    return rest;
}

struct own_limits own_limits_met(const struct own_limits *limits, const enum own_result *results)
{
    struct own_limits met = {.arena = limits->arena};
    for (uint32_t i = 0; i < limits->count; i++)
        if (results != NULL ? results[i] == OWN_MET : !limits->all[i].needs_problem)
            add(&met, limits->all[i]);
    return met;
}

/* ---- As YAML --------------------------------------------------------------------------------- */

static const char *item_of(struct arena *arena, const struct own_limit *limit)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fputs(limit->kind == OWN_SOMETIMES ? "  - sometimes: " : "  - ", out);
    yaml_write_text(out, limit->text);
    fputc('\n', out);
    return builder_close(&b);
}

const char *own_limits_after(const struct own_limits *limits, const char *text)
{
    struct builder b;
    FILE *out = builder_open(&b, limits->arena);
    const char *heading = "objectives:\n";
    fputs(text, out);
    for (uint32_t i = 0; i < limits->count; i++) {
        const char *item = item_of(limits->arena, &limits->all[i]);
        const bool is_objective = limits->all[i].kind == OWN_OBJECTIVE;
        if (is_objective) { /* these come last */
            fputs(heading, out);
            heading = "";
        }
        /* The test can have the same expectation already, such as `split_brain == 0`. */
        if (is_objective || strstr(text, item) == NULL)
            fputs(item, out);
    }
    return builder_close(&b);
}

/* ---- Results --------------------------------------------------------------------------------- */

static enum own_result result_of_objective(const struct own_limit *limit,
                                           const struct objective_verdicts *verdicts)
{
    for (size_t i = 0; i < verdicts->count; i++) {
        if (strcmp(verdicts->all[i].text, limit->text) != 0)
            continue;
        if (verdicts->all[i].result == OBJECTIVE_PASS)
            return OWN_MET;
        if (verdicts->all[i].result == OBJECTIVE_FAIL)
            return OWN_MISSED;
    }
    return OWN_UNDECIDED;
}

/* One that an outage leaves undecided fails `run`, too. */
static enum own_result result_of_expectation(const struct own_limit *limit,
                                             const struct checks *checks)
{
    const enum expected_kind kind
        = limit->kind == OWN_SOMETIMES ? EXPECTED_SOMETIMES : EXPECTED_ALWAYS;
    for (size_t i = 0; i < checks->expectation_count; i++) {
        const struct checked_goal *goal = &checks->expectations[i].all;
        if (goal->kind == kind && strcmp(goal->text, limit->text) == 0
            && goal->result != CHECK_SKIPPED)
            return goal->result == CHECK_PASSED ? OWN_MET : OWN_MISSED;
    }
    return OWN_UNDECIDED;
}

const enum own_result *own_limits_judge(const struct own_limits *limits,
                                        const struct checks *checks)
{
    enum own_result *results = arena_array(limits->arena, limits->count, sizeof *results);
    for (uint32_t i = 0; i < limits->count; i++)
        results[i] = limits->all[i].kind == OWN_OBJECTIVE
                         ? result_of_objective(&limits->all[i], checks->objectives)
                         : result_of_expectation(&limits->all[i], checks);
    return results;
}

const struct own_limit *own_limits_broken(const struct own_limits *limits,
                                          const enum own_result *now, const enum own_result *was)
{
    for (uint32_t i = 0; now != NULL && was != NULL && i < limits->count; i++)
        if (now[i] > was[i])
            return &limits->all[i];
    return NULL;
}
