/* Warnings about `cluster.priorities`. */
#include <string.h>

#include "algorithms/techniques.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/warnings/look.h"

/* An algorithm that ignores such priorities does what the user has asked for. */
static bool prefers_no_node(const struct yaml *priorities)
{
    return priorities->kind == YAML_SCALAR && strcmp(priorities->text, "shuffled") == 0;
}

void look_at_priorities(struct look *l)
{
    const struct yaml *key = NULL;
    const struct yaml *value = yaml_find(yaml_find(l->root, "cluster", NULL), "priorities", &key);
    char setting[ADVICE_SETTING_MAX];
    const char *why, *name = l->parts[0].algorithm->name;
    if (value == NULL || prefers_no_node(value))
        return;
    const struct translation *t = scenario_translation(l->scenario);
    const char *option = technique_of(technique_find("priorities"), l->parts[0].algorithm).key;
    const char *version
        = t != NULL && option != NULL ? system_version_with(t->system, option) : NULL;
    if (technique_works(l, "priorities", setting, sizeof setting, &why))
        is_used(l, key);
    else if (version != NULL)
        tell_idle(l, key, "no node uses priorities here; they need %s %s", t->system->name,
                  version);
    else if (*setting != '\0')
        tell_idle(l, key, "no node uses priorities here; set %s", setting);
    else
        tell_idle(l, key, "`%s` ignores priorities: %s", name, why);
}

/* Whether the priorities rank the members differently than their numbers do. */
static bool reorders_members(const struct scenario *s)
{
    for (node_id id = 1; id < s->nodes; id++)
        if (s->priorities[id] < s->priorities[id - 1])
            return true;
    return false;
}

/* It also applies if another variant reads the priorities: then the comparison is unfair. */
void look_at_unread_priorities(struct look *l)
{
    const struct algorithm *a = l->parts[0].algorithm;
    const struct yaml *key = NULL;
    const struct yaml *value = yaml_find(yaml_find(l->root, "cluster", NULL), "priorities", &key);
    const bool is_shuffled = value != NULL && prefers_no_node(value);
    if (!a->cannot_read_priorities || !(is_shuffled || reorders_members(l->scenario)))
        return;
    if (value == NULL) /* they are the identifiers of a matrix */
        key = key_of(yaml_find(l->root, "network", NULL), "topology");
    tell(l, key, "`%s` cannot read the priorities, so it knows only the order n1 to n%u%s", a->name,
         l->scenario->nodes, a->sends_bytes ? "" : "; add `ranks` to `knows` in its first line");
}

/* With `system:`, a scenario has the system's own numbers, so 0 means what its users expect. */
void look_at_priority_0(struct look *l)
{
    const struct yaml *map = yaml_find(yaml_find(l->root, "cluster", NULL), "priorities", NULL);
    const char *instead = l->parts[l->part_count - 1].algorithm->instead_of_priority_0;
    if (map == NULL || l->scenario->system[0] != '\0' || instead == NULL)
        return;
    for (uint32_t i = 0; i < map->count; i++)
        if (strcmp(map->entries[i].value->text, "0") == 0)
            tell(l, map->entries[i].value, "with priority 0, %s can lead; %s",
                 map->entries[i].key->text, instead);
}
