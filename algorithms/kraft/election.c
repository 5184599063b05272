/* KRaft's elections: candidates and voters (Kafka 4.0, KafkaRaftClient.handleVoteRequest,
 * CandidateState; KIP-996, ProspectiveState). */
#include "algorithms/kraft/kraft.h"

#define BACKOFF_BASE (100 * MILLISECOND)
#define BACKOFF_DOUBLINGS 20u

/* Kafka's formula: min(100 ms x nextInt(2 << min(20, retries - 1)), election_backoff_max). */
static sim_ns random_backoff(const struct kraft *k, struct node *self)
{
    sim_assert(k->retries > 0);
    uint32_t doublings = k->retries - 1 < BACKOFF_DOUBLINGS ? k->retries - 1 : BACKOFF_DOUBLINGS;
    sim_ns backoff = sim_times(BACKOFF_BASE, (int64_t) node_random(self, UINT64_C(2) << doublings));
    return backoff < k->config->election_backoff_max ? backoff : k->config->election_backoff_max;
}

/* Kafka's formula: E + nextInt(E), where E is election_timeout in milliseconds
 * (QuorumState.randomElectionTimeoutMs). */
sim_ns kraft_election_wait(const struct kraft *k, struct node *self)
{
    const struct detector_options *o = &k->config->detector;
    sim_ns wait = k->config->election_timeout;
    if (o->timeouts != DETECTOR_FIXED) {
        uint64_t spread = node_random(self, (uint64_t) (wait / MILLISECOND));
        wait = sim_add(wait, sim_times(MILLISECOND, (int64_t) spread));
    }
    return load_lengthened(&o->load, self, wait);
}

static void begin_count(struct kraft *k, struct node *self)
{
    sim_assert(k->state == KRAFT_PROSPECTIVE || k->state == KRAFT_CANDIDATE);
    struct kraft_workspace *w = kraft_work(self);
    for (node_id id = 0; id < k->count; id++)
        w->peers[id].ballot = BALLOT_UNRECORDED;
    w->peers[k->self].ballot = BALLOT_GRANTED;
    w->granted = 1;
    w->rejected = 0;
    k->round++;
}

/* The requests leave only when the candidate's own vote is durable. So the own vote can be counted
 * at once. */
void kraft_ask_for_votes(struct kraft *k, struct node *self)
{
    sim_assert(k->state == KRAFT_PROSPECTIVE || k->state == KRAFT_CANDIDATE);
    const struct kraft_workspace *w = kraft_work(self);
    struct kraft_vote m = {.epoch = k->durable.epoch,
                           .last_offset = raft_log_last(&k->durable.log),
                           .last_epoch = raft_log_last_term(&k->durable.log),
                           .round = k->round,
                           .pre_vote = k->state == KRAFT_PROSPECTIVE};
    for (node_id id = 0; id < k->count; id++)
        if (w->peers[id].ballot == BALLOT_UNRECORDED)
            kraft_request(k, self, id,
                          &(struct kraft_request){KRAFT_VOTE, m.round, .body.vote = m});
    node_set_timer(self, KRAFT_TIMER_REQUEST, k->config->request_timeout);
}

static void begin_round(struct kraft *k, struct node *self)
{
    begin_count(k, self);
    kraft_set_election_timer(k, self, kraft_election_wait(k, self));
    if (k->count > 1) {
        kraft_ask_for_votes(k, self);
    } else { /* the only vote counts when it is durable */
        struct kraft_vote_response own = {.epoch = k->durable.epoch,
                                          .leader = NODE_NONE,
                                          .round = k->round,
                                          .granted = true,
                                          .mark = VOTE_GRANTED,
                                          .pre_vote = k->state == KRAFT_PROSPECTIVE};
        node_send_after_sync(self, k->self, KRAFT_VOTE_RESPONSE, &own);
    }
}

/* Whether the next election is the one that a transfer asked for. The leader that resigned was not
 * asked. */
static bool is_asked_to_succeed(const struct kraft *k)
{
    return k->requested && k->state != KRAFT_RESIGNED;
}

