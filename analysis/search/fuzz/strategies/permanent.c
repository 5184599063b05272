/* Liveness under a fault that never ends. Faults that heal would hide code that waits for a dead
 * peer. */
#include "analysis/search/fuzz/strategy.h"

static const struct move losses[] = {
    {"crash: leader", 2, 0, MOVE_LASTS},
    {"crash: minority", 1, 0, MOVE_LASTS},
    {"isolate: leader", 3, CAN_CUT, MOVE_LASTS},
    {"partition: majority", 1, CAN_CUT, MOVE_LASTS},
    {"isolate: leader, direction: in", 2, CAN_CUT | CAN_CHECK_QUORUM, MOVE_LASTS},
};

static void draw(struct draft *d)
{
    const struct target *t = d->target;
    const struct phrase at
        = phrase_format("at: %s..%s", draft_duration(t->startup + 2 * t->timeout).text,
                        draft_duration(t->startup + 8 * t->timeout).text);
    const sim_ns limit = target_outage_limit(t, d->nodes) / t->timeout;
    d->length = (20 + (uint32_t) (limit < 10000 ? limit : 10000)) * TIMEOUTS;
    d->expects_leader = true;
    d->write_interval = d->write_interval > 0 ? 5 * TIMEOUTS : 0;
    draft_fault(d, "%s, %s", at.text, DRAFT_MOVE(d, losses)->text);
    for (uint32_t left = draft_below(d, 4); left > 0; left--) {
        const struct move *move = draft_any_move(d);
        draft_add(d, at.text, move, draft_any_length(d));
    }
}

const struct strategy permanent_strategy
    = {"permanent", "a minority fails for ever, and the others must elect a leader", 1, CAN_RECOVER,
       draw};
