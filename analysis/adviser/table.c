#include "analysis/adviser/table.h"

#include <math.h>

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/listed_nodes.h"
#include "analysis/adviser/rates.h"
#include "analysis/adviser/search.h"
#include "analysis/adviser/testbed/crash.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/record/origins.h"
#include "sim/assert.h"
#include "sim/cluster/times.h"

#define VERDICT_KEY(name, key) key,
const char *const advice_verdict_keys[] = {VERDICTS(VERDICT_KEY)};

/* ---- Cells ----------------------------------------------------------------------------------- */

const struct cell *candidate_cell(const struct candidate *candidate, unsigned column)
{
    static const struct cell none;
    const struct cell *first = candidate->cells[column][0], *fresh = candidate->cells[column][1];
    if (fresh != NULL && fresh->problems.runs > 0)
        return fresh;
    return first != NULL ? first : &none;
}

bool candidate_has_depth(const struct candidate *candidate, unsigned column, enum depth depth)
{
    const struct cell *first = candidate->cells[column][0], *fresh = candidate->cells[column][1];
    return (first != NULL && first->depth >= depth) || (depth == DEPTH_VERIFY && fresh != NULL);
}

double candidate_failover(const struct candidate *candidate)
{
    return candidate->crash != NULL && crash_is_known(candidate->crash) ? candidate->crash->median
                                                                        : (double) NAN;
}

double candidate_preferred(const struct advice_table *t, const struct candidate *candidate)
{
    if (t->request.preferred == NULL)
        return NAN;
    return cell_mean(candidate_cell(candidate, t->preferred_column), t->request.preferred);
}

bool table_fill(struct advice_table *t, struct candidate *candidate, unsigned column,
                enum depth depth, struct failure *failure)
{
    sim_assert(column < t->column_count);
    if (candidate->is_refused || candidate_has_depth(candidate, column, depth))
        return true;
    struct scenario *s = change_apply(t->bench.scenario, &candidate->changes);
    candidate->is_refused = s == NULL;
    if (s == NULL)
        return true;
    struct cell **cell = &candidate->cells[column][depth == DEPTH_VERIFY];
    if (*cell == NULL)
        *cell = cell_create(&t->bench);
    candidate->pace.timeout = times_timeout(s);
    candidate->pace.size
        = t->bench.ranges.count > 0 ? value_ranges_timeout(&t->bench.ranges, s) : 0;
    (*cell)->depth = depth;
    struct cell_job job = {&t->bench, s, &candidate->pace, *cell, depth, .failure = failure};
    job.alter = candidate->completes_lists ? listed_nodes_complete : NULL;
    job.alter_context = &t->bench;
    const bool good = t->columns[column].measure(&job, &t->columns[column]);
    scenario_free(s);
    return good;
}

unsigned table_add_column(struct advice_table *t, const struct column *column)
{
    if (t->column_count == COLUMNS_MAX)
        return COLUMNS_MAX;
    t->columns[t->column_count] = *column;
    return t->column_count++;
}

unsigned table_candidates_tried(const struct advice_table *t)
{
    unsigned count = 0;
    for (const struct candidate *candidate = t->present->next; candidate != NULL;
         candidate = candidate->next)
        count += candidate->is_tried && !candidate->is_refused;
    return count;
}

/* ---- The present settings -------------------------------------------------------------------- */

static bool is_too_busy(const struct advice_table *t, unsigned column)
{
    return rule_count(t, t->present, column, SYMPTOM_TOO_BUSY).failing > 0;
}

/* Bits for the ranks of the symptoms that the candidate has in the column. */
static unsigned ranks_in(const struct advice_table *t, const struct candidate *candidate,
                         unsigned column)
{
    unsigned ranks = 0;
    for (unsigned symptom = 0; symptom < t->bench.symptoms.count; symptom++)
        if (rule_count(t, candidate, column, symptom).failing > 0)
            ranks |= 1u << t->bench.symptoms.all[symptom].rank;
    return ranks;
}

