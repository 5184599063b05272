/* Divides the time of the logs into periods, and adds up their harms. It first collects the periods
 * in which something was wrong or unknown. The leaderships fill the rest. */
#include <stdlib.h>

#include "analysis/base/array.h"
#include "analysis/logs/story/story.h"

#define PERIOD_STATE_NAME(id, name) name,
const char *const period_states[PERIOD_STATE_COUNT] = {PERIOD_STATES(PERIOD_STATE_NAME)};

#define DELAY (2 * SECOND) /* a refusal matters if the next leader came later than this */
#define VOTERS_MAX 64u

struct troubles {
    struct story *story;
    struct period *list; /* owned */
    uint32_t count;
    bool out_of_memory;
};

static void add(struct troubles *t, const struct period *p)
{
    if (p->to > p->from || p->open)
        t->out_of_memory |= !ARRAY_APPEND(NULL, t->list, t->count, *p);
}

static void cite(struct period *p, const struct log_event *e)
{
    story_cite(p->evidence, &p->evidence_count, e);
}

/* ---- Refusals -------------------------------------------------------------------------------- */

static uint32_t count_voters_down(const struct story *s, const struct log_event *refusal)
{
    name_id down[VOTERS_MAX];
    uint32_t count = 0;
    const struct log_event *e = refusal - s->log->events > 5000 ? refusal - 5000 : s->log->events;
    for (; e < refusal; e++) {
        if (e->who != refusal->who || (e->kind != LINE_VOTER_DOWN && e->kind != LINE_VOTER_UP))
            continue;
        uint32_t i = 0;
        while (i < count && down[i] != e->parts[PART_VALUE])
            i++;
        if (e->kind == LINE_VOTER_UP && i < count)
            down[i] = down[--count];
        else if (e->kind == LINE_VOTER_DOWN && i == count && count < VOTERS_MAX)
            down[count++] = e->parts[PART_VALUE];
    }
    return count;
}

static void find_refusal(const struct story *s, struct period *p)
{
    const sim_ns until = p->open ? p->to : p->to - DELAY;
    const struct log_event *last = NULL;
    enum log_refusal worst = REFUSAL_NONE;
    struct timed_out timed_out = {0};
    for (const struct log_event *e = log_seek(s->log, p->from);
         e < s->log->events_end && e->at <= until; e++) {
        const enum log_refusal refusal = log_pattern(s->log, e)->refusal;
        const uint32_t before = timed_out.count;
        (void) timed_out_add(&timed_out, s, 0, e);
        if (timed_out.count
            > before) /* only a member's next timeout shows that its election failed */
            continue;
        if (refusal > worst) {
            worst = refusal;
            p->refusal = e;
            p->failures = 0;
        }
        if (refusal == worst && worst != REFUSAL_NONE) {
            p->failures += e->kind != LINE_BLOCKED;
            last = e;
        }
    }
    if (worst == REFUSAL_VOTES && s->system->observer != NULL)
        p->voters_down = count_voters_down(s, p->refusal);
    cite(p, p->refusal);
    cite(p, last);
}

/* Observers that meet an obstacle again and again may not see or replace a lost leader. */
static void add_obstacle(struct troubles *t, const struct leadership *c, sim_ns to)
{
    const struct story *s = t->story;
    const struct log_event *first = NULL, *last = NULL;
    for (const struct log_event *e = log_seek(s->log, c->at); e < s->log->events_end && e->at <= to;
         e++)
        if (e->by_observer && log_pattern(s->log, e)->refusal != REFUSAL_NONE) {
            first = last == NULL || e->at - last->at > s->system->patience ? e : first;
            last = e;
        }
    if (first == NULL || to != s->log->end || to - last->at > s->system->patience)
        return;
    struct period p = {PERIOD_UNKNOWN, PERIOD_OF_OBSTACLE, first->at, to, true, .leadership = c};
    find_refusal(s, &p);
    add(t, &p);
}

/* ---- Changes --------------------------------------------------------------------------------- */

