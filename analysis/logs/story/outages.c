/* Estimates outages, and bounds them. Nobody writes a line before a timeout ends, so most outages
 * began before their first line. Each kind of line narrows the window in which the leader was lost.
 */
#include "analysis/logs/story/story.h"

#define STOP_DELAY (500 * MILLISECOND) /* a process stops serving before it says that it stops */

/* When the leader was lost. `earliest` is TIME_NONE if nothing limits it. */
struct window {
    sim_ns earliest, likely, latest;
    bool guessed; /* `likely` rests on a timeout that is not known */
    bool ambiguous;
};

static void not_before(struct window *w, sim_ns at)
{
    w->earliest = at > w->earliest ? at : w->earliest;
}

/* The first line of a kind that another member than the old leader wrote about it. */
static const struct log_event *first(const struct story *s, const struct leadership *c,
                                     enum line_kind kind, sim_ns from)
{
    const struct log_event *begin = log_seek(s->log, from), *end = log_seek(s->log, c->at + 1);
    for (const struct log_event *e = begin; e < end && e - begin < LINES_SEARCHED; e++) {
        const bool is_about_it
            = kind == LINE_TIMES_OUT || e->peer == 0 || e->peer == c->predecessor;
        if (e->kind == kind && is_about_it && (e->who != c->predecessor || e->who == 0))
            return e;
    }
    return NULL;
}

bool timed_out_add(struct timed_out *d, const struct story *s, name_id leader,
                   const struct log_event *e)
{
    const uint32_t voters = s->log->listed > 3 && s->system->observer == NULL ? s->log->listed : 3;
    const bool about_leader = e->peer == leader || leader == 0;
    uint32_t i = 0;
    while (i < d->count && d->timeouts[i]->who != e->who)
        i++;
    const bool returns = e->kind == LINE_STEPS_DOWN || e->kind == LINE_REJOINS
                         || (e->kind == LINE_FOLLOWS && about_leader);
    if (i < d->count && returns) {
        d->timeouts[i] = d->timeouts[--d->count];
        d->agreed = false;
    } else if (e->kind == LINE_TIMES_OUT && i == d->count
               && i < sizeof d->timeouts / sizeof d->timeouts[0]) {
        d->timeouts[d->count++] = e;
    } else if (e->kind == LINE_LEAVES && i < d->count && about_leader) {
        d->agreed |= e->by_observer;
    }
    return d->agreed || (d->count > 0 && d->count + d->stopped >= voters - voters / 2);
}

static bool has_ended(const struct leadership *c)
{
    return c->cause == LOG_CAUSE_CRASH || c->cause == LOG_CAUSE_EXIT;
}

static bool is_unannounced(const struct leadership *c)
{
    return has_ended(c) || c->cause == LOG_CAUSE_SILENCE || c->cause == LOG_CAUSE_DISK
           || c->cause == LOG_CAUSE_UNKNOWN;
}

const struct log_event *outage_timeout(const struct story *s, const struct leadership *c)
{
    if (!c->timed || !(is_unannounced(c) || c->cause == LOG_CAUSE_STOP))
        return NULL;
    const struct log_event *e = first(s, c, LINE_TIMES_OUT, c->trouble);
    if (e != NULL || !s->system->quiet_timeout || c->cause == LOG_CAUSE_STOP)
        return e;
    if ((e = first(s, c, LINE_VACANT, c->trouble)) != NULL)
        return e;
    /* A member that returns can take its own lease again at once. */
    return c->member != c->predecessor ? c->shown : NULL;
}

bool outage_has_waited(const struct story *s, const struct leadership *c)
{
    const struct log_event *timeout = outage_timeout(s, c);
    if (timeout == NULL || c->cause == LOG_CAUSE_CRASH)
        return timeout != NULL;
    /* Only the old leader's own log can show that it did not stop. */
    const struct log_member *old = &s->members[c->predecessor];
    const bool ran_on = c->cause != LOG_CAUSE_STOP && old->first < c->trouble && old->last >= c->at;
    return timeout->kind == LINE_TIMES_OUT && (!s->system->quick_stop || ran_on);
}

const struct log_event *outage_closing(const struct story *s, const struct leadership *c)
{
    const struct log_event *timeout = first(s, c, LINE_TIMES_OUT, c->trouble);
    const struct log_event *e = c->cause == LOG_CAUSE_STOP ? c->decisive
                                : has_ended(c)             ? first(s, c, LINE_CLOSED, c->trouble)
                                                           : NULL;
    return e != NULL && (timeout == NULL || e->at <= timeout->at) ? e : NULL;
}

