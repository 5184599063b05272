/* Finds out why messages were lost or late: random loss, partitions, held messages, slow disks, and
 * processes that did not run. */
#ifndef CONCLAVE_EXPLAIN_HISTORY_DELIVERY_H
#define CONCLAVE_EXPLAIN_HISTORY_DELIVERY_H

#include "analysis/explain/history/faults.h"
#include "analysis/explain/history/history.h"
#include "sim/scenario.h"

#define LATEST_ARRIVAL (10 * SECOND) /* a later arrival counts as none */

/* A finished run with its history. */
struct traced_run {
    const struct history *history;
    const struct scenario *scenario;
    const struct run_result *result;
    bool *incomplete; /* set to true if the history does not reach back far enough */
};

/* X(NAME): why a message was lost or late. If two kinds delayed messages equally long, the first
 * one in this list is reported. */
#define DELIVERY_KINDS(X) X(OK) X(PARTITIONED) X(HELD) X(DOWN) X(STOPPED) X(PAUSED) X(SLOW) X(LOST)

#define DELIVERY_ENUM(name) DELIVERY_##name,
enum delivery_kind { DELIVERY_KINDS(DELIVERY_ENUM) DELIVERY_KIND_COUNT };
#undef DELIVERY_ENUM

/* A message that was lost or late. */
struct missed_message {
    const struct record *sent;
    const struct record *end; /* its loss, hold or late arrival; NULL: it never arrived */
};

struct delivery_error {
    enum delivery_kind kind;
    uint32_t fault;                /* the fault behind it: its row in the result, or NO_FAULT */
    struct missed_message message; /* the first of them */
};

/* Returns the delivery or loss of a message, if it happened no later than ten seconds after
 * `until`; else NULL. */
const struct record *message_end(const struct history *h, const struct record *sent, sim_ns until);

/* The record that says that a message was held back, or that TCP had to wait with it; or NULL. */
const struct record *message_hold(const struct history *h, const struct record *sent);
/* The record that says that a message arrived, and had to wait at a busy receiver; or NULL. */
const struct record *message_wait(const struct history *h, const struct scenario *s,
                                  const struct record *sent);

/* Why a message was lost, and the fault behind that. `end` is its loss or its hold. */
struct loss {
    enum loss_reason reason;
    uint32_t fault;
};
struct loss message_loss(const struct history *h, const struct run_result *result,
                         const struct record *sent, const struct record *end);

/* When the node wanted to send the message. Then the message may have waited for the disk. */
sim_ns message_made_at(const struct history *h, const struct record *sent);

/* The longest latency of the slowest link, without faults. */
sim_ns usual_latency(const struct scenario *s);

/* Finds the cause that delayed messages between a leader and a listener, in both directions, for
 * the longest total time from `from` to `to`. NODE_NONE stands for any node. A lost answer of the
 * listener does not count if the leader sent another message after it. If several faults caused the
 * same kind of delay, the result names the fault that hit the most messages. */
struct delivery_error delivery_between(const struct traced_run *run, node_id leader,
                                       node_id listener, sim_ns from, sim_ns to);

/* Whether the error shows only that a node was down or paused long before `now`. */
bool delivery_is_outdated(const struct traced_run *run, const struct delivery_error *t, sim_ns now);

/* No record after this time matters to the messages that were due until `to`. */
sim_ns delivery_horizon(const struct run_result *result, sim_ns to);

/* Finds the last lost or late message in the chain of causes from one record to another. */
struct delivery_error delivery_on_the_way(const struct traced_run *run, const struct record *from,
                                          const struct record *to);

#endif
