/* Which election rounds disturb the cluster, and which of these are only the plain failover that
 * the scenario has asked for. */
#include "sim/observe/elections_state.h"

static bool takes_excuse(struct rounds *rounds, enum election_trigger trigger)
{
    switch (trigger) {
    case TRIGGER_CRASH:
    case TRIGGER_STOP:
        return !rounds->leader_exited;
    case TRIGGER_TRANSFER:
        return true;
    case TRIGGER_TAKEOVER:
        if (rounds->restarts == 0)
            return false;
        rounds->restarts--;
        return true;
    case TRIGGER_STARTUP:
    case TRIGGER_PAUSE:
    case TRIGGER_PARTITION:
    case TRIGGER_TIMEOUT:
        return false;
    }
    sim_unreachable();
}

void rounds_note_disturbance(struct elections *e)
{
    const struct election_row *row = election_rows_last(&e->rows);
    struct round_row *round = election_rows_round(&e->rows);
    round->disturbs = true;
    if (e->rounds.excused_election == row->number)
        return;
    e->rounds.excused_election = row->number;
    round->is_failover = takes_excuse(&e->rounds, row->trigger);
}

void rounds_note_process(struct elections *e, const struct record *r)
{
    if (r->kind == RECORD_STARTED)
        e->rounds.restarts += r->fault != 0;
    else if (r->kind == RECORD_CRASHED && r->node == e->leader.node)
        e->rounds.leader_exited = r->fault == 0;
}
