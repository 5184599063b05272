/* Explains the marks of a board in its footer: each one once, and only if it is drawn. */
#include <math.h>

#include "analysis/plot/board/reading.h"
#include "analysis/plot/scale.h"

#define VISIBLE_BAND 0.02 /* of the highest value */

struct drawn {
    bool means, percentiles;
    bool student, conservative; /* intervals */
    bool wide_interval;         /* of a metric */
    bool cut_interval, missing_interval;
    bool runs, events; /* as dots */
    bool hollow, cross;
    bool sign;          /* of split brain, after a value */
    bool hides_outages; /* a hollow mark is one of a time that split brain shortens */
};

static void look_at_metric(const struct board *b, const struct board_panel *p, struct drawn *d)
{
    double highest = 0, widest = 0, highest_end = 0;
    const bool writes_last_values = !b->has_curves || (board_has_ends(b) && !b->has_answer);
    bool has_value = false;
    for (const struct board_cell *cell = p->cells; cell < p->cells + board_cell_count(b); cell++) {
        highest = fmax(highest, cell->value);
        highest_end = fmax(highest_end, cell->high);
        widest = fmax(widest, cell->high - cell->low);
        has_value |= cell_has_value(cell);
        d->hollow |= cell->is_hollow;
        d->cross |= cell->fails;
        const bool is_last = (size_t) (cell - p->cells + 1) % b->x_count == 0;
        d->hides_outages |= cell->may_look_better;
        d->sign |= cell->may_look_better && is_last && writes_last_values;
    }
    if (!has_value)
        return;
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
    const char *method = d->student ? "intervals (Student's t)" : "confidence intervals";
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

static void explain_hollow(const struct board *b, const struct drawn *d, struct chart *chart)
{
    const char *text
        = chart_words(chart, "%s split brain%s", b->has_curves ? "some runs had" : "run with",
                      d->hides_outages ? ", which can hide outages" : "");
    chart_entry(
        chart, (struct chart_entry){text, .letter = "!",
                                    .point = "linecolor rgb grey pointtype 6 pointsize 0.7 * dot"});
}

void key_write(const struct board *b, struct chart *chart)
{
    struct drawn d = {0};
    for (const struct board_panel *p = b->panels; p < b->panels + b->panel_count; p++)
        if (p->metric != NULL)
            look_at_metric(b, p, &d);
    if (!b->has_curves && d.events)
        chart_note(chart, "Dots: %ssingle events.", d.runs ? "runs or " : "");
    else if (!b->has_curves && d.runs)
        chart_note(chart, "Dots: runs.");
    for (const struct board_panel *p = b->panels; p < b->panels + b->panel_count; p++)
        if (p->metric != NULL && !p->shows_means)
            chart_note(chart, "%s: of all runs together.", p->title);
    if (d.means && b->has_curves)
        chart_note(chart, "%s: means.", d.percentiles ? "Other points" : "Points");
    else if (d.means)
        chart_note(chart, "%s lines: means.", d.percentiles ? "Other black" : "Black");
    explain_intervals(b, &d, chart);
    if (d.cross && b->has_curves)
        chart_caution(chart, "×: the objective fails");
    if (d.sign)
        chart_caution(chart, "!: split brain");
    if (d.hollow)
        explain_hollow(b, &d, chart);
}
