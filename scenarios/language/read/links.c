#include "scenarios/language/read/links.h"

bool names_node(const struct scenario *s, const struct selector *selector, node_id id)
{
    for (uint32_t i = 0; i < selector->count; i++) {
        const struct selector_item *item = &selector->items[i];
        if (item->kind == SELECTOR_NODE     ? item->index == id
            : item->kind == SELECTOR_REGION ? s->region_of[id] == item->index
                                            : true)
            return true;
    }
    return false;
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