/* More runs confirm that the present settings are worse than the reference: much worse, or less
 * safe at all. */
static bool compare_with_reference(struct advice_table *t, unsigned column, struct failure *failure)
{
    bool is_close = false;
    if (ranks_in(t, t->present, column) == 0)
        return true;
    if (!table_fill(t, t->reference, column, DEPTH_SAMPLE, failure))
        return false;
    for (unsigned symptom = 0; symptom < t->bench.symptoms.count; symptom++) {
        const struct count own = rule_count(t, t->present, column, symptom);
        const struct count usual = rule_count(t, t->reference, column, symptom);
        const double factor = t->bench.symptoms.all[symptom].rank == RANK_SAFETY ? 1 : MUCH;
        is_close
            |= (double) own.failing > factor * (double) usual.failing && own.failing < own.runs;
    }
    return !is_close
           || (table_fill(t, t->present, column, DEPTH_VERIFY, failure)
               && table_fill(t, t->reference, column, DEPTH_VERIFY, failure));
}

static bool has_goal_on_failover(const struct advice_table *t)
{
    for (unsigned symptom = 0; symptom < t->bench.symptoms.count; symptom++)
        if (t->bench.symptoms.all[symptom].is_of_failover)
            return true;
    return false;
}

/* Whether the present settings need the column to explain a problem of the scenario. */
static bool needs_evidence(const struct advice_table *t, unsigned column)
{
    const unsigned ranks = ranks_in(t, t->present, COLUMN_WRITTEN);
    const bool has_frequent = t->columns[t->column_count - 1].role == ROLE_OWN;
    if (column == COLUMN_LONGER || column == COLUMN_MEANWHILE)
        return ranks != 0 || has_frequent;
    const bool is_grave = (ranks & ((1u << RANK_GOAL) - 1)) != 0;
    const bool has_expectations = t->bench.scenario->expectation_count > 0;
    return is_grave || has_expectations || has_frequent;
}

/* Whether the timeout is far from any sensible one, so that it must change in any case. */
static bool is_absurd(const struct advice_table *t)
{
    const double ratio = (double) t->present->pace.timeout / (double) t->reference->pace.timeout;
    return rule_count(t, t->present, COLUMN_CHECK, SYMPTOM_RANGE).failing > 0
           && fmax(ratio, 1 / ratio) > MUCH * MUCH;
}

bool table_is_too_large(struct advice_table *t, bool *is_too_large, struct failure *failure)
{
    if (!table_fill(t, t->present, COLUMN_WRITTEN, DEPTH_SCREEN, failure))
        return false;
    *is_too_large = candidate_cell(t->present, COLUMN_WRITTEN)->problems.runs == 0
                    && rule_count(t, t->present, COLUMN_CHECK, SYMPTOM_RANGE).failing == 0;
    return true;
}

/* Such settings would spend the budget in this column, and show nothing more. */
static bool is_masked(const struct advice_table *t, unsigned column)
{
    const bool is_standard = t->columns[column].role == ROLE_STANDARD;
    const bool is_other_failure = is_standard && column != COLUMN_CHECK && column != COLUMN_CRASH;
    const bool never_works = rule_never_works(t, t->present) && t->reference != t->present;
    const bool shows_nothing = never_works || is_absurd(t) || is_too_busy(t, COLUMN_CRASH);
    return is_too_busy(t, COLUMN_WRITTEN) || (is_other_failure && shows_nothing);
}

/* Whether each run so far has an election storm. More runs could only add a rare safety problem,
 * which a shipped algorithm with a quorum does not have, or the verdict on an open goal. */
