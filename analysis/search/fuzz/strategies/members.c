/* Two quorums that do not overlap need changes of the members that only some nodes know. */
#include "analysis/search/fuzz/strategy.h"

#define SPARES 2u

static const struct move removals[] = {
    {"remove_member: random", 1, 0, MOVE_IS_INSTANT},
    {"remove_member: follower", 1, 0, MOVE_IS_INSTANT},
};

static void draw(struct draft *d)
{
    static const struct span gaps[] = {{100, 500}, {300, 1000}, {1000, 3000}};
    const struct span gap = DRAFT_PICK(d, gaps);
    const struct phrase every = draft_span(d, gap);
    const bool has_learners = draft_one_in(d, 4);
    d->length = 12 * TIMEOUTS; /* later, most requests would only wait behind earlier ones */
    d->spares = d->spares > 0 ? d->spares : SPARES;
    draft_fault(d, "every: %s, add_member: spare%s", every.text,
                has_learners ? ", as: learner" : "");
    if (has_learners)
        draft_fault(d, "every: %s, promote_member: learner", every.text);
    draft_repeat(d, DRAFT_MOVE(d, removals), gap, SPAN_INSTANT);
    (draft_one_in(d, 2) ? &rhythm_strategy : &reactions_strategy)->draw(d);
}

const struct strategy members_strategy
    = {"members", "members join and leave during other faults", 3, CAN_CHANGE_MEMBERS, draw};
