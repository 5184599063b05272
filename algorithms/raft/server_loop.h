/* The main loop of a real server around its Raft library. Two properties of the loop change when
 * elections happen. It may count time in ticks. And it may wait for the disk: meanwhile no message
 * leaves, and no tick counts. Both are options. */
#ifndef CONCLAVE_ALGORITHMS_RAFT_SERVER_LOOP_H
#define CONCLAVE_ALGORITHMS_RAFT_SERVER_LOOP_H

#include "algorithms/raft/raft.h"

/* Only with the rule counts_ticks: sets the first tick, when the process starts. */
void raft_begin_ticks(struct raft *r, struct node *self);
void raft_set_countdown(struct raft *r, enum raft_timer timer, sim_ns after);

/* Sets the election timer or the heartbeat timer, in ticks if the server counts ticks. */
static inline void raft_set_timer(struct raft *r, struct node *self, enum raft_timer timer,
                                  sim_ns after)
{
    if (r->rules.counts_ticks)
        raft_set_countdown(r, timer, after);
    else
        node_set_timer(self, timer, after);
}
/* A leader that stops leading sends no more heartbeats. */
void raft_clear_heartbeat(struct raft *r, struct node *self);
/* Time since the election timer was set, as the server counts it. Only for servers with ticks. */
sim_ns raft_counted_silence(const struct raft *r);

/* The shortest time in which a follower can give up its leader, or 0. A server that counts ticks
 * may do so up to one tick early, because the first tick comes at any time. */
sim_ns raft_shortest_timeout(const struct raft_config *c);

/* Whether the loop waits for the disk. If so, it sets `timer` for the end of the wait. */
bool raft_waits_for_disk(struct raft *r, struct node *self, enum raft_timer timer);
/* Sends a message as soon as the loop does not wait for the disk. */
void raft_send(struct raft *r, struct node *self, node_id to, enum raft_message kind,
               const void *body);

void raft_on_tick(struct raft *r, struct node *self);
/* One tick of both timers. */
void raft_count_tick(struct raft *r, struct node *self);
/* The disk is done: a leader sends the entries that it accepted meanwhile. */
void raft_on_disk_done(struct raft *r, struct node *self);

/* A candidate's requests use up its pooled connections. Returns raft_bit_of() each server whose
 * connection has closed, so that its request is lost. Only with the rule pools_connections. */
uint64_t raft_drain_pool(struct raft *r);

/* ---- tick_advance.c: the shorter first timeout of an etcd server ----------------------------- */

/* To be called when the process has started, and its election timer is set. */
void raft_begin_advance(struct raft *r, struct node *self);
void raft_on_streams_timer(struct raft *r, struct node *self);
void raft_on_stream(struct raft *r, struct node *self, node_id from, const struct stream *m);

#endif
