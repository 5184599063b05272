/* Divides the timeline into periods, and sums up downtime and split brain. Problems and unknown
 * periods are placed first, and the leaderships fill the rest. */
#include <stdlib.h>

#include "analysis/operate/logs/timeline/parts.h"

static void find_refusal(const struct log_timeline *t, struct period *p)
{
    /* A refusal matters only if it delayed the next leader. */
    const struct log_event *end = log_seek(t->log, p->to - (p->open ? 0 : HANDOVER) + 1);
    const struct log_event *last = NULL;
    struct timed_out timed_out = {0};
    for (const struct log_event *e = log_seek(t->log, p->from); e < end; e++) {
        const enum log_refusal refusal = log_pattern(t->log, e)->refusal;
        const uint32_t before = timed_out.count;
        (void) timed_out_add(&timed_out, t->log, 0, e);
        /* Only a member's next timeout shows that its election failed. */
        if (timed_out.count > before || refusal < p->reason || refusal == REFUSAL_NONE)
            continue;
        if (refusal == REFUSAL_VOTES && e->at < period_certain_from(t, p))
            continue; /* the others can have had a leader */
        if (refusal > p->reason) {
            p->refusal = e;
            p->failures = 0;
        }
        p->reason = refusal;
        p->failures += e->kind != LINE_BLOCKED;
        last = e;
    }
    cite(&p->evidence, p->refusal);
    cite(&p->evidence, last);
}

/* ---- Changes --------------------------------------------------------------------------------- */

/* Whether a log that would report a new leader goes on until the end, and its last candidate has
 * not become a follower. Some followers do not name their leader. */
static bool search_goes_on(const struct log_timeline *t, const struct leadership *c)
{
    bool is_reported = false, stands = false, is_over = false;
    for (const struct log_event *e = log_seek(t->log, c->onset); e < t->log->events_end; e++) {
        const bool can_tell = e->who != c->predecessor || event_is(e, KIND(VACANT) | KIND(FAILS));
        const bool searches = event_is(e, KIND(STANDS) | KIND(TIMES_OUT));
        is_reported |= can_tell && log_file_end(t->log, e) >= t->log->end - t->system->max_gap;
        is_over = stands && !searches && (is_over || e->kind == LINE_STEPS_DOWN);
        stands |= searches;
    }
    return is_reported && !is_over;
}

/* At the end, a member without a log may have taken over. */
static bool is_vacant(const struct log_timeline *t, const struct leadership *c)
{
    if (c->outage.estimate == TIME_NONE || c->member != 0)
        return c->outage.estimate != TIME_NONE;
    const bool is_listed = t->log->listed > 0;
    const bool fails = FIRST(c, KIND(FAILS), ANYONE, c->onset, c->at) != NULL;
    const bool is_certain = c->proven ? knows_majority(t) || fails : is_listed && !t->partial;
    return is_certain && search_goes_on(t, c);
}

/* The last instant at which lines show that the leader before `c` leads. */
static sim_ns find_last_sign(const struct leadership *c)
{
    const struct leadership *old = c->old;
    if (old == NULL)
        return c->log->begin;
    /* A leader that resumes steps down when it hears of a successor that began long ago. */
    const bool is_vague = c->cause == LOG_CAUSE_UNKNOWN || c->cause == LOG_CAUSE_QUORUM;
    const bool may_have_woken = c->member != 0 && !c->exact && is_vague;
    const sim_ns latest = may_have_woken ? c->at - HANDOVER : c->at;
    if (event_is(old->end, ~KIND(STARTS)) && old->end->at <= latest)
        return old->end->at;
    if (c->member == 0 && c->onset < c->at)
        return c->onset;
    return later(outage_last_sign(old, c->at), old->at);
}

static void add_change(struct log_timeline *t, const struct leadership *c)
{
    struct period p = {is_vacant(t, c) ? PERIOD_NO_LEADER : PERIOD_UNKNOWN,
                       PERIOD_OF_CHANGE,
                       find_last_sign(c),
                       c->outage.end,
                       c,
                       c->member == 0,
                       .outage = c->outage};
    const sim_ns last_sign = p.from;
    if (p.state == PERIOD_NO_LEADER || (c->outage.estimate != TIME_NONE && c->vacant == TIME_NONE))
        p.from = p.to - c->outage.estimate;
    else if (c->vacant != TIME_NONE)
        p.from = c->vacant;
    else if (c->old != NULL && c->timed)
        p.from = c->at; /* the old leader stayed until its successor began */
    /* If the leader's log ends before a member lost it, nothing shows that it remained leader. */
    const bool is_silent
        = c->predecessor != 0 && t->histories->of[c->predecessor].last_line < last_sign;
    if (p.open && p.state == PERIOD_UNKNOWN && is_silent)
        p.from = earlier(p.from, last_sign);
    if (c->predecessor == 0 && last_sign < p.from)
        period_add(t, (struct period){PERIOD_UNKNOWN, PERIOD_OF_GAP, last_sign, .to = p.from});
    cite(&p.evidence, c->decisive);
    period_add(t, p);
}

