#include "analysis/variants/table.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/memory.h"
#include "analysis/base/phrase.h"
#include "analysis/statistics/student.h"
#include "analysis/store/read/metrics.h"
#include "analysis/store/sweep_plan.h"
#include "scenarios/language/expression/metric_hint.h"
#include "scenarios/language/text/ascii.h"
#include "sim/assert.h"
#include "sim/observe/metric_traits.h"

#define SAME_SHARE 0.05     /* smaller differences matter to nobody */
#define ROUNDING_SHARE 1e-9 /* a mean of equal values differs from them by less */

bool metric_named(const char *name, size_t length, uint32_t *metric, struct failure *failure)
{
    *metric = metric_find(name, length);
    if (*metric != UINT32_MAX)
        return true;
    char hint[METRIC_HINT_MAX];
    return failure_set_user(failure, "unknown metric `%.*s`; %s", (int) length, name,
                            metric_hint(hint, name, length));
}

/* ---- Reading --------------------------------------------------------------------------------- */

/* Adds a run's value to its row, or the value of an election. */
static void take(struct table_row *row, const struct stored_value *from, bool of_election)
{
    const struct run_value value = {from->value, (uint64_t) from->seed, from->run, from->open};
    row->runs += !of_election;
    row->duration = of_election ? row->duration : fmax(row->duration, from->duration);
    if (isnan(from->value)) {
        const struct run_value zero = {.seed = value.seed, .run = value.run};
        if (!of_election)
            ARRAY_APPEND(NULL, row->empty, row->without, zero);
        return;
    }
    row->censored += of_election && from->open;
    if (of_election)
        ARRAY_APPEND(NULL, row->samples, row->sample_count, value);
    else
        ARRAY_APPEND(NULL, row->values, row->count, value);
}

static bool take_all(struct table *t, struct selection *values, const struct stored_value *value,
                     table_placer *place, const void *context)
{
    while (selection_next(values)) {
        const uint32_t at = place(context, value->run);
        if (at < t->count)
            take(&t->rows[at], value, t->of_elections);
    }
    return selection_close(values);
}

const struct metric_info *metric_longest_outage(const struct metric_info *metric)
{
    const bool is_pooled = metric_has_statistic(metric, STATISTIC_MEAN | STATISTIC_PERCENTILES);
    if (!is_pooled || !metric_has_family(metric, FAMILY_DOWNTIME | FAMILY_WRITE_OUTAGE))
        return NULL;
    const struct phrase name = phrase_format("%s.max", metric_stem(metric));
    return &metric_infos[metric_find(name.text, strlen(name.text))];
}

static bool take_longest(struct database *d, struct table *t, table_placer *place,
                         const void *context, struct failure *failure)
{
    struct stored_value v;
    struct selection values = select_values(d, metric_longest_outage(t->metric)->name, &v, failure);
    while (selection_next(&values)) {
        const uint32_t at = place(context, v.run);
        if (at < t->count && !isnan(v.value))
            table_row_note_longest(&t->rows[at],
                                   (struct run_value){v.value, (uint64_t) v.seed, v.run, v.open});
    }
    return selection_close(&values);
}

static bool take_losses(struct database *d, struct table *t, table_placer *place,
                        const void *context, struct failure *failure)
{
    struct stored_loss l;
    struct selection losses = select_losses(d, &l, failure);
    while (selection_next(&losses)) {
        const uint32_t at = place(context, l.time.run);
        struct loss_sample loss = {{l.time.value, (uint64_t) l.time.seed, l.time.run, l.time.open},
                                   .has_returned = l.has_returned,
                                   .is_unrecorded = l.is_unrecorded};
        (void) snprintf(loss.entry, sizeof loss.entry, "%s", l.entry);
        if (at < t->count)
            ARRAY_APPEND(NULL, t->rows[at].losses, t->rows[at].loss_count, loss);
    }
    return selection_close(&losses);
}

/* A total is a lower bound if a noticeable part of it is from outages that had not ended. Under
 * recurring faults, the end of a run cuts off one of many, which says nothing about the rest. */
static bool find_open_totals(struct database *d, struct table *t, table_placer *place,
                             const void *context, struct failure *failure)
{
    const bool of_writes = metric_has_family(t->metric, FAMILY_WRITE_OUTAGE);
    struct stored_value outage;
    struct selection outages = select_open_samples(
        d, of_writes ? "write_outage.mean" : "downtime.mean", &outage, failure);
    double *open = memory_array(t->count + 1, sizeof *open);
    while (selection_next(&outages)) {
        const uint32_t at = place(context, outage.run);
        if (at < t->count)
            open[at] += outage.value;
    }
    for (size_t i = 0; i < t->count; i++) {
        struct table_row *row = &t->rows[i];
        const double total = row->estimate * (double) row->count;
        row->at_least |= row->count > 0 && open[i] > SAME_SHARE * total;
    }
    free(open);
    return selection_close(&outages);
}

