#include "analysis/plot/legend.h"

#include <math.h>
#include <string.h>

#include "analysis/plot/caveats.h"
#include "analysis/plot/names.h"
#include "analysis/plot/scale.h"

#define UNDRAWN_MAX 8u /* further series without a value are only counted */

struct legend_entry *legend_begin(struct chart *chart, const struct plot_runs *runs)
{
    return arena_array(&chart->arena, runs->series_count, sizeof(struct legend_entry));
}

static const char *marked_name(struct chart *chart, const struct plot_runs *runs, unsigned series)
{
    const struct phrase mark = caveats_mark(chart, runs, caveats_of_series(runs, series));
    return builder_format(&chart->arena, "%s%s%s", names_of_series(chart, runs, series),
                          *mark.text != '\0' ? "\u00a0" : "", mark.text);
}

const char *legend_text(struct chart *chart, const struct plot_runs *runs, unsigned series,
                        const char *remark)
{
    return chart_words(
        chart, runs_have_two_writers(runs, series) ? "%s (split brain)%s%s" : "%s%s%s",
        marked_name(chart, runs, series), remark == NULL ? "" : ": ", remark == NULL ? "" : remark);
}

const char *legend_row_name(struct chart *chart, const struct plot_runs *runs, unsigned series)
{
    if (!runs_have_two_writers(runs, series))
        return marked_name(chart, runs, series);
    chart_note(chart, "*\u00a0Split brain occurred.");
    return builder_format(&chart->arena, "*%s", marked_name(chart, runs, series));
}

void legend_add(struct chart *chart, const char *text, unsigned look, bool with_line)
{
    const char *style = builder_format(&chart->arena, "linetype %u", look % CHART_LOOKS + 1);
    chart_entry(chart,
                (struct chart_entry){text, .line = with_line ? style : NULL, .point = style});
}

void legend_write(struct chart *chart, const struct plot_runs *runs,
                  const struct legend_entry *entries, bool with_lines)
{
    unsigned drawn = 0, undrawn = 0;
    bool placed = true;
    for (unsigned i = 0; i < runs->series_count; i++) {
        drawn += entries[i].drawn;
        placed = placed && (!entries[i].drawn || runs_place(runs, i) < CHART_COLOURS);
    }
    /* A series keeps its place among those of the whole database. Beyond the last colour, two
     * places could look alike, so the series then take the colours in their order. */
    fprintf(chart->program, "series = %u\narray look[%u]\n", drawn, drawn);
    for (unsigned i = 0, at = 0; i < runs->series_count; i++) {
        if (!entries[i].drawn)
            continue;
        const unsigned own = runs->series_count <= CHART_COLOURS ? i : at;
        const unsigned look = placed ? runs_place(runs, i) : own;
        fprintf(chart->program, "look[%u] = %u\n", ++at, look + 1);
        legend_add(chart, legend_text(chart, runs, i, entries[i].remark), look, with_lines);
    }
    for (unsigned i = 0; i < runs->series_count; i++)
        if (!entries[i].drawn && ++undrawn <= UNDRAWN_MAX)
            chart_entry(chart, (struct chart_entry){
                                   .text = legend_text(chart, runs, i, entries[i].remark)});
    if (undrawn > UNDRAWN_MAX)
        chart_entry(chart,
                    (struct chart_entry){.text = chart_words(chart, "and %u more without a value",
                                                             undrawn - UNDRAWN_MAX)});
}

enum overlap { OVERLAP_NONE, OVERLAP_PARTLY, OVERLAP_WHOLLY };

/* Curves that only cross do not overlap. */
static enum overlap overlap_of(const double *a, const double *b, unsigned points)
{
    unsigned common = 0, close = 0, stretches = 0;
    bool before = false;
    for (unsigned i = 0; i < points; i++) {
        const bool touches = fabs(a[i] - b[i]) < SCALE_TOUCHING;
        common += !isnan(a[i]) && !isnan(b[i]);
        close += touches;
        stretches += touches && before;
        before = touches;
    }
    if (close > 0 && close == common)
        return OVERLAP_WHOLLY;
    return stretches > 0 && 8 * stretches >= points - 1 ? OVERLAP_PARTLY : OVERLAP_NONE;
}

/* A name with a comma would look like two names. */
static const char *listed_name(struct chart *chart, const struct plot_runs *runs, unsigned series)
{
    const char *name = names_of_series(chart, runs, series);
    return strchr(name, ',') == NULL ? name : builder_format(&chart->arena, "“%s”", name);
}

void legend_note_overlaps(struct chart *chart, const struct plot_runs *runs, const double *places,
                          unsigned points)
{
    bool *told = arena_array(&chart->arena, runs->series_count, sizeof *told);
    for (unsigned i = 0; told != NULL && i < runs->series_count; i++) {
        const char *names = NULL;
        const char *last = listed_name(chart, runs, i);
        bool wholly = true;
        for (unsigned k = i + 1; k < runs->series_count; k++) {
            const enum overlap o
                = overlap_of(places + (size_t) i * points, places + (size_t) k * points, points);
            if (o == OVERLAP_NONE || (told[i] && told[k]))
                continue;
            names = names == NULL ? last : builder_format(&chart->arena, "%s, %s", names, last);
            last = listed_name(chart, runs, k);
            wholly = wholly && o == OVERLAP_WHOLLY;
            told[k] = true;
        }
        if (names == NULL)
            continue;
        const char *how = wholly ? "overlap" : "partly overlap";
        if (runs->series_count > CHART_COLOURS) /* their names would fill the picture */
            chart_note(chart, "Some curves overlap.");
        else if (chart->panel_metric != NULL)
            chart_note(chart, "%s: %s and %s %s.", caption_metric(chart->panel_metric).text, names,
                       last, how);
        else
            chart_note(chart, "The curves of %s and %s %s.", names, last, how);
    }
}
