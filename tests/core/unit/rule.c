/* The rule of the advice, on cells that no run has filled. */
#include "analysis/explain/advice/rule.h"

#include <criterion/criterion.h>
#include <string.h>

#include "analysis/explain/advice/thresholds.h"
#include "scenarios/language/language.h"

#define GOAL SYMPTOM_FIRST_GOAL

/* Each test has its own process. */
static struct advice_table table;
static struct budget budget;
static struct document *document;
static struct scenario *scenario;

static const struct move a_switch = {.price = 1, .is_switch = true};
static const struct move twice_as_long = {.price = 2, .is_longer = true};
static const struct move four_times_as_long = {.price = 3, .is_longer = true};
static const struct move more_members = {.price = 1, .is_heavy = true};

static struct row *row_with_move(const struct move *move)
{
    struct row *row = arena_take(&table.arena, sizeof *row);
    cr_assert_not_null(row);
    *row = (struct row){{move}, move != NULL, .pace.timeout = 10 * SECOND};
    return row;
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
    table.bench = (struct bench){scenario, .budget = &budget, .arena = &table.arena};
    table.bench.symptoms = symptoms_of(scenario, &(struct goal_options){0}, &table.arena);
    table.column_count = columns_list(table.columns, &table.bench);
    table.choice = table.reference = table.present = row_with_move(NULL);
}

static void close_table(void)
{
    arena_free(&table.arena);
    scenario_free(scenario);
    document_free(document);
}

TestSuite(rule, .fini = close_table);

static struct count *measure(struct row *row, unsigned column, enum depth depth, unsigned symptom,
                             uint64_t failing)
{
    const uint64_t runs = depth == DEPTH_VERIFY ? VERIFY_RUNS : SAMPLE_RUNS;
    struct cell **cell = &row->cells[column][depth == DEPTH_VERIFY];
    if (*cell == NULL)
        *cell = cell_create(&table.bench);
    cr_assert_not_null(*cell);
    (*cell)->depth = depth;
    (*cell)->problems.runs = runs;
    (*cell)->counts[symptom]
        = (struct count){runs, failing, failing, (double) failing / (double) runs};
    return &(*cell)->counts[symptom];
}

/* All runs of the present settings have the symptom. */
static void find(unsigned symptom)
{
    measure(table.present, COLUMN_WRITTEN, DEPTH_VERIFY, symptom, VERIFY_RUNS);
    rule_list_findings(&table, false);
    cr_assert_eq(rule_findings(&table, STANDING_ASKED), FINDING_BIT(0));
}

/* A row that leaves the first finding in so many verifying runs. */
static struct row *row_leaving(const struct move *move, uint64_t failing)
{
    struct row *row = row_with_move(move);
    measure(row, COLUMN_WRITTEN, DEPTH_VERIFY, table.findings[0].symptom, failing);
    return row;
}

static struct row_score score_of(const struct row *row)
{
    return rule_score(&table, row, (struct aim){.asked = rule_findings(&table, STANDING_ASKED)});
}

static bool beats(const struct row *a, const struct row *b)
{
    const struct row_score first = score_of(a), second = score_of(b);
    return score_is_better(&first, &second);
}

static enum advice_verdict verdict_with(struct row *choice)
{
    table.choice = choice;
    return rule_verdict(&table);
}

Test(rule, a_timeout_that_outlasts_the_fault_is_no_fix_for_split_brain)
{
    open_table("");
    find(SYMPTOM_SPLIT_BRAIN);
    struct row *longer = row_leaving(&twice_as_long, 0);
    longer->controls[CONTROL_TIMEOUTS] = table.present;
    cr_expect_eq(rule_grade(&table, longer, table.findings, true), GRADE_GONE);
    cr_expect(score_of(longer).is_out);
    cr_expect_eq(verdict_with(longer), ADVICE_NO_FIX);
    cr_expect_eq(verdict_with(row_leaving(&a_switch, 0)), ADVICE_CHANGE);
}

