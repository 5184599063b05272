/* Finds what else the logs show: warning signs, unavailable members, and hints where to look. Each
 * rule fills in one finding, or returns false. */
#include "analysis/operate/logs/timeline/parts.h"

#define FOR_EACH_REMARK(m, t)                                                                      \
    for (const struct log_remark *m = (t)->log->remarks.list; m < (t)->log->remarks.end; m++)
#define FOR_EACH_SPAN(span, t)                                                                     \
    for (const struct member_span *span = (t)->histories->spans;                                   \
         span < (t)->histories->spans + (t)->histories->count; span++)

static bool take_event(struct finding *f, const struct log_timeline *t, const struct log_event *e)
{
    if (e != NULL && f->event == NULL) {
        f->event = e;
        f->from = e->at;
        f->file = t->log->segments[e->segment].file;
        f->line = e->line;
    }
    if (e != NULL) {
        f->to = e->at;
        member_list_add(&f->who, e->who);
    }
    return e != NULL;
}

/* ---- Warning signs --------------------------------------------------------------------------- */

static bool store_errors(const struct log_timeline *t, struct finding *f)
{
    for (const struct log_event *e = t->log->events; e < t->log->events_end; e++) {
        if (e->kind != LINE_STORE_ERROR)
            continue;
        const struct leadership *now = timeline_leadership_at(t, e->at);
        const struct leadership *next = now != NULL ? now + 1 : t->ending;
        const sim_ns near = t->system->max_gap;
        const bool precedes_loss = next->cause == LOG_CAUSE_LEASE && next->noticed - e->at < near;
        const bool follows_change = now != NULL && is_leader_change(now) && e->at - now->at < near;
        if (!precedes_loss && !follows_change)
            (void) take_event(f, t, e);
    }
    /* Some members log their status in each loop. A long gap before the failure can be a stall. */
    const struct log_event *status
        = f->event != NULL ? log_last(t->log, UINT64_MAX, f->event->who, 0, 0, f->from - 1) : NULL;
    if (event_is(status, KIND(SERVES) | KIND(FOLLOWS)) && f->from - status->at > t->timing.timeout)
        f->silence = f->from - status->at;
    return f->event != NULL;
}

static bool lasting_absence(const struct log_timeline *t, struct finding *f)
{
    FOR_EACH_SPAN (span, t) {
        const bool is_recent
            = t->log->end - span->to < failover_time_max(t) && span->to - span->from > SECOND;
        if (t->leaderless || !is_recent || span->state == MEMBER_DOWN || !absence_matters(t, span))
            continue;
        const bool was_replaced
            = absence_ends_leadership(t, span) && t->ending->old->member != span->member;
        if (!was_replaced && history_return(&t->histories->of[span->member], span) == TIME_NONE)
            f->span = span;
    }
    return f->span != NULL;
}

/* Whether this member, or ANYONE, started or was away at about this time. */
static bool is_explained(const struct log_timeline *t, name_id member, sim_ns at)
{
    const sim_ns near = failover_time_max(t);
    FOR_EACH_SPAN (span, t) {
        const bool starts = span->state == MEMBER_UP && span->first->kind == SEEN_START;
        const sim_ns end = starts ? span->from : span->to;
        const bool is_near = span->from - near <= at && at <= end + near;
        if ((starts || span->state > MEMBER_UP) && is_near
            && (member == ANYONE || member == span->member))
            return true;
    }
    return false;
}

/* Whether the writer found a leader later, or the timeline has a problem anyway. */
static bool has_outcome(const struct log_timeline *t, const struct log_event *e)
{
    const uint64_t joins = JOINING_KINDS | KIND(STEPS_DOWN);
    return timeline_has_problem(t)
           || log_first(t->log, joins, e->who, 0, e->at, t->log->end) != NULL;
}

static bool stray_election(const struct log_timeline *t, struct finding *f)
{
    const uint64_t kinds = KIND(TIMES_OUT) | KIND(STANDS) | KIND(SEEKS) | KIND(LEAVES) | KIND(LACKS)
                           | KIND(DEPOSES) | KIND(RIVAL);
    for (const struct period *p = t->periods; p < t->periods + t->period_count; p++) {
        const struct leadership *c = p->leadership;
        if (p->kind != PERIOD_OF_LEADERSHIP || timeline_has_warning_sign(t))
            continue;
        const bool was_elected = c->exact || is_leader_change(c);
        const bool is_lost = c + 1 < t->ending || t->leaderless;
        const sim_ns from = was_elected ? later(p->from, c->ready + failover_time_max(t)) : p->from;
        const struct log_event *end
            = log_seek(t->log, is_lost ? earlier(p->to, c[1].onset) - HANDOVER : p->to + p->open);
        for (const struct log_event *e = log_seek(t->log, from); e < end; e++)
            if (event_is(e, kinds) && !(is_explained(t, e->who, e->at) && has_outcome(t, e)))
                return take_event(f, t, e);
    }
    return false;
}

