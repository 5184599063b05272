#include "sim/observe/failovers.h"

static sim_ns earliest(sim_ns a, sim_ns b)
{
    if (a == TIME_NONE || b == TIME_NONE)
        return a == TIME_NONE ? b : a;
    return a < b ? a : b;
}

/* A hang and a loss that overlap are one time without work. */
void failovers_look_at_work(struct newest_leader *l, const struct world *w, sim_ns at)
{
    if (l->node == NODE_NONE)
        return;
    const enum work_state work = world_work(w, l->node);
    if (work == WORK_HANG && l->hung_since == TIME_NONE)
        l->hung_since = earliest(l->vacant_since, at);
    else if (work == WORK_ACTIVE && l->vacant_since == TIME_NONE)
        l->hung_since = TIME_NONE;
}

void failovers_note_hang(struct elections *e)
{
    sim_assert(e->rows.open);
    struct election_row *row = election_rows_last(&e->rows);
    const bool has_no_cause = row->trigger == TRIGGER_TIMEOUT || row->trigger == TRIGGER_STARTUP;
    if (!has_no_cause && row->previous_leader == e->leader.node)
        row->vacant = e->leader.hung_since;
}

sim_ns failovers_open_since(const struct newest_leader *l)
{
    return earliest(l->vacant_since, l->hung_since);
}

void failovers_finish(struct elections *e)
{
    if (e->rows.open)
        failovers_note_hang(e);
    e->leader.vacant_since = failovers_open_since(&e->leader);
    for (uint32_t number = 1; number <= e->rows.count; number++) {
        struct election_row *row = election_rows_at(&e->rows, number);
        row->vacant = earliest(row->vacant, row->lost);
    }
}
