/* Hierarchical election: each region elects its own leader, and the regional leaders elect a global
 * leader. Only regional leaders send messages between regions, so heartbeats and votes cross the
 * wide area network once per region, not once per node. This is a design of this project. It
 * follows the two levels of C-Raft (abstract of Castiglia, Goldberg, Patterson 2020) and the
 * quorums of Kumar 1991, as in ZooKeeper (its documentation, "Introduction to hierarchical
 * quorums").
 *
 * Why a term has at most one global leader: Members vote, not regions. Each node votes once in a
 * global term, and stores its vote on disk before any other node hears of it. A regional leader
 * only collects the votes of its members and passes on the set of voters. The candidate unites
 * these sets, so no vote counts twice, however often it is reported. The candidate needs a quorum
 * of voters: a majority of all nodes (`quorum: nodes`), or a majority in each of a majority of
 * regions (`quorum: regions`). Two majorities of nodes have a node in common. Two majorities of
 * regions have a region in common, and two majorities of its members have a node in common. That
 * node would have voted twice. This proof does not mention regional leaders: a region that is
 * split, has two leaders, or changes its leader during a vote costs time, but not safety.
 *
 * So a region may choose its leader by any rule:
 *  - `first`: the member that misses heartbeats first leads at once. Of two leaders the one with
 *    the later regional term stays, or else the one with the higher number. Even the only live node
 *    of a region can pass its vote on.
 *  - `majority`: Raft's vote among the members of the region.
 *  - any other algorithm that needs no service (sim/guest.h). The guest algorithm elects among the
 *    members of the region as if they were the whole cluster, and its leader is the regional
 *    leader. The guest may elect no leader, or two, and its terms mean nothing here. Its
 *    heartbeats, votes and disk writes are separate. A member follows the regional leader that its
 *    guest follows.
 *
 * If a region elects no leader, for example because it has no majority, nobody collects the votes
 * of its live members. So EVENTUAL_LEADER is guaranteed only with `first`.
 *
 * The reported role and leader are the global ones; a regional leader is reported as a follower,
 * like its members. A global leader that no longer leads its region stays global leader. Regional
 * leaders ask for pre-votes before they raise the global term, and refuse pre-votes while they hear
 * from a leader (Ongaro 2014, section 9.6). A leader without answers from a quorum stops leading.
 * Nothing is replicated. Off by default: timeouts by phi accrual, the circuit breaker (for global
 * candidacies only), priorities, and load. */
#include "algorithms/hierarchical/hierarchical.h"
#include "algorithms/shared/guard.h"

static const char *const election_words[] = {"first", "majority", NULL};
static const char *const quorum_words[] = {"nodes", "regions", NULL};

static const struct field options[] = {
    FIELD(struct hierarchical_config, regional_election_timeout, FIELD_RANGE, "150ms..300ms",
          "silence of the regional leader after which a member becomes candidate in its region; if "
          "another algorithm elects the regional leader, only how long a silent member still "
          "counts as follower",
          NULL),
    FIELD(struct hierarchical_config, regional_heartbeat_interval, FIELD_DURATION, "50ms",
          "time between two heartbeats of a regional leader to its members", NULL),
    FIELD(struct hierarchical_config, global_election_timeout, FIELD_RANGE, "500ms..1s",
          "silence of the global leader after which a regional leader becomes candidate", NULL),
    FIELD(struct hierarchical_config, global_heartbeat_interval, FIELD_DURATION, "150ms",
          "time between two heartbeats of the global leader to the regional leaders", NULL),
    FIELD(struct hierarchical_config, gather_timeout, FIELD_DURATION, "30ms",
          "how long a regional leader collects votes before it passes on those that it has", NULL),
    FIELD_WORDS(struct hierarchical_config, regional_election, FIELD_ALGORITHM, "first",
                election_words,
                "the leader of a region is the first member that detects the loss of the leader "
                "(first), the winner of a vote among the members (majority), or the leader that "
                "another algorithm elects among them",
                NULL),
    FIELD_WORDS(struct hierarchical_config, quorum, FIELD_CHOICE, "nodes", quorum_words,
                "a global leader needs votes from a majority of all nodes (nodes), or from "
                "majorities in a majority of regions (regions)",
                "Kumar 1991; ZooKeeper's hierarchical quorums"),
    FIELD(struct hierarchical_config, region_size, FIELD_COUNT, "0",
          "nodes per region if the cluster names no regions; 0: about the square root of the "
          "number of nodes",
          NULL),
    RANDOMIZED_OR_PHI_OPTION(
        struct hierarchical_config, detector,
        "how nodes choose the silence after which a leader counts as failed, at both levels: "
        "randomized draws it from the ranges; phi_accrual estimates it from heartbeats; another "
        "algorithm inside a region has its own"),
    DETECTOR_OPTIONS(struct hierarchical_config, detector),
    FIELD_NAMED("priority_timeouts", struct hierarchical_config, detector.priority_timeouts,
                FIELD_BOOL, "false",
                "nodes with a higher priority (cluster.priorities) have shorter timeouts, both in "
                "their region and among the regional leaders",
                "common practice: priority-based election"),
    LOAD_OPTIONS(struct hierarchical_config, detector.load,
                 "a node with a load of at least load_threshold waits longer before a candidacy, "
                 "and refuses to take over; a global leader that reaches this load hands over to "
                 "another region's leader"),
};

