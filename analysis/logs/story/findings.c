/* Finds what else the logs show: warning signs, members that were away, and where to look. Each
 * rule fills in one finding, or returns false. */
#include "analysis/logs/story/parts.h"

#define FOR_EACH_REMARK(m, s)                                                                      \
    for (const struct log_remark *m = (s)->log->remarks.list; m < (s)->log->remarks.end; m++)
#define FOR_EACH_SPAN(span, s)                                                                     \
    for (const struct member_span *span = (s)->histories->spans;                                   \
         span < (s)->histories->spans + (s)->histories->count; span++)

static bool take_event(struct finding *f, const struct story *s, const struct log_event *e)
{
    if (e != NULL && f->event == NULL) {
        f->event = e;
        f->from = e->at;
        f->file = s->log->stretches[e->stretch].file;
        f->line = e->line;
    }
    if (e != NULL) {
        f->to = e->at;
        member_list_add(&f->who, e->who);
    }
    return e != NULL;
}

/* ---- Warning signs --------------------------------------------------------------------------- */

static bool store_errors(const struct story *s, struct finding *f)
{
    for (const struct log_event *e = s->log->events; e < s->log->events_end; e++) {
        if (e->kind != LINE_STORE_ERROR)
            continue;
        const struct leadership *now = story_leadership_at(s, e->at);
        const struct leadership *next = now != NULL ? now + 1 : s->ending;
        const sim_ns near = s->system->patience;
        const bool precedes_loss = next->cause == LOG_CAUSE_LEASE && next->noticed - e->at < near;
        const bool follows_change = now != NULL && story_is_change(now) && e->at - now->at < near;
        if (!precedes_loss && !follows_change)
            (void) take_event(f, s, e);
    }
    /* Some members log their status in each loop. A long gap before the failure can be a stall. */
    const struct log_event *status
        = f->event != NULL ? log_last(s->log, UINT64_MAX, f->event->who, 0, 0, f->from - 1) : NULL;
    if (event_is(status, KIND(SERVES) | KIND(FOLLOWS)) && f->from - status->at > s->timing.timeout)
        f->silence = f->from - status->at;
    return f->event != NULL;
}

static bool lasting_absence(const struct story *s, struct finding *f)
{
    FOR_EACH_SPAN (span, s) {
        const bool is_recent
            = s->log->end - span->to < story_long_time(s) && span->to - span->from > SECOND;
        if (s->leaderless || !is_recent || span->state == MEMBER_DOWN || !absence_matters(s, span))
            continue;
        const bool was_replaced
            = absence_ends_leadership(s, span) && s->ending->old->member != span->member;
        if (!was_replaced && history_return(&s->histories->of[span->member], span) == TIME_NONE)
            f->span = span;
    }
    return f->span != NULL;
}

/* Whether this member, or ANYONE, started or was away at about this time. */
static bool is_explained(const struct story *s, name_id member, sim_ns at)
{
    const sim_ns near = story_long_time(s);
    FOR_EACH_SPAN (span, s) {
        const bool starts = span->state == MEMBER_UP && span->first->kind == SEEN_START;
        const sim_ns end = starts ? span->from : span->to;
        const bool is_near = span->from - near <= at && at <= end + near;
        if ((starts || span->state > MEMBER_UP) && is_near
            && (member == ANYONE || member == span->member))
            return true;
    }
    return false;
}

/* Whether the writer found a leader later, or the story has a problem anyway. */
static bool has_outcome(const struct story *s, const struct log_event *e)
{
    const uint64_t joins = JOINING_KINDS | KIND(STEPS_DOWN);
    return story_has_harm(s) || log_first(s->log, joins, e->who, 0, e->at, s->log->end) != NULL;
}

static bool stray_election(const struct story *s, struct finding *f)
{
    const uint64_t kinds = KIND(TIMES_OUT) | KIND(STANDS) | KIND(SEEKS) | KIND(LEAVES) | KIND(LACKS)
                           | KIND(DEPOSES) | KIND(RIVAL);
    for (const struct period *p = s->periods; p < s->periods + s->period_count; p++) {
        const struct leadership *c = p->leadership;
        if (p->kind != PERIOD_OF_LEADERSHIP || story_has_warning_sign(s))
            continue;
        const bool was_elected = c->exact || story_is_change(c);
        const bool is_lost = c + 1 < s->ending || s->leaderless;
        const sim_ns from = was_elected ? later(p->from, c->ready + story_long_time(s)) : p->from;
        const struct log_event *end = log_seek(
            s->log, is_lost ? earlier(p->to, c[1].trouble) - AFTERMATH : p->to + p->open);
        for (const struct log_event *e = log_seek(s->log, from); e < end; e++)
            if (event_is(e, kinds) && !(is_explained(s, e->who, e->at) && has_outcome(s, e)))
                return take_event(f, s, e);
    }
    return false;
}

