#include "analysis/settings/layouts.h"

#include <string.h>

#include "algorithms/shared/facts.h"
#include "analysis/base/builder.h"
#include "analysis/record/phrase_node.h"
#include "analysis/runner/assumptions.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/text/yaml.h"

#define THIRD_SITE 2u
#define NEW_MAX 2u /* nodes in one fix */
#define CANDIDATES_MAX 3u
#define MEMBERS_MAX 7u
#define SITE_COST                                                                                  \
    "it needs a third site, whose links are simulated with the default `network.latency`"

/* The options that count services. */
static const struct {
    const char *option, *noun;
} counts[] = {{"sentinels", "sentinels"}, {"store_nodes", "servers of the store"}};

/* Members, or services. */
struct group {
    node_id first, end;
    char letter; /* of their names */
};

/* How a layout differs from the present one. */
struct layout {
    struct group group;
    node_id moved; /* its machine goes to the third site; or NODE_NONE */
    uint32_t new_regions[NEW_MAX], new_count;
};

/* ---- Regions --------------------------------------------------------------------------------- */

static struct group members_of(const struct scenario *s)
{
    return (struct group){0, scenario_first_members(s), 'n'};
}

static struct group voters_of(const struct scenario *s)
{
    return s->services > 0 ? (struct group){s->nodes, s->nodes + s->services, 's'} : members_of(s);
}

static uint32_t region_of(const struct scenario *s, const struct layout *l, node_id id)
{
    return l->moved != NODE_NONE && scenario_same_host(s, id, l->moved) ? THIRD_SITE
                                                                        : s->region_of[id];
}

/* Of the layout's group. */
static uint32_t count_in(const struct scenario *s, const struct layout *l, uint32_t region)
{
    uint32_t count = 0;
    for (node_id id = l->group.first; id < l->group.end; id++)
        count += region_of(s, l, id) == region;
    for (uint32_t i = 0; i < l->new_count; i++)
        count += l->new_regions[i] == region;
    return count;
}

/* The number of regions with the new sites. */
static uint32_t count_sites(const struct scenario *s, const struct layout *l)
{
    uint32_t count = s->region_count;
    while (count <= THIRD_SITE && count > 0 && count_in(s, l, count) > 0)
        count++;
    return count;
}

static struct override regions_of(const struct scenario *s, const struct layout *l,
                                  struct arena *arena)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    for (uint32_t region = 0; region < count_sites(s, l); region++) {
        const char *new_name = region == THIRD_SITE ? "third_site" : "second_site";
        unsigned count = 0;
        fputs(region == 0 ? "{" : "], ", out);
        yaml_write_text(out, region < s->region_count ? s->regions[region].name : new_name);
        fputs(": [", out);
        for (node_id id = 0; id < s->nodes + s->services; id++)
            if (region_of(s, l, id) == region)
                fprintf(out, "%s%s", count++ > 0 ? ", " : "", phrase_node(s, id).text);
        for (uint32_t i = 0; i < l->new_count; i++)
            if (l->new_regions[i] == region)
                fprintf(out, "%s%c%u", count++ > 0 ? ", " : "", l->group.letter,
                        l->group.end - l->group.first + i + 1);
    }
    fputs("]}", out);
    return (struct override){"cluster.regions", builder_close(&b)};
}

void layouts_move_to_third_site(const struct scenario *scenario, struct arena *arena,
                                struct fix_changes *changes)
{
    struct layout l = {voters_of(scenario), .moved = NODE_NONE};
    if (scenario->region_count != THIRD_SITE)
        return;
    const uint32_t larger = count_in(scenario, &l, 1) > count_in(scenario, &l, 0);
    for (node_id id = l.group.first; id < l.group.end; id++)
        if (scenario->region_of[id] == larger)
            l.moved = id;
    /* With two voters in each region, another region would become the single point of failure. */
    for (uint32_t region = 0; region <= THIRD_SITE; region++)
        if (l.moved == NODE_NONE
            || 2 * count_in(scenario, &l, region) >= l.group.end - l.group.first)
            return;
    (void) fix_changes_add(changes, regions_of(scenario, &l, arena));
}

/* ---- Machines -------------------------------------------------------------------------------- */

/* Each machine keeps its first member and its first service. The others get machines of their own.
 * Changes nothing if the layout is like that already. */
