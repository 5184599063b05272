/* Labels the candidate that the rule has chosen. A label never changes the choice. */
#include "analysis/adviser/rates.h"
#include "analysis/adviser/rule_parts.h"
#include "analysis/adviser/thresholds.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/warnings/warnings.h"

bool rule_is_marked(const struct candidate *candidate, enum problem_topic topic)
{
    const struct cell *cell = candidate_cell(candidate, COLUMN_WRITTEN);
    return (double) cell->marks[topic] > NOISE_SHARE * (double) cell->problems.runs;
}

/* Less than a failover more is within the noise, and the table has the failover itself. But any
 * rise counts that makes the downtime a problem for `run`. */
bool rule_adds_downtime(const struct advice_table *t, const struct candidate *candidate,
                        const struct candidate *before)
{
    const double is = cell_downtime(candidate_cell(candidate, COLUMN_WRITTEN));
    const double was = cell_downtime(candidate_cell(before, COLUMN_WRITTEN));
    const bool becomes_problem
        = rule_is_marked(candidate, TOPIC_DOWNTIME) && !rule_is_marked(before, TOPIC_DOWNTIME);
    return is > COST_FACTOR * was && (is - was > t->bench.usual_failover || becomes_problem);
}

bool rule_adds_outage(const struct advice_table *t, const struct candidate *candidate)
{
    const struct candidate *tested = with_same_faults(candidate);
    const double is = cell_downtime(candidate_cell(tested, COLUMN_WRITTEN));
    const double was = cell_downtime(candidate_cell(t->present, COLUMN_WRITTEN));
    return rule_adds_downtime(t, tested, t->present) && is - was > t->bench.usual_failover;
}

/* Leader changes that clearly shorten the downtime replace failed leaders, and are no cost. */
bool rule_adds_leader_changes(const struct advice_table *t, const struct candidate *candidate,
                              const struct candidate *before)
{
    const double is = cell_leader_changes(candidate_cell(candidate, COLUMN_WRITTEN));
    const double was = cell_leader_changes(candidate_cell(before, COLUMN_WRITTEN));
    const bool has_grown = is > COST_FACTOR * was && is - was > 1;
    return has_grown && !rule_adds_downtime(t, before, candidate);
}

static bool is_helped(const struct advice_table *t, const struct candidate_judgement *j,
                      const struct finding *f)
{
    return f->standing == STANDING_ASKED && (j->unchanged & bit_of(t, f)) == 0;
}

/* Aim: a user who states the cost of a leader change has weighed it against downtime. */
static bool pays_by_own_cost(const struct advice_table *t)
{
    return yaml_find(scenario_written_tree(t->bench.scenario), "leader_change_cost", NULL) != NULL
           && mean_of(t->choice, COLUMN_WRITTEN, "lost_time")
                  <= mean_of(t->present, COLUMN_WRITTEN, "lost_time");
}

/* Whether the choice only avoids elections, and the cluster waits for its leader instead. */
static bool trades_time_for_elections(const struct advice_table *t,
                                      const struct candidate_judgement *j)
{
    bool avoids_elections = false;
    EACH_FINDING (f, t) {
        const bool is_of_elections
            = symptom_of(t, f)->rank == RANK_ELECTIONS || f->symptom == SYMPTOM_STORM;
        if (is_helped(t, j, f) && !is_of_elections)
            return false;
        avoids_elections |= is_helped(t, j, f);
    }
    const bool costs_time = rule_adds_downtime(t, t->choice, t->present)
                            || (j->new_in[SYMPTOM_LONG_OUTAGE] & COLUMN_BIT(COLUMN_WRITTEN)) != 0;
    return avoids_elections && costs_time;
}

/* Whether the worst problem of the scenario is gone, and was worse than its outages. */
static bool removes_worst(const struct advice_table *t, const struct candidate_judgement *j)
{
    const struct finding *f = rule_worst_problem(t);
    if (f == NULL || (j->gone & bit_of(t, f)) == 0)
        return false;
    const bool ends_storm = fails(t, t->present, COLUMN_WRITTEN, SYMPTOM_STORM)
                            && !fails(t, t->choice, COLUMN_WRITTEN, SYMPTOM_STORM);
    return symptom_of(t, f)->rank == RANK_SAFETY || f->symptom == SYMPTOM_STORM || ends_storm;
}

/* Aim: never call a problem fixed that is not. A goal and a split brain in the scenario must be
 * gone. Outages may remain beside the fix of a worse problem or of the rate; else they must be
 * clearly shorter. */
