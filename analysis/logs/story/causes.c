/* Finds the cause and the outage of each change of leader. The old leader's own words count first,
 * then those of the winner, then what the others noticed. A pause, a cut and the loss of a machine
 * look alike from outside, so they are all `silence`. */
#include "analysis/logs/story/story.h"

#define MOMENT (50 * MILLISECOND)    /* lines about one step lie so close together */
#define AFTERMATH (2 * SECOND)       /* a new leader tries to reach the old one at once */
#define FAILOVER_TAKES (10 * SECOND) /* from the agreement of sentinels to the promotion */
#define LINES_SEARCHED 5000          /* in each direction */
#define ANYONE UINT16_MAX

struct change {
    const struct story *story;
    struct leadership *next;
    const struct leadership *old;          /* or NULL */
    name_id leader;                        /* of `old`, or 0 */
    sim_ns from;                           /* when the trouble began, as far as lines show it */
    sim_ns until;                          /* when the leader after the next one began */
    const struct log_event *end, *timeout; /* of the old leader; the last one of the winner */
};

static bool is_about_leader(const struct change *c, const struct log_event *e)
{
    return e->peer == 0 || c->leader == 0 || e->peer == c->leader || e->kind == LINE_TIMES_OUT;
}

static bool fits(const struct change *c, const struct log_event *e, enum line_kind kind,
                 name_id who)
{
    return e->kind == kind && (who == ANYONE || (e->who == who && who != 0))
           && is_about_leader(c, e);
}

static const struct log_event *first(const struct change *c, enum line_kind kind, name_id who,
                                     sim_ns from, sim_ns to)
{
    const struct log_event *begin = log_seek(c->story->log, from);
    for (const struct log_event *e = begin;
         e < c->story->log->events_end && e->at <= to && e - begin < LINES_SEARCHED; e++)
        if (fits(c, e, kind, who))
            return e;
    return NULL;
}

static const struct log_event *last(const struct change *c, enum line_kind kind, name_id who,
                                    sim_ns from, sim_ns to)
{
    const struct log_event *end = log_seek(c->story->log, to + 1);
    for (const struct log_event *e = end;
         e > c->story->log->events && e[-1].at >= from && end - e < LINES_SEARCHED; e--)
        if (fits(c, e - 1, kind, who))
            return e - 1;
    return NULL;
}

static void cite(struct change *c, const struct log_event *e)
{
    story_cite(c->next->evidence, &c->next->evidence_count, e);
}

static bool conclude(struct change *c, enum log_cause cause, bool inferred,
                     const struct log_event *e)
{
    c->next->cause = cause;
    c->next->decisive = e;
    c->next->inferred = inferred;
    c->next->noticed = earlier(e->at, c->next->at);
    cite(c, e);
    return true;
}

/* ---- The incident ---------------------------------------------------------------------------- */

/* Whether the line proves that the cluster has no leader, until another line says otherwise. The
 * failed election of one member does not: the others can have a leader. */
static bool proves_vacancy(const struct change *c, const struct log_event *e)
{
    return e->kind == LINE_FAILS || e->kind == LINE_VACANT
           || (log_pattern(c->story->log, e)->by_observer && is_about_leader(c, e)
               && (e->kind == LINE_LEAVES || e->kind == LINE_ABORTS));
}

/* Whether the old leader was in office again. A sentinel that hears it stops no failover. */
static bool shows_leader(const struct change *c, const struct log_event *e)
{
    const sim_ns at = c->next->at;
    if (e->kind == LINE_REJOINS) /* also if no line names that leader */
        return e->at <= at - (c->next->member != 0 ? SECOND : 0);
    if (e->at >= at + (c->next->member == 0) || c->leader == 0
        || (c->end != NULL && e->at >= c->end->at)
        || !(fits(c, e, LINE_SERVES, c->leader) || fits(c, e, LINE_FOLLOWS, ANYONE)))
        return false;
    return !log_pattern(c->story->log, e)->by_observer || c->next->member == 0
           || last(c, LINE_LEAVES, ANYONE, at - FAILOVER_TAKES, e->at) == NULL
           || first(c, LINE_TIMES_OUT, ANYONE, e->at, at) != NULL;
}

