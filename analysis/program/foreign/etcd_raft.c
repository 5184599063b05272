/* etcd's Raft library as an algorithm: options, messages, events. etcd_raft_load.c calls the
 * unmodified library, and etcd_raft_ready.c carries out its answers. */
#include "analysis/program/foreign/etcd_raft.h"

#include <string.h>

#include "algorithms/shared/family_facts.h"
#include "algorithms/shared/guard.h"
#include "analysis/program/foreign/etcd_raft_server.h"

#define BOOTSTRAP 1u /* index and term of the snapshot that names the members */
#define LOG_MAX (DISK_RUNS_MAX - 80)
#define TICKS_MAX 1000000u

#define OPTION(field, type, default, about, source)                                                \
    FIELD(struct etcd_raft_config, field, type, default, about, source)
static const struct field options[] = {
    OPTION(tick_interval, FIELD_DURATION, "100ms",
           "how often the server calls the library's Tick()", "etcd --heartbeat-interval"),
    OPTION(tick_offset, FIELD_RANGE, "0ns..0ns",
           "delay of the first tick; each server draws its own; 0: from 0 to tick_interval, "
           "because processes start at different times",
           "time.NewTicker()"),
    OPTION(election_ticks, FIELD_COUNT, "10",
           "ticks without a leader until a follower becomes a candidate: a random number from this "
           "one up to its double, minus one",
           "raft.Config.ElectionTick; etcd --election-timeout"),
    OPTION(heartbeat_ticks, FIELD_COUNT, "1", "ticks between two heartbeats of a leader",
           "raft.Config.HeartbeatTick"),
    OPTION(pre_vote, FIELD_BOOL, "false", "ask for votes before raising the term",
           "raft.Config.PreVote; etcd --pre-vote: false in 3.4, true from 3.5 on"),
    OPTION(check_quorum, FIELD_BOOL, "true",
           "a leader steps down if no quorum answers; followers of a live leader ignore candidates",
           "raft.Config.CheckQuorum; etcd: always"),
    OPTION(stop_transfers, FIELD_BOOL, "true",
           "a leader that is stopped hands leadership over first", "etcdserver Stop()"),
    OPTION(snapshot_count, FIELD_COUNT, "1000", "a snapshot is taken after so many applied entries",
           "etcd --snapshot-count: 100000; a simulated disk is smaller"),
    OPTION(snapshot_catch_up, FIELD_COUNT, "100",
           "older entries that stay in the log after a snapshot", "etcd: 5000"),
    OPTION(snapshot_ticks, FIELD_COUNT, "50",
           "ticks after which an unanswered snapshot counts as lost",
           "ReportSnapshot(); etcd's transport: 5 s"),
};

#define PART(name, type) MESSAGE_FIELD(struct etcd_message, name, type)
static const struct field app_fields[] = {
    PART(term, FIELD_TERM),     PART(index, FIELD_COUNT),  PART(log_term, FIELD_COUNT),
    PART(entries, FIELD_COUNT), PART(commit, FIELD_COUNT),
};
static const struct field app_resp_fields[] = {
    PART(term, FIELD_TERM),
    PART(index, FIELD_COUNT),
    PART(reject, FIELD_BOOL),
    PART(reject_hint, FIELD_COUNT),
};
static const struct field vote_fields[] = {
    PART(term, FIELD_TERM),
    PART(index, FIELD_COUNT),
    PART(log_term, FIELD_COUNT),
    PART(transfer, FIELD_BOOL),
};
static const struct field vote_resp_fields[] = {
    PART(term, FIELD_TERM),
    PART(reject, FIELD_BOOL),
};
static const struct field heartbeat_fields[] = {
    PART(term, FIELD_TERM),
    PART(commit, FIELD_COUNT),
};
static const struct field snap_fields[] = {
    PART(term, FIELD_TERM),
    PART(snapshot_index, FIELD_COUNT),
    PART(snapshot_term, FIELD_COUNT),
};
static const struct field term_fields[] = {
    PART(term, FIELD_TERM),
};
static const struct field snap_received_fields[] = {
    MESSAGE_FIELD(struct etcd_raft_snap_received, index, FIELD_COUNT),
};
static const struct field synced_fields[] = {
    MESSAGE_FIELD(struct etcd_raft_synced, writes, FIELD_COUNT),
};
static const char *const defects[]
    = {"none", "the library panicked",
       "the library panicked: its log was corrupted, truncated, or lost",
       "the log has entries of more terms than the simulated disk can hold", NULL};
