/* Finds the cause of a leader change. The evidence ranks in this order: the old leader's lines, the
 * winner's lines, the old leader's history, and the other members' lines. */
#include "analysis/operate/logs/timeline/parts.h"

enum certainty { LOGGED, INFERRED };

static bool conclude(struct leadership *c, enum log_cause cause, enum certainty certainty,
                     const struct log_event *e)
{
    c->cause = cause;
    c->decisive = e;
    c->inferred = certainty == INFERRED;
    c->noticed = earlier(e->at, c->at);
    cite(&c->evidence, e);
    return true;
}

/* How much later than its time the line can have been written. */
static sim_ns rounding_of(const struct log_event *e)
{
    return e != NULL && (e->lacks & STAMP_WHOLE_SECONDS) != 0 ? SECOND - 1 - e->at % SECOND : 0;
}

/* The last line of a kind that belongs to this change, and not to the one before. */
static const struct log_event *recent(const struct leadership *c, uint64_t kinds, name_id who)
{
    const struct log_event *e = LAST(c, kinds, who, c->at - c->log->system->max_gap,
                                     earlier(c->at + MOMENT, change_next(c)));
    if (e == NULL || c->old == NULL)
        return e;
    return e != c->old->decisive && (e->at > c->old->at || !is_leader_change(c->old)) ? e : NULL;
}

/* ---- Logged causes --------------------------------------------------------------------------- */

static bool own_words(struct leadership *c)
{
    static const enum log_cause causes[LINE_KIND_COUNT]
        = {[LINE_STOPS] = LOG_CAUSE_STOP,          [LINE_LOST_QUORUM] = LOG_CAUSE_QUORUM,
           [LINE_LOST_LEASE] = LOG_CAUSE_LEASE,    [LINE_HANDS_OVER] = LOG_CAUSE_TRANSFER,
           [LINE_UNHEALTHY] = LOG_CAUSE_UNHEALTHY, [LINE_YIELDS] = LOG_CAUSE_TAKEOVER,
           [LINE_REMOVED] = LOG_CAUSE_REMOVED,     [LINE_EXPIRED] = LOG_CAUSE_LEASE};
    const struct log_event *e = c->loss;
    const bool yields = event_is(e, KIND(YIELDS)); /* to a winner that has just begun */
    if (!change_ended_before(c, c->at + (yields ? SECOND : rounding_of(c->shown))))
        return false;
    if (causes[e->kind] == LOG_CAUSE_UNKNOWN || (yields && c->member == c->predecessor))
        return false;
    if (e->kind == LINE_LOST_LEASE)
        cite(&c->evidence,
             LAST(c, KIND(STORE_ERROR), e->who, e->at - c->log->system->max_gap, e->at));
    return conclude(c, causes[e->kind], LOGGED, e);
}

static bool expired_session(struct leadership *c)
{
    if (!event_is(c->loss, KIND(EXPIRED)) || !change_has_next_term(c) || !c->exact)
        return false;
    cite(&c->evidence, c->loss);
    return conclude(c, LOG_CAUSE_LEASE, INFERRED, c->shown);
}

static bool request(struct leadership *c)
{
    const struct log_event *e = c->member != 0 ? recent(c, KIND(TRANSFER), ANYONE) : NULL;
    if (e == NULL) {
        e = c->old != NULL ? recent(c, KIND(TAKEOVER), c->member) : NULL;
        return e != NULL && conclude(c, LOG_CAUSE_TAKEOVER, LOGGED, e);
    }
    /* An operator can force a failover after the leader was lost. If the winner had to time out
     * later, the request has failed, unless the leader obeyed it. */
    const sim_ns wait = c->timeout != NULL ? c->timeout->at - e->at : 0;
    const bool has_failed = wait > MOMENT && !change_ended_before(c, e->at + HANDOVER);
    c->forced = wait < -MOMENT ? e : NULL;
    return wait >= -MOMENT && !has_failed && conclude(c, LOG_CAUSE_TRANSFER, LOGGED, e);
}

