#include "analysis/statistics/measurement.h"

#include <math.h>
#include <stdlib.h>

#include "analysis/base/memory.h"

#define MEAN_UNKNOWN_MAX 0.05 /* share of the samples */

/* `weights` NULL: each is 1. */
static void measure(struct measurement *f, const struct measurement_request *r, struct samples s,
                    const double *weights)
{
    size_t last = 0;
    bool is_open = false;
    *f = (struct measurement){.is_percentile = r->share > 0,
                              .owned = memory_array(s.count, sizeof *f->owned)};
    for (size_t i = 0; i < s.count; i++) {
        const double weight = weights != NULL ? weights[i] : 1;
        last += i > 0 && s.all[i].run != s.all[i - 1].run;
        f->owned[last].seed = s.all[i].seed;
        f->owned[last].value += weight * s.all[i].value;
        f->owned[last].weight += weight;
        is_open |= s.all[i].open;
    }
    f->runs = (struct observations){observation_in_array, f->owned, last + 1};
    if (!f->is_percentile) {
        f->estimate = estimate_ratio(&f->runs, r->unseen, r->z);
        f->estimate.at_least = is_open;
        return;
    }
    struct ranks ranking;
    ranks_make(&ranking, s.all, weights, s.count);
    f->estimate = estimate_percentile(&ranking, r->share, r->z);
    ranks_free(&ranking);
}

/* Of equal lengths, those that ended come first. */
static int by_length(const void *a, const void *b)
{
    const struct run_value *x = a, *y = b;
    if (x->value != y->value)
        return x->value < y->value ? -1 : 1;
    return x->open != y->open ? x->open - y->open : (x->run > y->run) - (x->run < y->run);
}

/* Fills `known` and `weights` by the places of the samples. Returns the unknown share. */
static double redistribute(const struct measurement_request *r, struct run_value *order,
                           struct run_value *known, double *weights)
{
    const size_t count = r->censored.count;
    double longest = 0, weight = 1, unknown = 0;
    for (size_t i = 0; i < count; i++) {
        known[i] = order[i] = r->censored.all[i];
        order[i].run = (int64_t) i;
        longest = known[i].open ? longest : fmax(longest, known[i].value);
    }
    qsort(order, count, sizeof *order, by_length);
    for (size_t i = 0; i < count; i++) {
        struct run_value *one = &known[order[i].run];
        if (one->open && one->value < longest) {
            weight *= 1 + 1 / (double) (count - 1 - i);
            continue;
        }
        weights[order[i].run] = weight;
        if (one->open) {
            unknown += weight;
            one->value = r->share > 0 ? (double) INFINITY : UNSEEN_FACTOR * one->value;
        }
    }
    return unknown / (double) count;
}

static void raise_upper_end(struct measurement *f, const struct measurement_request *r)
{
    const size_t count = r->censored.count;
    struct run_value *known = memory_array(count, 2 * sizeof *known);
    double *weights = memory_array(count, sizeof *weights);
    struct measurement weighed;
    const double unknown = redistribute(r, known + count, known, weights);
    f->is_cut_off = unknown > (r->share > 0 ? 1 - r->share : MEAN_UNKNOWN_MAX);
    measure(&weighed, r, (struct samples){known, count}, weights);
    f->estimate.high
        = f->is_cut_off ? (double) INFINITY : fmax(f->estimate.high, weighed.estimate.high);
    measurement_free(&weighed);
    free(known);
    free(weights);
}

void measurement_make(struct measurement *f, const struct measurement_request *r)
{
    bool any_cut = false;
    for (size_t i = 0; i < r->censored.count; i++)
        any_cut |= r->censored.all[i].open;
    measure(f, r, r->samples, NULL);
    if (any_cut)
        raise_upper_end(f, r);
}

void measurement_free(struct measurement *f)
{
    free(f->owned);
    *f = (struct measurement){0};
}
