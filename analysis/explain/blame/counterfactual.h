/* Counterfactual runs: the same seed without some faults. The others keep their random draws. */
#ifndef CONCLAVE_EXPLAIN_BLAME_COUNTERFACTUAL_H
#define CONCLAVE_EXPLAIN_BLAME_COUNTERFACTUAL_H

#include "analysis/explain/history/faults.h"
#include "analysis/runner/run_one.h"

#define COUNTERFACTUALS_MAX 24u
/* No further run begins after this many events. A time limit would not be deterministic. */
#define COUNTERFACTUAL_EVENTS_MAX UINT64_C(10000000)

enum omission_kind {
    OMIT_ROWS,    /* `fault`, and `second` unless that is NO_FAULT */
    OMIT_ENTRIES, /* all their occurrences; `fault` and `second` are results of fault_entry() */
    OMIT_ALL
};
struct omission {
    enum omission_kind kind;
    uint32_t fault, second;
};

/* Set `record`, and leave the rest zero. End with counterfactuals_close(). */
struct counterfactuals {
    const struct run_record *record;
    struct omission omissions[COUNTERFACTUALS_MAX];
    struct run_record runs[COUNTERFACTUALS_MAX];
    uint32_t count;
    uint64_t events;
    bool has_failed;
};

/* The result without these faults, valid until counterfactuals_close(). Results are
 * cached. NULL: a limit is reached, another step has failed, or a run could not be made. */
const struct run_result *counterfactual_result(struct counterfactuals *x, struct omission omission);
/* The same, but the whole record. It has no prognosis. */
const struct run_record *counterfactual_record(struct counterfactuals *x, struct omission omission);
/* Whether a run "without any fault" still has this one: with `campaigns: manual`, no election would
 * begin without its `campaign`. */
bool counterfactual_keeps(const struct scenario *scenario, uint32_t spec);
/* The same occurrence of a fault in another run of the seed; NULL if it has no row there. */
const struct fault_row *counterfactual_counterpart(const struct run_record *record, uint32_t fault,
                                                   const struct run_result *other);
/* From now on, calls `watch` with true before each run, and with false in counterfactuals_close().
 * NULL ends that. It is for the whole process, so no other thread may make such runs meanwhile. */
void counterfactuals_watch(void (*watch)(void *context, bool is_running), void *context);
/* False: a run could not be made, and *failure says why unless it is NULL. */
bool counterfactuals_close(struct counterfactuals *x, struct failure *failure);

#endif
