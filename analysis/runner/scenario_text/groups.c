#include "analysis/runner/scenario_text/groups.h"

#include <string.h>

#include "scenarios/language/read/describe.h"
#include "scenarios/language/read/links.h"
#include "scenarios/language/read/reader.h"
#include "sim/faults/schedule/groups.h"

#define GROUPS_MAX 12u

/* Whether `leader_region` selects this service, if the right member leads. */
static bool can_be_in_leader_region(const struct scenario *s, node_id service)
{
    for (node_id id = 0; s->region_of != NULL && id < s->nodes; id++)
        if (s->region_of[id] != NODE_NONE && s->region_of[id] == s->region_of[service])
            return true;
    return false;
}

static bool some_group_has(const struct groups *g, enum selector_kind kind)
{
    for (const struct selector *group = g->listed; group < g->listed + g->count; group++)
        for (uint32_t i = 0; i < group->count; i++)
            if (group->items[i].kind == kind)
                return true;
    return false;
}

/* Takes the services that a `leader_region` can select out of `is_left`, and names them. */
static const char *take_regional_services(const struct model *m, const struct groups *g,
                                          bool *is_left)
{
    const struct scenario *s = m->s;
    bool *is_taken = arena_array(m->arena, s->nodes + s->services, sizeof *is_taken);
    const bool has_leader_region = some_group_has(g, SELECTOR_LEADER_REGION);
    for (node_id id = s->nodes; has_leader_region && id < s->nodes + s->services; id++)
        if (can_be_in_leader_region(s, id)) {
            is_taken[id] = true;
            is_left[id] = false;
        }
    return model_nodes(m, is_taken);
}

/* Takes the nodes that the group names out of `is_left`. Adds to `drawn` how many more nodes of
 * each class its words select. */
static void take_group(const struct model *m, const struct selector *group, bool *is_left,
                       unsigned drawn[CLASS_COUNT])
{
    const struct scenario *s = m->s;
    for (const struct selector_item *item = group->items; item < group->items + group->count;
         item++) {
        const struct selector one = {item, 1};
        if (item->kind == SELECTOR_NODE)
            is_left[item->index] = false;
        else if (is_fixed_item(item))
            for (node_id id = 0; id < s->nodes + s->services; id++)
                is_left[id] = is_left[id] && !names_node(s, &one, id);
        else if (item->kind == SELECTOR_STORE_LEADER)
            drawn[CLASS_SERVICE]++;
        else
            drawn[item->kind == SELECTOR_SPARE ? CLASS_SPARE : CLASS_MEMBER]
                += selector_size(s, &one);
    }
}

/* The nodes that no group selects; "" if there are none. It names those that no word can draw. */
static const char *rest_of(const struct model *m, bool *is_left, const unsigned drawn[CLASS_COUNT])
{
    const node_id end = m->s->nodes + m->s->services;
    unsigned left[CLASS_COUNT] = {0};
    bool is_exact = true;
    for (node_id id = 0; id < end; id++)
        left[model_class(m, id)] += is_left[id];
    for (node_id id = 0; id < end; id++) {
        const enum node_class own = model_class(m, id);
        is_exact &= drawn[own] == 0 || left[own] <= drawn[own];
        is_left[id] = is_left[id] && drawn[own] == 0;
    }
    const char *rest = model_join(m, is_exact ? "" : "the rest", " with ", model_nodes(m, is_left));
    return m->is_brief && *rest != '\0' ? "the rest" : rest;
}

/* The group that the services join because no group names one, as in sim/faults/partition.c; or
 * NULL. `is_left` and `drawn` are those of take_group(), after all groups. */
static const struct selector *group_of_services(const struct model *m, const struct groups *g,
                                                const bool *is_left, const unsigned *drawn)
{
    const struct scenario *s = m->s;
    unsigned left[CLASS_COUNT] = {0}, count = 0;
    for (node_id id = 0; id < s->nodes + s->services; id++)
        left[model_class(m, id)] += is_left[id];
    const struct selector *largest = g->listed;
    for (const struct selector *group = g->listed; group < g->listed + g->count; group++) {
        count += selector_size(s, group) > 0;
        if (selector_size(s, group) > selector_size(s, largest))
            largest = group;
    }
    const bool names_service = left[CLASS_SERVICE] < s->services || drawn[CLASS_SERVICE] > 0;
    const bool divides_all = count > 1 && left[CLASS_MEMBER] <= drawn[CLASS_MEMBER];
    return s->services > 0 && divides_all && !names_service ? largest : NULL;
}

/* Takes the services on the machines of members, or else the others, out of `is_left`, and names
 * them. */
