/* Heartbeats: who is up, who is the primary, and what happens when a member does not answer
 * (replication_coordinator_impl_heartbeat.cpp; topology_coordinator.cpp, PingStats).
 *
 * An attempt to reach a member begins with a heartbeat and ends with an answer, or after
 * `heartbeat_timeout`, or when the third connection in a row is closed or refused. A member that
 * could not be reached counts as down, and the next attempt begins one interval later. */
#include "algorithms/mongodb/mongodb.h"

#define FAILURES_MAX 3u /* kMaxHeartbeatRetries, and the first heartbeat */

/* ---- Who is the primary ---------------------------------------------------------------------- */

node_id mongodb_seen_primary(const struct mongodb *m)
{
    for (node_id id = 0; id < m->count; id++)
        if (m->members[id].up && m->members[id].is_primary && m->members[id].term == m->term)
            return id;
    return NODE_NONE;
}

static void look_for_primary(struct mongodb *m, struct node *self)
{
    node_id primary = mongodb_seen_primary(m);
    if (m->role == ROLE_LEADER || primary == m->primary)
        return;
    sim_assert(primary != m->self);
    m->primary = primary;
    if (primary != NODE_NONE && m->role == ROLE_CANDIDATE) /* the term already has a primary */
        mongodb_lose(m, self);
    else
        node_follow(self, m->term, primary);
}

/* ---- Attempts -------------------------------------------------------------------------------- */

static void send_heartbeat(struct mongodb *m, struct node *self, node_id to)
{
    sim_assert(to != m->self);
    struct mongodb_heartbeat h = {.term = m->term, .primary = m->primary};
    struct mongodb_member *member = &m->members[to];
    if (member->asked_at == MONGODB_NEVER) {
        member->asked_at = node_monotonic(self);
        member->failures = 0;
    }
    member->rests = false;
    if (m->config->keep_sync_source)
        member->pinged_at = node_monotonic(self);
    node_send(self, to, MONGODB_HEARTBEAT, &h);
}

static void give_up(struct mongodb_member *member)
{
    sim_assert(member->asked_at != MONGODB_NEVER);
    member->asked_at = MONGODB_NEVER;
    member->up = member->is_primary = false;
    member->updated = member->rests = true;
}

static void give_up_late_ones(struct mongodb *m, struct node *self)
{
    sim_ns now = node_monotonic(self);
    for (node_id id = 0; id < m->count; id++) {
        const sim_ns asked_at = m->members[id].asked_at;
        if (asked_at == MONGODB_NEVER || now - asked_at < m->config->heartbeat_timeout)
            continue;
        give_up(&m->members[id]);
        if (m->config->close_on_timeout && !node_is_connecting(self, id))
            node_disconnect(self, id);
    }
}

/* What the members' answers, or their silence, may change. */
static void reconsider(struct mongodb *m, struct node *self)
{
    look_for_primary(m, self);
    mongodb_choose_sync_source(m, self);
    mongodb_check_catchup(m, self);
}

/* A secondary without a sync source sends heartbeats more often, to find one. */
static sim_ns heartbeat_interval(const struct mongodb *m)
{
    const struct mongodb_config *c = m->config;
    if (mongodb_is_arbiter(m, m->self))
        return sim_min(c->election_timeout / 2, c->heartbeat_interval);
    if (m->sync_source == NODE_NONE && m->role != ROLE_LEADER)
        return sim_min(c->election_timeout / 2, c->heartbeat_interval / 4 + 1);
    return c->heartbeat_interval;
}

static void arm_heartbeats(struct mongodb *m, struct node *self)
{
    m->rhythm = heartbeat_interval(m);
    sim_assert(m->rhythm > 0);
    sim_ns wait = m->rhythm;
    m->was_shifted = m->is_shifted;
    if (m->sync_source != NODE_NONE || m->role == ROLE_LEADER || mongodb_is_arbiter(m, m->self)) {
        wait -= m->heartbeat_shift % wait;
        m->heartbeat_shift = 0;
    }
    m->is_shifted = wait != m->rhythm;
    node_set_timer(self, MONGODB_TIMER_HEARTBEAT, wait);
}

void mongodb_send_heartbeats(struct mongodb *m, struct node *self)
{
    give_up_late_ones(m, self);
    for (node_id id = 0; id < m->count; id++)
        if (id != m->self)
            send_heartbeat(m, self, id);
    arm_heartbeats(m, self);
}

