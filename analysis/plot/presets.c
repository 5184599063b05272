#include "analysis/plot/presets.h"

#include <string.h>

#include "analysis/plot/board/board.h"
#include "analysis/plot/points.h"

extern const struct plot_kind overview_plot, distribution_plot;

/* The options that they take. */
#define AS_DISTRIBUTION .has_scales = true, .names_variants = true
#define AS_CURVES                                                                                  \
    .metrics_max = PLOT_METRICS_MAX, .in_panels = true, .takes_series = true,                      \
    .has_intervals = true, .logs_y = true, .has_scales = true, .names_variants = true,             \
    .needs_all_runs = true

const struct plot_kind plot_presets[PRESET_COUNT] = {
    [PRESET_DOWNTIME] = {
        "downtime",
        "cumulative distribution of outage lengths for each variant, with p50, p90, p99",
        AS_DISTRIBUTION,
        .preset = {&distribution_plot, "outage", .style = STYLE_CDF},
    },
    [PRESET_ELECTION_TIME] = {
        "election-time",
        "cumulative distribution of re-election times for each variant, with p50, p90, p99",
        AS_DISTRIBUTION,
        .metrics_max = 1,
        .preset = {&distribution_plot, "reelection_time", "election_time", .style = STYLE_CDF},
    },
    [PRESET_SENSITIVITY] = {
        "sensitivity",
        "a metric over one varied parameter (--metric, --x), with 95 % confidence intervals",
        AS_CURVES,
        .takes_x = true,
        .preset = {&overview_plot, .curves = CURVES_OVER_SETTING},
    },
    [PRESET_MESSAGES] = {
        "messages",
        "messages per re-election by cluster size, compared with n, n log n and n²",
        AS_CURVES,
        .preset = {&overview_plot, "messages_per_reelection", "messages_per_election",
                   .curves = CURVES_OVER_SIZE, .log = LOG_YES},
    },
};

/* The metric of a request that names none. NULL: *failure says why. */
static const char *usual_metric(const struct plot_preset *preset, struct database *database,
                                const struct plot_runs *runs, struct failure *failure)
{
    uint32_t metric;
    bool has_reelections;
    if (preset->metric == NULL)
        return metric_choose(database, runs, NULL, &metric, failure) ? metric_infos[metric].name
                                                                     : NULL;
    if (preset->with_start == NULL)
        return preset->metric;
    if (preset->curves == CURVES_OVER_SIZE && runs->contenders->study.kind == STUDY_OF_ELECTION)
        return runs->contenders->study.costs.texts[0]; /* as in the table */
    if (!metric_has_reelections(database, runs, &has_reelections, failure))
        return NULL;
    return has_reelections ? preset->metric : preset->with_start;
}

static bool has_value(const struct board *b, const struct board_panel *p, bool above_zero)
{
    for (const struct board_cell *c = p->cells; c < p->cells + board_cell_count(b); c++)
        if (above_zero ? c->value > 0 : cell_has_value(c) || c->state == CELL_NO_LEADER)
            return true;
    return false;
}

/* The curves are all that such a plot is for. */
static void check_curves(const struct board *b, bool above_zero, struct chart *chart)
{
    for (const struct board_panel *p = b->panels; p < b->panels + b->panel_count; p++)
        if (p->metric != NULL && !has_value(b, p, above_zero))
            (void) chart_empty(chart,
                               above_zero ? "%s is 0 in all runs" : "no run has a value of %s",
                               p->metric->name);
}

bool preset_build(const struct plot_kind *kind, struct database *database, struct plot_runs *runs,
                  const struct plot_request *request, struct chart *chart, struct failure *failure)
{
    const struct plot_preset *preset = &kind->preset;
    const bool is_named = request->metric_count > 0;
    const char *metric
        = is_named ? request->metrics[0] : usual_metric(preset, database, runs, failure);
    if (metric == NULL)
        return false;
    const bool has_start = preset->with_start != NULL && strcmp(metric, preset->with_start) == 0;
    const bool has_two_metrics = preset->with_start != NULL && !kind->in_panels;
    if (has_two_metrics && !has_start && strcmp(metric, preset->metric) != 0)
        return failure_set_user(
            failure, "plot kind `%s` takes --metric %s or %s, which includes the start; not `%s`",
            kind->name, preset->metric, preset->with_start, metric);
    if (has_start && (!is_named || has_two_metrics))
        chart_note(chart, "The start of each run is included.");

    struct plot_request full = *request;
    full.metrics = is_named ? request->metrics : &metric;
    full.metric_count = is_named ? request->metric_count : 1;
    full.has_usual_metric = !is_named;
    full.style = preset->style;
    full.has_style = true;
    full.curves = preset->curves;
    full.x_log = request->x_log == LOG_AUTOMATIC ? preset->log : request->x_log;
    full.y_log = request->y_log == LOG_AUTOMATIC ? preset->log : request->y_log;
    if (!preset->kind->build(database, runs, &full, chart, failure))
        return false;
    if (chart->panels->board != NULL)
        check_curves(chart->panels->board, preset->log == LOG_YES, chart);
    return true;
}