/* Whether the log of a member that could report a new leader goes on until the end. */
static bool is_witnessed(const struct story *s, const struct leadership *c)
{
    for (const struct log_event *e = log_seek(s->log, c->trouble); e < s->log->events_end; e++)
        if ((e->who != c->predecessor || e->kind == LINE_VACANT || e->kind == LINE_FAILS)
            && log_file_end(s->log, e) >= s->log->end - s->system->patience)
            return true;
    return false;
}

/* Whether the last candidate has become a follower. Some followers do not name their leader. */
static bool is_search_over(const struct story *s, const struct leadership *c)
{
    const struct log_event *stands = NULL;
    bool over = false;
    for (const struct log_event *e = log_seek(s->log, c->trouble); e < s->log->events_end; e++) {
        if (e->kind == LINE_STANDS || e->kind == LINE_TIMES_OUT)
            stands = e;
        over = stands != NULL && e != stands && (over || e->kind == LINE_STEPS_DOWN);
    }
    return over;
}

/* At the end, a member without a log may have taken over. */
static bool is_vacant(const struct story *s, const struct leadership *c)
{
    const bool complete = !s->partial && s->log->listed > 0;

    if (c->outage.estimate == TIME_NONE || c->member != 0)
        return c->outage.estimate != TIME_NONE;
    if (!is_witnessed(s, c) || is_search_over(s, c))
        return false;
    for (unsigned i = 0; i < c->evidence_count; i++)
        if (c->evidence[i]->kind == LINE_FAILS && c->proven)
            return true;
    const bool knows_voters = !log_needs_majority(s->log) || s->log->listed > 0 || !s->partial;
    return complete || (c->proven && knows_voters);
}

/* The last instant at which lines show that the leader before `c` leads. */
static sim_ns find_last_sign(const struct story *s, const struct leadership *c)
{
    const struct leadership *old = story_before(s, c);
    if (old == NULL)
        return s->log->begin;
    /* A leader that wakes up steps down when it hears of a successor that began long ago. */
    const bool is_hearsay = c->member != 0 && !c->exact;
    const bool is_vague = c->cause == LOG_CAUSE_UNKNOWN || c->cause == LOG_CAUSE_QUORUM;
    const bool woke = is_hearsay && is_vague && old->end != NULL && c->at - old->end->at < HANDOVER;
    if (old->end != NULL && old->end->at <= c->at && old->end->kind != LINE_STARTS && !woke)
        return old->end->at;
    if (c->member == 0 && c->trouble < c->at)
        return c->trouble;
    const sim_ns sign = outage_last_sign(s, old, c->at);
    return sign > old->at ? sign : old->at;
}

/* When the change to `c` began. */
static sim_ns find_loss(const struct story *s, const struct leadership *c)
{
    if (c->outage.estimate != TIME_NONE)
        return c->outage.end - c->outage.estimate;
    const bool has_no_loss = c->member == 0 && !s->leaderless;
    if (story_before(s, c) != NULL && (c->timed || has_no_loss || s->clocks_differ))
        return c->at; /* the old leader stayed until its successor began */
    return find_last_sign(s, c);
}

static void add_change(struct troubles *t, const struct leadership *c)
{
    const struct story *s = t->story;
    struct period p = {is_vacant(s, c) ? PERIOD_NO_LEADER : PERIOD_UNKNOWN,
                       PERIOD_OF_CHANGE,
                       find_loss(s, c),
                       c->outage.end,
                       .open = c->member == 0,
                       .leadership = c,
                       .outage = c->outage};
    if (p.state == PERIOD_UNKNOWN && c->vacant != TIME_NONE)
        p.from = c->vacant;
    if (c->predecessor == 0)
        add(t, &(struct period){PERIOD_UNKNOWN, PERIOD_OF_OBSTACLE, find_last_sign(s, c),
                                .to = p.from});
    /* The members of a new cluster need a while until they can lead. */
    const bool founds = c == s->leaderships && c->exact && !c->timed
                        && c->at - s->log->begin < s->system->patience;
    if (c->cause != LOG_CAUSE_STARTUP && !founds)
        find_refusal(s, &p);
    cite(&p, c->decisive);
    for (unsigned i = 0; i < c->evidence_count; i++)
        cite(&p, c->evidence[i]);
    if (p.state == PERIOD_NO_LEADER && p.to == p.from && !p.open) /* within one whole second */
        t->out_of_memory |= !ARRAY_APPEND(NULL, t->list, t->count, p);
    else
        add(t, &p);
}

