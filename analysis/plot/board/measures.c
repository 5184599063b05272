/* The panels of metrics. Their values are those of the tables of `compare`. */
#include <math.h>
#include <string.h>

#include "analysis/plot/board/reading.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/scale.h"
#include "scenarios/language/text/ascii.h"
#include "sim/observe/metric_traits.h"

#define VISIBLE_INTERVAL 0.02 /* of the highest value */

/* Any other metric has its caption. The definitions go into the notes. */
static const struct {
    const char *metric, *title, *definition;
} headings[] = {
    {"downtime.total", "Downtime", "the time without a usable leader"},
    {"write_outage.total", "Write outage", "the time in which writes fail"},
    {"failover_time.mean", "Failover time", "from one leader to the next"},
    {"messages_per_reelection", "Messages per re-election", "without heartbeats"},
    {"messages_per_second", "Messages per second", "of all nodes"},
    {"election_messages", "Election messages", "of the whole run, without heartbeats"},
    {"convergence_rounds", "Convergence rounds", "until all follow one leader"},
    {"convergence_time", "Convergence time", "until all follow one leader"},
};

/* The first objective for the metric; or NULL. */
static const struct objective_verdict *objective_of(const struct points *p)
{
    for (uint32_t group = 0; p->objectives != NULL && group < p->runs->groups->count; group++)
        for (size_t i = 0; i < p->objectives[group].count; i++)
            if (p->objectives[group].all[i].metric == p->table.metric
                && !p->objectives[group].all[i].is_removed)
                return &p->objectives[group].all[i];
    return NULL;
}

bool measure_read(const struct board_reading *r, uint32_t metric, struct points *p)
{
    const struct board_plan *plan = r->plan;
    *p = (struct points){plan->runs, plan->x.count > 0 ? &plan->x : NULL,
                         .objectives = plan->objectives, .facets = &plan->factors};
    if (!points_read(r->database, p, metric, r->chart, r->failure))
        return false;
    /* A narrower interval than that of the answer would seem to contradict it. */
    if (!r->request->has_interval && objective_of(p) == NULL)
        table_set_intervals(&p->table, INTERVAL_STANDARD);
    return true;
}

const char *board_words(struct chart *chart, const char *text)
{
    char words[WORDING_TEXT_MAX];
    return chart_words(chart, "%s", wording_text(words, &chart->wording, text));
}

static void give_heading(struct chart *chart, struct board_panel *panel)
{
    panel->title = board_words(chart, caption_metric(panel->metric).text);
    for (size_t i = 0; i < sizeof headings / sizeof *headings; i++)
        if (strcmp(headings[i].metric, panel->metric->name) == 0) {
            panel->title = board_words(chart, headings[i].title);
            chart_note(chart, "%s: %s.", panel->title, board_words(chart, headings[i].definition));
            return;
        }
    if (caption_remark(panel->metric) != NULL)
        chart_note(chart, "%s", board_words(chart, caption_remark(panel->metric)));
}

/* ---- Cells ----------------------------------------------------------------------------------- */

static struct phrase value_words(const struct table *t, const struct table_row *row)
{
    if (t->metric->unit == UNIT_SECONDS || t->metric->unit == UNIT_RATIO)
        return table_value_text(t, row);
    return phrase_format("%s%s", row->at_least ? "≥ " : "", phrase_rough(row->estimate).text);
}

static void take_value(const struct table *t, const struct table_row *row, struct board_cell *cell)
{
    const struct point_bar bar = points_bar(row);
    /* Open values leave no upper end. The band is then that of the values as far as they went. */
    const bool is_mirrored = t->interval == INTERVAL_STANDARD && row->count > 1 && isinf(bar.high);
    const double high = is_mirrored ? 2 * row->estimate - bar.low : bar.high;
    const bool is_known = isfinite(bar.low) && isfinite(high);
    cell->state = CELL_VALUE;
    cell->value = row->estimate;
    cell->runs = (unsigned) row->count;
    cell->is_bound = row->at_least;
    cell->has_interval = is_known;
    cell->low = is_known ? bar.low : row->estimate;
    cell->high = is_known ? high : row->estimate;
}

