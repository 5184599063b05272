/* Labels the candidate that the rule has chosen. A label never changes the choice. */
#include "analysis/adviser/rates.h"
#include "analysis/adviser/rule_parts.h"
#include "analysis/adviser/thresholds.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/warnings/warnings.h"

bool rule_is_marked(const struct candidate *candidate, enum problem_topic topic)
{
    const struct trial_result *result = candidate_result(candidate, TRIAL_WRITTEN);
    return (double) result->marks[topic] > NOISE_SHARE * (double) result->problems.runs;
}

/* Less than a failover more is within the noise, and the table has the failover itself. But any
 * rise counts that makes the downtime a problem for `run`. */
bool rule_adds_downtime(const struct advice_search *search, const struct candidate *candidate,
                        const struct candidate *before)
{
    const double is = result_downtime(candidate_result(candidate, TRIAL_WRITTEN));
    const double was = result_downtime(candidate_result(before, TRIAL_WRITTEN));
    const bool becomes_problem
        = rule_is_marked(candidate, TOPIC_DOWNTIME) && !rule_is_marked(before, TOPIC_DOWNTIME);
    return is > COST_FACTOR * was && (is - was > search->bench.usual_failover || becomes_problem);
}

bool rule_adds_outage(const struct advice_search *search, const struct candidate *candidate)
{
    const struct candidate *tested = with_same_faults(candidate);
    const double is = result_downtime(candidate_result(tested, TRIAL_WRITTEN));
    const double was = result_downtime(candidate_result(search->present, TRIAL_WRITTEN));
    return rule_adds_downtime(search, tested, search->present)
           && is - was > search->bench.usual_failover;
}

/* Leader changes that clearly shorten the downtime replace failed leaders, and are no cost. */
bool rule_adds_leader_changes(const struct advice_search *search, const struct candidate *candidate,
                              const struct candidate *before)
{
    const double is = result_leader_changes(candidate_result(candidate, TRIAL_WRITTEN));
    const double was = result_leader_changes(candidate_result(before, TRIAL_WRITTEN));
    const bool has_grown = is > COST_FACTOR * was && is - was > 1;
    return has_grown && !rule_adds_downtime(search, before, candidate);
}

static bool is_helped(const struct advice_search *search, const struct candidate_judgement *j,
                      const struct finding *f)
{
    return f->standing == STANDING_ASKED && (j->unchanged & bit_of(search, f)) == 0;
}

/* Aim: a user who states the cost of a leader change has weighed it against downtime. */
static bool pays_by_own_cost(const struct advice_search *search)
{
    return yaml_find(scenario_written_tree(search->bench.scenario), "leader_change_cost", NULL)
               != NULL
           && mean_of(search->choice, TRIAL_WRITTEN, "lost_time")
                  <= mean_of(search->present, TRIAL_WRITTEN, "lost_time");
}

/* Whether the choice only avoids elections, and the cluster waits for its leader instead. */
static bool trades_time_for_elections(const struct advice_search *search,
                                      const struct candidate_judgement *j)
{
    bool avoids_elections = false;
    EACH_FINDING (f, search) {
        const bool is_of_elections
            = symptom_of(search, f)->rank == RANK_ELECTIONS || f->symptom == SYMPTOM_STORM;
        if (is_helped(search, j, f) && !is_of_elections)
            return false;
        avoids_elections |= is_helped(search, j, f);
    }
    const bool costs_time = rule_adds_downtime(search, search->choice, search->present)
                            || (j->new_in[SYMPTOM_LONG_OUTAGE] & TRIAL_BIT(TRIAL_WRITTEN)) != 0;
    return avoids_elections && costs_time;
}

/* Whether the worst problem of the scenario is gone, and was worse than its outages. */
static bool removes_worst(const struct advice_search *search, const struct candidate_judgement *j)
{
    const struct finding *f = rule_worst_problem(search);
    if (f == NULL || (j->gone & bit_of(search, f)) == 0)
        return false;
    const bool ends_storm = fails(search, search->present, TRIAL_WRITTEN, SYMPTOM_STORM)
                            && !fails(search, search->choice, TRIAL_WRITTEN, SYMPTOM_STORM);
    return symptom_of(search, f)->rank == RANK_SAFETY || f->symptom == SYMPTOM_STORM || ends_storm;
}

/* Aim: never call a problem fixed that is not. A goal and a split brain in the scenario must be
 * gone. Outages may remain beside the fix of a worse problem or of the rate; else they must be
 * clearly shorter. */
