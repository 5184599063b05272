/* Many bugs need a fault in the moment after a vote or a win, which random times rarely hit. */
#include "analysis/search/fuzz/strategy.h"

/* Without elections, there is nothing to react to. */
static const struct move upsets[] = {
    {"crash: leader", 2, CAN_RESTART_OFTEN, MOVE_RESTARTS_ONE},
    {"crash: leader", 1, 0, MOVE_RESTARTS_ONE},
    {"isolate: leader", 4, CAN_CUT, MOVE_LASTS},
    {"pause: leader", 2, CAN_PAUSE, MOVE_LASTS},
    {"block: {from: leader, to: follower}", 2, CAN_CUT, MOVE_LASTS},
};

static const struct move actions[] = {
    {"any leads", 3, 0, MOVE_IS_INSTANT},
    {"any campaigns", 2, 0, MOVE_IS_INSTANT},
    {"any votes", 2, SHOWS_VOTES, MOVE_IS_INSTANT},
    {"any sends election", 1, SHOWS_ELECTION_MESSAGES, MOVE_IS_INSTANT},
    {"any receives election", 1, SHOWS_ELECTION_MESSAGES, MOVE_IS_INSTANT},
    {"any syncs", 1, SHOWS_SYNCS, MOVE_IS_INSTANT},
};

static const struct move answers[] = {
    {"crash: it", 8, CAN_RESTART_OFTEN, MOVE_RESTARTS_ONE},
    {"crash: follower", 3, CAN_RESTART_OFTEN, MOVE_RESTARTS_ONE},
    {"isolate: it", 3, CAN_CUT, MOVE_LASTS},
    {"isolate: leader", 3, CAN_CUT, MOVE_LASTS},
    {"partition: halves", 1, CAN_CUT, MOVE_LASTS},
    {"hold: {from: it, to: all}", 3, CAN_CUT, MOVE_LASTS},
    {"hold: {from: all, to: it}", 3, CAN_CUT, MOVE_LASTS},
    {"pause: it", 2, CAN_PAUSE, MOVE_LASTS},
    {"disk_stall: it", 1, CAN_STALL, MOVE_LASTS},
    {"stop: it", 1, 0, MOVE_RESTARTS_ONE},
};

/* A slow starter stays down so long, which limits the starts of a run. */
static const struct span slow_restart = {5 * TIMEOUTS, 15 * TIMEOUTS};

static void add_reaction(struct draft *d)
{
    static const unsigned chances[] = {10, 30, 70};
    const struct move *action = DRAFT_MOVE(d, actions);
    const struct move *answer = DRAFT_MOVE(d, answers);
    /* A server syncs many times before it has even started. */
    const bool is_frequent = action->needs == SHOWS_SYNCS && d->target->kind >= TARGET_SERVER;
    /* A restarted node campaigns, so each restart can cause the next one. */
    const bool is_costly
        = answer->kind == MOVE_RESTARTS_ONE && d->target->kind == TARGET_SLOW_STARTER;
    const unsigned chance = DRAFT_PICK(d, chances) / (is_frequent || is_costly ? 10 : 1);
    const bool is_quick = answer->kind == MOVE_RESTARTS_ONE && !draft_one_in(d, 3);
    const struct span length = is_quick ? SPAN_INSTANT : draft_any_length(d);
    draft_add(d, phrase_format("when: %s, chance: %u%%", action->text, chance).text, answer,
              is_costly ? slow_restart : length);
}

static void draw(struct draft *d)
{
    draft_hardships(d);
    draft_repeat(d, DRAFT_MOVE(d, upsets), (struct span){1500, 4000}, (struct span){1000, 2500});
    draft_rhythms(d, draft_below(d, 3));
    for (uint32_t left = 1 + draft_below(d, 2); left > 0; left--)
        add_reaction(d);
    /* The table has no crash for a slow starter, but it can afford a rare one. */
    if (d->target->kind == TARGET_SLOW_STARTER && target_can(d->target, CAN_RESTART))
        draft_fault(d, "when: any syncs, chance: 1%%, for: %s, crash: it",
                    draft_span(d, slow_restart).text);
}

const struct strategy reactions_strategy
    = {"reactions", "faults right after a vote, a candidacy, a win or a sync", 5, 0, draw};
