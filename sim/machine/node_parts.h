/* Parts of a node's state that most scenarios do not need for each node: its clock, its disk, and
 * what faults do to it. Until something changes the part of a single node, one entry stands for all
 * nodes. Only nodes that have led have an office. */
#ifndef CONCLAVE_SIM_NODE_PARTS_H
#define CONCLAVE_SIM_NODE_PARTS_H

#include "sim/distribution.h"
#include "sim/engine/inspect.h"
#include "sim/engine/queue.h"
#include "sim/machine/clock.h"

struct node;

struct node_clock {
    struct clock_line line; /* monotonic */
    sim_ns wall_offset;
    int32_t own_drift_ppb; /* without faults */
};

struct node_disk {
    sim_ns done_at;        /* when all that was persisted is durable */
    sim_ns sync_begins_at; /* the last sync, which ends at done_at */
    const struct distribution *sync;
    uint64_t lie;
    uint32_t sync_number;
    uint32_t open_write;  /* what the present callback has persisted, not yet durable, or NO_SLOT */
    uint32_t next_write;  /* what the last sync covers; valid until the sync begins */
    uint32_t fault;       /* number of the fault that keeps the disk busy; or 0 */
    uint32_t stalls;      /* faults that stall the disk now */
    struct queue stalled; /* writes and messages that wait for the end of these faults */
};

struct node_faults {
    sim_ns grace_over_at; /* when a stop that is under way becomes a kill; else SIM_FOREVER */
    sim_ns resumed_at;    /* after its last pause; 0: it had none */
    sim_ns checked_at;    /* see workload_pause() */
    struct queue parked;  /* what waits for the end of the pauses */
    uint32_t pauses;      /* the length of `freezes`, plus pauses that no fault has begun */
    uint32_t ailments;    /* faults that make its health check fail */
    uint32_t slow;        /* thousandths */
    uint32_t load;        /* thousandths */
    bool slow_is_old;     /* a fault that slowed the node has ended: ask conditions_slowness() */
    bool stop_is_pending; /* the process was paused when it was asked to stop */
    struct queue series;  /* that wait for the end of its shutdown, each as its EVENT_FAULT_NEXT */
    struct power_loss power_loss;
    /* Lists of faults; see causes.h. */
    struct queue downs;   /* that keep its process down */
    struct queue freezes; /* that pause it */
    struct queue hangs;   /* that make its work hang */
    /* Active faults, the oldest first; each is listed as its EVENT_FAULT_END. */
    struct queue delays; /* that make its messages wait */
    struct queue owned;  /* that end with its leadership */
    struct {
        uint32_t first, last; /* slots of world.late_messages, or NO_SLOT */
    } inbox;
};

struct office {
    uint64_t term;       /* announced */
    uint64_t led_term;   /* the last one that this process led in */
    uint64_t kept_term;  /* the same, but kept with the node's durable state */
    struct queue logged; /* slots of world.operations: those in its log that wait for an answer */
    uint32_t order;      /* of leaders, by their announcements; 0: it was never the newest one */
};

/* The entries of one part. */
struct node_parts {
    void *entries;
    uint32_t mask; /* 0: one entry stands for all nodes */
};

/* Makes the parts for a new world. False when memory is out. */
bool node_parts_create(struct world *w);
/* Sets all parts of a node to their values at the beginning of a run. */
void node_parts_reset(struct world *w, struct node *n);
void node_parts_destroy(struct world *w);

/* Call this before a change that concerns a single node: from now on, each node has its own entry.
 * When memory is out, the run ends, and the result is false. */
bool node_parts_divide_faults(struct world *w);
bool node_parts_divide_clocks(struct world *w);
bool node_parts_divide_disks(struct world *w);

/* The node leads: it has an office from now on. */
void node_take_office(struct node *n);

#endif
