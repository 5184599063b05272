/* Decides whether a won election is a false failover. Times and targets decide that; only `why`
 * proves a cause, with a run without it. */
#include "sim/cluster/times.h"
#include "sim/faults/schedule/schedule.h"
#include "sim/faults/schedule/severity.h"
#include "sim/observe/elections_state.h"

#define LOOK_BACK_TIMEOUTS 2 /* an older fault has no effect on an election any more */
/* A stall of at most a quarter of the timeout does not explain that the timeout expired. */
#define HARMLESS_STALL_DIVISOR 4

/* The faults around an election. */
struct inquiry {
    const struct world *world;
    node_id leader;
    sim_ns lost_at; /* when the leader lost its process, its quorum or its store; or TIME_NONE */
    sim_ns from, started;

    const struct fault_row *stall;       /* the one that took the leader, or else the longest one */
    const struct fault_row *degradation; /* one that goes on, and has an end */
    bool has_new_failure;                /* it began with the loss of the leader, or after it */
    bool has_failure;                    /* one that can explain the election */
};

static uint32_t count_targets(const struct inquiry *q, const struct fault_row *f, node_id first,
                              node_id end)
{
    const node_id *targets = q->world->fault_targets.items;
    uint32_t count = 0;
    for (uint32_t i = f->target_begin; i < f->target_begin + f->target_count; i++)
        count += targets[i] >= first && targets[i] < end;
    return count;
}

static bool hits_leader(const struct inquiry *q, const struct fault_row *f)
{
    return q->leader != NODE_NONE && count_targets(q, f, q->leader, q->leader + 1) > 0;
}

static bool hits_service(const struct inquiry *q, const struct fault_row *f)
{
    return count_targets(q, f, q->world->node_count, q->world->total) > 0;
}

static bool hits_half(const struct inquiry *q, const struct fault_row *f)
{
    return 2 * count_targets(q, f, 0, q->world->node_count) >= q->world->node_count;
}

/* If one end of the fault's links has all members, the other one says whom it cuts off. */
static struct fault_row narrowed(const struct inquiry *q, const struct fault_row *f)
{
    const node_id *targets = q->world->fault_targets.items;
    const uint32_t members = q->world->node_count;
    struct fault_row from = *f, to = *f;
    from.target_count = 0;
    while (from.target_count < f->target_count
           && targets[f->target_begin + from.target_count] != NODE_NONE)
        from.target_count++;
    to.target_begin += from.target_count;
    to.target_count -= from.target_count;
    if (to.target_count > 0 && count_targets(q, &from, 0, members) == members)
        return to;
    return count_targets(q, &to, 0, members) == members ? from : *f;
}

static bool hits_what_leader_needs(const struct inquiry *q, const struct fault_row *fault)
{
    const struct fault_row f = narrowed(q, fault);
    return hits_leader(q, &f) || hits_service(q, &f) || hits_half(q, &f);
}

/* Whether a fault of links can keep messages between the leader and its quorum or store. One
 * without other members among its targets applies to all links of the leader. */
static bool covers_quorum(const struct inquiry *q, const struct fault_row *f)
{
    const uint32_t members = q->world->node_count;
    const uint32_t others = count_targets(q, f, 0, members) - hits_leader(q, f);
    return others == 0 || 2 * others >= members || hits_service(q, f);
}

/* A leader counts as healthy while it runs and is connected. Whether this absence can take such a
 * leader away all the same, as a stalled disk does, or a fault with `only`. */
static bool hides_from_connectivity(const struct inquiry *q, const struct fault_row *f)
{
    if (schedule_spec(q->world, f->spec)->arguments.only.count > 0)
        return covers_quorum(q, f);
    const bool is_of_links
        = (fault_kinds[f->kind]->effects & (FAULT_CUTS | FAULT_HOLDS | FAULT_LOSES)) != 0;
    return !is_of_links && hits_what_leader_needs(q, f);
}

static void take_failure(struct inquiry *q, const struct fault_row *f)
{
    if (!f->is_failure || f->begin > q->started || f->end < q->from)
        return;
    if (fault_kinds[f->kind]->effects == FAULT_HANDS_OVER) /* its election has another trigger */
        return;
    if (q->lost_at != TIME_NONE) {
        q->has_new_failure |= f->begin >= q->lost_at && hits_what_leader_needs(q, f);
        q->has_new_failure |= f->begin == q->lost_at;
        q->has_failure = true;
    } else if (severity_nature(schedule_spec(q->world, f->spec)) == NATURE_ABSENCE) {
        q->has_failure |= hides_from_connectivity(q, f);
    } else {
        const bool quorum_is_just_back = f->end <= q->started && hits_half(q, f);
        q->has_failure |= f->begin >= q->from || quorum_is_just_back;
    }
}

