/* Finds the trouble that crashes, stops, stalls and cuts do not explain, and the errors that belong
 * to it. */
#include "analysis/logs/story/parts.h"

#define AWHILE (5 * SECOND) /* errors of a restart or a rollout end sooner */
#define LASTING_LINES 3u
#define BLAMED_MAX 3u

/* One time of trouble, or the end of the logs. */
struct inquiry {
    const struct story *story;
    const struct log_events *log;
    const struct presence *members; /* at `before_end` */
    sim_ns from, to;
    sim_ns before_end; /* the members join a moment before the trouble ends */
    bool is_open;      /* the logs end in the trouble */
    bool is_long;      /* longer than a failover */
};

/* Whether the error tells only that a member was not reached. */
static bool is_failed_call(const struct pattern *error)
{
    return error->mistake == MISTAKE_NAME || error->mistake == MISTAKE_UNREACHABLE;
}

void finding_add_remark(struct finding *f, const struct log_remark *m)
{
    if (f->remark == NULL || (m->first != TIME_NONE && m->first < f->from)) {
        f->remark = m;
        f->from = m->first;
        f->file = m->file;
        f->line = m->line;
    }
    member_list_add(&f->who, m->who);
    member_list_add(&f->whom, m->target);
    f->count += m->count;
    f->missed += m->is_open;
}

/* ---- What the lines say about one error ------------------------------------------------------ */

static sim_ns last_line(const struct inquiry *q, name_id member)
{
    return q->story->histories->of[member].last_line;
}

/* Until when the member took part before the trouble. */
static sim_ns in_until(const struct inquiry *q, name_id member)
{
    const struct presence *p = &q->members[member];
    return earlier(p->is_in ? last_line(q, member) : p->left, q->from);
}

static bool is_healed(const struct inquiry *q, const struct log_remark *m)
{
    const sim_ns last = later(m->last, 0);
    return q->members[m->who].joined > last || q->members[m->target].joined > last;
}

/* Whether the error concerns members, and tells more than that one of them was away. */
static bool is_among_members(const struct inquiry *q, const struct log_remark *m)
{
    return m->concern == CONCERN_MEMBERS && !is_failed_call(log_error(q->log, m));
}

/* Whether an error that does not say whom it concerns can keep its writer out. It does not if the
 * writer took part for long meanwhile. A member that is killed causes single errors in others. */
static bool is_new(const struct inquiry *q, const struct log_remark *m)
{
    return !is_failed_call(log_error(q->log, m)) && in_until(q, m->who) <= m->first + NEAR
           && (m->count > 1 || m->concern == CONCERN_UNKNOWN);
}

static bool lasts_until(const struct log_remark *m, sim_ns end)
{
    return m->is_open || m->last + later(m->gap + m->gap / 2, NEAR) >= end;
}

/* Whether the error began before the trouble ended, and ended with it. */
static bool fits_period(const struct inquiry *q, const struct log_remark *m)
{
    return m->first != TIME_NONE && m->first <= q->to && (q->is_open || m->last <= q->to + NEAR);
}

/* ---- The rules ------------------------------------------------------------------------------- */

static bool exit_error(const struct inquiry *q, const struct log_remark *m)
{
    /* Each member that stops also fails to reach some others. */
    const bool is_call = log_error(q->log, m)->mistake == MISTAKE_UNREACHABLE || m->target != 0;
    const struct member_span *down
        = history_span_in(&q->story->histories->of[m->who], MEMBER_DOWN, q->before_end, q->to);
    if (down == NULL || down->rule != RULE_logged_exit || m->first == TIME_NONE)
        return false;
    if (m->is_fatal)
        return m->last >= down->first->at;
    const bool comes_before = down->first->event == NULL && down->first->at >= m->first
                              && down->first->at <= m->last + NEAR;
    return comes_before && !is_call && (m->concern == CONCERN_MEMBERS || is_new(q, m));
}

/* Whether the error went on during the outage, or its writer has stayed out since. */
static bool belongs_to_outage(const struct inquiry *q, const struct log_remark *m)
{
    const bool is_during = q->is_open ? m->last + NEAR >= q->from : lasts_until(m, q->to);
    const bool keeps_out = !q->members[m->who].is_in && in_until(q, m->who) <= m->last + NEAR;
    const bool stays_away = q->is_long && (keeps_out || exit_error(q, m));
    return fits_period(q, m) && !is_healed(q, m) && (is_during || stays_away);
}

