/* Finds when each change of leader began, and when the cluster was without a leader for it. */
#include "analysis/logs/story/change.h"

#define FAILOVER_TAKES (10 * SECOND) /* from the agreement of observers to the promotion */

static bool is_about_leader(const struct change *c, const struct log_event *e)
{
    return e->peer == 0 || c->leader == 0 || e->peer == c->leader || e->kind == LINE_TIMES_OUT;
}

static bool fits(const struct change *c, const struct log_event *e, enum line_kind kind,
                 name_id who)
{
    const bool is_writer = who == ANYONE || (e->who == who && who != 0);
    return e->kind == kind && is_writer && is_about_leader(c, e);
}

const struct log_event *change_first(const struct change *c, enum line_kind kind, name_id who,
                                     sim_ns from, sim_ns to)
{
    const struct log_event *begin = log_seek(c->log, from), *end = log_seek(c->log, to + 1);
    for (const struct log_event *e = begin; e < end && e - begin < LINES_SEARCHED; e++)
        if (fits(c, e, kind, who))
            return e;
    return NULL;
}

const struct log_event *change_last(const struct change *c, enum line_kind kind, name_id who,
                                    sim_ns from, sim_ns to)
{
    const struct log_event *begin = log_seek(c->log, from), *end = log_seek(c->log, to + 1);
    for (const struct log_event *e = end; e > begin && end - e < LINES_SEARCHED;)
        if (fits(c, --e, kind, who))
            return e;
    return NULL;
}

static bool has(const struct change *c, enum line_kind kind, name_id who, sim_ns from)
{
    return change_first(c, kind, who, from, c->next->at) != NULL;
}

const struct log_event *change_recent(const struct change *c, enum line_kind kind, name_id who)
{
    const sim_ns at = c->next->at, floor = at - c->log->system->patience;
    const struct log_event *e = change_last(c, kind, who, floor, earlier(at + MOMENT, c->until));
    if (e == NULL || c->old == NULL)
        return e;
    for (unsigned i = 0; i < c->old->evidence_count; i++)
        if (c->old->evidence[i] == e)
            return NULL;
    return e->at > c->old->at || !story_is_change(c->story, c->old) ? e : NULL;
}

bool change_found_leader(const struct change *c, name_id who, sim_ns from)
{
    const sim_ns to = c->next->at - SECOND;
    const struct log_event *stands = change_first(c, LINE_STANDS, who, from, to);
    const struct log_event *follows = change_last(c, LINE_STEPS_DOWN, who, from, to);
    return stands != NULL && follows != NULL && stands < follows;
}

/* ---- The begin ------------------------------------------------------------------------------- */

/* Whether the line proves that the cluster has no leader, until another line says otherwise. The
 * failed election of one member does not: the others can have a leader. */
static bool proves_vacancy(const struct change *c, const struct log_event *e)
{
    if (e->kind == LINE_LEAVES || e->kind == LINE_ABORTS)
        return e->by_observer && is_about_leader(c, e);
    return e->kind == LINE_FAILS || e->kind == LINE_VACANT;
}

/* Whether the old leader was in office again. An observer that hears it stops no failover. */
static bool shows_leader(const struct change *c, const struct log_event *e)
{
    const sim_ns at = c->next->at;
    const bool has_successor = c->next->member != 0;
    if (e->kind == LINE_REJOINS) /* also if no line names that leader */
        return !has_successor || e->at <= at - SECOND;
    const bool is_sign = fits(c, e, LINE_SERVES, c->leader) || fits(c, e, LINE_FOLLOWS, ANYONE);
    const bool is_late = (has_successor && e->at >= at) || change_ended_before(c, e->at);
    if (c->leader == 0 || !is_sign || is_late)
        return false;
    if (!e->by_observer || !has_successor)
        return true;
    return change_last(c, LINE_LEAVES, ANYONE, at - FAILOVER_TAKES, e->at) == NULL
           || has(c, LINE_TIMES_OUT, ANYONE, e->at);
}