uint64_t rule_unmet(const struct advice_table *t)
{
    const struct candidate_judgement j = rule_judge(t, t->choice);
    const uint64_t asked = rule_findings(t, STANDING_ASKED);
    const bool outages_may_remain
        = removes_worst(t, &j) || trades_time_for_elections(t, &j) || rates_are_fixed(t);
    /* The findings begin with the worst one. Beside its fix, the rate may remain too high. */
    const bool is_about_elections
        = asked != 0 && symptom_of(t, &t->findings[__builtin_ctzll(asked)])->rank == RANK_ELECTIONS;
    uint64_t unmet = 0;
    EACH_FINDING (f, t) {
        const struct symptom *s = symptom_of(t, f);
        const bool is_decisive_rate = f->column == COLUMN_RATE && is_about_elections
                                      && (rule_set_aside(t) & bit_of(t, f)) == 0;
        const double left = rule_count(t, t->choice, f->column, f->symptom).amount;
        const bool is_untouched = s->rank == RANK_SERVICE && f->column == COLUMN_WRITTEN
                                  && TIE_FACTOR * left > present_count(t, f).amount;
        const bool is_own_split_brain
            = f->symptom == SYMPTOM_SPLIT_BRAIN && f->column == COLUMN_WRITTEN;
        if (symptom_is_demand(s) || is_own_split_brain || is_decisive_rate)
            unmet |= bit_of(t, f) & ~j.gone;
        else if (s->rank <= RANK_DOWN || (is_untouched && !outages_may_remain))
            unmet |= bit_of(t, f) & j.unchanged;
    }
    return (asked & ~j.unchanged) == 0 ? asked : asked & unmet;
}

/* Aim: a storm in the place of an outage is no help. Only safety is worth a storm. */
static bool only_adds_storm(const struct advice_table *t)
{
    EACH_FINDING (f, t)
        if (f->standing == STANDING_ASKED && symptom_of(t, f)->rank == RANK_SAFETY)
            return false;
    const double is = cell_downtime(candidate_cell(t->choice, COLUMN_WRITTEN));
    const double was = cell_downtime(candidate_cell(t->present, COLUMN_WRITTEN));
    return rule_is_new(t, t->choice, COLUMN_WRITTEN, SYMPTOM_STORM) && COST_FACTOR * is > was;
}

/* Aim: fewer storms or elections are no answer to a goal, or to a problem of safety or recovery. */
bool rule_choice_helps(const struct advice_table *t)
{
    const uint64_t unmet = rule_unmet(t);
    if (unmet == 0 || t->request.preferred != NULL)
        return true;
    if (only_adds_storm(t))
        return false;
    const struct finding *worst = &t->findings[__builtin_ctzll(unmet)];
    const struct symptom *s = symptom_of(t, worst);
    if (s->rank > RANK_GOAL)
        return true;
    /* A timeout that outlasts all or most of the faults is no fix, but it helps. */
    EACH_FINDING (f, t)
        if (f->standing == STANDING_ASKED && symptom_of(t, f)->rank <= RANK_GOAL
            && rule_grade(t, t->choice, f, true) < GRADE_REMAINS)
            return true;
    /* A goal can fail in every run, although the outages that it limits are much shorter. */
    const struct problems *with
        = &candidate_cell(with_same_faults(t->choice), worst->column)->problems;
    const struct problems *now = &candidate_cell(t->present, worst->column)->problems;
    return s->rank == RANK_GOAL && s->problem != PROBLEM_COUNT && with->runs > 0 && now->runs > 0
           && MUCH * problem_sizes_of(with).of[s->problem] < problem_sizes_of(now).of[s->problem];
}

/* Aim: an algorithm is only correct if its bound of the latency holds, whatever that costs. */
static bool restores_bound(const struct advice_table *t, const struct candidate_judgement *j)
{
    bool resolves_warning = false;
    EACH_FINDING (f, t)
        resolves_warning |= f->column == COLUMN_CHECK && (j->gone & bit_of(t, f)) != 0;
    return resolves_warning && scenario_broken_bound(t->bench.scenario).option != NULL;
}

/* The change has a cost that only the user can weigh. A cluster that is down has nothing to
 * lose, and safety outweighs a false failover. */
