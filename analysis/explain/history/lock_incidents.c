#include "analysis/explain/history/lock_incidents.h"

#include <stdlib.h>
#include <string.h>

#include "algorithms/lock/lock.h"
#include "algorithms/shared/waits.h"
#include "analysis/base/memory.h"
#include "analysis/explain/history/replay.h"
#include "sim/engine/inspect.h"

struct search {
    struct lock_incidents found;
    size_t capacity, taken_capacity;
    uint64_t *seen;           /* by node: the number of its last incident */
    struct record previous;   /* its callback can have changed its node's state */
    struct lock_report store; /* of the store's newest leader */
    node_id store_leader;     /* NODE_NONE: its process has ended */
    sim_ns serves_since;      /* when that leader started, won or resumed */
};

static void add(struct search *s, struct lock_incident what)
{
    if (s->found.count == s->capacity) {
        s->capacity = 2 * s->capacity + 16;
        s->found.rows = memory_resize(s->found.rows, s->capacity, sizeof *s->found.rows);
    }
    const bool is_overdue = what.kind == LOCK_ENDS_EXPIRED && s->previous.at == s->serves_since;
    s->found.rows[s->found.count++] = (struct timed_incident){s->previous.at, what, is_overdue};
}

static void forget_end(struct lock_incidents *found, uint64_t owner)
{
    for (size_t i = found->count; i-- > 0;) {
        struct timed_incident *row = &found->rows[i];
        if (row->what.owner == owner && row->what.kind <= LOCK_ENDS_DELETED) {
            found->count--;
            memmove(row, row + 1, (found->count - i) * sizeof *row);
            return;
        }
    }
}

/* A store cannot know what it has forgotten, so compare it with its predecessor. */
static void compare_stores(struct search *s, const struct lock_report *next, bool has_incident)
{
    const struct lock_report *old = &s->store;
    const bool was_held = old->holder != NODE_NONE;
    const bool found_lock = next->holder != NODE_NONE || has_incident;
    if (was_held && found_lock && next->owner == old->owner)
        return;
    if (was_held)
        add(s, (struct lock_incident){0, LOCK_ENDS_LOST, old->holder, NODE_NONE, old->owner});
    if (found_lock)
        forget_end(&s->found, next->owner);
}

static uint32_t facts_of_lock(const struct lock_report *store)
{
    if (store->is_delayed)
        return WAIT_LOCK_IS_TAKEN | WAIT_LOCK_IS_DELAYED;
    return store->holder != NODE_NONE ? WAIT_LOCK_IS_TAKEN : 0;
}

static void note_taken(struct search *s, const struct lock_report *next, bool has_expired)
{
    struct lock_incidents *found = &s->found;
    const uint32_t before = facts_of_lock(&s->store), facts = facts_of_lock(next);
    /* A new leader of the store can restart the TTL, so only the last part ends by its expiry. */
    if (facts == before && next->owner == s->store.owner && next->store_term == s->store.store_term)
        return;
    if (before != 0) {
        struct taken_lock *last = &found->taken[found->taken_count - 1];
        last->time.max = s->previous.at;
        last->facts |= has_expired ? WAIT_LOCK_EXPIRES : 0;
    }
    if (facts == 0)
        return;
    if (found->taken_count == s->taken_capacity) {
        s->taken_capacity = 2 * s->taken_capacity + 16;
        found->taken = memory_resize(found->taken, s->taken_capacity, sizeof *found->taken);
    }
    found->taken[found->taken_count++] = (struct taken_lock){{s->previous.at, SIM_FOREVER}, facts};
}

static void look_back(struct search *s, const struct world *w)
{
    const node_id node = s->previous.node;
    if (node == NODE_NONE || !world_is_running(w, node))
        return;
    const struct lock_report report = lock_report_of(world_node_state(w, node));
    const bool has_incident = report.last.number > s->seen[node];
    s->seen[node] = report.last.number;
    if (report.decides) {
        const bool is_deposed = report.store_term < s->store.store_term;
        if (is_deposed)
            return;
        if (node != s->store_leader || report.store_term != s->store.store_term) {
            s->serves_since = s->previous.at;
            compare_stores(s, &report, has_incident);
        }
        note_taken(s, &report, has_incident && report.last.kind == LOCK_ENDS_EXPIRED);
        s->store = report;
        s->store_leader = node;
    }
    if (has_incident)
        add(s, report.last);
}

static void on_record(void *context, const struct world *w, const struct record *r)
{
    struct search *s = context;
    if (r->kind == RECORD_STARTED)
        s->seen[r->node] = 0;
    if (r->kind != RECORD_STARTED || r->node != s->previous.node)
        look_back(s, w);
    if (r->kind == RECORD_RESUMED && r->node == s->store_leader)
        s->serves_since = r->at;
    if (r->kind == RECORD_CRASHED && r->node == s->store_leader) {
        s->store_leader = NODE_NONE;
        if (r->detail == CRASH_WIPE) /* the terms may begin anew */
            s->store.store_term = 0;
    }
    s->previous = *r;
}

static void on_end(void *context, const struct world *w, sim_ns)
{
    look_back(context, w);
}

bool lock_incidents_find(const struct run_record *record, struct lock_incidents *found,
                         struct failure *failure)
{
    const struct scenario *scenario = record->scenario;
    *found = (struct lock_incidents){0};
    if (scenario->algorithm != &lock_algorithm)
        return true;
    struct search s = {.seen = memory_array(scenario->nodes + scenario->services, sizeof *s.seen),
                       .previous.node = NODE_NONE,
                       .store.holder = NODE_NONE,
                       .store_leader = NODE_NONE};
    const struct observer observer
        = {.interest = INTEREST_ALL, .context = &s, .on_record = on_record, .on_end = on_end};
    const bool good = replay_observed(record, &observer, failure);
    free(s.seen);
    s.found.last_owner = s.store.owner;
    if (good)
        *found = s.found;
    else
        lock_incidents_clear(&s.found);
    return good;
}

void lock_incidents_clear(struct lock_incidents *found)
{
    free(found->rows);
    free(found->taken);
    *found = (struct lock_incidents){0};
}

struct lock_phase lock_phase_in(const struct lock_incidents *found, struct sim_range time,
                                sim_ns horizon)
{
    struct lock_phase phase = {.end = time.max};
    for (size_t i = 0; i < found->taken_count && found->taken[i].time.max <= horizon; i++) {
        const struct taken_lock *taken = &found->taken[i];
        if (taken->time.max <= time.min) {
            phase.free_since = taken->time.max;
            continue;
        }
        const bool has_begun = taken->time.min <= time.min;
        const sim_ns change = has_begun ? taken->time.max : taken->time.min;
        phase.end = change < time.max ? change : time.max;
        phase.facts = has_begun ? taken->facts : 0;
        break;
    }
    return phase;
}
