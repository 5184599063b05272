/* The plots `sensitivity`, a metric over one varied parameter, and `messages`, whose parameter is
 * the size of the cluster. */
#include <string.h>

#include "analysis/plot/board/reading.h"

/* If `drawn` is not NULL, it has the plotted values, for the last columns. */
static void write_csv(struct chart *chart, const struct points *p, const struct table *drawn)
{
    chart->has_caveats = true;
    chart_csv_block(chart, CSV_OF_SENSITIVITY,
                    drawn != NULL ? "drawn_metric,drawn_estimate,drawn_low,drawn_high,drawn_runs"
                                  : NULL);
    for (size_t i = 0, number = 0, last = SIZE_MAX; i < p->table.count; i++) {
        const size_t series = i / p->x->count, at = i % p->x->count;
        if (p->table.rows[i].count == 0)
            continue;
        number += series != last;
        last = series;
        chart_cell(chart, (double) number);
        chart_cell(chart, p->x->at[at]);
        points_write_estimate(chart, &p->table.rows[i]);
        chart_cell_text(chart, drawn != NULL ? "" : p->x->texts[at]);
        chart_cell_text(chart, p->runs->labels[series]);
        chart_caveat_cells(chart, p->table.rows[i].at_least, p->caveats[i].untested);
        if (drawn != NULL) {
            chart_cell_text(chart, drawn->metric->name);
            points_write_estimate(chart, &drawn->rows[i]);
        }
        chart_csv_row_end(chart);
    }
}

static bool has_value(const struct table *table, bool above_zero)
{
    for (size_t i = 0; i < table->count; i++)
        if (table->rows[i].count > 0 && (!above_zero || table->rows[i].estimate > 0))
            return true;
    return false;
}

/* Without a name, `messages` leaves out the start if a run has a re-election, and follows the table
 * in a study of one election. Scripts read the CSV, so the data must not choose the metric of its
 * first columns. */
static bool add_metric(struct database *database, struct board_plan *plan, const char *name,
                       bool is_one_of_many, struct chart *chart, struct failure *failure)
{
    struct points named = {plan->runs, .x = &plan->x}, other = named;
    const bool chooses = plan->has_guides && name == NULL;
    uint32_t metric;
    bool has_later = false;
    bool good = metric_choose(database, plan->runs, chooses ? "messages_per_election" : name,
                              &metric, failure)
                && points_read(database, &named, metric, chart, failure);
    const struct study *study = &plan->runs->contenders->study;
    const bool is_of_election = chooses && study->kind == STUDY_OF_ELECTION;
    if (good && chooses && !is_of_election)
        good = metric_has_reelections(database, plan->runs, &has_later, failure);
    const char *better = is_of_election ? study->costs.texts[0] : "messages_per_reelection";
    if (good && (has_later || is_of_election))
        good = metric_choose(database, plan->runs, better, &metric, failure)
               && points_read(database, &other, metric, chart, failure);
    const struct table *drawn = has_value(&other.table, true) ? &other.table : &named.table;
    if (chooses && drawn == &named.table)
        chart_note(chart, "The start of each run is included.");
    if (good) {
        chart->panel_metric = is_one_of_many ? drawn->metric : NULL;
        plan->metrics[plan->metric_count++] = (uint32_t) (drawn->metric - metric_infos);
        write_csv(chart, &named, plan->has_guides ? drawn : NULL);
    }
    if (good && !has_value(drawn, plan->has_guides))
        (void) chart_empty(chart,
                           plan->has_guides ? "%s is 0 in all runs" : "no run has a value of %s",
                           drawn->metric->name);
    table_free(&other.table);
    table_free(&named.table);
    return good;
}

/* An overlay, and a label such as "raft, 3 nodes=small", refer to the curves of a single panel. */
static bool needs_one_panel(const struct plot_request *request)
{
    bool needs = request->overlay != NULL;
    for (unsigned i = 0; i < request->label_count; i++) {
        const char *comma = strstr(request->labels[i], ", ");
        needs |= comma != NULL && strchr(comma, '=') != NULL;
    }
    return needs && request->series == NULL;
}

