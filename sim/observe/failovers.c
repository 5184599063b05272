#include "sim/observe/failovers.h"

#include "sim/observe/metric_samples.h"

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
    if (row->trigger != TRIGGER_STARTUP && row->previous_leader == e->leader.node)
        row->vacant = e->leader.hung_since;
}

sim_ns failovers_open_since(const struct newest_leader *l)
{
    return earliest(l->vacant_since, l->hung_since);
}

static bool is_planned(const struct election_row *row)
{
    return row->trigger == TRIGGER_STOP && row->vacant == row->lost;
}

static bool is_won_failover(const struct election_row *row)
{
    return row->outcome == ELECTION_WON && election_is_failover(row);
}

/* A stop that waits for a timeout costs as much as a crash, and stays a failover. */
static void drop_handovers(struct election_row *rows, uint32_t count)
{
    sim_ns fastest = TIME_NONE;
    for (uint32_t i = 0; i < count; i++)
        if (is_won_failover(&rows[i]) && !is_planned(&rows[i]))
            fastest = earliest(fastest, rows[i].decided - rows[i].vacant);
    for (uint32_t i = 0; i < count && fastest != TIME_NONE; i++)
        if (is_won_failover(&rows[i]) && is_planned(&rows[i])
            && rows[i].decided - rows[i].vacant < fastest / 2)
            rows[i].vacant = TIME_NONE;
}

/* The leader still has its role, and may come back before anybody misses it. */
static bool is_only_away(const struct elections *e, sim_ns at)
{
    const struct newest_leader *l = &e->leader;
    /* During a partition, the failover can be that of the other side's leader. */
    const bool is_own
        = l->vacant_since == l->hung_since || (l->vacant_since == l->lost_at && !l->won_cut_off);
    if (l->vacant_since == TIME_NONE || !is_own || e->rows.open)
        return false;
    return leaderships_has(&e->leaderships, l->node)
           && at - l->vacant_since < e->rows.election_timeout;
}

void failovers_finish(struct elections *e, sim_ns at)
{
    if (e->rows.open)
        failovers_note_hang(e);
    e->leader.vacant_since = failovers_open_since(&e->leader);
    if (is_only_away(e, at))
        e->leader.vacant_since = TIME_NONE;
    struct election_row *rows = e->rows.rows;
    for (uint32_t i = 0; i < e->rows.count; i++)
        rows[i].vacant = earliest(rows[i].vacant, rows[i].lost);
    drop_handovers(rows, e->rows.count);
}