/* Goes back through the lines about trouble, until a calm period or a sign of the old leader. */
static sim_ns find_begin(const struct change *c)
{
    const struct story *s = c->story;
    sim_ns floor = c->old == NULL ? s->log->begin : c->old->at + (c->old->exact ? 1 : 0);
    /* If only an observer's timeout names the old leader, its followers lost it before that. */
    if (c->old == s->leaderships && c->old->shown->kind == LINE_TIMES_OUT
        && log_pattern(s->log, c->old->shown)->by_observer)
        floor -= s->system->patience;
    sim_ns from = c->next->at;
    bool followed = false; /* somebody had a leader after this line */
    for (const struct log_event *e = log_seek(s->log, from + 1);
         e > s->log->events && e[-1].at >= floor;) {
        const bool calm = from - (--e)->at > s->system->patience;
        if (shows_leader(c, e) || e->kind == LINE_FORGETS || (calm && followed))
            break;
        followed |= e->kind == LINE_STEPS_DOWN
                    && e->at < c->next->at - AFTERMATH * (c->next->member != 0);
        const bool trouble = e->kind == LINE_TIMES_OUT || e->kind == LINE_STANDS
                             || e->kind == LINE_REFUSED || e->kind == LINE_NO_ANSWER
                             || e->kind == LINE_CLOSED || e->kind == LINE_SEEKS
                             || e->kind == LINE_LACKS;
        if ((trouble && !calm && is_about_leader(c, e)) || (!followed && proves_vacancy(c, e)))
            from = e->at;
    }
    return from;
}

static bool ended_before(const struct change *c, sim_ns at)
{
    return c->end != NULL && c->end->at <= at;
}

static bool has_next_term(const struct change *c)
{
    return c->old != NULL && c->old->term != NO_TERM && c->next->term == c->old->term + 1;
}

/* Whether a member became a follower after a candidacy: then it found a leader. */
static bool found_leader(const struct change *c, name_id who, sim_ns from)
{
    const sim_ns to = c->next->at - SECOND;
    const struct log_event *stands = first(c, LINE_STANDS, who, from, to);
    const struct log_event *follows = last(c, LINE_STEPS_DOWN, who, from, to);
    return stands != NULL && follows != NULL && stands < follows;
}

/* If logs are missing, another member can have led between two known leaders. The end of the first
 * one then says nothing about the election of the second one. */
static bool may_hide_leader(const struct change *c)
{
    const struct story *s = c->story;
    const struct leadership *n = c->next;
    if (c->old == NULL || n->member == 0 || has_next_term(c) || leaderships_have_all_logs(s, n))
        return false;
    if (leaderships_skip_term(s, n))
        return true;
    if (!ended_before(c, n->at))
        return c->old->shown->kind == LINE_TIMES_OUT && s->system->observer == NULL
               && c->from - c->old->at > s->system->patience;
    const bool replaced
        = c->end->kind == LINE_YIELDS || (c->end->kind == LINE_STEPS_DOWN && n->term == NO_TERM);
    return c->from - c->end->at > s->system->patience || (replaced && n->member == c->leader)
           || (!n->exact && n->term != NO_TERM && s->log->logs == 1
               && c->end->kind == LINE_LOST_QUORUM)
           || found_leader(c, c->leader, c->end->at)
           || (s->system->observer != NULL && n->member == c->leader
               && first(c, LINE_STEPS_DOWN, c->leader, c->end->at, n->at) != NULL)
           || first(c, LINE_TAKEOVER, c->leader, c->end->at, n->at - SECOND) != NULL;
}

/* The last line of this kind that belongs to this change, and not to the one before. */
static const struct log_event *recent(const struct change *c, enum line_kind kind, name_id who)
{
    const sim_ns at = c->next->at, floor = at - c->story->system->patience;
    const struct log_event *e = last(c, kind, who, floor, earlier(at + MOMENT, c->until));
    if (e == NULL || c->old == NULL)
        return e;
    for (unsigned i = 0; i < c->old->evidence_count; i++)
        if (c->old->evidence[i] == e)
            return NULL;
    return e->at > c->old->at || !story_is_change(c->story, c->old) ? e : NULL;
}

