/* The first table of a comparison, and the table of downtime. */
#include <inttypes.h>
#include <math.h>

#include "analysis/compare/flaws.h"
#include "analysis/compare/overview.h"

#define P99_SAMPLES 100u  /* the p99 of fewer values is their maximum */
#define WRITES_GAP 1.0    /* s per run; a smaller excess of write downtime gets no column */
#define COMPARED_MAX 200u /* nobody compares more rows by eye */

/* Why a cell needs a note below the table. */
enum remark {
    REMARK_NONE,
    REMARK_NO_STORMS,
    REMARK_NO_CHANGES,
    REMARK_NO_LOG,
    REMARK_FEW_FAILOVERS,
    REMARK_SPLIT_BRAIN,
    REMARK_MISSED,
    REMARK_START,
    REMARK_OPEN,
    REMARK_COUNT
};

static const char *const remarks[REMARK_COUNT] = {
    [REMARK_NO_STORMS] = "Versions before 0.7.0 did not measure storms (n/a).",
    [REMARK_NO_CHANGES] = "Versions before 0.6.0 counted only elections, not leader changes (≤).",
    [REMARK_NO_LOG] = "Lost writes need a replicated log to be measured (n/a).",
    [REMARK_FEW_FAILOVERS] = "With fewer than 100 failovers, p99 is the longest one.",
    [REMARK_SPLIT_BRAIN] = "Split brain inflates availability, because either leader counts.",
    [REMARK_MISSED] = "A fault without a target or an effect makes a variant look better.",
    [REMARK_START] = "Availability includes the start; downtime does not.",
    [REMARK_OPEN] = "≥ is a lower bound: a run ended first.",
};

struct value_cell {
    struct phrase text;
    double order; /* NAN: no value */
    enum remark remark;
    bool is_problem, is_open;
    struct phrase note; /* only HTML has room for it */
};

struct value_column {
    struct heading heading;
    struct value_cell (*cell)(const struct overview_row *row);
    bool (*is_shown)(const struct overview *o); /* NULL: always */
};

/* ---- Cells ----------------------------------------------------------------------------------- */

static struct value_cell absent(const char *text, enum remark remark)
{
    return (struct value_cell){phrase_format("%s", text), (double) NAN, .remark = remark};
}

static struct value_cell measured(enum metric_unit unit, struct quantile q)
{
    if (isnan(q.value))
        return absent("-", REMARK_NONE);
    return (struct value_cell){figure_text(unit, q.value, q.at_least), q.value,
                               .is_open = q.at_least};
}

static struct value_cell counted(double mean)
{
    return (struct value_cell){flaws_number(mean), .order = mean};
}

static struct value_cell in_runs(uint64_t some, const struct overview_row *row)
{
    return (struct value_cell){some == 0 ? phrase_format("none")
                                         : phrase_format("%" PRIu64 "/%" PRIu64, some, row->runs),
                               (double) some / (double) row->runs, .is_problem = some > 0};
}

static struct value_cell runs(const struct overview_row *row)
{
    return (struct value_cell){phrase_count(row->runs), .order = (double) row->runs};
}

static struct value_cell availability(const struct overview_row *row)
{
    struct value_cell cell = measured(UNIT_RATIO, row->availability);
    if (harms_have(row->harms, HARM_TWO_WRITERS)) {
        cell.remark = REMARK_SPLIT_BRAIN;
        cell.note = phrase_format("with split brain");
    }
    return cell;
}

static struct value_cell failover_p50(const struct overview_row *row)
{
    return measured(UNIT_SECONDS, row->failover_p50);
}

static struct value_cell failover_p99(const struct overview_row *row)
{
    struct value_cell cell = measured(UNIT_SECONDS, row->failover_p99);
    if (row->failovers > 0 && row->failovers < P99_SAMPLES)
        cell.remark = REMARK_FEW_FAILOVERS;
    return cell;
}

static struct value_cell elections(const struct overview_row *row)
{
    return counted((double) row->harms->of[HARM_LEADER_CHANGES].count / (double) row->runs);
}

static struct value_cell leader_changes(const struct overview_row *row)
{
    if (!isnan(row->leader_changes.value))
        return counted(row->leader_changes.value);
    const struct value_cell bound = elections(row);
    if (bound.order == 0)
        return bound;
    return (struct value_cell){phrase_format("≤ %s", bound.text.text), bound.order,
                               .remark = REMARK_NO_CHANGES};
}

static struct value_cell storms(const struct overview_row *row)
{
    const struct incidence *found = &row->problems->storms;
    if (row->problems->runs < row->runs)
        return absent("n/a", REMARK_NO_STORMS);
    struct value_cell cell = in_runs(found->runs, row);
    if (found->runs > 0)
        cell.note
            = phrase_format("up to %s", phrase_counted((uint64_t) found->worst, "round").text);
    return cell;
}

