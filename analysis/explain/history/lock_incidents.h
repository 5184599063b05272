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

/* A time in which nobody could get the lock. */
struct taken_lock {
    struct sim_range time;
    uint32_t facts; /* the enum wait_fact about the lock */
};

struct lock_incidents {
    struct timed_incident *rows; /* in order */
    size_t count;
    struct taken_lock *taken; /* in order; the last one can end at SIM_FOREVER */
    size_t taken_count;
    uint64_t last_owner; /* of the last lock that the store granted */
};

/* Repeats the run. A client's incident has the time of its step-down. The end of a lock is left out
 * if the store had not yet made it durable, and then failed. Another algorithm has no incidents.
 * False: *failure says why, and there is nothing to clear. */
bool lock_incidents_find(const struct run_record *record, struct lock_incidents *found,
                         struct failure *failure);
void lock_incidents_clear(struct lock_incidents *found);

/* The part of `time` from its begin until the lock's state changes. */
struct lock_phase {
    sim_ns end;
    uint32_t facts;    /* as in struct taken_lock; 0: the lock is free */
    sim_ns free_since; /* 0 if it was never taken */
};
/* A lock that is still taken at `horizon` counts as free: it is that of the next leader. */
struct lock_phase lock_phase_in(const struct lock_incidents *found, struct sim_range time,
                                sim_ns horizon);

#endif
