/* In some systems, observers that cannot lead monitor the leader and appoint its successor, as
 * Redis Sentinel does. This file translates their events into the common ones, so later steps know
 * only voters and candidates. */
#include "analysis/operate/logs/read/log.h"

#define FAILOVER_TAKES (10 * SECOND) /* from the agreement of observers to the promotion */
#define CALL_TAKES (15 * SECOND)     /* if nobody answers */

/* An observer that shares its log with a candidate has a process, and so a history, of its own. */
void observers_separate(struct log_events *log)
{
    name_id *own = arena_array(log->arena, log->member_count + 1, sizeof *own);
    for (struct log_event *e = log->list; e < log->list + log->count; e++) {
        const struct log_member *host = &log->members[e->who];
        if (e->by_observer && host->last != 0 && own[e->who] == 0) {
            own[e->who] = (name_id) ++log->member_count;
            log->members[own[e->who]].name
                = arena_format(log->arena, "%s#%s", host->name, log->system->observer);
        }
        if (e->by_observer && own[e->who] != 0)
            e->who = own[e->who];
        log->members[e->who].is_voter |= e->by_observer;
    }
}

static void count_voters(struct log_events *log)
{
    const char *observer = log->system->observer;
    uint32_t with_log = 0;
    for (struct log_member *m = log->members + 1; m <= log->members + log->member_count; m++) {
        m->is_voter |= observer == NULL && m->is_candidate;
        log->voters += m->is_voter;
        with_log += m->is_voter && m->last != 0;
    }
    log->members->is_voter = observer == NULL;
    const uint32_t known = observer != NULL ? log->voters : (uint32_t) later(log->listed, with_log);
    log->majority = (known > 3 ? known : 3) / 2 + 1;
    log->needs_majority = observer == NULL && !log->system->quiet_timeout;
    log->voters_are_listed = observer == NULL && log->listed >= log->voters;
    log->voters_are_distinct = observer != NULL || !log->has_aliases;
    log->voter = observer != NULL ? observer : "member";
    log->watcher = observer != NULL ? observer : "follower";
}

static bool failover_goes_on(const struct log_events *log, const struct log_event *hearing)
{
    /* The observer that promoted the successor monitors the old leader until all replicas sync. */
    const struct log_event *own = log_last(log, KIND(PROMOTES) | KIND(TIMES_OUT) | KIND(FORGETS),
                                           hearing->who, 0, log->begin, hearing->at);
    if (event_is(own, KIND(PROMOTES)) && own->peer != hearing->peer)
        return true;
    const struct log_event *next = log_first(log, KIND(LEADS) | KIND(PROMOTES) | KIND(TIMES_OUT),
                                             ANYONE, 0, hearing->at, hearing->at + FAILOVER_TAKES);
    return event_is(next, KIND(LEADS) | KIND(PROMOTES))
           && log_last(log, KIND(DEPOSES), ANYONE, 0, next->at - FAILOVER_TAKES, hearing->at);
}

/* An observer that was isolated hears from the old leader before it learns of the failover. */
static bool missed_failover(const struct log_events *log, const struct log_event *hearing)
{
    const struct log_event *news = log_first(log, KIND(PROMOTES), hearing->who, 0, hearing->at,
                                             hearing->at + FAILOVER_TAKES);
    const struct log_event *win
        = log_last(log, KIND(LEADS) | KIND(PROMOTES), ANYONE, 0, log->begin, hearing->at);
    if (news == NULL || win == NULL || news->peer == hearing->peer)
        return false;
    return news->peer == (win->kind == LINE_LEADS ? win->who : win->peer);
}

static bool is_outdated(const struct log_events *log, const struct log_event *hearing)
{
    return failover_goes_on(log, hearing) || missed_failover(log, hearing);
}

/* An observer begins a failover on request with the same line as after an agreement. Unless it goes
 * on to replace the leader, that line only repeats the request. */
static bool only_repeats_request(const struct log_events *log, const struct log_event *attempt)
{
    const struct log_event *before
        = log_before(log, attempt, KIND(TRANSFER) | KIND(DEPOSES) | KIND(ABORTS) | KIND(PROMOTES));
    if (!event_is(before, KIND(TRANSFER)) || attempt->at - before->at > SECOND)
        return false;
    const struct log_event *outcome
        = log_first(log, KIND(ABORTS) | KIND(PROMOTES), attempt->who, 0, attempt->at, log->end);
    return !event_is(outcome, KIND(PROMOTES));
}

