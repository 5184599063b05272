#include "analysis/plot/points.h"

#include <math.h>
#include <string.h>

#include "analysis/compare/answer/answer.h"
#include "analysis/plot/rates.h"
#include "analysis/rate/words.h"
#include "analysis/store/read/metrics.h"
#include "analysis/variants/captions.h"
#include "analysis/variants/table.h"

bool metric_choose(struct database *database, const struct plot_runs *runs, const char *name,
                   uint32_t *metric, struct failure *failure)
{
    if (name == NULL) {
        unsigned count = 0;
        struct stored_value value;
        struct selection values = select_values(database, "lost_time", &value, failure);
        while (selection_next(&values))
            count += runs_find(runs, value.run) != NULL;
        if (!selection_close(&values))
            return false;
        name = count == runs->count ? "lost_time" : "availability";
    }
    return metric_named(name, strlen(name), metric, failure);
}

bool metric_has_reelections(struct database *database, const struct plot_runs *runs, bool *has,
                            struct failure *failure)
{
    unsigned stored = 0, measured = 0;
    struct stored_value value;
    struct selection values = select_values(database, "reelection_time.max", &value, failure);
    while (selection_next(&values)) {
        const struct plot_run *run = runs_find(runs, value.run);
        stored += run != NULL;
        measured += run != NULL && !run->ended_early && !isnan(value.value);
    }
    *has = stored == runs->count && measured > 0;
    return selection_close(&values);
}

static unsigned count_of(const struct axis *axis)
{
    return axis == NULL ? 1 : axis->count;
}

uint32_t points_index(const struct points *p, unsigned series, unsigned x, unsigned y)
{
    const unsigned ys
        = p->facets != NULL ? factors_levels(p->facets, FACTOR_PANEL) : count_of(p->y);
    return (series * ys + y) * count_of(p->x) + x;
}

uint32_t points_place(const struct points *p, const struct plot_run *run)
{
    const unsigned x = p->x == NULL ? 0 : axis_find(p->x, run);
    if (p->facets != NULL) {
        if (run->group == GROUP_NONE || !factors_show(p->facets, run->group) || x == count_of(p->x))
            return GROUP_NONE;
        return points_index(p, run->series, x,
                            factors_level_of(p->facets, FACTOR_PANEL, run->group));
    }
    const unsigned y = p->y == NULL ? 0 : axis_find(p->y, run);
    return x < count_of(p->x) && y < count_of(p->y) ? points_index(p, run->series, x, y)
                                                    : GROUP_NONE;
}

static uint32_t place_complete(const void *context, int64_t id)
{
    const struct points *p = context;
    const struct plot_run *run = caveats_complete_run(p->runs, id);
    return run == NULL ? GROUP_NONE : points_place(p, run);
}

bool points_read(struct database *database, struct points *p, uint32_t metric, struct chart *chart,
                 struct failure *failure)
{
    const uint32_t count = points_index(p, p->runs->series_count, 0, 0);
    p->caveats = arena_array(&chart->arena, count, sizeof *p->caveats);
    for (unsigned i = 0; i < p->runs->count; i++) {
        const uint32_t at = points_place(p, &p->runs->runs[i]);
        if (at < count)
            caveats_add(&p->caveats[at], &p->runs->runs[i]);
    }
    const bool good = table_read_by(database, &metric_infos[metric], count, place_complete, p,
                                    &p->table, failure);
    if (good)
        table_set_intervals(&p->table, chart->interval);
    for (size_t i = 0; good && i < p->table.count; i++)
        if (table_p99_is_longest(&p->table, &p->table.rows[i]))
            chart_caution(chart, P99_IS_LONGEST);
    return good;
}

bool points_take_rates(struct database *database, struct plot_runs *runs, struct points *p,
                       struct failure *failure)
{
    if (!rates_are_about(p->table.metric))
        return true;
    if (runs_answer(database, runs, failure) == NULL)
        return false;
    for (size_t i = 0; i < p->table.count && rates_exist(runs->answer); i++)
        p->has_rates |= rates_find(runs, &p->caveats[i]) != NULL;
    for (size_t i = 0; i < p->table.count && p->has_rates; i++) {
        struct table_row *row = &p->table.rows[i];
        const struct rate *rate = rates_find(runs, &p->caveats[i]);
        table_row_free(row);
        *row = (struct table_row){.runs = p->caveats[i].runs};
        if (rate == NULL)
            continue;
        row->count = (size_t) rate->runs;
        row->estimate = rate->per_day.value;
        row->low = rate->per_day.low;
        row->high = rate_has_upper_end(rate) ? rate->per_day.high : (double) INFINITY;
    }
    return true;
}

