/* Finds quorum loss and other relevant absences in the members' histories. */
#include "analysis/operate/logs/timeline/parts.h"

#define LASTS (2 * SECOND) /* a shorter quorum loss explains no outage */

/* An isolated member reports all its peers as unreachable, although they still reach each other. */
static bool is_reporter_isolated(const struct log_timeline *t, const struct member_span *span)
{
    if (span->reporters.count > 1)
        return false;
    const struct history *h = &t->histories->of[span->reporters.list[0]];
    const struct member_span *own = history_span_in(h, MEMBER_UNREACHABLE, span->from, span->to);
    return own != NULL && own->reporters.count > 1;
}

/* The span that keeps the member from voting at this time and for a while; or NULL. A member that
 * was down stays away until a line shows it again. */
static const struct member_span *absence_at(const struct log_timeline *t, name_id member, sim_ns at)
{
    const struct history *h = &t->histories->of[member];
    const sim_ns until = earlier(at + LASTS, t->log->end);
    const struct member_span *span = history_seek(h, until);
    if (span == h->spans_end)
        return NULL;
    if (span->state == MEMBER_UNKNOWN && span > h->spans)
        span--;
    const bool has_ended = span->to < until && history_return(h, span) == span->to;
    if (span->state <= MEMBER_UP || span->from > at || has_ended || history_was_running(span))
        return NULL;
    const bool is_quiet
        = span->quiet_until >= earlier(until, span->to) && until - span->to <= RETRY;
    const bool is_sure
        = span->state != MEMBER_UNREACHABLE || (is_quiet && !is_reporter_isolated(t, span));
    return is_sure ? span : NULL;
}

static struct quorum_loss count_at(const struct log_timeline *t, sim_ns at)
{
    struct quorum_loss found = {0};
    for (uint32_t m = 1; m <= t->log->member_count; m++) {
        const struct member_span *span
            = t->members[m].is_voter ? absence_at(t, (name_id) m, at) : NULL;
        if (span == NULL || found.count == NAMED_MEMBERS_MAX)
            continue;
        unsigned i = found.count++;
        for (; i > 0 && found.absent[i - 1]->from > span->from; i--)
            found.absent[i] = found.absent[i - 1];
        found.absent[i] = span;
    }
    return found;
}

static bool lacks_majority(const struct log_timeline *t, const struct quorum_loss *v)
{
    return v->count > 0 && 2 * v->count >= t->log->voters;
}

/* The first time after `at` at which the state of a voter changes; INT64_MAX if none does. */
static sim_ns next_change(const struct log_timeline *t, sim_ns at)
{
    sim_ns next = INT64_MAX;
    for (uint32_t m = 1; m <= t->log->member_count; m++) {
        const struct history *h = &t->histories->of[m];
        const struct member_span *span = history_seek(h, at + 1);
        if (t->members[m].is_voter && span + 1 < h->spans_end)
            next = earlier(next, span->to);
    }
    return next;
}

const struct quorum_loss *quorum_loss_in(const struct log_timeline *t, const struct period *p)
{
    enum { MEMBERS_MAX = 64 };
    if (t->system->quiet_timeout || !t->log->voters_are_distinct
        || t->log->member_count > MEMBERS_MAX)
        return NULL;
    /* One log names few members, and its writer can be the one that is isolated. */
    if (t->log->logs <= 1 && t->log->needs_majority && !t->log->voters_are_listed)
        return NULL;
    /* If a leader soon wins without these members, the count has members that were removed. */
    struct quorum_loss v = count_at(t, p->to);
    if (!p->open && p->to - p->from < failover_time_max(t) && lacks_majority(t, &v))
        return NULL;
    /* Members that failed long after the outage began do not explain it. */
    const sim_ns begun = later(p->from, p->leadership->noticed) + failover_time_max(t);
    const sim_ns last = earlier(begun, p->open ? p->to : p->to - LASTS);
    const sim_ns first = later(period_certain_from(t, p), t->log->begin);
    for (sim_ns at = first; at <= last; at = next_change(t, at)) {
        v = count_at(t, at);
        if (lacks_majority(t, &v)) {
            struct quorum_loss *kept = arena_take(t->log->arena, sizeof v);
            *kept = v;
            return kept;
        }
    }
    return NULL;
}

/* ---- Absences that no leader change covers --------------------------------------------------- */

bool absence_ends_leadership(const struct log_timeline *t, const struct member_span *span)
{
    const struct leadership *c = timeline_leadership_at(t, span->from);
    for (unsigned i = 0; c != NULL && i < NAMED_MEMBERS_MAX; i++, c = c->old) {
        if (c->member != span->member)
            continue;
        if (span->state == MEMBER_UNREACHABLE) /* reporters write some seconds late */
            return span->from <= c[1].at + RETRY;
        const bool exits = span->first->kind == SEEN_EXIT && c[1].cause == LOG_CAUSE_LEASE;
        if (exits && c->end != NULL && span->from - c->end->at < RETRY)
            return true; /* by design */
        return c->end == NULL || c->end == span->first->event || c->end == span->last->event;
    }
    return false;
}

bool absence_matters(const struct log_timeline *t, const struct member_span *span)
{
    const struct history *h = &t->histories->of[span->member];
    if (t->members[span->member].may_be_alias)
        return false;
    if (span->state == MEMBER_NEVER_JOINED)
        return true;
    /* The members of a new cluster do not start at the same moment. */
    const bool awaits_first_start = span->state > MEMBER_UP && span->last->kind == SEEN_START
                                    && span->to <= t->members[span->member].first + SECOND;
    if (span->state <= MEMBER_UP
        || (awaits_first_start && span->to - span->from < t->system->max_gap))
        return false;
    if (span->state == MEMBER_DOWN)
        return true;
    const bool goes_down = span + 1 < h->spans_end && span[1].state == MEMBER_DOWN;
    const bool is_long = span->to - span->from >= LASTS || t->log->end - span->to <= RETRY;
    return is_long && !goes_down && !is_reporter_isolated(t, span);
}
