/* Finds the nodes that a selector names in a running world. */
#include "sim/cluster/select.h"

#include "sim/engine/world_state.h"
#include "sim/steps/cursor.h"

#define WORD(name, word, about) word,
const char *const selector_words[] = {SELECTOR_WORDS(WORD) NULL};
const char *const groups_words[] = {GROUPS_WORDS(WORD) NULL};
_Static_assert(sizeof groups_words / sizeof *groups_words == GROUPS_MAJORITY + 2, "and NULL");
#define ABOUT(name, word, about) about,
const char *const selector_abouts[] = {SELECTOR_WORDS(ABOUT) NULL};
const char *const groups_abouts[] = {GROUPS_WORDS(ABOUT) NULL};

node_id select_leader(const struct world *w)
{
    node_id leader = NODE_NONE;
    uint32_t newest = 0;
    for (node_id id = 0; id < w->node_count; id++)
        if (world_acts(w, id) && node_office(&w->nodes[id])->order > newest) {
            newest = node_office(&w->nodes[id])->order;
            leader = id;
        }
    sim_assert(newest <= w->led_count);
    return leader;
}

static node_id store_leader(const struct world *w)
{
    node_id leader = NODE_NONE;
    uint64_t newest = 0;
    if (world_service_count(w) == 1)
        return w->nodes[w->node_count].is_awake ? w->node_count : NODE_NONE;
    for (node_id id = w->node_count; w->algorithm->store_term != NULL && id < w->total; id++) {
        const void *state = w->states + w->state_size * id;
        uint64_t term = w->nodes[id].is_awake ? w->algorithm->store_term(state) : 0;
        if (term > newest) {
            newest = term;
            leader = id;
        }
    }
    return leader;
}

static bool is_candidate(const struct world *w, enum selector_kind kind, node_id id)
{
    if (kind == SELECTOR_SPARE)
        return w->membership.unborn != 0 ? member_is_in(w->membership.unborn, id)
                                         : !membership_has(w, id);
    if (kind == SELECTOR_LEARNER)
        return membership_has(w, id) && !membership_votes(w, id);
    return w->nodes[id].running && membership_has(w, id) && !steps_pass_over(w, id)
           && (kind != SELECTOR_FOLLOWER || !world_acts(w, id));
}

/* Adds one node that fits. All such nodes are equally likely. */
static void add_one(const struct world *w, enum selector_kind kind, struct rng *stream,
                    struct node_set *set)
{
    uint32_t fitting = 0;
    for (node_id id = 0; id < w->node_count; id++)
        fitting += is_candidate(w, kind, id);
    if (fitting == 0)
        return;
    uint64_t pick = rng_below(stream, fitting);
    for (node_id id = 0; id < w->node_count; id++)
        if (is_candidate(w, kind, id) && pick-- == 0) {
            node_set_add(set, id);
            return;
        }
    sim_unreachable();
}

/* Adds `wanted` random voters. All sets of this size are equally likely (selection sampling). */
static void add_some(const struct world *w, uint32_t wanted, struct rng *stream,
                     struct node_set *set)
{
    uint32_t left = membership_voter_count(w);
    sim_assert(wanted <= left);
    for (node_id id = 0; id < w->node_count && wanted > 0; id++)
        if (membership_votes(w, id) && rng_below(stream, left--) < wanted) {
            node_set_add(set, id);
            wanted--;
        }
    sim_assert(wanted == 0);
}

static void add_item(const struct world *w, const struct selector_item *item, struct rng *stream,
                     struct node_set *set)
{
    switch ((enum selector_kind) item->kind) {
    case SELECTOR_NODE:
        sim_assert(item->index < w->total);
        node_set_add(set, item->index);
        return;
    case SELECTOR_REGION:
        sim_assert(w->scenario->region_of != NULL);
        for (node_id id = 0; id < w->total; id++)
            if (w->scenario->region_of[id] == item->index)
                node_set_add(set, id);
        return;
    case SELECTOR_NAMED:
        for (node_id id = 0; id < w->total; id++)
            if (steps_has_name(w, id, item->index))
                node_set_add(set, id);
        return;
    case SELECTOR_ACTOR:
        if (w->actor != NODE_NONE)
            node_set_add(set, w->actor);
        return;
    case SELECTOR_STORE:
        for (node_id id = w->node_count; id < w->node_count + world_service_count(w); id++)
            node_set_add(set, id);
        return;
    case SELECTOR_LEADER:
    case SELECTOR_STORE_LEADER: {
        node_id leader = item->kind == SELECTOR_LEADER ? select_leader(w) : store_leader(w);
        if (leader != NODE_NONE)
            node_set_add(set, leader);
        return;
    }
    case SELECTOR_FOLLOWER:
    case SELECTOR_RANDOM:
    case SELECTOR_SPARE:
    case SELECTOR_LEARNER:
        add_one(w, item->kind, stream, set);
        return;
    case SELECTOR_CRASHED:
        for (node_id id = 0; id < w->total; id++)
            if (!w->nodes[id].running && membership_is_in_use(w, id))
                node_set_add(set, id);
        return;
    case SELECTOR_ALL:
        for (node_id id = 0; id < w->node_count; id++)
            if (membership_is_in_use(w, id))
                node_set_add(set, id);
        return;
    case SELECTOR_MAJORITY:
        add_some(w, membership_majority(w), stream, set);
        return;
    case SELECTOR_MINORITY:
        add_some(w, membership_voter_count(w) - membership_majority(w), stream, set);
        return;
    }
    sim_unreachable();
}

void select_nodes(const struct world *w, const struct selector *selector, struct rng *stream,
                  struct node_set *set)
{
    sim_assert(set->word_count == w->set_words);
    for (uint32_t i = 0; i < selector->count; i++)
        add_item(w, &selector->items[i], stream, set);
}