void mongodb_on_heartbeat_timer(struct mongodb *m, struct node *self)
{
    give_up_late_ones(m, self);
    reconsider(m, self);
    for (node_id id = 0; id < m->count; id++)
        if (id != m->self && !m->members[id].rests)
            send_heartbeat(m, self, id);
        else
            m->members[id].rests = false;
    arm_heartbeats(m, self);
}

void mongodb_arm_silence(struct mongodb *m, struct node *self)
{
    sim_assert(m->mode == MONGODB_CATCHING_UP);
    sim_ns first = INT64_MAX, now = node_monotonic(self);
    for (node_id id = 0; id < m->count; id++)
        if (m->members[id].asked_at != MONGODB_NEVER && m->members[id].asked_at < first)
            first = m->members[id].asked_at;
    if (first == INT64_MAX)
        return;
    sim_ns left = sim_add(first, m->config->heartbeat_timeout) - now;
    node_set_timer(self, MONGODB_TIMER_SILENCE, left > 0 ? left : 0);
}

void mongodb_on_silence(struct mongodb *m, struct node *self)
{
    sim_assert(m->mode == MONGODB_CATCHING_UP);
    give_up_late_ones(m, self);
    mongodb_check_catchup(m, self);
}

/* The heartbeat that was under way has failed. MongoDB tries again at once, at most twice. */
void mongodb_on_disconnect(void *state, struct node *self, node_id peer)
{
    struct mongodb *m = state;
    sim_assert(peer != m->self);
    struct mongodb_member *member = &m->members[peer];
    if (member->asked_at != MONGODB_NEVER && ++member->failures < FAILURES_MAX) {
        send_heartbeat(m, self, peer);
    } else if (member->asked_at != MONGODB_NEVER) {
        give_up(member);
        mongodb_end_report(m, self, peer);
        reconsider(m, self);
    }
    if (peer == m->sync_source)
        mongodb_source_closed(m, self);
}

/* ---- Heartbeats and their answers ------------------------------------------------------------ */

void mongodb_on_heartbeat(struct mongodb *m, struct node *self, node_id from,
                          const struct mongodb_heartbeat *h)
{
    sim_assert(from != m->self);
    mongodb_update_term(m, self, h->term);
    mongodb_touch(m, self, from);
    struct mongodb_heartbeat_response answer = {
        .term = m->term,
        .applied = mongodb_last(m),
        .primary = m->primary,
        .sync_source = m->sync_source,
        .is_primary = m->role == ROLE_LEADER,
        .electable = mongodb_electable(m, self) && !load_is_high(&m->config->detector.load, self)};
    node_send(self, from, MONGODB_HEARTBEAT_RESPONSE, &answer);
    if (m->reported_to != NODE_NONE && from == m->primary)
        mongodb_answer_with_position(m, self, from);
    /* The sender is the new primary. Its answer to this heartbeat confirms that. */
    if (h->primary == from && m->primary != from && h->term == m->term)
        send_heartbeat(m, self, from);
}

void mongodb_on_heartbeat_response(struct mongodb *m, struct node *self, node_id from,
                                   const struct mongodb_heartbeat_response *h)
{
    sim_assert(from != m->self);
    mongodb_update_term(m, self, h->term);
    mongodb_touch(m, self, from);
    struct mongodb_member *member = &m->members[from];
    bool copy = member->asked_at == MONGODB_NEVER;
    if (m->config->keep_sync_source && !copy) { /* PingStats::hit() */
        const sim_ns took = node_monotonic(self) - member->pinged_at;
        member->ping = member->ping == 0 ? took : member->ping + (took - member->ping) / 5;
    }
    if (from == m->reported_to)
        mongodb_end_report(m, self, from);
    member->asked_at = MONGODB_NEVER;
    member->up = member->updated = true;
    member->rests = false;
    member->term = h->term;
    member->applied = h->applied;
    member->sync_source = h->sync_source;
    member->is_primary = h->is_primary;
    member->electable = h->electable;
    look_for_primary(m, self);
    if (from == m->primary) {
        mongodb_hear_primary(m, self, from, !copy);
        mongodb_consider_takeover(m, self);
    }
    if (m->takeover == MONGODB_CATCHUP_TAKEOVER && h->applied.term == m->term)
        mongodb_cancel_takeover(m, self);
    mongodb_choose_sync_source(m, self);
    if (from == m->sync_source && mongodb_before(mongodb_last(m), h->applied))
        mongodb_fetch_again(m, self);
    mongodb_check_catchup(m, self);
    mongodb_yield_if_loaded(m, self);
    mongodb_try_step_down(m, self);
}
