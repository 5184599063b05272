/* Explains the marks of a board in its footer: each one once, and only if it is drawn. */
#include <math.h>
#include <string.h>

#include "analysis/plot/board/reading.h"
#include "analysis/plot/scale.h"

#define VISIBLE_BAND 0.02 /* of the highest value */

struct drawn {
    bool means, percentiles;
    bool student, conservative;         /* intervals */
    bool wide_interval;                 /* of a metric */
    bool cut_interval, missing_interval;
    bool runs, events; /* as dots */
    bool zeros, hollow, cross;
    bool split_brain, lost_writes, brackets; /* of flattered cells */
};

static bool is_end(const struct board *b, const struct board_panel *p,
                   const struct board_cell *cell)
{
    return board_has_ends(b) && (size_t) (cell - p->cells + 1) % b->x_count == 0;
}

static void look_at_metric(const struct board *b, const struct board_panel *p, struct drawn *d)
{
    double highest = 0, widest = 0, highest_end = 0;
    for (const struct board_cell *cell = p->cells; cell < p->cells + board_cell_count(b); cell++) {
        highest = fmax(highest, cell->value);
        highest_end = fmax(highest_end, cell->high);
        widest = fmax(widest, cell->high - cell->low);
        d->zeros |= cell->dot_count > 1 && cell->dots[0] == 0 && *cell->detail != '\0';
        d->hollow |= cell->is_hollow;
        d->cross |= cell->fails;
        d->split_brain |= strcmp(cell->detail, BUT_SPLIT_BRAIN) == 0;
        d->lost_writes |= strcmp(cell->detail, BUT_LOST_WRITES) == 0;
        d->brackets |= cell->state == CELL_FLATTERED && is_end(b, p, cell);
    }
    d->wide_interval |= widest > (p->metric->unit == UNIT_RATIO ? 0 : VISIBLE_BAND * highest);
    d->means |= p->shows_means && (widest > 0 || !b->has_curves);
    *(p->pools_events ? &d->events : &d->runs) = true;
    d->percentiles |= !p->shows_means;
    d->student |= widest > 0 && p->uses_student;
    d->conservative |= widest > 0 && !p->uses_student;
    d->missing_interval |= p->lacks_interval;
    d->cut_interval |= highest_end > SCALE_BAR_SPAN * highest;
}

static void explain_intervals(const struct board *b, const struct drawn *d, struct chart *chart)
{
    const char *marks = b->has_curves && b->joins_points ? "Bands" : "Whiskers";
    const char *method = d->student ? "Student's t" : "confidence intervals";
    if (d->student && d->conservative)
        method = "confidence intervals, Student's t for means without an objective";
    if (d->wide_interval)
        chart_note(chart, "%s: 95\u00a0%% %s.", marks, method);
    if (d->missing_interval)
        chart_note(chart, "%s with too few values have no interval.",
                   b->has_curves ? "Points" : "Rows");
    if (d->cut_interval)
        chart_note(chart, "An interval that reaches the edge continues beyond it.");
}

void key_write(const struct board *b, struct chart *chart)
{
    struct drawn d = {0};
    for (const struct board_panel *p = b->panels; p < b->panels + b->panel_count; p++)
        if (p->metric != NULL)
            look_at_metric(b, p, &d);
    if (!b->has_curves && d.events)
        chart_note(chart, "Dots: %ssingle events.", d.runs ? "runs or " : "");
    else if (!b->has_curves)
        chart_note(chart, "Dots: runs.");
    if (d.percentiles)
        chart_note(chart, "Percentiles and maxima: of all runs together.");
    if (d.means && b->has_curves)
        chart_note(chart, "%s: means.", d.percentiles ? "Other points" : "Points");
    else if (d.means)
        chart_note(chart, "%s lines: means%s.", d.percentiles ? "Other black" : "Black",
                   d.zeros ? " of all runs, also those with 0 s" : "");
    if (b->shows_intervals)
        explain_intervals(b, &d, chart);
    if (d.cross && b->has_curves)
        chart_caution(chart, "×: the objective fails");
    if (d.hollow)
        chart_caution(chart, "Hollow: split brain in at least one run");
    const char *marks = d.brackets ? "Dashed or in brackets" : "Dashed";
    if (d.split_brain && b->joins_points)
        chart_caution(chart, chart_words(chart, "%s: split brain hides outages", marks));
    if (d.lost_writes)
        chart_caution(chart, chart_words(chart, "%s: lost writes count as successful", marks));
}
