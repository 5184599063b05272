#include "analysis/adviser/symptoms.h"

#include <string.h>

#include "analysis/settings/fixes.h"
#include "sim/observe/metric_traits.h"

#define SYMPTOM_ROW(name, rank_, problem_, words_)                                                 \
    {RANK_##rank_, PROBLEM_##problem_, .words = (words_)},
static const struct symptom known[] = {SYMPTOMS(SYMPTOM_ROW)};

/* A goal is about the first problem here that one of its metrics is about. */
static const struct {
    unsigned about;
    enum problem_kind problem;
} subjects[] = {
    {ABOUT_VIOLATIONS, PROBLEM_VIOLATION},
    {ABOUT_SPLIT_BRAIN | ABOUT_STALE_OWNERS, PROBLEM_SPLIT_BRAIN},
    {ABOUT_LOST_WRITES, PROBLEM_LOST_WRITES},
    {ABOUT_START | ABOUT_FAILOVER | ABOUT_AGREEMENT | ABOUT_WRITE_OUTAGES | ABOUT_ANY_OUTAGE
         | ABOUT_OUTAGES | ABOUT_STORMS,
     PROBLEM_OUTAGE},
    {ABOUT_ANY_ELECTIONS | ABOUT_LEADER_CHANGES, PROBLEM_LEADER_CHANGES},
};

static enum problem_kind problem_of(const struct user_goals *goals, const struct user_goal *goal)
{
    for (size_t i = 0; i < sizeof subjects / sizeof *subjects; i++)
        if ((user_goal_traits(goals, goal).subject & subjects[i].about) != 0)
            return subjects[i].problem;
    return PROBLEM_COUNT;
}

/* Counts, shares and sums are meant for the whole scenario. */
static bool limits_one_time(const struct user_goals *goals, const struct user_goal *goal)
{
    static const enum metric_unit others[]
        = {UNIT_COUNT, UNIT_RATIO, UNIT_PER_HOUR, UNIT_PER_SECOND};
    for (size_t i = 0; goal->expression != NULL && i < sizeof others / sizeof *others; i++)
        if (expression_has_unit(goal->expression, others[i]))
            return false;
    return (user_goal_traits(goals, goal).statistic & STATISTIC_TOTAL) == 0;
}

/* Aim: a goal on the failover gets a failover, even if the scenario has none. */
static bool is_of_failover(const struct user_goals *goals, const struct user_goal *goal,
                           const struct scenario *s)
{
    const unsigned families = user_goal_traits(goals, goal).family;
    const bool reads_outage = (families & (FAMILY_DOWNTIME | FAMILY_WRITE_OUTAGE)) != 0;
    const bool means_any_outage = goal->kind == USER_REQUIRES || !has_any_fault(s);
    const bool reads_failover = (families & FAMILY_FAILOVER_TIME) != 0;
    return limits_one_time(goals, goal) && (reads_failover || (reads_outage && means_any_outage));
}

struct symptoms symptoms_of(const struct scenario *scenario, const struct goal_options *options,
                            struct arena *arena)
{
    struct symptoms list = {.goals = user_goals_of(scenario, options, arena)};
    const struct user_goals *goals = &list.goals;
    user_goals_fit(&list.goals, scenario);
    list.capacity = SYMPTOM_FIRST_GOAL + goals->count + SYMPTOM_WARNINGS_MAX;
    list.all = arena_array(arena, list.capacity, sizeof *list.all);
    memcpy(list.all, known, sizeof known);
    list.count = SYMPTOM_FIRST_GOAL;
    for (const struct user_goal *goal = goals->all; goal < goals->all + goals->count; goal++) {
        const enum problem_kind problem = problem_of(goals, goal);
        const bool is_of_safety = (SAFETY_PROBLEMS & PROBLEM_BIT(problem)) != 0;
        list.all[list.count++]
            = (struct symptom){is_of_safety ? RANK_SAFETY : RANK_GOAL,
                               problem,
                               .words = goal->text,
                               .goal = goal,
                               .is_of_failover = is_of_failover(goals, goal, scenario),
                               .subjects = user_goal_traits(goals, goal).subject};
    }
    return list;
}

unsigned symptoms_of_warning(struct symptoms *symptoms, const struct warning *w)
{
    struct arena *arena = symptoms->goals.arena;
    const char *setting = w->setting != NULL ? w->setting : "";
    for (unsigned i = 0; i < symptoms->count; i++) {
        const struct symptom *s = &symptoms->all[i];
        if (s->kind == w->kind && s->basis == w->basis && strcmp(s->setting, setting) == 0)
            return i;
    }
    if (symptoms->count == symptoms->capacity)
        return symptoms->count - 1;
    /* The trials show what an unusual number of members costs. */
    const bool is_remark
        = w->is_idle || w->basis == BASIS_COUNT || w->kind->topic != WARNING_ON_CLUSTER;
    symptoms->all[symptoms->count] = (struct symptom){
        RANK_WARNING,          PROBLEM_COUNT,     .words = arena_format(arena, "%s", w->words),
        .kind = w->kind,       .basis = w->basis, .setting = arena_format(arena, "%s", setting),
        .is_remark = is_remark};
    return symptoms->count++;
}

/* A limit on outages also says which elections matter, but not the other way round. */
bool symptom_replaces_limit(const struct symptom *goal, unsigned symptom)
{
    const unsigned outages
        = ABOUT_FAILOVER | ABOUT_WRITE_OUTAGES | ABOUT_ANY_OUTAGE | ABOUT_OUTAGES;
    const unsigned elections = ABOUT_STORMS | ABOUT_LEADER_CHANGES | ABOUT_ANY_ELECTIONS;
    const unsigned about = symptom == SYMPTOM_LONG_OUTAGE ? outages : outages | elections;
    return goal->rank == RANK_GOAL && (goal->subjects & about) != 0;
}
