/* Leader election, in the six steps of figure 2 of the paper (5.1, 5.2, 5.4.1). Two extensions of
 * the thesis follow them: PreVote and CheckQuorum. The members of `r->rules` say where real
 * implementations differ (rules.h). To read the paper's Raft, take them all as false. */
#include "algorithms/raft/members.h"
#include "algorithms/raft/raft.h"
#include "algorithms/raft/server_loop.h"

static void start_pre_vote(struct raft *r, struct node *self);

/* ---- 1. The election timeout elapses --------------------------------------------------------- */

/* Figure 2, "Followers" and "Candidates": a follower has heard from no leader, or a candidate's
 * election has no winner. */
void raft_on_election_timeout(struct raft *r, struct node *self)
{
    sim_assert(r->role != ROLE_LEADER);
    if (!raft_postpone_campaign(r, self))
        raft_on_campaign(r, self);
}

void raft_on_campaign(void *state, struct node *self)
{
    struct raft *r = state;
    sim_assert(r->role != ROLE_LEADER);
    if (!raft_is_eligible(r)) /* a learner, or a removed server */
        return;
    if (r->config->pre_vote == PRE_VOTE_FALSE)
        raft_start_election(r, self, CAMPAIGN_TIMEOUT);
    else
        start_pre_vote(r, self); /* extension: PreVote */
}

/* ---- 2. Become a candidate, and request votes ------------------------------------------------ */

/* By default, each server has the weight 1, and the threshold is a majority. */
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

/* The requests leave only when the own vote is durable. So the own vote can be counted at once. But
 * if it is a quorum by itself, the candidate must wait for the disk: it sends itself the answer. */
static void count_own_vote(struct raft *r, struct node *self, enum raft_message response,
                           uint64_t term)
{
    struct raft_workspace *w = raft_work(r);
    uint64_t own = raft_weight(r, self, r->self);
    if (own >= w->threshold) {
        struct vote_response yes = {.term = term, .granted = true};
        node_send_after_sync(self, r->self, response, &yes);
    } else {
        w->peers[r->self].answered = true;
        w->granted_weight = own;
    }
}

static void request_votes(struct raft *r, struct node *self, enum raft_message request,
                          uint64_t term)
{
    sim_assert(term == r->durable.term + (request == PRE_VOTE ? 1 : 0));
    struct request_vote m = {.term = term,
                             .last_log_index = raft_log_last(&r->durable.log),
                             .last_log_term = raft_log_last_term(&r->durable.log),
                             .transfer = r->transfer_campaign};
    const uint64_t lost = r->rules.pools_connections ? raft_drain_pool(r) : 0;
    for (node_id id = 0; id < r->count; id++)
        if (id != r->self && raft_is_voter(r, id) && (lost & raft_bit_of(id)) == 0)
            node_send_after_sync(self, id, request, &m);
}

/* Figure 2, "Candidates": increment the term, vote for itself, reset the election timer, and send
 * RequestVote to all other servers (5.2). */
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
    count_own_vote(r, self, REQUEST_VOTE_RESPONSE, r->durable.term);
    request_votes(r, self, REQUEST_VOTE, r->durable.term);
}

/* ---- 3. Grant a vote if the term, the earlier vote and the log allow it ---------------------- */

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
    if (r->rules.refuses_vote_if_leader_known && r->leader != NODE_NONE
        && r->durable.voted_for == NODE_NONE)
        return REFUSED_HAS_LEADER;
    if (!raft_log_is_up_to_date(r, m)) /* rule 2 (5.4) */
        return REFUSED_OLDER_LOG;
    return NOT_REFUSED;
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
    sim_assert(m->term <= r->durable.term); /* step 6 has adopted a higher term */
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

/* ---- 4. Count the votes ---------------------------------------------------------------------- */

