/* The CSV of a board: a row for each cell of its panels, and of each problem that occurred. */
#include <math.h>

#include "analysis/base/csv.h"
#include "analysis/plot/board/reading.h"

/* A rate is a multiple of 2^-32, so its later digits are not the user's. */
#define RATE_DIGITS 4
#define NUMBER_DIGITS 9

struct csv_row {
    const char *metric;
    unsigned facet, series, x;
    double estimate, low, high; /* NAN: it is not drawn */
    unsigned runs;
    bool at_least;
};

static const struct caveats *caveats_at(const struct board_reading *r, struct csv_row row)
{
    return &r->caveats[board_index(r->board, row.facet, row.series, row.x)];
}

static void write_x(FILE *out, const struct board *b, unsigned x)
{
    if (!b->has_curves)
        return;
    const struct chart_mark *mark = &b->x.marks[x];
    if (b->x.kind == MARKS_NAMES)
        csv_text(out, mark->text);
    else
        csv_number(out, true, b->x.unit == UNIT_RATIO ? RATE_DIGITS : NUMBER_DIGITS,
                   mark->at / b->x.factor);
}

static void write_row(const struct board_reading *r, struct csv_row row)
{
    const struct board *b = r->board;
    struct chart *chart = r->chart;
    chart_cell_text(chart, row.metric);
    chart_cell_text(chart, b->facets[row.facet].heading);
    chart_cell_text(chart, b->series[row.series].name);
    fputc(',', chart->csv);
    write_x(chart->csv, b, row.x);
    CHART_ROW(chart, row.estimate, row.low, row.high, row.runs, row.at_least,
              caveats_at(r, row)->untested);
}

static void write_series(const struct board_reading *r, const struct board_panel *p,
                         struct csv_row row)
{
    const struct board *b = r->board;
    for (row.x = 0; row.x < b->x_count; row.x++) {
        const struct board_cell *cell = board_cell(b, p, row.facet, row.series, row.x);
        if (cell->state == CELL_ABSENT)
            continue;
        row.estimate = cell->value;
        row.low = cell->has_interval ? cell->low : (double) NAN;
        row.high = cell->has_interval ? cell->high : (double) NAN;
        row.runs = cell->runs;
        row.at_least = cell->is_bound;
        write_row(r, row);
        if (isnan(cell->size))
            continue;
        struct csv_row size = row;
        size.metric = chart_words(r->chart, "mean %s of %s in the runs that had any", p->size_name,
                                  p->problem);
        size.estimate = cell->size;
        size.low = size.high = NAN;
        size.runs = (unsigned) lround(cell->value * cell->runs);
        write_row(r, size);
    }
}

static void write_panel(const struct board_reading *r, const struct board_panel *p)
{
    struct csv_row row = {.metric = p->name};
    for (row.facet = 0; row.facet < r->board->facet_count; row.facet++)
        for (row.series = 0; row.series < r->board->series_count; row.series++)
            write_series(r, p, row);
}

void board_write_csv(const struct board_reading *r)
{
    const struct board *b = r->board;
    chart_csv_block(r->chart, CSV_OF_BOARD);
    for (unsigned i = 0; i < b->panel_count; i++)
        if (b->panels[i].kind != PANEL_SHARE)
            write_panel(r, &b->panels[i]);
    if (r->outages.cells != NULL)
        write_panel(r, &r->outages);
    for (unsigned i = 0; !b->is_bare && i < r->problem_count; i++)
        write_panel(r, &r->problems[i].panel);
}
