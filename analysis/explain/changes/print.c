#include "analysis/explain/changes/print.h"

#include <inttypes.h>
#include <math.h>

#include "analysis/base/builder.h"
#include "analysis/base/grid.h"
#include "analysis/base/phrase.h"
#include "analysis/base/shell.h"
#include "analysis/base/text.h"
#include "analysis/explain/changes/guards.h"
#include "analysis/explain/changes/judge.h"
#include "analysis/runner/repeat.h"
#include "scenarios/language/text/wording.h"
#include "sim/cluster/times.h"

#define WIDTH 100
#define VERDICT_WIDTH 11

/* ---- Columns --------------------------------------------------------------------------------- */

/* The columns of a table of changes: the figures on which the verdicts of its rows rest. */

struct column {
    enum change_figure figure;
    enum change_probe_kind probe; /* PROBE_COUNT: the scenario's own faults */
    const char *heading[2];       /* the first line may be empty */
};

struct columns {
    struct column list[FIGURE_COUNT + 3];
    unsigned count;
};

static const struct column probe_columns[] = {
    {FIGURE_FAILOVER, PROBE_CRASH, {"failover", "after a crash"}},
    {FIGURE_SPLIT_BRAIN, PROBE_ISOLATION, {LABEL_SPLIT_BRAIN, "if isolated"}},
    {FIGURE_LOST_WRITES, PROBE_ISOLATION, {LABEL_LOST_WRITES, "if isolated"}},
};

static bool column_is_worse(const struct change_table *t, const struct column *c,
                            const struct change_row *row)
{
    if (c->probe == PROBE_COUNT)
        return (row->worse >> c->figure & 1) != 0;
    if (c->probe == PROBE_CRASH)
        return change_slows_failover(t, row);
    return change_fails_isolation(
        t, row, c->figure == FIGURE_SPLIT_BRAIN ? TOPIC_SPLIT_BRAIN : TOPIC_LOST_WRITES);
}

static struct columns columns_of(const struct change_table *t)
{
    struct columns all = {.count = 0};
    uint32_t shown
        = 1u << FIGURE_DOWNTIME | 1u << FIGURE_LEADER_CHANGES | 1u << t->problems[0].figure;
    for (unsigned i = 0; i < t->row_count; i++) {
        const struct change_row *row = t->rows[i];
        shown |= row->worse | change_leaves(t, row);
        if (row->helped != 0)
            shown |= 1u << t->problems[__builtin_ctz(row->helped)].figure;
        shown |= (uint32_t) change_leaves_write_outage(t, row) << FIGURE_WRITE_OUTAGE;
    }
    for (unsigned i = 0; i < t->problem_count; i++)
        if (t->problems[i].topic != TOPIC_LEADER_CHANGES)
            shown |= 1u << t->problems[i].figure;
    for (unsigned figure = 0; figure < FIGURE_COUNT; figure++) {
        const char *const *heading = change_metrics[figure].heading;
        if ((shown >> figure & 1) != 0)
            all.list[all.count++] = (struct column){figure, PROBE_COUNT, {heading[0], heading[1]}};
    }
    for (size_t k = 0; k < sizeof probe_columns / sizeof *probe_columns; k++) {
        bool matters = probe_columns[k].probe == PROBE_CRASH;
        for (unsigned i = 0; i < t->row_count; i++)
            matters |= column_is_worse(t, &probe_columns[k], t->rows[i]);
        if (matters)
            all.list[all.count++] = probe_columns[k];
    }
    return all;
}

/* The heading in one line, in the system's own words. */
static struct phrase column_label(const struct change_table *t, const struct column *c)
{
    char text[WORDING_TEXT_MAX];
    const struct phrase label
        = phrase_format("%s%s%s", c->heading[0], *c->heading[0] != '\0' ? " " : "", c->heading[1]);
    return phrase_format("%s", wording_text(text, &t->scenario->wording, label.text));
}

static const struct change_sample *sample_of(const struct column *c, const struct change_row *row)
{
    return c->probe == PROBE_COUNT ? &row->sample : &row->probes[c->probe].sample;
}

/* A mean of the runs; NAN if there is none, and see change_probes_failover(). */
static double column_value(const struct column *c, const struct change_row *row)
{
    if (c->probe == PROBE_CRASH)
        return change_probes_failover(row->probes);
    return change_sample_mean(sample_of(c, row), c->figure);
}

