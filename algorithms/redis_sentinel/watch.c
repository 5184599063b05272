/* What a sentinel does for every server and every other sentinel: it connects, sends PING, INFO and
 * hello messages, and decides who is down. Names in comments are those of src/sentinel.c. */
#include "algorithms/redis_sentinel/redis_sentinel.h"

#define PING_PERIOD SECOND                  /* sentinel_ping_period */
#define CLOSE_INFO_PERIOD SECOND            /* of replicas while something is wrong */
#define LINK_RECONNECT_PERIOD (15 * SECOND) /* sentinel_min_link_reconnect_period */

/* ---- PING, INFO, hello ----------------------------------------------------------------------- */

static void ask(struct sentinel *s, struct node *self, node_id id, enum redis_sentinel_message kind)
{
    struct redis_question m = {.number = ++s->questions};
    sim_assert(kind == REDIS_PING || kind == REDIS_INFO);
    node_send(self, id, kind, &m);
}

static void ping(struct sentinel *s, struct node *self, node_id id)
{
    struct sentinel_instance *i = sentinel_instance(s, id);
    sim_assert(i->connected);
    ask(s, self, id, REDIS_PING);
    i->pinged_at = s->now;
    if (i->waits_since == SENTINEL_NEVER)
        i->waits_since = i->pinged_at;
}

/* sentinelReconnectInstance(): at most once a second. */
static void reconnect(struct sentinel *s, struct node *self, node_id id)
{
    struct sentinel_instance *i = sentinel_instance(s, id);
    sim_assert(id < s->total);
    if (i->connected || sentinel_since(s, i->tried_at) < PING_PERIOD)
        return;
    i->tried_at = i->connected_at = s->now;
    i->connected = true;
    ping(s, self, id);
}

static void publish(struct sentinel *s, struct node *self, node_id id)
{
    const struct sentinel_durable *d = &s->durable.sentinel;
    bool promoted = s->failover >= FAILOVER_RECONFIGURE_REPLICAS;
    sim_assert(!promoted || s->promoted != NODE_NONE);
    struct sentinel_hello m = {.current_epoch = d->current_epoch,
                               .config_epoch = d->config_epoch,
                               .sentinel = s->self,
                               .master = promoted ? s->promoted : d->master};
    node_send(self, id, SENTINEL_HELLO, &m);
    sentinel_instance(s, id)->published_at = s->now;
}

void sentinel_publish_soon(struct sentinel *s)
{
    for (node_id id = 0; id < s->total; id++)
        if (id != s->self)
            sentinel_instance(s, id)->published_at = SENTINEL_NEVER;
}

/* A sentinel looks at replicas more often while their master is down or they have lost it. */
static sim_ns info_period(const struct sentinel *s, const struct sentinel_instance *i, node_id id)
{
    sim_assert(id < s->servers);
    bool closely = s->objectively_down || s->failover != FAILOVER_NONE || i->link_down != 0;
    return id != s->durable.sentinel.master && closely ? CLOSE_INFO_PERIOD : s->config->info_period;
}

static sim_ns ping_period(const struct sentinel *s)
{
    return s->config->down_after < PING_PERIOD ? s->config->down_after : PING_PERIOD;
}

/* sentinelSendPeriodicCommands() */
void sentinel_watch(struct sentinel *s, struct node *self, node_id id)
{
    struct sentinel_instance *i = sentinel_instance(s, id);
    reconnect(s, self, id);
    if (!i->connected)
        return;
    if (id < s->servers && sentinel_since(s, i->informed_at) > info_period(s, i, id))
        ask(s, self, id, REDIS_INFO);
    if (sentinel_since(s, i->answered_at) > ping_period(s)
        && sentinel_since(s, i->pinged_at) > ping_period(s) / 2)
        ping(s, self, id);
    if (sentinel_since(s, i->published_at) > s->config->publish_period)
        publish(s, self, id);
}

void sentinel_draw_phases(struct sentinel *s, struct node *self)
{
    s->shifts_pings_at = s->now + node_random_range(self, (struct sim_range){0, ping_period(s)});
    s->shifts_info_at
        = sim_add(s->now, node_random_range(self, (struct sim_range){0, s->config->info_period}));
}

void sentinel_shift_periods(struct sentinel *s, struct node *self)
{
    const bool pings = s->now >= s->shifts_pings_at, asks = s->now >= s->shifts_info_at;
    if (!pings && !asks)
        return;
    for (node_id id = 0; id < s->total; id++) {
        if (id == s->self || !sentinel_instance(s, id)->connected)
            continue;
        if (asks && id < s->servers)
            ask(s, self, id, REDIS_INFO);
        if (pings)
            ping(s, self, id);
    }
    if (pings)
        s->shifts_pings_at = SIM_FOREVER;
    if (asks)
        s->shifts_info_at = SIM_FOREVER;
    s->idle_until = SENTINEL_NEVER;
}

/* ---- Who is down ----------------------------------------------------------------------------- */

/* A connection on which a PING has waited for half of down_after is closed, and opened again. */
static void close_silent_link(const struct sentinel *s, node_id id)
{
    struct sentinel_instance *i = sentinel_instance(s, id);
    sim_ns half = s->config->down_after / 2;
    if (sentinel_since(s, i->connected_at) > LINK_RECONNECT_PERIOD
        && i->waits_since != SENTINEL_NEVER && sentinel_since(s, i->waits_since) > half
        && sentinel_since(s, i->answered_at) > half)
        i->connected = false;
}

