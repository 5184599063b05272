/* Differs from MongoDB:
 * - Every member votes. MongoDB has at most 7 voting members.
 * - There is no initial sync, and the configuration never changes.
 * - Heartbeats leave at fixed intervals; MongoDB waits for an interval after each answer. While a
 *   member does not answer, it gets another heartbeat at each interval. A secondary that waits for
 *   operations asks again after half an election timeout; in MongoDB, the source sends an empty
 *   answer after that time. The reason: without `transport: tcp`, nobody repeats a lost packet.
 * - A process that ends still serves its oplog to every member. MongoDB refuses new readers.
 * - Optimes contain no wall clock. So a member is recent enough for a priority takeover if it is at
 *   most 1000 operations behind. MongoDB allows 2 s. Voters refuse such a member anyway, unless a
 *   majority lags as much.
 * - A report of the position has no answer. It counts as answered when its receiver answers
 *   anything else. Heartbeats carry the position only while a report hangs.
 * - Only the end of the committed oplog is kept.
 * - A member chooses the primary or the member with the newest data as its sync source, not the
 *   nearest one. It leaves a source that works only for a nearer primary, however often.
 * - Additions, off by default: timeouts estimated by phi accrual; load-aware leadership; and a
 *   circuit breaker, which holds back elections and takeovers, but no handoff.
 *
 * Elections of a MongoDB replica set, protocol version 1: Raft, but secondaries pull the oplog.
 * Sources in mongodb/mongo: topology_coordinator.cpp, replication_coordinator_impl_elect_v1.cpp,
 * _heartbeat.cpp and _catchup.cpp, repl_set_config.cpp, mongod_main.cpp, and the README of
 * src/mongo/db/repl.
 *
 * Only the last vote is durable, not the term. A restarted member begins with the term of its last
 * vote or of its last operation, whichever is later. So TERM_MONOTONIC is not guaranteed.
 *
 * Sync sources are modelled because they affect elections. A secondary that cannot reach the
 * primary syncs from another member. Each batch that names a primary restarts the secondary's
 * election timeout, and the other member tells the primary that the secondary is alive. `chaining:
 * false` turns this off. */
#include "algorithms/mongodb/mongodb.h"
#include "algorithms/shared/guard.h"
#include "sim/words.h"

