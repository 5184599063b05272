#include "analysis/logs/story/diagnosis.h"

#include <string.h>

#include "analysis/logs/story/story.h"

#define NEAR (10 * SECOND)  /* an error and its consequence lie so close together */
#define AWHILE (5 * SECOND) /* errors of a restart or a rollout end sooner */
#define LASTING_LINES 3u

/* How well an error explains the trouble. Only those of the best grade are blamed. */
enum grade {
    GRADE_NONE,
    GRADE_CONNECTION, /* a failed connection or look-up, which usually only tells who was away */
    GRADE_GENERAL,    /* the line does not say whom it concerns */
    GRADE_CERTAIN     /* it concerns members or the store, or its writer exited with it */
};

/* One kind of trouble, for which the errors are graded. */
struct inquiry {
    const struct story *story;
    const struct presence *members; /* at `to` */
    sim_ns from, to;
    bool is_open;    /* the logs end in the trouble */
    bool is_long;    /* longer than a failover */
    bool enough_run; /* for a leader */
};

typedef enum grade grader(const struct inquiry *q, const struct log_remark *m);

static enum mistake_kind kind_of(const struct story *s, const struct log_remark *m)
{
    return s->log->patterns->list[m->pattern].mistake;
}

static bool is_connection(const struct story *s, const struct log_remark *m)
{
    return kind_of(s, m) == MISTAKE_NAME || kind_of(s, m) == MISTAKE_UNREACHABLE;
}

/* ---- What the lines say about one error ------------------------------------------------------ */

/* Until when the member took part, as far as its own lines show. */
static sim_ns in_until(const struct inquiry *q, name_id member)
{
    const struct presence *p = &q->members[member];
    const sim_ns until = p->is_in ? p->heard : p->left;
    return until < q->from ? until : q->from;
}

static bool is_passing(const struct story *s, const struct log_remark *m)
{
    const bool goes_on
        = m->first != TIME_NONE ? m->last >= m->first + AWHILE : m->count >= LASTING_LINES;
    return s->log->patterns->list[m->pattern].in_rollouts && !goes_on;
}

static bool is_healed(const struct inquiry *q, const struct log_remark *m)
{
    return (m->who != 0 && presence_joins_after(&q->members[m->who], m->last))
           || (m->target != 0 && presence_joins_after(&q->members[m->target], m->last));
}

/* The writer took part for long while the error went on, so the error does not keep it out. */
static bool is_noise(const struct inquiry *q, const struct log_remark *m)
{
    return m->concern != CONCERN_MEMBERS && !m->is_fatal && in_until(q, m->who) > m->first + NEAR;
}

static bool comes_soon_after(const struct log_remark *next, const struct log_remark *m)
{
    return next->who == m->who && next->file == m->file && next->last >= m->last
           && next->last <= m->last + NEAR;
}

static bool ends_process(const struct inquiry *q, const struct log_remark *m)
{
    const struct log_remarks *all = &q->story->log->remarks;
    const struct presence *p = &q->members[m->who];
    /* Each member that stops also fails to reach some others. */
    if (!m->is_fatal && (kind_of(q->story, m) == MISTAKE_UNREACHABLE || m->target != 0))
        return false;
    for (const struct log_remark *end = all->list; end < all->list + all->count; end++)
        if (end->is_fatal && comes_soon_after(end, m))
            return p->joined <= end->last && (p->start == NULL || p->start->at <= end->last)
                   && !is_noise(q, m);
    return false;
}

static bool lasts_until(const struct log_remark *m, sim_ns end)
{
    return m->last + (m->gap + m->gap / 2 > NEAR ? m->gap + m->gap / 2 : NEAR) >= end;
}

/* A failed connection is a cause if the target runs meanwhile, or if its name never resolved. */
static bool blames_connection(const struct inquiry *q, const struct log_remark *m)
{
    const struct story *s = q->story;
    const struct presence *writer = &q->members[m->who], *target = &q->members[m->target];
    const sim_ns from = m->first > q->from ? m->first : q->from,
                 last = m->is_open ? q->to : m->last;
    const bool lasts = m->is_open || lasts_until(m, q->to);
    if (!q->is_open || !q->is_long || !lasts || last < from + AWHILE)
        return false;
    const bool had_started = target->start == NULL || target->start->at + NEAR < last;
    if (m->target != 0 && m->target != m->who && target->heard != 0)
        return had_started && target->heard + NEAR >= writer->heard
               && target->heard >= from + AWHILE / 2;
    const sim_ns begin = writer->start != NULL ? writer->start->at : s->log->begin;
    const bool never_joined
        = writer->joined < begin && (writer->start != NULL || s->leadership_count == 0);
    return kind_of(s, m) == MISTAKE_NAME && m->concern == CONCERN_MEMBERS && never_joined
           && m->first <= begin + s->system->patience;
}

