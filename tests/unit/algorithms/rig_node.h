/* The nodes of a rig. Only files of the rig use this header, and tests that need a node
 * themselves. Other tests use rig.h. */
#ifndef CONCLAVE_TESTS_ALGORITHMS_RIG_NODE_H
#define CONCLAVE_TESTS_ALGORITHMS_RIG_NODE_H

#include "tests/unit/algorithms/rig.h"

struct node {
    struct rig *rig;
    node_id id;
    bool up, leads, exiting;
    int32_t priority;
    uint32_t weight, region, load;
    sim_ns monotonic_offset, wall_offset;
    void *config, *state, *workspace, *annex;
    bool has_workspace;
    void *durable, *written; /* with the annex; written: the last write, durable or not */
    bool has_durable, unsynced;
    sim_ns sync_left; /* see rig_occupy_disk() */
    unsigned persist_count;
    sim_ns deadlines[RIG_TIMERS_MAX]; /* by the node's monotonic clock; SIM_FOREVER: not armed */
    struct sent_message *waiting;     /* messages that wait for the sync */
    size_t waiting_count, waiting_capacity;
    /* whether the present callback announced a leader; the next two fields hold the announcement */
    bool follows_announced;
    uint64_t follow_term;
    node_id follow_leader;
    struct node_view shown; /* after the last callback */
    bool told;              /* that view() may show something new; see algorithm.tells_of_changes */
    struct guest *guest;    /* the inner algorithm that is running now, or NULL */
};

/* Defined in rig.c. rig_fail() ends the test; rig_demand() ends it if the condition is
 * false. */
[[noreturn]] void rig_fail(const char *what);
void rig_demand(bool condition, const char *what);
void *rig_zeroed(size_t size);
struct node *rig_node(const struct rig *b, node_id id);

/* Defined in rig_node.c. */
size_t rig_durable_size(const struct node *n);
void rig_send_now(struct rig *b, struct sent_message m);
/* Gives the node the annex that was last durable. */
void rig_restore_annex(struct node *n);
/* Frees the process's workspace and annex. The test can still look at the process's state. */
void rig_forget_process(struct node *n);

#endif