#define TERM(type) MESSAGE_FIELD(type, term, FIELD_TERM)
#define REGIONAL_TERM(type) MESSAGE_FIELD(type, regional_term, FIELD_TERM)
static const struct field regional_term_fields[] = {REGIONAL_TERM(struct regional_term)};
static const struct field regional_vote_fields[] = {
    REGIONAL_TERM(struct regional_vote),
    MESSAGE_FIELD(struct regional_vote, granted, FIELD_BOOL),
};
static const struct field regional_heartbeat_fields[] = {
    REGIONAL_TERM(struct regional_heartbeat),
    TERM(struct regional_heartbeat),
    MESSAGE_FIELD(struct regional_heartbeat, leader, FIELD_NODE),
};
static const struct field regional_ack_fields[] = {
    REGIONAL_TERM(struct regional_ack),
    TERM(struct regional_ack),
};
static const struct field request_fields[] = {
    TERM(struct global_request),
    MESSAGE_FIELD(struct global_request, candidate, FIELD_NODE),
};
static const struct field ballot_answer_fields[] = {
    TERM(struct regional_ballot_answer),
    MESSAGE_FIELD(struct regional_ballot_answer, candidate, FIELD_NODE),
    MESSAGE_FIELD(struct regional_ballot_answer, granted, FIELD_BOOL),
};
static const struct field pre_vote_answer_fields[] = {
    TERM(struct global_pre_vote_answer),
    MESSAGE_FIELD(struct global_pre_vote_answer, leader, FIELD_NODE),
    MESSAGE_FIELD(struct global_pre_vote_answer, members, FIELD_COUNT),
    MESSAGE_FIELD(struct global_pre_vote_answer, granted, FIELD_BOOL),
};
static const struct field votes_fields[] = {
    TERM(struct global_votes),
    MESSAGE_FIELD(struct global_votes, voters, FIELD_UINT64),
    MESSAGE_FIELD(struct global_votes, word, FIELD_COUNT),
};
static const struct field global_heartbeat_fields[] = {
    TERM(struct global_heartbeat),
    MESSAGE_FIELD(struct global_heartbeat, leader, FIELD_NODE),
};
static const struct field global_ack_fields[] = {
    TERM(struct global_ack),
    MESSAGE_FIELD(struct global_ack, members, FIELD_COUNT),
};
static const struct field timeout_now_fields[] = {TERM(struct global_timeout_now)};

static const struct message_kind messages[HIERARCHICAL_MESSAGE_COUNT] = {
    [REGIONAL_REQUEST_VOTE]
    = MESSAGE("RegionalRequestVote", struct regional_term, regional_term_fields, true),
    [REGIONAL_VOTE] = MESSAGE("RegionalVote", struct regional_vote, regional_vote_fields, true),
    [REGIONAL_HEARTBEAT]
    = MESSAGE("RegionalHeartbeat", struct regional_heartbeat, regional_heartbeat_fields, false),
    [REGIONAL_ACK] = MESSAGE("RegionalAck", struct regional_ack, regional_ack_fields, false),
    [REGIONAL_BALLOT] = MESSAGE("RegionalBallot", struct global_request, request_fields, true),
    [REGIONAL_BALLOT_ANSWER]
    = MESSAGE("RegionalBallotAnswer", struct regional_ballot_answer, ballot_answer_fields, true),
    [GLOBAL_PRE_VOTE] = MESSAGE("GlobalPreVote", struct global_request, request_fields, true),
    [GLOBAL_PRE_VOTE_ANSWER]
    = MESSAGE("GlobalPreVoteAnswer", struct global_pre_vote_answer, pre_vote_answer_fields, true),
    [GLOBAL_REQUEST_VOTE]
    = MESSAGE("GlobalRequestVote", struct global_request, request_fields, true),
    [GLOBAL_VOTES] = MESSAGE("GlobalVotes", struct global_votes, votes_fields, true),
    [GLOBAL_HEARTBEAT]
    = MESSAGE("GlobalHeartbeat", struct global_heartbeat, global_heartbeat_fields, false),
    [GLOBAL_ACK] = MESSAGE("GlobalAck", struct global_ack, global_ack_fields, false),
    [GLOBAL_TIMEOUT_NOW]
    = MESSAGE("GlobalTimeoutNow", struct global_timeout_now, timeout_now_fields, true),
};

