/* A Raft server: its changes of role, its start, and the dispatch of its messages and timers.
 * election.c elects a leader, leadership.c says what it does, and replication.c copies its log. */
#include "algorithms/raft/raft.h"
#include "algorithms/raft/members.h"
#include "algorithms/raft/server_loop.h"
#include "algorithms/raft/timing.h"
#include "sim/base/apart.h"

/* ---- Roles (figure 4) ------------------------------------------------------------------------ */

#define TO(role) (1u << (role))

void raft_set_role(struct raft *r, enum role role)
{
    /* Pre-candidates are not in the paper: they come from the thesis (9.6). */
    static const uint8_t next_roles[] = {
        [ROLE_FOLLOWER] = TO(ROLE_FOLLOWER) | TO(ROLE_PRE_CANDIDATE) | TO(ROLE_CANDIDATE),
        [ROLE_PRE_CANDIDATE] = TO(ROLE_FOLLOWER) | TO(ROLE_PRE_CANDIDATE) | TO(ROLE_CANDIDATE),
        [ROLE_CANDIDATE]
        = TO(ROLE_FOLLOWER) | TO(ROLE_PRE_CANDIDATE) | TO(ROLE_CANDIDATE) | TO(ROLE_LEADER),
        [ROLE_LEADER] = TO(ROLE_FOLLOWER),
    };
    sim_assert((next_roles[r->role] & TO(role)) != 0);
    r->role = (uint8_t) role;
}

void raft_become_follower(struct raft *r, struct node *self, node_id leader)
{
    sim_assert(leader != r->self);
    sim_assert(r->lease_until == 0);
    sim_assert(r->transfer_target == NODE_NONE);
    raft_set_role(r, ROLE_FOLLOWER);
    r->leader = leader;
    r->work = NULL;
    node_return_workspace(self);
    node_follow(self, r->durable.term, leader);
    if (r->stopping) /* only a leader stays after it was asked to stop, until it stops leading */
        node_exit(self);
}

void raft_stop_leading(struct raft *r, struct node *self, enum step_down_reason why)
{
    sim_assert(r->role == ROLE_LEADER);
    sim_assert(r->leader == r->self);
    sim_assert(r->durable.voted_for == r->self);
    const bool is_handing_over = r->handed_over && r->transfer_target != NODE_NONE;
    node_step_down(self, r->durable.term,
                   is_handing_over && !r->stopping ? STEP_DOWN_TRANSFER : why);
    raft_set_role(r, ROLE_FOLLOWER);
    r->leader = r->transfer_target = NODE_NONE;
    r->lease_until = 0;
    raft_clear_heartbeat(r, self);
    raft_reset_election_timer(r, self);
}

void raft_begin_term(struct raft *r, struct node *self, uint64_t term, node_id voted_for)
{
    sim_assert(term > r->durable.term);
    sim_assert(r->role != ROLE_LEADER); /* each leadership lasts one term */
    sim_assert(voted_for == NODE_NONE || voted_for == r->self);
    if (r->rules.uses_detector) {
        detector_election(&r->extras->detector, self);
        r->extras->heard_round = 0;
    }
    r->durable.term = term;
    r->durable.voted_for = voted_for;
    r->handed_over = false;
    node_persist(self, &r->durable);
}

void raft_follow(struct raft *r, struct node *self, node_id leader)
{
    if (r->role == ROLE_FOLLOWER && r->leader == leader)
        return;
    sim_assert(leader == NODE_NONE || leader < r->count);
    /* A leader meets another leader of its term only if quorums need not overlap, or if a disk lost
     * a vote. */
    if (r->role == ROLE_LEADER)
        raft_stop_leading(r, self, STEP_DOWN_HIGHER_TERM);
    bool role_changes = r->role != ROLE_FOLLOWER;
    raft_become_follower(r, self, leader);
    if (r->rules.resets_timer_on_new_term_or_role && role_changes)
        raft_reset_election_timer(r, self);
}

void raft_step_down(struct raft *r, struct node *self, enum step_down_reason why)
{
    sim_assert(why != STEP_DOWN_HIGHER_TERM);
    raft_stop_leading(r, self, why);
    raft_become_follower(r, self, NODE_NONE);
}

/* ---- Exceptions to the rule about higher terms ----------------------------------------------- */

static bool has_follower_lease(const struct raft_config *c)
{
    if (c->follower_lease == CHOICE_AUTO)
        return c->check_quorum || c->leader_lease;
    return c->follower_lease == CHOICE_TRUE;
}

/* A server that hears from a leader ignores requests for votes, and also their terms. Otherwise a
 * server that was cut off or removed would depose a healthy leader (thesis 4.2.3; etcd). Elections
 * that the leader itself asked for are allowed (thesis 3.10). */
static bool protects_leader(const struct raft *r, const struct node *self, const struct message *m)
{
    if (m->kind != REQUEST_VOTE && m->kind != PRE_VOTE)
        return false;
    const struct request_vote *request = m->body;
    return has_follower_lease(r->config) && !request->transfer && raft_hears_leader(r, self);
}

