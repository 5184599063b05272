/* Finds when each leader change began, and from when the cluster had no leader. */
#include "analysis/operate/logs/timeline/parts.h"

/* Times `patience`, which a timeout that is not the default can exceed. */
#define STANDBY_GAPS 4

static bool has(const struct leadership *c, uint64_t kinds, name_id who, sim_ns from)
{
    return FIRST(c, kinds, who, from, c->at) != NULL;
}

bool change_found_leader(const struct leadership *c, name_id who, sim_ns from)
{
    const struct log_event *stands = FIRST(c, KIND(STANDS), who, from, c->at - SECOND);
    const struct log_event *follows = LAST(c, KIND(STEPS_DOWN), who, from, c->at - SECOND);
    return stands != NULL && follows != NULL && stands < follows;
}

/* ---- The onset ------------------------------------------------------------------------------- */

/* Whether the line proves that the cluster has no leader, until another line says otherwise. The
 * failed election of one candidate does not: the others can have a leader. */
static bool proves_vacancy(const struct leadership *c, const struct log_event *e)
{
    const bool appoints = e->kind == LINE_ABORTS && !c->log->members[e->who].is_candidate;
    if (event_is_idle_request(c->log, e))
        return log_writer_had_timed_out(c->log, e) && event_is_about(e, c->predecessor);
    if ((appoints && log_failed_request(c->log, e) == NULL) || e->kind == LINE_DEPOSES)
        return event_is_about(e, c->predecessor);
    return event_is(e, KIND(FAILS) | KIND(VACANT));
}

/* Whether the old leader led again. */
static bool shows_leader(const struct leadership *c, const struct log_event *e)
{
    if (e->kind == LINE_REJOINS) /* also if no line names that leader */
        return c->member == 0 || e->at <= c->at - SECOND;
    const bool serves = e->kind == LINE_SERVES && e->who == c->predecessor;
    const bool is_sign = serves || event_is(e, KIND(FOLLOWS) | KIND(HEARS));
    const bool is_late = (c->member != 0 && e->at >= c->at) || change_ended_before(c, e->at);
    return c->predecessor != 0 && is_sign && event_is_about(e, c->predecessor) && !is_late;
}

/* Walks back through lines about lost contact, until a quiet period or a sign of the old leader. */
static sim_ns find_begin(const struct leadership *c)
{
    const struct leadership *old = c->old;
    const sim_ns max_gap = c->log->system->max_gap;
    const sim_ns news = c->member != 0 ? c->at - HANDOVER : c->at;
    sim_ns floor = old == NULL ? c->log->begin : old->at + old->exact, from = c->at;
    /* If only a timeout names the first leader, its followers lost it before that. */
    if (old != NULL && old->old == NULL && old->shown->kind == LINE_TIMES_OUT)
        floor -= max_gap;
    bool followed = false; /* somebody had a leader after this line */
    const struct log_event *begin = log_seek(c->log, floor);
    for (const struct log_event *e = log_seek(c->log, from + 1); e > begin;) {
        const bool is_quiet = from - (--e)->at > max_gap;
        if (shows_leader(c, e) || e->kind == LINE_FORGETS || (is_quiet && followed))
            break;
        followed |= e->kind == LINE_STEPS_DOWN && e->at < news;
        const bool goes_on = event_has(e, TRAIT_NO_CONTACT) && event_is_about(e, c->predecessor);
        if ((goes_on && !is_quiet) || (!followed && proves_vacancy(c, e)))
            from = e->at;
    }
    return from;
}

/* Whether the old leader's own lines show that it had a successor before the next known leader. */
static bool met_successor(const struct leadership *c)
{
    const bool steps_down = c->loss->kind == LINE_STEPS_DOWN && c->term == NO_TERM;
    /* A member without a vote steps down only if it is told of a successor. */
    const bool was_demoted = !c->log->members[c->predecessor].is_voter
                             && has(c, KIND(STEPS_DOWN), c->predecessor, c->loss->at);
    if (c->member == c->predecessor && (c->loss->kind == LINE_YIELDS || steps_down || was_demoted))
        return true;
    return change_found_leader(c, c->predecessor, c->loss->at)
           || FIRST(c, KIND(TAKEOVER), c->predecessor, c->loss->at, c->at - SECOND) != NULL;
}

/* Whether no line shows the election of some term before this one. Voters that cannot lead name
 * each new leader, and can count the terms of several clusters together. */
