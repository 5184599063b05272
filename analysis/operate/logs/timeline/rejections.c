/* A candidate with an older log cannot win, but without pre-vote its higher term deposes the leader
 * (Ongaro 2014, section 9.6). Voters also reject such candidates after a real loss of the leader,
 * so this file checks that the candidacy was the cause of a leader change, and not its effect. */
#include "analysis/operate/logs/timeline/parts.h"

/* Whether the rejection belongs to an election between the two leaderships, of a third member. */
static bool lies_between(const struct leadership *c, const struct log_event *e)
{
    if (e->peer == 0 || e->peer == c->predecessor || e->peer == c->member)
        return false;
    if (e->number == NO_TERM)
        return !c->old->exact || e->at > c->old->at + LINE_DELAY;
    return e->number > c->old->term && (c->term == NO_TERM || e->number < c->term);
}

/* Whether a member other than the candidate had missed the old leader before this line. */
static bool others_missed_leader(const struct leadership *c, name_id candidate,
                                 const struct log_event *until)
{
    const uint64_t misses = KIND(TIMES_OUT) | KIND(CLOSED) | KIND(REFUSED) | KIND(NO_ANSWER);
    for (const struct log_event *e = log_seek(c->log, c->onset); e < until; e++) {
        const bool is_witness = e->who != candidate && e->who != c->predecessor;
        if (is_witness && event_is(e, misses) && event_is_about(e, c->predecessor))
            return true;
    }
    return false;
}

/* Whether the old leader still ran, and stepped down for this candidacy. Without its own lines,
 * only its prompt re-election shows that. */
static bool deposed_leader(const struct leadership *c, const struct log_event *e)
{
    const struct log_event *loss = c->loss;
    if (loss == NULL)
        return c->member == c->predecessor && !others_missed_leader(c, e->peer, e);
    if (!change_ended_before(c, c->at)
        || !event_is(loss, KIND(OUTBID) | KIND(STEPS_DOWN) | KIND(HAD_LED)))
        return false;
    /* A later candidacy is the cause only if the higher term came from the same member. */
    const bool is_named = loss->kind == LINE_OUTBID && loss->peer == e->peer;
    return (is_named || e->at <= loss->at + LINE_DELAY)
           && !others_missed_leader(c, e->peer, e < loss ? e : loss);
}

const struct log_event *change_find_rejection(const struct leadership *c)
{
    if (c->predecessor == 0 || !USES(c->log, stale_candidate))
        return NULL;
    const sim_ns lost = change_ended_before(c, c->at) ? c->loss->at : c->at;
    const sim_ns until = earlier(c->at, lost + c->log->system->max_gap);
    /* The line that first names the old leader can follow the rejection. */
    const sim_ns from = later(lost - NEAR, c->old->at - MOMENT);
    const struct log_event *end = log_seek(c->log, until + 1);
    for (const struct log_event *e = log_seek(c->log, from); e < end; e++)
        if (e->kind == LINE_REJECTS && lies_between(c, e))
            return deposed_leader(c, e) ? e : NULL;
    return NULL;
}
