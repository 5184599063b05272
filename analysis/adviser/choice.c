/* Makes the choice of a search, and confirms it. */

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/rates.h"
#include "analysis/adviser/search_parts.h"
#include "analysis/adviser/strategies.h"
#include "sim/assert.h"

static struct reach reach_of(const struct advice_search *search)
{
    struct reach reach = {.is_shorter = search->request.preferred != NULL};
    bool has_worse = false;
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++) {
        const struct symptom *s = symptom_of(search, f);
        reach.outlasts_stalls
            |= f->standing != STANDING_NORMAL && symptom_is_false_failover(f->symptom)
               && (search->bench.ranges.has_stalls || search->bench.ranges.fails_rate);
        const bool is_safety_goal = s->goal != NULL && s->rank == RANK_SAFETY;
        has_worse
            |= f->standing == STANDING_ASKED && (is_safety_goal || rule_blocks_failover(search, f));
        reach.has_storm |= f->standing == STANDING_ASKED && f->symptom == SYMPTOM_STORM
                           && f->trial == TRIAL_WRITTEN;
        if (f->standing != STANDING_ASKED || !symptom_is_demand(s))
            continue;
        reach.is_longer = true;
        reach.is_short |= s->problem == PROBLEM_OUTAGE;
    }
    reach.is_shorter |= reach.is_short;
    /* Aim: safety and the repair come first. Very long timeouts fix neither, and cost many runs. */
    reach.outlasts_stalls &= !has_worse;
    return reach;
}

/* Aim: safety first. A protection goes only if the cluster stays down with it. */
static bool stays_down(const struct advice_search *search, uint64_t findings)
{
    for (unsigned i = 0; i < search->finding_count; i++)
        if ((findings & FINDING_BIT(i)) != 0 && rule_blocks_failover(search, &search->findings[i]))
            return true;
    return present_is_absurd(search)
           && rule_count(search, search->reference, TRIAL_CRASH, SYMPTOM_STAYS_DOWN).failing > 0;
}

static bool leaves_storm(const struct advice_search *search)
{
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++)
        if (f->trial == TRIAL_WRITTEN && f->symptom == SYMPTOM_STORM)
            return rule_grade(search, search->choice, f, false) != GRADE_GONE;
    return false;
}

/* Aim: a longer timeout that failed its first few runs by chance still gets its turn, if the rate
 * of the choice is too high. */
static bool retry_longer_timeouts(struct advice_search *search, struct aim aim,
                                  struct allowance allowance, struct failure *failure)
{
    constexpr unsigned RETRIED_MAX = 2;
    if (!rates_are_among(search, aim.asked) || !candidate_waits_longer(search->choice)
        || !candidate_fails_rate(search, search->choice))
        return true;
    double size = 0;
    for (unsigned i = 0; i < search->choice->adjustment_count; i++)
        if (search->choice->adjustments[i]->is_main)
            size = search->choice->adjustments[i]->size;
    unsigned retried = 0;
    for (const struct adjustment *a = search->adjustments;
         a < search->adjustments + search->adjustment_count; a++) {
        const bool is_next = a->is_main && a->is_longer && a->size > size;
        if (!is_next || retried == RETRIED_MAX || budget_is_spent(search->bench.budget))
            continue;
        retried++;
        if (!search_fill(search, candidate_with(search, search->choice, a), TRIAL_WRITTEN,
                         DEPTH_SAMPLE, failure))
            return false;
    }
    return retried == 0 || search_steps(search, aim, allowance, &search->choice, failure);
}

static bool find_choice(struct advice_search *search, struct failure *failure)
{
    const uint64_t others = rule_findings(search, STANDING_OTHER) & ~rule_set_aside(search);
    struct aim aim = {.asked = rule_findings(search, STANDING_ASKED) & ~rule_set_aside(search),
                      .needs_margin = true};
    /* Aim: of two fixes, the one that also removes a warning of `conclave check` wins. */
    for (unsigned i = 0; i < search->finding_count; i++)
        if (search->findings[i].trial == TRIAL_CHECK
            && search->findings[i].symptom != SYMPTOM_RANGE)
            aim.others |= others & FINDING_BIT(i);
    /* Aim: of two fixes for a storm, the one that also ends the long outage wins. */
    const uint64_t beside_storm = rule_findings(search, STANDING_ASKED) & rule_beside_storm(search);
    for (unsigned i = 0; i < search->finding_count; i++)
        if (search->findings[i].trial == TRIAL_WRITTEN
            && search->findings[i].symptom == SYMPTOM_LONG_OUTAGE)
            aim.others |= beside_storm & FINDING_BIT(i);
    if (aim.asked == 0 && search->request.preferred == NULL)
        return true;
    /* Aim: correct a bug that has a part in the problem, even if another change would hide it. */
    if (!search_steps(search, aim, (struct allowance){.only_corrections = true}, &search->choice,
                      failure))
        return false;
    aim.kept = search->choice;
    struct allowance all
        = {true, aim.asked != 0, .weakens = stays_down(search, aim.asked | others)};
    struct candidate *start = search->choice;
    if (!search_pairs(search, aim, all, &search->choice, failure))
        return false;
    /* Aim: a timeout beyond the usual range is for a storm that nothing else ends. */
    all.storm_timeouts = search->reach.has_storm && leaves_storm(search);
    if (all.storm_timeouts) {
        search->choice = start;
        if (!search_pairs(search, aim, all, &search->choice, failure))
            return false;
    }
    if (!retry_longer_timeouts(search, aim, all, failure))
        return false;
    /* Aim: a fix keeps the recovery if it can. The adjustment that restores it can need a second
     * one, as another replica can need a longer timeout. */
    const bool costs_recovery = rule_score(search, search->choice, aim).asked[RANK_DOWN]
                                > rule_score(search, search->present, aim).asked[RANK_DOWN];
    return !costs_recovery || search_pairs(search, aim, all, &search->choice, failure);
}