static const char *const timers[] = {"regional", "global", "quorum", "gather"};
static_assert(sizeof timers / sizeof *timers == HIERARCHICAL_TIMER_COUNT, "each has a name");
static_assert(sizeof(struct hierarchical_durable) % 8 == 0, "the guest's part follows");

/* ---- Regions --------------------------------------------------------------------------------- */

/* If the cluster names regions, all nodes without one form a region of their own: the last index.
 */
uint32_t hierarchical_region(const struct hierarchical *h, const struct node *self, node_id id)
{
    sim_assert(id < h->count);
    if (h->region_length > 0)
        return id / h->region_length;
    uint32_t region = node_region(self, id);
    return region == NODE_NONE ? h->count : region;
}

bool hierarchical_is_mate(const struct hierarchical *h, const struct node *self, node_id id)
{
    return id != h->self
           && hierarchical_region(h, self, id) == hierarchical_region(h, self, h->self);
}

/* Nodes per region if the cluster names no regions. */
static uint32_t length_of_region(const struct hierarchical_config *c, unsigned nodes)
{
    uint32_t length = c->region_size > 0 ? c->region_size : 1;
    while (c->region_size == 0 && (uint64_t) length * length < nodes)
        length++;
    return length;
}

static void learn_regions(struct hierarchical *h, const struct node *self)
{
    bool named = false;
    for (node_id id = 0; id < h->count && !named; id++)
        named = node_region(self, id) != NODE_NONE;
    h->region_length = named ? 0 : length_of_region(h->config, h->count);
    h->members = 1;
    /* No region is empty, so there are at most as many regions as nodes. The workspace relies on
     * this. */
    for (node_id id = 0; id < h->count; id++) {
        sim_assert(hierarchical_region(h, self, id) <= h->count);
        h->members += hierarchical_is_mate(h, self, id);
    }
}

/* The same regions for a guest algorithm, before any node runs. */
static void groups(const void *config, unsigned nodes, const uint32_t *region_of,
                   uint32_t *group_of)
{
    bool named = false;
    uint32_t length = length_of_region(config, nodes);
    for (node_id id = 0; id < nodes && !named; id++)
        named = region_of[id] != NODE_NONE;
    for (node_id id = 0; id < nodes; id++) {
        uint32_t region = region_of[id] == NODE_NONE ? nodes : region_of[id];
        group_of[id] = named ? region : id / length;
    }
}

void hierarchical_send_to_mates(struct hierarchical *h, struct node *self, unsigned kind,
                                const void *body, bool after_sync)
{
    sim_assert(kind < GLOBAL_PRE_VOTE); /* members of a region exchange regional messages only */
    for (node_id id = 0; id < h->count; id++) {
        if (!hierarchical_is_mate(h, self, id))
            continue;
        if (after_sync)
            node_send_after_sync(self, id, kind, body);
        else
            node_send(self, id, kind, body);
    }
}

/* ---- Workspace ------------------------------------------------------------------------------- */

static uint32_t words(uint32_t nodes)
{
    return (nodes + 63) / 64;
}

struct hierarchical_block { /* the arrays follow: words, peers, gateways and tallies by region */
    uint64_t ready;
};

static size_t rounded(size_t size)
{
    return (size + 15) / 16 * 16;
}

static size_t own_workspace_size(unsigned nodes)
{
    return sizeof(struct hierarchical_block) + (size_t) 3 * words(nodes) * sizeof(uint64_t)
           + nodes * sizeof(struct hierarchical_peer) + (size_t) 3 * (nodes + 1) * sizeof(uint32_t);
}

