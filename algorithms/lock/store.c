/* The store of `lock`. Only the deciding node changes the lock and measures its time. */
#include "algorithms/lock/store.h"

#include <string.h>

/* An answer that waits for its commit. */
struct reply {
    struct lock_answer answer;
    enum lock_message kind;
};
_Static_assert(sizeof(struct reply) <= OBJECT_SIZE_MAX, "the shared store keeps it");

static struct lock_store *store_of(struct replica *raft)
{
    return (struct lock_store *) (void *) raft;
}

static bool decides(const struct lock_store *s)
{
    return s->is_alone || s->shared.raft.role == ROLE_LEADER;
}

/* Otherwise the other nodes may have elected another leader, and this one's lock may be stale. */
static bool hears_quorum(const struct lock_store *s, const struct node *self)
{
    const sim_ns since = node_monotonic(self) - s->config->store_election_timeout.min;
    const uint32_t own = replica_number(self, node_self(self));
    uint32_t count = 0;
    for (uint32_t i = 0; i < node_service_count(self); i++)
        count += i == own || s->heard_at[i] > since;
    return replica_is_majority(self, count);
}

static bool is_held(const struct stored_lock *lock)
{
    return lock->holder != NODE_NONE;
}

static void note(struct lock_store *s, enum lock_incident_kind kind, node_id by)
{
    const struct stored_lock *lock = &s->durable.lock;
    sim_assert(is_held(lock));
    s->incident
        = (struct lock_incident){s->incident.number + 1, kind, lock->holder, by, lock->owner};
}

static void persist(struct replica *raft, struct node *self)
{
    const struct lock_store *s = store_of(raft);
    if (s->config->stored_as != STORED_AS_VOLATILE_KEY)
        node_persist(self, &s->durable);
}

static void save(struct lock_store *s, struct node *self)
{
    if (s->is_alone)
        persist(&s->shared.raft, self);
    else
        object_store_replicate(&s->shared, self);
}

/* ---- Expiry -------------------------------------------------------------------------------- */

/* The expiry of a key is a time stamp that outlives the process. */
static sim_ns store_time(const struct lock_store *s, const struct node *self)
{
    return lock_is_key(s->config) ? node_wall(self) : node_monotonic(self);
}

static bool can_expire(const struct stored_lock *lock)
{
    return is_held(lock) && lock->ttl > 0;
}

static void arm_timer(const struct lock_store *s, struct node *self)
{
    const struct stored_lock *lock = &s->durable.lock;
    const sim_ns now = store_time(s, self);
    const sim_ns left = lock->until > now ? lock->until - now : 0;
    if (can_expire(lock))
        node_set_timer(self, LOCK_TIMER_EXPIRY, left);
    else
        node_clear_timer(self, LOCK_TIMER_EXPIRY);
    if (lock->delayed)
        node_set_timer(self, LOCK_TIMER_DELAY, left);
}

/* The TTL, or the lock delay, counts from now. */
static void restart_time(struct lock_store *s, struct node *self)
{
    struct stored_lock *lock = &s->durable.lock;
    lock->until = sim_add(store_time(s, self), lock->delayed ? lock->lock_delay : lock->ttl);
    arm_timer(s, self);
}

/* The notification only makes the waiters ask, so it need not wait for the commit. */
static void vacate(struct lock_store *s, struct node *self, bool delayed)
{
    struct stored_lock *lock = &s->durable.lock;
    lock->holder = NODE_NONE;
    lock->delayed = delayed;
    restart_time(s, self);
    save(s, self);
    for (node_id id = 0; lock->watched && id < node_count(self); id++)
        node_send(self, id, LOCK_FREED, &(struct lock_freed){lock->token});
}

/* The holder may not know yet. The lock delay gives it time to notice. */
static void revoke_lock(struct lock_store *s, struct node *self, enum lock_incident_kind why)
{
    note(s, why, NODE_NONE);
    vacate(s, self, s->durable.lock.lock_delay > 0);
}

