/* Messages of an earlier term must have no effect. Here they arrive several leaders later. */
#include "analysis/search/fuzz/strategy.h"

static const char *const links[] = {"from: random, to: all", "from: all, to: random",
                                    "from: all, to: all", "from: random, to: random"};

static const struct move upsets[] = {
    {"partition: majority", 2, 0, MOVE_LASTS},
    {"partition: halves", 1, 0, MOVE_LASTS},
    {"isolate: leader", 2, 0, MOVE_LASTS},
};

static void draw(struct draft *d)
{
    static const struct span lengths[] = {{1000, 4000}, {3000, 15000}};
    const char *kind = d->target->messages[draft_below(d, d->target->message_count)];
    const char *link = DRAFT_PICK(d, links);
    const struct span length = DRAFT_PICK(d, lengths);
    draft_fault(d, "every: %s, for: %s, hold: {%s, only: \"%s\"}",
                draft_span(d, (struct span){2000, 6000}).text, draft_span(d, length).text, link,
                kind);
    if (target_can(d->target, CAN_TRANSFER))
        draft_fault(d, "every: %s, transfer: follower",
                    draft_span(d, (struct span){500, 3000}).text);
    if (draft_one_in(d, 2)) {
        reactions_strategy.draw(d);
        return;
    }
    draft_repeat(d, DRAFT_MOVE(d, upsets), (struct span){1000, 4000}, (struct span){1000, 4000});
    if (draft_one_in(d, 2))
        draft_hardships(d);
    draft_rhythms(d, draft_below(d, 2));
}

const struct strategy stale_strategy
    = {"stale", "one kind of message held over several elections", 3, CAN_FILTER, draw};
