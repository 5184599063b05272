/* A pause, a partition and a slow disk can produce the same log lines. This file checks which of
 * them are consistent with all lines of a leader change. */
#include "analysis/operate/logs/timeline/parts.h"

#define SERIES_GAP (15 * SECOND) /* a member that keeps failing logs its next error sooner */

struct campaign campaign_before(const struct leadership *c)
{
    const struct leadership *old = c->old;
    struct campaign found = {0};
    if (c->cause != LOG_CAUSE_OUTBID)
        return found;
    const struct log_event *begin = log_seek(c->log, old->at + 1);
    const sim_ns deposed = c->loss != NULL ? c->loss->at : c->noticed;
    for (const struct log_event *e = log_seek(c->log, earlier(deposed, c->at)); e > begin;) {
        e--;
        if (e->who == old->member || (found.first != NULL && e->who != found.first->who))
            continue;
        if (found.first != NULL
            && (e->kind == LINE_FOLLOWS || found.first->at - e->at > c->log->system->max_gap))
            break;
        if (e->kind == LINE_STANDS || e->kind == LINE_TIMES_OUT)
            found.first = e;
        found.candidacies += e->kind == LINE_STANDS;
    }
    return found;
}

bool others_miss_store(const struct leadership *c, sim_ns from, sim_ns to)
{
    const struct log_event *end = log_seek(c->log, to + 1);
    for (const struct log_event *e = log_seek(c->log, from); e < end; e++)
        if (e->kind == LINE_STORE_ERROR && e->who != c->predecessor)
            return true;
    return false;
}

void change_find_failures(struct leadership *c)
{
    if (c->cause != LOG_CAUSE_LEASE || c->loss == NULL)
        return;
    const uint64_t kind = KIND(STORE_ERROR);
    const name_id who = c->predecessor;
    const sim_ns at = c->loss->at,
                 floor = later(at - c->log->system->max_gap, c->old->exact ? c->old->at : 0);
    sim_ns from = at, to = at;
    const struct log_event *e;
    while ((e = FIRST(c, kind, who, later(from - SERIES_GAP, floor), from - 1)) != NULL)
        from = e->at;
    while ((e = LAST(c, kind, who, to + 1, to + SERIES_GAP)) != NULL)
        to = e->at;
    /* The warnings about single attempts count even if no pattern matches them. */
    for (const struct log_remark *m = c->log->remarks.list; m < c->log->remarks.end; m++) {
        const bool repeats = m->is_of_election && m->count > 1 && m->gap <= SERIES_GAP;
        if (m->who == who && repeats && m->first >= floor && m->last + RETRY >= at)
            from = earlier(from, m->first);
    }
    c->failing_from = from;
    c->failing_to = to;
}

sim_ns last_line_in(const struct log_events *log, name_id who, sim_ns from, sim_ns to)
{
    const struct log_event *e = log_last(log, UINT64_MAX, who, 0, from, to);
    sim_ns last = e != NULL ? e->at : TIME_NONE;
    for (const struct log_remark *m = log->remarks.list; m < log->remarks.end; m++)
        if (m->who == who && m->first > from && m->first < to)
            last = later(last, m->last < to ? m->last : m->first);
    return last;
}

/* Whether the old leader logged anything while a follower's election timer was running out. */
static bool ran_during_timeout(const struct log_timeline *t, const struct leadership *c)
{
    if (!event_is(c->timeout, KIND(TIMES_OUT)))
        return false;
    const sim_ns margin = LINE_DELAY + log_rounding(t->log), to = c->timeout->at - margin;
    const sim_ns from = c->timeout->at - timing_at(t, c->timeout->who, c->predecessor, to).least;
    return last_line_in(t->log, c->predecessor, from + margin, to) != TIME_NONE;
}

static bool is_store_away(const struct log_timeline *t, const struct leadership *c)
{
    const sim_ns at = c->loss->at, reach = timing_at(t, c->predecessor, 0, at).lease;
    return others_miss_store(c, at - reach, at + reach / 2) || t->log->store_stall.number > 0;
}

/* Whether the old leader's process wrote a line after the others had lost it. */
static bool wrote_on(const struct log_timeline *t, const struct leadership *c)
{
    if (!event_is(c->loss, STARTING_KINDS))
        return t->histories->of[c->predecessor].last_line >= c->noticed;
    return log_first(c->log, UINT64_MAX, c->predecessor, 0, c->noticed, c->loss->at - SECOND);
}

/* The old leader's span in which the others could not reach it, although it had written a line
 * after they lost it; or NULL. */
static const struct member_span *find_isolation(const struct log_timeline *t,
                                                const struct leadership *c)
{
    const struct history *h = &t->histories->of[c->predecessor];
    const struct member_span *span
        = history_span_in(h, MEMBER_UNREACHABLE, c->noticed, c->at + t->system->max_gap);
    /* The span can have begun long before, with one reporter that was isolated itself. */
    if (span == NULL || (span->from < c->noticed && !wrote_on(t, c)))
        return NULL;
    struct member_span since_end = *span;
    if (event_is(c->loss, ~STARTING_KINDS) && span->from - c->loss->at < t->system->max_gap / 2)
        since_end.quiet_until = earlier(span->quiet_until, c->loss->at);
    /* Such a reporter can also go on missing it long after a pause has ended. */
    const bool others_had_stopped
        = span->shared_until != 0 && span->shared_until < since_end.quiet_until;
    return history_was_running(&since_end) && !others_had_stopped ? span : NULL;
}

