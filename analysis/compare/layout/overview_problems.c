/* The overview's columns of problems: in how many runs each variant had them. */
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/compare/answer/marks.h"
#include "analysis/compare/layout/overview_columns.h"
#include "analysis/rate/words.h"
#include "analysis/record/labels.h"

static struct overview_cell in_runs(const struct overview *o, uint32_t group, uint64_t some)
{
    const uint64_t all = o->groups->groups[group].runs;
    if (some == 0)
        return overview_complete_runs(o, group) == 0
                   ? (struct overview_cell){"-", .order = (double) NAN}
                   : (struct overview_cell){.value = "none"};
    return (struct overview_cell){arena_format(o->arena, "%" PRIu64 "/%" PRIu64, some, all),
                                  .order = (double) some / (double) all, .remarks = REMARK(PER_RUN),
                                  .is_problem = true, .runs = some};
}

static void describe_storms(const struct overview *o, uint32_t group, struct overview_cell *cell)
{
    const struct problem_sums *p = &o->answer->sums[group];
    if (p->runs < o->groups->groups[group].runs)
        *cell = (struct overview_cell){"n/a", .order = (double) NAN, .remarks = REMARK(NOT_STORED)};
    if (cell->is_problem)
        cell->detail = arena_format(o->arena, "up to %s",
                                    phrase_counted((uint64_t) p->storms.worst, "round").text);
}

static void describe_split_brain(const struct overview *o, uint32_t group,
                                 struct overview_cell *cell)
{
    const double time = o->answer->facts[group].overlap_time;
    const double all_runs = (double) o->answer->problems[group].runs;
    if (time == 0)
        return;
    cell->detail = arena_format(o->arena, "%s per run", phrase_seconds(time / all_runs).text);
    cell->finding.words = arena_format(o->arena, LABEL_SPLIT_BRAIN " %s",
                                       phrase_seconds(time / (double) cell->runs).text);
}

/* Late writes without a mark must not read "none". */
static void describe_late_writes(const struct overview *o, uint32_t group,
                                 struct overview_cell *cell)
{
    const struct variant_facts *facts = &o->answer->facts[group];
    if (!cell->is_problem) {
        *cell = in_runs(o, group, facts->late_runs);
        cell->is_problem = false;
        return;
    }
    const struct phrase mean = phrase_rough(facts->late_writes / (double) facts->late_runs);
    cell->detail = cell->finding.words = arena_format(o->arena, "%s late write%s", mean.text,
                                                      strcmp(mean.text, "1") == 0 ? "" : "s");
}

static void describe_lost_writes(const struct overview *o, uint32_t group,
                                 struct overview_cell *cell)
{
    if (cell->is_problem || o->answer->facts[group].counts_lost_writes)
        return;
    *cell = (struct overview_cell){"n/a", .order = (double) NAN, .remarks = REMARK(NO_LOG)};
    if (answer_hides_lost_writes(o->answer, o->groups->count, group))
        cell->finding = (struct cell_finding){LABEL_LOST_WRITES " not measured", SEVERITY_DOUBT};
}

static void describe_false_failovers(const struct overview *o, uint32_t group,
                                     struct overview_cell *cell)
{
    const struct rate *rate = &o->answer->facts[group].rate;
    if (!o->answer->facts[group].shows_rate) {
        /* Beside a rate, "none" would claim more than these runs show. */
        for (uint32_t i = 0; i < o->row_count && !cell->is_problem; i++)
            if (o->answer->facts[i].shows_rate)
                *cell = (struct overview_cell){"-", .order = (double) NAN};
        return;
    }
    cell->value = arena_format(o->arena, "%s",
                               rate_cell(rate, o->answer->checks.objectives[0].rate_limit).text);
    cell->order = rate->per_day.value;
    cell->remarks = 0;
}

static const struct {
    enum failure_mark mark;
    enum severity severity;
    /* Adds details to the cell, or replaces it; or NULL. */
    void (*describe)(const struct overview *o, uint32_t group, struct overview_cell *cell);
} failure_columns[] = {
    {FAILURE_STORMS, SEVERITY_STORM, describe_storms},
    {FAILURE_SPLIT_BRAIN, SEVERITY_SPLIT_BRAIN, describe_split_brain},
    {FAILURE_LATE_WRITES, SEVERITY_SPLIT_BRAIN, describe_late_writes},
    {FAILURE_DOUBLE_GRANTS, SEVERITY_SPLIT_BRAIN, NULL},
    {FAILURE_STALE_WRITES, SEVERITY_SPLIT_BRAIN, NULL},
    {FAILURE_VIOLATION, SEVERITY_UNSAFE, NULL},
    {FAILURE_LOST_WRITES, SEVERITY_UNSAFE, describe_lost_writes},
    {FAILURE_STAYS_DOWN, SEVERITY_STAYS_DOWN, NULL},
    {FAILURE_UNSTABLE, SEVERITY_STAYS_DOWN, NULL},
    {FAILURE_FALSE_FAILOVERS, SEVERITY_STORM, describe_false_failovers},
    {FAILURE_FLAPPING, SEVERITY_STORM, NULL},
};
#define FAILURE_COLUMNS (sizeof failure_columns / sizeof *failure_columns)
static_assert(FAILURE_COLUMNS + 2 == FAILURE_MARK_COUNT,
              "each failure has a column; the two of goals have those of the goals");

