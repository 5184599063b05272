/* Estimates with 95 % confidence intervals. Runs count, not samples, and each interval allows for
 * one bad run that was not drawn. This folder is pure: numbers in, intervals and verdicts out.
 * `./bootstrap calibration` measures its errors.
 *
 * A sum gets the gamma interval of Fay and Feuer (Statistics in Medicine 16(7), 1997), whose upper
 * end adds one more event. A percentile gets the interval of Woodruff (Journal of the American
 * Statistical Association 47(260), 1952), which inverts that of the share in its tail. */
#ifndef CONCLAVE_STATISTICS_ESTIMATE_H
#define CONCLAVE_STATISTICS_ESTIMATE_H

#include <stddef.h>
#include <stdint.h>

/* Each end of an interval lies so many deviations from the estimate. */
#define Z_FIXED 1.96     /* for one look at the runs */
#define Z_SEQUENTIAL 2.8 /* for all looks of decision.h together */
#define UNSEEN_FACTOR 2  /* what was not seen is so many times the worst that was */

struct estimate {
    double value, low, high; /* an end is infinite if the runs do not limit it */
    bool at_least;           /* values that had not ended could make it larger */
};

/* What a run adds to a ratio of sums: a value and 1, a count and a time, or the sum and the number
 * of its samples. Neither is negative. */
struct observation {
    uint64_t seed;
    double value, weight;
};

struct observations { /* by ascending seed */
    struct observation (*at)(const void *context, size_t i);
    const void *context;
    size_t count;
};
/* For an array of struct observation. */
struct observation observation_in_array(const void *context, size_t i);

/* The value of the run that was not drawn. */
struct unseen {
    double after_zeros; /* if all values are 0 */
    bool is_share;      /* no value exceeds 1 */
    /* A value adds up the events of a run. Unless every run has one, the upper end is then at least
     * that of runs without any. */
    bool is_sum;
    /* If above 0, it is at least this, whatever the values are; `after_zeros` does not count. */
    double least;
};

/* The value of that run, if `largest` is the largest one that was drawn. */
double unseen_value(struct unseen unseen, double largest);

/* The sum of the values over that of the weights, which must not be 0. */
struct estimate estimate_ratio(const struct observations *runs, struct unseen unseen, double z);
/* The share of `runs` >= 1 that are hits. */
struct estimate estimate_share(uint64_t hits, uint64_t runs, double z);
/* The rate of `count` independent events in this time, which can be 0. The result has the same bits
 * on every machine, so it can decide when to stop. */
struct estimate estimate_poisson(uint64_t count, double time);

/* A sum of independent weights, as importance sampling gives them. */
struct weighted_sum {
    double sum, squares, largest;
};
/* The sum with its gamma interval; all 0 without a weight. It has the same bits on every
 * machine. */
struct estimate estimate_weighted_sum(struct weighted_sum s);
/* The number of equal weights that would give an interval as narrow (Kish 1965). */
double effective_sample_size(struct weighted_sum s);

/* The one-sided 95 % upper bound of the mean of a Poisson distribution that gave `count` events. */
double poisson_upper_bound(uint64_t count);

/* The value of a run, or of one of its elections or outages. */
struct run_value {
    double value;
    uint64_t seed;
    int64_t run; /* its id */
    bool open;   /* it was cut off, so the true value is at least `value` */
};
/* For qsort() of doubles. */
int seconds_ascending(const void *a, const void *b);

/* For qsort(): by seed, run and value. */
int run_value_by_seed(const void *a, const void *b);

struct ranks {
    struct run_value *sorted; /* ascending */
    size_t count, runs;       /* `runs` have values */
    struct sums *tails;       /* [j]: of the j largest values */
};
/* For at least one value; those of a run stand together. `weights` NULL: each is 1. Call
 * ranks_free() afterwards. */
void ranks_make(struct ranks *r, const struct run_value *by_run, const double *weights,
                size_t count);
void ranks_free(struct ranks *r);

/* By nearest rank; 0 < share < 1. An open value counts with its length so far. */
struct estimate estimate_percentile(const struct ranks *r, double share, double z);
/* The same for at least one ascending value, if each is a run of its own. */
struct estimate estimate_percentile_of(const double *sorted, size_t count, double share);
/* With fewer runs of one sample each, the percentile has no upper end. */
size_t percentile_runs_needed(double share, double z);

#endif
