/* Finds what the logs show about trouble beside its cause: who was away, and where to look. */

#include "analysis/logs/story/story.h"

#define NEAR (10 * SECOND)
#define REPEATS_FOR (2 * SECOND)

static bool is_connection(const struct pattern *error)
{
    return error->mistake == MISTAKE_NAME || error->mistake == MISTAKE_UNREACHABLE;
}

static bool is_failed_call(const struct story *s, const struct log_remark *m)
{
    const struct pattern *error = log_error(s->log, m);
    return error != NULL && is_connection(error) && m->concern == CONCERN_MEMBERS;
}

/* Of the writer that failed to reach another member last. */
static void find_away(struct story *s, sim_ns from)
{
    const struct log_remarks *all = &s->log->remarks;
    const struct log_remark *latest = NULL;
    for (unsigned pass = 0; pass < 2; pass++)
        for (const struct log_remark *m = all->list; m < all->list + all->count; m++) {
            const bool is_recent = m->last >= from || s->log->is_excerpt;
            if (!is_failed_call(s, m) || m->target == 0 || m->target == m->who || !is_recent)
                continue;
            if (pass == 0 && (latest == NULL || m->last > latest->last))
                latest = m;
            else if (pass == 1 && latest != NULL && m->who == latest->who)
                error_group_add(&s->diagnosis.away, m);
        }
}

static bool is_older(const struct log_remarks *all, const struct log_remark *m, sim_ns than)
{
    for (const struct log_remark *n = all->list; n < all->list + all->count; n++)
        if (n->pattern == NO_PATTERN && n->shape == m->shape && n->first < than)
            return true;
    return false;
}

/* The most frequent warning is often noise. This one is new, and goes on to the end. */
static void find_warning(struct story *s, const struct period *p)
{
    const struct log_remarks *all = &s->log->remarks;
    const struct log_remark **best = &s->diagnosis.warning;
    for (const struct log_remark *m = all->list; m < all->list + all->count; m++) {
        if (m->pattern != NO_PATTERN || m->first == TIME_NONE)
            continue;
        const bool begins_with_it
            = m->first + NEAR >= p->from && m->first <= p->from + s->system->patience;
        const bool goes_on
            = m->last >= m->first + REPEATS_FOR && m->last + 2 * m->gap + NEAR >= p->to;
        const bool is_first = *best == NULL || m->first < (*best)->first;
        if (begins_with_it && goes_on && is_first && !is_older(all, m, p->from - NEAR))
            *best = m;
    }
}

/* A program that loses its lease exits by design. */
static void find_exit(struct story *s, const struct presence *members)
{
    const struct log_remarks *all = &s->log->remarks;
    for (const struct log_remark *m = all->list; m < all->list + all->count; m++) {
        const struct presence *p = &members[m->who];
        const bool is_final = m->is_fatal && (p->latest == NULL || p->latest->at <= m->last + NEAR);
        if (is_final && m->pattern == NO_PATTERN && !s->system->any_program
            && s->diagnosis.exit == NULL)
            s->diagnosis.exit = m;
    }
}

/* Errors after which their writer took part again are over, unless it had to restart for that. */
static void find_asides(struct story *s, const struct presence *members, bool names_are_told)
{
    struct diagnosis *d = &s->diagnosis;
    const struct log_remarks *all = &s->log->remarks;
    for (const struct log_remark *m = all->list; m < all->list + all->count; m++) {
        const struct pattern *error = log_error(s->log, m);
        if (error == NULL || (presence_joins_after(&members[m->who], m->last) && !m->is_fatal))
            continue;
        const bool is_told = is_connection(error) && (m->target != 0 || names_are_told);
        if (is_told || (error->mistake == MISTAKE_UNREACHABLE && !s->log->is_excerpt))
            continue;
        unsigned i = 0;
        while (i < d->aside_count && d->asides[i].first->pattern != m->pattern)
            i++;
        if (i < ASIDES_MAX) {
            d->aside_count += i == d->aside_count;
            error_group_add(&d->asides[i], m);
        }
    }
}

/* How long the observer's doubt stayed its own; 0 if a failover began. */
static sim_ns doubt_length(const struct story *s, const struct log_event *doubt)
{
    for (const struct log_event *e = doubt + 1; e < s->log->events_end; e++) {
        if (e->kind == LINE_LEAVES || e->kind == LINE_ANNOUNCES || e->kind == LINE_LEADS
            || e->kind == LINE_FORGETS)
            return 0;
        if (e->who == doubt->who && e->kind == LINE_FOLLOWS)
            return e->at - doubt->at;
    }
    return s->log->end - doubt->at;
}

