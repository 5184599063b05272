#include "analysis/logs/members/presence.h"

static void hear(struct presence *p, sim_ns at)
{
    if (at != TIME_NONE && at > p->heard)
        p->heard = at;
}

/* The end of a file tells about a member only if no other member writes into that file. */
static bool hear_files(const struct log_events *log, struct presence *members)
{
    enum { SEVERAL = UINT16_MAX };
    name_id *writers = arena_array(log->arena, log->file_count + 1, sizeof *writers);
    if (writers == NULL)
        return false;
    for (const struct log_event *e = log->facts; e < log->events_end; e++) {
        name_id *writer = &writers[log->stretches[e->stretch].file];
        *writer = *writer == 0 || *writer == e->who ? e->who : SEVERAL;
        hear(&members[e->who], e->at);
    }
    for (uint32_t i = 0; i < log->remarks.count; i++)
        hear(&members[log->remarks.list[i].who], log->remarks.list[i].last);
    for (uint32_t i = 0; i < log->file_count; i++)
        if (writers[i] != SEVERAL && log->files[i].end <= log->end)
            hear(&members[writers[i]], log->files[i].end);
    return true;
}

bool event_joins(enum line_kind kind)
{
    return kind == LINE_LEADS || kind == LINE_SERVES || kind == LINE_FOLLOWS || kind == LINE_REJOINS
           || kind == LINE_ANNOUNCES;
}

static void take_event(struct presence *p, const struct log_event *e)
{
    /* Some followers write only that they have become followers. Members without a leader write
     * that, too, so it shows less than the other lines. */
    if (event_joins(e->kind) || e->kind == LINE_STEPS_DOWN || e->kind == LINE_BEGINS) {
        p->is_in = true;
    } else if (event_has(e, TRAIT_ENDS) || e->kind == LINE_TIMES_OUT || e->kind == LINE_LEAVES
               || e->kind == LINE_LACKS) {
        if (p->is_in)
            p->left = e->at;
        p->is_in = false;
    }
    if (event_joins(e->kind))
        p->joined = e->at;
    if (e->kind == LINE_STARTS)
        p->start = e;
    p->latest = e;
}

const struct presence *presences_until(const struct log_events *log, sim_ns until)
{
    struct presence *members = arena_array(log->arena, log->member_count + 1, sizeof *members);
    if (members == NULL || !hear_files(log, members))
        return NULL;
    for (const struct log_event *e = log->events; e < log->events_end && e->at <= until; e++)
        take_event(&members[e->who], e);
    return members;
}
