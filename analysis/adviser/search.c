#include "analysis/adviser/search.h"

#include <math.h>

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/listed_nodes.h"
#include "analysis/adviser/rates.h"
#include "analysis/adviser/strategies.h"
#include "analysis/adviser/testbed/crash.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/record/origins.h"
#include "sim/assert.h"
#include "sim/cluster/times.h"

#define VERDICT_KEY(name, key) key,
const char *const advice_verdict_keys[] = {VERDICTS(VERDICT_KEY)};

/* ---- Results --------------------------------------------------------------------------------- */

const struct trial_result *candidate_result(const struct candidate *candidate, unsigned trial)
{
    static const struct trial_result none;
    const struct trial_result *first = candidate->results[trial][0],
                              *fresh = candidate->results[trial][1];
    if (fresh != NULL && fresh->problems.runs > 0)
        return fresh;
    return first != NULL ? first : &none;
}

bool candidate_has_depth(const struct candidate *candidate, unsigned trial, enum depth depth)
{
    const struct trial_result *first = candidate->results[trial][0],
                              *fresh = candidate->results[trial][1];
    return (first != NULL && first->depth >= depth) || (depth == DEPTH_VERIFY && fresh != NULL);
}

double candidate_failover(const struct candidate *candidate)
{
    return candidate->crash != NULL && crash_is_known(candidate->crash) ? candidate->crash->median
                                                                        : (double) NAN;
}

double candidate_preferred(const struct advice_search *search, const struct candidate *candidate)
{
    if (search->request.preferred == NULL)
        return NAN;
    return result_mean(candidate_result(candidate, search->preferred_trial),
                       search->request.preferred);
}

bool search_fill(struct advice_search *search, struct candidate *candidate, unsigned trial,
                 enum depth depth, struct failure *failure)
{
    sim_assert(trial < search->trial_count);
    if (candidate->is_refused || candidate_has_depth(candidate, trial, depth))
        return true;
    struct scenario *s = change_apply(search->bench.scenario, &candidate->changes);
    candidate->is_refused = s == NULL;
    if (s == NULL)
        return true;
    struct trial_result **result = &candidate->results[trial][depth == DEPTH_VERIFY];
    if (*result == NULL)
        *result = result_create(&search->bench);
    candidate->pace.timeout = times_timeout(s);
    candidate->pace.size
        = search->bench.ranges.count > 0 ? value_ranges_timeout(&search->bench.ranges, s) : 0;
    (*result)->depth = depth;
    struct result_job job
        = {&search->bench, s, &candidate->pace, *result, depth, .failure = failure};
    job.alter = candidate->completes_lists ? listed_nodes_complete : NULL;
    job.alter_context = &search->bench;
    const bool good = search->trials[trial].measure(&job, &search->trials[trial]);
    scenario_free(s);
    return good;
}

unsigned search_add_trial(struct advice_search *search, const struct trial *trial)
{
    if (search->trial_count == TRIALS_MAX)
        return TRIALS_MAX;
    search->trials[search->trial_count] = *trial;
    return search->trial_count++;
}

unsigned search_candidates_tried(const struct advice_search *search)
{
    unsigned count = 0;
    for (const struct candidate *candidate = search->present->next; candidate != NULL;
         candidate = candidate->next)
        count += candidate->is_tried && !candidate->is_refused;
    return count;
}

/* ---- The present settings -------------------------------------------------------------------- */

static bool is_too_busy(const struct advice_search *search, unsigned trial)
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

/* Whether the timeout is far from any sensible one, so that it must change in any case. */
static bool is_absurd(const struct advice_search *search)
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
    const bool shows_nothing = never_works || is_absurd(search) || is_too_busy(search, TRIAL_CRASH);
    return is_too_busy(search, TRIAL_WRITTEN) || (is_other_failure && shows_nothing);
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
    if (is_too_busy(search, trial) || is_absurd(search) || is_plain_storm(search, trial))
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
    const bool gets_replaced = is_absurd(search) && !search->bench.ranges.is_limited;
    if (is_too_busy(search, TRIAL_WRITTEN) || gets_replaced
        || rule_never_works(search, search->present))
        return true;
    const bool looks = (search->request.only_looks_at_rate || rule_storm_comes_first(search))
                       && !search->bench.limit.is_objective;
    if (!search_fill(search, search->present, TRIAL_RATE, looks ? DEPTH_SCREEN : DEPTH_SAMPLE,
                     failure))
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

static bool measure_present(struct advice_search *search, bool late, struct failure *failure)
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

/* ---- The choice ------------------------------------------------------------------------------ */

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
    return is_absurd(search)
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
    if (rule_never_works(search, search->present) || is_too_busy(search, TRIAL_WRITTEN)
        || is_too_busy(search, TRIAL_CRASH))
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

static void note_fixes(struct advice_search *search, const struct candidate *candidate,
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
    if (!measure_present(search, false, failure))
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
        note_fixes(search, search->choice, false);
    sim_assert(!search->choice->is_refused);
    search->verdict = rule_verdict(search);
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

/* ---- Further adjustments --------------------------------------------------------------------- */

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
    note_fixes(search, candidate, is_asked);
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
    if (!search_sample_margins(search, failure) || !measure_present(search, true, failure))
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
            note_fixes(search, all, false);
            if (f->fix == NULL && !add_adjustment_for(search, i, &all, failure))
                return false;
        }
    return true;
}
