/* The one estimator of each metric. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/memory.h"
#include "analysis/problems/untested.h"
#include "analysis/store/read/metrics.h"
#include "analysis/variants/table.h"
#include "scenarios/language/expression/objective.h"
#include "sim/observe/metric_samples.h"

#define RETURNED_MAX 0.95 /* a fault after which the leader returns more often tests no failover */
#define UNSEEN_TIMEOUTS 3 /* an outage that no seed has produced lasts at least so long */

/* ---- Runs that have just finished ------------------------------------------------------------ */

struct sampling {
    struct table_row *row;
    struct run_value of_run;
};

static void take_sample(void *context, sim_ns time, bool open)
{
    struct sampling *s = context;
    const struct run_value sample = {(double) time / 1e9, s->of_run.seed, s->of_run.run, open};
    ARRAY_APPEND(NULL, s->row->samples, s->row->sample_count, sample);
}

void table_row_note_longest(struct table_row *row, struct run_value value)
{
    if (value.value > row->longest.value
        || (value.value == row->longest.value && value.seed < row->longest.seed))
        row->longest = value;
}

void table_row_add(struct table_row *row, const struct metric_info *metric,
                   const struct run_record *record, int64_t id)
{
    const struct run_result *r = &record->result;
    const struct metric_value *value = &r->metrics[metric - metric_infos];
    struct sampling s = {row, {value->lo, r->seed, id, metric_is_open(value)}};
    row->duration = fmax(row->duration, (double) r->ended_at / 1e9);
    if (value->defined)
        ARRAY_APPEND(NULL, row->values, row->count, s.of_run);
    if (metric_is_sampled(metric->name))
        metric_visit_samples(metric, r, take_sample, &s);
    const struct metric_info *longest = metric_longest_outage(metric);
    if (longest != NULL)
        table_row_note_longest(
            row, (struct run_value){r->metrics[longest - metric_infos].lo, r->seed, id, false});
    for (size_t i = 0; metric_is_failover(metric) && i < record->loss_count; i++) {
        const struct leader_loss *l = &record->losses[i];
        struct loss_sample loss
            = {{(double) (l->end - l->begin) / 1e9, r->seed, id, l->outcome != LOSS_SUCCEEDED},
               .has_returned = l->outcome == LOSS_RETURNED};
        if (l->has_entry)
            (void) snprintf(loss.entry, sizeof loss.entry, "%.23s",
                            untested_entry_name(l->entry).text);
        ARRAY_APPEND(NULL, row->losses, row->loss_count, loss);
    }
}

/* ---- The measurement ------------------------------------------------------------------------- */

static int by_entry(const void *a, const void *b)
{
    const struct loss_sample *x = a, *y = b;
    const int order = strcmp(x->entry, y->entry);
    return order != 0 ? order : run_value_by_seed(&x->time, &y->time);
}

/* Copies the losses of the faults that test a failover, and notes the longest one that was cut. */
static size_t take_losses(struct table_row *row, struct run_value *into)
{
    size_t count = 0;
    row->longest_cut = (struct loss_sample){0};
    qsort(row->losses, row->loss_count, sizeof *row->losses, by_entry);
    for (size_t first = 0, end = 0; first < row->loss_count; first = end) {
        const char *entry = row->losses[first].entry;
        double returned = 0;
        for (; end < row->loss_count && strcmp(row->losses[end].entry, entry) == 0; end++)
            returned += row->losses[end].has_returned;
        for (size_t i = first; i < end && returned <= RETURNED_MAX * (double) (end - first); i++) {
            const struct loss_sample *l = &row->losses[i];
            into[count++] = l->time;
            if (l->time.open && l->time.value > row->longest_cut.time.value)
                row->longest_cut = *l;
        }
    }
    qsort(into, count, sizeof *into, run_value_by_seed);
    return count;
}

/* Other metrics add up what happened within a run. */
static bool is_length(const struct metric_info *metric)
{
    return metric->unit == UNIT_SECONDS && !metric_is_total_time(metric);
}

static bool is_availability(const struct metric_info *metric)
{
    return metric->unit == UNIT_RATIO && !metric->less_is_better;
}

/* The seconds for which 1 of the metric's value stands, if that adds up outages; else 0. */
static double seconds_of_unit(const struct metric_info *metric, double duration)
{
    if (metric->unit == UNIT_SECONDS)
        return metric_is_total_time(metric) ? 1 : 0;
    return is_availability(metric) && strcmp(metric->name, "stability") != 0 ? duration : 0;
}