/* Kafka first writes the quorum-state file. So the candidate has voted only when that write is
 * durable. If it crashes before, it restarts in its earlier state. */
static void announce(struct kraft *k, struct node *self, enum campaign_reason why)
{
    sim_assert(k->state == KRAFT_CANDIDATE);
    sim_assert(k->durable.voted_for == k->self);
    struct kraft_flushed m
        = {.epoch = k->durable.epoch, .end_offset = raft_log_last(&k->durable.log)};
    node_campaign(self, k->durable.epoch, why);
    node_send_after_sync(self, k->self, KRAFT_FLUSHED, &m);
}

static void become_candidate(struct kraft *k, struct node *self)
{
    sim_assert(k->state != KRAFT_LEADER);
    const enum campaign_reason why = is_asked_to_succeed(k) ? CAMPAIGN_TRANSFER : CAMPAIGN_TIMEOUT;
    k->requested = false; /* if it loses, the next election follows a timeout */
    if (k->state == KRAFT_CANDIDATE)
        k->retries++;
    else if (k->state != KRAFT_PROSPECTIVE)
        k->retries = 1;
    kraft_stop_fetching(k, self);
    k->state = KRAFT_CANDIDATE;
    k->backing_off = false;
    detector_election(&k->detector, self);
    k->durable.epoch++;
    k->durable.voted_for = k->self;
    k->durable.leader = NODE_NONE;
    node_persist(self, &k->durable);
    announce(k, self, why);
    begin_round(k, self);
}

void kraft_resume_candidacy(struct kraft *k, struct node *self)
{
    sim_assert(k->state == KRAFT_UNATTACHED);
    sim_assert(k->durable.leader == NODE_NONE);
    k->state = KRAFT_CANDIDATE;
    k->retries = 1;
    announce(k, self, CAMPAIGN_TIMEOUT);
    begin_round(k, self);
}

/* A prospective candidate asks the others before it raises the epoch. Until then, it remembers its
 * leader and its vote. */
static void become_prospective(struct kraft *k, struct node *self)
{
    sim_assert(k->state != KRAFT_LEADER);
    sim_assert(k->state != KRAFT_RESIGNED);
    k->retries = k->state == KRAFT_CANDIDATE ? k->retries + 1 : 1;
    kraft_stop_fetching(k, self);
    k->state = KRAFT_PROSPECTIVE;
    k->backing_off = false;
    node_pre_campaign(self, k->durable.epoch + 1);
    begin_round(k, self);
}

void kraft_start_election(struct kraft *k, struct node *self)
{
    sim_assert(!k->stopping);
    if (k->config->pre_vote)
        become_prospective(k, self);
    else
        become_candidate(k, self);
}

/* ---- A lost election ------------------------------------------------------------------------- */

/* The node follows the leader that it followed before. If it knew none, it waits for the next
 * election timeout. */
static void lose_pre_vote(struct kraft *k, struct node *self)
{
    sim_assert(k->state == KRAFT_PROSPECTIVE);
    node_id leader = k->durable.leader;
    if (leader != NODE_NONE && leader != k->self)
        kraft_become_follower(k, self, k->durable.epoch, leader);
    else
        kraft_become_unattached(k, self, k->durable.epoch);
}

static void back_off(struct kraft *k, struct node *self)
{
    sim_assert(k->state == KRAFT_CANDIDATE);
    sim_assert(!k->backing_off);
    k->backing_off = true;
    node_clear_timer(self, KRAFT_TIMER_REQUEST);
    node_set_timer(self, KRAFT_TIMER_ELECTION, random_backoff(k, self));
}

/* So many voters have refused that the node cannot win any more. Then a candidate of Kafka 4.0
 * waits for a random time. In later releases it waits for the rest of its election timeout
 * (KAFKA-18345, pull request 19747). */
static void lose(struct kraft *k, struct node *self)
{
    sim_assert(k->state == KRAFT_PROSPECTIVE || k->state == KRAFT_CANDIDATE);
    if (k->state == KRAFT_PROSPECTIVE)
        lose_pre_vote(k, self);
    else if (!k->backing_off && kraft_backs_off(k->config))
        back_off(k, self);
}