static size_t own_state_size(const struct hierarchical_config *c)
{
    return rounded(sizeof(struct hierarchical)) + 2 * rounded(detector_size(&c->detector));
}

static struct guest_host host_of(unsigned nodes)
{
    return (struct guest_host){.message_count = HIERARCHICAL_MESSAGE_COUNT,
                               .timer_count = HIERARCHICAL_TIMER_COUNT,
                               .durable_size = sizeof(struct hierarchical_durable),
                               .workspace_size = own_workspace_size(nodes)};
}

static size_t workspace_size(const void *config, unsigned nodes)
{
    const struct hierarchical_config *c = config;
    size_t own = own_workspace_size(nodes), guest = guest_workspace_size(&c->regional_election);
    return guest == 0 ? own : rounded(own) + guest;
}

struct hierarchical_workspace hierarchical_work(struct hierarchical *h, struct node *self)
{
    struct hierarchical_block *block = node_workspace(self);
    struct hierarchical_workspace w;
    uint64_t *sets = (uint64_t *) (void *) (block + 1);
    w.votes = sets;
    w.asked = sets + words(h->count);
    w.regional = sets + (size_t) 2 * words(h->count);
    w.peers = (struct hierarchical_peer *) (void *) (sets + (size_t) 3 * words(h->count));
    w.gateways = (node_id *) (void *) (w.peers + h->count);
    w.have = w.gateways + h->count + 1;
    w.sizes = w.have + h->count + 1;
    if (block->ready)
        return w;
    block->ready = 1;
    for (node_id id = h->count; id-- > 0;) {
        uint32_t region = hierarchical_region(h, self, id);
        w.gateways[region] = id;
        w.sizes[region]++;
    }
    return w;
}

void hierarchical_release(struct hierarchical *h, struct node *self)
{
    bool guest = h->guest != NULL && guest_holds_workspace(h->guest);
    if (h->role == ROLE_FOLLOWER && h->regional_role == ROLE_FOLLOWER && !guest)
        node_return_workspace(self);
}

void hierarchical_persist(struct hierarchical *h, struct node *self)
{
    sim_assert(h->durable.voted_for == NODE_NONE || h->durable.term > 0);
    if (h->guest != NULL)
        guest_persist_host(h->guest, self, &h->durable);
    else
        node_persist(self, &h->durable);
}

/* ---- Events ---------------------------------------------------------------------------------- */

/* To be called after each call of the guest algorithm. */
static void after_guest(struct hierarchical *h, struct node *self)
{
    sim_assert(h->guest != NULL);
    if (guest_has_exited(h->guest)) {
        node_exit(self);
        return;
    }
    regional_heed_guest(h, self);
}

static void start_guest(struct hierarchical *h, struct node *self, const void *durable)
{
    sim_assert(h->guest == NULL);
    struct guest_host host = host_of(h->count);
    h->guest = guest_start((char *) h + own_state_size(h->config), self,
                           &h->config->regional_election, &host, &h->durable, durable);
    after_guest(h, self);
}

static void begin_detector(struct hierarchical *h, struct node *self)
{
    sim_assert(h->members > 0); /* priorities count among the members of a region */
    const struct detector_options *o = &h->config->detector;
    char *room = (char *) h + rounded(sizeof *h);
    detector_begin(&h->detector, o, h->config->global_heartbeat_interval, room);
    detector_begin(&h->regional_detector, o, h->config->regional_heartbeat_interval,
                   room + rounded(detector_size(o)));
    for (node_id id = 0; o->priority_timeouts && id < h->count; id++) {
        detector_compete(&h->detector, self, id);
        if (id == h->self || hierarchical_is_mate(h, self, id))
            detector_compete(&h->regional_detector, self, id);
    }
}

static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct hierarchical *h = state;
    h->config = config;
    h->self = node_self(self);
    h->count = node_count(self);
    h->role = h->regional_role = ROLE_FOLLOWER;
    h->leader = h->regional_leader = h->ballot = NODE_NONE;
    h->durable = (struct hierarchical_durable){.voted_for = NODE_NONE, .regional_vote = NODE_NONE};
    if (durable != NULL)
        h->durable = *(const struct hierarchical_durable *) durable;
    learn_regions(h, self);
    sim_assert(h->durable.voted_for == NODE_NONE || h->durable.voted_for < h->count);
    h->asked_last = h->self;
    begin_detector(h, self);
    node_follow(self, h->durable.term, NODE_NONE);
    if (h->config->regional_election.algorithm != NULL)
        start_guest(h, self, durable);
    else
        regional_wait(h, self);
}

