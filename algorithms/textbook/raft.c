/* Raft's election. Read it beside figure 2 of Ongaro and Ousterhout, "In Search of an
 * Understandable Consensus Algorithm" (2014); each § is a section of that paper.
 *
 * A node that hears no leader begins a new term and asks for votes. Each node has one vote per
 * term, and a leader needs a majority. Two majorities overlap, so a term has at most one leader.
 *
 * Voters compare only the ends of logs. So a log is just the position of its last entry here. */
#include "sim/plugin.h"

struct options {
    struct sim_range election_timeout;
    sim_ns heartbeat_interval;
};

struct persistent { /* survives a crash */
    uint64_t term;
    uint64_t last_index, last_term;
    node_id voted_for;
};

struct server {
    const struct options *options;
    struct persistent disk;
    enum role role;
    node_id leader;
    uint64_t granted_in[]; /* for each node, the last term in which it voted for this one */
};

enum { REQUEST_VOTE, VOTE_RESPONSE, APPEND_ENTRIES, APPEND_RESPONSE };
struct request {
    uint64_t term, last_index, last_term;
};
struct response {
    uint64_t term;
    bool success;
};

enum { ELECTION_TIMER, HEARTBEAT_TIMER };

/* ---- All servers ---- */

/* The timeout is random, so that one node usually asks before the others do (§5.2). */
static void restart_election_timer(struct server *s, struct node *self)
{
    node_set_timer(self, ELECTION_TIMER, node_random_range(self, s->options->election_timeout));
}

/* Messages wait for the disk. Otherwise a node could vote, crash, forget, and vote again. */
static void broadcast(struct server *s, struct node *self, unsigned kind)
{
    struct request request = {s->disk.term, s->disk.last_index, s->disk.last_term};
    for (node_id to = 0; to < node_count(self); to++)
        if (to != node_self(self))
            node_send_after_sync(self, to, kind, &request);
}

static void follow(struct server *s, struct node *self, node_id leader)
{
    s->role = ROLE_FOLLOWER;
    s->leader = leader;
    node_follow(self, s->disk.term, leader);
}

/* A newer term ends any candidacy or leadership, and gives the node a new vote (§5.1). */
static void adopt_term(struct server *s, struct node *self, uint64_t term)
{
    if (s->role == ROLE_LEADER) {
        node_step_down(self, s->disk.term, STEP_DOWN_HIGHER_TERM);
        node_clear_timer(self, HEARTBEAT_TIMER);
        restart_election_timer(s, self);
    }
    s->disk.term = term;
    s->disk.voted_for = NODE_NONE;
    node_persist(self, &s->disk);
    follow(s, self, NODE_NONE);
}

static void vote_for(struct server *s, struct node *self, node_id candidate)
{
    s->disk.voted_for = candidate;
    node_persist(self, &s->disk);
    node_vote(self, s->disk.term, candidate);
    restart_election_timer(s, self);
}

/* ---- Followers ---- */

/* A majority has each committed entry. So a candidate that lacks one cannot win (§5.4.1). */
static bool is_up_to_date(const struct request *candidate, const struct persistent *own)
{
    if (candidate->last_term != own->last_term)
        return candidate->last_term > own->last_term;
    return candidate->last_index >= own->last_index;
}

static void on_request_vote(struct server *s, struct node *self, node_id from,
                            const struct request *m)
{
    bool may_vote = s->disk.voted_for == NODE_NONE || s->disk.voted_for == from;
    bool granted = m->term == s->disk.term && may_vote && is_up_to_date(m, &s->disk);
    if (granted)
        vote_for(s, self, from);
    node_send_after_sync(self, from, VOTE_RESPONSE, &(struct response){s->disk.term, granted});
}

static void on_append_entries(struct server *s, struct node *self, node_id from,
                              const struct request *m)
{
    bool is_current = m->term == s->disk.term;
    if (is_current)
        restart_election_timer(s, self);
    if (is_current && s->leader != from) {
        follow(s, self, from);
        s->disk.last_index = m->last_index; /* the repair of §5.3, in one step */
        s->disk.last_term = m->last_term;
        node_persist(self, &s->disk);
    }
    node_send_after_sync(self, from, APPEND_RESPONSE, &(struct response){s->disk.term, is_current});
}

/* ---- Leaders ---- */

static void send_heartbeats(struct server *s, struct node *self)
{
    broadcast(s, self, APPEND_ENTRIES);
    node_set_timer(self, HEARTBEAT_TIMER, s->options->heartbeat_interval);
}

static void become_leader(struct server *s, struct node *self)
{
    s->role = ROLE_LEADER;
    s->leader = node_self(self);
    s->disk.last_index++; /* a term begins with an empty entry (§8) */
    s->disk.last_term = s->disk.term;
    node_persist(self, &s->disk);
    node_lead(self, s->disk.term);
    node_clear_timer(self, ELECTION_TIMER);
    send_heartbeats(s, self);
    const sim_ns interval = s->options->heartbeat_interval;
    if (s->disk.last_index == 1) /* the seed draws the phase of the first leader */
        node_set_timer(self, HEARTBEAT_TIMER, interval - node_phase(self, interval));
}

/* ---- Candidates ---- */

