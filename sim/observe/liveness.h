/* Whether the cluster has found a leader in time after `settle`. */
#ifndef CONCLAVE_SIM_LIVENESS_H
#define CONCLAVE_SIM_LIVENESS_H

#include "sim/observe/following.h"
#include "sim/result.h"

struct liveness {
    struct violation_row rows[3]; /* one for each property of liveness, guaranteed or not */
    uint32_t count;
    sim_ns time; /* as in struct invariant_coverage */
};

/* Adds what is violated at the run's end `at`. Returns LIVENESS_CHECKED, or why the run cannot
 * tell. `settled_at` is TIME_NONE if `settle` has not begun. */
enum liveness_state liveness_check(struct liveness *l, struct following *f, const struct world *w,
                                   sim_ns settled_at, sim_ns at);

#endif