/* Observers learn of followers from the leader. After a change, they also list those they knew. */
static sim_ns last_listing(const struct story *s, const struct leadership *c, sim_ns until)
{
    const sim_ns before = c->exact ? until - SECOND : earlier(until - SECOND, c->at);
    for (const struct log_event *e = s->log->events; c == s->leaderships && e > s->log->facts;)
        if ((--e)->kind == LINE_MEMBER && e->by_observer && e->at < before)
            return e->at;
    return TIME_NONE;
}

sim_ns outage_last_sign(const struct story *s, const struct leadership *c, sim_ns until)
{
    const struct log_event *begin = log_seek(s->log, c->at), *end = log_seek(s->log, until);
    for (const struct log_event *e = end; e > begin && end - e < LINES_SEARCHED;) {
        const bool serves = (--e)->kind == LINE_SERVES && e->who == c->member;
        const bool is_heard = e->kind == LINE_FOLLOWS && e->peer == c->member && e->by_observer;
        if (serves || (is_heard && e->at < until - s->system->patience))
            return e->at;
    }
    const sim_ns listed = last_listing(s, c, until);
    return c->exact && c->at <= until && c->at > listed ? c->at : listed;
}

/* The last instant at which the old leader's process wrote a line that Conclave knows. */
static sim_ns last_line(const struct story *s, const struct leadership *old, sim_ns until)
{
    const struct log_event *end = log_seek(s->log, until);
    for (const struct log_event *e = end;
         e > s->log->events && e[-1].at >= old->at && end - e < LINES_SEARCHED; e--)
        if (e[-1].who == old->member && (old->end == NULL || e[-1].at < old->end->at))
            return e[-1].at;
    return TIME_NONE;
}

/* `first` is the earliest timeout that can belong to the outage, and `likely` is one that does. If
 * `waited`, the writer of `likely` has waited for a whole timeout. */
static void by_timeouts(struct window *w, const struct story *s, name_id leader,
                        const struct log_event *first, const struct log_event *likely, bool waited)
{
    const struct timeouts early = timing_at(s, first->who, leader, first->at);
    const struct timeouts t = timing_at(s, likely->who, leader, likely->at);
    const sim_ns latest = (likely->at > w->latest ? likely->at : w->latest) - t.least;
    w->likely = likely->at - t.usual + t.interval / 2;
    w->guessed = t.guessed;
    /* If a line shows the leader later than that, the settings are not those of this time. */
    if (waited && latest >= w->earliest && latest < w->latest)
        w->latest = latest;
    if (early.most != TIME_NONE)
        not_before(w, first->at - early.most - LINE_DELAY);
}

static void narrow_unannounced(struct window *w, const struct story *s, const struct leadership *c)
{
    const struct leadership *old = story_before(s, c);
    const struct log_event *timeout = outage_timeout(s, c), *closing = outage_closing(s, c);
    if (has_ended(c) && old != NULL)
        not_before(w, last_line(s, old, w->latest));
    if (timeout != NULL) {
        /* A lone follower can have timed out long before the others lost the leader. */
        const sim_ns usual = timing_at(s, timeout->who, c->predecessor, timeout->at).usual;
        const struct log_event *near = first(s, c, LINE_TIMES_OUT, w->latest - usual);
        const struct log_event *likely = near != NULL && near > timeout ? near : timeout;
        by_timeouts(w, s, c->predecessor, timeout, likely, outage_has_waited(s, c));
        w->ambiguous = likely->at - timeout->at > s->system->patience;
    }
    const sim_ns interval = timing_at(s, c->predecessor, 0, w->latest).interval;
    if (closing != NULL) {
        not_before(w, closing->at - LINE_DELAY);
        *w = (struct window){w->earliest, closing->at, .latest = closing->at};
    } else if (c->stall != NULL) {
        /* A timer is late only from the time at which it was due. */
        w->likely = c->stall->at - c->stall->number - (c->stall->kind == LINE_LATE ? interval : 0);
        w->guessed = w->ambiguous = false;
    } else if (timeout == NULL && w->earliest != TIME_NONE
               && w->latest - w->earliest < s->system->patience) {
        w->likely = w->earliest
                    + (w->latest - w->earliest < interval ? w->latest - w->earliest : interval) / 2;
    }
}

/* A leader gives up some time after it has lost its majority or its store. */
static void narrow_given_up(struct window *w, const struct story *s, const struct leadership *c)
{
    const struct log_event *timeout = first(s, c, LINE_TIMES_OUT, c->trouble);
    const sim_ns at = c->decisive->at;
    const struct timeouts t = timing_at(s, c->predecessor, 0, at);
    if (t.most != TIME_NONE)
        not_before(w, (at < w->latest ? at : w->latest) - t.most - LINE_DELAY);
    /* If the store was away for all members, such a leader served its clients to the end. */
    if (c->cause == LOG_CAUSE_LEASE && s->system->writes_alone
        && (c->member == c->predecessor || first(s, c, LINE_STORE_ERROR, at - t.lease) != NULL))
        return;
    w->likely = at - t.lease + t.interval / 2;
    w->guessed = t.guessed;
    if (timeout != NULL && timeout->at < at && timeout->at > w->likely)
        w->likely = timeout->at - t.usual + t.interval / 2;
}