static const char *absence_words(const struct points *p, size_t at)
{
    if (p->table.rows[at].runs == 0)
        return "not stored";
    const bool counts_losses = strcmp(p->table.metric->name, "lost_writes") == 0;
    return counts_losses && p->caveats[at].unmeasured_losses ? "not measured" : "no value";
}

static struct board_cell cell_of(const struct board_reading *r, const struct points *p, size_t at)
{
    struct chart *chart = r->chart;
    const struct table_row *row = &p->table.rows[at];
    const struct limit limit = points_limit(p, at);
    struct board_cell cell = absent_cell;
    cell.limit = limit.value;
    if (p->caveats[at].runs == 0)
        return cell;
    if (!isnan(limit.value))
        cell.limit_style = legend_objective(chart, limit.text);
    const bool is_undecided
        = limit.result == OBJECTIVE_TOO_FEW_RUNS || limit.result == OBJECTIVE_NOT_TESTED;
    if (!points_have_value(p, at)) {
        const bool says_it_first = points_lack_leader(p, at) && r->board->panel_count == 0;
        cell.state = points_lack_leader(p, at) ? CELL_NO_LEADER : CELL_EMPTY;
        cell.text = says_it_first ? r->board->never_elects
                                  : caveats_absence(chart, p->caveats[at], absence_words(p, at));
        return cell;
    }
    take_value(&p->table, row, &cell);
    cell.fails = limit.result == OBJECTIVE_FAIL;
    const char *doubt = p->caveats[at].untested > p->caveats[at].never_led ? "†" : "";
    const char *answer = cell.fails ? " FAIL" : is_undecided ? " ?" : "";
    /* At the end of a curve, it would seem to hold for all points. */
    if (!isnan(limit.value) && limit.result == OBJECTIVE_PASS && !r->board->has_curves)
        answer = " PASS";
    cell.text = chart_words(chart, "%s%s%s", value_words(&p->table, row).text, doubt, answer);
    cell.sign = chart_words(chart, "%s%s%s", caveats_bound(chart, cell.is_bound), doubt,
                            cell.fails     ? "×"
                            : is_undecided ? "?"
                                           : "");
    if (is_undecided)
        chart_caution(chart, limit.result == OBJECTIVE_TOO_FEW_RUNS
                                 ? "?: too few runs to judge the objective"
                                 : "?: the objective has no verdict");
    if (cell.fails && r->board->has_curves)
        chart_note(chart, "×: the objective fails.");
    if (*doubt != '\0')
        chart_caution(chart, "†: not fully tested");
    return cell;
}

struct board_panel measure_values(const struct board_reading *r, const struct points *p)
{
    struct board_panel panel = {PANEL_METRIC, .name = p->table.metric->name};
    panel.cells = arena_array(&r->chart->arena, p->table.count, sizeof *panel.cells);
    for (size_t at = 0; at < p->table.count; at++) {
        panel.cells[at] = absent_cell;
        if (p->caveats[at].runs > 0)
            panel.cells[at].state = CELL_EMPTY;
        if (p->caveats[at].runs > 0 && points_have_value(p, at))
            take_value(&p->table, &p->table.rows[at], &panel.cells[at]);
    }
    return panel;
}

/* ---- Notes ----------------------------------------------------------------------------------- */

static bool lacks_interval(const struct board_panel *p, const struct table *t)
{
    for (size_t i = 0; i < t->count; i++) {
        const struct point_bar bar = points_bar(&t->rows[i]);
        const bool is_unknown = !isfinite(bar.low) || !isfinite(bar.high);
        if (t->rows[i].count > 1 && is_unknown && p->cells[i].low == p->cells[i].high)
            return true;
    }
    return false;
}