static const struct field failed_fields[] = {
    {.name = "defect", .type = FIELD_CHOICE, .choices = defects},
};

/* The body of a message without entries is shorter. */
#define HEAD_SIZE offsetof(struct etcd_message, runs)
#define HEAD(name, fields, for_election)                                                           \
    {                                                                                              \
        name, HEAD_SIZE, fields, sizeof fields / sizeof *fields, for_election                      \
    }
static const struct message_kind messages[ETCD_RAFT_MESSAGE_COUNT] = {
    [MESSAGE_APP] = MESSAGE("MsgApp", struct etcd_message, app_fields, false),
    [MESSAGE_APP_RESP] = HEAD("MsgAppResp", app_resp_fields, false),
    [MESSAGE_VOTE] = HEAD("MsgVote", vote_fields, true),
    [MESSAGE_VOTE_RESP] = HEAD("MsgVoteResp", vote_resp_fields, true),
    [MESSAGE_PRE_VOTE] = HEAD("MsgPreVote", vote_fields, true),
    [MESSAGE_PRE_VOTE_RESP] = HEAD("MsgPreVoteResp", vote_resp_fields, true),
    [MESSAGE_HEARTBEAT] = HEAD("MsgHeartbeat", heartbeat_fields, false),
    [MESSAGE_HEARTBEAT_RESP] = HEAD("MsgHeartbeatResp", term_fields, false),
    [MESSAGE_SNAP] = HEAD("MsgSnap", snap_fields, false),
    [MESSAGE_SNAP_RECEIVED]
    = MESSAGE("SnapshotReceived", struct etcd_raft_snap_received, snap_received_fields, false),
    [MESSAGE_TIMEOUT_NOW] = HEAD("MsgTimeoutNow", term_fields, true),
    [MESSAGE_TRANSFER_LEADER] = HEAD("MsgTransferLeader", term_fields, true),
    [MESSAGE_SYNCED] = MESSAGE("Synced", struct etcd_raft_synced, synced_fields, false),
    [MESSAGE_FAILED] = MESSAGE("Failed", struct etcd_raft_failed, failed_fields, false),
};

static const struct message_alias aliases[] = {
    {"AppendEntries", "MsgApp"},
    {"AppendEntries", "MsgHeartbeat"},
    {"AppendEntriesResponse", "MsgAppResp"},
    {"AppendEntriesResponse", "MsgHeartbeatResp"},
    {"RequestVote", "MsgVote"},
    {"RequestVoteResponse", "MsgVoteResp"},
    {"PreVote", "MsgPreVote"},
    {"PreVoteResponse", "MsgPreVoteResp"},
    {"InstallSnapshot", "MsgSnap"},
    {"TimeoutNow", "MsgTimeoutNow"},
    {NULL, NULL},
};

static const char *const timers[] = {"tick"};

static size_t state_size(const void *, unsigned)
{
    return sizeof(struct etcd_raft);
}

static size_t workspace_size(const void *, unsigned nodes)
{
    return sizeof(struct etcd_raft_server) + nodes * sizeof(uint32_t);
}

static const char *check(const void *config, unsigned, const char **option)
{
    const struct etcd_raft_config *c = config;
    *option = "tick_interval";
    if (c->tick_interval == 0)
        return "must be longer than nothing";
    *option = "heartbeat_ticks";
    if (c->heartbeat_ticks == 0)
        return "must be at least 1";
    if (c->heartbeat_ticks >= c->election_ticks)
        return "must be less than election_ticks";
    *option = "election_ticks";
    if (c->election_ticks > TICKS_MAX)
        return "must be at most 1000000";
    *option = "snapshot_ticks";
    if (c->snapshot_ticks == 0)
        return "must be at least 1";
    *option = "snapshot_catch_up";
    if (c->snapshot_catch_up == 0)
        return "must be at least 1";
    *option = "snapshot_count";
    if (c->snapshot_count == 0)
        return "must be at least 1";
    if (c->snapshot_count > LOG_MAX || c->snapshot_catch_up > LOG_MAX - c->snapshot_count)
        return "must be at most 1200 together with snapshot_catch_up";
    *option = NULL;
    return etcd_raft_load();
}

