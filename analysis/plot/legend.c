#include "analysis/plot/legend.h"

#include <string.h>

#include "analysis/plot/caveats.h"
#include "analysis/plot/letters.h"
#include "analysis/plot/names.h"

#define SHORT_NAME 8.0 /* em */
#define UNDRAWN_MAX 8u /* further series without a value are only counted */

const char *legend_text(struct chart *chart, const struct plot_runs *runs, unsigned series,
                        const char *remark)
{
    const char *name = names_of_series(chart, runs, series);
    const char *caveats = caveats_words(chart, caveats_of_series(runs, series));
    if (*caveats != '\0' && (remark == NULL || strcmp(remark, caveats) != 0))
        name = chart_words(chart, "%s (%s)", name, caveats);
    return remark == NULL ? name : chart_words(chart, "%s: %s", name, remark);
}

bool legend_names_are_short(struct chart *chart, const struct plot_runs *runs)
{
    bool are_short = runs->series_count <= CHART_COLOURS;
    for (unsigned i = 0; are_short && i < runs->series_count; i++)
        are_short = !letters_wrap(names_of_series(chart, runs, i), SHORT_NAME, 1, false).cut;
    return are_short;
}

unsigned legend_look_of_run(const struct plot_runs *runs, const struct plot_run *run)
{
    const struct plot_run *same = runs->whole != NULL ? runs_find(runs->whole, run->id) : NULL;
    return (same != NULL ? same : run)->colour;
}

unsigned legend_look(const struct plot_runs *runs, unsigned series)
{
    const struct plot_runs *whole
        = runs->whole; /* the variants of one algorithm keep their colours */
    const struct plot_run *same = whole != NULL ? runs_find(whole, runs->firsts[series]->id) : NULL;
    if (same != NULL && !whole->several_algorithms && whole->series_count <= CHART_COLOURS) {
        runs = whole;
        series = same->series;
    }
    if (runs->series_count > CHART_LOOKS)
        return series % CHART_LOOKS;
    /* The series of an algorithm share its colour, unless all are its own and they are few. */
    unsigned count = runs->series_count > CHART_COLOURS ? CHART_LOOKS : CHART_COLOURS;
    for (unsigned i = 0; i < runs->series_count; i++)
        count = runs->firsts[i]->colour != runs->firsts[0]->colour ? CHART_LOOKS : count;
    bool taken[CHART_LOOKS] = {false};
    unsigned waiting = 0, look = 0;
    for (unsigned i = 0; i < runs->series_count; i++) {
        unsigned at = legend_look_of_run(runs, runs->firsts[i]);
        while (at < count && taken[at])
            at += CHART_COLOURS;
        if (at < count && i == series)
            return at;
        if (at < count)
            taken[at] = true;
        waiting += at >= count && i < series;
    }
    for (; taken[look] || waiting > 0; look++)
        waiting -= !taken[look];
    return look;
}

const char *legend_style(struct chart *chart, unsigned look)
{
    return builder_format(&chart->arena, "linetype %u", look + 1);
}

const char *legend_objective(struct chart *chart, const char *text)
{
    static const char line[] = "linecolor rgb objective_colour linewidth 1.2 dashtype (4,3)";
    chart_entry(chart,
                (struct chart_entry){chart_words(chart, "objective: %s", text), .line = line});
    return line;
}

void legend_add(struct chart *chart, const char *text, unsigned look, bool with_line)
{
    const char *style = legend_style(chart, look);
    chart_entry(chart,
                (struct chart_entry){text, .line = with_line ? style : NULL, .point = style});
}

void legend_write(struct chart *chart, const struct plot_runs *runs,
                  const struct legend_entry *entries, bool with_lines)
{
    unsigned undrawn = 0;
    fprintf(chart->program, "series = %u\narray look[series]\n", runs->series_count);
    for (unsigned i = 0; i < runs->series_count; i++) {
        fprintf(chart->program, "look[%u] = %u\n", i + 1, entries[i].look + 1);
        if (entries[i].drawn && entries[i].text != NULL)
            legend_add(chart, entries[i].text, entries[i].look, with_lines);
    }
    for (unsigned i = 0; i < runs->series_count; i++)
        if (!entries[i].drawn && ++undrawn <= UNDRAWN_MAX)
            chart_remark(chart, entries[i].text);
    if (undrawn > UNDRAWN_MAX)
        chart_remark(chart,
                     chart_words(chart, "and %u more without a value", undrawn - UNDRAWN_MAX));
}
