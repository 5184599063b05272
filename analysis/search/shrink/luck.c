/* A pass of `shrink` that replaces random losses and delays by faults for single messages. A loss
 * becomes a block of one nanosecond on one link, and a delay becomes a hold. Only the messages that
 * matter for the problem stay. */
#include <stdlib.h>
#include <string.h>

#include "analysis/search/shrink/shrink.h"
#include "scenarios/language/text/units.h"

#define MESSAGES_MAX 4000u /* with more messages, the pass does nothing */
#define DRAWS 101
#define MATTER_MAX                                                                                 \
    12u /* with more single faults, a scenario is not clearer than with random ones */

struct chance {
    uint64_t number; /* the number of its record */
    sim_ns at, takes;
    node_id from, to;
};

struct luck {
    struct chance *messages;
    uint32_t count, capacity;
    bool delays; /* true: record delays; false: record losses */
    bool too_many;
};

static void add(struct luck *l, const struct record *r)
{
    if (l->count == l->capacity)
        l->too_many = true;
    else
        l->messages[l->count++]
            = (struct chance){.number = r->number, .at = r->at, .from = r->node, .to = r->peer};
}

static struct chance *find(struct luck *l, uint64_t number)
{
    uint32_t low = 0, high = l->count;
    while (low < high) {
        uint32_t middle = (low + high) / 2;
        if (l->messages[middle].number < number)
            low = middle + 1;
        else
            high = middle;
    }
    return low < l->count && l->messages[low].number == number ? &l->messages[low] : NULL;
}

static void on_record(void *context, const struct world *, const struct record *r)
{
    struct luck *l = context;
    if (!l->delays && r->kind == RECORD_LOST && r->flags == LOSS_CHANCE) {
        add(l, r);
    } else if (l->delays && r->kind == RECORD_SENT) {
        add(l, r);
    } else if (l->delays && r->kind == RECORD_DELIVERED) {
        struct chance *m = find(l, r->cause);
        if (m != NULL && m->takes == 0)
            m->takes = r->at - m->at;
    }
}

/* Runs the sketch again and records the messages. False: there are none or too many. */
static bool watch(struct shrinker *s, struct luck *l, bool delays)
{
    *l = (struct luck){.capacity = MESSAGES_MAX, .delays = delays};
    l->messages = arena_array(&s->sketch.arena, l->capacity, sizeof *l->messages);
    struct observer observer = {
        .context = l,
        .interest = INTEREST(LOST) | INTEREST(SENT) | INTEREST(DELIVERED),
        .on_record = on_record,
    };
    s->watch = &observer;
    bool met = shrink_try(s, NULL);
    s->watch = NULL;
    return met && !l->too_many && l->count > 0;
}

static void add_message_fault(struct sketch *t, const struct chance *m, uint32_t kind,
                              sim_ns lasting)
{
    struct node_list *lists = arena_array(&t->arena, 2, sizeof *lists);
    node_id *ids = arena_array(&t->arena, 2, sizeof *ids);
    ids[0] = m->from;
    ids[1] = m->to;
    lists[0] = (struct node_list){&ids[0], 1};
    lists[1] = (struct node_list){&ids[1], 1};
    t->faults[t->fault_count++] = (struct sketch_fault){.kind = kind,
                                                        .at = m->at,
                                                        .lasting = lasting,
                                                        .has_for = true,
                                                        .lists = lists,
                                                        .list_count = 2,
                                                        .kept = true};
}

/* Appends one fault for each message. Returns the index of the first new fault. */
static uint32_t write_down(struct sketch *t, const struct luck *l)
{
    uint32_t block = sketch_link_fault(FAULT_CUTS), hold = sketch_link_fault(FAULT_HOLDS);
    struct sketch_fault *grown
        = arena_array(&t->arena, (size_t) t->fault_count + l->count, sizeof *grown);
    memcpy(grown, t->faults, t->fault_count * sizeof *grown);
    t->faults = grown;
    const uint32_t from = t->fault_count;
    for (uint32_t i = 0; i < l->count; i++) {
        const struct chance *m = &l->messages[i];
        if (!l->delays)
            add_message_fault(t, m, block, 1);
        else if (m->takes > 0 && m->at <= t->duration)
            add_message_fault(t, m, hold, m->takes);
    }
    return from;
}

