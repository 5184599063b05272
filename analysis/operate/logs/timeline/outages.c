/* Estimates and bounds outages. Nothing is logged until a timeout expires, so most outages begin
 * before their first line. Each kind of line narrows the window in which the leader was lost. */
#include "analysis/operate/logs/timeline/parts.h"

#define STOP_DELAY (500 * MILLISECOND)   /* a process stops serving before it says that it stops */
#define PROBE_TAKES (1500 * MILLISECOND) /* a timeout runs from the last answer to a probe */
#define START_TAKES (3 * SECOND)
#define DEMOTION_TAKES (15 * SECOND) /* from the return of an old leader */

/* When the leader was lost. `earliest` is TIME_NONE if nothing limits it. */
struct window {
    sim_ns earliest, likely, latest;
    bool guessed; /* `likely` rests on a timeout that is not known */
    bool ambiguous;
    bool excludes_hang; /* `earliest` assumes that the leader served until it exited */
};

/* Of the lines that others wrote about the old leader. */
static const struct log_event *first_of(const struct leadership *c, uint64_t kinds, sim_ns from)
{
    const struct log_event *e = FIRST(c, kinds, ANYONE, from, c->at);
    while (e != NULL && e->who == c->predecessor && e->who != 0)
        e = FIRST(c, kinds, ANYONE, e->at + 1, c->at);
    return e;
}

static bool is_unannounced(const struct leadership *c)
{
    return change_ends_process(c) || c->cause == LOG_CAUSE_SILENCE || c->cause == LOG_CAUSE_DISK
           || c->cause == LOG_CAUSE_UNKNOWN;
}

const struct log_event *outage_timeout(const struct leadership *c)
{
    if (!c->timed || !(is_unannounced(c) || c->cause == LOG_CAUSE_STOP))
        return NULL;
    const struct log_event *e = first_of(c, KIND(TIMES_OUT), c->onset);
    if (e != NULL || !c->log->system->quiet_timeout || c->cause == LOG_CAUSE_STOP)
        return e;
    if ((e = first_of(c, KIND(VACANT), c->onset)) != NULL)
        return e;
    /* A member that returns can take its own lease again at once. */
    return c->member != c->predecessor ? c->shown : NULL;
}

bool outage_has_waited(const struct leadership *c)
{
    const struct log_event *timeout = outage_timeout(c);
    if (timeout == NULL || c->cause == LOG_CAUSE_CRASH)
        return timeout != NULL;
    /* Only the old leader's own log can show that it did not stop. */
    const struct log_member *old = &c->log->members[c->predecessor];
    const bool ran_on = c->cause != LOG_CAUSE_STOP && old->first < c->onset && old->last >= c->at;
    return timeout->kind == LINE_TIMES_OUT && (!c->log->system->quick_stop || ran_on);
}

/* If a voter timed out less than a full timeout after the connections closed, the leader may have
 * hung before it exited. */
static bool may_have_hung(const struct leadership *c, const struct log_event *timeout)
{
    const sim_ns whole = c->log->measured_wait;
    return timeout != NULL && c->closing != NULL && whole < c->log->system->max_gap
           && timeout->at - c->closing->at + PROBE_TAKES + log_rounding(c->log) < whole;
}

const struct log_event *outage_closing(const struct leadership *c)
{
    const struct log_event *timeout = first_of(c, KIND(TIMES_OUT), c->onset);
    const struct log_event *e = c->cause == LOG_CAUSE_STOP ? c->decisive : NULL;
    if (change_ends_process(c) && !may_have_hung(c, timeout))
        e = c->closing;
    return e != NULL && (timeout == NULL || e->at <= timeout->at) ? e : NULL;
}

sim_ns outage_last_sign(const struct leadership *c, sim_ns until)
{
    const struct log_event *e = log_last(c->log, KIND(SERVES), c->member, 0, c->at, until - 1);
    const sim_ns report = c->old == NULL ? c->log->last_report : TIME_NONE;
    if (e != NULL)
        return e->at;
    return later(c->exact && c->at <= until ? c->at : TIME_NONE,
                 report < until ? report : TIME_NONE);
}