/* Goes back through the lines about trouble, until a calm period or a sign of the old leader. */
static sim_ns find_begin(const struct change *c)
{
    const sim_ns patience = c->log->system->patience;
    const sim_ns news = c->next->member != 0 ? c->next->at - AFTERMATH : c->next->at;
    sim_ns floor = c->old == NULL ? c->log->begin : c->old->at + (c->old->exact ? 1 : 0);
    /* If only an observer's timeout names the old leader, its followers lost it before that. */
    if (c->old == c->story->leaderships && c->old->shown->kind == LINE_TIMES_OUT
        && c->old->shown->by_observer)
        floor -= patience;
    sim_ns from = c->next->at;
    bool followed = false; /* somebody had a leader after this line */
    const struct log_event *begin = log_seek(c->log, floor);
    for (const struct log_event *e = log_seek(c->log, from + 1); e > begin;) {
        const bool calm = from - (--e)->at > patience;
        if (shows_leader(c, e) || e->kind == LINE_FORGETS || (calm && followed))
            break;
        followed |= e->kind == LINE_STEPS_DOWN && e->at < news;
        const bool goes_on = event_has(e, TRAIT_TROUBLE) && !calm && is_about_leader(c, e);
        if (goes_on || (!followed && proves_vacancy(c, e)))
            from = e->at;
    }
    return from;
}

/* Whether the old leader's own lines show that it had a successor before the next known leader. */
static bool met_successor(const struct change *c)
{
    const struct leadership *n = c->next;
    const bool returns = n->member == c->leader;
    const bool steps_down = c->end->kind == LINE_STEPS_DOWN && n->term == NO_TERM;
    const bool was_demoted
        = c->log->system->observer != NULL && has(c, LINE_STEPS_DOWN, c->leader, c->end->at);
    if (returns && (c->end->kind == LINE_YIELDS || steps_down || was_demoted))
        return true;
    return change_found_leader(c, c->leader, c->end->at)
           || change_first(c, LINE_TAKEOVER, c->leader, c->end->at, n->at - SECOND) != NULL;
}

/* If logs are missing, another member can have led between two known leaders. The end of the first
 * one then says nothing about the election of the second one. */
static bool may_hide_leader(const struct change *c)
{
    const struct leadership *n = c->next;
    const struct log_system *system = c->log->system;
    if (c->old == NULL || n->member == 0)
        return false;
    if (change_has_next_term(c) || leaderships_have_all_logs(c->story, n))
        return false;
    if (leaderships_skip_term(c->story, n))
        return true;
    if (!change_ended_before(c, n->at))
        return c->old->shown->kind == LINE_TIMES_OUT && system->observer == NULL
               && c->from - c->old->at > system->patience;
    const bool was_cut_off = c->log->logs == 1 && c->end->kind == LINE_LOST_QUORUM;
    if (was_cut_off && !n->exact && n->term != NO_TERM)
        return true;
    return c->from - c->end->at > system->patience || met_successor(c);
}

/* ---- The vacancy ----------------------------------------------------------------------------- */

/* The followers that were down before the last leader's process ended, and never came back. */
static uint32_t count_down(const struct change *c)
{
    uint32_t count = 0;
    if (c->next->member != 0 || !log_needs_majority(c->log))
        return 0;
    if (!has(c, LINE_CLOSED, ANYONE, c->from) && !has(c, LINE_REFUSED, ANYONE, c->from))
        return 0;
    for (uint32_t m = 1; m <= c->log->member_count; m++) {
        const struct member_span *down
            = history_span_in(&c->story->histories.of[m], MEMBER_DOWN, c->log->end, c->log->end);
        count += m != c->leader && down != NULL && down->from < c->from;
    }
    return count;
}

/* At the end of the logs, it counts only if the followers have found no leader since. */
sim_ns change_majority_lost(const struct change *c)
{
    struct timed_out timed_out = {.stopped = count_down(c)};
    const struct log_event *end = log_seek(c->log, c->next->at + 1);
    sim_ns since = TIME_NONE;
    for (const struct log_event *e = log_seek(c->log, c->from); e < end; e++) {
        const bool is_lost = timed_out_add(&timed_out, c->story, c->leader, e);
        since = is_lost ? earlier(since, e->at) : TIME_NONE;
        if (is_lost && c->next->member != 0)
            break;
    }
    return since;
}