static struct unseen unseen_of(const struct metric_info *metric, const struct table_row *row)
{
    const double duration = row->duration, unit = seconds_of_unit(metric, duration);
    const double outage = fmin(UNSEEN_TIMEOUTS * row->timeout, duration);
    const double per_second = 1 / fmax(duration, 1e-9);
    /* Of outages, only an objective assumes one that no run has shown: see `least`. */
    const double after_zeros[] = {[UNIT_SECONDS] = duration,
                                  [UNIT_COUNT] = 1,
                                  [UNIT_RATIO] = 1,
                                  [UNIT_PER_HOUR] = 3600 * per_second,
                                  [UNIT_PER_SECOND] = per_second};
    return (struct unseen){unit > 0 ? 0 : after_zeros[metric->unit], metric->unit == UNIT_RATIO,
                           .is_sum = !is_length(metric), .least = unit > 0 ? outage / unit : 0};
}

struct estimate table_row_estimate(const struct table_row *row, const struct metric_info *metric)
{
    const struct estimate e = row->measurement.estimate;
    return is_availability(metric)
               ? (struct estimate){1 - e.value, 1 - e.high, 1 - e.low, e.at_least}
               : e;
}

/* Left out, the runs without an outage would hide that outages have become more frequent. */
static size_t take_values(const struct table_row *row, const struct metric_info *metric,
                          struct run_value *into)
{
    const bool is_max = metric_estimate(metric) == ESTIMATE_MAX;
    const bool is_pooled = row->sample_count > 0 && !is_max;
    const struct run_value *from = is_pooled ? row->samples : row->values;
    size_t count = is_pooled ? row->sample_count : row->count;
    for (size_t i = 0; i < count; i++) {
        into[i] = from[i];
        into[i].value = is_availability(metric) ? fmax(1 - from[i].value, 0) : from[i].value;
    }
    if (metric_is_outage(metric) && (is_max || count == 0))
        for (size_t i = 0; i < row->without; i++)
            into[count++] = row->empty[i];
    qsort(into, count, sizeof *into, run_value_by_seed);
    return count;
}

void table_row_measure(struct table_row *row, const struct metric_info *metric, double z)
{
    const enum estimate_kind kind = metric_estimate(metric);
    const size_t room = row->sample_count + row->count + row->without;
    struct run_value *values = memory_array(room + row->loss_count + 1, sizeof *values);
    measurement_free(&row->measurement);
    struct measurement_request r = {{values, take_values(row, metric, values)},
                                    .share = kind == ESTIMATE_QUANTILE ? metric_share(metric) : 0,
                                    .unseen = unseen_of(metric, row),
                                    .z = z};
    if (row->loss_count > 0 && kind != ESTIMATE_MAX)
        r.censored = (struct samples){values + room, take_losses(row, values + room)};
    const bool tests_no_failover
        = row->loss_count > 0 && kind != ESTIMATE_MAX && r.censored.count == 0;
    /* The end of a run cuts no sum off. */
    if (r.censored.count == 0 && is_length(metric) && kind != ESTIMATE_MAX)
        r.censored = r.samples;
    if (r.samples.count > 0)
        measurement_make(&row->measurement, &r);
    if (tests_no_failover && r.samples.count > 0) { /* only the fastest ones could end */
        row->measurement.is_cut_off = true;
        row->measurement.estimate.high = (double) INFINITY;
        row->longest_cut = row->losses[0];
        row->longest_cut.has_returned = true;
    }
    if (row->count == 0 && row->measurement.is_percentile) /* of no outage at all */
        row->measurement.estimate.high = 0;
    double largest = 0;
    for (size_t i = 0; i < r.samples.count; i++)
        largest = fmax(largest, values[i].value);
    const double unseen = unseen_value(r.unseen, largest) * seconds_of_unit(metric, row->duration);
    row->unseen = r.unseen.least > 0 && unseen < row->duration ? unseen : 0;
    row->measurement.more_is_better = !metric->less_is_better && !is_availability(metric);
    free(values);
}

void table_row_free(struct table_row *row)
{
    free(row->values);
    free(row->samples);
    free(row->empty);
    free(row->losses);
    measurement_free(&row->measurement);
}
