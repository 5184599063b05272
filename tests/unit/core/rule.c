/* The rule of the advice, on results that no run has filled. */
#include "analysis/adviser/rule.h"

#include <criterion/criterion.h>
#include <string.h>

#include "analysis/adviser/thresholds.h"
#include "scenarios/language/language.h"

#define GOAL SYMPTOM_FIRST_GOAL

/* Each test has its own process. */
static struct advice_search search;
static struct budget budget;
static struct document *document;
static struct scenario *scenario;

static const struct adjustment a_switch = {.price = 1, .is_switch = true};
static const struct adjustment twice_as_long = {.price = 2, .is_longer = true};
static const struct adjustment four_times_as_long = {.price = 3, .is_longer = true};
static const struct adjustment more_members = {.price = 1, .is_heavy = true};

static struct candidate *candidate_with_adjustment(const struct adjustment *adjustment)
{
    struct candidate *candidate = arena_take(&search.arena, sizeof *candidate);
    cr_assert_not_null(candidate);
    *candidate = (struct candidate){{adjustment}, adjustment != NULL, .pace.timeout = 10 * SECOND};
    return candidate;
}

/* `goals` is a further key of the scenario, or "". */
static void open_table(const char *goals)
{
    static char text[256];
    struct diagnostics wrong = {0};
    (void) snprintf(text, sizeof text,
                    "{algorithm: raft, duration: 1m, cluster: {nodes: 3}, "
                    "faults: [{at: 9s, for: 5s, pause: leader}], %s}",
                    goals);
    document = document_open(&(struct source){"-", text, strlen(text)}, &wrong);
    cr_assert_not_null(document);
    scenario = document_scenario(document, NULL, NULL, 0, NULL, &wrong);
    cr_assert_not_null(scenario);
    diagnostics_clear(&wrong);
    budget = budget_of(scenario, 0);
    search.bench = (struct bench){scenario, .budget = &budget, .arena = &search.arena};
    search.bench.symptoms = symptoms_of(scenario, &(struct goal_options){0}, &search.arena);
    search.trial_count = trials_list(search.trials, &search.bench);
    search.choice = search.reference = search.present = candidate_with_adjustment(NULL);
}

static void close_table(void)
{
    arena_free(&search.arena);
    scenario_free(scenario);
    document_free(document);
}

TestSuite(rule, .fini = close_table);

static struct count *measure(struct candidate *candidate, unsigned trial, enum depth depth,
                             unsigned symptom, uint64_t failing)
{
    const uint64_t runs = depth == DEPTH_VERIFY ? VERIFY_RUNS : SAMPLE_RUNS;
    struct trial_result **result = &candidate->results[trial][depth == DEPTH_VERIFY];
    if (*result == NULL)
        *result = result_create(&search.bench);
    cr_assert_not_null(*result);
    (*result)->depth = depth;
    (*result)->problems.runs = runs;
    (*result)->counts[symptom] = (struct count){runs, failing, failing,
                                                (double) failing / (double) runs, .is_open = false};
    return &(*result)->counts[symptom];
}

/* All runs of the present settings have the symptom. */
static void find(unsigned symptom)
{
    measure(search.present, TRIAL_WRITTEN, DEPTH_VERIFY, symptom, VERIFY_RUNS);
    rule_list_findings(&search, false);
    cr_assert_eq(rule_findings(&search, STANDING_ASKED), FINDING_BIT(0));
}

/* A candidate that leaves the first finding in so many verifying runs. */
static struct candidate *candidate_leaving(const struct adjustment *adjustment, uint64_t failing)
{
    struct candidate *candidate = candidate_with_adjustment(adjustment);
    measure(candidate, TRIAL_WRITTEN, DEPTH_VERIFY, search.findings[0].symptom, failing);
    return candidate;
}

static struct candidate_score score_of(const struct candidate *candidate)
{
    return rule_score(&search, candidate,
                      (struct aim){rule_findings(&search, STANDING_ASKED), .needs_margin = true,
                                   .rounds_up = true});
}

