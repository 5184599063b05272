/* Hirschberg and Sinclair (CACM 23(11), 1980), with the textbooks' messages PROBE and REPLY: in
 * phase k, a candidate probes the next 2^k nodes on both sides. A higher node drops the probe, and
 * the last node replies. A candidate with both replies begins the next phase, and one whose probe
 * has been round the ring has won.
 *
 * Differs from the paper, which has no failures, as ring.c does: it has the same heartbeats, terms
 * and announcement of the winner. Each hop is acknowledged, and a silent node is skipped. */
#include "algorithms/ring/member.h"
#include "algorithms/shared/needs.h"

enum { PROBE = ELECTION, REPLY = RESIGNATION + 1 };
enum { TIMER_HOP = ELECTION };

/* The winner's messages make fewer than six hops for each live node, which is the time of three
 * laps. One more lap lets a lower candidate wake the higher ones. */
#define LAPS 4u
#define HOPS_MAX 8u     /* a node repeats only so many messages at a time */
#define REPLIES_KEPT 4u /* to recognize duplicates */

/* The body of PROBE and REPLY. */
struct probe {
    uint64_t round;   /* of the candidacy */
    uint64_t highest; /* highest counter that a node on the way knows */
    node_id id;       /* the candidate */
    uint32_t phase;
    uint32_t hops;   /* of the probe, including this one */
    uint32_t number; /* of this hop, which its acknowledgement repeats */
    bool forward;    /* it travels to the next higher number of a node, as Elected does */
};

struct hop { /* a message that waits for its acknowledgement */
    struct probe message;
    sim_ns due;
    uint32_t kind;
    uint32_t distance; /* of the receiver; 0: this entry is free */
    uint32_t attempts;
};

struct side {          /* what a node knows about one direction, in the present election */
    uint32_t silent;   /* so many of the next nodes were skipped */
    struct probe best; /* the probe that it has passed on last; `hops` 0: none */
    struct probe replies[REPLIES_KEPT];
    uint32_t reply_count;
    bool answered; /* a reply to its own probe of this phase has come, in this direction */
};

struct contest {
    uint32_t phase;
    struct side sides[2]; /* by `forward` */
    struct hop hops[HOPS_MAX];
};

/* The state is a struct ring, whose size varies, and then a struct contest. */
static struct contest *contest_of(struct ring *r, const struct node *self)
{
    return (struct contest *) (void *) ((char *) r + ring_state_size(r->config, node_count(self)));
}

/* ---- Hops ------------------------------------------------------------------------------------ */

/* From 1 to n; n is the node itself. */
static uint32_t distance_to(const struct node *self, node_id id, bool forward)
{
    const uint32_t n = node_count(self), own = node_self(self);
    return ((forward ? n + id - own : n + own - id) + n - 1) % n + 1;
}

static node_id node_at(const struct node *self, uint32_t distance, bool forward)
{
    const uint32_t n = node_count(self);
    sim_assert(distance <= n);
    return (node_self(self) + (forward ? distance : n - distance)) % n;
}

static void set_hop_timer(const struct contest *c, struct node *self)
{
    const struct hop *first = NULL;
    for (const struct hop *h = c->hops; h < c->hops + HOPS_MAX; h++)
        if (h->distance > 0 && (first == NULL || h->due < first->due))
            first = h;
    const sim_ns now = node_monotonic(self);
    if (first == NULL)
        node_clear_timer(self, TIMER_HOP);
    else
        node_set_timer(self, TIMER_HOP, first->due > now ? first->due - now : 0);
}

/* No message passes its candidate, so those of a failed candidate disappear. */
static void try_hop(struct ring *r, struct node *self, struct hop *h)
{
    const struct probe *m = &h->message;
    if (h->distance > distance_to(self, m->id, m->forward)) {
        h->distance = 0;
    } else if (h->distance == node_count(self)) { /* no other node is up */
        h->distance = 0;
        if (r->phase == PHASE_CANDIDATE && m->round == r->round)
            ring_win(r, self, m->highest);
    } else {
        h->attempts++;
        h->due = sim_add(node_monotonic(self), r->circle.answer_timeout);
        node_send(self, node_at(self, h->distance, m->forward), h->kind, m);
    }
}

/* A free entry, or else the oldest one. */
static struct hop *take_hop(struct contest *c)
{
    struct hop *oldest = c->hops;
    for (struct hop *h = c->hops; h < c->hops + HOPS_MAX; h++) {
        if (h->distance == 0)
            return h;
        oldest = h->message.number < oldest->message.number ? h : oldest;
    }
    return oldest;
}