/* False: the circuit breaker is open. Then the election timer is set for the end of its cool-down,
 * plus a random time. Until then, a follower no longer refuses pre-votes because of its silent
 * leader, and a candidate sends no further requests, but still counts the votes that arrive. The
 * breaker does not hold back a transfer of leadership. With `campaigns: manual`, the breaker is
 * always open. */
static bool breaker_allows(struct kraft *k, struct node *self)
{
    if (is_asked_to_succeed(k))
        return true;
    sim_ns wait = detector_held_back(&k->detector, self);
    if (wait == 0 && node_may_campaign(self))
        return true;
    k->fetched = false;
    if (k->state == KRAFT_CANDIDATE) {
        k->backing_off = true;
        node_clear_timer(self, KRAFT_TIMER_REQUEST);
    }
    kraft_set_election_timer(k, self, sim_add(wait, kraft_election_wait(k, self)));
    return false;
}

static void candidate_timeout(struct kraft *k, struct node *self)
{
    sim_assert(k->state == KRAFT_CANDIDATE);
    if (!k->config->pre_vote && !k->backing_off && kraft_backs_off(k->config))
        back_off(k, self); /* without pre-vote, Kafka treats a timeout like a lost election */
    else if (breaker_allows(k, self))
        kraft_start_election(k, self);
}

static void resigned_timeout(struct kraft *k, struct node *self)
{
    sim_assert(k->state == KRAFT_RESIGNED);
    /* A new epoch makes sure that nobody learns of this node as the leader any more. */
    if (k->config->pre_vote)
        kraft_become_unattached(k, self, k->durable.epoch + 1);
    else if (breaker_allows(k, self))
        become_candidate(k, self);
}

void kraft_election_timeout(struct kraft *k, struct node *self)
{
    if (k->stopping)
        return; /* it only waits for a new leader, or for KRAFT_TIMER_SHUTDOWN */
    switch (k->state) {
    case KRAFT_UNATTACHED:
    case KRAFT_FOLLOWER:
        if (breaker_allows(k, self))
            kraft_start_election(k, self);
        return;
    case KRAFT_PROSPECTIVE:
        lose_pre_vote(k, self);
        return;
    case KRAFT_CANDIDATE:
        candidate_timeout(k, self);
        return;
    case KRAFT_RESIGNED:
        resigned_timeout(k, self);
        return;
    case KRAFT_LEADER:
        break;
    }
    sim_unreachable();
}

void kraft_on_campaign(void *state, struct node *self)
{
    struct kraft *k = state;
    if (k->stopping)
        return;
    if (k->state == KRAFT_RESIGNED && k->config->pre_vote)
        resigned_timeout(k, self);
    kraft_start_election(k, self);
}

/* ---- Voters ---------------------------------------------------------------------------------- */

static bool up_to_date(const struct kraft *k, const struct kraft_vote *m)
{
    uint32_t last_epoch = raft_log_last_term(&k->durable.log);
    if (m->last_epoch != last_epoch)
        return m->last_epoch > last_epoch;
    return m->last_offset >= raft_log_last(&k->durable.log);
}

/* A leader refuses pre-votes. So does a follower that has fetched from its leader. All other nodes
 * only compare the logs; it does not matter for whom they voted (KIP-996). In Kafka 4.0, a follower
 * refuses even if its leader has resigned, so the first successor loses (KAFKA-20895). */
static bool grants_pre_vote(const struct kraft *k, const struct kraft_vote *m)
{
    sim_assert(m->epoch == k->durable.epoch);
    if (k->state == KRAFT_LEADER)
        return false;
    if (k->state == KRAFT_FOLLOWER && k->fetched
        && !(k->resigned && k->config->pre_vote_after_resignation))
        return false;
    return up_to_date(k, m);
}

/* A voter has one vote in each epoch, and none if it already knows the leader of the epoch. This is
 * also true for a resigned leader. */