/* ---- Within a leadership --------------------------------------------------------------------- */

/* Most followers gave up on the leader, and then one of them returned to it. */
static void add_lapses(struct troubles *t, const struct leadership *c, sim_ns to)
{
    const struct story *s = t->story;
    struct timed_out timed_out = {0};
    const struct log_event *first = NULL, *last = NULL;
    for (const struct log_event *e = log_seek(s->log, c->outage.end + 1);
         e < s->log->events_end && e->at < to; e++) {
        /* Some followers return without a line, so an old timeout counts no more. */
        if (first == NULL && timed_out.count > 0 && e->kind == LINE_TIMES_OUT
            && e->at - timed_out.timeouts[timed_out.count - 1]->at > s->system->patience)
            timed_out = (struct timed_out){0};
        if (timed_out_add(&timed_out, s, c->member, e) && first == NULL) {
            first = timed_out.timeouts[0];
            last = timed_out.timeouts[timed_out.count - 1];
        }
        if (first == NULL
            || !(e->kind == LINE_REJOINS || (e->kind == LINE_FOLLOWS && e->peer == c->member)))
            continue;
        const struct outage outage = outage_of_lapse(s, c, first, last, e->at);
        struct period p = {PERIOD_NO_LEADER, PERIOD_OF_LAPSE, e->at - outage.estimate, e->at,
                           .leadership = c,  .outage = outage};
        cite(&p, first);
        cite(&p, last);
        cite(&p, e);
        find_refusal(s, &p);
        add(t, &p);
        first = NULL;
        timed_out = (struct timed_out){0};
    }
}

/* The leader keeps hearing the messages of another one. */
static void add_rivals(struct troubles *t, const struct leadership *c, sim_ns to)
{
    const struct story *s = t->story;
    const struct log_event *first = NULL, *last = NULL;
    for (const struct log_event *e = log_seek(s->log, c->at);; e++) {
        const bool over = e == s->log->events_end || e->at > to;
        if (!over && (e->kind != LINE_RIVAL || e->who != c->member))
            continue;
        /* Of repeated lines, only the first and the last one remain. */
        if (last != NULL
            && (over
                || (e->repeats < UINT16_MAX
                    && e->at - last->at > HANDOVER * (1 + (sim_ns) e->repeats)))) {
            if (last->at - first->at > HANDOVER)
                add(t, &(struct period){PERIOD_TWO_LEADERS, PERIOD_OF_OVERLAP, first->at, last->at,
                                        .open = last->at == s->log->end, .at_least = true,
                                        .leadership = c, .evidence = {first, last},
                                        .evidence_count = 2});
            first = NULL;
        }
        if (over)
            return;
        first = first != NULL ? first : e;
        last = e;
    }
}

static void add_overlap(struct troubles *t, const struct leadership *c)
{
    const struct overlap *o = &c->overlap;
    struct period p = {o->is_proven ? PERIOD_TWO_LEADERS : PERIOD_UNKNOWN,
                       PERIOD_OF_OVERLAP,
                       o->from,
                       o->to,
                       .leadership = c,
                       .other = c->predecessor};
    const bool begins_late = o->from > c->outage.end;
    p.open = !o->has_end && o->to == t->story->log->end;
    p.at_least = !o->has_end || (begins_late && o->first->kind != LINE_BEGINS);
    cite(&p, c->shown);
    cite(&p, o->first);
    struct period before = p;
    cite(&p, o->last);
    add(t, &p);
    before.state = PERIOD_UNKNOWN;
    before.from = c->outage.end;
    before.to = o->from;
    before.open = false;
    if (o->is_proven && !o->was_interrupted && before.to - before.from > HANDOVER)
        add(t, &before);
}

