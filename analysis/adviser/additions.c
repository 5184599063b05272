/* Looks for further adjustments, against the findings that the choice leaves. */

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/search_parts.h"
#include "analysis/adviser/strategies.h"

static bool has_safety_goal(const struct advice_search *search)
{
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++)
        if (symptom_of(search, f)->goal != NULL && symptom_of(search, f)->rank == RANK_SAFETY)
            return true;
    return false;
}

/* Aim: users can take an option without the earlier ones, so these must not hide its problems. */
static bool try_alone(struct advice_search *search, const struct adjustment *adjustment,
                      bool *is_safe, struct failure *failure)
{
    struct candidate *candidate = candidate_with(search, search->choice, adjustment);
    const struct candidate_judgement chosen = rule_judge(search, search->choice);
    *is_safe = true;
    for (unsigned trial = TRIAL_WRITTEN; trial < search->trial_count && *is_safe; trial++) {
        if (search->trials[trial].is_late || search->trials[trial].role == ROLE_EVIDENCE
            || trial == TRIAL_RATE)
            continue;
        if (!search_fill(search, candidate, trial, DEPTH_SAMPLE, failure))
            return false;
        const struct candidate_judgement alone = rule_judge(search, candidate);
        *is_safe = candidate_judgement_adds(&alone, &chosen, SYMPTOM_STAYS_DOWN) == 0;
    }
    return true;
}

/* Aim: an option passes the same trials as a choice. */
static bool add_adjustment_for(struct advice_search *search, unsigned index, struct candidate **all,
                               struct failure *failure)
{
    const struct finding *f = &search->findings[index];
    const bool is_normal = f->standing == STANDING_NORMAL;
    const bool is_own = f->standing == STANDING_ASKED && rule_is_own(search, f);
    const bool is_asked = is_own && (rule_beside_storm(search) & FINDING_BIT(index)) == 0;
    const bool is_down = rule_is_halted(search, f);
    /* The choice has had all adjustments for its question, but no credit for outlasting a fault. */
    struct aim aim = {FINDING_BIT(index), .base = *all, .accepts_outlasting = is_asked};
    if (is_asked && (symptom_of(search, f)->rank != RANK_SAFETY || has_safety_goal(search)))
        return true;
    for (unsigned i = 0; i < search->finding_count; i++)
        aim.asked |= search->findings[i].fix != NULL ? FINDING_BIT(i) : 0;
    /* Nearly any cluster would survive more double failures with more machines. */
    const bool may_grow = !is_normal || (is_down && !search->trials[f->trial].is_late);
    const struct allowance allowance
        = {!is_normal, may_grow, .weakens = !is_normal && rule_blocks_failover(search, f)};
    struct candidate *candidate = *all;
    if (!search_one_more(search, aim, allowance, &candidate, failure))
        return false;
    const bool helps
        = candidate != *all && rule_grade(search, candidate, f, is_asked) < GRADE_REMAINS;
    if (!helps || !rule_allows_addition(search, f, candidate, *all))
        return true;
    unsigned added = candidate->adjustment_count - 1;
    while (added > 0 && candidate_has_adjustment(*all, candidate->adjustments[added]))
        added--;
    bool is_safe = true;
    if (is_normal && !try_alone(search, candidate->adjustments[added], &is_safe, failure))
        return false;
    if (!is_safe)
        return true;
    search->additions[search->addition_count++]
        = (struct addition){candidate, candidate->adjustments[added],     *all, f,
                            is_asked,  .is_optional = is_own || is_normal};
    choice_note_fixes(search, candidate, is_asked);
    *all = candidate;
    return true;
}

static bool deserves_adjustment(const struct advice_search *search, const struct finding *f)
{
    /* The choice has had all adjustments for the rate, or is for a worse problem. */
    if (f->trial == TRIAL_RATE)
        return false;
    const bool is_false = f->symptom == SYMPTOM_FALSE_FAILOVERS && search->trials[f->trial].is_idle;
    const bool matters = symptom_of(search, f)->rank <= RANK_SERVICE || is_false;
    const bool is_of_trial = f->trial >= TRIAL_CRASH && matters;
    return f->standing != STANDING_NORMAL || (is_of_trial && !search->request.skips_normal);
}

bool search_add_adjustments(struct advice_search *search, struct failure *failure)
{
    static const enum finding_standing order[] = {STANDING_OTHER, STANDING_ASKED, STANDING_NORMAL};
    struct candidate *all = search->choice;
    if (!search_sample_margins(search, failure) || !present_measure(search, true, failure))
        return false;
    if (search->fidelity > FIDELITY_OTHER_COUNTS)
        return true;
    for (size_t k = 0; k < sizeof order / sizeof *order; k++)
        for (unsigned i = 0; i < search->finding_count && search->addition_count < ADDITIONS_MAX;
             i++) {
            const struct finding *f = &search->findings[i];
            const bool is_open = f->fix == NULL && f->standing == order[k];
            if (!is_open || !deserves_adjustment(search, f)
                || budget_is_spent(search->bench.budget))
                continue;
            if (!search_fill(search, all, f->trial, DEPTH_SAMPLE, failure))
                return false;
            choice_note_fixes(search, all, false);
            if (f->fix == NULL && !add_adjustment_for(search, i, &all, failure))
                return false;
        }
    return true;
}
