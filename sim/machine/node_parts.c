#include "sim/engine/world_state.h"

static const struct node_faults no_faults = {.grace_over_at = SIM_FOREVER,
                                             .parked = {NO_SLOT, NO_SLOT},
                                             .slow = 1000,
                                             .series = {NO_SLOT, NO_SLOT},
                                             .downs = {NO_SLOT, NO_SLOT},
                                             .freezes = {NO_SLOT, NO_SLOT},
                                             .hangs = {NO_SLOT, NO_SLOT},
                                             .delays = {NO_SLOT, NO_SLOT},
                                             .owned = {NO_SLOT, NO_SLOT},
                                             .inbox = {NO_SLOT, NO_SLOT}};

static bool is_instant(const struct machine *m)
{
    return disk_is_instant(&m->disk_sync, m->disk_lie);
}

static bool is_exact(const struct machine *m)
{
    sim_assert(m->drift_min_ppb <= m->drift_max_ppb);
    sim_assert(m->clock_offset.min <= m->clock_offset.max);
    return m->drift_min_ppb == 0 && m->drift_max_ppb == 0 && m->clock_offset.min == 0
           && m->clock_offset.max == 0;
}

static bool all_machines(const struct world *w, bool (*have)(const struct machine *m))
{
    for (node_id id = 0; id < w->total; id++) {
        const struct machine machine = scenario_machine(w->scenario, id);
        if (!have(&machine))
            return false;
        if (w->scenario->machines == NULL)
            break; /* all are equal */
    }
    return true;
}

/* ---- One entry for all nodes, or one for each ------------------------------------------------ */

static uint32_t count_of(const struct world *w, const struct node_parts *parts)
{
    sim_assert(parts->mask == 0 || parts->mask == UINT32_MAX);
    return parts->mask == 0 ? 1 : w->total;
}

static bool divide(struct world *w, struct node_parts *parts, size_t size)
{
    if (parts->mask != 0)
        return true;
    unsigned char *entries = memory_zeroed(&w->memory, w->total * size);
    if (entries == NULL) {
        world_out_of_memory(w);
        return false;
    }
    for (node_id id = 0; id < w->total; id++)
        memcpy(entries + size * id, parts->entries, size);
    memory_release(&w->memory, parts->entries, size);
    *parts = (struct node_parts){.entries = entries, .mask = UINT32_MAX};
    return true;
}

/* What stands for all nodes is as it was at the beginning of the run. */
bool node_parts_divide_faults(struct world *w)
{
    const struct node_faults *first = w->node_faults.entries;
    sim_assert(w->node_faults.mask != 0 || first->pauses == 0);
    sim_assert(w->node_faults.mask != 0 || first->grace_over_at == SIM_FOREVER);
    return divide(w, &w->node_faults, sizeof(struct node_faults));
}

bool node_parts_divide_clocks(struct world *w)
{
    const struct node_clock *first = w->clocks.entries;
    sim_assert(w->clocks.mask != 0 || clock_is_true(&first->line));
    sim_assert(w->clocks.mask != 0 || first->wall_offset == 0);
    return divide(w, &w->clocks, sizeof(struct node_clock));
}

bool node_parts_divide_disks(struct world *w)
{
    const struct node_disk *first = w->disks.entries;
    sim_assert(w->disks.mask != 0 || first->stalls == 0);
    sim_assert(w->disks.mask != 0 || first->done_at <= w->now);
    return divide(w, &w->disks, sizeof(struct node_disk));
}

/* ---- A run ----------------------------------------------------------------------------------- */

static void reset_clock(struct world *w, struct node *n, const struct machine *machine)
{
    struct rng stream = rng_stream(w->seed, RNG_CLOCK, n->id, 0);
    struct node_clock *c = node_clock(n);
    *c = (struct node_clock){0};
    c->line.drift_ppb
        = (int32_t) rng_between(&stream, machine->drift_min_ppb, machine->drift_max_ppb);
    sim_assert(c->line.drift_ppb >= -CLOCK_DRIFT_MAX_PPB);
    sim_assert(c->line.drift_ppb <= CLOCK_DRIFT_MAX_PPB);
    c->own_drift_ppb = c->line.drift_ppb;
    n->has_true_clock = clock_is_true(&c->line);
    sim_assert(w->clocks.mask != 0 || n->has_true_clock);
    c->wall_offset = rng_between(&stream, machine->clock_offset.min, machine->clock_offset.max);
}

static void reset_disk(struct world *w, struct node *n, const struct machine *machine)
{
    const struct scenario *s = w->scenario;
    bool has_own = s->machines != NULL && s->machines[n->id] != NULL;
    *node_disk(n)
        = (struct node_disk){.sync = has_own ? &s->machines[n->id]->disk_sync : &s->disk_sync,
                             .lie = machine->disk_lie,
                             .open_write = NO_SLOT,
                             .stalled = EMPTY_QUEUE};
    sim_assert(w->disks.mask != 0 || is_instant(machine));
}

void node_parts_reset(struct world *w, struct node *n)
{
    sim_assert(n->office == 0);
    sim_assert(n->annex + n->kept_annex == 0);
    n->has_true_clock = true;
    if (n->id == 0) {
        w->offices.count = 1;
        *node_office(n) = (struct office){.logged = EMPTY_QUEUE};
    }
    if (n->id == 0 || w->node_faults.mask != 0)
        *node_faults(n) = no_faults;
    if (n->id > 0 && w->clocks.mask == 0 && w->disks.mask == 0)
        return;
    const struct machine machine = scenario_machine(w->scenario, n->id);
    reset_clock(w, n, &machine);
    reset_disk(w, n, &machine);
}

/* ---- Offices --------------------------------------------------------------------------------- */

void node_take_office(struct node *n)
{
    struct world *w = n->world;
    sim_assert(n->leads);
    if (n->office != 0)
        return;
    struct office *office = world_append(w, &w->offices, sizeof *office);
    if (office == NULL)
        return;
    *office = (struct office){.logged = EMPTY_QUEUE};
    n->office = w->offices.count - 1;
    sim_assert(n->office > 0);
}

/* ---- A world --------------------------------------------------------------------------------- */

bool node_parts_create(struct world *w)
{
    w->node_faults.entries = memory_zeroed(&w->memory, sizeof(struct node_faults));
    w->clocks.entries = memory_zeroed(&w->memory, sizeof(struct node_clock));
    w->disks.entries = memory_zeroed(&w->memory, sizeof(struct node_disk));
    if (w->node_faults.entries == NULL || w->clocks.entries == NULL || w->disks.entries == NULL
        || world_append(w, &w->offices, sizeof(struct office)) == NULL)
        return false;
    return (all_machines(w, is_exact) || node_parts_divide_clocks(w))
           && (all_machines(w, is_instant) || node_parts_divide_disks(w));
}

void node_parts_destroy(struct world *w)
{
    memory_release(&w->memory, w->node_faults.entries,
                   count_of(w, &w->node_faults) * sizeof(struct node_faults));
    memory_release(&w->memory, w->clocks.entries,
                   count_of(w, &w->clocks) * sizeof(struct node_clock));
    memory_release(&w->memory, w->disks.entries, count_of(w, &w->disks) * sizeof(struct node_disk));
    memory_release(&w->memory, w->offices.items, w->offices.capacity * sizeof(struct office));
}
