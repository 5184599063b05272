/* rare OLD NEW TRIALS: measures the verdicts of `--runs auto` on an event that the shares OLD and
 * NEW of the runs have. The two sides are independent, which is the hardest case for a comparison.
 *
 * Prints the percentages of the trials in which the new runs pass an expectation that forbids the
 * event, in which the comparison is red, and in which it is green. */
#include <stdio.h>
#include <stdlib.h>

#include "analysis/statistics/decision.h"

#define TOLERANCE 0.1

struct side {
    double share;
    struct observation runs[SEQUENCE_RUNS_MAX];
    size_t count, events;
};

/* SplitMix64, from 0 to below 1. */
static double random_share(void)
{
    static uint64_t state;
    uint64_t x = state += UINT64_C(0x9e3779b97f4a7c15);
    x = (x ^ x >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    x = (x ^ x >> 27) * UINT64_C(0x94d049bb133111eb);
    return (double) ((x ^ x >> 31) >> 11) / 0x1p53;
}

static struct measurement grown(struct side *s, size_t runs)
{
    for (; s->count < runs; s->count++) {
        const bool has_event = random_share() < s->share;
        s->runs[s->count] = (struct observation){s->count, has_event, 1};
        s->events += has_event;
    }
    return (struct measurement){.runs = {observation_in_array, s->runs, runs}};
}

static bool passes_never(struct side *s)
{
    s->count = s->events = 0;
    for (size_t runs = SEQUENCE_FIRST_LOOK;; runs *= 2) {
        (void) grown(s, runs);
        const struct sequence_state state = {runs, s->events > 0, .has_expectations = true};
        if (sequence_need_of(state) == SEQUENCE_NEEDS_NOTHING)
            return s->events == 0;
    }
}

static enum ruling compared(struct side *old, struct side *new)
{
    old->count = new->count = 0;
    for (size_t runs = SEQUENCE_FIRST_LOOK;; runs *= 2) {
        const struct measurement before = grown(old, runs), now = grown(new, runs);
        const struct measurement_change c
            = regression_of(&now, &before, TOLERANCE, Z_SEQUENTIAL, false);
        if (c.ruling != RULING_UNDECIDED || runs == SEQUENCE_RUNS_MAX)
            return c.ruling;
    }
}

int main(int argc, char **argv)
{
    static struct side old, new;
    unsigned never = 0, rulings[RULING_FAIL + 1] = {0};
    if (argc != 4)
        return 2;
    old.share = strtod(argv[1], NULL);
    new.share = strtod(argv[2], NULL);
    const unsigned long trials = strtoul(argv[3], NULL, 10);
    for (unsigned long i = 0; i < trials; i++) {
        never += passes_never(&new);
        rulings[compared(&old, &new)]++;
    }
    const double percent = 100 / (double) trials;
    printf("%.1f %.1f %.1f\n", percent * never, percent * rulings[RULING_FAIL],
           percent * rulings[RULING_PASS]);
    return 0;
}
