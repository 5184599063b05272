/* synchronous_mode, with one synchronous standby (ha.py, _process_multisync_replication();
 * postgresql/sync.py).
 *
 * The primary answers a client only when its standby has the write. The key /sync names both, and
 * only these two may lead next. So the key must never name a replica that lacks a write: the
 * primary removes a standby from the key before it stops waiting for it, and enters a new one only
 * when that has caught up.
 *
 * As in Patroni, a replica reads /sync before its race, and takes the leader key without another
 * look. If its request is late by a whole leadership, acknowledged writes are lost. So
 * WRITE_DURABILITY is not guaranteed. */
#include "algorithms/patroni/patroni.h"

#define WAL_SENDER_TIMEOUT (60 * SECOND) /* PostgreSQL's default */
#define CATCH_UP_WAIT (2 * SECOND)

/* ---- PostgreSQL ------------------------------------------------------------------------------ */

/* A write is done when the primary's disk has it, and that of the standby. With
 * synchronous_mode_strict and no chosen standby, any replica will do: the name `*`. */
static void commit(const struct patroni_member *m, struct node *self)
{
    const struct patroni_stream *streams = patroni_streams(m, self);
    const bool alone = m->standby == NODE_NONE && !m->config->synchronous_mode_strict;
    const uint64_t flushed = streams[m->self].index;
    uint64_t copied = alone ? flushed : 0;
    for (node_id id = 0; id < m->count; id++)
        if (id != m->self && (m->standby == NODE_NONE || id == m->standby)
            && streams[id].index > copied)
            copied = streams[id].index;
    if (copied > 0 && flushed > 0)
        node_log_committed(self, copied < flushed ? copied : flushed);
}

void patroni_sync_on_ack(struct patroni_member *m, struct node *self, node_id from,
                         struct lagging_position position)
{
    struct patroni_stream *stream = &patroni_streams(m, self)[from];
    const bool is_mine = position.term == m->led || lagging_is_same(position, m->durable.position);
    sim_assert(m->leads);
    stream->heard_at = node_monotonic(self);
    if (is_mine && position.index > stream->index && position.index <= m->durable.position.index) {
        stream->index = position.index;
        commit(m, self);
    }
}

/* The network also ends a connection that was only silent, after the short timeout of Patroni's own
 * requests. PostgreSQL keeps such a connection until wal_sender_timeout. */
void patroni_sync_on_disconnect(struct patroni_member *m, struct node *self, node_id peer)
{
    struct patroni_stream *stream = &patroni_streams(m, self)[peer];
    sim_assert(m->leads);
    if (node_monotonic(self) - stream->heard_at < PATRONI_REPLICATION_PERIOD * 3 / 2)
        stream->heard_at = 0;
}

/* ---- Patroni --------------------------------------------------------------------------------- */

/* _ReplicaList: the replica streams, and its member key has not run out. */
static bool can_be_standby(const struct patroni_member *m, struct node *self, node_id id)
{
    const sim_ns heard_at = patroni_streams(m, self)[id].heard_at;
    return id != m->self && heard_at != 0 && node_monotonic(self) - heard_at < WAL_SENDER_TIMEOUT
           && (m->cluster.members >> id & 1) != 0;
}

/* current_state(): members that may lead come first, then the present standby, then the most
 * data. */
static bool is_better(const struct patroni_member *m, struct node *self, node_id a, node_id b)
{
    if (patroni_has_nofailover(m, self, a) != patroni_has_nofailover(m, self, b))
        return patroni_has_nofailover(m, self, b);
    if (a == m->standby || b == m->standby)
        return a == m->standby;
    return patroni_streams(m, self)[a].index > patroni_streams(m, self)[b].index;
}

/* Equal replicas keep the order of pg_stat_replication, which is arbitrary. Each of them has the
 * same chance. */
static node_id pick_standby(const struct patroni_member *m, struct node *self)
{
    node_id best = NODE_NONE;
    uint32_t equals = 0;
    for (node_id id = 0; id < m->count; id++) {
        if (!can_be_standby(m, self, id))
            continue;
        if (best == NODE_NONE || is_better(m, self, id, best)) {
            best = id;
            equals = 1;
        } else if (!is_better(m, self, best, id) && node_random(self, ++equals) == 0) {
            best = id;
        }
    }
    return best;
}

void patroni_review_standby(struct patroni_member *m, struct node *self)
{
    const node_id picked = pick_standby(m, self), named = m->cluster.sync_standby;
    sim_assert(m->leads);
    if (m->cluster.sync_leader != m->self
        || (named != NODE_NONE && (named != picked || named != m->standby))) {
        patroni_ask_store(m, self, PATRONI_SYNC, NODE_NONE);
        return;
    }
    if (picked != m->standby) {
        m->standby = picked;
        m->standby_needs = m->durable.position.index;
        commit(m, self);
        if (picked != NODE_NONE)
            node_set_timer(self, PATRONI_TIMER_STANDBY, CATCH_UP_WAIT);
    } else if (picked != named && patroni_streams(m, self)[picked].index >= m->standby_needs) {
        patroni_ask_store(m, self, PATRONI_SYNC, picked);
        return;
    }
    patroni_end_loop(m, self);
}
