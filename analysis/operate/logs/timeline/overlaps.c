/* Finds split brain, in systems whose leaders need no quorum. */
#include "analysis/operate/logs/timeline/parts.h"

/* What the lines show about the old leader after its successor began. */
struct stale_leader {
    const struct log_event *first, *last; /* that show it running as leader */
    const struct log_event *end;          /* in which it steps down */
    bool leads;
    bool interrupted; /* it was down or paused in between */
};

static void take_sign(struct stale_leader *a, const struct log_event *e)
{
    a->first = a->first != NULL ? a->first : e;
    a->last = e;
}

static void take_own_line(struct stale_leader *a, const struct log_event *e)
{
    if (event_is(e, STARTING_KINDS))
        *a = (struct stale_leader){.interrupted = true};
    else if (e->kind == LINE_BEGINS) /* Redis starts as master */
        *a = (struct stale_leader){e, e, .leads = true, .interrupted = true};
    else if (e->kind == LINE_LATE)
        *a = (struct stale_leader){.leads = a->leads, .interrupted = true};
    else if (a->leads && event_is(e, ENDING_KINDS | KIND(SERVES) | KIND(FOLLOWS)))
        a->end = e;
    else if (a->leads)
        take_sign(a, e);
}

/* The first event after the leadership. */
static const struct log_event *end_of(const struct leadership *c)
{
    return log_seek(c->log, (c[1].vacant != TIME_NONE ? c[1].vacant : c[1].at) + 1);
}

/* False: the old leader followed, so the line about its step down is missing. */
static bool follow_old_leader(struct stale_leader *a, const struct log_events *log, name_id old,
                              const struct log_event *begin, const struct log_event *end)
{
    for (const struct log_event *e = begin; e < end && a->end == NULL; e++) {
        const bool is_heard = event_is(e, KIND(RETURNS) | KIND(HEARS)) && e->peer == old;
        if (e->who == old && e->kind == LINE_CLOSED)
            return false;
        if (e->who == old)
            take_own_line(a, e);
        else if (a->leads && is_heard && log->members[old].last > e->at)
            take_sign(a, e);
    }
    return true;
}

/* Failure detection takes a timeout, so the leader can have been lost that much earlier. */
static sim_ns led_until(const struct log_timeline *t, const struct leadership *c)
{
    if (!c[1].vacant_late || c[1].vacant == TIME_NONE || c[1].closing != NULL)
        return t->log->end;
    const struct timeouts waits = timing_at(t, 0, c->member, c[1].vacant);
    const sim_ns lost = c[1].vacant - earlier(t->log->measured_wait, waits.usual) - waits.interval;
    return later(lost, outage_last_sign(c, c[1].vacant));
}

static void add_overlap(struct log_timeline *t, struct leadership *c, name_id old,
                        struct stale_leader a)
{
    const struct log_event *last = a.end != NULL ? a.end : a.last;
    struct period p = {PERIOD_UNKNOWN,
                       PERIOD_OF_OVERLAP,
                       c->ready,
                       last ? last->at : c->ready,
                       c,
                       .other = old,
                       .evidence = {{c->shown}, .count = 1}};
    /* Unless others watch it, only its own log shows that the successor still leads. */
    const bool is_watched = !t->members[c->member].is_voter;
    if (a.end == NULL && !is_watched)
        p.to = earlier(p.to, t->members[c->member].last);
    const bool may_have_ended = is_watched && led_until(t, c) < p.to;
    p.to = may_have_ended ? led_until(t, c) : p.to;
    /* A line at the time of the step-down can be the old leader's first after a pause. */
    const bool only_woke = a.first == NULL || (a.end && a.end->at - a.first->at <= HANDOVER);
    const bool is_proven = !only_woke && !t->timing.fenced;
    const bool ran_all_along = is_proven && !is_watched && !a.interrupted;
    const sim_ns from = is_proven && !ran_all_along ? later(p.from, a.first->at) : p.from;
    if (p.to - from <= HANDOVER || (!is_proven && a.interrupted))
        return;
    c->is_seamless |= ran_all_along && c->vacant_late;
    if (is_proven && !a.interrupted)
        c->outage.ran_on = old;
    cite(&p.evidence, a.first);
    if (!a.interrupted && from - p.from > HANDOVER) {
        struct period before = p;
        before.to = from;
        period_add(t, before);
    }
    cite(&p.evidence, last);
    p.state = is_proven ? PERIOD_TWO_LEADERS : PERIOD_UNKNOWN;
    p.at_least = a.end == NULL || (from > p.from && a.first->kind != LINE_BEGINS);
    p.at_least |= may_have_ended;
    p.at_least |= c->old->old != NULL && !change_ended_before(c->old, c->old->at); /* a third one */
    p.open = a.end == NULL && p.to == t->log->end;
    p.from = from;
    period_add(t, p);
}

