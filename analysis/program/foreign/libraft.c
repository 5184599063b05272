/* The C Raft library of dqlite as an algorithm: options, messages, events in, announcements out.
 * The library itself is unmodified; libraft_io.c gives it clock, chance and disk, libraft_wire.c
 * the network. */
#include "analysis/program/foreign/libraft.h"

#include <string.h>

#include "algorithms/shared/family_facts.h"
#include "algorithms/shared/guard.h"
#include "analysis/program/foreign/libraft_server.h"

#define PENDING_MAX 512u  /* operations that a leader takes before the oldest is committed */
#define BOOTSTRAP_INDEX 1 /* the members' entry: committed by no leader, but before the start */
#define LOG_MAX (DISK_RUNS_MAX - 80) /* the pending operations of a leader are one run */

static const struct field options[] = {
    FIELD(struct libraft_config, election_timeout, FIELD_DURATION, "1s",
          "time without a leader until a follower becomes a candidate: a random time from this one "
          "up to its double",
          "raft_set_election_timeout()"),
    FIELD(struct libraft_config, heartbeat_timeout, FIELD_DURATION, "100ms",
          "time between two heartbeats of a leader", "raft_set_heartbeat_timeout()"),
    FIELD(struct libraft_config, pre_vote, FIELD_BOOL, "false",
          "ask for votes before raising the term", "raft_set_pre_vote(); thesis 9.6"),
    FIELD(struct libraft_config, snapshot_threshold, FIELD_COUNT, "1024",
          "a snapshot is taken after so many applied entries", "raft_set_snapshot_threshold()"),
    FIELD(struct libraft_config, snapshot_trailing, FIELD_COUNT, "128",
          "older entries that stay in the log after a snapshot", "raft_set_snapshot_trailing()"),
    FIELD(struct libraft_config, install_snapshot_timeout, FIELD_DURATION, "30s",
          "time after which an unanswered snapshot counts as lost",
          "raft_set_install_snapshot_timeout()"),
    FIELD(struct libraft_config, stop_transfers, FIELD_BOOL, "false",
          "a leader that is stopped hands leadership over first", "dqlite_node_handover()"),
    FIELD(struct libraft_config, tick, FIELD_DURATION, "0ns",
          "how often the library checks its clock; 0: every heartbeat_timeout, its own choice",
          "raft_io.start()"),
    FIELD(struct libraft_config, tick_offset, FIELD_RANGE, "0ns..0ns",
          "delay of the first tick; each server draws its own", "raft_io.start()"),
};

#define TERM(type) MESSAGE_FIELD(type, term, FIELD_TERM)
static const struct field append_fields[] = {
    TERM(struct libraft_append_entries),
    MESSAGE_FIELD(struct libraft_append_entries, prev_log_index, FIELD_COUNT),
    MESSAGE_FIELD(struct libraft_append_entries, prev_log_term, FIELD_COUNT),
    MESSAGE_FIELD(struct libraft_append_entries, leader_commit, FIELD_COUNT),
    MESSAGE_FIELD(struct libraft_append_entries, entries, FIELD_COUNT),
};
static const struct field append_result_fields[] = {
    TERM(struct libraft_append_entries_result),
    MESSAGE_FIELD(struct libraft_append_entries_result, rejected, FIELD_COUNT),
    MESSAGE_FIELD(struct libraft_append_entries_result, last_log_index, FIELD_COUNT),
};
static const struct field vote_fields[] = {
    TERM(struct libraft_request_vote),
    MESSAGE_FIELD(struct libraft_request_vote, last_log_index, FIELD_COUNT),
    MESSAGE_FIELD(struct libraft_request_vote, last_log_term, FIELD_COUNT),
    MESSAGE_FIELD(struct libraft_request_vote, disrupt_leader, FIELD_BOOL),
};
static const struct field vote_result_fields[] = {
    TERM(struct libraft_request_vote_result),
    MESSAGE_FIELD(struct libraft_request_vote_result, vote_granted, FIELD_BOOL),
};
static const struct field snapshot_fields[] = {
    TERM(struct libraft_install_snapshot),
    MESSAGE_FIELD(struct libraft_install_snapshot, last_index, FIELD_COUNT),
    MESSAGE_FIELD(struct libraft_install_snapshot, last_term, FIELD_COUNT),
};
static const struct field timeout_now_fields[] = {
    TERM(struct libraft_timeout_now),
    MESSAGE_FIELD(struct libraft_timeout_now, last_log_index, FIELD_COUNT),
    MESSAGE_FIELD(struct libraft_timeout_now, last_log_term, FIELD_COUNT),
};
static const struct field set_vote_fields[] = {
    MESSAGE_FIELD(struct libraft_set_vote, candidate, FIELD_NODE),
};
static const struct field synced_fields[] = {
    MESSAGE_FIELD(struct libraft_synced, writes, FIELD_COUNT),
};
static const char *const defects[]
    = {"none",           "unavailable",   "sends to a server that does not exist",
       "does not start", "out of memory", NULL};