static void hand_on(struct ring *r, struct node *self, unsigned kind, struct probe m)
{
    struct contest *c = contest_of(r, self);
    const uint32_t live = c->sides[m.forward].silent + 1;
    const uint32_t candidate = distance_to(self, m.id, m.forward);
    struct hop *h = take_hop(c);
    m.number = ++r->circle.number;
    m.highest = m.highest < r->durable.counter ? r->durable.counter : m.highest;
    *h = (struct hop){.message = m, .kind = kind, .distance = live < candidate ? live : candidate};
    try_hop(r, self, h);
    set_hop_timer(c, self);
}

static void on_hop_timer(struct ring *r, struct node *self)
{
    struct contest *c = contest_of(r, self);
    for (struct hop *h = c->hops; h < c->hops + HOPS_MAX; h++) {
        if (h->distance == 0 || h->due > node_monotonic(self))
            continue;
        struct side *side = &c->sides[h->message.forward];
        if (h->attempts >= r->circle.attempts) {
            side->silent = side->silent + 1 == h->distance ? h->distance : side->silent;
            h->distance++;
            h->attempts = 0;
        }
        try_hop(r, self, h);
    }
    set_hop_timer(c, self);
}

static void on_acknowledge(struct contest *c, struct node *self, const struct ring_acknowledge *m)
{
    for (struct hop *h = c->hops; h < c->hops + HOPS_MAX; h++)
        if (h->distance > 0 && h->message.number == m->number) {
            h->distance = 0;
            set_hop_timer(c, self);
        }
}

/* A node that has sent something is not skipped. */
static void hear_from(struct contest *c, const struct node *self, node_id from)
{
    for (unsigned forward = 0; forward < 2; forward++) {
        const uint32_t between = distance_to(self, from, forward) - 1;
        if (between < c->sides[forward].silent)
            c->sides[forward].silent = between;
    }
}

/* ---- Phases ---------------------------------------------------------------------------------- */

static void forget_election(struct contest *c)
{
    c->sides[0] = c->sides[1] = (struct side){0};
}

static void begin_phase(struct ring *r, struct node *self, uint32_t phase)
{
    struct contest *c = contest_of(r, self);
    struct probe m = {.round = r->round, .id = node_self(self), .phase = phase, .hops = 1};
    c->phase = phase;
    c->sides[0].answered = c->sides[1].answered = false;
    hand_on(r, self, PROBE, m);
    m.forward = true;
    if (r->phase == PHASE_CANDIDATE) /* a node that is alone has won already */
        hand_on(r, self, PROBE, m);
}

static void enter(struct ring *r, struct node *self)
{
    forget_election(contest_of(r, self));
    begin_phase(r, self, 0);
}

static const struct ring_contest phases = {.enter = enter, .laps = LAPS};

/* Whether the probe is later or higher than all that went this way. If all messages take equally
 * long, this is always so; here it stops duplicates, and probes of candidates that have lost. */
static bool is_news(const struct ring *r, const struct node *self, const struct probe *best,
                    const struct probe *m)
{
    if (best->hops == 0)
        return true;
    if (m->id != best->id)
        return ring_outranks(r, self, m->id, best->id);
    return m->round != best->round ? m->round > best->round : m->phase > best->phase;
}

static bool is_own_candidacy(const struct ring *r, const struct probe *m)
{
    return r->phase == PHASE_CANDIDATE && m->round == r->round;
}

static void on_probe(struct ring *r, struct node *self, const struct probe *m)
{
    struct contest *c = contest_of(r, self);
    if (m->id == node_self(self)) {
        if (is_own_candidacy(r, m))
            ring_win(r, self, m->highest);
        return;
    }
    if (!ring_outranks(r, self, m->id, node_self(self))) {
        ring_oppose(r, self);
        return;
    }
    if (!r->participant)
        forget_election(c);
    if (!is_news(r, self, &c->sides[m->forward].best, m))
        return;
    c->sides[m->forward].best = *m;
    ring_participate(r, self, m->id, m->round);
    struct probe next = *m;
    const bool ends_here = m->hops == 1u << m->phase;
    next.forward = ends_here ? !m->forward : m->forward;
    next.hops += !ends_here;
    hand_on(r, self, ends_here ? REPLY : PROBE, next);
}

static bool was_passed_on(const struct side *side, const struct probe *m)
{
    for (uint32_t i = 0; i < REPLIES_KEPT && i < side->reply_count; i++) {
        const struct probe *old = &side->replies[i];
        if (old->id == m->id && old->round == m->round && old->phase == m->phase)
            return true;
    }
    return false;
}

