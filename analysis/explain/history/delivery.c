#include "analysis/explain/history/delivery.h"

#include "analysis/record/time_scale.h"

const struct record *message_end(const struct history *h, const struct record *sent, sim_ns until)
{
    for (const struct record *r = sent + 1;
         r < h->records + h->count && r->at <= sim_add(until, LATEST_ARRIVAL); r++)
        if (r->cause == sent->number && (r->kind == RECORD_DELIVERED || r->kind == RECORD_LOST))
            return r;
    return NULL;
}

sim_ns message_made_at(const struct history *h, const struct record *sent)
{
    const struct record *cause = history_cause(h, sent);
    return cause == NULL ? sent->at : cause->at;
}

const struct record *message_hold(const struct history *h, const struct record *sent)
{
    for (const struct record *r = sent + 1; r < h->records + h->count && r->at == sent->at; r++)
        if (r->cause == sent->number && (r->kind == RECORD_HELD || r->kind == RECORD_RETRANSMITTED))
            return r;
    return NULL;
}

const struct record *message_wait(const struct history *h, const struct scenario *s,
                                  const struct record *sent)
{
    if (!scenario_has_effect(s, FAULT_DEFERS))
        return NULL;
    const sim_ns last = sim_add(sent->at, LATEST_ARRIVAL);
    for (const struct record *r = sent + 1; r < h->records + h->count && r->at <= last; r++)
        if (r->cause == sent->number && r->kind == RECORD_HELD && r->value == HELD_AT_RECEIVER)
            return r;
    return NULL;
}

/* If a one-way partition drops only the replies, TCP reports the receiver as down. */
struct loss message_loss(const struct history *h, const struct run_result *result,
                         const struct record *sent, const struct record *end)
{
    const struct loss recorded = {(enum loss_reason) end->flags, fault_of(end)};
    if (recorded.reason != LOSS_NOT_RUNNING)
        return recorded;
    const struct record *last
        = history_last_change(h, sent->peer, INTEREST(STARTED) | INTEREST(CRASHED), end->at);
    if (last == NULL || last->kind != RECORD_STARTED || last->at > sent->at)
        return recorded;
    uint32_t partition = fault_on(result, sent->node, FAULT_CUTS, sent->at);
    if (partition == NO_FAULT)
        partition = fault_on(result, sent->peer, FAULT_CUTS, sent->at);
    return partition == NO_FAULT ? recorded : (struct loss){LOSS_CUT, partition};
}

sim_ns usual_latency(const struct scenario *s)
{
    sim_ns latency = distribution_upper(&s->network.latency);
    for (uint32_t k = 0; k < s->link_count; k++) {
        const struct link_conditions *c = &s->links[k].conditions;
        if (c->has_latency && distribution_upper(&c->latency) > latency)
            latency = distribution_upper(&c->latency);
    }
    return latency;
}

/* ---- The fault behind it --------------------------------------------------------------------- */

/* A message that waited for the disk leaves when a write is durable. */
static uint32_t fault_of_disk(const struct history *h, const struct record *sent)
{
    for (const struct record *r = sent; r-- > h->records && r->at == sent->at;)
        if (r->kind == RECORD_SYNCED && r->node == sent->node)
            return fault_of(r);
    return NO_FAULT;
}

/* Where a link keeps the order of its messages, a message waits for those that were sent before. */
static uint32_t fault_ahead(const struct traced_run *run, const struct record *sent)
{
    const struct history *h = run->history;
    for (const struct record *r = sent; r-- > h->records;) {
        if (r->kind == RECORD_DELIVERED && r->node == sent->peer && r->peer == sent->node)
            return NO_FAULT; /* all earlier messages had arrived, too */
        if (r->kind == RECORD_SENT && r->node == sent->node && r->peer == sent->peer
            && r->fault != 0)
            return fault_of(r);
    }
    *run->incomplete |= h->skipped;
    return NO_FAULT;
}

static uint32_t fault_of_network(const struct traced_run *run, const struct record *sent)
{
    uint32_t fault = fault_of(sent);
    return fault == NO_FAULT && run->scenario->fifo ? fault_ahead(run, sent) : fault;
}

/* ---- One message ----------------------------------------------------------------------------- */

static struct delivery_error lost(const struct traced_run *run, const struct record *sent,
                                  const struct record *end)
{
    const struct loss loss = message_loss(run->history, run->result, sent, end);
    struct delivery_error t = {.message = {sent, end}, .fault = loss.fault};
    switch (loss.reason) {
    case LOSS_CHANCE:
        t.kind = DELIVERY_LOST;
        return t;
    case LOSS_LATE:
        t.kind = DELIVERY_SLOW;
        return t;
    case LOSS_CUT:
        t.kind = DELIVERY_PARTITIONED;
        return t;
    case LOSS_NOT_RUNNING:
    case LOSS_CLOSED:
        break;
    }
    bool stopped = fault_does(run->result, t.fault, FAULT_SHUTS_DOWN);
    t.kind = stopped ? DELIVERY_STOPPED : DELIVERY_DOWN;
    return t;
}