static bool skips_term(const struct leadership *c)
{
    int64_t term = c->old->term;
    if (term == NO_TERM || c->term == NO_TERM || !c->log->members[c->member].is_voter)
        return false;
    const struct log_event *end = log_seek(c->log, c->at + 1);
    for (const struct log_event *e = log_seek(c->log, c->old->at); e < end; e++)
        term += e->kind == LINE_FAILS || (e->kind == LINE_STANDS && e->number == term + 1);
    return c->old->term == c->term || term + 1 < c->term;
}

static bool has_all_logs(const struct leadership *c)
{
    const struct log_member *members = c->log->members;
    for (const struct log_member *m = members + 1; m <= members + c->log->member_count; m++)
        if (m->is_candidate && (m->first > c->old->at || m->last < c->at))
            return false;
    return c->log->logs >= 2 && c->log->listed > 0;
}

/* Whether the last line about a lost leader names another one than the old leader. Only the winner
 * and the voters that depose a leader are sure to be up to date. */
static bool lost_other_leader(const struct leadership *c)
{
    const sim_ns from = c->old->at + HANDOVER;
    const struct log_event *e = log_last(c->log, KIND(LEAVES), c->member, 0, from, c->at);
    e = e != NULL ? e : log_last(c->log, KIND(DEPOSES), ANYONE, 0, from, c->at);
    return e != NULL && !event_is_about(e, c->predecessor);
}

/* Whether an unseen leader can have come in between. If so, the way in which the old leader was
 * lost does not explain this election. */
static bool hidden_leader(const struct leadership *c)
{
    const sim_ns max_gap = c->log->system->max_gap;
    if (c->old == NULL || c->member == 0 || change_has_next_term(c) || has_all_logs(c))
        return false;
    /* A stale candidate uses up terms that nobody wins. */
    if ((skips_term(c) && change_find_rejection(c) == NULL) || lost_other_leader(c))
        return true;
    const struct log_event *shown = c->old->shown;
    if (!change_ended_before(c, c->at))
        return shown->kind == LINE_TIMES_OUT && c->log->members[shown->who].is_candidate
               && c->onset - c->old->at > max_gap;
    const bool was_isolated = c->log->logs == 1 && c->loss->kind == LINE_LOST_QUORUM;
    if (was_isolated && !c->exact && c->term != NO_TERM)
        return true;
    return c->onset - c->loss->at > max_gap || met_successor(c);
}

/* ---- The vacancy ----------------------------------------------------------------------------- */

bool timed_out_add(struct timed_out *d, const struct log_events *log, name_id leader,
                   const struct log_event *e)
{
    const bool about_leader = e->peer == leader || leader == 0;
    const bool returns = event_is(e, KIND(STEPS_DOWN) | KIND(REJOINS))
                         || (event_is(e, KIND(FOLLOWS) | KIND(HEARS)) && about_leader);
    uint32_t i = 0;
    while (i < d->count && d->timeouts[i]->who != e->who)
        i++;
    if (i < d->count && returns) {
        d->timeouts[i] = d->timeouts[--d->count];
        d->agreed = false;
    } else if (i < d->count) {
        d->agreed |= e->kind == LINE_DEPOSES && about_leader;
    } else if (e->kind == LINE_TIMES_OUT && i < sizeof d->timeouts / sizeof d->timeouts[0]) {
        d->timeouts[d->count++] = e;
    }
    return d->agreed || (d->count > 0 && d->count + d->stopped >= log->majority);
}

/* The followers that were down before the last leader's process ended, and never came back. */
static uint32_t count_down(const struct log_timeline *t, const struct leadership *c)
{
    const bool has_ended = has(c, KIND(CLOSED) | KIND(REFUSED), ANYONE, c->onset);
    uint32_t count = 0;
    for (uint32_t m = 1; m <= t->log->member_count && has_ended && t->log->needs_majority; m++) {
        const struct member_span *down
            = history_span_in(&t->histories->of[m], MEMBER_DOWN, t->log->end, t->log->end);
        count += m != c->predecessor && down != NULL && down->from < c->onset;
    }
    return count;
}

/* Whether one of these followers can have found the leader again by this time, because its log
 * ended before, and nothing shows that it is down. */
static bool may_have_returned(const struct log_timeline *t, const struct timed_out *all, sim_ns at)
{
    uint32_t sure = all->stopped;
    for (uint32_t i = 0; i < all->count; i++) {
        const struct history *h = &t->histories->of[all->timeouts[i]->who];
        sure += h->last_line + HANDOVER >= at || history_span_in(h, MEMBER_DOWN, at, at) != NULL;
    }
    return t->log->needs_majority && sure < t->log->majority;
}

