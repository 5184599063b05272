/* Ring: the live node with the highest rank becomes the coordinator; messages travel round a circle
 * of nodes (Chang and Roberts, CACM 22(5), 1979, with the textbooks' messages ELECTION and
 * ELECTED).
 *
 * Differs from Chang and Roberts 1979, which has no failures:
 *  - Each hop is acknowledged, and a node that does not acknowledge is skipped (Tanenbaum's
 *    textbook).
 *  - The coordinator sends heartbeats round the ring, and a node that misses them starts an
 *    election.
 *  - No message goes further than once round, so messages of failed senders disappear.
 *  - A counter numbers each leadership for observers. No decision depends on it.
 *  - A coordinator that receives ELECTION from a lower node only repeats that it leads.
 *
 * Off by default: a coordinator that announces its stop, phi accrual, and the circuit breaker. */
#include "algorithms/ring/member.h"
#include "algorithms/shared/needs.h"

/* ---- Ranks and terms ------------------------------------------------------------------------- */

bool ring_outranks(const struct ring *r, const struct node *self, node_id one, node_id other)
{
    if (r->config->rank == RING_RANK_PRIORITY) {
        int32_t mine = node_priority(self, one), theirs = node_priority(self, other);
        if (mine != theirs)
            return mine > theirs;
    }
    return one > other;
}

static void hear_term(struct ring *r, struct node *self, uint64_t counter, node_id coordinator)
{
    sim_assert(coordinator < node_count(self));
    bool known = counter == r->durable.counter && r->durable.whose != NODE_NONE;
    if (counter < r->durable.counter || known)
        return;
    r->durable = (struct ring_durable){.counter = counter, .whose = coordinator};
    node_persist(self, &r->durable);
}

/* Whether another coordinator has led in this term, or a later term is known. */
static bool is_outdated(const struct ring *r, const struct ring_message *m)
{
    sim_assert(m->id != NODE_NONE);
    if (m->counter != r->durable.counter)
        return m->counter < r->durable.counter;
    return r->durable.whose != NODE_NONE && r->durable.whose != m->id;
}

/* ---- The circle ------------------------------------------------------------------------------ */

/* No other node is up. This node's own message has been round; any other message comes from a
 * failed sender. */
static void end_alone(struct ring *r, struct node *self, unsigned kind)
{
    sim_assert(kind < LAP_KINDS);
    const struct ring_message *m = &r->circle.laps[kind].message;
    if (kind == ELECTION && m->id == node_self(self) && r->phase == PHASE_CANDIDATE)
        ring_win(r, self, m->highest);
}

static void hand_on(struct ring *r, struct node *self, unsigned kind, struct ring_message message)
{
    if (!circle_hand_on(&r->circle, self, kind, message))
        end_alone(r, self, kind);
}

/* Passes on another node's message, and adds what this node knows about terms. */
static void pass(struct ring *r, struct node *self, unsigned kind, const struct ring_message *m)
{
    sim_assert(m->id != node_self(self));
    sim_assert(m->hops > 0);
    if (m->hops >= node_count(self))
        return;
    struct ring_message further = *m;
    further.hops++;
    further.worn = m->worn || is_outdated(r, m);
    if (further.highest < r->durable.counter)
        further.highest = r->durable.counter;
    hand_on(r, self, kind, further);
}

static struct ring_message own_message(const struct ring *r, const struct node *self,
                                       uint64_t counter)
{
    sim_assert(r->phase != PHASE_FOLLOWER); /* followers only pass on messages */
    return (struct ring_message){.counter = counter,
                                 .highest = r->durable.counter,
                                 .round = r->round,
                                 .id = node_self(self),
                                 .hops = 1};
}

/* ---- Following ------------------------------------------------------------------------------- */

static void end_participation(struct ring *r, struct node *self)
{
    r->participant = false;
    r->best = NODE_NONE;
    node_clear_timer(self, TIMER_ELECTION);
    sim_assert(r->phase != PHASE_CANDIDATE || r->leader == NODE_NONE);
}

static void follow(struct ring *r, struct node *self, node_id leader, uint64_t term)
{
    sim_assert(leader != node_self(self));
    bool news = r->phase != PHASE_FOLLOWER || r->leader != leader || r->term != term;
    if (r->phase == PHASE_COORDINATOR) {
        node_step_down(self, r->term, STEP_DOWN_HIGHER_TERM);
        node_clear_timer(self, TIMER_HEARTBEAT);
    }
    hear_term(r, self, term, leader);
    r->phase = PHASE_FOLLOWER;
    r->leader = leader;
    r->term = term;
    if (news) {
        r->beat = 0;
        node_follow(self, term, leader);
    }
    end_participation(r, self);
    detector_heard(&r->detector, self, leader, DETECTOR_HEARTBEAT);
    sim_ns silence = ring_detection_timeout(r->config, node_count(self));
    node_set_timer(self, TIMER_DETECTION, detector_silence(&r->detector, silence));
}

