/* Network conditions that faults set for a while: loss, duplicates, latency, and slow nodes. */
#ifndef CONCLAVE_SIM_CONDITIONS_H
#define CONCLAVE_SIM_CONDITIONS_H

#include "sim/engine/world_state.h"

/* The links to which a condition applies. The sets are those of the fault (see schedule_set()). */
enum condition_links : uint32_t {
    LINKS_ALL,
    LINKS_OF,      /* from or to a node of SET_TARGET */
    LINKS_BETWEEN, /* between SET_FROM and SET_TO, in both directions */
    LINKS_ONE_WAY  /* from SET_FROM to SET_TO */
};

struct active_condition { /* of the network, by a fault */
    uint32_t occurrence;
    uint32_t slot;                      /* of the fault; for `links` */
    enum condition_links links;
    uint64_t rate;                      /* of loss, or of duplicates */
    const struct distribution *latency; /* borrowed */
    uint64_t severity;                  /* orders the conditions of one kind */
    uint32_t selection;                 /* equal for conditions that select the same links */
    uint32_t repeats_from;              /* since this occurrence, all have its links and value */
    bool is_stage;                      /* its fault has no `for` */
};

struct active_slow {
    uint32_t occurrence;
    node_id node;
    uint32_t thousandths;
};

/* The number of the fault behind a condition; 0 for NULL. */
static inline uint32_t conditions_fault(const struct active_condition *condition)
{
    return condition == NULL ? 0 : condition->occurrence + 1;
}

/* The condition of this kind that began last, on whatever links, or NULL. */
static inline const struct active_condition *conditions_newest(const struct world *w,
                                                               enum condition which)
{
    const struct array *list = &w->conditions[which];
    const struct active_condition *items = list->items;
    return list->count == 0 ? NULL : &items[list->count - 1];
}

/* A condition is in force on the links that it selects, with two exceptions. A stage yields to a
 * later condition with the same links, while that lasts. A rate of 0 suspends all earlier ones.
 *
 * Returns the most severe condition of this kind that is in force for messages from one node to the
 * other, or NULL. Of equal ones, it is the newest. */
const struct active_condition *conditions_find(const struct world *w, enum condition which,
                                               node_id from, node_id to);
static inline const struct active_condition *
conditions_on_link(const struct world *w, enum condition which, node_id from, node_id to)
{
    return w->conditions[which].count == 0 ? NULL : conditions_find(w, which, from, to);
}

/* Draws the time that a message takes now. Each latency in force draws as if it were alone, and the
 * longest counts. Without any, the link's own latency counts. Slow nodes multiply the result.
 * It counts the message for world_delayed_messages(). */
sim_ns conditions_draw_latency(struct world *w, node_id from, node_id to, struct rng *stream);
/* A time that hardly any such draw falls below; see distribution_lower(). */
sim_ns conditions_least_latency(const struct world *w, node_id from, node_id to);

/* Computes the node's slowness again, after a fault that slowed the node has ended. */
void conditions_find_slowness(const struct world *w, struct node *n);
/* The factor for the time that the node's messages and writes take, in thousandths: 1000 is the
 * usual time. */
static inline uint32_t conditions_slowness(const struct world *w, struct node *n)
{
    if (w->slows.count == 0)
        return 1000;
    if (node_faults(n)->slow_is_old)
        conditions_find_slowness(w, n);
    return node_faults(n)->slow;
}

/* The number of the last fault that slows messages from one node to the other now, or that slows
 * this node now; 0 if there is none. */
uint32_t conditions_link_fault(const struct world *w, node_id from, node_id to);
uint32_t conditions_node_fault(const struct world *w, node_id node);

#endif
