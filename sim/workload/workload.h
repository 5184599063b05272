/* The workload: guarded operations of the nodes that act as leaders. */
#ifndef CONCLAVE_SIM_WORKLOAD_H
#define CONCLAVE_SIM_WORKLOAD_H

#include "sim/engine/world_state.h"

struct operation {
    uint32_t next; /* in the node's queue of logged operations */
    node_id node;
    uint32_t incarnation;
    uint32_t awaiting; /* commit by the algorithm */
    uint64_t token, number, cause;
    struct log_position entry; /* that holds the operation; index 0: not known */
    sim_ns begun;
    uint32_t client; /* of the lock, and its request */
    bool refused;    /* the leader did not take it */
    uint64_t request;
    sim_ns duration; /* as drawn; a pause delays the write further */
};

/* Begins an operation of this leader. The operation takes effect after `takes`. `client` and
 * `request` are the lock's, where the workload is a lock. */
void workload_begin(struct world *w, struct node *n, sim_ns takes, uint32_t client,
                    uint64_t request);
/* The algorithm's answer to on_operation(). Unknown and late answers are ignored. */
void workload_committed(struct world *w, struct node *n, uint64_t operation, bool committed);
/* See node_operation_logged(), node_log_committed() and node_log_lost(). */
void workload_logged(struct world *w, struct node *n, uint64_t operation, uint64_t index,
                     uint64_t term);
void workload_log_committed(struct world *w, struct node *n, uint64_t index);
void workload_log_lost(struct world *w, struct node *n, uint64_t index);
/* A pause can begin between a check and its write, however close they are (Kleppmann 2016). So if a
 * leader is paused at work and replaced, one of its writes arrives when it resumes. Only a resource
 * without a guard notices that. Call these before the pause begins, and after its record RESUMED.
 * In between, the node's `checked_at` is the begin of that write, or TIME_NONE. */
void workload_pause(struct world *w, const struct node *n);
void workload_resume(struct world *w, const struct node *n);
/* All operations that wait for this node have failed. */
void workload_process_ended(struct world *w, const struct node *n);

/* Schedules the first operations of a run. */
void workload_reset(struct world *w);

/* Handlers of events: the workload's interval is over; an operation reaches the resource. */
void workload_tick(struct world *w);
void workload_write(struct world *w, uint32_t slot);

#endif