static sim_ns time_before_election(const struct inquiry *q, const struct fault_row *f)
{
    return (f->end < q->started ? f->end : q->started) - f->begin;
}

static void take_stall(struct inquiry *q, const struct fault_row *f)
{
    const bool is_near = f->begin <= q->started && f->end >= q->from;
    const bool took_effect = f->lasts && f->miss == MISS_NONE;
    if (f->is_failure || !took_effect || !is_near
        || severity_nature(schedule_spec(q->world, f->spec)) != NATURE_ABSENCE)
        return;
    if (q->stall != NULL && q->stall->begin == q->lost_at)
        return;
    if (q->stall == NULL || f->begin == q->lost_at
        || time_before_election(q, f) > time_before_election(q, q->stall))
        q->stall = f;
}

static void take_faults(struct inquiry *q)
{
    const struct world *w = q->world;
    const struct fault_row *rows = w->fault_rows.items;
    const sim_ns oldest_stall = q->from - severity_line(w->scenario);
    for (uint32_t i = w->fault_rows.count; i-- > 0 && rows[i].begin >= oldest_stall;) {
        take_failure(q, &rows[i]);
        take_stall(q, &rows[i]);
    }
    /* A failure or a degradation can be older than any stall. */
    for (uint32_t slot = 0; slot < w->faults.count; slot++) {
        if (!schedule_fault(w, slot)->active)
            continue;
        const struct fault_row *f = schedule_row(w, schedule_fault(w, slot)->occurrence);
        take_failure(q, f);
        if (f->length != SIM_FOREVER
            && severity_nature(schedule_spec(w, f->spec)) == NATURE_DEGRADATION)
            q->degradation = f;
    }
    const struct fault_row *ended
        = w->ended_failure == 0 ? NULL : schedule_find_row(w, w->ended_failure - 1);
    if (ended != NULL)
        take_failure(q, ended);
}

static bool recurs(const struct world *w, const struct fault_row *f)
{
    const struct fault_spec *s = schedule_spec(w, f->spec);
    return s->recurring && s->when == NULL;
}

/* A leader may be back when the timeouts of its followers expire. */
static sim_ns time_of_loss(const struct newest_leader *l, const struct election_row *row,
                           sim_ns look_back)
{
    if (row->trigger != TRIGGER_TIMEOUT)
        return row->lost != TIME_NONE ? row->lost : row->started;
    const bool is_just_back = l->was_lost && !l->lost && l->back_at >= row->started - look_back;
    return is_just_back && l->lost_at <= row->started ? l->lost_at : TIME_NONE;
}

void false_failovers_judge(struct elections *e, const struct world *w)
{
    struct election_row *row = election_rows_last(&e->rows);
    sim_assert(row->outcome == ELECTION_WON);
    if (!trigger_is_without_crash(row->trigger) || w->status == WORLD_OUT_OF_MEMORY)
        return;
    const sim_ns look_back = sim_times(times_timeout(e->scenario), LOOK_BACK_TIMEOUTS);
    struct inquiry q = {.world = w,
                        .leader = row->previous_leader,
                        .lost_at = time_of_loss(&e->leader, row, look_back),
                        .started = row->started};
    const sim_ns lost = q.lost_at != TIME_NONE ? q.lost_at : row->lost;
    q.from = (lost != TIME_NONE && lost < q.started ? lost : q.started) - look_back;
    take_faults(&q);

    const bool stall_took_leader = q.stall != NULL && q.stall->begin == q.lost_at;
    if (q.has_new_failure || (q.has_failure && !stall_took_leader))
        return;
    const bool stall_hit_leader
        = q.stall != NULL && (q.lost_at != TIME_NONE || hides_from_connectivity(&q, q.stall));
    const sim_ns harmless = times_failure_timeout(e->scenario) / HARMLESS_STALL_DIVISOR;
    const bool is_asked = stall_hit_leader && !recurs(w, q.stall)
                          && (row->trigger != TRIGGER_TIMEOUT || q.stall->length > harmless);
    row->false_failover = is_asked ? FALSE_FAILOVER_ASKED : FALSE_FAILOVER_UNASKED;
    const struct fault_row *f = stall_hit_leader || q.degradation == NULL ? q.stall : q.degradation;
    if (f != NULL)
        row->suspect = (struct election_suspect){f->length, f->spec, hits_leader(&q, f)};
}