static enum grade grade_by_concern(const struct inquiry *q, const struct log_remark *m)
{
    if (m->concern == CONCERN_MEMBERS)
        return GRADE_CERTAIN;
    /* A member that is killed causes single errors in the others. */
    const bool repeats = m->count > 1 || m->concern == CONCERN_UNKNOWN;
    const bool is_unexplained = q->is_long && q->enough_run;
    return is_unexplained && repeats && !is_noise(q, m) ? GRADE_GENERAL : GRADE_NONE;
}

/* ---- The kinds of trouble -------------------------------------------------------------------- */

/* Whether the error began before the trouble ended, and ended with it. */
static bool fits_period(const struct inquiry *q, const struct log_remark *m)
{
    return m->first != TIME_NONE && m->first <= q->to && (q->is_open || m->last <= q->to + NEAR);
}

/* Whether the error concerns members, and tells more than that one of them was away. */
static bool is_among_members(const struct story *s, const struct log_remark *m)
{
    return m->concern == CONCERN_MEMBERS && !is_connection(s, m);
}

static enum grade grade_no_leader(const struct inquiry *q, const struct log_remark *m)
{
    const struct story *s = q->story;
    if (!fits_period(q, m) || is_healed(q, m))
        return GRADE_NONE;
    const bool is_during = q->is_open ? m->last + NEAR >= q->from : lasts_until(m, q->to);
    if (ends_process(q, m))
        return q->is_long || is_during ? GRADE_CERTAIN : GRADE_NONE;
    if (is_connection(s, m))
        return blames_connection(q, m) ? GRADE_CONNECTION : GRADE_NONE;
    const bool keeps_out = !q->members[m->who].is_in && in_until(q, m->who) <= m->last + NEAR;
    return is_during || (keeps_out && q->is_long) ? grade_by_concern(q, m) : GRADE_NONE;
}

static enum grade grade_two_leaders(const struct inquiry *q, const struct log_remark *m)
{
    return fits_period(q, m) && lasts_until(m, q->to) && is_among_members(q->story, m)
               ? GRADE_CERTAIN
               : GRADE_NONE;
}

static enum grade grade_exit(const struct inquiry *q, const struct log_remark *m)
{
    return m->first != TIME_NONE && ends_process(q, m) ? GRADE_CERTAIN : GRADE_NONE;
}

static enum grade grade_left_out(const struct inquiry *q, const struct log_remark *m)
{
    const struct story *s = q->story;
    const struct presence *p = &q->members[m->who];
    /* Standbys of a lease and replicas of Redis write nothing when they take part. */
    if (m->first == TIME_NONE || is_connection(s, m) || !log_needs_majority(s->log))
        return GRADE_NONE;
    const bool runs = p->latest != NULL && p->latest->kind != LINE_STOPS;
    const bool is_out
        = runs && !p->is_in && p->left <= m->first && p->heard > m->first + story_long_time(s);
    return is_out && !is_healed(q, m) ? grade_by_concern(q, m) : GRADE_NONE;
}

static enum grade grade_lasting(const struct inquiry *q, const struct log_remark *m)
{
    const struct story *s = q->story;
    /* A program that leads has reached its store, whatever else it fails to reach. */
    const bool is_leading = s->system->any_program && q->members[m->who].is_in;
    const bool is_over
        = s->leadership_count > 0 && s->leaderships[s->leadership_count - 1].at > m->last;
    if (is_over || is_leading)
        return GRADE_NONE;
    const bool lasts = m->first != TIME_NONE && m->count >= LASTING_LINES
                       && m->last >= m->first + AWHILE && lasts_until(m, q->to);
    return lasts && is_among_members(s, m) ? GRADE_CERTAIN : GRADE_NONE;
}