/* ---- Coordinating ---------------------------------------------------------------------------- */

static void beat(struct ring *r, struct node *self)
{
    sim_assert(r->phase == PHASE_COORDINATOR);
    r->round++;
    node_set_timer(self, TIMER_HEARTBEAT, r->config->heartbeat_interval);
    hand_on(r, self, HEARTBEAT, own_message(r, self, r->term));
}

static void coordinate(struct ring *r, struct node *self, uint64_t counter)
{
    sim_assert(r->phase != PHASE_FOLLOWER);
    sim_assert(counter > r->durable.counter); /* no two leaderships have the same term */
    sim_assert(r->durable.counter >= r->term);
    r->phase = PHASE_COORDINATOR;
    r->leader = node_self(self);
    r->term = counter;
    hear_term(r, self, counter, node_self(self));
    detector_leader(&r->detector, self);
    node_clear_timer(self, TIMER_DETECTION);
    node_lead(self, counter);
}

void ring_win(struct ring *r, struct node *self, uint64_t highest)
{
    sim_assert(r->phase == PHASE_CANDIDATE);
    sim_assert(r->participant);
    uint64_t known = highest > r->durable.counter ? highest : r->durable.counter;
    end_participation(r, self);
    coordinate(r, self, known + 1);
    const sim_ns interval = r->config->heartbeat_interval;
    node_set_timer(self, TIMER_HEARTBEAT, interval - node_phase(self, interval));
    hand_on(r, self, ELECTED, own_message(r, self, r->term));
}

/* ---- Elections ------------------------------------------------------------------------------- */

void ring_participate(struct ring *r, struct node *self, node_id best, uint64_t round)
{
    sim_assert(best < node_count(self));
    r->participant = true;
    r->best = best;
    r->best_round = round;
    node_set_timer(self, TIMER_ELECTION,
                   ring_election_timeout(r->config, node_count(self), r->contest->laps));
}

static void start_election(struct ring *r, struct node *self, enum campaign_reason why)
{
    sim_assert(r->phase != PHASE_COORDINATOR);
    detector_election(&r->detector, self);
    r->phase = PHASE_CANDIDATE;
    r->leader = NODE_NONE;
    r->campaign = r->durable.counter + 1;
    sim_assert(r->campaign > r->term);
    r->round++;
    node_clear_timer(self, TIMER_DETECTION);
    node_campaign(self, r->campaign, why);
    ring_participate(r, self, node_self(self), r->round);
    r->contest->enter(r, self);
}

/* The coordinator is silent: starts an election, unless the circuit breaker demands a wait. The
 * breaker does not hold back a node that received ELECTION from a lower one: that election has
 * already begun. */
static void campaign_or_wait(struct ring *r, struct node *self, enum campaign_reason why)
{
    sim_assert(r->phase != PHASE_COORDINATOR);
    sim_ns wait = detector_held_back(&r->detector, self);
    if (wait == 0 && (why == CAMPAIGN_TRANSFER || node_may_campaign(self))) {
        start_election(r, self, why);
        return;
    }
    r->phase = PHASE_FOLLOWER;
    r->leader = NODE_NONE;
    node_follow(self, r->term, NODE_NONE);
    if (wait > 0)
        node_set_timer(self, TIMER_DETECTION, wait);
}

void ring_oppose(struct ring *r, struct node *self)
{
    /* Differs from the textbooks: a coordinator does not start another election, but only says that
     * it leads. */
    if (r->phase == PHASE_COORDINATOR)
        beat(r, self);
    else if (!r->participant)
        start_election(r, self, CAMPAIGN_TIMEOUT);
}

/* Whether this candidate ranks higher than all that this node has passed on in the present
 * election. Where links keep the order of messages, as Chang and Roberts assume, this is always so;
 * here it stops duplicates. */
static bool is_news(const struct ring *r, const struct node *self, const struct ring_message *m)
{
    if (!r->participant || r->best == NODE_NONE)
        return true;
    return m->id == r->best ? m->round > r->best_round : ring_outranks(r, self, m->id, r->best);
}

static void send_election(struct ring *r, struct node *self)
{
    hand_on(r, self, ELECTION, own_message(r, self, r->campaign));
}

