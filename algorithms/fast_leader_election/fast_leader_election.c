/* ZooKeeper's fast leader election (apache/zookeeper, FastLeaderElection): options, and what
 * happens on each event.
 *
 * A server that looks for a leader sends all others its vote: at first for itself, later for the
 * best candidate that it has heard of, compared by epoch, then zxid, then id. When a quorum agrees
 * on a vote, the server waits a moment for a better one, and then decides. So the most advanced
 * server is found without random timeouts. But nothing is promised yet: that is the task of Zab. Of
 * Zab this model contains:
 *  - discovery (FOLLOWERINFO, LEADERINFO, ACKEPOCH): a quorum accepts an epoch above all that it
 *    has accepted before. The epoch is the term, and accepting it is the vote.
 *  - synchronization (NEWLEADER): a quorum takes over the leader's history.
 *  - broadcast (PROPOSAL, ACK, COMMIT), of which only positions in the log matter.
 *  - pings, tickTime, initLimit and syncLimit.
 *
 * Differs from ZooKeeper 3.9:
 *  - In discovery and synchronization, a follower repeats its last message after `retransmission`,
 *    because without `transport: tcp` nobody else repeats lost packets. A process that does not
 *    lead refuses connections, and a process that gives up closes its own (CLOSED). Only with
 *    `transport: tcp`, the followers notice at once that a process was killed. When a host crashes
 *    nobody closes connections, so followers notice after syncLimit ticks.
 *  - Either server opens an election connection. In ZooKeeper, the one with the lower id asks the
 *    other one to do that.
 *  - Synchronization always sends the whole log, and takes `sync_time` whatever a follower lacks.
 *  - A follower may estimate the leader's silence by phi accrual (off by default).
 *  - Not modelled: observers, reconfiguration, sessions, and a leader that gives up early because
 *    its voters look for a leader again. */
#include "algorithms/fast_leader_election/fast_leader_election.h"
#include "algorithms/shared/guard.h"
#include "sim/words.h"

static const struct field options[] = {
    FIELD(struct fle_config, tick_time, FIELD_DURATION, "2s",
          "length of a tick; in each tick the leader pings twice, and checks once that a quorum "
          "follows it",
          "tickTime, as in zoo_sample.cfg"),
    FIELD(struct fle_config, init_limit, FIELD_COUNT, "10",
          "longest time, in ticks, for each step of discovery and synchronization",
          "initLimit, as in zoo_sample.cfg"),
    FIELD(struct fle_config, sync_limit, FIELD_COUNT, "5",
          "silence, in ticks, after which a follower leaves its leader, and after which a leader "
          "stops counting a follower. The leader also drops a follower that has not acknowledged a "
          "write for this long, as with a stalled disk",
          "syncLimit, as in zoo_sample.cfg"),
    FIELD(struct fle_config, finalize_wait, FIELD_DURATION, "200ms",
          "how long a server waits for a better vote once a quorum agrees with its own",
          "FastLeaderElection.finalizeWait"),
    FIELD(struct fle_config, min_notification_interval, FIELD_DURATION, "200ms",
          "silence after which a server repeats its vote for the first time; the wait then doubles "
          "each time",
          "zookeeper.fastleader.minNotificationInterval"),
    FIELD(struct fle_config, max_notification_interval, FIELD_DURATION, "60s",
          "longest wait before a server repeats its vote",
          "zookeeper.fastleader.maxNotificationInterval"),
    FIELD(struct fle_config, leader_connect_delay, FIELD_DURATION, "100ms",
          "wait after a refused connection; a follower tries five times",
          "zookeeper.leaderConnectDelayDuringRetryMs"),
    FIELD(struct fle_config, retransmission, FIELD_DURATION, "200ms",
          "wait before a connecting follower repeats its last message; the wait then grows",
          "TCP: the shortest timeout in Linux"),
    FIELD(struct fle_config, exit_delay, FIELD_DURATION, "0s",
          "a server that is told to stop does nothing for this time, and only then closes its "
          "connections. Java waits 31 times for 10 ms for threads that are in system calls",
          "HotSpot: VM_Exit::wait_for_threads_in_native_to_block"),
    FIELD_WORDS(struct fle_config, initial_zxid, FIELD_COUNTS, "equal", initial_log_words,
                "transactions in each server's log at the start: none (equal); or n1 none, n2 one, "
                "n3 two and so on (distinct); or a list; all of epoch 1",
                "FastLeaderElection.totalOrderPredicate"),
    TIMEOUTS_OPTION(struct fle_config, detector.estimated, detector_fixed_or_phi, "fixed",
                    "how a follower chooses the silence after which it leaves its leader: fixed is "
                    "sync_limit ticks; phi_accrual takes less if the pings are regular",
                    "Learner; Hayashibara 2004"),
    PHI_OPTIONS(struct fle_config, detector.phi),
    FIELD(struct fle_config, sync_time, FIELD_DURATION, "0s",
          "how long a follower needs to sync with the leader, each time it joins. If that exceeds "
          "init_limit ticks, it never joins",
          "Learner.syncWithLeader; LearnerHandler waits initLimit for its acknowledgement"),
    FIELD(struct fle_config, election_connect_timeout, FIELD_DURATION, "0s",
          "with `transport: tcp`, votes have their own connections, and a server gives up opening "
          "one after this time. An open one has no timeout, so after a partition, votes wait for "
          "TCP's next retransmission: up to 2 minutes. 0s: two servers share one connection",
          "zookeeper.cnxTimeout: 5s; QuorumCnxManager: setSockOpts(), RecvWorker"),
};

