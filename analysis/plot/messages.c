/* The plot `messages`: messages per election by cluster size. Logarithmic axes show whether the
 * number grows with n or with n². */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/compare/captions.h"
#include "analysis/plot/plot.h"
#include "analysis/plot/series.h"

#define GUIDE "linecolor rgb '#aaaaaa' linewidth 3" /* as in messages.gp */

/* Puts the cluster sizes of the runs on an axis. */
static bool sizes_of(const struct plot_runs *runs, struct axis *axis)
{
    *axis = (struct axis){.key = "cluster.nodes", .kind = VALUES_COUNTS};
    for (unsigned i = 0; i < runs->count; i++) {
        unsigned at = 0;
        while (at < axis->count && axis->at[at] != runs->runs[i].nodes)
            at++;
        if (at < axis->count)
            continue;
        if (axis->count == AXIS_VALUES_MAX)
            return false;
        while (at > 0 && axis->at[at - 1] > runs->runs[i].nodes) {
            axis->at[at] = axis->at[at - 1];
            at--;
        }
        axis->at[at] = runs->runs[i].nodes;
        axis->texts[axis->count++] = "";
    }
    return true;
}

static unsigned find_size(const struct axis *axis, const struct plot_run *run)
{
    unsigned at = 0;
    while (at < axis->count && axis->at[at] != run->nodes)
        at++;
    return at;
}

/* Lines that grow with n and with n², from below the lowest point of the smallest cluster. */
static void write_guides(struct chart *chart, const struct axis *axis, const struct table *table)
{
    double least = INFINITY, largest = 0;
    unsigned first = axis->count;
    for (unsigned i = 0; i < table->count; i++) {
        const struct table_row *row = &table->rows[i];
        if (row->count == 0 || row->estimate <= 0)
            continue;
        largest = fmax(largest, row->estimate);
        least = fmin(least, row->estimate / axis->at[i % axis->count]);
        first = i % axis->count < first ? i % axis->count : first;
    }
    const double factor = caption_unit(table->metric->unit, largest).factor;
    const double from = 0.8 * least * axis->at[first] * factor;
    struct chart_axis *y = &chart->panels[chart->panel_count - 1].y;
    y->from = fmin(y->from, from);
    chart_number(chart, "smallest", axis->at[first]);
    chart_number(chart, "largest", axis->at[axis->count - 1]);
    chart_number(chart, "least", from);
    chart_entry(chart, (struct chart_entry){"growth with n", .line = GUIDE " dashtype solid"});
    chart_entry(chart, (struct chart_entry){"growth with n²", .line = GUIDE " dashtype (3,2)"});
}

static bool has_positive(const struct table *table)
{
    for (size_t i = 0; i < table->count; i++)
        if (table->rows[i].count > 0 && table->rows[i].estimate > 0)
            return true;
    return false;
}

static bool write_chart(const struct plot_runs *runs, const struct axis *axis,
                        const struct table *table, const struct plot_request *request,
                        struct chart *chart)
{
    if (!has_positive(table))
        return chart_empty(chart, "%s is 0 in all runs", table->metric->name);
    struct chart_panel *panel = series_write(chart, runs, axis, find_size, table,
                                             request->x_log == LOG_NO ? LOG_NO : LOG_YES,
                                             request->y_log == LOG_NO ? LOG_NO : LOG_YES);
    if (panel == NULL)
        return false;
    panel->x.label = "Number of nodes n";
    write_guides(chart, axis, table);
    return true;
}

/* Unless the user names a metric, the plot leaves out the start if a run has a re-election. The
 * table stays empty if it does not. */
static bool read_reelections(struct database *database, const struct plot_runs *runs,
                             const struct axis *axis, const struct plot_request *request,
                             struct table *table, struct failure *failure)
{
    static const char name[] = "messages_per_reelection";
    bool has_any = false;
    if (request->metric_count == 0 && !metric_has_reelections(database, runs, &has_any, failure))
        return false;
    return !has_any
           || series_read(database, runs, axis, find_size, metric_find(name, strlen(name)), table,
                          failure);
}

static bool build(struct database *database, struct plot_runs *runs,
                  const struct plot_request *request, struct chart *chart, struct failure *failure)
{
    static const char *const keys[] = {"cluster.nodes"};
    uint32_t metric;
    struct axis axis;
    struct table table = {0}, later = {0};
    /* Scripts read the CSV, so the data must not choose the metric of its first columns. */
    const char *name = request->metric_count > 0 ? request->metrics[0] : "messages_per_election";
    if (!metric_named(name, strlen(name), &metric, failure))
        return false;
    if (!runs_group(runs, keys, 1))
        return failure_set(failure, "out of memory");
    if (!sizes_of(runs, &axis))
        return failure_set_user(failure,
                                "there are more than %u cluster sizes, too many for one axis",
                                AXIS_VALUES_MAX);
    if (axis.count == 1)
        return chart_empty(chart,
                           "all clusters have %.0f nodes; simulate other sizes with `conclave "
                           "sweep … --vary cluster.nodes=3,5,9`",
                           axis.at[0])
               || failure_set(failure, "out of memory");
    if (!series_few(runs, &axis, find_size, failure))
        return false;
    bool good = series_read(database, runs, &axis, find_size, metric, &table, failure)
                && read_reelections(database, runs, &axis, request, &later, failure);
    if (good) {
        const struct table *drawn = has_positive(&later) ? &later : &table;
        if (request->metric_count == 0 && drawn == &table)
            chart_note(chart, "The start of each run is included.");
        series_write_csv(chart, runs, &axis, find_size, &table, drawn);
        good = write_chart(runs, &axis, drawn, request, chart)
               || failure_set(failure, "out of memory");
    }
    table_free(&later);
    table_free(&table);
    return good;
}

extern const char messages_gp[];

const struct plot_kind messages_plot = {
    .name = "messages",
    .about = "messages per re-election by cluster size, compared with n and n²",
    .script = messages_gp,
    .metrics_max = CHART_PANELS_MAX,
    .in_panels = true,
    .logs_x = true,
    .logs_y = true,
    .has_scales = true,
    .names_variants = true,
    .build = build,
};
