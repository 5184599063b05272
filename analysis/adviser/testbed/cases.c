#include "analysis/adviser/testbed/cases.h"

#include <string.h>

#include "analysis/record/phrase_node.h"
#include "analysis/runner/assumptions.h"
#include "analysis/settings/layouts.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/units.h"
#include "scenarios/language/text/yaml.h"
#include "sim/cluster/needs.h"
#include "sim/members.h"

#define WORDS(name, ...) {__VA_ARGS__},
const struct case_words case_words[CASE_KIND_COUNT] = {CASE_KINDS(WORDS)};

/* ---- Classes of nodes ------------------------------------------------------------------------ */

static const struct region *host_of(const struct scenario *s, node_id id)
{
    return s->host_of == NULL || s->host_of[id] == NODE_NONE ? NULL : &s->hosts[s->host_of[id]];
}

static uint32_t processes_on_host(const struct scenario *s, node_id id)
{
    const struct region *host = host_of(s, id);
    return host == NULL ? 1 : host->count;
}

static bool names(const struct selector *selector, node_id id)
{
    for (uint32_t i = 0; i < selector->count; i++)
        if (selector->items[i].kind == SELECTOR_NODE && selector->items[i].index == id)
            return true;
    return false;
}

bool nodes_are_alike(const struct scenario *s, node_id a, node_id b)
{
    const bool same_role = (a < s->nodes) == (b < s->nodes) && s->configs[a] == s->configs[b]
                           && node_is_arbiter(s, a) == node_is_arbiter(s, b);
    const bool same_machine_type = s->machines == NULL || s->machines[a] == s->machines[b];
    const bool same_place
        = s->region_of[a] == s->region_of[b] && processes_on_host(s, a) == processes_on_host(s, b);
    if (!same_role || !same_machine_type || !same_place)
        return false;
    for (uint32_t i = 0; i < s->link_count; i++) {
        const struct link_rule *l = &s->links[i];
        if (names(&l->from, a) != names(&l->from, b) || names(&l->to, a) != names(&l->to, b))
            return false;
    }
    return a >= s->nodes
           || (s->priorities[a] == s->priorities[b] && s->weights[a] == s->weights[b]);
}

static bool can_swap(const struct scenario *s, const bool *leaders, node_id a, node_id b)
{
    const bool are_leaders_or_services
        = leaders == NULL || a >= s->nodes || (leaders[a] && b < s->nodes && leaders[b]);
    return a == b || (nodes_are_alike(s, a, b) && are_leaders_or_services);
}

static bool targets_can_swap(const struct scenario *s, const bool *leaders, struct target a,
                             struct target b)
{
    if (a.node == NODE_NONE)
        return a.group == b.group;
    if (!can_swap(s, leaders, a.node, b.node))
        return false;
    const struct region *x = host_of(s, a.node), *y = host_of(s, b.node);
    for (uint32_t i = 0; leaders != NULL && x != NULL && y != NULL && i < x->count; i++)
        if (!can_swap(s, leaders, x->nodes[i], y->nodes[i]))
            return false;
    return true;
}

bool cases_are_symmetric(const struct scenario *s, const bool *leaders,
                         const struct failure_case *a, const struct failure_case *b)
{
    return a->kind == b->kind && targets_can_swap(s, leaders, a->first, b->first)
           && targets_can_swap(s, leaders, a->second, b->second);
}

bool cluster_has_store(const struct scenario *s)
{
    return needs_of(s).what == NEEDS_STORE || s->algorithm->serves_without_store;
}

struct target target_machine(const struct scenario *s, node_id id)
{
    return (struct target){host_of(s, id), id};
}

/* The member comes first among the processes of a machine. */
bool target_is_service(const struct scenario *s, struct target target)
{
    return target.node != NODE_NONE && target.node >= s->nodes;
}

bool target_has(const struct scenario *s, struct target target, node_id id)
{
    if (id == NODE_NONE || target.group == NULL)
        return id != NODE_NONE && id == target.node;
    return target.group == host_of(s, id)
           || (s->region_of[id] != NODE_NONE && target.group == &s->regions[s->region_of[id]]);
}

bool node_takes_part(const struct scenario *s, node_id id)
{
    return id < s->nodes ? id < scenario_first_members(s) : !assumes_store_outside(s);
}

