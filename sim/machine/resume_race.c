#include "sim/machine/resume_race.h"

#include "sim/engine/world_state.h"

void resume_race(struct world *w, struct node *n)
{
    if (w->algorithm->timers_first_rate == NULL)
        return;
    struct rng stream = rng_stream(w->seed, RNG_RESUME, n->id, (uint64_t) w->now);
    const bool timers_first
        = rng_chance(&stream, w->algorithm->timers_first_rate(w->scenario->configs[n->id]));
    struct queue *parked = &node_faults(n)->parked;
    struct queue winners = EMPTY_QUEUE, losers = EMPTY_QUEUE;
    struct waiting event;
    while (queue_take(w, parked, &event)) {
        const bool wins = (event.kind == EVENT_TIMER) == timers_first;
        queue_add(w, wins ? &winners : &losers, event.kind, event.slot);
    }
    while (queue_take(w, &losers, &event))
        queue_add(w, &winners, event.kind, event.slot);
    *parked = winners;
}