static bool joins_later(const struct story *s, const struct log_remark *m)
{
    const struct log_remarks *all = &s->log->remarks;
    for (const struct log_remark *n = all->list; n < all->list + all->count; n++) {
        const bool is_later = n->who == m->who && n->file == m->file && n->line > m->line;
        if (is_later && n->pattern != NO_PATTERN
            && event_joins(s->log->patterns->list[n->pattern].kind))
            return true;
    }
    return false;
}

static enum grade grade_excerpt(const struct inquiry *q, const struct log_remark *m)
{
    const struct story *s = q->story;
    if ((!s->log->is_excerpt && m->first != TIME_NONE) || is_healed(q, m) || joins_later(s, m))
        return GRADE_NONE;
    return m->is_fatal || is_among_members(s, m) ? GRADE_CERTAIN : GRADE_NONE;
}

/* ---- Blaming --------------------------------------------------------------------------------- */

void error_group_add(struct error_group *g, const struct log_remark *m)
{
    if (g->first == NULL || (m->first != TIME_NONE && m->first < g->first->first))
        g->first = m;
    member_list_add(&g->writers, m->who);
    member_list_add(&g->targets, m->target);
    g->lines += m->count;
}

/* Mistakes of the kinds at the front cause the errors of later kinds: a member with another's id
 * tries to listen on that member's address. */
static const enum mistake_kind likeliest_first[MISTAKE_KIND_COUNT]
    = {MISTAKE_IDENTITY,   MISTAKE_DISK,    MISTAKE_LIMITS, MISTAKE_TLS,        MISTAKE_AUTH,
       MISTAKE_MEMBERSHIP, MISTAKE_ADDRESS, MISTAKE_NAME,   MISTAKE_UNREACHABLE};

/* Each kind gets one group: that of its first pattern, which is the most exact one. */
static bool blame(struct diagnosis *d, const struct inquiry *q, grader *grade)
{
    const struct story *s = q->story;
    const struct log_remarks *all = &s->log->remarks;
    struct error_group groups[MISTAKE_KIND_COUNT] = {0};
    enum grade best = GRADE_CONNECTION;
    for (const struct log_remark *m = all->list; m < all->list + all->count; m++) {
        const enum grade g
            = log_error(s->log, m) != NULL && !is_passing(s, m) ? grade(q, m) : GRADE_NONE;
        if (g < best)
            continue;
        if (g > best)
            memset(groups, 0, sizeof groups);
        best = g;
        struct error_group *group = &groups[kind_of(s, m)];
        if (group->first != NULL && m->pattern < group->first->pattern)
            *group = (struct error_group){0};
        if (group->first == NULL || m->pattern == group->first->pattern)
            error_group_add(group, m);
    }
    for (unsigned i = 0; i < MISTAKE_KIND_COUNT && d->blamed_count < BLAMED_MAX; i++)
        if (groups[likeliest_first[i]].first != NULL)
            d->blamed[d->blamed_count++] = groups[likeliest_first[i]];
    return d->blamed_count > 0;
}

/* A member without a log is away if the others fail to reach it. */
static bool is_away(const struct inquiry *q, name_id member)
{
    const struct log_remarks *all = &q->story->log->remarks;
    if (q->members[member].heard != 0)
        return q->members[member].heard < q->from + (q->to - q->from) / 3;
    for (const struct log_remark *m = all->list; m < all->list + all->count; m++)
        if (m->target == member && m->last >= q->from && log_error(q->story->log, m) != NULL
            && is_connection(q->story, m))
            return true;
    return false;
}

static bool enough_run(const struct inquiry *q)
{
    const struct story *s = q->story;
    uint32_t away = 0;
    for (uint32_t m = 1; m <= s->log->member_count; m++)
        away += s->members[m].is_candidate && is_away(q, (name_id) m);
    const bool needs_majority = log_needs_majority(s->log);
    return needs_majority ? 2 * away < (s->log->candidates > 3 ? s->log->candidates : 3)
                          : away < s->log->candidates;
}

/* False: memory is out. */
static bool begin_inquiry(struct inquiry *q, const struct story *s, const struct period *p)
{
    *q = (struct inquiry){s, .from = s->log->end, .to = s->log->end, true, true, true};
    if (p != NULL)
        *q = (struct inquiry){
            s, NULL, p->from, p->to, p->open, p->to - p->from >= story_long_time(s), true};
    /* The members join a moment before the period ends. */
    q->members = presences_until(s->log, &s->histories, q->is_open ? q->to : q->to - AWHILE);
    if (q->members != NULL && p != NULL)
        q->enough_run = enough_run(q);
    return q->members != NULL;
}

