#include "analysis/explain/advice/print.h"

#include <inttypes.h>
#include <limits.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/palette.h"
#include "analysis/base/text.h"
#include "analysis/explain/advice/rows.h"
#include "analysis/explain/advice/thresholds.h"
#include "sim/assert.h"

#define PROBLEM_COLUMNS_MAX 3u
#define ROW_LABEL_MAX 30

void advice_add_line(struct advice_lines *lines, const char *label, const char *text)
{
    if (*text != '\0' && lines->count < ADVICE_LINES_MAX)
        lines->all[lines->count++] = (struct advice_line){label, text};
    if (lines->grid.cell_count == 0)
        lines->before_grid = lines->count;
}

/* ---- The verdict ----------------------------------------------------------------------------- */

static uint64_t runs_of(const struct row *row, unsigned column)
{
    uint64_t runs = 0;
    for (unsigned fresh = 0; fresh < 2; fresh++)
        runs += row->cells[column][fresh] != NULL ? row->cells[column][fresh]->problems.runs : 0;
    return runs;
}

static const char *what_was_tested(struct advice_table *t)
{
    unsigned failures = 0;
    for (unsigned column = COLUMN_CRASH; column < t->column_count; column++)
        failures += t->columns[column].role == ROLE_STANDARD && runs_of(t->present, column) > 0;
    return builder_format(&t->arena, "%s and %s",
                          phrase_counted(runs_of(t->present, COLUMN_WRITTEN), "run").text,
                          phrase_counted(failures, "standard failure").text);
}

/* Whether `other` is the same problem in the same column, and shows it better. */
static bool stands_for(const struct advice_table *t, const struct finding *other,
                       const struct finding *f)
{
    const struct symptom *s = symptom_of(t, f);
    const bool has_twins = s->goal == NULL && s->problem != PROBLEM_COUNT;
    const bool is_twin = other->column == f->column && symptom_of(t, other)->problem == s->problem;
    if (!has_twins || !is_twin || other->standing != STANDING_ASKED)
        return false;
    const uint64_t own = rule_count(t, t->present, f->column, f->symptom).failing;
    const uint64_t others = rule_count(t, t->present, f->column, other->symptom).failing;
    return others > own || (others == own && other < f);
}

/* The findings that were asked about, but only one for each problem in a column. */
static uint64_t distinct_findings(const struct advice_table *t)
{
    uint64_t distinct = rule_findings(t, STANDING_ASKED);
    for (unsigned i = 0; i < t->finding_count; i++)
        for (unsigned k = 0; k < t->finding_count; k++)
            distinct
                &= stands_for(t, &t->findings[k], &t->findings[i]) ? ~FINDING_BIT(i) : distinct;
    return distinct;
}

void advice_add_verdict(struct advice_lines *lines, struct advice_table *t)
{
    const uint64_t asked = distinct_findings(t);
    uint64_t goals = 0;
    for (unsigned i = 0; i < t->finding_count; i++)
        goals |= symptom_of(t, &t->findings[i])->goal != NULL ? asked & FINDING_BIT(i) : 0;
    advice_add_line(lines, "FAIL", findings_words(t, goals));
    advice_add_line(lines, "Problem", findings_words(t, asked & ~goals));
    if (t->verdict == ADVICE_KEEP)
        advice_add_line(lines, "Keep",
                        builder_format(&t->arena, "the settings: %s give no reason to change them",
                                       what_was_tested(t)));
}

/* ---- The fix --------------------------------------------------------------------------------- */

/* The first goal that the row's runs leave undecided; NULL if there is none. */
static const char *open_goal(struct advice_table *t, const struct row *row)
{
    const struct user_goals *goals = &t->bench.symptoms.goals;
    for (unsigned i = 0; i < goals->count; i++) {
        unsigned column;
        const struct goal_result r = rule_goal_result(t, row, i, &column);
        if (r.state == GOAL_OPEN)
            return builder_format(&t->arena, "%s is undecided after %s", goals->all[i].text,
                                  phrase_counted(r.runs, "run").text);
        if (r.undecided > 0 && r.failed == 0)
            return builder_format(&t->arena, "%s is undecided in %" PRIu64 " of %" PRIu64 " runs",
                                  goals->all[i].text, r.undecided, r.runs);
    }
    return NULL;
}

