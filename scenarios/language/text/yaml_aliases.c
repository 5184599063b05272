#include "scenarios/language/text/yaml_aliases.h"

#include <stdlib.h>
#include <string.h>

#include "scenarios/language/text/arena_failure.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/yaml_errors.h"

static struct yaml_anchor *with_letter(const struct yaml_anchor *prefix, char letter)
{
    struct yaml_anchor *a = prefix->longer;
    while (a != NULL && a->letter != letter)
        a = a->other;
    return a;
}

bool yaml_anchor_set(struct arena *arena, struct yaml_anchor *anchors, const char *name,
                     size_t length, const struct yaml *value)
{
    for (size_t i = 0; i < length; i++) {
        struct yaml_anchor *next = with_letter(anchors, name[i]);
        if (next == NULL) {
            next = arena_take(arena, sizeof *next);
            if (next == NULL)
                return false;
            *next = (struct yaml_anchor){.other = anchors->longer, .letter = name[i]};
            anchors->longer = next;
        }
        anchors = next;
    }
    anchors->value = value;
    return true;
}

const struct yaml *yaml_anchor_get(const struct yaml_anchor *anchors, const char *name,
                                   size_t length)
{
    for (size_t i = 0; anchors != NULL && i < length; i++)
        anchors = with_letter(anchors, name[i]);
    return anchors != NULL ? anchors->value : NULL;
}

struct yaml_extent yaml_extent(const struct yaml *value)
{
    struct yaml_extent extent = {value->length + 1, 0};
    for (uint32_t i = 0; i < value->count; i++) {
        const struct yaml_entry *entry = &value->entries[i];
        const struct yaml_extent inner = yaml_extent(entry->value);
        extent.size += inner.size + (entry->key != NULL ? entry->key->length + 1 : 0);
        extent.depth = inner.depth > extent.depth ? inner.depth : extent.depth;
    }
    extent.depth += value->kind != YAML_SCALAR;
    return extent;
}

/* ---- Merge keys ------------------------------------------------------------------------------ */

struct candidate {
    struct yaml_entry entry;
    uint32_t position;
    bool is_own;
};

static bool is_merge_key(const struct yaml *key)
{
    return key->plain && strcmp(key->text, "<<") == 0;
}

static int by_position(const void *a, const void *b)
{
    const struct candidate *x = a, *y = b;
    return (x->position > y->position) - (x->position < y->position);
}

static int by_key_then_precedence(const void *a, const void *b)
{
    const struct candidate *x = a, *y = b;
    const int order = strcmp(x->entry.key->text, y->entry.key->text);
    if (order != 0)
        return order;
    return x->is_own != y->is_own ? y->is_own - x->is_own : by_position(a, b);
}

static uint32_t add_candidates(struct candidate *all, uint32_t count, const struct yaml *map,
                               bool is_own)
{
    for (uint32_t i = 0; i < map->count; i++)
        if (!is_merge_key(map->entries[i].key)) {
            all[count] = (struct candidate){map->entries[i], count, is_own};
            count++;
        }
    return count;
}

/* Returns the number of candidates that remain, in their order. */
static uint32_t drop_overridden(struct candidate *all, uint32_t count)
{
    uint32_t kept = 0;
    qsort(all, count, sizeof *all, by_key_then_precedence);
    for (uint32_t i = 0; i < count; i++)
        if (kept == 0 || strcmp(all[kept - 1].entry.key->text, all[i].entry.key->text) != 0)
            all[kept++] = all[i];
    qsort(all, kept, sizeof *all, by_position);
    return kept;
}

bool yaml_merge(struct arena *arena, struct yaml *map, struct diagnostics *diagnostics)
{
    const struct yaml *key = NULL, *named = yaml_find(map, "<<", &key);
    if (named == NULL || !is_merge_key(key))
        return true;
    const struct yaml_entry only = {NULL, named};
    const struct yaml_entry *sources = named->kind == YAML_LIST ? named->entries : &only;
    const uint32_t source_count = named->kind == YAML_LIST ? named->count : 1;
    size_t room = map->count;
    for (uint32_t i = 0; i < source_count; i++) {
        const struct yaml *source = sources[i].value;
        if (source->kind != YAML_MAP) {
            yaml_complain(diagnostics, source->source, source->begin, NULL,
                          "a merge key (`<<`) takes a mapping, or a list of mappings");
            return false;
        }
        room += source->count;
    }
    struct yaml_entry *entries = arena_array(arena, room, sizeof *entries);
    struct candidate *all = entries != NULL ? arena_noted(calloc(room, sizeof *all)) : NULL;
    if (all == NULL) {
        arena->failed = true;
        return false;
    }
    uint32_t count = 0;
    for (uint32_t i = 0; i < source_count; i++)
        count = add_candidates(all, count, sources[i].value, false);
    map->count = drop_overridden(all, add_candidates(all, count, map, true));
    for (uint32_t i = 0; i < map->count; i++)
        entries[i] = all[i].entry;
    map->entries = entries;
    free(all);
    return true;
}

bool yaml_is_anchor_key(const char *key)
{
    return starts_with(key, "x-") || starts_with(key, ".");
}

const struct yaml *yaml_without_anchor_keys(struct arena *arena, const struct yaml *map,
                                            bool (*has_meaning)(const char *key, const void *),
                                            const void *context)
{
    struct yaml *copy = arena_take(arena, sizeof *copy);
    struct yaml_entry *entries = arena_array(arena, map->count, sizeof *entries);
    if (copy == NULL || entries == NULL)
        return NULL;
    *copy = *map;
    copy->entries = entries;
    copy->count = 0;
    for (uint32_t i = 0; i < map->count; i++) {
        const char *key = map->entries[i].key->text;
        if (!yaml_is_anchor_key(key) || (has_meaning != NULL && has_meaning(key, context)))
            entries[copy->count++] = map->entries[i];
    }
    return copy;
}
