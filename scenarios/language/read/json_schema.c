/* Writes the JSON schema of the language, from the same tables as the parser. It is draft-07,
 * because editors support that one. The schema describes values as YAML 1.2 reads them: `true` is a
 * boolean and `150ms` a text. */
#include <stdio.h>
#include <string.h>

#include "scenarios/language/read/catalog.h"
#include "scenarios/language/systems/size.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/yaml_aliases.h"

/* A section can be empty, for example if all its keys are commented out. */
#define OBJECT_SCHEMA                                                                              \
    "\"type\": [\"object\", \"null\"], \"additionalProperties\": false, \"properties\": {\n"

static void write_text(FILE *out, const char *text)
{
    fputc('"', out);
    for (; *text != '\0'; text++) {
        if (*text == '"' || *text == '\\')
            fputc('\\', out);
        if ((unsigned char) *text < 0x20)
            fprintf(out, "\\u%04x", (unsigned) *text);
        else
            fputc(*text, out);
    }
    fputc('"', out);
}

static bool is_number(const char *text)
{
    const size_t digits = strspn(text, "0123456789");
    const char *rest = text + digits;
    return digits > 0
           && (*rest == '\0' || (*rest == '.' && rest[1 + strspn(rest + 1, "0123456789")] == '\0'));
}

static void write_scalar(FILE *out, const char *text)
{
    if (strcmp(text, "true") == 0 || strcmp(text, "false") == 0 || is_number(text))
        fputs(text, out);
    else
        write_text(out, text);
}

static void write_choices(FILE *out, const char *const *choices)
{
    fputs("\"enum\": [", out);
    for (uint32_t i = 0; choices[i] != NULL; i++) {
        fputs(i > 0 ? ", " : "", out);
        write_scalar(out, choices[i]);
    }
    fputs("]", out);
}

static void write_default(FILE *out, const struct field *field)
{
    if (field->default_text == NULL || field->default_text[0] == '\0')
        return;
    fputs(", \"default\": ", out);
    write_scalar(out, field->default_text);
}

static const struct algorithm *host_with(const struct field *field)
{
    const struct algorithm *const *a = catalog();
    while (guest_field(*a) != field)
        a++;
    return *a;
}

/* The value is a word, the name of an algorithm, or one algorithm with its options. The options
 * have the same schema as the algorithm's section at the top level. */
static void write_guests(FILE *out, const struct field *field)
{
    const struct algorithm *host = host_with(field);
    bool first = true;
    fputs("\"anyOf\": [{", out);
    write_choices(out, field->choices);
    fputs("}, {\"enum\": [", out);
    for (const struct algorithm *const *a = catalog(); *a != NULL; a++) {
        if (guest_refusal(host, *a) != NULL)
            continue;
        fputs(first ? "" : ", ", out);
        write_text(out, (*a)->name);
        first = false;
    }
    fputs("]}, {\"type\": \"object\", \"minProperties\": 1, \"maxProperties\": 1, "
          "\"additionalProperties\": false, \"properties\": {",
          out);
    first = true;
    for (const struct algorithm *const *a = catalog(); *a != NULL; a++) {
        if (guest_refusal(host, *a) != NULL)
            continue;
        fputs(first ? "" : ", ", out);
        write_text(out, (*a)->name);
        fputs(": {\"$ref\": \"#/properties/", out);
        fputs((*a)->name, out);
        fputs("\"}", out);
        first = false;
    }
    fputs("}}]", out);
}

/* Writes the JSON type for a field of this type. */
static void write_type(FILE *out, const struct field *field)
{
    switch (field->type) {
    case FIELD_BOOL:
        fputs("\"type\": \"boolean\"", out);
        return;
    case FIELD_COUNT:
    case FIELD_UINT64:
        fputs("\"type\": \"integer\", \"minimum\": 0", out);
        return;
    case FIELD_CHOICE:
        write_choices(out, field->choices);
        return;
    case FIELD_COUNTS:
        fputs("\"anyOf\": [{", out);
        write_choices(out, field->choices);
        fputs("}, {\"type\": \"array\", \"items\": {\"type\": \"integer\"}}]", out);
        return;
    case FIELD_ALGORITHM:
        write_guests(out, field);
        return;
    case FIELD_NODES:
        fputs("\"type\": [\"string\", \"array\"]", out);
        return;
    case FIELD_GROUPS:
        fputs("\"type\": [\"string\", \"array\", \"object\"]", out);
        return;
    case FIELD_MESSAGES:
        fputs("\"type\": [\"string\", \"array\"]", out);
        return;
    case FIELD_PAIR:
        fputs("\"type\": \"array\", \"minItems\": 2, \"maxItems\": 2", out);
        return;
    case FIELD_QUORUM:
        fputs("\"type\": [\"string\", \"integer\"], \"minimum\": 1", out);
        return;
    case FIELD_NODE:
        fputs("\"type\": \"string\"", out);
        return;
    case FIELD_DURATION:
    case FIELD_SIGNED:
    case FIELD_RANGE:
    case FIELD_DRIFT:
    case FIELD_DISTRIBUTION:
        fputs(TIME_SCHEMA, out);
        return;
    case FIELD_RATE:
        fputs(RATE_SCHEMA, out);
        return;
    case FIELD_FACTOR:
        fputs("\"type\": [\"string\", \"number\"], \"minimum\": 0", out);
        return;
    }
}