static bool outage_error(const struct inquiry *q, const struct log_remark *m)
{
    return belongs_to_outage(q, m) && (is_among_members(q, m) || exit_error(q, m));
}

static bool general_error(const struct inquiry *q, const struct log_remark *m)
{
    uint32_t running = 0;
    for (uint32_t i = 1; i <= q->log->member_count; i++)
        running += q->log->members[i].is_candidate
                   && last_line(q, (name_id) i) >= q->from + (q->to - q->from) / 3;
    const bool enough_run = running >= (q->log->needs_majority ? q->log->majority : 1);
    return q->is_long && enough_run && belongs_to_outage(q, m) && is_new(q, m);
}

static bool blocked_link(const struct inquiry *q, const struct log_remark *m)
{
    const struct presence *writer = &q->members[m->who], *target = &q->members[m->target];
    const struct pattern *error = log_error(q->log, m);
    const sim_ns from = later(m->first, q->from), last = m->is_open ? q->to : m->last;
    const bool lasts = q->is_open && q->is_long && lasts_until(m, q->to) && last >= from + AWHILE;
    if (!lasts || !is_failed_call(error) || !fits_period(q, m) || is_healed(q, m))
        return false;
    const sim_ns heard = m->target != m->who ? last_line(q, m->target) : 0;
    const bool had_started = target->start == NULL || target->start->at + NEAR < last;
    if (heard != 0)
        return had_started && heard + NEAR >= last_line(q, m->who) && heard >= from + AWHILE / 2;
    const sim_ns begin = writer->start != NULL ? writer->start->at : q->log->begin;
    const bool never_joined
        = writer->joined < begin && (writer->start != NULL || q->story->ending->old == NULL);
    return error->mistake == MISTAKE_NAME && m->concern == CONCERN_MEMBERS && never_joined
           && m->first <= begin + q->log->system->patience;
}

static bool rival_error(const struct inquiry *q, const struct log_remark *m)
{
    return fits_period(q, m) && lasts_until(m, q->to) && is_among_members(q, m);
}

/* Standbys of a lease and replicas of Redis write nothing when they take part. */
static bool outsider_error(const struct inquiry *q, const struct log_remark *m)
{
    const struct presence *p = &q->members[m->who];
    const bool runs = event_is(p->latest, ~KIND(STOPS))
                      && last_line(q, m->who) > m->first + story_long_time(q->story);
    const bool is_out
        = q->log->needs_majority && !p->is_in && p->left <= m->first && !is_healed(q, m);
    return runs && is_out && (is_among_members(q, m) || is_new(q, m));
}

static bool lasting_error(const struct inquiry *q, const struct log_remark *m)
{
    const struct leadership *last = q->story->ending->old;
    /* A program that leads has reached its store, whatever else it fails to reach. */
    const bool is_leading = q->log->system->any_program && q->members[m->who].is_in;
    const bool is_over = is_leading || (last != NULL && last->at > m->last);
    const bool lasts = m->count >= LASTING_LINES && m->last >= m->first + AWHILE;
    return !is_over && lasts && lasts_until(m, q->to) && is_among_members(q, m);
}

static bool excerpt_error(const struct inquiry *q, const struct log_remark *m)
{
    for (const struct log_remark *n = m; n < q->log->remarks.end; n++)
        if (n->who == m->who && log_is_untimed_event(q->log, n)
            && (JOINING_KINDS >> q->log->patterns->list[n->pattern].kind & 1) != 0)
            return false; /* the writer took part later */
    const bool lacks_context = q->log->is_excerpt || m->first == TIME_NONE;
    return lacks_context && !is_healed(q, m) && (m->is_fatal || is_among_members(q, m));
}

/* ---- Blaming --------------------------------------------------------------------------------- */

/* Mistakes of the kinds at the front cause the errors of later kinds: a member with another's id
 * tries to listen on that member's address. */
