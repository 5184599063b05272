/* Leader election: the election timeout, RequestVote, and PreVote (paper 5.2 and 5.4.1; figure 2,
 * "Candidates"; thesis 9.6). */
#include "algorithms/raft/members.h"
#include "algorithms/raft/raft.h"
#include "algorithms/raft/server_loop.h"
#include "algorithms/raft/timing.h"

#define BACKOFF_MAX 10u /* a candidate's timeout doubles at most that often */

/* ---- Election timeout ------------------------------------------------------------------------ */

/* The load by which load_aware lengthens a follower's timeout now, or 0. */
static uint32_t delaying_load(const struct raft *r, const struct node *self)
{
    return load_is_high(&r->config->detector.load, self) ? node_load(self) : 0;
}

/* The timeout is random, by default from 150 to 300 ms. So one server usually becomes a candidate
 * before the others do (5.2). */
void raft_reset_election_timer(struct raft *r, struct node *self)
{
    if (!r->rules.uses_detector) {
        node_set_timer(self, TIMER_ELECTION, node_random_range(self, r->config->election_timeout));
        return;
    }
    r->extras->loop.timeout = raft_detector_timeout(r, self);
    r->extras->loop.load = delaying_load(r, self);
    /* An estimate may be little longer than a tick. Counted in ticks, it must not become shorter.
     */
    if (detector_adapts(&r->config->detector))
        r->extras->loop.timeout
            = sim_add(r->extras->loop.timeout, sim_times(r->extras->loop.tick, 2));
    sim_assert(r->extras->loop.timeout > 0);
    raft_set_timer(r, self, TIMER_ELECTION, r->extras->loop.timeout);
}

/* The paper does not say when a follower draws its timeout. etcd draws it only when the term or the
 * role changes. So a follower with a short timeout keeps it, and the same follower notices each
 * short silence of the leader. load_aware needs a new timeout when the load changes. */
static bool keeps_timeout(const struct raft *r, const struct node *self)
{
    if (!r->rules.keeps_drawn_timeout)
        return false;
    return r->role != ROLE_FOLLOWER || r->extras->loop.load == delaying_load(r, self);
}

void raft_restart_election_timer(struct raft *r, struct node *self)
{
    if (r->rules.timer_runs_on && r->role == ROLE_FOLLOWER) {
        r->heard_at = node_monotonic(self);
        return;
    }
    if (!keeps_timeout(r, self)) {
        raft_reset_election_timer(r, self);
        return;
    }
    sim_assert(r->extras->loop.timeout > 0);
    raft_set_timer(r, self, TIMER_ELECTION, r->extras->loop.timeout);
}

bool raft_hears_leader(const struct raft *r, const struct node *self)
{
    if (r->role == ROLE_LEADER)
        return true;
    /* With leases, a server that has just started counts as one that hears its leader, because it
     * may have forgotten the leader: see raft_on_start(). */
    if (r->heard_at == NEVER_HEARD || (r->leader == NODE_NONE && !r->config->leader_lease))
        return false;
    if (r->rules.counts_ticks && r->leader != NODE_NONE)
        return raft_counted_silence(r) < raft_base_timeout(r);
    sim_ns silence = node_monotonic(self) - r->heard_at;
    sim_assert(silence >= 0);
    return silence < raft_base_timeout(r);
}

/* ---- Candidates ------------------------------------------------------------------------------ */

static void begin_tally(struct raft *r, struct node *self)
{
    struct raft_workspace *w = r->work = node_workspace(self);
    const struct quorum_option *quorum = &r->config->quorum;
    w->granted_weight = w->denied_weight = w->total_weight = 0;
    for (node_id id = 0; id < r->count; id++) {
        w->peers[id].answered = false;
        w->total_weight += raft_weight(r, self, id);
    }
    w->threshold = quorum_threshold(quorum, w->total_weight);
    sim_assert(w->threshold > 0);
    sim_assert(w->threshold <= w->total_weight);
}

/* The requests leave only when the candidate's own vote is durable. So the own vote can be counted
 * at once. But if the own vote alone is a quorum, the candidate must wait for the disk: then it
 * sends itself the answer. */
static void ask_for_votes(struct raft *r, struct node *self, enum raft_message request,
                          enum raft_message response, uint64_t term)
{
    struct request_vote m = {.term = term,
                             .last_log_index = raft_log_last(&r->durable.log),
                             .last_log_term = raft_log_last_term(&r->durable.log),
                             .transfer = r->transfer_campaign};
    struct raft_workspace *w = raft_work(r);
    uint64_t own = raft_weight(r, self, r->self);
    sim_assert(term == r->durable.term + (request == PRE_VOTE ? 1 : 0));
    if (own >= w->threshold) {
        struct vote_response yes = {.term = term, .granted = true};
        node_send_after_sync(self, r->self, response, &yes);
    } else {
        w->peers[r->self].answered = true;
        w->granted_weight = own;
    }
    const uint64_t unsent = raft_drain_pool(r);
    for (node_id id = 0; id < r->count; id++)
        if (id != r->self && raft_is_voter(r, id) && (unsent & raft_bit_of(id)) == 0)
            node_send_after_sync(self, id, request, &m);
}

