/* Measures the longest stall that causes no leader change. That depends on the phase of the timers
 * at which the stall begins, so each length is tried at many random phases, and the worst one
 * counts. A limit holds for both an idle and a busy cluster, whatever the scenario's write rate is.
 * A limit for partitions also holds if TCP retransmits 10 % later. Times are in seconds. */
#ifndef CONCLAVE_OPERATE_ADVICE_TOLERANCE_H
#define CONCLAVE_OPERATE_ADVICE_TOLERANCE_H

#include "analysis/adviser/testbed/testbed.h"

struct tolerance {
    /* INFINITY: the longest stall caused no problem, or there is no store. */
    double seconds[STALL_TYPE_COUNT];
    double longest; /* that was tried: ten times the cluster's timeout */
};

/* The kind of stall with the lowest tolerance. */
enum stall_type tolerance_weakest(const struct tolerance *tolerance);
double tolerance_shortest(const struct tolerance *tolerance);
/* How many phases to try: 256, or down to 48 for a cluster whose runs need many events. */
unsigned tolerance_phases(const struct testbed *testbed);

/* These functions return false if *failure says why. */

/* Measures all kinds for the scenario of the testbed; its faults do not count. */
bool tolerance_measure(struct testbed *testbed, unsigned phases, struct tolerance *tolerance,
                       struct failure *failure);
/* Tries a stall of this length at all phases. Each kind that fails gets a tolerance below it. */
bool tolerance_correct(struct testbed *testbed, double seconds, struct tolerance *tolerance,
                       struct failure *failure);
/* Like tolerance_measure(), for any fault that can have a `for`. Lengths are rounded down to two
 * digits. */
bool tolerance_longest(struct testbed *testbed, const struct fault_spec *fault, unsigned phases,
                       double *seconds, struct failure *failure);
/* Whether the cluster tolerates the fault with this length. INFINITY stands for ten timeouts. */
bool tolerance_holds(struct testbed *testbed, const struct fault_spec *fault, double seconds,
                     unsigned phases, bool *holds, struct failure *failure);

#endif
