#include "analysis/operate/logs/read/sightings.h"

#include <stdlib.h>

#include "analysis/base/array.h"

#define ANSWERING_KINDS (NAMING_KINDS | KIND(RETURNS) | KIND(VOTER_UP) | KIND(RETRACTS))

static enum sighting_kind of_writer(const struct log_events *log, const struct log_event *e)
{
    if (e->by_observer || (e->kind == LINE_STOPS && log->system->quiet_start))
        return SEEN_LINE;
    if (event_is(e, KIND(STARTS) | KIND(STOPS)))
        return e->kind == LINE_STARTS ? SEEN_START : SEEN_EXIT;
    if (event_is(e, KIND(STANDS) | KIND(SEEKS) | KIND(TIMES_OUT)))
        return SEEN_CANDIDACY;
    return event_is(e, JOINING_KINDS) ? SEEN_JOIN : SEEN_LINE;
}

static enum sighting_kind of_peer(const struct log_events *log, const struct log_event *e)
{
    if ((CLOSING_KINDS >> log_pattern(log, e)->kind & 1) != 0)
        return event_is(e, CLOSING_KINDS) ? SEEN_CLOSING : SEEN_RESET;
    if (event_is(e, KIND(NO_ANSWER) | KIND(TIMES_OUT) | KIND(MISSES) | KIND(VOTER_DOWN)))
        return SEEN_SILENCE;
    if (e->kind == LINE_REFUSED)
        return SEEN_REFUSAL;
    return event_is(e, ANSWERING_KINDS) ? SEEN_ANSWER : SEEN_NOTHING;
}

struct reporter {
    name_id dialled; /* the peer of its lines that name none */
    sim_ns named_at; /* its last line about its own id, which it writes when it starts */
    sim_ns started;  /* 0: it has joined since, or no line shows its start */
};

static void add(struct sightings *all, struct sighting s)
{
    s.until = later(s.until, s.at);
    const bool is_wanted = s.member >= all->first && s.member <= all->last && s.at != TIME_NONE;
    if (is_wanted)
        ARRAY_APPEND(NULL, all->list, all->count, s);
}

/* An observer logs only once that it suspects a member. The suspicion ends when the member answers,
 * or when the observer resets its view of all servers. */
static sim_ns end_of_suspicion(const struct log_events *log, const struct log_event *miss)
{
    for (const struct log_event *e = miss + 1; e < log->events_end; e++) {
        if (e - miss == LINES_SEARCHED)
            return miss->at;
        const bool answers = event_is(e, ANSWERING_KINDS) && e->peer == miss->peer;
        const bool watches_anew = e->kind == LINE_PROMOTES && miss->kind != LINE_VOTER_DOWN;
        const bool ends = answers || watches_anew || e->kind == LINE_FORGETS;
        if (ends && e->who == miss->who)
            return e->at;
    }
    return log->end;
}

static void add_event(struct sightings *all, const struct log_events *log,
                      const struct log_event *e, struct reporter *w)
{
    const bool observes = e->by_observer;
    struct sighting s
        = {e->at, e->at, e, log->segments[e->segment].file, e->line, .member = e->who};
    s.kind = (uint8_t) of_writer(log, e);
    if (s.kind == SEEN_START || s.kind == SEEN_JOIN)
        w->started = s.kind == SEEN_START ? e->at : 0;
    if (e->kind == LINE_DIALS)
        w->dialled = e->peer;
    add(all, s);

    s.kind = (uint8_t) of_peer(log, e);
    s.member = e->peer != 0 || observes ? e->peer : w->dialled;
    s.reporter = e->who;
    s.is_first_try = w->started != 0 && e->at - w->started < log->system->max_gap;
    if (observes && s.kind == SEEN_SILENCE && s.member >= all->first && s.member <= all->last)
        s.until = earlier(w->named_at > e->at ? w->named_at : TIME_NONE, end_of_suspicion(log, e));
    if (s.kind != SEEN_NOTHING && s.member != s.reporter)
        add(all, s);
}

/* The line with its id is the only one that shows an observer's start. */
static void add_id(struct sightings *all, const struct log_events *log, const struct log_event *e,
                   struct reporter *w)
{
    w->named_at = e->at;
    if (e->by_observer)
        add(all, (struct sighting){e->at, e->at, e, log->segments[e->segment].file, e->line,
                                   .member = e->who, .kind = SEEN_START});
}

static void add_remark(struct sightings *all, const struct log_remark *m)
{
    struct sighting s = {m->first, .file = m->file, .line = m->line, .member = m->who};
    s.kind = m->is_fatal ? SEEN_EXIT : SEEN_TRACE;
    add(all, s);
    s.at = m->last;
    if (m->count != 1)
        add(all, s);
}

/* The end of a file tells about a member only if no other member writes into that file. */
static void add_file_ends(struct sightings *all, const struct log_events *log)
{
    enum { SEVERAL = UINT16_MAX };
    name_id *writers = arena_array(log->arena, log->file_count + 1, sizeof *writers);
    for (const struct log_event *e = log->facts; e < log->events_end; e++) {
        name_id *writer = &writers[log->segments[e->segment].file];
        *writer = *writer == 0 || *writer == e->who ? e->who : SEVERAL;
    }
    for (uint32_t i = 0; i < log->file_count; i++)
        if (writers[i] != SEVERAL && log->files[i].end <= log->end)
            add(all, (struct sighting){log->files[i].end, .file = i, .member = writers[i],
                                       .kind = SEEN_TRACE});
}

static int by_member_and_time(const void *left, const void *right)
{
    const struct sighting *a = left, *b = right;
    ORDER_BY(a->member, b->member);
    ORDER_BY(a->at, b->at);
    ORDER_BY((name_id) (a->reporter - 1), (name_id) (b->reporter - 1)); /* own lines come last */
    ORDER_BY(a->line, b->line);
    return a->file != b->file ? (int) a->file - (int) b->file : a->kind - b->kind;
}

void sightings_find(struct sightings *all, const struct log_events *log)
{
    struct reporter *reporters = arena_array(log->arena, log->member_count + 1, sizeof *reporters);
    all->count = 0;
    array_make_room(NULL, &all->list, 0, sizeof *all->list);
    for (const struct log_event *e = log->facts; e < log->events; e++)
        if (e->kind == LINE_ID)
            add_id(all, log, e, &reporters[e->who]);
    for (const struct log_event *e = log->events; e < log->events_end; e++)
        add_event(all, log, e, &reporters[e->who]);
    for (uint32_t i = 0; i < log->remarks.count; i++)
        if (!log->remarks.list[i].only_quoted)
            add_remark(all, &log->remarks.list[i]);
    add_file_ends(all, log);
    qsort(all->list, all->count, sizeof *all->list, by_member_and_time);
}
