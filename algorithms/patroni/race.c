/* The race for the leader key. Before it, a member asks all others what they have (ha.py,
 * _is_healthiest_node()). */
#include "algorithms/patroni/patroni.h"

/* A negative priority also means the tag `nofailover`. */
bool patroni_has_nofailover(const struct patroni_member *m, const struct node *self, node_id id)
{
    return m->tagged[id] || node_priority(self, id) < 0;
}

/* is_healthiest_node(): if the key /sync exists, it must name the member. */
bool patroni_may_lead(const struct patroni_member *m, const struct node *self, node_id id)
{
    const struct patroni_cluster *c = &m->cluster;
    return !patroni_has_nofailover(m, self, id)
           && (c->sync_leader == NODE_NONE || id == c->sync_leader || id == c->sync_standby);
}

/* A member that may not lead stops nobody, so nobody asks it before a race. */
static void ask_members(struct patroni_member *m, struct node *self, enum patroni_step step)
{
    struct patroni_status question
        = {.request = ++m->request, .failsafe = step == PATRONI_FAILSAFE};
    sim_assert(step == PATRONI_ASKING || step == PATRONI_FAILSAFE);
    m->step = step;
    m->missing = 0;
    m->refused = false;
    m->rival = NULL;
    for (node_id id = 0; id < m->count; id++) {
        const bool asks
            = id != m->self && (step == PATRONI_FAILSAFE || patroni_may_lead(m, self, id));
        patroni_answered(m, self)[id] = !asks;
        m->missing += asks;
        if (asks)
            node_send(self, id, PATRONI_STATUS, &question);
    }
    node_set_timer(self, PATRONI_TIMER_ASK, PATRONI_ANSWER_MAX);
    if (m->missing == 0)
        patroni_end_questions(m, self);
}

/* is_lagging(): compared with what the last leader wrote into the store, once a loop. */
bool patroni_is_lagging(const struct patroni_member *m, uint64_t index)
{
    const uint64_t last = m->cluster.last_index;
    return last > index && last - index > m->config->maximum_lag_on_failover;
}

/* After a switchover, its lag keeps no member out of the race
 * (manual_failover_process_no_leader()). */
static bool lags(const struct patroni_member *m)
{
    sim_assert(!m->leads);
    return m->cluster.released_by == NODE_NONE && patroni_is_lagging(m, m->durable.position.index);
}

const char *patroni_obstacle(const struct patroni_member *m, const struct node *self)
{
    if (m->leads)
        return m->config->synchronous_mode_strict && m->standby == NODE_NONE
                   ? "synchronous_mode_strict needs a replica, and there is none"
                   : NULL;
    if (m->is_empty)
        return "the data directory is empty";
    if (patroni_has_nofailover(m, self, m->self))
        return "the tag nofailover is set";
    if (!patroni_may_lead(m, self, m->self))
        return "only the synchronous standby may take over";
    if (lags(m))
        return "the lag exceeds {maximum_lag_on_failover}";
    return m->cluster.leader == NODE_NONE ? m->last_rival : NULL;
}

/* process_unhealthy_cluster(): there is no leader key. */
void patroni_race(struct patroni_member *m, struct node *self)
{
    sim_assert(m->cluster.leader == NODE_NONE);
    const bool may_lead = patroni_may_lead(m, self, m->self);
    if (m->leads || (may_lead && m->cluster.candidate == m->self)) {
        patroni_ask_store(m, self, PATRONI_ACQUIRE, NODE_NONE);
        return;
    }
    patroni_follow(m, self);
    if (!may_lead || lags(m))
        patroni_end_loop(m, self);
    else
        ask_members(m, self, PATRONI_ASKING);
}

/* check_failsafe_topology() */
void patroni_ask_failsafe(struct patroni_member *m, struct node *self)
{
    sim_assert(m->leads);
    sim_assert(m->config->failsafe_mode);
    ask_members(m, self, PATRONI_FAILSAFE);
}

void patroni_end_questions(struct patroni_member *m, struct node *self)
{
    enum patroni_step step = m->step;
    node_clear_timer(self, PATRONI_TIMER_ASK);
    m->request++; /* later answers do not count */
    if (step == PATRONI_FAILSAFE) {
        if (m->refused || m->missing > 0)
            patroni_demote(m, self, STEP_DOWN_LEASE_EXPIRED);
        patroni_end_loop(m, self);
        return;
    }
    sim_assert(step == PATRONI_ASKING);
    m->last_rival = m->rival;
    if (m->refused || m->cluster.leader != NODE_NONE)
        patroni_end_loop(m, self);
    else
        patroni_ask_store(m, self, PATRONI_ACQUIRE, NODE_NONE);
}

void patroni_count_answer(struct patroni_member *m, struct node *self, node_id from)
{
    bool asks = m->step == PATRONI_ASKING || m->step == PATRONI_FAILSAFE;
    if (!asks || patroni_answered(m, self)[from])
        return;
    sim_assert(m->missing > 0);
    patroni_answered(m, self)[from] = true;
    m->missing--;
    if (m->missing == 0)
        patroni_end_questions(m, self);
}

/* The priority decides only between equal positions (_is_healthiest_node()). */
static bool is_preferred(const struct patroni_member *m, const struct node *self, node_id from,
                         uint64_t index)
{
    const bool is_ignored = m->config->ignore_former_leader && from == m->primary;
    return m->config->failover_priority && index == m->durable.position.index && !is_ignored
           && node_priority(self, from) > node_priority(self, m->self);
}

/* A member that may not lead (`nofailover`) stops nobody. After a switchover, the former leader
 * leaves the key to others within the maximum lag, and they leave it to the candidate
 * (manual_failover_process_no_leader()). A synchronous standby has all acknowledged writes, so
 * it does not wait for its former primary either. */
static bool goes_first(const struct patroni_member *m, const struct node *self, node_id from,
                       uint64_t index)
{
    const struct patroni_cluster *c = &m->cluster;
    sim_assert(m->step == PATRONI_ASKING);
    const bool can_lead = index != PATRONI_NO_POSITION && patroni_may_lead(m, self, from);
    if (!can_lead || from == c->released_by || from == c->sync_leader)
        return false;
    const bool is_successor = m->self == c->released_by && !patroni_is_lagging(m, index);
    return index > m->durable.position.index || from == c->candidate || is_successor
           || is_preferred(m, self, from, index);
}

void patroni_on_status_reply(struct patroni_member *m, struct node *self, node_id from,
                             const struct patroni_status_reply *reply)
{
    sim_assert(from != m->self);
    if (reply->request != m->request)
        return;
    if (reply->is_primary
        || (m->step == PATRONI_ASKING && goes_first(m, self, from, reply->index))) {
        m->refused = true;
        if (reply->index > m->durable.position.index)
            m->rival = "another member still answers, and its WAL position is ahead";
        else if (m->rival == NULL && is_preferred(m, self, from, reply->index))
            m->rival = "another member still answers, and its priority is higher";
    }
    patroni_count_answer(m, self, from);
}