/* A late response can raise the term of a follower while its last leader still has the lease.
 * A vote in that term must wait, too. */
static bool protects_lease(const struct raft *r, const struct node *self, const struct message *m)
{
    const bool is_own_term = ((const struct request_vote *) m->body)->term == r->durable.term;
    const bool is_undecided = r->leader == NODE_NONE && r->durable.voted_for == NODE_NONE;
    const bool could_vote = m->kind == REQUEST_VOTE && is_own_term && is_undecided;
    return r->config->leader_lease && could_vote && protects_leader(r, self, m);
}

/* In etcd, a candidate of an older term gets no answer. An old leader gets one only if the servers
 * use check-quorum or pre-vote: otherwise the next request for votes tells it the new term. A
 * follower lease blocks that request, too; in etcd, it is a part of check-quorum. */
static bool ignores_older_term(const struct raft *r, const struct message *m)
{
    const struct raft_config *c = r->config;
    if (!r->rules.ignores_older_terms || m->kind == PRE_VOTE || m->kind == STREAM)
        return false;
    bool from_leader = m->kind == APPEND_ENTRIES || m->kind == TUNED_HEARTBEAT;
    bool needs_answer = c->check_quorum || c->pre_vote != PRE_VOTE_FALSE || has_follower_lease(c);
    return !from_leader || !needs_answer;
}

enum vote_mark raft_ignores_request(const void *state, const struct node *self,
                                    const struct message *request)
{
    const struct raft *r = state;
    const uint64_t term = ((const struct request_vote *) request->body)->term;
    if (term > r->durable.term ? protects_leader(r, self, request)
                               : protects_lease(r, self, request))
        return VOTE_HAS_LEADER;
    return term < r->durable.term && ignores_older_term(r, request) ? VOTE_OLDER_TERM
                                                                    : VOTE_UNRELATED;
}

/* A pre-vote is about a term that nobody has begun yet. So neither the request nor a granting
 * response contains its sender's term (thesis 9.6). */
static bool is_about_a_future_term(const struct message *m)
{
    if (m->kind == PRE_VOTE_RESPONSE)
        return ((const struct vote_response *) m->body)->granted;
    return m->kind == PRE_VOTE;
}

/* ---- Messages -------------------------------------------------------------------------------- */

/* The leader of the message's term, if only that leader sends messages of this kind. */
static node_id leader_named_by(const struct message *m)
{
    bool from_leader
        = m->kind == APPEND_ENTRIES || m->kind == INSTALL_SNAPSHOT || m->kind == TUNED_HEARTBEAT;
    return from_leader ? m->from : NODE_NONE;
}

/* Thesis 3.10: the target of a transfer acts as if its election timeout had passed. */
static void on_timeout_now(struct raft *r, struct node *self, const struct timeout_now *m)
{
    sim_assert(m->term <= r->durable.term);
    if (m->term == r->durable.term && r->role == ROLE_FOLLOWER && raft_is_voter(r, r->self))
        raft_start_election(r, self, CAMPAIGN_TRANSFER);
}

static APART void on_message(struct raft *r, struct node *self, const struct message *m)
{
    switch ((enum raft_message) m->kind) {
    case REQUEST_VOTE:
        if (!protects_lease(r, self, m))
            raft_on_request_vote(r, self, m->from, m->body);
        return;
    case REQUEST_VOTE_RESPONSE:
        raft_on_request_vote_response(r, self, m->from, m->body);
        return;
    case PRE_VOTE:
        raft_on_pre_vote(r, self, m->from, m->body);
        return;
    case PRE_VOTE_RESPONSE:
        raft_on_pre_vote_response(r, self, m->from, m->body);
        return;
    case APPEND_ENTRIES:
        raft_on_append_entries(r, self, m->from, m->body);
        return;
    case APPEND_ENTRIES_RESPONSE:
        raft_on_append_response(r, self, m->from, m->body);
        return;
    case INSTALL_SNAPSHOT:
        raft_on_install_snapshot(r, self, m->from, m->body);
        return;
    case TIMEOUT_NOW:
        on_timeout_now(r, self, m->body);
        return;
    case TUNED_HEARTBEAT:
    case TUNED_HEARTBEAT_RESPONSE:
    case LOAD_REPORT:
        raft_on_timing_message(r, self, m);
        return;
    case STREAM:
        raft_on_stream(r, self, m->from, m->body);
        return;
    case RAFT_MESSAGE_COUNT:
        break;
    }
    sim_unreachable();
}

/* After a request or response with a higher term, every server is a follower in that term (section
 * 5.1; figure 2, "All Servers"). */
static APART void on_message_of_another_term(struct raft *r, struct node *self,
                                             const struct message *m, uint64_t term)
{
    bool newer = term > r->durable.term;
    if (newer ? protects_leader(r, self, m) : ignores_older_term(r, m))
        return;
    if (m->kind == REQUEST_VOTE)
        raft_resume_transfer(r, m->from, m->body);
    if (newer && !is_about_a_future_term(m))
        raft_adopt_term(r, self, term, leader_named_by(m));
    on_message(r, self, m);
}

