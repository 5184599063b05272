/* The table of links against the plain meaning of the rules: later rules win, field by field. */
#include <criterion/criterion.h>

#include "sim/engine/world_state.h"
#include "tests/unit/sim/toy.h"

#define NODES 12u
#define RULES 30u
#define ITEMS 3u

static struct toy t;

static bool names(const struct selector *selector, node_id id)
{
    for (uint32_t i = 0; i < selector->count; i++) {
        const struct selector_item *item = &selector->items[i];
        if (item->kind == SELECTOR_ALL || (item->kind == SELECTOR_NODE && item->index == id)
            || (item->kind == SELECTOR_REGION && t.scenario.region_of[id] == item->index))
            return true;
    }
    return false;
}

static void check_link(const struct world *w, node_id from, node_id to)
{
    struct link_conditions expected = t.scenario.network;
    for (uint32_t i = 0; i < RULES; i++) {
        const struct link_rule *rule = &t.scenario.links[i];
        if (!names(&rule->from, from) || !names(&rule->to, to))
            continue;
        if (rule->conditions.has_latency)
            expected.latency = rule->conditions.latency;
        if (rule->conditions.has_loss)
            expected.loss = rule->conditions.loss;
    }
    const struct link_conditions *link
        = &w->links[(size_t) w->link_class[from] * w->class_count + w->link_class[to]];
    cr_assert_eq(link->latency.a, expected.latency.a, "seed %llu, n%u to n%u",
                 (unsigned long long) t.scenario.seed, from + 1, to + 1);
    cr_assert_eq(link->loss, expected.loss);
}

/* A list of nodes, regions and sometimes `all`. It may name a node twice. */
static struct selector draw_selector(struct rng *rng, struct selector_item *items)
{
    const uint32_t count = 1 + (uint32_t) rng_below(rng, ITEMS);
    for (uint32_t i = 0; i < count; i++) {
        uint64_t pick = rng_below(rng, 20);
        items[i] = pick == 0 ? (struct selector_item){SELECTOR_ALL, 0}
                   : pick < 5
                       ? (struct selector_item){SELECTOR_REGION, (uint32_t) rng_below(rng, 2)}
                       : (struct selector_item){SELECTOR_NODE, (uint32_t) rng_below(rng, NODES)};
    }
    return (struct selector){items, count};
}

Test(links, each_pair_of_nodes_has_what_the_last_rules_that_name_it_say)
{
    static struct selector_item items[2 * RULES][ITEMS];
    static struct link_rule rules[RULES];
    uint32_t region_of[NODES];
    for (uint64_t seed = 1; seed <= 200; seed++) {
        struct rng rng = rng_stream(seed, 0, 0, 0);
        toy_init(&t, NODES);
        t.scenario.seed = seed;
        for (node_id id = 0; id < NODES; id++) {
            uint64_t region = rng_below(&rng, 3);
            region_of[id] = region == 2 ? NODE_NONE : (uint32_t) region;
        }
        for (uint32_t i = 0; i < RULES; i++)
            rules[i] = (struct link_rule){
                .from = draw_selector(&rng, items[2 * i]),
                .to = draw_selector(&rng, items[2 * i + 1]),
                .conditions = {.has_latency = i % 3 != 0,
                               .has_loss = i % 3 == 0,
                               .loss = i + 1,
                               .latency = {.kind = DISTRIBUTION_CONSTANT, .a = (sim_ns) i + 1}}};
        t.scenario.region_of = region_of;
        t.scenario.regions = t.regions;
        t.scenario.region_count = 2;
        t.scenario.links = rules;
        t.scenario.link_count = RULES;
        struct world *w = world_create(&heap_memory, &t.scenario, NULL, 0, NULL);
        cr_assert_not_null(w);
        for (node_id from = 0; from < NODES; from++)
            for (node_id to = 0; to < NODES; to++)
                check_link(w, from, to);
        world_destroy(w);
        toy_close(&t);
    }
}
