#include "sim/faults/schedule/reactions.h"

#include "sim/steps/condition.h"

/* A fault whose action has happened. */
struct reaction {
    struct rng stream;
    uint32_t spec;
    node_id actor;
};

static void react(struct world *w, uint32_t spec, node_id actor)
{
    struct rng stream = schedule_take_stream(w, spec);
    if (!rng_chance(&stream, w->scenario->faults[spec].chance))
        return;
    struct reaction *reaction = world_append(w, &w->reactions, sizeof *reaction);
    if (reaction == NULL)
        return;
    *reaction = (struct reaction){stream, spec, actor};
    world_push(w, w->now + 1, EVENT_REQUESTS, SLOT_OF_REACTION);
}

static void on_record(void *context, const struct world *w, const struct record *r)
{
    const struct scenario *s = w->scenario;
    if (w->settled || w->now + 1 >= s->duration)
        return;
    for (uint32_t spec = 0; spec < s->fault_count; spec++)
        if (s->faults[spec].when != NULL && condition_names_record(w, s->faults[spec].when, r))
            react(context, spec, r->node);
}

struct observer reactions_observer(struct world *w)
{
    uint64_t interest = 0;
    for (uint32_t spec = 0; spec < w->scenario->fault_count; spec++)
        interest |= condition_interest(w->scenario->faults[spec].when);
    return (struct observer){w, interest, on_record, NULL};
}

void reactions_reset(struct world *w)
{
    w->reactions.count = w->reactions_begun = 0;
    w->actor = NODE_NONE;
}

void reactions_destroy(struct world *w)
{
    memory_release(&w->memory, w->reactions.items, w->reactions.capacity * sizeof(struct reaction));
}

void reactions_due(struct world *w)
{
    sim_assert(w->reactions_begun < w->reactions.count);
    struct reaction reaction = ((struct reaction *) w->reactions.items)[w->reactions_begun++];
    if (w->reactions_begun == w->reactions.count)
        w->reactions.count = w->reactions_begun = 0;
    if (w->settled)
        return;
    w->actor = reaction.actor;
    schedule_begin_with(w, reaction.spec, &reaction.stream);
    w->actor = NODE_NONE;
}