/* Replaces the x axis of the CSV by that of the factors, if they have one. */
static bool arrange(struct board_plan *plan, const struct plot_request *request,
                    struct failure *failure)
{
    /* A script that gives a range or a label must not get them on another setting. */
    const bool describes_x
        = request->series == NULL && (request->x_range != NULL || request->x_label != NULL);
    const bool keeps_x
        = plan->has_guides || request->x != NULL || needs_one_panel(request) || describes_x;
    if (!keeps_x && !plan_assign(plan, request, NULL, failure))
        return false;
    if (plan_x_key(plan) != NULL)
        return axis_read_varied(&plan->x, plan->runs, plan_x_key(plan), failure);
    return needs_one_panel(request) || plan_assign(plan, request, plan->x.key, failure);
}

static bool build(struct database *database, struct board_plan *plan,
                  const struct plot_request *request, struct chart *chart, struct failure *failure)
{
    const unsigned count = request->metric_count;
    runs_group(plan->runs, &plan->x.key, 1);
    bool good = true;
    for (unsigned i = 0; good && (i == 0 || i < count); i++)
        good = add_metric(database, plan, count > 0 ? request->metrics[i] : NULL, count > 1, chart,
                          failure);
    if (!good || chart->empty != NULL)
        return good;
    plan->objectives = runs_objectives(database, plan->runs, &chart->arena, failure);
    if (plan->objectives == NULL)
        return false;
    return arrange(plan, request, failure) && board_read(database, plan, request, chart, failure);
}

static bool build_sensitivity(struct database *database, struct plot_runs *runs,
                              const struct plot_request *request, struct chart *chart,
                              struct failure *failure)
{
    struct board_plan plan = {runs, .x_log = request->x_log, .y_log = request->y_log};
    const char *keys[2];
    /* Scripts read the CSV, so its x stays the first key after the algorithm. */
    const bool skips_first = runs_varied(runs, keys, 2) == 2 && strcmp(keys[0], "algorithm") == 0;
    const char *key = varied_key(runs, request->x, skips_first, "sensitivity", failure);
    return key != NULL && axis_read_varied(&plan.x, runs, key, failure)
           && build(database, &plan, request, chart, failure);
}

static bool build_messages(struct database *database, struct plot_runs *runs,
                           const struct plot_request *request, struct chart *chart,
                           struct failure *failure)
{
    struct board_plan plan
        = {runs, .x_log = request->x_log == LOG_NO ? LOG_NO : LOG_YES,
           .y_log = request->y_log == LOG_NO ? LOG_NO : LOG_YES, .has_guides = true};
    axis_read(&plan.x, runs, NULL);
    if (plan.x.count == 1)
        return chart_empty(chart,
                           "all clusters have %.0f nodes; simulate other sizes with `conclave "
                           "sweep … --vary cluster.nodes=3,5,9`",
                           plan.x.at[0]);
    return axis_read_varied(&plan.x, runs, NULL, failure)
           && build(database, &plan, request, chart, failure);
}

const struct plot_kind sensitivity_plot = {
    .name = "sensitivity",
    .about = "a metric over one varied parameter (--metric, --x), with 95 % confidence intervals",
    .metrics_max = PLOT_METRICS_MAX,
    .in_panels = true,
    .takes_series = true,
    .has_intervals = true,
    .takes_x = true,
    .logs_y = true,
    .has_scales = true,
    .names_variants = true,
    .needs_all_runs = true,
    .build = build_sensitivity,
};

const struct plot_kind messages_plot = {
    .name = "messages",
    .about = "messages per re-election by cluster size, compared with n, n log n and n²",
    .metrics_max = PLOT_METRICS_MAX,
    .in_panels = true,
    .takes_series = true,
    .has_intervals = true,
    .logs_y = true,
    .has_scales = true,
    .names_variants = true,
    .needs_all_runs = true,
    .build = build_messages,
};