static bool unprompted_candidacy(struct leadership *c)
{
    const struct log_event *e = recent(c, KIND(STANDS), c->member);
    if (!c->log->system->quiet_transfer || e == NULL || c->timeout != NULL)
        return false;
    const bool would_show_timeout = c->log->members[e->who].first <= e->at - SECOND;
    if (e->who == c->predecessor || !would_show_timeout || !change_ended_before(c, e->at + SECOND))
        return false;
    cite(&c->evidence, c->loss);
    return conclude(c, LOG_CAUSE_TRANSFER, INFERRED, e);
}

static bool first_start(struct leadership *c)
{
    const struct log_event *e = c->old == NULL ? recent(c, KIND(STARTS), c->member) : NULL;
    if (e == NULL || FIRST(c, KIND(CLOSED), ANYONE, e->at, c->at) != NULL)
        return false;
    /* One log alone often cannot tell a new cluster from a member that joined an old one. Then no
     * later rule can tell, either. */
    const bool has_all_logs = c->log->logs > 1 && c->log->logs >= c->log->candidates;
    const bool looks_old = c->term == NO_TERM ? c->at - e->at > HANDOVER : c->term > 2;
    if (!has_all_logs && (looks_old || change_found_leader(c, c->member, e->at)))
        return true;
    return conclude(c, LOG_CAUSE_STARTUP, INFERRED, e);
}

/* ---- The end of a process -------------------------------------------------------------------- */

/* The old leader's line about an unclean shutdown; or NULL. */
static const struct log_event *unclean_start(const struct leadership *c)
{
    const struct log_event *e = c->loss;
    return e != NULL ? FIRST(c, KIND(CRASHED), e->who, e->at, e->at + HANDOVER) : NULL;
}

/* The start of the old leader's next process, if no line of the old one ends its leadership. */
static const struct log_event *next_start(const struct leadership *c)
{
    if (event_is(c->loss, KIND(FOLLOWS)))
        return unclean_start(c);
    return event_is(c->loss, STARTING_KINDS) ? c->loss : NULL;
}

/* A process that hangs is often killed later, and then the kill is not the cause. */
static bool conclude_end(struct leadership *c, const struct log_event *sign, sim_ns answered)
{
    const struct log_event *start = next_start(c), *unclean = unclean_start(c);
    const struct log_event *closed = FIRST(c, KIND(CLOSED), ANYONE, c->onset, c->at + HANDOVER);
    const bool outlived = closed != NULL && closed->at > c->at + LINE_DELAY + rounding_of(c->shown);
    const bool hung = outlived || FIRST(c, KIND(NO_ANSWER), ANYONE, c->onset, answered) != NULL;
    if (c->predecessor == 0 || (c->loss != NULL && start == NULL) || hung)
        return false;
    /* A log that begins after the loss can lack the lines about the shutdown. */
    const bool would_show_stop = !c->log->system->quiet_stop && !c->log->writers_unknown
                                 && c->log->members[c->predecessor].first < c->onset;
    /* A member can also win an election while it shuts down. */
    const struct log_event *latest
        = LAST(c, KIND(STARTS) | KIND(STOPS), c->predecessor, c->old->at - NEAR, c->old->at);
    const bool lacks_stop = would_show_stop && !event_is(latest, KIND(STOPS));
    const bool killed = start != NULL && (unclean != NULL || lacks_stop);
    cite(&c->evidence, start);
    cite(&c->evidence, unclean);
    return conclude(c, killed ? LOG_CAUSE_CRASH : LOG_CAUSE_EXIT, INFERRED, sign);
}

static sim_ns end_of_handover(const struct leadership *c)
{
    return earlier(c->at + HANDOVER, change_next(c));
}

static bool leader_down(struct leadership *c)
{
    const struct member_span *down = c->down;
    if (down == NULL || down->first->event == NULL)
        return false;
    const bool starts_later = down->first->kind == SEEN_START && down->from > c->at;
    return !starts_later && conclude_end(c, down->first->event, down->from);
}

static bool refused_port(struct leadership *c)
{
    const struct log_event *e = FIRST(c, KIND(REFUSED), ANYONE, c->onset, end_of_handover(c));
    if (e == NULL || c->log->members[e->who].is_voter)
        return e != NULL && conclude_end(c, e, e->at);
    /* A member without a vote is also refused if it starts before its leader. */
    const struct log_event *closed = FIRST(c, KIND(CLOSED), ANYONE, c->onset, c->at - MOMENT);
    e = closed ? FIRST(c, KIND(REFUSED), closed->who, closed->at, end_of_handover(c)) : NULL;
    return e != NULL && conclude_end(c, closed, e->at);
}

