/* A failover: enough sentinels see the master down, a majority elects one of them, and that one
 * promotes a replica. The names in the comments are those of src/sentinel.c.
 *
 * Votes count in the current epoch, but the new configuration gets the epoch in which the failover
 * began. If that one has passed meanwhile, two failovers can end with the same epoch. So
 * ELECTION_SAFETY is not guaranteed. */
#include "algorithms/redis_sentinel/redis_sentinel.h"

#define ASK_PERIOD SECOND                 /* sentinel_ask_period */
#define DESYNCHRONIZATION 1000            /* SENTINEL_MAX_DESYNC, in milliseconds */
#define REPLICA_SILENCE_MAX (5 * SECOND)  /* five times sentinel_ping_period */
#define RECONFIGURATION_MAX (10 * SECOND) /* sentinel_slave_reconf_timeout */

static void enter(struct sentinel *s, enum failover_state state)
{
    sim_assert(state != s->failover);
    s->failover = state;
    s->failover_changed = s->now;
}

/* ---- Votes ----------------------------------------------------------------------------------- */

/* Until twice failover_timeout after this time, the sentinel begins no failover. */
static void set_back(struct sentinel *s, struct node *self)
{
    sim_ns later = (sim_ns) node_random(self, DESYNCHRONIZATION) * MILLISECOND;
    s->failover_started = sim_add(s->now, later);
}

/* sentinelVoteLeader(): one vote in an epoch, for the first sentinel that asks, whether this one
 * sees the master down or not. */
static void vote(struct sentinel *s, struct node *self, uint64_t epoch, node_id candidate)
{
    struct sentinel_durable *d = &s->durable.sentinel;
    sim_assert(candidate >= s->servers);
    sim_assert(d->vote_epoch <= d->current_epoch);
    if (epoch < d->current_epoch || epoch == d->vote_epoch)
        return;
    d->current_epoch = d->vote_epoch = epoch;
    sentinel_save(s, self);
    s->voted_for = candidate;
    if (candidate != s->self)
        set_back(s, self);
}

void sentinel_on_is_master_down(struct sentinel *s, struct node *self, node_id from,
                                const struct sentinel_is_master_down *m)
{
    struct sentinel_master_down_reply reply = {.leader = NODE_NONE};
    sim_assert(from >= s->servers);
    if (m->master == s->durable.sentinel.master) {
        reply.down = sentinel_instance(s, m->master)->down && s->tilt_since == SENTINEL_NEVER;
        if (m->candidate != NODE_NONE) {
            vote(s, self, m->epoch, m->candidate);
            reply.leader = s->voted_for;
            reply.epoch = s->durable.sentinel.vote_epoch;
        }
    }
    node_send_after_sync(self, from, SENTINEL_MASTER_DOWN_REPLY, &reply);
}

void sentinel_on_master_down_reply(struct sentinel *s, node_id from,
                                   const struct sentinel_master_down_reply *m)
{
    struct sentinel_instance *i = sentinel_instance(s, from);
    sim_assert(from >= s->servers);
    i->told_at = s->now;
    i->agrees = m->down;
    if (m->leader == NODE_NONE)
        return;
    i->vote = m->leader;
    i->vote_epoch = m->epoch;
}

/* sentinelAskMasterStateToOtherSentinels(): `at_once` for a failover that has just begun. */
static void ask_others(struct sentinel *s, struct node *self, bool at_once)
{
    node_id master = s->durable.sentinel.master;
    struct sentinel_is_master_down m
        = {.epoch = s->durable.sentinel.current_epoch,
           .master = master,
           .candidate = s->failover != FAILOVER_NONE ? s->self : NODE_NONE};
    sim_assert(master < s->servers);
    for (node_id id = s->servers; id < s->total; id++) {
        if (id == s->self)
            continue;
        struct sentinel_instance *i = sentinel_instance(s, id);
        if (sentinel_since(s, i->told_at) > 5 * ASK_PERIOD) {
            i->agrees = false;
            i->vote = NODE_NONE;
        }
        bool due = at_once || sentinel_since(s, i->told_at) >= ASK_PERIOD;
        if (sentinel_instance(s, master)->down && i->connected && due)
            node_send(self, id, SENTINEL_IS_MASTER_DOWN, &m);
    }
}

