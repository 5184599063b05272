/* Finds the cause of a change of leader. The old leader's own words count first, then those of the
 * winner, then the old leader's history, and last what the others noticed. */
#include "analysis/logs/story/change.h"

#define LOG_CAUSE_INFO(id, name, trigger, sentence) {name, trigger, sentence},
const struct log_cause_info log_causes[LOG_CAUSE_COUNT] = {LOG_CAUSES(LOG_CAUSE_INFO)};
#define CAUSE_RULE_INFO(name, sentence) {#name, sentence},
const struct log_rule cause_rules[] = {CAUSE_RULES(CAUSE_RULE_INFO){0}};

enum certainty { LOGGED, INFERRED };

static bool conclude(const struct change *c, enum log_cause cause, enum certainty certainty,
                     const struct log_event *e)
{
    c->next->cause = cause;
    c->next->decisive = e;
    c->next->inferred = certainty == INFERRED;
    c->next->noticed = earlier(e->at, c->next->at);
    change_cite(c, e);
    return true;
}

static bool has_whole_seconds(const struct log_event *e)
{
    return e != NULL && (e->lacks & STAMP_WHOLE_SECONDS) != 0;
}

/* ---- What lines state ------------------------------------------------------------------------ */

static bool own_words(const struct change *c)
{
    static const enum log_cause causes[LINE_KIND_COUNT]
        = {[LINE_STOPS] = LOG_CAUSE_STOP,          [LINE_LOST_QUORUM] = LOG_CAUSE_QUORUM,
           [LINE_LOST_LEASE] = LOG_CAUSE_LEASE,    [LINE_HANDS_OVER] = LOG_CAUSE_TRANSFER,
           [LINE_UNHEALTHY] = LOG_CAUSE_UNHEALTHY, [LINE_YIELDS] = LOG_CAUSE_TAKEOVER,
           [LINE_REMOVED] = LOG_CAUSE_REMOVED,     [LINE_EXPIRED] = LOG_CAUSE_LEASE};
    if (c->end == NULL || causes[c->end->kind] == LOG_CAUSE_UNKNOWN)
        return false;
    const bool yields = c->end->kind == LINE_YIELDS; /* to a winner that has just begun */
    const sim_ns blur = has_whole_seconds(c->next->shown) ? SECOND - 1 : 0;
    if (yields && c->next->member == c->leader)
        return false;
    if (!change_ended_before(c, c->next->at + (yields ? SECOND : blur)))
        return false;
    const sim_ns at = c->end->at, patience = c->log->system->patience;
    if (c->end->kind == LINE_LOST_LEASE)
        change_cite(c, change_last(c, LINE_STORE_ERROR, c->leader, at - patience, at));
    return conclude(c, causes[c->end->kind], LOGGED, c->end);
}

static bool expired_session(const struct change *c)
{
    if (c->end == NULL || c->end->kind != LINE_EXPIRED || !change_has_next_term(c)
        || !c->next->exact)
        return false;
    change_cite(c, c->end);
    return conclude(c, LOG_CAUSE_LEASE, INFERRED, c->next->shown);
}

static bool request(const struct change *c)
{
    const struct log_event *e = change_recent(c, LINE_TRANSFER, ANYONE), *timeout = c->timeout;
    if (c->next->member == 0)
        return false;
    if (e == NULL) {
        e = c->old != NULL ? change_recent(c, LINE_TAKEOVER, c->next->member) : NULL;
        return e != NULL && conclude(c, LOG_CAUSE_TAKEOVER, LOGGED, e);
    }
    /* An operator can force a failover after the leader was lost. */
    if (timeout != NULL && timeout->at < e->at - MOMENT)
        return false;
    /* If the winner had to time out, the request has failed, unless the leader obeyed it. */
    if (timeout != NULL && timeout->at > e->at + MOMENT
        && !change_ended_before(c, e->at + AFTERMATH))
        return false;
    return conclude(c, LOG_CAUSE_TRANSFER, LOGGED, e);
}

static bool unprompted_candidacy(const struct change *c)
{
    const struct log_event *e = change_recent(c, LINE_STANDS, c->next->member);
    if (!c->log->system->quiet_transfer || e == NULL || c->timeout != NULL || c->leader == e->who)
        return false;
    const bool would_show_timeout = c->log->members[e->who].first <= e->at - SECOND;
    if (!would_show_timeout || !change_ended_before(c, e->at + SECOND))
        return false;
    change_cite(c, c->end);
    return conclude(c, LOG_CAUSE_TRANSFER, INFERRED, e);
}

