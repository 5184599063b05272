#include "analysis/reference/systems.h"

#include <stdio.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/reference/nature.h"
#include "scenarios/language/systems/size.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/wording.h"

#define WORDS 26 /* column of the explanations */
#define WIDTH 70

/* A system with the memory that it lives in. */
struct opened {
    struct arena arena;
    struct diagnostics diagnostics;
    struct system system;
};

/* `name` can be another name of the system, like k8s. */
static bool open_system(struct opened *o, const char *name)
{
    *o = (struct opened){0};
    struct reader r = {.arena = &o->arena, .diagnostics = &o->diagnostics};
    const char *ours = system_called(&r, name);
    return ours != NULL && system_read_shipped(&r, ours, &o->system);
}

static void close_system(struct opened *o)
{
    diagnostics_print(&o->diagnostics, text_err());
    diagnostics_clear(&o->diagnostics);
    arena_free(&o->arena);
}

static const char *text_of(const struct yaml *map, const char *key)
{
    const struct yaml *value = yaml_find(map, key, NULL);
    return value != NULL && value->kind == YAML_SCALAR ? value->text : "";
}

void systems_visit(void (*visit)(void *context, const char *name, const char *about), void *context)
{
    for (size_t i = 0; shipped_systems[i] != NULL; i += 2) {
        struct opened o;
        if (open_system(&o, shipped_systems[i]))
            visit(context, o.system.name, text_of(o.system.file, "about"));
        close_system(&o);
    }
}

bool system_runs(const char *name, const char *algorithm)
{
    struct opened o;
    const bool runs = open_system(&o, name) && strcmp(o.system.algorithm->name, algorithm) == 0;
    close_system(&o);
    return runs;
}

/* The unit of the default. */
static const char *unit_of(const struct yaml *setting)
{
    return setting_is_size(setting) ? "bytes" : text_of(setting, "unit");
}

/* ---- Text ---------------------------------------------------------------------------------- */

/* Writes `100 ms`, or `false, from 3.5 on true`. */
static void write_default(char *text, size_t size, const struct yaml *setting)
{
    const struct yaml *value = yaml_find(setting, "default", NULL);
    const char *unit = unit_of(setting);
    *text = '\0';
    if (value == NULL)
        return;
    for (uint32_t i = 0; i < (value->kind == YAML_MAP ? value->count : 1); i++) {
        const struct yaml *one = value->kind == YAML_MAP ? value->entries[i].value : value;
        const size_t used = strlen(text);
        if (i > 0)
            (void) snprintf(text + used, size - used, ", from %s on %s",
                            value->entries[i].key->text, one->text);
        else
            (void) snprintf(text, size, "%s%s%s", one->text, *unit == '\0' ? "" : " ", unit);
    }
}

static void print_units(const struct yaml *setting)
{
    const struct yaml *size = yaml_find(setting, "size", NULL);
    const char *other = text_of(size, "other_unit"), *below = text_of(size, "other_unit_below");
    char text[512];
    if (size == NULL)
        return;
    text_print("Units: B; kB, MB, GB, TB (powers of 1000); KiB, MiB, GiB, TiB (of 1024).", 6, 86);
    if (*other != '\0') {
        (void) snprintf(text, sizeof text, "Also %.40s, of %.20s bytes each: `100 %.40s`.", other,
                        text_of(size, "bytes_each"), other);
        text_print(text, 6, 86);
    }
    if (*below != '\0') {
        (void) snprintf(text, sizeof text,
                        "A plain number below %.20s means %.40s, unless the scenario has `assumed` "
                        "or `observed`. Other plain numbers, and all in a real configuration, mean "
                        "bytes.",
                        below, other);
        text_print(text, 6, 86);
    }
}

static void print_list(const char *title, const struct yaml *list, const char *key)
{
    if (list == NULL || list->count == 0)
        return;
    text_printf("\n%s\n", title);
    for (uint32_t i = 0; i < list->count; i++) {
        const struct yaml *item = list->entries[i].value;
        text_print_beside("  -", item->kind == YAML_MAP ? text_of(item, key) : item->text, 4, 90);
    }
}

static void print_sentence(const char *title, const char *text)
{
    if (*text != '\0')
        text_print_beside(phrase_format("%s:", title).text, text, 14, 80);
}

/* "Its words in texts and pictures: primary (leader), secondary (follower)". */
static void print_words(const struct system *s)
{
    const struct wording wording = system_wording(s);
    const char *before = "Its words: ";
    for (unsigned i = 0; i < WORDING_COUNT; i++)
        if (wording.own[i][0] != '\0') {
            text_printf("%s%s (%s)", before, wording.own[i], wording_names[i]);
            before = ", ";
        }
    fputs(before[0] == ',' ? "\n" : "", text_out());
}