/* The message did not arrive in the usual time, or not at all. */
static struct delivery_error late(const struct traced_run *run, const struct record *sent,
                                  const struct record *end, sim_ns made, sim_ns until)
{
    const struct history *h = run->history;
    struct delivery_error t = {.kind = DELIVERY_SLOW, .message = {sent, end}};
    const struct record *wait = message_wait(h, run->scenario, sent);
    if (wait != NULL && wait->at <= until) {
        t.fault = fault_of(wait);
        return t;
    }
    const struct record *hold = message_hold(h, sent);
    if (hold != NULL && hold->flags != 0)
        return lost(run, sent, hold); /* TCP retransmitted it, or an earlier message */
    if (hold != NULL && hold->fault != 0) {
        t.kind = DELIVERY_HELD;
        t.message.end = hold;
        t.fault = fault_of(hold);
        return t;
    }
    sim_ns waited_for = end == NULL || end->at > until ? until : end->at;
    t.fault = fault_that_paused(h, sent->peer, sent->at, waited_for);
    if (t.fault == NO_FAULT)
        t.fault = fault_that_paused(h, sent->node, made, sent->at);
    if (t.fault != NO_FAULT) {
        t.kind = DELIVERY_PAUSED;
        return t;
    }
    bool waited = sent->at - made > scenario_disk_upper(run->scenario);
    t.fault = waited ? fault_of_disk(h, sent) : fault_of_network(run, sent);
    return t;
}

static const struct delivery_error no_error = {.kind = DELIVERY_OK, .fault = NO_FAULT};

static struct delivery_error error_of(const struct traced_run *run, const struct record *sent,
                                      const struct record *end, sim_ns until)
{
    if (end != NULL && end->kind == RECORD_LOST && end->at <= until)
        return lost(run, sent, end);
    sim_ns made = message_made_at(run->history, sent), usual = usual_latency(run->scenario);
    if (made < sent->at)
        usual = sim_add(usual, scenario_disk_upper(run->scenario));
    if (end != NULL && end->at - made <= usual)
        return no_error;
    return late(run, sent, end, made, until);
}

struct delivery_error delivery_on_the_way(const struct traced_run *run, const struct record *from,
                                          const struct record *to)
{
    for (const struct record *r = to; r != NULL && r != from; r = history_cause(run->history, r)) {
        const struct record *sent
            = r->kind == RECORD_DELIVERED ? history_cause(run->history, r) : NULL;
        struct delivery_error t = sent == NULL ? no_error : error_of(run, sent, r, r->at);
        if (t.kind != DELIVERY_OK)
            return t;
    }
    return no_error;
}

/* ---- All messages ---------------------------------------------------------------------------- */

#define TALLIES_MAX 32u /* further faults at the same time are ignored */

/* The total effect of one kind of delivery error with one fault, or with no fault. */
struct tally {
    struct delivery_error first;
    sim_ns kept;       /* total delay of all its messages */
    uint32_t messages; /* number of messages whose delay mattered */
};

struct window {
    sim_ns from, to;
    node_id leader, listener; /* or NODE_NONE */
    sim_ns last_sent_at;      /* when the leader last sent a message to the listener */
    struct tally tallies[TALLIES_MAX];
    uint32_t tally_count;
};

static struct tally *tally_of(struct window *s, const struct delivery_error *t)
{
    for (uint32_t i = 0; i < s->tally_count; i++)
        if (s->tallies[i].first.kind == t->kind && s->tallies[i].first.fault == t->fault)
            return &s->tallies[i];
    if (s->tally_count == TALLIES_MAX)
        return NULL;
    s->tallies[s->tally_count] = (struct tally){.first = *t};
    return &s->tallies[s->tally_count++];
}

/* The weight of an error that is reported only if there is no other. */
#define WEIGHT_MIN 1

/* Whether the message was only an answer of the listener, and the leader sent another message after
 * it. Then the loss or delay of this answer had no effect. */
static bool was_superseded(const struct history *h, const struct window *s,
                           const struct record *sent)
{
    const struct record *cause = history_cause(h, sent);
    return sent->node == s->listener && sent->peer == s->leader && sent->at < s->last_sent_at
           && cause != NULL && cause->kind == RECORD_DELIVERED;
}

static void note_error(const struct history *h, struct window *s, const struct delivery_error *t,
                       sim_ns since, const struct record *end)
{
    bool came = end != NULL && end->kind == RECORD_DELIVERED && end->at < s->to;
    struct tally *tally = t->kind == DELIVERY_OK ? NULL : tally_of(s, t);
    if (tally == NULL)
        return;
    bool matters = !was_superseded(h, s, t->message.sent);
    sim_ns kept = (came ? end->at : s->to) - since + 1;
    tally->kept = sim_add(tally->kept, matters ? kept : WEIGHT_MIN);
    tally->messages += matters;
}

