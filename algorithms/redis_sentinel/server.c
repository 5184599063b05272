/* A Redis server: a master that accepts writes, or a replica that copies them later. */
#include "algorithms/redis_sentinel/redis_sentinel.h"
#include "algorithms/shared/succession.h"

#define REPLICATION_PERIOD SECOND       /* replicationCron() */
#define REPLICATION_TIMEOUT MINUTE      /* repl-timeout */
#define REPLICATION_PING (10 * SECOND)  /* repl-ping-replica-period */
#define CRON_PERIOD (100 * MILLISECOND) /* serverCron(), with `hz 10` */
#define SHUTDOWN_TIMEOUT (10 * SECOND)  /* shutdown-timeout */
#define NEVER_CONNECTED (-1 * SECOND)   /* master_link_down_since_seconds:-1 */

static bool is_master(const struct redis_server *s)
{
    return s->durable.server.master == s->self;
}

static const struct lagging_kinds kinds = {.ack = REDIS_PSYNC, .writes = REDIS_WRITES};

/* ---- A master accepts writes, or not ------------------------------------------------------- */

/* min-replicas-to-write: a master that was cut off from its replicas refuses writes. */
static bool has_enough_replicas(const struct redis_server *s, struct node *self)
{
    const struct redis_sentinel_config *c = s->config;
    uint32_t good = 0;
    if (!redis_needs_replicas(c))
        return true;
    sim_assert(is_master(s));
    const struct lagging_replica *replicas = node_workspace(self);
    for (node_id id = 0; id < s->count; id++)
        good += replicas[id].heard_at != 0
                && node_monotonic(self) - replicas[id].heard_at <= c->min_replicas_max_lag;
    return good >= c->min_replicas_to_write;
}

static void consider_writes(struct redis_server *s, struct node *self)
{
    uint64_t epoch = s->durable.server.epoch;
    bool writable = is_master(s) && s->exits_by == 0 && has_enough_replicas(s, self);
    if (writable == s->writable)
        return;
    sim_assert(epoch >= s->led);
    s->writable = writable;
    if (writable) {
        s->led = epoch;
        node_campaign(self, epoch, s->requested ? CAMPAIGN_TRANSFER : CAMPAIGN_TIMEOUT);
        s->requested = false;
        node_lead(self, epoch);
    } else {
        node_step_down(self, epoch, STEP_DOWN_LOST_QUORUM);
        node_follow(self, epoch, NODE_NONE);
    }
}

void redis_server_on_operation(struct redis_server *s, struct node *self, uint64_t operation)
{
    struct redis_server_durable *d = &s->durable.server;
    sim_assert(s->writable);
    if (s->unannounced) {
        node_operation_done(self, operation, false);
        return;
    }
    lagging_write(&d->position, self, d->epoch, operation);
    node_persist(self, &s->durable);
    s->sent_at = node_monotonic(self);
    lagging_send(d->position, self, &kinds, node_workspace(self));
    if (s->count == 1) /* it is a majority by itself, and no replica will acknowledge */
        node_log_committed(self, d->position.index);
}

/* ---- Replication --------------------------------------------------------------------------- */

static void ask_master(struct redis_server *s, struct node *self, bool asks)
{
    sim_assert(!is_master(s));
    struct lagging_ack m = {.position = s->durable.server.position, .asks = asks};
    node_send(self, s->durable.server.master, REDIS_PSYNC, &m);
}

static void lose_link(struct redis_server *s, struct node *self)
{
    sim_assert(!is_master(s));
    if (s->link_up)
        s->link_lost_at = node_monotonic(self);
    s->link_up = false;
}

/* Differs from Redis: a replica acknowledges each write at once, and not once a second. Only a
 * shutdown waits for the periodic acknowledgement: see `clients_use_wait`. */
static void on_writes(struct redis_server *s, struct node *self, const struct lagging_writes *m)
{
    sim_assert(!is_master(s));
    s->link_up = true;
    s->heard_at = node_monotonic(self);
    if (lagging_is_same(s->durable.server.position, m->position))
        return;
    s->durable.server.position = m->position;
    node_persist(self, &s->durable);
    ask_master(s, self, false);
}

static void on_psync(struct redis_server *s, struct node *self, node_id from,
                     const struct lagging_ack *m)
{
    sim_assert(from != s->self);
    if (!is_master(s)) /* Differs from Redis: a replica of a replica gets nothing. */
        return;
    struct lagging_replica *replicas = node_workspace(self);
    const uint64_t known = replicas[from].index;
    lagging_on_ack(s->durable.server.position, self, s->durable.server.epoch, &kinds, replicas,
                   from, m);
    /* Without WAIT, only replicationCron() acknowledges, and a shutdown waits for that. */
    if (replicas[from].index > known && !s->config->clients_use_wait)
        s->sent_at = node_monotonic(self);
    consider_writes(s, self);
}