static const struct field failed_fields[] = {
    FIELD_WORDS(struct libraft_failed, defect, FIELD_CHOICE, NULL, defects, NULL, NULL),
};

static const struct message_kind messages[LIBRAFT_MESSAGE_COUNT] = {
    [MESSAGE_APPEND_ENTRIES]
    = MESSAGE("AppendEntries", struct libraft_append_entries, append_fields, false),
    [MESSAGE_APPEND_ENTRIES_RESULT] = MESSAGE(
        "AppendEntriesResult", struct libraft_append_entries_result, append_result_fields, false),
    [MESSAGE_REQUEST_VOTE] = MESSAGE("RequestVote", struct libraft_request_vote, vote_fields, true),
    [MESSAGE_REQUEST_VOTE_RESULT]
    = MESSAGE("RequestVoteResult", struct libraft_request_vote_result, vote_result_fields, true),
    [MESSAGE_PRE_VOTE] = MESSAGE("PreVote", struct libraft_request_vote, vote_fields, true),
    [MESSAGE_PRE_VOTE_RESULT]
    = MESSAGE("PreVoteResult", struct libraft_request_vote_result, vote_result_fields, true),
    [MESSAGE_INSTALL_SNAPSHOT]
    = MESSAGE("InstallSnapshot", struct libraft_install_snapshot, snapshot_fields, false),
    [MESSAGE_TIMEOUT_NOW]
    = MESSAGE("TimeoutNow", struct libraft_timeout_now, timeout_now_fields, true),
    [MESSAGE_SET_VOTE] = MESSAGE("SetVote", struct libraft_set_vote, set_vote_fields, false),
    [MESSAGE_SYNCED] = MESSAGE("Synced", struct libraft_synced, synced_fields, false),
    [MESSAGE_FAILED] = MESSAGE("Failed", struct libraft_failed, failed_fields, false),
};

static const struct message_alias aliases[] = {
    {"AppendEntriesResponse", "AppendEntriesResult"},
    {"RequestVoteResponse", "RequestVoteResult"},
    {"PreVoteResponse", "PreVoteResult"},
    {NULL, NULL},
};

static const char *const timers[] = {"tick"};

/* The small state that the engine keeps outside the workspace, because it reads it often. */
struct libraft {
    struct libraft_server *server;
    struct announcer told;
    uint32_t commands; /* so far; the change tells the world that the library has got one */
};

static size_t state_size(const void *, unsigned)
{
    return sizeof(struct libraft);
}

/* An entry needs a slot in the log's ring (two while the ring grows), a reference and its payload.
 * Sending or writing the entry needs one more slot for a while. */