uint64_t rule_unmet(const struct advice_search *search)
{
    const struct candidate_judgement j = rule_judge(search, search->choice);
    const uint64_t asked = rule_findings(search, STANDING_ASKED);
    const bool outages_may_remain = removes_worst(search, &j)
                                    || trades_time_for_elections(search, &j)
                                    || rates_are_fixed(search);
    /* The findings begin with the worst one. Beside its fix, the rate may remain too high. */
    const bool is_about_elections
        = asked != 0
          && symptom_of(search, &search->findings[__builtin_ctzll(asked)])->rank == RANK_ELECTIONS;
    uint64_t unmet = 0;
    EACH_FINDING (f, search) {
        const struct symptom *s = symptom_of(search, f);
        const bool is_decisive_rate = f->trial == TRIAL_RATE && is_about_elections
                                      && (rule_set_aside(search) & bit_of(search, f)) == 0;
        const double left = rule_count(search, search->choice, f->trial, f->symptom).amount;
        const bool is_untouched = s->rank == RANK_SERVICE && f->trial == TRIAL_WRITTEN
                                  && TIE_FACTOR * left > present_count(search, f).amount;
        const bool is_own_split_brain
            = f->symptom == SYMPTOM_SPLIT_BRAIN && f->trial == TRIAL_WRITTEN;
        if (symptom_is_demand(s) || is_own_split_brain || is_decisive_rate)
            unmet |= bit_of(search, f) & ~j.gone;
        else if (s->rank <= RANK_DOWN || (is_untouched && !outages_may_remain))
            unmet |= bit_of(search, f) & j.unchanged;
    }
    return (asked & ~j.unchanged) == 0 ? asked : asked & unmet;
}

/* Aim: a storm in the place of an outage is no help. Only safety is worth a storm. */
static bool only_adds_storm(const struct advice_search *search)
{
    EACH_FINDING (f, search)
        if (f->standing == STANDING_ASKED && symptom_of(search, f)->rank == RANK_SAFETY)
            return false;
    const double is = result_downtime(candidate_result(search->choice, TRIAL_WRITTEN));
    const double was = result_downtime(candidate_result(search->present, TRIAL_WRITTEN));
    return rule_is_new(search, search->choice, TRIAL_WRITTEN, SYMPTOM_STORM)
           && COST_FACTOR * is > was;
}

/* Aim: fewer storms or elections are no answer to a goal, or to a problem of safety or recovery. */
bool rule_choice_helps(const struct advice_search *search)
{
    const uint64_t unmet = rule_unmet(search);
    if (unmet == 0 || search->request.preferred != NULL)
        return true;
    if (only_adds_storm(search))
        return false;
    const struct finding *worst = &search->findings[__builtin_ctzll(unmet)];
    const struct symptom *s = symptom_of(search, worst);
    if (s->rank > RANK_GOAL)
        return true;
    /* A timeout that outlasts all or most of the faults is no fix, but it helps. */
    EACH_FINDING (f, search)
        if (f->standing == STANDING_ASKED && symptom_of(search, f)->rank <= RANK_GOAL
            && rule_grade(search, search->choice, f, true) < GRADE_REMAINS)
            return true;
    /* A goal can fail in every run, although the outages that it limits are much shorter. */
    const struct problems *with
        = &candidate_result(with_same_faults(search->choice), worst->trial)->problems;
    const struct problems *now = &candidate_result(search->present, worst->trial)->problems;
    return s->rank == RANK_GOAL && s->problem != PROBLEM_COUNT && with->runs > 0 && now->runs > 0
           && MUCH * problem_sizes_of(with).of[s->problem] < problem_sizes_of(now).of[s->problem];
}

/* Aim: an algorithm is only correct if its bound of the latency holds, whatever that costs. */
static bool restores_bound(const struct advice_search *search, const struct candidate_judgement *j)
{
    bool resolves_warning = false;
    EACH_FINDING (f, search)
        resolves_warning |= f->trial == TRIAL_CHECK && (j->gone & bit_of(search, f)) != 0;
    return resolves_warning && scenario_broken_bound(search->bench.scenario).option != NULL;
}

/* The change has a cost that only the user can weigh. A cluster that is down has nothing to
 * lose, and safety outweighs a false failover. */