static bool grants_vote(const struct kraft *k, node_id from, const struct kraft_vote *m)
{
    sim_assert(m->epoch == k->durable.epoch);
    if (k->state != KRAFT_UNATTACHED && k->state != KRAFT_PROSPECTIVE)
        return false;
    if (k->durable.voted_for != NODE_NONE)
        return k->durable.voted_for == from;
    return k->durable.leader == NODE_NONE && up_to_date(k, m);
}

/* After its vote, the voter restarts its own election timer, to give the candidate time to win. */
static void vote_for(struct kraft *k, struct node *self, node_id candidate)
{
    sim_assert(candidate != k->self);
    sim_assert(k->durable.voted_for == NODE_NONE);
    sim_assert(k->durable.leader == NODE_NONE);
    k->durable.voted_for = candidate;
    node_persist(self, &k->durable);
    node_vote(self, k->durable.epoch, candidate);
    if (k->state == KRAFT_PROSPECTIVE)
        begin_round(k, self); /* Kafka creates a new ProspectiveState, which counts from zero */
    else
        kraft_set_election_timer(k, self, kraft_election_wait(k, self));
}

static enum vote_mark reason_of_refusal(const struct kraft *k, const struct kraft_vote *m)
{
    if (m->epoch < k->durable.epoch)
        return VOTE_OLDER_TERM;
    if (!m->pre_vote && k->durable.voted_for != NODE_NONE)
        return VOTE_ALREADY_CAST;
    return up_to_date(k, m) ? VOTE_HAS_LEADER : VOTE_OLDER_LOG;
}

void kraft_on_vote(struct kraft *k, struct node *self, node_id from, const struct kraft_vote *m)
{
    sim_assert(from != k->self);
    bool granted = false;
    if (m->epoch > k->durable.epoch)
        kraft_become_unattached(k, self, m->epoch);
    sim_assert(m->epoch <= k->durable.epoch);
    if (m->epoch == k->durable.epoch && m->pre_vote)
        granted = grants_pre_vote(k, m);
    else if (m->epoch == k->durable.epoch)
        granted = grants_vote(k, from, m);
    if (granted && !m->pre_vote && k->durable.voted_for == NODE_NONE)
        vote_for(k, self, from);
    struct kraft_vote_response answer
        = {.epoch = k->durable.epoch,
           .leader = k->durable.leader,
           .round = m->round,
           .granted = granted,
           .pre_vote = m->pre_vote,
           .mark = (uint8_t) (granted ? VOTE_GRANTED : reason_of_refusal(k, m))};
    node_send_after_sync(self, from, KRAFT_VOTE_RESPONSE, &answer);
}

/* ---- Votes ----------------------------------------------------------------------------------- */

static void record(struct kraft_workspace *w, node_id voter, bool granted)
{
    uint8_t *ballot = &w->peers[voter].ballot;
    w->granted -= *ballot == BALLOT_GRANTED;
    w->rejected -= *ballot == BALLOT_REJECTED;
    *ballot = granted ? BALLOT_GRANTED : BALLOT_REJECTED;
    w->granted += granted;
    w->rejected += !granted;
    sim_assert(w->granted > 0); /* a candidate always has its own vote */
}

void kraft_on_vote_response(struct kraft *k, struct node *self, node_id from,
                            const struct kraft_vote_response *m)
{
    sim_assert(from < k->count);
    kraft_request_answered(k, self, from, KRAFT_VOTE, m->round);
    if (m->epoch < k->durable.epoch || kraft_learn(k, self, m->epoch, m->leader))
        return;
    if (k->state != (m->pre_vote ? KRAFT_PROSPECTIVE : KRAFT_CANDIDATE) || m->round != k->round)
        return;
    struct kraft_workspace *w = kraft_work(self);
    record(w, from, m->granted);
    sim_assert(w->granted + w->rejected <= k->count);
    if (w->granted >= kraft_majority(k)) {
        if (m->pre_vote)
            become_candidate(k, self);
        else
            kraft_become_leader(k, self);
    } else if (k->count - w->rejected < kraft_majority(k)) {
        lose(k, self);
    }
}