static bool restart(struct leadership *c)
{
    const struct log_event *start = next_start(c);
    const struct log_event *closed
        = c->closing && c->closing->at <= c->at - MOMENT ? c->closing : NULL;
    /* A restart after the election counts only if the winner's log shows no timeout. */
    const bool unhindered = c->timeout == NULL && c->exact && c->log->members[c->member].is_voter;
    const sim_ns latest = unhindered ? c->at + c->log->system->max_gap : c->at;
    if (start == NULL || (closed == NULL && start->at > latest))
        return false;
    return conclude_end(c, closed != NULL && closed < start ? closed : start, end_of_handover(c));
}

/* ---- Lost contact ---------------------------------------------------------------------------- */

/* The winner's first line about the election; or NULL. */
static const struct log_event *winners_move(const struct leadership *c)
{
    return c->timeout != NULL ? c->timeout : recent(c, KIND(STANDS), c->member);
}

static bool ended_before_move(const struct leadership *c, sim_ns rounding)
{
    const struct log_event *move = winners_move(c);
    const sim_ns news = c->member != 0 ? SECOND : 0; /* the time to learn of a successor */
    return change_ended_before(c, move != NULL ? move->at + rounding : c->at - news);
}

static bool higher_term(struct leadership *c)
{
    const struct log_event *move = winners_move(c), *e = c->loss;
    if (!ended_before_move(c, rounding_of(move)) || e->kind != LINE_OUTBID
        || change_has_next_term(c))
        return false;
    if (c->old->term == NO_TERM && rounding_of(move) > 0 && e->at >= move->at)
        return false; /* the term can be the winner's */
    c->challenge = LAST(c, KIND(STANDS), ANYONE, c->onset, e->at);
    cite(&c->evidence, c->challenge);
    cite(&c->evidence, LAST(c, KIND(BLOCKED), ANYONE, e->at - c->log->system->max_gap, e->at));
    return conclude(c, LOG_CAUSE_OUTBID, LOGGED, e);
}

/* Some leaders do not log the higher term. A failed election shows that a follower had one. */
static bool disruption(struct leadership *c)
{
    const struct log_event *end = c->loss;
    if (!event_is(end, KIND(HAD_LED) | KIND(STEPS_DOWN)) || !ended_before_move(c, 0))
        return false;
    const struct log_event *e
        = LAST(c, KIND(TIMES_OUT), ANYONE, end->at - NEAR, end->at + rounding_of(end));
    if (e == NULL || e->who == end->who || log_pattern(c->log, e)->refusal != REFUSAL_VOTES)
        return false;
    cite(&c->evidence, c->challenge = e);
    return conclude(c, LOG_CAUSE_OUTBID, INFERRED, end);
}

static bool stale_candidate(struct leadership *c)
{
    const struct log_event *e = change_find_rejection(c);
    return e != NULL && conclude(c, LOG_CAUSE_OUTBID, INFERRED, c->loss != NULL ? c->loss : e);
}

static bool step_down(struct leadership *c)
{
    const uint64_t no_step = STARTING_KINDS | KIND(FOLLOWS) | KIND(OUTBID);
    return ended_before_move(c, 0) && !event_is(c->loss, no_step)
           && FIRST(c, KIND(TIMES_OUT), ANYONE, c->onset, c->loss->at - 1) == NULL
           && conclude(c, LOG_CAUSE_RESIGNED, LOGGED, c->loss);
}

static bool farewell(struct leadership *c)
{
    const struct log_event *e = recent(c, KIND(LEAVES), ANYONE);
    return e != NULL && log_pattern(c->log, e)->succession
           && conclude(c, LOG_CAUSE_RESIGNED, LOGGED, e);
}

/* Members also time out if they never had a leader. */
static bool may_have_had_no_leader(const struct leadership *c, const struct log_event *e)
{
    const bool names_lost = c->log->system->names_lost;
    if (c->predecessor == 0)
        return names_lost || (c->old == NULL && c->term <= 1 && !c->was_standby);
    const struct log_event *start = LAST(c, KIND(STARTS), e->who, c->old->at, e->at);
    if (!names_lost || start == NULL || LAST(c, KIND(LEAVES), e->who, start->at, c->at) != NULL)
        return false;
    const struct log_event *timeout = FIRST(c, KIND(TIMES_OUT), e->who, start->at, e->at);
    return e->peer == 0 && (timeout == NULL || timeout->peer == 0);
}

