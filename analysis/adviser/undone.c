/* Looks for a setting that the choice works around. */
#include "analysis/adviser/candidates.h"
#include "analysis/adviser/strategies.h"

static bool undoes_setting(const struct candidate *candidate)
{
    for (unsigned i = 0; i < candidate->adjustment_count; i++)
        if (candidate->adjustments[i]->fix.replaced.count > 0)
            return true;
    return false;
}

/* Aim: if the fix works around a setting, users learn of it, and why it is not simply undone. */
bool search_undone(struct advice_search *search, struct failure *failure)
{
    const uint64_t asked = rule_findings(search, STANDING_ASKED);
    if (asked == 0 || search->choice == search->present || undoes_setting(search->choice))
        return true;
    const struct finding *worst = &search->findings[__builtin_ctzll(asked)];
    for (const struct adjustment *a = search->adjustments;
         a < search->adjustments + search->adjustment_count && search->undone == NULL; a++) {
        if (!a->is_switch || a->fix.replaced.count == 0 || budget_is_spent(search->bench.budget))
            continue;
        struct candidate *candidate = candidate_with(search, search->present, a);
        bool removes = candidate != search->present;
        for (enum depth depth = DEPTH_SCREEN; depth <= DEPTH_SAMPLE && removes; depth++) {
            if (!search_fill(search, candidate, worst->trial, depth, failure))
                return false;
            removes = rule_grade(search, candidate, worst, false) == GRADE_GONE;
        }
        search->undone = removes ? candidate : NULL;
    }
    for (unsigned trial = 0; search->undone != NULL && trial < search->trial_count; trial++)
        if (trial != TRIAL_RATE && candidate_has_depth(search->present, trial, DEPTH_SCREEN)
            && !search_fill(search, search->undone, trial, DEPTH_SCREEN, failure))
            return false;
    return true;
}