static const struct field options[] = {
    FIELD(struct mongodb_config, election_timeout, FIELD_DURATION, "10s",
          "a secondary that hears nothing from the primary for this long becomes a candidate; a "
          "primary that hears nothing from a majority for this long steps down",
          "repl_set_config.cpp: electionTimeoutMillis"),
    FIELD(struct mongodb_config, election_timeout_offset, FIELD_RATE, "15%",
          "each election timeout is longer by a random time, up to this share of election_timeout",
          "replElectionTimeoutOffsetLimitFraction"),
    TIMEOUTS_OPTION(struct mongodb_config, detector.timeouts, detector_timeouts, "randomized",
                    "randomized: with the random time of election_timeout_offset; fixed: without "
                    "it; phi_accrual: members that can reach the primary estimate their timeout "
                    "from its answers to heartbeats",
                    "repl_set_config.cpp; Hayashibara 2004"),
    FIELD(struct mongodb_config, heartbeat_interval, FIELD_DURATION, "2s",
          "time between two heartbeats of a member; a quarter of it while the member has no sync "
          "source",
          "repl_set_config.cpp: heartbeatIntervalMillis"),
    FIELD(struct mongodb_config, heartbeat_timeout, FIELD_DURATION, "10s",
          "a member that does not answer a heartbeat within this time counts as down",
          "repl_set_config.cpp: heartbeatTimeoutSecs"),
    FIELD(struct mongodb_config, close_on_timeout, FIELD_BOOL, "false",
          "with `transport: tcp`, a heartbeat that times out closes its connection; an attempt to "
          "connect goes on",
          "executor/connection_pool.cpp: returnConnection()"),
    FIELD(struct mongodb_config, dry_run, FIELD_BOOL, "true",
          "before a member increments its term, it asks whether it would win; not after a handoff",
          "repl README, Candidate Perspective"),
    FIELD(struct mongodb_config, election_handoff, FIELD_BOOL, "true",
          "a primary that steps down tells a secondary to start an election at once",
          "repl README, Step Up: enableElectionHandoff"),
    FIELD(struct mongodb_config, step_down_period, FIELD_DURATION, "60s",
          "how long a primary that was asked to step down cannot become primary again",
          "replSetStepDown: stepDownSecs"),
    FIELD(struct mongodb_config, secondary_catchup_period, FIELD_DURATION, "10s",
          "how long a primary that was asked to step down waits for a secondary with all its data; "
          "if there is none, it stays primary",
          "replSetStepDown: secondaryCatchUpPeriodSecs"),
    FIELD(
        struct mongodb_config, shutdown_timeout, FIELD_DURATION, "15s",
        "time from the order to stop until the process ends. A primary hands over first. Then the "
        "process is in quiesce mode: it answers heartbeats, but neither votes nor becomes a "
        "candidate. The `grace` of the fault `stop` may end it earlier. 0s: a primary hands over "
        "only if a secondary has all its data at that moment",
        "mongod_main.cpp: shutdownTimeoutMillisForSignaledShutdown"),
    FIELD(struct mongodb_config, catchup_timeout, FIELD_SIGNED, "-1ms",
          "how long a new primary may fetch newer operations from other members before it accepts "
          "writes; 0ms: it fetches none; negative: no limit",
          "repl_set_config.cpp: catchUpTimeoutMillis"),
    FIELD(struct mongodb_config, catchup_takeover_delay, FIELD_SIGNED, "30s",
          "a secondary that has newer data than a new primary becomes a candidate after this time; "
          "negative: never",
          "repl_set_config.cpp: catchUpTakeoverDelayMillis"),
    FIELD(struct mongodb_config, chaining, FIELD_BOOL, "true",
          "a secondary that cannot reach the primary may sync from another secondary",
          "repl_set_config.cpp: chainingAllowed"),
    FIELD(struct mongodb_config, keep_sync_source, FIELD_BOOL, "false",
          "a secondary goes on syncing from another secondary, such as the former primary, unless "
          "the primary's round trip is over 5 ms shorter; false: it returns to the primary at "
          "once. Needs `transport: tcp`",
          "topology_coordinator.cpp: shouldChangeSyncSource()"),
    FIELD(struct mongodb_config, update_position_timeout, FIELD_DURATION, "0s",
          "how long a secondary's report of its position waits for a silent sync source. Meanwhile "
          "its new source gets no reports, so a majority write can wait for the primary's next "
          "heartbeat. Needs `transport: tcp`",
          "sync_source_feedback.cpp: syncSourceFeedbackNetworkTimeoutSecs"),
    FIELD(struct mongodb_config, noop_interval, FIELD_DURATION, "10s",
          "an idle primary writes an empty operation this often; so members that receive it have "
          "newer data than isolated members; 0s: never",
          "repl_server_parameters.idl: periodicNoopIntervalSecs"),
    FIELD(struct mongodb_config, arbiters, FIELD_COUNT, "0",
          "number of arbiters, which vote but hold no data; they are the last members",
          "repl README, Voter Perspective"),
    DETECTOR_OPTIONS(struct mongodb_config, detector),
    LOAD_OPTIONS(struct mongodb_config, detector.load,
                 "busy secondaries (see load_threshold) wait longer before they become candidates, "
                 "and nobody hands over to them; a busy primary hands over to a member that is not "
                 "busy"),
};

#define MONGODB_FIELD(type_, member_, kind_) MESSAGE_FIELD(struct mongodb_##type_, member_, kind_)
#define OPTIME_FIELDS(type_, member_)                                                              \
    MONGODB_FIELD(type_, member_.term, FIELD_COUNT),                                               \
        MONGODB_FIELD(type_, member_.index, FIELD_COUNT)