/* When a majority had timed out; or TIME_NONE. At the end of the logs, that counts only if the
 * followers have found no leader since. */
static sim_ns find_majority_lost(const struct log_timeline *t, const struct leadership *c)
{
    struct timed_out timed_out = {.stopped = c->member == 0 ? count_down(t, c) : 0};
    const struct log_event *end = log_seek(c->log, c->at + 1);
    sim_ns since = TIME_NONE;
    for (const struct log_event *e = log_seek(c->log, c->onset); e < end; e++) {
        const bool is_lost = timed_out_add(&timed_out, c->log, c->predecessor, e);
        since = is_lost ? earlier(since, e->at) : TIME_NONE;
        if (is_lost && c->member != 0)
            break;
    }
    const bool is_open = c->member == 0 && since != TIME_NONE;
    return is_open && may_have_returned(t, &timed_out, since) ? TIME_NONE : since;
}

/* The first time at which the lines prove that there was no leader; or TIME_NONE. */
static sim_ns vacancy_proven(const struct leadership *c)
{
    const struct log_event *e = FIRST(c, KIND(VACANT) | KIND(FAILS), ANYONE, c->onset, c->at);
    if (e == NULL || LAST(c, KIND(REJOINS), ANYONE, e->at, c->at - 1) != NULL)
        return c->majority_lost;
    const struct log_event *won = LAST(c, KIND(LEADS), e->who, c->log->begin, e->at);
    return earlier(c->majority_lost, e->kind == LINE_FAILS && won != NULL ? won->at : e->at);
}

/* Whether the lines show that the member leads, but not when it began. */
static bool is_undated(const struct leadership *c)
{
    return c->member != 0 && !c->exact && !event_is(c->shown, KIND(ANNOUNCES) | KIND(PROMOTES));
}

static void find_vacancy(const struct log_timeline *t, struct leadership *c)
{
    const bool planned = c->cause == LOG_CAUSE_TRANSFER || c->cause == LOG_CAUSE_TAKEOVER;
    const sim_ns lost = planned && c->member != 0 ? TIME_NONE : vacancy_proven(c);
    const bool is_first = c->old == NULL && c->member != 0;
    if (is_undated(c) || (c->noticed == TIME_NONE && (lost == TIME_NONE || is_first)))
        return;
    c->proven = lost != TIME_NONE;
    const sim_ns first_sign = c->noticed != TIME_NONE ? earlier(lost, c->noticed) : lost;
    const sim_ns begin = earlier(later(first_sign, c->old != NULL ? c->old->at : 0), c->at);
    if (has(c, KIND(STANDS), ANYONE, begin) && t->log->logs >= later(t->log->candidates, 2))
        c->started = FIRST(c, KIND(STANDS) | KIND(TIMES_OUT), ANYONE, begin, c->at)->at;
    /* A single log cannot show that no other member led after its writer. */
    const bool alone = t->log->logs == 1 && c->timeout == NULL && c->member == c->predecessor;
    c->timed = c->cause != LOG_CAUSE_STARTUP && (!alone || c->proven);
    if (c->timed && planned) {
        c->vacant = change_ended_before(c, c->at) ? c->loss->at : TIME_NONE;
    } else if (c->timed) {
        const bool may_lead_on
            = t->system->slow_stop && c->at - begin > LINE_DELAY && USES(t->log, slow_stop);
        const bool is_sudden = c->cause == LOG_CAUSE_OUTBID || c->rule == RULE_farewell;
        c->vacant_late = c->cause == LOG_CAUSE_STOP ? may_lead_on : !is_sudden;
        c->vacant = c->vacant_late && begin >= c->at ? TIME_NONE : begin;
    }
}

/* ---- Each change ----------------------------------------------------------------------------- */

/* A timeout proves something only if its writer then won, or had the winner promoted. */
static const struct log_event *find_timeout(const struct log_timeline *t,
                                            const struct leadership *c)
{
    /* Without a winner, the timeouts go on long after the majority has lost the leader. */
    const sim_ns until = c->member == 0 ? earlier(c->majority_lost, c->at) : c->at;
    const struct log_event *own = LAST(c, KIND(TIMES_OUT), c->member, c->onset, c->at);
    const struct log_event *any = LAST(c, KIND(TIMES_OUT), ANYONE, c->onset, until);
    if (own != NULL || any == NULL)
        return own;
    const bool is_appointed = c->member != 0 && !t->members[c->member].is_voter;
    return is_appointed || c->majority_lost != TIME_NONE ? any : NULL;
}