/* The followers whose logs end with a shutdown, if the leader's process has ended, too. */
static uint32_t count_stopped(const struct change *c)
{
    const struct story *s = c->story;
    uint32_t count = 0;
    if (c->next->member != 0 || s->system->observer != NULL
        || (first(c, LINE_CLOSED, ANYONE, c->from, s->log->end) == NULL
            && first(c, LINE_REFUSED, ANYONE, c->from, s->log->end) == NULL))
        return 0;
    for (name_id m = 1; m <= s->log->member_count; m++) {
        const sim_ns end = s->members[m].last;
        const struct log_event *stop = last(c, LINE_STOPS, m, end - s->system->patience, end);
        count += m != c->leader && end < c->from && stop != NULL
                 && first(c, LINE_STARTS, m, stop->at, end) == NULL;
    }
    return count;
}

/* When so many followers had timed out that the leader had no majority; or TIME_NONE. At the end of
 * the logs, it counts only if they have found no leader since. */
static sim_ns majority_lost(const struct change *c)
{
    const struct story *s = c->story;
    struct timed_out timed_out = {.stopped = count_stopped(c)};
    sim_ns since = TIME_NONE;
    for (const struct log_event *e = log_seek(s->log, c->from);
         e < s->log->events_end && e->at <= c->next->at
         && (since == TIME_NONE || c->next->member == 0);
         e++)
        since = timed_out_add(&timed_out, s, c->leader, e) ? earlier(since, e->at) : TIME_NONE;
    return since;
}

/* ---- The rules, in their order --------------------------------------------------------------- */

static bool by_own_words(struct change *c)
{
    static const enum log_cause causes[LINE_KIND_COUNT]
        = {[LINE_STOPS] = LOG_CAUSE_STOP,          [LINE_LOST_QUORUM] = LOG_CAUSE_QUORUM,
           [LINE_LOST_LEASE] = LOG_CAUSE_LEASE,    [LINE_HANDS_OVER] = LOG_CAUSE_TRANSFER,
           [LINE_UNHEALTHY] = LOG_CAUSE_UNHEALTHY, [LINE_YIELDS] = LOG_CAUSE_TAKEOVER,
           [LINE_REMOVED] = LOG_CAUSE_REMOVED,     [LINE_EXPIRED] = LOG_CAUSE_LEASE};
    if (c->end == NULL || causes[c->end->kind] == LOG_CAUSE_UNKNOWN)
        return false;
    const bool yields = c->end->kind == LINE_YIELDS;
    const bool coarse
        = c->next->shown != NULL && (c->next->shown->lacks & STAMP_WHOLE_SECONDS) != 0;
    if ((yields && c->next->member == c->leader)
        || !ended_before(c, c->next->at
                                + (yields   ? SECOND
                                   : coarse ? SECOND - 1
                                            : 0)))
        return false;
    const sim_ns at = c->end->at;
    if (c->end->kind == LINE_LOST_LEASE)
        cite(c, last(c, LINE_STORE_ERROR, c->leader, at - c->story->system->patience, at));
    return conclude(c, causes[c->end->kind], false, c->end);
}

/* The store ended the old leader's session, which that member learned only later. */
static bool by_expiry(struct change *c)
{
    if (c->end == NULL || c->end->kind != LINE_EXPIRED || !has_next_term(c) || !c->next->exact)
        return false;
    cite(c, c->end);
    return conclude(c, LOG_CAUSE_LEASE, true, c->next->shown);
}

static bool by_request(struct change *c)
{
    const struct log_event *e = recent(c, LINE_TRANSFER, ANYONE);
    if (e == NULL && c->old != NULL)
        e = recent(c, LINE_TAKEOVER, c->next->member);
    if (e == NULL || c->next->member == 0)
        return false;
    /* An operator can force a failover after the leader was lost. */
    if (e->kind == LINE_TRANSFER && c->timeout != NULL && c->timeout->at < e->at - MOMENT)
        return false;
    /* If the winner had to time out, the request has failed, unless the leader obeyed it. */
    if (e->kind == LINE_TRANSFER && c->timeout != NULL && c->timeout->at > e->at + MOMENT
        && !ended_before(c, e->at + AFTERMATH))
        return false;
    return conclude(c, e->kind == LINE_TRANSFER ? LOG_CAUSE_TRANSFER : LOG_CAUSE_TAKEOVER, false,
                    e);
}

