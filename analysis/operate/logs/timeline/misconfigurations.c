/* Finds problems that crashes, shutdowns, stalls and partitions do not explain, and blames the
 * errors that point at a misconfiguration. */
#include "analysis/operate/logs/timeline/parts.h"

#define TRANSIENT (5 * SECOND) /* errors of a restart or a rollout end sooner */
#define LASTING_LINES 3u
#define BLAMED_MAX 3u

/* The period under examination: a problem, or the end of the logs. */
struct inquiry {
    const struct log_timeline *timeline;
    const struct log_events *log;
    const struct presence *members; /* at `before_end` */
    sim_ns from, to;
    sim_ns before_end; /* members rejoin shortly before the problem ends */
    bool is_open;      /* the logs end in the problem */
    bool is_long;      /* longer than a failover */
};

/* Whether the error tells only that a member was not reached. */
static bool is_failed_call(const struct pattern *error)
{
    return error->misconfiguration == MISCONFIGURATION_NAME
           || error->misconfiguration == MISCONFIGURATION_UNREACHABLE;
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
    return q->timeline->histories->of[member].last_line;
}

/* Until when the member took part before the problem. */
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

/* Whether the error concerns members, and is more than a failed connection. */
static bool is_among_members(const struct inquiry *q, const struct log_remark *m)
{
    return m->concern == CONCERN_MEMBERS && !is_failed_call(log_error(q->log, m));
}

/* Whether an error without a known target can have kept its writer out of the cluster. It cannot if
 * the writer stayed in the cluster long after the error began. A single error about a member does
 * not count, because killing a member causes such errors in its peers. */
static bool is_new(const struct inquiry *q, const struct log_remark *m)
{
    return !is_failed_call(log_error(q->log, m)) && in_until(q, m->who) <= m->first + NEAR
           && (m->count > 1 || m->concern == CONCERN_UNKNOWN);
}

static bool lasts_until(const struct log_remark *m, sim_ns end)
{
    return m->is_open || m->last + later(m->gap + m->gap / 2, NEAR) >= end;
}

/* Whether the error began before the problem ended, and ended with it. */
static bool fits_period(const struct inquiry *q, const struct log_remark *m)
{
    return m->first != TIME_NONE && m->first <= q->to && (q->is_open || m->last <= q->to + NEAR);
}

/* ---- The rules ------------------------------------------------------------------------------- */

static bool exit_error(const struct inquiry *q, const struct log_remark *m)
{
    /* Each member that stops also fails to reach some others. */
    const bool is_call
        = log_error(q->log, m)->misconfiguration == MISCONFIGURATION_UNREACHABLE || m->target != 0;
    const struct member_span *down
        = history_span_in(&q->timeline->histories->of[m->who], MEMBER_DOWN, q->before_end, q->to);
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
    const bool lasts
        = q->is_open && q->is_long && lasts_until(m, q->to) && last >= from + TRANSIENT;
    if (!lasts || !is_failed_call(error) || !fits_period(q, m) || is_healed(q, m))
        return false;
    const sim_ns heard = m->target != m->who ? last_line(q, m->target) : 0;
    const bool had_started = target->start == NULL || target->start->at + NEAR < last;
    if (heard != 0)
        return had_started && heard + NEAR >= last_line(q, m->who) && heard >= from + TRANSIENT / 2;
    const sim_ns begin = writer->start != NULL ? writer->start->at : q->log->begin;
    const bool never_joined
        = writer->joined < begin && (writer->start != NULL || q->timeline->ending->old == NULL);
    return error->misconfiguration == MISCONFIGURATION_NAME && m->concern == CONCERN_MEMBERS
           && never_joined && m->first <= begin + q->log->system->max_gap;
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
                      && last_line(q, m->who) > m->first + failover_time_max(q->timeline);
    const bool is_out
        = q->log->needs_majority && !p->is_in && p->left <= m->first && !is_healed(q, m);
    return runs && is_out && (is_among_members(q, m) || is_new(q, m));
}

