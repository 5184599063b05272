/* The causal chain of a violation of an invariant or a liveness property. */
#ifndef CONCLAVE_EXPLAIN_VIOLATION_EXPLAIN_H
#define CONCLAVE_EXPLAIN_VIOLATION_EXPLAIN_H

#include "analysis/explain/history/faults.h"
#include "analysis/runner/run_one.h"

#define VIOLATION_STEPS_MAX 32u

struct violation_step {
    sim_ns at;
    uint64_t record; /* its number in the trace */
    char text[800];  /* whole sentences */
};

struct violation_explained {
    const struct violation_row *row;                  /* borrowed from the run */
    struct violation_step steps[VIOLATION_STEPS_MAX]; /* earliest first */
    uint32_t step_count;
    uint64_t nodes;  /* a bit for each node of the steps, as for printed_find() */
    uint32_t fault;  /* the fault that the steps point at, or NO_FAULT */
    char cause[512]; /* sentences about the node that voted twice; or empty */
};

/* How many violations have a number: those that count, or else the excused ones. */
uint32_t violation_total(const struct run_record *record);
/* Repeats the run to explain a violation; `number` begins at 1. False: *failure says why, also
 * if the run has no such violation. */
bool violation_explain(const struct run_record *record, uint64_t number,
                       struct violation_explained *explained, struct failure *failure);

#endif
