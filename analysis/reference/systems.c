#include "analysis/reference/systems.h"

#include <stdio.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/reference/describe_json.h"
#include "analysis/reference/fields.h"
#include "analysis/reference/nature.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/describe.h"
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

const struct algorithm *system_algorithm(const char *name)
{
    struct opened o;
    const struct algorithm *algorithm = open_system(&o, name) ? o.system.algorithm : NULL;
    close_system(&o);
    return algorithm;
}

bool system_runs(const char *name, const char *algorithm)
{
    const struct algorithm *a = system_algorithm(name);
    return a != NULL && a == catalog_find_built_in(algorithm);
}

static struct phrase value_in(struct defaults d, const struct field *option)
{
    struct phrase value = {0};
    if (d.scenario != NULL)
        field_write(value.text, sizeof value.text, option, d.scenario->config, d.scenario);
    return value;
}

static struct phrase value_of_system(const char *name, const struct field *option)
{
    const struct defaults d = defaults_open("system", name);
    const struct phrase value = value_in(d, option);
    defaults_close(d);
    return value;
}

void systems_print_values(const struct algorithm *algorithm, const struct field *option)
{
    for (const char *const *name = shipped_systems; *name != NULL; name += 2)
        if (system_runs(*name, algorithm->name))
            text_printf("      with `system: %s`: %s\n", *name,
                        value_of_system(*name, option).text);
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
    const char *other = text_of(size, "other_unit");
    char text[512];
    if (size == NULL)
        return;
    text_print("Units: B or none; kB, MB, GB, TB (powers of 1000); KiB, MiB, GiB, TiB (of 1024).",
               6, 86);
    if (*other != '\0') {
        (void) snprintf(text, sizeof text, "Also %.40s, of %.20s bytes each: `100 %.40s`.", other,
                        text_of(size, "bytes_each"), other);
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

static void print_setting(const struct yaml_entry *setting)
{
    char standard[128];
    write_default(standard, sizeof standard, setting->value);
    text_printf("  %s   default: %s\n", setting->key->text, standard);
    text_print(text_of(setting->value, "about"), 6, 86);
    print_units(setting->value);
}

static void print_changed_options(const struct system *s)
{
    const struct algorithm *a = s->algorithm;
    const struct defaults own = defaults_open("system", s->name);
    const struct defaults plain = defaults_open("algorithm", a->name);
    const char *title = "\nOptions whose defaults differ from the algorithm's\n";
    for (const struct field *f = a->options; f < a->options + a->option_count; f++) {
        if (strcmp(value_in(own, f).text, value_in(plain, f).text) == 0)
            continue;
        text_printf("%s  %s: %s\n", title, f->name, value_in(own, f).text);
        title = "";
    }
    defaults_close(own);
    defaults_close(plain);
}

/* The short page omits what `check` says, and has the algorithm's own caveats. */
static void print_system(const struct system *s, bool is_short)
{
    const struct yaml *settings = yaml_find(s->file, "settings", NULL);
    const struct yaml *versions = yaml_find(s->file, "versions", NULL);
    text_printf("%s (system: %s)\n\n", s->name, s->name);
    text_print(text_of(s->file, "about"), 0, 94);
    text_printf("\nAlgorithm: `%s`. The section `%s` accepts its options, too.\n",
                s->algorithm->name, s->name);
    if (versions != NULL && versions->count > 0) {
        text_printf("Versions:");
        for (uint32_t i = 0; i < versions->count; i++)
            text_printf("%s %s", i > 0 ? "," : "", versions->entries[i].value->text);
        text_printf(". Without a version, `system: %s` means %s.\n", s->name, s->version);
    }
    print_words(s);
    nature_print("system", s->name);
    const char *because = text_of(yaml_find(s->file, "leader_change_cost", NULL), "because");
    if (*because != '\0')
        text_print(because, 2, 92);
    text_printf("\nSettings, under `%s:`\n", s->name);
    for (uint32_t i = 0; settings != NULL && i < settings->count; i++)
        print_setting(&settings->entries[i]);
    print_changed_options(s);
    if (!is_short) {
        print_list("Constraints that the system enforces", yaml_find(s->file, "refuses", NULL),
                   "because");
        print_list("Advice", yaml_find(s->file, "advice", NULL), "say");
    }
    text_line("");
    print_sentence("Covers", text_of(s->file, "covers"));
    print_sentence("Leaves out", text_of(s->file, "leaves_out"));
    print_sentence("Accuracy", text_of(s->file, "crash_error"));
    if (is_short)
        print_sentence("Algorithm", s->algorithm->about);
    else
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

static bool describe_key(const struct system *s, const char *path, bool json)
{
    const char *key = strchr(path, '.') + 1;
    const struct yaml *settings = yaml_find(s->file, "settings", NULL);
    for (uint32_t i = 0; settings != NULL && i < settings->count; i++) {
        const struct yaml *setting = settings->entries[i].value;
        if (strcmp(settings->entries[i].key->text, key) != 0)
            continue;
        const struct field f
            = {.name = key,
               .about = text_of(setting, "about"),
               .default_text = system_value_of(s, yaml_find(setting, "default", NULL))->text};
        if (json) {
            describe_json_key(path, unit_of(setting), &f);
        } else {
            text_printf("%s (setting of %s)\n\n", path, s->name);
            print_setting(&settings->entries[i]);
        }
        return true;
    }
    for (uint32_t i = 0; i < s->algorithm->option_count; i++) {
        struct field f = s->algorithm->options[i];
        if (strcmp(f.name, key) != 0)
            continue;
        const struct phrase value = value_of_system(s->name, &f);
        f.default_text = value.text;
        field_describe_option(path, s->algorithm->title, &f, json);
        return true;
    }
    return false;
}

bool system_describe_key(const char *path, bool json)
{
    struct opened o;
    const int length = (int) strcspn(path, ".");
    if (path[length] == '\0')
        return false;
    const bool found = open_system(&o, phrase_format("%.*s", length, path).text)
                       && describe_key(&o.system, path, json);
    close_system(&o);
    return found;
}

bool system_describe(const char *name, bool json)
{
    struct opened o;
    const bool found = open_system(&o, name);
    if (found && json)
        put_system(&o.system);
    else if (found)
        print_system(&o.system, false);
    close_system(&o);
    return found;
}

bool system_overview(const char *name)
{
    struct opened o;
    const bool found = open_system(&o, name);
    if (found)
        print_system(&o.system, true);
    close_system(&o);
    return found;
}
