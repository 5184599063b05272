#include <string.h>

#include "sim/machine/inbox.h"
#include "sim/network/connection_table.h"
#include "sim/network/fate.h"
#include "sim/network/slowness.h"

/* A look at a link reads all faults that last. If more than CROWD overlap, the links are not looked
 * at after each of them, but only LOOKS times within the nodes' election timeout. */
#define CROWD 256u
#define LOOKS 16

/* ---- One link -------------------------------------------------------------------------------- */

static sim_ns election_timeout_of(const struct world *w, node_id node)
{
    const struct algorithm *a = w->algorithm;
    return a->patience == NULL ? world_election_timeout(w)
                               : a->patience(w->scenario->configs[node], w->node_count);
}

/* When the first answer is of use, if round trips are so long since this time. */
static sim_ns first_answer_at(const struct world *w, sim_ns since, sim_ns round_trip)
{
    const struct workload *load = &w->scenario->workload;
    const bool clients_give_up = load->interval > 0 && load->timeout > 0;
    if (clients_give_up && round_trip > load->timeout)
        return SIM_FOREVER;
    return sim_add(since, round_trip);
}

/* The begin of the newest fault that delays the link; 0 if none does. */
static sim_ns newest_delay_begin(const struct world *w, node_id from, node_id to)
{
    const uint32_t fault = conditions_link_fault(w, from, to);
    return fault == 0 ? 0 : schedule_row(w, fault - 1)->begin;
}

static sim_ns late_since(const struct world *w, node_id from, node_id to)
{
    const struct late_link *links = w->silence.late_links;
    return links == NULL ? newest_delay_begin(w, from, to)
                         : links[(size_t) from * w->total + to].since;
}

/* Until when the delay makes the link silent, unless a fault changes it; 0: not at all. */
static sim_ns late_until(const struct world *w, node_id from, node_id to)
{
    const sim_ns delay = conditions_least_latency(w, from, to);
    if (delay <= election_timeout_of(w, to))
        return 0;
    const sim_ns round_trip = sim_add(delay, conditions_least_latency(w, to, from));
    if (w->connections != NULL && round_trip > w->scenario->keep_alive)
        return SIM_FOREVER; /* see connection_lose_if_late() */
    return first_answer_at(w, late_since(w, from, to), round_trip);
}

/* The node is deaf at least until then, unless a fault ends; 0: it is not deaf. */
static sim_ns deaf_until(const struct world *w, node_id node)
{
    for (uint32_t at = node_faults(&w->nodes[node])->delays.first; at != NO_SLOT;) {
        const struct waiting *busy = pool_at(&w->waiting, at);
        const struct active_fault *f = schedule_fault(w, busy->slot);
        const sim_ns delay = inbox_least_delay(f->arguments);
        const sim_ns until = first_answer_at(w, schedule_row(w, f->occurrence)->begin, delay);
        if (delay > election_timeout_of(w, node) && w->now < until)
            return until;
        at = busy->next;
    }
    return 0;
}

bool silence_is_deaf(const struct world *w, node_id node)
{
    return w->silence.long_busy_count > 0 && deaf_until(w, node) != 0;
}

static bool may_be_late(const struct silence *s)
{
    const sim_ns latency
        = s->of_table.latency > s->of_faults.latency ? s->of_table.latency : s->of_faults.latency;
    return slowness_times(slowness_times(latency, s->slowness), s->slowness) > s->shortest_timeout;
}

static bool holds_or_loses_all(const struct world *w, node_id from, node_id to)
{
    return world_holds(w, from, to) || fate_total_loss(w, from, to).lost;
}

bool silence_lets_arrive(const struct world *w, node_id from, node_id to)
{
    return world_connected(w, from, to) && (from == to || !holds_or_loses_all(w, from, to));
}

/* Until when the link is silent, unless a fault changes it; not after now, if it is not silent. */
static sim_ns silent_until(const struct world *w, node_id from, node_id to)
{
    sim_assert(from != to);
    if (holds_or_loses_all(w, from, to))
        return SIM_FOREVER;
    return may_be_late(&w->silence) ? late_until(w, from, to) : 0;
}