static bool beats(const struct candidate *a, const struct candidate *b)
{
    const struct candidate_score first = score_of(a), second = score_of(b);
    return score_is_better(&first, &second);
}

static enum advice_verdict verdict_with(struct candidate *choice)
{
    search.choice = choice;
    return rule_verdict(&search);
}

Test(rule, a_timeout_that_outlasts_the_fault_is_no_fix_for_split_brain)
{
    open_table("");
    find(SYMPTOM_SPLIT_BRAIN);
    struct candidate *longer = candidate_leaving(&twice_as_long, 0);
    longer->controls[CONTROL_TIMEOUTS] = search.present;
    cr_expect_eq(rule_grade(&search, longer, search.findings, true), GRADE_GONE);
    cr_expect(score_of(longer).is_out);
    cr_expect_eq(verdict_with(longer), ADVICE_NO_FIX);
    cr_expect_eq(verdict_with(candidate_leaving(&a_switch, 0)), ADVICE_CHANGE);
}

Test(rule, a_timeout_fixes_split_brain_that_needs_no_fault)
{
    open_table("");
    measure(search.present, TRIAL_CALM, DEPTH_SAMPLE, SYMPTOM_SPLIT_BRAIN, SAMPLE_RUNS);
    find(SYMPTOM_SPLIT_BRAIN);
    struct candidate *longer = candidate_leaving(&twice_as_long, 0);
    longer->controls[CONTROL_TIMEOUTS] = search.present;
    cr_expect_eq(verdict_with(longer), ADVICE_CHANGE);
}

Test(rule, one_run_with_a_new_safety_problem_puts_a_candidate_out)
{
    open_table("");
    measure(search.present, TRIAL_CRASH, DEPTH_SAMPLE, SYMPTOM_LOST_WRITES, 0);
    find(SYMPTOM_STORM);
    struct candidate *candidate = candidate_leaving(&a_switch, 0);
    cr_expect(beats(candidate, search.present));
    measure(candidate, TRIAL_CRASH, DEPTH_SAMPLE, SYMPTOM_LOST_WRITES, 1);
    measure(candidate, TRIAL_CRASH, DEPTH_VERIFY, SYMPTOM_LOST_WRITES, 0);
    cr_expect(score_of(candidate).is_out);
    cr_expect(beats(search.present, candidate));
}

Test(rule, one_run_fails_a_goal)
{
    open_table("expect: [downtime.max < 1s]");
    find(GOAL);
    cr_expect_eq(verdict_with(candidate_leaving(&a_switch, 0)), ADVICE_CHANGE);
    cr_expect_eq(verdict_with(candidate_leaving(&a_switch, 1)), ADVICE_NO_FIX);
}

Test(rule, one_run_with_a_storm_is_noise)
{
    open_table("");
    find(SYMPTOM_STORM);
    cr_expect_eq(rule_grade(&search, candidate_leaving(&a_switch, 1), search.findings, false),
                 GRADE_GONE);
}

Test(rule, an_undecided_objective_is_no_reason_to_keep_the_settings)
{
    open_table("objectives: [downtime.p99 < 1s]");
    struct count *count = measure(search.present, TRIAL_WRITTEN, DEPTH_VERIFY, GOAL, 0);
    rule_list_findings(&search, false);
    cr_expect_eq(rule_verdict(&search), ADVICE_KEEP);
    count->touched = count->runs;
    cr_expect_eq(rule_verdict(&search), ADVICE_CANNOT_TELL);
}

/* The search relies on this: it stops when the best candidate has all its results. */
Test(rule, a_cell_without_runs_counts_as_good_and_runs_only_make_it_worse)
{
    open_table("");
    find(SYMPTOM_STORM);
    struct candidate *unmeasured = candidate_with_adjustment(&a_switch);
    cr_expect(beats(unmeasured, search.present));
    cr_expect(beats(unmeasured, candidate_leaving(&a_switch, VERIFY_RUNS / 10)));
    cr_expect_not(beats(candidate_leaving(&a_switch, 0), unmeasured));
}