static int64_t drift_bound(const void *)
{
    return INT64_MAX; /* the algorithm does not depend on clocks */
}

static sim_ns patience(const void *config, unsigned)
{
    const struct etcd_raft_config *c = config;
    return sim_times(c->tick_interval, 2 * (int64_t) c->election_ticks);
}

static sim_ns liveness_bound(const void *config, unsigned nodes)
{
    const struct etcd_raft_config *c = config;
    return sim_times(
        sim_add(patience(config, nodes), sim_add(c->tick_interval, c->tick_offset.max)), 20);
}

/* ---- Events ---------------------------------------------------------------------------------- */

/* The arguments and results of a call. They are large, and not needed after a callback. */
static _Thread_local struct etcd_call call;

/* A stopping server of etcd waits for the new leader, but only for a limited time. */
static bool may_end(const struct etcd_raft_server *s, struct node *self)
{
    if (s->state == ETCD_LEADER)
        return s->transferee == 0;
    return (s->lead != 0 && s->lead != node_self(self) + 1) || s->stop_ticks == 0;
}

/* Ends the process, as in production. A message to itself puts the reason into the trace. */
static void leave(struct etcd_raft *e, struct node *self)
{
    struct etcd_raft_server *s = e->server;
    if (s->defect == DEFECT_NONE)
        etcd_raft_handle(e, self, &call);
    if (s->defect != DEFECT_NONE) {
        struct etcd_raft_failed m = {.defect = s->defect};
        node_send(self, node_self(self), MESSAGE_FAILED, &m);
        announce_exit(&e->told, self);
    } else if (s->stopping && may_end(s, self)) {
        announce_exit(&e->told, self);
    }
}

static void ask(struct etcd_raft *e, struct node *self, enum etcd_request request, uint32_t peer)
{
    if (e->server->defect != DEFECT_NONE)
        return;
    call.request = request;
    call.peer = peer;
    etcd_raft_ask(e->server, self, &call);
    leave(e, self);
}

static void tick(struct etcd_raft *e, struct node *self)
{
    const bool waits = !node_may_campaign(self) && e->server->state != ETCD_LEADER;
    ask(e, self, waits ? ETCD_TICK_QUIESCED : ETCD_TICK, 0);
}

/* All servers begin with a snapshot that names the members, as the library recommends. A server
 * that lost its disk has no such snapshot. So it does not become a candidate until a leader has
 * sent one. */
static void bootstrap(struct etcd_raft_server *s, struct node *self)
{
    const uint64_t term = node_initial_state(self).term;
    s->disk.log.term = term > BOOTSTRAP ? term : BOOTSTRAP;
    s->disk.commit = BOOTSTRAP;
    disk_log_snapshot(&s->disk.log, (struct disk_position){BOOTSTRAP, BOOTSTRAP}, 0);
    node_persist(self, &s->disk);
}

static sim_ns first_tick(const struct etcd_raft_config *c, struct node *self)
{
    struct sim_range offset = c->tick_offset;
    sim_assert(c->tick_interval > 0);
    if (offset.max == 0)
        offset.max = c->tick_interval;
    return sim_add(c->tick_interval, node_random_range(self, offset));
}

static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct etcd_raft *e = state;
    struct etcd_raft_server *s = node_workspace(self);
    const struct etcd_raft_config *c = config;
    e->server = s;
    e->told = announcer_of_a_start();
    s->config = c;
    if (e->members_change)
        s->disk.members.voters = node_first_members(self).voters;
    if (durable != NULL)
        s->disk = *(const struct etcd_raft_disk *) durable;
    else if (node_monotonic(self) == 0)
        bootstrap(s, self);
    s->term = s->term_durable = s->disk.log.term;
    s->applied = s->disk.log.snapshot_index;
    (void) etcd_raft_create(s, self, &call);
    node_set_timer(self, 0, first_tick(c, self));
    leave(e, self);
}

static void receive(struct etcd_raft *e, struct node *self, const struct message *m)
{
    if (e->members_change && m->kind == MESSAGE_APP && node_catches_up(self))
        return;
    call.message = (struct etcd_message){0};
    memcpy(&call.message, m->body, messages[m->kind].size);
    ask(e, self, ETCD_STEP, 0);
    if (m->kind != MESSAGE_SNAP || e->server->defect != DEFECT_NONE)
        return;
    struct etcd_raft_snap_received received
        = {((const struct etcd_message *) m->body)->snapshot_index};
    node_send(self, m->from, MESSAGE_SNAP_RECEIVED, &received);
}

