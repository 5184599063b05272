#include "sim/cluster/group_leaders.h"

#include "sim/engine/world_state.h"

void group_leaders_begin(struct world *w, struct node *n, uint32_t group)
{
    sim_assert(!n->leads_group);
    struct group_leader_row *row = world_append(w, &w->group_leaders, sizeof *row);
    if (row == NULL)
        return;
    *row = (struct group_leader_row){n->id, group, .begin = w->now, .end = SIM_FOREVER};
    n->leads_group = true;
}

void group_leaders_end(struct world *w, struct node *n)
{
    struct group_leader_row *rows = w->group_leaders.items;
    for (uint32_t i = w->group_leaders.count; n->leads_group && i-- > 0;)
        if (rows[i].node == n->id) {
            rows[i].end = w->now;
            n->leads_group = false;
        }
}

const struct group_leader_row *group_leaders_finish(struct world *w, uint32_t *count)
{
    struct group_leader_row *rows = w->group_leaders.items;
    *count = w->group_leaders.count;
    for (uint32_t i = 0; i < *count; i++)
        if (rows[i].end == SIM_FOREVER)
            rows[i].end = w->now;
    return rows;
}