static bool lasting_error(const struct inquiry *q, const struct log_remark *m)
{
    const struct leadership *last = q->timeline->ending->old;
    /* A program that leads has reached its store, whatever else it fails to reach. */
    const bool is_leading = q->log->system->any_program && q->members[m->who].is_in;
    /* Without a quorum, a member that rejects the leader's messages elects itself. */
    const bool elects = q->log->system->writes_alone && last != NULL && last->member == m->who
                        && last->exact && m->first < last->at && lasts_until(m, last->at);
    const bool is_over = is_leading || (last != NULL && last->at > m->last && !elects);
    const bool lasts = m->count >= LASTING_LINES && (elects || m->last >= m->first + TRANSIENT);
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

/* Earlier kinds cause the errors of later ones. For example, a member with a duplicate id tries to
 * listen on the other member's address. */
static const enum misconfiguration_kind likeliest_first[MISCONFIGURATION_KIND_COUNT]
    = {MISCONFIGURATION_IDENTITY, MISCONFIGURATION_DISK, MISCONFIGURATION_LIMITS,
       MISCONFIGURATION_TLS,      MISCONFIGURATION_AUTH, MISCONFIGURATION_MEMBERSHIP,
       MISCONFIGURATION_ADDRESS,  MISCONFIGURATION_NAME, MISCONFIGURATION_UNREACHABLE};

typedef bool misconfiguration_rule(const struct inquiry *q, const struct log_remark *m);

/* Each kind gets one finding: that of its first pattern, which is the most exact one. */
static void blame(struct log_timeline *t, const struct inquiry *q, enum log_rule rule,
                  misconfiguration_rule *blames)
{
    struct finding kinds[MISCONFIGURATION_KIND_COUNT] = {0};
    if (t->blamed_count > 0 || rule == t->log->without)
        return;
    for (const struct log_remark *m = t->log->remarks.list; m < t->log->remarks.end; m++) {
        const struct pattern *error = log_error(t->log, m);
        const bool goes_on
            = m->first != TIME_NONE ? m->last >= m->first + TRANSIENT : m->count >= LASTING_LINES;
        if (error == NULL || (error->in_rollouts && !goes_on) || !blames(q, m))
            continue;
        struct finding *f = &kinds[error->misconfiguration];
        if (f->remark == NULL || m->pattern < f->remark->pattern)
            *f = (struct finding){.rule = rule};
        if (f->remark == NULL || m->pattern == f->remark->pattern)
            finding_add_remark(f, m);
    }
    for (unsigned i = 0; i < MISCONFIGURATION_KIND_COUNT && t->blamed_count < BLAMED_MAX; i++)
        if (kinds[likeliest_first[i]].remark != NULL)
            t->findings[t->blamed_count++] = kinds[likeliest_first[i]];
}

#define BLAME(rule) blame(t, &q, RULE_##rule, rule)

/* `p` is NULL for the end of the logs. */
static void inquire(struct log_timeline *t, const struct period *p)
{
    struct inquiry q = {t, t->log, .from = t->log->end, .to = t->log->end, .is_open = true};
    const bool has_two = p != NULL && p->state == PERIOD_TWO_LEADERS;
    if (p != NULL)
        q = (struct inquiry){t, t->log, .from = p->from, .to = p->to, .is_open = p->open};
    q.is_long = q.to - q.from >= failover_time_max(t);
    q.before_end = q.is_open ? q.to : q.to - TRANSIENT;
    if (t->is_misconfigured)
        return;
    q.members = presences_until(t->log, q.before_end);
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
    /* Any configuration error can cause failed connections, and duplicate ids can cause any error.
     * So these take precedence. */
    t->is_misconfigured = t->blamed_count > 0 || (is_evident && t->configured.count > 0);
    if (t->configured.count > 0 && t->findings->rule == RULE_blocked_link
        && t->findings->whom.count)
        t->blamed_count = 0;
    const bool has_problem = t->is_misconfigured || is_evident || t->log->is_excerpt;
    if (has_problem && t->log->shared_id.id != 0 && USES(t->log, shared_id)) {
        t->findings[0] = (struct finding){.rule = RULE_shared_id};
        for (unsigned i = 0; i < t->log->shared_id.count; i++)
            member_list_add(&t->findings->who, t->log->shared_id.list[i].member);
        t->blamed_count = 1;
        t->is_misconfigured = true;
    }
    t->blamed_period = t->is_misconfigured ? p : NULL;
}

/* The worst problem comes first. */
void misconfigurations_find_in_logs(struct log_timeline *t)
{
    const struct period *problems[]
        = {t->leaderless ? t->last : NULL, timeline_longest(t, PERIOD_TWO_LEADERS),
           timeline_longest(t, PERIOD_NO_LEADER)};
    for (size_t i = 0; i < sizeof problems / sizeof *problems; i++)
        if (problems[i] != NULL)
            inquire(t, problems[i]);
    inquire(t, NULL);
    t->finding_count = t->blamed_count;
}