static const char *reason_of_doubt(struct advice_table *t)
{
    const char *open = open_goal(t, t->present);
    if (t->fidelity > FIDELITY_OTHER_COUNTS)
        return fidelity_words(t);
    for (const struct finding *f = t->findings; f < t->findings + t->finding_count; f++)
        if (f->standing == STANDING_RARE)
            return builder_format(&t->arena, "%s: only %s runs fail, too few to test a fix",
                                  finding_words(t, f->column, f->symptom),
                                  count_words(t, t->present, f->column, f->symptom).text);
    return open != NULL ? open : "the runs need more events than the budget has";
}

static const char *lack_of_fix(struct advice_table *t)
{
    const uint64_t unmet = rule_unmet(t);
    if (t->fidelity == FIDELITY_MISCONFIGURED)
        return fidelity_words(t);
    bool is_outlasted = false;
    for (const struct row *row = t->present; row != NULL; row = row->next)
        is_outlasted |= row->controls[CONTROL_TIMEOUTS] != NULL;
    return builder_format(
        &t->arena, "none of %s tried fixes %s without a new problem%s",
        phrase_counted(table_rows_tried(t), "change").text,
        unmet == rule_findings(t, STANDING_ASKED) ? "this" : findings_words(t, unmet),
        is_outlasted ? "; a timeout that only outlasts the faults is no fix" : "");
}

void advice_add_fix(struct advice_lines *lines, struct advice_table *t)
{
    const char *options = changes_options(t, &t->choice->changes);
    switch (t->verdict) {
    case ADVICE_KEEP:
        return;
    case ADVICE_CHANGE:
        advice_add_line(lines, "Fix", options);
        return;
    case ADVICE_TRADE:
        advice_add_line(lines, "Trade", options);
        return;
    case ADVICE_NO_FIX:
        advice_add_line(lines, "No fix", lack_of_fix(t));
        advice_add_line(lines, "Helps", options);
        return;
    case ADVICE_CANNOT_TELL:
        advice_add_line(lines, "Unsure", reason_of_doubt(t));
        advice_add_line(lines, "Helps", options);
        return;
    case ADVICE_VERDICT_COUNT:
        break;
    }
    sim_unreachable();
}

/* ---- The table ------------------------------------------------------------------------------- */

struct problem_columns {
    struct finding all[PROBLEM_COLUMNS_MAX + 1];
    unsigned count;
};

/* The problems that were asked about, and how the first one does with longer faults. */
static struct problem_columns problem_columns_of(const struct advice_table *t)
{
    const uint64_t asked = distinct_findings(t);
    struct problem_columns shown = {.count = 0};
    for (const struct finding *f = t->findings; f < t->findings + t->finding_count; f++) {
        bool is_shown = (asked & FINDING_BIT(f - t->findings)) != 0 && f->column != COLUMN_CHECK;
        for (unsigned i = 0; i < shown.count; i++)
            is_shown &= shown.all[i].symptom != f->symptom;
        if (!is_shown || shown.count >= PROBLEM_COLUMNS_MAX)
            continue;
        shown.all[shown.count++] = *f;
        const bool has_margin = t->choice != t->present && has_any_fault(t->bench.scenario);
        if (shown.count == 1 && f->column == COLUMN_WRITTEN && has_margin)
            shown.all[shown.count++] = (struct finding){COLUMN_LONGER, .symptom = f->symptom};
    }
    return shown;
}

static const char *heading_of(struct advice_table *t, const struct finding *f, unsigned line)
{
    if (line == 1)
        return f->column == COLUMN_LONGER ? builder_format(&t->arena, "faults ×%g", MARGIN_FACTOR)
                                          : t->columns[f->column].name;
    return f->column == COLUMN_LONGER ? "" : symptom_words(t, f->column, f->symptom);
}

/* The line of the fix has all settings. The other rows differ from it only in the timeout. */
static const char *label_of(struct advice_table *t, const struct row *row)
{
    if (row == t->present)
        return "now";
    struct move move = *row->moves[row->move_count - 1];
    for (unsigned i = 0; i < row->move_count; i++)
        if (row != t->choice && row->moves[i]->ladder == t->bench.ladders.all)
            move = *row->moves[i];
    if (move.ladder != NULL)
        move.remedy.changes.count = 1;
    const char *name = move_name(t, &move);
    const bool is_long = row->move_count > 1 || text_width(name) > ROW_LABEL_MAX;
    if (row == t->choice)
        return is_long ? (row->changes.count > 1 ? "with the changes" : "with the change") : name;
    return row->move_count > 1 ? builder_format(&t->arena, "the same, but %s", name) : name;
}