static const struct field vote_fields[] = {
    MESSAGE_FIELD(struct fle_vote, leader, FIELD_NODE),
    MESSAGE_FIELD(struct fle_vote, zxid_epoch, FIELD_COUNT),
    MESSAGE_FIELD(struct fle_vote, zxid, FIELD_COUNT),
    MESSAGE_FIELD(struct fle_vote, round, FIELD_TERM),
    MESSAGE_FIELD(struct fle_vote, peer_epoch, FIELD_TERM),
    MESSAGE_FIELD(struct fle_vote, state, FIELD_COUNT),
    MESSAGE_FIELD(struct fle_vote, again, FIELD_BOOL),
};
#define CONNECTION(type) MESSAGE_FIELD(type, connection, FIELD_UINT64)
#define EPOCH(type) MESSAGE_FIELD(type, epoch, FIELD_TERM)
static const struct field epoch_fields[] = {CONNECTION(struct fle_epoch), EPOCH(struct fle_epoch)};
static const struct field ack_epoch_fields[] = {
    CONNECTION(struct fle_ack_epoch),
    EPOCH(struct fle_ack_epoch),
    MESSAGE_FIELD(struct fle_ack_epoch, current_epoch, FIELD_TERM),
    MESSAGE_FIELD(struct fle_ack_epoch, zxid_epoch, FIELD_COUNT),
    MESSAGE_FIELD(struct fle_ack_epoch, zxid, FIELD_COUNT),
    MESSAGE_FIELD(struct fle_ack_epoch, counts, FIELD_BOOL),
};
static const struct field history_fields[] = {
    CONNECTION(struct fle_history),
    EPOCH(struct fle_history),
    MESSAGE_FIELD(struct fle_history, last, FIELD_COUNT),
    MESSAGE_FIELD(struct fle_history, committed, FIELD_COUNT),
};
static const struct field proposal_fields[] = {
    CONNECTION(struct fle_proposal),
    EPOCH(struct fle_proposal),
    MESSAGE_FIELD(struct fle_proposal, previous, FIELD_COUNT),
    MESSAGE_FIELD(struct fle_proposal, last, FIELD_COUNT),
    MESSAGE_FIELD(struct fle_proposal, committed, FIELD_COUNT),
};
static const struct field position_fields[] = {
    CONNECTION(struct fle_position),
    EPOCH(struct fle_position),
    MESSAGE_FIELD(struct fle_position, last, FIELD_COUNT),
    MESSAGE_FIELD(struct fle_position, committed, FIELD_COUNT),
};
static const struct field closed_fields[] = {
    CONNECTION(struct fle_closed),
    MESSAGE_FIELD(struct fle_closed, refused, FIELD_BOOL),
};
static const struct field flushed_fields[] = {
    EPOCH(struct fle_flushed),
    MESSAGE_FIELD(struct fle_flushed, last, FIELD_COUNT),
};