Test(rule, nothing_is_kept_or_called_hopeless_if_the_budget_left_cells_empty)
{
    open_table("");
    budget.untried = 1u << PART_FIXES;
    cr_expect_eq(rule_verdict(&search), ADVICE_CANNOT_TELL);
    find(SYMPTOM_STORM);
    cr_expect_eq(rule_verdict(&search), ADVICE_CANNOT_TELL);
    budget.untried = 0;
    cr_expect_eq(rule_verdict(&search), ADVICE_NO_FIX);
}

Test(rule, the_smaller_step_wins_unless_it_leaves_more)
{
    open_table("");
    find(SYMPTOM_STORM);
    const struct candidate *large = candidate_leaving(&four_times_as_long, 0);
    cr_expect(beats(candidate_leaving(&twice_as_long, 0), large));
    cr_expect(beats(large, candidate_leaving(&twice_as_long, VERIFY_RUNS / 10)));
    cr_expect(beats(large, candidate_leaving(&more_members, 0)));
}

/* ---- Several problems ------------------------------------------------------------------------ */

static struct count *always(struct candidate *candidate, unsigned trial, unsigned symptom)
{
    return measure(candidate, trial, DEPTH_VERIFY, symptom, VERIFY_RUNS);
}

/* A candidate that removes every finding, but has this symptom in all runs of the trial. */
static struct candidate *candidate_having(const struct adjustment *adjustment, unsigned trial,
                                          unsigned symptom)
{
    struct candidate *candidate = candidate_leaving(adjustment, 0);
    always(candidate, trial, symptom);
    return candidate;
}

static enum finding_standing first_standing(void)
{
    search.finding_count = 0;
    rule_list_findings(&search, false);
    cr_assert_gt(search.finding_count, 0);
    return search.findings[0].standing;
}

static void set_mean(struct candidate *candidate, const char *metric, double mean)
{
    struct trial_result *result = candidate->results[TRIAL_WRITTEN][1];
    result->metrics = arena_array(&search.arena, metric_count(), sizeof *result->metrics);
    cr_assert_not_null(result->metrics);
    result->metrics[metric_find(metric, strlen(metric))] = (struct metric_sum){mean, 1};
}

Test(rule, a_scenario_that_expects_its_storm_gets_a_fix)
{
    open_table("expect: [storms > 0]");
    always(search.present, TRIAL_CALM, GOAL);
    find(SYMPTOM_STORM);
    cr_expect_not(score_of(candidate_having(&a_switch, TRIAL_WRITTEN, GOAL)).is_out);
}

Test(rule, what_the_defaults_suffer_too_is_a_risk_and_no_alarm)
{
    open_table("");
    always(search.present, TRIAL_CRASH, SYMPTOM_LOST_WRITES);
    cr_expect_eq(first_standing(), STANDING_NORMAL);
    cr_expect_eq(rule_verdict(&search), ADVICE_KEEP);
    cr_expect_eq(rule_risks(&search), FINDING_BIT(0));
    search.reference = candidate_with_adjustment(NULL);
    cr_expect_eq(first_standing(), STANDING_ASKED);
}

Test(rule, a_goal_on_the_service_says_which_outages_matter)
{
    open_table("expect: [downtime.max < 1m]");
    always(search.present, TRIAL_WRITTEN, SYMPTOM_LONG_OUTAGE);
    cr_expect_eq(first_standing(), STANDING_NORMAL);
}

Test(rule, the_scenario_is_the_question_and_an_answer_to_another_one_is_no_help)
{
    open_table("");
    always(search.present, TRIAL_CRASH, SYMPTOM_SLOW);
    find(SYMPTOM_STORM);
    const struct aim aim = {FINDING_BIT(0), .others = FINDING_BIT(1)};
    cr_expect_eq(rule_findings(&search, STANDING_OTHER), aim.others);
    cr_expect(rule_score(&search, candidate_leaving(&a_switch, VERIFY_RUNS), aim).is_out);
}