bool silence_covers(const struct world *w, node_id from, node_id to)
{
    if (w->total <= SILENCE_TABLE_NODES)
        return (w->silence.receivers[from] >> to & 1) != 0;
    return w->now < silent_until(w, from, to);
}

/* ---- A look at the links --------------------------------------------------------------------- */

static sim_ns soon(const struct world *w)
{
    return sim_add(w->now, w->silence.shortest_timeout / LOOKS + 1);
}

static void look_again_at(struct world *w, sim_ns at)
{
    if (at <= w->now || at >= w->silence.due || at > w->end)
        return;
    w->silence.due = at;
    world_push(w, at, EVENT_SILENCE, 0);
}

/* When the last message arrives that is on its way, if later ones cannot overtake it; or 0. */
static sim_ns backlog_ends(const struct world *w, node_id from, node_id to)
{
    const size_t link = (size_t) from * w->total + to;
    const struct connections *c = w->connections;
    if (c == NULL)
        return w->last_delivery == NULL ? 0 : w->last_delivery[link_table_state_of(w, from, to)];
    if (c->by_link == NULL || c->by_link[link] == NO_SLOT)
        return 0;
    const struct connection_end *end = connection_end(c, c->by_link[link]);
    return end->state == END_OPEN ? end->arrives : 0;
}

/* Late messages keep a link silent after their fault, because new ones wait behind them. A
 * connection can close and drop them at any time, so the link needs another look soon. */
static sim_ns jammed_until(const struct world *w, node_id from, node_id to)
{
    const sim_ns until = backlog_ends(w, from, to) - election_timeout_of(w, to);
    return w->connections != NULL && until > soon(w) ? soon(w) : until;
}

/* A small change of a long delay leaves no gap that the receiver notices, whichever fault makes it.
 */
static void follow_delay(const struct world *w, struct late_link *link, node_id from, node_id to)
{
    const sim_ns delay = conditions_least_latency(w, from, to), before = link->delay;
    const sim_ns timeout = election_timeout_of(w, to);
    link->delay = delay > timeout ? delay : 0;
    if (before == 0 || delay - before > timeout)
        link->since = w->now;
    else if (before - delay > timeout)
        link->since = newest_delay_begin(w, from, to);
}

static size_t late_links_size(const struct world *w)
{
    return (size_t) w->total * w->total * sizeof(struct late_link);
}

static void follow_delays(struct world *w)
{
    struct silence *s = &w->silence;
    if (s->late_links == NULL)
        s->late_links = memory_zeroed(&w->memory, late_links_size(w));
    if (s->late_links == NULL) {
        world_out_of_memory(w);
        return;
    }
    s->has_late_link = false;
    for (node_id from = 0; from < w->total; from++)
        for (node_id to = 0; to < w->total; to++) {
            struct late_link *link = &s->late_links[(size_t) from * w->total + to];
            if (from != to)
                follow_delay(w, link, from, to);
            s->has_late_link |= link->delay != 0;
        }
}

/* Returns whether any link is silent. */
static bool fill_table(struct world *w)
{
    uint64_t any = 0;
    for (node_id from = 0; from < w->total; from++) {
        uint64_t receivers = 0;
        for (node_id to = 0; to < w->total; to++) {
            sim_ns until = from == to ? 0 : silent_until(w, from, to);
            if (until == 0 && silence_covers(w, from, to))
                until = jammed_until(w, from, to);
            receivers |= (uint64_t) (w->now < until) << to;
            look_again_at(w, until);
        }
        w->silence.receivers[from] = receivers;
        any |= receivers;
    }
    return any != 0;
}

/* A large cluster has too many links. Observers hear only of those of the newest leader in time. */
static void look_at_leader(struct world *w)
{
    const node_id leader = w->newest_leader;
    for (node_id other = 0; leader != NODE_NONE && other < w->total; other++)
        if (other != leader) {
            look_again_at(w, silent_until(w, leader, other));
            look_again_at(w, silent_until(w, other, leader));
        }
}

static bool is_crowded(const struct world *w)
{
    const uint32_t conditions
        = w->conditions[CONDITION_LOSS].count + w->conditions[CONDITION_LATENCY].count;
    return w->cuts.count + w->slows.count + conditions > CROWD;
}