/* isReadyToShutdown() */
static bool replicas_are_in_sync(const struct redis_server *s, struct node *self)
{
    const struct lagging_replica *replicas = node_workspace(self);
    sim_assert(is_master(s));
    for (node_id id = 0; id < s->count; id++)
        if (replicas[id].heard_at != 0 && replicas[id].heard_at <= s->sent_at)
            return false;
    return true;
}

/* A master that shuts down waits until its replicas have acknowledged everything. It asks them, but
 * its question is itself something to acknowledge. So it waits for the next acknowledgement of each
 * replica, which comes once a second. */
static void consider_exit(struct redis_server *s, struct node *self)
{
    sim_assert(s->exits_by != 0);
    if (!is_master(s) || node_monotonic(self) >= s->exits_by || replicas_are_in_sync(s, self)) {
        node_exit(self);
        return;
    }
    if (!s->waits)
        s->sent_at = node_monotonic(self);
    s->waits = true;
    node_set_timer(self, REDIS_TIMER_REPLICATION, CRON_PERIOD);
}

void redis_server_on_timer(struct redis_server *s, struct node *self)
{
    if (s->exits_by != 0) {
        consider_exit(s, self);
        return;
    }
    node_set_timer(self, REDIS_TIMER_REPLICATION, REPLICATION_PERIOD);
    if (is_master(s)) {
        consider_writes(s, self);
        return;
    }
    sim_ns silence = node_monotonic(self) - s->heard_at;
    sim_assert(silence >= 0);
    if (silence > REPLICATION_TIMEOUT)
        lose_link(s, self);
    ask_master(s, self, !s->link_up || silence >= REPLICATION_PING);
}

void redis_server_on_disconnect(struct redis_server *s, struct node *self, node_id peer)
{
    if (peer >= s->count)
        return; /* a sentinel, which connects again */
    if (is_master(s))
        ((struct lagging_replica *) node_workspace(self))[peer].heard_at = 0;
    else if (peer == s->durable.server.master)
        lose_link(s, self);
    sim_assert(!is_master(s) || !s->link_up);
}

/* ---- Orders of the sentinels --------------------------------------------------------------- */

/* REPLICAOF NO ONE. Differs from Redis: a master knows the epoch of its promotion. It is the term
 * of its writes, and their fencing token. */
static void become_master(struct redis_server *s, struct node *self)
{
    sim_assert(is_master(s));
    sim_assert(!s->link_up || !s->writable);
    s->link_up = false;
    if (s->writable) {
        s->led = s->durable.server.epoch;
        node_lead(self, s->led);
        return;
    }
    consider_writes(s, self);
    if (!s->writable)
        node_follow(self, s->durable.server.epoch, NODE_NONE);
}

static void become_replica(struct redis_server *s, struct node *self)
{
    sim_assert(!is_master(s));
    if (s->writable)
        node_step_down(self, s->led, STEP_DOWN_HIGHER_TERM);
    s->writable = false;
    s->link_up = false;
    s->link_lost_at = SENTINEL_NEVER;
    s->heard_at = node_monotonic(self);
    node_log_lost(self, 0); /* CLIENT KILL: nobody hears what became of the writes */
    node_return_workspace(self);
    node_follow(self, s->durable.server.epoch, s->durable.server.master);
    ask_master(s, self, true);
}

/* A server obeys every sentinel, without a look at the epoch. So its term may go back; only the
 * fencing token of its writes never does. */
static void on_replicaof(struct redis_server *s, struct node *self, const struct redis_replicaof *m)
{
    struct redis_server_durable *d = &s->durable.server;
    sim_assert(m->master < s->count);
    bool same_master = m->master == d->master;
    if (same_master && m->epoch == d->epoch)
        return;
    if (!same_master)
        s->unannounced = m->master == s->self;
    s->requested = m->requested && !s->writable;
    d->master = m->master;
    d->epoch = is_master(s) && m->epoch < s->led ? s->led : m->epoch;
    node_persist(self, &s->durable);
    if (is_master(s))
        become_master(s, self);
    else if (same_master)
        node_follow(self, d->epoch, d->master);
    else
        become_replica(s, self);
}