/* `first` is the earliest timeout that can belong to the outage, and `likely` is one that does. By
 * the time `waited`, unless that is 0, a majority has waited for a whole timeout. */
static void timeout_before(struct window *w, const struct log_timeline *t, name_id leader,
                           const struct log_event *first, const struct log_event *likely,
                           sim_ns waited)
{
    const struct timeouts early = timing_at(t, first->who, leader, first->at);
    const struct timeouts waits = timing_at(t, likely->who, leader, likely->at);
    const sim_ns latest = later(waited, w->latest) - waits.least;
    w->likely = likely->at - waits.usual + waits.interval / 2;
    w->guessed = waits.guessed;
    /* If a line shows the leader later than that, the settings are not those of this time. */
    if (waited != 0 && latest >= w->earliest)
        w->latest = earlier(w->latest, latest);
    if (early.most == TIME_NONE)
        return;
    /* A member that has just started times out late, and so does one whose leader was down. */
    const sim_ns heard = first->at - early.most - LINE_DELAY;
    const bool has_started
        = log_last(t->log, KIND(STARTS), first->who, 0, heard - START_TAKES, first->at) != NULL;
    if (!has_started && !history_span_in(&t->histories->of[leader], MEMBER_DOWN, heard, heard))
        w->earliest = later(w->earliest, heard);
}

/* A leader can hang or be isolated before it exits at `end`. Only its followers' timeouts bound
 * that time. If the timeout is unknown, assume that it served until it exited. */
static void exit_before(struct window *w, const struct log_timeline *t, const struct leadership *c,
                        sim_ns end)
{
    const struct log_event *timeout = first_of(c, KIND(TIMES_OUT), c->onset);
    if (timeout == NULL && c->cause == LOG_CAUSE_STOP) { /* its shutdown reached the others */
        w->earliest = later(w->earliest, end);
        return;
    }
    const sim_ns missed = timeout != NULL ? timeout->at : end;
    const name_id follower = timeout != NULL ? timeout->who : c->member;
    sim_ns most = timing_at(t, follower, c->predecessor, missed).most;
    const sim_ns whole = t->log->measured_wait;
    if (most == TIME_NONE && whole != TIME_NONE && whole < t->system->max_gap)
        most = whole + PROBE_TAKES;
    w->excludes_hang = most == TIME_NONE && end > w->earliest;
    w->earliest = later(w->earliest, most != TIME_NONE ? earlier(end, missed - most) : end);
}

static void narrow_unannounced(struct window *w, const struct log_timeline *t,
                               const struct leadership *c)
{
    const struct log_event *timeout = outage_timeout(c), *closing = outage_closing(c);
    if (change_ends_process(c)) { /* the process ran until its last line */
        const sim_ns until = c->loss != NULL ? earlier(c->loss->at, w->latest) : w->latest;
        const struct log_event *last
            = log_last(t->log, UINT64_MAX, c->predecessor, 0, c->old->at, until - 1);
        w->earliest = later(w->earliest, last != NULL ? last->at : TIME_NONE);
    }
    if (timeout != NULL && USES(t->log, timeout_before)) {
        /* A single follower can have timed out long before the others lost the leader. */
        const sim_ns usual = timing_at(t, timeout->who, c->predecessor, timeout->at).usual;
        const sim_ns last = change_ends_process(c) ? TIME_NONE : c->majority_lost;
        if (last > w->latest + usual)
            w->latest = last;
        const struct log_event *near = first_of(c, KIND(TIMES_OUT), w->latest - usual);
        const struct log_event *likely = near != NULL && near > timeout ? near : timeout;
        /* A timeout before the end of the process can be that of a follower that was isolated. */
        const bool may_be_alone
            = c->closing != NULL && c->closing->at > timeout->at && c->closing->at <= w->latest;
        const sim_ns waited = outage_has_waited(c) && !may_be_alone ? later(likely->at, last) : 0;
        timeout_before(w, t, c->predecessor, timeout, likely, waited);
        w->ambiguous = likely->at - timeout->at > t->system->max_gap;
    }
    const sim_ns interval = timing_at(t, c->predecessor, 0, w->latest).interval;
    /* A machine that was lost resets its old connections when it is back. */
    const bool restarts = event_is(c->loss, KIND(STARTS)) && timeout == NULL;
    if (closing != NULL && restarts && c->loss->at - closing->at < START_TAKES) {
        w->ambiguous = true;
    } else if (closing != NULL && USES(t->log, closed_connection)) {
        /* A follower whose whole timeout began earlier was isolated, or else the leader hung. */
        const sim_ns ended = closing->at - LINE_DELAY;
        const bool may_be_late = w->latest < ended - log_rounding(t->log);
        *w = (struct window){w->earliest, closing->at, closing->at, .ambiguous = may_be_late};
        if (!may_be_late)
            exit_before(w, t, c, ended);
    } else if (c->stall != NULL && USES(t->log, measured_stall)) {
        /* A timer is late only from the time at which it was due. */
        w->likely = c->stall->at - c->stall->number - (c->stall->kind == LINE_LATE ? interval : 0);
        w->guessed = w->ambiguous = false;
    } else if (timeout == NULL && w->earliest > w->latest - t->system->max_gap) {
        w->likely = w->earliest + earlier(interval, w->latest - w->earliest) / 2;
    }
}

