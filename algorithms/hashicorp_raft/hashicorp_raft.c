/* Follows hashicorp/raft 1.7.3. Differs from it:
 * - The pool has one connection to each of at most 64 servers, not three. A request waits for that
 *   connection, where the library would dial another one. Both directions share it, so the first
 *   request of a rebooted follower ends the leader's wait for its next SYN, which can last 4 s.
 * - An unanswered heartbeat is sent again after `retransmission`.
 * - A request fails only when its connection does. A paused follower lets none time out.
 * - After a pause, all overdue timers run before or after all waiting messages (`timers_first`).
 *   No new answer can arrive before a leader's overdue lease check.
 * - If the logs differ, the leader tries an earlier entry with each commit_timeout, not at once.
 *
 * hashicorp/raft is the Raft library of Consul, Nomad and Vault. Its messages, votes and logs are
 * those of the paper, so they come from raft/. This file has the rules that differ: when a server
 * gives up its leader, who refuses a vote, and when a leader resigns. Names in parentheses are
 * functions in the library's raft.go and replication.go. */
#include "algorithms/hashicorp_raft/hashicorp_raft.h"
#include "algorithms/raft/timing.h"
#include "algorithms/shared/guard.h"
#include "sim/words.h"

#define CHECK_INTERVAL_MIN (10 * MILLISECOND) /* minCheckInterval */
#define STALL_POLL (10 * MILLISECOND) /* of this model: no event tells that a stall has ended */

static const char *const timers[] = {"election", "heartbeat", "lease", "restart", "drain"};
static_assert(sizeof timers / sizeof *timers == HASHICORP_TIMER_COUNT, "each timer has a name");

/* ---- Followers ------------------------------------------------------------------------------- */

static void scale_timeouts(struct hashicorp_raft *h, uint32_t factor)
{
    h->settings.election_timeout
        = hashicorp_random_timeout(sim_times(h->config->heartbeat_timeout, factor));
    h->settings.candidate_timeout
        = hashicorp_random_timeout(sim_times(h->config->election_timeout, factor));
}

/* ReloadConfig(). Returns false if the timeouts were the usual ones already. */
static bool use_usual_timeouts(struct hashicorp_raft *h)
{
    const bool longer = h->settings.election_timeout.min > h->config->heartbeat_timeout;
    scale_timeouts(h, 1);
    return longer;
}

/* Follows `leader` in `term`. Each role has its own loop with its own timer. So a server that
 * becomes a follower draws a new timeout, and a follower keeps the one that runs. */
static void follow(struct hashicorp_raft *h, struct node *self, uint64_t term, node_id leader)
{
    struct raft *r = &h->raft;
    enum role before = (enum role) r->role;
    sim_assert(term >= r->durable.term);
    if (term > r->durable.term)
        raft_adopt_term(r, self, term, leader);
    else
        raft_follow(r, self, leader);
    sim_assert(r->role == ROLE_FOLLOWER);
    if (before == ROLE_LEADER) /* Raft's functions have restarted its timer */
        r->heard_at = node_monotonic(self);
    else if (before != ROLE_FOLLOWER)
        raft_reset_election_timer(r, self);
}

static bool heard_leader(const struct hashicorp_raft *h, const struct node *self)
{
    const struct raft *r = &h->raft;
    return r->heard_at != NEVER_HEARD
           && node_monotonic(self) - r->heard_at < h->settings.election_timeout.min;
}

/* The loop that handles timers and votes also writes to the disk, so its timers wait for the disk.
 * Heartbeats come and go in other threads. */
static bool waits_for_disk(struct node *self, enum hashicorp_timer timer)
{
    sim_ns left = node_sync_left(self);
    if (left > 0)
        node_set_timer(self, timer, left < SIM_FOREVER ? left : STALL_POLL);
    return left > 0;
}

/* runFollower(), runCandidate(). */
static void on_election_timer(struct hashicorp_raft *h, struct node *self)
{
    struct raft *r = &h->raft;
    sim_assert(r->role != ROLE_LEADER);
    if (r->role == ROLE_FOLLOWER && heard_leader(h, self)) {
        raft_reset_election_timer(r, self);
        return;
    }
    (void) use_usual_timeouts(h);
    raft_on_election_timeout(r, self);
}

/* The transport recognizes heartbeats in the same way (net_transport.go, handleCommand()). */
static bool is_heartbeat(const struct append_entries *m)
{
    return m->prev_log_index == 0 && m->entries == 0 && m->leader_commit == 0;
}

