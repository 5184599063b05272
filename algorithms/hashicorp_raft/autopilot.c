/* Changes of the members: by an operator, and by hashicorp/raft-autopilot, which runs on the
 * leader. Names in parentheses are functions of these two libraries. Differs from them:
 * - Gossip is reduced to the leader's own probes, and a fixed time until a server counts as failed.
 *   Indirect probes always pass through the same three servers; memberlist draws them at random.
 * - A server is healthy if it has answered lately and has an entry of the leader's term. Autopilot
 *   also limits how many entries it may lack.
 * - A server that an operator has removed stays away, as after `consul leave`. */
#include "algorithms/hashicorp_raft/hashicorp_raft.h"

#define UPDATES_PER_ROUND 5u /* DefaultUpdateInterval is 2 s, DefaultReconcileInterval 10 s */
#define PROBES_UNTIL_DEAD 6  /* memberlist on a LAN: two probes of 1 s, then a suspicion of 4 s */
#define INDIRECT_CHECKS 3u   /* memberlist */

struct autopilot {
    uint64_t term;                  /* in which it runs */
    sim_ns next_update, next_probe; /* all times are on the own monotonic clock */
    uint32_t updates;
    uint32_t to_promote, to_remove, to_add; /* the library makes one change at a time */
    bool must_prune;
    sim_ns healthy_since[CHANGING_NODES_MAX]; /* SIM_FOREVER: not healthy */
    sim_ns alive_at[CHANGING_NODES_MAX];      /* as gossip says */
};

struct server {
    struct hashicorp_raft library;
    struct autopilot autopilot;
};

/* appendConfigurationEntry(). */
static enum member_answer change_members(struct server *s, struct node *self,
                                         enum member_change change, node_id id, bool may_return)
{
    struct raft *r = &s->library.raft;
    const struct raft_configuration newest = *raft_newest_members(r);
    const uint32_t former
        = may_return ? newest.former | member_bit(id) : newest.former & ~member_bit(id);
    enum member_answer answer = member_set_allows(newest.set, change, id);
    if (answer == MEMBER_ANSWER_ACCEPTED)
        answer = raft_members_append(r, self, member_set_after(newest.set, change, id), former);
    if (answer != MEMBER_ANSWER_ACCEPTED || id == r->self || change == MEMBER_PROMOTE)
        return answer;
    if (change == MEMBER_REMOVE) { /* replicate() makes a last attempt */
        raft_send_append(r, self, id);
        return answer;
    }
    hashicorp_peers(r)[id] = (struct hashicorp_peer){.contact = node_monotonic(self)};
    s->autopilot.healthy_since[id] = SIM_FOREVER;
    s->autopilot.must_prune = true; /* AddServer() */
    return answer;
}

/* ---- Who is alive ---------------------------------------------------------------------------- */

/* The servers from which a message has come since this time, and this server itself. */
static uint32_t heard_since(const struct hashicorp_raft *h, sim_ns since)
{
    uint32_t heard = member_bit(h->raft.self);
    for (node_id id = 0; id < h->raft.count; id++)
        heard |= h->members.contacts[id].last >= since ? member_bit(id) : 0;
    return heard;
}

/* A server that the leader does not reach is alive as long as other servers reach it. */
static void probe(const struct hashicorp_raft *h, struct node *self, sim_ns interval)
{
    const struct raft *r = &h->raft;
    const uint32_t heard = heard_since(h, node_monotonic(self) - 2 * interval);
    for (node_id id = 0; id < r->count; id++) {
        const struct gossip_probe m = {.origin = r->self, .target = id};
        uint32_t left = raft_is_peer(r, id) && !member_is_in(heard, id) ? INDIRECT_CHECKS : 0;
        if (member_is_in(raft_newest_members(r)->former, id))
            node_send(self, id, GOSSIP_PROBE, &m);
        for (node_id via = 0; via < r->count && left > 0; via++)
            if (raft_is_peer(r, via) && member_is_in(heard, via)) {
                node_send(self, via, GOSSIP_PROBE, &m);
                left--;
            }
    }
}

static void on_probe(struct server *s, struct node *self, node_id from, struct gossip_probe m)
{
    const struct raft *r = &s->library.raft;
    if (m.origin == r->self) {
        s->autopilot.alive_at[m.target] = node_monotonic(self);
        s->autopilot.to_add |= raft_newest_members(r)->former & member_bit(m.target);
    } else if (m.target == r->self) {
        m.is_answer = true;
        node_send(self, from, GOSSIP_PROBE, &m);
    } else {
        node_send(self, m.is_answer ? m.origin : m.target, GOSSIP_PROBE, &m);
    }
}

/* ---- Autopilot's rounds ---------------------------------------------------------------------- */

/* updateState(); in each round also CalculatePromotionsAndDemotions(). */
static void update(struct server *s, sim_ns now)
{
    const struct hashicorp_raft *h = &s->library;
    const struct raft_workspace *w = raft_work(&h->raft);
    struct autopilot *a = &s->autopilot;
    const sim_ns interval = h->config->autopilot_interval / UPDATES_PER_ROUND;
    const sim_ns tick = now - (now - a->next_update) % interval;
    const uint32_t heard = heard_since(h, now - h->config->last_contact_threshold);
    const bool is_round = ++a->updates % UPDATES_PER_ROUND == 0;
    for (node_id id = 0; id < h->raft.count; id++) {
        if (!member_is_in(heard & h->members.set.learners, id)
            || w->peers[id].match_index < w->first_own)
            a->healthy_since[id] = SIM_FOREVER;
        else if (a->healthy_since[id] == SIM_FOREVER)
            a->healthy_since[id] = tick;
        if (is_round && a->healthy_since[id] <= tick - h->config->server_stabilization_time)
            a->to_promote |= member_bit(id);
    }
    a->must_prune = a->must_prune || is_round;
    a->next_update = sim_add(tick, interval);
}

