/* What happened to the locks of a run of `algorithm: lock`, and why their holders stepped down. */
#ifndef CONCLAVE_EXPLAIN_HISTORY_LOCK_INCIDENTS_H
#define CONCLAVE_EXPLAIN_HISTORY_LOCK_INCIDENTS_H

#include "algorithms/lock/incident.h"
#include "analysis/runner/run_one.h"

struct timed_incident {
    sim_ns at;
    struct lock_incident what;
    bool is_overdue; /* an expiry that became due while the store did not serve, so before `at` */
};

struct lock_incidents {
    struct timed_incident *rows; /* in order; free() them */
    size_t count;
    uint64_t last_owner; /* of the last lock that the store granted */
};

/* Repeats the run. A client's incident has the time of its step-down. The end of a lock is left out
 * if the store had not yet made it durable, and then failed. Another algorithm has no incidents.
 * False: *failure says why, and there is nothing to free. */
bool lock_incidents_find(const struct run_record *record, struct lock_incidents *found,
                         struct failure *failure);

#endif