bool table_z_read(struct database *d, double *z, struct failure *failure)
{
    struct sweep_plan plan;
    const bool read = sweep_plan_of(d, &plan, failure);
    *z = plan.seeds == SEEDS_FIXED ? Z_FIXED : Z_SEQUENTIAL;
    return read;
}

/* ---- Values ---------------------------------------------------------------------------------- */

/* Of equal values, the one of the first run. Any open value may yet become the worst one. */
static struct run_value worst_of(const struct metric_info *metric, const struct ranks *r)
{
    struct run_value worst = r->sorted[0];
    bool open = false;
    for (size_t i = 0; metric->less_is_better && i < r->count; i++) {
        worst = r->sorted[i].value > worst.value ? r->sorted[i] : worst;
        open |= r->sorted[i].open;
    }
    worst.open |= open;
    return worst;
}

double metric_share(const struct metric_info *metric)
{
    const unsigned percentile = metric_percentile(metric);
    return percentile == 0 ? 0.5 : (double) percentile / 100;
}

struct phrase metric_value_text(enum metric_unit unit, double value, bool at_least)
{
    return phrase_format("%s%s", at_least ? "≥ " : "", phrase_metric(unit, value).text);
}

struct phrase table_value_text(const struct table *t, const struct table_row *row)
{
    for (size_t i = 0; t->metric->unit == UNIT_RATIO && i < t->count; i++)
        if (t->rows[i].estimate > 0.999 && t->rows[i].estimate < 1)
            return phrase_format("%s%.4f %%", row->at_least ? "≥ " : "", 100 * row->estimate);
    return metric_value_text(t->metric->unit, row->estimate, row->at_least);
}

struct phrase metric_interval_text(enum metric_unit unit, double low, double high)
{
    const bool has_low = isfinite(low) && low > 0, has_high = isfinite(high) && high > 0;
    if (!has_high)
        return has_low ? phrase_format("%s or more", phrase_metric(unit, low).text)
                       : (struct phrase){""};
    if (low == 0 && unit != UNIT_COUNT)
        return phrase_format("up to %s", phrase_metric(unit, high).text);
    return phrase_format("%s .. %s", phrase_metric(unit, low).text, phrase_metric(unit, high).text);
}

struct phrase value_with_interval(enum metric_unit unit, struct estimate q)
{
    const struct phrase value = metric_value_text(unit, q.value, q.at_least);
    const struct phrase interval = metric_interval_text(unit, q.low, q.high);
    const bool repeats_value = q.at_least && !isfinite(q.high);
    if (repeats_value || *interval.text == '\0')
        return value;
    const bool is_highest = !isfinite(q.high) && q.low == q.value;

    return phrase_format("%s (%s)", value.text, is_highest ? "may be higher" : interval.text);
}

static bool all_equal(const struct run_value *values, size_t count, double value)
{
    for (size_t i = 0; i < count; i++)
        if (fabs(values[i].value - value) > ROUNDING_SHARE * fabs(value))
            return false;
    return true;
}

bool table_row_is_constant(const struct table_row *row)
{
    const bool is_complete = row->without == 0 && !row->at_least && !row->measurement.is_cut_off;
    const bool limits_rarity
        = row->measurement.estimate.value == 0 && row->measurement.estimate.high > 0;
    if (row->count < 2 || row->values == NULL || !is_complete || limits_rarity)
        return false;
    return all_equal(row->values, row->count, row->estimate);
}

bool table_p99_is_longest(const struct table *t, const struct table_row *row)
{
    constexpr size_t samples_min = 100;
    return t->of_elections && metric_has_statistic(t->metric, STATISTIC_P99) && row->count > 0
           && row->sample_count < samples_min;
}

struct phrase table_interval_text(const struct table *t, const struct table_row *row)
{
    return table_row_is_constant(row) ? phrase_format(ALL_RUNS_AGREE)
                                      : metric_interval_text(t->metric->unit, row->low, row->high);
}

struct phrase table_value_with_interval(const struct table *t, const struct table_row *row,
                                        struct estimate q)
{
    if (!table_row_is_constant(row))
        return value_with_interval(t->metric->unit, q);
    return phrase_format("%s (" ALL_RUNS_AGREE ")", phrase_metric(t->metric->unit, q.value).text);
}

/* Runs before 0.8.0 have percentiles of their write outages, but no samples. The percentile of all
 * outages does not follow from those. The samples must still be in the order of their runs. */
static bool lacks_samples(const struct table *t, const struct table_row *row)
{
    if (!t->of_elections || !metric_has_family(t->metric, FAMILY_WRITE_OUTAGE))
        return false;
    size_t runs = 0;
    for (size_t i = 0; i < row->sample_count; i++)
        runs += i == 0 || row->samples[i].run != row->samples[i - 1].run;
    return runs < row->count;
}