Test(rule, a_fix_for_split_brain_may_leave_outages_and_does_not_wait_longer_for_the_leader)
{
    open_table("");
    always(search.present, TRIAL_WRITTEN, SYMPTOM_SPLIT_BRAIN);
    always(search.present, TRIAL_WRITTEN, SYMPTOM_LONG_OUTAGE);
    always(search.present, TRIAL_WRITTEN, SYMPTOM_CHANGES);
    rule_list_findings(&search, false);
    cr_expect_eq(rule_set_aside(&search), FINDING_BIT(2));
    cr_expect_eq(verdict_with(candidate_having(&a_switch, TRIAL_WRITTEN, SYMPTOM_LONG_OUTAGE)),
                 ADVICE_CHANGE);
    cr_expect_eq(verdict_with(candidate_having(&a_switch, TRIAL_WRITTEN, SYMPTOM_SPLIT_BRAIN)),
                 ADVICE_NO_FIX);
}

Test(rule, a_finding_is_gone_or_reduced_to_a_third_or_unchanged)
{
    open_table("");
    find(SYMPTOM_STORM);
    cr_expect_eq(rule_judge(&search, candidate_leaving(&a_switch, 0)).gone, FINDING_BIT(0));
    cr_expect_eq(rule_judge(&search, candidate_leaving(&a_switch, VERIFY_RUNS / 4)).reduced,
                 FINDING_BIT(0));
    cr_expect_eq(rule_judge(&search, candidate_leaving(&a_switch, VERIFY_RUNS / 2)).unchanged,
                 FINDING_BIT(0));
}

Test(rule, a_cluster_that_stays_down_less_often_still_stays_down)
{
    open_table("");
    find(SYMPTOM_STAYS_DOWN);
    cr_expect_eq(verdict_with(candidate_leaving(&a_switch, VERIFY_RUNS / 10)), ADVICE_NO_FIX);
}

Test(rule, outages_that_slip_under_their_threshold_are_unchanged)
{
    open_table("");
    find(SYMPTOM_LONG_OUTAGE);
    struct candidate *candidate = candidate_with_adjustment(&a_switch);
    measure(candidate, TRIAL_WRITTEN, DEPTH_VERIFY, SYMPTOM_LONG_OUTAGE, 0)->amount = 0.9;
    cr_expect_eq(rule_judge(&search, candidate).unchanged, FINDING_BIT(0));
}

Test(rule, a_longer_outage_in_the_place_of_a_storm_is_no_fix)
{
    open_table("");
    find(SYMPTOM_STORM);
    struct candidate *candidate
        = candidate_having(&twice_as_long, TRIAL_WRITTEN, SYMPTOM_LONG_OUTAGE);
    cr_expect_eq(verdict_with(candidate), ADVICE_TRADE);
}

Test(rule, a_storm_comes_before_outages_and_elections_but_after_recovery)
{
    open_table("");
    always(search.present, TRIAL_WRITTEN, SYMPTOM_STAYS_DOWN);
    always(search.present, TRIAL_WRITTEN, SYMPTOM_STORM);
    always(search.present, TRIAL_WRITTEN, SYMPTOM_LONG_OUTAGE);
    always(search.present, TRIAL_WRITTEN, SYMPTOM_CHANGES);
    rule_list_findings(&search, false);
    cr_expect_eq(rule_set_aside(&search), FINDING_BIT(2) | FINDING_BIT(3));
    cr_expect_eq(verdict_with(candidate_having(&a_switch, TRIAL_WRITTEN, SYMPTOM_LONG_OUTAGE)),
                 ADVICE_CHANGE);
    cr_expect_eq(verdict_with(candidate_having(&a_switch, TRIAL_WRITTEN, SYMPTOM_STAYS_DOWN)),
                 ADVICE_NO_FIX);
}