/* Whether a majority missed the old leader, and elected another one meanwhile. Members that are
 * isolated themselves miss it, too. */
static bool others_stay_together(const struct log_timeline *t, const struct leadership *c)
{
    if (c->isolation == NULL || c->isolation->reporters.count < t->log->majority)
        return false;
    return c->member != 0 && c->member != c->predecessor && c->at < c->isolation->to;
}

/* The member's line about a sync that took a whole timeout before the old leader gave up; or NULL.
 * A leader counts its followers only now and then, so the sync can have ended meanwhile. */
static const struct log_event *find_long_sync(const struct leadership *c, name_id who,
                                              sim_ns timeout)
{
    const sim_ns due = c->loss->at - timeout;
    for (const struct log_event *e = log_seek(c->log, due); e < c->log->events_end; e++)
        if (e->kind == LINE_SLOW_DISK && e->who == who && e->number >= timeout
            && e->at - e->number <= due + LINE_DELAY + log_rounding(c->log))
            return e;
    return NULL;
}

void change_find_stalled_disks(const struct log_timeline *t, struct leadership *c)
{
    if (c->cause != LOG_CAUSE_QUORUM || !USES(t->log, stalled_followers))
        return;
    const sim_ns at = c->loss->at, timeout = timing_at(t, c->predecessor, 0, at).lease;
    struct stalled_disks found = {0};
    struct evidence evidence = c->evidence;
    uint32_t working = 1; /* the leader, and the followers whose logs show no fault */
    for (uint32_t m = 1; m <= t->log->member_count; m++) {
        const name_id who = (name_id) m;
        const struct history *h = &t->histories->of[who];
        if (who == c->predecessor || !t->members[who].is_voter)
            continue;
        const struct log_event *e = find_long_sync(c, who, timeout);
        if (e == NULL) {
            working += h->last_line != 0 && history_span_in(h, MEMBER_DOWN, at, at) == NULL;
            continue;
        }
        member_list_add(&found.members, who);
        cite(&evidence, e);
        if (found.shortest == NULL || e->number < found.shortest->number)
            found.shortest = e;
    }
    if (working >= t->log->majority)
        return;
    c->stalled_disks = found;
    c->evidence = evidence;
}

static void allow(struct leadership *c, enum possible_fault fault, bool is_possible)
{
    if (is_possible && c->possible == 0)
        c->likeliest = fault;
    c->possible |= (unsigned) is_possible << fault;
}

void change_find_possible_faults(const struct log_timeline *t, struct leadership *c)
{
    const bool is_silence = c->cause == LOG_CAUSE_SILENCE && c->stall == NULL;
    const bool may_be_leader = c->rule != RULE_disruption && campaign_before(c).candidacies < 2;
    if (c->cause == LOG_CAUSE_QUORUM && (c->quorum_loss != NULL || c->stalled_disks.shortest))
        return;
    if (!is_silence && !change_gave_up(c) && c->cause != LOG_CAUSE_OUTBID)
        return;
    c->isolation = c->cause != LOG_CAUSE_LEASE ? find_isolation(t, c) : NULL;
    const bool may_stall = may_be_leader && c->isolation == NULL && !c->is_seamless;
    const bool lease = c->cause == LOG_CAUSE_LEASE;
    const bool has_run = change_ran_while_failing(c) || (is_silence && ran_during_timeout(t, c));
    const bool other_used_store = c->member != 0 && c->member != c->predecessor && c->exact
                                  && c->at > c->failing_from && c->at + HANDOVER < c->failing_to;
    allow(c, POSSIBLE_FOLLOWER_CUT, c->cause == LOG_CAUSE_OUTBID);
    allow(c, POSSIBLE_STORE, lease && is_store_away(t, c));
    allow(c, POSSIBLE_PAUSE, may_stall && is_silence && !has_run);
    allow(c, POSSIBLE_CUT, may_be_leader);
    allow(c, POSSIBLE_PAUSE, may_stall && !has_run);
    allow(c, POSSIBLE_STORE, lease && !other_used_store);
    /* Systems log only very slow syncs, so the lack of such a line rules nothing out. */
    allow(c, POSSIBLE_DISK_STALL, may_stall && !change_gave_up(c) && t->log->needs_majority);
    allow(c, POSSIBLE_OTHERS_LOST, c->cause == LOG_CAUSE_QUORUM && !others_stay_together(t, c));
    allow(c, POSSIBLE_FOLLOWER_CUT, change_is_minority_timeout(c));
    /* A lost machine closes no connection. Only a later line of the process rules it out. A log
     * that begins just before the timeouts can begin with the restart. */
    const bool would_show_start
        = !t->system->quiet_start && t->members[c->predecessor].first + HANDOVER < c->noticed;
    const bool ran_on = would_show_start && event_is(c->loss, ~STARTING_KINDS);
    allow(c, POSSIBLE_CRASH, may_stall && is_silence && !ran_on);
}
