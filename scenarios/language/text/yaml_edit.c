#include "scenarios/language/text/yaml_edit.h"

#include <stdlib.h>
#include <string.h>

#include "scenarios/language/text/text_stream.h"

#define HINT_VALUE_MAX 200u

static const struct yaml *placed(struct arena *arena, const struct yaml *original,
                                 struct yaml value)
{
    struct yaml *copy = arena_take(arena, sizeof *copy);
    if (copy == NULL)
        return original;
    *copy = value;
    copy->source = original->source;
    copy->begin = original->begin;
    copy->end = original->end;
    copy->line = original->line;
    copy->column = original->column;
    return copy;
}

const struct yaml *yaml_as_text(struct arena *arena, const struct yaml *original, const char *text)
{
    if (text == NULL)
        return original;
    return placed(
        arena, original,
        (struct yaml){.kind = YAML_SCALAR, .plain = true, .text = text, .length = strlen(text)});
}

const struct yaml *yaml_as_empty(struct arena *arena, const struct yaml *original,
                                 enum yaml_kind kind)
{
    return placed(arena, original, (struct yaml){.kind = kind});
}

const struct yaml *yaml_with(struct arena *arena, const struct yaml *original,
                             const struct yaml *key, const struct yaml *value)
{
    struct yaml_entry *entries = arena_array(arena, (size_t) original->count + 1, sizeof *entries);
    if (entries == NULL || arena->failed)
        return original;
    uint32_t at = original->count;
    for (uint32_t i = 0; i < original->count; i++) {
        entries[i] = original->entries[i];
        if (key != NULL && strcmp(entries[i].key->text, key->text) == 0)
            at = i;
    }
    entries[at] = (struct yaml_entry){key, value};
    return placed(arena, original,
                  (struct yaml){.kind = original->kind,
                                .entries = entries,
                                .count = original->count + (at == original->count)});
}

const struct yaml *yaml_dropping(struct arena *arena, const struct yaml *original, const char *key)
{
    const struct yaml *rest = yaml_without(arena, original, key);
    return rest != NULL ? rest : original;
}

const char *yaml_for_hint(struct arena *arena, const struct yaml *value)
{
    char *text = NULL;
    size_t size = 0;
    FILE *out = text_stream(&text, &size);
    if (out == NULL)
        return "…";
    yaml_write(out, value);
    const bool fits = fclose(out) == 0 && size <= HINT_VALUE_MAX;
    const char *kept = fits ? arena_text(arena, text, size) : NULL;
    free(text);
    return kept != NULL ? kept : "…";
}
