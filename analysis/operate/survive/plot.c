/* The picture of `survive`: the worst outcome for each kind of failure and each variant. */
#include <string.h>

#include "analysis/operate/survive/print.h"
#include "analysis/plot/plot.h"

extern const char survive_gp[];

static unsigned shade_of(const struct outcome *o)
{
    if (problems_have(&o->problems, PROBLEM_VIOLATION))
        return OUTCOME_SPLIT_BRAIN;
    return o->problems.runs == 0 ? OUTCOME_KIND_COUNT : outcome_kind(o);
}

/* Such as "2+2+1". */
static bool is_named_by_regions(struct chart *chart, const struct survey *survey)
{
    const struct scenario *s = survey->testbed.source;
    const char *sizes = "";
    for (uint32_t i = 0; s != NULL && i < s->region_count; i++)
        sizes = chart_words(chart, "%s+%u", sizes, s->regions[i].count);
    return *sizes != '\0' && strcmp(sizes + 1, survey->name) == 0;
}

static void write_chart(const struct surveys *all, const enum case_kind *kinds, unsigned count,
                        struct chart *chart)
{
    struct chart_panel *panel = chart_panel(chart);
    panel->x = chart_names(count, false);
    panel->y = chart_names(all->count, true);
    for (unsigned column = 0; column < count; column++)
        chart_mark(chart, &panel->x, column + 1, case_words[kinds[column]].label);
    panel->y.label = "Nodes per region";
    for (unsigned row = 0; row < all->count; row++) {
        chart_mark(chart, &panel->y, row + 1, all->list[row].name);
        panel->y.label = is_named_by_regions(chart, &all->list[row]) ? panel->y.label : NULL;
    }
    chart_block(chart, "cells");
    for (unsigned row = 0; row < all->count; row++)
        for (unsigned column = 0; column < count; column++) {
            const struct outcome o = survey_outcome(&all->list[row], kinds[column]);
            chart_cell(chart, column + 1.0);
            chart_cell(chart, row + 1.0);
            chart_cell_text(chart, outcome_phrase(&o).text);
            chart_cell_text(
                chart, problems_worst(&o.problems) == PROBLEM_LOST_WRITES ? "loses writes" : "");
            CHART_ROW(chart, shade_of(&o));
        }
    chart_block_end(chart);
    chart->title = "Which failures does the cluster survive?";
    chart->wide = true;
    panel->heading = "Longest interruption of the trials, with worst-case leader placement";
    panel->height = panel->least_height = 3.6 * all->count;
    panel->least_width = 5.6 * count;
}

bool survive_draw(const struct surveys *all, const char *path, FILE *file, struct failure *failure)
{
    static const struct plot_kind kind = {.name = "survive", .script = survive_gp};
    enum case_kind kinds[CASE_KIND_COUNT];
    struct chart chart = {0};
    const unsigned count = surveys_kinds(all, kinds);
    if (count == 0)
        return failure_set_user(failure, "there is nothing to draw, because no failure was tried");
    chart_begin(&chart);
    write_chart(all, kinds, count, &chart);
    chart_finish(&chart);
    const bool good = plot_draw(&kind, &chart, plot_format_find(path), file, failure);
    chart_free(&chart);
    return good;
}