static bool lacks_leader(const struct period *p)
{
    return p->state == PERIOD_NO_LEADER
           || (p->state == PERIOD_UNKNOWN && p->kind == PERIOD_OF_CHANGE);
}

/* The period in which the logs end without a leader; or NULL. */
static const struct period *open_vacancy(const struct story *s)
{
    const struct period *last = s->period_count > 0 ? &s->periods[s->period_count - 1] : NULL;
    return last != NULL && last->open && lacks_leader(last) ? last : NULL;
}

static const struct period *longest_closed(const struct story *s, enum period_state state)
{
    const struct period *best = NULL;
    for (const struct period *p = s->periods; p < s->periods + s->period_count; p++)
        if (p->state == state && (best == NULL || p->to - p->from > best->to - best->from))
            best = p;
    const sim_ns least = state == PERIOD_NO_LEADER ? story_long_time(s) : 0;
    return best != NULL && best->to - best->from >= least ? best : NULL;
}

/* A period that the logs leave open begins with the first doubt of any member. */
static sim_ns trouble_begins(const struct inquiry *q, const struct period *p)
{
    sim_ns since = p->from;
    for (uint32_t m = 1; p->state == PERIOD_UNKNOWN && m <= q->story->log->member_count; m++)
        if (q->members[m].left > since && q->members[m].joined <= p->from)
            since = q->members[m].left;
    return since;
}

/* Looks at the worst trouble first. False: memory is out. */
static bool find_blamed(struct story *s)
{
    struct diagnosis *d = &s->diagnosis;
    const struct {
        enum trouble trouble;
        grader *grade;
        const struct period *period;
    } troubles[] = {{TROUBLE_NO_LEADER, grade_no_leader, open_vacancy(s)},
                    {TROUBLE_TWO_LEADERS, grade_two_leaders, longest_closed(s, PERIOD_TWO_LEADERS)},
                    {TROUBLE_NO_LEADER, grade_no_leader, longest_closed(s, PERIOD_NO_LEADER)},
                    {TROUBLE_EXIT, grade_exit, NULL},
                    {TROUBLE_LEFT_OUT, grade_left_out, NULL},
                    {TROUBLE_LASTING, grade_lasting, NULL},
                    {TROUBLE_EXCERPT, grade_excerpt, NULL}};
    for (size_t i = 0; i < sizeof troubles / sizeof *troubles; i++) {
        const struct period *p = troubles[i].period;
        struct inquiry q;
        if (troubles[i].trouble <= TROUBLE_TWO_LEADERS && p == NULL)
            continue;
        if (!begin_inquiry(&q, s, p))
            return false;
        const bool is_evident
            = p != NULL && (p->state == PERIOD_TWO_LEADERS || p->open) && q.is_long;
        const bool blames = blame(d, &q, troubles[i].grade);
        const bool id_matters = blames || is_evident
                                || (s->log->is_excerpt && troubles[i].trouble == TROUBLE_EXCERPT);
        d->blames_shared_id = s->log->shared_id.id != 0 && id_matters;
        if (blames || d->blames_shared_id || (is_evident && d->configured.count > 0)) {
            d->trouble = troubles[i].trouble;
            d->period = p;
            d->since = p != NULL ? trouble_begins(&q, p) : TIME_NONE;
            break;
        }
    }
    /* Errors follow from equal ids, and failed connections from any mistake in the files. */
    const bool blames_link = d->blamed_count > 0 && is_connection(s, d->blamed->first)
                             && d->blamed->first->target != 0;
    if (d->blames_shared_id || (blames_link && d->configured.count > 0 && d->period != NULL))
        d->blamed_count = 0;
    return true;
}

bool diagnosis_find(struct story *s)
{
    struct inquiry q;
    const struct period *vacancy = open_vacancy(s);
    if (!find_blamed(s) || !begin_inquiry(&q, s, vacancy))
        return false;
    s->diagnosis.stays_leaderless = vacancy != NULL && (q.is_long || story_changes(s) == 0);
    hints_find(s, q.members, vacancy != NULL && q.is_long && q.enough_run ? vacancy : NULL);
    warning_signs_find(s);
    return true;
}
