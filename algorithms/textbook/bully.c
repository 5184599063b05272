/* The Bully algorithm of Garcia-Molina, "Elections in a Distributed Computing System" (1982), in
 * the form that courses teach: with the messages Election, Answer and Coordinator.
 *
 * The running node with the highest number leads, and is called the coordinator. A node that misses
 * its heartbeats asks all higher nodes. If one answers, that node takes the election over. If none
 * does, the node has won.
 *
 * Silence counts as a crash, and there is no quorum. So lost messages or a partition give the
 * cluster two coordinators. */
#include "sim/plugin.h"
#include "sim/words.h"

struct options {
    sim_ns heartbeat_interval, detection_timeout, answer_timeout, coordinator_timeout;
};

/* Each phase waits for one thing, and has one timer. */
enum phase {
    FOLLOWING, /* for the next heartbeat */
    ASKING,    /* for an Answer from any higher node */
    WAITING,   /* for the winner's Coordinator message */
    LEADING    /* for the time of its own next heartbeat */
};

struct process {
    const struct options *options;
    enum phase phase;
    node_id coordinator;
};

enum { ELECTION, ANSWER, COORDINATOR, HEARTBEAT }; /* a message tells only who sent it */
enum { NO_TERM };                                  /* Bully does not number its elections */

static void enter(struct process *p, struct node *self, enum phase phase, sim_ns timeout)
{
    node_clear_timer(self, p->phase);
    p->phase = phase;
    node_set_timer(self, phase, timeout);
}

/* Sends to the other nodes from `first` up to, but not including, `end`. */
static void send_to_range(struct node *self, node_id first, node_id end, unsigned kind)
{
    for (node_id to = first; to < end; to++)
        if (to != node_self(self))
            node_send(self, to, kind, "");
}

/* ---- The election ---- */

static void win(struct process *p, struct node *self)
{
    p->coordinator = node_self(self);
    node_lead(self, NO_TERM);
    send_to_range(self, 0, node_self(self), COORDINATOR);
    sim_ns interval = p->options->heartbeat_interval; /* the seed decides when heartbeats begin */
    enter(p, self, LEADING, interval - node_phase(self, interval));
}

static void start_election(struct process *p, struct node *self, enum campaign_reason why)
{
    node_id next_higher = node_self(self) + 1;
    p->coordinator = NODE_NONE;
    node_follow(self, NO_TERM, NODE_NONE);
    node_campaign(self, NO_TERM, why);
    if (next_higher == node_count(self)) {
        win(p, self); /* there is nobody to ask */
    } else {
        send_to_range(self, next_higher, node_count(self), ELECTION);
        enter(p, self, ASKING, p->options->answer_timeout);
    }
}

/* The node has no coordinator. With `campaigns: manual`, it waits for on_campaign(). */
static void miss_coordinator(struct process *p, struct node *self, enum campaign_reason why)
{
    if (node_may_campaign(self)) {
        start_election(p, self, why);
    } else {
        p->phase = FOLLOWING;
        p->coordinator = NODE_NONE;
        node_follow(self, NO_TERM, NODE_NONE);
    }
}

/* A lower node wants to lead. This node overrules it, which gives the algorithm its name. */
static void overrule(struct process *p, struct node *self, node_id lower, enum campaign_reason why)
{
    if (p->phase == LEADING)
        node_send(self, lower, COORDINATOR, "");
    else if (p->phase == FOLLOWING) /* in the other phases, its election has begun already */
        start_election(p, self, why);
}

static void follow(struct process *p, struct node *self, node_id higher)
{
    if (p->phase == LEADING)
        node_step_down(self, NO_TERM, STEP_DOWN_HIGHER_TERM);
    if (p->coordinator != higher)
        node_follow(self, NO_TERM, higher);
    p->coordinator = higher;
    enter(p, self, FOLLOWING, p->options->detection_timeout);
}

static void on_claim(struct process *p, struct node *self, node_id claimant)
{
    if (claimant > node_self(self))
        follow(p, self, claimant);
    else
        overrule(p, self, claimant, CAMPAIGN_TAKEOVER);
}

/* ---- Events ---- */

/* A node remembers nothing after a crash. If it is the highest, it takes the leadership back. */
static void on_start(void *state, struct node *self, const void *options, const void *durable)
{
    struct process *p = state;
    (void) durable;
    p->options = options;
    miss_coordinator(p, self, CAMPAIGN_TAKEOVER);
}

static void on_campaign(void *state, struct node *self)
{
    start_election(state, self, CAMPAIGN_TIMEOUT);
}

