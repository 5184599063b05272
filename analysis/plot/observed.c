#include "analysis/plot/observed.h"

#include <math.h>
#include <string.h>

#include "analysis/plot/shade.h"
#include "analysis/store/read/events.h"

#define ROWS_MAX 40u /* further members share the last row */
#define NAME_SIZE 256

extern const char observed_leaders_gp[];

static const char *logs_label(struct chart *chart, const struct plot_run *run)
{
    return chart_words(chart, "Time in the logs (%s)", time_scale(run->duration).unit);
}

static bool build_leaders(struct database *database, const struct plot_run *run,
                          struct chart *chart, struct failure *failure)
{
    const struct time_scale scale = time_scale(run->duration);
    char names[ROWS_MAX][NAME_SIZE];
    unsigned count = 0;
    struct stored_leadership l;
    struct selection rows = select_leaderships(database, run->id, BY_BEGIN_AND_NODE, &l, failure);
    struct chart_panel *panel = chart_panel(chart);
    chart_block(chart, "bars", "row,begin,end,node");
    while (selection_next(&rows)) {
        unsigned row = 0;
        while (row < count && row + 1 < ROWS_MAX && strcmp(names[row], l.node) != 0)
            row++;
        if (row == count)
            (void) snprintf(names[count++], NAME_SIZE, "%s",
                            row + 1 < ROWS_MAX ? l.node : "others");
        chart_cell(chart, row + 1);
        chart_cell_drawn(chart, l.begin / scale.seconds, l.begin);
        chart_cell_drawn(chart, l.end / scale.seconds, l.end);
        chart_cell_text(chart, l.node);
        chart_row_end(chart);
    }
    chart_block_end(chart);
    if (!selection_close(&rows))
        return false;
    if (count == 0)
        return chart_empty(chart, "the logs name no leader")
               || failure_set(failure, "out of memory");
    panel->y = chart_names(count, true);
    for (unsigned i = 0; i < count; i++)
        chart_mark(chart, &panel->y, i + 1, names[i]);
    panel->height = fmin(2.5 * count, 15);
    panel->x = time_axis(chart, run->duration, scale);
    panel->x.label = logs_label(chart, run);
    panel->heading = "Leaders over time";
    chart->title = chart_words(chart, "%s", run->scenario);
    chart_number(chart, "duration", run->duration / scale.seconds);
    chart->script = observed_leaders_gp;
    return true;
}

bool observed_build(const struct plot_kind *kind, struct database *database, struct plot_runs *runs,
                    const struct plot_request *request, struct chart *chart,
                    struct failure *failure)
{
    const struct plot_run *run = request->one_run ? runs_find(runs, request->run) : runs->runs;
    if (kind == plot_find("election-time"))
        return kind->build(database, runs, request, chart, failure);
    if (kind != plot_find("leadership") && kind != plot_find("storm"))
        return failure_set_user(
            failure,
            "logs lack the metrics that the plot `%s` needs; for observed runs, "
            "give --kind leadership, storm or election-time",
            kind->name);
    if (!(run->duration > 0))
        return chart_empty(chart, "the logs cover only one instant")
               || failure_set(failure, "out of memory");
    if (kind == plot_find("leadership"))
        return build_leaders(database, run, chart, failure);
    if (!kind->build(database, runs, &(struct plot_request){.one_run = true, .run = run->id}, chart,
                     failure))
        return false;
    chart->panels[0].x.label = logs_label(chart, run);
    return true;
}
