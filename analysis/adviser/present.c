/* Measures the present settings, as far as their findings need it. */
#include <math.h>

#include "analysis/adviser/rates.h"
#include "analysis/adviser/search_parts.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/record/origins.h"

bool present_is_too_busy(const struct advice_search *search, unsigned trial)
{
    return rule_count(search, search->present, trial, SYMPTOM_TOO_BUSY).failing > 0;
}

/* Bits for the ranks of the symptoms that the candidate has in the trial. */
static unsigned ranks_in(const struct advice_search *search, const struct candidate *candidate,
                         unsigned trial)
{
    unsigned ranks = 0;
    for (unsigned symptom = 0; symptom < search->bench.symptoms.count; symptom++)
        if (rule_count(search, candidate, trial, symptom).failing > 0)
            ranks |= 1u << search->bench.symptoms.all[symptom].rank;
    return ranks;
}

/* More runs confirm that the present settings are worse than the reference: much worse, or less
 * safe at all. */
static bool compare_with_reference(struct advice_search *search, unsigned trial,
                                   struct failure *failure)
{
    bool is_close = false;
    if (ranks_in(search, search->present, trial) == 0)
        return true;
    if (!search_fill(search, search->reference, trial, DEPTH_SAMPLE, failure))
        return false;
    for (unsigned symptom = 0; symptom < search->bench.symptoms.count; symptom++) {
        const struct count own = rule_count(search, search->present, trial, symptom);
        const struct count usual = rule_count(search, search->reference, trial, symptom);
        const double factor = search->bench.symptoms.all[symptom].rank == RANK_SAFETY ? 1 : MUCH;
        is_close
            |= (double) own.failing > factor * (double) usual.failing && own.failing < own.runs;
    }
    return !is_close
           || (search_fill(search, search->present, trial, DEPTH_VERIFY, failure)
               && search_fill(search, search->reference, trial, DEPTH_VERIFY, failure));
}

static bool has_goal_on_failover(const struct advice_search *search)
{
    for (unsigned symptom = 0; symptom < search->bench.symptoms.count; symptom++)
        if (search->bench.symptoms.all[symptom].is_of_failover)
            return true;
    return false;
}

/* Whether the present settings need the trial to explain a problem of the scenario. */
static bool needs_evidence(const struct advice_search *search, unsigned trial)
{
    const unsigned ranks = ranks_in(search, search->present, TRIAL_WRITTEN);
    const bool has_frequent = search->trials[search->trial_count - 1].role == ROLE_OWN;
    if (trial == TRIAL_LONGER || trial == TRIAL_MEANWHILE)
        return ranks != 0 || has_frequent;
    const bool is_grave = (ranks & ((1u << RANK_GOAL) - 1)) != 0;
    const bool has_expectations = search->bench.scenario->expectation_count > 0;
    return is_grave || has_expectations || has_frequent;
}

bool present_is_absurd(const struct advice_search *search)
{
    const double ratio
        = (double) search->present->pace.timeout / (double) search->reference->pace.timeout;
    return rule_count(search, search->present, TRIAL_CHECK, SYMPTOM_RANGE).failing > 0
           && fmax(ratio, 1 / ratio) > MUCH * MUCH;
}

bool search_is_too_large(struct advice_search *search, bool *is_too_large, struct failure *failure)
{
    if (!search_fill(search, search->present, TRIAL_WRITTEN, DEPTH_SCREEN, failure))
        return false;
    *is_too_large = candidate_result(search->present, TRIAL_WRITTEN)->problems.runs == 0
                    && rule_count(search, search->present, TRIAL_CHECK, SYMPTOM_RANGE).failing == 0;
    return true;
}

/* Such settings would spend the budget in this trial, and show nothing more. */
static bool is_masked(const struct advice_search *search, unsigned trial)
{
    const bool is_standard = search->trials[trial].role == ROLE_STANDARD;
    const bool is_other_failure = is_standard && trial != TRIAL_CHECK && trial != TRIAL_CRASH;
    const bool never_works
        = rule_never_works(search, search->present) && search->reference != search->present;
    const bool shows_nothing
        = never_works || present_is_absurd(search) || present_is_too_busy(search, TRIAL_CRASH);
    return present_is_too_busy(search, TRIAL_WRITTEN) || (is_other_failure && shows_nothing);
}

/* Whether each run so far has an election storm. More runs could only add a rare safety problem,
 * which a shipped algorithm with a quorum does not have, or the verdict on an open goal. */
