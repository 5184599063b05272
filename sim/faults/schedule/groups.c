#include "sim/faults/schedule/groups.h"

#include <string.h>

#include "sim/engine/world_state.h"

#define SETS (2 * CLAIM_COUNT + 4)

enum group_claim group_claim_of(const struct selector_item *item)
{
    switch (item->kind) {
    case SELECTOR_NODE:
    case SELECTOR_REGION:
    case SELECTOR_STORE:
        return CLAIM_NAME;
    case SELECTOR_LEADER_REGION:
        return CLAIM_LEADER_REGION;
    case SELECTOR_RANDOM:
    case SELECTOR_MAJORITY:
    case SELECTOR_MINORITY:
    case SELECTOR_ALL:
        return CLAIM_ANY;
    default:
        return CLAIM_ROLE;
    }
}

node_id group_member_beside(const struct scenario *s, node_id service)
{
    for (node_id id = 0; s->host_count > 0 && id < s->nodes; id++)
        if (scenario_same_host(s, id, service))
            return id;
    return NODE_NONE;
}

static bool has_only_names(const struct groups *groups)
{
    for (uint32_t i = 0; i < groups->count; i++)
        for (uint32_t k = 0; k < groups->listed[i].count; k++)
            if (group_claim_of(&groups->listed[i].items[k]) != CLAIM_NAME)
                return false;
    return true;
}

static size_t set_size(const struct world *w)
{
    return w->set_words * sizeof(uint64_t);
}

static void select_own(struct grouping *g, const struct selector *group, struct rng *stream)
{
    for (unsigned claim = 0; claim < CLAIM_COUNT; claim++)
        memset(g->own[claim].words, 0, set_size(g->world));
    struct world *w = g->world;
    memcpy(g->avoided.for_roles.words, g->with_role.words, set_size(w));
    select_reserve(w, group, stream, &g->avoided);
    for (uint32_t i = 0; i < group->count; i++) {
        const struct selector_item *item = &group->items[i];
        if (!select_next(w, item, stream, &g->avoided, &g->own[group_claim_of(item)]))
            misses_note_shortfall(w, schedule_why_nobody(w, group));
    }
    for (uint32_t i = 0; i < w->set_words; i++)
        g->with_role.words[i] |= g->own[CLAIM_ROLE].words[i] | g->own[CLAIM_LEADER_REGION].words[i];
}

/* Returns the number of places for members that the current group has. */
static uint32_t note_claims(struct grouping *g)
{
    uint32_t places = 0;
    for (unsigned claim = 0; claim < CLAIM_COUNT; claim++)
        for (node_id id = node_set_next(&g->own[claim], 0); id != NODE_NONE;
             id = node_set_next(&g->own[claim], id + 1)) {
            node_set_add(&g->claimed[claim], id);
            places += id < g->world->node_count && membership_has(g->world, id);
        }
    return places;
}

struct grouping grouping_open(struct world *w, const struct groups *groups,
                              const struct rng *stream)
{
    struct grouping g = {.world = w};
    if (has_only_names(groups))
        return g;
    g.words = memory_zeroed(&w->memory, SETS * set_size(w));
    if (g.words == NULL) {
        world_out_of_memory(w);
        return g;
    }
    g.placed = (struct node_set){g.words, w->set_words};
    for (size_t claim = 0; claim < CLAIM_COUNT; claim++) {
        g.claimed[claim]
            = (struct node_set){g.words + (2 * claim + 1) * w->set_words, w->set_words};
        g.own[claim] = (struct node_set){g.words + (2 * claim + 2) * w->set_words, w->set_words};
    }
    g.with_role = (struct node_set){g.words + (size_t) (SETS - 3) * w->set_words, w->set_words};
    g.avoided.for_roles
        = (struct node_set){g.words + (size_t) (SETS - 2) * w->set_words, w->set_words};
    g.avoided.for_others
        = (struct node_set){g.words + (size_t) (SETS - 1) * w->set_words, w->set_words};
    struct rng preview = *stream;
    uint32_t places = 0, members = 0;
    for (uint32_t i = 0; i < groups->count; i++) {
        select_own(&g, &groups->listed[i], &preview);
        places += note_claims(&g);
    }
    for (node_id id = 0; id < w->node_count; id++)
        members += membership_has(w, id);
    memset(g.with_role.words, 0, set_size(w));
    g.has_place_for_all = places == members;
    return g;
}

/* Whether a group has the node already, or has a stronger claim to it than `claim`. */
static bool is_taken(const struct grouping *g, node_id id, unsigned claim)
{
    for (unsigned stronger = 0; stronger < claim; stronger++)
        if (node_set_has(&g->claimed[stronger], id))
            return true;
    return node_set_has(&g->placed, id);
}

/* A member replaces a member, and a service a service. NODE_NONE: all of them are in groups. */
static node_id substitute_for(const struct grouping *g, node_id node)
{
    const struct world *w = g->world;
    const bool is_service = node >= w->node_count;
    const node_id end = is_service ? w->node_count + world_service_count(w) : w->node_count;
    for (node_id id = is_service ? w->node_count : 0; id < end; id++)
        if (!is_taken(g, id, CLAIM_COUNT) && (is_service || membership_has(w, id)))
            return id;
    return NODE_NONE;
}

void grouping_select(struct grouping *g, const struct selector *group, struct rng *stream,
                     struct node_set *set)
{
    if (g->words == NULL) {
        select_nodes(g->world, group, stream, set);
        return;
    }
    select_own(g, group, stream);
    for (unsigned claim = 0; claim < CLAIM_COUNT; claim++)
        for (node_id id = node_set_next(&g->own[claim], 0); id != NODE_NONE;
             id = node_set_next(&g->own[claim], id + 1)) {
            if (node_set_has(set, id) && !g->has_place_for_all)
                continue;
            node_id node = id;
            if (is_taken(g, id, claim))
                node = claim == CLAIM_LEADER_REGION ? NODE_NONE : substitute_for(g, id);
            if (node == NODE_NONE)
                continue;
            node_set_add(set, node);
            node_set_add(&g->placed, node);
        }
}

void grouping_close(struct grouping *g)
{
    if (g->words != NULL)
        memory_release(&g->world->memory, g->words, SETS * set_size(g->world));
}
