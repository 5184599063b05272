/* A pause, a cut and a slow disk can leave the same lines. Finds those that a change allows. */
#include "analysis/logs/story/story.h"

struct campaign campaign_before(const struct story *s, const struct leadership *c)
{
    const struct leadership *old = story_before(s, c);
    struct campaign found = {0};
    if (old == NULL || c->cause != LOG_CAUSE_OUTBID)
        return found;
    const struct log_event *begin = log_seek(s->log, old->at + 1);
    for (const struct log_event *e = log_seek(s->log, earlier(old->end->at, c->at)); e > begin;) {
        e--;
        if (e->who == old->member || (found.first != NULL && e->who != found.first->who))
            continue;
        if (found.first != NULL
            && (e->kind == LINE_FOLLOWS || found.first->at - e->at > s->system->patience))
            break;
        if (e->kind == LINE_STANDS || e->kind == LINE_TIMES_OUT)
            found.first = e;
        found.candidacies += e->kind == LINE_STANDS;
    }
    return found;
}

static bool others_miss_the_store(const struct story *s, const struct log_event *loss)
{
    const sim_ns reach = timing_at(s, loss->who, 0, loss->at).lease;
    const struct log_event *end = log_seek(s->log, loss->at + reach / 2 + 1);
    for (const struct log_event *e = log_seek(s->log, loss->at - reach); e < end; e++)
        if (e->kind == LINE_STORE_ERROR && e->who != loss->who)
            return true;
    return s->log->store_stall.number > 0;
}

/* The old leader's span in which the others could not reach it, although it had written a line
 * after they lost it; or NULL. */
static const struct member_span *find_cut(const struct story *s, const struct leadership *c)
{
    const struct leadership *old = story_before(s, c);
    const struct history *h = &s->histories.of[c->predecessor];
    const struct member_span *span
        = history_span_in(h, MEMBER_UNREACHABLE, c->noticed, c->at + s->system->patience);
    if (span == NULL)
        return NULL;
    struct member_span since_end = *span;
    if (old->end != NULL && !event_is_start(old->end)
        && span->from - old->end->at < s->system->patience / 2)
        since_end.quiet_until = earlier(span->quiet_until, old->end->at);
    return history_was_running(&since_end) ? span : NULL;
}

static void allow(struct leadership *c, enum possible_fault fault, bool is_possible)
{
    if (is_possible && c->possible == 0)
        c->likeliest = fault;
    c->possible |= (unsigned) is_possible << fault;
}

void possible_faults_find(const struct story *s, struct leadership *c)
{
    const struct leadership *old = story_before(s, c);
    const bool is_silence = c->cause == LOG_CAUSE_SILENCE && c->stall == NULL;
    const bool may_be_leader
        = c->cause != LOG_CAUSE_OUTBID || campaign_before(s, c).candidacies < 2;
    if (c->cause == LOG_CAUSE_QUORUM && story_shortage_before(s, c) != NULL)
        return;
    if (!is_silence && !story_gave_up(c) && c->cause != LOG_CAUSE_OUTBID)
        return;
    c->cut = c->cause != LOG_CAUSE_LEASE ? find_cut(s, c) : NULL;
    const bool may_stall = may_be_leader && c->cut == NULL && !c->overlap.prevents_outage;
    const bool lease = c->cause == LOG_CAUSE_LEASE;
    allow(c, POSSIBLE_FOLLOWER_CUT, c->cause == LOG_CAUSE_OUTBID);
    allow(c, POSSIBLE_STORE, lease && old->end != NULL && others_miss_the_store(s, old->end));
    allow(c, POSSIBLE_PAUSE, may_stall && is_silence);
    allow(c, POSSIBLE_CUT, may_be_leader);
    allow(c, POSSIBLE_PAUSE, may_stall);
    allow(c, POSSIBLE_STORE, lease);
    /* Systems log only very slow syncs, so the lack of such a line rules nothing out. */
    allow(c, POSSIBLE_DISK_STALL, may_stall && !story_gave_up(c) && log_needs_majority(s->log));
    allow(c, POSSIBLE_OTHERS_LOST, c->cause == LOG_CAUSE_QUORUM && c->cut == NULL);
    /* A lost machine closes no connection. Only a later line of the process rules it out. */
    const bool would_show_start
        = !s->system->quiet_start && s->members[c->predecessor].first < c->noticed;
    const bool ran_on
        = would_show_start && old != NULL && old->end != NULL && !event_is_start(old->end);
    allow(c, POSSIBLE_CRASH, may_stall && is_silence && (c->predecessor == 0 || !ran_on));
}
