/* A server between the store's leader and a client that stays with this server. It passes the
 * answers on. A holder's watch stays with the leader that it first reached, and fails with it.
 * So does a renewal, with `forward_timeout`. */
#ifndef CONCLAVE_ALGORITHMS_LOCK_RELAY_H
#define CONCLAVE_ALGORITHMS_LOCK_RELAY_H

#include "algorithms/lock/lock.h"

enum relayed_watch { WATCH_NONE, WATCH_OPEN, WATCH_PROBED };

/* The renewal whose answer the server waits for. */
struct forwarded_renewal {
    uint64_t owner;
    sim_ns sent; /* on the client's clock */
    node_id leader;
    bool is_open;
};

struct lock_relay {
    struct forwarded_renewal renewal;
    enum relayed_watch watch;
    node_id upstream;         /* the server that has the watch */
    struct lock_answer grant; /* the answer with which the watch began */
};

/* Sends a client's request to the leader. */
void lock_relay_forward(struct lock_relay *r, struct node *self, const struct message *m,
                        node_id leader);
/* Whether the request is a renewal that was sent within `timeout` of an open one, and so is lost.
 * That also holds if this server has become the leader. A timeout of 0 blocks nothing. */
bool lock_relay_blocks(const struct lock_relay *r, const struct message *m, sim_ns timeout);
void lock_relay_on_answer(struct lock_relay *r, struct node *self, const struct message *m);
/* If the watch is not with `leader`, its server must answer a probe within the timeout. */
void lock_relay_check_leader(struct lock_relay *r, struct node *self, node_id leader,
                             struct sim_range timeout);
/* The connection to `peer` has closed or timed out. If it had the watch, the holder gets an error.
 */
void lock_relay_lose_peer(struct lock_relay *r, struct node *self, node_id peer);

#endif
