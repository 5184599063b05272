#include "analysis/compare/answer/marks.h"

#include "analysis/base/join.h"
#include "analysis/compare/answer/answer.h"
#include "analysis/record/labels.h"
#include "sim/assert.h"

const struct mark_words mark_words[FAILURE_MARK_COUNT] = {
    [FAILURE_VIOLATION]
    = {"Invariant violated", "invariant violated", "a violated invariant", SIGN_UNSAFE},
    [FAILURE_SPLIT_BRAIN] = {"Split brain", LABEL_SPLIT_BRAIN, LABEL_SPLIT_BRAIN, SIGN_UNSAFE},
    [FAILURE_LATE_WRITES] = {"Late writes", "late writes", "late writes", SIGN_UNSAFE},
    [FAILURE_DOUBLE_GRANTS] = {"Double grants", "double grants", "double grants", SIGN_UNSAFE},
    [FAILURE_STALE_WRITES] = {"Stale writes", "stale writes", "stale writes", SIGN_UNSAFE},
    [FAILURE_LOST_WRITES] = {"Lost writes", LABEL_LOST_WRITES, LABEL_LOST_WRITES, SIGN_UNSAFE},
    [FAILURE_STAYS_DOWN] = {"Stays down", "stays down", "no recovery", SIGN_MISSED},
    [FAILURE_MISSED_GOAL] = {NULL, "missed goal", "a missed goal", SIGN_MISSED},
    [FAILURE_OPEN_GOAL] = {NULL, "undecided goal", "an undecided goal", SIGN_MISSED},
    [FAILURE_UNSTABLE] = {"Unstable", "unstable", "recurring outages", SIGN_UNSTABLE},
    [FAILURE_STORMS] = {"Election storms", LABEL_STORMS, LABEL_STORMS, SIGN_UNSTABLE},
    [FAILURE_FALSE_FAILOVERS] = {NULL, "false failovers", "false failovers", SIGN_UNSTABLE},
    [FAILURE_FLAPPING] = {NULL, "flapping", "flapping", SIGN_UNSTABLE},
};

static bool is_of_rates(const struct answer *a, enum failure_mark mark)
{
    return mark == FAILURE_FALSE_FAILOVERS && a->has_rates;
}

const char *marks_heading(const struct answer *a, enum failure_mark mark)
{
    return is_of_rates(a, mark) ? "too many " LABEL_FALSE_FAILOVERS : mark_words[mark].heading;
}