/* ---- All links ------------------------------------------------------------------------------- */

void silence_open(struct world *w)
{
    struct silence *s = &w->silence;
    const void *const *configs = w->scenario->configs;
    for (size_t i = 0; i < (size_t) w->class_count * w->class_count; i++) {
        const sim_ns latency = distribution_lower(&w->links[i].latency);
        if (latency > s->of_table.latency)
            s->of_table.latency = latency;
        s->of_table.loses_all |= fate_loses_all(&w->links[i]);
    }
    s->shortest_timeout = election_timeout_of(w, 0);
    for (node_id id = 1; id < w->total; id++)
        if (configs[id] != configs[id - 1] && election_timeout_of(w, id) < s->shortest_timeout)
            s->shortest_timeout = election_timeout_of(w, id);
}

void silence_close(struct world *w)
{
    memory_release(&w->memory, w->silence.late_links, late_links_size(w));
}

/* The worst values stay until the last fault of their kind has ended. So one fault costs little
 * among many. */
static void look_at_network(struct world *w)
{
    struct silence *s = &w->silence;
    if (w->conditions[CONDITION_LOSS].count == 0)
        s->of_faults.loses_all = false;
    if (w->conditions[CONDITION_LATENCY].count == 0)
        s->of_faults.latency = 0;
    if (w->slows.count == 0)
        s->slowness = 1000;
    const bool has_cause
        = may_be_late(s) || w->hold_count > 0 || s->of_table.loses_all || s->of_faults.loses_all;
    s->has_changed = false;
    if (w->total <= SILENCE_TABLE_NODES) {
        if (may_be_late(s) || s->has_late_link)
            follow_delays(w);
        s->is_possible = (has_cause || s->is_possible) && fill_table(w);
        return;
    }
    s->is_possible = has_cause;
    if (may_be_late(s))
        look_at_leader(w);
}

static void look(struct world *w)
{
    look_at_network(w);
    if (w->silence.long_busy_count == 0)
        return;
    w->silence.is_possible = true;
    for (node_id id = 0; id < w->total; id++)
        look_again_at(w, deaf_until(w, id));
}

void silence_reset(struct world *w)
{
    w->silence.long_busy_count = 0;
    w->silence.due = SIM_FOREVER;
    w->silence.is_possible = false;
    if (w->silence.has_late_link)
        memset(w->silence.late_links, 0, late_links_size(w));
    w->silence.has_late_link = false;
    memset(w->silence.receivers, 0, sizeof w->silence.receivers);
    look(w);
}

void silence_note_change(struct world *w)
{
    w->silence.has_changed = true;
}

void silence_note_loss(struct world *w, uint64_t rate)
{
    w->silence.of_faults.loses_all |= rate >= LOSS_TOTAL;
    silence_note_change(w);
}

void silence_note_latency(struct world *w, const struct distribution *latency)
{
    const sim_ns lower = distribution_lower(latency);
    if (lower > w->silence.of_faults.latency)
        w->silence.of_faults.latency = lower;
    silence_note_change(w);
}

void silence_note_slowness(struct world *w, uint32_t thousandths)
{
    if (thousandths > w->silence.slowness)
        w->silence.slowness = thousandths;
    silence_note_change(w);
}

void silence_note_busy(struct world *w, const struct fault_arguments *busy, int change)
{
    if (inbox_least_delay(busy) <= w->silence.shortest_timeout)
        return;
    sim_assert(change > 0 || w->silence.long_busy_count > 0);
    w->silence.long_busy_count += (uint32_t) change;
    silence_note_change(w);
}

static void look_and_tell(struct world *w)
{
    const bool was_possible = w->silence.is_possible;
    look(w);
    if (was_possible || w->silence.is_possible)
        world_tell_of_silence(w);
}

void silence_review(struct world *w)
{
    if (!w->silence.has_changed)
        return;
    if (is_crowded(w))
        look_again_at(w, soon(w));
    else
        look_and_tell(w);
}

void silence_due(struct world *w)
{
    sim_assert(w->events > 0);
    w->events--; /* only observers notice this event, so the run does not count it */
    if (w->silence.due == w->now)
        w->silence.due = SIM_FOREVER;
    look_and_tell(w);
}