static bool by_unprompted_candidacy(struct change *c)
{
    const struct log_event *e = recent(c, LINE_STANDS, c->next->member);
    if (!c->story->system->quiet_transfer || e == NULL || c->timeout != NULL || c->leader == e->who
        || c->story->members[e->who].first > e->at - SECOND || !ended_before(c, e->at + SECOND))
        return false;
    cite(c, c->end);
    return conclude(c, LOG_CAUSE_TRANSFER, true, e);
}

/* One log alone often cannot tell a new cluster from a member that joined an old one. */
static bool by_startup(struct change *c)
{
    const struct leadership *n = c->next;
    const struct log_event *e = recent(c, LINE_STARTS, n->member);
    if (c->old != NULL || e == NULL || !n->exact
        || first(c, LINE_CLOSED, ANYONE, e->at, n->at) != NULL)
        return false;
    const bool alone = c->story->log->logs < 2 || c->story->log->logs < c->story->log->candidates;
    if (alone
        && (found_leader(c, n->member, e->at)
            || (n->term == NO_TERM ? n->at - e->at > AFTERMATH : n->term > 2)))
        return true;
    return conclude(c, LOG_CAUSE_STARTUP, true, e);
}

static bool by_end_of_process(struct change *c)
{
    const struct story *s = c->story;
    const sim_ns at = c->next->at, after = earlier(at + AFTERMATH, c->until);
    const struct log_event *refused = first(c, LINE_REFUSED, ANYONE, c->from, after);
    const struct log_event *closed = first(c, LINE_CLOSED, ANYONE, c->from, at - MOMENT);
    /* Replicas are also refused if they start before their master. */
    if (s->system->observer != NULL)
        refused = closed != NULL ? first(c, LINE_REFUSED, closed->who, closed->at, after) : NULL;
    const struct log_event *start
        = c->end != NULL && (c->end->kind == LINE_STARTS || c->end->kind == LINE_CRASHED) ? c->end
                                                                                          : NULL;
    const struct log_event *crashed
        = c->end == NULL ? NULL
                         : first(c, LINE_CRASHED, c->leader, c->end->at, c->end->at + AFTERMATH);
    if (crashed != NULL && c->end->kind == LINE_FOLLOWS)
        start = crashed;
    if (c->leader == 0 || (c->end != NULL && start == NULL))
        return false;
    /* A process that hangs is often killed later, and then the kill is not the cause. */
    if (first(c, LINE_NO_ANSWER, ANYONE, c->from, refused != NULL ? refused->at : after) != NULL)
        return false;
    /* A later start counts only if the winner's own log shows that it did not wait in vain. */
    const bool unhindered = c->timeout == NULL && c->next->exact && s->system->observer == NULL;
    const bool restarted = start != NULL
                           && (start->at <= at || closed != NULL
                               || (unhindered && start->at - at <= s->system->patience));
    if (refused == NULL && !restarted)
        return false;
    /* A log that begins after the loss can lack the lines about the shutdown. */
    const bool killed = start != NULL
                        && (crashed != NULL
                            || (!s->system->quiet_stop && !s->log->writers_unknown
                                && s->members[c->leader].first < c->from));
    const struct log_event *sign = closed != NULL ? closed : start;
    if (refused != NULL && s->system->observer == NULL)
        sign = refused;
    cite(c, start);
    cite(c, crashed);
    return conclude(c, killed ? LOG_CAUSE_CRASH : LOG_CAUSE_EXIT, true,
                    start != NULL && start < sign ? start : sign);
}

