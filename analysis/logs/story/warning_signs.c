/* Finds the lines that forbid an all-clear, although no change of leader follows from them. */
#include "analysis/logs/story/story.h"

static void find_store_errors(struct story *s)
{
    struct diagnosis *d = &s->diagnosis;
    for (const struct log_event *e = s->log->events; e < s->log->events_end; e++) {
        if (e->kind != LINE_STORE_ERROR)
            continue;
        const struct leadership *now = story_leadership_at(s, e->at);
        const struct leadership *next = now != NULL ? story_after(s, now) : &s->ending;
        const bool precedes_loss
            = next->cause == LOG_CAUSE_LEASE && next->noticed - e->at < s->system->patience;
        const bool follows_change
            = now != NULL && story_is_change(s, now) && e->at - now->at < s->system->patience;
        if (precedes_loss || follows_change)
            continue;
        d->store_error = d->store_error != NULL ? d->store_error : e;
        d->last_store_error = e;
        member_list_add(&d->store_error_writers, e->who);
    }
}

static void find_suspicion(struct story *s)
{
    for (uint32_t i = 0; i < s->histories.count && !s->leaderless; i++) {
        const struct member_span *span = &s->histories.spans[i];
        const bool is_recent
            = s->log->end - span->to < story_long_time(s) && span->to - span->from > SECOND;
        if (!is_recent || span->state == MEMBER_DOWN || !absence_matters(s, span))
            continue;
        const bool was_replaced = absence_ends_leadership(s, span)
                                  && story_leadership_at(s, s->log->end)->member != span->member;
        if (!was_replaced && history_return(&s->histories.of[span->member], span) == TIME_NONE)
            s->diagnosis.suspicion = span;
    }
}

/* Healthy members warn while one of them starts, and about a member that is away. */
static bool is_explained(const struct story *s, sim_ns at)
{
    const sim_ns near = story_long_time(s);
    for (uint32_t i = 0; i < s->histories.count; i++) {
        const struct member_span *span = &s->histories.spans[i];
        const bool starts = span->state == MEMBER_UP && span->first->kind == SEEN_START;
        const sim_ns end = starts ? span->from : span->to;
        if ((starts || span->state > MEMBER_UP) && span->from - near <= at && at <= end + near)
            return true;
    }
    return false;
}

static void find_own_warning(struct story *s)
{
    const struct log_remarks *all = &s->log->remarks;
    const struct log_remark **best = &s->diagnosis.own_warning;
    if (harms_worst(&s->harms) != HARM_COUNT || s->leaderless || s->log->is_excerpt)
        return;
    for (const struct log_remark *m = all->list; m < all->list + all->count; m++) {
        const bool is_more = *best == NULL || m->count > (*best)->count;
        if (m->is_of_election && is_more
            && !(is_explained(s, m->first) && is_explained(s, m->last)))
            *best = m;
    }
}

void warning_signs_find(struct story *s)
{
    if (s->diagnosis.trouble != TROUBLE_NONE || s->clocks_differ)
        return;
    find_store_errors(s);
    find_suspicion(s);
    find_own_warning(s);
}