static void spread_over_machines(const struct scenario *s, struct arena *arena,
                                 struct fix_changes *changes)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    bool moves = false;
    for (uint32_t host = 0; host < s->host_count; host++) {
        const struct region *machine = &s->hosts[host];
        fputs(host == 0 ? "{" : "], ", out);
        yaml_write_text(out, machine->name);
        fputs(": [", out);
        for (uint32_t i = 0; i < machine->count; i++) {
            const node_id id = machine->nodes[i];
            if (i > 0 && (machine->nodes[i - 1] < s->nodes) == (id < s->nodes))
                moves = true;
            else
                fprintf(out, "%s%s", i > 0 ? ", " : "", phrase_node(s, id).text);
        }
    }
    fputs("]}", out);
    const char *machines = builder_close(&b);
    if (moves)
        fix_changes_set(changes, "cluster.machines", machines);
}

/* ---- Priorities ------------------------------------------------------------------------------ */

/* A gap must outlast the latency, but stay below the weight of a health check. */
static const int32_t priority_gaps[] = {10, 40};

/* Lowers each member that ties with a better one. The order stays, and so does the leader. Changes
 * nothing without a tie, or without room for the gaps. */
static void separate_priorities(const struct scenario *s, int32_t gap, struct arena *arena,
                                struct fix *r)
{
    const int32_t standard = facts_of(s->algorithm)->tying_priority;
    int32_t *distinct = arena_array(arena, s->nodes, sizeof *distinct), above = INT32_MAX;
    bool has_tie = false;
    for (uint32_t rank = 0; rank < s->nodes; rank++) {
        node_id best = NODE_NONE;
        int32_t highest = INT32_MIN;
        for (node_id id = 0; id < s->nodes; id++) {
            const int32_t own = s->priorities[id] != 0 ? s->priorities[id] : standard;
            if (distinct[id] == 0 && own >= highest) {
                best = id;
                highest = own;
            }
        }
        has_tie |= highest >= above;
        above = distinct[best] = highest < above ? highest : above - gap;
        if (above <= 0)
            return;
    }
    if (!has_tie)
        return;
    struct builder b;
    FILE *out = builder_open(&b, arena);
    for (node_id id = 0; id < s->nodes; id++)
        fprintf(out, "%s%s: %d", id > 0 ? ", " : "", phrase_node(s, id).text, distinct[id]);
    const char *list = builder_close(&b);
    fix_changes_set(&r->changes, "cluster.priorities", arena_format(arena, "{%s}", list));
    r->how = arena_format(arena, "give each member its own priority (%s)", list);
}

static void add_priorities(struct fix_list *list, const struct scenario *s)
{
    if (facts_of(s->algorithm)->tying_priority == 0)
        return;
    for (size_t i = 0; i < sizeof priority_gaps / sizeof *priority_gaps; i++) {
        struct fix r = {.name = "distinct priorities", .kind = FIX_ADDS};
        separate_priorities(s, priority_gaps[i], list->arena, &r);
        (void) fix_list_add(list, &r);
    }
}

/* ---- More nodes ------------------------------------------------------------------------------ */

/* Each new node goes to the region with the fewest of its group. For voters in two regions, that is
 * a third site. A single voter gets two more sites. */
static void grow(const struct scenario *s, struct group group, const char *noun, uint32_t count,
                 struct arena *arena, struct fix *r)
{
    const uint32_t now = group.end - group.first;
    const bool can_span_sites = s->region_count == THIRD_SITE || (s->region_count == 1 && now == 1);
    const uint32_t sites
        = can_span_sites && group.first == voters_of(s).first ? THIRD_SITE + 1 : s->region_count;
    struct layout l = {group, .moved = NODE_NONE};
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fprintf(out, "%u %s instead of %u", count, noun, now);
    while (s->region_count > 0 && s->spares == 0 && now + l.new_count < count
           && l.new_count < NEW_MAX) {
        uint32_t best = 0;
        for (uint32_t region = 1; region < sites; region++)
            if (count_in(s, &l, region) < count_in(s, &l, best))
                best = region;
        const char *new_site = best == THIRD_SITE ? "a third site" : "a second site";
        l.new_regions[l.new_count++] = best;
        fprintf(out, "%s %c%u in %s", l.new_count == 1 ? ", with" : " and", group.letter,
                now + l.new_count, best < s->region_count ? s->regions[best].name : new_site);
    }
    r->name = builder_close(&b);
    r->kind = FIX_GROWS;
    if (l.new_count > 0)
        (void) fix_changes_add(&r->changes, regions_of(s, &l, arena));
    if (count_sites(s, &l) > s->region_count)
        r->cost = SITE_COST;
}

