/* The disk of a node: how long until a persisted write is durable, and what a crash loses. A disk
 * does one sync at a time. One sync covers everything that was written before the sync began (group
 * commit: etcd's Ready with its HardState, MongoDB's waitUntilDurable()). All that one callback
 * persists belongs to the same sync. */
#include "sim/engine/world_state.h"

static unsigned char *durable_of(struct world *w, node_id id)
{
    sim_assert(id < w->total);
    return w->durables + (size_t) w->durable_size * id;
}

/* An annex is rare: most nodes have none, and had none before. */
static void copy_annex(struct world *w, uint32_t *copy, uint32_t annex)
{
    if ((annex | *copy) == 0)
        return;
    w->lacks_blocks = true;
    if (!blocks_copy(&w->memory, &w->annexes, copy, annex))
        world_out_of_memory(w);
}

static void make_durable(struct world *w, struct node *n, const void *durable, uint32_t annex)
{
    sim_assert(w->durable_size > 0);
    world_copy(durable_of(w, n->id), durable, w->durable_size);
    copy_annex(w, &n->kept_annex, annex);
    n->has_durable = true;
}

bool disk_restore_annex(struct world *w, struct node *n)
{
    sim_assert(n->annex == 0);
    sim_assert(n->has_durable || n->kept_annex == 0);
    copy_annex(w, &n->annex, n->kept_annex);
    return w->status != WORLD_OUT_OF_MEMORY;
}

void disk_wipe(struct world *w, struct node *n)
{
    sim_assert(w->current == NODE_NONE);
    n->has_durable = false;
    n->was_wiped = true;
    copy_annex(w, &n->kept_annex, 0);
}

/* Keeps an event until the disk goes on. Then the time is unknown at which all writes are done. */
static void wait_for_disk(struct world *w, struct node_disk *d, enum event_kind kind, uint32_t slot)
{
    sim_assert(d->stalls > 0);
    queue_add(w, &d->stalled, kind, slot);
    if (d->done_at <= w->now)
        d->done_at = SIM_FOREVER;
}

bool disk_any_write_is_stalled(const struct world *w)
{
    for (node_id id = 0; id < w->total; id++)
        if (node_disk(&w->nodes[id])->stalled.first != NO_SLOT)
            return true;
    return false;
}

/* The time that the next sync takes, and whether the disk lies about it. */
static sim_ns draw_sync(struct world *w, struct node *n, struct node_disk *d, bool *lied)
{
    sim_ns takes = 0;
    sim_assert(d->sync != NULL);
    if (!disk_is_instant(d->sync, d->lie)) {
        struct rng stream = rng_stream(w->seed, RNG_DISK, n->id, d->sync_number++);
        *lied = d->lie > 0 && rng_chance(&stream, d->lie);
        takes = distribution_draw(d->sync, &stream);
    }
    uint32_t slow = conditions_slowness(w, n);
    if (slow != 1000) {
        takes = sim_times(takes, slow) / 1000;
        d->fault = conditions_node_fault(w, n->id);
    } else if (d->done_at <= w->now) {
        d->fault = 0; /* no write of a slower time is left */
    }
    if (w->sampler == NULL)
        return takes;
    struct sampled_draw draw
        = {DRAW_SYNC, n->id, n->id, d->sync, .thousandths = slow, .length = takes};
    w->sampler->on_draw(w->sampler->context, &draw);
    return draw.length;
}