/* appendEntries(). An answer has the round of its request, and heartbeats have round 0. */
static void on_append_entries(struct hashicorp_raft *h, struct node *self, node_id from,
                              const struct append_entries *m)
{
    struct raft *r = &h->raft;
    struct append_response answer = {.term = r->durable.term, .round = m->round};
    sim_assert(from != r->self);
    if (m->term < r->durable.term) {
        node_send(self, from, APPEND_ENTRIES_RESPONSE, &answer);
        return;
    }
    follow(h, self, m->term, from);
    if (!is_heartbeat(m)) {
        raft_on_append_entries(r, self, from, m);
        return;
    }
    r->heard_at = node_monotonic(self);
    answer.term = r->durable.term;
    answer.success = true;
    node_send(self, from, APPEND_ENTRIES_RESPONSE, &answer);
}

static void on_install_snapshot(struct hashicorp_raft *h, struct node *self, node_id from,
                                const struct install_snapshot *m)
{
    if (m->term < h->raft.durable.term)
        return;
    follow(h, self, m->term, from);
    sim_assert(h->raft.leader == from);
    raft_on_install_snapshot(&h->raft, self, from, m);
}

/* ---- Votes ----------------------------------------------------------------------------------- */

/* A server that knows a leader refuses votes and pre-votes, however long that leader has been
 * silent. It forgets the leader only when its own timer fires. */
static bool knows_other_leader(const struct raft *r, node_id candidate,
                               const struct request_vote *m)
{
    sim_assert(candidate != r->self);
    return r->leader != NODE_NONE && r->leader != candidate && !m->transfer;
}

/* A server without a log has no configuration yet, and votes for anybody. */
static bool is_stranger(const struct hashicorp_raft *h, node_id candidate)
{
    return !raft_is_voter(&h->raft, candidate) && raft_log_last(&h->raft.durable.log) > 0;
}

static void refuse(const struct raft *r, struct node *self, node_id from, enum raft_message kind,
                   enum raft_refusal why)
{
    sim_assert(why != NOT_REFUSED);
    struct vote_response no = raft_answer(r, self, r->durable.term, why);
    node_send_after_sync(self, from, kind, &no);
}

/* requestVote(). Such a refusal also leaves the candidate's higher term alone. */
static void on_request_vote(struct hashicorp_raft *h, struct node *self, node_id from,
                            const struct request_vote *m)
{
    struct raft *r = &h->raft;
    if (knows_other_leader(r, from, m)) {
        refuse(r, self, from, REQUEST_VOTE_RESPONSE, REFUSED_HAS_LEADER);
        return;
    }
    if (m->term > r->durable.term && (!is_stranger(h, from) || raft_is_peer(r, from))) {
        raft_resume_transfer(r, from, m);
        follow(h, self, m->term, NODE_NONE);
    }
    if (is_stranger(h, from))
        refuse(r, self, from, REQUEST_VOTE_RESPONSE, REFUSED_NO_VOTER);
    else
        raft_on_request_vote(r, self, from, m);
}

/* requestPreVote(). */
static void on_pre_vote(struct hashicorp_raft *h, struct node *self, node_id from,
                        const struct request_vote *m)
{
    const struct raft *r = &h->raft;
    enum raft_refusal why = NOT_REFUSED;
    if (knows_other_leader(r, from, m))
        why = REFUSED_HAS_LEADER;
    else if (m->term < r->durable.term)
        why = REFUSED_OLDER_TERM;
    else if (is_stranger(h, from))
        why = REFUSED_NO_VOTER;
    else if (!raft_log_is_up_to_date(r, m))
        why = REFUSED_OLDER_LOG;
    if (why != NOT_REFUSED) {
        refuse(r, self, from, PRE_VOTE_RESPONSE, why);
        return;
    }
    struct vote_response yes = {.term = m->term, .granted = true};
    node_send_after_sync(self, from, PRE_VOTE_RESPONSE, &yes);
}

/* A candidate that loses does nothing: it waits for its election timeout (runCandidate()). */
static void on_pre_vote_response(struct hashicorp_raft *h, struct node *self, node_id from,
                                 const struct vote_response *m)
{
    struct raft *r = &h->raft;
    uint64_t term = r->durable.term + 1; /* the one that it asks for */
    if (r->role != ROLE_PRE_CANDIDATE || (m->granted && m->term != term))
        return;
    if (m->term > term)
        follow(h, self, m->term, NODE_NONE);
    else if (raft_count_answer(r, self, from, m->granted) == TALLY_WON)
        raft_start_election(r, self, CAMPAIGN_TIMEOUT);
}