void advice_add_grid(struct advice_lines *lines, struct advice_table *t, struct row *const *rows,
                     unsigned row_count, const struct figure_column *figures, unsigned figure_count)
{
    const struct problem_columns problems = problem_columns_of(t);
    const unsigned width = 1 + problems.count + figure_count;
    struct grid *g = &lines->grid;
    sim_assert(width <= GRID_COLUMNS_MAX);
    sim_assert(row_count <= SHOWN_ROWS_MAX);
    *g = (struct grid){.arena = &t->arena,
                       .alignment
                       = builder_format(&t->arena, "%.*s", (int) width, "llllllllllllllll"),
                       .heading_count = 2};
    for (unsigned line = 0; line < 2 && !t->arena.failed; line++) {
        grid_add(g, "%s", line == 1 && problems.count > 0 ? "  runs with it" : "");
        for (unsigned i = 0; i < problems.count; i++)
            grid_add(g, "%s", heading_of(t, &problems.all[i], line));
        for (unsigned i = 0; i < figure_count; i++)
            grid_add(g, "%s", figures[i].heading[line]);
    }
    for (unsigned k = 0; k < row_count && !t->arena.failed; k++) {
        const bool is_marked
            = rows[k] == t->choice && (t->choice != t->present || t->verdict == ADVICE_KEEP);
        grid_add(g, "%s %s", is_marked ? ">" : " ", label_of(t, rows[k]));
        for (const struct finding *f = problems.all; f < problems.all + problems.count; f++)
            grid_add(g, "%s", count_words(t, rows[k], f->column, f->symptom).text);
        for (unsigned i = 0; i < figure_count; i++)
            grid_add(g, "%s", figures[i].cells[k].text);
    }
}

/* ---- Caveats --------------------------------------------------------------------------------- */

static const char *trade_words(struct advice_table *t)
{
    const struct metric_info *lost = &metric_infos[metric_find("lost_time", strlen("lost_time"))];
    const double is = cell_mean(row_cell(t->choice, COLUMN_WRITTEN), lost);
    const double was = cell_mean(row_cell(t->present, COLUMN_WRITTEN), lost);
    return builder_format(&t->arena, "a run loses %s instead of %s (`lost_time`)",
                          phrase_estimate(is, ROUND_NEAREST).text,
                          phrase_estimate(was, ROUND_NEAREST).text);
}

/* The summary of `run` is stricter than the advice, so it can mark what is no finding. */
static const char *marks_words(struct advice_table *t)
{
    const struct cell *cell = row_cell(t->choice, COLUMN_WRITTEN);
    for (unsigned topic = 0; topic < TOPIC_COUNT; topic++)
        if ((double) cell->marks[topic] > NOISE_SHARE * (double) cell->problems.runs)
            return builder_format(&t->arena, "`run` marks %s in %" PRIu64 " of %" PRIu64 " runs",
                                  table_worded(t, problem_labels[topic]), cell->marks[topic],
                                  cell->problems.runs);
    return "";
}

/* A move can be there for a problem that the verdict does not name. */
static const char *other_gains(struct advice_table *t)
{
    uint64_t fixed = 0, warnings = 0;
    for (unsigned i = 0; i < t->finding_count; i++) {
        fixed |= t->findings[i].fix == t->choice ? FINDING_BIT(i) : 0;
        warnings |= t->findings[i].column == COLUMN_CHECK ? FINDING_BIT(i) : 0;
    }
    fixed &= rule_findings(t, STANDING_OTHER);
    if (fixed == 0 || t->choice->move_count < 2)
        return "";
    const uint64_t problems = fixed & ~warnings;
    if (problems == 0)
        return builder_format(&t->arena, "it resolves the warning: %s", findings_words(t, fixed));
    return builder_format(&t->arena, "it helps against: %s", findings_words(t, problems));
}