/* ---- The sequence ---------------------------------------------------------------------------- */

static int by_begin(const void *left, const void *right)
{
    const struct period *a = left, *b = right;
    ORDER_BY(a->from, b->from);
    ORDER_BY(a->state, b->state);
    ORDER_BY(a->to, b->to);
    ORDER_BY(a->evidence.list[0], b->evidence.list[0]);
    return 0;
}

/* A single short log proves a leader only up to the last line that names it before a timeout. */
static const struct log_event *last_naming(const struct log_timeline *t, const struct leadership *c,
                                           sim_ns from, sim_ns to)
{
    const struct log_event *miss = log_first(t->log, KIND(TIMES_OUT), ANYONE, 0, from, to);
    return log_last(t->log, JOINING_KINDS, ANYONE, c->member, from + 1, miss ? miss->at : to);
}

/* From when on the lines show that the member leads. A line about its loss shows only that it had
 * led, so then it must log the end of its leadership, or a later line must name it. */
static sim_ns leads_from(const struct leadership *c, sim_ns to)
{
    const bool is_shown_by_loss
        = event_is(c->shown, KIND(TIMES_OUT) | KIND(LEAVES) | KIND(DEPOSES));
    if (!is_shown_by_loss || event_is(c->end, ~STARTING_KINDS))
        return c->at;
    const struct log_event *e = log_first(c->log, JOINING_KINDS, ANYONE, c->member, c->at, to);
    return e != NULL ? e->at : to;
}

/* Fills the time from `now` to `to` with the leaderships from *c on. */
static void fill(struct log_timeline *t, const struct leadership **c, sim_ns now, sim_ns to)
{
    while (now < to && *c < t->ending) {
        while (*c + 1 < t->ending && (*c)[1].at <= now)
            ++*c;
        sim_ns end = *c + 1 < t->ending ? earlier((*c)[1].at, to) : to;
        const bool is_in_gap = t->ends_after_gap && end == t->log->end;
        const bool is_scarce = is_in_gap || (t->log->logs <= 1 && timeline_is_short(t));
        const struct log_event *sign = is_scarce ? last_naming(t, *c, now, end) : NULL;
        end = sign != NULL ? sign->at : end;
        const sim_ns proven = is_scarce && sign == NULL ? end : leads_from(*c, end);
        end = now < proven ? proven : end;
        period_add(t, (struct period){now < proven ? PERIOD_UNKNOWN : PERIOD_LEADER,
                                      PERIOD_OF_LEADERSHIP, now, end, *c, end == t->log->end,
                                      .evidence = {{(*c)->shown}, .count = 1}});
        now = end;
    }
}

static void arrange(struct log_timeline *t, struct period *list, uint32_t count)
{
    const struct leadership *c = t->leaderships;
    qsort(list, count, sizeof *list, by_begin);
    sim_ns now = count > 0 ? earlier(list->from, t->log->begin) : t->log->begin;
    for (struct period *p = list; p < list + count; p++) {
        /* An outage within one whole second has no length, but counts. */
        const bool is_empty = p->to <= p->from && p->state != PERIOD_NO_LEADER && !p->open;
        if (p->state == PERIOD_UNKNOWN && p + 1 < list + count && p[1].state != PERIOD_UNKNOWN)
            p->to = earlier(p->to, p[1].from); /* what is known counts more */
        if (is_empty || p->to < now || (p->to == now && p->from < now))
            continue;
        fill(t, &c, now, p->from);
        p->from = c < t->ending ? later(p->from, now) : now;
        p->leadership = p->leadership != NULL ? p->leadership : c;
        period_add(t, *p);
        now = p->to;
    }
    fill(t, &c, now, t->log->end);
}

/* ---- Reasons and sums ------------------------------------------------------------------------ */

static void find_reasons(struct log_timeline *t, struct period *p)
{
    struct leadership *c = t->leaderships + (p->leadership - t->leaderships);
    /* The members of a new cluster need a while until they can lead. */
    const bool is_early = c->at - t->log->begin < t->system->max_gap;
    const bool founds = c->old == NULL && c->exact && !c->timed && is_early;
    const bool is_change = p->kind == PERIOD_OF_CHANGE && c->cause != LOG_CAUSE_STARTUP && !founds;
    if (is_change || p->kind == PERIOD_OF_LAPSE)
        find_refusal(t, p);
    for (unsigned i = 0; i < c->evidence.count && p->kind == PERIOD_OF_CHANGE; i++)
        cite(&p->evidence, c->evidence.list[i]);
    const bool lacks_leader = p->open ? t->sole_reporter == 0 : p->state == PERIOD_NO_LEADER;
    if (!is_change || !lacks_leader || !USES(t->log, shortage))
        return;
    const sim_ns longest
        = t->without_quorum != NULL ? t->without_quorum->to - t->without_quorum->from : -1;
    c->quorum_loss = quorum_loss_in(t, p);
    if (c->quorum_loss != NULL && (p->open || p->to - p->from > longest))
        t->without_quorum = p;
}