/* ---- Leaders --------------------------------------------------------------------------------- */

/* runLeader(). */
static void begin_leading(struct hashicorp_raft *h, struct node *self)
{
    raft_become_leader(&h->raft, self);
    hashicorp_begin_replication(h, self);
    node_clear_timer(self, HASHICORP_TIMER_ELECTION);
    node_set_timer(self, HASHICORP_TIMER_LEASE, h->config->leader_lease_timeout);
}

static void on_vote_response(struct hashicorp_raft *h, struct node *self, node_id from,
                             const struct vote_response *m)
{
    struct raft *r = &h->raft;
    if (r->role != ROLE_CANDIDATE || m->term < r->durable.term)
        return;
    if (m->term > r->durable.term)
        follow(h, self, m->term, NODE_NONE);
    else if (raft_count_answer(r, self, from, m->granted) == TALLY_WON)
        begin_leading(h, self);
}

/* A heartbeat's answer only says that the follower is alive, even if it is in a later term. Other
 * answers with a later term depose the leader, which then stays in its own term
 * (handleStaleTerm()). */
static void on_append_response(struct hashicorp_raft *h, struct node *self, node_id from,
                               const struct append_response *m)
{
    struct raft *r = &h->raft;
    if (r->role != ROLE_LEADER || m->term < r->durable.term)
        return;
    if (m->term > r->durable.term && m->round > 0) {
        follow(h, self, r->durable.term, NODE_NONE);
        return;
    }
    hashicorp_on_response(h, self, from, m);
}

/* checkLeaderLease(): the next check comes when the lease of the present quorum can end. */
static void on_lease_timer(struct hashicorp_raft *h, struct node *self)
{
    struct raft *r = &h->raft;
    if (r->role != ROLE_LEADER)
        return;
    const struct hashicorp_peer *peers = hashicorp_peers(r);
    sim_ns lease = h->config->leader_lease_timeout, longest = 0;
    unsigned contacted = raft_is_voter(r, r->self);
    for (node_id id = 0; id < r->count; id++) {
        sim_ns silence = node_monotonic(self) - peers[id].contact;
        if (id == r->self || !raft_is_voter(r, id) || silence > lease)
            continue;
        contacted++;
        longest = silence > longest ? silence : longest;
    }
    if (contacted < raft_work(r)->threshold) {
        raft_step_down(r, self, STEP_DOWN_LOST_QUORUM);
        r->heard_at = node_monotonic(self);
        return;
    }
    sim_ns next = lease - longest;
    node_set_timer(self, HASHICORP_TIMER_LEASE,
                   next > CHECK_INTERVAL_MIN ? next : CHECK_INTERVAL_MIN);
}

/* ---- Callbacks ------------------------------------------------------------------------------- */

static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct hashicorp_raft *h = state;
    h->config = config;
    h->settings = (struct raft_config){
        .rules = RULES_HASHICORP,
        .heartbeat_interval = h->config->heartbeat_timeout / 10,
        .pre_vote = h->config->pre_vote ? PRE_VOTE_TRUE : PRE_VOTE_FALSE,
        .wait_for_disk = CHOICE_FALSE,
        .replication = true,
        .stop_transfers = h->config->stop_transfers,
    };
    h->raft.extras = &h->extras;
    /* Not at the first start: the first server of a new Vault leads at once, and others join. */
    const uint32_t factor
        = durable != NULL && node_count(self) > 1 ? h->config->restart_multiplier : 1;
    scale_timeouts(h, factor);
    raft_on_start(&h->raft, self, &h->settings, durable);
    if (factor > 1)
        node_set_timer(self, HASHICORP_TIMER_RESTART,
                       node_random_range(self, h->settings.election_timeout));
}