static void print_system(const struct system *s)
{
    const struct yaml *settings = yaml_find(s->file, "settings", NULL);
    const struct yaml *versions = yaml_find(s->file, "versions", NULL);
    if (strcmp(s->name, s->algorithm->name) == 0)
        text_line("");
    text_printf("%s (system: %s)\n\n", s->name, s->name);
    text_print(text_of(s->file, "about"), 0, 94);
    text_printf("\nAlgorithm: `%s`. The section `%s` accepts its options, too.\n",
                s->algorithm->name, s->name);
    if (versions != NULL && versions->count > 0) {
        text_printf("Versions:");
        for (uint32_t i = 0; i < versions->count; i++)
            text_printf("%s %s", i > 0 ? "," : "", versions->entries[i].value->text);
        text_printf(". Without a version, `system: %s` means the newest.\n", s->name);
    }
    print_words(s);
    nature_print("system", s->name);
    const char *because = text_of(yaml_find(s->file, "leader_change_cost", NULL), "because");
    if (*because != '\0')
        text_print(because, 2, 92);
    text_printf("\nSettings, under `%s:`\n", s->name);
    for (uint32_t i = 0; settings != NULL && i < settings->count; i++) {
        char standard[128];
        write_default(standard, sizeof standard, settings->entries[i].value);
        text_printf("  %s   default: %s\n", settings->entries[i].key->text, standard);
        text_print(text_of(settings->entries[i].value, "about"), 6, 86);
        print_units(settings->entries[i].value);
    }
    print_list("Constraints that the system enforces", yaml_find(s->file, "refuses", NULL),
               "because");
    print_list("Advice of the vendor", yaml_find(s->file, "advice", NULL), "say");
    text_line("");
    print_sentence("Covers", text_of(s->file, "covers"));
    print_sentence("Leaves out", text_of(s->file, "leaves_out"));
    print_sentence("Source", text_of(s->file, "source"));
}

/* ---- JSON ---------------------------------------------------------------------------------- */

static void put_list(struct json *j, const char *key, const struct yaml *list)
{
    json_begin(j, key, '[');
    for (uint32_t i = 0; list != NULL && i < list->count; i++) {
        const struct yaml *item = list->entries[i].value;
        json_text(j, NULL, item->kind == YAML_MAP ? text_of(item, "say") : item->text);
    }
    json_end(j, ']');
}

static void put_system(const struct system *s)
{
    static const char *const texts[] = {"about", "covers", "leaves_out", "source"};
    const struct yaml *settings = yaml_find(s->file, "settings", NULL);
    struct json j = {.out = stdout};
    json_begin(&j, NULL, '{');
    json_text(&j, "kind", "system");
    json_text(&j, "name", s->name);
    json_text(&j, "algorithm", s->algorithm->name);
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        json_text(&j, texts[i], text_of(s->file, texts[i]));
    nature_put(&j, "system", s->name);
    put_list(&j, "versions", yaml_find(s->file, "versions", NULL));
    put_list(&j, "advice", yaml_find(s->file, "advice", NULL));
    const struct wording wording = system_wording(s);
    json_begin(&j, "terms", '{');
    for (unsigned i = 0; i < WORDING_COUNT; i++)
        json_text(&j, wording_names[i],
                  wording.own[i][0] != '\0' ? wording.own[i] : wording_names[i]);
    json_end(&j, '}');
    json_begin(&j, "settings", '[');
    for (uint32_t i = 0; settings != NULL && i < settings->count; i++) {
        const struct yaml *setting = settings->entries[i].value;
        json_begin(&j, NULL, '{');
        json_text(&j, "name", settings->entries[i].key->text);
        json_text(&j, "about", text_of(setting, "about"));
        json_text(&j, "unit", unit_of(setting));
        json_text(&j, "default", system_value_of(s, yaml_find(setting, "default", NULL))->text);
        json_end(&j, '}');
    }
    json_end(&j, ']');
    json_end(&j, '}');
    text_line("");
}

void system_print_settings(const char *name)
{
    struct opened o;
    const struct yaml *settings
        = open_system(&o, name) ? yaml_find(o.system.file, "settings", NULL) : NULL;
    char names[1024] = "";
    for (uint32_t i = 0; settings != NULL && i < settings->count; i++)
        (void) snprintf(names + strlen(names), sizeof names - strlen(names), "%s%s",
                        i > 0 ? ", " : "", settings->entries[i].key->text);
    if (settings != NULL)
        text_print_beside(phrase_format("Settings with `system: %s`:", name).text, names, 2, 96);
    close_system(&o);
}

bool system_describe(const char *name, bool json)
{
    struct opened o;
    const bool found = open_system(&o, name);
    if (found)
        (json ? put_system : print_system)(&o.system);
    close_system(&o);
    return found;
}