static const char *take_services(const struct model *m, bool *is_left, bool beside_members)
{
    const struct scenario *s = m->s;
    bool *is_taken = arena_array(m->arena, s->nodes + s->services, sizeof *is_taken);
    for (node_id id = s->nodes; id < s->nodes + s->services; id++)
        if ((group_member_beside(s, id) != NODE_NONE) == beside_members) {
            is_taken[id] = true;
            is_left[id] = false;
        }
    return model_nodes(m, is_taken);
}

static const char *with_side(const struct model *m, const char *sides, const char *side)
{
    return model_join(m, sides, " | ", side);
}

static const char *sides_text(const struct model *m, unsigned count, const char *length,
                              const char *sides, const char *last)
{
    sides = with_side(m, sides, last);
    const char *bar = strstr(sides, " | ");
    if (!m->is_brief)
        return TEXT(m, "%u groups%s: %s", count, length, sides);
    if (count > 2 || bar == NULL)
        return TEXT(m, "a partition makes %u groups (%s)%s", count, sides, length);
    return TEXT(m, "a partition separates %.*s from %s%s", (int) (bar - sides), sides,
                bar + strlen(" | "), length);
}

static const char *with_own_members(const struct model *m, const char *text, const char *services)
{
    return *services == '\0' || m->is_brief
               ? text
               : TEXT(m, "%s; %s with the member on its machine", text, services);
}

static const char *listed_groups(const struct model *m, const struct groups *g, const char *length)
{
    const struct scenario *s = m->s;
    bool *is_left = arena_array(m->arena, s->nodes + s->services, sizeof *is_left);
    const char *text = "";
    unsigned count = 0, drawn[CLASS_COUNT] = {0};
    for (node_id id = 0; id < s->nodes + s->services; id++)
        is_left[id] = true;
    for (const struct selector *group = g->listed; group < g->listed + g->count; group++)
        take_group(m, group, is_left, drawn);
    if (some_group_has(g, SELECTOR_LEADER) && some_group_has(g, SELECTOR_LEADER_REGION))
        drawn[CLASS_MEMBER]--; /* both select the leader */
    const char *regional = take_regional_services(m, g, is_left);
    const struct selector *with_services = group_of_services(m, g, is_left, drawn);
    for (const struct selector *group = g->listed; group < g->listed + g->count; group++) {
        const char *services = group == with_services ? take_services(m, is_left, false) : "";
        const char *nodes
            = model_join(m, model_selector(m, group, NULL), " with ", m->is_brief ? "" : services);
        if (selector_size(s, group) > 0 && count++ <= GROUPS_MAX)
            text = with_side(m, text, count > GROUPS_MAX ? "…" : nodes);
    }
    const char *beside = with_services != NULL ? take_services(m, is_left, true) : "";
    const char *rest = rest_of(m, is_left, drawn);
    count += *rest != '\0';
    if (count < 2)
        return "nothing is partitioned: all nodes are in one group";
    text = sides_text(m, count, length, text, rest);
    if (*regional != '\0' && !m->is_brief)
        text = TEXT(m, "%s; %s: with the leader if in its region", text, regional);
    return with_own_members(m, text, beside);
}

/* `first` is the side that also gets the services that share no machine with a member. */
static const char *drawn_groups(const struct model *m, const char *first, const char *length)
{
    const struct scenario *s = m->s;
    bool *is_left = arena_array(m->arena, s->nodes + s->services, sizeof *is_left);
    const char *beside = take_services(m, is_left, true);
    const char *others = take_services(m, is_left, false);
    /* A brief text must be the same for designs with and without a service. */
    if (*others != '\0' && !m->is_brief)
        first = TEXT(m, "%s with %s", first, *beside == '\0' ? model_services(m) : others);
    return with_own_members(m, sides_text(m, 2, length, first, "the rest"), beside);
}

const char *groups_text(const struct model *m, const struct groups *g, const char *length)
{
    const char *of = model_selector(m, &g->of, NULL);
    switch ((enum groups_kind) g->kind) {
    case GROUPS_LISTED:
        return listed_groups(m, g, length);
    case GROUPS_BRIDGE:
        if (m->is_in_run)
            return TEXT(m, "%s | %s, joined only by %s", model_selector(m, &g->listed[0], NULL),
                        model_selector(m, &g->listed[1], NULL), of);
        return TEXT(m, "2 random halves%s, joined only by %s", length, of);
    case GROUPS_RING:
        return TEXT(m, "a ring%s: each member reaches only its two neighbours", length);
    case GROUPS_HALVES:
        return drawn_groups(m, "a random half", length);
    case GROUPS_MAJORITY:
        return drawn_groups(m, model_join(m, "a random majority", " around ", of), length);
    }
    sim_unreachable();
}
