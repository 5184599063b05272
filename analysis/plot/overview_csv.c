#include "analysis/plot/overview_csv.h"

#include <string.h>

#include "analysis/plot/board/board.h"

#define METRICS_OF_ROWS 5u /* only objectives and problems add further ones */
#define METRICS_OF_CURVES 4u
#define WRITE_OUTAGE "write_outage.total"

/* In the order of their rows. */
static const struct usual_metric {
    const char *name;
    bool is_problem; /* any value above 0 is one */
} usual[] = {
    {"failover_time.p50", false},
    {"downtime.total", false},
    {"effective_split_brain_time", true},
    {"lost_writes", true},
    {"safety_violations", true},
    {"storms", true},
    {WRITE_OUTAGE, false},
    {"leader_changes", false},
    {"messages_per_second", false}, /* must be the last one */
};
#define USUAL (sizeof usual / sizeof *usual)

/* ---- Choosing the metrics -------------------------------------------------------------------- */

/* A brief overlap of leaders during a handover has a time, but is no split brain. */
static bool has_problem(const struct points *p, size_t at, const struct usual_metric *u)
{
    if (strcmp(p->table.metric->name, "downtime.total") == 0)
        return p->caveats[at].stays_down;
    const bool is_overlap = strcmp(u->name, "effective_split_brain_time") == 0;
    return u->is_problem && p->table.rows[at].estimate > 0
           && (!is_overlap || p->caveats[at].split_brain);
}

enum rank { RANK_NONE, RANK_VALUE, RANK_DIFFERENCE, RANK_PROBLEM };

static enum rank rank_of(const struct points *p, const struct usual_metric *u)
{
    bool has_value = false, differs = false;
    for (size_t i = 0; i < p->table.count; i++) {
        if (has_problem(p, i, u) || (p->table.rows[i].at_least && !u->is_problem))
            return RANK_PROBLEM;
        has_value |= p->table.rows[i].count > 0 || (u == usual && points_lack_leader(p, i));
        differs |= !values_alike(p->table.rows->estimate, p->table.rows[i].estimate)
                   || points_lack_leader(p, i);
    }
    if (u->is_problem || !has_value)
        return RANK_NONE;
    return differs ? RANK_DIFFERENCE : RANK_VALUE;
}

static bool has_metric(const struct board_plan *plan, uint32_t metric)
{
    for (unsigned i = 0; i < plan->metric_count; i++)
        if (plan->metrics[i] == metric)
            return true;
    return false;
}

static void add_metric(struct board_plan *plan, uint32_t metric)
{
    if (!has_metric(plan, metric) && plan->metric_count < PLOT_METRICS_MAX)
        plan->metrics[plan->metric_count++] = metric;
}

/* A run that never had a leader has no downtime. A mean of the luckier runs would make the
 * worst variant look good. */
static const char *shown_for(const struct plot_runs *runs, const char *metric)
{
    if (strcmp(metric, "downtime.total") != 0)
        return metric;
    for (uint32_t g = 0; g < runs->groups->count; g++) {
        const struct problem_sums *sums = &runs->contenders->all[g].sums;
        if (sums->never_led > 0 && sums->never_led < sums->runs)
            return "availability";
    }
    return metric;
}

/* It takes the place of no other metric. With `ends_with_messages`, these stay last. */
static void add_write_outage(struct board_plan *plan, bool ends_with_messages)
{
    const uint32_t metric = metric_find(WRITE_OUTAGE, strlen(WRITE_OUTAGE));
    const unsigned place = plan->metric_count;
    add_metric(plan, metric);
    if (ends_with_messages && plan->metric_count > place) {
        plan->metrics[place] = plan->metrics[place - 1];
        plan->metrics[place - 1] = metric;
    }
}

struct ranking { /* of the usual metrics */
    uint32_t metrics[USUAL];
    enum rank ranks[USUAL];
};

static bool rank_metrics(struct database *database, struct plot_runs *runs, struct ranking *into,
                         struct chart *chart, struct failure *failure)
{
    bool good = true;
    for (size_t i = 0; good && i < USUAL; i++) {
        struct points p = {.runs = runs};
        const char *name = shown_for(runs, usual[i].name);
        into->metrics[i] = metric_find(name, strlen(name));
        good = points_read(database, &p, into->metrics[i], chart, failure);
        into->ranks[i] = rank_of(&p, &usual[i]);
        table_free(&p.table);
    }
    return good;
}

static void add_objectives(struct board_plan *plan, unsigned most)
{
    for (uint32_t g = 0; g < plan->runs->groups->count; g++)
        for (size_t i = 0; i < plan->objectives[g].count && plan->metric_count < most; i++)
            add_metric(plan, (uint32_t) (plan->objectives[g].all[i].metric - metric_infos));
}