static size_t workspace_size(const void *config, unsigned nodes)
{
    const struct libraft_config *c = config;
    size_t entries = (size_t) c->snapshot_threshold + c->snapshot_trailing + PENDING_MAX;
    return sizeof(struct libraft_server) + 262144 + entries * 384 + (size_t) nodes * 1024;
}

static const char *check(const void *config, unsigned, const char **option)
{
    const struct libraft_config *c = config;
    const struct {
        const char *name;
        sim_ns value;
    } durations[] = {{"election_timeout", c->election_timeout},
                     {"heartbeat_timeout", c->heartbeat_timeout},
                     {"install_snapshot_timeout", c->install_snapshot_timeout},
                     {"tick", c->tick}};
    for (size_t i = 0; i < sizeof durations / sizeof *durations; i++) {
        *option = durations[i].name;
        if (durations[i].value % MILLISECOND != 0)
            return "the library counts whole milliseconds";
        if (durations[i].value / MILLISECOND > INT32_MAX / 2)
            return "the library counts milliseconds in 31 bits";
        if (i < 3 && durations[i].value == 0)
            return "must be longer than nothing";
    }
    *option = "heartbeat_timeout";
    if (c->heartbeat_timeout >= c->election_timeout)
        return "must be shorter than election_timeout";
    *option = "snapshot_trailing";
    if (c->snapshot_trailing == 0)
        return "must be at least 1: 0 tells raft_io that a snapshot replaces the whole log";
    *option = "snapshot_threshold";
    if (c->snapshot_threshold == 0)
        return "must be at least 1";
    if (c->snapshot_threshold > LOG_MAX || c->snapshot_trailing > LOG_MAX - c->snapshot_threshold)
        return "must be at most 1200 together with snapshot_trailing";
    *option = NULL;
    return NULL;
}

static int64_t drift_bound(const void *)
{
    return INT64_MAX; /* the algorithm does not depend on clocks */
}

static sim_ns patience(const void *config, unsigned)
{
    const struct libraft_config *c = config;
    return sim_times(c->election_timeout, 2);
}

static sim_ns liveness_bound(const void *config, unsigned)
{
    const struct libraft_config *c = config;
    sim_ns tick = c->tick > 0 ? c->tick : c->heartbeat_timeout;
    return sim_times(sim_add(sim_times(c->election_timeout, 2), sim_add(tick, c->tick_offset.max)),
                     20);
}

void libraft_address(node_id id, char text[LIBRAFT_ADDRESS_MAX])
{
    char digits[LIBRAFT_ADDRESS_MAX];
    unsigned count = 0, at = 0;
    for (uint32_t rest = id + 1; rest > 0; rest /= 10)
        digits[count++] = (char) ('0' + rest % 10);
    text[at++] = 'n';
    while (count > 0)
        text[at++] = digits[--count];
    text[at] = '\0';
}

/* ---- Announcements --------------------------------------------------------------------------- */

void libraft_announce_vote(struct libraft_server *s, node_id candidate)
{
    if (candidate == node_self(s->self))
        node_campaign(s->self, s->disk.term,
                      s->raft.candidate_state.disrupt_leader ? CAMPAIGN_TRANSFER
                                                             : CAMPAIGN_TIMEOUT);
    node_vote(s->self, s->disk.term, candidate);
}

void libraft_announce_pre_campaign(struct libraft_server *s, uint64_t term)
{
    if (!s->pre_campaigned)
        node_pre_campaign(s->self, term);
    s->pre_campaigned = true;
}

/* A single voter is leader from raft_start() on, without a new term and without a stored vote. */
static void announce_lone_voter(struct libraft_server *s)
{
    if (node_count(s->self) > 1 || s->raft.state != RAFT_LEADER || s->told->leads)
        return;
    node_campaign(s->self, s->disk.term, CAMPAIGN_TIMEOUT);
    node_vote(s->self, s->disk.term, node_self(s->self));
}