static bool by_step_down(struct change *c)
{
    const struct log_event *stands = recent(c, LINE_STANDS, c->next->member);
    const struct log_event *own = c->timeout != NULL ? c->timeout : stands;
    const sim_ns slack = own != NULL && (own->lacks & STAMP_WHOLE_SECONDS) != 0 && c->end != NULL
                                 && c->end->kind == LINE_OUTBID
                             ? SECOND - 1 - own->at % SECOND
                             : 0;
    const sim_ns news = c->next->member != 0 ? SECOND : 0; /* of a successor takes so long */
    if (!ended_before(c, own != NULL ? own->at + slack : c->next->at - news)
        || c->end->kind == LINE_STARTS || c->end->kind == LINE_CRASHED
        || c->end->kind == LINE_FOLLOWS)
        return false;
    /* The higher term was the winner's, or can have been. */
    if (c->end->kind == LINE_OUTBID
        && (has_next_term(c) || (c->old->term == NO_TERM && slack > 0 && c->end->at >= own->at)))
        return false;
    if (c->end->kind == LINE_OUTBID) {
        cite(c, last(c, LINE_STANDS, ANYONE, c->from, c->end->at));
        cite(c, last(c, LINE_BLOCKED, ANYONE, c->end->at - c->story->system->patience, c->end->at));
    } else if (first(c, LINE_TIMES_OUT, ANYONE, c->from, c->end->at - 1) != NULL) {
        return false;
    }
    return conclude(c, c->end->kind == LINE_OUTBID ? LOG_CAUSE_OUTBID : LOG_CAUSE_RESIGNED, false,
                    c->end);
}

/* Whether the writer of this timeout has started during the leadership, and names no lost
 * leader. */
static bool is_newcomer(const struct change *c, const struct log_event *e)
{
    const struct log_event *start = last(c, LINE_STARTS, e->who, c->old->at, e->at);
    if (start == NULL || last(c, LINE_LEAVES, e->who, start->at, c->next->at) != NULL)
        return false;
    const struct log_event *timeout = first(c, LINE_TIMES_OUT, e->who, start->at, e->at);
    return e->peer == 0 && (timeout == NULL || timeout->peer == 0);
}

/* After many candidacies while the majority stayed calm, the candidate may have been cut off. */
static bool was_lonely(const struct change *c)
{
    unsigned candidacies = 0;
    for (const struct log_event *e = log_seek(c->story->log, c->from),
                                *end = log_seek(c->story->log, c->next->at + 1);
         e < end; e++)
        candidacies += e->kind == LINE_STANDS;
    return candidacies > 2 && majority_lost(c) == TIME_NONE;
}

static bool by_silence(struct change *c)
{
    const sim_ns at = c->next->at, patience = c->story->system->patience;
    const struct log_event *e = c->timeout;
    if (e == NULL && c->leader != 0)
        e = last(c, LINE_NO_ANSWER, ANYONE, c->from, at);
    /* Without terms, a member takes over beside a running leader only if it misses that leader. */
    if (e == NULL && c->next->exact && c->next->term == NO_TERM && c->leader != 0
        && c->story->system->observer == NULL && c->story->members[c->leader].last > at + SECOND
        && !ended_before(c, at + SECOND))
        e = c->next->shown;

    if (e == NULL || e->who == c->leader)
        return false;
    /* Members also time out if they never had a leader. */
    const bool names_lost = c->story->system->names_lost;
    if (c->leader == 0 ? names_lost || (c->old == NULL && c->next->term <= 1)
                       : names_lost && is_newcomer(c, e))
        return false;
    /* One sentinel can be wrong. The others agree when a failover begins. */
    if (c->story->system->observer != NULL && c->next->member == 0
        && last(c, LINE_LEAVES, ANYONE, c->from, at) == NULL)
        return false;
    if (was_lonely(c))
        return false;
    if (c->end != NULL && c->end->at > at + SECOND)
        cite(c, c->end);
    const struct log_event *disk = first(c, LINE_SLOW_DISK, c->leader, e->at, at + 6 * patience);
    const struct log_event *late
        = first(c, LINE_LATE, c->leader, e->at - SECOND, at + 6 * patience);
    const bool stalled = disk != NULL && disk->at - disk->number < e->at;
    if (stalled || (late != NULL && late->at >= e->at && late->at - late->number < e->at))
        c->next->stall = stalled ? disk : late;
    cite(c, c->next->stall != NULL || late == NULL || late->at > at + AFTERMATH ? c->next->stall
                                                                                : late);
    (void) conclude(c, stalled ? LOG_CAUSE_DISK : LOG_CAUSE_SILENCE, true, e);
    c->next->decisive = stalled ? disk : e;
    return true;
}

/* ---- Outages --------------------------------------------------------------------------------- */

