/* Links that carry nothing although no fault cuts them. Such a link is silent:
 * - It loses every message, or a fault holds its messages.
 * - Its delay is longer than the receiver's election timeout. The link is silent from the begin of
 *   this delay until a question and its answer can have passed. If clients give up sooner than
 *   that, it is silent for as long as the delay lasts. See struct late_link for its begin; in a
 *   large cluster, it begins anew with each fault that delays the link.
 * - Its receiver is deaf: it is `busy`, and handles no message, or each one with such a delay.
 *
 * Observers take a silent link for a cut one: see world_passes(). The network itself never asks
 * this module. */
#ifndef CONCLAVE_SIM_SILENCE_H
#define CONCLAVE_SIM_SILENCE_H

#include "sim/world.h"

/* The worst that any link may have. Most runs never come near silence, and look at no link. */
struct worst_link {
    sim_ns latency; /* see distribution_lower() */
    bool loses_all;
};

#define SILENCE_TABLE_NODES 64u /* with more nodes, each question looks at its link */

/* A link whose delay is longer than its receiver's election timeout. */
struct late_link {
    sim_ns delay; /* 0: the link is not late */
    sim_ns since; /* the delay has changed by at most such a timeout at a time since then */
};

struct silence {
    struct worst_link of_table, of_faults;
    uint32_t slowness;            /* of the slowest node, in thousandths */
    sim_ns shortest_timeout;      /* of all nodes */
    sim_ns due;                   /* of the next event that silence_due() handles; or SIM_FOREVER */
    uint32_t long_busy_count;     /* targets of `busy` faults that can make a node deaf */
    bool is_possible;             /* false: no link is silent */
    bool has_changed;             /* since the last silence_review() */
    bool has_late_link;           /* false: all delays in `late_links` are 0 */
    struct late_link *late_links; /* by link; NULL before the first one, and in a large cluster */
    uint64_t receivers[SILENCE_TABLE_NODES]; /* by sender: a bit for each silent link */
};

/* Reads the table of links, which must be complete. */
void silence_open(struct world *w);
void silence_close(struct world *w);
/* A run starts without faults. */
void silence_reset(struct world *w);

/* A fault sets this rate of loss or this latency on some links, or makes a node so slow. */
void silence_note_loss(struct world *w, uint64_t rate);
void silence_note_latency(struct world *w, const struct distribution *latency);
void silence_note_slowness(struct world *w, uint32_t thousandths);
/* A `busy` fault begins (+1) or ends (-1) on one node. */
struct fault_arguments;
void silence_note_busy(struct world *w, const struct fault_arguments *busy, int change);
/* A fault begins a hold, or ends a hold or one of the conditions above. */
void silence_note_change(struct world *w);

/* Call this when a fault has begun or ended. Tells the observers if links may have changed. */
void silence_review(struct world *w);
/* The links need another look: for example, the first delayed answers can arrive now. */
void silence_due(struct world *w);

/* Whether messages from one node to another one meet silence in the network. Ask only while it is
 * possible. */
bool silence_covers(const struct world *w, node_id from, node_id to);
/* Whether the node is too busy to handle any message in time. */
bool silence_is_deaf(const struct world *w, node_id node);
/* Whether messages can arrive, however late: the link is not cut, held, or losing everything. */
bool silence_lets_arrive(const struct world *w, node_id from, node_id to);

#endif