static bool is_plain_storm(const struct advice_table *t, unsigned column)
{
    const struct scenario *s = t->bench.scenario;
    const struct count storms = rule_count(t, t->present, column, SYMPTOM_STORM);
    const bool is_safe = scenario_natural_guard(s) == GUARD_QUORUM && plugin_origin_of(s) == NULL
                         && workload_asks_majority(&s->workload);
    bool are_goals_known = true;
    for (unsigned i = SYMPTOM_FIRST_GOAL; i < SYMPTOM_FIRST_GOAL + t->bench.symptoms.goals.count;
         i++) {
        const struct symptom *goal = &t->bench.symptoms.all[i];
        const bool has_failed
            = rule_count(t, t->present, COLUMN_WRITTEN, i).failing >= EVIDENCE_RUNS;
        are_goals_known &= goal->goal->kind != USER_OBJECTIVE
                           && (has_failed || goal->problem == PROBLEM_VIOLATION);
    }
    return storms.runs > 0 && storms.failing == storms.runs && is_safe && are_goals_known;
}

/* Runs without any fault, loss, goal or problem are all alike. */
static bool needs_verification(const struct advice_table *t, unsigned column)
{
    const struct scenario *s = t->bench.scenario;
    if (is_too_busy(t, column) || is_absurd(t) || is_plain_storm(t, column))
        return false;
    if (column == COLUMN_WRITTEN)
        return has_any_fault(s) || scenario_loses_messages(s) || t->bench.symptoms.goals.count > 0
               || ranks_in(t, t->present, column) != 0;
    return t->columns[column].role == ROLE_OWN
           || cell_may_be_slow(candidate_cell(t->present, column))
           || (column == COLUMN_CRASH && has_goal_on_failover(t));
}

/* Settings that do not work, or have storms, must change whatever their rate is. */
static bool measure_present_rate(struct advice_table *t, struct failure *failure)
{
    /* The limits of --vary may allow no sensible timeout. */
    const bool gets_replaced = is_absurd(t) && !t->bench.ranges.is_limited;
    if (is_too_busy(t, COLUMN_WRITTEN) || gets_replaced || rule_never_works(t, t->present))
        return true;
    const bool looks = (t->request.only_looks_at_rate || rule_storm_comes_first(t))
                       && !t->bench.limit.is_objective;
    if (!table_fill(t, t->present, COLUMN_RATE, looks ? DEPTH_SCREEN : DEPTH_SAMPLE, failure))
        return false;
    t->bench.present_per_day
        = rule_count(t, t->present, COLUMN_RATE, SYMPTOM_FALSE_FAILOVERS).amount;
    return true;
}

static bool measure_present_in(struct advice_table *t, unsigned column, struct failure *failure)
{
    const enum column_role role = t->columns[column].role;
    if (role == ROLE_EVIDENCE && !needs_evidence(t, column))
        return true;
    if (column == COLUMN_RATE)
        return measure_present_rate(t, failure);
    if (is_masked(t, column))
        return t->reference == t->present
               || table_fill(t, t->reference, column, DEPTH_SAMPLE, failure);
    if (!table_fill(t, t->present, column, DEPTH_SCREEN, failure))
        return false;
    if (column == COLUMN_LONGER || column == COLUMN_MEANWHILE)
        return true; /* see table_sample_margins() */
    if (!table_fill(t, t->present, column, DEPTH_SAMPLE, failure))
        return false;
    if (needs_verification(t, column) && !table_fill(t, t->present, column, DEPTH_VERIFY, failure))
        return false;
    return role != ROLE_STANDARD || compare_with_reference(t, column, failure);
}

static bool measure_present(struct advice_table *t, bool late, struct failure *failure)
{
    struct budget *budget = t->bench.budget;
    for (unsigned column = 0; column < t->column_count; column++) {
        if (t->columns[column].is_late != late)
            continue;
        if (column > COLUMN_CRASH && budget_is_spent(budget))
            budget->untried |= 1u << t->columns[column].part;
        else if (!measure_present_in(t, column, failure))
            return false;
    }
    if (!late && !rates_find_everyday_problems(t, failure))
        return false;
    rule_list_findings(t, late);
    return true;
}

/* ---- The choice ------------------------------------------------------------------------------ */