/* Only the metric's own measurement weighs the samples that were cut off. */
static struct estimate percentile_of(const struct table *t, const struct table_row *row,
                                     const struct ranks *ranking, double share)
{
    if (t->kind == ESTIMATE_QUANTILE && metric_share(t->metric) == share)
        return row->measurement.estimate;
    struct estimate e = estimate_percentile(ranking, share, t->z);
    e.high = e.at_least || row->measurement.is_cut_off ? (double) INFINITY : e.high;
    return e;
}

/* Whether the samples that did not end can move the percentile noticeably, however long they are.
 * One among hundreds moves a median only to its neighbour. */
static bool can_move(const struct ranks *ranking, struct estimate e)
{
    size_t open = 0, at = 0;
    for (; at < ranking->count && ranking->sorted[at].value <= e.value; at++)
        open += ranking->sorted[at].open;
    for (; at < ranking->count && open > 0; at++)
        open -= !ranking->sorted[at].open;
    const double most = ranking->sorted[at - 1].value;
    return open > 0 || most > e.high || !values_alike(most, e.value);
}

static void summarize(const struct table *t, struct table_row *row, const struct ranks *ranking)
{
    row->p1 = percentile_of(t, row, ranking, 0.01);
    row->p50 = percentile_of(t, row, ranking, 0.5);
    row->p99 = percentile_of(t, row, ranking, 0.99);
    row->worst = worst_of(t->metric, ranking);
    if (row->longest.value > row->worst.value)
        row->worst = (struct run_value){row->longest.value, row->longest.seed, row->longest.run,
                                        row->worst.open};
    struct estimate e = table_row_estimate(row, t->metric);
    if (t->kind == ESTIMATE_MAX)
        e = (struct estimate){row->worst.value, row->worst.value, (double) INFINITY,
                              row->worst.open};
    if (t->kind == ESTIMATE_QUANTILE && e.at_least)
        e.at_least = can_move(ranking, e);
    if (row->p50.at_least)
        row->p50.at_least = can_move(ranking, row->p50);
    row->estimate = e.value;
    row->low = e.low;
    row->high = e.high;
    row->at_least = e.at_least;
    for (size_t i = 0; i < row->count; i++)
        row->above_zero += row->values[i].value > 0;
    row->above_zero_share = estimate_share(row->above_zero, row->count, t->z);
}

void table_row_compute(const struct table *t, struct table_row *row)
{
    struct ranks ranking;
    const bool is_short_of_samples = lacks_samples(t, row);
    if (t->kind == ESTIMATE_MAX || (is_short_of_samples && t->kind == ESTIMATE_MEAN))
        row->sample_count = 0;
    else if (is_short_of_samples) /* as for a metric that the version did not have */
        *row = (struct table_row){.values = row->values,
                                  .samples = row->samples,
                                  .empty = row->empty,
                                  .lacks_samples = true};
    table_row_measure(row, t->metric, t->z);
    if (row->count == 0)
        return;
    qsort(row->values, row->count, sizeof *row->values, run_value_by_seed);
    const bool sampled = row->sample_count > 0;
    ranks_make(&ranking, sampled ? row->samples : row->values, NULL,
               sampled ? row->sample_count : row->count);
    summarize(t, row, &ranking);
    if (sampled)
        memcpy(row->samples, ranking.sorted, row->sample_count * sizeof *row->samples);
    ranks_free(&ranking);
}

void table_set_intervals(struct table *t, enum interval_kind kind)
{
    if (kind != INTERVAL_STANDARD || t->kind != ESTIMATE_MEAN)
        return;
    const double most = t->metric->unit == UNIT_RATIO ? 1 : (double) INFINITY;
    t->interval = kind;
    for (struct table_row *row = t->rows; row < t->rows + t->count; row++) {
        const double margin = student_margin(&row->measurement.runs, t->z);
        if (row->count == 0 || isinf(margin))
            continue;
        row->low = fmax(row->estimate - margin, 0);
        if (isfinite(row->high)) /* no method limits values that were cut off */
            row->high = fmin(row->estimate + margin, most);
    }
}

const char *table_interval_name(const struct table *t)
{
    return t->interval == INTERVAL_STANDARD ? "95 % Student's t interval" : "95 % interval";
}

void table_leave_open(struct table_row *row)
{
    row->at_least = row->p50.at_least = row->p99.at_least = row->worst.open = true;
    row->high = row->p50.high = row->p99.high = (double) INFINITY;
}

enum estimate_kind metric_estimate(const struct metric_info *metric)
{
    if (metric_has_statistic(metric, STATISTIC_PERCENTILES))
        return ESTIMATE_QUANTILE;
    return metric_has_statistic(metric, STATISTIC_MAX) ? ESTIMATE_MAX : ESTIMATE_MEAN;
}

