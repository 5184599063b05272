/* What an observer that records the losses of the leader may ask of a world. */
#ifndef CONCLAVE_SIM_VACANCY_H
#define CONCLAVE_SIM_VACANCY_H

#include "sim/observer.h"
#include "sim/result.h"

struct vacancy {
    sim_ns since;      /* when the newest leader was lost or began to hang; or TIME_NONE */
    node_id leader;    /* or NODE_NONE */
    uint32_t election; /* that it won */
};
struct vacancy world_vacancy(const struct world *w);

/* The rows of the faults so far, in the order of their occurrences. */
const struct fault_row *world_fault_rows(const struct world *w, uint32_t *count);

#endif