static void on_message(void *state, struct node *self, const struct message *m)
{
    struct hashicorp_raft *h = state;
    if (m->kind == APPEND_ENTRIES_RESPONSE || m->kind == REQUEST_VOTE_RESPONSE
        || m->kind == PRE_VOTE_RESPONSE) {
        h->extras.pooled |= raft_bit_of(m->from);
        h->extras.unsent &= ~raft_bit_of(m->from);
    }
    switch ((enum raft_message) m->kind) {
    case REQUEST_VOTE:
        on_request_vote(h, self, m->from, m->body);
        return;
    case REQUEST_VOTE_RESPONSE:
        on_vote_response(h, self, m->from, m->body);
        return;
    case PRE_VOTE:
        on_pre_vote(h, self, m->from, m->body);
        return;
    case PRE_VOTE_RESPONSE:
        on_pre_vote_response(h, self, m->from, m->body);
        return;
    case APPEND_ENTRIES:
        on_append_entries(h, self, m->from, m->body);
        return;
    case APPEND_ENTRIES_RESPONSE:
        on_append_response(h, self, m->from, m->body);
        return;
    case INSTALL_SNAPSHOT:
        on_install_snapshot(h, self, m->from, m->body);
        return;
    case TIMEOUT_NOW:
        if (((const struct timeout_now *) m->body)->term == h->raft.durable.term
            && h->raft.role == ROLE_FOLLOWER && raft_is_voter(&h->raft, h->raft.self)) {
            (void) use_usual_timeouts(h);
            raft_start_election(&h->raft, self, CAMPAIGN_TRANSFER);
        }
        return;
    case TUNED_HEARTBEAT:
    case TUNED_HEARTBEAT_RESPONSE:
    case LOAD_REPORT:
    case STREAM:
    case RAFT_MESSAGE_COUNT:
        break;
    }
    sim_unreachable();
}

/* Nobody reads from an idle connection, and genericRPC() does not try again. So a server learns of
 * the closed connection by a failed request. A leader uses it up with its next heartbeat. */
static void on_disconnect(void *state, struct node *self, node_id peer)
{
    struct hashicorp_raft *h = state;
    if (h->raft.role != ROLE_LEADER)
        h->extras.unsent |= h->extras.pooled & raft_bit_of(peer);
    else if (raft_is_peer(&h->raft, peer) && h->config->failure_wait > 0)
        hashicorp_on_failure(h, self, peer);
    h->extras.pooled &= ~raft_bit_of(peer);
}

/* The library refuses a transfer during another one (ErrLeadershipTransferInProgress). */
static void obey(struct hashicorp_raft *h, struct node *self, enum admin_command command,
                 node_id target)
{
    struct raft *r = &h->raft;
    if (command == ADMIN_TRANSFER && r->transfer_target != NODE_NONE)
        return;
    raft_on_admin(h, self, command, target);
    if (r->transfer_target != NODE_NONE)
        node_set_timer(self, HASHICORP_TIMER_ELECTION, h->config->election_timeout);
    else if (command == ADMIN_STOP && r->role == ROLE_LEADER) /* there is no other voter */
        raft_step_down(r, self, STEP_DOWN_STOP);
}

static void on_timer(void *state, struct node *self, unsigned timer)
{
    struct hashicorp_raft *h = state;
    if (timer == HASHICORP_TIMER_RESTART && !use_usual_timeouts(h))
        return;
    if (timer == HASHICORP_TIMER_RESTART)
        node_set_timer(self, HASHICORP_TIMER_ELECTION, 0);
    else if (timer == HASHICORP_TIMER_DRAIN)
        obey(h, self, ADMIN_STOP, NODE_NONE);
    else if (timer == HASHICORP_TIMER_HEARTBEAT)
        hashicorp_on_heartbeat_timer(h, self);
    else if (waits_for_disk(self, (enum hashicorp_timer) timer))
        return;
    else if (timer == HASHICORP_TIMER_LEASE)
        on_lease_timer(h, self);
    else if (h->raft.role != ROLE_LEADER)
        on_election_timer(h, self);
    else if (h->raft.stopping)
        raft_step_down(&h->raft, self, STEP_DOWN_STOP);
    else
        h->raft.transfer_target = NODE_NONE;
}

static void on_admin(void *state, struct node *self, enum admin_command command, node_id target)
{
    struct hashicorp_raft *h = state;
    if (command == ADMIN_FORGET_LEADER || h->draining) /* the library cannot forget a leader */
        return;
    h->draining = command == ADMIN_STOP && h->raft.role == ROLE_LEADER && h->config->stop_drain > 0;
    if (h->draining)
        node_set_timer(self, HASHICORP_TIMER_DRAIN, h->config->stop_drain);
    else
        obey(h, self, command, target);
}

static void on_campaign(void *state, struct node *self)
{
    (void) use_usual_timeouts(state);
    raft_on_campaign(state, self);
}

static void on_operation(void *state, struct node *self, uint64_t operation)
{
    struct hashicorp_raft *h = state;
    struct raft *r = &h->raft;
    const bool accepts = r->role == ROLE_LEADER && r->transfer_target == NODE_NONE && !h->draining;
    if (!accepts || !raft_append_own(r, self)) {
        node_operation_done(self, operation, false);
        return;
    }
    node_operation_logged(self, operation, raft_log_last(&r->durable.log), r->durable.term);
    hashicorp_replicate(h, self);
}