static const struct message_kind messages[FLE_MESSAGE_COUNT] = {
    [FLE_NOTIFICATION] = MESSAGE("Notification", struct fle_vote, vote_fields, true),
    [FLE_FOLLOWER_INFO] = MESSAGE("FOLLOWERINFO", struct fle_epoch, epoch_fields, true),
    [FLE_LEADER_INFO] = MESSAGE("LEADERINFO", struct fle_epoch, epoch_fields, true),
    [FLE_ACK_EPOCH] = MESSAGE("ACKEPOCH", struct fle_ack_epoch, ack_epoch_fields, true),
    [FLE_NEW_LEADER] = MESSAGE("NEWLEADER", struct fle_history, history_fields, true),
    [FLE_ACK_NEW_LEADER] = MESSAGE("ACK_NEWLEADER", struct fle_position, position_fields, true),
    [FLE_UP_TO_DATE] = MESSAGE("UPTODATE", struct fle_position, position_fields, true),
    [FLE_PROPOSAL] = MESSAGE("PROPOSAL", struct fle_proposal, proposal_fields, false),
    [FLE_ACK] = MESSAGE("ACK", struct fle_position, position_fields, false),
    [FLE_COMMIT] = MESSAGE("COMMIT", struct fle_position, position_fields, false),
    [FLE_PING] = MESSAGE("PING", struct fle_position, position_fields, false),
    [FLE_CLOSED] = MESSAGE("CLOSED", struct fle_closed, closed_fields, true),
    [FLE_FLUSHED] = MESSAGE("Flushed", struct fle_flushed, flushed_fields, false),
    [FLE_CONNECT] = MESSAGE("Connect", struct fle_epoch, epoch_fields, false),
};

static const char *const timers[] = {"notification", "limit", "tick", "resend", "exit"};

static size_t state_size(const void *config, unsigned)
{
    const struct fle_config *c = config;
    return sizeof(struct fle) + detector_size(&c->detector);
}

static size_t workspace_size(const void *, unsigned nodes)
{
    return sizeof(struct fle_workspace) + nodes * sizeof(struct fle_peer);
}

static const char *check(const void *config, unsigned, const char **option)
{
    const struct fle_config *c = config;
    const struct {
        const char *name;
        int64_t value;
    } amounts[] = {{"init_limit", c->init_limit},
                   {"sync_limit", c->sync_limit},
                   {"finalize_wait", c->finalize_wait},
                   {"min_notification_interval", c->min_notification_interval},
                   {"leader_connect_delay", c->leader_connect_delay},
                   {"retransmission", c->retransmission}};
    for (size_t i = 0; i < sizeof amounts / sizeof *amounts; i++) {
        *option = amounts[i].name;
        if (amounts[i].value <= 0)
            return "must be greater than 0";
    }
    *option = "tick_time";
    if (c->tick_time < MILLISECOND)
        return "must be at least 1ms";
    *option = "max_notification_interval";
    if (c->max_notification_interval < c->min_notification_interval)
        return "must not be shorter than min_notification_interval";
    return detector_check(&c->detector, option);
}

static sim_ns patience(const void *config, unsigned)
{
    const struct fle_config *c = config;
    return sim_times(c->tick_time, c->sync_limit);
}

/* The longest silence of a server that looks for a leader, a leader that loses its quorum, and
 * three steps until the next leader has one; all this three times. */
static sim_ns liveness_bound(const void *config, unsigned)
{
    const struct fle_config *c = config;
    sim_ns ticks = sim_times(c->tick_time, 3 * (int64_t) c->init_limit + c->sync_limit + 2);
    sim_ns silence = sim_add(c->max_notification_interval, c->finalize_wait);
    return sim_times(sim_add(ticks, silence), 3);
}