static struct reach reach_of(const struct advice_table *t)
{
    struct reach reach = {.is_shorter = t->request.preferred != NULL};
    bool has_worse = false;
    for (const struct finding *f = t->findings; f < t->findings + t->finding_count; f++) {
        const struct symptom *s = symptom_of(t, f);
        reach.outlasts_stalls |= f->standing != STANDING_NORMAL
                                 && symptom_is_false_failover(f->symptom)
                                 && (t->bench.ranges.has_stalls || t->bench.ranges.fails_rate);
        const bool is_safety_goal = s->goal != NULL && s->rank == RANK_SAFETY;
        has_worse
            |= f->standing == STANDING_ASKED && (is_safety_goal || rule_blocks_failover(t, f));
        reach.has_storm |= f->standing == STANDING_ASKED && f->symptom == SYMPTOM_STORM
                           && f->column == COLUMN_WRITTEN;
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
static bool stays_down(const struct advice_table *t, uint64_t findings)
{
    for (unsigned i = 0; i < t->finding_count; i++)
        if ((findings & FINDING_BIT(i)) != 0 && rule_blocks_failover(t, &t->findings[i]))
            return true;
    return is_absurd(t)
           && rule_count(t, t->reference, COLUMN_CRASH, SYMPTOM_STAYS_DOWN).failing > 0;
}

static bool leaves_storm(const struct advice_table *t)
{
    for (const struct finding *f = t->findings; f < t->findings + t->finding_count; f++)
        if (f->column == COLUMN_WRITTEN && f->symptom == SYMPTOM_STORM)
            return rule_grade(t, t->choice, f, false) != GRADE_GONE;
    return false;
}

/* Aim: a longer timeout that failed its first few runs by chance still gets its turn, if the rate
 * of the choice is too high. */
static bool retry_longer_timeouts(struct advice_table *t, struct aim aim,
                                  struct allowance allowance, struct failure *failure)
{
    constexpr unsigned RETRIED_MAX = 2;
    if (!rates_are_among(t, aim.asked) || !candidate_waits_longer(t->choice)
        || !candidate_fails_rate(t, t->choice))
        return true;
    double size = 0;
    for (unsigned i = 0; i < t->choice->adjustment_count; i++)
        if (t->choice->adjustments[i]->is_main)
            size = t->choice->adjustments[i]->size;
    unsigned retried = 0;
    for (const struct adjustment *a = t->adjustments; a < t->adjustments + t->adjustment_count;
         a++) {
        const bool is_next = a->is_main && a->is_longer && a->size > size;
        if (!is_next || retried == RETRIED_MAX || budget_is_spent(t->bench.budget))
            continue;
        retried++;
        if (!table_fill(t, candidate_with(t, t->choice, a), COLUMN_WRITTEN, DEPTH_SAMPLE, failure))
            return false;
    }
    return retried == 0 || search_steps(t, aim, allowance, &t->choice, failure);
}

static bool find_choice(struct advice_table *t, struct failure *failure)
{
    const uint64_t others = rule_findings(t, STANDING_OTHER) & ~rule_set_aside(t);
    struct aim aim
        = {.asked = rule_findings(t, STANDING_ASKED) & ~rule_set_aside(t), .needs_margin = true};
    /* Aim: of two fixes, the one that also removes a warning of `conclave check` wins. */
    for (unsigned i = 0; i < t->finding_count; i++)
        if (t->findings[i].column == COLUMN_CHECK && t->findings[i].symptom != SYMPTOM_RANGE)
            aim.others |= others & FINDING_BIT(i);
    /* Aim: of two fixes for a storm, the one that also ends the long outage wins. */
    const uint64_t beside_storm = rule_findings(t, STANDING_ASKED) & rule_beside_storm(t);
    for (unsigned i = 0; i < t->finding_count; i++)
        if (t->findings[i].column == COLUMN_WRITTEN
            && t->findings[i].symptom == SYMPTOM_LONG_OUTAGE)
            aim.others |= beside_storm & FINDING_BIT(i);
    if (aim.asked == 0 && t->request.preferred == NULL)
        return true;
    /* Aim: correct a bug that has a part in the problem, even if another change would hide it. */
    if (!search_steps(t, aim, (struct allowance){.only_corrections = true}, &t->choice, failure))
        return false;
    aim.kept = t->choice;
    struct allowance all = {true, aim.asked != 0, .weakens = stays_down(t, aim.asked | others)};
    struct candidate *start = t->choice;
    if (!search_pairs(t, aim, all, &t->choice, failure))
        return false;
    /* Aim: a timeout beyond the usual range is for a storm that nothing else ends. */
    all.storm_timeouts = t->reach.has_storm && leaves_storm(t);
    if (all.storm_timeouts) {
        t->choice = start;
        if (!search_pairs(t, aim, all, &t->choice, failure))
            return false;
    }
    if (!retry_longer_timeouts(t, aim, all, failure))
        return false;
    /* Aim: a fix keeps the recovery if it can. The adjustment that restores it can need a second
     * one, as another replica can need a longer timeout. */
    const bool costs_recovery = rule_score(t, t->choice, aim).asked[RANK_DOWN]
                                > rule_score(t, t->present, aim).asked[RANK_DOWN];
    return !costs_recovery || search_pairs(t, aim, all, &t->choice, failure);
}

/* Aim: a cost is what the choice makes worse. Where it looks worse than the reference, which stood
 * in for the present settings, these run after all. */
static bool confirm_costs(struct advice_table *t, struct failure *failure)
{
    const struct candidate_judgement j = rule_judge(t, t->choice), none = {0};
    const uint64_t columns = candidate_judgement_adds(&j, &none, SYMPTOM_FIRST_GOAL);
    if (rule_never_works(t, t->present) || is_too_busy(t, COLUMN_WRITTEN)
        || is_too_busy(t, COLUMN_CRASH))
        return true;
    for (unsigned column = COLUMN_CRASH; column < t->column_count; column++) {
        if ((columns & COLUMN_BIT(column)) == 0 || t->present->cells[column][0] != NULL)
            continue;
        if (!table_fill(t, t->present, column, DEPTH_SAMPLE, failure))
            return false;
        rule_list_unsafe(t, column);
    }
    return true;
}

static void note_fixes(struct advice_table *t, const struct candidate *candidate,
                       bool accepts_outlasting)
{
    for (struct finding *f = t->findings; f < t->findings + t->finding_count; f++) {
        const bool is_measured = candidate_has_depth(candidate, f->column, DEPTH_SAMPLE);
        if (f->fix == NULL && is_measured
            && rule_grade(t, candidate, f, accepts_outlasting) < GRADE_REMAINS)
            f->fix = candidate;
        /* The store's own outage, and a timeout that the scenario needs, are nobody's error. */
        const bool is_excusable = f->symptom == SYMPTOM_STORE || f->symptom == SYMPTOM_RANGE;
        if (is_excusable && f->fix == NULL && !budget_left_out(t->bench.budget, PART_FIXES))
            f->standing = STANDING_NORMAL;
    }
}

static void withhold_guess(struct advice_table *t)
{
    const struct fix_changes *changes = t->choice != t->present ? &t->choice->changes : NULL;
    const struct scenario *s = t->bench.scenario;
    /* Runs that lack a part of the incident are no reason to keep the settings, either. */
    const bool is_guess = (changes == NULL && scenario_provenance(s)->observed.unexplained != NULL)
                          || change_rests_on_guess(s, &t->bench.ranges.space, changes,
                                                   candidate_waits_longer(t->choice));
    /* A stall that the user states does not depend on the logs. */
    if (t->request.stall > 0 || !is_guess)
        return;
    t->fidelity = FIDELITY_ASSUMED;
    t->withheld = changes != NULL ? t->choice : NULL;
    t->choice = t->present;
}

/* A wind-down is a fact of the user's program, and so no adjustment. But it can be the bug. */
static bool try_prompt_stop(struct advice_table *t, struct failure *failure)
{
    const struct finding *worst = rule_worst_problem(t);
    const bool is_unsafe = worst != NULL && symptom_of(t, worst)->rank == RANK_SAFETY;
    if (!is_unsafe || distribution_upper(&t->bench.scenario->workload.wind_down) == 0)
        return true;
    t->prompt_stop = candidate_altered(t, t->present,
                                       &(struct fix_changes){{{"workload.wind_down", "0s"}}, 1});
    return table_fill(t, t->prompt_stop, worst->column, DEPTH_VERIFY, failure);
}

bool table_choose(struct advice_table *t, struct failure *failure)
{
    if (!measure_present(t, false, failure))
        return false;
    const struct cell *written = candidate_cell(t->present, COLUMN_WRITTEN);
    const struct metric_info *preferred = t->request.preferred;
    const bool is_shown = preferred != NULL && cell_mean(written, preferred) > 0
                          && (preferred->unit != UNIT_SECONDS || has_any_fault(t->bench.scenario));
    t->preferred_column = is_shown ? COLUMN_WRITTEN : COLUMN_CRASH;
    t->fidelity = fidelity_of_runs(t->bench.scenario, &written->problems,
                                   problems_have(&written->problems, PROBLEM_STAYS_DOWN));
    t->bench.ranges.fails_rate = rates_are_question(t);
    t->reach = reach_of(t);
    adjustments_add_values(t, t->reach);
    if (t->fidelity <= FIDELITY_OTHER_COUNTS) {
        if (!find_choice(t, failure))
            return false;
        if (!rule_choice_helps(t))
            t->choice = t->present;
        if (!rates_measure_choice(t, failure) || !confirm_costs(t, failure)
            || !try_prompt_stop(t, failure))
            return false;
        withhold_guess(t);
        if (!search_undone(t, failure))
            return false;
    }
    if (t->fidelity <= FIDELITY_OTHER_COUNTS)
        note_fixes(t, t->choice, false);
    sim_assert(!t->choice->is_refused);
    t->verdict = rule_verdict(t);
    return true;
}

bool table_sample_margins(struct advice_table *t, struct failure *failure)
{
    for (unsigned column = COLUMN_LONGER; column <= COLUMN_MEANWHILE; column++) {
        const bool is_shown
            = t->choice != t->present && candidate_has_depth(t->present, column, DEPTH_SCREEN);
        if (is_shown && !is_plain_storm(t, column)
            && !table_fill(t, t->present, column, DEPTH_SAMPLE, failure))
            return false;
    }
    return true;
}

/* ---- Further adjustments --------------------------------------------------------------------- */

static bool has_safety_goal(const struct advice_table *t)
{
    for (const struct finding *f = t->findings; f < t->findings + t->finding_count; f++)
        if (symptom_of(t, f)->goal != NULL && symptom_of(t, f)->rank == RANK_SAFETY)
            return true;
    return false;
}

/* Aim: users can take an option without the earlier ones, so these must not hide its problems. */
static bool try_alone(struct advice_table *t, const struct adjustment *adjustment, bool *is_safe,
                      struct failure *failure)
{
    struct candidate *candidate = candidate_with(t, t->choice, adjustment);
    const struct candidate_judgement chosen = rule_judge(t, t->choice);
    *is_safe = true;
    for (unsigned column = COLUMN_WRITTEN; column < t->column_count && *is_safe; column++) {
        if (t->columns[column].is_late || t->columns[column].role == ROLE_EVIDENCE
            || column == COLUMN_RATE)
            continue;
        if (!table_fill(t, candidate, column, DEPTH_SAMPLE, failure))
            return false;
        const struct candidate_judgement alone = rule_judge(t, candidate);
        *is_safe = candidate_judgement_adds(&alone, &chosen, SYMPTOM_STAYS_DOWN) == 0;
    }
    return true;
}

/* Aim: an option passes the same trials as a choice. */
static bool add_adjustment_for(struct advice_table *t, unsigned index, struct candidate **all,
                               struct failure *failure)
{
    const struct finding *f = &t->findings[index];
    const bool is_normal = f->standing == STANDING_NORMAL;
    const bool is_own = f->standing == STANDING_ASKED && rule_is_own(t, f);
    const bool is_asked = is_own && (rule_beside_storm(t) & FINDING_BIT(index)) == 0;
    const bool is_down = rule_is_halted(t, f);
    /* The choice has had all adjustments for its question, but no credit for outlasting a fault. */
    struct aim aim = {FINDING_BIT(index), .base = *all, .accepts_outlasting = is_asked};
    if (is_asked && (symptom_of(t, f)->rank != RANK_SAFETY || has_safety_goal(t)))
        return true;
    for (unsigned i = 0; i < t->finding_count; i++)
        aim.asked |= t->findings[i].fix != NULL ? FINDING_BIT(i) : 0;
    /* Nearly any cluster would survive more double failures with more machines. */
    const bool may_grow = !is_normal || (is_down && !t->columns[f->column].is_late);
    const struct allowance allowance
        = {!is_normal, may_grow, .weakens = !is_normal && rule_blocks_failover(t, f)};
    struct candidate *candidate = *all;
    if (!search_one_more(t, aim, allowance, &candidate, failure))
        return false;
    const bool helps = candidate != *all && rule_grade(t, candidate, f, is_asked) < GRADE_REMAINS;
    if (!helps || !rule_allows_addition(t, f, candidate, *all))
        return true;
    unsigned added = candidate->adjustment_count - 1;
    while (added > 0 && candidate_has_adjustment(*all, candidate->adjustments[added]))
        added--;
    bool is_safe = true;
    if (is_normal && !try_alone(t, candidate->adjustments[added], &is_safe, failure))
        return false;
    if (!is_safe)
        return true;
    t->additions[t->addition_count++]
        = (struct addition){candidate, candidate->adjustments[added],     *all, f,
                            is_asked,  .is_optional = is_own || is_normal};
    note_fixes(t, candidate, is_asked);
    *all = candidate;
    return true;
}

static bool deserves_adjustment(const struct advice_table *t, const struct finding *f)
{
    /* The choice has had all adjustments for the rate, or is for a worse problem. */
    if (f->column == COLUMN_RATE)
        return false;
    const bool is_false = f->symptom == SYMPTOM_FALSE_FAILOVERS && t->columns[f->column].is_idle;
    const bool matters = symptom_of(t, f)->rank <= RANK_SERVICE || is_false;
    const bool is_of_trial = f->column >= COLUMN_CRASH && matters;
    return f->standing != STANDING_NORMAL || (is_of_trial && !t->request.skips_normal);
}

bool table_add_adjustments(struct advice_table *t, struct failure *failure)
{
    static const enum finding_standing order[] = {STANDING_OTHER, STANDING_ASKED, STANDING_NORMAL};
    struct candidate *all = t->choice;
    if (!table_sample_margins(t, failure) || !measure_present(t, true, failure))
        return false;
    if (t->fidelity > FIDELITY_OTHER_COUNTS)
        return true;
    for (size_t k = 0; k < sizeof order / sizeof *order; k++)
        for (unsigned i = 0; i < t->finding_count && t->addition_count < ADDITIONS_MAX; i++) {
            const struct finding *f = &t->findings[i];
            const bool is_open = f->fix == NULL && f->standing == order[k];
            if (!is_open || !deserves_adjustment(t, f) || budget_is_spent(t->bench.budget))
                continue;
            if (!table_fill(t, all, f->column, DEPTH_SAMPLE, failure))
                return false;
            note_fixes(t, all, false);
            if (f->fix == NULL && !add_adjustment_for(t, i, &all, failure))
                return false;
        }
    return true;
}
