#include "analysis/operate/logs/output/injections.h"

#include <stdlib.h>

#define HARMLESS_MAX 2000u /* so that the scenario keeps the limit of its size */
/* Timeouts are random, so a fault of just the usual timeout often causes no election. */
#define MARGIN(found) ((found)->timeout / 2)

const char *const injection_faults[LOG_CAUSE_COUNT]
    = {[LOG_CAUSE_TRANSFER] = "transfer: follower",
       [LOG_CAUSE_STOP] = "stop: leader",
       [LOG_CAUSE_CRASH] = "kill: leader",
       [LOG_CAUSE_EXIT] = "kill: leader",
       [LOG_CAUSE_REMOVED] = "remove_member: leader",
       [LOG_CAUSE_UNHEALTHY] = "unhealthy: leader"};

static void add(struct injections *found, struct injection injection)
{
    if (found->count < found->room)
        found->list[found->count++] = injection;
}

/* ---- Stalls and partitions ------------------------------------------------------------------- */

bool timeline_rules_out_pre_vote(const struct log_timeline *t)
{
    for (const struct leadership *c = t->leaderships; c < t->ending; c++)
        if (campaign_before(c).candidacies > 1 || c->rejection != NULL)
            return true;
    return false;
}

/* A follower that is isolated raises its term, and deposes the leader when it returns. */
static struct injection isolate_follower(const struct injections *found, const struct leadership *c)
{
    const struct leadership *old = c->old;
    const struct log_event *first = campaign_before(c).first;
    const sim_ns until = c->vacant != TIME_NONE ? c->vacant : c->noticed;
    sim_ns begin
        = (first != NULL ? first->at : until - found->timeout) - found->timeout - MARGIN(found);
    /* In the simulation, the election before can end later than it did in the logs. */
    if (old != NULL && begin < old->at + 2 * found->timeout && old->at + 4 * found->timeout < until)
        begin = old->at + 2 * found->timeout;
    return (struct injection){INJECTION_FAULT,
                              "isolate: follower",
                              .at = begin,
                              .length = until - begin,
                              .evidence = first != NULL ? first : c->decisive,
                              .guess = "kind and length"};
}

/* No selector names all followers, and the leader's own disk does not decide the outcome. */
static struct injection stall_disks(const struct log_event *sync)
{
    return (struct injection){
        INJECTION_FAULT,        "disk_stall: all", .at = sync->at - sync->number,
        .length = sync->number, .evidence = sync,  .guess = "the leader's disk"};
}

/* The last instant at which the logs show that the old leader was still unreachable. */
static sim_ns stall_end(const struct log_timeline *t, const struct leadership *c, bool lease)
{
    const sim_ns until = lease || c->member == 0 ? c->noticed : c->at;
    const sim_ns stepped_down = c->loss != NULL ? c->loss->at : t->log->end;
    if (c->isolation != NULL)
        return c->isolation->to;
    if (lease && c->failing_to > c->noticed)
        return c->failing_to;
    /* A member that resumes steps down first. Before any other line, its log only has a gap. */
    if (event_is(c->loss, KIND(STANDS)))
        return until;
    /* An old leader without a vote is demoted long after its return. */
    if (!t->members[c->predecessor].is_voter) {
        const struct log_event *back
            = log_first(t->log, KIND(RETURNS), ANYONE, c->predecessor, until, stepped_down);
        if (back != NULL || !event_is(c->loss, KIND(STARTS)))
            return back != NULL ? back->at : until;
    }
    return c->loss != NULL || c->is_seamless ? later(until, stepped_down) : until;
}

/* Whether a line shows that the fault ended at about this time. Else its length is a minimum. */
static bool shows_end(const struct log_timeline *t, const struct leadership *c, sim_ns until)
{
    /* A leader that gives up by itself steps down while the fault goes on. */
    const bool gave_up = event_is(c->loss, KIND(LOST_QUORUM) | KIND(LOST_LEASE));
    const uint64_t joins = JOINING_KINDS | KIND(OUTBID) | (gave_up ? 0 : KIND(STEPS_DOWN));
    const name_id old = c->predecessor, who = c->likeliest == POSSIBLE_STORE ? ANYONE : old;
    const sim_ns from = later(until - SECOND, c->noticed), to = until + failover_time_max(t);
    return log_first(t->log, joins, who, 0, from, to) != NULL
           || log_first(t->log, KIND(RETURNS) | KIND(HEARS), ANYONE, old, from, to) != NULL;
}

