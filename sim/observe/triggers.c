/* What began an election, and what began an outage. */
#include "sim/observe/elections_state.h"

/* Without votes, several members can take the same vacant place, for example VRRP routers with
 * equal priorities. Such a candidate had been waiting before the newest leader began, and has not
 * heard from that leader. So its candidacy says nothing about the newest leader. */
static bool takes_same_place(const struct elections *e, const struct candidacy *c)
{
    const struct newest_leader *l = &e->leader;
    const struct scenario *s = e->scenario;
    sim_assert(l->election > 0);
    if (c->at > e->start.series_deadline)
        return false;
    return l->needs_nobody && l->followed[c->node] != l->election && s->algorithm->patience != NULL
           && c->at - election_rows_at(&e->rows, l->election)->decided
                  < s->algorithm->patience(s->config, s->nodes);
}

/* A leader that releases a lease or closes its session names no successor. So the candidates only
 * see a vacant place, and cannot tell a transfer from a timeout. */
static bool leader_has_yielded(const struct elections *e)
{
    const struct leadership_row *rows = e->leaderships.rows;
    for (uint32_t i = e->leaderships.count; i-- > 0;)
        if (rows[i].node == e->leader.node)
            return rows[i].end_reason == LEADERSHIP_TRANSFER;
    return false; /* memory is out */
}

/* The candidate's takeover began first, and has cost the leader its quorum. */
static bool has_yielded_to(const struct newest_leader *l, const struct candidacy *c)
{
    return c->reason == CAMPAIGN_TAKEOVER && l->lost_by == TRIGGER_TIMEOUT && c->at < l->lost_at;
}

/* A candidate that still leads itself takes over from the newest leader. */
static enum election_trigger usual_trigger(const struct elections *e, const struct candidacy *c)
{
    const struct newest_leader *l = &e->leader;
    if (l->node == NODE_NONE)
        return TRIGGER_STARTUP;
    if (l->lost)
        return has_yielded_to(l, c) ? TRIGGER_TAKEOVER : l->lost_by;
    if (l->unbegun > 0 || c->at <= l->all_begun)
        return TRIGGER_STARTUP;
    if (c->reason == CAMPAIGN_TRANSFER || leader_has_yielded(e))
        return TRIGGER_TRANSFER;
    if (c->reason == CAMPAIGN_TAKEOVER || leaderships_has(&e->leaderships, c->node))
        return TRIGGER_TAKEOVER;
    return takes_same_place(e, c) ? election_rows_at(&e->rows, l->election)->trigger
                                  : TRIGGER_TIMEOUT;
}

enum election_trigger triggers_of_election(struct elections *e, const struct candidacy *c)
{
    const enum election_trigger usual = usual_trigger(e, c);
    if (start_takes(&e->start, usual, c))
        return TRIGGER_STARTUP;
    return usual == TRIGGER_STARTUP ? TRIGGER_TAKEOVER : usual;
}

enum election_trigger triggers_of_loss(const struct record *r)
{
    if (r->kind == RECORD_CRASHED)
        return r->detail == CRASH_STOP ? TRIGGER_STOP : TRIGGER_CRASH;
    return r->kind == RECORD_PAUSED ? TRIGGER_PAUSE : TRIGGER_PARTITION;
}

/* A voter can go down while its vote is on the way. */
enum election_trigger triggers_of_lone_winner(const struct elections *e, const struct world *w)
{
    if (e->leader.needs_nobody)
        return TRIGGER_PARTITION;
    enum election_trigger trigger = TRIGGER_PARTITION;
    for (node_id id = 0; id < e->scenario->nodes + e->scenario->services; id++) {
        if (!world_is_running(w, id) || world_is_paused(w, id))
            trigger = e->last_departure;
        else if (!world_passes_both_ways(w, e->leader.node, id))
            return TRIGGER_PARTITION;
    }
    return trigger;
}

static enum outage_cause cause_of_step_down(const struct elections *e, const struct record *r)
{
    sim_assert(r->kind == RECORD_STEPPED_DOWN);
    enum election_trigger lost_by = e->leader.lost ? e->leader.lost_by : TRIGGER_TIMEOUT;
    switch ((enum step_down_reason) r->detail) {
    case STEP_DOWN_HIGHER_TERM:
        return (enum outage_cause)(e->rows.open ? election_rows_last(&e->rows)->trigger : lost_by);
    case STEP_DOWN_LOST_QUORUM:
        return (enum outage_cause) lost_by;
    case STEP_DOWN_LEASE_EXPIRED:
        return lost_by == TRIGGER_TIMEOUT ? OUTAGE_LEASE : (enum outage_cause) lost_by;
    case STEP_DOWN_TRANSFER:
        return OUTAGE_TRANSFER;
    case STEP_DOWN_STOP:
        return OUTAGE_STOP;
    }
    sim_unreachable();
}

enum outage_cause elections_outage_cause(const struct elections *e, const struct record *r)
{
    if (r->kind == RECORD_STEPPED_DOWN)
        return cause_of_step_down(e, r);
    if (r->kind == RECORD_OPERATION || r->kind == RECORD_LOCK) /* it fences an older leader */
        return e->leader.lost ? (enum outage_cause) e->leader.lost_by : OUTAGE_TIMEOUT;
    if (r->kind == RECORD_MEMBER)
        return OUTAGE_MEMBERS;
    if (r->node != NODE_NONE && r->node >= e->scenario->nodes)
        return OUTAGE_STORE;
    return (enum outage_cause) triggers_of_loss(r);
}