static void begin_property(FILE *out, const char *name, const char *about, bool *first)
{
    fputs(*first ? "" : ",\n", out);
    *first = false;
    write_text(out, name);
    fputs(": {", out);
    if (about != NULL) {
        fputs("\"description\": ", out);
        write_text(out, about);
        fputs(", ", out);
    }
}

static void write_field(FILE *out, const struct field *field, bool *first)
{
    begin_property(out, field->name, field->about, first);
    write_type(out, field);
    write_default(out, field);
    fputs("}", out);
}

static void write_fields(FILE *out, const struct field *fields, uint32_t count)
{
    bool first = true;
    fputs(OBJECT_SCHEMA, out);
    for (uint32_t i = 0; i < count; i++)
        write_field(out, &fields[i], &first);
    fputs("}", out);
}

static void write_keys(FILE *out, const struct key_map *keys, bool *first);

/* Finds the next kind, from index `from` on, that has an argument of this name besides its main
 * value. Returns NULL at the end. */
static const struct field *next_argument(uint32_t *from, const char *name)
{
    for (; fault_kinds[*from] != NULL; ++*from)
        for (uint32_t i = 1; i < fault_kinds[*from]->field_count; i++)
            if (!fault_kinds[*from]->value_is_map
                && strcmp(fault_kinds[*from]->fields[i].name, name) == 0)
                return &fault_kinds[*from]->fields[i];
    return NULL;
}

/* Several kinds can have an argument of the same name with different types: `by: 10x`, `by:
 * -5s`. */
static void write_argument(FILE *out, const char *name, bool *first)
{
    uint32_t kind = 0;
    const char *separator = "";
    begin_property(out, name, NULL, first);
    fputs("\"anyOf\": [", out);
    for (const struct field *f; (f = next_argument(&kind, name)) != NULL; kind++) {
        fprintf(out, "%s{\"description\": ", separator);
        separator = ", ";
        char about[512];
        (void) snprintf(about, sizeof about, "%s: %s", fault_kinds[kind]->name, f->about);
        write_text(out, about);
        fputs(", ", out);
        write_type(out, f);
        fputs("}", out);
    }
    fputs("]}", out);
}

static bool has_key(const struct key_map *keys, const char *name)
{
    for (uint32_t i = 0; i < keys->count; i++)
        if (strcmp(keys->keys[i].field.name, name) == 0)
            return true;
    return false;
}

/* The `as` of a step takes any word, so it also stands for the `as` of `add_member`. */
static void write_arguments(FILE *out, const struct key_map *keys, bool *first)
{
    for (uint32_t i = 0; fault_kinds[i] != NULL; i++)
        for (uint32_t k = 1; !fault_kinds[i]->value_is_map && k < fault_kinds[i]->field_count;
             k++) {
            uint32_t kind = 0;
            const struct field *f = &fault_kinds[i]->fields[k];
            if (next_argument(&kind, f->name) == f && !has_key(keys, f->name))
                write_argument(out, f->name, first);
        }
}

static void write_fault_entry(FILE *out, const struct key_map *keys)
{
    bool first = true;
    fputs("\"type\": [\"array\", \"null\"], \"items\": {" OBJECT_SCHEMA, out);
    write_keys(out, keys, &first);
    for (uint32_t i = 0; fault_kinds[i] != NULL; i++) {
        const struct fault_kind *kind = fault_kinds[i];
        begin_property(out, kind->name, kind->about, &first);
        if (kind->value_is_map)
            write_fields(out, kind->fields, kind->field_count);
        else
            write_type(out, &kind->fields[0]);
        fputs("}", out);
    }
    write_arguments(out, keys, &first);
    fputs("}}", out);
}