static const struct ring_contest chang_roberts = {.enter = send_election, .laps = RING_LAPS};

/* Chang and Roberts: a node passes on the ELECTION of a higher candidate. It drops that of a lower
 * one, and sends its own if it has not done so yet. A node whose own ELECTION returns has won. */
static void on_election(struct ring *r, struct node *self, const struct ring_message *m)
{
    if (m->id == node_self(self)) {
        if (r->phase == PHASE_CANDIDATE)
            ring_win(r, self, m->highest);
        return;
    }
    if (ring_outranks(r, self, m->id, node_self(self))) {
        if (!is_news(r, self, m))
            return;
        if (r->phase == PHASE_CANDIDATE) {
            r->phase = PHASE_FOLLOWER;
            node_follow(self, r->term, NODE_NONE);
        }
        ring_participate(r, self, m->id, m->round);
        pass(r, self, ELECTION, m);
        return;
    }
    ring_oppose(r, self);
}

/* Whether this node knows a coordinator that ranks higher than `than`. */
static bool knows_better(const struct ring *r, const struct node *self, node_id than)
{
    sim_assert(than != node_self(self));
    return r->phase != PHASE_CANDIDATE && r->leader != NODE_NONE && r->leader != than
           && ring_outranks(r, self, r->leader, than);
}

static bool accepts(const struct ring *r, const struct node *self, node_id coordinator)
{
    sim_assert(coordinator != node_self(self));
    return ring_outranks(r, self, coordinator, node_self(self)) || !r->config->takeover;
}

/* Reacts to a message of a coordinator that this node has not seen before. */
static void heed(struct ring *r, struct node *self, const struct ring_message *m)
{
    sim_assert(m->id != node_self(self));
    sim_assert(m->counter > 0); /* 0 numbers no leadership */
    if (accepts(r, self, m->id))
        follow(r, self, m->id, m->counter);
    else if (!r->participant)
        start_election(r, self, CAMPAIGN_TAKEOVER);
}

static void on_elected(struct ring *r, struct node *self, const struct ring_message *m)
{
    if (m->id == node_self(self))
        return; /* every live node has seen it */
    if (knows_better(r, self, m->id)) {
        if (r->phase == PHASE_COORDINATOR)
            beat(r, self);
        return;
    }
    if (r->phase == PHASE_FOLLOWER && r->leader == m->id && r->term == m->counter)
        return;
    pass(r, self, ELECTED, m);
    heed(r, self, m);
}

/* This node's heartbeat has been round, and tells which terms the other nodes know. */
static void on_own_heartbeat(struct ring *r, struct node *self, const struct ring_message *m)
{
    sim_assert(m->id == node_self(self));
    if (r->phase != PHASE_COORDINATOR || m->counter != r->term || !m->worn)
        return;
    uint64_t known = m->highest > r->durable.counter ? m->highest : r->durable.counter;
    coordinate(r, self, known + 1); /* goes on leading, in a new term */
    beat(r, self);
}

static void on_heartbeat(struct ring *r, struct node *self, const struct ring_message *m)
{
    if (m->id == node_self(self)) {
        on_own_heartbeat(r, self, m);
        return;
    }
    if (knows_better(r, self, m->id)) {
        if (r->phase == PHASE_COORDINATOR)
            beat(r, self);
        return;
    }
    if (r->leader == m->id && r->term == m->counter && m->round <= r->beat)
        return;
    pass(r, self, HEARTBEAT, m);
    heed(r, self, m);
    r->beat = m->round;
}

/* The coordinator stops, and its successor starts an election at once. */
static void on_resignation(struct ring *r, struct node *self, node_id from,
                           const struct ring_resignation *m)
{
    sim_assert(from != node_self(self));
    bool followed = r->phase == PHASE_FOLLOWER && r->leader == from && r->term == m->counter;
    if (followed && !r->participant)
        campaign_or_wait(r, self, CAMPAIGN_TRANSFER);
}

/* ---- Timers ---------------------------------------------------------------------------------- */

static void on_detection_timer(struct ring *r, struct node *self)
{
    sim_assert(r->phase == PHASE_FOLLOWER);
    if (!r->participant) {
        campaign_or_wait(r, self, CAMPAIGN_TIMEOUT);
        return;
    }
    if (r->leader == NODE_NONE)
        return;
    r->leader = NODE_NONE;
    node_follow(self, r->term, NODE_NONE);
}

