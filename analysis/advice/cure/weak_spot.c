/* Finds hardware whose repair removes the problem: one member's disk, link or machine, or all
 * disks. Each experiment takes that one's faults and its own conditions out of the scenario. */
#include "analysis/advice/cure/measure.h"
#include "analysis/base/builder.h"

#define EXPERIMENTS_MAX 8u
#define NODES_LOOKED_AT 32u
#define SLOW_SYNC_SHARE 10 /* of the timeout */

static const uint32_t effects_of[]
    = {[WEAK_DISK] = FAULT_STALLS,
       [WEAK_LINK] = FAULT_CUTS | FAULT_HOLDS | FAULT_LOSES | FAULT_DELAYS,
       [WEAK_MACHINE] = FAULT_PAUSES};

static bool is_only(const struct selector *selector, node_id id)
{
    return selector->count == 1 && selector->items[0].kind == SELECTOR_NODE
           && selector->items[0].index == id;
}

static bool hits(const struct fault_spec *f, struct weak_spot spot)
{
    const struct fault_arguments *a = &f->arguments;
    const bool is_end_of_link = is_only(&a->from, spot.node) || is_only(&a->to, spot.node)
                                || is_only(&a->between.ends[0], spot.node)
                                || is_only(&a->between.ends[1], spot.node);
    return (fault_kinds[f->kind]->effects & effects_of[spot.part]) != 0
           && (is_only(&a->target, spot.node) || is_end_of_link);
}

/* These functions return whether the scenario has changed. The arena records a lack of memory. */

static bool remove_faults(struct scenario *s, struct weak_spot spot, struct arena *arena)
{
    struct fault_spec *faults = arena_array(arena, s->fault_count, sizeof *faults);
    struct hiccup_source *hiccups = arena_array(arena, s->hiccup_count, sizeof *hiccups);
    const struct scenario before = *s;
    if (faults == NULL || hiccups == NULL)
        return false;
    s->faults = faults;
    s->hiccups = hiccups;
    s->fault_count = s->hiccup_count = 0;
    for (uint32_t i = 0; i < before.fault_count; i++)
        if (!hits(&before.faults[i], spot))
            faults[s->fault_count++] = before.faults[i];
    for (uint32_t i = 0; i < before.hiccup_count; i++)
        if (!hits(&before.hiccups[i].fault, spot))
            hiccups[s->hiccup_count++] = before.hiccups[i];
    return s->fault_count + s->hiccup_count < before.fault_count + before.hiccup_count;
}

static bool remove_links(struct scenario *s, node_id id, struct arena *arena)
{
    struct link_rule *links = arena_array(arena, s->link_count, sizeof *links);
    const struct scenario before = *s;
    if (links == NULL)
        return false;
    s->links = links;
    s->link_count = 0;
    for (uint32_t i = 0; i < before.link_count; i++)
        if (!is_only(&before.links[i].from, id) && !is_only(&before.links[i].to, id))
            links[s->link_count++] = before.links[i];
    return s->link_count < before.link_count;
}

static bool replace_disks(struct scenario *s, node_id id, struct arena *arena)
{
    const uint32_t all = s->nodes + s->services;
    if (id == NODE_NONE) {
        const bool are_slow = times_sync(s) > times_timeout(s) / SLOW_SYNC_SHARE;
        s->disk_sync = (struct distribution){.kind = DISTRIBUTION_CONSTANT};
        s->machines = NULL;
        return are_slow;
    }
    if (s->machines == NULL || s->machines[id] == NULL)
        return false;
    const struct machine **machines = arena_array(arena, all, sizeof(const struct machine *));
    struct machine *repaired = arena_take(arena, sizeof *repaired);
    if (machines == NULL || repaired == NULL)
        return false;
    for (node_id other = 0; other < all; other++)
        machines[other] = s->machines[other];
    *repaired = *s->machines[id];
    repaired->disk_sync = s->disk_sync;
    machines[id] = repaired;
    s->machines = machines;
    return true;
}

static bool repair(struct scenario *s, struct weak_spot spot, struct arena *arena)
{
    bool changed = remove_faults(s, spot, arena);
    if (spot.part == WEAK_LINK)
        changed |= remove_links(s, spot.node, arena);
    if (spot.part == WEAK_DISK)
        changed |= replace_disks(s, spot.node, arena);
    return changed;
}

static bool try_repair(struct cures *cures, struct weak_spot spot, unsigned *experiments,
                       struct failure *failure)
{
    struct scenario look = *cures->present->samples[LOAD_WORSE].scenario;
    struct cure_verdict verdict;
    if (cures->weak_spot.part != WEAK_NOTHING || *experiments == EXPERIMENTS_MAX
        || !repair(&look, spot, &cures->arena))
        return arena_check(&cures->arena, failure);
    struct scenario *s = cure_plan_apply(cures, &cures->plan, cures->present, 1);
    ++*experiments;
    if (s != NULL)
        (void) repair(s, spot, &cures->arena);
    if (!cure_try_altered(cures, cures->present, s, &verdict, failure))
        return false;
    if (verdict.is_whole)
        cures->weak_spot = spot;
    return true;
}

bool cure_find_weak_spot(struct cures *cures, struct failure *failure)
{
    const struct scenario *s = cures->request.scenario;
    unsigned experiments = 0;
    for (node_id id = 0; id < s->nodes + s->services && id < NODES_LOOKED_AT; id++)
        for (enum weak_part part = WEAK_DISK; part <= WEAK_MACHINE; part++)
            if (!try_repair(cures, (struct weak_spot){part, id}, &experiments, failure))
                return false;
    experiments = 0;
    return try_repair(cures, (struct weak_spot){WEAK_DISK, NODE_NONE}, &experiments, failure);
}