static void lease_before(struct window *w, const struct log_timeline *t, const struct leadership *c)
{
    const struct log_event *timeout = first_of(c, KIND(TIMES_OUT), c->onset);
    const sim_ns at = c->decisive->at;
    const struct timeouts waits = timing_at(t, c->predecessor, 0, at);
    if (waits.most != TIME_NONE)
        w->earliest = later(w->earliest, earlier(at, w->latest) - waits.most - LINE_DELAY);
    /* If the store was down for all members, such a leader served clients until it stepped down. */
    const bool is_common
        = c->member == c->predecessor || others_miss_store(c, at - waits.lease, c->at);
    if (c->cause == LOG_CAUSE_LEASE && t->system->writes_alone && is_common)
        return;
    w->likely = earlier(at - waits.lease + waits.interval / 2,
                        c->failing_from > 0 ? c->failing_from : at);
    w->guessed = waits.guessed;
    if (timeout != NULL && timeout->at < at && timeout->at > w->likely)
        w->likely = timeout->at - waits.usual + waits.interval / 2;
}

/* `end` is when the next leader won, and `ready` when it could serve. */
static struct outage outage_in(const struct log_timeline *t, struct window w, sim_ns end,
                               sim_ns ready)
{
    const sim_ns rounding = log_rounding(t->log);
    if (w.earliest > w.latest) /* the lines of two members disagree by a moment */
        w.latest = earlier(w.earliest, end);
    w.likely = earlier(w.latest, later(w.likely, w.earliest));
    const sim_ns max = ready - earlier(w.earliest, w.latest) + rounding;
    return (struct outage){later(end - w.latest - rounding, 0),
                           ready - w.likely,
                           w.earliest != TIME_NONE ? max : TIME_NONE,
                           ready,
                           w.guessed,
                           .ambiguous = w.ambiguous,
                           .excludes_hang = w.excludes_hang};
}

static struct window find_window(const struct log_timeline *t, const struct leadership *c)
{
    const struct leadership *old = c->old;
    const sim_ns shown = c->vacant != TIME_NONE ? c->vacant : c->at;
    const bool stops = c->cause == LOG_CAUSE_STOP;
    struct window w
        = {old != NULL ? outage_last_sign(old, shown) : TIME_NONE, shown, .latest = shown};
    if (stops && c->vacant_late) /* the leader was lost at some time of its handover */
        w = (struct window){TIME_NONE, shown, earlier(shown + t->system->max_gap, c->at),
                            .ambiguous = true};
    if (stops)
        exit_before(&w, t, c, shown - STOP_DELAY);
    else if (!c->vacant_late)
        w.earliest = later(w.earliest, shown - LINE_DELAY);
    else if (is_unannounced(c))
        narrow_unannounced(&w, t, c);
    else if (change_gave_up(c) && USES(t->log, lease_before))
        lease_before(&w, t, c);
    if (old != NULL
        && (old->exact || (old->shown->kind == LINE_FOLLOWS && old->shown->who == old->member)))
        w.likely = later(w.likely, old->ready);
    return w;
}