static void find_lone_doubt(struct story *s)
{
    enum { DOUBTS_SEARCHED = 100 };
    struct diagnosis *d = &s->diagnosis;
    unsigned searched = 0;
    for (const struct log_event *e = s->log->events_end;
         e > s->log->events && searched < DOUBTS_SEARCHED;) {
        if ((--e)->kind != LINE_TIMES_OUT || !e->by_observer)
            continue;
        searched++;
        const sim_ns length = doubt_length(s, e);
        if (length >= NEAR && length >= d->lone_doubt_length) {
            d->lone_doubt = e;
            d->lone_doubt_length = length;
        }
    }
}

static void find_obstacle(struct story *s, const struct period *p)
{
    for (const struct log_event *e = log_seek(s->log, p->from); e < s->log->events_end; e++)
        if (e->kind == LINE_BLOCKED && log_pattern(s->log, e)->hint != NULL
            && log_pattern(s->log, e)->refusal != log_pattern(s->log, p->refusal)->refusal)
            s->diagnosis.obstacle = e;
}

/* A leader keeps hearing a second one, which has not given way. Or a member that gave way took over
 * again and again, and no line shows that the other one had ended. */
static void find_unheard(struct story *s)
{
    const struct log_event **found = &s->diagnosis.unheard;
    uint32_t returns = 0;
    for (const struct period *p = s->periods; p < s->periods + s->period_count; p++)
        if (p->state == PERIOD_TWO_LEADERS && p->evidence[0]->kind == LINE_RIVAL)
            *found = p->evidence[0];
    if (*found == NULL && s->log->logs == 1 && s->log->events < s->log->events_end
        && s->log->events_end[-1].kind == LINE_RIVAL)
        *found = s->log->events_end - 1;
    for (uint32_t i = 0; *found == NULL && i < s->leadership_count; i++) {
        const struct leadership *c = &s->leaderships[i];
        const bool yields = c->end != NULL && c->end->kind == LINE_YIELDS;
        if (yields && c->predecessor == 0 && s->log->logs == 1 && ++returns == 3)
            *found = c->end;
    }
}

static bool asks_for_votes(const struct story *s, const struct log_remark *m)
{
    for (const struct log_event *e = log_seek(s->log, m->first);
         e < s->log->events_end && e->at - m->first < SECOND; e++)
        if (e->kind == LINE_SEEKS && e->line == m->line && e->who == m->who)
            return true;
    return false;
}

/* A member asks an address for votes that belongs to none of the logs. */
static void find_stranger(struct story *s)
{
    const struct log_remarks *all = &s->log->remarks;
    for (const struct log_remark *m = all->list; m < all->list + all->count; m++) {

        const struct log_member *target = &s->members[m->target];
        const bool is_nobodys = m->peer[0] != '\0' && target->last == 0 && !target->may_be_alias;
        if (is_failed_call(s, m) && is_nobodys && asks_for_votes(s, m)
            && s->diagnosis.stranger == NULL)
            s->diagnosis.stranger = m;
    }
}

void hints_find(struct story *s, const struct presence *members, const struct period *unexplained)
{
    struct diagnosis *d = &s->diagnosis;
    const struct period *last = s->period_count > 0 ? &s->periods[s->period_count - 1] : NULL;
    const struct log_event *refusal = last != NULL ? last->refusal : NULL;
    const bool lacks_voters = last != NULL && last->shortage != NULL;
    if (refusal == NULL && !lacks_voters)
        find_lone_doubt(s);
    if (d->trouble != TROUBLE_NONE)
        return;
    if (refusal != NULL)
        find_obstacle(s, last);
    find_unheard(s);
    if (s->leaderless && s->leadership_count == 0)
        find_stranger(s);
    if ((s->leaderless && !lacks_voters) || s->log->is_excerpt)
        find_away(s, last != NULL ? last->from : s->log->begin);
    for (uint32_t m = 1; m <= s->log->member_count && s->leaderless; m++)
        if (members[m].start != NULL && members[m].start == members[m].latest
            && members[m].start->at + NEAR < s->log->end)
            member_list_add(&d->idle, (name_id) m);
    if (unexplained != NULL && (refusal == NULL || log_pattern(s->log, refusal)->hint == NULL))
        find_warning(s, unexplained);
    find_exit(s, members);
    find_asides(s, members,
                refusal != NULL && log_pattern(s->log, refusal)->refusal == REFUSAL_NAME);
}