static bool is_trade(const struct advice_table *t)
{
    const struct candidate_judgement j = rule_judge(t, t->choice);
    bool is_demanded = false, is_down = false, is_unsafe = false, tolerates_less = false;
    EACH_FINDING (f, t)
        if (is_helped(t, &j, f)) {
            is_demanded |= symptom_is_demand(symptom_of(t, f));
            is_down |= symptom_of(t, f)->rank == RANK_DOWN;
            is_unsafe |= symptom_of(t, f)->rank == RANK_SAFETY;
        }
    /* A goal outweighs a rarer failure, but neither the scenario nor the crash of the leader. */
    const unsigned end = is_demanded ? COLUMN_CRASH + 1 : t->column_count;
    for (unsigned column = COLUMN_WRITTEN; column < end; column++) {
        const unsigned symptom = t->columns[column].is_blip && !is_unsafe ? SYMPTOM_FALSE_FAILOVERS
                                                                          : SYMPTOM_STAYS_DOWN;
        tolerates_less
            |= !t->columns[column].is_double && (j.new_in[symptom] & COLUMN_BIT(column)) != 0;
    }
    const bool is_time_justified
        = rates_are_fixed(t) || pays_by_own_cost(t) || restores_bound(t, &j);
    return (tolerates_less && !is_down) || (trades_time_for_elections(t, &j) && !is_time_justified);
}

bool rule_allows_addition(const struct advice_table *t, const struct finding *f,
                          const struct candidate *candidate, const struct candidate *before)
{
    const struct candidate_judgement with = rule_judge(t, candidate),
                                     without = rule_judge(t, before);
    const uint64_t burdened = candidate_judgement_adds(&with, &without, SYMPTOM_FIRST_GOAL);
    /* Aim: an option for a healthy cluster costs nothing, unless it gains safety or recovery. */
    if (f->standing == STANDING_NORMAL)
        return burdened == 0 || symptom_of(t, f)->rank <= RANK_DOWN;
    /* Aim: advice does not go back and forth. While the scenario keeps a problem, a faster failover
     * may not add another one to it. */
    const bool burdens_scenario = (burdened & COLUMN_BIT(COLUMN_WRITTEN)) != 0;
    return !burdens_scenario || f->symptom != SYMPTOM_SLOW || rule_unmet(t) == 0;
}

uint64_t rule_risks(const struct advice_table *t)
{
    uint64_t risks = 0;
    EACH_FINDING (f, t) {
        const enum rank rank = symptom_of(t, f)->rank;
        const bool is_preventable = f->fix != NULL && f->symptom != SYMPTOM_SLOW;
        const bool is_single_failure
            = f->column >= COLUMN_CRASH && !t->columns[f->column].is_double;
        if (is_single_failure && (rank <= RANK_DOWN || is_preventable))
            risks |= bit_of(t, f);
    }
    return risks & rule_findings(t, STANDING_NORMAL);
}

static bool has_open_goal(const struct advice_table *t)
{
    for (unsigned i = 0; i < t->bench.symptoms.goals.count; i++) {
        const unsigned symptom = SYMPTOM_FIRST_GOAL + i;
        unsigned column;
        if (rule_goal_result(t, t->present, i, &column).state == GOAL_OPEN
            || rule_count(t, t->present, COLUMN_WRITTEN, symptom).touched > 0
            || rule_count(t, t->present, COLUMN_CRASH, symptom).touched > 0)
            return true;
    }
    return !rule_measures_goals(t);
}

/* The search cannot test a fix for it, but a goal is met only if no run fails it. */
static bool fails_rare_demand(const struct advice_table *t)
{
    EACH_FINDING (f, t)
        if (f->standing == STANDING_RARE && symptom_is_demand(symptom_of(t, f))
            && fails(t, t->choice, f->column, f->symptom))
            return true;
    return false;
}

enum advice_verdict rule_verdict(const struct advice_table *t)
{
    const uint64_t unmet = rule_unmet(t);
    const struct budget *budget = t->bench.budget;
    bool is_unsure = budget_left_out(budget, PART_FIXES);
    EACH_FINDING (f, t)
        is_unsure |= (unmet & bit_of(t, f)) != 0 && f->symptom == SYMPTOM_TOO_BUSY;
    if (t->fidelity == FIDELITY_MISCONFIGURED)
        return ADVICE_NO_FIX;
    if (t->fidelity > FIDELITY_OTHER_COUNTS)
        return ADVICE_CANNOT_TELL;
    if (unmet != 0)
        return is_unsure ? ADVICE_CANNOT_TELL : ADVICE_NO_FIX;
    if (fails_rare_demand(t) || rates_leave_doubt(t))
        return ADVICE_CANNOT_TELL;
    if (t->choice != t->present)
        return is_trade(t) ? ADVICE_TRADE : ADVICE_CHANGE;
    is_unsure |= budget->untried != 0 || rule_findings(t, STANDING_RARE) != 0;
    is_unsure |= scenario_broken_bound(t->bench.scenario).option != NULL;
    return is_unsure || has_open_goal(t) ? ADVICE_CANNOT_TELL : ADVICE_KEEP;
}