static void on_message(void *state, struct node *self, const struct message *m)
{
    struct etcd_raft *e = state;
    struct etcd_raft_server *s = e->server;
    switch ((enum etcd_raft_message) m->kind) {
    case MESSAGE_FAILED:
        return;
    case MESSAGE_SYNCED:
        s->writing = false;
        s->term_durable = s->term;
        etcd_raft_apply(s, self, s->applies_later);
        ask(e, self, ETCD_WRITTEN, 0);
        if (s->tick_waits) {
            s->tick_waits = false;
            tick(e, self);
        }
        return;
    case MESSAGE_SNAP_RECEIVED:
        s->snapshot_ticks[m->from] = 0;
        ask(e, self, ETCD_SNAPSHOT_DONE, m->from + 1);
        return;
    default:
        receive(e, self, m);
    }
}

static void on_timer(void *state, struct node *self, unsigned)
{
    struct etcd_raft *e = state;
    struct etcd_raft_server *s = e->server;
    node_set_timer(self, 0, s->config->tick_interval);
    if (s->stop_ticks > 0)
        s->stop_ticks--;
    for (node_id id = 0; id < node_count(self); id++)
        if (s->snapshot_ticks[id] > 0 && --s->snapshot_ticks[id] == 0)
            ask(e, self, ETCD_SNAPSHOT_FAILED, id + 1);
    /* etcd's main loop waits for the disk. Meanwhile its time.Ticker stores one tick, and the
     * others are lost. */
    if (s->writing)
        s->tick_waits = true;
    else
        tick(e, self);
}

/* Works like etcd's MoveLeader and Stop(), which concern only the leader. Version 3.4 has no
 * ForgetLeader. */

static void on_admin(void *state, struct node *self, enum admin_command command, node_id target)
{
    struct etcd_raft *e = state;
    struct etcd_raft_server *s = e->server;
    bool leads = s->state == ETCD_LEADER && node_count(self) > 1;
    if (command == ADMIN_TRANSFER && leads) {
        e->commands++;
        ask(e, self, ETCD_TRANSFER, target == NODE_NONE ? 0 : target + 1);
    }
    if (command != ADMIN_STOP)
        return;
    s->stopping = true;
    s->stop_ticks = 2 * s->config->election_ticks;
    if (leads && s->config->stop_transfers)
        ask(e, self, ETCD_TRANSFER, 0);
    else
        announce_exit(&e->told, self);
}

static void on_campaign(void *state, struct node *self)
{
    struct etcd_raft *e = state;
    e->commands++;
    ask(e, self, ETCD_CAMPAIGN, 0);
}

static void on_operation(void *state, struct node *self, uint64_t number)
{
    struct etcd_raft *e = state;
    struct etcd_raft_server *s = e->server;
    if (s->state != ETCD_LEADER || s->operation_count == ETCD_RAFT_PENDING_MAX) {
        node_operation_done(self, number, false);
        return;
    }
    call.request = ETCD_PROPOSE;
    etcd_raft_ask(s, self, &call);
    if (s->defect != DEFECT_NONE || call.dropped) {
        node_operation_done(self, number, false);
    } else {
        /* Operations of an earlier term may still wait for entries that were overwritten. */
        node_log_lost(self, call.last_index - 1);
        node_operation_logged(self, number, call.last_index, s->live_term);
        s->operations[s->operation_count++] = (struct etcd_raft_operation){
            .number = number, .index = call.last_index, .term = (uint32_t) s->live_term};
    }
    leave(e, self);
}

static void on_end(void *state)
{
    struct etcd_raft *e = state;
    if (e->server != NULL)
        etcd_raft_free(e->server);
}

static struct node_view view(const void *state)
{
    return ((const struct etcd_raft *) state)->told.view;
}

/* ---- Changes of the members ------------------------------------------------------------------ */