/* A late write of a stale leader is split brain, too, but can have no duration. */
static struct value_cell split_brain(const struct overview_row *row)
{
    const struct harm *h = &row->harms->of[HARM_TWO_WRITERS];
    struct value_cell cell = in_runs(h->runs, row);
    cell.order = h->seconds / (double) row->runs;
    if (h->seconds > 0) {
        cell.text = phrase_seconds(cell.order);
        cell.note = flaws_in_runs(h->runs, row->runs);
    }
    return cell;
}

static struct value_cell violations(const struct overview_row *row)
{
    return in_runs(row->harms->of[HARM_BROKEN_PROMISE].runs, row);
}

static struct value_cell lost_writes(const struct overview_row *row)
{
    const uint64_t losing = row->harms->of[HARM_LOST_WRITES].runs;
    return losing == 0 && isnan(row->lost_writes.value) ? absent("n/a", REMARK_NO_LOG)
                                                        : in_runs(losing, row);
}

static struct value_cell missed(const struct overview_row *row)
{
    struct value_cell cell = in_runs(row->missed, row);
    cell.remark = REMARK_MISSED;
    return cell;
}

/* A time that grows with the outages, with the half width of its interval. */
static struct value_cell with_margin(struct quantile mean, const struct overview_row *row)
{
    mean.at_least |= overview_remaining(row->harms) > 0;
    struct value_cell cell = measured(UNIT_SECONDS, mean);
    const double margin = mean.high - mean.value;
    if (!mean.at_least && isfinite(margin) && margin > 1e-9)
        cell.text
            = phrase_format("%s ± %s", cell.text.text, phrase_estimate(margin, ROUND_UP).text);
    return cell;
}

static struct value_cell downtime(const struct overview_row *row)
{
    return with_margin(row->downtime, row);
}

static struct value_cell write_downtime(const struct overview_row *row)
{
    struct quantile mean = row->downtime;
    mean.at_least = overview_remaining(row->harms) > 0;
    return row->harms->of_writes ? measured(UNIT_SECONDS, mean) : absent("-", REMARK_NONE);
}

static struct value_cell lost_time(const struct overview_row *row)
{
    return with_margin(row->lost_time, row);
}

static struct value_cell longest_outage(const struct overview_row *row)
{
    const double remaining = overview_remaining(row->harms);
    const double longest = fmax(row->harms->of[HARM_OUTAGE].longest, remaining);
    if (longest == 0)
        return absent("-", REMARK_NONE);
    struct value_cell cell
        = measured(UNIT_SECONDS, (struct quantile){.value = longest, .at_least = remaining > 0});
    if (flaws_stay_down(row->harms))
        cell.text = phrase_format("stays down");
    return cell;
}

static struct value_cell startup(const struct overview_row *row)
{
    struct value_cell cell = measured(UNIT_SECONDS, row->startup);
    cell.remark = REMARK_START;
    return cell;
}

/* ---- Columns that appear only if they say something ------------------------------------------ */

static bool runs_differ(const struct overview *o)
{
    for (uint32_t i = 1; i < o->count; i++)
        if (o->rows[i].runs != o->rows[0].runs)
            return true;
    return false;
}

/* Availability hides writes that fail under a usable leader, as with a stalled disk. */
static bool writes_suffer_more(const struct overview *o)
{
    for (const struct overview_row *row = o->rows; row < o->rows + o->count; row++) {
        const double leaderless = row->problems->downtime / (double) row->runs;
        const bool is_known = row->harms->of_writes && row->problems->runs == row->runs;
        if (is_known && row->downtime.value > 2 * leaderless + WRITES_GAP)
            return true;
    }
    return false;
}

static bool any_problem(const struct overview *o,
                        struct value_cell (*cell)(const struct overview_row *))
{
    for (uint32_t i = 0; i < o->count; i++)
        if (cell(&o->rows[i]).is_problem)
            return true;
    return false;
}

static bool any_violation(const struct overview *o)
{
    return any_problem(o, violations);
}

static bool any_lost_write(const struct overview *o)
{
    return any_problem(o, lost_writes);
}

static bool any_missed(const struct overview *o)
{
    return any_problem(o, missed);
}

/* Availability counts the start, and downtime does not. So a row can be better in one and worse in
 * the other. */
static bool start_changes_order(const struct overview *o)
{
    const struct overview_row *end = o->rows + (o->count < COMPARED_MAX ? o->count : COMPARED_MAX);
    for (const struct overview_row *a = o->rows; a < end; a++)
        for (const struct overview_row *b = o->rows; b < end; b++)
            if (a->availability.value < b->availability.value
                && is_noticeably_less(a->downtime.value, b->downtime.value)
                && a->downtime.value + a->startup.value > b->downtime.value + b->startup.value)
                return true;
    return false;
}

/* ---- Tables ---------------------------------------------------------------------------------- */