/* Counts messages that were due in the window, and earlier ones that arrived in it. */
static void note_message(const struct traced_run *run, const struct record *r, struct window *s)
{
    if (r->kind == RECORD_SENT) {
        sim_ns made = message_made_at(run->history, r);
        if (made < s->from || made > s->to)
            return;
        const struct record *end = message_end(run->history, r, s->to);
        struct delivery_error t = error_of(run, r, end, s->to);
        note_error(run->history, s, &t, made, end);
    } else if (r->kind == RECORD_DELIVERED && r->at <= s->to) {
        const struct record *sent = history_cause(run->history, r);
        *run->incomplete |= sent == NULL && run->history->skipped;
        if (sent == NULL || sent->at >= s->from)
            return;
        struct delivery_error t = error_of(run, sent, r, s->to);
        note_error(run->history, s, &t, s->from, r);
    }
}

static bool is_between(const struct traced_run *run, const struct record *r, node_id node,
                       node_id other)
{
    uint32_t members = run->scenario->nodes;
    if (other == NODE_NONE)
        return node == NODE_NONE || r->node == node || r->peer == node;
    return (r->node == node || r->node == other || r->node >= members)
           && (r->peer == node || r->peer == other || r->peer >= members);
}

/* A node that had been unreachable for a long time before did not cause a change now. */
static bool is_old(const struct traced_run *run, const struct delivery_error *t, sim_ns from,
                   sim_ns to)
{
    bool is_lasting = t->kind != DELIVERY_SLOW && t->kind != DELIVERY_LOST && t->fault != NO_FAULT;
    return is_lasting && run->result->faults[t->fault].begin < from - (to - from);
}

static sim_ns last_sent(const struct history *h, node_id from, node_id to, sim_ns begin, sim_ns end)
{
    for (size_t i = history_since(h, end + 1); i-- > 0 && h->records[i].at >= begin;)
        if (h->records[i].kind == RECORD_SENT && h->records[i].node == from
            && h->records[i].peer == to)
            return h->records[i].at;
    return TIME_NONE;
}

/* Chooses the kind of error with the longest total delay. Among its faults, chooses the one that
 * affected the most messages, because any of them would have reset the timer. Ties go to the later
 * fault, which lasted longer. */
static struct delivery_error worst(const struct window *s)
{
    sim_ns kept[DELIVERY_KIND_COUNT] = {0};
    enum delivery_kind most = DELIVERY_OK;
    const struct tally *found = NULL;
    for (uint32_t i = 0; i < s->tally_count; i++)
        kept[s->tallies[i].first.kind]
            = sim_add(kept[s->tallies[i].first.kind], s->tallies[i].kept);
    for (unsigned kind = DELIVERY_OK + 1; kind < DELIVERY_KIND_COUNT; kind++)
        if (kept[kind] > kept[most])
            most = kind;
    for (uint32_t i = 0; i < s->tally_count; i++)
        if (s->tallies[i].first.kind == most
            && (found == NULL || s->tallies[i].messages >= found->messages))
            found = &s->tallies[i];
    return found == NULL ? no_error : found->first;
}

/* A message that waits for a stalled disk is sent when the stall ends. Returns the latest end of a
 * stall that began by `to`; at least `to`. */
static sim_ns end_of_stalls(const struct run_result *result, sim_ns to)
{
    sim_ns end = to;
    for (uint32_t i = 0; i < result->fault_count; i++)
        if (fault_does(result, i, FAULT_STALLS) && result->faults[i].begin <= to
            && result->faults[i].end > end)
            end = result->faults[i].end;
    return end;
}

sim_ns delivery_horizon(const struct run_result *result, sim_ns to)
{
    return sim_add(end_of_stalls(result, to), LATEST_ARRIVAL);
}

struct delivery_error delivery_between(const struct traced_run *run, node_id leader,
                                       node_id listener, sim_ns from, sim_ns to)
{
    const struct history *h = run->history;
    struct window s = {.from = from, .to = to, .leader = leader, .listener = listener};
    bool waits = scenario_disk_upper(run->scenario) > 0; /* sent later than made */
    sim_ns last = waits ? to + LATEST_ARRIVAL : to, stalled = end_of_stalls(run->result, to);
    last = stalled > last ? stalled : last;
    s.last_sent_at = listener == NODE_NONE ? TIME_NONE : last_sent(h, leader, listener, from, to);
    for (size_t i = history_since(h, from); i < h->count && h->records[i].at <= last; i++)
        if (h->records[i].node != h->records[i].peer
            && is_between(run, &h->records[i], leader, listener))
            note_message(run, &h->records[i], &s);
    for (uint32_t i = 0; i < s.tally_count && listener == NODE_NONE; i++)
        if (is_old(run, &s.tallies[i].first, from, to))
            s.tallies[i] = (struct tally){.first = s.tallies[i].first, .kept = WEIGHT_MIN};
    return worst(&s);
}

/* A message that is lost to a closed connection has no fault, so its own time decides. */
bool delivery_is_outdated(const struct traced_run *run, const struct delivery_error *t, sim_ns now)
{
    if (t->kind != DELIVERY_DOWN && t->kind != DELIVERY_STOPPED && t->kind != DELIVERY_PAUSED)
        return false;
    if (t->fault != NO_FAULT)
        return fault_is_past(run->scenario, run->result, t->fault, now);
    return sim_add(t->message.sent->at, time_scale_reach(run->scenario)) < now;
}