static struct phrase column_text(const struct column *c, const struct change_row *row)
{
    const double value = column_value(c, row);
    const enum metric_unit unit = change_metrics[c->figure].unit;
    if (!isfinite(value))
        return phrase_format(isnan(value) ? "-" : "unfinished");
    if (unit == UNIT_COUNT)
        return phrase_format(value < 100 ? "%.3g" : "%.0f", value);
    const struct change_sample *sample = sample_of(c, row);
    /* The metric includes handovers, which the summary of `run` does not call split brain. */
    const bool is_handover
        = c->figure == FIGURE_SPLIT_BRAIN && sample->marks[TOPIC_SPLIT_BRAIN] == 0;
    if (is_handover || (unit == UNIT_SECONDS && value == 0))
        return phrase_format("none");
    return phrase_format("%s%s", (sample->lower_bounds >> c->figure & 1) != 0 ? "≥ " : "",
                         phrase_metric(unit, value).text);
}

/* ---- Sentences ------------------------------------------------------------------------------- */

static const char *const verdicts[] = {[CHANGE_USELESS] = "",
                                       [CHANGE_NEAREST] = "Nearest",
                                       [CHANGE_HELPS] = "Helps",
                                       [CHANGE_TRADE_OFF] = "Trade-off",
                                       [CHANGE_FIX] = "Fix"};

/* Also an option of `run`, after two hyphens. */
static struct phrase seeds_of(const struct change_table *t)
{
    const unsigned runs = t->written.sample.runs;
    return runs == 1 ? phrase_format("seed %" PRIu64, t->seed)
                     : phrase_format("seeds %" PRIu64 "..%" PRIu64, t->seed, t->seed + runs - 1);
}

void change_write_settings(FILE *out, const struct change_row *row)
{
    const struct fix_changes *set = &row->remedy.changes;
    for (unsigned i = 0; i < set->count; i++)
        fprintf(out, "%s%s=%s", i > 0 ? " with " : "", set->list[i].key, set->list[i].value);
}

static void write_comparison(FILE *out, const struct change_table *t, const struct column *c,
                             const struct change_row *row)
{
    fprintf(out, "%s: %s instead of %s", column_label(t, c).text, column_text(c, row).text,
            column_text(c, &t->written).text);
}

/* Writes `before` and the row's drawbacks; or nothing. */
static void write_cost(FILE *out, const char *before, const struct change_table *t,
                       const struct change_row *row)
{
    const struct columns all = columns_of(t);
    for (const struct column *c = all.list; c < all.list + all.count; c++)
        if (column_is_worse(t, c, row)) {
            fputs(before, out);
            if (c->probe == PROBE_ISOLATION && column_value(c, row) <= column_value(c, &t->written))
                fprintf(out, "%s remains (%s)", column_label(t, c).text, column_text(c, row).text);
            else
                write_comparison(out, t, c, row);
            before = "; ";
        }
    if (row->remedy.cost != NULL)
        fprintf(out, "%s%s", before, row->remedy.cost);
}

/* False: there is nothing to write. */
static bool write_remaining(FILE *out, const char *before, const struct change_table *t,
                            const struct change_row *row)
{
    const struct columns all = columns_of(t);
    const uint32_t figures = change_leaves(t, row);
    for (const struct column *c = all.list; c->probe == PROBE_COUNT; c++)
        if ((figures >> c->figure & 1) != 0) {
            fprintf(out, "%s%s", before, column_label(t, c).text);
            before = ", ";
        }
    return figures != 0;
}

/* The first expectation that holds as written, and fails with the row; or NULL. */
static const char *broken_expectation(const struct change_table *t, const struct change_row *row)
{
    const uint64_t broken = row->sample.failed & ~t->written.sample.failed;
    return broken != 0 ? t->scenario->expectations[__builtin_ctzll(broken)].text : NULL;
}

void change_write_row(FILE *out, const struct change_table *t, const struct change_row *row)
{
    const struct columns all = columns_of(t);
    fprintf(out, "%s: ", verdicts[row->verdict]);
    change_write_settings(out, row);
    fputs(" (", out);
    for (const struct column *c = all.list; c->probe == PROBE_COUNT; c++) {
        const bool differs = row->sample.sums[c->figure] != t->written.sample.sums[c->figure];
        if ((differs || c->figure == t->problems[0].figure) && !column_is_worse(t, c, row)) {
            write_comparison(out, t, c, row);
            fputs("; ", out);
        }
    }
    fprintf(out, "%s)", seeds_of(t).text);
    write_cost(out, ". Cost: ", t, row);
    (void) write_remaining(out, ". Not fixed: ", t, row);
    if (broken_expectation(t, row) != NULL)
        fprintf(out, ". It fails the expectation `%s`", broken_expectation(t, row));
    fputc('.', out);
}