/* The first time at which the lines prove that there was no leader; or TIME_NONE. */
static sim_ns vacancy_proven(const struct change *c)
{
    const struct log_event *vacant = first(c, LINE_VACANT, ANYONE, c->from, c->next->at);
    const struct log_event *fails = first(c, LINE_FAILS, ANYONE, c->from, c->next->at);
    const sim_ns lost = majority_lost(c);
    if (vacant != NULL)
        return earlier(lost, vacant->at);
    if (fails == NULL || last(c, LINE_REJOINS, ANYONE, fails->at, c->next->at - 1) != NULL)
        return lost;
    const struct log_event *won = last(c, LINE_LEADS, fails->who, c->story->log->begin, fails->at);
    return earlier(lost, won != NULL ? won->at : fails->at);
}

static void find_outage(struct change *c)
{
    struct leadership *n = c->next;
    const bool planned = n->cause == LOG_CAUSE_TRANSFER || n->cause == LOG_CAUSE_TAKEOVER;
    const sim_ns lost = planned && n->member != 0 ? TIME_NONE : vacancy_proven(c);
    if ((!n->exact && n->shown != NULL && n->shown->kind != LINE_ANNOUNCES)
        || (n->noticed == TIME_NONE && (lost == TIME_NONE || (c->old == NULL && n->member != 0))))
        return;
    n->proven = lost != TIME_NONE;
    const sim_ns begin = earlier(later(n->noticed != TIME_NONE ? earlier(lost, n->noticed) : lost,
                                       c->old != NULL ? c->old->at : 0),
                                 n->at);
    const struct log_event *stands = first(c, LINE_STANDS, ANYONE, begin, n->at);
    const struct log_event *timeout = first(c, LINE_TIMES_OUT, ANYONE, begin, n->at);
    if (stands != NULL && c->story->log->logs >= c->story->log->candidates
        && c->story->log->logs > 1)
        n->started = earlier(timeout != NULL ? timeout->at : TIME_NONE, stands->at);
    /* A single log cannot show that no other member led after its writer. */
    const bool alone
        = c->story->log->logs == 1 && c->timeout == NULL && n->member == c->leader && !n->proven;
    if (n->cause == LOG_CAUSE_STARTUP || alone)
        return;
    n->timed = true;
    if (planned) {
        n->vacant = ended_before(c, n->at) ? c->end->at : TIME_NONE;
        return;
    }
    n->vacant_late = n->cause != LOG_CAUSE_STOP && n->cause != LOG_CAUSE_OUTBID;
    n->vacant = n->vacant_late && begin >= n->at ? TIME_NONE : begin;
}

/* A timeout proves something only if its writer then won. Sentinels time out for the winner. */
static const struct log_event *find_timeout(const struct change *c)
{
    const struct story *s = c->story;
    const sim_ns at = c->next->at;
    const struct log_event *own = last(c, LINE_TIMES_OUT, c->next->member, c->from, at);
    const struct log_event *any = last(c, LINE_TIMES_OUT, ANYONE, c->from, at);
    if (own != NULL || any == NULL)
        return own;
    return s->log->patterns->list[any->pattern].by_observer || majority_lost(c) != TIME_NONE ? any
                                                                                             : NULL;
}

static struct change begin_change(const struct story *s, struct leadership *next, sim_ns until)
{
    struct change c = {.story = s, .next = next, .old = story_before(s, next), .until = until};
    next->decisive = next->shown;
    next->noticed = next->vacant = next->started = TIME_NONE;
    if (c.old != NULL) {
        c.leader = next->predecessor = c.old->member;
        c.end = c.old->end;
    }
    c.from = next->trouble = s->clocks_differ ? next->at : find_begin(&c);
    return c;
}

