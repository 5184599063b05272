/* Finds out whether an old leader that needs no majority ran on beside its successor. */
#include "analysis/logs/story/story.h"

/* What the lines show about the old leader after its successor began. */
struct afterlife {
    const struct log_event *first, *last; /* that show it running as leader */
    const struct log_event *end;          /* in which it gives way */
    bool leads;
    bool interrupted; /* it was down or frozen in between */
};

static bool is_heard(const struct story *s, name_id member, const struct log_event *e)
{
    const bool answers = e->kind == LINE_RETURNS || e->kind == LINE_FOLLOWS;
    return answers && e->by_observer && e->peer == member && s->members[member].last > e->at;
}

static void take_own_line(struct afterlife *a, const struct log_event *e)
{
    const bool gives_way
        = event_has(e, TRAIT_ENDS) || e->kind == LINE_SERVES || e->kind == LINE_FOLLOWS;
    if (event_is_start(e))
        *a = (struct afterlife){.interrupted = true};
    else if (e->kind == LINE_BEGINS) /* Redis starts as master */
        *a = (struct afterlife){e, e, .leads = true, .interrupted = true};
    else if (e->kind == LINE_LATE)
        *a = (struct afterlife){.leads = a->leads, .interrupted = true};
    else if (a->leads && gives_way)
        a->end = e;
    else if (a->leads)
        *a = (struct afterlife){a->first != NULL ? a->first : e, e, NULL, true, a->interrupted};
}

/* False: the old leader followed, so the line about its step down is missing. */
static bool follow_old_leader(struct afterlife *a, const struct story *s,
                              const struct leadership *c)
{
    const struct leadership *old = story_before(s, c), *next = story_after(s, c);
    const struct outage *o = &next->outage;
    const sim_ns until = o->estimate != TIME_NONE ? o->end - o->estimate : next->at;
    const struct log_event *end = log_seek(s->log, until + 1);
    const bool has_ended = c->cause == LOG_CAUSE_CRASH || c->cause == LOG_CAUSE_EXIT;
    a->leads = !has_ended && (old->end == NULL || old->end->at > c->at);
    a->interrupted = !a->leads;
    for (const struct log_event *e = log_seek(s->log, c->at + 1); e < end && a->end == NULL; e++) {
        if (e->who == old->member && e->kind == LINE_CLOSED)
            return false;
        if (e->who == old->member) {
            take_own_line(a, e);
        } else if (a->leads && is_heard(s, old->member, e)) {
            a->first = a->first != NULL ? a->first : e;
            a->last = e;
        }
    }
    return true;
}

static sim_ns find_end(const struct afterlife *a, const struct story *s, const struct leadership *c)
{
    if (a->end != NULL)
        return a->end->at;
    if (a->last == NULL)
        return c->outage.end;
    /* Without observers, only its own log shows that the successor still leads. */
    return s->system->observer != NULL ? a->last->at
                                       : earlier(a->last->at, s->members[c->member].last);
}

struct overlap overlap_find(const struct story *s, const struct leadership *c)
{
    struct afterlife a = {0};
    const bool is_new = c->predecessor != 0 && c->predecessor != c->member && c->exact;
    if (!s->system->writes_alone || !is_new || !follow_old_leader(&a, s, c))
        return (struct overlap){0};
    struct overlap o
        = {c->outage.end, find_end(&a, s, c), a.first, .last = a.end != NULL ? a.end : a.last};
    /* A line from the moment in which the old leader gave way can be that of its waking up. */
    const bool only_woke
        = a.first == NULL || (a.end != NULL && a.end->at - a.first->at <= HANDOVER);
    const bool ran_all_along = s->system->observer == NULL && !a.interrupted;
    o.is_proven = !only_woke && !s->timing.fenced;
    if (o.is_proven && !ran_all_along)
        o.from = later(o.from, a.first->at);
    if (o.to - o.from <= HANDOVER || (!o.is_proven && a.interrupted))
        return (struct overlap){0};
    o.has_end = a.end != NULL;
    o.was_interrupted = a.interrupted;
    o.prevents_outage = o.is_proven && ran_all_along && c->outage.estimate != TIME_NONE;
    return o;
}
