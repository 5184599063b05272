/* What a leader answers to an operator who changes the members: AddServer and RemoveServer of the
 * thesis (figure 4.1), and the checks in etcd's server.go. Differs from them:
 * - A newcomer may need any number of rounds, as long as it answers.
 * - In etcd, the server that the operator calls makes the checks. Here the leader does.
 * - A removed etcd server ends its process. Here it runs on, and nobody listens to it. */
#include "algorithms/raft/members.h"

#define HEALTH_INTERVAL (5 * SECOND) /* HealthInterval; also rafthttp's ConnReadTimeout */
#define READY_PERCENT 90u            /* readyPercent */

/* ---- The thesis ------------------------------------------------------------------------------ */

/* A server gets its vote after a round of replication that is shorter than an election timeout. A
 * server that is silent for this time is refused (4.2.1). */
static enum member_answer let_catch_up(struct raft *r, struct node *self, node_id id)
{
    struct raft_members *m = raft_members_of(r);
    const sim_ns now = node_monotonic(self), timeout = r->config->election_timeout.max;
    if (m->newcomer == id && now - m->round_began > timeout
        && m->contacts[id].last < now - timeout) {
        m->newcomer = NODE_NONE;
        return MEMBER_ANSWER_SILENT;
    }
    if (m->newcomer == id && raft_work(r)->peers[id].match_index < m->round_end)
        return MEMBER_ANSWER_CATCHES_UP;
    if (m->newcomer == id && m->round_took <= timeout && m->contacts[id].last >= m->round_began)
        return MEMBER_ANSWER_ACCEPTED;
    if (m->newcomer != id || m->round_took > timeout) {
        m->newcomer = id;
        m->round_end = raft_log_last(&r->durable.log);
        m->round_began = now;
        m->round_took = 0;
    }
    return MEMBER_ANSWER_CATCHES_UP;
}

/* ---- etcd ------------------------------------------------------------------------------------ */

static bool is_connected(const struct raft_contact *c, sim_ns now)
{
    return c->since != SIM_FOREVER && c->last >= now - HEALTH_INTERVAL;
}

/* numConnectedSince(). */
static uint32_t healthy_voters(const struct raft *r, sim_ns now)
{
    const struct raft_contact *contacts = raft_members_seen(r)->contacts;
    uint32_t count = 0;
    for (node_id id = 0; id < r->count; id++)
        count += raft_is_voter(r, id)
                 && (id == r->self
                     || (is_connected(&contacts[id], now)
                         && contacts[id].since <= now - HEALTH_INTERVAL));
    return count;
}

/* mayAddMember(), mayRemoveMember(). */
static bool passes_strict_check(const struct raft *r, sim_ns now, enum member_change change,
                                node_id id)
{
    const struct raft_members *m = raft_members_seen(r);
    const uint32_t voters = member_count(m->set.voters), healthy = healthy_voters(r, now);
    if (change == MEMBER_PROMOTE)
        return true;
    if (change != MEMBER_REMOVE)
        return healthy == voters || (!r->config->add_needs_all && healthy > (voters + 1) / 2);
    if (!raft_is_voter(r, id) || (id != r->self && !is_connected(&m->contacts[id], now)))
        return true;
    return healthy > (voters - 1) / 2 + 1;
}

static enum member_answer answer_after_checks(const struct raft *r, sim_ns now,
                                              enum member_change change, node_id id)
{
    const struct raft_members *m = raft_members_seen(r);
    const struct raft_peer *peers = raft_work(r)->peers;
    const enum member_answer sense = member_set_allows(m->set, change, id);
    if (sense != MEMBER_ANSWER_ACCEPTED)
        return sense;
    if (r->config->strict_reconfig_check && !passes_strict_check(r, now, change, id))
        return MEMBER_ANSWER_UNHEALTHY;
    if (member_is_in(m->log.list[0].former, id))
        return MEMBER_ANSWER_WAS_REMOVED;
    if (change == MEMBER_ADD_LEARNER && member_count(m->set.learners) >= r->config->max_learners)
        return MEMBER_ANSWER_LEARNERS;
    if (change == MEMBER_PROMOTE /* isLearnerReady() */
        && (uint64_t) peers[id].match_index * 100
               < (uint64_t) peers[r->self].match_index * READY_PERCENT)
        return MEMBER_ANSWER_BEHIND;
    /* stepLeader() lets no change wait. The operator gets a timeout. */
    return raft_members_ready(r) == MEMBER_ANSWER_ACCEPTED ? MEMBER_ANSWER_ACCEPTED
                                                           : MEMBER_ANSWER_DROPPED;
}