static void answer_info(const struct redis_server *s, struct node *self, node_id from)
{
    struct redis_info_reply m = {.position = s->durable.server.position,
                                 .master = s->durable.server.master,
                                 .run_id = s->run_id,
                                 .link_up = s->link_up};
    if (!is_master(s) && !s->link_up)
        m.link_down = s->link_lost_at == SENTINEL_NEVER ? NEVER_CONNECTED
                                                        : node_monotonic(self) - s->link_lost_at;
    sim_assert(m.link_down >= NEVER_CONNECTED);
    node_send(self, from, REDIS_INFO_REPLY, &m);
}

/* PUBLISH: all sentinels subscribe to the channel on every server. A master sends this command to
 * its replicas, too. */
static void pass_on_hello(struct redis_server *s, struct node *self, const struct sentinel_hello *m)
{
    node_id end = s->count + node_service_count(self);
    sim_assert(m->sentinel >= s->count);
    if (m->master == s->self)
        s->unannounced = false;
    if (!s->waits)
        s->sent_at = node_monotonic(self);
    for (node_id id = s->count; id < end; id++)
        if (id != m->sentinel)
            node_send(self, id, SENTINEL_HELLO, m);
}

void redis_server_on_message(struct redis_server *s, struct node *self,
                             const struct message *message)
{
    sim_assert(message->from != s->self);
    switch ((enum redis_sentinel_message) message->kind) {
    case REDIS_PING:
        node_send(self, message->from, REDIS_PONG, message->body);
        return;
    case REDIS_INFO:
        answer_info(s, self, message->from);
        return;
    case REDIS_REPLICAOF:
        on_replicaof(s, self, message->body);
        return;
    case REDIS_PSYNC:
        on_psync(s, self, message->from, message->body);
        return;
    case REDIS_WRITES:
        if (message->from == s->durable.server.master)
            on_writes(s, self, message->body);
        return;
    case SENTINEL_HELLO:
        pass_on_hello(s, self, message->body);
        return;
    case SENTINEL_CLIENTS_ARRIVE:
        s->unannounced = false;
        return;
    case REDIS_PONG:
    case REDIS_INFO_REPLY:
    case SENTINEL_IS_MASTER_DOWN:
    case SENTINEL_MASTER_DOWN_REPLY:
    case SENTINEL_FAILOVER:
    case REDIS_SENTINEL_MESSAGE_COUNT:
        break;
    }
    sim_unreachable();
}

/* ---- Start and stop ------------------------------------------------------------------------ */

/* redis.conf says whom the server replicates. In a new cluster, that is the first in line. */
void redis_server_start(struct redis_server *s, struct node *self,
                        const struct redis_sentinel_config *config,
                        const union redis_sentinel_durable *durable)
{
    s->config = config;
    s->self = node_self(self);
    s->count = node_count(self);
    if (durable != NULL)
        s->durable = *durable;
    else
        s->durable.server
            = (struct redis_server_durable){.epoch = 1, .master = first_in_line(self)};
    s->heard_at = node_monotonic(self);
    s->link_lost_at = SENTINEL_NEVER;
    node_follow(self, s->durable.server.epoch, is_master(s) ? NODE_NONE : s->durable.server.master);
    if (is_master(s))
        consider_writes(s, self);
    else
        ask_master(s, self, true);
    /* Real servers start at different moments, so their periods differ in phase. */
    node_set_timer(self, REDIS_TIMER_REPLICATION, (sim_ns) node_random(self, REPLICATION_PERIOD));
    s->run_id = (uint32_t) node_random(self, UINT32_MAX);
}

void redis_server_stop(struct redis_server *s, struct node *self)
{
    if (s->writable)
        node_step_down(self, s->durable.server.epoch, STEP_DOWN_STOP);
    s->writable = false;
    s->exits_by = sim_add(node_monotonic(self), SHUTDOWN_TIMEOUT);
    node_set_timer(self, REDIS_TIMER_REPLICATION, (sim_ns) node_random(self, CRON_PERIOD));
}

struct node_view redis_server_view(const struct redis_server *s)
{
    const struct redis_server_durable *d = &s->durable.server;
    node_id leader = is_master(s) ? NODE_NONE : d->master;
    return (struct node_view){.role = s->writable ? ROLE_LEADER : ROLE_FOLLOWER,
                              .leader = s->writable ? s->self : leader,
                              .voted_for = NODE_NONE,
                              .term = s->writable ? s->led : d->epoch,
                              .last_index = d->position.index,
                              .last_term = d->position.term};
}
