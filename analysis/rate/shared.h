/* The estimates that this process has made, so that it makes each one only once. Scenarios share an
 * estimate if they differ only in what it ignores, such as their failures, goals and duration. */
#ifndef CONCLAVE_RATE_SHARED_H
#define CONCLAVE_RATE_SHARED_H

#include "analysis/rate/strata.h"

/* All zero is an estimate without a round. */
struct shared_estimate {
    struct strata strata;
    /* After each round. A caller takes the first one that is enough for it, so its result does not
     * depend on what others have asked. */
    struct rate *rates;
};

/* Returns the estimate of a scenario that is as it was read. Other threads wait for it until
 * shared_estimate_release(). It lives until the end of the process. */
struct shared_estimate *shared_estimate_take(const struct scenario *scenario);
void shared_estimate_release(struct shared_estimate *estimate);

#endif