static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct fle *f = state;
    f->config = config;
    f->self = node_self(self);
    f->count = node_count(self);
    f->decision.leader = NODE_NONE;
    detector_begin(&f->detector, &f->config->detector, f->config->tick_time / 2, f->room);
    if (durable != NULL) {
        f->durable = *(const struct fle_durable *) durable;
    } else if (!node_was_wiped(self) /* a crash before the first sync keeps `initial_zxid` */
               && raft_log_begin(&f->durable.log, &f->config->initial_zxid, f->self)) {
        f->durable.accepted_epoch = f->durable.current_epoch = 1;
        node_persist(self, &f->durable);
    }
    f->history_epoch = f->durable.current_epoch;
    sim_assert(f->durable.current_epoch <= f->durable.accepted_epoch);
    f->flushed = raft_log_last(&f->durable.log);
    fle_look(f, self);
}

void fle_flush(struct fle *f, struct node *self)
{
    sim_assert(f->flushed <= raft_log_last(&f->durable.log));
    struct fle_flushed m = {f->epoch, raft_log_last(&f->durable.log)};
    if (f->flushing) {
        f->unflushed = true;
        return;
    }
    f->flushing = true;
    f->unflushed = false;
    node_persist(self, &f->durable);
    node_send_after_sync(self, f->self, FLE_FLUSHED, &m);
}

static void on_flushed(struct fle *f, struct node *self, const struct fle_flushed *m)
{
    if (!f->flushing || m->epoch != f->epoch || m->last > raft_log_last(&f->durable.log))
        return; /* this write began before the server looked for a leader */
    f->flushing = false;
    f->flushed = m->last;
    if (f->unflushed)
        fle_flush(f, self);
    if (f->state == FLE_LEADING)
        fle_on_leader_flushed(f, self);
    else if (f->state == FLE_FOLLOWING)
        fle_on_follower_flushed(f, self);
}

static void on_leaders_packet(struct fle *f, struct node *self, const struct message *m)
{
    sim_assert(m->from != f->self);
    switch ((enum fle_message) m->kind) {
    case FLE_LEADER_INFO:
        fle_on_leader_info(f, self, m->body);
        return;
    case FLE_NEW_LEADER:
        fle_on_new_leader(f, self, m->body);
        return;
    case FLE_UP_TO_DATE:
        fle_on_up_to_date(f, self, m->body);
        return;
    case FLE_PROPOSAL:
        fle_on_proposal(f, self, m->body);
        return;
    case FLE_COMMIT:
    case FLE_PING:
        fle_on_commit(f, self, m->body, m->kind == FLE_PING);
        return;
    case FLE_CLOSED:
        fle_on_leader_closed(f, self, m->body);
        return;
    case FLE_NOTIFICATION:
    case FLE_FOLLOWER_INFO:
    case FLE_ACK_EPOCH:
    case FLE_ACK_NEW_LEADER:
    case FLE_ACK:
    case FLE_FLUSHED:
    case FLE_CONNECT:
    case FLE_MESSAGE_COUNT:
        return;
    }
    sim_unreachable();
}

static void on_learners_packet(struct fle *f, struct node *self, const struct message *m)
{
    /* a leader acknowledges its own history */
    sim_assert(m->from != f->self || m->kind == FLE_ACK_NEW_LEADER);
    switch ((enum fle_message) m->kind) {
    case FLE_ACK_EPOCH:
        fle_on_ack_epoch(f, self, m->from, m->body);
        return;
    case FLE_ACK_NEW_LEADER:
        fle_on_ack_new_leader(f, self, m->from, m->body);
        return;
    case FLE_ACK:
        fle_on_ack(f, self, m->from, m->body);
        return;
    case FLE_PING:
        fle_on_pong(f, self, m->from, m->body);
        return;
    case FLE_CLOSED:
        fle_on_learner_closed(f, self, m->from, m->body);
        return;
    case FLE_NOTIFICATION:
    case FLE_FOLLOWER_INFO:
    case FLE_LEADER_INFO:
    case FLE_NEW_LEADER:
    case FLE_UP_TO_DATE:
    case FLE_PROPOSAL:
    case FLE_COMMIT:
    case FLE_FLUSHED:
    case FLE_CONNECT:
    case FLE_MESSAGE_COUNT:
        return;
    }
    sim_unreachable();
}