static bool first_start(const struct change *c)
{
    const struct leadership *n = c->next;
    const struct log_event *e = change_recent(c, LINE_STARTS, n->member);
    if (c->old != NULL || e == NULL || !n->exact
        || change_first(c, LINE_CLOSED, ANYONE, e->at, n->at) != NULL)
        return false;
    /* One log alone often cannot tell a new cluster from a member that joined an old one. */
    const bool looks_old = n->term == NO_TERM ? n->at - e->at > AFTERMATH : n->term > 2;
    if (!log_has_all_logs(c->log) && (looks_old || change_found_leader(c, n->member, e->at)))
        return true;
    return conclude(c, LOG_CAUSE_STARTUP, INFERRED, e);
}

/* ---- The end of a process -------------------------------------------------------------------- */

/* The old leader's line about an unclean shutdown; or NULL. */
static const struct log_event *unclean_start(const struct change *c)
{
    return c->end != NULL
               ? change_first(c, LINE_CRASHED, c->leader, c->end->at, c->end->at + AFTERMATH)
               : NULL;
}

/* The start of the old leader's next process, if no line of the old one ends its leadership. */
static const struct log_event *next_start(const struct change *c)
{
    if (c->end != NULL && c->end->kind == LINE_FOLLOWS)
        return unclean_start(c);
    return c->end != NULL && event_is_start(c->end) ? c->end : NULL;
}

/* A process that hangs is often killed later, and then the kill is not the cause. */
static bool conclude_end(const struct change *c, const struct log_event *sign, sim_ns answered)
{
    const struct log_event *start = next_start(c), *unclean = unclean_start(c);
    const bool stepped_down = c->end != NULL && start == NULL;
    if (c->leader == 0 || stepped_down
        || change_first(c, LINE_NO_ANSWER, ANYONE, c->from, answered) != NULL)
        return false;
    /* A log that begins after the loss can lack the lines about the shutdown. */
    const bool would_show_stop = !c->log->system->quiet_stop && !c->log->writers_unknown
                                 && c->log->members[c->leader].first < c->from;
    const bool killed = start != NULL && (unclean != NULL || would_show_stop);
    change_cite(c, start);
    change_cite(c, unclean);
    return conclude(c, killed ? LOG_CAUSE_CRASH : LOG_CAUSE_EXIT, INFERRED,
                    start != NULL && start < sign ? start : sign);
}

static sim_ns end_of_aftermath(const struct change *c)
{
    return earlier(c->next->at + AFTERMATH, c->until);
}

static bool leader_down(const struct change *c)
{
    const struct member_span *down = history_span_in(&c->story->histories.of[c->leader],
                                                     MEMBER_DOWN, c->from, end_of_aftermath(c));
    if (down == NULL || down->from <= c->old->at || down->first->event == NULL)
        return false;
    const bool starts_later = down->first->kind == SEEN_START && down->from > c->next->at;
    if (starts_later || !conclude_end(c, down->first->event, down->from))
        return false;
    c->next->down = down;
    return true;
}

static bool refused_port(const struct change *c)
{
    const sim_ns after = end_of_aftermath(c);
    const struct log_event *closed
        = change_first(c, LINE_CLOSED, ANYONE, c->from, c->next->at - MOMENT);
    const struct log_event *e = change_first(c, LINE_REFUSED, ANYONE, c->from, after);
    if (c->log->system->observer == NULL)
        return e != NULL && conclude_end(c, e, e->at);
    /* Replicas are also refused if they start before their master. */
    e = closed != NULL ? change_first(c, LINE_REFUSED, closed->who, closed->at, after) : NULL;
    return e != NULL && conclude_end(c, closed, e->at);
}

static bool restart(const struct change *c)
{
    const sim_ns at = c->next->at;
    const struct log_event *start = next_start(c);
    const struct log_event *closed = change_first(c, LINE_CLOSED, ANYONE, c->from, at - MOMENT);
    if (start == NULL)
        return false;
    /* A later start counts only if the winner's own log shows that it did not wait in vain. */
    const bool unhindered
        = c->timeout == NULL && c->next->exact && c->log->system->observer == NULL;
    const sim_ns latest = unhindered ? at + c->log->system->patience : at;
    return (closed != NULL || start->at <= latest)
           && conclude_end(c, closed != NULL ? closed : start, end_of_aftermath(c));
}

/* ---- Lost contact ---------------------------------------------------------------------------- */

/* The winner's first line about the election; or NULL. */
static const struct log_event *winners_move(const struct change *c)
{
    return c->timeout != NULL ? c->timeout : change_recent(c, LINE_STANDS, c->next->member);
}

static bool ended_before_move(const struct change *c, sim_ns blur)
{
    const struct log_event *move = winners_move(c);
    const sim_ns news = c->next->member != 0 ? SECOND : 0; /* of a successor takes so long */
    return change_ended_before(c, move != NULL ? move->at + blur : c->next->at - news);
}

