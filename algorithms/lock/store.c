/* The store of `lock`. Only the deciding node changes the lock and measures its time. */
#include "algorithms/lock/store.h"
#include "algorithms/shared/race.h"

#include <string.h>

/* An answer that waits for its commit. */
struct reply {
    struct lock_answer answer;
    enum lock_message kind;
};
static_assert(sizeof(struct reply) <= OBJECT_SIZE_MAX, "the shared store keeps it");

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

static void note_delay(struct lock_store *s, const struct node *self)
{
    const struct stored_lock *lock = &s->durable.lock;
    const bool is_known = s->delay.token == lock->token && s->delay.revoked_in == lock->revoked_in;
    if (lock->delayed && !is_known)
        s->delay = (struct seen_delay){lock->token, lock->revoked_in, node_monotonic(self)};
}

static void assign(struct stored_lock *lock, const struct lock_request *request)
{
    lock->holder = request->client;
    lock->owner = request->owner;
    lock->token++;
    lock->ttl = request->ttl;
    lock->lock_delay = request->lock_delay;
}

static void notify_clients(struct node *self, const struct lock_freed *freed)
{
    race_notify(self, node_send, LOCK_FREED, freed);
}

/* The notification only makes waiters ask and a holder stop, so it need not wait for the commit. */
static void vacate(struct lock_store *s, struct node *self, bool delayed)
{
    struct stored_lock *lock = &s->durable.lock;
    const struct lock_freed freed = {lock->token};
    lock->holder = NODE_NONE;
    lock->delayed = delayed;
    lock->revoked_in = s->durable.ballot.term;
    s->is_half_open = false;
    note_delay(s, self);
    if (!delayed && s->queue.count > 0) {
        assign(lock, &s->queue.requests[0]);
        lock_queue_leave(&s->queue, lock->holder);
    }
    restart_time(s, self);
    save(s, self);
    if (lock->watched)
        notify_clients(self, &freed);
    if (lock->watched && lock->relayed)
        replica_send_to_others(self, LOCK_FREED, &freed, false);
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

static void continue_delay(struct lock_store *s, struct node *self)
{
    s->durable.lock.until = sim_add(s->delay.since, s->durable.lock.lock_delay);
    arm_timer(s, self);
}

/* After a restart or a failover of the store. */
static void take_over(struct lock_store *s, struct node *self)
{
    s->queue.count = 0;
    s->is_half_open = false;
    if (lock_is_key(s->config))
        arm_timer(s, self);
    else if (s->config->stored_as == STORED_AS_CONNECTION && is_held(&s->durable.lock))
        revoke_lock(s, self, LOCK_ENDS_LOST);
    else if (s->durable.lock.delayed && !s->config->failover_restarts_delay)
        continue_delay(s, self);
    else
        restart_time(s, self); /* `until` is a time on another clock */
}

/* ---- Requests ------------------------------------------------------------------------------ */

/* A repeated request succeeds again, because its first answer may be lost. */
static bool acquire(struct lock_store *s, struct node *self, const struct lock_request *request)
{
    struct stored_lock *lock = &s->durable.lock;
    if (lock->delayed)
        return false;
    if (!is_held(lock))
        assign(lock, request);
    if (lock->owner != request->owner)
        return false;
    restart_time(s, self);
    return true;
}

static bool renew(struct lock_store *s, struct node *self, const struct lock_request *request)
{
    const struct stored_lock *lock = &s->durable.lock;
    /* A late copy of its Acquire can give an owner the lock again, under another token. */
    const bool owns = lock->owner == request->owner && lock->token == request->token;
    if (!is_held(lock) || (request->checks_owner && !owns))
        return false;
    if (request->client != lock->holder)
        note(s, LOCK_RENEWED_BY_OTHER, request->client);
    restart_time(s, self);
    return true;
}

static bool release(struct lock_store *s, struct node *self, const struct lock_request *request)
{
    const struct stored_lock *lock = &s->durable.lock;
    const bool owns = lock->owner == request->owner;
    if (!is_held(lock) || (request->checks_owner && !owns))
        return false;
    if (owns)
        note(s, LOCK_ENDS_RELEASED, NODE_NONE);
    else
        note(s, LOCK_ENDS_DELETED, request->client);
    vacate(s, self, false);
    return true;
}

/* Returns the kind of the answer. */
static enum lock_message apply(struct lock_store *s, struct node *self, const struct message *m)
{
    const struct lock_request *request = m->body;
    if (m->kind == READ_LOCK)
        return LOCK_ANSWER_HOLDER;
    bool granted;
    if (s->is_half_open)
        granted = false;
    else if (m->kind == ACQUIRE_LOCK)
        granted = acquire(s, self, request);
    else if (m->kind == RENEW_LOCK)
        granted = renew(s, self, request);
    else
        granted = release(s, self, request);
    if (!granted && m->kind == ACQUIRE_LOCK && request->queues)
        lock_queue_join(&s->queue, request);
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

/* A request is forwarded only once, so that it cannot go in circles. */
static void refer_to_leader(struct lock_store *s, struct node *self, const struct message *m,
                            struct lock_answer *answer)
{
    const struct lock_request *request = m->body;
    const node_id leader = s->shared.raft.leader;
    const bool may_forward = request->stays && m->from == request->client;
    if (may_forward && leader != NODE_NONE) {
        lock_relay_forward(&s->relay, self, m, leader);
        return;
    }
    answer->redirect = request->stays ? NODE_NONE : leader;
    node_send(self, m->from, LOCK_ANSWER_UNAVAILABLE, answer);
}

static void serve(struct lock_store *s, struct node *self, const struct message *m)
{
    const struct lock_request *request = m->body;
    struct stored_lock *lock = &s->durable.lock;
    struct reply reply = {.answer = {.owner = request->owner,
                                     .sent = request->sent,
                                     .request = m->kind,
                                     .client = request->client,
                                     .holder_watches = request->holder_watches,
                                     .holder = NODE_NONE,
                                     .redirect = NODE_NONE}};
    if (lock_relay_blocks(&s->relay, m, s->config->forward_timeout))
        return;
    if (!decides(s)) {
        refer_to_leader(s, self, m, &reply.answer);
        return;
    }
    expire_if_due(s, self); /* a pause or a jump of the clock can make the timer late */
    if (!s->is_alone && !object_store_accepts(&s->shared, 1))
        return;
    lock->watched |= request->watches || request->holder_watches;
    lock->relayed |= request->stays;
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
    note_delay(s, self);
    if (s->is_alone)
        take_over(s, self);
}

/* The expiry on a deposed leader never commits. */
static void pass_notification_on(const struct lock_store *s, struct node *self,
                                 const struct message *m)
{
    if (m->from == s->shared.raft.leader)
        notify_clients(self, m->body);
}

void lock_store_on_message(struct lock_store *s, struct node *self, const struct message *m)
{
    if (m->kind == LOCK_STORE_APPEND_RESPONSE)
        s->heard_at[replica_number(self, m->from)] = node_monotonic(self);
    if (m->kind <= READ_LOCK)
        serve(s, self, m);
    else if (m->kind <= LOCK_ANSWER_UNAVAILABLE)
        lock_relay_on_answer(&s->relay, self, m);
    else if (m->kind == LOCK_FREED)
        pass_notification_on(s, self, m);
    else
        object_store_on_message(&s->shared, self, m);
    note_delay(s, self);
    lock_relay_check_leader(&s->relay, self, s->shared.raft.leader, s->config->watch_timeout);
}

void lock_store_on_timer(struct lock_store *s, struct node *self, enum lock_timer timer)
{
    if (timer == LOCK_TIMER_WATCH) {
        lock_relay_lose_peer(&s->relay, self, s->relay.upstream);
    } else if (timer == LOCK_TIMER_HALF_OPEN) {
        if (s->is_half_open && decides(s))
            revoke_lock(s, self, LOCK_ENDS_DISCONNECTED);
    } else if (timer != LOCK_TIMER_EXPIRY && timer != LOCK_TIMER_DELAY) {
        object_store_on_timer(&s->shared, self, timer);
    } else if (decides(s)) {
        expire_if_due(s, self);
        arm_timer(s, self); /* the wall clock may have jumped back */
    }
}

void lock_store_on_disconnect(struct lock_store *s, struct node *self, node_id peer)
{
    lock_queue_leave(&s->queue, peer);
    lock_relay_lose_peer(&s->relay, self, peer);
    const bool held_lock
        = s->config->stored_as == STORED_AS_CONNECTION && peer == s->durable.lock.holder;
    if (!held_lock || !decides(s) || s->is_half_open)
        return;
    const sim_ns left = node_half_open_left(self, peer);
    s->is_half_open = left > 0;
    if (s->is_half_open)
        node_set_timer(self, LOCK_TIMER_HALF_OPEN, left);
    else
        revoke_lock(s, self, LOCK_ENDS_DISCONNECTED);
}

struct lock_report lock_store_report(const struct lock_store *s)
{
    return (struct lock_report){.last = s->incident,
                                .decides = decides(s),
                                .store_term = replica_led_term(&s->shared.raft),
                                .holder = s->durable.lock.holder,
                                .owner = s->durable.lock.owner,
                                .is_delayed = s->durable.lock.delayed};
}