static void add_to_totals(struct log_timeline *t, const struct period *p)
{
    struct problem *h
        = &t->problems.of[p->state == PERIOD_NO_LEADER ? PROBLEM_OUTAGE : PROBLEM_SPLIT_BRAIN];
    const double length = (double) (p->to - p->from) / 1e9;
    h->runs = 1;
    h->count++;
    h->seconds += length;
    h->unfinished += p->open;
    if (p->open)
        h->remaining = length;
    else if (length > h->longest)
        h->longest = length;
    if (p->state != PERIOD_NO_LEADER)
        return;
    struct outage *total = &t->total;
    const bool is_bounded = total->max != TIME_NONE && p->outage.max != TIME_NONE;
    total->estimate += p->to - p->from;
    total->ambiguous |= p->outage.ambiguous;
    total->guessed |= p->outage.guessed;
    total->excludes_hang |= p->outage.excludes_hang;
    total->min += earlier(p->outage.min, p->to - p->from);
    total->max = is_bounded && total->max < 100000 * HOUR ? total->max + p->outage.max : TIME_NONE;
}

/* Many programs exit when they lose their lease, and many excerpts end with that line. A leader
 * that yields to a better candidate has a successor. */
static bool early_end(const struct log_timeline *t)
{
    const struct leadership *c = t->ending;
    const bool is_stuck = c->quorum_loss != NULL || t->last->refusal != NULL;
    const bool is_logged = c->rule != RULE_NONE && c->decisive == c->loss && !c->inferred;
    const bool is_old = c->noticed != TIME_NONE && c->at - c->noticed >= failover_time_max(t);
    const bool is_recent = c->cause != LOG_CAUSE_STOP && !is_old;
    return is_logged && !is_stuck && (is_recent || c->cause == LOG_CAUSE_TAKEOVER);
}

static void count_changes(struct log_timeline *t)
{
    t->changes = t->ends_in_change = USES(t->log, early_end) && early_end(t);
    for (const struct leadership *c = t->leaderships; c < t->ending; c++) {
        t->restarts += is_leader_restart(c);
        t->changes += is_leader_change(c) && !is_leader_restart(c);
        t->repeats += c->old != NULL && !is_leader_restart(c) && c->predecessor == c->member;
        t->untimed += is_leader_change(c) && !c->timed;
    }
    t->problems.runs = 1;
    t->problems.of[PROBLEM_LEADER_CHANGES].count = t->changes;
    t->problems.of[PROBLEM_LEADER_CHANGES].runs = t->changes > 0;
    t->problems.of[PROBLEM_LEADER_CHANGES].same_leader = t->partial ? 0 : t->repeats;
    const bool is_long = t->last->to - t->last->from >= failover_time_max(t);
    t->stays_leaderless = t->leaderless && !t->ends_in_change && (is_long || t->changes == 0);
    if (t->log->logs <= 1 && t->leaderless && !t->ends_in_change && t->ending->decisive != NULL)
        t->sole_reporter = t->ending->decisive->who;
    /* An unknown period begins when the first member loses the leader. The cluster is known to lack
     * one only once the last member has lost it. */
    const struct presence *all = t->leaderless ? presences_until(t->log, t->log->end) : NULL;
    t->leaderless_since = t->last->from;
    for (uint32_t m = 1; all != NULL && m <= t->log->member_count; m++)
        if (t->last->state == PERIOD_UNKNOWN && all[m].joined <= t->last->from)
            t->leaderless_since = later(t->leaderless_since, all[m].left);
}

void periods_find(struct log_timeline *t)
{
    for (const struct leadership *c = t->leaderships; c < t->ending + t->leaderless; c++)
        if (!c->is_seamless)
            add_change(t, c);
    if (t->clocks_differ) {
        t->period_count = 0;
        period_add(t, (struct period){PERIOD_UNKNOWN, PERIOD_OF_GAP, t->log->begin, t->log->end,
                                      .open = true});
    }
    struct period *const problems = t->periods;
    const uint32_t count = t->period_count;
    t->periods = NULL;
    t->period_count = 0;
    arrange(t, problems, count);
    if (t->periods != NULL)
        free(problems);
    else
        t->periods = problems;
    for (struct period *p = t->periods; p < t->periods + t->period_count; p++) {
        find_reasons(t, p);
        if (p->state == PERIOD_NO_LEADER || p->state == PERIOD_TWO_LEADERS)
            add_to_totals(t, p);
        t->last = p;
    }
    count_changes(t);
}