static void on_message(void *state, struct node *self, const struct message *m)
{
    struct process *p = state;
    switch (m->kind) {
    case ELECTION:
        node_send(self, m->from, ANSWER, "");
        overrule(p, self, m->from, CAMPAIGN_TIMEOUT);
        break;
    case ANSWER:
        if (p->phase == ASKING)
            enter(p, self, WAITING, p->options->coordinator_timeout);
        break;
    case COORDINATOR:
        on_claim(p, self, m->from);
        break;
    case HEARTBEAT: /* repeats the claim; of two coordinators, the higher one counts */
        if (p->coordinator == NODE_NONE || p->phase == LEADING || m->from >= p->coordinator)
            on_claim(p, self, m->from);
        break;
    }
}

static void on_timer(void *state, struct node *self, unsigned phase)
{
    struct process *p = state;
    switch (phase) {
    case FOLLOWING: /* the coordinator is silent */
    case WAITING:   /* the node that answered has not won */
        miss_coordinator(p, self, CAMPAIGN_TIMEOUT);
        break;
    case ASKING: /* all higher nodes are silent */
        win(p, self);
        break;
    case LEADING:
        send_to_range(self, 0, node_count(self), HEARTBEAT); /* a higher node may be back */
        enter(p, self, LEADING, p->options->heartbeat_interval);
        break;
    }
}

/* ---- The algorithm ends here. The rest describes it to Conclave. ---- */

static struct node_view view(const void *state)
{
    static const enum role roles[] = {ROLE_FOLLOWER, ROLE_CANDIDATE, ROLE_CANDIDATE, ROLE_LEADER};
    const struct process *p = state;
    return (struct node_view){roles[p->phase], p->coordinator, .voted_for = NODE_NONE};
}

static size_t state_size(const void *options, unsigned nodes)
{
    (void) options, (void) nodes;
    return sizeof(struct process);
}

static sim_ns timeout(const void *options, unsigned nodes)
{
    (void) nodes;
    return ((const struct options *) options)->detection_timeout;
}

static const char *check(const void *options, unsigned nodes, const char **option)
{
    (void) nodes;
    *option = "heartbeat_interval";
    return ((const struct options *) options)->heartbeat_interval > 0 ? NULL : "must be positive";
}

static struct leader_needs needs(const void *options, unsigned nodes)
{
    (void) options, (void) nodes;
    return (struct leader_needs){.what = NEEDS_NOBODY};
}

static const struct field options[] = {
    FIELD(struct options, heartbeat_interval, FIELD_DURATION, "100ms", "heartbeat period", NULL),
    FIELD(struct options, detection_timeout, FIELD_DURATION, "111ms", "wait for a heartbeat", NULL),
    FIELD(struct options, answer_timeout, FIELD_DURATION, "21ms", "wait for an Answer", NULL),
    FIELD(struct options, coordinator_timeout, FIELD_DURATION, "43ms", "wait for the winner", NULL),
};
static const struct message_kind messages[] = {
    [ELECTION] = {"Election", .for_election = true},
    [ANSWER] = {"Answer", .for_election = true},
    [COORDINATOR] = {"Coordinator", .for_election = true},
    [HEARTBEAT] = {"Heartbeat", .for_election = false},
};
static const char *const timers[] = {"detection", "answer", "coordinator", "heartbeat"};
static const struct scaled_time scaled_times[] = {
    {.option = "detection_timeout", .percent = 100},
    {.option = "heartbeat_interval", .percent = 20},
    {.option = NULL},
};
static const struct timing_advice timing[] = {
    {TIMING_INTERVAL, .time.option = "heartbeat_interval"},
    {TIMING_ROUND_TRIP, .time.option = "answer_timeout"},
    {.rule = TIMING_END},
};
static const struct algorithm_words words = {.without_terms = true};

static const struct algorithm bully = {
    .name = "textbook_bully",
    .title = "Textbook Bully",
    .about = "The highest running node leads. In a partition, each side has a leader.",
    .source = "Garcia-Molina 1982",
    .tolerates = "crashes, if no message is lost or late",
    .options = options,
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct options),
    .messages = messages,
    .message_count = sizeof messages / sizeof *messages,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .all_to_all = true,
    .patience = timeout,
    .scaled_times = scaled_times,
    .timing = timing,
    .words = &words,
    .check = check,
    .needs = needs,
    .state_size = state_size,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .obeys = OBEYS_CAMPAIGN | OBEYS_MANUAL_CAMPAIGNS,
    .on_campaign = on_campaign,
    .view = view,
};

CONCLAVE_PLUGIN(&bully);