static const struct field heartbeat_fields[] = {
    MONGODB_FIELD(heartbeat, term, FIELD_TERM),
    MONGODB_FIELD(heartbeat, primary, FIELD_NODE),
};
static const struct field heartbeat_response_fields[] = {
    MONGODB_FIELD(heartbeat_response, term, FIELD_TERM),
    OPTIME_FIELDS(heartbeat_response, applied),
    MONGODB_FIELD(heartbeat_response, primary, FIELD_NODE),
    MONGODB_FIELD(heartbeat_response, sync_source, FIELD_NODE),
    MONGODB_FIELD(heartbeat_response, is_primary, FIELD_BOOL),
    MONGODB_FIELD(heartbeat_response, electable, FIELD_BOOL),
};
static const struct field request_votes_fields[] = {
    MONGODB_FIELD(request_votes, term, FIELD_TERM),
    OPTIME_FIELDS(request_votes, applied),
    MONGODB_FIELD(request_votes, sequence, FIELD_COUNT),
    MONGODB_FIELD(request_votes, dry_run, FIELD_BOOL),
};
static const struct field vote_fields[] = {
    MONGODB_FIELD(vote, term, FIELD_TERM),
    MONGODB_FIELD(vote, sequence, FIELD_COUNT),
    MONGODB_FIELD(vote, dry_run, FIELD_BOOL),
    MONGODB_FIELD(vote, granted, FIELD_BOOL),
};
static const struct field step_up_fields[] = {MONGODB_FIELD(step_up, term, FIELD_TERM)};
static const struct field fetch_fields[] = {
    MONGODB_FIELD(fetch, term, FIELD_TERM),
    OPTIME_FIELDS(fetch, after),
    MONGODB_FIELD(fetch, request, FIELD_COUNT),
    MONGODB_FIELD(fetch, again, FIELD_BOOL),
};
static const struct field batch_fields[] = {
    MONGODB_FIELD(batch, term, FIELD_TERM),
    OPTIME_FIELDS(batch, after),
    MONGODB_FIELD(batch, operations, FIELD_COUNT),
    MONGODB_FIELD(batch, operations_term, FIELD_COUNT),
    MONGODB_FIELD(batch, request, FIELD_COUNT),
    OPTIME_FIELDS(batch, committed),
    OPTIME_FIELDS(batch, last),
    MONGODB_FIELD(batch, primary, FIELD_NODE),
    MONGODB_FIELD(batch, known, FIELD_BOOL),
    MONGODB_FIELD(batch, snapshot, FIELD_BOOL),
};
static const struct field update_position_fields[] = {
    MONGODB_FIELD(update_position, term, FIELD_TERM),
    MONGODB_FIELD(update_position, member, FIELD_NODE),
    OPTIME_FIELDS(update_position, durable),
    MONGODB_FIELD(update_position, alive, FIELD_UINT64),
};

static const struct message_kind messages[MONGODB_MESSAGE_COUNT] = {
    [MONGODB_HEARTBEAT]
    = MESSAGE("replSetHeartbeat", struct mongodb_heartbeat, heartbeat_fields, false),
    [MONGODB_HEARTBEAT_RESPONSE]
    = MESSAGE("replSetHeartbeat response", struct mongodb_heartbeat_response,
              heartbeat_response_fields, false),
    [MONGODB_REQUEST_VOTES]
    = MESSAGE("replSetRequestVotes", struct mongodb_request_votes, request_votes_fields, true),
    [MONGODB_VOTE]
    = MESSAGE("replSetRequestVotes response", struct mongodb_vote, vote_fields, true),
    [MONGODB_STEP_UP] = MESSAGE("replSetStepUp", struct mongodb_step_up, step_up_fields, true),
    [MONGODB_FETCH] = MESSAGE("getMore", struct mongodb_fetch, fetch_fields, false),
    [MONGODB_BATCH] = MESSAGE("getMore response", struct mongodb_batch, batch_fields, false),
    [MONGODB_UPDATE_POSITION] = MESSAGE("replSetUpdatePosition", struct mongodb_update_position,
                                        update_position_fields, false),
};