/* ---- Callbacks ------------------------------------------------------------------------------- */

static enum member_answer on_request(void *state, struct node *self, enum member_change change,
                                     node_id id)
{
    struct raft *r = state;
    const struct raft_configuration newest = *raft_newest_members(r);
    const bool checks_health = r->rules.checks_health_before_change;
    enum member_answer answer = checks_health
                                    ? answer_after_checks(r, node_monotonic(self), change, id)
                                    : raft_members_ready(r);
    if (answer == MEMBER_ANSWER_ACCEPTED)
        answer = member_set_allows(newest.set, change, id);
    if (answer == MEMBER_ANSWER_ACCEPTED && !checks_health
        && (change == MEMBER_ADD_VOTER || change == MEMBER_PROMOTE))
        answer = let_catch_up(r, self, id);
    const uint32_t banned
        = r->rules.bans_removed_members && change == MEMBER_REMOVE ? member_bit(id) : 0;
    if (answer == MEMBER_ANSWER_ACCEPTED)
        answer = raft_members_append(r, self, member_set_after(newest.set, change, id),
                                     newest.former | banned);
    raft_members_apply(r, self);
    return answer;
}

static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    raft_members_begin(state, self, durable);
    raft_on_start(state, self, config, durable);
    raft_members_apply(state, self);
}

static void on_message(void *state, struct node *self, const struct message *message)
{
    struct raft *r = state;
    struct raft_members *m = raft_members_of(r);
    struct raft_contact *c = &m->contacts[message->from];
    const sim_ns now = node_monotonic(self);
    if ((m->log.list[0].former & (member_bit(message->from) | member_bit(r->self))) != 0)
        return; /* Process() rejects the messages of removed members */
    /* Followers send each other nothing here, so only a leader takes silence for a break. */
    if (c->since == SIM_FOREVER
        || (r->role == ROLE_LEADER && !is_connected(c, now)
            && m->leads_since < now - HEALTH_INTERVAL))
        c->since = now;
    if (r->role == ROLE_LEADER && message->from == m->newcomer
        && raft_work(r)->peers[m->newcomer].match_index < m->round_end)
        m->round_took = now - m->round_began;
    raft_members_receive(r, self, message, raft_on_message);
}

static void on_timer(void *state, struct node *self, unsigned timer)
{
    raft_on_timer(state, self, timer);
    raft_members_apply(state, self);
}

/* The connections of etcd's followers open again by themselves, but carry no message of this model.
 * So only a leader remembers that one has closed. */
static void on_disconnect(void *state, struct node *self, node_id peer)
{
    struct raft *r = state;
    struct raft_contact *c = &raft_members_of(r)->contacts[peer];
    raft_on_disconnect(state, self, peer);
    c->last = NEVER_HEARD;
    c->since = r->role == ROLE_LEADER ? SIM_FOREVER : node_monotonic(self);
}

static size_t state_size(const void *config, unsigned nodes)
{
    return raft_algorithm.state_size(config, nodes) + sizeof(struct raft_members);
}

static void adapt(struct algorithm *a)
{
    a->message_count = SNAPSHOT_MEMBERS + 1;
    a->durable_size += (uint32_t) sizeof(struct raft_configurations);
    a->state_size = state_size;
    a->on_start = on_start;
    a->on_message = on_message;
    a->on_timer = on_timer;
    a->on_disconnect = on_disconnect;
}

static const char *check(const void *config)
{
    const struct raft_config *c = config;
    if (!c->replication)
        return "a change of the members is an entry of the log, and needs `replication: true`";
    if (c->quorum.rule != QUORUM_MAJORITY)
        return "a change of one server at a time is only safe with `quorum: majority`";
    return c->leader_lease
               ? "a lease across a change of the members is not modelled; set `leader_lease: false`"
               : NULL;
}

const struct member_rules raft_member_rules = {
    .about = "an operator adds, promotes or removes one server at a time",
    .check = check,
    .adapt = adapt,
    .on_request = on_request,
};