bool table_read_by(struct database *d, const struct metric_info *metric, uint32_t rows,
                   table_placer *place, const void *context, struct table *t,
                   struct failure *failure)
{
    *t = (struct table){.metric = metric,
                        .kind = metric_estimate(metric),
                        .rows = memory_array((size_t) rows + 1, sizeof *t->rows),
                        .count = rows};
    if (!table_z_read(d, &t->z, failure))
        return false;
    struct stored_value value;
    struct selection values = select_values(d, metric->name, &value, failure);
    bool good = take_all(t, &values, &value, place, context);
    t->of_elections = good && select_samples(d, metric->name, &value, &values, failure);
    if (t->of_elections)
        good = take_all(t, &values, &value, place, context);
    if (good && metric_is_failover(metric))
        good = take_losses(d, t, place, context, failure);
    if (good && metric_longest_outage(metric) != NULL)
        good = take_longest(d, t, place, context, failure);
    for (size_t i = 0; good && i < t->count; i++)
        table_row_compute(t, &t->rows[i]);
    if (good && metric_is_total_outage(metric))
        good = find_open_totals(d, t, place, context, failure);
    return good;
}

static uint32_t place_in_group(const void *context, int64_t run)
{
    return groups_of(context, run);
}

bool table_read(struct database *d, const struct metric_info *metric,
                const struct run_groups *groups, struct table *t, struct failure *failure)
{
    bool good = table_read_by(d, metric, groups->count, place_in_group, groups, t, failure);
    t->wording = groups->wording;
    for (uint32_t i = 0; i < groups->count; i++) {
        t->rows[i].variant = groups->groups[i].name;
        t->rows[i].short_name = groups->groups[i].short_name;
    }
    t->heading = *groups->shared == '\0' ? "variant" : groups->shared;
    return good;
}

void table_free(struct table *t)
{
    for (size_t i = 0; i < t->count; i++)
        table_row_free(&t->rows[i]);
    free(t->rows);
    *t = (struct table){0};
}

bool table_is_stored(const struct table *t)
{
    for (size_t i = 0; i < t->count; i++)
        if (t->rows[i].runs > 0)
            return true;
    return false;
}

bool values_alike(double a, double b)
{
    return fabs(a - b) <= SAME_SHARE * fmax(fabs(a), fabs(b));
}

struct measurement_change table_change(const struct table *t, size_t a, size_t b)
{
    sim_assert(a < t->count && b < t->count);
    return change_of(&t->rows[a].measurement, &t->rows[b].measurement, SAME_SHARE, t->z);
}

const struct table_row *table_find(const struct table *t, const char *variant)
{
    for (size_t i = 0; variant != NULL && i < t->count; i++)
        if (strcmp(t->rows[i].variant, variant) == 0)
            return &t->rows[i];
    return NULL;
}

static struct observation value_at(const void *context, size_t i)
{
    const struct run_value *values = context;
    return (struct observation){values[i].seed, values[i].value, 1};
}

struct difference table_difference(const struct table *t, const struct table_row *row,
                                   const struct table_row *base)
{
    const struct measurement new = {.runs = {value_at, row->values, row->count}},
                             old = {.runs = {value_at, base->values, base->count}};
    const bool is_pooled = t->kind == ESTIMATE_MEAN && t->of_elections;
    const struct measurement_change c
        = is_pooled ? change_of(&row->measurement, &base->measurement, 0, t->z)
                    : change_of(&new, &old, 0, t->z);
    const double margin = fmax(c.high - c.rise, c.rise - c.low);
    return (struct difference){row->count > 1 && base->count > 1,
                               row->worst.open || base->worst.open,
                               c.rise,
                               c.low,
                               c.high,
                               margin};
}

bool metric_gains_from_split_brain(const struct metric_info *metric)
{
    return metric_has_flag(metric, METRIC_GAINS_FROM_SPLIT_BRAIN);
}

bool metric_mixes_elections(const struct metric_info *metric)
{
    return metric_has_flag(metric, METRIC_MIXES_ELECTIONS);
}

bool metric_is_failover(const struct metric_info *metric)
{
    return metric_has_family(metric, FAMILY_FAILOVER_TIME);
}

bool metric_is_outage(const struct metric_info *metric)
{
    return metric_has_family(metric, FAMILY_DOWNTIME | FAMILY_WRITE_OUTAGE)
           && metric_has_statistic(metric, STATISTIC_OF_SAMPLES);
}

bool metric_is_total_outage(const struct metric_info *metric)
{
    return metric_has_family(metric, FAMILY_DOWNTIME | FAMILY_WRITE_OUTAGE)
           && metric_has_statistic(metric, STATISTIC_TOTAL);
}