/* ---- New problems ---------------------------------------------------------------------------- */

Test(rule, a_faster_failover_may_not_make_the_scenario_unsafe)
{
    open_table("");
    always(search.present, TRIAL_CRASH, SYMPTOM_SLOW);
    measure(search.present, TRIAL_WRITTEN, DEPTH_SAMPLE, SYMPTOM_LOST_WRITES, 0);
    rule_list_findings(&search, false);
    struct candidate *candidate = candidate_with_adjustment(&a_switch);
    measure(candidate, TRIAL_WRITTEN, DEPTH_SAMPLE, SYMPTOM_LOST_WRITES, 1);
    cr_expect(score_of(candidate).is_out);
}

Test(rule, a_cluster_without_a_failover_may_gain_only_the_risks_of_the_defaults)
{
    open_table("");
    find(SYMPTOM_STAYS_DOWN);
    struct candidate *candidate = candidate_leaving(&a_switch, 0);
    candidate->reference = candidate_with_adjustment(NULL);
    measure(candidate, TRIAL_CRASH, DEPTH_SAMPLE, SYMPTOM_LOST_WRITES, SAMPLE_RUNS);
    measure(candidate->reference, TRIAL_CRASH, DEPTH_SAMPLE, SYMPTOM_LOST_WRITES, 0);
    cr_expect(score_of(candidate).is_out);
    measure(candidate->reference, TRIAL_CRASH, DEPTH_SAMPLE, SYMPTOM_LOST_WRITES, SAMPLE_RUNS);
    cr_expect_not(score_of(candidate).is_out);
}

Test(rule, a_start_that_outlasts_the_faults_gets_no_credit)
{
    open_table("");
    find(SYMPTOM_STORM);
    struct candidate *candidate = candidate_leaving(&twice_as_long, 0);
    candidate->results[TRIAL_WRITTEN][1]->unled_runs = VERIFY_RUNS;
    cr_expect(score_of(candidate).is_out);
}

Test(rule, one_more_election_is_a_side_effect_but_many_more_are_as_bad_as_the_problem)
{
    open_table("");
    find(SYMPTOM_FALSE_FAILOVERS);
    struct candidate *candidate = candidate_having(&a_switch, TRIAL_WRITTEN, SYMPTOM_CHANGES);
    measure(candidate, TRIAL_WRITTEN, DEPTH_SAMPLE, SYMPTOM_CHANGES, SAMPLE_RUNS);
    set_mean(search.present, "elections", 3);
    set_mean(candidate, "elections", 4);
    cr_expect(beats(candidate, search.present));
    set_mean(candidate, "elections", 30);
    cr_expect(beats(search.present, candidate));
}

Test(rule, an_option_for_a_healthy_cluster_may_have_a_cost_only_if_it_gains_safety_or_recovery)
{
    open_table("");
    struct candidate *candidate = candidate_with_adjustment(&a_switch);
    always(candidate, TRIAL_CRASH, SYMPTOM_FALSE_FAILOVERS);
    struct finding f = {TRIAL_CRASH, SYMPTOM_SLOW, .standing = STANDING_NORMAL};
    cr_expect_not(rule_allows_addition(&search, &f, candidate, search.present));
    f.symptom = SYMPTOM_STAYS_DOWN;
    cr_expect(rule_allows_addition(&search, &f, candidate, search.present));
    f.symptom = SYMPTOM_SPLIT_BRAIN;
    cr_expect(rule_allows_addition(&search, &f, candidate, search.present));
}

Test(rule, a_faster_failover_may_not_burden_a_scenario_that_keeps_a_problem)
{
    open_table("");
    find(SYMPTOM_LONG_OUTAGE);
    const struct finding f = {TRIAL_CRASH, SYMPTOM_SLOW, .standing = STANDING_OTHER};
    const struct candidate *candidate
        = candidate_having(&a_switch, TRIAL_WRITTEN, SYMPTOM_FALSE_FAILOVERS);
    cr_expect_not(rule_allows_addition(&search, &f, candidate, search.present));
    search.choice = candidate_leaving(&a_switch, 0);
    cr_expect(rule_allows_addition(&search, &f, candidate, search.choice));
}

