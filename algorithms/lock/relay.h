/* A server between the store's leader and a client that stays with this server. It passes the
 * answers on. A holder's watch stays with the leader that it first reached, and fails with it. */
#ifndef CONCLAVE_ALGORITHMS_LOCK_RELAY_H
#define CONCLAVE_ALGORITHMS_LOCK_RELAY_H

#include "algorithms/lock/lock.h"

enum relayed_watch { WATCH_NONE, WATCH_OPEN, WATCH_PROBED };

struct lock_relay {
    enum relayed_watch watch;
    node_id upstream;         /* the server that has the watch */
    struct lock_answer grant; /* the answer with which the watch began */
};

void lock_relay_on_answer(struct lock_relay *r, struct node *self, const struct message *m);
/* If the watch is not with `leader`, its server must answer a probe within the timeout. */
void lock_relay_check_leader(struct lock_relay *r, struct node *self, node_id leader,
                             struct sim_range timeout);
/* The connection to `peer` has closed or timed out. If it had the watch, the holder gets an error.
 */
void lock_relay_lose_peer(struct lock_relay *r, struct node *self, node_id peer);

#endif
