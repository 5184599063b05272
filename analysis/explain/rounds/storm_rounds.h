/* Finds the election storm within a period of an outage. */
#ifndef CONCLAVE_EXPLAIN_ROUNDS_STORM_ROUNDS_H
#define CONCLAVE_EXPLAIN_ROUNDS_STORM_ROUNDS_H

#include "sim/result.h"
#include "sim/scenario.h"

struct storm_rounds {
    const struct round_row *rows; /* borrowed from the result; in the order of time */
    uint32_t count;
};

/* The rounds of the first storm that has enough of them within the period to be a storm there, too.
 * Without such a storm, `count` is 0. */
struct storm_rounds storm_rounds_in(const struct run_result *result, struct sim_range period);

/* The storm with the most rounds, or NULL. */
const struct storm_row *storms_largest(const struct run_result *result);
uint32_t storms_total_rounds(const struct run_result *result);
/* Whether most rounds of all storms had no winner. */
bool storms_mostly_fail(const struct run_result *result);

#endif
