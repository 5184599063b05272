/* Warnings about faults that have no effect, or another one than the user expects. */
#include "scenarios/language/read/reader.h"
#include "scenarios/language/warnings/look.h"
#include "sim/faults/fault.h"
#include "sim/faults/schedule/groups.h"

const struct yaml *entry_of(const struct look *l, uint32_t fault)
{
    return fault_in_tree(l->root, l->scenario, fault);
}

static bool has_effect(const struct fault_spec *f, uint32_t effects)
{
    return (fault_kinds[f->kind]->effects & effects) != 0;
}

/* Some faults affect only algorithms with a certain technique. The kind of the fault names this
 * technique. */
void look_at_answers(struct look *l)
{
    const struct scenario *s = l->scenario;
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const struct fault_kind *kind = fault_kinds[s->faults[i].kind];
        const struct yaml *at = entry_of(l, i);
        char setting[ADVICE_SETTING_MAX];
        const char *why;
        if (kind->technique == NULL)
            continue;
        const char *joint = kind->instead != NULL ? "; " : "";
        const char *instead = kind->instead != NULL ? kind->instead : "";
        if (technique_works(l, kind->technique, setting, sizeof setting, &why))
            is_used(l, at);
        else if (*setting != '\0')
            tell_idle(l, at, "`%s` %s here; set %s%s%s", s->algorithm->name, kind->unanswered,
                      setting, joint, instead);
        else
            tell_idle(l, at, "`%s` %s: %s%s%s", s->algorithm->name, kind->unanswered, why, joint,
                      instead);
    }
}

/* Whether both selectors can name the same node. Words like `leader` have a meaning only during a
 * run, so they can name any node. */
static bool may_meet(const struct scenario *s, const struct selector *a, const struct selector *b)
{
    for (uint32_t i = 0; i < a->count; i++)
        if (a->items[i].kind >= SELECTOR_LEADER)
            return true;
    for (uint32_t i = 0; i < b->count; i++)
        if (b->items[i].kind >= SELECTOR_LEADER)
            return true;
    for (node_id id = 0; id < s->nodes + s->services; id++)
        if (names_node(s, a, id) && names_node(s, b, id))
            return true;
    return false;
}

static bool stops_before(const struct scenario *s, const struct fault_spec *stop,
                         const struct fault_spec *start)
{
    return has_effect(stop, FAULT_CRASHES | FAULT_SHUTS_DOWN)
           && (start->recurring || stop->recurring || start->step != 0 || start->wait_for_leader
               || stop->at.min <= start->at.max)
           && may_meet(s, &stop->arguments.target, &start->arguments.target);
}

/* Whether the only effect of the fault is that it starts nodes. */
static bool only_starts(const struct fault_spec *f)
{
    return fault_kinds[f->kind]->effects == FAULT_STARTS;
}

void look_at_restarts(struct look *l)
{
    const struct scenario *s = l->scenario;
    if (s->fault_count > FAULTS_LOOKED_AT)
        return;
    const bool stops_at_any_time = s->chaos.faults > 0 || s->workload.watchdog > 0;
    for (uint32_t i = 0; i < s->fault_count; i++) {
        bool stopped = stops_at_any_time || !only_starts(&s->faults[i]);
        for (uint32_t k = 0; k < s->fault_count && !stopped; k++)
            stopped = stops_before(s, &s->faults[k], &s->faults[i]);
        if (stopped)
            is_used(l, only_starts(&s->faults[i]) ? entry_of(l, i) : NULL);
        else
            tell_idle(l, entry_of(l, i),
                      "`%s` only starts nodes that are down, but no earlier fault stops a node",
                      fault_kinds[s->faults[i].kind]->name);
    }
}

static bool is_member_role(const struct selector_item *item)
{
    return item->kind == SELECTOR_LEADER || item->kind == SELECTOR_FOLLOWER;
}

/* Whether a group can have the node for another reason than a member's role. */
static bool is_in_a_group(const struct scenario *s, const struct groups *g, node_id id)
{
    for (const struct selector *group = g->listed; group < g->listed + g->count; group++)
        for (uint32_t i = 0; i < group->count; i++)
            if (!is_member_role(&group->items[i])
                && names_node(s, &(struct selector){&group->items[i], 1}, id))
                return true;
    return false;
}

/* Each role takes the place of one member that no group names. */
static bool leaves_out_a_member(const struct scenario *s, const struct groups *g)
{
    uint32_t roles = 0, unnamed = 0;
    for (const struct selector *group = g->listed; group < g->listed + g->count; group++)
        for (uint32_t i = 0; i < group->count; i++)
            roles += is_member_role(&group->items[i]);
    for (node_id id = 0; id < s->nodes && unnamed <= roles; id++)
        unnamed += !is_in_a_group(s, g, id);
    return unnamed > roles;
}

