/* resample SHARE TRIALS SAMPLES: measures the errors of analysis/statistics.
 *
 * Standard input has a line "RUN VALUE" for each sample of a large sweep, by run. The value of all
 * of them is the truth: their percentile SHARE, or their mean for 0. Each trial draws runs from
 * them. With `auto`, a trial also ends before it would exceed SAMPLES. Prints percentages of the
 * trials, in the order of enum column. */
#include <stdio.h>
#include <stdlib.h>

#include "analysis/statistics/decision.h"

#define TOLERANCE 0.1
#define POOL_MAX 1000000u

enum column {
    AT_LIMIT_30,    /* an objective at its true limit passes, with 30 runs */
    AT_LIMIT_AUTO,  /* the same with `auto` */
    TWICE_LIMIT,    /* a limit at twice the truth passes, with 100 runs */
    HARMLESS_GREEN, /* with `auto`; the runs of the two sides are independent */
    HARMFUL_GREEN,  /* the same for a change of twice the tolerance */
    WRONG_WINNER,   /* with 100 runs, the variant that is worse by that much is called better */
    COLUMNS
};

static struct {
    double values[POOL_MAX];
    size_t begins[POOL_MAX + 1], runs;
    double share;
    size_t samples_max;
    uint64_t state;
} pool;

struct draw {
    struct run_value *all;
    size_t count, runs;
    double factor;
    struct measurement measurement;
};

static void need(bool good)
{
    if (!good)
        abort();
}

/* SplitMix64 */
static size_t random_run(void)
{
    uint64_t x = pool.state += UINT64_C(0x9e3779b97f4a7c15);
    x = (x ^ x >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    x = (x ^ x >> 27) * UINT64_C(0x94d049bb133111eb);
    return (size_t) ((x ^ x >> 31) % pool.runs);
}

static void add_run(struct draw *d, size_t run)
{
    for (size_t i = pool.begins[run]; i < pool.begins[run + 1] && d->count < POOL_MAX; i++)
        d->all[d->count++]
            = (struct run_value){d->factor * pool.values[i], d->runs, (int64_t) d->runs, false};
    d->runs++;
}

static void grow(struct draw *d, size_t runs, double z)
{
    while (d->runs < runs)
        add_run(d, random_run());
    const struct measurement_request request = {{d->all, d->count},
                                                .share = pool.share,
                                                .unseen = {.after_zeros = 1, .is_sum = true},
                                                .z = z};
    measurement_free(&d->measurement);
    measurement_make(&d->measurement, &request);
}

static void begin(struct draw *d, double factor)
{
    d->count = d->runs = 0;
    d->factor = factor;
}

static bool goes_on(const struct draw *d)
{
    return sequence_limit_of(d->runs, 2 * d->count, pool.samples_max) == SEQUENCE_GOES_ON;
}

/* `runs` 0: auto. */
static bool passes(struct draw *d, double limit, size_t runs)
{
    begin(d, 1);
    for (size_t n = runs > 0 ? runs : SEQUENCE_FIRST_LOOK;; n *= 2) {
        grow(d, n, runs > 0 ? Z_FIXED : Z_SEQUENTIAL);
        const enum ruling r = ruling_of_limit((struct limit_of_values){limit, true, false},
                                              d->measurement.estimate);
        if (r != RULING_UNDECIDED || runs > 0 || !goes_on(d))
            return r == RULING_PASS;
    }
}

static struct measurement_change compared(struct draw *old, struct draw *new, double factor,
                                          size_t runs)
{
    const double z = runs > 0 ? Z_FIXED : Z_SEQUENTIAL;
    begin(old, 1);
    begin(new, factor);
    for (size_t n = runs > 0 ? runs : SEQUENCE_FIRST_LOOK;; n *= 2) {
        grow(old, n, z);
        grow(new, n, z);
        const struct measurement_change c
            = change_of(&new->measurement, &old->measurement, TOLERANCE, z);
        if (c.ruling != RULING_UNDECIDED || runs > 0 || !goes_on(new))
            return c;
    }
}

static void read_pool(void)
{
    char line[100], *rest;
    size_t count = 0;
    for (long last = -1; count < POOL_MAX && fgets(line, sizeof line, stdin) != NULL; count++) {
        const long run = strtol(line, &rest, 10);
        if (run != last)
            pool.begins[pool.runs++] = count;
        pool.values[count] = strtod(rest, NULL);
        last = run;
    }
    pool.begins[pool.runs] = count;
    need(count > 0);
}

int main(int argc, char **argv)
{
    static struct run_value values[2][POOL_MAX];
    struct draw old = {values[0], .factor = 1}, new = {values[1], .factor = 1};
    unsigned counts[COLUMNS] = {0};
    need(argc == 4);
    pool.share = strtod(argv[1], NULL);
    const unsigned long trials = strtoul(argv[2], NULL, 10);
    pool.samples_max = strtoul(argv[3], NULL, 10);
    read_pool();
    for (size_t run = 0; run < pool.runs; run++)
        add_run(&old, run);
    grow(&old, pool.runs, Z_FIXED);
    const double truth = old.measurement.estimate.value;
    for (unsigned long i = 0; i < trials; i++) {
        counts[AT_LIMIT_30] += passes(&old, truth, 30);
        counts[AT_LIMIT_AUTO] += passes(&old, truth, 0);
        counts[TWICE_LIMIT] += passes(&old, 2 * truth, 100);
        counts[HARMLESS_GREEN] += compared(&old, &new, 1, 0).ruling == RULING_PASS;
        counts[HARMFUL_GREEN] += compared(&old, &new, 1 + 2 * TOLERANCE, 0).ruling == RULING_PASS;
        counts[WRONG_WINNER] += compared(&old, &new, 1 + 2 * TOLERANCE, 100).is_better;
    }
    for (unsigned i = 0; i < COLUMNS; i++)
        printf("%.1f%c", 100.0 * counts[i] / (double) trials, i + 1 < COLUMNS ? ' ' : '\n');
    measurement_free(&old.measurement);
    measurement_free(&new.measurement);
    return 0;
}
