#include "analysis/logs/members/presence.h"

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

const struct presence *presences_until(const struct log_events *log, const struct histories *all,
                                       sim_ns until)
{
    struct presence *members = arena_array(log->arena, log->member_count + 1, sizeof *members);
    if (members == NULL)
        return NULL;
    for (uint32_t m = 1; m <= log->member_count; m++)
        members[m].heard = all->of[m].last_line;
    for (const struct log_event *e = log->events; e < log->events_end && e->at <= until; e++)
        take_event(&members[e->who], e);
    return members;
}