static void count_vote(struct server *s, struct node *self, node_id voter)
{
    unsigned votes = 0;
    s->granted_in[voter] = s->disk.term; /* not a counter, because a message can arrive twice */
    for (node_id id = 0; id < node_count(self); id++)
        votes += s->granted_in[id] == s->disk.term;
    if (votes > node_count(self) / 2)
        become_leader(s, self);
}

static void start_election(struct server *s, struct node *self)
{
    adopt_term(s, self, s->disk.term + 1);
    s->role = ROLE_CANDIDATE;
    node_campaign(self, s->disk.term, CAMPAIGN_TIMEOUT);
    vote_for(s, self, node_self(self));
    broadcast(s, self, REQUEST_VOTE);
    count_vote(s, self, node_self(self));
}

static void on_vote(struct server *s, struct node *self, node_id from, const struct response *m)
{
    if (s->role == ROLE_CANDIDATE && m->term == s->disk.term && m->success)
        count_vote(s, self, from);
}

/* ---- Events ---- */

static void on_start(void *state, struct node *self, const void *options, const void *durable)
{
    struct server *s = state;
    *s = (struct server){.options = options, .disk.voted_for = NODE_NONE, .leader = NODE_NONE};
    if (durable)
        s->disk = *(const struct persistent *) durable;
    restart_election_timer(s, self);
}

static void on_message(void *state, struct node *self, const struct message *m)
{
    struct server *s = state;
    const uint64_t *term = m->body; /* the first field of every message */
    if (*term > s->disk.term)
        adopt_term(s, self, *term);
    if (m->kind == REQUEST_VOTE)
        on_request_vote(s, self, m->from, m->body);
    else if (m->kind == VOTE_RESPONSE)
        on_vote(s, self, m->from, m->body);
    else if (m->kind == APPEND_ENTRIES)
        on_append_entries(s, self, m->from, m->body);
}

static void on_timer(void *state, struct node *self, unsigned timer)
{
    if (timer == ELECTION_TIMER)
        start_election(state, self);
    else
        send_heartbeats(state, self);
}

/* ---- The algorithm ends here. The rest describes it to Conclave. ---- */

static struct node_view view(const void *state)
{
    const struct server *s = state;
    return (struct node_view){s->role,
                              s->leader,
                              s->disk.voted_for,
                              .term = s->disk.term,
                              .last_index = s->disk.last_index,
                              .last_term = s->disk.last_term};
}

static size_t state_size(const void *options, unsigned nodes)
{
    (void) options;
    return sizeof(struct server) + nodes * sizeof(uint64_t);
}

static sim_ns timeout(const void *options, unsigned nodes)
{
    (void) nodes;
    return ((const struct options *) options)->election_timeout.max;
}

static const char *check(const void *options, unsigned nodes, const char **option)
{
    const struct options *o = options;
    (void) nodes;
    *option = o->heartbeat_interval > 0 ? "election_timeout" : "heartbeat_interval";
    return o->heartbeat_interval > 0 && o->election_timeout.min > 0 ? NULL : "must be positive";
}

static enum operation_guard guard(const void *options, unsigned nodes)
{
    (void) options, (void) nodes;
    return GUARD_QUORUM; /* a stale leader cannot commit */
}

static const struct field options[] = {
    FIELD(struct options, election_timeout, FIELD_RANGE, "150ms..300ms", "wait for a leader", NULL),
    FIELD(struct options, heartbeat_interval, FIELD_DURATION, "75ms", "heartbeat period", NULL),
};
static const struct field request_fields[] = {
    MESSAGE_FIELD(struct request, term, FIELD_TERM),
    MESSAGE_FIELD(struct request, last_index, FIELD_UINT64),
    MESSAGE_FIELD(struct request, last_term, FIELD_TERM),
};
static const struct field response_fields[] = {
    MESSAGE_FIELD(struct response, term, FIELD_TERM),
    MESSAGE_FIELD(struct response, success, FIELD_BOOL),
};
static const struct message_kind messages[] = {
    [REQUEST_VOTE] = MESSAGE("RequestVote", struct request, request_fields, true),
    [VOTE_RESPONSE] = MESSAGE("RequestVoteResponse", struct response, response_fields, true),
    [APPEND_ENTRIES] = MESSAGE("AppendEntries", struct request, request_fields, false),
    [APPEND_RESPONSE] = MESSAGE("AppendEntriesResponse", struct response, response_fields, false),
};
static const char *const timers[] = {"election", "heartbeat"};
static const struct scaled_time scaled_times[] = {
    {.option = "election_timeout", .percent = 100, .max_percent = 200},
    {.option = "heartbeat_interval", .percent = 20},
    {.option = NULL},
};

static const struct algorithm raft = {
    .name = "textbook_raft",
    .title = "Textbook Raft",
    .about = "A majority elects one leader per term. A log is the position of its last entry.",
    .source = "Ongaro and Ousterhout 2014, figure 2",
    .tolerates = "crashes of a minority; loss; partitions",
    .options = options,
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct options),
    .messages = messages,
    .message_count = sizeof messages / sizeof *messages,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .durable_size = sizeof(struct persistent),
    .promises = ELECTION_SAFETY | VOTE_ONCE | TERM_MONOTONIC | LEADER_HAS_QUORUM,
    .assumptions = ASSUMES_DURABLE_STORAGE,
    .patience = timeout,
    .scaled_times = scaled_times,
    .check = check,
    .natural_guard = guard,
    .state_size = state_size,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .view = view,
};

CONCLAVE_PLUGIN(&raft);
