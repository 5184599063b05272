/* Counterfactual runs: the same run without some of its faults. All other faults keep their times
 * and random draws. */
#ifndef CONCLAVE_EXPLAIN_EXPERIMENT_H
#define CONCLAVE_EXPLAIN_EXPERIMENT_H

#include "analysis/explain/faults.h"
#include "analysis/runner/run_one.h"

#define EXPERIMENTS_MAX 24u
/* No further run begins after so many events. A limit of time would make answers differ. */
#define EXPERIMENT_EVENTS_MAX UINT64_C(10000000)

enum omission_kind {
    OMIT_ROWS,    /* `fault`, and `second` unless that is NO_FAULT */
    OMIT_ENTRIES, /* all their occurrences; `fault` and `second` are results of fault_entry() */
    OMIT_ALL
};
struct omission {
    enum omission_kind kind;
    uint32_t fault, second;
};

/* Set `record`, and leave the rest zero. End with experiments_close(). */
struct experiments {
    const struct run_record *record;
    struct omission omissions[EXPERIMENTS_MAX];
    struct run_record runs[EXPERIMENTS_MAX];
    uint32_t count;
    uint64_t events;
    bool out_of_memory;
};

/* The result without these faults, valid until experiments_close(). Results are
 * cached. NULL: a limit is reached, another step has failed, or memory is out. */
const struct run_result *experiment_without(struct experiments *x, struct omission omission);
/* The same, but the whole record. It has no outlook. */
const struct run_record *experiment_record_without(struct experiments *x, struct omission omission);
/* False: memory was out in an experiment, and *failure says so unless it is NULL. */
bool experiments_close(struct experiments *x, struct failure *failure);

#endif