static void on_message(void *state, struct node *self, const struct message *m)
{
    struct hierarchical *h = state;
    if (h->guest != NULL && guest_owns_message(h->guest, m->kind)) {
        guest_message(h->guest, self, m);
        after_guest(h, self);
        return;
    }
    if (m->kind == REGIONAL_BALLOT || m->kind == REGIONAL_BALLOT_ANSWER || m->kind == GLOBAL_VOTES)
        ballot_on_message(h, self, m);
    else if (m->kind < REGIONAL_BALLOT)
        regional_on_message(h, self, m);
    else
        global_on_message(h, self, m);
}

static void on_timer(void *state, struct node *self, unsigned timer)
{
    struct hierarchical *h = state;
    if (h->guest != NULL && guest_owns_timer(h->guest, timer)) {
        guest_timer(h->guest, self, timer);
        after_guest(h, self);
        return;
    }
    switch ((enum hierarchical_timer) timer) {
    case HIERARCHICAL_TIMER_REGIONAL:
        regional_timer(h, self);
        return;
    case HIERARCHICAL_TIMER_GLOBAL:
        global_timer(h, self);
        return;
    case HIERARCHICAL_TIMER_QUORUM:
        global_check_quorum(h, self);
        return;
    case HIERARCHICAL_TIMER_GATHER:
        ballot_send(h, self);
        return;
    case HIERARCHICAL_TIMER_COUNT:
        break;
    }
    sim_unreachable();
}

static void on_admin(void *state, struct node *self, enum admin_command command, node_id target)
{
    struct hierarchical *h = state;
    switch (command) {
    case ADMIN_TRANSFER:
        global_transfer(h, self, target);
        return;
    case ADMIN_STOP:
        global_stop(h, self);
        if (h->guest == NULL) {
            node_exit(self);
            return;
        }
        guest_stop(h->guest, self);
        after_guest(h, self);
        return;
    case ADMIN_FORGET_LEADER:
        if (h->role == ROLE_LEADER)
            return;
        h->leader = NODE_NONE;
        node_follow(self, h->durable.term, NODE_NONE);
        return;
    }
    sim_unreachable();
}

static void on_end(void *state)
{
    struct hierarchical *h = state;
    if (h->guest != NULL)
        guest_end(h->guest);
}

static struct node_view view(const void *state)
{
    const struct hierarchical *h = state;
    if (h->count == 0) /* the node has not started yet */
        return (struct node_view){.leader = NODE_NONE, .voted_for = NODE_NONE};
    sim_assert(h->role != ROLE_LEADER || h->leader == h->self);
    sim_assert(h->role == ROLE_LEADER || h->role == ROLE_FOLLOWER || h->leader == NODE_NONE);
    return (struct node_view){.role = (enum role) h->role,
                              .leader = h->leader,
                              .voted_for = h->durable.voted_for,
                              .term = h->durable.term};
}

static size_t state_size(const void *config, unsigned nodes)
{
    const struct hierarchical_config *c = config;
    struct guest_host host = host_of(nodes);
    return own_state_size(c) + guest_state_size(&c->regional_election, &host);
}

static size_t durable_size_with(const void *config, unsigned nodes)
{
    const struct hierarchical_config *c = config;
    struct guest_host host = host_of(nodes);
    return guest_durable_size(&c->regional_election, &host);
}

static const char *check(const void *config, unsigned, const char **option)
{
    const struct hierarchical_config *c = config;
    *option = "regional_heartbeat_interval";
    if (c->regional_heartbeat_interval <= 0)
        return "must be longer than 0ms";
    *option = "global_heartbeat_interval";
    if (c->global_heartbeat_interval <= 0)
        return "must be longer than 0ms";
    *option = "regional_election_timeout";
    if (c->regional_election_timeout.min <= c->regional_heartbeat_interval)
        return "must be longer than regional_heartbeat_interval, or every heartbeat comes too late";
    *option = "global_election_timeout";
    if (c->global_election_timeout.min <= c->global_heartbeat_interval)
        return "must be longer than global_heartbeat_interval, or every heartbeat comes too late";
    return detector_check(&c->detector, option);
}

static bool is_spread(struct sim_range r)
{
    return sim_times(r.max - r.min, 2) >= r.min;
}

/* A healthy majority of all nodes need not include majorities in a majority of regions, nor a
 * majority in each region. */
