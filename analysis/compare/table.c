#include "analysis/compare/table.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/phrase.h"
#include "analysis/compare/sample.h"
#include "analysis/store/read/figures.h"
#include "scenarios/language/expression/metric_hint.h"
#include "sim/assert.h"

#define SAME_SHARE 0.05 /* smaller differences matter to nobody */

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

/* Adds a run's value to its row, or the value of an election. False: out of memory. */
static bool take(struct table_row *row, const struct stored_value *from, bool of_election)
{
    const struct run_value value = {from->value, (uint64_t) from->seed, from->run, from->open};
    row->runs += !of_election;
    if (isnan(from->value)) {
        row->without += !of_election;
        return true;
    }
    row->censored += of_election && from->open;
    return of_election ? ARRAY_APPEND(NULL, row->samples, row->sample_count, value)
                       : ARRAY_APPEND(NULL, row->values, row->count, value);
}

static bool take_all(struct table *t, struct selection *values, const struct stored_value *value,
                     table_placer *place, const void *context, struct failure *failure)
{
    bool good = true;
    while (good && selection_next(values)) {
        const uint32_t at = place(context, value->run);
        good = at >= t->count || take(&t->rows[at], value, t->of_elections)
               || failure_set(failure, "out of memory");
    }
    return selection_close(values) && good;
}

/* ---- Figures --------------------------------------------------------------------------------- */

/* Of equal values, the one of the first run. Any open value may yet become the worst one. */
static struct run_value worst_of(const struct metric_info *metric, const struct ranking *r)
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
    const char *dot = strrchr(metric->name, '.');
    return dot == NULL || dot[1] != 'p' ? 0.5 : strtod(dot + 2, NULL) / 100;
}

struct phrase figure_text(enum metric_unit unit, double value, bool at_least)
{
    return phrase_format("%s%s", at_least ? "≥ " : "", phrase_metric(unit, value).text);
}

struct phrase table_figure_text(const struct table *t, const struct table_row *row)
{
    for (size_t i = 0; t->metric->unit == UNIT_RATIO && i < t->count; i++)
        if (t->rows[i].estimate > 0.999 && t->rows[i].estimate < 1)
            return phrase_format("%s%.4f %%", row->at_least ? "≥ " : "", 100 * row->estimate);
    return figure_text(t->metric->unit, row->estimate, row->at_least);
}

struct phrase figure_interval(enum metric_unit unit, double low, double high)
{
    const bool has_low = isfinite(low) && low > 0, has_high = isfinite(high) && high > 0;
    if (!has_high)
        return has_low ? phrase_format("%s or more", phrase_metric(unit, low).text)
                       : (struct phrase){""};
    if (!isfinite(low))
        return phrase_format("up to %s", phrase_metric(unit, high).text);
    return phrase_format("%s .. %s", phrase_metric(unit, low).text, phrase_metric(unit, high).text);
}

struct phrase figure_with_interval(enum metric_unit unit, struct quantile q)
{
    const struct phrase figure = figure_text(unit, q.value, q.at_least);
    const struct phrase interval = figure_interval(unit, q.low, q.high);
    const bool repeats_figure = q.at_least && !isfinite(q.high);
    if (repeats_figure || *interval.text == '\0')
        return figure;
    const bool is_highest = !isfinite(q.high) && q.low == q.value;
    if (!isfinite(q.low) && q.high == q.value)
        return phrase_format("%s (may be lower)", figure.text);
    return phrase_format("%s (%s)", figure.text, is_highest ? "may be higher" : interval.text);
}

static struct quantile estimate_of(const struct table *t, const struct table_row *row,
                                   const struct ranking *ranking)
{
    if (t->kind == ESTIMATE_QUANTILE)
        return estimate_quantile(ranking, metric_share(t->metric));
    if (t->kind == ESTIMATE_MAX)
        return (struct quantile){row->worst.value, row->worst.value, (double) INFINITY,
                                 row->worst.open};
    struct quantile mean = estimate_mean(t->metric->unit, row->values, row->count);
    if (row->censored > 0) { /* earlier versions did not mark the values of such runs */
        mean.at_least = true;
        mean.high = (double) INFINITY;
    }
    return mean;
}

/* Runs before 0.8.0 have percentiles of their write outages, but no samples. The percentile of all
 * outages does not follow from those. The samples must still be in the order of their runs. */
static bool lacks_samples(const struct table *t, const struct table_row *row)
{
    if (!t->of_elections || strstr(t->metric->name, "write_outage.") == NULL)
        return false;
    size_t runs = 0;
    for (size_t i = 0; i < row->sample_count; i++)
        runs += i == 0 || row->samples[i].run != row->samples[i - 1].run;
    return runs < row->count;
}

static bool compute(const struct table *t, struct table_row *row)
{
    struct ranking ranking;
    if (lacks_samples(t, row)) /* as for a metric that the version did not have */
        *row = (struct table_row){
            .values = row->values, .samples = row->samples, .lacks_samples = true};
    if (row->count == 0)
        return true;
    qsort(row->values, row->count, sizeof *row->values, run_value_by_seed);
    const bool sampled = row->sample_count > 0;
    if (!ranking_make(&ranking, sampled ? row->samples : row->values,
                      sampled ? row->sample_count : row->count))
        return false;
    row->p1 = estimate_quantile(&ranking, 0.01);
    row->p50 = estimate_quantile(&ranking, 0.5);
    row->p99 = estimate_quantile(&ranking, 0.99);
    row->worst = worst_of(t->metric, &ranking);
    const struct quantile estimate = estimate_of(t, row, &ranking);
    row->estimate = estimate.value;
    row->low = estimate.low;
    row->high = estimate.high;
    row->at_least = estimate.at_least;
    for (size_t i = 0; i < row->count; i++)
        row->above_zero += row->values[i].value > 0;
    row->above_zero_share = share_wilson_95(row->above_zero, row->count);
    if (sampled)
        memcpy(row->samples, ranking.sorted, row->sample_count * sizeof *row->samples);
    free(ranking.sorted);
    return true;
}