static struct injection stall_of(struct injections *found, const struct log_timeline *t,
                                 const struct leadership *c)
{
    const bool can_simulate = c->likeliest != POSSIBLE_STORE || found->accepts_store;
    const enum possible_fault fault = can_simulate ? c->likeliest : POSSIBLE_CUT;
    found->possible |= c->possible;
    found->assumed |= 1u << fault;
    if (fault == POSSIBLE_FOLLOWER_CUT)
        return isolate_follower(found, c);
    const struct outage *o = &c->outage;
    const bool lease = c->cause == LOG_CAUSE_LEASE;
    const bool bounded = !lease && c->vacant_late && !c->is_seamless && o->estimate != TIME_NONE;
    const sim_ns noticed = c->vacant != TIME_NONE ? c->vacant : c->noticed;
    const sim_ns until = stall_end(t, c, lease);
    found->stalls++;
    found->open_stalls += !shows_end(t, c, until);
    sim_ns begin = bounded ? o->end - o->estimate
                           : noticed - (lease ? found->lease_timeout : found->timeout);
    /* The fault lasted as long as its errors, and at least long enough to lose the lease. */
    if (change_ran_while_failing(c))
        begin = earlier(c->failing_from + MARGIN(found), until - found->lease_timeout);
    begin -= MARGIN(found);
    if (bounded && o->max != TIME_NONE)
        begin = later(begin, o->end - o->max);
    /* The leader can have been back at any time after the others gave up on it. */
    const sim_ns least = bounded && c->member != 0 ? o->min - (c->at - noticed) : 0;
    /* An unreachable leader that still learns of its successor has a one-way partition. */
    const bool hears
        = c->isolation != NULL && event_is(c->loss, KIND(OUTBID) | KIND(FOLLOWS) | KIND(STEPS_DOWN))
          && c->loss->at - c->at < found->timeout && until - c->loss->at > found->timeout;
    found->has_one_way_partition |= hears;
    const enum injection_kind stall = fault == POSSIBLE_STORE ? INJECTION_STORE : INJECTION_LEADER;
    const char *guess = c->possible == 1u << fault ? "length" : "kind and length";
    return (struct injection){
        .kind = hears ? INJECTION_FAULT : stall,
        .fault = "isolate: leader, direction: out",
        .stall = fault == POSSIBLE_CUT ? STALL_CUT : STALL_WAKE,
        .at = begin,
        .length = until > begin ? until - begin : found->timeout,
        .estimated = true,
        .least = later(least, 0),
        .evidence = c->decisive,
        .guess = guess,
    };
}

/* The followers gave up on the leader, and then returned to it. */
static void add_lapses(struct injections *found, const struct log_timeline *t)
{
    for (const struct period *p = t->periods; p < t->periods + t->period_count; p++)
        if (p->kind == PERIOD_OF_LAPSE && p->to > p->from)
            add(found,
                (struct injection){INJECTION_LEADER, NULL, STALL_WAKE, p->from, p->to - p->from,
                                   .estimated = true, .evidence = p->evidence.list[0],
                                   .guess = "kind and length"});
}

/* Most slow syncs of leaders change nothing with today's settings, but they can with others. */
static void add_slow_syncs(struct injections *found, const struct log_timeline *t)
{
    for (const struct log_event *e = t->log->events; e < t->log->events_end; e++) {
        if (e->kind != LINE_SLOW_DISK || e->number <= 0)
            continue;
        const struct leadership *c
            = timeline_leadership_at(t, later(e->at - e->number, t->leaderships->at));
        if (c->member == e->who)
            add(found, (struct injection){INJECTION_LEADER, NULL, STALL_FSYNC, e->at - e->number,
                                          e->number, .evidence = e});
    }
}

/* ---- Unavailable members --------------------------------------------------------------------- */

/* When lines show the old leader at work again; TIME_NONE if they never do. */
static sim_ns find_return(const struct log_timeline *t, const struct leadership *c)
{
    const struct history *h = &t->histories->of[c->predecessor];
    const struct member_span *down = history_span_in(h, MEMBER_DOWN, c->noticed, t->log->end);
    const struct log_event *follows
        = log_first(t->log, KIND(FOLLOWS) | KIND(STEPS_DOWN) | KIND(CRASHED), c->predecessor, 0,
                    c->noticed + 3 * SECOND, t->log->end);
    const sim_ns back = down != NULL ? history_return(h, down) : TIME_NONE;
    return follows != NULL ? earlier(back, follows->at) : back;
}

static struct injection loss_of_leader(const struct injections *found, const struct log_timeline *t,
                                       const struct leadership *c, struct injection i)
{
    const struct leadership *old = c->old;
    const bool is_dated = c->down != NULL && c->down->first->kind == SEEN_CLOSING;
    if (c->inferred && is_dated) {
        i.guess = c->cause == LOG_CAUSE_EXIT ? "kind" : NULL;
    } else if (c->inferred) {
        i.guess = c->cause == LOG_CAUSE_EXIT ? "kind and time" : "time";
        i.at -= i.evidence->kind == LINE_REFUSED ? 0 : SECOND;
        if (c->at - found->timeout > old->at + found->timeout)
            i.at = earlier(i.at, c->at - found->timeout);
    }
    const sim_ns back = find_return(t, c);
    if (back != TIME_NONE) {
        i.length = later(back - i.at, MILLISECOND);
    } else if (t->members[old->member].last == 0 && c->quorum_loss == NULL) {
        i.length = t->system->max_gap;
        i.guess = "kind, time and length";
    }
    return i;
}