static uint64_t larger(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

static uint64_t runs_missing_goal(const struct answer *a, uint32_t group)
{
    const struct checked_variant *own = &a->checks.variants[group];
    uint64_t runs = 0;
    for (size_t i = 0; i < own->ledger->goal_count; i++) {
        const struct checked_goal *goal = &own->goals[i];
        if (goal->result == CHECK_FAILED)
            runs = larger(runs, checked_goal_blames_runs(goal) && goal->tally.failed > 0
                                    ? goal->tally.failed
                                    : a->problems[group].runs);
    }
    return objectives_worst(&a->checks.objectives[group]) == OBJECTIVE_FAIL
               ? a->problems[group].runs
               : runs;
}

static bool has_open_goal(const struct answer *a, uint32_t group)
{
    const struct checked_variant *own = &a->checks.variants[group];
    return own->has_goals && runs_missing_goal(a, group) == 0
           && (own->is_untested || a->checks.results[group] == CHECK_UNDECIDED);
}

uint64_t marks_runs(const struct answer *a, uint32_t group, enum failure_mark mark)
{
    const struct problem *of = a->problems[group].of;
    const struct variant_facts *facts = &a->facts[group];
    switch (mark) {
    case FAILURE_VIOLATION:
        return of[PROBLEM_VIOLATION].runs;
    case FAILURE_SPLIT_BRAIN: /* the problem also has the runs with only a late write */
        return of[PROBLEM_SPLIT_BRAIN].runs - facts->only_late_runs;
    case FAILURE_LATE_WRITES:
        return facts->shows_late_writes ? facts->late_runs : 0;
    case FAILURE_DOUBLE_GRANTS:
        return facts->double_grant_runs;
    case FAILURE_STALE_WRITES:
        return facts->stale_runs;
    case FAILURE_LOST_WRITES: /* as in the summary of `run` */
        return larger(of[PROBLEM_LOST_WRITES].runs, a->sums[group].lost_writes.runs);
    case FAILURE_STAYS_DOWN:
        return defect_stays_down(&a->problems[group]) ? of[PROBLEM_STAYS_DOWN].runs : 0;
    case FAILURE_UNSTABLE:
        return problems_are_unstable(&a->problems[group]) ? of[PROBLEM_STAYS_DOWN].runs : 0;
    case FAILURE_STORMS:
        return a->sums[group].storms.runs;
    case FAILURE_MISSED_GOAL:
        return runs_missing_goal(a, group);
    case FAILURE_OPEN_GOAL:
        return has_open_goal(a, group) ? a->problems[group].runs : 0;
    case FAILURE_FALSE_FAILOVERS:
        return facts->false_failover_runs;
    case FAILURE_FLAPPING:
        return facts->false_failover_runs == 0 ? facts->flapping_runs : 0;
    case FAILURE_MARK_COUNT:
        break;
    }
    sim_unreachable();
}

enum failure_mark marks_worst(const struct answer *a, uint32_t group)
{
    enum failure_mark mark = 0;
    while (mark < FAILURE_MARK_COUNT && marks_runs(a, group, mark) == 0)
        mark++;
    return mark;
}

bool marks_have_sign(const struct answer *a, uint32_t group, char sign)
{
    const enum failure_mark mark = marks_worst(a, group);
    return mark < FAILURE_MARK_COUNT && mark_words[mark].sign == sign;
}

/* A safe run at one timeout does not make a variant safe that has split brain at another one.
 * '\0': the group has no sign. */
static char sign_of(const struct answer *a, uint32_t group)
{
    const enum failure_mark mark = marks_worst(a, group);
    if (a->outcome.standings[group].has_unsafe_timeout)
        return SIGN_UNSAFE;
    return mark < FAILURE_MARK_COUNT ? mark_words[mark].sign : '\0';
}

const char *marks_signs(struct arena *arena, const struct answer *a, uint32_t group, bool has_star)
{
    const char sign = sign_of(a, group), *star = has_star ? "*" : "";
    if (sign == '\0')
        return star;
    /* A letter must not join the unit. */
    return arena_format(arena, "%s%s%c", star, sign == SIGN_MISSED ? " " : "", sign);
}

static const char *list_marks(struct arena *arena, const struct answer *a, char sign,
                              const bool *among, bool as_nouns)
{
    const char *nouns[FAILURE_MARK_COUNT] = {};
    unsigned count = 0;
    bool all_have_all = true;
    for (enum failure_mark mark = 0; mark < FAILURE_MARK_COUNT; mark++) {
        bool some_have = false, all_have = true;
        for (uint32_t i = 0; mark_words[mark].sign == sign && i < a->count; i++) {
            some_have |= among[i] && marks_runs(a, i, mark) > 0;
            all_have &= !among[i] || marks_runs(a, i, mark) > 0;
        }
        if (some_have)
            nouns[count++] = as_nouns && !is_of_rates(a, mark) ? mark_words[mark].noun
                                                               : marks_heading(a, mark);
        all_have_all &= all_have || !some_have;
    }
    return join_list(arena, nouns, count, all_have_all ? " and " : " or ");
}

const char *marks_nouns(struct arena *arena, const struct answer *a, char sign, const bool *among)
{
    return list_marks(arena, a, sign, among, true);
}

static bool marks_whole_row(const struct answer *a)
{
    for (uint32_t i = 0; i < a->count; i++)
        if (sign_of(a, i) == SIGN_UNSAFE && !marks_have_sign(a, i, SIGN_UNSAFE))
            return true;
    return false;
}

const char *marks_legend(struct arena *arena, const struct answer *a, const char *star)
{
    static const char signs[] = {SIGN_UNSTABLE, SIGN_MISSED, SIGN_UNSAFE};
    const char *legend = star != NULL ? arena_format(arena, "* %s", star) : "";
    bool *has_sign = arena_array(arena, a->count, sizeof *has_sign);
    for (size_t k = 0; k < sizeof signs; k++) {
        for (uint32_t i = 0; i < a->count; i++)
            has_sign[i] = marks_have_sign(a, i, signs[k]) && sign_of(a, i) == signs[k];
        const char *nouns = list_marks(arena, a, signs[k], has_sign, false);
        if (signs[k] == SIGN_UNSAFE && marks_whole_row(a))
            nouns = arena_format(arena, "%s at this or another timeout", nouns);
        if (*nouns != '\0')
            legend = arena_format(arena, "%s%s%c %s", legend, *legend != '\0' ? ", " : "", signs[k],
                                  nouns);
    }
    return legend;
}