static void write_rare(FILE *out, const struct change_table *t)
{
    unsigned count = 0;
    bool has_timeout = false;
    fprintf(out, "No verdict: the problem occurs in %u of %s (%s), too few to test a change.",
            change_runs_with_problem(t), phrase_counted(t->written.sample.runs, "run").text,
            seeds_of(t).text);
    for (const struct change_row *row = t->candidates; row != NULL && count < CHANGE_ROWS_MAX;
         row = row->next) {
        const bool is_guess = change_row_rests_on_guess(t, row);
        if (!row->avoids_problem || is_guess || (has_timeout && row->kind == CHANGE_TIMEOUT))
            continue;
        has_timeout |= row->kind == CHANGE_TIMEOUT;
        if (count++ == 0)
            fprintf(out, " These untested changes avoid it with seed %" PRIu64, t->seed);
        fputs(count == 1 ? ": " : "; ", out);
        change_write_settings(out, row);
    }
    fputs(count > 0 ? "." : "", out);
}

static void write_withheld(FILE *out, const struct change_table *t)
{
    fputs("The settings or faults are only assumed, so Conclave recommends no value. With the "
          "assumed ones, this would help: ",
          out);
    if (t->withheld->raises_timeout)
        fputs("raise the timeouts, unless the real fault lasted longer", out);
    else
        change_write_direction(out, &t->withheld->remedy.changes.list[0]);
    fputc('.', out);
}

static void write_none(FILE *out, const struct change_table *t)
{
    if (t->tried == 0) {
        fputs("No verdict.", out);
    } else if (t->tried == 1) {
        fputs("The only change tried does not help (", out);
        for (const struct change_row *row = t->candidates; row != NULL; row = row->next)
            if (!row->sample.is_cut && row->helped == 0)
                change_write_settings(out, row);
        fprintf(out, ", %s).", seeds_of(t).text);
    } else {
        fprintf(out, "None of %u changes helps (%s).", t->tried, seeds_of(t).text);
    }
    if (t->tried_once > 0)
        fprintf(out, " Of these, %u ran only with seed %" PRIu64 ".", t->tried_once, t->seed);
    if (t->untried > 0)
        fprintf(out, " The runs of %s did not finish.",
                phrase_counted(t->untried, t->tried > 0 ? "other change" : "change").text);
}

void change_table_write_best(FILE *out, const struct change_table *t)
{
    switch (t->outcome) {
    case CHANGES_NOT_TRIED:
        return;
    case CHANGES_OTHER_INCIDENT:
        fputs("The runs lack what `observed` describes, so Conclave recommends no value.", out);
        return;
    case CHANGES_RARE:
        write_rare(out, t);
        return;
    case CHANGES_GUESSED:
        write_withheld(out, t);
        return;
    case CHANGES_JUDGED:
        if (t->row_count > 0)
            change_write_row(out, t, t->rows[0]);
        else
            write_none(out, t);
        return;
    }
    sim_unreachable();
}

bool change_print_best_of_run(FILE *out, const char *before, const struct run_record *record,
                              struct failure *failure)
{
    struct change_table table;
    const bool good = change_table_of_run(&table, record, NULL, failure);
    if (good && table.row_count > 0) {
        fputs(before, out);
        change_table_write_best(out, &table);
        fputc('\n', out);
    }
    change_table_close(&table);
    return good;
}

/* ---- The table ------------------------------------------------------------------------------- */

struct layout {
    struct columns columns;
    struct phrase title, headings[FIGURE_COUNT + 3][2];
    int widths[FIGURE_COUNT + 3];
    int figures, left; /* the width of all columns, and of what stands before them */
    bool has_two_lines;
};

static int wider(int width, const char *text)
{
    return text_width(text) > width ? text_width(text) : width;
}

static const char *setting_text(struct change_table *t, const struct change_row *row, unsigned i)
{
    const struct override *o = &row->remedy.changes.list[i];
    return builder_format(&t->arena, "%s=%s", o->key, o->value);
}