void raft_on_message(void *state, struct node *self, const struct message *m)
{
    struct raft *r = state;
    uint64_t term = *(const uint64_t *) m->body; /* see TERM_COMES_FIRST in messages.c */
    if (r->rules.prefers_longest_connected)
        raft_hear_stream(r, self, m->from);
    if (term != r->durable.term)
        on_message_of_another_term(r, self, m, term);
    else if (m->kind == APPEND_ENTRIES) /* most messages are heartbeats, or answers to them */
        raft_on_append_entries(r, self, m->from, m->body);
    else if (m->kind == APPEND_ENTRIES_RESPONSE)
        raft_on_append_response(r, self, m->from, m->body);
    else
        on_message(r, self, m);
}

void raft_on_disconnect(void *state, struct node *, node_id peer)
{
    struct raft *r = state;
    if (r->rules.prefers_longest_connected)
        r->extras->streams->to[peer].since = 0;
}

/* ---- Start, timers, operators ---------------------------------------------------------------- */

static void take_initial_state(struct raft *r, struct node *self)
{
    const struct initial_state initial = node_initial_state(self);
    r->durable.term = initial.term;
    r->durable.voted_for = initial.vote == 0 ? NODE_NONE : initial.vote - 1;
    for (uint32_t i = 0; i < initial.log_length; i++) {
        const bool has_room = raft_log_append(&r->durable.log, self, initial.log[i], 1);
        sim_assert(has_room);
    }
}

/* A crash before the first sync leaves `initial_log` on the disk. A wipe erases it. */
static bool has_first_disk(const struct raft *r, const struct node *self)
{
    const bool is_spare
        = r->members_change && !member_is_in(member_set_all(node_first_members(self)), r->self);
    return !is_spare && !node_was_wiped(self);
}

void raft_on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct raft *r = state;
    r->config = config;
    r->self = node_self(self);
    r->count = node_count(self);
    r->role = ROLE_FOLLOWER; /* section 5.2 */
    r->leader = r->transfer_target = NODE_NONE;
    r->heard_at = NEVER_HEARD;
    r->durable.voted_for = NODE_NONE;
    r->rules = raft_rules_of(r->config);
    if (r->rules.uses_detector)
        raft_timing_begin(r, self);
    if (r->rules.counts_ticks)
        raft_begin_ticks(r, self);
    if (durable != NULL) {
        r->durable = *(const struct raft_durable *) durable;
        /* Before the crash, this server may have promised a lease to a leader. It has forgotten the
         * promise, so it behaves as if it had promised right now (thesis 6.4.1). */
        if (r->config->leader_lease)
            r->heard_at = node_monotonic(self);
    } else if (node_initial_state(self).term > 0) {
        take_initial_state(r, self);
    } else if (has_first_disk(r, self)
               && raft_log_begin(&r->durable.log, &r->config->initial_log, r->self)) {
        r->durable.term = 1;
        node_persist(self, &r->durable);
    }
    sim_assert(r->durable.term > 0 || r->durable.voted_for == NODE_NONE);
    sim_assert(r->durable.voted_for == NODE_NONE || r->durable.voted_for < r->count);
    sim_assert(raft_log_last_term(&r->durable.log) <= r->durable.term);
    raft_reset_election_timer(r, self);
    node_follow(self, r->durable.term, NODE_NONE);
    raft_begin_advance(r, self);
}

void raft_on_timer(void *state, struct node *self, unsigned timer)
{
    struct raft *r = state;
    if (timer != TIMER_STREAMS && raft_waits_for_disk(r, self, (enum raft_timer) timer))
        return;
    if (timer == TIMER_HEARTBEAT)
        raft_send_heartbeats(r, self);
    else if (timer == TIMER_TICK)
        raft_on_tick(r, self);
    else if (timer == TIMER_DISK)
        raft_on_disk_done(r, self);
    else if (timer == TIMER_STREAMS)
        raft_on_streams_timer(r, self);
    else if (r->role == ROLE_LEADER)
        raft_check_leadership(r, self);
    else
        raft_on_election_timeout(r, self);
}

static void stop(struct raft *r, struct node *self)
{
    if (r->role == ROLE_LEADER) {
        raft_begin_stop(r, self);
        return;
    }
    sim_assert(!r->stopping); /* a stopping leader exits as soon as it is a follower */
    node_exit(self);
}

void raft_on_admin(void *state, struct node *self, enum admin_command command, node_id target)
{
    struct raft *r = state;
    switch (command) {
    case ADMIN_TRANSFER:
        if (r->role == ROLE_LEADER)
            raft_begin_transfer(r, self, target);
        return;
    case ADMIN_STOP:
        stop(r, self);
        return;
    case ADMIN_FORGET_LEADER:
        if (r->role == ROLE_FOLLOWER && !r->config->leader_lease)
            raft_follow(r, self, NODE_NONE);
        return;
    }
    sim_unreachable();
}