/* Figure 2, "Candidates": begin a new term, vote for itself, reset the timeout, and ask all others
 * for their votes (5.2). */
void raft_start_election(struct raft *r, struct node *self, enum campaign_reason why)
{
    sim_assert(why != CAMPAIGN_TAKEOVER); /* no server has a better claim than a healthy leader */
    sim_assert(r->transfer_target == NODE_NONE);
    sim_assert(!r->stopping);
    raft_set_role(r, ROLE_CANDIDATE);
    r->leader = NODE_NONE;
    r->transfer_campaign = why == CAMPAIGN_TRANSFER;
    raft_begin_term(r, self, r->durable.term + 1, r->self);
    begin_tally(r, self);
    raft_reset_election_timer(r, self);
    node_campaign(self, r->durable.term, why);
    node_vote(self, r->durable.term, r->self);
    ask_for_votes(r, self, REQUEST_VOTE, REQUEST_VOTE_RESPONSE, r->durable.term);
}

/* Asks the others whether they would vote for this server. This must not change the term.
 * Otherwise a server that was cut off would depose a healthy leader when it returns (thesis 9.6).
 */
static void start_pre_vote(struct raft *r, struct node *self)
{
    sim_assert(r->config->pre_vote != PRE_VOTE_FALSE);
    raft_set_role(r, ROLE_PRE_CANDIDATE);
    r->leader = NODE_NONE;
    r->transfer_campaign = false;
    begin_tally(r, self);
    raft_restart_election_timer(r, self); /* etcd's becomePreCandidate() draws no new timeout */
    node_pre_campaign(self, r->durable.term + 1);
    ask_for_votes(r, self, PRE_VOTE, PRE_VOTE_RESPONSE, r->durable.term + 1);
}

void raft_on_election_timeout(struct raft *r, struct node *self)
{
    sim_assert(r->role != ROLE_LEADER);
    if (r->members_change && !raft_members_may_campaign(r)) {
        raft_follow(r, self, NODE_NONE);
        raft_reset_election_timer(r, self);
        return;
    }
    if (!node_may_campaign(
            self)) { /* a follower gives its leader up; a candidate goes on waiting */
        if (r->role == ROLE_FOLLOWER)
            raft_follow(r, self, NODE_NONE);
        raft_reset_election_timer(r, self);
    } else if (raft_may_campaign(r, self)) {
        raft_on_campaign(r, self);
    }
}

void raft_on_campaign(void *state, struct node *self)
{
    struct raft *r = state;
    sim_assert(r->role != ROLE_LEADER);
    if (r->members_change && !raft_members_may_campaign(r))
        return;
    if (r->config->pre_vote == PRE_VOTE_FALSE)
        raft_start_election(r, self, CAMPAIGN_TIMEOUT);
    else
        start_pre_vote(r, self);
}

/* ---- Voters ---------------------------------------------------------------------------------- */

/* The log with the later last term is newer. If these terms are equal, the longer log is newer
 * (5.4.1). */
bool raft_log_is_up_to_date(const struct raft *r, const struct request_vote *m)
{
    uint32_t last_term = raft_log_last_term(&r->durable.log);
    if (m->last_log_term != last_term)
        return m->last_log_term > last_term;
    return m->last_log_index >= raft_log_last(&r->durable.log);
}

/* Figure 2, "RequestVote RPC, receiver implementation". */
static enum raft_refusal refusal_of_vote(const struct raft *r, node_id candidate,
                                         const struct request_vote *m)
{
    sim_assert(candidate != r->self);
    if (m->term < r->durable.term) /* rule 1 (5.1) */
        return REFUSED_OLDER_TERM;
    if (r->durable.voted_for != NODE_NONE && r->durable.voted_for != candidate) /* rule 2 (5.2) */
        return REFUSED_ALREADY_VOTED;
    if (r->rules.refuses_vote_if_leader_known && r->durable.voted_for == NODE_NONE
        && r->leader != NODE_NONE)
        return REFUSED_HAS_LEADER;
    if (!raft_log_is_up_to_date(r, m)) /* rule 2 (5.4) */
        return REFUSED_OLDER_LOG;
    return NOT_REFUSED;
}

/* Thesis 9.6: a server grants a pre-vote if it would vote for that log in that term, and if it does
 * not hear from a leader. */
