#include "sim/engine/vacancy.h"

#include "sim/engine/world_state.h"
#include "sim/observe/failovers.h"

struct vacancy world_vacancy(const struct world *w)
{
    const struct newest_leader *l = &w->elections->leader;
    sim_assert(l->node != NODE_NONE || l->vacant_since == TIME_NONE);
    return (struct vacancy){failovers_open_since(l), l->node, l->election};
}

const struct fault_row *world_fault_rows(const struct world *w, uint32_t *count)
{
    sim_assert(count != NULL);
    *count = w->fault_rows.count;
    return w->fault_rows.items;
}