/* The cell can already have better words than its heading. */
static void add_finding(const struct overview *o, uint32_t group, const char *heading,
                        enum severity severity, struct overview_cell *cell)
{
    const char *words = cell->finding.words != NULL ? cell->finding.words : heading;
    const struct phrase runs = overview_some_runs(o, cell->runs, o->groups->groups[group].runs);
    cell->finding
        = (struct cell_finding){arena_format(o->arena, "%s%s", words, runs.text), severity};
}

/* Adds a column of the cells if one has a problem, or if the column `stays`. */
static void add_column(struct overview *o, struct overview_column column, enum severity severity,
                       bool stays)
{
    bool occurs = false;
    for (uint32_t i = 0; i < o->row_count; i++) {
        occurs |= column.cells[i].is_problem;
        if (column.cells[i].is_problem)
            add_finding(o, i, column.heading, severity, &column.cells[i]);
    }
    if (!occurs && !stays)
        return;
    const enum column_need need = occurs || column.is_of_estimate ? column.need : NEED_ALL_CLEAR;
    memcpy(overview_add(o, column.heading, need), column.cells,
           o->row_count * sizeof *column.cells);
}

struct overview_column overview_false_failovers(const struct overview *o)
{
    const struct answer *a = o->answer;
    struct overview_column column
        = {a->has_rates ? "False failovers (estimated)" : "Runs with a false failover",
           NEED_ALWAYS,
           arena_array(o->arena, o->row_count, sizeof *column.cells),
           .has_signs = true,
           .is_of_estimate = a->has_rates,
           .decides = true};
    bool occurs = a->has_rates;
    for (uint32_t i = 0; i < o->row_count; i++) {
        column.cells[i] = in_runs(o, i, marks_runs(a, i, FAILURE_FALSE_FAILOVERS));
        describe_false_failovers(o, i, &column.cells[i]);
        column.cells[i].has_star = a->outcome.standings[i].has_star;
        occurs |= column.cells[i].is_problem;
    }
    return occurs ? column : (struct overview_column){0};
}

/* Whether the column is worth showing although no variant has the problem. */
static bool is_usual(const struct answer *a, enum failure_mark mark)
{
    if (mark == FAILURE_STORMS)
        return a->study.kind != STUDY_OF_ELECTION;
    return mark == FAILURE_SPLIT_BRAIN || (mark == FAILURE_FALSE_FAILOVERS && a->has_rates);
}

void overview_add_problems(struct overview *o, bool has_usual)
{
    const struct answer *a = o->answer;
    struct overview_cell *cells = arena_array(o->arena, o->row_count, sizeof *cells);
    for (size_t k = 0; k < FAILURE_COLUMNS; k++) {
        const enum failure_mark mark = failure_columns[k].mark;
        for (uint32_t i = 0; i < o->row_count; i++) {
            cells[i] = in_runs(o, i, marks_runs(a, i, mark));
            if (failure_columns[k].describe != NULL)
                failure_columns[k].describe(o, i, &cells[i]);
        }
        /* A variant is not less safe than those that cannot show the same problem. */
        const bool is_one_sided = mark == FAILURE_LOST_WRITES && a->measures_losses_unequally;
        const struct overview_column column
            = {mark_words[mark].heading, NEED_ALWAYS, .cells = cells,
               .is_of_estimate = mark == FAILURE_FALSE_FAILOVERS && a->has_rates};
        add_column(o, column, is_one_sided ? SEVERITY_DOUBT : failure_columns[k].severity,
                   has_usual && is_usual(a, mark));
    }

    /* Faults without effect also have a line below the table. */
    for (uint32_t i = 0; i < o->row_count; i++)
        cells[i] = in_runs(o, i, answer_runs_without_effect(a, o->groups, i));
    add_column(o, (struct overview_column){"fault had no effect", NEED_CONTEXT, .cells = cells},
               SEVERITY_DOUBT, false);
    for (uint32_t i = 0; i < o->row_count; i++)
        cells[i] = in_runs(o, i, a->facts[i].ended_early);
    add_column(o, (struct overview_column){"ended early", NEED_ALWAYS, .cells = cells},
               SEVERITY_DOUBT, false);
}
