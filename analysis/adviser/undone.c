/* Looks for a setting that the choice works around. */
#include "analysis/adviser/candidates.h"
#include "analysis/adviser/search.h"

static bool undoes_setting(const struct candidate *candidate)
{
    for (unsigned i = 0; i < candidate->adjustment_count; i++)
        if (candidate->adjustments[i]->fix.replaced.count > 0)
            return true;
    return false;
}

/* Aim: if the fix works around a setting, users learn of it, and why it is not simply undone. */
bool search_undone(struct advice_table *t, struct failure *failure)
{
    const uint64_t asked = rule_findings(t, STANDING_ASKED);
    if (asked == 0 || t->choice == t->present || undoes_setting(t->choice))
        return true;
    const struct finding *worst = &t->findings[__builtin_ctzll(asked)];
    for (const struct adjustment *a = t->adjustments;
         a < t->adjustments + t->adjustment_count && t->undone == NULL; a++) {
        if (!a->is_switch || a->fix.replaced.count == 0 || budget_is_spent(t->bench.budget))
            continue;
        struct candidate *candidate = candidate_with(t, t->present, a);
        bool removes = candidate != t->present;
        for (enum depth depth = DEPTH_SCREEN; depth <= DEPTH_SAMPLE && removes; depth++) {
            if (!table_fill(t, candidate, worst->column, depth, failure))
                return false;
            removes = rule_grade(t, candidate, worst, false) == GRADE_GONE;
        }
        t->undone = removes ? candidate : NULL;
    }
    for (unsigned column = 0; t->undone != NULL && column < t->column_count; column++)
        if (column != COLUMN_RATE && candidate_has_depth(t->present, column, DEPTH_SCREEN)
            && !table_fill(t, t->undone, column, DEPTH_SCREEN, failure))
            return false;
    return true;
}