static struct layout layout_of(struct change_table *t, bool has_two_lines)
{
    struct layout l = {columns_of(t), .has_two_lines = has_two_lines};
    const struct phrase share
        = t->untried > 0 ? phrase_format("%u of ", t->tried) : (struct phrase){""};
    l.title = phrase_format("%s%s tried, %s", share.text,
                            phrase_counted(t->tried + t->untried, "change").text, seeds_of(t).text);
    for (unsigned k = 0; k < l.columns.count; k++) {
        const struct column *c = &l.columns.list[k];
        char text[WORDING_TEXT_MAX];
        l.headings[k][1] = column_label(t, c);
        for (unsigned line = 0; has_two_lines && line < 2; line++)
            l.headings[k][line]
                = phrase_format("%s", wording_text(text, &t->scenario->wording, c->heading[line]));
        int width = wider(text_width(l.headings[k][0].text), l.headings[k][1].text);
        for (unsigned i = 0; i < t->row_count; i++)
            width = wider(width, column_text(c, t->rows[i]).text);
        l.widths[k] = 2 + wider(width, column_text(c, &t->written).text);
        l.figures += l.widths[k];
    }
    l.left = wider(VERDICT_WIDTH + (int) sizeof "as written (mean)" - 1, l.title.text);
    for (unsigned i = 0; i < t->row_count; i++) {
        const int width = VERDICT_WIDTH + text_width(setting_text(t, t->rows[i], 0));
        if (width > l.left && (!has_two_lines || width + l.figures <= text_columns_up_to(WIDTH)))
            l.left = width;
    }
    return l;
}

/* A text that is too long gets a line of its own. */
static void put_left(FILE *out, const struct layout *l, const char *text)
{
    const int rest = l->left - text_width(text);
    fprintf(out, "%s%s%*s", text, rest < 0 ? "\n" : "", rest < 0 ? l->left : rest, "");
}

static void put_cell(FILE *out, const struct layout *l, unsigned column, const char *text)
{
    fprintf(out, "%*s%s%s", l->widths[column] - text_width(text), "", text,
            column + 1 == l->columns.count ? "\n" : "");
}

static void put_row(FILE *out, struct change_table *t, const struct layout *l,
                    const struct change_row *row)
{
    const char *written = row->sample.runs > 1 ? "as written (mean)" : "as written";
    put_left(out, l,
             builder_format(&t->arena, "%-*s%s", VERDICT_WIDTH, verdicts[row->verdict],
                            row == &t->written ? written : setting_text(t, row, 0)));
    for (unsigned k = 0; k < l->columns.count; k++)
        put_cell(out, l, k, column_text(&l->columns.list[k], row).text);
    for (unsigned i = 1; i < row->remedy.changes.count; i++)
        fprintf(out, "%*s  with %s\n", VERDICT_WIDTH, "", setting_text(t, row, i));
    char text[WORDING_TEXT_MAX];
    if (change_moves_leader(t, row))
        fprintf(out, "%*s  %s\n", VERDICT_WIDTH, "",
                wording_text(text, &t->scenario->wording,
                             "in part because the faults hit the leader less often"));
    if (row->remedy.cost != NULL)
        fprintf(out, "%*s  but %s\n", VERDICT_WIDTH, "", row->remedy.cost);
    if (row != &t->written && t->is_for_goals
        && times_timeout(row->scenario) < times_timeout(t->scenario))
        fprintf(out, "%*s  but the timeout is %s instead of %s, so it tolerates shorter stalls\n",
                VERDICT_WIDTH, "", phrase_time(times_timeout(row->scenario)).text,
                phrase_time(times_timeout(t->scenario)).text);
    const struct phrase before = phrase_format("%*s  not fixed: ", VERDICT_WIDTH, "");
    if (row != &t->written && write_remaining(out, before.text, t, row))
        fputc('\n', out);
}

static void put_command(FILE *out, const struct change_table *t, const char *path)
{
    const struct fix_changes *set = &t->rows[0]->remedy.changes;
    fputs("Repeat: ", out);
    repeat_write(out, &(struct repeat){t->scenario, .path = path});
    fprintf(out, " --%s", seeds_of(t).text);
    for (unsigned i = 0; i < set->count; i++) {
        fputs(" --set", out);
        shell_put_setting(out, set->list[i].key, set->list[i].value);
    }
    fputc('\n', out);
    const char *broken = !t->is_for_goals ? broken_expectation(t, t->rows[0]) : NULL;
    if (broken != NULL)
        fprintf(out,
                "That command fails the expectation `%s`, which holds as written. If it describes "
                "the problem, remove it.\n",
                broken);
}