/* The election has not ended: a node that held its message has failed. */
static void on_election_timer(struct ring *r, struct node *self)
{
    sim_assert(r->participant);
    sim_assert(r->best != NODE_NONE);
    bool led = r->phase == PHASE_FOLLOWER && r->leader != NODE_NONE;
    end_participation(r, self);
    if (r->phase != PHASE_COORDINATOR && !led)
        campaign_or_wait(r, self, CAMPAIGN_TIMEOUT);
}

/* ---- Callbacks ------------------------------------------------------------------------------- */

size_t ring_state_size(const void *config, unsigned)
{
    const struct ring_config *c = config;
    return sizeof(struct ring) + detector_size(&c->detector);
}

void ring_start(struct ring *r, struct node *self, const struct ring_contest *contest,
                const void *config, const void *durable)
{
    r->contest = contest;
    r->config = config;
    r->circle.answer_timeout = ring_answer_timeout(r->config);
    r->circle.attempts = r->config->attempts;
    r->leader = r->best = NODE_NONE;
    r->durable
        = (struct ring_durable){.counter = node_initial_state(self).term, .whose = NODE_NONE};
    if (durable != NULL)
        r->durable = *(const struct ring_durable *) durable;
    else
        node_persist(self, &r->durable); /* from now on it knows that it has run before */
    r->term = r->durable.counter;
    detector_begin(&r->detector, &r->config->detector, r->config->heartbeat_interval, r->room);
    if (durable == NULL && node_may_campaign(self)) {
        start_election(r, self, CAMPAIGN_TIMEOUT);
        return;
    }
    /* The paper has no restarts. Here a restarted node first listens. It starts an election if it
     * hears of no coordinator, or of one that ranks lower. */
    node_follow(self, r->term, NODE_NONE);
    node_set_timer(self, TIMER_DETECTION, ring_detection_timeout(r->config, node_count(self)));
}

static void ring_on_start(void *state, struct node *self, const void *config, const void *durable)
{
    ring_start(state, self, &chang_roberts, config, durable);
}

void ring_on_message(void *state, struct node *self, const struct message *message)
{
    struct ring *r = state;
    const struct ring_message *m = message->body;
    if (message->kind == ACKNOWLEDGE) {
        circle_on_acknowledge(&r->circle, self, message->from, message->body);
        return;
    }
    if (message->kind == RESIGNATION) {
        on_resignation(r, self, message->from, message->body);
        return;
    }
    sim_assert(m->id < node_count(self));
    node_send(self, message->from, ACKNOWLEDGE, &(struct ring_acknowledge){m->number});
    switch (message->kind) {
    case ELECTION:
        on_election(r, self, m);
        return;
    case ELECTED:
        on_elected(r, self, m);
        return;
    case HEARTBEAT:
        on_heartbeat(r, self, m);
        return;
    }
    sim_unreachable();
}

void ring_on_timer(void *state, struct node *self, unsigned timer)
{
    struct ring *r = state;
    switch (timer) {
    case ELECTION:
    case ELECTED:
    case HEARTBEAT:
        if (!circle_on_timer(&r->circle, self, timer))
            end_alone(r, self, timer);
        return;
    case TIMER_HEARTBEAT:
        beat(r, self);
        return;
    case TIMER_DETECTION:
        on_detection_timer(r, self);
        return;
    case TIMER_ELECTION:
        on_election_timer(r, self);
        return;
    }
    sim_unreachable();
}

void ring_on_admin(void *state, struct node *self, enum admin_command command, node_id)
{
    struct ring *r = state;
    switch (command) {
    case ADMIN_TRANSFER: /* the highest rank leads, so there is nothing to hand over */
    case ADMIN_FORGET_LEADER:
        return;
    case ADMIN_STOP:
        if (r->phase == PHASE_COORDINATOR) {
            if (r->config->handoff && node_count(self) > 1)
                node_send(self, circle_successor(self), RESIGNATION,
                          &(struct ring_resignation){r->term});
            r->phase = PHASE_FOLLOWER;
            r->leader = NODE_NONE;
            node_step_down(self, r->term, STEP_DOWN_STOP);
        }
        node_exit(self);
        return;
    }
    sim_unreachable();
}

void ring_on_campaign(void *state, struct node *self)
{
    start_election(state, self, CAMPAIGN_TIMEOUT);
}

struct node_view ring_view(const void *state)
{
    const struct ring *r = state;
    sim_assert(r->phase != PHASE_COORDINATOR || r->leader != NODE_NONE);
    sim_assert(r->phase != PHASE_CANDIDATE || r->leader == NODE_NONE);
    struct node_view v
        = {.role = ROLE_FOLLOWER, .leader = r->leader, .voted_for = NODE_NONE, .term = r->term};
    if (r->phase == PHASE_COORDINATOR)
        v.role = ROLE_LEADER;
    if (r->phase == PHASE_CANDIDATE) {
        v.role = ROLE_CANDIDATE;
        v.term = r->campaign;
    }
    return v;
}

