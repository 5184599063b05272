#include "analysis/explain/history/history.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/memory.h"
#include "sim/faults/schedule/stall_ledger.h"

#define WANTED                                                                                     \
    (INTEREST_ALL                                                                                  \
     & ~(INTEREST(OPERATION) | INTEREST(LOCK) | INTEREST(LOADED) | INTEREST(DUPLICATED)))

#define CLOCK_CHANGES (INTEREST(STARTED) | INTEREST(CLOCK_JUMPED) | INTEREST(CLOCK_DRIFTED))

/* Appends a record without its body. A sweep reuses one history for all runs, and ARRAY_APPEND
 * would lose the capacity at each reset. */
static void keep(struct record **items, size_t *count, size_t *capacity, const struct record *r)
{
    if (*count == *capacity) {
        *capacity = *capacity * 2 + 1024;
        *items = memory_resize(*items, *capacity, sizeof **items);
    }
    (*items)[*count] = *r;
    (*items)[(*count)++].body = NULL;
}

static void keep_clock(struct history *h, const struct world *w, const struct record *r)
{
    if (h->clock_count == h->clock_capacity) {
        h->clock_capacity = h->clock_capacity * 2 + 16;
        h->clocks = memory_resize(h->clocks, h->clock_capacity, sizeof *h->clocks);
    }
    h->clocks[h->clock_count++] = (struct clock_reading){*r, world_wall_clock(w, r->node)};
}

static void drop_older_half(struct history *h)
{
    size_t dropped = h->count / 2;
    sim_assert(dropped > 0);
    h->count -= dropped;
    memmove(h->records, h->records + dropped, h->count * sizeof *h->records);
    h->from = h->records[0].at;
    h->skipped = true;
}

static bool newest_leader_is_usable(const struct world *w)
{
    const node_id leader = world_newest_leader(w);
    return leader != NODE_NONE && world_is_usable(w, leader);
}

static void on_record(void *context, const struct world *w, const struct record *r)
{
    struct history *h = context;
    if (h->too_many || (h->to > 0 && r->at > h->to))
        return;
    if ((LASTING_CHANGES >> r->kind & 1) != 0)
        keep(&h->changes, &h->change_count, &h->change_capacity, r);
    if ((CLOCK_CHANGES >> r->kind & 1) != 0
        && (world_scenario(w)->algorithm->assumptions & ASSUMES_BOUNDED_SKEW) != 0)
        keep_clock(h, w, r);
    h->change_kinds |= LASTING_CHANGES & UINT64_C(1) << r->kind;
    h->skipped |= r->at < h->from;
    if (r->at < h->from || (h->filter != NULL && !h->filter(h->filter_context, r)))
        return;
    if (h->recent_max > 0 && h->count >= h->recent_max)
        drop_older_half(h);
    h->too_many = h->count == h->capacity && h->count >= HISTORY_RECORDS_MAX;
    if (h->too_many)
        return;
    keep(&h->records, &h->count, &h->capacity, r);
    if ((LOSS_KINDS >> r->kind & 1) != 0)
        h->records[h->count - 1].value = newest_leader_is_usable(w);
}

/* Only now is it known which stalls keep their rows. */
static void on_end(void *context, const struct world *w, sim_ns)
{
    struct history *h = context;
    if (world_scenario(w)->hiccup_count == 0)
        return;
    for (size_t i = 0; i < h->count; i++)
        h->records[i].fault = world_fault_row_number(w, h->records[i].fault);
    for (size_t i = 0; i < h->change_count; i++)
        h->changes[i].fault = world_fault_row_number(w, h->changes[i].fault);
    for (size_t i = 0; i < h->clock_count; i++)
        h->clocks[i].record.fault = world_fault_row_number(w, h->clocks[i].record.fault);
}

struct observer history_observer(struct history *h)
{
    return (struct observer){.context = h,
                             .interest = WANTED | INTEREST_SILENCE,
                             .on_record = on_record,
                             .on_end = on_end};
}

void history_reset(struct history *h)
{
    h->count = h->change_count = h->clock_count = 0;
    h->change_kinds = 0;
    lock_incidents_clear(&h->locks);
    h->too_many = h->skipped = false;
}

void history_clear(struct history *h)
{
    free(h->records);
    free(h->changes);
    free(h->clocks);
    lock_incidents_clear(&h->locks);
    *h = (struct history){0};
}

const struct record *history_find(const struct history *h, uint64_t number)
{
    size_t low = 0, high = h->count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (h->records[middle].number < number)
            low = middle + 1;
        else
            high = middle;
    }
    return low < h->count && h->records[low].number == number ? &h->records[low] : NULL;
}

const struct record *history_cause(const struct history *h, const struct record *r)
{
    return r->cause == r->number ? NULL : history_find(h, r->cause);
}

static size_t count_before(const struct record *records, size_t count, sim_ns at)
{
    size_t low = 0, high = count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (records[middle].at < at)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

const struct record *history_first(const struct history *h, node_id node, uint64_t kinds,
                                   struct sim_range time)
{
    for (size_t i = history_since(h, time.min); i < h->count && h->records[i].at <= time.max; i++)
        if ((kinds >> h->records[i].kind & 1) != 0
            && (node == NODE_NONE || h->records[i].node == node))
            return &h->records[i];
    return NULL;
}

const struct record *history_last(const struct history *h, node_id node, uint64_t kinds,
                                  struct sim_range time)
{
    for (size_t i = history_since(h, sim_add(time.max, 1));
         i-- > 0 && h->records[i].at >= time.min;)
        if ((kinds >> h->records[i].kind & 1) != 0
            && (node == NODE_NONE || h->records[i].node == node))
            return &h->records[i];
    return NULL;
}

const struct record *history_last_change(const struct history *h, node_id node, uint64_t kinds,
                                         sim_ns at)
{
    if ((kinds & h->change_kinds) == 0)
        return NULL;
    for (size_t i = count_before(h->changes, h->change_count, sim_add(at, 1)); i-- > 0;) {
        const struct record *r = &h->changes[i];
        if (r->node != node || (kinds >> r->kind & 1) == 0)
            continue;
        const struct record *kept = history_find(h, r->number);
        return kept == NULL ? r : kept;
    }
    return NULL;
}

const struct record *history_loss(const struct history *h, node_id leader, uint64_t kinds,
                                  sim_ns at)
{
    sim_assert((kinds & ~LOSS_KINDS) == 0);
    const struct record *decisive = NULL;
    for (size_t i = history_since(h, at); i < h->count && h->records[i].at == at; i++) {
        const struct record *r = &h->records[i];
        if ((kinds >> r->kind & 1) == 0)
            continue;
        if (leader != NODE_NONE && r->node == leader)
            return r;
        const bool is_harmless = r->value != 0;
        if (decisive == NULL && !is_harmless)
            decisive = r;
        if (decisive != NULL && decisive->kind == RECORD_CONNECTIVITY)
            break; /* the leader was isolated before anything happened to its process */
    }
    if (decisive != NULL)
        return decisive;
    /* Fencing can reject a leader that is usable otherwise. */
    return history_first(h, NODE_NONE, kinds, (struct sim_range){at, at});
}

bool history_is_from_kernel(const struct history *h, const struct record *sent)
{
    if (sent == NULL)
        return false;
    const struct record *change = history_last_change(h, sent->node, PAUSE_CHANGES, sent->at);
    return change != NULL && change->number < sent->number
           && (change->kind == RECORD_PAUSED || change->kind == RECORD_CRASHED);
}

size_t history_since(const struct history *h, sim_ns at)
{
    return count_before(h->records, h->count, at);
}