static const char *const timers[MONGODB_TIMER_COUNT]
    = {"election", "heartbeat", "takeover", "votes",   "liveness", "catchup",
       "sync",     "step_down", "noop",     "silence", "shutdown"};

static size_t state_size(const void *config, unsigned nodes)
{
    const struct mongodb_config *c = config;
    return sizeof(struct mongodb) + nodes * sizeof(struct mongodb_member)
           + detector_size(&c->detector);
}

static const char *check(const void *config, unsigned nodes, const char **option)
{
    const struct mongodb_config *c = config;
    if (nodes > MONGODB_MEMBERS_MAX)
        return "a replica set has at most 50 members";
    *option = "arbiters";
    if (c->arbiters >= nodes)
        return "must be less than the number of members, because at least one must hold data";
    *option = "election_timeout";
    if (c->election_timeout < MILLISECOND || c->election_timeout > INT64_C(24) * 3600 * SECOND)
        return "must be from 1ms to 24h";
    *option = "heartbeat_interval";
    if (c->heartbeat_interval <= 0)
        return "must be greater than 0";
    *option = "heartbeat_timeout";
    if (c->heartbeat_timeout <= 0)
        return "must be greater than 0";
    return detector_check(&c->detector, option);
}

static sim_ns longest_offset(const struct mongodb_config *c)
{
    return sim_times(MILLISECOND, (int64_t) mongodb_offsets(c, c->election_timeout));
}

/* If arbiters alone can be a majority, there may be nobody to elect. If the random part of the
 * timeouts is small, votes are split again and again as soon as messages and disks take a large
 * part of that time. MongoDB's default of 15 % is small in this sense. */
static uint32_t promises_with(const void *config, unsigned nodes)
{
    const struct mongodb_config *c = config;
    uint32_t invariants = ELECTION_SAFETY | VOTE_ONCE | LEADER_HAS_QUORUM | LEADER_COMPLETENESS
                          | STATE_MACHINE_SAFETY;
    if (c->arbiters <= nodes / 2 && sim_times(longest_offset(c), 2) >= c->election_timeout)
        invariants |= EVENTUAL_LEADER | EVENTUAL_AGREEMENT;
    sim_assert((invariants & ~mongodb_algorithm.promises) == 0);
    return invariants;
}

static sim_ns patience(const void *config, unsigned)
{
    const struct mongodb_config *c = config;
    return sim_add(c->election_timeout, longest_offset(c));
}

static sim_ns least_patience(const void *config)
{
    return ((const struct mongodb_config *) config)->election_timeout;
}

/* Before the elections that count, the members must notice which of them are down, and the members
 * that were told to step down must be electable again. */
static sim_ns liveness_bound(const void *config, unsigned nodes)
{
    const struct mongodb_config *c = config;
    sim_ns round = sim_add(patience(c, nodes), c->heartbeat_interval);
    sim_ns before
        = sim_add(sim_add(c->heartbeat_timeout, c->step_down_period), c->shutdown_timeout);
    /* Busy members wait up to twice as long in every election. */
    sim_ns busy = sim_times(c->election_timeout, 40);
    return sim_add(sim_add(before, sim_times(round, 20)),
                   detector_delay(&c->detector, c->election_timeout, busy));
}

/* ---- Members --------------------------------------------------------------------------------- */

void mongodb_touch(struct mongodb *m, struct node *self, node_id id)
{
    sim_assert(id < m->count);
    struct mongodb_member *member = &m->members[id];
    bool was_stale = member->stale;
    member->heard_at = node_monotonic(self);
    member->stale = false;
    if (was_stale && m->role == ROLE_LEADER)
        mongodb_arm_liveness(m, self);
}

/* ---- Terms ----------------------------------------------------------------------------------- */