/* ---- Margins and prices ---------------------------------------------------------------------- */

Test(rule, a_fix_must_hold_with_more_severe_faults_and_if_the_leader_crashes_meanwhile)
{
    open_table("");
    find(SYMPTOM_STORM);
    const struct candidate *large = candidate_leaving(&four_times_as_long, 0);
    cr_expect(beats(large, candidate_having(&a_switch, TRIAL_LONGER, SYMPTOM_STORM)));
    cr_expect(beats(large, candidate_having(&a_switch, TRIAL_MEANWHILE, SYMPTOM_STORM)));
    cr_expect(beats(large, candidate_having(&a_switch, TRIAL_MEANWHILE, SYMPTOM_SPLIT_BRAIN)));
    cr_expect(beats(large, candidate_having(&a_switch, TRIAL_MEANWHILE, SYMPTOM_NO_SUCCESSOR)));
    cr_expect(beats(candidate_having(&a_switch, TRIAL_MEANWHILE, SYMPTOM_LONG_OUTAGE), large));
}

Test(rule, a_timeout_that_only_postpones_the_problem_has_no_margin)
{
    open_table("");
    find(SYMPTOM_FALSE_FAILOVERS);
    const struct candidate *candidate
        = candidate_having(&twice_as_long, TRIAL_EXTENDED, SYMPTOM_FALSE_FAILOVERS);
    cr_expect(beats(candidate_leaving(&four_times_as_long, 0), candidate));
    cr_expect_eq(rule_margin(&search, candidate).failures[0].trial, TRIAL_EXTENDED);
}

Test(rule, a_fix_without_a_margin_beats_none_and_says_where_it_fails)
{
    open_table("");
    find(SYMPTOM_STORM);
    const struct candidate *candidate = candidate_having(&a_switch, TRIAL_MEANWHILE, SYMPTOM_STORM);
    cr_expect(beats(candidate, search.present));
    cr_expect_eq(rule_margin(&search, candidate).failures[0].trial, TRIAL_MEANWHILE);
}

Test(rule, another_machine_beats_a_timeout_that_brings_long_outages)
{
    open_table("");
    find(SYMPTOM_STORE);
    cr_expect(beats(candidate_leaving(&more_members, 0),
                    candidate_having(&twice_as_long, TRIAL_WRITTEN, SYMPTOM_LONG_OUTAGE)));
}

Test(rule, a_trace_of_the_problem_has_a_price)
{
    open_table("");
    find(SYMPTOM_STORM);
    cr_expect(beats(candidate_leaving(&twice_as_long, 0), candidate_leaving(&twice_as_long, 1)));
}

Test(rule, a_margin_is_no_reason_to_leave_the_sensible_range)
{
    open_table("");
    find(SYMPTOM_STORM);
    search.bench.ranges.all[0] = (struct value_range){.present = 1, .low = 1, .high = 5};
    struct candidate *outside = candidate_leaving(&twice_as_long, 0);
    outside->pace.size = 6;
    cr_expect(beats(candidate_having(&twice_as_long, TRIAL_LONGER, SYMPTOM_STORM), outside));
}

Test(rule, a_last_resort_wins_only_if_nothing_else_helps)
{
    static const struct adjustment last_resort = {.price = 1, .is_last_resort = true};
    open_table("");
    find(SYMPTOM_STORM);
    cr_expect(beats(candidate_leaving(&four_times_as_long, 0), candidate_leaving(&last_resort, 0)));
    cr_expect(
        beats(candidate_leaving(&last_resort, 0), candidate_leaving(&a_switch, VERIFY_RUNS / 10)));
}
