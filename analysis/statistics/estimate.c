#include "analysis/statistics/estimate.h"

#include <float.h>
#include <math.h>
#include <stdlib.h>

#include "analysis/base/memory.h"

#define QUARTER_RUNS 100u /* from here on, only a quarter of a p99's unseen run is slow */
#define Z_ONE_SIDED 1.645

/* For more events, exp() would underflow, and the normal distribution is near enough. */
#define POISSON_EXACT_MAX 200u

/* Over the runs, each with the value y and the weight m. */
struct sums {
    double y, m, yy, ym, mm;
};

/* One end of the interval of y / m, with one more run. It is a quantile of the gamma distribution
 * (Wilson and Hilferty 1931), because the errors of such sums are skewed. */
static double end_of(struct sums s, double more_y, double more_m, double z)
{
    const double y = s.y + more_y, ratio = y / (s.m + more_m);
    if (y == 0)
        return 0;
    const double squares = s.yy + more_y * more_y - 2 * ratio * (s.ym + more_y * more_m)
                           + ratio * ratio * (s.mm + more_m * more_m);
    const double c = sqrt(fmax(squares, 0)) / (3 * y), root = fmax(1 - c * c + z * c, 0);
    return ratio * root * root * root;
}

struct observation observation_in_array(const void *context, size_t i)
{
    return ((const struct observation *) context)[i];
}

double unseen_value(struct unseen unseen, double largest)
{
    return fmin(fmax(UNSEEN_FACTOR * largest, unseen.least),
                unseen.is_share ? 1 : (double) INFINITY);
}

struct estimate estimate_ratio(const struct observations *runs, struct unseen unseen, double z)
{
    struct sums s = {0};
    double largest = 0, weighed = 0;
    bool has_zero = false;
    for (size_t i = 0; i < runs->count; i++) {
        const struct observation o = runs->at(runs->context, i);
        s = (struct sums){s.y + o.value, s.m + o.weight, s.yy + o.value * o.value,
                          s.ym + o.value * o.weight, s.mm + o.weight * o.weight};
        largest = fmax(largest, o.value);
        weighed += o.weight > 0;
        has_zero |= o.weight > 0 && o.value == 0;
    }
    if (weighed < 2) /* one run says nothing about the others */
        return (struct estimate){s.y / s.m, -(double) INFINITY, .high = (double) INFINITY};
    const double most = unseen.is_share ? 1 : (double) INFINITY, usual = s.m / weighed;
    double high = end_of(s, unseen_value(unseen, largest), usual, z);
    /* Small events are no better evidence against a large one than no events are. */
    const struct sums zeros = {.m = s.m, .mm = s.mm};
    if (unseen.least == 0 && (largest == 0 || (has_zero && unseen.is_sum)))
        high = fmax(high, end_of(zeros, unseen.after_zeros, usual, z));
    return (struct estimate){s.y / s.m, end_of(s, 0, usual, -z), .high = fmin(high, most)};
}

static struct sums sums_of_share(double hits, double runs)
{
    return (struct sums){hits, runs, hits, hits, runs};
}

static struct estimate rarer_share(uint64_t hits, uint64_t runs, double z)
{
    const struct sums s = sums_of_share((double) hits, (double) runs);
    return (struct estimate){s.y / s.m, end_of(s, 0, 1, -z), .high = fmin(end_of(s, 1, 1, z), 1)};
}

/* The rule suits the rarer outcome, and is too wide towards the other one. So an end on that side
 * stops at the end of the first count beyond the middle, and one more hit never lowers it. */
struct estimate estimate_share(uint64_t hits, uint64_t runs, double z)
{
    const uint64_t half = runs / 2;
    if (hits <= half) {
        struct estimate e = rarer_share(hits, runs, z);
        e.high = fmin(e.high, 1 - rarer_share(runs - half - 1, runs, z).low);
        return e;
    }
    const struct estimate misses = rarer_share(runs - hits, runs, z);
    return (struct estimate){(double) hits / (double) runs,
                             fmax(1 - misses.high, rarer_share(half, runs, z).low),
                             .high = 1 - misses.low};
}

static double poisson_cumulative(double mean, uint64_t count)
{
    double term = exp(-mean), sum = term;
    for (uint64_t k = 1; k <= count; k++) {
        term *= mean / (double) k;
        sum += term;
    }
    return sum;
}

/* The approximation of Wilson and Hilferty (Proceedings of the National Academy of Sciences 17(12),
 * 1931) needs only sqrt(), which IEEE 754 defines exactly. */
static double poisson_end(double count, double z)
{
    const double root = 1 - 1 / (9 * count) + z / (3 * sqrt(count));
    return count * root * root * root;
}

struct estimate estimate_poisson(uint64_t count, double time)
{
    const double n = (double) count;
    if (time <= 0)
        return (struct estimate){.high = (double) INFINITY};
    return (struct estimate){n / time, count > 0 ? poisson_end(n, -Z_FIXED) / time : 0,
                             .high = poisson_end(n + 1, Z_FIXED) / time};
}

double effective_sample_size(struct weighted_sum s)
{
    return s.squares > 0 ? s.sum * s.sum / s.squares : 0;
}

static double weighted_end(struct weighted_sum s, double z)
{
    const double size = effective_sample_size(s);
    return size > 0 ? s.sum / size * poisson_end(size, z) : 0;
}

struct estimate estimate_weighted_sum(struct weighted_sum s)
{
    const struct weighted_sum more
        = {s.sum + s.largest, s.squares + s.largest * s.largest, s.largest};
    return (struct estimate){s.sum, weighted_end(s, -Z_FIXED), .high = weighted_end(more, Z_FIXED)};
}

