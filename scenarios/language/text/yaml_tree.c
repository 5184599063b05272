/* Looks things up in a tree and in its text. */
#include <string.h>

#include "scenarios/language/text/yaml.h"

const char *yaml_line(const struct source *source, size_t offset, size_t *length)
{
    const char *text = source->text;
    if (offset > source->length)
        offset = source->length;
    size_t begin = offset, end = offset;
    while (begin > 0 && text[begin - 1] != '\n')
        begin--;
    while (end < source->length && text[end] != '\n' && text[end] != '\r')
        end++;
    *length = end - begin;
    return text + begin;
}

bool yaml_is_empty(const struct yaml *value)
{
    return value->kind == YAML_SCALAR && value->plain
           && (value->length == 0 || strcmp(value->text, "~") == 0
               || strcmp(value->text, "null") == 0 || strcmp(value->text, "Null") == 0
               || strcmp(value->text, "NULL") == 0);
}

const struct yaml *yaml_find(const struct yaml *map, const char *key, const struct yaml **key_node)
{
    if (map == NULL || map->kind != YAML_MAP)
        return NULL;
    for (uint32_t i = 0; i < map->count; i++) {
        if (strcmp(map->entries[i].key->text, key) != 0)
            continue;
        if (key_node != NULL)
            *key_node = map->entries[i].key;
        return map->entries[i].value;
    }
    return NULL;
}

const struct yaml *yaml_without(struct arena *arena, const struct yaml *map, const char *key)
{
    struct yaml *copy = arena_take(arena, sizeof *copy);
    struct yaml_entry *entries = arena_array(arena, map->count, sizeof *entries);
    if (copy == NULL || entries == NULL)
        return NULL;
    *copy = *map;
    copy->entries = entries;
    copy->count = 0;
    for (uint32_t i = 0; i < map->count; i++)
        if (strcmp(map->entries[i].key->text, key) != 0)
            entries[copy->count++] = map->entries[i];
    return copy;
}

bool yaml_is_from_set(const struct yaml *value)
{
    return value != NULL && strcmp(value->source->name, "--set") == 0;
}
