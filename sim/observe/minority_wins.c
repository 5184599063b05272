/* Only a suspicious win looks back, at the faults that still last. So other events cost nothing. */
#include "sim/observe/minority_wins.h"

#include "sim/cluster/needs.h"
#include "sim/cluster/times.h"
#include "sim/engine/world_state.h"
#include "sim/observe/timely.h"

#define WINDOW_TIMEOUTS 3 /* a vote may be so old when its candidate reports the win */
#define POSTPONES (FAULT_HOLDS | FAULT_PAUSES | FAULT_STALLS)

bool minority_wins_apply(const struct scenario *s)
{
    if (!member_history_is_kept(s) || s->services > 0 || needs_of(s).what != NEEDS_MAJORITY)
        return false;
    for (node_id id = 0; s->weights != NULL && id < s->nodes; id++)
        if (s->weights[id] != 1)
            return false;
    return true;
}

/* ---- How old a vote can be ------------------------------------------------------------------- */

static sim_ns before(sim_ns time, sim_ns by)
{
    return time > by ? time - by : 0;
}

/* From the sending of a message until its receiver has stored it, behind one other write. */
static sim_ns longest_transit(const struct world *w)
{
    const struct scenario *s = w->scenario;
    const sim_ns stall = s->hiccup_count > 0 ? w->stalls.longest : 0; /* it may have no row */
    return sim_add(sim_times(network_longest_delay(s), 2), stall);
}

/* The earliest time at which a message can have left that is handled at `handled` or later. */
static sim_ns earliest_sending(const struct world *w, sim_ns handled)
{
    if (w->delayed > 0)
        return 0; /* nobody has noted how late these messages were */
    const struct fault_row *rows = w->fault_rows.items;
    const sim_ns transit = longest_transit(w);
    sim_ns from = before(handled, transit), was;
    do {
        was = from;
        for (uint32_t i = w->fault_rows.count; i-- > 0;) {
            const bool postpones = (fault_kinds[rows[i].kind]->effects & POSTPONES) != 0;
            if (postpones && rows[i].end >= from && before(rows[i].begin, transit) < from)
                from = before(rows[i].begin, transit);
        }
    } while (from < was);
    return from;
}

/* ---- Who can have voted ---------------------------------------------------------------------- */

struct window {
    const struct world *world;
    const struct member_history *members;
    sim_ns from;
    bool sent_before_cuts;
};

static bool was_cut_throughout(const struct window *v, node_id from, node_id to)
{
    const uint32_t fault = connectivity_fault(v->world, from, to);
    if (fault == 0)
        return false;
    const sim_ns begin = schedule_row(v->world, fault - 1)->begin;
    return begin < v->from || (begin == 0 && !v->sent_before_cuts);
}

static bool was_down_throughout(const struct window *v, node_id id)
{
    return !world_is_running(v->world, id) && v->members[id].crashed_at < v->from;
}

/* Some algorithms relay votes, so each path counts, and not only the direct link. */
static bool majority_had_path(const struct window *v, node_id winner)
{
    node_id found[HISTORY_NODES_MAX] = {winner};
    uint64_t has_path = UINT64_C(1) << winner;
    uint32_t count = 1;
    for (uint32_t i = 0; i < count; i++)
        for (node_id id = 0; id < v->world->node_count; id++) {
            if ((has_path >> id & 1) != 0 || was_down_throughout(v, id)
                || was_cut_throughout(v, id, found[i]))
                continue;
            has_path |= UINT64_C(1) << id;
            found[count++] = id;
        }
    return count >= membership_majority(v->world);
}

bool minority_wins_counts(const struct world *w, const struct member_history *members,
                          const struct record *led, bool sent_before_cuts)
{
    const struct member_history *m = &members[led->node];
    /* A leader by its configuration or by its disk, or one that takes its term up again. */
    const bool needs_no_votes = m->started_at == w->now || (m->has_led && m->led_term == led->term);
    if (needs_no_votes || world_reaches_majority(w, led->node))
        return false;
    struct window v = {w, members, before(w->now, WINDOW_TIMEOUTS * times_timeout(w->scenario)),
                       sent_before_cuts};
    if (m->is_candidate && m->campaigned_at < v.from)
        v.from = m->campaigned_at; /* it may have collected its votes one by one */
    if (majority_had_path(&v, led->node))
        return false;
    v.from = earliest_sending(w, v.from);
    return !majority_had_path(&v, led->node);
}