void mongodb_follow(struct mongodb *m, struct node *self, uint64_t term, enum step_down_reason why)
{
    sim_assert(term >= m->term);
    bool led = m->role == ROLE_LEADER;
    sim_assert(!led || m->durable.vote_term == m->term);
    if (led)
        node_step_down(self, m->term, m->stopping ? STEP_DOWN_STOP : why);
    m->role = ROLE_FOLLOWER;
    m->mode = MONGODB_SECONDARY;
    if (term > m->term)
        detector_election(&m->detector, self);
    m->term = term;
    m->primary = mongodb_seen_primary(m);
    sim_assert(m->primary != m->self);
    m->stepping_down = false;
    node_clear_timer(self, MONGODB_TIMER_VOTES);
    node_clear_timer(self, MONGODB_TIMER_LIVENESS);
    node_clear_timer(self, MONGODB_TIMER_CATCHUP);
    node_clear_timer(self, MONGODB_TIMER_STEP_DOWN);
    node_clear_timer(self, MONGODB_TIMER_NOOP);
    node_clear_timer(self, MONGODB_TIMER_SILENCE);
    mongodb_cancel_takeover(m, self);
    mongodb_arm_election(m, self);
    node_follow(self, m->term, m->primary);
}

void mongodb_update_term(struct mongodb *m, struct node *self, uint64_t term)
{
    if (term > m->term)
        mongodb_follow(m, self, term, STEP_DOWN_HIGHER_TERM);
}

/* ---- Callbacks ------------------------------------------------------------------------------- */

static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct mongodb *m = state;
    m->config = config;
    m->self = node_self(self);
    m->count = node_count(self);
    sim_assert(m->count <= MONGODB_MEMBERS_MAX);
    sim_assert(m->config->arbiters < m->count);
    m->role = ROLE_FOLLOWER;
    m->primary = m->sync_source = m->required = m->handoff_target = m->reported_to = NODE_NONE;
    m->durable.voted_for = NODE_NONE;
    if (durable != NULL)
        m->durable = *(const struct mongodb_durable *) durable;
    else
        m->heartbeat_shift = m->noop_shift = node_phase(self, SIM_FOREVER);
    sim_assert(m->durable.vote_term == 0 || m->durable.voted_for < m->count);
    m->term = raft_log_last_term(&m->durable.log);
    if (m->durable.vote_term > m->term)
        m->term = m->durable.vote_term;
    for (node_id id = 0; id < m->count; id++) {
        struct mongodb_member *member = &m->members[id];
        member->asked_at = member->heard_at = MONGODB_NEVER;
        member->sync_source = NODE_NONE;
    }
    m->fetched = mongodb_last(m);
    detector_begin(&m->detector, &m->config->detector, m->config->heartbeat_interval,
                   m->members + m->count);
    mongodb_arm_election(m, self);
    if (m->count == 1) /* nobody else can be the primary */
        node_set_timer(self, MONGODB_TIMER_ELECTION, 0);
    node_follow(self, m->term, NODE_NONE);
    mongodb_send_heartbeats(m, self);
}

static void on_step_up(struct mongodb *m, struct node *self, const struct mongodb_step_up *s)
{
    mongodb_update_term(m, self, s->term);
    sim_assert(s->term <= m->term);
    if (s->term == m->term)
        mongodb_campaign(m, self, MONGODB_STEP_UP_REQUEST);
}

static void on_message(void *state, struct node *self, const struct message *message)
{
    struct mongodb *m = state;
    node_id from = message->from;
    switch ((enum mongodb_message) message->kind) {
    case MONGODB_HEARTBEAT:
        mongodb_on_heartbeat(m, self, from, message->body);
        return;
    case MONGODB_HEARTBEAT_RESPONSE:
        mongodb_on_heartbeat_response(m, self, from, message->body);
        return;
    case MONGODB_REQUEST_VOTES:
        mongodb_on_request_votes(m, self, from, message->body);
        return;
    case MONGODB_VOTE:
        mongodb_on_vote(m, self, from, message->body);
        return;
    case MONGODB_STEP_UP:
        on_step_up(m, self, message->body);
        return;
    case MONGODB_FETCH:
        mongodb_on_fetch(m, self, from, message->body);
        return;
    case MONGODB_BATCH:
        mongodb_on_batch(m, self, from, message->body);
        return;
    case MONGODB_UPDATE_POSITION:
        mongodb_on_update_position(m, self, from, message->body);
        return;
    case MONGODB_MESSAGE_COUNT:
        break;
    }
    sim_unreachable();
}