/* The connections that other members lost at the same time. */
struct other_closings {
    bool is_mutual;  /* a connection to its writer, so both ends ran */
    bool is_general; /* one to the same peer */
};

static struct other_closings other_closings_of(const struct log_events *log,
                                               const struct log_event *closing)
{
    const sim_ns reach = SECOND + log_rounding(log);
    const struct log_event *begin = log_seek(log, closing->at - reach);
    const struct log_event *end = log_seek(log, closing->at + reach);
    struct other_closings others = {0};
    for (const struct log_event *e = begin; e < end && e - begin < LINES_SEARCHED; e++) {
        if (e->who == closing->who || (CLOSING_KINDS >> log_pattern(log, e)->kind & 1) == 0)
            continue;
        if (e->peer == closing->who)
            others.is_mutual |= event_is_about(closing, e->who);
        else
            others.is_general |= event_is_about(e, closing->peer);
    }
    return others;
}

/* A process that exits closes its connections to all peers, and its port refuses new ones. A
 * partition resets one connection at both ends, and the next attempt times out. */
static bool is_partition(const struct log_events *log, const struct log_event *closing)
{
    const sim_ns at = closing->at, soon = at + 2 * SECOND;
    const struct log_event *next = log_first(log, KIND(REFUSED) | KIND(NO_ANSWER), closing->who,
                                             closing->peer, at, at + CALL_TAKES);
    if (event_is(next, KIND(REFUSED)) && next->at <= soon)
        return false;
    if (log_first(log, KIND(DIALS), closing->who, 0, at, at + SECOND) != NULL)
        return later(log_file_end(log, closing), log->members[closing->who].last) > soon;
    const struct other_closings others = other_closings_of(log, closing);
    return others.is_mutual || (event_is(next, KIND(NO_ANSWER)) && !others.is_general);
}

/* After a failover, an observer restarts its timers for all followers, including the old leader. So
 * the time until it reports that one as down is a full timeout. */
static void measure_wait(struct log_events *log, const struct log_event *miss)
{
    const struct log_event *e = log_last(log, KIND(DEPOSES), miss->who, miss->peer, 0, miss->at);
    if (e == NULL || e + 1 == log->events_end || e[1].kind != LINE_PROMOTES || e[1].line != e->line)
        return;
    log->measured_wait = earlier(log->measured_wait, miss->at - e->at);
}

/* Observers learn of followers from the leader, so such a line shows that the leader was up. That
 * holds only before a failover, after which they list the known followers again. */
static void find_report(struct log_events *log)
{
    const struct log_event *onset = log_first(log, KIND(TIMES_OUT) | KIND(DEPOSES) | KIND(PROMOTES),
                                              ANYONE, 0, log->begin, log->end);
    for (const struct log_event *e = log->facts; onset != NULL && e < log->events; e++)
        if (e->kind == LINE_MEMBER && e->by_observer && e->at < onset->at - SECOND)
            log->last_report = e->at;
}

void observers_translate(struct log_events *log)
{
    static const uint8_t meanings[LINE_KIND_COUNT] = {[LINE_FOLLOWS] = LINE_HEARS,
                                                      [LINE_LEAVES] = LINE_DEPOSES,
                                                      [LINE_ANNOUNCES] = LINE_PROMOTES};
    struct log_event *const end = log->list + log->count;
    count_voters(log);
    log->measured_wait = log->last_report = TIME_NONE;
    for (struct log_event *e = log->list; e < end; e++)
        if (e->by_observer && meanings[e->kind] != 0)
            e->kind = meanings[e->kind];
    for (struct log_event *e = log->list; e < end; e++)
        if (e->kind == LINE_HEARS && USES(log, running_failover) && is_outdated(log, e))
            e->kind = LINE_RETURNS;
        else if (event_is(e, CLOSING_KINDS) && USES(log, cut_connection) && is_partition(log, e))
            e->kind = LINE_RUNS;
        else if (e->kind == LINE_DEPOSES && USES(log, idle_request) && only_repeats_request(log, e))
            e->kind = LINE_TRANSFER;
        else if (e->kind == LINE_MISSES)
            measure_wait(log, e);
    find_report(log);
}
