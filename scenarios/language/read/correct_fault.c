/* Corrects faults in the form of other tools: {type: crash, node: 3, duration: 2s}. */
#include <string.h>

#include "scenarios/language/read/corrections.h"
#include "scenarios/language/text/units.h"
#include "scenarios/language/text/words.h"
#include "scenarios/language/text/yaml_edit.h"

#define FAULT_KEYS_MAX 16u /* more do not fit in a hint */

static const char *const kind_keys[] = {"type", "action", "kind", "fault", "event", NULL};
static const char *const target_keys[] = {"node", "nodes", "target", "targets", "groups", NULL};
static const char *const value_keys[] = {"value", "rate", NULL};

static bool is_among(const char *const *words, const char *word)
{
    while (*words != NULL && strcmp(*words, word) != 0)
        words++;
    return *words != NULL;
}

static const struct yaml_entry *find_any(const struct yaml *map, const char *const *keys)
{
    for (uint32_t i = 0; i < map->count; i++)
        if (is_among(keys, map->entries[i].key->text))
            return &map->entries[i];
    return NULL;
}

/* Users can give their regions and machines any name. */
static const struct yaml *node_meant(struct reader *r, const struct yaml *value)
{
    const char *ours = selector_meant(r, value);
    const struct yaml *regions = yaml_find(yaml_find(r->root, "cluster", NULL), "regions", NULL);
    if (ours == NULL || yaml_find(regions, value->text, NULL) != NULL
        || find_machine(r, value) != NULL)
        return value;
    return yaml_as_text(r->arena, value, ours);
}

static const struct yaml *nodes_meant(struct reader *r, const struct yaml *value)
{
    if (value->kind != YAML_LIST)
        return node_meant(r, value);
    struct yaml *list = arena_take(r->arena, sizeof *list);
    struct yaml_entry *entries = arena_array(r->arena, value->count, sizeof *entries);
    if (list == NULL || entries == NULL)
        return value;
    for (uint32_t i = 0; i < value->count; i++)
        entries[i] = (struct yaml_entry){NULL, nodes_meant(r, value->entries[i].value)};
    *list = *value;
    list->entries = entries;
    return list;
}

static bool names_groups(const struct yaml *value)
{
    if (value->kind == YAML_SCALAR)
        return is_among(groups_words + GROUPS_BRIDGE, value->text);
    return value->kind == YAML_MAP
           || (value->count > 0 && value->entries[0].value->kind == YAML_LIST);
}

static const struct yaml *with_synonyms_replaced(struct reader *r, const struct yaml *entry,
                                                 const char *kind)
{
    const struct yaml *map = yaml_as_empty(r->arena, entry, YAML_MAP);
    for (uint32_t i = 0; i < entry->count; i++) {
        const struct yaml *key = entry->entries[i].key;
        const char *ours = word_of_key(kind, key->text);
        if (ours == NULL)
            ours = word_of_key("faults", key->text);
        if (ours != NULL && yaml_find(entry, ours, NULL) == NULL
            && yaml_find(map, ours, NULL) == NULL)
            key = yaml_as_text(r->arena, key, ours);
        map = yaml_with(r->arena, map, key, entry->entries[i].value);
    }
    return map;
}

static const struct yaml *with_duration(struct reader *r, const struct yaml *map, const char *key,
                                        sim_ns duration)
{
    char text[UNIT_TEXT_MAX];
    write_duration(text, duration);
    return yaml_with(r->arena, map, yaml_as_text(r->arena, map, key),
                     yaml_as_text(r->arena, map, arena_text(r->arena, text, strlen(text))));
}

/* Turns `up` and `down` into `every` and `for`. NULL if the entry has other times than these. */
static const struct yaml *with_flapping(struct reader *r, const struct yaml *map)
{
    sim_ns up, down;
    if (!as_duration(yaml_find(map, "up", NULL), &up)
        || !as_duration(yaml_find(map, "down", NULL), &down) || yaml_find(map, "for", NULL) != NULL
        || yaml_find(map, "every", NULL) != NULL)
        return NULL;
    map = yaml_dropping(r->arena, yaml_dropping(r->arena, map, "up"), "down");
    return with_duration(r, with_duration(r, map, "every", sim_add(up, down)), "for", down);
}

static const struct fault_kind *kind_called(const char *word)
{
    uint32_t index;
    const char *ours = fault_meant(word);
    const bool is_known
        = find_fault_kind(word, &index) || (ours != NULL && find_fault_kind(ours, &index));
    return is_known ? fault_kinds[index] : NULL;
}

