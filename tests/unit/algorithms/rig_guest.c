/* Runs one algorithm inside another one on a rig: builds the groups of nodes, and the shared
 * tables of messages and timers. */
#include <stdlib.h>
#include <string.h>

#include "sim/guest.h"
#include "tests/unit/algorithms/rig_option.h"

struct rig_guest {
    const struct algorithm *host;
    struct algorithm composed;
    struct message_kind messages[UINT8_MAX];
    const char *timers[RIG_TIMERS_MAX];
    struct guest_groups groups;
    uint32_t group_of[RIG_NODES_MAX], place[RIG_NODES_MAX], first[RIG_NODES_MAX + 2];
    node_id members[RIG_NODES_MAX];
};

void rig_take_guest(struct rig *b, const uint32_t *region_of, void *const *configs)
{
    struct rig_guest *g = b->guest != NULL ? b->guest : calloc(1, sizeof *g);
    if (g == NULL)
        abort();
    if (b->guest == NULL)
        g->host = b->algorithm;
    b->guest = g;
    b->algorithm = g->host;
    g->host->groups(configs[0], b->members, region_of, g->group_of);
    guest_make_groups(&g->groups, g->group_of, b->members, g->members, g->first, g->place);
    const struct field *field = guest_field(g->host);
    for (node_id id = 0; id < RIG_NODES_MAX; id++)
        guest_option_in(field, configs[id])->groups = &g->groups;
    const struct algorithm *guest = guest_option_in(field, configs[0])->algorithm;
    if (guest == NULL)
        return;
    sim_assert(guest_refusal(g->host, guest) == NULL);
    sim_assert(g->host->timer_count + guest->timer_count <= RIG_TIMERS_MAX);
    g->composed = guest_composed(g->host, guest, g->messages, g->timers);
    b->algorithm = &g->composed;
}

void rig_release_guest(struct rig *b)
{
    free(b->guest);
}
