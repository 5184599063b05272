#include "sim/workload/work.h"

#include "sim/base/apart.h"
#include "sim/machine/health.h"
#include "sim/observe/collector.h"
#include "sim/workload/leader_lease.h"
#include "sim/workload/watchdog.h"

struct work {
    enum work_state state;
    uint32_t row;         /* in world.work_rows, while the state has one; else NO_SLOT */
    uint64_t wins;        /* in this run; it names the draws of a leadership */
    sim_ns warm_at;       /* the end of the latest warm-up; a hang does not move it */
    sim_ns wound_down_at; /* the end of the latest wind-down */
    sim_ns grace_over_at; /* of a stop since the last start; else SIM_FOREVER */
};

/* ---- States and their rows ------------------------------------------------------------------- */

static void close_row(struct world *w, struct work *work, enum work_end why)
{
    if (work->row == NO_SLOT)
        return;
    struct work_row *row = (struct work_row *) w->work_rows.items + work->row;
    row->end = w->now;
    row->end_reason = why;
    work->row = NO_SLOT;
}

static void open_row(struct world *w, node_id member)
{
    const struct node *n = &w->nodes[member];
    struct work_row *row = world_append(w, &w->work_rows, sizeof *row);
    if (row == NULL)
        return;
    *row = (struct work_row){.begin = w->now,
                             .term = node_office(n)->term,
                             .node = member,
                             .state = w->work[member].state,
                             .fault = w->work[member].state == WORK_HANG ? health_hang_of(n) : 0};
    w->work[member].row = w->work_rows.count - 1;
}

/* `why` ends the previous state. */
static void enter(struct world *w, node_id member, enum work_state state, enum work_end why)
{
    sim_assert(work_is_separate(w, member));
    struct work *work = &w->work[member];
    if (state == work->state)
        return;
    collector_before_fault(w->collector, w, w->now);
    close_row(w, work, why);
    work->state = state;
    if (state != WORK_NONE && state != WORK_ACTIVE)
        open_row(w, member);
}

/* For a change that no record of the role or of the process shows. */
static void enter_with_record(struct world *w, node_id member, enum work_state state,
                              enum work_end why)
{
    const enum work_state before = w->work[member].state;
    enter(w, member, state, why);
    if (state == before)
        return;
    const bool works = state == WORK_ACTIVE;
    struct record r = {.kind = works ? RECORD_WORKS : RECORD_STOPS_WORKING,
                       .node = member,
                       .peer = NODE_NONE,
                       .detail = works ? before : state,
                       .fault = state == WORK_HANG ? health_hang_of(&w->nodes[member]) : w->fault};
    world_record(w, &r);
}

/* The state of a running member that does not wind down. A hang costs no work before the warm-up
 * is over, so it shows only then. */
static enum work_state state_of_role(const struct world *w, node_id member)
{
    const struct node *n = &w->nodes[member];
    if (!n->leads)
        return WORK_NONE;
    if (w->now < w->work[member].warm_at)
        return WORK_WARM_UP;
    return health_hang_of(n) != 0 ? WORK_HANG : WORK_ACTIVE;
}

enum work_state world_work(const struct world *w, node_id node)
{
    sim_assert(node < w->total);
    if (work_is_separate(w, node))
        return w->work[node].state;
    return w->nodes[node].leads || w->nodes[node].office_kept ? WORK_ACTIVE : WORK_NONE;
}

/* ---- What changes the state ------------------------------------------------------------------ */

static sim_ns draw_end(const struct world *w, node_id member, enum rng_purpose purpose,
                       const struct distribution *length)
{
    struct rng stream = rng_stream(w->seed, purpose, member, w->work[member].wins);
    return sim_add(w->now, distribution_draw(length, &stream));
}

static void wake_at(struct world *w, node_id member, sim_ns at)
{
    if (at <= w->end)
        world_push(w, at, EVENT_WORK, member);
}

APART void work_note_win(struct world *w, node_id member)
{
    struct work *work = &w->work[member];
    sim_assert(work->state == WORK_NONE || work->state == WORK_WIND_DOWN);
    work->wins++;
    if (work->state == WORK_NONE)
        work->warm_at = draw_end(w, member, RNG_WARM_UP, &w->scenario->workload.warm_up);
    if (work->warm_at > w->now)
        wake_at(w, member, work->warm_at);
    enter(w, member, state_of_role(w, member), WORK_END_WIN);
    watchdog_note_win(w, member);
}

