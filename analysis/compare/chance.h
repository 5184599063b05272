/* Tests whether chance explains the difference between two series of runs. */
#ifndef CONCLAVE_COMPARE_CHANCE_H
#define CONCLAVE_COMPARE_CHANCE_H

#include <stddef.h>
#include <stdint.h>

/* How often an answer may report a difference where there is none. A caller that makes several
 * tests for one answer divides it by their number (Bonferroni). */
#define CHANCE_ALLOWED 0.05

struct observation {
    uint64_t seed;
    double value;
};

/* One figure of `count` runs, by ascending seed. */
struct observations {
    struct observation (*at)(const void *context, size_t i);
    const void *context;
    size_t count;
};

/* The probability that equivalent settings give means that differ at least so much, in either
 * direction. Runs with the same seed meet the same faults, so the test takes them as pairs if most
 * runs have a partner (Student's t); else it is Welch's test. 1 for fewer than two runs. */
double chance_of_difference(const struct observations *a, const struct observations *b);

/* Half the width of the 95 % interval of the difference of the means, by the same test. Infinite
 * for fewer than two runs. *difference is the middle of the interval. */
double margin_of_difference(const struct observations *a, const struct observations *b,
                            double *difference);

/* The probability for the shares of runs whose value is 1 and not 0, by an exact test: the sign
 * test of the pairs that differ (McNemar 1947), or else Fisher's test. */
double chance_of_shares(const struct observations *a, const struct observations *b);

/* The same for two single runs, each of which adds up a number of independent events. */
double chance_of_sums(double a, double a_events, double b, double b_events);

#endif