void table_leave_open(struct table_row *row)
{
    row->at_least = row->p50.at_least = row->p99.at_least = row->worst.open = true;
    row->high = row->p50.high = row->p99.high = (double) INFINITY;
}

enum estimate_kind metric_estimate(const struct metric_info *metric)
{
    const char *dot = strrchr(metric->name, '.');
    if (dot == NULL || strcmp(dot, ".mean") == 0 || strcmp(dot, ".total") == 0)
        return ESTIMATE_MEAN;
    return strcmp(dot, ".max") == 0 ? ESTIMATE_MAX : ESTIMATE_QUANTILE;
}

bool table_read_by(struct database *d, const struct metric_info *metric, uint32_t rows,
                   table_placer *place, const void *context, struct table *t,
                   struct failure *failure)
{
    *t = (struct table){.metric = metric,
                        .kind = metric_estimate(metric),
                        .rows = calloc((size_t) rows + 1, sizeof *t->rows)};
    if (t->rows == NULL)
        return failure_set(failure, "out of memory");
    t->count = rows;
    struct stored_value value;
    struct selection values = select_values(d, metric->name, &value, failure);
    bool good = take_all(t, &values, &value, place, context, failure);
    t->of_elections = good && select_samples(d, metric->name, &value, &values, failure);
    if (t->of_elections)
        good = take_all(t, &values, &value, place, context, failure);
    for (size_t i = 0; good && i < t->count; i++)
        good = compute(t, &t->rows[i]) || failure_set(failure, "out of memory");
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
    for (uint32_t i = 0; t->rows != NULL && i < groups->count; i++) {
        t->rows[i].variant = groups->groups[i].name;
        t->rows[i].short_name = groups->groups[i].short_name;
    }
    t->heading = *groups->shared == '\0' ? "variant" : groups->shared;
    return good;
}

void table_free(struct table *t)
{
    for (size_t i = 0; i < t->count; i++) {
        free(t->rows[i].values);
        free(t->rows[i].samples);
    }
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

static bool lies_within(double value, const struct table_row *row)
{
    return value >= row->low && value <= row->high;
}

bool figures_alike(double a, double b)
{
    return fabs(a - b) <= SAME_SHARE * fmax(fabs(a), fabs(b));
}

bool table_rows_equal(const struct table *t, size_t a, size_t b)
{
    sim_assert(a < t->count && b < t->count);
    if (t->rows[a].count == 0 || t->rows[b].count == 0)
        return t->rows[a].count == t->rows[b].count;
    const double x = t->rows[a].estimate, y = t->rows[b].estimate;
    /* 96 % and 99.99 % are far apart: of an availability, the lost share counts. */
    const bool kept_share = t->metric->unit == UNIT_RATIO && !t->metric->less_is_better;
    return (kept_share ? figures_alike(1 - x, 1 - y) : figures_alike(x, y))
           || (lies_within(x, &t->rows[b]) && lies_within(y, &t->rows[a]));
}

bool table_row_is_better(const struct table *t, size_t a, size_t b)
{
    const struct table_row *x = &t->rows[a], *y = &t->rows[b];
    if (x->count == 0 || y->count == 0 || table_rows_equal(t, a, b))
        return false;
    if (!t->metric->less_is_better)
        return x->estimate > y->estimate && !y->at_least;
    return (x->at_least ? x->high : x->estimate) < y->estimate;
}

const struct table_row *table_find(const struct table *t, const char *variant)
{
    for (size_t i = 0; variant != NULL && i < t->count; i++)
        if (strcmp(t->rows[i].variant, variant) == 0)
            return &t->rows[i];
    return NULL;
}

struct difference table_difference(const struct table_row *row, const struct table_row *base)
{
    double *differences = calloc(row->count + 1, sizeof *differences);
    size_t pairs = 0, k = 0;
    struct difference d = {0};
    if (differences == NULL)
        return d;
    for (size_t i = 0; i < row->count; i++) {
        while (k < base->count && base->values[k].seed < row->values[i].seed)
            k++;
        if (k == base->count || base->values[k].seed != row->values[i].seed)
            continue;
        differences[pairs++] = row->values[i].value - base->values[k].value;
        d.open |= row->values[i].open || base->values[k].open;
    }
    d.known = pairs >= 2;
    d.mean = sample_mean(differences, pairs);
    d.margin = sample_mean_margin(differences, pairs);
    free(differences);
    return d;
}

bool metric_is_flattered(const struct metric_info *metric)
{
    static const char *const families[]
        = {"lost_time",     "availability",   "client_availability", "downtime.",
           "write_outage.", "failover_time.", "recovery_time",       "stability"};
    for (size_t i = 0; i < sizeof families / sizeof *families; i++)
        if (strncmp(metric->name, families[i], strlen(families[i])) == 0)
            return true;
    return false;
}

bool metric_mixes_elections(const struct metric_info *metric)
{
    static const char *const families[] = {"election_time.", "reelection_time.",
                                           "messages_per_election", "messages_per_reelection"};
    for (size_t i = 0; i < sizeof families / sizeof *families; i++)
        if (strncmp(metric->name, families[i], strlen(families[i])) == 0)
            return true;
    return false;
}

bool metric_is_outage(const struct metric_info *metric)
{
    return strncmp(metric->name, "downtime.", 9) == 0 && strcmp(metric->name + 9, "total") != 0;
}
