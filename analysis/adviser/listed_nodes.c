#include "analysis/adviser/listed_nodes.h"

#include <string.h>

#include "analysis/base/array.h"
#include "sim/faults/fault.h"

/* A list of nodes as the user wrote it, and the same list in the candidate's scenario. */
struct list {
    const struct selector *written;
    struct selector *changed;
};

struct completion {
    const struct scenario *written;
    struct scenario *changed;
    struct arena *arena;
    struct list *lists; /* of one fault, or of all `network.links` */
    size_t list_count;
    bool has_added;
};

/* The members, or the services. */
struct span_of_nodes {
    node_id first, end;
};

static struct span_of_nodes nodes_of(const struct scenario *s, bool are_services)
{
    return are_services ? (struct span_of_nodes){s->nodes, s->nodes + s->services}
                        : (struct span_of_nodes){0, scenario_first_members(s)};
}

/* Words such as `all` adapt to the cluster, so only names count. */
static bool names(const struct scenario *s, const struct selector *list, node_id id)
{
    for (uint32_t i = 0; i < list->count; i++) {
        const struct selector_item item = list->items[i];
        if ((item.kind == SELECTOR_NODE && item.index == id)
            || (item.kind == SELECTOR_REGION && item.index == s->region_of[id]))
            return true;
    }
    return false;
}

static uint32_t size_of(const struct scenario *s, const struct selector *list,
                        struct span_of_nodes all)
{
    uint32_t size = 0;
    for (node_id id = all.first; id < all.end; id++)
        size += names(s, list, id);
    return size;
}

/* The node whose lists an omitted node joins: one of the largest written list, and among those the
 * one in the fewest lists. NODE_NONE unless the lists name all nodes of that kind. */
static node_id find_neighbour(const struct completion *c, bool are_services)
{
    const struct span_of_nodes all = nodes_of(c->written, are_services);
    node_id neighbour = NODE_NONE;
    uint32_t most = 0, fewest = 0;
    for (node_id id = all.first; id < all.end; id++) {
        uint32_t largest = 0, lists = 0;
        for (size_t i = 0; i < c->list_count; i++) {
            if (!names(c->written, c->lists[i].written, id))
                continue;
            const uint32_t size = size_of(c->written, c->lists[i].written, all);
            largest = size > largest ? size : largest;
            lists++;
        }
        if (lists == 0)
            return NODE_NONE;
        if (largest > most || (largest == most && lists < fewest)) {
            neighbour = id;
            most = largest;
            fewest = lists;
        }
    }
    return neighbour;
}

static void *copy_with_room(struct arena *arena, const void *items, size_t count, size_t size)
{
    void *copy = arena_array(arena, count + 1, size);
    return count > 0 ? memcpy(copy, items, count * size) : copy;
}

static void add_omitted(struct completion *c, bool are_services)
{
    const struct span_of_nodes all = nodes_of(c->changed, are_services);
    const node_id neighbour = find_neighbour(c, are_services);
    for (node_id id = all.first; neighbour != NODE_NONE && id < all.end; id++) {
        bool is_listed = false;
        for (size_t i = 0; i < c->list_count; i++)
            is_listed |= names(c->changed, c->lists[i].changed, id);
        for (size_t i = 0; i < c->list_count && !is_listed; i++) {
            struct selector *list = c->lists[i].changed;
            if (!names(c->written, c->lists[i].written, neighbour))
                continue;
            struct selector_item *items
                = copy_with_room(c->arena, list->items, list->count, sizeof *items);
            items[list->count] = (struct selector_item){SELECTOR_NODE, id};
            *list = (struct selector){items, list->count + 1};
            c->has_added = true;
        }
    }
}

static void add_list(struct completion *c, const struct selector *written, struct selector *changed)
{
    const struct list list = {written, changed};
    if (written->count > 0)
        ARRAY_APPEND(c->arena, c->lists, c->list_count, list);
}

static void complete_lists(struct completion *c)
{
    add_omitted(c, false);
    add_omitted(c, true);
    c->lists = NULL;
    c->list_count = 0;
}

/* The targets of a fault are no list: `crash: [n1, n2]` is a reason for more members. */
static void complete_fault(struct completion *c, const struct fault_arguments *written,
                           struct fault_arguments *changed)
{
    struct selector *groups
        = copy_with_room(c->arena, changed->groups.listed, changed->groups.count, sizeof *groups);
    changed->groups.listed = groups;
    for (uint32_t i = 0; i < changed->groups.count && i < written->groups.count; i++)
        add_list(c, &written->groups.listed[i], &groups[i]);
    add_list(c, &written->from, &changed->from);
    add_list(c, &written->to, &changed->to);
    for (unsigned end = 0; end < 2; end++)
        add_list(c, &written->between.ends[end], &changed->between.ends[end]);
    complete_lists(c);
}

/* Returns whether a list has grown. */
static bool complete(const struct scenario *written, struct scenario *s, struct arena *arena)
{
    struct completion c = {written, s, .arena = arena};
    struct fault_spec *faults = copy_with_room(arena, s->faults, s->fault_count, sizeof *faults);
    struct link_rule *links = copy_with_room(arena, s->links, s->link_count, sizeof *links);
    for (uint32_t i = 0; i < s->fault_count && i < written->fault_count; i++)
        complete_fault(&c, &written->faults[i].arguments, &faults[i].arguments);
    for (uint32_t i = 0; i < s->link_count && i < written->link_count; i++) {
        add_list(&c, &written->links[i].from, &links[i].from);
        add_list(&c, &written->links[i].to, &links[i].to);
    }
    complete_lists(&c);
    s->faults = faults;
    s->links = links;
    return c.has_added;
}

void listed_nodes_complete(const void *context, struct scenario *scenario)
{
    const struct bench *bench = context;
    (void) complete(bench->scenario, scenario, bench->arena);
}

static bool needs_control(const struct advice_search *search, const struct candidate *candidate)
{
    struct arena arena = {0};
    struct scenario *s = change_apply(search->bench.scenario, &candidate->changes);
    const bool needs = s != NULL && complete(search->bench.scenario, s, &arena);
    scenario_free(s);
    arena_free(&arena);
    return needs;
}

bool listed_nodes_fill(struct advice_search *search, struct candidate *candidate, unsigned trial,
                       enum depth depth, struct failure *failure)
{
    struct candidate **control = &candidate->controls[CONTROL_LISTS];
    if (*control == NULL && needs_control(search, candidate)) {
        /* It has the same changes, so it must stand behind the candidate in their list. */
        *control = arena_take(&search->arena, sizeof **control);
        **control = (struct candidate){
            .changes = candidate->changes, .completes_lists = true, .next = candidate->next};
        candidate->next = *control;
    }
    return *control == NULL || search_fill(search, *control, trial, depth, failure);
}
