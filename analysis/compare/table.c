#include "analysis/compare/table.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/compare/sample.h"
#include "analysis/store/read/figures.h"
#include "scenarios/language/diagnostic.h"
#include "sim/assert.h"

#define SAME_SHARE 0.05 /* smaller differences matter to nobody */

bool metric_named(const char *name, size_t length, uint32_t *metric, struct failure *failure)
{
    *metric = metric_find(name, length);
    if (*metric != UINT32_MAX)
        return true;
    const char *names[256];
    unsigned count = 0;
    for (; count < metric_count() && count < 256; count++)
        names[count] = metric_infos[count].name;
    const char *near = nearest_name(name, length, names, count);
    return failure_set_user(failure, "unknown metric `%.*s`%s%s%s; see `conclave list metrics`",
                            (int) length, name, near == NULL ? "" : "; did you mean `",
                            near == NULL ? "" : near, near == NULL ? "" : "`?");
}

/* ---- Reading --------------------------------------------------------------------------------- */

/* Adds a run's value to its row, or the value of an election. False: out of memory. */
static bool take(struct table_row *row, const struct stored_value *from, bool of_election)
{
    const struct run_value value = {from->value, (uint64_t) from->seed, from->run};
    row->runs += !of_election;
    if (isnan(from->value)) {
        row->censored += of_election;
        row->without += !of_election;
        return true;
    }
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

static int by_value(const void *a, const void *b)
{
    const struct run_value *x = a, *y = b;
    if (x->value != y->value)
        return x->value < y->value ? -1 : 1;
    return (x->run > y->run) - (x->run < y->run);
}

static int by_seed(const void *a, const void *b)
{
    const struct run_value *x = a, *y = b;
    if (x->seed != y->seed)
        return x->seed < y->seed ? -1 : 1;
    return (x->run > y->run) - (x->run < y->run);
}

static double *plain_values(const struct run_value *values, size_t count)
{
    double *plain = calloc(count + 1, sizeof *plain);
    for (size_t i = 0; plain != NULL && i < count; i++)
        plain[i] = values[i].value;
    return plain;
}

static void find_worst(const struct table *t, struct table_row *row)
{
    const struct run_value *from = row->sample_count > 0 ? row->samples : row->values;
    size_t count = row->sample_count > 0 ? row->sample_count : row->count;
    row->worst = from[0];
    for (size_t i = 1; i < count; i++)
        if (t->metric->less_is_better ? from[i].value > row->worst.value
                                      : from[i].value < row->worst.value)
            row->worst = from[i];
}

static void find_mean(enum metric_unit unit, const struct table_row *row, const double *plain,
                      double *mean, double *low, double *high)
{
    double margin = sample_mean_margin(plain, row->count);
    *mean = sample_mean(plain, row->count);
    *low = figure_clip(unit, *mean - margin);
    *high = figure_clip(unit, *mean + margin);
}

/* "…p90": 0.90 */
static double share_of(const char *name)
{
    const char *dot = strrchr(name, '.');
    return dot == NULL || dot[1] != 'p' ? 0.5 : strtod(dot + 2, NULL) / 100;
}

double figure_clip(enum metric_unit unit, double value)
{
    if (!isfinite(value))
        return value;
    return value < 0 ? 0 : unit == UNIT_RATIO && value > 1 ? 1 : value;
}

struct phrase figure_interval(enum metric_unit unit, double low, double high)
{
    return phrase_format("%s .. %s", isfinite(low) ? phrase_metric(unit, low).text : "?",
                         isfinite(high) ? phrase_metric(unit, high).text : "?");
}

static bool compute(const struct table *t, struct table_row *row)
{
    if (row->count == 0)
        return true;
    qsort(row->values, row->count, sizeof *row->values, by_seed);
    double *plain = plain_values(row->values, row->count);
    if (row->sample_count > 0)
        qsort(row->samples, row->sample_count, sizeof *row->samples, by_value);
    struct run_value *ranked = NULL;
    size_t count = row->sample_count;
    if (count == 0) { /* there are no closed elections, so use the values of the runs */

        count = row->count;
        ranked = calloc(count, sizeof *ranked);
        if (ranked != NULL) {
            memcpy(ranked, row->values, count * sizeof *ranked);
            qsort(ranked, count, sizeof *ranked, by_value);
        }
    }
    double *sorted = plain_values(ranked != NULL ? ranked : row->samples,
                                  ranked != NULL || row->sample_count > 0 ? count : 0);
    bool good = plain != NULL && sorted != NULL && (ranked != NULL || row->sample_count > 0);
    if (good) {
        row->p50 = quantile_95(sorted, count, 0.5);
        row->p99 = quantile_95(sorted, count, 0.99);
        find_worst(t, row);
        find_mean(t->metric->unit, row, plain, &row->estimate, &row->low, &row->high);
        struct quantile q = quantile_95(sorted, count, share_of(t->metric->name));
        if (t->kind == ESTIMATE_QUANTILE) {
            row->estimate = q.value;
            row->low = q.low;
            row->high = q.high;
        } else if (t->kind == ESTIMATE_MAX) {
            row->estimate = row->low = row->worst.value;
            row->high = (double) INFINITY;
        }
        for (size_t i = 0; i < row->count; i++)
            row->above_zero += row->values[i].value > 0;
        row->above_zero_share = share_wilson_95(row->above_zero, row->count);
    }
    free(ranked);
    free(sorted);
    free(plain);
    return good;
}

static enum estimate_kind kind_of(const char *name)
{
    const char *dot = strrchr(name, '.');
    if (dot == NULL || strcmp(dot, ".mean") == 0)
        return ESTIMATE_MEAN;
    return strcmp(dot, ".max") == 0 ? ESTIMATE_MAX : ESTIMATE_QUANTILE;
}

bool table_read_by(struct database *d, const struct metric_info *metric, uint32_t rows,
                   table_placer *place, const void *context, struct table *t,
                   struct failure *failure)
{
    *t = (struct table){.metric = metric,
                        .kind = kind_of(metric->name),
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
    for (uint32_t i = 0; t->rows != NULL && i < groups->count; i++)
        t->rows[i].variant = groups->groups[i].name;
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

double table_estimate(const struct table_row *row)
{
    return row->count == 0 ? 0 : row->estimate;
}

static bool lies_within(double value, const struct table_row *row)
{
    return row->count > 0 && value >= row->low && value <= row->high;
}

static bool figures_alike(double a, double b)
{
    return fabs(a - b) <= SAME_SHARE * fmax(fabs(a), fabs(b));
}

bool table_rows_equal(const struct table *t, size_t a, size_t b)
{
    sim_assert(a < t->count && b < t->count);
    double x = table_estimate(&t->rows[a]), y = table_estimate(&t->rows[b]);
    /* 96 % and 99.99 % are far apart: of an availability, the lost share counts. */
    const bool kept_share = t->metric->unit == UNIT_RATIO && !t->metric->less_is_better;
    return (kept_share ? figures_alike(1 - x, 1 - y) : figures_alike(x, y))
           || (lies_within(x, &t->rows[b]) && lies_within(y, &t->rows[a]));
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
        if (k < base->count && base->values[k].seed == row->values[i].seed)
            differences[pairs++] = row->values[i].value - base->values[k].value;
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
