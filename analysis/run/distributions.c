#include "analysis/run/distributions.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/problems/untested.h"
#include "analysis/store/read/figures.h"
#include "sim/observe/metric_traits.h"

#define USUAL_METRIC "failover_time.p50"

struct summed_metric {
    const struct metric_info *metric;
    bool is_asked;
    struct table_row row;
};

static const struct metric_info *metric_of(const char *name)
{
    const uint32_t index = metric_find(name, strlen(name));
    sim_assert(index < metric_count());
    return &metric_infos[index];
}

static void add_metric(struct distributions *d, const struct metric_info *metric, bool is_asked)
{
    for (size_t i = 0; i < d->count; i++)
        if (d->all[i].metric == metric && d->all[i].is_asked)
            return;
    const struct summed_metric new = {metric, .is_asked = is_asked};
    ARRAY_APPEND(d->arena, d->all, d->count, new);
}

/* Whether every line shows this statistic. */
static bool is_listed(const struct metric_info *metric)
{
    return metric_has_statistic(metric, STATISTIC_P50 | STATISTIC_P99 | STATISTIC_MAX);
}

/* The line of `downtime.mean` also has `downtime.p50`, for example. */
static bool is_in_line_of_mean(const struct metric_info *metric)
{
    const struct phrase mean = phrase_format("%s.mean", metric_stem(metric));
    return is_listed(metric) && metric_is_sampled(mean.text)
           && metric_find(mean.text, strlen(mean.text)) < metric_count();
}

struct distributions distributions_open(struct arena *arena, const struct run_request *request)
{
    struct distributions d = {.arena = arena};
    add_metric(&d, metric_of(USUAL_METRIC), false);
    for (unsigned i = 0; i < request->metrics.count; i++)
        add_metric(&d, metric_of(request->metrics.texts[i]), true);
    for (uint32_t i = 0; request->all && i < metric_count(); i++)
        if (!is_in_line_of_mean(&metric_infos[i]))
            add_metric(&d, &metric_infos[i], true);
    return d;
}

void distributions_add(struct distributions *d, const struct run_record *record)
{
    if (d->count == 0 || untested_of(record).ended_early > 0)
        return;
    d->runs++;
    for (uint32_t i = 0; i < record->result.work_period_count; i++)
        d->has_idle_leaders |= record->result.work_periods[i].state != WORK_WIND_DOWN;
    for (struct summed_metric *one = d->all; one < d->all + d->count; one++)
        table_row_add(&one->row, one->metric, record, (int64_t) d->runs);
}

/* "247 failovers in 500 runs" */
static const char *sample_words(const struct distributions *d, const struct summed_metric *one)
{
    const struct table_row *row = &one->row;
    const struct phrase runs = phrase_counted(d->runs, "run");
    size_t open = 0;
    if (row->sample_count == 0)
        return row->count < d->runs
                   ? arena_format(d->arena, "; in %zu of %s", row->count, runs.text)
                   : "";
    for (size_t i = 0; i < row->sample_count; i++)
        open += row->samples[i].open;
    const char *noun = metric_is_failover(one->metric) ? "failover" : "sample";
    const char *words = arena_format(d->arena, "; %s in %s",
                                     phrase_counted(row->sample_count, noun).text, runs.text);
    if (open == 0)
        return words;
    return arena_format(d->arena, "%s, of which %zu did not finish before the run ended", words,
                        open);
}

static const char *text_of(const struct distributions *d, const struct summed_metric *one)
{
    const struct metric_info *metric = one->metric;
    const struct table_row *row = &one->row;
    const enum metric_unit unit = metric->unit;
    const enum estimate_kind kind = metric_estimate(metric);
    const struct estimate tail = metric->less_is_better ? row->p99 : row->p1;
    const char *own = kind == ESTIMATE_MEAN ? "mean" : metric_statistic_name(metric);
    if (row->count == 0)
        return "no value";
    struct builder b;
    FILE *out = builder_open(&b, d->arena);
    if (!is_listed(metric))
        fprintf(out, "%s %s, ", own, figure_text(unit, row->estimate, row->at_least).text);
    fprintf(out, "p50 %s, %s %s, ", figure_text(unit, row->p50.value, row->p50.at_least).text,
            metric->less_is_better ? "p99" : "p1",
            figure_text(unit, tail.value, tail.at_least).text);
    fprintf(out, "%s %s (seed %" PRIu64 ")%s", metric->less_is_better ? "max" : "min",
            figure_text(unit, row->worst.value, row->worst.open).text, row->worst.seed,
            sample_words(d, one));
    if (d->has_idle_leaders && metric_is_failover(metric))
        fputs("\nuntil the next win; only the downtime includes warm-ups and hangs", out);
    return builder_close(&b);
}

const struct problem_row *distributions_rows(struct distributions *d, size_t *count)
{
    struct problem_row *rows = NULL;
    size_t added = 0;
    for (size_t i = 0; i < d->count; i++) {
        struct summed_metric *one = &d->all[i];
        const struct table table = {one->metric, metric_estimate(one->metric), .z = Z_FIXED};
        table_row_compute(&table, &one->row);
        if (!one->is_asked && one->row.count == 0)
            continue;
        const char *family = arena_format(d->arena, "%s", label_of_family(one->metric).text);
        const struct problem_row row
            = {.label = one->is_asked ? one->metric->name : family, .text = text_of(d, one)};
        ARRAY_APPEND(d->arena, rows, added, row);
    }
    *count = added;
    return rows;
}

void distributions_close(struct distributions *d)
{
    for (size_t i = 0; i < d->count; i++)
        table_row_free(&d->all[i].row);
}
