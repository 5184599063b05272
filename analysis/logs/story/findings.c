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

static bool take_remark(struct finding *f, const struct log_remark *m)
{
    if (m != NULL)
        finding_add_remark(f, m);
    return m != NULL;
}

static bool has_found(const struct story *s, enum log_rule rule)
{
    for (unsigned i = 0; i < s->finding_count; i++)
        if (s->findings[i].rule == rule)
            return true;
    return false;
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

static bool lone_searcher(const struct story *s, struct finding *f)
{
    const struct presence *all = s->leaderless ? NULL : presences_until(s->log, s->log->end);
    for (uint32_t m = 1; all != NULL && m <= s->log->member_count && f->event == NULL; m++) {
        const struct log_event *e = all[m].latest;
        const bool goes_on
            = e != NULL && event_has(e, TRAIT_TROUBLE) && e->at - all[m].left > AFTERMATH;
        if (goes_on && !all[m].is_in && all[m].left != 0 && s->members[m].is_candidate)
            (void) take_event(f, s, log_first(s->log, UINT64_MAX, e->who, 0, all[m].left, e->at));
    }
    return f->event != NULL && !has_found(s, RULE_lasting_absence);
}

/* Healthy members warn while one of them starts, and about a member that is away. */
static bool is_explained(const struct story *s, sim_ns at)
{
    const sim_ns near = story_long_time(s);
    FOR_EACH_SPAN (span, s) {
        const bool starts = span->state == MEMBER_UP && span->first->kind == SEEN_START;
        const sim_ns end = starts ? span->from : span->to;
        if ((starts || span->state > MEMBER_UP) && span->from - near <= at && at <= end + near)
            return true;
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
        if (is_more && !(is_explained(s, m->first) && is_explained(s, m->last)))
            best = m;
    }
    return take_remark(f, best);
}

/* ---- The election ---------------------------------------------------------------------------- */

static bool foreign_stall(const struct story *s, struct finding *f)
{
    (void) take_event(f, s, &s->log->store_stall);
    return f->event->number > 0;
}

static bool vanishing_lease(const struct story *s, struct finding *f)
{
    f->count = s->renewals;
    if (s->renewals >= 3)
        return take_event(f, s, log_last(s->log, KIND(LEADS), ANYONE, 0, 0, s->log->end));
    FOR_EACH_REMARK (m, s) { /* without times, only a log without other events shows that */
        if (!log_is_untimed_event(s->log, m))
            continue;
        if (f->remark != NULL || s->log->patterns->list[m->pattern].kind != LINE_LEADS)
            return false;
        finding_add_remark(f, m);
    }
    return s->log->is_excerpt && s->system->quiet_start && f->count >= 3;
}

static bool lone_doubt(const struct story *s, struct finding *f)
{
    const uint64_t moves = KIND(DEPOSES) | KIND(PROMOTES) | KIND(LEADS) | KIND(FORGETS);
    FOR_EACH_SPAN (span, s) {
        const struct log_event *e = span->state == MEMBER_UNREACHABLE ? span->first->event : NULL;
        if (!event_is(e, KIND(TIMES_OUT)) || s->members[e->who].is_candidate)
            continue;
        const bool is_longest = span->to - span->from >= later(NEAR, f->to - f->from);
        if (is_longest && log_first(s->log, moves, ANYONE, 0, e->at, span->to) == NULL) {
            *f = (struct finding){f->rule, .span = span};
            (void) take_event(f, s, e);
            f->to = span->to;
        }
    }
    return f->event != NULL && s->last->refusal == NULL && s->ending->shortage == NULL;
}

static bool obstacle(const struct story *s, struct finding *f)
{
    const struct log_event *told = s->last->refusal, *found = NULL;
    const sim_ns from = s->leaderless ? s->last->from : s->log->end - s->system->patience;
    for (const struct log_event *e = log_seek(s->log, from); e < s->log->events_end; e++) {
        const struct pattern *p = log_pattern(s->log, e);
        const bool is_told = told != NULL && log_pattern(s->log, told)->refusal == p->refusal;
        if (e->kind == LINE_BLOCKED && p->hint != NULL && !is_told)
            found = e;
    }
    for (uint32_t i = 0; found != NULL && i < s->period_count; i++)
        if (s->periods[i].refusal != NULL && s->periods[i].refusal->pattern == found->pattern)
            return false;
    return take_event(f, s, found);
}

/* A leader hears a second one that does not give way. Or a member that gave way took over again and
 * again, and no line shows that the other one had ended. */
static bool unheard_rival(const struct story *s, struct finding *f)
{
    const struct period *two = story_longest(s, PERIOD_TWO_LEADERS);
    const struct log_event *last = log_last(s->log, UINT64_MAX, ANYONE, 0, 0, s->log->end);
    if (two != NULL && two->evidence.list[0]->kind == LINE_RIVAL)
        return take_event(f, s, two->evidence.list[0]);
    if (s->log->logs != 1 || event_is(last, KIND(RIVAL)))
        return s->log->logs == 1 && take_event(f, s, last);
    for (const struct leadership *c = s->leaderships; c < s->ending; c++)
        if (event_is(c->end, KIND(YIELDS)) && c->predecessor == 0 && ++f->count == 3)
            return take_event(f, s, c->end);
    return false;
}

static bool stranger(const struct story *s, struct finding *f)
{
    FOR_EACH_REMARK (m, s) {
        const struct log_member *target = &s->members[m->target];
        const struct log_event *e = log_first(s->log, KIND(SEEKS), m->who, 0, m->first, m->first);
        const bool is_nobodys = m->peer[0] != '\0' && target->last == 0 && !target->may_be_alias;
        if (s->ending->old == NULL && is_nobodys && e != NULL && log_error(s->log, m) != NULL)
            return take_remark(f, m);
    }
    return false;
}

/* ---- Members --------------------------------------------------------------------------------- */

static bool outsider(const struct story *s, struct finding *f)
{
    const struct log_remark *best = NULL;
    FOR_EACH_REMARK (m, s) {
        const struct history *h = &s->histories->of[m->who];
        const bool is_named = m->value[0] != '\0' && log_error(s->log, m) != NULL;
        if (is_named && (best == NULL || m->count > best->count)
            && history_span_in(h, MEMBER_NEVER_JOINED, m->first, m->last) != NULL)
            best = m;
    }
    return take_remark(f, best);
}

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

/* A member that is cut off reports all others, so the one with the most witnesses counts. */
static bool deaf_member(const struct story *s, struct finding *f)
{
    FOR_EACH_SPAN (span, s) {
        const struct leadership *c = story_leadership_at(s, span->from);
        const bool ran = history_was_running(span) || (c && (c->cut == span || c[1].cut == span));
        const unsigned most = f->span != NULL ? f->span->witnesses.count : 0;
        const bool is_worst = span->witnesses.count + is_longer(span, f->span) > most;
        const bool is_witness = span->witnesses.count > 1 || s->members[span->member].is_voter;
        const bool may_have_ended = s->histories->of[span->member].last_line + RETRY < span->to;
        if (!ran || may_have_ended || !is_worst || !is_witness || is_told(s, span))
            continue;
        /* The last lines can be those of a witness that was cut off meanwhile. */
        const struct member_span *own
            = history_span_in(&s->histories->of[span->last->witness], MEMBER_UNREACHABLE,
                              span->to - AFTERMATH, span->to);
        f->span = own == NULL || own->witnesses.count < 2 ? span : f->span;
    }
    return f->span != NULL;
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
    return f->span != NULL && !has_found(s, RULE_deaf_member);
}

static bool idle_member(const struct story *s, struct finding *f)
{
    const struct presence *all = s->leaderless ? presences_until(s->log, s->log->end) : NULL;
    for (uint32_t m = 1; all != NULL && m <= s->log->member_count; m++)
        if (event_is(all[m].latest, KIND(STARTS)) && all[m].latest->at + NEAR < s->log->end)
            (void) take_event(f, s, all[m].latest);
    return f->event != NULL;
}

/* ---- Errors and warnings --------------------------------------------------------------------- */

/* The most frequent warning is often noise. This one is new, and goes on to the end. */
static bool new_warning(const struct story *s, struct finding *f)
{
    const struct period *p = s->last;
    const bool has_hint = p->refusal != NULL && log_pattern(s->log, p->refusal)->hint != NULL;
    if (!s->stays_leaderless || has_hint || s->ending->shortage != NULL)
        return false;
    FOR_EACH_REMARK (m, s) {
        bool is_new = m->pattern == NO_PATTERN && m->first <= p->from + s->system->patience;
        is_new &= m->last >= m->first + AFTERMATH && m->last + 2 * m->gap + NEAR >= p->to;
        for (const struct log_remark *n = s->log->remarks.list; is_new && n < s->log->remarks.end;
             n++)
            is_new = n->shape != m->shape || n->first >= p->from - NEAR;
        if (is_new)
            return take_remark(f, m);
    }
    return false;
}

/* Each member that is away causes failed calls. So they matter only if nothing else explains the
 * trouble, or if the name is that of no member. */
static bool call_matters(const struct story *s, const struct log_remark *m)
{
    const struct log_event *refusal = s->last->refusal;
    const bool is_name = log_error(s->log, m)->mistake == MISTAKE_NAME;
    const bool is_refusal
        = refusal && is_name && log_pattern(s->log, refusal)->refusal == REFUSAL_NAME;
    if (is_refusal || has_found(s, RULE_stranger) || has_found(s, RULE_outsider))
        return false;
    const bool is_explained
        = s->ending->shortage || s->ending->challenge || period_has_remedy(s, s->last);
    const bool lacks_reason = s->log->is_excerpt || (s->stays_leaderless && !is_explained);
    const bool is_recent = m->is_open || m->last >= s->last->from;
    const bool is_nobody = m->target == 0 && !m->is_open && !s->log->is_excerpt;
    return is_nobody ? is_name : lacks_reason && is_recent;
}

/* Errors after which their writer took part again are over, unless it had to restart for that. */
static bool unblamed_error(const struct story *s, struct finding *f)
{
    const struct presence *all = presences_until(s->log, s->log->end);
    FOR_EACH_REMARK (m, s) {
        const struct pattern *error = log_error(s->log, m);
        if (all == NULL || error == NULL || (all[m->who].joined > m->last && !m->is_fatal))
            continue;
        if (is_failed_call(error) && !call_matters(s, m))
            continue;
        if (f->remark != NULL
            && is_failed_call(log_error(s->log, f->remark)) > is_failed_call(error))
            *f = (struct finding){.rule = f->rule};
        if (f->remark == NULL || f->remark->pattern == m->pattern)
            finding_add_remark(f, m);
    }
    return f->remark != NULL;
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