static void on_reply(struct ring *r, struct node *self, const struct probe *m)
{
    struct contest *c = contest_of(r, self);
    struct side *side = &c->sides[m->forward];
    if (m->id != node_self(self)) {
        if (was_passed_on(side, m))
            return;
        side->replies[side->reply_count++ % REPLIES_KEPT] = *m;
        hand_on(r, self, REPLY, *m);
        return;
    }
    if (!is_own_candidacy(r, m) || m->phase != c->phase)
        return;
    side->answered = true;
    if (c->sides[0].answered && c->sides[1].answered)
        begin_phase(r, self, c->phase + 1);
}

/* ---- Callbacks ------------------------------------------------------------------------------- */

static size_t state_size(const void *config, unsigned nodes)
{
    return ring_state_size(config, nodes) + sizeof(struct contest);
}

static sim_ns liveness_bound(const void *config, unsigned nodes)
{
    return ring_liveness_bound_with(config, nodes, LAPS);
}

static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    ring_start(state, self, &phases, config, durable);
}

static void on_message(void *state, struct node *self, const struct message *message)
{
    struct ring *r = state;
    hear_from(contest_of(r, self), self, message->from);
    if (message->kind == ACKNOWLEDGE)
        on_acknowledge(contest_of(r, self), self, message->body);
    if (message->kind != PROBE && message->kind != REPLY) {
        ring_on_message(r, self, message);
        return;
    }
    const struct probe *m = message->body;
    sim_assert(m->id < node_count(self));
    sim_assert(m->phase < 32);
    node_send(self, message->from, ACKNOWLEDGE, &(struct ring_acknowledge){m->number});
    if (message->kind == PROBE)
        on_probe(r, self, m);
    else
        on_reply(r, self, m);
}

static void on_timer(void *state, struct node *self, unsigned timer)
{
    if (timer == TIMER_HOP)
        on_hop_timer(state, self);
    else
        ring_on_timer(state, self, timer);
}

static const struct field probe_fields[] = {
    MESSAGE_FIELD(struct probe, id, FIELD_NODE),
    MESSAGE_FIELD(struct probe, phase, FIELD_COUNT),
    MESSAGE_FIELD(struct probe, hops, FIELD_COUNT),
    MESSAGE_FIELD(struct probe, forward, FIELD_BOOL),
    MESSAGE_FIELD(struct probe, round, FIELD_TERM),
    MESSAGE_FIELD(struct probe, highest, FIELD_TERM),
    MESSAGE_FIELD(struct probe, number, FIELD_COUNT),
};

static const struct message_kind messages[] = {
    [PROBE] = MESSAGE("Probe", struct probe, probe_fields, true),
    RING_MESSAGES,
    [REPLY] = MESSAGE("Reply", struct probe, probe_fields, true),
};

static const char *const timers[] = {"hop of Probe or Reply", RING_TIMERS};

const struct algorithm hirschberg_sinclair_algorithm = {
    .name = "hirschberg_sinclair",
    .title = "Ring (Hirschberg and Sinclair)",
    .about
    = "Each candidate probes 1, 2, 4 … nodes in both directions of a ring, and continues only "
      "while it finds no higher node. The candidate whose probe comes back becomes coordinator. In "
      "every order of the nodes (`cluster.priorities`), an election takes at most 8n(1 + log2 n) "
      "probes and replies, while `ring` needs up to n(n + 1)/2 messages; but it takes longer. "
      "Needs bounded delays: a partition leads to two coordinators. The paper has no failures; "
      "heartbeats, acknowledgements and skipped nodes are those of `ring`.",
    .origin = "Hirschberg, Sinclair 1980",
    .source = "Hirschberg and Sinclair, Decentralized extrema-finding in circular configurations "
              "of processors, CACM 23(11), 1980; failure detection added",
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

    .state_size = state_size,
    .check = ring_check,
    .promises_with = ring_promises_with,
    .delay_bound = ring_delay_bound,
    .patience = ring_detection_timeout,
    .liveness_bound = liveness_bound,

    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .on_admin = ring_on_admin,
    .view = ring_view,
    .needs = needs_nobody,
    .timing = ring_timing,
    .scaled_times = ring_scaled_times,
    .obeys = OBEYS_CAMPAIGN | OBEYS_MANUAL_CAMPAIGNS | OBEYS_INITIAL_TERM | OBEYS_RING,
    .view_lacks = VIEW_VOTE | VIEW_LOG,
    .on_campaign = ring_on_campaign,
    .facts = &hirschberg_sinclair_facts,
};