static void write_key(FILE *out, const struct key *key, bool *first)
{
    if (key->inside == NULL && key->read == NULL) {
        write_field(out, &key->field, first);
        return;
    }
    begin_property(out, key->field.name, key->field.about, first);
    const struct key_map *of_items = key->items;
    if (key->read == read_faults || key->read == read_steps) {
        write_fault_entry(out, of_items != NULL ? of_items : &fault_keys);
    } else if (key->inside != NULL || of_items != NULL) {
        bool inner = true;
        if (of_items != NULL)
            fputs("\"type\": [\"array\", \"null\"], \"items\": {", out);
        fputs(OBJECT_SCHEMA, out);
        write_keys(out, key->inside != NULL ? key->inside : of_items, &inner);
        fputs(of_items != NULL ? "}}" : "}", out);
    } else if (key->schema != NULL) {
        fputs(key->schema, out);
        write_default(out, &key->field);
    } else {
        write_type(out, &key->field);
        write_default(out, &key->field);
    }
    fputs("}", out);
}

static void write_keys(FILE *out, const struct key_map *keys, bool *first)
{
    for (uint32_t i = 0; i < keys->count; i++)
        write_key(out, &keys->keys[i], first);
}

/* ---- Systems --------------------------------------------------------------------------------- */

static void write_setting(FILE *out, const struct system *system, const struct yaml_entry *setting,
                          bool *first)
{
    const struct yaml *about = yaml_find(setting->value, "about", NULL);
    const struct yaml *standard
        = system_value_of(system, yaml_find(setting->value, "default", NULL));
    char size[UNIT_TEXT_MAX];
    const char *text = size_with_unit(setting->value, standard != NULL ? standard->text : "", size);
    const bool truth = strcmp(text, "true") == 0 || strcmp(text, "false") == 0;
    const bool has_unit
        = yaml_find(setting->value, "unit", NULL) != NULL || setting_is_size(setting->value);
    begin_property(out, setting->key->text, about != NULL ? about->text : NULL, first);
    fprintf(out, "\"type\": %s, \"default\": ",
            has_unit          ? "[\"string\", \"number\"]"
            : truth           ? "\"boolean\""
            : is_number(text) ? "\"integer\""
                              : "\"string\"");
    write_scalar(out, text);
    fputs("}", out);
}

/* The section takes the system's settings and the options of its algorithm. */
static void write_system(FILE *out, const char *name, bool *first)
{
    struct arena arena = {0};
    struct diagnostics diagnostics = {0};
    struct reader r = {.arena = &arena, .diagnostics = &diagnostics};
    struct system system;
    bool inner = true;
    if (system_read_shipped(&r, name, &system)) {
        const struct yaml *about = yaml_find(system.file, "about", NULL);
        const struct yaml *settings = yaml_find(system.file, "settings", NULL);
        begin_property(out, name, about != NULL ? about->text : NULL, first);
        fputs(OBJECT_SCHEMA, out);
        for (uint32_t i = 0; settings != NULL && i < settings->count; i++)
            write_setting(out, &system, &settings->entries[i], &inner);
        for (uint32_t i = 0; i < system.algorithm->option_count; i++)
            if (yaml_find(settings, system.algorithm->options[i].name, NULL) == NULL)
                write_field(out, &system.algorithm->options[i], &inner);
        fputs("}}", out);
    }
    diagnostics_clear(&diagnostics);
    arena_free(&arena);
}

void language_write_schema(FILE *out)
{
    bool first = true;
    fputs("{\"$schema\": \"http://json-schema.org/draft-07/schema#\",\n"
          "\"title\": \"Conclave scenario\", \"type\": \"object\", "
          "\"additionalProperties\": false,\n"
          "\"patternProperties\": {\"" YAML_ANCHOR_KEY_PATTERN "\": "
          "{\"description\": \"only holds YAML anchors\"}},\n"
          "\"if\": {\"required\": [\"extends\"]}, \"else\": {"
          "\"allOf\": [{\"if\": {\"required\": [\"network\"], \"properties\": "
          "{\"network\": {\"required\": [\"topology\"]}}}, "
          "\"else\": {\"required\": [\"cluster\"]}}], "
          "\"if\": {\"required\": [\"steps\"]}, \"else\": {\"required\": [\"duration\"]}, "
          "\"anyOf\": "
          "[{\"required\": [\"algorithm\"]}, {\"required\": [\"system\"]}]}, \"properties\": {\n",
          out);
    write_keys(out, &scenario_keys, &first);
    for (size_t i = 0; shipped_systems[i] != NULL; i += 2)
        write_system(out, shipped_systems[i], &first);
    for (const struct algorithm *const *a = catalog(); *a != NULL; a++) {
        if (system_exists((*a)->name, strlen((*a)->name)))
            continue;
        begin_property(out, (*a)->name, (*a)->about, &first);
        write_fields(out, (*a)->options, (*a)->option_count);
        fputs("}", out);
    }
    fputs("}}\n", out);
}