/* sentinelCheckSubjectivelyDown(). A master that says for long that it is a replica is down. */
void sentinel_check_down(struct sentinel *s, node_id id)
{
    const struct redis_sentinel_config *c = s->config;
    struct sentinel_instance *i = sentinel_instance(s, id);
    sim_ns silence = 0;
    if (i->waits_since != SENTINEL_NEVER)
        silence = sentinel_since(s, i->waits_since);
    else if (!i->connected)
        silence = sentinel_since(s, i->answered_at);
    if (i->connected)
        close_silent_link(s, id);
    sim_assert(id != s->durable.sentinel.master || i->replicates != NODE_NONE);
    bool denies_it
        = id == s->durable.sentinel.master && i->replicates != id
          && sentinel_since(s, i->role_since) > sim_add(c->down_after, 2 * c->info_period);
    bool down = silence > c->down_after || denies_it;
    if (down && !i->down)
        i->down_since = s->now;
    i->down = down;
}

/* ---- Most ticks ------------------------------------------------------------------------------ */

/* SENTINEL_NEVER plus a period is still earlier than any time. */
sim_ns sentinel_content_until(const struct sentinel *s, node_id id)
{
    const struct sentinel_instance *i = sentinel_instance(s, id);
    if (!i->connected || i->down || i->waits_since != SENTINEL_NEVER)
        return SENTINEL_NEVER;
    sim_ns until = sim_min(sim_add(i->answered_at, ping_period(s)),
                           sim_add(i->published_at, s->config->publish_period));
    if (id < s->servers)
        until = sim_min(until, sim_add(i->informed_at, info_period(s, i, id)));
    return until;
}

/* ---- What INFO says -------------------------------------------------------------------------- */

/* sentinelMasterLooksSane() */
static bool master_is_well(const struct sentinel *s)
{
    node_id master = s->durable.sentinel.master;
    const struct sentinel_instance *i = sentinel_instance(s, master);
    sim_assert(master < s->servers);
    return i->replicates == master && !i->down && !s->objectively_down
           && sentinel_since(s, i->informed_at) < 2 * s->config->info_period;
}

/* A replica says that it is a master. If this sentinel has just promoted it, the failover goes on.
 * Else the server may be an old master that has returned. It gets some time, because there may be
 * news of a newer configuration, and then it becomes a replica. */
static void on_replica_is_master(struct sentinel *s, struct node *self, node_id id)
{
    const struct sentinel_instance *i = sentinel_instance(s, id);
    sim_ns wait = 4 * s->config->publish_period;
    sim_assert(id != s->durable.sentinel.master);
    if (id == s->promoted) {
        if (s->failover != FAILOVER_WAIT_PROMOTION)
            return;
        s->durable.sentinel.config_epoch = s->failover_epoch;
        s->failover = FAILOVER_RECONFIGURE_REPLICAS;
        sentinel_save(s, self);
        s->failover_changed = s->now;
        sentinel_publish_soon(s);
        /* sentinelGetCurrentMasterAddress(): only now do clients get the new address. */
        node_send(self, id, SENTINEL_CLIENTS_ARRIVE, &(struct sentinel_failover){.master = id});
    } else if (master_is_well(s) && sentinel_since(s, i->down_since) > wait
               && sentinel_since(s, i->role_since) > wait) {
        sentinel_order(s, self, id, s->durable.sentinel.master);
    }
}

static void on_replica_of(struct sentinel *s, struct node *self, node_id id,
                          const struct redis_info_reply *info)
{
    struct sentinel_instance *i = sentinel_instance(s, id);
    node_id master = s->durable.sentinel.master;
    sim_ns wait = s->config->failover_timeout;
    sim_assert(info->master != id);
    if (info->master != master && master_is_well(s) && sentinel_since(s, i->down_since) > wait
        && sentinel_since(s, i->master_since) > wait)
        sentinel_order(s, self, id, master);
    if (i->reconfiguration == RECONF_SENT && info->master == s->promoted)
        i->reconfiguration = RECONF_IN_PROGRESS;
    if (i->reconfiguration == RECONF_IN_PROGRESS && info->link_up)
        i->reconfiguration = RECONF_DONE;
}

/* sentinelRefreshInstanceInfo() */
void sentinel_on_info(struct sentinel *s, struct node *self, node_id from,
                      const struct redis_info_reply *info)
{
    struct sentinel_instance *i = sentinel_instance(s, from);
    sim_ns now = s->now;
    sim_assert(from < s->servers);
    bool was_master = i->replicates == from, is_master = info->master == from;
    if (was_master != is_master)
        i->role_since = now;
    if (!is_master && i->replicates != info->master)
        i->master_since = now;
    i->replicates = info->master;
    if (!is_master) /* only a replica reports slave_repl_offset */
        i->offset = info->position.index;
    i->run_id = info->run_id;
    i->link_down = info->link_down;
    i->informed_at = now;
    if (s->tilt_since != SENTINEL_NEVER || from == s->durable.sentinel.master)
        return;
    if (is_master)
        on_replica_is_master(s, self, from);
    else
        on_replica_of(s, self, from, info);
}

/* ---- What other sentinels say ---------------------------------------------------------------- */

/* sentinelProcessHelloMessage(): the configuration with the highest epoch wins. */
void sentinel_on_hello(struct sentinel *s, struct node *self, const struct sentinel_hello *m)
{
    struct sentinel_durable *d = &s->durable.sentinel;
    sim_assert(m->sentinel != s->self);
    sim_assert(m->master < s->servers);
    if (m->current_epoch > d->current_epoch) {
        d->current_epoch = m->current_epoch;
        sentinel_save(s, self);
    }
    if (m->config_epoch <= d->config_epoch)
        return;
    d->config_epoch = m->config_epoch;
    sentinel_save(s, self);
    if (m->master != d->master)
        sentinel_switch_master(s, self, m->master);
}
