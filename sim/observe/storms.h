/* Finds the election storms of a run: long series of rounds that disturb the cluster. The metric
 * `storms` has the definition for users. */
#ifndef CONCLAVE_SIM_STORMS_H
#define CONCLAVE_SIM_STORMS_H

#include "sim/memory.h"
#include "sim/result.h"
#include "sim/scenario.h"

#define STORM_ROUNDS_MIN 10u
#define STORM_GAP_TIMEOUTS 30u /* the longest time between two rounds of one storm */

struct storms {
    void *rows; /* of struct storm_row */
    uint32_t count, capacity;
};

/* Replaces the rows with the storms in the elections and rounds of the result. False: memory is
 * out. */
bool storms_find(struct storms *storms, const struct sim_memory *memory,
                 const struct scenario *scenario, const struct run_result *result);
void storms_close(struct storms *storms, const struct sim_memory *memory);

#endif