static void on_timer(void *state, struct node *self, unsigned timer)
{
    struct mongodb *m = state;
    switch ((enum mongodb_timer) timer) {
    case MONGODB_TIMER_ELECTION:
        mongodb_campaign(m, self, MONGODB_ELECTION_TIMEOUT);
        return;
    case MONGODB_TIMER_HEARTBEAT:
        mongodb_on_heartbeat_timer(m, self);
        return;
    case MONGODB_TIMER_TAKEOVER:
        sim_assert(m->takeover != 0);
        mongodb_campaign(m, self, m->takeover);
        return;
    case MONGODB_TIMER_VOTES:
        mongodb_lose(m, self);
        return;
    case MONGODB_TIMER_LIVENESS:
        mongodb_check_liveness(m, self);
        return;
    case MONGODB_TIMER_CATCHUP:
        mongodb_end_catchup(m, self);
        return;
    case MONGODB_TIMER_SYNC:
        mongodb_sync_timeout(m, self);
        return;
    case MONGODB_TIMER_STEP_DOWN:
        mongodb_give_up_step_down(m);
        return;
    case MONGODB_TIMER_NOOP:
        mongodb_write_noop(m, self);
        return;
    case MONGODB_TIMER_SILENCE:
        mongodb_on_silence(m, self);
        return;
    case MONGODB_TIMER_SHUTDOWN:
        mongodb_end_shutdown(m, self);
        return;
    case MONGODB_TIMER_COUNT:
        break;
    }
    sim_unreachable();
}

static void on_admin(void *state, struct node *self, enum admin_command command, node_id target)
{
    struct mongodb *m = state;
    switch (command) {
    case ADMIN_TRANSFER:
        mongodb_begin_step_down(m, self, target);
        return;
    case ADMIN_STOP:
        mongodb_begin_shutdown(m, self);
        return;
    case ADMIN_FORGET_LEADER: /* MongoDB has no such command */
        return;
    }
    sim_unreachable();
}

static struct node_view view(const void *state)
{
    const struct mongodb *m = state;
    bool voted = m->durable.vote_term == m->term;
    sim_assert(m->role != ROLE_LEADER || m->primary == m->self);
    return (struct node_view){.role = (enum role) m->role,
                              .leader = m->primary,
                              .voted_for = voted ? m->durable.voted_for : NODE_NONE,
                              .term = m->term,
                              .last_index = raft_log_last(&m->durable.log),
                              .last_term = raft_log_last_term(&m->durable.log),
                              .commit_index = m->durable.log.commit,
                              .commit_term = m->durable.log.commit_term};
}

static const struct timing_advice timing[] = {
    {.rule = TIMING_ROUND_TRIP, .time.option = "election_timeout"},
    {.rule = TIMING_ROUND_TRIP, .time.option = "heartbeat_timeout"},
    {.rule = TIMING_INTERVAL, .time.option = "heartbeat_interval"},
    {.rule = TIMING_END},
};

static const struct timer_words timer_words[] = {
    {.timer = "election", .detects = true},
    {.timer = "takeover"},
    {.timer = "heartbeat"},
    {.timer = NULL},
};