/* Says in the notes what the values and their intervals are, and in short in the gloss. */
static void explain_values(const struct board_reading *r, struct board_panel *p,
                           const struct table *t)
{
    const struct board *b = r->board;
    double highest = 0, widest = 0, highest_end = 0;
    unsigned runs = 0;
    for (const struct board_cell *cell = p->cells; cell < p->cells + t->count; cell++) {
        highest = fmax(highest, cell->value);
        highest_end = fmax(highest_end, cell->high);
        widest = fmax(widest, cell->high - cell->low);
        runs = cell->runs > runs ? cell->runs : runs;
    }
    const bool is_mean = t->kind == ESTIMATE_MEAN && runs > 1;
    const bool is_wide = widest > (p->metric->unit == UNIT_RATIO ? 0 : VISIBLE_INTERVAL * highest);
    p->gloss = "";
    if (is_mean && !starts_with(p->title, "Mean "))
        p->gloss = p->fill != NULL ? "mean per run" : "mean"; /* other titles say what it is per */
    if (is_wide)
        p->gloss
            = chart_words(r->chart, "%s%s95\u00a0%% CI", p->gloss, *p->gloss != '\0' ? ", " : "");
    if (t->kind != ESTIMATE_MEAN)
        chart_note(r->chart, "%s: of all runs together.", p->title);
    if (widest > 0)
        chart_note(r->chart, "%s: 95\u00a0%% confidence intervals%s.",
                   b->has_curves && b->joins_points ? "Bands" : "Whiskers",
                   t->interval == INTERVAL_STANDARD && is_mean ? " of means (Student's t)" : "");
    if (lacks_interval(p, t))
        chart_note(r->chart, "%s with too few values have no interval.",
                   b->has_curves ? "Points" : "Rows");
    if (highest_end > SCALE_BAR_SPAN * highest)
        chart_note(r->chart, "An interval that reaches the edge continues beyond it.");
}

static void note_gaps(const struct board_reading *r, const struct board_panel *p,
                      const struct points *points)
{
    struct chart *chart = r->chart;
    const struct table *t = &points->table;
    const bool counts_successes
        = metric_gains_from_split_brain(p->metric) && metric_has_flag(p->metric, METRIC_OF_WRITES);
    uint64_t runs = 0, without = 0;
    for (size_t i = 0; i < t->count; i++) {
        if (p->cells[i].state == CELL_NO_LEADER)
            continue;
        runs += t->rows[i].runs;
        without += t->of_elections && t->rows[i].count > 0 ? 0 : t->rows[i].runs - t->rows[i].count;
        if (counts_successes && r->caveats[i].lost_writes)
            chart_note(chart, "Lost writes count as successful.");
    }
    if (without > 0)
        chart_note(chart, "%s: no value in %s of %s.", p->title, phrase_count(without).text,
                   phrase_counted(runs, "run").text);
}

/* The axis counts per run, also if the objective is a rate. */
static void explain_rate(const struct board_reading *r, const struct board_panel *panel,
                         const struct points *p)
{
    const struct objective_verdict *objective = objective_of(p);
    double least = INFINITY, most = 0;
    if (objective == NULL || objective->per == 0)
        return;
    for (size_t i = 0; i < p->table.count; i++) {
        least = fmin(least, panel->cells[i].limit);
        most = fmax(most, panel->cells[i].limit);
    }
    if (isinf(least))
        return;
    const bool is_time = panel->metric->unit == UNIT_SECONDS;
    const struct phrase from = is_time ? phrase_seconds(least) : phrase_rough(least);
    const struct phrase to = is_time ? phrase_seconds(most) : phrase_rough(most);
    const struct phrase limit
        = strcmp(from.text, to.text) == 0 ? to : phrase_format("%s to %s", from.text, to.text);
    chart_note(r->chart, "%s: the objective's rate equals %s per run.", panel->title, limit.text);
}

struct board_panel *measure_add(const struct board_reading *r, const struct points *p)
{
    struct board *b = r->board;
    const char *name = p->table.metric->name;
    struct board_panel panel = {PANEL_METRIC, .metric = p->table.metric, .name = name};
    if (strcmp(name, "downtime.total") == 0 || strcmp(name, "write_outage.total") == 0)
        panel.fill = colours[COLOUR_OUTAGE].fill;
    sim_assert(b->panel_count < BOARD_PANELS_MAX);
    panel.cells = arena_array(&r->chart->arena, p->table.count, sizeof *panel.cells);
    for (size_t i = 0; i < p->table.count; i++)
        panel.cells[i] = cell_of(r, p, i);
    give_heading(r->chart, &panel);
    explain_values(r, &panel, &p->table);
    explain_rate(r, &panel, p);
    note_gaps(r, &panel, p);
    b->panels[b->panel_count] = panel;
    return &b->panels[b->panel_count++];
}