void change_write_lack(FILE *out, const struct change_table *t)
{
    fprintf(out, "%s %s.",
            t->is_spent ? "The budget ended before new seeds confirmed any of"
                        : "No change that meets all goals was found among",
            phrase_counted(t->tried, "change").text);
}

void change_print_goals(FILE *out, const struct user_goals *goals, const struct goal_sample *now,
                        const struct goal_sample *const *changed, const char *const *headings,
                        unsigned count)
{
    struct grid g = {.arena = goals->arena, .alignment = "lrlrlrl", .heading_count = 1};
    for (unsigned line = 0; line <= goals->count; line++) {
        grid_add(&g, "%s", line == 0 ? "goal" : goals->all[line - 1].text);
        for (unsigned k = 0; k < 3; k++) {
            const struct goal_sample *s = k == 0 ? now : k <= count ? changed[k - 1] : NULL;
            const bool has_values = s != NULL && line > 0;
            const char *heading = k == 0 ? "now" : s != NULL ? headings[k - 1] : "";
            grid_add(&g, "%s", has_values ? goal_sample_value(s, goals, line - 1).text : "");
            grid_add(&g, "%s",
                     has_values  ? goal_sample_outcome(s, goals, line - 1).text
                     : line == 0 ? heading
                                 : "");
        }
    }
    grid_write_text(out, &g, text_columns());
}

static void put_goals(FILE *out, const struct change_table *t)
{
    static const char *const headings[] = {"with the change", "first row", "second row"};
    const struct goal_sample *changed[CHANGE_ROWS_MAX] = {NULL};
    const unsigned count = t->is_for_goals ? t->row_count : 0;
    for (unsigned i = 0; i < count; i++)
        changed[i] = change_row_goals(t->rows[i]);
    change_print_goals(out, &t->goals, &t->written.goals, changed, headings + (count > 1), count);
    fputc('\n', out);
    /* The goals can hold over many runs, as an objective does. */
    if (!t->is_for_goals || (count > 0 && t->rows[0]->meets_goals))
        return;
    change_write_lack(out, t);
    fputs(" `conclave tune` has a larger budget, and combines changes.\n", out);
}

void change_table_print(FILE *out, const char *before, struct change_table *t, const char *path)
{
    if (t->outcome == CHANGES_NOT_TRIED)
        return;
    fputs(before, out);
    if (t->goals.count > 0 && t->outcome == CHANGES_JUDGED) {
        put_goals(out, t);
        if (t->row_count == 0 && t->is_for_goals)
            return;
    }
    if (t->row_count == 0) {
        if (t->outcome == CHANGES_JUDGED && !t->problems[0].is_marked && !t->stays_down)
            fputs("`run` marks no problem in this run. To look for better settings, name one: "
                  "--for 'downtime.max > LIMIT'.",
                  out);
        else
            change_table_write_best(out, t);
        if (t->outcome == CHANGES_JUDGED && t->problems[0].topic == TOPIC_DOWNTIME
            && t->problems[0].is_marked && !t->stays_down)
            fputs(" That is about downtime. `conclave tune` also weighs elections, and --for "
                  "'downtime.max > LIMIT' tries shorter timeouts.",
                  out);
        fputc('\n', out);
        return;
    }
    struct layout l = layout_of(t, false);
    if (l.left + l.figures > text_columns_up_to(WIDTH))
        l = layout_of(t, true);
    for (unsigned line = !l.has_two_lines; line < 2; line++) {
        put_left(out, &l, line == 1 ? l.title.text : "");
        for (unsigned k = 0; k < l.columns.count; k++)
            put_cell(out, &l, k, l.headings[k][line].text);
    }
    put_row(out, t, &l, &t->written);
    for (unsigned i = 0; i < t->row_count; i++)
        put_row(out, t, &l, t->rows[i]);
    put_command(out, t, path);
}

/* ---- JSON ------------------------------------------------------------------------------------ */

static const char *const verdict_keys[] = {[CHANGE_NEAREST] = "nearest",
                                           [CHANGE_HELPS] = "helps",
                                           [CHANGE_TRADE_OFF] = "trade_off",
                                           [CHANGE_FIX] = "fix"};