static uint32_t votes_for(const struct sentinel *s, node_id candidate)
{
    uint32_t votes = 0;
    sim_assert(candidate >= s->servers);
    for (node_id id = s->servers; id < s->total; id++)
        votes += id != s->self && sentinel_instance(s, id)->vote == candidate
                 && sentinel_instance(s, id)->vote_epoch == s->durable.sentinel.current_epoch;
    return votes;
}

/* sentinelGetLeader(). The own vote goes to the sentinel that has the most votes so far. */
static bool is_elected(struct sentinel *s, struct node *self)
{
    node_id first = NODE_NONE;
    uint32_t votes = 0;
    for (node_id id = s->servers; id < s->total; id++) {
        uint32_t of_id = votes_for(s, id);
        if (of_id > votes) {
            votes = of_id;
            first = id;
        }
    }
    vote(s, self, s->failover_epoch, first != NODE_NONE ? first : s->self);
    if (s->voted_for != NODE_NONE && s->durable.sentinel.vote_epoch == s->failover_epoch
        && votes_for(s, s->voted_for) + 1 > votes) {
        votes = votes_for(s, s->voted_for) + 1;
        first = s->voted_for;
    }
    sim_assert(votes <= s->total - s->servers);
    return first == s->self && votes > (s->total - s->servers) / 2 && votes >= s->config->quorum;
}

/* ---- The choice of a replica ----------------------------------------------------------------- */

static bool is_responsive(const struct sentinel *s, node_id id)
{
    const struct sentinel_instance *i = sentinel_instance(s, id);
    const struct sentinel_instance *master = sentinel_instance(s, s->durable.sentinel.master);
    sim_ns info_max = master->down ? REPLICA_SILENCE_MAX : 3 * s->config->info_period;
    return !i->down && i->connected && sentinel_since(s, i->answered_at) <= REPLICA_SILENCE_MAX
           && sentinel_since(s, i->informed_at) <= info_max;
}

/* A replica that lost its master long before the master was down has old data. */
static bool has_old_data(const struct sentinel *s, node_id id)
{
    const struct sentinel_instance *master = sentinel_instance(s, s->durable.sentinel.master);
    sim_ns link_down_max = 10 * s->config->down_after;
    if (master->down)
        link_down_max = sim_add(link_down_max, sentinel_since(s, master->down_since));
    return sentinel_instance(s, id)->link_down > link_down_max;
}

/* Differs from Redis: a negative priority is Redis's 0, and a higher one is better. */
static bool is_suitable(const struct sentinel *s, const struct node *self, node_id id)
{
    sim_assert(id < s->servers);
    return is_responsive(s, id) && node_priority(self, id) >= 0 && !has_old_data(s, id);
}

/* Why select_replica() finds none, which Redis logs as -failover-abort-no-good-slave; or NULL. */
static const char *lack_of_replica(const struct sentinel *s, const struct node *self)
{
    bool has_responsive = false, has_eligible = false;
    for (node_id id = 0; id < s->servers; id++) {
        if (id == s->durable.sentinel.master || !is_responsive(s, id))
            continue;
        if (is_suitable(s, self, id))
            return NULL;
        has_responsive = true;
        has_eligible |= node_priority(self, id) >= 0;
    }
    if (has_eligible)
        return "no replica may be promoted whose link to the master was down for more than 10 × "
               "{down_after}";
    return has_responsive ? "the priority of each responsive replica forbids its promotion"
                          : "no replica responds";
}

/* compareSlavesForPromotion(). The last tie-breaker is the run id, which is random. */
static bool is_better(const struct sentinel *s, struct node *self, node_id a, node_id b)
{
    sim_assert(a != b);
    int32_t x = node_priority(self, a), y = node_priority(self, b);
    if (x != y)
        return x > y;
    const struct sentinel_instance *one = sentinel_instance(s, a), *other = sentinel_instance(s, b);
    if (one->offset != other->offset)
        return one->offset > other->offset;
    return one->run_id < other->run_id;
}