static void expire_if_due(struct lock_store *s, struct node *self)
{
    const struct stored_lock *lock = &s->durable.lock;
    if (store_time(s, self) < lock->until)
        return;
    if (lock->delayed)
        vacate(s, self, false);
    else if (can_expire(lock))
        revoke_lock(s, self, LOCK_ENDS_EXPIRED);
}

/* After a restart or a failover of the store. */
static void take_over(struct lock_store *s, struct node *self)
{
    if (lock_is_key(s->config))
        arm_timer(s, self);
    else if (s->config->stored_as == STORED_AS_CONNECTION && is_held(&s->durable.lock))
        revoke_lock(s, self, LOCK_ENDS_LOST);
    else
        restart_time(s, self); /* `until` is a time on another clock */
}

/* ---- Requests ------------------------------------------------------------------------------ */

/* A repeated request succeeds again, because its first answer may be lost. */
static bool acquire(struct lock_store *s, struct node *self, node_id from,
                    const struct lock_request *request)
{
    struct stored_lock *lock = &s->durable.lock;
    if (lock->delayed)
        return false;
    if (!is_held(lock)) {
        lock->holder = from;
        lock->owner = request->owner;
        lock->token++;
        lock->ttl = request->ttl;
        lock->lock_delay = request->lock_delay;
    }
    if (lock->owner != request->owner)
        return false;
    restart_time(s, self);
    return true;
}

static bool renew(struct lock_store *s, struct node *self, node_id from,
                  const struct lock_request *request)
{
    const struct stored_lock *lock = &s->durable.lock;
    /* A late copy of its Acquire can give an owner the lock again, under another token. */
    const bool owns = lock->owner == request->owner && lock->token == request->token;
    if (!is_held(lock) || (request->checks_owner && !owns))
        return false;
    if (from != lock->holder)
        note(s, LOCK_RENEWED_BY_OTHER, from);
    restart_time(s, self);
    return true;
}

static bool release(struct lock_store *s, struct node *self, node_id from,
                    const struct lock_request *request)
{
    const struct stored_lock *lock = &s->durable.lock;
    const bool owns = lock->owner == request->owner;
    if (!is_held(lock) || (request->checks_owner && !owns))
        return false;
    if (owns)
        note(s, LOCK_ENDS_RELEASED, NODE_NONE);
    else
        note(s, LOCK_ENDS_DELETED, from);
    vacate(s, self, false);
    return true;
}

/* Returns the kind of the answer. */
static enum lock_message apply(struct lock_store *s, struct node *self, const struct message *m)
{
    bool granted;
    if (m->kind == ACQUIRE_LOCK)
        granted = acquire(s, self, m->from, m->body);
    else if (m->kind == RENEW_LOCK)
        granted = renew(s, self, m->from, m->body);
    else if (m->kind == RELEASE_LOCK)
        granted = release(s, self, m->from, m->body);
    else
        return LOCK_ANSWER_HOLDER;
    return granted ? LOCK_ANSWER_GRANTED : LOCK_ANSWER_REFUSED;
}

static void send_reply(struct node *self, node_id client, const void *bytes, bool committed)
{
    struct reply reply;
    memcpy(&reply, bytes, sizeof reply);
    const enum lock_message kind = committed ? reply.kind : LOCK_ANSWER_UNAVAILABLE;
    node_send_after_sync(self, client, kind, &reply.answer);
}

static void reply_when_safe(struct lock_store *s, struct node *self, node_id client,
                            const struct reply *reply)
{
    const uint32_t request = reply->answer.request;
    const bool granted = reply->kind == LOCK_ANSWER_GRANTED;
    /* Such answers promise nothing, and many waiters must not crowd out the renewals. */
    const bool is_for_waiter = !granted && (request == ACQUIRE_LOCK || request == READ_LOCK);
    if (!s->is_alone && !is_for_waiter) {
        object_store_commit(&s->shared, self, client, reply);
        return;
    }
    const bool changes_disk = request == ACQUIRE_LOCK || lock_is_key(s->config);
    if (granted && changes_disk)
        save(s, self);
    /* A waiter stays with a node that refuses it, so a stale leader must not. */
    send_reply(self, client, reply, hears_quorum(s, self));
}