static void stale_leader(struct log_timeline *t, struct leadership *c)
{
    if (c->predecessor == 0 || c->predecessor == c->member || !c->exact)
        return;
    const bool leads = !change_ends_process(c) && !change_ended_before(c, c->at);
    struct stale_leader a = {.leads = leads, .interrupted = !leads};
    if (c->resumed != NULL)
        take_own_line(&a, c->resumed);
    if (follow_old_leader(&a, t->log, c->predecessor, log_seek(t->log, c->at + 1), end_of(c)))
        add_overlap(t, c, c->predecessor, a);
}

static bool led_before(const struct leadership *c, name_id member)
{
    const struct leadership *old = c->old;
    while (old != NULL && old->member != member)
        old = old->old;
    return old != NULL;
}

/* The next start of the same member, or else `end`. */
static const struct log_event *next_start(const struct log_event *start,
                                          const struct log_event *end)
{
    const struct log_event *e = start + 1;
    while (e < end && !(e->who == start->who && event_is(e, STARTING_KINDS | KIND(BEGINS))))
        e++;
    return e;
}

/* Any former Redis master can restart as master, during `c` or the leadership before it. */
static void earlier_leader(struct log_timeline *t, struct leadership *c)
{
    if (c->old == NULL || !c->exact)
        return;
    const struct log_event *end = end_of(c);
    for (const struct log_event *e = log_seek(t->log, c->old->at + 1); e < end; e++) {
        const bool is_third = e->who != c->member && e->who != c->predecessor;
        if (e->kind != LINE_BEGINS || !is_third || !led_before(c, e->who))
            continue;
        struct stale_leader a = {0};
        if (follow_old_leader(&a, t->log, e->who, e, next_start(e, end)))
            add_overlap(t, c, e->who, a);
    }
}

static void heard_rival(struct log_timeline *t, const struct leadership *c)
{
    const struct log_event *e = log_first(t->log, KIND(RIVAL), c->member, 0, c->at, c[1].at);
    while (e != NULL) {
        const struct log_event *first = e, *last;
        do { /* of repeated lines, only the first and the last one remain */
            last = e;
            e = log_first(t->log, KIND(RIVAL), c->member, 0, last->at + 1, c[1].at);
        } while (e != NULL
                 && (e->repeats == UINT16_MAX || e->at - last->at <= HANDOVER * (1 + e->repeats)));
        if (last->at - first->at > HANDOVER)
            period_add(t, (struct period){PERIOD_TWO_LEADERS, PERIOD_OF_OVERLAP, first->at,
                                          last->at, c, last->at == t->log->end, true,
                                          .evidence = {{first, last}, .count = 2}});
    }
}

static void older_rival(struct log_timeline *t, const struct leadership *c)
{
    const struct log_event *e = c[1].shown;
    if (!event_is(e, KIND(SERVES)) || !c->exact || c->predecessor == e->who)
        return;
    if (e->at - c->at > HANDOVER && log_first(t->log, KIND(RIVAL), e->who, 0, e->at, e->at))
        period_add(t, (struct period){PERIOD_UNKNOWN, PERIOD_OF_OVERLAP, c->at, e->at, c,
                                      .other = e->who, .evidence = {{c->shown, e}, .count = 2}});
}

void overlaps_find(struct log_timeline *t)
{
    for (struct leadership *c = t->leaderships; c < t->ending && t->system->writes_alone; c++) {
        if (USES(t->log, stale_leader)) {
            stale_leader(t, c);
            earlier_leader(t, c);
        }
        if (USES(t->log, heard_rival))
            heard_rival(t, c);
        if (USES(t->log, older_rival))
            older_rival(t, c);
    }
}