static enum raft_refusal refusal_of_pre_vote(const struct raft *r, const struct node *self,
                                             node_id from, const struct request_vote *m)
{
    if (r->rules.judges_same_term_pre_vote && m->term == r->durable.term)
        return refusal_of_vote(r, from, m);
    if (m->term <= r->durable.term)
        return REFUSED_OLDER_TERM;
    if (!raft_log_is_up_to_date(r, m))
        return REFUSED_OLDER_LOG;
    if (r->rules.grants_pre_vote_despite_leader)
        return NOT_REFUSED;
    if (r->role == ROLE_LEADER)
        return REFUSED_IS_LEADER;
    if (r->rules.refuses_pre_vote_if_leader_known)
        return r->leader != NODE_NONE ? REFUSED_HAS_LEADER : NOT_REFUSED;
    return raft_hears_leader(r, self) ? REFUSED_HEARD_LEADER : NOT_REFUSED;
}

struct vote_response raft_answer(const struct raft *r, const struct node *self, uint64_t term,
                                 enum raft_refusal refusal)
{
    struct vote_response m = {.term = term, .granted = refusal == NOT_REFUSED};
    if (m.granted)
        return m;
    sim_assert(refusal != REFUSED_HEARD_LEADER || r->leader != NODE_NONE);
    sim_assert(refusal != REFUSED_ALREADY_VOTED || r->durable.voted_for != NODE_NONE);
    m.refusal = refusal;
    m.voted_for = r->durable.voted_for;
    m.leader = r->leader;
    m.silence = r->heard_at == NEVER_HEARD ? 0 : node_monotonic(self) - r->heard_at;
    return m;
}

static void vote_for(struct raft *r, struct node *self, node_id candidate)
{
    sim_assert(r->durable.voted_for == NODE_NONE);
    sim_assert(r->role != ROLE_LEADER); /* a leader has voted for itself */
    r->durable.voted_for = candidate;
    node_persist(self, &r->durable);
    node_vote(self, r->durable.term, candidate);
}

void raft_on_request_vote(struct raft *r, struct node *self, node_id from,
                          const struct request_vote *m)
{
    sim_assert(m->term <= r->durable.term);
    enum raft_refusal refusal = refusal_of_vote(r, from, m);
    if (refusal == NOT_REFUSED && r->durable.voted_for == NODE_NONE)
        vote_for(r, self, from);
    /* A follower gives the candidate that it voted for time to win (figure 2, "Followers"). */
    if (refusal == NOT_REFUSED
        && (r->role == ROLE_FOLLOWER || r->rules.vote_restarts_timer_in_any_role))
        raft_restart_election_timer(r, self);
    struct vote_response response = raft_answer(r, self, r->durable.term, refusal);
    node_send_after_sync(self, from, REQUEST_VOTE_RESPONSE, &response);
}

void raft_on_pre_vote(struct raft *r, struct node *self, node_id from, const struct request_vote *m)
{
    sim_assert(from != r->self);
    enum raft_refusal refusal = refusal_of_pre_vote(r, self, from, m);
    uint64_t term = refusal == NOT_REFUSED ? m->term : r->durable.term;
    struct vote_response response = raft_answer(r, self, term, refusal);
    raft_send(r, self, from, PRE_VOTE_RESPONSE, &response);
}

/* ---- Votes ----------------------------------------------------------------------------------- */

/* Counts servers, not messages, because a message may arrive twice. */
enum raft_tally raft_count_answer(struct raft *r, struct node *self, node_id from, bool granted)
{
    struct raft_workspace *w = raft_work(r);
    if (w->peers[from].answered)
        return TALLY_OPEN;
    w->peers[from].answered = true;
    *(granted ? &w->granted_weight : &w->denied_weight) += raft_weight(r, self, from);
    sim_assert(w->granted_weight + w->denied_weight <= w->total_weight);
    if (w->granted_weight >= w->threshold)
        return TALLY_WON;
    return w->total_weight - w->denied_weight < w->threshold ? TALLY_LOST : TALLY_OPEN;
}

void raft_on_request_vote_response(struct raft *r, struct node *self, node_id from,
                                   const struct vote_response *m)
{
    sim_assert(m->term <= r->durable.term);
    if (m->term != r->durable.term || r->role != ROLE_CANDIDATE)
        return;
    switch (raft_count_answer(r, self, from, m->granted)) {
    case TALLY_OPEN:
        return;
    case TALLY_WON: /* votes of a majority (5.2) */
        raft_become_leader(r, self);
        return;
    case TALLY_LOST: /* until its next election timeout, the server is a follower (etcd) */
        if (r->denied_rounds < BACKOFF_MAX)
            r->denied_rounds++;
        raft_follow(r, self, NODE_NONE);
        return;
    }
    sim_unreachable();
}

void raft_on_pre_vote_response(struct raft *r, struct node *self, node_id from,
                               const struct vote_response *m)
{
    uint64_t expected = r->durable.term + (m->granted ? 1 : 0);
    if (m->term != expected || r->role != ROLE_PRE_CANDIDATE)
        return;
    switch (raft_count_answer(r, self, from, m->granted)) {
    case TALLY_OPEN:
        return;
    case TALLY_WON:
        raft_start_election(r, self, CAMPAIGN_TIMEOUT);
        return;
    case TALLY_LOST:
        raft_follow(r, self, NODE_NONE);
        return;
    }
    sim_unreachable();
}