void disk_persist(struct world *w, struct node *n, const void *durable)
{
    struct node_disk *d = node_disk(n);
    bool lied = false;
    n->must_look = true;            /* what is written belongs to the present callback only */
    if (d->sync_begins_at > w->now) /* the disk is busy: the next sync covers this write, too */
        d->open_write = d->next_write;
    if (d->open_write != NO_SLOT) {
        struct disk_write *open = pool_at(&w->writes, d->open_write);
        sim_assert(open->node == n->id);
        sim_assert(open->incarnation == n->incarnation);
        world_copy(open + 1, durable, w->durable_size);
        copy_annex(w, &open->annex, n->annex);
        return;
    }
    sim_ns takes = draw_sync(w, n, d, &lied);
    if (takes == 0 && d->done_at <= w->now && d->stalls == 0) {
        if (!lied)
            make_durable(w, n, durable, n->annex);
        world_note_synced(w, n->id, lied);
        return;
    }
    uint32_t slot = pool_take(&w->memory, &w->writes);
    if (slot == NO_SLOT) {
        world_out_of_memory(w);
        return;
    }
    struct disk_write *write = pool_at(&w->writes, slot);
    *write = (struct disk_write){
        .node = n->id, .incarnation = n->incarnation, .lied = lied, .cause = w->cause};
    world_copy(write + 1, durable, w->durable_size);
    copy_annex(w, &write->annex, n->annex);
    sim_assert(w->disks.mask != 0);
    d->open_write = d->next_write = slot;
    d->sync_begins_at = d->done_at > w->now ? d->done_at : w->now;
    d->done_at = sim_add(d->sync_begins_at, takes);
    sim_assert(d->done_at >= w->now);
    if (d->stalls > 0 && (d->done_at == w->now || d->done_at == SIM_FOREVER)) {
        wait_for_disk(w, d, EVENT_SYNCED, slot);
        return;
    }
    world_note_pending(w, d->done_at);
    world_push(w, d->done_at, EVENT_SYNCED, slot);
}

void disk_synced(struct world *w, uint32_t slot)
{
    struct disk_write *write = pool_at(&w->writes, slot);
    struct node *n = &w->nodes[write->node];
    struct node_disk *d = node_disk(n);
    sim_assert(write->incarnation <= n->incarnation);
    if (n->running && n->incarnation == write->incarnation) {
        if (d->stalls > 0) {
            wait_for_disk(w, d, EVENT_SYNCED, slot);
            return;
        }
        sim_assert(d->done_at >= w->now); /* later writes end later */
        if (!write->lied)
            make_durable(w, n, write + 1, write->annex);
        w->cause = write->cause;
        world_note_synced(w, n->id, write->lied != 0);
    }
    copy_annex(w, &write->annex, 0);
    pool_give(&w->writes, slot);
}

void disk_release(struct world *w, uint32_t slot)
{
    const struct parcel *parcel = pool_at(&w->parcels, slot);
    struct node *n = &w->nodes[parcel->from];
    sim_assert(parcel->kind < w->algorithm->message_count);
    bool alive = n->running && (uint16_t) n->incarnation == parcel->incarnation;
    if (alive && process_park(w, n, EVENT_RELEASE, slot))
        return;
    if (alive && node_disk(n)->stalled.first != NO_SLOT) { /* a write before the message is there */
        wait_for_disk(w, node_disk(n), EVENT_RELEASE, slot);
        return;
    }
    if (alive) {
        pool_read(&w->memory, &w->parcels);
        network_blame(w, parcel);
        network_send(w, n, parcel->to, parcel->kind, parcel + 1);
    }
    pool_give(&w->parcels, slot);
}

/* The events that waited are handled at once. If they went back to the scheduler, a newer write of
 * this instant could become durable before them. */
void disk_stall(struct world *w, node_id node, int change)
{
    sim_assert(node < w->total);
    sim_assert(change == 1 || change == -1);
    sim_assert(change == -1 || schedule_has_effect(w, FAULT_STALLS));
    if (!node_parts_divide_disks(w))
        return;
    struct node_disk *d = node_disk(&w->nodes[node]);
    sim_assert(change == 1 || d->stalls > 0);
    d->stalls += (uint32_t) change;
    if (d->stalls > 0)
        return;
    struct queue stalled = d->stalled;
    struct waiting next;
    uint64_t cause = w->cause;
    uint32_t fault = d->fault;
    d->stalled = EMPTY_QUEUE;
    d->fault = w->fault;
    if (d->done_at == SIM_FOREVER) /* no sync is left that a new write could join */
        d->done_at = d->sync_begins_at = w->now;
    while (queue_take(w, &stalled, &next))
        if (next.kind == EVENT_SYNCED)
            disk_synced(w, next.slot);
        else
            disk_release(w, next.slot);
    d->fault = fault;
    w->cause = cause;
}