static bool can_replace(const struct scenario *s)
{
    const struct member_rules *rules = s->algorithm->members;
    return rules != NULL && scenario_first_members(s) < CHANGING_NODES_MAX
           && (rules->check == NULL || rules->check(s->config) == NULL);
}

/* ---- The list -------------------------------------------------------------------------------- */

struct listing {
    const struct scenario *s;
    const bool *leaders;
    uint32_t processes;
    struct failure_case *cases;
    size_t count;
};

/* Tries the first and the last node of a class, because an algorithm may prefer either. */
static bool is_tried(const struct listing *l, node_id id)
{
    bool before = false, after = false;
    if (!node_takes_part(l->s, id))
        return false;
    if (!cluster_is_large(l->s) || (id < l->s->nodes && l->leaders[id]))
        return true;
    for (node_id other = 0; other < l->processes; other++)
        if (other != id && node_takes_part(l->s, other) && nodes_are_alike(l->s, id, other))
            *(other < id ? &before : &after) = true;
    return !before || !after;
}

/* Whether the node is the first one of its machine that is tried. */
static bool stands_for_machine(const struct listing *l, node_id id)
{
    for (node_id other = 0; other < id; other++)
        if (scenario_same_host(l->s, other, id) && is_tried(l, other))
            return false;
    return is_tried(l, id);
}

/* The only server of a store gets no maintenance case: it would always fail. */
static bool is_maintained(const struct listing *l, node_id id)
{
    const struct scenario *s = l->s;
    if (id >= s->nodes && s->services == 1 && cluster_has_store(s))
        return false;
    for (node_id other = s->nodes; other < id; other++)
        if (processes_on_host(s, id) == 1 && nodes_are_alike(s, id, other))
            return false;
    return stands_for_machine(l, id);
}

static void add(struct listing *l, enum case_kind kind, struct target first, struct target second)
{
    if (l->cases != NULL)
        l->cases[l->count] = (struct failure_case){kind, first, second};
    l->count++;
}

/* `stopped`: the node whose machine is down for maintenance, or NODE_NONE. */
static void add_machines(struct listing *l, enum case_kind kind, node_id stopped)
{
    const struct target second = {stopped == NODE_NONE ? NULL : host_of(l->s, stopped), stopped};
    for (node_id id = 0; id < l->processes; id++)
        if (stands_for_machine(l, id)
            && (stopped == NODE_NONE || !scenario_same_host(l->s, id, stopped)))
            add(l, kind, target_machine(l->s, id), second);
}

static void add_regions(struct listing *l, enum case_kind kind)
{
    const struct region *regions = l->s->regions;
    for (uint32_t a = 0; a < l->s->region_count; a++)
        for (uint32_t b = 0; b < l->s->region_count; b++) {
            const bool wanted = kind == CASE_LINK ? a < b : kind == CASE_ONE_WAY ? a != b : a == b;
            const bool cuts_nothing
                = kind == CASE_REGION_ISOLATED && regions[a].count == l->s->nodes + l->s->services;
            if (wanted && !cuts_nothing)
                add(l, kind, (struct target){&regions[a], NODE_NONE},
                    (struct target){&regions[b], NODE_NONE});
        }
}

size_t cases_list(const struct scenario *s, const bool *leaders, struct failure_case *cases)
{
    const struct target none = {NULL, NODE_NONE};
    struct listing l = {s, leaders, s->nodes + s->services, cases, 0};
    add_machines(&l, CASE_MACHINE, NODE_NONE);
    for (node_id id = 0; id < l.processes; id++)
        if (is_tried(&l, id))
            add(&l, CASE_PROCESS, (struct target){.node = id}, none);
    for (node_id id = 0; id < s->nodes && s->algorithm->health_rule != NULL; id++)
        if (is_tried(&l, id))
            add(&l, CASE_UNHEALTHY, (struct target){.node = id}, none);
    add_regions(&l, CASE_REGION);
    if (processes_on_host(s, 0) < s->nodes + s->services)
        add_machines(&l, CASE_MACHINE_ISOLATED, NODE_NONE);
    add_regions(&l, CASE_REGION_ISOLATED);
    add_regions(&l, CASE_LINK);
    add_regions(&l, CASE_ONE_WAY);
    if (cluster_has_store(s))
        add(&l, CASE_STORE, none, none);
    for (node_id id = 0; id < l.processes; id++)
        if (is_maintained(&l, id))
            add_machines(&l, CASE_MAINTENANCE, id);
    for (node_id id = 0; id < s->nodes && can_replace(s); id++)
        if (is_tried(&l, id))
            add(&l, CASE_REPLACEMENT, (struct target){.node = id}, none);
    return l.count;
}