static void add_change(struct injections *found, const struct log_timeline *t,
                       const struct leadership *c)
{
    /* A leader that tells a standby that it gives up has most likely been stopped. */
    const bool assumes_stop = c->rule == RULE_farewell;
    const enum log_cause cause = assumes_stop ? LOG_CAUSE_STOP : c->cause;
    struct injection i = {INJECTION_FAULT, injection_faults[cause], .at = c->noticed,
                          .evidence = c->decisive, .guess = assumes_stop ? "kind" : NULL};
    const bool is_planned = c->cause == LOG_CAUSE_TRANSFER || c->cause == LOG_CAUSE_REMOVED;
    if (c->possible != 0)
        i = stall_of(found, t, c);
    else if (c->stalled_disks.shortest != NULL)
        i = stall_disks(c->stalled_disks.shortest);
    else if (c->cause == LOG_CAUSE_DISK || c->cause == LOG_CAUSE_QUORUM)
        return; /* a slow sync, or the absences of followers, have their own faults */
    else if (c->stall != NULL)
        i = (struct injection){INJECTION_LEADER, NULL,
                               STALL_WAKE,       c->stall->at - c->stall->number,
                               c->stall->number, .evidence = c->stall};
    else if (!found->accepted[cause])
        i = (struct injection){INJECTION_LEFT_OUT, log_causes[c->cause], .at = c->at,
                               .evidence = c->decisive};
    else if (!is_planned && c->old != NULL)
        i = loss_of_leader(found, t, c, i);
    add(found, i);
}

/* The position of the span among those that caused a quorum loss, from 1; or 0. */
static unsigned rank_in_quorum_loss(const struct log_timeline *t, const struct member_span *span)
{
    for (const struct leadership *c = t->leaderships; c <= t->ending; c++)
        for (unsigned i = 0; c->quorum_loss != NULL && i < c->quorum_loss->count; i++)
            if (c->quorum_loss->absent[i] == span)
                return i + 1;
    return 0;
}

/* An unreachable follower gets a fault only if quorum depended on it, because its reporter may have
 * been the isolated one. */
static void add_absence(struct injections *found, const struct log_timeline *t,
                        const struct member_span *span)
{
    static const char *const voter_faults[] = {NULL, "kill: s1", "kill: s2", "kill: s3"};
    const bool is_partition = span->state == MEMBER_UNREACHABLE;
    const bool is_candidate = t->members[span->member].is_candidate;
    if (span->state <= MEMBER_UP || span->first->event == NULL || absence_ends_leadership(t, span))
        return;
    const unsigned rank = rank_in_quorum_loss(t, span);
    if (is_partition || !is_candidate ? rank == 0 : !absence_matters(t, span))
        return;
    if (!is_candidate && (!found->accepts_voters || rank > 3))
        return;
    const sim_ns back
        = span->state == MEMBER_NEVER_JOINED && span->to < t->log->end - t->system->max_gap / 4
              ? span->to
              : history_return(&t->histories->of[span->member], span);
    struct injection i
        = {INJECTION_FAULT, "kill: follower", .at = span->from, .evidence = span->first->event};
    if (!is_candidate) /* voters miss each other only after a timeout */
        i.at -= found->timeout;
    if (back != TIME_NONE)
        i.length = later(back - i.at, MILLISECOND);
    if (!is_candidate)
        i.fault = voter_faults[rank];
    else if (span->first->kind == SEEN_EXIT)
        i.fault = "stop: follower";
    else if (is_partition && span->first->kind == SEEN_SILENCE)
        i.fault = "isolate: follower";
    if (span->state != MEMBER_DOWN)
        i.guess = "kind and time";
    else if (span->first->kind != SEEN_EXIT && span->first->kind != SEEN_CLOSING)
        i.guess = "time";
    add(found, i);
}

static int by_time(const void *left, const void *right)
{
    const struct injection *a = left, *b = right;
    ORDER_BY(a->at, b->at);
    return (a->evidence > b->evidence) - (a->evidence < b->evidence);
}

void injections_find(struct injections *found, const struct log_timeline *t)
{
    found->room = t->changes + t->restarts + 2 + HARMLESS_MAX;
    found->list = arena_array(t->log->arena, found->room, sizeof *found->list);
    for (const struct leadership *c = t->leaderships; c < t->ending; c++)
        if (is_leader_change(c))
            add_change(found, t, c);
    if (t->ending->cause != LOG_CAUSE_UNKNOWN)
        add_change(found, t, t->ending);
    add_lapses(found, t);
    if (t->ending->old != NULL && !t->clocks_differ) {
        add_slow_syncs(found, t);
        for (uint32_t i = 0; i < t->histories->count && found->count < found->room; i++)
            add_absence(found, t, &t->histories->spans[i]);
    }
    qsort(found->list, found->count, sizeof *found->list, by_time);
}