static void on_message(void *state, struct node *self, const struct message *m)
{
    struct fle *f = state;
    if (f->exiting)
        return;
    if (m->kind == FLE_NOTIFICATION)
        fle_on_notification(f, self, m->from, m->body);
    else if (m->kind == FLE_FOLLOWER_INFO)
        fle_on_follower_info(f, self, m->from, m->body);
    else if (m->kind == FLE_FLUSHED)
        on_flushed(f, self, m->body);
    else if (f->state == FLE_LEADING)
        on_learners_packet(f, self, m);
    else if (f->state == FLE_FOLLOWING && m->from == f->decision.leader)
        on_leaders_packet(f, self, m);
}

/* The limit is over: a follower has not heard from its leader, or a leader has no quorum yet. */
static void on_limit(struct fle *f, struct node *self)
{
    sim_assert(f->state != FLE_LOOKING);
    if (f->state == FLE_LEADING)
        fle_end_leading(f, self, STEP_DOWN_LOST_QUORUM);
    else
        fle_leave_leader(f, self);
    fle_look(f, self);
}

/* A process that ends closes its connections. */
static void end_process(struct fle *f, struct node *self)
{
    if (f->state == FLE_LEADING)
        fle_end_leading(f, self, STEP_DOWN_STOP);
    else if (f->state == FLE_FOLLOWING)
        fle_leave_leader(f, self);
    node_exit(self);
}

/* ZooKeeper has no shutdown hook, so Java halts all its threads at once. */
static void begin_exit(struct fle *f, struct node *self)
{
    if (f->state == FLE_LEADING)
        fle_stop_serving(f, self, STEP_DOWN_STOP);
    f->exiting = true;
    node_follow(self, f->durable.accepted_epoch, NODE_NONE);
    for (unsigned timer = 0; timer < FLE_TIMER_EXIT; timer++)
        node_clear_timer(self, timer);
    node_set_timer(self, FLE_TIMER_EXIT, f->config->exit_delay);
}

static void on_timer(void *state, struct node *self, unsigned timer)
{
    struct fle *f = state;
    switch ((enum fle_timer) timer) {
    case FLE_TIMER_NOTIFICATION:
        fle_on_notification_timer(f, self);
        return;
    case FLE_TIMER_LIMIT:
        on_limit(f, self);
        return;
    case FLE_TIMER_TICK:
        fle_on_tick(f, self);
        return;
    case FLE_TIMER_RESEND:
        fle_on_resend(f, self);
        return;
    case FLE_TIMER_EXIT:
        end_process(f, self);
        return;
    }
    sim_unreachable();
}

static void on_disconnect(void *state, struct node *self, node_id peer)
{
    struct fle *f = state;
    if (f->exiting)
        return;
    if (f->state == FLE_LEADING)
        fle_on_learner_gone(f, self, peer);
    else if (f->state == FLE_FOLLOWING && peer == f->decision.leader)
        fle_on_leader_gone(f, self);
}

/* ZooKeeper has no transfer of leadership. */
static void on_admin(void *state, struct node *self, enum admin_command command, node_id)
{
    struct fle *f = state;
    if (command != ADMIN_STOP || f->exiting)
        return;
    if (f->config->exit_delay == 0)
        end_process(f, self);
    else
        begin_exit(f, self);
}

static struct node_view view(const void *state)
{
    const struct fle *f = state;
    bool broadcast = f->phase == FLE_BROADCAST;
    sim_assert(f->state != FLE_LEADING || !broadcast || f->leader == f->self);
    sim_assert(f->history_epoch <= f->durable.accepted_epoch);
    enum role role = f->candidate ? ROLE_CANDIDATE : ROLE_PRE_CANDIDATE;
    if (f->state == FLE_FOLLOWING || f->exiting)
        role = ROLE_FOLLOWER;
    else if (f->state == FLE_LEADING)
        role = broadcast ? ROLE_LEADER : ROLE_CANDIDATE;
    return (struct node_view){.role = role,
                              .leader = f->exiting ? NODE_NONE : f->leader,
                              .voted_for = NODE_NONE,
                              .term = f->durable.accepted_epoch,
                              .last_index = raft_log_last(&f->durable.log),
                              .last_term = f->history_epoch,
                              .commit_index = f->durable.log.commit,
                              .commit_term = f->durable.log.commit_term};
}