static const char *untried_words(struct advice_table *t)
{
    const struct bench *bench = &t->bench;
    const char *list = "";
    for (unsigned part = 0; part < PART_COUNT; part++) {
        const char *words = budget_part_words[part];
        if (part == PART_SCENARIO && bench->duration < bench->scenario->duration)
            words = builder_format(&t->arena, "the scenario after %s",
                                   phrase_time(bench->duration).text);
        if (budget_left_out(bench->budget, part))
            list = builder_format(&t->arena, "%s%s%s", list, *list != '\0' ? ", " : "", words);
    }
    return list;
}

static bool leaves_long_outages(const struct advice_table *t)
{
    const uint64_t unmet = rule_unmet(t);
    bool leaves = false;
    for (unsigned i = 0; i < t->finding_count; i++) {
        if ((unmet & FINDING_BIT(i)) == 0)
            continue;
        if (symptom_of(t, &t->findings[i])->rank <= RANK_DOWN)
            return false; /* a shorter timeout is no answer to that */
        leaves |= t->findings[i].symptom == SYMPTOM_LONG_OUTAGE;
    }
    return leaves && t->bench.ladders.count > 0 && !t->bench.ladders.is_limited;
}

void advice_add_caveats(struct advice_lines *lines, struct advice_table *t)
{
    const bool has_change = t->choice != t->present;
    const char *remains = row_remains(t, t->choice), *open = open_goal(t, t->choice);
    if (t->verdict == ADVICE_TRADE && rule_loses_time(t, t->choice))
        advice_add_line(lines, "Cost", trade_words(t));
    advice_add_line(lines, "Cost", row_cost(t, t->choice, t->present));
    if (has_change && *remains == '\0' && !rule_judge(t, t->choice).has_new)
        remains = marks_words(t);
    if (has_change)
        advice_add_line(lines, "Remains", remains);
    else if (t->verdict == ADVICE_KEEP)
        advice_add_line(lines, "Also", marks_words(t));
    else
        advice_add_line(lines, "Also", findings_words(t, rule_findings(t, STANDING_OTHER)));
    advice_add_line(lines, "Also", other_gains(t));
    if (open != NULL && (has_change || t->verdict != ADVICE_CANNOT_TELL))
        advice_add_line(lines, "Also", open);
    if (t->fidelity == FIDELITY_OTHER_COUNTS)
        advice_add_line(lines, "Also", fidelity_words(t));
    advice_add_line(lines, "Untried", untried_words(t));
    if (t->verdict == ADVICE_NO_FIX && leaves_long_outages(t) && !t->reach.is_shorter)
        advice_add_line(lines, "Untried",
                        "shorter timeouts; `tune --prefer downtime.total` tries them");
}

/* ---- Output ---------------------------------------------------------------------------------- */

static void print_lines(FILE *out, const struct advice_lines *lines, unsigned first, unsigned end)
{
    for (const struct advice_line *line = lines->all + first; line < lines->all + end; line++) {
        const bool repeats = line > lines->all + first && strcmp(line[-1].label, line->label) == 0;
        /* People copy options, and text_out() would break their line. */
        const bool is_options = strncmp(line->text, "--set ", strlen("--set ")) == 0;
        FILE *to = is_options && out == text_out() ? stdout : out;
        if (strcmp(line->label, "FAIL") == 0)
            palette_put_verdict(to, palette_for(to), line->label, LABEL_WIDTH);
        else
            fprintf(to, "%-*s", LABEL_WIDTH, repeats ? "" : line->label);
        fprintf(to, "%s\n", line->text);
    }
}

void advice_print_lines(FILE *out, const struct advice_lines *lines)
{
    print_lines(out, lines, 0, lines->before_grid);
    if (lines->grid.cell_count > 0) {
        fputc('\n', out);
        grid_write_text(out, &lines->grid, text_columns());
        fputs(lines->before_grid < lines->count ? "\n" : "", out);
    }
    print_lines(out, lines, lines->before_grid, lines->count);
}

const char *advice_sentences(struct advice_table *t, const struct advice_lines *lines,
                             unsigned first, unsigned end, const char *between)
{
    struct builder b;
    FILE *out = builder_open(&b, &t->arena);
    for (unsigned i = first; i < end; i++) {
        const char *label = lines->all[i].label;
        fprintf(out, "%s%s%s %s.", i > first ? between : "", label,
                strcmp(label, "Keep") == 0 ? "" : ":", lines->all[i].text);
    }
    return builder_close(&b);
}
