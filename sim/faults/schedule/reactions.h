/* Faults with `when`: each waits for an action of a node, and begins 1 ns after it. So the node's
 * callback is complete, and a fault with `at` can take its place in a shrunk scenario. A run
 * without such a fault has no observer for them, and pays nothing. */
#ifndef CONCLAVE_SIM_REACTIONS_H
#define CONCLAVE_SIM_REACTIONS_H

#include "sim/observer.h"

/* Faults can trigger themselves or each other, and each occurrence needs a row. A run that is on
 * its way to more than these ends early with WORLD_OUT_OF_MEMORY; see reactions_rate(). */
#define REACTIONS_MAX 10000000u

struct reaction_rate {
    sim_ns since;
    uint64_t count;    /* of the reactions since then */
    bool is_excessive; /* which has ended the run */
    uint32_t spec;     /* of the latest one */
};

struct reaction_rate reactions_rate(const struct world *w);

/* It also serves leader_wait.h. Its interest is 0 if no fault has `when` or can wait. */
struct observer reactions_observer(struct world *w);
void reactions_reset(struct world *w);
void reactions_destroy(struct world *w);

/* Begins the fault that has waited longest. */
void reactions_due(struct world *w);

#endif