/* A server of weight 0 is an observer, and has no vote. */
static struct leader_needs needs(const void *, unsigned)
{
    return (struct leader_needs){.what = NEEDS_WEIGHT};
}

/* QuorumCnxManager: RecvWorker reads without a timeout, and tcpKeepAlive is off by default. */
static sim_ns election_connect_timeout(const void *config)
{
    return ((const struct fle_config *) config)->election_connect_timeout;
}

static sim_ns time_to_join(const void *config)
{
    const struct fle_config *c = config;
    return sim_times(c->tick_time, c->init_limit);
}

static const struct timing_advice timing[] = {
    {.rule = TIMING_INTERVAL, .time.option = "tick_time"},
    {.rule = TIMING_JOIN,
     .time.option = "sync_time",
     .limit = {"tick_time", time_to_join, "initLimit times tickTime"}},
    {.rule = TIMING_END},
};

static const struct timer_words timer_words[] = {
    {.timer = "limit", .event = "{node} stopped waiting for a leader", .detects = true},
    {.timer = "tick", .event = "{node} checked its followers"},
    {.timer = "notification", .event = "{node} stopped waiting for further votes"},
    {.timer = NULL},
};

static const struct algorithm_words words = {
    .timers = timer_words,
    .silence = "{node} heard from no leader for {sync_limit} times {tick_time}.",
};

const struct algorithm fast_leader_election_algorithm = {
    .name = "fast_leader_election",
    .title = "Fast leader election",
    .origin = "Apache ZooKeeper",
    .about
    = "ZooKeeper's election. Servers exchange votes until a quorum agrees on the server with the "
      "most advanced history. That server leads once a quorum has accepted its epoch and its "
      "history. A server that has accepted a later epoch, from a leader that never led, does not "
      "follow until the next election. Not modelled: observers, membership changes, client "
      "sessions, and a leader that resigns early because its voters look for a leader again.",
    .source
    = "Apache ZooKeeper 3.9: FastLeaderElection, Leader, LearnerHandler, Learner; Junqueira, "
      "Reed and Serafini 2011 (Zab)",
    .tolerates = "crashes of a minority, loss, delay, full partitions, pauses",
    .tunable = "tick_time",
    .options = options,
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct fle_config),
    .messages = messages,
    .message_count = FLE_MESSAGE_COUNT,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .words = &words,
    .durable_size = sizeof(struct fle_durable),
    .annex_size = RAFT_LOG_ANNEX,
    /* No EVENTUAL_AGREEMENT: Learner refuses a leader whose epoch is lower than the accepted one,
     * and Leader raises its epoch only until it has a quorum. */
    .promises = ELECTION_SAFETY | VOTE_ONCE | TERM_MONOTONIC | LEADER_HAS_QUORUM
                | LEADER_COMPLETENESS | STATE_MACHINE_SAFETY | EVENTUAL_LEADER,
    .assumptions = ASSUMES_DURABLE_STORAGE | ASSUMES_CLEAN_CUT,
    .state_size = state_size,
    .workspace_size = workspace_size,
    .check = check,
    .all_to_all = true,
    .patience = patience,
    .liveness_bound = liveness_bound,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .on_admin = on_admin,
    .on_operation = fle_on_operation,
    .view = view,
    .needs = needs,
    .on_disconnect = on_disconnect,
    .natural_guard = guard_by_quorum,
    .timing = timing,
    .view_lacks = VIEW_VOTE,
    .second_connection_timeout = election_connect_timeout,
    .second_connection_kind = FLE_NOTIFICATION,
    .facts = &fast_leader_election_facts,
};