Test(rule, a_timeout_fixes_split_brain_that_needs_no_fault)
{
    open_table("");
    measure(table.present, COLUMN_CALM, DEPTH_SAMPLE, SYMPTOM_SPLIT_BRAIN, SAMPLE_RUNS);
    find(SYMPTOM_SPLIT_BRAIN);
    struct row *longer = row_leaving(&twice_as_long, 0);
    longer->controls[CONTROL_TIMEOUTS] = table.present;
    cr_expect_eq(verdict_with(longer), ADVICE_CHANGE);
}

Test(rule, one_run_with_a_new_safety_problem_puts_a_row_out)
{
    open_table("");
    measure(table.present, COLUMN_CRASH, DEPTH_SAMPLE, SYMPTOM_LOST_WRITES, 0);
    find(SYMPTOM_STORM);
    struct row *row = row_leaving(&a_switch, 0);
    cr_expect(beats(row, table.present));
    measure(row, COLUMN_CRASH, DEPTH_SAMPLE, SYMPTOM_LOST_WRITES, 1);
    measure(row, COLUMN_CRASH, DEPTH_VERIFY, SYMPTOM_LOST_WRITES, 0);
    cr_expect(score_of(row).is_out);
    cr_expect(beats(table.present, row));
}

Test(rule, one_run_fails_a_goal)
{
    open_table("expect: [downtime.max < 1s]");
    find(GOAL);
    cr_expect_eq(verdict_with(row_leaving(&a_switch, 0)), ADVICE_CHANGE);
    cr_expect_eq(verdict_with(row_leaving(&a_switch, 1)), ADVICE_NO_FIX);
}

Test(rule, one_run_with_a_storm_is_noise)
{
    open_table("");
    find(SYMPTOM_STORM);
    cr_expect_eq(rule_grade(&table, row_leaving(&a_switch, 1), table.findings, false), GRADE_GONE);
}

Test(rule, an_undecided_objective_is_no_reason_to_keep_the_settings)
{
    open_table("objectives: [downtime.p99 < 1s]");
    struct count *count = measure(table.present, COLUMN_WRITTEN, DEPTH_VERIFY, GOAL, 0);
    rule_list_findings(&table, false);
    cr_expect_eq(rule_verdict(&table), ADVICE_KEEP);
    count->touched = count->runs;
    cr_expect_eq(rule_verdict(&table), ADVICE_CANNOT_TELL);
}

/* The search relies on this: it stops when the best row has all its cells. */
Test(rule, a_cell_without_runs_counts_as_good_and_runs_only_make_it_worse)
{
    open_table("");
    find(SYMPTOM_STORM);
    struct row *unmeasured = row_with_move(&a_switch);
    cr_expect(beats(unmeasured, table.present));
    cr_expect(beats(unmeasured, row_leaving(&a_switch, VERIFY_RUNS / 10)));
    cr_expect_not(beats(row_leaving(&a_switch, 0), unmeasured));
}

Test(rule, nothing_is_kept_or_called_hopeless_if_the_budget_left_cells_empty)
{
    open_table("");
    budget.untried = 1u << PART_FIXES;
    cr_expect_eq(rule_verdict(&table), ADVICE_CANNOT_TELL);
    find(SYMPTOM_STORM);
    cr_expect_eq(rule_verdict(&table), ADVICE_CANNOT_TELL);
    budget.untried = 0;
    cr_expect_eq(rule_verdict(&table), ADVICE_NO_FIX);
}

Test(rule, the_smaller_step_wins_unless_it_leaves_more)
{
    open_table("");
    find(SYMPTOM_STORM);
    const struct row *large = row_leaving(&four_times_as_long, 0);
    cr_expect(beats(row_leaving(&twice_as_long, 0), large));
    cr_expect(beats(large, row_leaving(&twice_as_long, VERIFY_RUNS / 10)));
    cr_expect(beats(large, row_leaving(&more_members, 0)));
}