void layouts_grow(const struct scenario *scenario, uint32_t members, struct arena *arena,
                  struct fix *fix)
{
    fix_changes_set(&fix->changes, "cluster.nodes", arena_format(arena, "%u", members));
    grow(scenario, members_of(scenario), "members", members, arena, fix);
}

static uint32_t next_odd(uint32_t count)
{
    return count + 1 + count % 2;
}

static void add_members(struct fix_list *list, const struct scenario *scenario, uint32_t members)
{
    struct fix more = {0};
    layouts_grow(scenario, members, list->arena, &more);
    (void) fix_list_add(list, &more);
}

/* A fault of `s1` is one of a single server, whereas `store` means all of them. */
static bool names_service(const struct scenario *s)
{
    for (const struct fault_spec *f = s->faults; f != NULL && f < s->faults + s->fault_count; f++)
        for (uint32_t i = 0; i < f->arguments.target.count; i++) {
            const struct selector_item item = f->arguments.target.items[i];
            if (item.kind == SELECTOR_NODE && item.index >= s->nodes)
                return true;
        }
    return false;
}

void layouts_list(struct fix_list *list, const struct scenario *scenario)
{
    const struct algorithm *a = scenario->algorithm;
    const char *owner = settings_owner(scenario);
    const uint32_t members = scenario_first_members(scenario), services = scenario->services;
    const bool members_vote = services == 0 && scenario_natural_guard(scenario) == GUARD_QUORUM;
    struct fix site = {.name = services > 0 ? "one server of the store in a third site"
                                            : "one member in a third site",
                       .cost = SITE_COST,
                       .kind = FIX_ADDS};
    struct fix apart
        = {.name = "separate machines for the servers that share one", .kind = FIX_GROWS};
    if (catalog_option(a, counts[0].option, strlen(counts[0].option)) != NULL)
        site.name = "one sentinel in a third site";
    layouts_move_to_third_site(scenario, list->arena, &site.changes);
    (void) fix_list_add(list, &site);
    spread_over_machines(scenario, list->arena, &apart.changes);
    (void) fix_list_add(list, &apart);
    add_priorities(list, scenario);
    /* Where a store decides, a fourth candidate only polls sooner. Elsewhere, an option may ask for
     * a majority. */
    if (!members_vote && members < (services > 0 ? CANDIDATES_MAX : MEMBERS_MAX))
        add_members(list, scenario, members + 1);
    if (services == 0 && members < MEMBERS_MAX)
        add_members(list, scenario, next_odd(members));
    for (size_t i = 0; i < sizeof counts / sizeof *counts && services < MEMBERS_MAX; i++) {
        if (catalog_option(a, counts[i].option, strlen(counts[i].option)) == NULL)
            continue;
        struct fix r = {0};
        fix_changes_set(&r.changes, arena_format(list->arena, "%s.%s", owner, counts[i].option),
                        arena_format(list->arena, "%u", next_odd(services)));
        const bool is_own_single_store
            = services == 1 && (!assumes_store_outside(scenario) || names_service(scenario))
              && catalog_option(a, "store", strlen("store")) != NULL;
        if (is_own_single_store)
            fix_changes_set(&r.changes, arena_format(list->arena, "%s.store", owner), "replicated");
        grow(scenario, voters_of(scenario), counts[i].noun, next_odd(services), list->arena, &r);
        (void) fix_list_add(list, &r);
    }
}

bool node_is_arbiter(const struct scenario *s, node_id id)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < s->algorithm->option_count; i++) {
        const struct field *option = &s->algorithm->options[i];
        if (option->type == FIELD_COUNT && strcmp(option->name, "arbiters") == 0)
            memcpy(&count, (const char *) s->config + option->offset, sizeof count);
    }
    return id < s->nodes && s->nodes - id <= count;
}
