#include "analysis/compare/estimate.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/compare/sample.h"
#include "analysis/compare/share.h"
#include "sim/assert.h"

int run_value_by_seed(const void *a, const void *b)
{
    const struct run_value *x = a, *y = b;
    if (x->seed != y->seed)
        return x->seed < y->seed ? -1 : 1;
    return (x->run > y->run) - (x->run < y->run);
}

struct observation run_value_at(const void *context, size_t i)
{
    const struct run_value *values = context;
    return (struct observation){values[i].seed, values[i].value};
}

double figure_clip(enum metric_unit unit, double value)
{
    if (!isfinite(value))
        return value;
    return value < 0 ? 0 : unit == UNIT_RATIO && value > 1 ? 1 : value;
}

/* ---- Means ----------------------------------------------------------------------------------- */

/* No run shows how large a value can be. But a count grows in steps of 1, and a share ends at 1. */
static double bound_of_zeros(enum metric_unit unit, size_t count)
{
    if (unit == UNIT_RATIO)
        return share_wilson_95(0, count).high;
    return unit == UNIT_COUNT ? NORMAL_95 * NORMAL_95 / (double) count : (double) INFINITY;
}

/* The variance of rare events grows with their mean, so a sample with few of them understates both.
 * This is the upper end of the score interval for a Poisson number of events of the given size. */
static double bound_of_rare(double sum, double size, size_t count)
{
    const double z = NORMAL_95, events = sum / size;
    return (events + z * z / 2 + z * sqrt(events + z * z / 4)) * size / (double) count;
}

struct quantile estimate_mean(enum metric_unit unit, const struct run_value *values, size_t count)
{
    const double n = (double) count, endless = (double) INFINITY;
    double sum = 0, squares = 0, deviations = 0;
    size_t zeros = 0;
    bool open = false;
    sim_assert(count > 0);
    for (size_t i = 0; i < count; i++) {
        sum += values[i].value;
        squares += values[i].value * values[i].value;
        zeros += values[i].value == 0;
        open |= values[i].open;
    }
    const double mean = sum / n;
    for (size_t i = 0; i < count; i++)
        deviations += (values[i].value - mean) * (values[i].value - mean);
    const double margin
        = count < 2 ? endless : student_t_95(count - 1) * sqrt(deviations / (n - 1) / n);
    double high = open ? endless : mean + margin;
    if (zeros == count)
        high = fmax(high, bound_of_zeros(unit, count));
    else if (2 * zeros > count)
        high = fmax(high, bound_of_rare(sum, squares / sum, count));
    return (struct quantile){mean, figure_clip(unit, mean - margin), figure_clip(unit, high), open};
}

/* ---- Quantiles ------------------------------------------------------------------------------- */

static int by_value(const void *a, const void *b)
{
    const struct run_value *x = a, *y = b;
    if (x->value != y->value)
        return x->value < y->value ? -1 : 1;
    if (x->open != y->open)
        return x->open ? 1 : -1;
    return (x->run > y->run) - (x->run < y->run);
}

bool ranking_make(struct ranking *r, const struct run_value *by_run, size_t count)
{
    sim_assert(count > 0);
    *r = (struct ranking){by_run, calloc(count, sizeof *by_run), count};
    if (r->sorted == NULL)
        return false;
    memcpy(r->sorted, by_run, count * sizeof *by_run);
    qsort(r->sorted, count, sizeof *r->sorted, by_value);
    return true;
}

/* The value of this rank, from 1, if all open values ended with their runs. */
static double least_at(const struct ranking *r, double rank)
{
    return rank < 1 ? -(double) INFINITY : r->sorted[(size_t) rank - 1].value;
}

/* The same if they are longer than all others. */
static double most_at(const struct ranking *r, double rank)
{
    size_t closed = 0;
    for (size_t i = 0; i < r->count; i++) {
        closed += !r->sorted[i].open;
        if ((double) closed >= rank)
            return r->sorted[i].value;
    }
    return (double) INFINITY;
}

/* By how many ranks the place of `value` may be wrong, if only whole runs are independent
 * (Woodruff, JASA 47(260), 1952). 0 if the runs cannot show it, or have one value each. */
static double spread_between_runs(const struct ranking *r, double value)
{
    size_t below = 0, runs = 0;
    for (size_t i = 0; i < r->count; i++)
        below += r->by_run[i].value <= value;
    const double share = (double) below / (double) r->count;
    double squares = 0, excess = 0;
    for (size_t i = 0; i < r->count; i++) {
        excess += (r->by_run[i].value <= value ? 1 : 0) - share;
        if (i + 1 == r->count || r->by_run[i + 1].run != r->by_run[i].run) {
            squares += excess * excess;
            excess = 0;
            runs++;
        }
    }
    if (runs < 2 || runs == r->count)
        return 0;
    return student_t_95(runs - 1) * sqrt(squares * (double) runs / (double) (runs - 1));
}

struct quantile estimate_quantile(const struct ranking *r, double share)
{
    const double middle = share * (double) r->count, rank = fmax(ceil(middle), 1);
    const double value = least_at(r, rank);
    const double spread = fmax(quantile_spread(r->count, share), spread_between_runs(r, value));
    return (struct quantile){.value = value,
                             .low = least_at(r, ceil(middle - spread)),
                             .high = most_at(r, ceil(middle + spread)),
                             .at_least = most_at(r, rank) > value};
}