/* Whether the leader before the old one had just returned, and was not demoted yet. */
static bool former_leader(const struct log_timeline *t, const struct leadership *c)
{
    const struct leadership *former = c->old != NULL ? c->old->old : NULL;
    const sim_ns from = c->outage.end - c->outage.estimate;
    if (former == NULL || former->member == c->predecessor || !t->system->writes_alone)
        return false;
    return (former->end == NULL || former->end->at > from)
           && log_last(t->log, KIND(RETURNS), ANYONE, former->member, from - DEMOTION_TAKES, c->at);
}

static void estimate(const struct log_timeline *t, struct leadership *c)
{
    const name_id ran_on = c->outage.ran_on;
    struct outage *o = &c->outage;
    *o = (struct outage){TIME_NONE, TIME_NONE, TIME_NONE, .end = c->at};
    if (!c->timed || (c->vacant == TIME_NONE && !c->vacant_late))
        return;
    if (c->resumed != NULL)
        *o = outage_in(t, find_window(t, c), c->resumed->at, c->resumed->at);
    else
        *o = outage_in(t, find_window(t, c), c->at, c->ready);
    o->ran_on = ran_on;
    /* Without the winner's own line, its election was shortly before the announcement. */
    if (event_is(c->shown, KIND(ANNOUNCES)))
        o->min = later(o->min - LINE_DELAY, 0);
    if (c->is_seamless) {
        *o = (struct outage){0, 0, o->max, o->end, .ambiguous = o->ambiguous};
    } else if (USES(t->log, former_leader) && former_leader(t, c)) {
        o->min = 0;
        o->ambiguous = true;
        o->ran_on = c->old->old->member;
    }
}

static void lapse(struct log_timeline *t, const struct leadership *c)
{
    const sim_ns loss = c[1].outage.end - later(c[1].outage.estimate, 0);
    const sim_ns until = c->end != NULL ? earlier(loss, c->end->at) : loss;
    const struct log_event *end = log_seek(t->log, until + (until == t->log->end));
    const struct log_event *first = NULL, *last = NULL;
    struct timed_out all = {0};
    for (const struct log_event *e = log_seek(t->log, c->ready + 1); e < end; e++) {
        /* Some followers return without a line, so an old timeout counts no more. */
        const sim_ns age = all.count > 0 ? e->at - all.timeouts[all.count - 1]->at : 0;
        if (first == NULL && e->kind == LINE_TIMES_OUT && age > t->system->max_gap)
            all = (struct timed_out){0};
        if (timed_out_add(&all, t->log, c->member, e) && first == NULL) {
            first = all.timeouts[0];
            last = all.timeouts[all.count - 1];
        }
        const bool follows = event_is(e, KIND(FOLLOWS) | KIND(HEARS)) && e->peer == c->member;
        if (first == NULL || !(follows || e->kind == LINE_REJOINS))
            continue;
        struct window w = {outage_last_sign(c, first->at), last->at, .latest = last->at};
        timeout_before(&w, t, c->member, first, last, last->at);
        struct period p = {knows_majority(t) ? PERIOD_NO_LEADER : PERIOD_UNKNOWN,
                           PERIOD_OF_LAPSE,
                           .to = e->at,
                           .leadership = c,
                           .outage = outage_in(t, w, e->at, e->at),
                           .evidence = {{first}, .count = 1}};
        p.from = p.to - p.outage.estimate;
        cite(&p.evidence, last);
        cite(&p.evidence, e);
        period_add(t, p);
        first = NULL;
        all = (struct timed_out){0};
    }
}

void outages_estimate(struct log_timeline *t)
{
    for (struct leadership *c = t->leaderships; c <= t->ending; c++)
        estimate(t, c);
    for (const struct leadership *c = t->leaderships; c < t->ending && USES(t->log, lapse); c++)
        lapse(t, c);
}
