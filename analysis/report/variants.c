/* The report's tables that compare the variants. */
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/compare/checks.h"
#include "analysis/compare/flaws.h"
#include "analysis/compare/overview.h"
#include "analysis/report/columns.h"

/* Returns "best" or "worst" if the row is as good or as bad as any row of the table; else NULL. A
 * difference that may be chance gets no mark. A flattered figure is no yardstick for the others,
 * and can only be the worst. But no figure is called the best beside a better one. */
static const char *mark_of(const struct column_tables *tables, size_t figure, size_t row)
{
    const struct table *t = &tables->of[figure];
    const double sign = t->metric->less_is_better ? 1 : -1;
    size_t best = row, worst = row;
    bool beaten = false;
    for (size_t i = 0; i < t->count; i++) {
        if (!columns_known(tables, figure, i))
            continue;
        beaten = beaten || columns_better(tables, figure, i, row);
        if (sign * t->rows[i].estimate > sign * t->rows[worst].estimate)
            worst = i;
        if (sign * t->rows[i].estimate < sign * t->rows[best].estimate
            && columns_flattery(tables, figure, i) == FLATTERY_NONE)
            best = i;
    }
    const bool is_best = table_rows_equal(t, row, best), is_worst = table_rows_equal(t, row, worst);
    if (is_best == is_worst || !columns_better(tables, figure, best, worst))
        return NULL;
    if (is_worst)
        return "worst";
    const bool competes = checks_admit(tables->checks, (uint32_t) row)
                          && columns_flattery(tables, figure, row) == FLATTERY_NONE;
    return competes && !beaten ? "best" : NULL;
}

static struct phrase per_run(const struct problems *h, uint64_t count, const char *noun)
{
    const struct phrase n = flaws_number((double) count / (double) h->runs);
    return phrase_format("%s %s%s", n.text, noun, strcmp(n.text, "1") == 0 ? "" : "s");
}

static struct phrase changes_of(const struct problems *h)
{
    const struct problem *all = &h->of[PROBLEM_LEADER_CHANGES];
    const struct phrase moves = per_run(h, all->count - all->same_leader, "leader change");
    if (all->same_leader == 0)
        return moves;
    return phrase_format("%s and %s", moves.text, per_run(h, all->same_leader, "re-election").text);
}

static const char *note_of(struct arena *arena, const struct column_tables *tables, size_t figure,
                           size_t index)
{
    const struct table *t = &tables->of[figure];
    const struct table_row *row = &t->rows[index];
    const bool bounded = *figure_interval(t->metric->unit, row->low, row->high).text != '\0';
    const bool open = t->of_elections && row->censored > 0;
    const bool two = columns_flattery(tables, figure, index) == FLATTERY_SPLIT_BRAIN;
    const struct problems *h = &tables->problems[index];
    /* The price of many changes can exceed the length of a run. */
    const char *parts = "";
    if (strcmp(t->metric->name, "lost_time") == 0 && h->runs > 0)
        parts = builder_format(
            arena, "%s%s without a leader or writes, plus the assumed cost of %s",
            bounded ? "; " : "", phrase_seconds(problems_time_down(h) / (double) h->runs).text,
            changes_of(h).text);
    return builder_format(
        arena, "%s%s%s%s",
        bounded ? figure_interval(t->metric->unit, row->low, row->high).text : "", parts,
        open ? phrase_format(" (%" PRIu64 " did not end)", row->censored).text : "",
        two ? " (with split brain)" : "");
}

static void add_figure(struct grid *g, const struct column_tables *tables, size_t figure,
                       size_t index)
{
    const struct table *t = &tables->of[figure];
    const struct table_row *row = &t->rows[index];
    const enum flattery flattery = columns_flattery(tables, figure, index);
    if (!columns_known(tables, figure, index)) {
        const bool of_outages
            = t->of_elections && row->runs > 0 && columns[figure].part == PART_DOWNTIME;
        GRID_CELL(g, .order = "",
                  .text = !of_outages                            ? "–"
                          : row->censored > 0                    ? "did not end"
                          : tables->untested[index] >= row->runs ? "not tested"
                                                                 : "no outage",
                  .note = flattery == FLATTERY_SPLIT_BRAIN ? "(with split brain)" : NULL);
        return;
    }
    GRID_CELL(g, .text = builder_format(g->arena, "%s", table_figure_text(t, row).text),
              .order = builder_format(g->arena, "%.12g", row->estimate), .bold = true,
              .mark = mark_of(tables, figure, index),
              .note = note_of(g->arena, tables, figure, index));
}