static enum member_answer on_request(void *state, struct node *self, enum member_change change,
                                     node_id id)
{
    static const uint32_t types[] = {[MEMBER_ADD_VOTER] = ETCD_ADD_NODE,
                                     [MEMBER_ADD_LEARNER] = ETCD_ADD_LEARNER_NODE,
                                     [MEMBER_PROMOTE] = ETCD_ADD_NODE,
                                     [MEMBER_REMOVE] = ETCD_REMOVE_NODE};
    static_assert(ETCD_SERVERS_MAX == CHANGING_NODES_MAX, "a change can name each node");
    struct etcd_raft *e = state;
    struct etcd_raft_server *s = e->server;
    const enum member_answer sense = member_set_allows(s->members, change, id);
    if (sense != MEMBER_ANSWER_ACCEPTED)
        return sense;
    if (s->live_term > DISK_CHANGE_TERM_MAX)
        return MEMBER_ANSWER_DROPPED;
    call.request = ETCD_CHANGE;
    call.peer = DISK_CHANGE + types[change] * ETCD_SERVERS_MAX + id;
    etcd_raft_ask(s, self, &call);
    const bool is_dropped = s->defect != DEFECT_NONE || call.dropped;
    leave(e, self);
    return is_dropped ? MEMBER_ANSWER_DROPPED : MEMBER_ANSWER_ACCEPTED;
}

static void start_changing(void *state, struct node *self, const void *config, const void *durable)
{
    ((struct etcd_raft *) state)->members_change = true;
    on_start(state, self, config, durable);
}

static void adapt(struct algorithm *a)
{
    a->on_start = start_changing;
}

static const struct member_rules members = {
    .about = "ProposeConfChange() adds, promotes or removes one server, without the checks of "
             "etcd's server",
    .adapt = adapt,
    .on_request = on_request,
};

/* ---- Facts ----------------------------------------------------------------------------------- */

static const struct technique_note technique_notes[] = {
    NOTES_OF_RAFT_LIBRARIES,
    {"phi_accrual", TECHNIQUE_UNFIT,
     "the library is used unmodified, and its timeouts do not adapt"},
    {"dynatune", TECHNIQUE_UNFIT, "the library is used unmodified, and its timeouts do not adapt"},
    {"leadership_transfer", TECHNIQUE_BUILT_IN,
     "TransferLeader: to the node that the operator names, or to the one with the longest log"},
    {"leader_lease", TECHNIQUE_UNFIT,
     "its ReadOnlyLeaseBased is for reads, which are not modelled; but see the option "
     "check_quorum"},
    {0},
};

static const struct algorithm_facts facts = {
    .techniques = technique_notes,
};

const struct algorithm etcd_raft_algorithm = {
    .name = "etcd_raft",
    .title = "etcd's raft",
    .about
    = "etcd's own Raft library, unmodified: ticks, check-quorum, pre-vote, transfer, snapshots. A "
      "`transfer` calls TransferLeader, like etcd's MoveLeader. Not available: joint consensus; "
      "and "
      "ReadOnlyOption, because reads are not modelled",

    .source = "etcd's raft 3.4.23 (Debian's golang-etcd-server-dev), which has no ForgetLeader; "
              "driven as etcdserver/raft.go does",
    .origin = "etcd, raft 3.4.23",
    .tolerates = "crashes of a minority, loss, delay, partitions, pauses",
    .options = options,
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct etcd_raft_config),
    .messages = messages,
    .message_count = ETCD_RAFT_MESSAGE_COUNT,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .durable_size = sizeof(struct etcd_raft_disk),
    .promises = ELECTION_SAFETY | VOTE_ONCE | TERM_MONOTONIC | LEADER_HAS_QUORUM
                | LEADER_COMPLETENESS | STATE_MACHINE_SAFETY | EVENTUAL_LEADER | EVENTUAL_AGREEMENT,
    .assumptions
    = ASSUMES_DURABLE_STORAGE | ASSUMES_BOUNDED_DRIFT | ASSUMES_CLEAN_CUT | ASSUMES_KNOWN_MEMBERS,
    .state_size = state_size,
    .workspace_size = workspace_size,
    .check = check,
    .drift_bound = drift_bound,
    .patience = patience,
    .liveness_bound = liveness_bound,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .on_admin = on_admin,
    .on_operation = on_operation,
    .on_end = on_end,
    .view = view,
    .natural_guard = guard_by_quorum,
    .members = &members,
    .obeys = OBEYS_TRANSFER | OBEYS_CAMPAIGN | OBEYS_MANUAL_CAMPAIGNS | OBEYS_INITIAL_TERM,
    .on_campaign = on_campaign,
    .aliases = aliases,
    .facts = &facts,
};