struct phrase points_rate_text(const struct points *p, size_t at)
{
    return rate_cell(rates_find(p->runs, &p->caveats[at]), rates_unit(p->runs->answer));
}

struct phrase points_caption(const struct points *p)
{
    return p->has_rates ? phrase_format("False failovers") : caption_metric(p->table.metric);
}

bool points_lack_leader(const struct points *p, size_t at)
{
    const struct table_row *row = &p->table.rows[at];
    return caveats_never_led(p->caveats[at])
           && (row->count == 0 || row->estimate == 0
               || metric_gains_from_split_brain(p->table.metric));
}

bool points_have_value(const struct points *p, size_t at)
{
    return p->table.rows[at].count > 0 && !points_lack_leader(p, at);
}

struct limit points_limit(const struct points *p, size_t at)
{
    const struct caveats *c = &p->caveats[at];
    const struct objective_verdict *worst = NULL;
    if (p->objectives == NULL || c->runs == c->ended_early)
        return (struct limit){.value = NAN};
    const struct objective_verdicts *own = &p->objectives[c->run->group];
    for (size_t i = 0; i < own->count; i++)
        if (own->all[i].metric == p->table.metric
            && (worst == NULL || own->all[i].result > worst->result))
            worst = &own->all[i];
    if (worst == NULL)
        return (struct limit){.value = NAN};
    const double seconds_per_run = c->simulated / (c->runs - c->ended_early);
    const double scale = worst->per > 0 ? seconds_per_run / worst->per : 1;
    /* The answer is that of all runs of a group, which a plot can divide by drawn settings. */
    const bool is_part = c->runs < p->runs->groups->groups[c->run->group].runs;
    return (struct limit){worst->limit * scale, worst->text,
                          is_part ? OBJECTIVE_NOT_TESTED : worst->result};
}

struct point_bar points_bar(const struct table_row *row)
{
    if (table_row_is_constant(row))
        return (struct point_bar){row->estimate, row->estimate};
    return (struct point_bar){row->low, row->high};
}

void points_note_constants(struct chart *chart, const struct table *table)
{
    for (const struct table_row *row = table->rows; row < table->rows + table->count; row++)
        if (row->runs > 0 && table_row_is_constant(row))
            chart_note(chart, "A point has no bar if " ALL_RUNS_AGREE ".");
}

void points_note_runs(struct chart *chart, const struct table *table, const char *point,
                      bool with_bars)
{
    uint64_t least = UINT64_MAX, most = 0, open = 0;
    bool some = false, all = true, lacks_values = false;
    for (const struct table_row *row = table->rows; row < table->rows + table->count; row++) {
        if (row->runs == 0)
            continue;
        /* Elections are pooled over all runs. Any other value comes only from the runs that have
         * it. */
        const uint64_t runs = table->of_elections || row->count == 0 ? row->runs : row->count;
        lacks_values |= runs < row->runs;
        least = runs < least ? runs : least;
        most = runs > most ? runs : most;
        open += table->of_elections ? row->censored : 0;
        if (row->count == 0 || table_row_is_constant(row))
            continue;
        some = some || (isfinite(row->low) && isfinite(row->high));
        all = all && isfinite(row->low) && isfinite(row->high);
    }
    const struct phrase from = least < most ? phrase_format("%llu to ", (unsigned long long) least)
                                            : (struct phrase){""};
    if (lacks_values)
        chart_note(chart, "%s: %s%s per %s.", caption_metric(table->metric).text, from.text,
                   phrase_counted(most, "run").text, point);
    else if (most > 0)
        chart_note(chart, "%s%s per %s.", from.text, phrase_counted(most, "run").text, point);
    if (with_bars && some && table->interval == INTERVAL_STANDARD)
        chart_note(chart, "Bars of means: 95\u00a0%% Student's t.");
    else if (with_bars && some)
        chart_note(chart, "Bars: 95\u00a0%% confidence intervals.");
    if (with_bars)
        points_note_constants(chart, table);
    if (with_bars && !all)
        chart_note(chart, "Points with too few values have no bar.");
    if (open > 0)
        chart_note(chart, "%s: %llu did not end within a run.", caption_metric(table->metric).text,
                   (unsigned long long) open);
}

void points_write_estimate(struct chart *chart, const struct table_row *row)
{
    chart_cell(chart, row->count > 0 ? row->estimate : (double) NAN);
    chart_cell(chart, row->count > 0 ? row->low : (double) NAN);
    chart_cell(chart, row->count > 0 ? row->high : (double) NAN);
    chart_cell(chart, (double) row->count);
}
