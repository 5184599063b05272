/* The plot `sensitivity`: a metric over one varied parameter, with the figures and intervals of
 * `compare`.
 */
#include <string.h>

#include "analysis/plot/plot.h"
#include "analysis/plot/series.h"

static unsigned runs_on(const struct axis *axis, const struct plot_runs *runs)
{
    unsigned count = 0;
    for (unsigned i = 0; i < runs->count; i++)
        count += axis_find(axis, &runs->runs[i]) < axis->count;
    return count;
}

static bool write_chart(const struct plot_runs *runs, const struct axis *axis,
                        const struct table *table, const struct plot_request *request,
                        struct chart *chart)
{
    const unsigned without = runs->count - runs_on(axis, runs);
    if (series_write(chart, runs, axis, axis_find, table, request->x_log, request->y_log) == NULL)
        return chart_empty(chart, "no run has a value of %s", table->metric->name);
    series_write_csv(chart, runs, axis, axis_find, table, NULL);
    if (without > 0)
        chart_note(chart, "Left out: %s without %s.", phrase_counted(without, "run").text,
                   axis->key);
    return true;
}

/* Algorithms are better curves than places on an axis. */
static const char *choose_key(const struct plot_runs *runs, const char *wanted,
                              struct failure *failure)
{
    const char *keys[2];
    if (wanted == NULL && runs_varied(runs, keys, 2) == 2 && strcmp(keys[0], "algorithm") == 0)
        return keys[1];
    return varied_key(runs, wanted, 0, "sensitivity", failure);
}

static bool read_axis(const struct plot_runs *runs, const char *key, struct axis *axis,
                      struct failure *failure)
{
    axis_read(axis, runs, key);
    if (axis->overflow)
        return failure_set_user(failure, "%s has more than %u values, too many for one axis", key,
                                AXIS_VALUES_MAX);
    return axis->count > 1
           || failure_set_user(failure, "%s has the same value in all runs: %s", key,
                               axis->texts[0]);
}

static bool build(struct database *database, struct plot_runs *runs,
                  const struct plot_request *request, struct chart *chart, struct failure *failure)
{
    uint32_t metric;
    struct axis axis;
    struct table table = {0};
    const char *name = request->metric_count > 0 ? request->metrics[0] : NULL;
    const char *key = choose_key(runs, request->x, failure);
    if (key == NULL || !metric_choose(database, runs, name, &metric, failure)
        || !read_axis(runs, key, &axis, failure))
        return false;
    if (request->x_log == LOG_YES && axis.kind >= VALUES_RANGES)
        return failure_set_user(failure,
                                "the values of %s are no numbers, so their axis cannot be "
                                "logarithmic; use --log y or none",
                                key);
    if (!runs_group(runs, &key, 1))
        return failure_set(failure, "out of memory");
    if (!series_few(runs, &axis, axis_find, failure))
        return false;
    bool good = series_read(database, runs, &axis, axis_find, metric, &table, failure)
                && (write_chart(runs, &axis, &table, request, chart)
                    || failure_set(failure, "out of memory"));
    table_free(&table);
    return good;
}

extern const char sensitivity_gp[];

const struct plot_kind sensitivity_plot = {
    .name = "sensitivity",
    .about = "a metric over one varied parameter (--metric, --x), with 95 % confidence intervals",
    .script = sensitivity_gp,
    .metrics_max = CHART_PANELS_MAX,
    .in_panels = true,
    .takes_x = true,
    .logs_x = true,
    .logs_y = true,
    .has_scales = true,
    .names_variants = true,
    .build = build,
};