static bool unknown_warning(const struct story *s, struct finding *f)
{
    const struct log_remark *best = NULL;
    if (story_has_harm(s) || s->log->is_excerpt)
        return false;
    FOR_EACH_REMARK (m, s) {
        const bool is_more = m->is_of_election && (best == NULL || m->count > best->count);
        if (is_more && !(is_explained(s, ANYONE, m->first) && is_explained(s, ANYONE, m->last)))
            best = m;
    }
    if (best != NULL)
        finding_add_remark(f, best);
    return best != NULL;
}

/* ---- The election ---------------------------------------------------------------------------- */

static bool foreign_stall(const struct story *s, struct finding *f)
{
    (void) take_event(f, s, &s->log->store_stall);
    return f->event->number > 0;
}

/* ---- Members --------------------------------------------------------------------------------- */

static bool is_told(const struct story *s, const struct member_span *span)
{
    for (unsigned i = 0; i < s->finding_count; i++)
        if (s->findings[i].span == span)
            return true;
    return !absence_matters(s, span) || s->short_of != NULL;
}

static bool is_longer(const struct member_span *span, const struct member_span *than)
{
    return than == NULL || span->to - span->from > than->to - than->from;
}

/* Beside a harm, only a member that stays away or leaves again and again is worth a sentence. */
static bool absent_member(const struct story *s, struct finding *f)
{
    for (uint32_t m = 1; m <= s->log->member_count; m++) {
        const struct history *h = &s->histories->of[m];
        const struct member_span *worst = NULL;
        uint32_t times[MEMBER_DOWN + 1] = {0};
        for (const struct member_span *span = h->spans; span < h->spans_end; span++) {
            times[span->state] += absence_matters(s, span);
            if (!is_told(s, span) && !absence_ends_leadership(s, span) && is_longer(span, worst))
                worst = span;
        }
        if (worst == NULL || !is_longer(worst, f->span))
            continue;
        const bool stays = worst->to == s->log->end || worst->state == MEMBER_NEVER_JOINED;
        if (!story_has_harm(s) || stays || times[worst->state] > 2)
            *f = (struct finding){f->rule, .count = times[worst->state], .span = worst};
    }
    return f->span != NULL;
}

static bool idle_member(const struct story *s, struct finding *f)
{
    const struct presence *all = s->leaderless ? presences_until(s->log, s->log->end) : NULL;
    for (uint32_t m = 1; all != NULL && m <= s->log->member_count; m++)
        if (event_is(all[m].latest, KIND(STARTS)) && all[m].latest->at + NEAR < s->log->end)
            (void) take_event(f, s, all[m].latest);
    return f->event != NULL;
}

static bool lost_voters(const struct story *s, struct finding *f)
{
    FOR_EACH_REMARK (m, s)
        if (m->is_open && s->stays_leaderless && s->ending->shortage == NULL
            && log_error(s->log, m))
            finding_add_remark(f, m);
    const struct log_event *e = s->last->refusal;
    return f->remark != NULL && (e == NULL || log_pattern(s->log, e)->refusal == REFUSAL_VOTES);
}

void story_find_findings(struct story *s)
{
#define FINDING_RULE_ROW(name, sentence) {name, RULE_##name},
    static const struct {
        bool (*finds)(const struct story *s, struct finding *f);
        enum log_rule rule;
    } rules[] = {FINDING_RULES(FINDING_RULE_ROW)};
    for (size_t i = 0; i < sizeof rules / sizeof *rules && !s->clocks_differ; i++) {
        struct finding f = {.rule = rules[i].rule};
        const bool matters = !s->is_broken || f.rule == RULE_foreign_stall;
        sim_assert(s->finding_count < FINDINGS_MAX);
        if (matters && f.rule != s->log->without && rules[i].finds(s, &f))
            s->findings[s->finding_count++] = f;
    }
}
