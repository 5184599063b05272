/* The store, as far as Patroni needs it: etcd 3 with the leader key, whose lease runs out by the
 * store's own clock. All members watch the key. Of several nodes, only the leader keeps the
 * time of the lease, and the others pass requests on to it. */
#include "algorithms/patroni/patroni.h"
#include "algorithms/shared/race.h"

#include <string.h>

#define LEASE_CHECK (500 * MILLISECOND) /* lessor.go: how often etcd looks for expired leases */

static_assert(sizeof(struct patroni_forward_reply) <= OBJECT_SIZE_MAX, "the store has room");

/* `via`: the node of the store that the member has asked. Without an answer, members ask again. */
static void deliver(struct node *self, node_id via, const void *bytes, bool committed)
{
    struct patroni_forward_reply m;
    memcpy(&m, bytes, sizeof m);
    if (!committed)
        return;
    if (via != node_self(self))
        node_send(self, via, PATRONI_FORWARD_REPLY, &m);
    else if (m.member != NODE_NONE)
        node_send_after_sync(self, m.member, PATRONI_CLUSTER, &m.cluster);
    else
        race_notify(self, node_send_after_sync, PATRONI_CLUSTER, &m.cluster);
}

static void answer(struct patroni_store *s, struct node *self, node_id via, node_id member,
                   uint64_t request, bool granted)
{
    struct patroni_forward_reply m = {s->durable.cluster, member};
    m.cluster.request = request;
    m.cluster.granted = granted;
    if (replica_is_alone(self))
        deliver(self, via, &m, true);
    else
        object_store_commit(&s->shared, self, via, &m);
}

/* Whether this node may change the key now. That takes an answer, and news for all. */
static bool decides(const struct patroni_store *s, const struct node *self)
{
    return replica_is_alone(self) || object_store_accepts(&s->shared, 2);
}

/* The leader key has changed. */
static void announce(struct patroni_store *s, struct node *self)
{
    s->durable.cluster.revision++;
    node_persist(self, &s->durable);
    answer(s, self, node_self(self), NODE_NONE, 0, false);
}

static void begin_lease(struct patroni_store *s, struct node *self)
{
    sim_assert(s->config->ttl > 0);
    s->expires_at = sim_add(node_monotonic(self), s->config->ttl);
}

static void give_key(struct patroni_store *s, struct node *self, node_id leader)
{
    struct patroni_cluster *c = &s->durable.cluster;
    sim_assert(leader != c->leader);
    c->leader = leader;
    c->released_by = c->candidate = NODE_NONE;
    c->term++;
    begin_lease(s, self);
    announce(s, self);
}

/* Until Patroni 3.0.2, a member that believed that it led and had lost its lease put its name into
 * the key without a look at the present one. */
static bool renew(struct patroni_store *s, struct node *self, node_id from,
                  const struct patroni_request *m)
{
    struct patroni_cluster *c = &s->durable.cluster;
    sim_assert(from < node_count(self));
    if (c->leader != from) {
        if (s->config->compare_leader_key || !m->lease_lost)
            return false;
        give_key(s, self, from);
    }
    begin_lease(s, self);
    c->last_index = m->last_index;
    node_persist(self, &s->durable);
    return true;
}

static void write_sync(struct patroni_store *s, struct node *self, node_id leader, node_id standby)
{
    struct patroni_cluster *c = &s->durable.cluster;
    sim_assert(leader != standby);
    c->sync_leader = leader;
    c->sync_standby = standby;
    c->revision++;
    node_persist(self, &s->durable);
}

/* write_sync_state() fails if the key has changed since the member read it. */
static bool change_sync(struct patroni_store *s, struct node *self, node_id from,
                        const struct patroni_request *m)
{
    const bool granted
        = s->durable.cluster.leader == from && s->durable.cluster.revision == m->revision;
    if (granted)
        write_sync(s, self, from, m->candidate);
    return granted;
}

/* In the workspace: when the key of each member runs out. Only synchronous_mode needs that. */
static sim_ns *member_leases(struct node *self)
{
    return node_workspace(self);
}

static void touch_member(struct patroni_store *s, struct node *self, node_id member)
{
    const uint32_t before = s->durable.cluster.members;
    sim_assert(member < PATRONI_SYNCHRONOUS_MAX);
    member_leases(self)[member] = sim_add(node_monotonic(self), s->config->ttl);
    s->durable.cluster.members |= 1u << member;
    if (s->durable.cluster.members != before)
        node_persist(self, &s->durable);
}

static void extend_members(const struct patroni_store *s, struct node *self)
{
    for (node_id id = 0; s->config->synchronous_mode && id < node_count(self); id++)
        member_leases(self)[id] = s->expires_at;
}

static void expire_members(struct patroni_store *s, struct node *self)
{
    for (node_id id = 0; id < node_count(self); id++)
        if (node_monotonic(self) >= member_leases(self)[id])
            s->durable.cluster.members &= ~(1u << id);
}

static bool acquire(struct patroni_store *s, struct node *self, node_id from)
{
    if (s->durable.cluster.leader == NODE_NONE)
        give_key(s, self, from);
    return s->durable.cluster.leader == from;
}

