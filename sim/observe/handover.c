#include "sim/observe/handover.h"

#include "sim/cluster/times.h"
#include "sim/engine/inspect.h"
#include "sim/observe/elections.h"
#include "sim/observe/separation.h"

static bool has_fencing(const struct collector *c)
{
    return c->scenario->workload.guard == GUARD_FENCING;
}

static sim_ns allowance(const struct world *w, node_id one, node_id other)
{
    return sim_times(times_round_trip_of_leaders(w, one, other), HANDOVER_ROUND_TRIPS);
}

/* ---- Rivals ---------------------------------------------------------------------------------- */

static struct rivals rivals_with_equal_tokens(const struct collector *c, const struct world *w)
{
    const struct leading_member *end = c->leading + c->leading_count;
    for (const struct leading_member *one = c->leading; one < end; one++) {
        if (!one->is_effective)
            continue;
        for (const struct leading_member *other = one + 1; other < end; other++)
            if (other->is_effective && other->term == one->term)
                return (struct rivals){.exist = true,
                                       .are_separated
                                       = separation_between(c, w, one->node, other->node),
                                       .allowance = allowance(w, one->node, other->node)};
    }
    return (struct rivals){.exist = false};
}

/* Of more than two rivals, one pair is enough: when it has settled, the next one gets its turn. */
void handover_find_rivals(struct collector *c, const struct world *w)
{
    sim_assert(c->effective >= 2);
    if (has_fencing(c))
        c->rivals = rivals_with_equal_tokens(c, w);
    else
        c->rivals = (struct rivals){.exist = true,
                                    .are_separated = c->are_separated,
                                    .allowance = allowance(w, c->older.node, c->newer.node)};
}

/* ---- Overlaps -------------------------------------------------------------------------------- */

static struct overlap_row *last_row(const struct collector *c)
{
    sim_assert(c->overlap_count > 0);
    return (struct overlap_row *) c->overlaps + (c->overlap_count - 1);
}

sim_ns handover_overlap_since(const struct collector *c)
{
    if (c->effective < 2)
        return TIME_NONE;
    const bool has_row = c->overlap_count > 0 && last_row(c)->end == c->since;
    return has_row ? last_row(c)->begin : c->since;
}

static bool have_same_leaders(const struct overlap_row *a, const struct overlap_row *b)
{
    if (a->older == b->older)
        return a->newer == b->newer;
    return a->older == b->newer && a->newer == b->older;
}

/* Pauses cut the overlap of two leaderships into several rows. Returns the one before `piece`
 * that belongs to the same leaderships as the last row; or NULL. */
static struct overlap_row *previous_piece(const struct collector *c, struct overlap_row *piece)
{
    const struct overlap_row *first = c->overlaps;
    struct overlap_row *row = piece;
    while (row > first && row[-1].begin >= c->handover.both_lead_since) {
        row--;
        if (have_same_leaders(row, piece))
            return row;
    }
    return NULL;
}

static void mark_split_brain(const struct collector *c)
{
    for (struct overlap_row *piece = last_row(c); piece != NULL; piece = previous_piece(c, piece)) {
        if (piece->is_split_brain || piece->unfenced_time == 0)
            return;
        piece->is_split_brain = true;
    }
}

void handover_begin(struct collector *c)
{
    c->handover = (struct handover){
        .both_lead_since = c->older.since > c->newer.since ? c->older.since : c->newer.since};
    struct overlap_row *row = last_row(c);
    const struct overlap_row *previous = previous_piece(c, row);
    if (previous != NULL)
        row->unfenced_time = previous->unfenced_time;
}

void handover_extend(struct collector *c, sim_ns time)
{
    sim_assert(time > 0);
    if (!c->rivals.exist)
        return;
    struct overlap_row *row = last_row(c);
    row->unfenced_time += time;
    if (c->rivals.allowance > c->handover.allowance)
        c->handover.allowance = c->rivals.allowance;
    if (c->rivals.are_separated || row->unfenced_time > c->handover.allowance)
        mark_split_brain(c);
}

void handover_note_lost_message(struct collector *c)
{
    last_row(c)->separated = true;
    if (c->rivals.exist)
        mark_split_brain(c);
}

/* ---- Stale writes ---------------------------------------------------------------------------- */

/* Several leaders can have begun during one write. A guard that accepts the write has not seen
 * their terms, but without a guard the first of them counts. */
static sim_ns replaced_at(const struct collector *c, const struct record *write)
{
    sim_ns at = c->newest_since;
    if (has_fencing(c) || workload_asks_majority(&c->scenario->workload))
        return at;
    const sim_ns begun = write->value;
    uint32_t count;
    const struct leadership_row *rows = elections_leaderships(c->elections, &count);
    for (uint32_t i = count; i > 0 && rows[i - 1].begin >= begun; i--)
        if (rows[i - 1].node != write->node && rows[i - 1].begin < at)
            at = rows[i - 1].begin;
    return at;
}

bool handover_is_late_write(const struct collector *c, const struct world *w,
                            const struct record *write)
{
    sim_assert(write->kind == RECORD_OPERATION);
    if (has_fencing(c) && write->term != c->newest_term)
        return false;
    const sim_ns delay = write->at - replaced_at(c, write);
    return delay > sim_add(allowance(w, write->node, c->newest), world_operation_duration(w));
}
