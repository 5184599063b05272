/* The split brain that no setting removes. With keepalived and Redis Sentinel, each false failover
 * can cause one, and so can a lost advertisement at the start. If recurring stalls or packet loss
 * are its only cause, the rate of false failovers judges it, and it rules out no timeout. */
#ifndef CONCLAVE_RATE_SPLIT_BRAIN_H
#define CONCLAVE_RATE_SPLIT_BRAIN_H

#include "analysis/base/failure.h"
#include "sim/scenario.h"

/* Whether the cluster has such an algorithm, and fencing cannot help. */
bool split_brain_is_unavoidable(const struct scenario *scenario);
/* Whether the scenario also has such a cause, and an estimate. */
bool split_brain_may_be_everyday(const struct scenario *scenario);

struct other_causes {
    uint32_t problems; /* a PROBLEM_BIT() for each safety problem that remains */
    uint64_t events;   /* that the runs have cost */
};

/* Repeats these seeds without the recurring stalls and the packet loss, until one has split brain.
 * Needs split_brain_may_be_everyday(). False: *failure says why. */
[[nodiscard]] bool split_brain_find_other_causes(const struct scenario *written,
                                                 const uint64_t *seeds, size_t seed_count,
                                                 struct other_causes *found,
                                                 struct failure *failure);

#endif
