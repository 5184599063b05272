/* Begins keep their order, and only ends move. An end comes as early as it can, but after the
 * begins of its own class, so that adjacent faults leave no gap. Processes start last. */
#include "sim/faults/schedule/instant.h"

#include "sim/base/apart.h"
#include "sim/base/sort.h"
#include "sim/observe/elections_state.h"

enum fault_class { CLASS_CONDITION, CLASS_PAUSE, CLASS_DOWN, CLASS_COMMAND, CLASS_COUNT };

static bool is_begin(const struct event *e)
{
    return e->kind == EVENT_FAULT_BEGIN || e->kind == EVENT_FAULT_NEXT;
}

/* A fault that has ended early still has its event. */
static bool is_end(const struct world *w, const struct event *e)
{
    return e->kind == EVENT_FAULT_END && schedule_fault(w, e->slot)->active
           && schedule_fault(w, e->slot)->ends_at == w->now;
}

static const struct fault_kind *kind_of(const struct world *w, const struct event *e)
{
    const struct series *series = w->series.items;
    if (e->kind == EVENT_FAULT_NEXT)
        return fault_kinds[schedule_spec(w, series[e->slot].spec)->kind];
    return fault_kinds[is_begin(e) ? schedule_spec(w, e->slot)->kind
                                   : schedule_fault(w, e->slot)->kind];
}

static enum fault_class class_of(const struct world *w, const struct event *e)
{
    const struct fault_kind *kind = kind_of(w, e);
    if ((kind->effects & (FAULT_CRASHES | FAULT_SHUTS_DOWN)) != 0)
        return CLASS_DOWN;
    if ((kind->effects & FAULT_PAUSES) != 0)
        return CLASS_PAUSE;
    return kind->duration == FAULT_LASTING ? CLASS_CONDITION : CLASS_COMMAND;
}

static inline void handle(struct world *w, enum event_kind kind, uint32_t slot)
{
    w->cause = UINT64_MAX;
    if (kind == EVENT_FAULT_BEGIN) {
        schedule_begin(w, slot);
    } else if (kind == EVENT_FAULT_NEXT) {
        schedule_next_node(w, slot);
    } else {
        schedule_end_on_time(w, slot);
        world_tell_resumed(w);
    }
}

/* Begin number n, counted from 1, has the rank RANKS * n. The ends behind it follow by class. */
#define RANKS (1u + CLASS_COUNT)
#define EFFECTS_MAX 64u /* there are fewer kinds of faults */

/* The ranks of the last begins of an instant; 0: there is none. */
struct last_begins {
    uint32_t of_all;
    uint32_t count;
    struct last_begin {
        uint32_t effects, rank;
    } by_effects[EFFECTS_MAX];
};

static uint32_t *last_begin_like(struct last_begins *last, const struct fault_kind *kind)
{
    /* An adjustment ranks like a fault without effects, which keeps old traces. */
    const uint32_t effects = kind->effects & ~(uint32_t) FAULT_ADJUSTS;
    uint32_t i = 0;
    while (i < last->count && last->by_effects[i].effects != effects)
        i++;
    sim_assert(i < EFFECTS_MAX);
    if (i == last->count)
        last->by_effects[last->count++] = (struct last_begin){effects, 0};
    return &last->by_effects[i].rank;
}

/* The rank of an event goes into its `sequence`; 0: it is of no fault. */
static void rank_begins(const struct world *w, struct last_begins *last)
{
    struct event *events = w->instant_events.items;
    last->of_all = last->count = 0;
    for (struct event *e = events; e < events + w->instant_events.count; e++) {
        e->sequence = 0;
        if (!is_begin(e))
            continue;
        last->of_all += RANKS;
        e->sequence = *last_begin_like(last, kind_of(w, e)) = last->of_all;
    }
}

/* Two conditions with different effects stay as the queue has them, which keeps old traces. */
static void rank_ends(const struct world *w, struct last_begins *last)
{
    struct event *events = w->instant_events.items;
    uint64_t earlier[CLASS_COUNT] = {0};
    for (struct event *e = events; e < events + w->instant_events.count; e++) {
        if (is_begin(e))
            earlier[class_of(w, e)] = e->sequence;
        if (!is_end(w, e))
            continue;
        const enum fault_class own = class_of(w, e);
        const uint64_t awaited
            = own == CLASS_DOWN ? last->of_all : *last_begin_like(last, kind_of(w, e));
        e->sequence = (awaited > earlier[own] ? awaited : earlier[own]) + 1 + own;
    }
}

static bool are_in_order(const struct event *events, uint32_t count)
{
    uint64_t highest = 0;
    for (const struct event *e = events; e < events + count; e++) {
        if (e->sequence == 0)
            continue;
        if (e->sequence < highest)
            return false;
        highest = e->sequence;
    }
    return true;
}

/* Takes all events of this instant from the queue. False: memory is out. */
static bool take_events(struct world *w, struct event next)
{
    w->instant_events.count = 0;
    do {
        struct event *place = world_append(w, &w->instant_events, sizeof *place);
        if (place == NULL)
            return false;
        *place = next;
    } while (scheduler_pop_until(w->scheduler, w->now, &next));
    return true;
}

/* A lost leader has not returned between two faults, so the observer looks only after both. */
static void look_again(struct world *w)
{
    const struct record r = {.kind = RECORD_CONNECTIVITY, .at = w->now, .node = NODE_NONE};
    w->elections->defers_look = false;
    elections_observer(w->elections).on_record(w->elections, w, &r);
}

/* Events of equal rank keep their order. */
static void handle_by_rank(struct world *w, const struct event *events, uint32_t count,
                           uint32_t last_begin)
{
    struct array *order = &w->instant_order;
    if (!memory_reserve(&w->memory, &order->items, &order->capacity, sizeof(int64_t), 2 * count)) {
        world_out_of_memory(w);
        return;
    }
    int64_t *keys = order->items;
    for (uint32_t i = 0; i < count; i++)
        keys[i] = (int64_t) (events[i].sequence * count + i);
    sort_ascending(keys, keys + count, count);
    w->events += count - 1;
    for (uint32_t i = 0; i < count && w->status == WORLD_RUNNING; i++) {
        const struct event *e = &events[keys[i] % count];
        w->elections->defers_look = !is_begin(e) && e->sequence < last_begin;
        handle(w, (enum event_kind) e->kind, e->slot);
    }
    look_again(w);
}

static APART void handle_several(struct world *w, struct event first)
{
    w->ordered_at = w->now;
    if (!take_events(w, first))
        return;
    struct event *events = w->instant_events.items;
    struct last_begins last;
    rank_begins(w, &last);
    rank_ends(w, &last);
    const bool is_sorted = are_in_order(events, w->instant_events.count);
    uint32_t count = 1;
    for (uint32_t i = 1; i < w->instant_events.count; i++)
        if (is_sorted || events[i].sequence == 0)
            world_push(w, w->now, (enum event_kind) events[i].kind, events[i].slot);
        else
            events[count++] = events[i];
    if (is_sorted)
        handle(w, (enum event_kind) first.kind, first.slot);
    else
        handle_by_rank(w, events, count, last.of_all);
}

void instant_handle_fault(struct world *w, enum event_kind kind, uint32_t slot)
{
    const bool needs_order = w->ordered_at != w->now && !w->settled;
    if (needs_order && scheduler_next(w->scheduler) == w->now)
        handle_several(w, (struct event){.at = w->now, .kind = kind, .slot = slot});
    else
        handle(w, kind, slot);
}
