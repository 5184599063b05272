/* The begin of `settle`: which faults end, and which nodes are healthy from then on. With `heal:
 * core` only a random majority heals, and the other faults stay. This finds algorithms that cannot
 * live with a permanent fault. */
#include <string.h>

#include "sim/engine/world_state.h"
#include "sim/network/connections.h"

/* A stream that no occurrence of a fault has. */
#define CORE UINT64_MAX

static size_t core_size(const struct world *w)
{
    return w->scenario->heal == HEAL_CORE ? w->set_words * sizeof(uint64_t) : 0;
}

bool settle_create(struct world *w)
{
    if (core_size(w) == 0)
        return true;
    w->core = memory_zeroed(&w->memory, core_size(w));
    return w->core != NULL;
}

void settle_destroy(struct world *w)
{
    memory_release(&w->memory, w->core, core_size(w));
}

bool world_in_core(const struct world *w, node_id node)
{
    sim_assert(node < w->total);
    return w->core == NULL || ((w->core[node / 64] >> (node % 64)) & 1) != 0;
}

sim_ns world_pending_until(const struct world *w)
{
    return w->pending_until;
}

static uint32_t weight_of(const struct world *w, node_id id)
{
    sim_assert(id < w->node_count);
    if (!membership_votes(w, id))
        return 0;
    return w->scenario->weights == NULL ? 1 : w->scenario->weights[id];
}

/* The n-th member that is not in the core. */
static node_id outsider(const struct world *w, uint64_t n)
{
    node_id id = 0;
    while (world_in_core(w, id) || n-- > 0)
        id++;
    sim_assert(id < w->node_count);
    return id;
}

/* The core has all services, and random members until they are a majority by count and by weight.
 * Half of the time one more member follows, and so on. */
static void choose_core(struct world *w)
{
    struct rng r = rng_stream(w->seed, RNG_FAULT, CORE, 0);
    uint64_t total = 0, weight = 0;
    uint32_t count = 0, voters = 0;
    memset(w->core, 0, core_size(w));
    for (node_id id = 0; id < w->total; id++)
        if (id < w->node_count)
            total += weight_of(w, id);
        else
            w->core[id / 64] |= UINT64_C(1) << (id % 64);
    while (count < w->node_count
           && (voters < membership_majority(w) || 2 * weight <= total || rng_below(&r, 2) == 0)) {
        node_id id = outsider(w, rng_below(&r, w->node_count - count));
        w->core[id / 64] |= UINT64_C(1) << (id % 64);
        weight += weight_of(w, id);
        voters += membership_votes(w, id);
        count++;
    }
    sim_assert(voters >= membership_majority(w));
    sim_assert(2 * weight > total || count == w->node_count);
}

static bool meets_core(const struct world *w, const uint64_t *words)
{
    for (uint32_t i = 0; i < w->set_words; i++)
        if ((words[i] & w->core[i]) != 0)
            return true;
    return false;
}

static bool is_empty(const struct node_set *set)
{
    for (uint32_t i = 0; i < set->word_count; i++)
        if (set->words[i] != 0)
            return false;
    return true;
}

/* Whether a fault hits a node of the core, a link inside the core, or the whole network. */
static bool touches_core(const struct world *w, uint32_t fault)
{
    sim_assert(fault < w->faults.count);
    const struct active_fault *f = (const struct active_fault *) w->faults.items + fault;
    const struct cut *cuts = w->cuts.items;
    bool somewhere = false;
    for (uint32_t i = connectivity_first(w, f->occurrence);
         i < w->cuts.count && cuts[i].occurrence == f->occurrence; i++) {
        const uint64_t *words = connectivity_words(w, i);
        somewhere = true;
        if (meets_core(w, words) && meets_core(w, words + w->set_words))
            return true;
    }
    if (somewhere)
        return false;
    const struct fault_arguments *a = f->arguments;
    if (a->from.count + a->between.ends[0].count > 0)
        return meets_core(w, schedule_set(w, fault, SET_FROM).words)
               && meets_core(w, schedule_set(w, fault, SET_TO).words);
    struct node_set target = schedule_set(w, fault, SET_TARGET);
    return is_empty(&target) || meets_core(w, target.words);
}

/* A fault that `settle` leaves stays for ever. These must not: they end with a process or with a
 * leadership. */
static bool always_heals(const struct active_fault *f)
{
    return (fault_kinds[f->kind]->effects & FAULT_HANGS) != 0 || f->owner != NODE_NONE;
}

static void heal_drifts(struct world *w)
{
    for (node_id id = 0; id < w->total; id++) {
        const struct node_clock *clock = node_clock(&w->nodes[id]);
        if (clock->line.drift_ppb != clock->own_drift_ppb && world_in_core(w, id))
            process_set_drift(w, id, clock->own_drift_ppb);
    }
}

/* Ends either the faults whose end starts a process, or the others. */
static void heal_faults(struct world *w, bool starts_process)
{
    for (uint32_t i = 0; i < w->faults.count; i++) {
        const struct active_fault *f = schedule_fault(w, i);
        if (!f->active)
            continue;
        const bool stops
            = (fault_kinds[f->kind]->effects & (FAULT_CRASHES | FAULT_SHUTS_DOWN)) != 0;
        if (stops == starts_process && (w->core == NULL || always_heals(f) || touches_core(w, i)))
            schedule_end(w, i);
    }
}

void settle_begin(struct world *w)
{
    sim_assert(!w->settled);
    sim_assert(w->now == w->scenario->duration || w->scenario->ends_with_steps);
    if (w->core != NULL)
        choose_core(w);
    heal_drifts(w);
    /* Processes start last, so that their first messages meet a healed network. */
    heal_faults(w, false);
    heal_faults(w, true);
    for (node_id id = 0; id < w->total; id++)
        if (world_in_core(w, id) && membership_is_in_use(w, id))
            process_restart(w, id);
    if (w->connections != NULL)
        connections_note_pending(w);
    sim_ns delivered = scheduler_latest(w->scheduler, EVENT_DELIVER);
    if (delivered > 0)
        world_note_pending(w, delivered);
    w->settled = true;
    world_note(w, RECORD_SETTLED, NODE_NONE, NODE_NONE, 0, 0);
    client_settle(w);
    world_tell_resumed(w);
}
