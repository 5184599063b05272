/* Makes records: gives them a number and a cause, adds them to the trace hash, and tells the
 * observers. */
#include "sim/base/apart.h"
#include "sim/engine/world_state.h"
#include "sim/observe/elections_state.h"
#include "sim/observe/invariants.h"
#include "sim/observe/trace_hash.h"

static uint64_t cause_of(const struct world *w, uint64_t number)
{
    sim_assert(w->cause == UINT64_MAX || w->cause < number);
    return w->cause == UINT64_MAX ? number : w->cause;
}

/* `interest`: the number of a bit in observer.interest. */
static void tell_observers(const struct world *w, const struct record *r, unsigned interest)
{
    unsigned count = w->dispatch_count[interest];
    for (unsigned i = 0; i < count; i++) {
        const struct observer *o = &w->observers[w->dispatch[interest][i]];
        o->on_record(o->context, w, r);
    }
}

/* An election needs more code than the processor's cache holds. So its many records share one copy
 * of this function. */
APART uint64_t world_record(struct world *w, struct record *r)
{
    r->at = w->now;
    r->number = w->records++;
    r->cause = cause_of(w, r->number);
    if (w->trace_hash != NULL)
        trace_hash_record(w->trace_hash, r);
    tell_observers(w, r, r->kind);
    if (r->kind == RECORD_SENT && r->node == r->peer)
        tell_observers(w, r, RECORD_KIND_COUNT);
    return r->number;
}

APART uint64_t world_note(struct world *w, enum record_kind kind, node_id node, node_id peer,
                          uint32_t detail, uint64_t term)
{
    sim_assert(kind < RECORD_KIND_COUNT);
    struct record r = {.kind = kind, .node = node, .peer = peer, .detail = detail, .term = term};
    return world_record(w, &r);
}

void world_tell_of_silence(const struct world *w)
{
    const uint64_t last = w->records > 0 ? w->records - 1 : 0;
    const struct record r = {.at = w->now,
                             .number = last,
                             .cause = last,
                             .kind = RECORD_CONNECTIVITY,
                             .node = NODE_NONE,
                             .peer = NODE_NONE,
                             .flags = CONNECTIVITY_OF_SILENCE,
                             .fault = w->fault};
    tell_observers(w, &r, (unsigned) __builtin_ctzll(INTEREST_SILENCE));
}

/* ---- The most frequent records, which most runs only hash ------------------------------------ */

static APART void tell_in_full(const struct world *w, struct record r)
{
    sim_assert(r.number < w->records);
    r.at = w->now;
    tell_observers(w, &r, r.kind);
}

static APART void tell_of_message(const struct world *w, enum record_kind kind,
                                  const struct parcel *parcel, uint64_t cause)
{
    bool sent = kind == RECORD_SENT;
    sim_assert(sent || kind == RECORD_DELIVERED);
    tell_in_full(w, (struct record){.number = w->records - 1,
                                    .cause = cause,
                                    .kind = kind,
                                    .node = sent ? parcel->from : parcel->to,
                                    .peer = sent ? parcel->to : parcel->from,
                                    .detail = parcel->kind,
                                    .body = parcel + 1});
}

uint64_t world_note_sent(struct world *w, const struct parcel *parcel)
{
    uint64_t number = w->records++, cause = cause_of(w, number);
    if (w->trace_hash != NULL)
        trace_hash_sent(w->trace_hash, w->now, trace_hash_nodes(parcel->from, parcel->to), cause,
                        parcel->kind, parcel + 1);
    if (world_is_observed(w, RECORD_SENT))
        tell_of_message(w, RECORD_SENT, parcel, cause);
    return number;
}

void world_note_election_message(struct world *w)
{
    election_rows_note_message(&w->elections->rows, w->now, ++w->election_messages);
}

uint64_t world_note_delivered(struct world *w, const struct parcel *parcel)
{
    uint64_t cause = network_cause(w, parcel), number = w->records++;
    sim_debug_assert(cause < number);
    if (w->trace_hash != NULL)
        trace_hash_delivered(w->trace_hash, w->now, trace_hash_nodes(parcel->to, parcel->from),
                             cause, parcel->kind);
    if (world_is_observed(w, RECORD_DELIVERED))
        tell_of_message(w, RECORD_DELIVERED, parcel, cause);
    return number;
}

uint64_t world_note_synced(struct world *w, node_id node, bool lied)
{
    sim_assert(node < w->total);
    uint64_t number = w->records++, cause = cause_of(w, number);
    if (w->trace_hash != NULL)
        trace_hash_synced(w->trace_hash, w->now, trace_hash_nodes(node, NODE_NONE), cause, lied);
    invariants_note_synced(w->invariants, node, lied);
    if (world_is_observed(w, RECORD_SYNCED))
        tell_in_full(w, (struct record){.number = number,
                                        .cause = cause,
                                        .kind = RECORD_SYNCED,
                                        .node = node,
                                        .peer = NODE_NONE,
                                        .flags = lied,
                                        .fault = node_disk(&w->nodes[node])->fault});
    return number;
}

uint64_t world_note_timer(struct world *w, node_id node, uint32_t timer)
{
    uint64_t number = w->records++, cause = cause_of(w, number);
    if (w->trace_hash != NULL)
        trace_hash_timer(w->trace_hash, w->now, trace_hash_nodes(node, NODE_NONE), cause, timer);
    if (world_is_observed(w, RECORD_TIMER_FIRED))
        tell_in_full(w, (struct record){.number = number,
                                        .cause = cause,
                                        .kind = RECORD_TIMER_FIRED,
                                        .node = node,
                                        .peer = NODE_NONE,
                                        .detail = timer});
    return number;
}