/* Turns `region: leader` into a target. For a partition it is a group, which stays together. */
static const struct yaml *with_leader_region(struct reader *r, const struct yaml *entry,
                                             const struct fault_kind *kind)
{
    if (kind == NULL || !names_leader_region(entry) || find_any(entry, target_keys) != NULL)
        return entry;
    const struct yaml *target = yaml_as_text(r->arena, entry, "leader_region");
    if (kind->fields[0].type == FIELD_GROUPS) {
        const struct yaml *empty = yaml_as_empty(r->arena, entry, YAML_LIST);
        target = yaml_with(r->arena, empty, NULL, yaml_with(r->arena, empty, NULL, target));
    }
    return yaml_with(r->arena, yaml_dropping(r->arena, entry, "region"),
                     yaml_as_text(r->arena, entry, "target"), target);
}

/* The entry in Conclave's form; NULL if it says too little for that. */
static const struct yaml *rewritten(struct reader *r, const struct yaml *entry,
                                    const struct yaml_entry *type)
{
    const struct yaml_entry *target = find_any(entry, target_keys);
    const bool flaps = strcmp(type->value->text, "flap") == 0;
    const bool names_nodes = target != NULL && !names_groups(target->value);
    const char *ours = names_nodes ? word_of_node_fault(type->value->text) : NULL;
    const struct fault_kind *kind = kind_called(ours != NULL ? ours : type->value->text);
    if (kind == NULL || kind->value_is_map)
        return NULL;
    const bool takes_nodes
        = kind->fields[0].type == FIELD_NODES || kind->fields[0].type == FIELD_GROUPS;
    const struct yaml_entry *argument = takes_nodes ? target : find_any(entry, value_keys);
    if (argument == NULL)
        return NULL;
    const struct yaml *map = yaml_dropping(r->arena, entry, type->key->text);
    map = with_synonyms_replaced(r, yaml_dropping(r->arena, map, argument->key->text), kind->name);
    if (flaps)
        map = with_flapping(r, map);
    if (map == NULL)
        return NULL;
    map = yaml_with(r->arena, map, yaml_as_text(r->arena, type->value, kind->name),
                    takes_nodes ? nodes_meant(r, argument->value) : argument->value);
    if (target != NULL && !takes_nodes)
        map = yaml_with(r->arena, yaml_dropping(r->arena, map, target->key->text),
                        yaml_as_text(r->arena, target->key, "of"), nodes_meant(r, target->value));
    return map;
}

static bool find_start(struct reader *r, const struct yaml *entry, sim_ns *into)
{
    return entry->kind == YAML_MAP && entry->count <= FAULT_KEYS_MAX
           && as_duration(yaml_find(with_synonyms_replaced(r, entry, "faults"), "at", NULL), into);
}

static const char *hint_for_heal(struct reader *r, const struct yaml *list, uint32_t index)
{
    const struct yaml *before = index > 0 ? list->entries[index - 1].value : NULL;
    sim_ns begin, end;
    if (before == NULL || !find_start(r, before, &begin)
        || !find_start(r, list->entries[index].value, &end) || end <= begin)
        return "a fault ends after its `for`: remove this entry, and add `for: DURATION` to the "
               "fault";
    char length[UNIT_TEXT_MAX];
    write_duration(length, end - begin);
    return arena_format(
        r->arena,
        "remove this entry; to end the fault in line %u at this time, add `for: %s` to it",
        before->line, length);
}

static const char *hint_for_kind(struct reader *r, const char *word)
{
    const struct fault_kind *kind = kind_called(word);
    if (kind != NULL)
        return arena_format(r->arena, "write it like %s", kind->example);
    const char *recipe = word_of_idea("faults", word);
    return recipe != NULL ? recipe
                          : "write it like `crash: NODES`; `conclave list faults` shows all faults";
}

const struct yaml *correct_fault(struct reader *r, const struct yaml *list, uint32_t index)
{
    const struct yaml *entry = list->entries[index].value;
    if (entry->kind != YAML_MAP || entry->count > FAULT_KEYS_MAX
        || r->diagnostics->count == DIAGNOSTICS_MAX)
        return entry;
    for (uint32_t i = 0; i < entry->count; i++) {
        uint32_t kind;
        if (find_fault_kind(entry->entries[i].key->text, &kind))
            return entry;
    }
    const struct yaml_entry *type = find_any(entry, kind_keys);
    const bool has_type = type != NULL && type->value->kind == YAML_SCALAR;
    const struct yaml *heal
        = has_type && strcmp(type->value->text, "heal") == 0 ? type->value : NULL;
    if (heal != NULL || yaml_find(entry, "heal", &heal) != NULL) {
        r->is_misspelt = true;
        complain(r, heal, hint_for_heal(r, list, index), "unknown fault `heal`");
        return NULL;
    }
    if (!has_type)
        return entry;
    const struct yaml *meant
        = rewritten(r, with_leader_region(r, entry, kind_called(type->value->text)), type);
    complain(r, type->key,
             meant != NULL ? arena_format(r->arena, "write this entry as `%s`",
                                          yaml_for_hint(r->arena, meant))
                           : hint_for_kind(r, type->value->text),
             "a fault has no key `%s`; its kind is itself the key", type->key->text);
    return r->arena->failed ? NULL : meant;
}