/* Counts servers, not messages, because a message may arrive twice. */
enum raft_tally raft_count_answer(struct raft *r, struct node *self, node_id from, bool granted)
{
    struct raft_workspace *w = raft_work(r);
    if (w->peers[from].answered)
        return TALLY_OPEN;
    w->peers[from].answered = true;
    const uint64_t weight = raft_weight(r, self, from);
    if (granted)
        w->granted_weight += weight;
    else
        w->denied_weight += weight;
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
    case TALLY_LOST: /* not in figure 2: as in etcd, it awaits its next timeout as a follower */
        raft_back_off(r);
        raft_follow(r, self, NODE_NONE);
        return;
    }
    sim_unreachable();
}

/* ---- 5. Become the leader -------------------------------------------------------------------- */

/* Figure 2, "Leaders": upon election, send heartbeats, which prevent other elections (5.2). */
void raft_become_leader(struct raft *r, struct node *self)
{
    sim_assert(raft_work(r)->granted_weight >= raft_work(r)->threshold);
    sim_assert(r->durable.voted_for == r->self);
    raft_set_role(r, ROLE_LEADER);
    r->leader = r->self;
    raft_init_leader_state(r, self);
    node_lead(self, r->durable.term);
    raft_begin_heartbeats(r, self);
}

/* ---- 6. Step down on a higher term ----------------------------------------------------------- */

/* Figure 2, "All Servers": a request or response with a higher term makes every server a follower
 * in that term (5.1). raft_on_message() calls this before it handles the message. */
void raft_adopt_term(struct raft *r, struct node *self, uint64_t term, node_id leader)
{
    if (r->role == ROLE_LEADER)
        raft_stop_leading(r, self, STEP_DOWN_HIGHER_TERM);
    raft_begin_term(r, self, term, NODE_NONE);
    raft_become_follower(r, self, leader);
    /* With this rule, a server that returns with a high term delays the next election. */
    if (r->rules.resets_timer_on_new_term_or_role)
        raft_reset_election_timer(r, self);
}

/* ---- Extension: PreVote (thesis 9.6) --------------------------------------------------------- */

/* Asks the others whether they would vote for this server. This must not change the term.
 * Otherwise a server that was cut off would depose a healthy leader when it returns. */
static void start_pre_vote(struct raft *r, struct node *self)
{
    sim_assert(r->config->pre_vote != PRE_VOTE_FALSE);
    raft_set_role(r, ROLE_PRE_CANDIDATE);
    r->leader = NODE_NONE;
    r->transfer_campaign = false;
    begin_tally(r, self);
    raft_restart_election_timer(r, self); /* the term stays: see keeps_drawn_timeout */
    node_pre_campaign(self, r->durable.term + 1);
    count_own_vote(r, self, PRE_VOTE_RESPONSE, r->durable.term + 1);
    request_votes(r, self, PRE_VOTE, r->durable.term + 1);
}

/* A server grants a pre-vote if it would vote for that log in that term, and if it does not hear
 * from a leader. */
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

void raft_on_pre_vote(struct raft *r, struct node *self, node_id from, const struct request_vote *m)
{
    sim_assert(from != r->self);
    enum raft_refusal refusal = refusal_of_pre_vote(r, self, from, m);
    uint64_t term = refusal == NOT_REFUSED ? m->term : r->durable.term;
    struct vote_response response = raft_answer(r, self, term, refusal);
    raft_send(r, self, from, PRE_VOTE_RESPONSE, &response);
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

/* ---- Extension: CheckQuorum (thesis 6.2) ----------------------------------------------------- */

static bool hears_quorum(struct raft *r, struct node *self)
{
    struct raft_workspace *w = raft_work(r);
    uint64_t weight = 0;
    for (node_id id = 0; id < r->count; id++) {
        if (w->peers[id].active || id == r->self)
            weight += raft_weight(r, self, id);
        w->peers[id].active = false;
    }
    sim_assert(weight <= w->total_weight);
    return weight >= w->threshold;
}

/* A leader steps down if no quorum has answered since the last check, an election timeout ago. */
void raft_check_quorum(struct raft *r, struct node *self)
{
    if (!hears_quorum(r, self) && r->config->check_quorum)
        raft_step_down(r, self, STEP_DOWN_LOST_QUORUM);
}