static void explain(const struct log_timeline *t, struct leadership *c)
{
    /* A voter that was reconfigured with a new address has not seen that member's election. */
    if (c->old != NULL && is_undated(c))
        cite(&c->evidence, LAST(c, KIND(FORGETS), ANYONE, c->old->at, c->at));
    if (c->evidence.count > 0)
        return;
    if (USES(t->log, hidden_leader) && hidden_leader(c)) {
        cite(&c->evidence, c->loss);
        c->onset = later(c->onset, c->at - HANDOVER);
        c->predecessor = 0;
        c->loss = NULL;
        c->majority_lost = find_majority_lost(t, c);
    }
    c->timeout = find_timeout(t, c);
    if (!change_find_cause(t, c)) {
        cite(&c->evidence, c->loss);
        cite(&c->evidence, LAST(c, KIND(TIMES_OUT), ANYONE, c->onset, c->at));
        cite(&c->evidence, LAST(c, KIND(CLOSED) | KIND(STORE_ERROR), ANYONE, c->onset, c->at));
    }
    change_find_failures(c);
    find_vacancy(t, c);
}

/* Whether the member is down at the end, or a majority lost it and no line shows its return. */
static bool stays_away(const struct log_events *log, const struct history *h)
{
    const struct member_span *last = h->spans_end;
    while (last > h->spans && last[-1].state == MEMBER_UNKNOWN)
        last--;
    const bool is_lost = last > h->spans && last[-1].reporters.count >= log->majority;
    return history_span_in(h, MEMBER_DOWN, log->end, log->end) != NULL
           || (is_lost && history_return(h, last - 1) == TIME_NONE);
}

/* Whether most voters still lead or follow, by their own logs and their histories. */
static bool most_stay(const struct log_timeline *t)
{
    const struct presence *all = presences_until(t->log, t->log->end);
    uint32_t count = 0;
    for (uint32_t m = 1; m <= t->log->member_count; m++)
        count += all[m].is_in && !stays_away(t->log, &t->histories->of[m]);
    return t->log->needs_majority && count >= t->log->majority;
}

/* Whether the member lost quorum as the previous leader, and has not rejoined since. */
static bool stays_isolated(const struct log_timeline *t, const struct leadership *old,
                           name_id member)
{
    if (old->cause != LOG_CAUSE_QUORUM || old->predecessor != member || old->member == member)
        return false;
    const struct presence *all = presences_until(t->log, t->log->end);
    return all[member].joined < old->at;
}

/* Whether the leader's log shows that it still ran when a member lost it. An earlier line also
 * counts, because it can report the same disconnection, unless it names another member. */
static bool runs_at_onset(const struct log_timeline *t, const struct leadership *c)
{
    const sim_ns last_line = t->histories->of[c->predecessor].last_line;
    const sim_ns from = later(c->onset - NEAR, earlier(c->old->at + HANDOVER, c->onset - HANDOVER));
    if (last_line < from || last_line >= c->onset)
        return last_line >= from;
    const struct log_event *timeout = LAST(c, KIND(TIMES_OUT), ANYONE, c->onset, c->at);
    const struct log_event *loss = log_last(t->log, KIND(CLOSED), c->predecessor, 0, from, c->at);
    return timeout == NULL || loss == NULL || event_is_about(loss, timeout->who);
}

static bool leaderless_end(const struct log_timeline *t, const struct leadership *c)
{
    const struct history *h = &t->histories->of[c->predecessor];
    /* A leader that needs a majority cannot resume after a restart without an election. */
    const struct member_span *down
        = history_span_in(h, MEMBER_DOWN, t->log->needs_majority ? c->onset : c->at, c->at);
    if (down != NULL && (down->to == c->at || down->from > c->old->at))
        return true;
    /* If the leader logged at that time, or the member had just started, only this member lacks a
     * leader. Otherwise the other logs may simply end early. */
    const bool has_started = has(c, KIND(STARTS), ANYONE, c->onset - HANDOVER);
    if ((runs_at_onset(t, c) || has_started) && c->most_stay)
        return false;
    const sim_ns last = t->members[c->predecessor].last, from = later(c->onset, last) + HANDOVER;
    const struct log_event *e
        = LAST(c, KIND(REFUSED) | KIND(SEEKS) | KIND(LACKS), ANYONE, from, c->at);
    if (e != NULL && t->members[e->who].is_voter && !has(c, KIND(STEPS_DOWN), e->who, e->at))
        return true;
    /* An excerpt can begin after the timeouts, when the voters already agree. */
    if ((e = LAST(c, KIND(TIMES_OUT), ANYONE, c->onset, c->at)) == NULL)
        return event_is(LAST(c, KIND(DEPOSES) | KIND(PROMOTES), ANYONE, c->onset, c->at),
                        KIND(DEPOSES));
    /* One timeout counts only if no other log can contradict it. */
    const bool repeats = LAST(c, KIND(TIMES_OUT), e->who, c->onset, e->at - 1) != NULL;
    const bool is_reporter = repeats && last < c->onset && !stays_isolated(t, c->old, e->who);
    return !has(c, KIND(STEPS_DOWN), e->who, e->at) && (t->log->logs <= 1 || is_reporter);
}

