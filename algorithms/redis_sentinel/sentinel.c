/* A sentinel: its configuration, its timer, and its messages (src/sentinel.c of Redis 7.0.15).
 *
 * Sentinels measure time with the wall clock. If two ticks are more than two seconds apart, or the
 * clock went back, a sentinel only watches for `tilt_period`, and does not act (TILT mode). */
#include "algorithms/redis_sentinel/redis_sentinel.h"
#include "algorithms/shared/succession.h"

#define TILT_TRIGGER (2 * SECOND)

static void begin_callback(struct sentinel *s, struct node *self)
{
    sim_assert(node_is_service(self));
    s->now = node_wall(self);
    s->instances = node_workspace(self);
}

/* createSentinelRedisInstance(): not connected, and it has not answered yet. */
static void forget_instance(struct sentinel *s, node_id id)
{
    struct sentinel_instance *i = sentinel_instance(s, id);
    sim_ns now = s->now;
    sim_assert(id < s->total);
    sim_assert(id != s->self);
    *i = (struct sentinel_instance){.connected_at = now,
                                    .tried_at = SENTINEL_NEVER,
                                    .waits_since = now,
                                    .pinged_at = SENTINEL_NEVER,
                                    .answered_at = now,
                                    .published_at = now,
                                    .down_since = SENTINEL_NEVER,
                                    .informed_at = SENTINEL_NEVER,
                                    .role_since = now,
                                    .master_since = now,
                                    .replicates = id == s->durable.sentinel.master ? id : NODE_NONE,
                                    .reconfigured_at = SENTINEL_NEVER,
                                    .told_at = now,
                                    .vote = NODE_NONE};
}

/* sentinelResetMasterAndChangeAddress(). The connection to the old master leaves one trace: if the
 * sentinel tried to connect to it within the last second, it does not connect to the new master
 * before that second is over. Meanwhile, the new master does not answer. With a `down_after` of a
 * second, it is then down, and the answers of the other sentinels about the old master still count:
 * a second failover deposes the healthy new master. */
void sentinel_switch_master(struct sentinel *s, struct node *self, node_id master)
{
    sim_ns tried_at = s->instances[s->durable.sentinel.master].tried_at;
    sim_assert(master < s->servers);
    s->durable.sentinel.master = master;
    s->failover = FAILOVER_NONE;
    sentinel_save(s, self);
    for (node_id id = 0; id < s->servers; id++)
        forget_instance(s, id);
    s->instances[master].tried_at = tried_at;
    s->objectively_down = s->requested = false;
    s->voted_for = NODE_NONE;
    s->failover_started = SENTINEL_NEVER;
    s->promoted = NODE_NONE;
}

void sentinel_save(const struct sentinel *s, struct node *self)
{
    union redis_sentinel_durable file = s->durable;
    if (s->failover >= FAILOVER_RECONFIGURE_REPLICAS)
        file.sentinel.master = s->promoted;
    sim_assert(file.sentinel.master < s->servers);
    node_persist(self, &file);
}

void sentinel_order(struct sentinel *s, struct node *self, node_id server, node_id master)
{
    bool promotes = server == master;
    struct redis_replicaof m
        = {.epoch = promotes ? s->failover_epoch : s->durable.sentinel.config_epoch,
           .master = master,
           .requested = promotes && s->requested};
    sim_assert(server < s->servers);
    sim_assert(m.epoch > 0);
    node_send_after_sync(self, server, REDIS_REPLICAOF, &m);
}

/* ---- The timer ------------------------------------------------------------------------------- */

/* serverCron(): the frequency is drawn again each time, from 10 to 19 Hz, so that sentinels do not
 * stay in step. */
static void set_tick(struct node *self)
{
    uint64_t frequency = 10 + node_random(self, 10);
    node_set_timer(self, SENTINEL_TIMER_TICK, (sim_ns) (1000 / frequency) * MILLISECOND);
}

static void check_tilt(struct sentinel *s)
{
    sim_ns passed = sentinel_since(s, s->previous_tick);
    s->previous_tick = s->now;
    if (passed < 0 || passed > TILT_TRIGGER)
        s->tilt_since = s->previous_tick;
    else if (sentinel_since(s, s->tilt_since) >= s->config->tilt_period)
        s->tilt_since = SENTINEL_NEVER;
    sim_assert(s->tilt_since == SENTINEL_NEVER || s->tilt_since <= s->previous_tick);
}

/* sentinelTimer(): the master first, then its replicas, then the other sentinels. Returns until
 * when all of them need nothing; that time is past if one of them has just needed something. */