/* Unless the majority timed out, the member may be isolated if it campaigns repeatedly, or if most
 * voters still have a leader. */
static bool may_be_alone(const struct leadership *c)
{
    const struct log_event *end = log_seek(c->log, c->at + 1);
    unsigned candidacies = 0;
    for (const struct log_event *e = log_seek(c->log, c->onset); e < end; e++)
        candidacies += e->kind == LINE_STANDS;
    return (candidacies > 2 || c->most_stay) && c->majority_lost == TIME_NONE;
}

/* The line that shows another member losing contact with the old leader; or NULL. */
static const struct log_event *find_miss(const struct leadership *c)
{
    const struct log_member *members = c->log->members;
    const struct log_event *e = c->timeout;
    if (e == NULL && c->predecessor != 0)
        e = LAST(c, KIND(NO_ANSWER), ANYONE, c->onset, c->at);
    /* Without terms, a member takes over from a running leader only after losing contact. */
    const bool takes_over = c->exact && c->term == NO_TERM && members[c->member].is_voter;
    const bool runs_on
        = members[c->predecessor].last > c->at + SECOND && !change_ended_before(c, c->at + SECOND);
    if (e == NULL && takes_over && runs_on)
        e = c->shown;
    if (e == NULL || e->who == c->predecessor)
        return NULL;
    return may_have_had_no_leader(c, e) || may_be_alone(c) ? NULL : e;
}

/* The old leader's line about a stall that went on at this time; or NULL. */
static const struct log_event *find_stall(const struct leadership *c, uint64_t kind, sim_ns at)
{
    const sim_ns until = c->at + 6 * c->log->system->max_gap;
    const struct log_event *e = FIRST(c, kind, c->predecessor, at, until);
    return e != NULL && e->at - e->number < at ? e : NULL;
}

/* A voter that regains a peer only after its timeout may have been isolated itself. Then the leader
 * is known to be lost only once a majority agrees. */
static bool may_have_been_isolated(const struct leadership *c, const struct log_event *timeout)
{
    return log_first(c->log, KIND(VOTER_UP), timeout->who, 0, timeout->at, c->majority_lost);
}

static bool silence(struct leadership *c)
{
    const struct log_event *miss = find_miss(c);
    if (miss == NULL)
        return false;
    if (!change_ended_before(c, c->at + SECOND))
        cite(&c->evidence, c->loss);
    const struct log_event *disk = find_stall(c, KIND(SLOW_DISK), miss->at);
    c->stall = disk != NULL ? disk : find_stall(c, KIND(LATE), miss->at);
    cite(&c->evidence, c->stall);
    (void) conclude(c, disk != NULL ? LOG_CAUSE_DISK : LOG_CAUSE_SILENCE, INFERRED, miss);
    c->decisive = disk != NULL ? disk : miss;
    if (may_have_been_isolated(c, miss))
        c->noticed = c->majority_lost;
    return true;
}

bool change_find_cause(const struct log_timeline *t, struct leadership *c)
{
#define CAUSE_RULE_ROW(name, sentence) {name, RULE_##name},
    static const struct {
        bool (*applies)(struct leadership *c);
        enum log_rule rule;
    } rules[] = {CAUSE_RULES(CAUSE_RULE_ROW)};
    const struct member_span *down = history_span_in(&t->histories->of[c->predecessor], MEMBER_DOWN,
                                                     c->onset, end_of_handover(c));
    c->down = down != NULL && down->from > c->old->at ? down : NULL;
    c->closing = FIRST(c, KIND(CLOSED), ANYONE, c->onset, c->at);
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
        if (rules[i].rule != t->log->without && rules[i].applies(c)) {
            c->rule = c->cause != LOG_CAUSE_UNKNOWN ? rules[i].rule : RULE_NONE;
            c->rejection = c->cause == LOG_CAUSE_OUTBID ? change_find_rejection(c) : NULL;
            cite(&c->evidence, c->rejection);
            return true;
        }
    return false;
}
