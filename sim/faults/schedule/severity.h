/* The line between a stall and a failure. A cluster should keep its leader through a stall, and
 * must replace it after a failure. The metric false_failovers, the estimate of its rate and the
 * adviser all use this line. */
#ifndef CONCLAVE_SIM_FAULTS_SEVERITY_H
#define CONCLAVE_SIM_FAULTS_SEVERITY_H

#include "sim/scenario.h"

/* A stall may outlast the failure timeout by less than this. */
#define STALL_GRACE (10 * SECOND)

enum fault_nature {
    /* Nodes, links or disks are away for a while: a pause, a partition, total loss. The length
     * decides whether that is a stall or a failure. */
    NATURE_ABSENCE,
    /* Everything goes on, but worse: partial loss, latency, a slow node. Never a failure. */
    NATURE_DEGRADATION,
    /* A clock or a load changes, or a process starts. Neither a stall nor a failure. */
    NATURE_ADJUSTMENT,
    /* Processes end, members change, or an operator asks for an election. Always a failure. */
    NATURE_FAILURE
};
enum fault_nature severity_nature(const struct fault_spec *fault);

/* The shortest absence that is a failure: times_failure_timeout() and STALL_GRACE. */
sim_ns severity_line(const struct scenario *s);
/* Whether an occurrence of this drawn length is a failure. SIM_FOREVER: it has no end. All of them
 * are failures if the fault's range starts at STALL_GRACE or above, and its middle reaches the
 * line. */
bool severity_is_failure(const struct scenario *s, const struct fault_spec *fault, sim_ns length);

#endif