static void explain(struct change *c)
{
    /* An observer that got another address has not seen how that member came to lead. */
    if (c->old != NULL && c->next->member != 0 && !c->next->exact
        && c->next->shown->kind != LINE_ANNOUNCES) {
        cite(c, last(c, LINE_FORGETS, ANYONE, c->old->at, c->next->at));
        if (c->next->evidence_count > 0)
            return;
    }
    if (may_hide_leader(c)) {
        cite(c, c->end);
        c->from = c->next->trouble = later(c->from, c->next->at - AFTERMATH);
        c->leader = c->next->predecessor = 0;
        c->end = NULL;
    }
    c->timeout = find_timeout(c);
    if (by_own_words(c) || by_expiry(c) || by_request(c) || by_unprompted_candidacy(c)
        || by_startup(c) || by_end_of_process(c) || by_step_down(c) || by_silence(c)) {
        find_outage(c);
        return;
    }
    cite(c, c->end);
    cite(c, last(c, LINE_TIMES_OUT, ANYONE, c->from, c->next->at));
    cite(c, last(c, LINE_CLOSED, ANYONE, c->from, c->next->at));
    cite(c, recent(c, LINE_STORE_ERROR, ANYONE));
    find_outage(c);
}

/* The leader writes nothing more, and another member misses it for longer than a moment. */
static bool is_deserted(const struct change *c)
{
    static const enum line_kind kinds[] = {LINE_REFUSED, LINE_SEEKS, LINE_LACKS};
    const struct story *s = c->story;
    if (c->leader == 0 || s->system->observer != NULL)
        return false;
    const sim_ns from = later(c->from, s->members[c->leader].last) + AFTERMATH;
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        const struct log_event *e = last(c, kinds[i], ANYONE, from, s->log->end);
        if (e != NULL && first(c, LINE_STEPS_DOWN, e->who, e->at, s->log->end) == NULL)
            return true;
    }
    return false;
}

static void explain_ending(struct story *s)
{
    s->ending = (struct leadership){.term = NO_TERM, .at = s->log->end};
    struct change c = begin_change(s, &s->ending, s->log->end);
    if (s->clocks_differ)
        return;
    const struct log_event *timeout = last(&c, LINE_TIMES_OUT, ANYONE, c.from, s->log->end);
    const bool unopposed
        = s->log->logs <= 1
          || (timeout != NULL && s->system->observer == NULL && s->members[c.leader].last < c.from
              && last(&c, LINE_TIMES_OUT, timeout->who, c.from, timeout->at - 1) != NULL);
    const bool searching
        = timeout != NULL && unopposed
          && first(&c, LINE_STEPS_DOWN, timeout->who, timeout->at, s->log->end) == NULL;
    /* An excerpt can begin after the timeouts, when the observers already agree. */
    const struct log_event *left = last(&c, LINE_LEAVES, ANYONE, c.from, s->log->end);
    const bool abandoned = timeout == NULL && left != NULL && log_pattern(s->log, left)->by_observer
                           && first(&c, LINE_ANNOUNCES, ANYONE, left->at, s->log->end) == NULL;
    s->leaderless = c.old == NULL || c.end != NULL || searching || abandoned || is_deserted(&c)
                    || vacancy_proven(&c) != TIME_NONE;
    if (!s->leaderless)
        return;
    explain(&c);
    static const enum line_kind hints[]
        = {LINE_VACANT, LINE_TIMES_OUT, LINE_CLOSED,    LINE_TRANSFER,  LINE_STANDS,
           LINE_FAILS,  LINE_REFUSED,   LINE_NO_ANSWER, LINE_UNHEALTHY, LINE_STORE_ERROR,
           LINE_ABORTS, LINE_BLOCKED,   LINE_SEEKS,     LINE_LACKS};
    for (size_t i = 0; i < sizeof hints / sizeof *hints && s->ending.cause == LOG_CAUSE_UNKNOWN;
         i++) {
        const struct log_event *e
            = last(&c, hints[i], ANYONE, c.old != NULL ? c.from : s->log->begin, s->log->end);
        cite(&c, e);
        if (s->ending.decisive == NULL)
            s->ending.decisive = e;
    }
    if (abandoned && s->ending.decisive == NULL) {
        cite(&c, left);
        s->ending.decisive = left;
    }
}

void causes_find(struct story *s)
{
    for (uint32_t i = 0; i < s->leadership_count; i++) {
        struct leadership *next = &s->leaderships[i];
        struct change c
            = begin_change(s, next, i + 1 < s->leadership_count ? next[1].at : s->log->end);
        if (!s->clocks_differ && (i > 0 || next->exact))
            explain(&c);
        cite(&c, next->shown);
    }
    explain_ending(s);
}
