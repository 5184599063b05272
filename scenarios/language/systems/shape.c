/* Checks the keys and the kinds of values in the file of a system, so that its readers can rely on
 * them. */
#include <string.h>

#include "scenarios/language/systems/keys.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/wording.h"

static bool has_shape(struct reader *r, const struct yaml *value, enum system_shape shape,
                      const struct system_key *parts);

/* The file of a stored run can have two more keys. `import.parts` has no effect, and only
 * stored_sizes.c reads `size.other_unit_below`. */
static bool is_ignored(const struct reader *r, const struct system_key *keys, const char *name)
{
    return r->is_stored
           && ((keys == system_import_keys && strcmp(name, "parts") == 0)
               || (keys == system_size_keys && strcmp(name, "other_unit_below") == 0));
}

static bool has_keys(struct reader *r, const struct yaml *map, const struct system_key *keys)
{
    struct names names = {0};
    if (keys == NULL) /* the table lacks the parts of this key */
        sim_unreachable();
    for (size_t k = 0; keys[k].name != NULL; k++)
        names_add(&names, keys[k].name);
    if (map->kind != YAML_MAP)
        return need_kind(r, map, YAML_MAP, "a mapping of keys") && false;
    for (uint32_t i = 0; i < map->count; i++) {
        const struct yaml *key = map->entries[i].key;
        if (is_ignored(r, keys, key->text))
            continue;
        size_t k = 0;
        while (keys[k].name != NULL && strcmp(keys[k].name, key->text) != 0)
            k++;
        if (keys[k].name == NULL) {
            complain(r, key, did_you_mean(r, key->text, key->length, &names), "unknown key `%.80s`",
                     key->text);
            return false;
        }
        if (!has_shape(r, map->entries[i].value, keys[k].shape, keys[k].parts))
            return false;
    }
    return true;
}

/* Whether the value is a collection of this kind whose parts all have the shape. */
static bool has_parts(struct reader *r, const struct yaml *value, enum yaml_kind kind,
                      enum system_shape shape)
{
    if (value->kind != kind || value->count == 0) {
        complain(r, value, NULL, "expected %s with at least one entry",
                 kind == YAML_LIST ? "a list" : "a mapping");
        return false;
    }
    for (uint32_t i = 0; i < value->count; i++)
        if (!has_shape(r, value->entries[i].value, shape, NULL))
            return false;
    return true;
}

static bool has_terms(struct reader *r, const struct yaml *terms)
{
    struct system_key keys[WORDING_COUNT + 1] = {{0}};
    struct wording wording;
    for (unsigned i = 0; i < WORDING_COUNT; i++)
        keys[i] = (struct system_key){.name = wording_names[i], .shape = SHAPE_TEXT};
    if (!has_keys(r, terms, keys))
        return false;
    for (uint32_t i = 0; i < terms->count; i++)
        if (!wording_set(&wording, WORDING_LEADER, terms->entries[i].value->text)) {
            complain(r, terms->entries[i].value, NULL,
                     "`%.80s` should be a word of at most %u letters",
                     terms->entries[i].value->text, WORDING_MAX - 1);
            return false;
        }
    return true;
}

static bool is_step(struct reader *r, const struct yaml *value, const struct system_key *keys)
{
    if (value->kind != YAML_MAP)
        return need_scalar(r, value, "a text");
    if (!has_keys(r, value, keys))
        return false;
    if (yaml_find(value, "say", NULL) != NULL)
        return true;
    complain(r, value, NULL, "this step lacks the key `say`");
    return false;
}

static bool are_steps(struct reader *r, const struct yaml *value, const struct system_key *keys)
{
    if (value->kind != YAML_LIST)
        return is_step(r, value, keys);
    for (uint32_t i = 0; i < value->count; i++)
        if (!is_step(r, value->entries[i].value, keys))
            return false;
    return value->count > 0 || has_parts(r, value, YAML_LIST, SHAPE_TEXT);
}

static bool has_shape(struct reader *r, const struct yaml *value, enum system_shape shape,
                      const struct system_key *parts)
{
    switch (shape) {
    case SHAPE_TEXT:
        return need_scalar(r, value, "a text");
    case SHAPE_TEXTS:
        return has_parts(r, value, YAML_LIST, SHAPE_TEXT);
    case SHAPE_VALUE:
        return value->kind == YAML_MAP ? has_parts(r, value, YAML_MAP, SHAPE_TEXT)
                                       : need_scalar(r, value, "a value");
    case SHAPE_VALUES:
        return has_parts(r, value, YAML_MAP, SHAPE_VALUE);
    case SHAPE_IF:
        return has_shape(r, value, value->kind == YAML_LIST ? SHAPE_TEXTS : SHAPE_VALUE, NULL);
    case SHAPE_MEANINGS:
        return has_parts(r, value, YAML_MAP, SHAPE_TEXT);
    case SHAPE_STEP:
        return is_step(r, value, parts);
    case SHAPE_STEPS:
        return are_steps(r, value, parts);
    case SHAPE_TERMS:
        return has_terms(r, value);
    case SHAPE_CHANGES:
        return need_kind(r, value, YAML_MAP, "a mapping of keys");
    case SHAPE_RULES:
        return has_parts(r, value, YAML_LIST, SHAPE_VALUE);
    case SHAPE_KEYS:
        return has_keys(r, value, parts);
    case SHAPE_ENTRIES:
        for (uint32_t i = 0; value->kind == YAML_LIST && i < value->count; i++)
            if (!has_keys(r, value->entries[i].value, parts))
                return false;
        return need_kind(r, value, YAML_LIST, "a list of entries");
    case SHAPE_SETTINGS:
        for (uint32_t i = 0; value->kind == YAML_MAP && i < value->count; i++)
            if (!has_keys(r, value->entries[i].value, parts))
                return false;
        return value->kind == YAML_MAP || has_parts(r, value, YAML_MAP, SHAPE_VALUE);
    case SHAPE_LEFT_OUT:
        for (uint32_t i = 0; value->kind == YAML_MAP && i < value->count; i++)
            if (value->entries[i].value->kind != YAML_SCALAR
                && !has_keys(r, value->entries[i].value, parts))
                return false;
        return need_kind(r, value, YAML_MAP, "a mapping of settings");
    }
    sim_unreachable();
}

bool system_has_shape(struct reader *r, const struct yaml *file)
{
    return has_keys(r, file, system_file_keys);
}