/* ---- Texts ----------------------------------------------------------------------------------- */

void target_write(FILE *out, const struct scenario *s, struct target target)
{
    if (target.group != NULL)
        fputs(target.group->name, out);
    else if (target.node == NODE_NONE)
        fputs("store", out);
    else
        fputs(phrase_node(s, target.node).text, out);
}

void case_write_targets(FILE *out, const struct scenario *s, const struct failure_case *c)
{
    target_write(out, s, c->first);
    if (case_words[c->kind].between != NULL) {
        fputs(case_words[c->kind].between, out);
        target_write(out, s, c->second);
    }
}

/* Lists the store's nodes, because a region with the name `store` would hide the selector. */
static void write_selector(FILE *out, const struct scenario *s, struct target target)
{
    if (target.group != NULL)
        yaml_write_text(out, target.group->name);
    else if (target.node != NODE_NONE)
        target_write(out, s, target);
    else
        for (uint32_t i = 1; i <= s->services; i++)
            fprintf(out, "%ss%u%s", i == 1 ? "[" : ", ", i, i == s->services ? "]" : "");
}

/* @ is the time of the failure, and < that of its preparation. > is a little after @.
 * 1 and 2 are the targets, and + is the first spare. R is the restart, if there is one. */
static const char *const fault_patterns[CASE_KIND_COUNT] = {
    [CASE_MACHINE] = "{at: @, crash: 1}",
    [CASE_PROCESS] = "{at: @, kill: 1R}",
    [CASE_UNHEALTHY] = "{at: @, unhealthy: 1}",
    [CASE_REGION] = "{at: @, crash: 1}",
    [CASE_MACHINE_ISOLATED] = "{at: @, partition: [1]}",
    [CASE_REGION_ISOLATED] = "{at: @, partition: [1]}",
    [CASE_LINK] = "{at: @, block: {from: 1, to: 2}}, {at: @, block: {from: 2, to: 1}}",
    [CASE_ONE_WAY] = "{at: @, block: {from: 1, to: 2}}",
    [CASE_STORE] = "{at: @, crash: 1}",
    [CASE_MAINTENANCE] = "{at: <, stop: 2}, {at: @, crash: 1}",
    [CASE_REPLACEMENT] = "{at: <, crash: 1}, {at: @, remove_member: 1}, {at: >, add_member: +}",
};

bool case_has_preparation(const struct failure_case *c)
{
    return strchr(fault_patterns[c->kind], '<') != NULL;
}

sim_ns case_restart_time(const struct scenario *s)
{
    const struct translation *t = scenario_translation(s);
    return t != NULL ? t->restarts_after : 0;
}

void case_write_restart(FILE *out, const struct scenario *s)
{
    if (case_restart_time(s) != 0)
        fprintf(out, ", for: %s", exact_time(case_restart_time(s)).text);
}

static sim_ns time_of_sign(char sign, sim_ns prepared_at, sim_ns at)
{
    return sign == '@' ? at : sign == '<' ? prepared_at : at + (at - prepared_at) / 4;
}

sim_ns case_last_fault_at(const struct failure_case *c, sim_ns prepared_at, sim_ns at)
{
    return time_of_sign(strchr(fault_patterns[c->kind], '>') != NULL ? '>' : '@', prepared_at, at);
}

void case_write_faults(FILE *out, const struct scenario *s, const struct failure_case *c,
                       sim_ns prepared_at, sim_ns at)
{
    for (const char *p = fault_patterns[c->kind]; *p != '\0'; p++) {
        if (*p == '@' || *p == '<' || *p == '>') {
            fputs(exact_time(time_of_sign(*p, prepared_at, at)).text, out);
        } else if (*p == '1' || *p == '2') {
            write_selector(out, s, *p == '1' ? c->first : c->second);
        } else if (*p == 'R') {
            if (!target_is_service(s, c->first))
                case_write_restart(out, s);
        } else if (*p == '+') {
            fprintf(out, "n%u", scenario_first_members(s) + 1);
        } else {
            fputc(*p, out);
        }
    }
}