/* The first time at which the lines prove that there was no leader; or TIME_NONE. */
static sim_ns vacancy_proven(const struct change *c)
{
    const struct log_event *vacant = change_first(c, LINE_VACANT, ANYONE, c->from, c->next->at);
    const struct log_event *fails = change_first(c, LINE_FAILS, ANYONE, c->from, c->next->at);
    const sim_ns lost = change_majority_lost(c);
    if (vacant != NULL)
        return earlier(lost, vacant->at);
    if (fails == NULL || change_last(c, LINE_REJOINS, ANYONE, fails->at, c->next->at - 1) != NULL)
        return lost;
    const struct log_event *won = change_last(c, LINE_LEADS, fails->who, c->log->begin, fails->at);
    return earlier(lost, won != NULL ? won->at : fails->at);
}

static void find_vacancy(const struct change *c)
{
    struct leadership *n = c->next;
    const bool planned = n->cause == LOG_CAUSE_TRANSFER || n->cause == LOG_CAUSE_TAKEOVER;
    const sim_ns lost = planned && n->member != 0 ? TIME_NONE : vacancy_proven(c);
    const bool is_first = c->old == NULL && n->member != 0;
    if (!n->exact && n->shown != NULL && n->shown->kind != LINE_ANNOUNCES)
        return;
    if (n->noticed == TIME_NONE && (lost == TIME_NONE || is_first))
        return;
    n->proven = lost != TIME_NONE;
    const sim_ns first_sign = n->noticed != TIME_NONE ? earlier(lost, n->noticed) : lost;
    const sim_ns begin = earlier(later(first_sign, c->old != NULL ? c->old->at : 0), n->at);
    const struct log_event *stands = change_first(c, LINE_STANDS, ANYONE, begin, n->at);
    const struct log_event *timeout = change_first(c, LINE_TIMES_OUT, ANYONE, begin, n->at);
    if (stands != NULL && log_has_all_logs(c->log))
        n->started = earlier(timeout != NULL ? timeout->at : TIME_NONE, stands->at);
    /* A single log cannot show that no other member led after its writer. */
    const bool alone = c->log->logs == 1 && c->timeout == NULL && n->member == c->leader;
    if (n->cause == LOG_CAUSE_STARTUP || (alone && !n->proven))
        return;
    n->timed = true;
    if (planned) {
        n->vacant = change_ended_before(c, n->at) ? c->end->at : TIME_NONE;
        return;
    }
    const bool may_lead_on = c->log->system->slow_stop && n->at - begin > LINE_DELAY;
    n->vacant_late = n->cause == LOG_CAUSE_STOP ? may_lead_on : n->cause != LOG_CAUSE_OUTBID;
    n->vacant = n->vacant_late && begin >= n->at ? TIME_NONE : begin;
}

/* ---- Each change ----------------------------------------------------------------------------- */

/* A timeout proves something only if its writer then won. Observers time out for the winner. */
static const struct log_event *find_timeout(const struct change *c)
{
    const sim_ns at = c->next->at;
    const struct log_event *own = change_last(c, LINE_TIMES_OUT, c->next->member, c->from, at);
    const struct log_event *any = change_last(c, LINE_TIMES_OUT, ANYONE, c->from, at);
    if (own != NULL || any == NULL)
        return own;
    return any->by_observer || change_majority_lost(c) != TIME_NONE ? any : NULL;
}

static struct change begin_change(const struct story *s, struct leadership *next, sim_ns until)
{
    struct change c = {s, s->log, next, story_before(s, next), .until = until};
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
    struct leadership *n = c->next;
    /* An observer that got another address has not seen how that member came to lead. */
    const bool is_hearsay = n->member != 0 && !n->exact && n->shown->kind != LINE_ANNOUNCES;
    if (c->old != NULL && is_hearsay) {
        change_cite(c, change_last(c, LINE_FORGETS, ANYONE, c->old->at, n->at));
        if (n->evidence_count > 0)
            return;
    }
    if (may_hide_leader(c)) {
        change_cite(c, c->end);
        c->from = n->trouble = later(c->from, n->at - AFTERMATH);
        c->leader = n->predecessor = 0;
        c->end = NULL;
    }
    c->timeout = find_timeout(c);
    if (!change_find_cause(c)) {
        change_cite(c, c->end);
        change_cite(c, change_last(c, LINE_TIMES_OUT, ANYONE, c->from, n->at));
        change_cite(c, change_last(c, LINE_CLOSED, ANYONE, c->from, n->at));
        change_cite(c, change_recent(c, LINE_STORE_ERROR, ANYONE));
    }
    find_vacancy(c);
}

