/* The shipped scenario contested-elections, scaled to the timeout: several nodes are candidates at
 * once, and restart while their disks are busy. */
#include "analysis/search/fuzz/strategy.h"

static const struct move any_node = {"crash: random", 1, 0, MOVE_RESTARTS_ONE};
static const struct move leader = {"crash: leader", 1, 0, MOVE_RESTARTS_ONE};
static const struct move isolation = {"isolate: leader", 1, 0, MOVE_LASTS};

static void draw(struct draft *d)
{
    d->latency = phrase_format("exponential(%s)", draft_scaled(d, 200).text);
    d->sync = phrase_format("exponential(%s)", draft_scaled(d, 133).text);
    d->duplicates = true;
    if (!target_can(d->target, CAN_RESTART)) {
        draft_repeat(d, &isolation, (struct span){1500, 3000}, (struct span){1000, 1500});
        return;
    }
    draft_repeat(d, &any_node, (struct span){333, 1000}, SPAN_INSTANT);
    draft_repeat(d, &leader, (struct span){1000, 2000}, SPAN_INSTANT);
}

const struct strategy contested_strategy
    = {"contested", "late and duplicated messages, slow disks, quick restarts", 1,
       CAN_CUT | CAN_RESTART_OFTEN, draw};
