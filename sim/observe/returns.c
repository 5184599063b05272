#include "sim/observe/returns.h"

#include "sim/cluster/needs.h"
#include "sim/observe/outage_causes.h"

/* TCP's back-off at most doubles a silence, so a short absence cannot explain a much later fall. */
static bool return_is_brief(sim_ns absence, sim_ns presence, sim_ns election_timeout)
{
    return presence <= absence && presence <= election_timeout;
}

void returns_fail_if_outlasted(struct elections *e, sim_ns at)
{
    const struct newest_leader *l = &e->leader;
    if (!e->rows.open || !newest_leader_is_healthy(l))
        return;
    const sim_ns vacant = election_rows_last(&e->rows)->lost;
    const bool came_back = vacant != TIME_NONE && vacant <= l->back_at;
    if (came_back && at - l->back_at > e->rows.election_timeout)
        election_rows_fail_at(&e->rows, at);
}

void returns_undo_if_brief(struct elections *e, sim_ns at)
{
    struct newest_leader *l = &e->leader;
    const bool has_returned = newest_leader_is_healthy(l) && l->was_lost;
    if (!has_returned || l->needs_nobody)
        return;
    if (!return_is_brief(l->back_at - l->lost_at, at - l->back_at, e->rows.election_timeout))
        return;
    struct election_row *row = e->rows.open ? election_rows_last(&e->rows) : NULL;
    if (row != NULL && row->lost == TIME_NONE) {
        if (row->trigger != TRIGGER_TIMEOUT)
            return; /* the start, a transfer or a takeover */
        row->trigger = l->lost_by;
        row->lost = l->lost_at;
        e->rows.against_healthy = false;
    }
    (void) newest_leader_lose(l, l->lost_by, l->lost_at);
}

bool returns_resume_an_outage(const struct collector *c, const struct world *w,
                              const struct record *r)
{
    const bool steps_down = r->kind == RECORD_STEPPED_DOWN && !c->available;
    const bool is_replaced
        = r->kind == RECORD_LED && r->node == c->newest && c->newest_since == r->at;
    const bool has_returned = c->returned_at != 0 && c->outages.count >= 2;
    if (!has_returned || !(steps_down || is_replaced))
        return false;
    if (collector_out_of_memory(c) || elections_out_of_memory(c->elections))
        return false;
    const enum leader_need needs = needs_of(c->scenario).what;
    if (needs == NEEDS_STORE || needs == NEEDS_NOBODY)
        return false;
    const struct election_rows *rows = &c->elections->rows;
    const enum outage_cause cause = steps_down
                                        ? outage_causes_find(c, w, r)
                                        : (enum outage_cause) election_rows_last(rows)->trigger;
    const bool is_asked = cause == OUTAGE_TRANSFER || cause == OUTAGE_TAKEOVER
                          || (steps_down && r->detail == STEP_DOWN_STOP);
    const struct outage_row *last = (struct outage_row *) c->outages.rows + (c->outages.count - 1);
    return !is_asked && last->end == c->returned_at
           && return_is_brief(last->end - last->begin, r->at - last->end, rows->election_timeout);
}

static bool could_be_replaced(const struct elections *e, const struct world *w)
{
    const struct newest_leader *l = &e->leader;
    const bool is_away
        = l->lost && (l->lost_by == TRIGGER_PAUSE || l->lost_by == TRIGGER_PARTITION);
    if (!is_away || l->won_cut_off || world_is_usable(w, l->node))
        return false;
    for (node_id id = 0; id < e->scenario->nodes; id++)
        if (id != l->node && world_can_lead(w, id))
            return true;
    return false;
}

void returns_note_absence(struct elections *e, const struct world *w, sim_ns at)
{
    struct absence *a = &e->absence;
    if (!a->is_open || a->election != e->leader.election)
        a->since = at;
    if (at - a->since > a->longest)
        a->longest = at - a->since;
    a->election = e->leader.election;
    a->is_open = could_be_replaced(e, w);
}

void returns_widen_failover(const struct elections *e, struct metric_value *longest)
{
    const double absence = (double) e->absence.longest / (double) SECOND;
    if (longest->defined && absence > longest->hi)
        longest->hi = absence;
}