static bool is_plain_storm(const struct advice_search *search, unsigned trial)
{
    const struct scenario *s = search->bench.scenario;
    const struct count storms = rule_count(search, search->present, trial, SYMPTOM_STORM);
    const bool is_safe = scenario_natural_guard(s) == GUARD_QUORUM && plugin_origin_of(s) == NULL
                         && workload_asks_majority(&s->workload);
    bool are_goals_known = true;
    for (unsigned i = SYMPTOM_FIRST_GOAL;
         i < SYMPTOM_FIRST_GOAL + search->bench.symptoms.goals.count; i++) {
        const struct symptom *goal = &search->bench.symptoms.all[i];
        const bool has_failed
            = rule_count(search, search->present, TRIAL_WRITTEN, i).failing >= EVIDENCE_RUNS;
        are_goals_known &= goal->goal->kind != USER_OBJECTIVE
                           && (has_failed || goal->problem == PROBLEM_VIOLATION);
    }
    return storms.runs > 0 && storms.failing == storms.runs && is_safe && are_goals_known;
}

/* Runs without any fault, loss, goal or problem are all alike. */
static bool needs_verification(const struct advice_search *search, unsigned trial)
{
    const struct scenario *s = search->bench.scenario;
    if (present_is_too_busy(search, trial) || present_is_absurd(search)
        || is_plain_storm(search, trial))
        return false;
    if (trial == TRIAL_WRITTEN)
        return has_any_fault(s) || scenario_loses_messages(s)
               || search->bench.symptoms.goals.count > 0
               || ranks_in(search, search->present, trial) != 0;
    return search->trials[trial].role == ROLE_OWN
           || result_may_be_slow(candidate_result(search->present, trial))
           || (trial == TRIAL_CRASH && has_goal_on_failover(search));
}

/* Settings that do not work, or have storms, must change whatever their rate is. */
static bool measure_present_rate(struct advice_search *search, struct failure *failure)
{
    /* The limits of --vary may allow no sensible timeout. */
    const bool gets_replaced = present_is_absurd(search) && !search->bench.ranges.is_limited;
    if (present_is_too_busy(search, TRIAL_WRITTEN) || gets_replaced
        || rule_never_works(search, search->present))
        return true;
    enum depth depth = DEPTH_SAMPLE;
    if (rule_storm_comes_first(search))
        depth = DEPTH_GLANCE; /* episodes with storms are costly, and the first ones decide */
    else if (search->request.only_looks_at_rate && !search->bench.limit.is_objective)
        depth = DEPTH_SCREEN;
    if (!search_fill(search, search->present, TRIAL_RATE, depth, failure))
        return false;
    search->bench.present_per_day
        = rule_count(search, search->present, TRIAL_RATE, SYMPTOM_FALSE_FAILOVERS).amount;
    return true;
}

static bool measure_present_in(struct advice_search *search, unsigned trial,
                               struct failure *failure)
{
    const enum trial_role role = search->trials[trial].role;
    if (role == ROLE_EVIDENCE && !needs_evidence(search, trial))
        return true;
    if (trial == TRIAL_RATE)
        return measure_present_rate(search, failure);
    if (is_masked(search, trial))
        return search->reference == search->present
               || search_fill(search, search->reference, trial, DEPTH_SAMPLE, failure);
    if (!search_fill(search, search->present, trial, DEPTH_SCREEN, failure))
        return false;
    if (trial == TRIAL_LONGER || trial == TRIAL_MEANWHILE)
        return true; /* see search_sample_margins() */
    if (!search_fill(search, search->present, trial, DEPTH_SAMPLE, failure))
        return false;
    if (needs_verification(search, trial)
        && !search_fill(search, search->present, trial, DEPTH_VERIFY, failure))
        return false;
    return role != ROLE_STANDARD || compare_with_reference(search, trial, failure);
}

bool present_measure(struct advice_search *search, bool late, struct failure *failure)
{
    struct budget *budget = search->bench.budget;
    for (unsigned trial = 0; trial < search->trial_count; trial++) {
        if (search->trials[trial].is_late != late)
            continue;
        if (trial > TRIAL_CRASH && budget_is_spent(budget))
            budget->untried |= 1u << search->trials[trial].part;
        else if (!measure_present_in(search, trial, failure))
            return false;
    }
    if (!late && !rates_find_everyday_problems(search, failure))
        return false;
    rule_list_findings(search, late);
    return true;
}

bool search_sample_margins(struct advice_search *search, struct failure *failure)
{
    for (unsigned trial = TRIAL_LONGER; trial <= TRIAL_MEANWHILE; trial++) {
        const bool is_shown = search->choice != search->present
                              && candidate_has_depth(search->present, trial, DEPTH_SCREEN);
        if (is_shown && !is_plain_storm(search, trial)
            && !search_fill(search, search->present, trial, DEPTH_SAMPLE, failure))
            return false;
    }
    return true;
}
