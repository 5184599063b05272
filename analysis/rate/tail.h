/* The tail of a distribution as a table of thresholds, from which a bias can draw. */
#ifndef CONCLAVE_RATE_TAIL_H
#define CONCLAVE_RATE_TAIL_H

#include "sim/distribution.h"

constexpr unsigned TAIL_DECADES = 12;
constexpr unsigned TAIL_STEPS_PER_DECADE = 8;
constexpr unsigned TAIL_STEP_COUNT = TAIL_DECADES * TAIL_STEPS_PER_DECADE + 1;

struct tail_table {
    struct distribution distribution;
    /* Step i has the longest 10^(-i / TAIL_STEPS_PER_DECADE) of the draws, or more if many draws
     * are equal. So step 0 has all of them. */
    struct tail_step {
        sim_ns length;
        double share; /* of the draws that are at least so long */
    } steps[TAIL_STEP_COUNT];
};

/* The tail borrows the table of an empirical distribution. */
void tail_open(struct tail_table *tail, const struct distribution *distribution);

static inline bool tail_is_of(const struct tail_table *tail, const struct distribution *d)
{
    const struct distribution *own = &tail->distribution;
    const bool has_equal_parameters = own->a == d->a && own->b == d->b && own->table == d->table;
    return own->kind == d->kind && has_equal_parameters;
}

/* A draw of the distribution, given that it lies in this step. */
sim_ns tail_draw(const struct tail_table *tail, unsigned step, struct rng *random);
/* The last step that has all draws of this length or more. */
unsigned tail_step_of(const struct tail_table *tail, sim_ns length);
/* At least the share of the draws that exceed this length, and less than twice that. */
double tail_share_above(const struct tail_table *tail, sim_ns length);
/* The mean of what the draws have beyond this length, in nanoseconds. A shorter draw counts as
 * 0. */
double tail_mean_excess(const struct tail_table *tail, sim_ns length);

/* A uniform number between 0 and 1. */
static inline double random_share(struct rng *random)
{
    return ((double) (rng_next(random) >> 12) + 0.5) * 0x1p-52;
}

#endif