/* A majority acknowledges no write of a node without the role, so it has no wind-down. */
static void give_up_role(struct world *w, node_id member, enum work_end why)
{
    const struct workload *load = &w->scenario->workload;
    struct work *work = &w->work[member];
    const bool works = work->state == WORK_ACTIVE && !leader_lease_is_missing(w, member);
    if (works && !workload_asks_majority(load)) {
        work->wound_down_at = draw_end(w, member, RNG_WIND_DOWN, &load->wind_down);
        if (work->wound_down_at > w->now && work->grace_over_at > w->now) {
            wake_at(w, member, work->wound_down_at);
            enter(w, member, WORK_WIND_DOWN, why);
        }
    }
    if (work->state != WORK_WIND_DOWN)
        enter(w, member, WORK_NONE, why);
}

APART void work_note_step_down(struct world *w, node_id member)
{
    give_up_role(w, member, WORK_END_STEP_DOWN);
}

APART void work_note_start(struct world *w, node_id member)
{
    w->work[member].grace_over_at = SIM_FOREVER;
    enter(w, member, WORK_NONE, WORK_END_PROCESS);
    watchdog_note_start(w, member);
}

APART void work_note_exit(struct world *w, node_id member, enum crash_reason why)
{
    const bool was_asked_to_stop = why == CRASH_STOP && w->nodes[member].ended_by != 0;
    const bool machine_keeps_work
        = w->nodes[member].office_kept && w->work[member].state == WORK_ACTIVE;
    if (was_asked_to_stop)
        give_up_role(w, member, WORK_END_PROCESS);
    else if (!machine_keeps_work)
        enter(w, member, WORK_NONE,
              watchdog_has_killed(w, member) ? WORK_END_WATCHDOG : WORK_END_PROCESS);
}

APART void work_note_stop(struct world *w, node_id member, sim_ns grace)
{
    w->work[member].grace_over_at = sim_add(w->now, grace);
    wake_at(w, member, w->work[member].grace_over_at);
}

void work_note_hang(struct world *w, node_id member)
{
    const bool hangs = health_hang_of(&w->nodes[member]) != 0;
    enter_with_record(w, member, state_of_role(w, member),
                      hangs ? WORK_END_HANG : WORK_END_ON_TIME);
}

bool work_outlives_process(const struct world *w, node_id member)
{
    return w->work[member].state == WORK_WIND_DOWN || watchdog_will_restart(w, member);
}

APART void work_cut_off(struct world *w, node_id member)
{
    sim_assert(!w->nodes[member].running);
    watchdog_cancel_restart(w, member);
    if (w->work[member].state == WORK_WIND_DOWN)
        enter_with_record(w, member, WORK_NONE, WORK_END_PROCESS);
    else if (!w->nodes[member].office_kept)
        enter(w, member, WORK_NONE, WORK_END_PROCESS);
}

APART void work_due(struct world *w, node_id member)
{
    const struct work *work = &w->work[member];
    if (work->state == WORK_WARM_UP && work->warm_at == w->now)
        enter_with_record(w, member, state_of_role(w, member), WORK_END_ON_TIME);
    else if (work->state == WORK_WIND_DOWN && work->wound_down_at == w->now)
        enter_with_record(w, member, WORK_NONE, WORK_END_ON_TIME);
    else if (work->state == WORK_WIND_DOWN && work->grace_over_at == w->now)
        enter_with_record(w, member, WORK_NONE, WORK_END_PROCESS);
}

/* ---- A run ----------------------------------------------------------------------------------- */

bool work_create(struct world *w)
{
    if (!leader_lease_create(w))
        return false;
    if (!scenario_separates_work(w->scenario))
        return true;
    w->work = memory_zeroed(&w->memory, w->node_count * sizeof *w->work);
    return w->work != NULL && watchdog_create(w);
}

void work_reset(struct world *w)
{
    leader_lease_reset(w);
    if (w->work == NULL)
        return;
    for (node_id id = 0; id < w->node_count; id++)
        w->work[id] = (struct work){.row = NO_SLOT, .grace_over_at = SIM_FOREVER};
    w->work_rows.count = 0;
    watchdog_reset(w);
}

void work_put_result(struct world *w, struct run_result *result)
{
    if (w->work == NULL)
        return;
    for (node_id id = 0; id < w->node_count; id++)
        close_row(w, &w->work[id], WORK_END_OF_RUN);
    struct work_row *rows = w->work_rows.items;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < w->work_rows.count; i++)
        if (rows[i].end > rows[i].begin)
            rows[kept++] = rows[i];
    result->work_periods = rows;
    result->work_period_count = kept;
    result->watchdog_kills = w->watchdog_rows.items;
    result->watchdog_kill_count = w->watchdog_rows.count;
}

void work_destroy(struct world *w)
{
    leader_lease_destroy(w);
    watchdog_destroy(w);
    memory_release(&w->memory, w->work, w->node_count * sizeof *w->work);
    memory_release(&w->memory, w->work_rows.items, w->work_rows.capacity * sizeof(struct work_row));
}
