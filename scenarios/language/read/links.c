#include "scenarios/language/read/links.h"

bool names_node(const struct scenario *s, const struct selector *selector, node_id id)
{
    for (uint32_t i = 0; i < selector->count; i++) {
        const struct selector_item *item = &selector->items[i];
        if (item->kind == SELECTOR_NODE     ? item->index == id
            : item->kind == SELECTOR_REGION ? s->region_of[id] == item->index
                                            : item->kind != SELECTOR_STORE || id >= s->nodes)
            return true;
    }
    return false;
}

bool is_fixed_item(const struct selector_item *item)
{
    return item->kind == SELECTOR_NODE || item->kind == SELECTOR_REGION
           || item->kind == SELECTOR_STORE;
}

static uint32_t most_members_in_a_region(const struct scenario *s)
{
    uint32_t most = 1;
    for (uint32_t region = 0; region < s->region_count; region++) {
        const struct region *r = &s->regions[region];
        uint32_t members = 0;
        for (uint32_t i = 0; i < r->count; i++)
            members += r->nodes[i] < s->nodes;
        most = members > most ? members : most;
    }
    return most;
}

static uint32_t item_size(const struct scenario *s, const struct selector_item *item)
{
    const uint32_t members = scenario_first_members(s);
    switch (item->kind) {
    case SELECTOR_REGION:
        return s->regions[item->index].count;
    case SELECTOR_LEADER_REGION:
        return most_members_in_a_region(s);
    case SELECTOR_STORE:
        return s->services;
    case SELECTOR_ALL:
        return members;
    case SELECTOR_MAJORITY:
        return members / 2 + 1;
    case SELECTOR_MINORITY:
        return members - (members / 2 + 1);
    default:
        return 1;
    }
}

uint32_t selector_size(const struct scenario *s, const struct selector *selector)
{
    uint32_t size = 0;
    for (uint32_t i = 0; i < selector->count && size < s->nodes + s->services; i++)
        size += item_size(s, &selector->items[i]);
    return size < s->nodes + s->services ? size : s->nodes + s->services;
}

const struct distribution *latency_between(const struct scenario *s, node_id from, node_id to)
{
    for (uint32_t i = s->link_count; i-- > 0;) {
        const struct link_rule *rule = &s->links[i];
        if (rule->conditions.has_latency && names_node(s, &rule->from, from)
            && names_node(s, &rule->to, to))
            return &rule->conditions.latency;
    }
    return &s->network.latency;
}

bool selects_only_followers(const struct selector *selector)
{
    for (uint32_t i = 0; i < selector->count; i++)
        if (selector->items[i].kind != SELECTOR_FOLLOWER)
            return false;
    return selector->count > 0;
}
