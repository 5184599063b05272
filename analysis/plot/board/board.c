#include "analysis/plot/board/board.h"

#include <math.h>

#include "analysis/plot/board/layout.h"

#define STRETCH_MAX 64.0

const char *const board_guide_names[BOARD_GUIDES] = {"n", "n log₂ n", "n²"};

const struct board_cell absent_cell
    = {CELL_ABSENT, NAN, NAN, NAN, .text = "", .size = NAN, .sign = "", .limit = NAN};

double board_guide(unsigned guide, double n)
{
    const double heights[BOARD_GUIDES] = {n, n * log2(fmax(n, 2)), n * n};
    return heights[guide];
}

unsigned board_cell_count(const struct board *b)
{
    return b->series_count * b->facet_count * b->x_count;
}

/* In the order of points_index(). */
unsigned board_index(const struct board *b, unsigned facet, unsigned series, unsigned x)
{
    return (series * b->facet_count + facet) * b->x_count + x;
}

struct board_cell *board_cell(const struct board *b, const struct board_panel *p, unsigned facet,
                              unsigned series, unsigned x)
{
    return &p->cells[board_index(b, facet, series, x)];
}

const char *board_colour(const struct board *b, unsigned facet, unsigned series)
{
    return b->facets[facet].colour != NULL ? b->facets[facet].colour : b->series[series].colour;
}

bool cell_has_value(const struct board_cell *cell)
{
    return cell->state == CELL_VALUE;
}

bool board_shows(const struct board *b, const struct board_panel *p, unsigned facet,
                 unsigned series)
{
    for (unsigned x = 0; x < b->x_count; x++)
        if (board_cell(b, p, facet, series, x)->state != CELL_ABSENT)
            return true;
    return false;
}

double board_usual_width(const struct board *b)
{
    return b->has_curves ? curves_usual_width(b) : rows_usual_width(b);
}

double board_least_width(const struct board *b, const struct sheet *s)
{
    return b->has_curves ? curves_least_width(b, s) : rows_least_width(b, s);
}

static double write_form(const struct board *b, const struct sheet *s, double top, double stretch)
{
    return b->has_curves ? curves_write(b, s, top, stretch) : rows_write(b, s, top, stretch);
}

static double height_at(const struct board *b, const struct sheet *s, double stretch)
{
    struct sheet measure = *s;
    measure.out = NULL;
    return write_form(b, &measure, 0, stretch);
}

double board_height(const struct board *b, const struct sheet *s)
{
    return height_at(b, s, s->height > 0 ? 0 : 1);
}

/* The largest one with which the board fits. */
static double stretch_for(const struct board *b, const struct sheet *s, double height)
{
    double fits = 0, exceeds = STRETCH_MAX;
    if (s->cells || fabs(height_at(b, s, 1) - height) < 0.01)
        return 1;
    while (exceeds - fits > 0.005) {
        const double middle = (fits + exceeds) / 2;
        if (height_at(b, s, middle) <= height)
            fits = middle;
        else
            exceeds = middle;
    }
    return fits;
}

void board_write(const struct board *b, const struct sheet *s, double top, double height)
{
    /* In a terminal, the axis would hide the points at 0. */
    fprintf(s->out, "set key off noautotitle; set clip two; set border %d\n", !s->cells);
    (void) write_form(b, s, top, stretch_for(b, s, height));
    fputs("unset border; unset tics; unset grid; unset logscale\n"
          "plot [0:1] [0:1] NaN # draws the remaining texts\n",
          s->out);
}