static uint32_t promises_with(const void *config, unsigned)
{
    const struct hierarchical_config *c = config;
    uint32_t invariants = ELECTION_SAFETY | VOTE_ONCE | TERM_MONOTONIC | LEADER_OF_TERM;
    if (c->quorum == HIERARCHICAL_QUORUM_REGIONS)
        return invariants;
    invariants |= LEADER_HAS_QUORUM;
    const struct guest_option *regional = &c->regional_election;
    if (regional->algorithm == NULL && regional->choice == REGIONAL_FIRST
        && is_spread(c->regional_election_timeout) && is_spread(c->global_election_timeout))
        invariants |= EVENTUAL_LEADER | EVENTUAL_AGREEMENT;
    return invariants;
}

static sim_ns patience(const void *config, unsigned)
{
    const struct hierarchical_config *c = config;
    return c->global_election_timeout.max;
}

static sim_ns least_patience(const void *config)
{
    return ((const struct hierarchical_config *) config)->global_election_timeout.min;
}

static sim_ns liveness_bound(const void *config, unsigned)
{
    const struct hierarchical_config *c = config;
    sim_ns regional = sim_add(c->regional_election_timeout.max, c->regional_heartbeat_interval);
    sim_ns global = sim_add(c->global_election_timeout.max, c->global_heartbeat_interval);
    sim_ns plain = sim_times(sim_add(regional, sim_add(global, c->gather_timeout)), 12);
    /* A candidacy that the circuit breaker allows may first have to find the other regions, so it
     * takes two attempts. Both levels may wait as long as their options allow. */
    sim_ns both = sim_add(c->regional_election_timeout.max, c->global_election_timeout.max);
    sim_ns later = detector_delay(&c->detector, sim_times(both, 2), sim_times(both, 12));
    return sim_add(plain, sim_add(later, breaker_delay(&c->detector.breaker)));
}

static struct leader_needs needs(const void *config, unsigned)
{
    const struct hierarchical_config *c = config;
    bool by_region = c->quorum == HIERARCHICAL_QUORUM_REGIONS;
    return (struct leader_needs){.what = by_region ? NEEDS_GROUPS : NEEDS_MAJORITY};
}

static const struct timing_advice timing[] = {
    {.rule = TIMING_ROUND_TRIP, .time.option = "global_election_timeout"},
    {.rule = TIMING_INTERVAL, .time.option = "regional_heartbeat_interval"},
    {.rule = TIMING_INTERVAL, .time.option = "global_heartbeat_interval"},
    {.rule = TIMING_END},
};

const struct algorithm hierarchical_algorithm = {
    .name = "hierarchical",
    .title = "Hierarchical election",
    .origin = "after Raft, by regions",
    .about = "Each region elects a leader. The regional leaders elect a global leader with the "
             "votes of their members. Only regional leaders send messages between regions.",
    .source = "this project's design, after Castiglia, Goldberg and Patterson 2020 (C-Raft); "
              "Kumar, Hierarchical quorum consensus, IEEE ToC 40(9), 1991; Ongaro 2014",
    .tolerates = "crashes of a minority (also of a whole region), loss, delay, partitions",
    .tunable = "regional_election_timeout+regional_heartbeat_interval "
               "global_election_timeout+global_heartbeat_interval",
    .options = options,
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct hierarchical_config),
    .messages = messages,
    .message_count = HIERARCHICAL_MESSAGE_COUNT,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .promises = ELECTION_SAFETY | VOTE_ONCE | TERM_MONOTONIC | LEADER_OF_TERM | LEADER_HAS_QUORUM
                | EVENTUAL_LEADER | EVENTUAL_AGREEMENT,
    .assumptions = ASSUMES_DURABLE_STORAGE | ASSUMES_CLEAN_CUT,
    .state_size = state_size,
    .workspace_size = workspace_size,
    .durable_size_with = durable_size_with,
    .groups = groups,
    .check = check,
    .promises_with = promises_with,
    .patience = patience,
    .least_patience = least_patience,
    .liveness_bound = liveness_bound,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .on_admin = on_admin,
    .on_end = on_end,
    .view = view,
    .needs = needs,
    .natural_guard = guard_by_quorum,
    .timing = timing,
    .obeys = OBEYS_TRANSFER | OBEYS_FORGET_LEADER,
    .view_lacks = VIEW_LOG,
    .facts = &hierarchical_facts,
};
