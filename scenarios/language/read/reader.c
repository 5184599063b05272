#include "scenarios/language/read/reader.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/corrections.h"
#include "scenarios/language/text/characters.h"
#include "scenarios/language/text/units.h"
#include "scenarios/language/text/words.h"

void complain(struct reader *r, const struct yaml *at, const char *suggestion, const char *format,
              ...)
{
    if (r->diagnostics->count
        == DIAGNOSTICS_MAX) { /* finding the line takes time, and nobody would see it */
        r->diagnostics->omitted++;
        return;
    }
    char message[512];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    const char *invisible
        = at->kind == YAML_SCALAR ? invisible_character(at->text, at->length) : NULL;
    size_t length;
    const char *line = yaml_line(at->source, at->begin, &length);
    diagnostics_add(r->diagnostics, at->source->name, at->line, at->column, line, length,
                    invisible != NULL ? invisible : suggestion, "%s", message);
}

void complain_unfit(struct reader *r, const struct yaml *at, const char *suggestion,
                    const char *format, ...)
{
    char message[512];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    const unsigned before = r->diagnostics->count;
    complain(r, at, suggestion, "%s", message);
    if (r->diagnostics->unfit == 0 && r->diagnostics->count > before)
        r->diagnostics->unfit = r->diagnostics->count;
}

void names_add(struct names *names, const char *name)
{
    if (names->count < NAMES_MAX)
        names->items[names->count++] = name;
}

/* Finds a missing space after a colon: YAML reads `at:5s` as one word. */
static bool lacks_blank(const char *word, size_t length, const struct names *names)
{
    const char *colon = memchr(word, ':', length);
    if (colon == NULL)
        return false;
    size_t before = (size_t) (colon - word);
    for (size_t i = 0; i < names->count; i++)
        if (strlen(names->items[i]) == before && memcmp(names->items[i], word, before) == 0)
            return true;
    return false;
}

const char *did_you_mean(struct reader *r, const char *word, size_t length,
                         const struct names *names)
{
    if (r->diagnostics->count == DIAGNOSTICS_MAX)
        return NULL;
    if (lacks_blank(word, length, names))
        return "YAML needs a space after the colon";
    const char *whole = arena_text(r->arena, word, length);
    const char *option = whole != NULL ? word_of_nearest_option(whole) : NULL;
    for (size_t i = 0; option != NULL && i < names->count; i++)
        if (strcmp(names->items[i], option) == 0)
            return arena_format(r->arena, "the nearest option in Conclave is `%s`", option);
    const char *nearest = nearest_name(word, length, names->items, names->count);
    return nearest != NULL ? arena_format(r->arena, "did you mean `%s`?", nearest) : NULL;
}

static const char *kind_name(const struct yaml *value)
{
    if (yaml_is_empty(value))
        return "nothing";
    switch (value->kind) {
    case YAML_SCALAR:
        return "a single value";
    case YAML_LIST:
        return "a list";
    case YAML_MAP:
        return "a mapping";
    }
    return "";
}

bool need_kind(struct reader *r, const struct yaml *value, enum yaml_kind kind,
               const char *expected)
{
    /* `faults:` with all entries commented out has none. */
    if (kind != YAML_SCALAR && yaml_is_empty(value))
        return true;
    if (value->kind == kind && (kind != YAML_SCALAR || !yaml_is_empty(value)))
        return true;
    const char *hint = kind == YAML_LIST ? "begin each entry of a list with `- `"
                       : kind == YAML_MAP && value->kind == YAML_SCALAR && value->plain
                           ? "write `KEY: VALUE`, with a space after the colon"
                       : kind == YAML_SCALAR && r->field != NULL
                           ? arena_format(r->arena, "`%s`: %s", r->field->name, r->field->about)
                           : NULL;
    complain(r, value, hint, "expected %s, found %s", expected, kind_name(value));
    return false;
}

bool need_scalar(struct reader *r, const struct yaml *value, const char *expected)
{
    return need_kind(r, value, YAML_SCALAR, expected);
}

const struct key *find_key(const struct key_map *keys, const char *name)
{
    for (uint32_t i = 0; i < keys->count; i++)
        if (strcmp(keys->keys[i].field.name, name) == 0)
            return &keys->keys[i];
    return NULL;
}

bool key_is_required(const struct key *key, const struct yaml *map)
{
    const struct yaml *instead = key->unless != NULL ? yaml_find(map, key->unless, NULL) : NULL;
    return key->field.default_text == NULL && (instead == NULL || instead->count == 0);
}

static void read_key(struct reader *r, const struct yaml *map, const struct key *key,
                     const struct yaml *value, void *base)
{
    if (key->inside != NULL) {
        if (value != NULL && !need_kind(r, value, YAML_MAP, "a mapping"))
            value = NULL;
        read_map(r, value, key->inside, (char *) base + key->field.offset, NULL);
        return;
    }
    if (value == NULL && key_is_required(key, map)) {
        complain(r, map != NULL ? map : r->root, key->hint, "missing key `%s`",
                 key->path != NULL ? key->path : key->field.name);
        return;
    }
    if (value == NULL)
        value = default_value(r, &key->field);
    if (value == NULL)
        return;
    const struct field *outer = r->field;
    r->field = &key->field;
    if (key->read != NULL)
        key->read(r, value, base);
    else
        read_field(r, &key->field, value, base);
    r->field = outer;
}