static void choose_metrics(struct board_plan *plan, const struct ranking *ranking, unsigned most)
{
    const enum rank *ranks = ranking->ranks;
    unsigned counts[RANK_PROBLEM + 1] = {0};
    bool ends_with_messages = false;
    for (size_t i = 0; i < USUAL; i++)
        counts[ranks[i]]++;
    if (counts[RANK_PROBLEM] < PLOT_METRICS_MAX)
        add_objectives(plan, PLOT_METRICS_MAX - counts[RANK_PROBLEM]);
    const bool others_differ = counts[RANK_DIFFERENCE] + counts[RANK_PROBLEM] > 1;
    const enum rank wanted = counts[RANK_DIFFERENCE] > 0 ? RANK_DIFFERENCE : RANK_VALUE;

    for (size_t i = 0; i < USUAL; i++) {
        const bool has_room = plan->metric_count + counts[RANK_PROBLEM] < most;
        const unsigned before = plan->metric_count;
        if (ranks[i] == RANK_PROBLEM || (ranks[i] == wanted && has_room))
            add_metric(plan, ranking->metrics[i]);
        ends_with_messages = i == USUAL - 1 && others_differ && plan->metric_count > before;
        counts[ranks[i]]--;
    }
    if (contenders_write_outside(plan->runs->contenders))
        add_write_outage(plan, ends_with_messages);
}

static unsigned most_metrics(const struct factors *f, const char *key)
{
    bool has_axis = key != NULL && f->count < 3;
    for (unsigned i = 0; i < f->count; i++)
        has_axis |= f->all[i].kind != VALUES_NAMES;
    const bool are_few = f->count <= 3 && factors_levels(f, FACTOR_SERIES) <= CHART_COLOURS;
    return has_axis && are_few ? METRICS_OF_CURVES : METRICS_OF_ROWS;
}

/* ---- Writing --------------------------------------------------------------------------------- */

static bool write_rows(struct database *database, const struct plot_runs *runs, uint32_t metric,
                       struct chart *chart, struct failure *failure)
{
    struct points p = {.runs = runs};
    const bool good = points_read(database, &p, metric, chart, failure);
    chart->has_caveats = true;
    chart->panel_metric = &metric_infos[metric];
    chart_csv_block(chart, CSV_OF_OVERVIEW, NULL);
    for (unsigned i = 0; good && i < runs->series_count; i++) {
        chart_cell_text(chart, runs->labels[i]);
        points_write_estimate(chart, &p.table.rows[i]);
        chart_caveat_cells(chart, p.table.rows[i].at_least, p.caveats[i].untested);
        chart_csv_row_end(chart);
    }
    table_free(&p.table);
    return good;
}

/* Writes the rows of a metric, unless `is_written` shows that the file has them. */
static bool write_once(struct database *database, const struct plot_runs *runs, uint32_t metric,
                       bool *is_written, struct chart *chart, struct failure *failure)
{
    const bool is_new = !is_written[metric];
    is_written[metric] = true;
    return !is_new || write_rows(database, runs, metric, chart, failure);
}

bool overview_csv_write(struct database *database, const struct board_plan *plan, const char *key,
                        bool *is_written, struct chart *chart, struct failure *failure)
{
    struct board_plan listed = *plan;
    struct text_list costs = {0};
    runs_group(plan->runs, NULL, 0);
    if (plan->metric_count == 0) {
        struct ranking ranking;
        if (!rank_metrics(database, plan->runs, &ranking, chart, failure))
            return false;
        choose_metrics(&listed, &ranking, most_metrics(&plan->factors, key));
        costs = plan->runs->contenders->study.costs;
    }
    bool good = true;
    for (unsigned i = 0; good && i < listed.metric_count; i++) {
        is_written[listed.metrics[i]] = true;
        good = write_rows(database, plan->runs, listed.metrics[i], chart, failure);
    }
    for (unsigned i = 0; good && i < costs.count; i++) {
        const uint32_t metric = metric_find(costs.texts[i], strlen(costs.texts[i]));
        good = write_once(database, plan->runs, metric, is_written, chart, failure);
    }
    return good;
}

bool overview_csv_add_drawn(struct database *database, struct plot_runs *runs, bool *is_written,
                            struct chart *chart, struct failure *failure)
{
    const struct board *board = chart->panel_count > 0 ? chart->panels->board : NULL;
    bool good = true;
    runs_group(runs, NULL, 0);
    for (unsigned i = 0; good && board != NULL && i < board->panel_count; i++) {
        const struct metric_info *metric = board->panels[i].metric;
        if (metric != NULL)
            good = write_once(database, runs, (uint32_t) (metric - metric_infos), is_written, chart,
                              failure);
    }
    return good;
}