static bool unknown_warning(const struct log_timeline *t, struct finding *f)
{
    const struct log_remark *best = NULL;
    if (timeline_has_problem(t) || t->log->is_excerpt)
        return false;
    FOR_EACH_REMARK (m, t) {
        const bool is_more = m->is_of_election && (best == NULL || m->count > best->count);
        if (is_more && !(is_explained(t, ANYONE, m->first) && is_explained(t, ANYONE, m->last)))
            best = m;
    }
    if (best != NULL)
        finding_add_remark(f, best);
    return best != NULL;
}

/* ---- The election ---------------------------------------------------------------------------- */

static bool foreign_stall(const struct log_timeline *t, struct finding *f)
{
    (void) take_event(f, t, &t->log->store_stall);
    return f->event->number > 0;
}

static bool failed_request(const struct log_timeline *t, struct finding *f)
{
    for (const struct log_event *e = t->log->events; e < t->log->events_end; e++) {
        const struct log_event *request = log_failed_request(t->log, e);
        const struct leadership *c = request != NULL ? timeline_leadership_at(t, e->at) : NULL;
        if (c == NULL || c->member != request->peer)
            continue;
        const bool was_lost = (c + 1 < t->ending || t->leaderless) && c[1].onset <= e->at;
        if (!was_lost && (c->end == NULL || c->end->at > e->at)) {
            member_list_add(&f->whom, c->member);
            return take_event(f, t, e);
        }
    }
    return false;
}

/* ---- Members --------------------------------------------------------------------------------- */

static bool is_reported(const struct log_timeline *t, const struct member_span *span)
{
    for (unsigned i = 0; i < t->finding_count; i++)
        if (t->findings[i].span == span)
            return true;
    return !absence_matters(t, span) || t->without_quorum != NULL;
}

static bool is_longer(const struct member_span *span, const struct member_span *than)
{
    return than == NULL || span->to - span->from > than->to - than->from;
}

/* If the logs show a worse problem, only a member that stays unavailable or flaps is reported. */
static bool absent_member(const struct log_timeline *t, struct finding *f)
{
    for (uint32_t m = 1; m <= t->log->member_count; m++) {
        const struct history *h = &t->histories->of[m];
        const struct member_span *worst = NULL;
        uint32_t times[MEMBER_DOWN + 1] = {0};
        for (const struct member_span *span = h->spans; span < h->spans_end; span++) {
            times[span->state] += absence_matters(t, span);
            if (!is_reported(t, span) && !absence_ends_leadership(t, span)
                && is_longer(span, worst))
                worst = span;
        }
        if (worst == NULL || !is_longer(worst, f->span))
            continue;
        const bool stays = worst->to == t->log->end || worst->state == MEMBER_NEVER_JOINED;
        if (!timeline_has_problem(t) || stays || times[worst->state] > 2)
            *f = (struct finding){f->rule, .count = times[worst->state], .span = worst};
    }
    return f->span != NULL;
}

static bool idle_member(const struct log_timeline *t, struct finding *f)
{
    const struct presence *all = t->leaderless ? presences_until(t->log, t->log->end) : NULL;
    for (uint32_t m = 1; all != NULL && m <= t->log->member_count; m++)
        if (event_is(all[m].latest, KIND(STARTS)) && all[m].latest->at + NEAR < t->log->end)
            (void) take_event(f, t, all[m].latest);
    return f->event != NULL;
}

static bool lost_voters(const struct log_timeline *t, struct finding *f)
{
    FOR_EACH_REMARK (m, t)
        if (m->is_open && t->stays_leaderless && t->ending->quorum_loss == NULL
            && log_error(t->log, m))
            finding_add_remark(f, m);
    return f->remark != NULL && (t->last->refusal == NULL || t->last->reason == REFUSAL_VOTES);
}

void findings_collect(struct log_timeline *t)
{
#define FINDING_RULE_ROW(name, sentence) {name, RULE_##name},
    static const struct {
        bool (*finds)(const struct log_timeline *t, struct finding *f);
        enum log_rule rule;
    } rules[] = {FINDING_RULES(FINDING_RULE_ROW)};
    for (size_t i = 0; i < sizeof rules / sizeof *rules && !t->clocks_differ; i++) {
        struct finding f = {.rule = rules[i].rule};
        const bool matters = !t->is_misconfigured || f.rule == RULE_foreign_stall;
        sim_assert(t->finding_count < FINDINGS_MAX);
        if (matters && f.rule != t->log->without && rules[i].finds(t, &f))
            t->findings[t->finding_count++] = f;
    }
}