/* The next leader began without a line, and shows only when it hears `c`. So it can have led
 * before. */
static void add_older_rival(struct troubles *t, const struct leadership *c,
                            const struct leadership *next)
{
    const struct story *s = t->story;

    const struct log_event *e = next->shown;
    if (next->member == 0 || !c->exact || c->predecessor == next->member)
        return;
    const bool hears_rival
        = e->kind == LINE_SERVES && e + 1 < s->log->events_end && e[1].kind == LINE_RIVAL;
    if (!hears_rival || e->at - c->at <= HANDOVER)
        return;
    add(t, &(struct period){PERIOD_UNKNOWN, PERIOD_OF_OVERLAP, c->at, e->at, .leadership = c,
                            .other = next->member, .evidence = {c->shown, e}, .evidence_count = 2});
}

static void add_leadership(struct troubles *t, const struct leadership *c)
{
    const struct story *s = t->story;
    const struct leadership *next = story_after(s, c);
    const sim_ns to = find_loss(s, next);
    add_lapses(t, c, earlier(to, c->end != NULL ? c->end->at : to) + (to == s->log->end));
    if (s->system->writes_alone) {
        add_overlap(t, c);
        add_rivals(t, c, to);
        add_older_rival(t, c, next);
    }
    if (next == &s->ending && !s->leaderless)
        add_obstacle(t, c, to);
}

/* ---- The sequence ---------------------------------------------------------------------------- */

static int by_begin(const void *left, const void *right)
{
    const struct period *a = left, *b = right;
    if (a->from != b->from)
        return a->from < b->from ? -1 : 1;
    if (a->state != b->state)
        return a->state < b->state ? -1 : 1;
    if (a->to != b->to)
        return a->to < b->to ? -1 : 1;
    return a->leadership != b->leadership ? (a->leadership < b->leadership ? -1 : 1)
                                          : a->other - b->other;
}

/* Fills the time from *now to `to` with the leaderships from *c on. */
static void fill(struct story *s, const struct leadership **c, sim_ns *now, sim_ns to)
{
    const struct leadership *last = s->leaderships + s->leadership_count - 1;
    while (*now < to && s->leadership_count > 0) {
        while (*c < last && (*c)[1].at <= *now)
            ++*c;
        const sim_ns end = *c < last ? earlier((*c)[1].at, to) : to;
        s->periods[s->period_count++] = (struct period){PERIOD_LEADER,
                                                        PERIOD_OF_LEADERSHIP,
                                                        *now,
                                                        end,
                                                        .leadership = *c,
                                                        .evidence = {(*c)->shown},
                                                        .evidence_count = 1};
        *now = end;
    }
}

static bool arrange(struct story *s, struct period *list, uint32_t count)
{
    const struct leadership *c = s->leaderships;
    s->periods
        = arena_array(s->log->arena, 2 * (size_t) count + s->leadership_count + 2, sizeof *list);
    if (s->periods == NULL)
        return false;
    if (count > 0)
        qsort(list, count, sizeof *list, by_begin);
    sim_ns now = count > 0 ? earlier(list->from, s->log->begin) : s->log->begin;
    for (uint32_t i = 0; i < count; i++) {
        struct period *p = &list[i];
        if (p->state == PERIOD_UNKNOWN && i + 1 < count && p[1].state != PERIOD_UNKNOWN)
            p->to = earlier(p->to, p[1].from); /* what is known counts more */
        if (p->to < now || (p->to == now && p->from < now))
            continue;
        fill(s, &c, &now, p->from);
        p->from = now;
        p->leadership = p->leadership != NULL || s->leadership_count == 0 ? p->leadership : c;
        s->periods[s->period_count++] = *p;
        now = p->to;
    }
    fill(s, &c, &now, s->log->end);
    if (s->period_count > 0)
        s->periods[s->period_count - 1].open
            |= s->periods[s->period_count - 1].state == PERIOD_LEADER;
    return true;
}