static const struct value_column first_columns[] = {
    {{"", "runs"}, runs, runs_differ},
    {{"", "availability"}, availability, NULL},
    {{"failover", "p50"}, failover_p50, NULL},
    {{"failover", "p99"}, failover_p99, NULL},
    {{"leader", "changes"}, leader_changes, NULL},
    {{"", "storms"}, storms, NULL},
    {{"split", "brain"}, split_brain, NULL},
    {{"invariant", "violated"}, violations, any_violation},
    {{"lost", "writes"}, lost_writes, any_lost_write},
    {{"write", "downtime"}, write_downtime, writes_suffer_more},
    {{"missed", "faults"}, missed, any_missed},
};

static const struct value_column downtime_columns[] = {
    {{"", "downtime"}, downtime, NULL},
    {{"longest", "outage"}, longest_outage, NULL},
    {{"", "start"}, startup, start_changes_order},
    {{"won", "elections"}, elections, NULL},
    {{"", "lost_time"}, lost_time, NULL},
};

static void add_cell(struct grid *g, const struct value_cell *cell)
{
    struct arena *arena = g->arena;
    const char *text = builder_format(arena, "%s", cell->text.text);
    GRID_CELL(g, .text = text,
              .markup = cell->is_problem ? builder_format(arena, "<mark>%s</mark>", text) : NULL,
              .order = isnan(cell->order) ? "" : builder_format(arena, "%.12g", cell->order),
              .note
              = *cell->note.text == '\0' ? NULL : builder_format(arena, "%s", cell->note.text));
}

static struct noted_grid make(const struct overview *o, enum grid_form form,
                              const struct value_column *columns, size_t count, const char *legend)
{
    char words[WORDING_TEXT_MAX];
    const struct value_column *shown[GRID_COLUMNS_MAX];
    struct heading headings[GRID_COLUMNS_MAX];
    bool needed[REMARK_COUNT] = {false};
    unsigned width = 0;
    for (const struct value_column *c = columns; c < columns + count; c++)
        if (c->is_shown == NULL || c->is_shown(o)) {
            headings[width] = c->heading;
            shown[width++] = c;
        }
    struct noted_grid t = noted_grid_begin(o->arena, form, o->wording, o->heading, headings, width);
    for (const struct overview_row *row = o->rows; row < o->rows + o->count; row++) {
        GRID_CELL(&t.grid, .text = row->name);
        for (unsigned i = 0; i < width; i++) {
            const struct value_cell cell = shown[i]->cell(row);
            add_cell(&t.grid, &cell);
            needed[cell.remark] = true;
            needed[REMARK_OPEN] |= cell.is_open;
        }
    }
    noted_grid_note(&t, "%s", wording_text(words, o->wording, legend));
    for (unsigned remark = REMARK_NONE + 1; remark < REMARK_COUNT; remark++)
        if (needed[remark])
            noted_grid_note(&t, "%s", wording_text(words, o->wording, remarks[remark]));
    return t;
}

static const char *title_of(const struct overview *o)
{
    uint64_t all = 0;
    for (uint32_t i = 0; i < o->count; i++)
        all += o->rows[i].runs;
    const struct phrase seeds
        = o->seed_first == o->seed_last
              ? phrase_format("seed %" PRIu64, o->seed_first)
              : phrase_format("seeds %" PRIu64 "..%" PRIu64, o->seed_first, o->seed_last);
    if (o->count == 1)
        return builder_format(o->arena, "%s (%s)", phrase_counted(all, "run").text, seeds.text);
    const struct phrase each
        = runs_differ(o) ? phrase_format("%s in all", phrase_counted(all, "run").text)
                         : phrase_format("%s each", phrase_counted(o->rows[0].runs, "run").text);
    return builder_format(o->arena, "%s, %s (%s)", phrase_counted(o->count, "variant").text,
                          each.text, seeds.text);
}

struct noted_grid overview_first(const struct overview *o, enum grid_form form)
{
    struct noted_grid t
        = make(o, form, first_columns, sizeof first_columns / sizeof *first_columns,
               "Failover is the time from losing a leader to electing the next. Leader changes "
               "and split brain are means per run; k/n means in k of n runs.");
    t.title = title_of(o);
    if (start_changes_order(o))
        noted_grid_note(&t, "%s", remarks[REMARK_START]);
    return t;
}

struct noted_grid overview_downtime(const struct overview *o, enum grid_form form)
{
    struct noted_grid t
        = make(o, form, downtime_columns, sizeof downtime_columns / sizeof *downtime_columns,
               "Downtime is the time without a usable leader, or without successful writes. "
               "`lost_time` is a score, not a measured time: it adds `leader_change_cost` for each "
               "election, so it can exceed the run's length.");
    t.title = "Downtime per run, with 95 % confidence intervals";
    return t;
}