static const char *const outcomes[] = {[CHANGES_NOT_TRIED] = "not_tried",
                                       [CHANGES_OTHER_INCIDENT] = "other_incident",
                                       [CHANGES_RARE] = "rare",
                                       [CHANGES_GUESSED] = "guessed",
                                       [CHANGES_JUDGED] = "judged"};
static const char *const probe_keys[PROBE_COUNT + 1]
    = {[PROBE_CRASH] = "crash", [PROBE_ISOLATION] = "isolation"};

void change_write_set(struct json *j, const struct fix_changes *set, struct arena *arena)
{
    for (unsigned i = 0; i < set->count; i++)
        json_text(j, NULL, builder_format(arena, "%s=%s", set->list[i].key, set->list[i].value));
}

static void put_seeds(struct json *j, const struct change_table *t, unsigned runs)
{
    const struct phrase seeds = phrase_format("%" PRIu64 "..%" PRIu64, t->seed, t->seed + runs - 1);
    json_text(j, "seeds", runs > 0 ? seeds.text : NULL);
}

static void put_figures(struct json *j, const char *key, struct change_table *t,
                        const struct change_row *row)
{
    const struct columns all = columns_of(t);
    json_begin(j, key, '[');
    for (const struct column *c = all.list; t->row_count > 0 && c < all.list + all.count; c++) {
        const struct change_probe *probe = c->probe < PROBE_COUNT ? &row->probes[c->probe] : NULL;
        const double value = column_value(c, row);
        json_begin(j, NULL, '{');
        json_text(j, "metric", change_metrics[c->figure].name);
        json_real(j, "mean", isfinite(value), value);
        json_text(j, "probe", probe_keys[c->probe]);
        put_seeds(j, t, probe != NULL ? probe->sample.runs : row->sample.runs);
        json_begin(j, "set", '[');
        change_write_set(j, &row->remedy.changes, &t->arena);
        if (probe != NULL)
            change_write_set(j, &probe->set, &t->arena);
        json_end(j, ']');
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void put_fix(struct json *j, struct change_table *t, const struct change_row *row)
{
    struct builder b;
    fix_changes_write_json(j, &row->remedy.changes);
    json_begin(j, "removes", '[');
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        if (change_halves(t, row, kind))
            json_text(j, NULL, problem_kind_keys[kind]);
    json_end(j, ']');
    write_cost(builder_open(&b, &t->arena), "", t, row);
    json_text(j, "cost", builder_close(&b));
    json_text(j, "source", row->remedy.source);
}

static void put_tried(struct json *j, struct change_table *t)
{
    const struct change_problem *worst = t->problem_count > 0 ? &t->problems[0] : NULL;
    json_begin(j, "changes_tried", '{');
    json_text(j, "outcome", outcomes[t->outcome]);
    json_number(j, "count", t->tried);
    put_seeds(j, t, t->written.sample.runs);
    json_text(j, "mark", worst != NULL && worst->is_marked ? problem_keys[worst->topic] : NULL);
    json_text(j, "metric", worst != NULL ? change_metrics[worst->figure].name : NULL);
    json_number(j, "problem_runs", worst != NULL ? change_runs_with_problem(t) : 0);
    json_unsigned(j, "events", t->request.events - t->setup.events);
    put_figures(j, "as_written", t, &t->written);
    json_end(j, '}');
}

void change_table_write_json(struct json *j, struct change_table *t)
{
    json_begin(j, "changes", '[');
    for (unsigned i = 0; i < t->row_count; i++) {
        json_begin(j, NULL, '{');
        json_begin(j, "set", '[');
        change_write_set(j, &t->rows[i]->remedy.changes, &t->arena);
        json_end(j, ']');
        json_text(j, "verdict", verdict_keys[t->rows[i]->verdict]);
        put_figures(j, "figures", t, t->rows[i]);
        goal_sample_write_json(j, change_row_goals(t->rows[i]), &t->goals);
        json_end(j, '}');
    }
    json_end(j, ']');
    put_tried(j, t);
    json_begin(j, "cures", '[');
    for (unsigned i = 0; i < t->row_count && t->rows[i]->verdict != CHANGE_NEAREST; i++) {
        json_begin(j, NULL, '{');
        put_fix(j, t, t->rows[i]);
        json_end(j, '}');
    }
    json_end(j, ']');
}