/* ---- The end of the logs --------------------------------------------------------------------- */

/* The leader is down, or it writes nothing more while another member keeps missing it. */
static bool is_deserted(const struct change *c)
{
    static const enum line_kind kinds[] = {LINE_REFUSED, LINE_SEEKS, LINE_LACKS};
    const sim_ns end = c->log->end;
    if (history_span_in(&c->story->histories.of[c->leader], MEMBER_DOWN, end, end) != NULL)
        return true;
    if (c->leader == 0 || c->log->system->observer != NULL)
        return false;
    const sim_ns from = later(c->from, c->log->members[c->leader].last) + AFTERMATH;
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        const struct log_event *e = change_last(c, kinds[i], ANYONE, from, end);
        if (e != NULL && !has(c, LINE_STEPS_DOWN, e->who, e->at))
            return true;
    }
    return false;
}

/* A follower has timed out, has found no leader since, and no other log contradicts it. */
static bool is_searching(const struct change *c, const struct log_event *timeout)
{
    if (timeout == NULL || has(c, LINE_STEPS_DOWN, timeout->who, timeout->at))
        return false;
    const bool repeats
        = change_last(c, LINE_TIMES_OUT, timeout->who, c->from, timeout->at - 1) != NULL;
    const bool leader_is_quiet = c->log->members[c->leader].last < c->from;
    return c->log->logs <= 1 || (repeats && leader_is_quiet && !timeout->by_observer);
}

static void explain_ending(struct story *s)
{
    static const enum line_kind hints[]
        = {LINE_VACANT, LINE_TIMES_OUT, LINE_CLOSED,    LINE_TRANSFER,  LINE_STANDS,
           LINE_FAILS,  LINE_REFUSED,   LINE_NO_ANSWER, LINE_UNHEALTHY, LINE_STORE_ERROR,
           LINE_ABORTS, LINE_BLOCKED,   LINE_SEEKS,     LINE_LACKS};
    const sim_ns end = s->log->end;
    struct leadership *n = &s->ending;
    *n = (struct leadership){.term = NO_TERM, .at = end};
    struct change c = begin_change(s, n, end);
    if (s->clocks_differ)
        return;
    const struct log_event *timeout = change_last(&c, LINE_TIMES_OUT, ANYONE, c.from, end);
    /* An excerpt can begin after the timeouts, when the observers already agree. */
    const struct log_event *left = change_last(&c, LINE_LEAVES, ANYONE, c.from, end);
    const bool abandoned = timeout == NULL && left != NULL && left->by_observer
                           && !has(&c, LINE_ANNOUNCES, ANYONE, left->at);
    const bool is_missed = abandoned || is_searching(&c, timeout) || is_deserted(&c);
    s->leaderless = c.old == NULL || c.end != NULL || is_missed || vacancy_proven(&c) != TIME_NONE;
    if (!s->leaderless)
        return;
    explain(&c);
    const sim_ns from = c.old != NULL ? c.from : s->log->begin;
    for (size_t i = 0; i < sizeof hints / sizeof *hints && n->cause == LOG_CAUSE_UNKNOWN; i++) {
        const struct log_event *e = change_last(&c, hints[i], ANYONE, from, end);
        change_cite(&c, e);
        n->decisive = n->decisive != NULL ? n->decisive : e;
    }
    if (abandoned && n->decisive == NULL)
        change_cite(&c, n->decisive = left);
}

void changes_explain(struct story *s)
{
    for (uint32_t i = 0; i < s->leadership_count; i++) {
        struct leadership *next = &s->leaderships[i];
        struct change c
            = begin_change(s, next, story_after(s, next) != &s->ending ? next[1].at : s->log->end);
        if (!s->clocks_differ && (i > 0 || next->exact))
            explain(&c);
        change_cite(&c, next->shown);
    }
    explain_ending(s);
}