static const char *obstacle(const void *state, const struct node *self)
{
    const struct mongodb *m = state;
    if (mongodb_is_arbiter(m, m->self))
        return "an arbiter holds no data";
    if (!mongodb_may_lead(m, self, m->self))
        return "the priority is 0";
    uint32_t holders = 0;
    for (node_id id = 0; id < m->count; id++)
        holders += !mongodb_is_arbiter(m, id) && (id == m->self || m->members[id].up);
    return m->mode == MONGODB_WRITABLE && m->config->arbiters > 0
                   && holders < mongodb_write_majority(m)
               ? "too few members with data are left, and an arbiter acknowledges no writes"
               : NULL;
}

static enum vote_mark vote_mark(unsigned kind, const void *body)
{
    if (kind == MONGODB_VOTE)
        return (enum vote_mark)((const struct mongodb_vote *) body)->mark;
    return kind == MONGODB_REQUEST_VOTES ? VOTE_REQUEST : VOTE_UNRELATED;
}

static const struct algorithm_words words = {
    .obstacle = obstacle,
    .timers = timer_words,
    .vote_mark = vote_mark,
    .silence = "{node} heard from no leader for {election_timeout}.",
    .gave_up = "it no longer heard from a majority",
};

const struct algorithm mongodb_algorithm = {
    .name = "mongodb",
    .all_to_all = true,
    .title = "MongoDB replica set",
    .origin = "MongoDB 3.2",
    .about
    = "Raft's elections with a dry run before them. All members exchange heartbeats, and "
      "secondaries fetch the oplog. A member with a higher priority takes over. Catch-up: a new "
      "primary accepts no writes until each other member has answered a heartbeat or counts as "
      "down, and until the primary has their newer operations. So next to a dead machine, the "
      "first write can come up to heartbeat_timeout after the election. The effect of the write "
      "rate: each write that a secondary receives restarts its election timeout. With many writes "
      "a second, a crash therefore leaves the set without a primary for up to heartbeat_interval "
      "longer, and the new primary is more likely to wait for a second heartbeat_timeout. Differs "
      "from MongoDB: without `system: mongodb`, `cluster.priorities` are one lower (0 is MongoDB's "
      "default of 1, and a member with a negative priority never leads); every member votes, not "
      "at most 7; and a secondary "
      "chooses the primary or the newest member as its sync source, not the nearest. Not modelled: "
      "initial sync and membership changes.",
    .source = "MongoDB 5.0 to 8.0, protocol version 1: src/mongo/db/repl; Zhou and Mu, NSDI 2021",
    .tolerates = "crashes of a minority, loss, delay, partitions, most partial partitions, pauses",
    .tunable = "election_timeout heartbeat_timeout",
    .options = options,
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct mongodb_config),
    .messages = messages,
    .message_count = MONGODB_MESSAGE_COUNT,
    .timers = timers,
    .timer_count = MONGODB_TIMER_COUNT,
    .words = &words,
    .durable_size = sizeof(struct mongodb_durable),
    .annex_size = RAFT_LOG_ANNEX,
    .promises = ELECTION_SAFETY | VOTE_ONCE | LEADER_HAS_QUORUM | LEADER_COMPLETENESS
                | STATE_MACHINE_SAFETY | EVENTUAL_LEADER | EVENTUAL_AGREEMENT,
    .assumptions = ASSUMES_DURABLE_STORAGE | ASSUMES_CLEAN_CUT,
    .state_size = state_size,
    .check = check,
    .promises_with = promises_with,
    .patience = patience,
    .least_patience = least_patience,
    .liveness_bound = liveness_bound,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .on_admin = on_admin,
    .on_operation = mongodb_on_operation,
    .on_disconnect = mongodb_on_disconnect,
    .view = view,
    .natural_guard = guard_by_quorum,
    .timing = timing,
    .refuses_clients = true,
    .instead_of_priority_0 = "here, all priorities are one lower than in rs.conf, so write -1 for "
                             "a member that must never lead",
    .obeys = OBEYS_TRANSFER | OBEYS_CAMPAIGN | OBEYS_MANUAL_CAMPAIGNS,
    .on_campaign = mongodb_on_campaign,
    .facts = &mongodb_facts,
};