static void add_harm(struct harm *h, const struct period *p)
{
    const double length = (double) (p->to - p->from) / 1e9;
    h->runs = 1;
    h->count++;
    h->seconds += length;
    h->unfinished += p->open;
    if (p->open)
        h->remaining = length;
    else if (length > h->longest)
        h->longest = length;
}

static void find_shortages(struct story *s)
{
    for (struct period *p = s->periods; p < s->periods + s->period_count; p++) {
        const bool follows_leader
            = p->kind == PERIOD_OF_CHANGE && p->leadership->cause != LOG_CAUSE_STARTUP;
        if (follows_leader && (p->open || p->state == PERIOD_NO_LEADER))
            p->shortage = absences_find_shortage(s, p);
        if (p->shortage != NULL) /* the arena tells */
            (void) ARRAY_APPEND(s->log->arena, s->short_periods, s->short_count, p);
    }
}

/* Many programs exit when they lose their lease, and many excerpts end with that line. */
static bool ends_in_change(const struct story *s)
{
    const struct leadership *end = &s->ending, *old = story_before(s, end);
    if (!s->leaderless || old == NULL || end->decisive != old->end || old->end == NULL)
        return false;
    const struct period *last = &s->periods[s->period_count - 1];
    const bool is_stuck = last->shortage != NULL || last->refusal != NULL;
    const bool is_lost = end->cause != LOG_CAUSE_UNKNOWN && end->cause != LOG_CAUSE_STOP
                         && end->cause != LOG_CAUSE_TAKEOVER;
    return is_lost && !end->inferred && !is_stuck
           && s->log->end - end->noticed < story_long_time(s);
}

/* No line shows that writes were lost, or that waiting would not have helped. */
static void add_up(struct story *s)
{
    struct outage *total = &s->total;
    find_shortages(s);
    s->ends_in_change = ends_in_change(s);
    s->harms.runs = 1;
    for (const struct period *p = s->periods; p < s->periods + s->period_count; p++) {
        if (p->state == PERIOD_TWO_LEADERS)
            add_harm(&s->harms.of[HARM_TWO_WRITERS], p);
        if (p->state != PERIOD_NO_LEADER)
            continue;
        add_harm(&s->harms.of[HARM_OUTAGE], p);
        total->estimate += p->to - p->from;
        total->ambiguous |= p->outage.ambiguous;
        total->guessed |= p->outage.guessed;
        total->min += earlier(p->outage.min, p->to - p->from);
        total->max
            = total->max == TIME_NONE || p->outage.max == TIME_NONE || total->max > 100000 * HOUR
                  ? TIME_NONE
                  : total->max + p->outage.max;
    }
    for (const struct leadership *c = s->leaderships; c < s->leaderships + s->leadership_count; c++)
        s->untimed += story_is_change(s, c) && !c->timed;
    struct harm *changes = &s->harms.of[HARM_LEADER_CHANGES];
    changes->count = story_changes(s);
    changes->runs = changes->count > 0;
}

bool periods_find(struct story *s)
{
    struct troubles t = {.story = s};
    if (s->clocks_differ) {
        add(&t, &(struct period){PERIOD_UNKNOWN, PERIOD_OF_OBSTACLE, s->log->begin, s->log->end,
                                 .open = true});
    } else {
        for (const struct leadership *c = s->leaderships; c < s->leaderships + s->leadership_count;
             c++) {
            add_leadership(&t, c);
            if (!c->overlap.prevents_outage)
                add_change(&t, c);
        }
        if (s->leaderless)
            add_change(&t, &s->ending);
        for (uint32_t i = 0; i < s->rival_count; i++)
            add(&t, &s->rivals[i]);
    }
    const bool good = !t.out_of_memory && arrange(s, t.list, t.count);
    free(t.list);
    if (good)
        add_up(s);
    return good;
}