static struct node_view view(const void *state)
{
    return raft_algorithm.view(state);
}

/* ---- What it declares ------------------------------------------------------------------------ */

static size_t state_size(const void *, unsigned)
{
    return sizeof(struct hashicorp_raft);
}

static size_t workspace_size(const void *, unsigned nodes)
{
    return raft_paths_offset(nodes) + nodes * sizeof(struct hashicorp_peer);
}

static sim_ns patience(const void *config, unsigned)
{
    return hashicorp_random_timeout(((const struct hashicorp_config *) config)->heartbeat_timeout)
        .max;
}

static sim_ns least_patience(const void *config)
{
    return ((const struct hashicorp_config *) config)->heartbeat_timeout;
}

/* A follower's timer may fire just before it has heard nothing for heartbeat_timeout. Then the
 * follower waits once more. After that, votes may be split a few times. */
static sim_ns liveness_bound(const void *config, unsigned nodes)
{
    const struct hashicorp_config *c = config;
    sim_ns round = hashicorp_random_timeout(c->election_timeout).max;
    return sim_add(sim_times(patience(config, nodes), 1 + c->restart_multiplier),
                   sim_times(round, 20));
}

/* One goroutine runs the timers, and others read the connections. After a pause, Go's scheduler
 * decides whether a follower's timeout or a leader's lease check sees the waiting messages. */
static uint64_t timers_first_rate(const void *config)
{
    return ((const struct hashicorp_config *) config)->timers_first;
}

static const struct timer_words timer_words[] = {
    {.timer = "election",
     .event = "{node} had waited too long for a leader",
     .detects = true,
     .polls = true},
    {.timer = NULL},
};

static const struct algorithm_words words = {
    .timers = timer_words,
    .vote_mark = raft_vote_mark,
    .silence = "{node} heard from no leader for {heartbeat_timeout}.",
    .gave_up = "it could not contact a quorum within {leader_lease_timeout}",
};

const struct algorithm hashicorp_raft_algorithm = {
    .name = "hashicorp_raft",
    .title = "hashicorp/raft",
    .about
    = "Raft as in Consul, Nomad and Vault: a follower notices a lost leader only when its "
      "own timer fires, and until then it refuses its vote; a leader without quorum steps "
      "down. After a pause, overdue timers race with waiting messages, so without pre-vote a "
      "paused follower can depose the leader. Not modelled: the redundancy zones and upgrades of "
      "the enterprise editions.",
    .origin = "Consul, Nomad, Vault",
    .source
    = "hashicorp/raft 1.7.3: raft.go, replication.go, config.go; Ongaro and Ousterhout 2014",
    .tolerates = "crashes of a minority, loss, delay, partitions, pauses",
    .tunable = "heartbeat_timeout+election_timeout+leader_lease_timeout",
    .options = hashicorp_options,
    .option_count = sizeof hashicorp_options / sizeof *hashicorp_options,
    .config_size = sizeof(struct hashicorp_config),
    .messages = raft_messages,
    .message_count = TIMEOUT_NOW + 1,
    .timers = timers,
    .timer_count = HASHICORP_TIMER_COUNT,
    .words = &words,
    .durable_size = sizeof(struct raft_durable),
    .annex_size = RAFT_LOG_ANNEX,
    .promises = ELECTION_SAFETY | VOTE_ONCE | TERM_MONOTONIC | LEADER_HAS_QUORUM
                | LEADER_COMPLETENESS | STATE_MACHINE_SAFETY | EVENTUAL_LEADER | EVENTUAL_AGREEMENT,
    .assumptions = ASSUMES_DURABLE_STORAGE | ASSUMES_CLEAN_CUT,
    .state_size = state_size,
    .workspace_size = workspace_size,
    .check = hashicorp_check,
    .patience = patience,
    .least_patience = least_patience,
    .liveness_bound = liveness_bound,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .on_admin = on_admin,
    .on_operation = on_operation,
    .on_disconnect = on_disconnect,
    .view = view,
    .natural_guard = guard_by_quorum,
    .timing = hashicorp_timing,
    .members = &hashicorp_member_rules,
    .refuses_clients = true,
    .obeys = OBEYS_TRANSFER | OBEYS_CAMPAIGN | OBEYS_MANUAL_CAMPAIGNS | OBEYS_INITIAL_TERM
             | OBEYS_INITIAL_LOG | OBEYS_INITIAL_VOTE,
    .on_campaign = on_campaign,
    .aliases = raft_aliases,
    .facts = &hashicorp_raft_facts,
    .timers_first_rate = timers_first_rate,
};