static bool names_a_service(const struct scenario *s, const struct groups *g)
{
    for (node_id id = s->nodes; id < s->nodes + s->services; id++)
        if (is_in_a_group(s, g, id))
            return true;
    return false;
}

/* If the groups name some services, the others form one more group. If that has no member, the user
 * has probably forgotten them. A single listed group is meant to lose the rest. */
void look_at_groups(struct look *l)
{
    const struct scenario *s = l->scenario;
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const struct field *value = &fault_kinds[s->faults[i].kind]->fields[0];
        const struct groups *g = &s->faults[i].arguments.groups;
        if (value->type != FIELD_GROUPS || g->kind != GROUPS_LISTED || g->count < 2
            || !names_a_service(s, g) || leaves_out_a_member(s, g))
            continue;
        for (node_id id = s->nodes; id < s->nodes + s->services; id++) {
            if (is_in_a_group(s, g, id))
                continue;
            tell(l, yaml_find(entry_of(l, i), value->name, NULL),
                 "no node can reach s%u, the service of `%s`, because s%u is in none of these "
                 "groups; add it to one",
                 id - s->nodes + 1, s->algorithm->name, id - s->nodes + 1);
        }
    }
}

static bool has_fixed_group(const struct scenario *s, const struct groups *g, node_id id)
{
    for (const struct selector *group = g->listed; group < g->listed + g->count; group++)
        for (uint32_t i = 0; i < group->count; i++)
            if (group_claim_of(&group->items[i]) == CLAIM_NAME
                && names_node(s, &(struct selector){&group->items[i], 1}, id))
                return true;
    return false;
}

/* The first word of the groups that selects a member by its role, or NULL. */
static const char *member_role_in(const struct groups *g)
{
    for (const struct selector *group = g->listed; group < g->listed + g->count; group++)
        for (uint32_t i = 0; i < group->count; i++)
            if (is_member_role(&group->items[i]))
                return selector_words[group->items[i].kind - SELECTOR_LEADER];
    return NULL;
}

void look_at_group_roles(struct look *l)
{
    const struct scenario *s = l->scenario;
    for (uint32_t i = 0; i < s->fault_count && i < FAULTS_LOOKED_AT; i++) {
        const struct field *value = &fault_kinds[s->faults[i].kind]->fields[0];
        const struct groups *g = &s->faults[i].arguments.groups;
        const bool has_lists = value->type == FIELD_GROUPS && g->kind == GROUPS_LISTED;
        const char *role = has_lists && g->count > 1 ? member_role_in(g) : NULL;
        node_id named = 0;
        while (role != NULL && named < s->nodes && has_fixed_group(s, g, named))
            named++;
        if (role != NULL && named == s->nodes)
            tell(l, yaml_find(entry_of(l, i), value->name, NULL),
                 "these groups name every member, so no node can swap places with `%s`, and the "
                 "group sizes depend on the seed; leave one member out",
                 role);
    }
}

/* Many leaders write only for clients. Without clients, they seem to tolerate any stall. */
void look_at_stalls(struct look *l)
{
    const struct scenario *s = l->scenario;
    const struct short_runs *trial = l->list->trial;
    /* Where services choose the leader, as for Patroni, the model answers clients from memory. */
    const bool clients_wait = scenario_replicates_writes(s) && s->services == 0;
    const struct yaml *stalls = yaml_find(l->root, "hiccups", NULL);
    for (uint32_t i = 0; i < s->hiccup_count && i < FAULTS_LOOKED_AT && clients_wait; i++) {
        const struct yaml *at = stalls->entries[s->hiccups[i].entry].value;
        if (s->workload.interval > 0)
            is_used(l, at);
        else if (has_effect(&s->hiccups[i].fault, FAULT_STALLS))
            tell_idle(l, at,
                      "a stalled disk matters only while something writes; add clients, for "
                      "example `workload: {interval: 100ms}`");
    }
    for (uint32_t i = 0; i < s->fault_count && i < FAULTS_LOOKED_AT; i++) {
        if (!has_effect(&s->faults[i], FAULT_STALLS))
            continue;
        if (s->workload.interval > 0 || (trial != NULL && trial->write_waited))
            is_used(l, entry_of(l, i));
        else if (trial != NULL && trial->idle_stall == &s->faults[i])
            tell_idle(
                l, entry_of(l, i),
                "`%s` had no effect in short runs: nothing writes to the disk at that time; %s",
                fault_kinds[s->faults[i].kind]->name,
                clients_wait
                    ? "add clients, for example `workload: {interval: 100ms}`"
                    : "in this model clients do not wait for the disk either, so try `pause`");
    }
}
