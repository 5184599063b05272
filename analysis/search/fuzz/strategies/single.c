/* A cluster of one has no peer that could make up for a write that was acknowledged too early. */
#include "analysis/search/fuzz/strategy.h"

static const struct move endings[] = {
    {"crash: n1", 4, 0, MOVE_RESTARTS_ONE},
    {"kill: n1", 1, CAN_KILL, MOVE_RESTARTS_ONE},
    {"stop: n1", 1, 0, MOVE_RESTARTS_ONE},
};

static const struct move stalls[] = {
    {"disk_stall: n1", 3, CAN_STALL, MOVE_LASTS},
    {"pause: n1", 1, CAN_PAUSE, MOVE_LASTS},
};

/* It draws no hardships: late messages would only slow the client, and with a slow disk, a server
 * may never finish a start between the stalls and the crashes. */
static void draw(struct draft *d)
{
    const struct span length = {500, 2000};
    d->nodes = 1;
    draft_repeat(d, DRAFT_MOVE(d, endings), (struct span){3000, 8000}, SPAN_INSTANT);
    draft_repeat(d, DRAFT_MOVE(d, stalls), (struct span){1000, 3000}, length);
    if (target_can(d->target, CAN_RESTART_OFTEN) && draft_one_in(d, 2))
        draft_add(d, "when: any syncs, chance: 3%", DRAFT_MOVE(d, endings), SPAN_INSTANT);
}

const struct strategy single_strategy
    = {"single", "a cluster of one node, with stalls and restarts", 2, CAN_RUN_ALONE | CAN_STALL,
       draw};
