/* Liveness after the faults: a state that they leave behind must not prevent an election. */
#include "analysis/search/fuzz/strategy.h"

static void draw(struct draft *d)
{
    const struct target *t = d->target;
    d->length = 10 * TIMEOUTS;
    d->settle = sim_add(target_outage_limit(t, d->nodes), 10 * t->timeout);
    /* Of the faults that `heal: core` leaves, only the engine knows which ones void an
     * invariant. */
    d->heals_core = (t->properties & EVENTUAL_LEADER) != 0 && draft_one_in(d, 2);
    d->expects_leader = target_can(t, CAN_RECOVER) && !d->heals_core;
    if (target_can(t, CAN_CUT) && draft_one_in(d, 2))
        draft_fault(d, "at: 0s, latency: exponential(%s)", draft_scaled(d, 166).text);
    draft_rhythms(d, 1 + draft_below(d, 4));
}

const struct strategy recovery_strategy
    = {"recovery", "faults that end, after which a leader must be elected", 2, CAN_SETTLE, draw};