static bool higher_term(const struct change *c)
{
    const struct log_event *move = winners_move(c);
    const sim_ns blur = has_whole_seconds(move) ? SECOND - 1 - move->at % SECOND : 0;
    if (!ended_before_move(c, blur) || c->end->kind != LINE_OUTBID)
        return false;
    const bool may_be_winners = c->old->term == NO_TERM && blur > 0 && c->end->at >= move->at;
    if (change_has_next_term(c) || may_be_winners)
        return false;
    const sim_ns at = c->end->at;
    change_cite(c, change_last(c, LINE_STANDS, ANYONE, c->from, at));
    change_cite(c, change_last(c, LINE_BLOCKED, ANYONE, at - c->log->system->patience, at));
    return conclude(c, LOG_CAUSE_OUTBID, LOGGED, c->end);
}

static bool step_down(const struct change *c)
{
    if (!ended_before_move(c, 0) || event_is_start(c->end))
        return false;
    const bool heard_news = c->end->kind == LINE_FOLLOWS || c->end->kind == LINE_OUTBID;
    return !heard_news && change_first(c, LINE_TIMES_OUT, ANYONE, c->from, c->end->at - 1) == NULL
           && conclude(c, LOG_CAUSE_RESIGNED, LOGGED, c->end);
}

/* Members also time out if they never had a leader. */
static bool may_have_had_no_leader(const struct change *c, const struct log_event *e)
{
    const bool names_lost = c->log->system->names_lost;
    if (c->leader == 0)
        return names_lost || (c->old == NULL && c->next->term <= 1);
    const struct log_event *start = change_last(c, LINE_STARTS, e->who, c->old->at, e->at);
    if (!names_lost || start == NULL
        || change_last(c, LINE_LEAVES, e->who, start->at, c->next->at) != NULL)
        return false;
    const struct log_event *timeout = change_first(c, LINE_TIMES_OUT, e->who, start->at, e->at);
    return e->peer == 0 && (timeout == NULL || timeout->peer == 0);
}

/* One observer can be wrong. After many candidacies while the majority stayed calm, the candidate
 * may have been cut off. */
static bool may_be_alone(const struct change *c)
{
    const struct log_event *end = log_seek(c->log, c->next->at + 1);
    unsigned candidacies = 0;
    if (c->log->system->observer != NULL && c->next->member == 0)
        return change_last(c, LINE_LEAVES, ANYONE, c->from, c->next->at) == NULL;
    for (const struct log_event *e = log_seek(c->log, c->from); e < end; e++)
        candidacies += e->kind == LINE_STANDS;
    return candidacies > 2 && change_majority_lost(c) == TIME_NONE;
}

/* The line in which another member misses the old leader; or NULL. */
static const struct log_event *find_miss(const struct change *c)
{
    const struct leadership *n = c->next;
    const struct log_event *e = c->timeout;
    if (e == NULL && c->leader != 0)
        e = change_last(c, LINE_NO_ANSWER, ANYONE, c->from, n->at);
    /* Without terms, a member takes over beside a running leader only if it misses that leader. */
    const bool takes_over = n->exact && n->term == NO_TERM && c->log->system->observer == NULL;
    const bool runs_on = c->log->members[c->leader].last > n->at + SECOND
                         && !change_ended_before(c, n->at + SECOND);
    if (e == NULL && takes_over && runs_on)
        e = n->shown;
    if (e == NULL || e->who == c->leader)
        return NULL;
    return may_have_had_no_leader(c, e) || may_be_alone(c) ? NULL : e;
}

/* The old leader's line about a stall that went on at this time; or NULL. */
static const struct log_event *find_stall(const struct change *c, enum line_kind kind, sim_ns at)
{
    const sim_ns until = c->next->at + 6 * c->log->system->patience;
    const struct log_event *e = change_first(c, kind, c->leader, at, until);
    return e != NULL && e->at - e->number < at ? e : NULL;
}

static bool silence(const struct change *c)
{
    struct leadership *n = c->next;
    const struct log_event *miss = find_miss(c);
    if (miss == NULL)
        return false;
    if (c->end != NULL && c->end->at > n->at + SECOND)
        change_cite(c, c->end);
    const struct log_event *disk = find_stall(c, LINE_SLOW_DISK, miss->at);
    n->stall = disk != NULL ? disk : find_stall(c, LINE_LATE, miss->at);
    change_cite(c, n->stall != NULL ? n->stall
                                    : change_first(c, LINE_LATE, c->leader, miss->at - SECOND,
                                                   n->at + AFTERMATH));
    (void) conclude(c, disk != NULL ? LOG_CAUSE_DISK : LOG_CAUSE_SILENCE, INFERRED, miss);
    n->decisive = disk != NULL ? disk : miss;
    return true;
}

bool change_find_cause(struct change *c)
{
#define CAUSE_RULE_FUNCTION(name, sentence) name,
    static bool (*const rules[])(const struct change *c) = {CAUSE_RULES(CAUSE_RULE_FUNCTION)};
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
        if (rules[i](c)) {
            c->next->rule = c->next->cause != LOG_CAUSE_UNKNOWN ? cause_rules[i].name : NULL;
            return true;
        }
    return false;
}