/* Keeps only the faults that matter. False: too many matter, or the run does not show the problem.
 */
static bool reduce(struct shrinker *s, uint32_t from)
{
    struct sketch *t = &s->sketch;
    uint32_t count = t->fault_count - from, left = 0;
    bool **flags = arena_array(&t->arena, count, sizeof *flags);
    if (!shrink_try(s, NULL))
        return false;
    for (uint32_t i = 0; i < count; i++)
        flags[i] = &t->faults[from + i].kept;
    (void) shrink_flags(s, flags, count, MATTER_MAX);
    for (uint32_t i = 0; i < count; i++)
        left += t->faults[from + i].kept;
    return left <= MATTER_MAX;
}

static bool has_fault(const struct sketch *t, enum fault_effect effect)
{
    for (uint32_t i = 0; i < t->fault_count; i++)
        if (sketch_fault_does(&t->faults[i], effect))
            return true;
    return false;
}

static void drop_faults(struct sketch *t, enum fault_effect effect)
{
    for (uint32_t i = 0; i < t->fault_count; i++)
        t->faults[i].kept &= !sketch_fault_does(&t->faults[i], effect);
}

/* ---- Losses ---------------------------------------------------------------------------------- */

static void freeze_losses(struct shrinker *s)
{
    struct sketch *t = &s->sketch;
    struct luck luck;
    const bool has_loss = sketch_has(t, "network", "loss") || has_fault(t, FAULT_LOSES);
    if (!has_loss || !watch(s, &luck, false))
        return;
    const struct shrink_mark before = shrink_remember(s);
    sketch_keep(t, "network", "loss", false);
    drop_faults(t, FAULT_LOSES);
    if (reduce(s, write_down(t, &luck)))
        shrink_tell(s, "random losses replaced by fixed ones");
    else
        shrink_restore(s, &before);
}

/* ---- Delays ---------------------------------------------------------------------------------- */

static int by_length(const void *a, const void *b)
{
    sim_ns x = *(const sim_ns *) a, y = *(const sim_ns *) b;
    return (x > y) - (x < y);
}

/* The median latency of the network, rounded to one digit. */
static sim_ns usual_delay(const struct sketch *t)
{
    sim_ns draws[DRAWS], power = 1;
    struct rng stream = rng_stream(t->seed, RNG_LINK, 0, 0);
    for (size_t i = 0; i < DRAWS; i++)
        draws[i] = distribution_draw(&t->scenario->network.latency, &stream);
    qsort(draws, DRAWS, sizeof *draws, by_length);
    while (draws[DRAWS / 2] / power >= 10)
        power *= 10;
    return (draws[DRAWS / 2] + power / 2) / power * power;
}

static void freeze_delays(struct shrinker *s)
{
    struct sketch *t = &s->sketch;
    struct luck luck;
    char text[UNIT_TEXT_MAX];
    const bool delaying = has_fault(t, FAULT_DELAYS);
    const bool constant = sketch_has(t, "network", "latency") && s->best.latency_is_constant;
    if (constant && !delaying)
        return;
    const struct shrink_mark before = shrink_remember(s);
    if (!watch(s, &luck, true))
        return;
    write_duration(text, usual_delay(t));
    sketch_set(t, "network", "latency", text);
    if (shrink_try(s, NULL)) {
        shrink_tell(s, "latency made constant");
        return;
    }
    drop_faults(t, FAULT_DELAYS);
    if (reduce(s, write_down(t, &luck)))
        shrink_tell(s, "random delays replaced by fixed ones");
    else
        shrink_restore(s, &before);
}

void shrink_luck(struct shrinker *s)
{
    if (!shrink_is_over(s))
        freeze_losses(s);
    if (!shrink_is_over(s))
        freeze_delays(s);
}
