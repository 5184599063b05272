#include "sim/faults/schedule/reactions.h"

#include "sim/engine/world_state.h"
#include "sim/faults/schedule/leader_wait.h"
#include "sim/steps/condition.h"

/* A fault whose action has happened. */
struct reaction {
    struct rng stream;
    uint32_t spec;
    node_id actor;
};

/* The rate is measured over at least so many reactions. If they take longer, it is always fine. */
#define SAMPLE_MIN 100000u
#define SAMPLE_TIME_MAX (10 * SECOND)

/* In a large cluster, all nodes can act at once, or send to each other, without any loop. */
static uint64_t largest_burst(const struct world *w)
{
    uint64_t actions = 0;
    for (uint32_t spec = 0; spec < w->scenario->fault_count; spec++) {
        const uint64_t kinds = condition_interest(w->scenario->faults[spec].when);
        const bool counts_messages = (kinds & (INTEREST(SENT) | INTEREST(DELIVERED))) != 0;
        if (kinds != 0)
            actions += (uint64_t) w->total * (counts_messages ? w->total : 1);
    }
    return 4 * actions;
}

/* Counts one reaction. False: at the present rate, the run would exceed REACTIONS_MAX. */
static bool keeps_rate(struct world *w, uint32_t spec)
{
    struct reaction_rate *rate = &w->reaction_rate;
    rate->spec = spec;
    if (++rate->count < SAMPLE_MIN || rate->count < SAMPLE_MIN + largest_burst(w))
        return true;
    const sim_ns taken = w->now - rate->since + 1;
    const uint64_t samples_left = (uint64_t) ((w->scenario->duration - w->now) / taken);
    rate->is_excessive = taken < SAMPLE_TIME_MAX && samples_left > REACTIONS_MAX / rate->count;
    if (!rate->is_excessive)
        *rate = (struct reaction_rate){.since = w->now};
    return !rate->is_excessive;
}

static void react(struct world *w, uint32_t spec, node_id actor)
{
    struct rng stream = schedule_take_stream(w, spec);
    if (w->reaction_rate.is_excessive || !rng_chance(&stream, w->scenario->faults[spec].chance))
        return;
    if (!keeps_rate(w, spec)) {
        world_out_of_memory(w);
        return;
    }
    struct reaction *reaction = world_append(w, &w->reactions, sizeof *reaction);
    if (reaction == NULL)
        return;
    *reaction = (struct reaction){stream, spec, actor};
    world_push(w, w->now + 1, EVENT_REACTION, 0);
}

static bool reacts_at(const struct fault_spec *f, sim_ns now)
{
    return f->when != NULL && now >= f->first.min && (f->until == 0 || now + 1 < f->until);
}

/* With `while_leading`, a leadership is one action, however many terms it has. */
static bool is_same_leadership(const struct world *w, const struct fault_spec *f,
                               const struct record *r)
{
    return f->while_leading && r->kind == RECORD_LED && world_renewed_term(w, r->node);
}

static void on_record(void *context, const struct world *w, const struct record *r)
{
    const struct scenario *s = w->scenario;
    if (w->settled || w->now + 1 >= s->duration)
        return;
    for (uint32_t spec = 0; spec < s->fault_count; spec++)
        if (reacts_at(&s->faults[spec], w->now)
            && condition_names_record(w, s->faults[spec].when, r)
            && !is_same_leadership(w, &s->faults[spec], r))
            react(context, spec, r->node);
}

static void on_record_with_waits(void *context, const struct world *w, const struct record *r)
{
    on_record(context, w, r);
    leader_wait_look(context);
}

struct reaction_rate reactions_rate(const struct world *w)
{
    return w->reaction_rate;
}

struct observer reactions_observer(struct world *w)
{
    const uint64_t of_waits = leader_wait_interest(w);
    uint64_t interest = of_waits;
    for (uint32_t spec = 0; spec < w->scenario->fault_count; spec++)
        interest |= condition_interest(w->scenario->faults[spec].when);
    return (struct observer){w, interest, of_waits != 0 ? on_record_with_waits : on_record, NULL};
}

void reactions_reset(struct world *w)
{
    w->reactions.count = w->reactions_begun = 0;
    w->reaction_rate = (struct reaction_rate){0};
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
