/* Differs from Omni-Paxos:
 * - Of Sequence Paxos, only Prepare and Promise are modelled, without logs.
 * - At the end of each round, the leader sends Prepare again to servers that replied in this round
 * but have not promised yet. In the library, a server that has reconnected asks for it.
 *
 * Ballot leader election (BLE) of Omni-Paxos. In each round, every server asks all others for their
 * ballots. The highest ballot leads, if its server reaches a majority. So only the connections
 * decide, not votes or logs. A new leader sends Prepare, and every server promises to follow no
 * lower ballot (Sequence Paxos, section 4).
 *
 * library.c and artifact.c have the two rules by which a server replaces a leader that it misses.
 * This file has the options, and what happens on each event. */
#include "algorithms/ballot_leader_election/ballot_leader_election.h"

#include "sim/words.h"

static const char *const takeover_words[] = {"agreed", "alone", NULL};

static const struct field options[] = {
    FIELD(struct ble_config, heartbeat_delay, FIELD_DURATION, "100ms",
          "length of a round; replies that arrive after the end of their round do not count",
          "ble.rs: hb_delay; 50, 500 and 5000 ms in the paper's experiments"),
    FIELD_WORDS(
        struct ble_config, takeover, FIELD_CHOICE, "agreed", takeover_words,
        "when a server that has lost contact with the leader takes over. agreed: if it reaches a "
        "majority, and all servers that it hears from have lost contact too; alone: as soon as it "
        "reaches a majority, so one lost reply deposes a healthy leader",
        "agreed: omnipaxos 0.2.2, ballot_leader_election.rs, check_takeover; alone: ble.rs "
        "of the paper's artifact"),
    QUORUM_OPTION(struct ble_config,
                  "how many servers, including itself, a server must reach to become leader",
                  "EuroSys 2023, section 5: a majority"),
    BREAKER_OPTIONS(struct ble_config, breaker),
};

static const struct field request_fields[] = {
    MESSAGE_FIELD(struct heartbeat_request, round, FIELD_COUNT),
};
static const struct field reply_fields[] = {
    MESSAGE_FIELD(struct heartbeat_reply, n, FIELD_TERM),
    MESSAGE_FIELD(struct heartbeat_reply, round, FIELD_COUNT),
    MESSAGE_FIELD(struct heartbeat_reply, candidate, FIELD_BOOL),
};
static const struct field status_fields[] = {
    MESSAGE_FIELD(struct heartbeat_status, n, FIELD_TERM),
    MESSAGE_FIELD(struct heartbeat_status, leader_n, FIELD_TERM),
    MESSAGE_FIELD(struct heartbeat_status, leader, FIELD_NODE),
    MESSAGE_FIELD(struct heartbeat_status, round, FIELD_COUNT),
    MESSAGE_FIELD(struct heartbeat_status, happy, FIELD_BOOL),
};
static const struct field prepare_fields[] = {MESSAGE_FIELD(struct prepare, n, FIELD_TERM)};
static const struct field promise_fields[] = {MESSAGE_FIELD(struct promise, n, FIELD_TERM)};
/* The heartbeats of the rounds are sent all the time. So only Prepare and Promise count as messages
 * of an election. */
static const struct message_kind messages[BLE_MESSAGE_COUNT] = {
    [BLE_HEARTBEAT_REQUEST]
    = MESSAGE("HeartbeatRequest", struct heartbeat_request, request_fields, false),
    [BLE_HEARTBEAT_REPLY] = MESSAGE("HeartbeatReply", struct heartbeat_reply, reply_fields, false),
    [BLE_HEARTBEAT_STATUS]
    = MESSAGE("HeartbeatStatus", struct heartbeat_status, status_fields, false),
    [BLE_PREPARE] = MESSAGE("Prepare", struct prepare, prepare_fields, true),
    [BLE_PROMISE] = MESSAGE("Promise", struct promise, promise_fields, true),
};

static const char *const timers[] = {"round"};
static_assert(sizeof timers / sizeof *timers == BLE_TIMER_ROUND + 1, "each timer has a name");

static const struct ble_rule *rule_of(const struct ble *b)
{
    switch (b->config->takeover) {
    case TAKEOVER_AGREED:
        return &ble_library;
    case TAKEOVER_ALONE:
        return &ble_artifact;
    }
    sim_unreachable();
}

static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct ble *b = state;
    b->config = config;
    b->self = node_self(self);
    b->count = node_count(self);
    breaker_begin(&b->breaker, &b->config->breaker,
                  (sim_ns *) (void *) (b->sets + 2 * ble_set_words(b->count)));
    b->place = ble_place_of(self, b->self);
    b->quorum = quorum_of(&b->config->quorum, self);
    sim_assert(b->quorum > 0);
    b->leader = NODE_NONE;
    b->durable.seen.pid = NODE_NONE;
    rule_of(b)->start(b, self, durable);
    /* The phase lengthens the first round, because a shorter one could miss the leader's reply. */
    const sim_ns round = b->config->heartbeat_delay;
    node_set_timer(self, BLE_TIMER_ROUND, sim_add(round, node_phase(self, round)));
}