static enum role role_of(const struct libraft_server *s)
{
    switch (s->raft.state) {
    case RAFT_LEADER:
        return ROLE_LEADER;
    case RAFT_CANDIDATE:
        return s->raft.candidate_state.in_pre_vote ? ROLE_PRE_CANDIDATE : ROLE_CANDIDATE;
    default:
        return ROLE_FOLLOWER;
    }
}

static node_id leader_of(struct libraft_server *s, enum role role)
{
    raft_id id = 0;
    const char *address;
    if (role == ROLE_LEADER)
        return node_self(s->self);
    if (role == ROLE_FOLLOWER && s->raft.state == RAFT_FOLLOWER)
        raft_leader(&s->raft, &id, &address);
    return id == 0 ? NODE_NONE : (node_id) id - 1;
}

/* The library treats the first entry, which names the members, as committed from the start. No
 * leader has written this entry. */
static struct disk_position committed(const struct libraft_server *s)
{
    if (s->raft.commit_index <= BOOTSTRAP_INDEX)
        return (struct disk_position){0};
    return disk_log_at(&s->disk, (uint32_t) s->raft.commit_index);
}

static struct node_view look(struct libraft_server *s)
{
    enum role role = role_of(s);
    struct disk_position last = disk_log_last(&s->disk), commit = committed(s);
    return (struct node_view){.role = role,
                              .leader = leader_of(s, role),
                              .voted_for
                              = s->disk.voted_for == 0 ? NODE_NONE : s->disk.voted_for - 1,
                              .term = s->disk.term,
                              .last_index = last.index,
                              .last_term = last.term,
                              .commit_index = commit.index,
                              .commit_term = commit.term};
}

/* ---- Events ---------------------------------------------------------------------------------- */

/* Ends the process, as in production. A message to itself puts the reason into the trace. */
static void fail(struct libraft *l)
{
    struct libraft_failed m = {.defect = l->server->defect};
    node_send(l->server->self, node_self(l->server->self), MESSAGE_FAILED, &m);
    announce_exit(&l->told, l->server->self);
}

static void leave(struct libraft *l)
{
    struct libraft_server *s = l->server;
    libraft_flush(s);
    if (s->raft.state == RAFT_UNAVAILABLE && s->defect == DEFECT_NONE)
        s->defect = s->heap.refused > 0 ? DEFECT_MEMORY : DEFECT_UNAVAILABLE;
    if (s->defect != DEFECT_NONE) {
        fail(l);
    } else {
        announce_lone_voter(s);
        announce(&l->told, s->self, look(s));
        if (s->stopping && !s->transferring) /* dqlite first waits for the end of a transfer */
            announce_exit(&l->told, s->self);
    }
    s->pre_campaigned = false;
    libraft_leave();
}

static int apply(struct raft_fsm *, const struct raft_buffer *, void **result)
{
    *result = NULL;
    return 0;
}

static int take_snapshot(struct raft_fsm *, struct raft_buffer *buffers[], unsigned *count)
{
    struct raft_buffer *buffer = raft_malloc(sizeof *buffer);
    void *content = raft_calloc(1, 8);
    if (buffer == NULL || content == NULL) {
        raft_free(buffer);
        raft_free(content);
        return RAFT_NOMEM;
    }
    *buffer = (struct raft_buffer){content, 8};
    *buffers = buffer;
    *count = 1;
    return 0;
}

static int restore(struct raft_fsm *, struct raft_buffer *content)
{
    raft_free(content->base);
    return 0;
}

