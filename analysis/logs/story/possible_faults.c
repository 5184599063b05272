/* A pause, a cut and a slow disk can leave the same lines. Finds those that a change allows. */
#include "analysis/logs/story/parts.h"

struct campaign campaign_before(const struct leadership *c)
{
    const struct leadership *old = c->old;
    struct campaign found = {0};
    if (c->cause != LOG_CAUSE_OUTBID)
        return found;
    const struct log_event *begin = log_seek(c->log, old->at + 1);
    for (const struct log_event *e = log_seek(c->log, earlier(c->loss->at, c->at)); e > begin;) {
        e--;
        if (e->who == old->member || (found.first != NULL && e->who != found.first->who))
            continue;
        if (found.first != NULL
            && (e->kind == LINE_FOLLOWS || found.first->at - e->at > c->log->system->patience))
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

static bool is_store_away(const struct story *s, const struct leadership *c)
{
    const sim_ns at = c->loss->at, reach = timing_at(s, c->predecessor, 0, at).lease;
    return others_miss_store(c, at - reach, at + reach / 2) || s->log->store_stall.number > 0;
}

/* Whether the old leader's process wrote a line after the others had lost it. */
static bool wrote_on(const struct story *s, const struct leadership *c)
{
    if (!event_is(c->loss, STARTING_KINDS))
        return s->histories->of[c->predecessor].last_line >= c->noticed;
    return log_first(c->log, UINT64_MAX, c->predecessor, 0, c->noticed, c->loss->at - SECOND);
}

/* The old leader's span in which the others could not reach it, although it had written a line
 * after they lost it; or NULL. */
static const struct member_span *find_cut(const struct story *s, const struct leadership *c)
{
    const struct history *h = &s->histories->of[c->predecessor];
    const struct member_span *span
        = history_span_in(h, MEMBER_UNREACHABLE, c->noticed, c->at + s->system->patience);
    /* The span can have begun long before, with one witness that was cut off itself. */
    if (span == NULL || (span->from < c->noticed && !wrote_on(s, c)))
        return NULL;
    struct member_span since_end = *span;
    if (event_is(c->loss, ~STARTING_KINDS) && span->from - c->loss->at < s->system->patience / 2)
        since_end.quiet_until = earlier(span->quiet_until, c->loss->at);
    return history_was_running(&since_end) ? span : NULL;
}

/* Whether a majority missed the old leader, and elected another one meanwhile. Members that are cut
 * off themselves miss it, too. */
static bool others_stay_together(const struct story *s, const struct leadership *c)
{
    if (c->cut == NULL || c->cut->witnesses.count < s->log->majority)
        return false;
    return c->member != 0 && c->member != c->predecessor && c->at < c->cut->to;
}

static void allow(struct leadership *c, enum possible_fault fault, bool is_possible)
{
    if (is_possible && c->possible == 0)
        c->likeliest = fault;
    c->possible |= (unsigned) is_possible << fault;
}

void change_find_possible_faults(const struct story *s, struct leadership *c)
{
    const bool is_silence = c->cause == LOG_CAUSE_SILENCE && c->stall == NULL;
    const bool may_be_leader = c->rule != RULE_disruption && campaign_before(c).candidacies < 2;
    if (c->cause == LOG_CAUSE_QUORUM && c->shortage != NULL)
        return;
    if (!is_silence && !change_gave_up(c) && c->cause != LOG_CAUSE_OUTBID)
        return;
    c->cut = c->cause != LOG_CAUSE_LEASE ? find_cut(s, c) : NULL;
    const bool may_stall = may_be_leader && c->cut == NULL && !c->is_seamless;
    const bool lease = c->cause == LOG_CAUSE_LEASE;
    allow(c, POSSIBLE_FOLLOWER_CUT, c->cause == LOG_CAUSE_OUTBID);
    allow(c, POSSIBLE_STORE, lease && is_store_away(s, c));
    allow(c, POSSIBLE_PAUSE, may_stall && is_silence);
    allow(c, POSSIBLE_CUT, may_be_leader);
    allow(c, POSSIBLE_PAUSE, may_stall);
    allow(c, POSSIBLE_STORE, lease);
    /* Systems log only very slow syncs, so the lack of such a line rules nothing out. */
    allow(c, POSSIBLE_DISK_STALL, may_stall && !change_gave_up(c) && s->log->needs_majority);
    allow(c, POSSIBLE_OTHERS_LOST, c->cause == LOG_CAUSE_QUORUM && !others_stay_together(s, c));
    /* A lost machine closes no connection. Only a later line of the process rules it out. */
    const bool would_show_start
        = !s->system->quiet_start && s->members[c->predecessor].first < c->noticed;
    const bool ran_on = would_show_start && event_is(c->loss, ~STARTING_KINDS);
    allow(c, POSSIBLE_CRASH, may_stall && is_silence && !ran_on);
}