static const enum mistake_kind likeliest_first[MISTAKE_KIND_COUNT]
    = {MISTAKE_IDENTITY,   MISTAKE_DISK,    MISTAKE_LIMITS, MISTAKE_TLS,        MISTAKE_AUTH,
       MISTAKE_MEMBERSHIP, MISTAKE_ADDRESS, MISTAKE_NAME,   MISTAKE_UNREACHABLE};

typedef bool mistake_rule(const struct inquiry *q, const struct log_remark *m);

/* Each kind gets one finding: that of its first pattern, which is the most exact one. */
static void blame(struct story *s, const struct inquiry *q, enum log_rule rule,
                  mistake_rule *blames)
{
    struct finding kinds[MISTAKE_KIND_COUNT] = {0};
    if (s->blamed_count > 0 || rule == s->log->without)
        return;
    for (const struct log_remark *m = s->log->remarks.list; m < s->log->remarks.end; m++) {
        const struct pattern *error = log_error(s->log, m);
        const bool goes_on
            = m->first != TIME_NONE ? m->last >= m->first + AWHILE : m->count >= LASTING_LINES;
        if (error == NULL || (error->in_rollouts && !goes_on) || !blames(q, m))
            continue;
        struct finding *f = &kinds[error->mistake];
        if (f->remark == NULL || m->pattern < f->remark->pattern)
            *f = (struct finding){.rule = rule};
        if (f->remark == NULL || m->pattern == f->remark->pattern)
            finding_add_remark(f, m);
    }
    for (unsigned i = 0; i < MISTAKE_KIND_COUNT && s->blamed_count < BLAMED_MAX; i++)
        if (kinds[likeliest_first[i]].remark != NULL)
            s->findings[s->blamed_count++] = kinds[likeliest_first[i]];
}

#define BLAME(rule) blame(s, &q, RULE_##rule, rule)

/* `p` is NULL for the end of the logs. */
static void inquire(struct story *s, const struct period *p)
{
    struct inquiry q = {s, s->log, .from = s->log->end, .to = s->log->end, .is_open = true};
    const bool has_two = p != NULL && p->state == PERIOD_TWO_LEADERS;
    if (p != NULL)
        q = (struct inquiry){s, s->log, .from = p->from, .to = p->to, .is_open = p->open};
    q.is_long = q.to - q.from >= story_long_time(s);
    q.before_end = q.is_open ? q.to : q.to - AWHILE;
    if (s->is_broken || (q.members = presences_until(s->log, q.before_end)) == NULL)
        return;
    if (has_two) {
        BLAME(rival_error);
    } else if (p == NULL) {
        BLAME(exit_error);
        BLAME(outsider_error);
        BLAME(lasting_error);
        BLAME(excerpt_error);
    } else if (q.is_open || q.is_long) {
        BLAME(outage_error);
        BLAME(general_error);
        BLAME(blocked_link);
    }
    const bool is_evident = (has_two || q.is_open) && q.is_long;
    /* Failed connections follow from any mistake in the files, and all errors from equal ids. */
    s->is_broken = s->blamed_count > 0 || (is_evident && s->configured.count > 0);
    if (s->configured.count > 0 && s->findings->rule == RULE_blocked_link
        && s->findings->whom.count)
        s->blamed_count = 0;
    const bool has_trouble = s->is_broken || is_evident || s->log->is_excerpt;
    if (has_trouble && s->log->shared_id.id != 0 && USES(s->log, shared_id)) {
        s->findings[0] = (struct finding){.rule = RULE_shared_id};
        for (unsigned i = 0; i < s->log->shared_id.count; i++)
            member_list_add(&s->findings->who, s->log->shared_id.list[i].member);
        s->blamed_count = 1;
        s->is_broken = true;
    }
    s->broken = s->is_broken ? p : NULL;
}

/* The worst trouble comes first. */
void story_find_mistakes(struct story *s)
{
    const struct period *troubles[]
        = {s->leaderless ? s->last : NULL, story_longest(s, PERIOD_TWO_LEADERS),
           story_longest(s, PERIOD_NO_LEADER)};
    for (size_t i = 0; i < sizeof troubles / sizeof *troubles; i++)
        if (troubles[i] != NULL)
            inquire(s, troubles[i]);
    inquire(s, NULL);
    s->finding_count = s->blamed_count;
}