static bool is_trade(const struct advice_search *search)
{
    const struct candidate_judgement j = rule_judge(search, search->choice);
    bool is_demanded = false, is_down = false, is_unsafe = false, tolerates_less = false;
    EACH_FINDING (f, search)
        if (is_helped(search, &j, f)) {
            is_demanded |= symptom_is_demand(symptom_of(search, f));
            is_down |= symptom_of(search, f)->rank == RANK_DOWN;
            is_unsafe |= symptom_of(search, f)->rank == RANK_SAFETY;
        }
    /* A goal outweighs a rarer failure, but neither the scenario nor the crash of the leader. */
    const unsigned end = is_demanded ? TRIAL_CRASH + 1 : search->trial_count;
    for (unsigned trial = TRIAL_WRITTEN; trial < end; trial++) {
        const unsigned symptom = search->trials[trial].is_blip && !is_unsafe
                                     ? SYMPTOM_FALSE_FAILOVERS
                                     : SYMPTOM_STAYS_DOWN;
        tolerates_less
            |= !search->trials[trial].is_double && (j.new_in[symptom] & TRIAL_BIT(trial)) != 0;
    }
    const bool is_time_justified
        = rates_are_fixed(search) || pays_by_own_cost(search) || restores_bound(search, &j);
    return (tolerates_less && !is_down)
           || (trades_time_for_elections(search, &j) && !is_time_justified);
}

bool rule_allows_addition(const struct advice_search *search, const struct finding *f,
                          const struct candidate *candidate, const struct candidate *before)
{
    const struct candidate_judgement with = rule_judge(search, candidate),
                                     without = rule_judge(search, before);
    const uint64_t burdened = candidate_judgement_adds(&with, &without, SYMPTOM_FIRST_GOAL);
    /* Aim: an option for a healthy cluster costs nothing, unless it gains safety or recovery. */
    if (f->standing == STANDING_NORMAL)
        return burdened == 0 || symptom_of(search, f)->rank <= RANK_DOWN;
    /* Aim: advice does not go back and forth. While the scenario keeps a problem, a faster failover
     * may not add another one to it. */
    const bool burdens_scenario = (burdened & TRIAL_BIT(TRIAL_WRITTEN)) != 0;
    return !burdens_scenario || f->symptom != SYMPTOM_SLOW || rule_unmet(search) == 0;
}

uint64_t rule_risks(const struct advice_search *search)
{
    uint64_t risks = 0;
    EACH_FINDING (f, search) {
        const enum rank rank = symptom_of(search, f)->rank;
        const bool is_preventable = f->fix != NULL && f->symptom != SYMPTOM_SLOW;
        const bool is_single_failure
            = f->trial >= TRIAL_CRASH && !search->trials[f->trial].is_double;
        if (is_single_failure && (rank <= RANK_DOWN || is_preventable))
            risks |= bit_of(search, f);
    }
    return risks & rule_findings(search, STANDING_NORMAL);
}

static bool has_open_goal(const struct advice_search *search)
{
    for (unsigned i = 0; i < search->bench.symptoms.goals.count; i++) {
        const unsigned symptom = SYMPTOM_FIRST_GOAL + i;
        unsigned trial;
        if (rule_goal_result(search, search->present, i, &trial).state == GOAL_OPEN
            || rule_count(search, search->present, TRIAL_WRITTEN, symptom).touched > 0
            || rule_count(search, search->present, TRIAL_CRASH, symptom).touched > 0)
            return true;
    }
    return !rule_measures_goals(search);
}

/* The search cannot test a fix for it, but a goal is met only if no run fails it. */
static bool fails_rare_demand(const struct advice_search *search)
{
    EACH_FINDING (f, search)
        if (f->standing == STANDING_RARE && symptom_is_demand(symptom_of(search, f))
            && fails(search, search->choice, f->trial, f->symptom))
            return true;
    return false;
}

enum advice_verdict rule_verdict(const struct advice_search *search)
{
    const uint64_t unmet = rule_unmet(search);
    const struct budget *budget = search->bench.budget;
    bool is_unsure = budget_left_out(budget, PART_FIXES);
    EACH_FINDING (f, search)
        is_unsure |= (unmet & bit_of(search, f)) != 0 && f->symptom == SYMPTOM_TOO_BUSY;
    if (search->fidelity == FIDELITY_MISCONFIGURED)
        return ADVICE_NO_FIX;
    if (search->fidelity > FIDELITY_OTHER_COUNTS)
        return ADVICE_CANNOT_TELL;
    if (unmet != 0)
        return is_unsure ? ADVICE_CANNOT_TELL : ADVICE_NO_FIX;
    if (fails_rare_demand(search) || rates_leave_doubt(search))
        return ADVICE_CANNOT_TELL;
    if (search->choice != search->present)
        return is_trade(search) ? ADVICE_TRADE : ADVICE_CHANGE;
    is_unsure |= budget->untried != 0 || rule_findings(search, STANDING_RARE) != 0;
    is_unsure |= scenario_broken_bound(search->bench.scenario).option != NULL;
    return is_unsure || has_open_goal(search) ? ADVICE_CANNOT_TELL : ADVICE_KEEP;
}