/* Aim: a cost is what the choice makes worse. Where it looks worse than the reference, which stood
 * in for the present settings, these run after all. */
static bool confirm_costs(struct advice_search *search, struct failure *failure)
{
    const struct candidate_judgement j = rule_judge(search, search->choice), none = {0};
    const uint64_t trials = candidate_judgement_adds(&j, &none, SYMPTOM_FIRST_GOAL);
    if (rule_never_works(search, search->present) || present_is_too_busy(search, TRIAL_WRITTEN)
        || present_is_too_busy(search, TRIAL_CRASH))
        return true;
    for (unsigned trial = TRIAL_CRASH; trial < search->trial_count; trial++) {
        if ((trials & TRIAL_BIT(trial)) == 0 || search->present->results[trial][0] != NULL)
            continue;
        if (!search_fill(search, search->present, trial, DEPTH_SAMPLE, failure))
            return false;
        rule_list_unsafe(search, trial);
    }
    return true;
}

void choice_note_fixes(struct advice_search *search, const struct candidate *candidate,
                       bool accepts_outlasting)
{
    for (struct finding *f = search->findings; f < search->findings + search->finding_count; f++) {
        const bool is_measured = candidate_has_depth(candidate, f->trial, DEPTH_SAMPLE);
        if (f->fix == NULL && is_measured
            && rule_grade(search, candidate, f, accepts_outlasting) < GRADE_REMAINS)
            f->fix = candidate;
        /* The store's own outage, and a timeout that the scenario needs, are nobody's error. */
        const bool is_excusable = f->symptom == SYMPTOM_STORE || f->symptom == SYMPTOM_RANGE;
        if (is_excusable && f->fix == NULL && !budget_left_out(search->bench.budget, PART_FIXES))
            f->standing = STANDING_NORMAL;
    }
}

static void withhold_guess(struct advice_search *search)
{
    const struct fix_changes *changes
        = search->choice != search->present ? &search->choice->changes : NULL;
    const struct scenario *s = search->bench.scenario;
    /* Runs that lack a part of the incident are no reason to keep the settings, either. */
    const bool is_guess = (changes == NULL && scenario_provenance(s)->observed.unexplained != NULL)
                          || change_rests_on_guess(s, &search->bench.ranges.space, changes,
                                                   candidate_waits_longer(search->choice));
    /* A stall that the user states does not depend on the logs. */
    if (search->request.stall > 0 || !is_guess)
        return;
    search->fidelity = FIDELITY_ASSUMED;
    search->withheld = changes != NULL ? search->choice : NULL;
    search->choice = search->present;
}

/* A wind-down is a fact of the user's program, and so no adjustment. But it can be the bug. */
static bool try_prompt_stop(struct advice_search *search, struct failure *failure)
{
    const struct finding *worst = rule_worst_problem(search);
    const bool is_unsafe = worst != NULL && symptom_of(search, worst)->rank == RANK_SAFETY;
    if (!is_unsafe || distribution_upper(&search->bench.scenario->workload.wind_down) == 0)
        return true;
    search->prompt_stop = candidate_altered(
        search, search->present, &(struct fix_changes){{{"workload.wind_down", "0s"}}, 1});
    return search_fill(search, search->prompt_stop, worst->trial, DEPTH_VERIFY, failure);
}

bool search_choose(struct advice_search *search, struct failure *failure)
{
    if (!present_measure(search, false, failure))
        return false;
    const struct trial_result *written = candidate_result(search->present, TRIAL_WRITTEN);
    const struct metric_info *preferred = search->request.preferred;
    const bool is_shown
        = preferred != NULL && result_mean(written, preferred) > 0
          && (preferred->unit != UNIT_SECONDS || has_any_fault(search->bench.scenario));
    search->preferred_trial = is_shown ? TRIAL_WRITTEN : TRIAL_CRASH;
    search->fidelity = fidelity_of_runs(search->bench.scenario, &written->problems,
                                        problems_have(&written->problems, PROBLEM_STAYS_DOWN));
    search->bench.ranges.fails_rate = rates_are_question(search);
    search->reach = reach_of(search);
    adjustments_add_values(search, search->reach);
    if (search->fidelity <= FIDELITY_OTHER_COUNTS) {
        if (!find_choice(search, failure))
            return false;
        if (!rule_choice_helps(search))
            search->choice = search->present;
        if (!rates_measure_choice(search, failure) || !confirm_costs(search, failure)
            || !try_prompt_stop(search, failure))
            return false;
        withhold_guess(search);
        if (!search_undone(search, failure))
            return false;
    }
    if (search->fidelity <= FIDELITY_OTHER_COUNTS)
        choice_note_fixes(search, search->choice, false);
    sim_assert(!search->choice->is_refused);
    search->verdict = rule_verdict(search);
    return true;
}