static int start(struct libraft_server *s, bool bootstrap)
{
    const struct libraft_config *c = s->config;
    char address[LIBRAFT_ADDRESS_MAX];
    struct raft_configuration members;
    libraft_address(node_self(s->self), address);
    int status = libraft_members(s, &members);
    if (status == 0)
        status = raft_configuration_encode(&members, &s->configuration);
    if (status == 0)
        status = raft_init(&s->raft, &s->io, &s->fsm, node_self(s->self) + 1, address);
    if (status != 0)
        return status;
    raft_set_election_timeout(&s->raft, (unsigned) (c->election_timeout / MILLISECOND));
    raft_set_heartbeat_timeout(&s->raft, (unsigned) (c->heartbeat_timeout / MILLISECOND));
    raft_set_install_snapshot_timeout(&s->raft,
                                      (unsigned) (c->install_snapshot_timeout / MILLISECOND));
    raft_set_snapshot_threshold(&s->raft, c->snapshot_threshold);
    raft_set_snapshot_trailing(&s->raft, c->snapshot_trailing);
    raft_set_pre_vote(&s->raft, c->pre_vote);
    if (bootstrap)
        status = raft_bootstrap(&s->raft, &members);
    raft_configuration_close(&members);
    return status == 0 ? raft_start(&s->raft) : status;
}

/* A server that lost its disk is not bootstrapped again. It becomes a voter only when the leader
 * has sent the list of members. So it cannot vote twice. */
static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct libraft *l = state;
    struct libraft_server *s = node_workspace(self);
    l->server = s;
    l->told = announcer_of_a_start();
    *s = (struct libraft_server){
        .config = config,
        .fsm = {.version = 1, .apply = apply, .snapshot = take_snapshot, .restore = restore},
        .told = &l->told};
    size_t begin = (sizeof *s + 15) / 16 * 16;
    heap_init(&s->heap, (unsigned char *) s + begin,
              workspace_size(config, node_count(self)) - begin);
    libraft_io_init(s);
    if (durable != NULL)
        s->disk = *(const struct disk_log *) durable;
    libraft_enter(s, self);
    if (start(s, durable == NULL && node_monotonic(self) == 0) != 0)
        s->defect = DEFECT_START;
    leave(l);
}

static void on_message(void *state, struct node *self, const struct message *m)
{
    struct libraft *l = state;
    struct libraft_server *s = l->server;
    if (m->kind == MESSAGE_FAILED)
        return;
    libraft_enter(s, self);
    if (m->kind == MESSAGE_SYNCED)
        libraft_on_synced(s, ((const struct libraft_synced *) m->body)->writes);
    else if (m->kind == MESSAGE_SET_VOTE)
        libraft_on_set_vote(s);
    else
        libraft_receive(s, m);
    leave(l);
}

static void on_timer(void *state, struct node *self, unsigned)
{
    struct libraft *l = state;
    struct libraft_server *s = l->server;
    libraft_enter(s, self);
    s->tick(&s->io);
    node_set_timer(self, 0, s->tick_interval);
    leave(l);
}

static void transferred(struct raft_transfer *request)
{
    struct libraft_server *s = request->data;
    s->transferring = false;
    if (s->raft.state == RAFT_LEADER)
        s->told->handed_over_term = UINT64_MAX; /* the transfer took too long: the leader goes on */
}

static void transfer(struct libraft_server *s, node_id target)
{
    if (s->transferring || s->raft.state != RAFT_LEADER)
        return;
    s->transfer.data = s;
    raft_id id = target == NODE_NONE ? 0 : (raft_id) target + 1;
    s->transferring = raft_transfer(&s->raft, &s->transfer, id, transferred) == 0;
}

static void on_admin(void *state, struct node *self, enum admin_command command, node_id target)
{
    struct libraft *l = state;
    struct libraft_server *s = l->server;
    libraft_enter(s, self);
    if (command == ADMIN_TRANSFER) {
        l->commands++;
        transfer(s, target);
    }
    if (command == ADMIN_STOP) {
        s->stopping = true;
        if (s->config->stop_transfers)
            transfer(s, NODE_NONE);
    }
    leave(l);
}

struct operation {
    struct raft_apply
        request; /* first member, so that the library's callback can find the others */

    struct libraft_server *server;
    uint64_t number;
};