double poisson_upper_bound(uint64_t count)
{
    double low = (double) count, high = 3 * (double) count + 10;
    if (count > POISSON_EXACT_MAX)
        return low + Z_ONE_SIDED * sqrt(low) + 1;
    for (unsigned step = 0; step < DBL_MANT_DIG; step++) {
        const double mean = (low + high) / 2;
        if (poisson_cumulative(mean, count) > 0.05)
            low = mean;
        else
            high = mean;
    }
    return high;
}

/* ---- Percentiles ----------------------------------------------------------------------------- */

int run_value_by_seed(const void *a, const void *b)
{
    const struct run_value *x = a, *y = b;
    if (x->seed != y->seed)
        return x->seed < y->seed ? -1 : 1;
    if (x->run != y->run)
        return x->run < y->run ? -1 : 1;
    return (x->value > y->value) - (x->value < y->value);
}

struct ranked {
    struct run_value sample;
    double weight;
    size_t run; /* its place among the runs */
};

static int by_value(const void *a, const void *b)
{
    const struct run_value *x = a, *y = b;
    if (x->value != y->value)
        return x->value < y->value ? -1 : 1;
    if (x->open != y->open)
        return x->open ? 1 : -1;
    return (x->run > y->run) - (x->run < y->run);
}

/* `runs` has the weight of each run, and collects that of its values in the tail. */
static void sum_tails(struct ranks *r, const struct ranked *all, struct observation *runs)
{
    struct sums s = {0};
    for (size_t i = 0; i < r->count; i++) {
        s.m += runs[i].weight;
        s.mm += runs[i].weight * runs[i].weight;
        r->runs += runs[i].weight > 0;
    }
    r->tails[0] = s;
    for (size_t j = 1; j <= r->count; j++) {
        const struct ranked *one = &all[r->count - j];
        struct observation *run = &runs[one->run];
        s.y += one->weight;
        s.yy += one->weight * (2 * run->value + one->weight);
        s.ym += one->weight * run->weight;
        run->value += one->weight;
        r->tails[j] = s;
        r->sorted[r->count - j] = one->sample;
    }
}

void ranks_make(struct ranks *r, const struct run_value *by_run, const double *weights,
                size_t count)
{
    *r = (struct ranks){memory_array(count, sizeof *r->sorted), count,
                        .tails = memory_array(count + 1, sizeof *r->tails)};
    struct ranked *all = memory_array(count, sizeof *all);
    struct observation *runs = memory_array(count, sizeof *runs);
    for (size_t i = 0, run = 0; i < count; i++) {
        run += i > 0 && by_run[i].run != by_run[i - 1].run;
        all[i] = (struct ranked){by_run[i], weights != NULL ? weights[i] : 1, run};
        runs[run].weight += all[i].weight;
    }
    qsort(all, count, sizeof *all, by_value);
    sum_tails(r, all, runs);
    free(all);
    free(runs);
}

void ranks_free(struct ranks *r)
{
    free(r->sorted);
    free(r->tails);
    *r = (struct ranks){0};
}

static size_t nearest_rank(size_t count, double share)
{
    return (size_t) fmax(ceil(share * (double) count - 1e-9), 1);
}

/* The shortest tail for which this end of the interval of its share exceeds 1 - share; or 0. */
static size_t first_tail(const struct ranks *r, double share, double z)
{
    const double usual = r->tails == NULL ? 1 : r->tails[0].m / (double) r->runs;
    const bool takes_quarter = share >= 0.99 && r->runs >= QUARTER_RUNS && z == Z_FIXED;
    const double slow = takes_quarter ? fmax(usual / 4, 1) : usual;
    for (size_t j = 0; j <= r->count; j++) {
        const struct sums s
            = r->tails == NULL ? sums_of_share((double) j, (double) r->count) : r->tails[j];
        if (end_of(s, z > 0 ? slow : 0, usual, z) > 1 - share)
            return j;
    }
    return 0;
}

struct estimate estimate_percentile(const struct ranks *r, double share, double z)
{
    const size_t rank = nearest_rank(r->count, share);
    const size_t low = first_tail(r, share, -z), high = first_tail(r, share, z);
    struct estimate e = {r->sorted[rank - 1].value, low > 0 ? r->sorted[r->count - low].value : 0,
                         .high = high > 0 ? r->sorted[r->count - high].value : (double) INFINITY};
    size_t ended = 0;
    for (size_t i = 0; i < r->count && r->sorted[i].value <= e.value; i++)
        ended += !r->sorted[i].open;
    e.at_least = ended < rank;
    return e;
}

struct estimate estimate_percentile_of(const double *sorted, size_t count, double share)
{
    const struct ranks r = {.count = count, .runs = count};
    const size_t low = first_tail(&r, share, -Z_FIXED), high = first_tail(&r, share, Z_FIXED);
    return (struct estimate){sorted[nearest_rank(count, share) - 1],
                             low > 0 ? sorted[count - low] : 0,
                             .high = high > 0 ? sorted[count - high] : (double) INFINITY};
}

size_t percentile_runs_needed(double share, double z)
{
    size_t runs = 1;
    while (estimate_share(0, runs, z).high > 1 - share)
        runs++;
    return runs;
}

int seconds_ascending(const void *a, const void *b)
{
    const double x = *(const double *) a, y = *(const double *) b;
    return (x > y) - (x < y);
}
