#include "sim/workload/watchdog.h"

#include "sim/base/apart.h"
#include "sim/machine/health.h"
#include "sim/observe/clients.h"
#include "sim/observe/collector.h"

struct watchdog {
    sim_ns progress_at; /* the win, or the last successful write */
    sim_ns due;         /* the restart if `has_killed`, else the next check; or TIME_NONE */
    bool has_killed;
};

static void wake_at(struct world *w, node_id member, sim_ns at)
{
    w->watchdogs[member].due = at;
    if (at <= w->end)
        world_push(w, at, EVENT_WATCHDOG, member);
}

static void kill_leader(struct world *w, node_id member)
{
    struct watchdog_row *row = world_append(w, &w->watchdog_rows, sizeof *row);
    if (row == NULL)
        return;
    const enum work_state state = world_work(w, member);
    *row = (struct watchdog_row){.at = w->now,
                                 .node = member,
                                 .state = state,
                                 .fault
                                 = state == WORK_HANG ? health_hang_of(&w->nodes[member]) : 0};
    struct record r = {.kind = RECORD_WATCHDOG,
                       .node = member,
                       .peer = NODE_NONE,
                       .detail = row->state,
                       .fault = row->fault};
    collector_before_fault(w->collector, w, w->now);
    w->cause = world_record(w, &r);
    w->watchdogs[member].has_killed = true;
    process_kill(w, member);
    wake_at(w, member, sim_add(w->now, w->scenario->workload.restart_after));
}

/* A process that shuts down is left to its `grace`: a restart would undo the stop. */
static void check_progress(struct world *w, node_id member)
{
    if (!w->nodes[member].leads || world_is_stopping(w, member))
        return;
    const sim_ns deadline
        = sim_add(w->watchdogs[member].progress_at, w->scenario->workload.watchdog);
    if (w->now < deadline)
        wake_at(w, member, deadline);
    else
        kill_leader(w, member);
}

APART void watchdog_due(struct world *w, node_id member)
{
    sim_assert(member < w->node_count);
    struct watchdog *dog = &w->watchdogs[member];
    if (dog->due != w->now || w->settled)
        return;
    dog->due = TIME_NONE;
    if (dog->has_killed)
        process_restart(w, member);
    else
        check_progress(w, member);
}

void watchdog_note_win(struct world *w, node_id member)
{
    if (w->watchdogs == NULL)
        return;
    w->watchdogs[member].progress_at = w->now;
    wake_at(w, member, sim_add(w->now, w->scenario->workload.watchdog));
}

void watchdog_note_operation(struct world *w, const struct record *r)
{
    if (w->watchdogs != NULL && r->detail == OPERATION_ACCEPTED && !clients_gave_up(w->scenario, r))
        w->watchdogs[r->node].progress_at = w->now;
}

void watchdog_note_start(struct world *w, node_id member)
{
    if (w->watchdogs != NULL)
        w->watchdogs[member] = (struct watchdog){.due = TIME_NONE};
}

bool watchdog_has_killed(const struct world *w, node_id node)
{
    return w->watchdogs != NULL && node < w->node_count && w->watchdogs[node].has_killed;
}

bool watchdog_will_restart(const struct world *w, node_id member)
{
    return watchdog_has_killed(w, member) && w->watchdogs[member].due != TIME_NONE;
}

void watchdog_cancel_restart(struct world *w, node_id member)
{
    if (watchdog_has_killed(w, member))
        w->watchdogs[member].due = TIME_NONE;
}

bool watchdog_create(struct world *w)
{
    if (w->scenario->workload.watchdog == 0)
        return true;
    w->watchdogs = memory_zeroed(&w->memory, w->node_count * sizeof *w->watchdogs);
    return w->watchdogs != NULL;
}

void watchdog_reset(struct world *w)
{
    for (node_id id = 0; id < w->node_count; id++)
        watchdog_note_start(w, id);
    w->watchdog_rows.count = 0;
}

void watchdog_destroy(struct world *w)
{
    memory_release(&w->memory, w->watchdogs, w->node_count * sizeof *w->watchdogs);
    memory_release(&w->memory, w->watchdog_rows.items,
                   w->watchdog_rows.capacity * sizeof(struct watchdog_row));
}