const struct field ring_lap_fields[] = {
    MESSAGE_FIELD(struct ring_message, id, FIELD_NODE),
    MESSAGE_FIELD(struct ring_message, counter, FIELD_TERM),
    MESSAGE_FIELD(struct ring_message, highest, FIELD_TERM),
    MESSAGE_FIELD(struct ring_message, round, FIELD_TERM),
    MESSAGE_FIELD(struct ring_message, hops, FIELD_COUNT),
    MESSAGE_FIELD(struct ring_message, number, FIELD_COUNT),
    MESSAGE_FIELD(struct ring_message, worn, FIELD_BOOL),
};
const struct field ring_acknowledge_fields[] = {
    MESSAGE_FIELD(struct ring_acknowledge, number, FIELD_COUNT),
};

const struct field ring_resignation_fields[] = {
    MESSAGE_FIELD(struct ring_resignation, counter, FIELD_TERM),
};

static const struct message_kind messages[] = {
    [ELECTION] = MESSAGE("Election", struct ring_message, ring_lap_fields, true),
    RING_MESSAGES,
};

static const char *const timers[] = {"hop of Election", RING_TIMERS};
static_assert(sizeof timers / sizeof *timers == TIMER_ELECTION + 1, "each timer has a name");
static_assert(sizeof messages / sizeof *messages == RESIGNATION + 1, "each message has a row");
static_assert(sizeof(struct ring_durable) % 8 == 0, "durable states lie side by side");

static const struct timer_words timer_words[] = {
    {.timer = "detection", .detects = true},
    {.timer = "election"},
    {.timer = "heartbeat"},
    {.timer = NULL},
};

const struct algorithm_words ring_words = {
    .timers = timer_words,
    .silence = "{node} heard from no leader for {detection_timeout}.",
};

const struct algorithm ring_algorithm = {
    .name = "ring",
    .title = "Ring (Chang and Roberts)",
    .about = "Each candidate's ID travels round a ring of nodes. A node discards every ID that is "
             "lower than its own, so only the highest comes back, and its node becomes "
             "coordinator. Useful as a baseline: the time grows with n; the messages depend on the "
             "order of the nodes in the ring, 2n - 1 at best, n H_n on average and n(n + 1)/2 at "
             "worst. The default order is the best one; `cluster.priorities` can be `descending` "
             "or `shuffled`. Needs bounded delays: a partition leads to two coordinators. The "
             "paper has no failures; heartbeats, acknowledgements and skipped nodes are added.",
    .origin = "Chang, Roberts 1979",
    .source
    = "Chang and Roberts, An improved algorithm for decentralized extrema-finding in circular "
      "configurations of processes, CACM 22(5), 1979; failure detection added",
    .tolerates = "crashes; no partitions, losses or pauses",

    .options = ring_options,
    .tunable
    = "heartbeat_interval+message_delay+detection_timeout heartbeat_interval takeover=false",
    .option_count = RING_OPTIONS,
    .config_size = sizeof(struct ring_config),

    .messages = messages,
    .message_count = sizeof messages / sizeof *messages,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .words = &ring_words,
    .durable_size = sizeof(struct ring_durable),
    .promises = EVENTUAL_LEADER | EVENTUAL_AGREEMENT,
    .assumptions
    = ASSUMES_SYNCHRONY | ASSUMES_NO_PAUSE | ASSUMES_DURABLE_STORAGE | ASSUMES_CLEAN_CUT,

    .state_size = ring_state_size,
    .check = ring_check,
    .promises_with = ring_promises_with,
    .delay_bound = ring_delay_bound,
    .patience = ring_detection_timeout,
    .liveness_bound = ring_liveness_bound,

    .on_start = ring_on_start,
    .on_message = ring_on_message,
    .on_timer = ring_on_timer,
    .on_admin = ring_on_admin,
    .view = ring_view,
    .needs = needs_nobody,
    .timing = ring_timing,
    .scaled_times = ring_scaled_times,
    .obeys = OBEYS_CAMPAIGN | OBEYS_MANUAL_CAMPAIGNS | OBEYS_INITIAL_TERM | OBEYS_RING,
    .view_lacks = VIEW_VOTE | VIEW_LOG,
    .on_campaign = ring_on_campaign,
    .facts = &ring_facts,
};