static bool release(struct patroni_store *s, struct node *self, node_id from,
                    const struct patroni_request *m)
{
    struct patroni_cluster *c = &s->durable.cluster;
    sim_assert(from != m->candidate);
    if (c->leader != from)
        return false;
    c->leader = NODE_NONE;
    c->released_by = m->hands_over ? from : NODE_NONE;
    c->candidate = m->candidate;
    c->last_index = m->last_index;
    announce(s, self);
    return true;
}

static void serve(struct patroni_store *s, struct node *self, node_id via,
                  const struct patroni_forward *f)
{
    const struct patroni_request *m = &f->request;
    const node_id leader = s->shared.raft.leader;
    bool granted = false;
    if (!decides(s, self)) {
        if (via == node_self(self) && leader != NODE_NONE && leader != via)
            node_send(self, leader, PATRONI_FORWARD, f);
        return;
    }
    if (m->term > s->durable.cluster.term)
        s->durable.cluster.term = m->term;
    if (f->kind == PATRONI_RENEW)
        granted = renew(s, self, f->member, m);
    else if (f->kind == PATRONI_ACQUIRE)
        granted = acquire(s, self, f->member);
    else if (f->kind == PATRONI_RELEASE)
        granted = release(s, self, f->member, m);
    else if (f->kind == PATRONI_SYNC)
        granted = change_sync(s, self, f->member, m);
    if (s->config->synchronous_mode) {
        touch_member(s, self, f->member);
        expire_members(s, self);
        /* process_sync_replication_prepromote(); Patroni needs a request of its own for this. */
        if (granted && !m->is_primary && f->kind != PATRONI_RELEASE)
            write_sync(s, self, f->member, NODE_NONE);
    }
    answer(s, self, via, f->member, m->request, granted);
}

static void persist(struct replica *raft, struct node *self)
{
    node_persist(self, &((struct patroni_store *) (void *) raft)->durable);
}

/* A new leader of etcd gives every lease its whole time again, and an election timeout more
 * (lessor.go, Promote()). The members' watches catch up. */
static void lead(struct replica *raft, struct node *self)
{
    struct patroni_store *s = (struct patroni_store *) (void *) raft;
    object_store_lead(raft, self);
    begin_lease(s, self);
    s->expires_at = sim_add(s->expires_at, raft->election_timeout.min);
    extend_members(s, self);
    answer(s, self, node_self(self), NODE_NONE, 0, false);
}

static const struct object_host host = {
    .raft = {.vote_request = PATRONI_STORE_REQUEST_VOTE,
             .vote = PATRONI_STORE_VOTE,
             .election_timer = PATRONI_TIMER_STORE_ELECTION,
             .heartbeat_timer = PATRONI_TIMER_STORE_HEARTBEAT,
             .persist = persist,
             .lead = lead,
             .deposed = object_store_deposed},
    .append = PATRONI_STORE_APPEND,
    .append_response = PATRONI_STORE_APPEND_RESPONSE,
    .object_size = sizeof(struct patroni_cluster),
    .answer_size = sizeof(struct patroni_forward_reply),
    .answer = deliver,
};

void patroni_store_on_message(struct patroni_store *s, struct node *self,
                              const struct message *message)
{
    if (message->kind < PATRONI_CLUSTER) {
        const struct patroni_request *m = message->body;
        serve(s, self, node_self(self),
              &(struct patroni_forward){*m, message->kind, message->from});
    } else if (message->kind == PATRONI_FORWARD) {
        serve(s, self, message->from, message->body);
    } else if (message->kind == PATRONI_FORWARD_REPLY) {
        deliver(self, node_self(self), message->body, true);
    } else {
        object_store_on_message(&s->shared, self, message);
    }
}

void patroni_store_on_timer(struct patroni_store *s, struct node *self, enum patroni_timer timer)
{
    struct patroni_cluster *c = &s->durable.cluster;
    if (timer != PATRONI_TIMER_LEASES) {
        object_store_on_timer(&s->shared, self, timer);
        return;
    }
    node_set_timer(self, PATRONI_TIMER_LEASES, LEASE_CHECK);
    if (c->leader == NODE_NONE || node_monotonic(self) < s->expires_at || !decides(s, self))
        return;
    c->leader = NODE_NONE;
    announce(s, self);
}

/* After a restart, etcd gives every lease its whole time again. */
void patroni_store_start(struct patroni_store *s, struct node *self,
                         const struct patroni_config *config, const struct patroni_durable *durable)
{
    sim_assert(node_is_service(self));
    s->config = config;
    s->durable.cluster = (struct patroni_cluster){.revision = 1,
                                                  .leader = NODE_NONE,
                                                  .released_by = NODE_NONE,
                                                  .candidate = NODE_NONE,
                                                  .sync_leader = NODE_NONE,
                                                  .sync_standby = NODE_NONE};
    s->durable.ballot.voted_for = NODE_NONE;
    if (durable != NULL)
        s->durable = *durable;
    s->shared.object = &s->durable.cluster;
    s->shared.raft = (struct replica){.host = &host.raft,
                                      .election_timeout = config->store_election_timeout,
                                      .heartbeat_interval = config->store_heartbeat_interval};
    replica_init(&s->shared.raft, self, &s->durable.ballot);
    sim_assert(s->durable.cluster.request == 0);
    begin_lease(s, self);
    extend_members(s, self);
    node_set_timer(self, PATRONI_TIMER_LEASES, LEASE_CHECK - race_own_phase(self, LEASE_CHECK));
}
