#include "sim/network/connection_table.h"

#include "sim/base/apart.h"

#define BY_LINK_NODES_MAX 64u /* the table grows with the square of the nodes */
#define CAPACITY_FIRST 64u
#define CONNECTIONS_MAX (POOL_SLOTS_MAX / 2) /* an event names an end */

static const struct connection_end closed_end = {.waiting = {NO_SLOT, NO_SLOT},
                                                 .silent_since = SIM_FOREVER,
                                                 .due = SIM_FOREVER,
                                                 .unsent = NO_SLOT,
                                                 .cause = UINT64_MAX,
                                                 .state = END_CLOSED};

static size_t by_link_size(const struct world *w)
{
    return (size_t) w->total * w->total * sizeof *w->connections->by_link;
}

bool connections_create(struct world *w)
{
    if (w->scenario->transport != TRANSPORT_TCP)
        return true;
    struct connections *c = memory_zeroed(&w->memory, sizeof *c);
    if (c == NULL)
        return false;
    w->connections = c;
    const struct algorithm *a = w->scenario->algorithm;
    c->second_kind = a->second_connection_timeout != NULL ? a->second_connection_kind : UINT32_MAX;
    pool_init(&c->pairs, sizeof(struct connection));
    if (w->total <= BY_LINK_NODES_MAX
        && (c->by_link = memory_zeroed(&w->memory, by_link_size(w))) == NULL)
        return false;
    c->first = memory_zeroed(&w->memory, w->total * sizeof *c->first);
    return c->first != NULL;
}

void connections_reset(struct world *w)
{
    struct connections *c = w->connections;
    if (c == NULL)
        return;
    pool_reset(&c->pairs);
    memset(c->first, 0xff, w->total * sizeof *c->first); /* NO_SLOT */
    if (c->by_link != NULL)
        memset(c->by_link, 0xff, by_link_size(w));
    if (c->capacity > 0)
        memset(c->places, 0xff, c->capacity * sizeof *c->places);
}

void connections_destroy(struct world *w)
{
    struct connections *c = w->connections;
    if (c == NULL)
        return;
    pool_destroy(&w->memory, &c->pairs);
    memory_release(&w->memory, c->places, c->capacity * sizeof *c->places);
    memory_release(&w->memory, c->first, w->total * sizeof *c->first);
    memory_release(&w->memory, c->by_link, by_link_size(w));
    memory_release(&w->memory, c, sizeof *c);
    w->connections = NULL;
}

/* Where the pair is in the table, or where it belongs. */
static uint32_t place_of(const struct connections *c, const node_id nodes[2], bool is_second)
{
    sim_assert(c->pairs.used < c->capacity); /* a place is empty */
    sim_assert(nodes[0] < nodes[1]);
    uint64_t key = (uint64_t) nodes[0] << 32 | nodes[1];
    uint32_t at = (uint32_t) rng_fold(key + 1, UINT64_C(0x9e3779b97f4a7c15));
    for (;; at++) {
        at &= c->capacity - 1;
        if (c->places[at] == NO_SLOT)
            return at;
        const struct connection *found = pool_at(&c->pairs, c->places[at]);
        if (found->nodes[0] == nodes[0] && found->nodes[1] == nodes[1]
            && found->is_second == is_second)
            return at;
    }
}

/* The table is at most half full. */
static bool grow(struct world *w, struct connections *c)
{
    if (2 * (c->pairs.used + 1) <= c->capacity)
        return true;
    uint32_t *before = c->places, size = c->capacity;
    uint32_t more = size == 0 ? CAPACITY_FIRST : 2 * size;
    sim_assert((more & (more - 1)) == 0);
    uint32_t *places = memory_zeroed(&w->memory, more * sizeof *places);
    if (places == NULL)
        return false;
    sim_assert(c->pairs.used < more / 2);
    memset(places, 0xff, more * sizeof *places);
    c->places = places;
    c->capacity = more;
    for (uint32_t i = 0; i < c->pairs.used; i++) {
        const struct connection *pair = pool_at(&c->pairs, i);
        places[place_of(c, pair->nodes, pair->is_second)] = i;
    }
    memory_release(&w->memory, before, size * sizeof *before);
    return true;
}

/* All connections of a node share its timer wheel. */
static struct connection_end new_end(const struct world *w, node_id node)
{
    struct connection_end e = closed_end;
    const uint64_t to_itself = (uint64_t) node << 40 | (uint64_t) node << 16;
    struct rng stream = rng_stream(w->seed, RNG_CONNECTION, to_itself, 0);
    e.again.timers.phase = (uint32_t) rng_below(&stream, RETRANSMISSION_PHASES);
    e.again.timers.later_percent = w->scenario->tcp_later_percent;
    return e;
}

static uint32_t find(struct world *w, node_id from, node_id to, bool is_second)
{
    struct connections *c = w->connections;
    sim_assert(from != to);
    bool second = from > to;
    const node_id nodes[2] = {second ? to : from, second ? from : to};
    if (!grow(w, c)) {
        world_out_of_memory(w);
        return NO_SLOT;
    }
    uint32_t place = place_of(c, nodes, is_second), number = c->places[place];
    if (number == NO_SLOT) {
        number = c->pairs.used < CONNECTIONS_MAX ? pool_take(&w->memory, &c->pairs) : NO_SLOT;
        if (number == NO_SLOT) {
            world_out_of_memory(w);
            return NO_SLOT;
        }
        c->places[place] = number;
        *(struct connection *) pool_at(&c->pairs, number)
            = (struct connection){.nodes = {nodes[0], nodes[1]},
                                  .is_second = is_second,
                                  .next = {c->first[nodes[0]], c->first[nodes[1]]},
                                  .ends = {new_end(w, nodes[0]), new_end(w, nodes[1])}};
        c->first[nodes[0]] = c->first[nodes[1]] = number;
    }
    sim_assert(number < c->pairs.used);
    if (c->by_link != NULL && !is_second)
        c->by_link[from * w->total + to] = 2 * number + second;
    return 2 * number + second;
}

APART uint32_t connection_table_find(struct world *w, node_id from, node_id to)
{
    return find(w, from, to, false);
}

APART uint32_t connection_table_find_second(struct world *w, node_id from, node_id to)
{
    return find(w, from, to,
                w->algorithm->second_connection_timeout(w->scenario->configs[from]) > 0);
}