static void operation_done(struct raft_apply *request, int status, void *)
{
    struct operation *o = (struct operation *) request;
    node_operation_done(o->server->self, o->number, status == 0);
    raft_free(o);
}

static bool submit(struct libraft_server *s, uint64_t number)
{
    if (s->raft.state != RAFT_LEADER
        || disk_log_last(&s->disk).index - s->raft.commit_index >= PENDING_MAX)
        return false;
    struct operation *o = raft_calloc(1, sizeof *o);
    struct raft_buffer payload = {raft_malloc(sizeof number), sizeof number};
    if (o != NULL && payload.base != NULL) {
        o->server = s;
        o->number = number;
        memcpy(payload.base, &number, sizeof number);
        if (raft_apply(&s->raft, &o->request, &payload, 1, operation_done) == 0) {
            node_operation_logged(s->self, number, raft_last_index(&s->raft), s->raft.current_term);
            return true;
        }
    }
    raft_free(o);
    raft_free(payload.base);
    return false;
}

static void on_operation(void *state, struct node *self, uint64_t number)
{
    struct libraft *l = state;
    struct libraft_server *s = l->server;
    libraft_enter(s, self);
    if (!submit(s, number))
        node_operation_done(self, number, false);
    leave(l);
}

static struct node_view view(const void *state)
{
    return ((const struct libraft *) state)->told.view;
}

static const struct timing_advice timing[] = {
    {.rule = TIMING_ROUND_TRIP, .time.option = "election_timeout"},
    {.rule = TIMING_END},
};

/* ---- Facts ----------------------------------------------------------------------------------- */

static const struct technique_note technique_notes[] = {
    NOTES_OF_RAFT_LIBRARIES,
    {"phi_accrual", TECHNIQUE_UNFIT,
     "the library is used unmodified, and its timeouts do not adapt"},
    {"dynatune", TECHNIQUE_UNFIT, "the library is used unmodified, and its timeouts do not adapt"},
    {"leadership_transfer", TECHNIQUE_BUILT_IN,
     "raft_transfer(): to the node that the operator names, or to one that the library chooses"},
    {"leader_lease", TECHNIQUE_UNFIT, "the library has no leases"},
    {0},
};

static const struct algorithm_facts facts = {
    .techniques = technique_notes,
};

const struct algorithm libraft_algorithm = {
    .name = "libraft",
    .title = "C Raft library",
    .about = "dqlite's own Raft library, unmodified: ticks, pre-vote, transfer, snapshots. A "
             "`transfer` calls raft_transfer(). The members of a simulated cluster stay the same, "
             "and all of them are voters, never standbys or spares. So raft_add(), raft_remove(), "
             "raft_assign(), raft_set_max_catch_up_rounds() and "
             "raft_set_max_catch_up_round_duration() are not available. The library has known "
             "bugs, each with a scenario in scenarios/real. It breaks leader_completeness when it "
             "commits an entry of an old term by counting copies (canonical/raft issue 220; "
             "commit-by-counting.yaml), and when it counts an entry that a follower does not have "
             "(answer-for-another-log.yaml). It breaks election_safety after a failed transfer "
             "(two-leaders-of-a-term.yaml), and eventual_leader when a pre-vote is refused because "
             "of its old term (pre-vote-that-tells-no-term.yaml)",
    .source = "Canonical's raft 0.15 (Debian's libraft-dev); Ongaro 2014",
    .origin = "dqlite, raft 0.15",
    .tolerates = "crashes of a minority, loss, delay, partitions, pauses",
    .options = options,
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct libraft_config),
    .messages = messages,
    .message_count = LIBRAFT_MESSAGE_COUNT,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .durable_size = sizeof(struct disk_log),
    /* All invariants of Raft, although this version breaks some of them: then a run shows the
     * bug. */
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
    .view = view,
    .natural_guard = guard_by_quorum,
    .timing = timing,
    .obeys = OBEYS_TRANSFER,
    .aliases = aliases,
    .facts = &facts,
};
