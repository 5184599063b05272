#include "scenarios/language/systems/stored_sizes.h"

#include <string.h>

#include "scenarios/language/systems/system.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/units.h"

#define FIRST_VERSION_OF_BYTES "0.15.0"
#define SHIPPED_BELOW 65536 /* `other_unit_below` of the only shipped size before that */

struct respelling {
    struct arena arena;
    const struct translation *translation;
    struct override *overrides;
    unsigned count;
};

static bool read_plain(const struct yaml *value, uint64_t *number)
{
    const char *why;
    return value != NULL && value->kind == YAML_SCALAR
           && read_count(value->text, value->length, number, &why);
}

/* Plain numbers below the result counted the other unit. A database has a copy of the user's own
 * system file, but none of a shipped one. */
static uint64_t other_unit_below(const struct translation *t, const struct yaml *size)
{
    const bool is_shipped = strchr(t->place->text, '/') == NULL;
    if (is_shipped)
        return SHIPPED_BELOW;
    uint64_t below;
    return read_plain(yaml_find(size, "other_unit_below", NULL), &below) ? below : 0;
}

/* `path` leads to the system's section. It is empty, or ends with a dot. */
static void respell(struct respelling *r, const char *path, const char *name,
                    const struct yaml *value)
{
    const struct translation *t = r->translation;
    const struct setting *setting = setting_called(t, name);
    const struct yaml *size = setting != NULL ? yaml_find(setting->spec, "size", NULL) : NULL;
    const struct yaml *unit = yaml_find(size, "other_unit", NULL);
    uint64_t number;
    if (unit == NULL || !read_plain(value, &number) || number == 0
        || number >= other_unit_below(t, size))
        return;
    struct override *all = arena_array(&r->arena, (size_t) r->count + 1, sizeof *all);
    if (all == NULL)
        return;
    for (unsigned i = 0; i < r->count; i++)
        all[i] = r->overrides[i];
    all[r->count++]
        = (struct override){arena_format(&r->arena, "%s%s.%s", path, t->system->name, name),
                            arena_format(&r->arena, "%s %s", value->text, unit->text)};
    r->overrides = all;
}

static void respell_section(struct respelling *r, const char *path, const struct yaml *section)
{
    for (uint32_t i = 0; section != NULL && section->kind == YAML_MAP && i < section->count; i++)
        respell(r, path, section->entries[i].key->text, section->entries[i].value);
}

/* A node can have both `patroni: {ttl: 30}` and `patroni.ttl: 30`. */
static void respell_node(struct respelling *r, const struct yaml_entry *node)
{
    const char *system = r->translation->system->name;
    const size_t length = strlen(system);
    const char *path = arena_format(&r->arena, "cluster.overrides.%s.", node->key->text);
    if (path == NULL || node->value->kind != YAML_MAP)
        return;
    respell_section(r, path, yaml_find(node->value, system, NULL));
    for (uint32_t i = 0; i < node->value->count; i++) {
        const struct yaml_entry *entry = &node->value->entries[i];
        if (strncmp(entry->key->text, system, length) == 0 && entry->key->text[length] == '.')
            respell(r, path, entry->key->text + length + 1, entry->value);
    }
}

/* Beside these keys, a plain number has always meant bytes. */
static bool counted_only_bytes(const struct scenario *scenario)
{
    const struct yaml *root = scenario_written_tree(scenario);
    return yaml_find(root, "assumed", NULL) != NULL || yaml_find(root, "observed", NULL) != NULL;
}

struct scenario *scenario_with_stored_sizes(struct scenario *scenario, const char *version,
                                            struct diagnostics *diagnostics)
{
    const struct translation *t = scenario_translation(scenario);
    if (t == NULL || system_compare_versions(version, FIRST_VERSION_OF_BYTES) >= 0
        || counted_only_bytes(scenario))
        return scenario;
    struct respelling r = {.translation = t};
    respell_section(&r, "", t->section);
    const struct yaml *nodes = t->overrides;
    for (uint32_t i = 0; nodes != NULL && nodes->kind == YAML_MAP && i < nodes->count; i++)
        respell_node(&r, &nodes->entries[i]);
    struct scenario *result = scenario;
    if (r.arena.failed) {
        diagnostics->out_of_memory = true;
        result = NULL;
    } else if (r.count > 0) {
        result = scenario_changed(scenario, r.overrides, r.count, diagnostics);
    }
    if (result != scenario)
        scenario_free(scenario);
    arena_free(&r.arena);
    return result;
}
