#include "analysis/operate/tune/marks.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/judge.h"
#include "analysis/explain/changes/print.h"
#include "analysis/operate/tune/candidate.h"
#include "analysis/runner/run_one.h"

#define RUNS_MAX 5u
#define EVENTS_ENOUGH 200000u     /* no further run begins after these */
#define TABLE_RUN_EVENTS 1000000u /* a longer run gets no table */

static bool find_marks(const struct tune *t, const struct scenario *s, struct problem_table *marks,
                       struct failure *failure)
{
    struct problems problems = {0};
    struct problem_sums sums = {0};
    for (uint64_t events = 0; problems.runs < RUNS_MAX && events < EVENTS_ENOUGH;) {
        struct run_record record;
        if (!run_once(s, s->seed + problems.runs, FIX_BUDGET_QUICK, NULL, &record, failure))
            return false;
        const struct problems more = problems_of(&record, 0);
        const struct problem_sums more_sums = problem_sums_of(&record, &more);
        problems_add(&problems, &more);
        problem_sums_add(&sums, &more_sums);
        events += record.result.events;
        run_record_free(&record);
    }
    *marks = problem_table_of(t->request.arena, &s->wording, &problems, &sums);
    return true;
}

/* The finding then says how to restart the members, which is cheaper than any row of the table. */
static bool restarts_overlap(const struct tune *t)
{
    const struct fix_search *written = &t->request.findings->written;
    return t->finding != NULL && t->finding->search == written && written->overlap.at > 0;
}

static bool lacks_fix_for_runs(const struct tune *t)
{
    const bool is_of_runs
        = t->finding != NULL && t->finding->search == &t->request.findings->written;
    return is_of_runs && t->verdict == FIX_NO_FIX && t->finding->goal.kind == GOAL_NONE
           && !restarts_overlap(t);
}

/* A worse problem of one fault can hide the storm that another causes. */
static bool find_storm(struct tune *t, const struct scenario *s, struct failure *failure)
{
    struct problem_table marks;
    if (!find_marks(t, s, &marks, failure))
        return false;
    for (unsigned i = 0; i < marks.problem_count; i++)
        if (marks.rows[i].topic == TOPIC_STORMS)
            t->storm = marks.rows[i];
    return true;
}

bool tune_find_marks(struct tune *t, struct failure *failure)
{
    const struct findings *f = t->request.findings;
    const struct scenario *s = f->real != NULL ? f->real : t->request.scenario;
    if (t->best == NULL || tune_is_other_incident(t))
        return true;
    if (t->verdict == FIX_KEEP || t->rule == TUNE_RULE_OBJECTIVE_IS_OPEN) {
        if (!find_marks(t, s, &t->marks, failure))
            return false;
    } else if (s->fault_count > 1 && !t->is_over_budget) {
        s = t->best != t->now ? t->best->fix->scenario : s;
        if (!find_storm(t, s, failure))
            return false;
    }
    const bool needs_fix = t->marks.problem_count > 0 || t->storm.runs > 0 || lacks_fix_for_runs(t);
    return !needs_fix || t->request.limit_count > 0
           || change_table_of_scenario(&t->table, s, TABLE_RUN_EVENTS, failure);
}

bool tune_take_fix_of_why(struct tune *t, struct failure *failure)
{
    const struct tune_request *r = &t->request;
    const bool is_plain = !r->shows_trade_off && !tune_has_options(r) && r->findings->real == NULL;
    if (!is_plain || r->scenario->fault_count == 0 || tune_rule_of(t) != TUNE_RULE_NO_OBJECTION)
        return true;
    if (!change_table_of_scenario(&t->of_why, r->scenario, TABLE_RUN_EVENTS, failure))
        return false;
    const struct change_row *row = t->of_why.rows[0];
    struct tune_candidate *c = NULL;
    if (t->of_why.row_count == 0 || row->verdict != CHANGE_FIX || row->kind == CHANGE_COSTLY)
        return true;
    if (!tune_adopt_row(t, row, &c, failure)
        || (c != NULL && !tune_check(t, c, DEPTH_FULL, failure)))
        return false;
    if (c != NULL && c->unmet == 0) {
        t->best = c;
        t->other = NULL;
        t->taken = row;
        t->reason = REASON_OPTIONS;
    }
    return true;
}

const struct change_row *tune_row_for_finding(const struct tune *t)
{
    if (!lacks_fix_for_runs(t) || t->finding->problem == PROBLEM_COUNT)
        return NULL;
    for (unsigned i = 0; i < t->table.row_count; i++)
        if (change_halves(&t->table, t->table.rows[i], t->finding->problem))
            return t->table.rows[i];
    return NULL;
}

static bool table_agrees(const struct tune *t)
{
    const bool is_empty = t->table.outcome == CHANGES_JUDGED && t->table.row_count == 0;
    return lacks_fix_for_runs(t) && is_empty && t->table.tried > 1;
}

const char *tune_lack_of_fix(const struct tune *t)
{
    if (restarts_overlap(t))
        return "Correct the restarts before you change a setting";
    if (table_agrees(t))
        return builder_format(t->request.arena, "None of %u changes helps", t->table.tried);
    return tune_row_for_finding(t) != NULL ? "A change helps in the scenario as written"
                                           : "No fix was found for that";
}

void tune_write_lack_of_fix(const struct tune *t, FILE *out)
{
    const struct change_row *row = tune_row_for_finding(t);
    if (table_agrees(t))
        change_table_write_best(out, &t->table);
    else
        fprintf(out, "%s.", tune_lack_of_fix(t));
    if (row == NULL && t->storm.runs == 0 && t->table.row_count > 0) {
        fputs(" A change helps with another problem.", out);
        row = t->table.rows[0];
    }
    if (row != NULL) {
        fputc(' ', out);
        change_write_row(out, &t->table, row);
    }
}

static void write_best_change(const struct tune *t, FILE *out)
{
    const bool is_in_decision
        = t->table.row_count > 0 ? tune_row_for_finding(t) == t->table.rows[0] : table_agrees(t);
    if (!is_in_decision && t->table.outcome != CHANGES_NOT_TRIED) {
        change_table_write_best(out, &t->table);
        fputc(' ', out);
    }
    fputs("`conclave why` looks for the cause.", out);
}

static void write_row(FILE *out, const char *opening, const struct problem_row *row)
{
    fprintf(out, "%s a problem with %s: ", opening, row->label);
    for (const char *line = row->text; *line != '\0';) {
        const int length = (int) strcspn(line, "\n");
        fprintf(out, "%s%.*s", line == row->text ? "" : "; ", length, line);
        line += length + (line[length] != '\0');
    }
    fputs(". ", out);
}

const char *tune_with_marks(const struct tune *t, const char *decision)
{
    if (t->marks.problem_count == 0 || decision[0] == '\0')
        return decision;
    struct builder b;
    FILE *out = builder_open(&b, t->request.arena);
    for (unsigned i = 0; i < t->marks.problem_count; i++)
        write_row(out, "The scenario has", &t->marks.rows[i]);
    write_best_change(t, out);
    fprintf(out, " Apart from that, %c%s", tolower((unsigned char) decision[0]), decision + 1);
    return builder_close(&b);
}

void tune_write_storm(const struct tune *t, FILE *out, const char *before, const char *after)
{
    if (t->storm.runs == 0)
        return;
    fputs(before, out);
    write_row(out,
              t->best != t->now ? "With the recommended settings, the scenario still has"
                                : "The scenario also has",
              &t->storm);
    write_best_change(t, out);
    fputs(after, out);
}
