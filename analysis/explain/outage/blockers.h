/* Follows which fault keeps a cluster without a quorum, while overlapping faults begin and end. */
#ifndef CONCLAVE_EXPLAIN_OUTAGE_BLOCKERS_H
#define CONCLAVE_EXPLAIN_OUTAGE_BLOCKERS_H

#include "analysis/explain/outage/history.h"

struct blocker {
    uint32_t fault; /* NO_FAULT: no single one can be named */
    sim_ns since;   /* when the quorum was lost */
    sim_ns until;   /* when to ask blocker_next() */
};

/* The fault with which the quorum was lost. `blamed` is the outage's cause, or NO_FAULT. */
struct blocker blocker_first(const struct run_result *result, const struct blockage *b,
                             uint32_t blamed, sim_ns outage_begin);
/* For a quorum that is still lost at `last.until`. The result has a later `until`. */
struct blocker blocker_next(const struct run_result *result, const struct history *h,
                            struct blocker last);
/* The fault to name for this blockage, or NO_FAULT. The crash of a member can begin an outage, but
 * is not why services are missing. */
uint32_t blocker_fault(const struct run_record *record, const struct blocker *blocker,
                       const struct blockage *b);

#endif