/* `end` is when the next leader won, and `ready` when it could serve. */
static struct outage outage_in(const struct story *s, struct window w, sim_ns end, sim_ns ready)
{
    const sim_ns blur = (s->log->lacks & STAMP_WHOLE_SECONDS) != 0 ? SECOND : 0;
    if (w.earliest > w.latest) /* the lines of two members disagree by a moment */
        w.latest = w.earliest < end ? w.earliest : end;
    w.likely = w.likely < w.earliest ? w.earliest : w.likely;
    w.likely = w.likely > w.latest ? w.latest : w.likely;
    return (struct outage){.min = end - w.latest > blur ? end - w.latest - blur : 0,
                           .estimate = ready - w.likely,
                           .max
                           = w.earliest != TIME_NONE
                                 ? ready - (w.earliest < w.latest ? w.earliest : w.latest) + blur
                                 : TIME_NONE,
                           .end = ready,
                           .guessed = w.guessed,
                           .ambiguous = w.ambiguous};
}

struct outage outage_of_lapse(const struct story *s, const struct leadership *c,
                              const struct log_event *first, const struct log_event *last,
                              sim_ns end)
{
    struct window w = {outage_last_sign(s, c, first->at), last->at, .latest = last->at};
    by_timeouts(&w, s, c->member, first, last, true);
    return outage_in(s, w, end, end);
}

/* A winner may have to catch up or to sync first, and clients may ask observers for its name. */
static sim_ns find_ready(const struct story *s, const struct leadership *c)
{
    const sim_ns next = c + 1 < s->leaderships + s->leadership_count ? c[1].trouble : s->log->end;
    if (c->member == 0 || c->shown->kind != LINE_LEADS)
        return c->at;
    for (const struct log_event *e = c->shown;
         e < s->log->events_end && e->at <= next && e != c->end && e - c->shown < LINES_SEARCHED;
         e++) {
        if (e->kind == LINE_SERVES && e->who == c->member)
            return e->number != NO_TERM ? e->at : c->at;
        if (e->kind == LINE_ANNOUNCES && e->peer == c->member && e->by_observer)
            return e->at - c->at < s->system->patience ? e->at : c->at;
    }
    return c->at;
}

static struct outage outage_of(const struct story *s, const struct leadership *c)
{
    const struct leadership *old = story_before(s, c);
    const sim_ns shown = c->vacant != TIME_NONE ? c->vacant : c->at;
    struct window w
        = {old != NULL ? outage_last_sign(s, old, shown) : TIME_NONE, shown, .latest = shown};
    if (!c->timed || (c->vacant == TIME_NONE && !c->vacant_late))
        return (struct outage){TIME_NONE, TIME_NONE, TIME_NONE, .end = c->at};
    if (!c->vacant_late)
        not_before(&w, shown - (c->cause == LOG_CAUSE_STOP ? STOP_DELAY : LINE_DELAY));
    else if (c->cause == LOG_CAUSE_STOP) /* the leader was lost at some time of its handover */
        w = (struct window){shown - STOP_DELAY, shown, earlier(shown + s->system->patience, c->at),
                            .ambiguous = true};
    else if (is_unannounced(c))
        narrow_unannounced(&w, s, c);
    else if (story_gave_up(c))
        narrow_given_up(&w, s, c);
    if (old != NULL && old->exact && w.likely < old->outage.end)
        w.likely = old->outage.end;
    if (old != NULL && old->shown->kind == LINE_FOLLOWS && old->shown->who == old->member
        && w.likely < old->at)
        w.likely = old->at;
    /* Without its own line, the winner began a little before the news of it. */
    const bool hearsay = c->member != 0 && !c->exact && s->system->observer == NULL;
    struct outage outage = outage_in(s, w, c->at, find_ready(s, c));
    if (hearsay)
        outage.min = outage.min > LINE_DELAY ? outage.min - LINE_DELAY : 0;
    return outage;
}

void outages_estimate(struct story *s)
{
    for (struct leadership *c = s->leaderships; c < s->leaderships + s->leadership_count; c++)
        c->outage = outage_of(s, c);
    s->ending.outage = outage_of(s, &s->ending);
    /* An overlap ends with the next outage at the latest, and can rule out the one before. */
    for (uint32_t i = 0; i < s->leadership_count && !s->clocks_differ; i++) {
        struct leadership *c = &s->leaderships[i];
        c->overlap = overlap_find(s, c);
        if (c->overlap.prevents_outage)
            c->outage = (struct outage){0, 0, c->outage.max, c->outage.end,
                                        .ambiguous = c->outage.ambiguous};
    }
}