static node_id select_replica(const struct sentinel *s, struct node *self)
{
    node_id best = NODE_NONE;
    for (node_id id = 0; id < s->servers; id++)
        if (id != s->durable.sentinel.master && is_suitable(s, self, id)
            && (best == NODE_NONE || is_better(s, self, id, best)))
            best = id;
    return best;
}

/* ---- The replicas follow the new master ------------------------------------------------------ */

static bool is_other_replica(const struct sentinel *s, node_id id)
{
    sim_assert(s->promoted != NODE_NONE);
    return id != s->promoted && id != s->durable.sentinel.master;
}

/* sentinelFailoverDetectEnd() */
static void consider_end(struct sentinel *s, struct node *self)
{
    bool late = sentinel_since(s, s->failover_changed) > s->config->failover_timeout;
    uint32_t missing = 0;
    sim_assert(s->failover == FAILOVER_RECONFIGURE_REPLICAS);
    if (sentinel_instance(s, s->promoted)->down)
        return;
    for (node_id id = 0; id < s->servers; id++)
        if (is_other_replica(s, id) && sentinel_instance(s, id)->reconfiguration != RECONF_DONE
            && !sentinel_instance(s, id)->down) {
            missing++;
            if (late && sentinel_instance(s, id)->connected
                && sentinel_instance(s, id)->reconfiguration == RECONF_NONE)
                sentinel_order(s, self, id, s->promoted);
        }
    if (missing == 0 || late)
        enter(s, FAILOVER_UPDATE_CONFIG);
}

/* sentinelFailoverReconfNextSlave(): a few at a time, because a replica that copies data may not
 * answer its clients. */
static void reconfigure_replicas(struct sentinel *s, struct node *self)
{
    uint32_t under_way = 0;
    for (node_id id = 0; id < s->servers; id++)
        if (is_other_replica(s, id)) {
            enum sentinel_reconfiguration state = sentinel_instance(s, id)->reconfiguration;
            under_way += state == RECONF_SENT || state == RECONF_IN_PROGRESS;
        }
    sim_assert(under_way < s->servers);
    for (node_id id = 0; id < s->servers && under_way < s->config->parallel_syncs; id++) {
        if (!is_other_replica(s, id))
            continue;
        struct sentinel_instance *i = sentinel_instance(s, id);
        if (i->reconfiguration != RECONF_NONE || !i->connected)
            continue;
        sentinel_order(s, self, id, s->promoted);
        i->reconfiguration = RECONF_SENT;
        i->reconfigured_at = s->now;
        under_way++;
    }
    consider_end(s, self);
}

/* A replica that does not say that it follows the new master counts as done after some time. */
static void give_up_replicas(struct sentinel *s)
{
    sim_assert(s->failover == FAILOVER_RECONFIGURE_REPLICAS);
    for (node_id id = 0; id < s->servers; id++)
        if (is_other_replica(s, id) && sentinel_instance(s, id)->reconfiguration == RECONF_SENT
            && sentinel_since(s, sentinel_instance(s, id)->reconfigured_at) > RECONFIGURATION_MAX)
            sentinel_instance(s, id)->reconfiguration = RECONF_DONE;
}

/* ---- The steps of a failover ----------------------------------------------------------------- */

static void begin(struct sentinel *s, struct node *self, bool requested)
{
    sim_assert(s->failover == FAILOVER_NONE);
    s->failover_epoch = ++s->durable.sentinel.current_epoch;
    s->requested = requested;
    sentinel_save(s, self);
    enter(s, FAILOVER_WAIT_START);
    set_back(s, self);
}

/* sentinelAbortFailover() */
static void give_up(struct sentinel *s)
{
    sim_assert(s->failover <= FAILOVER_WAIT_PROMOTION);
    enter(s, FAILOVER_NONE);
    s->requested = false;
    s->promoted = NODE_NONE;
}

static void wait_for_votes(struct sentinel *s, struct node *self)
{
    const struct redis_sentinel_config *c = s->config;
    sim_ns timeout
        = c->election_timeout < c->failover_timeout ? c->election_timeout : c->failover_timeout;
    sim_assert(s->failover == FAILOVER_WAIT_START);
    if (is_elected(s, self) || s->requested)
        enter(s, FAILOVER_SELECT_REPLICA);
    else if (sentinel_since(s, s->failover_started) > timeout)
        give_up(s);
}