static void serve(struct lock_store *s, struct node *self, const struct message *m)
{
    const struct lock_request *request = m->body;
    struct stored_lock *lock = &s->durable.lock;
    struct reply reply = {.answer = {.owner = request->owner,
                                     .sent = request->sent,
                                     .request = m->kind,
                                     .holder = NODE_NONE,
                                     .redirect = NODE_NONE}};
    if (!decides(s)) {
        reply.answer.redirect = s->shared.raft.leader;
        node_send(self, m->from, LOCK_ANSWER_UNAVAILABLE, &reply.answer);
        return;
    }
    expire_if_due(s, self); /* a pause or a jump of the clock can make the timer late */
    if (!s->is_alone && !object_store_accepts(&s->shared, 1))
        return;
    lock->watched |= request->watches;
    reply.kind = apply(s, self, m);
    reply.answer.token = lock->token;
    reply.answer.holder = lock->holder;
    reply.answer.expires = can_expire(lock);
    reply_when_safe(s, self, m->from, &reply);
}

/* ---- Events -------------------------------------------------------------------------------- */

static void lead(struct replica *raft, struct node *self)
{
    struct lock_store *s = store_of(raft);
    for (uint32_t i = 0; i < node_service_count(self); i++)
        s->heard_at[i] = node_monotonic(self);
    object_store_lead(raft, self);
    take_over(s, self);
}

static const struct object_host host = {
    .raft = {.vote_request = LOCK_STORE_REQUEST_VOTE,
             .vote = LOCK_STORE_VOTE,
             .election_timer = LOCK_TIMER_STORE_ELECTION,
             .heartbeat_timer = LOCK_TIMER_STORE_HEARTBEAT,
             .persist = persist,
             .lead = lead,
             .deposed = object_store_deposed},
    .append = LOCK_STORE_APPEND,
    .append_response = LOCK_STORE_APPEND_RESPONSE,
    .object_size = sizeof(struct stored_lock),
    .answer_size = sizeof(struct reply),
    .answer = send_reply,
};

void lock_store_start(struct lock_store *s, struct node *self, const struct lock_config *config,
                      const struct lock_durable *durable)
{
    s->config = config;
    s->is_alone = replica_is_alone(self);
    s->durable.ballot.voted_for = s->durable.lock.holder = NODE_NONE;
    if (durable != NULL)
        s->durable = *durable;
    s->shared.object = &s->durable.lock;
    s->shared.raft = (struct replica){.host = &host.raft,
                                      .election_timeout = config->store_election_timeout,
                                      .heartbeat_interval = config->store_heartbeat_interval};
    replica_init(&s->shared.raft, self, &s->durable.ballot);
    if (s->is_alone)
        take_over(s, self);
}

void lock_store_on_message(struct lock_store *s, struct node *self, const struct message *m)
{
    if (m->kind == LOCK_STORE_APPEND_RESPONSE)
        s->heard_at[replica_number(self, m->from)] = node_monotonic(self);
    if (m->kind <= READ_LOCK)
        serve(s, self, m);
    else
        object_store_on_message(&s->shared, self, m);
}

void lock_store_on_timer(struct lock_store *s, struct node *self, enum lock_timer timer)
{
    if (timer != LOCK_TIMER_EXPIRY && timer != LOCK_TIMER_DELAY) {
        object_store_on_timer(&s->shared, self, timer);
    } else if (decides(s)) {
        expire_if_due(s, self);
        arm_timer(s, self); /* the wall clock may have jumped back */
    }
}

void lock_store_on_disconnect(struct lock_store *s, struct node *self, node_id peer)
{
    const bool held_lock
        = s->config->stored_as == STORED_AS_CONNECTION && peer == s->durable.lock.holder;
    if (held_lock && decides(s))
        revoke_lock(s, self, LOCK_ENDS_DISCONNECTED);
}

struct lock_report lock_store_report(const struct lock_store *s)
{
    return (struct lock_report){.last = s->incident,
                                .decides = decides(s),
                                .store_term = replica_led_term(&s->shared.raft),
                                .holder = s->durable.lock.holder,
                                .owner = s->durable.lock.owner};
}