bool read_named(struct reader *r, const struct key_map *keys, const char *name,
                const struct yaml *value, void *base)
{
    const struct key *key = find_key(keys, name);
    if (key != NULL)
        read_key(r, NULL, key, value, base);
    return key != NULL;
}

/* "the keys here are a, b and c"; NULL if there are too many to help. */
static const char *list_of_names(struct reader *r, const struct names *names)
{
    const char *text = "the keys here are";
    if (names->count < 2 || names->count > 16)
        return NULL;
    for (size_t i = 0; i < names->count && text != NULL; i++)
        text = arena_format(r->arena, "%s%s `%s`", text,
                            i == 0                  ? ""
                            : i + 1 == names->count ? " and"
                                                    : ",",
                            names->items[i]);
    return text;
}

static const char *under(struct reader *r, const char *section, const char *name)
{
    return arena_format(r->arena, "`%s` belongs under `%s`: write `%s: {%s: …}`, or --set %s.%s=…",
                        name, section, section, name, section, name);
}

const char *place_of_key(struct reader *r, const char *name)
{
    const struct algorithm *algorithm = r->translation == NULL ? r->scenario->algorithm : NULL;
    if (r->diagnostics->count == DIAGNOSTICS_MAX)
        return NULL;
    if (find_key(&scenario_keys, name) != NULL)
        return arena_format(r->arena, "`%s` belongs at the top level, without indentation", name);
    for (const struct key *k = scenario_keys.keys; k < scenario_keys.keys + scenario_keys.count;
         k++)
        if (k->inside != NULL && find_key(k->inside, name) != NULL)
            return under(r, k->field.name, name);
    for (uint32_t i = 0; algorithm != NULL && i < algorithm->option_count; i++)
        if (strcmp(algorithm->options[i].name, name) == 0)
            return under(r, algorithm->name, name);
    return NULL;
}

static const char *line_for_round_trip(struct reader *r, const struct yaml *value)
{
    struct sim_range trip;
    const char *why;
    char half[UNIT_TEXT_MAX];
    if (value->kind != YAML_SCALAR || !read_range(value->text, value->length, &trip, &why))
        return "write half of it as `latency`, which is one way";
    write_range(half, (struct sim_range){trip.min / 2, trip.max / 2});
    return arena_format(r->arena, "write `latency: %s`, which is one way", half);
}

const char *line_for_guess(struct reader *r, const char *section, const struct yaml_entry *entry)
{
    if (word_is_round_trip(section, entry->key->text) && r->diagnostics->count < DIAGNOSTICS_MAX)
        return line_for_round_trip(r, entry->value);
    const char *ours = word_of_key(section, entry->key->text);
    if (ours == NULL || r->diagnostics->count == DIAGNOSTICS_MAX)
        return word_of_idea(section, entry->key->text);
    const struct yaml *value = entry->value;
    const bool is_quotable = value->kind == YAML_SCALAR && value->plain && value->length <= 60;
    return arena_format(r->arena, "write `%s: %s`", ours, is_quotable ? value->text : "…");
}

/* The key of the top level that has these keys; "" for the top level itself; or NULL. */
static const char *section_of(const struct key_map *keys)
{
    if (keys == &link_keys)
        return "network";
    for (uint32_t i = 0; i < scenario_keys.count; i++)
        if (scenario_keys.keys[i].inside == keys)
            return scenario_keys.keys[i].field.name;
    return keys == &scenario_keys ? "" : NULL;
}

static void complain_unknown(struct reader *r, const struct key_map *keys,
                             const struct yaml_entry *entry)
{
    const struct yaml *key = entry->key;
    struct names names = {0};
    for (uint32_t i = 0; i < keys->count; i++)
        names_add(&names, keys->keys[i].field.name);
    if (keys == &scenario_keys)
        for (const struct algorithm *const *a = catalog(); *a != NULL; a++)
            names_add(&names, (*a)->name);
    const char *section = section_of(keys);
    const char *hint = section != NULL ? line_for_guess(r, section, entry) : NULL;
    if (hint == NULL)
        hint = place_of_key(r, key->text);
    if (hint == NULL)
        hint = did_you_mean(r, key->text, key->length, &names);
    r->is_misspelt = true;
    complain(r, key, hint != NULL ? hint : list_of_names(r, &names), "unknown key `%.80s`",
             key->text);
}

void read_map(struct reader *r, const struct yaml *map, const struct key_map *keys, void *base,
              other_key *others)
{
    if (map != NULL)
        for (uint32_t i = 0; i < map->count; i++) {
            const struct yaml_entry *entry = &map->entries[i];
            if (find_key(keys, entry->key->text) == NULL
                && (others == NULL || !others(r, entry->key, entry->value)))
                complain_unknown(r, keys, entry);
        }
    for (uint32_t i = 0; i < keys->count; i++)
        read_key(r, map, &keys->keys[i], yaml_find(map, keys->keys[i].field.name, NULL), base);
}
