/* Functions of the observers that version 0.2.0 released, and that the engine no longer calls. They
 * know no election timeout, so nothing expires. */
#include "sim/observe/election_rows.h"
#include "sim/observe/newest_leader.h"

struct candidacy *candidacies_find(const struct candidacies *c, uint64_t record)
{
    for (uint32_t i = 0; i < c->count; i++)
        if (candidacies_at(c, i)->record == record)
            return candidacies_at(c, i);
    return NULL;
}

void election_rows_open(struct election_rows *e, const struct sim_memory *memory, bool over_store)
{
    election_rows_init(e, memory, over_store, SIM_FOREVER);
}

void election_rows_fail(struct election_rows *e)
{
    sim_assert(e->open);
    election_rows_last(e)->outcome = ELECTION_FAILED;
    e->open = false;
}

void election_rows_freeze(struct election_rows *e, bool in_callback)
{
    e->messages_end = in_callback ? e->messages_before : e->messages;
    e->counts_until = TIME_NONE;
    e->frozen = true;
}

void newest_leader_return(struct newest_leader *l, sim_ns at)
{
    if (l->lost) {
        l->back_at = at;
        l->setback = (struct setback){.by = l->lost_by, .until = SIM_FOREVER};
    }
    l->lost = l->won_cut_off = false;
    l->vacant_since = TIME_NONE;
}