/* Runs may be too old for a metric, or lack the clients that it needs. */
static bool is_shown(const struct column_tables *tables, size_t figure, enum column_part part)
{
    const struct table *t = &tables->of[figure];
    bool measured = t->of_elections && table_is_stored(t);
    for (size_t i = 0; i < t->count; i++)
        measured = measured || t->rows[i].count > 0;
    return measured && !tables->replaced[figure] && columns[figure].part == part;
}

/* Writes the figures of one part. One table with all figures would be wider than the page. */
static void write_table(struct report *r, const struct column_tables *tables, const char *label,
                        enum column_part part)
{
    char alignment[COLUMN_COUNT + 3] = "ll";
    struct grid g = {.arena = &r->arena,
                     .alignment = alignment,
                     .heading_count = 1,
                     .sortable = true,
                     .labelled = true};
    grid_add(&g, "%s", *r->groups.shared != '\0' ? r->groups.shared : "variant");
    grid_add(&g, "runs");
    for (size_t c = 0; c < COLUMN_COUNT; c++) {
        if (!is_shown(tables, c, part))
            continue;
        struct builder about;
        wording_put(builder_open(&about, &r->arena), &r->groups.wording,
                    tables->of[c].metric->about);
        GRID_CELL(&g, .text = builder_format(&r->arena, "%s", columns_label(tables, c).text),
                  .tip = builder_close(&about));
        alignment[strlen(alignment)] = 'l';
    }
    for (size_t i = 0; i < r->groups.count; i++) {
        GRID_CELL(&g, .text = report_name(r->groups.groups[i].short_name));
        const char *untested
            = builder_format(&r->arena, "%" PRIu64 " not fully tested", tables->untested[i]);
        GRID_CELL(&g, .text = builder_format(&r->arena, "%" PRIu64, r->groups.groups[i].runs),
                  .bold = true, .note = tables->untested[i] > 0 ? untested : NULL);
        for (size_t c = 0; c < COLUMN_COUNT; c++)
            if (is_shown(tables, c, part))
                add_figure(&g, tables, c, i);
    }
    grid_write_html(r->out, &g, label, "sortable");
}

bool report_variants(struct report *r)
{
    struct column_tables tables;
    const bool read = columns_read(r, &tables);
    if (read) {
        report_section(r, "Metrics by variant", false);
        write_table(r, &tables, "Downtime of each variant", PART_DOWNTIME);
        fputs("<h3>Elections</h3>\n", r->out);
        write_table(r, &tables, "Elections of each variant", PART_ELECTIONS);
        if (election_causes_mix(&r->causes)) {
            const struct noted_grid causes = election_causes_table(&r->causes, GRID_AS_HTML);
            fprintf(r->out, "<h3>%s</h3>\n", causes.title);
            report_table(r->out, &causes, "sortable values");
        }
        fputs("<h3>Safety and costs</h3>\n", r->out);
        write_table(r, &tables, "Safety and costs of each variant", PART_PROBLEMS);
        fputs("<p class=\"note\">Lost time is a score: the time without a usable leader or without "
              "successful writes, "
              "plus an assumed cost for each election. So it can exceed the length of the run. "
              "Availability "
              "includes the start; outages do not. The mean outage is never marked best or worst, "
              "because a storm's "
              "many short outages lower it. Split brain hides outages, so such a variant is never "
              "best in downtime.</p>\n"
              "<p class=\"note\">Click a heading to sort the table. The small numbers are 95 % "
              "confidence intervals: from order statistics for p99, and otherwise of the mean over "
              "all runs (Student’s t). "
              "≥ marks a lower bound: a run ended first.</p>\n</details>\n",
              r->out);
    }
    columns_free(&tables);
    return read;
}