static void on_message(void *state, struct node *self, const struct message *m)
{
    struct ble *b = state;
    const struct ble_rule *rule = rule_of(b);
    switch ((enum ble_message) m->kind) {
    case BLE_HEARTBEAT_REQUEST:
        rule->on_request(b, self, m->from, m->body);
        return;
    case BLE_HEARTBEAT_REPLY:
    case BLE_HEARTBEAT_STATUS:
        sim_assert((m->kind == BLE_HEARTBEAT_STATUS) == (rule == &ble_library));
        rule->on_reply(b, self, m->from, m->body);
        return;
    case BLE_PREPARE:
        rule->on_prepare(b, self, m->from, m->body);
        return;
    case BLE_PROMISE:
        rule->on_promise(b, self, m->from, m->body);
        return;
    case BLE_MESSAGE_COUNT:
        break;
    }
    sim_unreachable();
}

static void on_timer(void *state, struct node *self, unsigned)
{
    struct ble *b = state;
    rule_of(b)->end_round(b, self);
}

static void on_admin(void *state, struct node *self, enum admin_command command, node_id)
{
    struct ble *b = state;
    /* only the ballots decide who leads */
    if (command != ADMIN_STOP)
        return;
    rule_of(b)->stop(b, self);
    node_exit(self);
}

static struct node_view view(const void *state)
{
    const struct ble *b = state;
    if (b->config == NULL) /* before on_start() */
        return (struct node_view){.leader = NODE_NONE, .voted_for = NODE_NONE};
    return rule_of(b)->view(b);
}

static size_t state_size(const void *config, unsigned nodes)
{
    const struct ble_config *c = config;
    return sizeof(struct ble) + 2 * ble_set_words(nodes) * sizeof(uint64_t)
           + c->breaker.elections * sizeof(sim_ns);
}

static const char *check(const void *config, unsigned nodes, const char **option)
{
    const struct ble_config *c = config;
    *option = "heartbeat_delay";
    if (c->heartbeat_delay <= 0)
        return "must be greater than 0";
    const char *wrong = quorum_check(&c->quorum, nodes, option);
    return wrong != NULL ? wrong : breaker_check(&c->breaker, option);
}

/* If the quorum is larger than a majority, a crashed minority can prevent every election. */
static uint32_t promises_with(const void *config, unsigned nodes)
{
    const struct ble_config *c = config;
    uint32_t invariants = ELECTION_SAFETY | TERM_MONOTONIC;
    sim_assert((invariants & ~ballot_leader_election_algorithm.promises) == 0);
    if (!quorum_is_a_majority(&c->quorum, nodes))
        return invariants;
    /* A restarted server can have promised a higher ballot than the leader's. If it may take over
     * only when the others agree, it stays outside until the next election. */
    return invariants | EVENTUAL_LEADER | (c->takeover == TAKEOVER_ALONE ? EVENTUAL_AGREEMENT : 0);
}

static sim_ns patience(const void *config, unsigned)
{
    const struct ble_config *c = config;
    return c->heartbeat_delay;
}

/* The paper claims four rounds. Clock drift and late replies may cost as much again. */
static sim_ns liveness_bound(const void *config, unsigned)
{
    const struct ble_config *c = config;
    return sim_add(sim_times(c->heartbeat_delay, 8), breaker_delay(&c->breaker));
}

static struct leader_needs needs(const void *config, unsigned nodes)
{
    const struct ble_config *c = config;
    return quorum_needs(&c->quorum, nodes);
}

static enum operation_guard natural_guard(const void *config, unsigned nodes)
{
    const struct ble_config *c = config;
    return quorum_guard(&c->quorum, nodes);
}

static const struct timing_advice timing[] = {
    {.rule = TIMING_ROUND_TRIP, .time.option = "heartbeat_delay"},
    {.rule = TIMING_INTERVAL, .time.option = "heartbeat_delay"},
    {.rule = TIMING_END},
};

static const struct timer_words timer_words[] = {
    {.timer = "round", .event = "{node} finished a round of heartbeats"},
    {.timer = NULL},
};

static const struct algorithm_words words = {
    .timers = timer_words,
};

const struct algorithm ballot_leader_election_algorithm = {
    .name = "ballot_leader_election",
    .title = "Ballot leader election (Omni-Paxos)",
    .about = "In each round, every server counts how many servers it can reach. Of the servers "
             "that reach a majority, the one with the highest ballot leads. Logs and membership "
             "changes are not modelled.",
    .origin = "Omni-Paxos 2023",
    .source = "omnipaxos 0.2.2, ballot_leader_election.rs; Ng, Haridi and Carbone, EuroSys 2023, "
              "sections 4 and 5, and ble.rs of its artifact",
    .tolerates = "crashes of a minority, partitions and partial connectivity",
    .tunable = "heartbeat_delay",
    .options = options,
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct ble_config),
    .messages = messages,
    .message_count = BLE_MESSAGE_COUNT,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .words = &words,
    .durable_size = sizeof(struct ble_durable),
    .promises = ELECTION_SAFETY | TERM_MONOTONIC | EVENTUAL_LEADER | EVENTUAL_AGREEMENT,
    /* In the paper, each link is either timely or cut. With `takeover: alone`, if the leader's
     * replies are sometimes too late for a server, or if only one direction of the link works, that
     * server raises its own ballot again and again. */
    .assumptions = ASSUMES_DURABLE_STORAGE | ASSUMES_WHOLE_LINKS,
    .state_size = state_size,
    .check = check,
    .promises_with = promises_with,
    .all_to_all = true,
    .patience = patience,
    .liveness_bound = liveness_bound,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .on_admin = on_admin,
    .view = view,
    .needs = needs,
    .natural_guard = natural_guard,
    .timing = timing,
    .view_lacks = VIEW_VOTE | VIEW_LOG,
    .facts = &ballot_leader_election_facts,
};