static void explain_ending(struct log_timeline *t, struct leadership *c)
{
    static const enum line_kind by_relevance[]
        = {LINE_VACANT, LINE_TIMES_OUT, LINE_CLOSED,    LINE_TRANSFER,  LINE_STANDS,
           LINE_FAILS,  LINE_REFUSED,   LINE_NO_ANSWER, LINE_UNHEALTHY, LINE_STORE_ERROR,
           LINE_ABORTS, LINE_BLOCKED,   LINE_SEEKS,     LINE_LACKS,     LINE_DEPOSES};
    /* Lines with the timestamp of the last election led to it, and show no later loss. */
    if (c->old != NULL && c->old->exact && c->old->at == c->at && c->loss == NULL)
        return;
    c->most_stay = most_stay(t);
    const bool is_proven = c->old == NULL || c->loss != NULL || vacancy_proven(c) != TIME_NONE;
    t->leaderless = is_proven || (USES(t->log, leaderless_end) && leaderless_end(t, c));
    if (!t->leaderless)
        return;
    explain(t, c);
    const sim_ns from = c->old != NULL ? c->onset : t->log->begin;
    for (size_t i = 0; i < sizeof by_relevance / sizeof *by_relevance && !c->rule; i++) {
        const struct log_event *e = LAST(c, UINT64_C(1) << by_relevance[i], ANYONE, from, c->at);
        cite(&c->evidence, e);
        c->decisive = c->decisive != NULL ? c->decisive : e;
    }
    const bool rests_on_search = !is_proven && c->down == NULL && c->decisive != NULL;
    t->sole_reporter = rests_on_search && c->most_stay ? c->decisive->who : 0;
}

/* Without a quorum to wait for, a standby that has no leader takes over after one timeout. So one
 * that waited much longer had a leader. */
static bool was_standby(const struct leadership *c)
{
    if (c->old != NULL || !event_is(c->shown, KIND(LEADS)))
        return false;
    if (log_pattern(c->log, c->shown)->succession)
        return true;
    const struct log_event *role
        = log_last(c->log, ENDING_KINDS, c->member, 0, c->log->begin, c->at - MOMENT);
    return !c->log->needs_majority && event_is(role, KIND(STEPS_DOWN))
           && c->at - role->at > STANDBY_GAPS * c->log->system->max_gap;
}

/* A winner may have to catch up or to sync first, and clients may ask voters for its name. */
static sim_ns readiness(const struct leadership *c)
{
    const sim_ns until = c->end != NULL ? earlier(c->end->at, c[1].at) : c[1].at;
    const struct log_event *serves = log_first(c->log, KIND(SERVES), c->member, 0, c->at, until);
    const struct log_event *named
        = log_first(c->log, KIND(PROMOTES), ANYONE, c->member, c->at, until);
    if (serves != NULL && serves->number != NO_TERM)
        return serves->at;
    return named != NULL && named->at - c->at < c->log->system->max_gap ? named->at : c->at;
}

void changes_explain(struct log_timeline *t)
{
    for (struct leadership *c = t->leaderships; c <= t->ending; c++) {
        c->decisive = c->shown;
        c->was_standby = USES(t->log, standby) && was_standby(c);
        c->predecessor = c->old != NULL ? c->old->member : 0;
        c->loss = c->old != NULL ? c->old->end : NULL;
        c->onset = t->clocks_differ ? c->at : find_begin(c);
        c->majority_lost = find_majority_lost(t, c);
        if (!t->clocks_differ && c == t->ending)
            explain_ending(t, c);
        else if (!t->clocks_differ && (c->old != NULL || c->exact))
            explain(t, c);
        cite(&c->evidence, c->shown);
        c->ready
            = event_is(c->shown, KIND(LEADS)) && USES(t->log, readiness) ? readiness(c) : c->at;
        if (c->vacant != TIME_NONE && c->member != 0 && USES(t->log, return_of_leader))
            c->resumed = FIRST(c, KIND(BEGINS), c->predecessor, c->vacant, c->at - 1);
    }
}