/* pruneDeadServers(), adjudicateRemoval(): first servers without a vote, then a minority. */
static uint32_t removable(const struct server *s, sim_ns now)
{
    const struct hashicorp_raft *h = &s->library;
    const struct member_set set = h->members.set;
    const sim_ns since = now - h->config->dead_server_after;
    const uint32_t silent = ~heard_since(h, since);
    uint32_t chosen = 0, servers = member_count(member_set_all(set));
    for (unsigned of_voters = 0; of_voters < 2; of_voters++) {
        uint32_t left = of_voters ? (servers - 1) / 2 : servers;
        for (node_id id = 0; id < h->raft.count && left > 0 && servers > h->config->min_quorum;
             id++)
            if (member_is_in(silent & (of_voters ? set.voters : set.learners), id)
                && s->autopilot.alive_at[id] < since) {
                chosen |= member_bit(id);
                left--;
                servers--;
            }
    }
    return chosen;
}

static node_id take_first(uint32_t *nodes)
{
    node_id id = 0;
    sim_assert(*nodes != 0);
    while (!member_is_in(*nodes, id))
        id++;
    *nodes &= ~member_bit(id);
    return id;
}

static void begin_steering(struct server *s, sim_ns now)
{
    const struct hashicorp_config *c = s->library.config;
    s->autopilot
        = (struct autopilot){.term = s->library.raft.durable.term,
                             .next_update = sim_add(now, c->autopilot_interval / UPDATES_PER_ROUND),
                             .next_probe = sim_add(now, c->dead_server_after / 2)};
    for (node_id id = 0; id < s->library.raft.count; id++) {
        s->autopilot.healthy_since[id] = SIM_FOREVER;
        s->autopilot.alive_at[id] = now;
    }
}

/* Autopilot has no timer of its own: the leader's timers fire far more often than it acts. */
static void steer(struct server *s, struct node *self)
{
    const struct hashicorp_raft *h = &s->library;
    const struct hashicorp_config *c = h->config;
    struct autopilot *a = &s->autopilot;
    const sim_ns now = node_monotonic(self);
    if (a->term != h->raft.durable.term)
        begin_steering(s, now);
    if (c->gossip && c->cleanup_dead_servers && now >= a->next_probe) {
        probe(h, self, c->dead_server_after / PROBES_UNTIL_DEAD);
        a->next_probe = sim_add(now, c->dead_server_after / PROBES_UNTIL_DEAD);
    }
    if (now >= a->next_update)
        update(s, now);
    if ((!a->must_prune && (a->to_promote | a->to_remove | a->to_add) == 0)
        || raft_members_ready(&h->raft) != MEMBER_ANSWER_ACCEPTED
        /* A leader that wakes from a pause has heard nobody. That says nothing about the others. */
        || !member_set_has_majority(h->members.set, heard_since(h, now - c->leader_lease_timeout)))
        return;
    if (a->must_prune && c->cleanup_dead_servers)
        a->to_remove = removable(s, now);
    a->must_prune = false;
    if (a->to_promote != 0)
        (void) change_members(s, self, MEMBER_PROMOTE, take_first(&a->to_promote), false);
    else if (a->to_remove != 0)
        (void) change_members(s, self, MEMBER_REMOVE, take_first(&a->to_remove), c->gossip);
    else if (a->to_add != 0)
        (void) change_members(s, self, MEMBER_ADD_LEARNER, take_first(&a->to_add), false);
}

/* ---- Callbacks ------------------------------------------------------------------------------- */

/* The library does not let a voter catch up first. Autopilot adds each server without a vote. */
static enum member_answer on_request(void *state, struct node *self, enum member_change change,
                                     node_id id)
{
    struct server *s = state;
    const enum member_answer answer = raft_members_ready(&s->library.raft);
    if (change == MEMBER_ADD_VOTER && s->library.config->autopilot)
        change = MEMBER_ADD_LEARNER;
    return answer == MEMBER_ANSWER_ACCEPTED ? change_members(s, self, change, id, false) : answer;
}

static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    raft_members_begin(state, self, durable);
    hashicorp_raft_algorithm.on_start(state, self, config, durable);
    raft_members_apply(state, self);
}

static void on_message(void *state, struct node *self, const struct message *m)
{
    if (m->kind == GOSSIP_PROBE)
        on_probe(state, self, m->from, *(const struct gossip_probe *) m->body);
    else
        raft_members_receive(state, self, m, hashicorp_raft_algorithm.on_message);
}

static void on_timer(void *state, struct node *self, unsigned timer)
{
    struct server *s = state;
    hashicorp_raft_algorithm.on_timer(state, self, timer);
    if (s->library.raft.role == ROLE_LEADER && s->library.config->autopilot)
        steer(s, self);
}

static size_t state_size(const void *, unsigned)
{
    return sizeof(struct server);
}

static void adapt(struct algorithm *a)
{
    a->message_count = RAFT_MEMBER_MESSAGE_END;
    a->durable_size += (uint32_t) sizeof(struct raft_configurations);
    a->state_size = state_size;
    a->on_start = on_start;
    a->on_message = on_message;
    a->on_timer = on_timer;
}

static bool changes_by_itself(const void *config)
{
    const struct hashicorp_config *c = config;
    return c->autopilot && c->cleanup_dead_servers;
}

const struct member_rules hashicorp_member_rules = {
    .about = "an operator adds, promotes or removes one server at a time; autopilot promotes new "
             "servers to voters, and can remove dead ones",
    .changes_by_itself = changes_by_itself,
    .adapt = adapt,
    .on_request = on_request,
    .needs_agreement = true,
};