static sim_ns watch_all(struct sentinel *s, struct node *self)
{
    node_id master = s->durable.sentinel.master;
    sim_ns first_due = sentinel_content_until(s, master);
    if (first_due < s->now)
        sentinel_watch(s, self, master);
    if (s->tilt_since == SENTINEL_NEVER)
        sentinel_watch_master(s, self);
    for (node_id id = 0; id < s->total; id++) {
        if (id == master || id == s->self)
            continue;
        sim_ns due = sentinel_content_until(s, id);
        if (due < first_due)
            first_due = due;
        if (due >= s->now)
            continue;
        sentinel_watch(s, self, id);
        if (s->tilt_since == SENTINEL_NEVER)
            sentinel_check_down(s, id);
    }
    sim_assert(master == s->durable.sentinel.master);
    return first_due;
}

void sentinel_on_tick(struct sentinel *s, struct node *self)
{
    begin_callback(s, self);
    set_tick(self);
    check_tilt(s);
    sentinel_shift_periods(s, self);
    if (s->now <= s->idle_until)
        return;
    sim_ns due = watch_all(s, self);
    s->idle_until = due >= s->now && sentinel_trusts_master(s) ? due : SENTINEL_NEVER;
    if (s->failover == FAILOVER_UPDATE_CONFIG)
        sentinel_switch_master(s, self, s->promoted);
}

/* ---- Messages -------------------------------------------------------------------------------- */

static void on_pong(struct sentinel *s, node_id from)
{
    struct sentinel_instance *i = sentinel_instance(s, from);
    i->answered_at = s->now;
    i->waits_since = SENTINEL_NEVER;
}

void sentinel_on_disconnect(struct sentinel *s, struct node *self, node_id peer)
{
    sim_assert(peer < s->total);
    begin_callback(s, self);
    s->instances[peer].connected = false;
    s->idle_until = SENTINEL_NEVER;
}

void sentinel_on_message(struct sentinel *s, struct node *self, const struct message *message)
{
    sim_assert(message->from != s->self);
    begin_callback(s, self);
    if (message->kind != REDIS_PING)
        s->idle_until = SENTINEL_NEVER;
    switch ((enum redis_sentinel_message) message->kind) {
    case REDIS_PING:
        node_send(self, message->from, REDIS_PONG, message->body);
        return;
    case REDIS_PONG:
        on_pong(s, message->from);
        return;
    case REDIS_INFO_REPLY:
        sentinel_on_info(s, self, message->from, message->body);
        return;
    case SENTINEL_HELLO:
        sentinel_on_hello(s, self, message->body);
        return;
    case SENTINEL_IS_MASTER_DOWN:
        sentinel_on_is_master_down(s, self, message->from, message->body);
        return;
    case SENTINEL_MASTER_DOWN_REPLY:
        sentinel_on_master_down_reply(s, message->from, message->body);
        return;
    case SENTINEL_FAILOVER:
        sentinel_on_failover_command(s, self);
        return;
    case REDIS_INFO:
    case REDIS_REPLICAOF:
    case REDIS_PSYNC:
    case REDIS_WRITES:
    case SENTINEL_CLIENTS_ARRIVE:
    case REDIS_SENTINEL_MESSAGE_COUNT:
        break;
    }
    sim_unreachable();
}

/* ---- Start ----------------------------------------------------------------------------------- */

/* A new configuration has epoch 1. Differs from Redis, which begins with 0: in Conclave, 0 means
 * that there is no term. */
void sentinel_start(struct sentinel *s, struct node *self,
                    const struct redis_sentinel_config *config,
                    const union redis_sentinel_durable *durable)
{
    begin_callback(s, self);
    s->config = config;
    s->self = node_self(self);
    s->servers = node_count(self);
    s->total = s->servers + node_service_count(self);
    sim_assert(s->self >= s->servers);
    if (durable != NULL)
        s->durable = *durable;
    else
        s->durable.sentinel = (struct sentinel_durable){
            .current_epoch = 1, .config_epoch = 1, .master = first_in_line(self)};
    s->voted_for = s->promoted = NODE_NONE;
    s->previous_tick = s->now;
    s->tilt_since = s->failover_started = s->idle_until = SENTINEL_NEVER;
    /* Real sentinels start at different moments, so they publish at different moments. */
    sim_ns period = config->publish_period;
    sim_ns phase = period > 0 ? (sim_ns) node_random(self, (uint64_t) period) : 0;
    for (node_id id = 0; id < s->total; id++)
        if (id != s->self) {
            forget_instance(s, id);
            s->instances[id].published_at -= phase;
        }
    sentinel_draw_phases(s, self);
    set_tick(self);
}