static void promote(struct sentinel *s, struct node *self)
{
    sim_assert(s->promoted != NODE_NONE);
    if (sentinel_instance(s, s->promoted)->connected) {
        sentinel_order(s, self, s->promoted, s->promoted);
        enter(s, FAILOVER_WAIT_PROMOTION);
    } else if (sentinel_since(s, s->failover_changed) > s->config->failover_timeout) {
        give_up(s);
    }
}

/* sentinelFailoverStateMachine(): one step at each tick. */
static void advance(struct sentinel *s, struct node *self)
{
    switch (s->failover) {
    case FAILOVER_NONE:
    case FAILOVER_UPDATE_CONFIG:
        return;
    case FAILOVER_WAIT_START:
        wait_for_votes(s, self);
        return;
    case FAILOVER_SELECT_REPLICA:
        s->promoted = select_replica(s, self);
        if (s->promoted == NODE_NONE)
            give_up(s);
        else
            enter(s, FAILOVER_PROMOTE);
        return;
    case FAILOVER_PROMOTE:
        promote(s, self);
        return;
    case FAILOVER_WAIT_PROMOTION:
        if (sentinel_since(s, s->failover_changed) > s->config->failover_timeout)
            give_up(s);
        return;
    case FAILOVER_RECONFIGURE_REPLICAS:
        give_up_replicas(s);
        reconfigure_replicas(s, self);
        return;
    }
    sim_unreachable();
}

/* sentinelCheckObjectivelyDown() */
static bool enough_agree(const struct sentinel *s)
{
    uint32_t agreeing = 1;
    if (!sentinel_instance(s, s->durable.sentinel.master)->down)
        return false;
    for (node_id id = s->servers; id < s->total; id++)
        agreeing += id != s->self && sentinel_instance(s, id)->agrees;
    return agreeing >= s->config->quorum;
}

void sentinel_watch_master(struct sentinel *s, struct node *self)
{
    sim_assert(s->tilt_since == SENTINEL_NEVER);
    sentinel_check_down(s, s->durable.sentinel.master);
    s->objectively_down = enough_agree(s);
    if (s->objectively_down && s->failover == FAILOVER_NONE
        && sentinel_since(s, s->failover_started) >= 2 * s->config->failover_timeout) {
        begin(s, self, false);
        ask_others(s, self, true);
    }
    advance(s, self);
    ask_others(s, self, false);
}

const char *sentinel_obstacle(const struct sentinel *s, const struct node *self)
{
    if (s->tilt_since != SENTINEL_NEVER)
        return "a pause or a jump of the clock began TILT mode, which lasts for {tilt_period}";
    if (!sentinel_instance(s, s->durable.sentinel.master)->down
        || s->failover > FAILOVER_SELECT_REPLICA)
        return NULL;
    if (!s->objectively_down)
        return "fewer sentinels than {quorum} agree that the master is down";
    /* Without a replica, the next attempt fails, too. So the wait for it is not the reason. */
    const char *lack = lack_of_replica(s, self);
    if (lack != NULL)
        return lack;
    const bool waits = s->failover == FAILOVER_NONE
                       && sentinel_since(s, s->failover_started) < 2 * s->config->failover_timeout;
    return waits ? "after an attempt, the next one waits for twice {failover_timeout}" : NULL;
}

bool sentinel_trusts_master(const struct sentinel *s)
{
    node_id master = s->durable.sentinel.master;
    for (node_id id = s->servers; id < s->total; id++) /* ask_others() forgets old answers */
        if (id != s->self && (s->instances[id].agrees || s->instances[id].vote != NODE_NONE))
            return false;
    return s->failover == FAILOVER_NONE && !s->objectively_down
           && s->instances[master].replicates == master;
}

void sentinel_on_failover_command(struct sentinel *s, struct node *self)
{
    sim_assert(node_is_service(self));
    if (s->failover == FAILOVER_NONE && select_replica(s, self) != NODE_NONE)
        begin(s, self, true);
}
