#include "analysis/operate/import/profile.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#define FORM_MAX 200

static const struct yaml *or_nothing(const struct yaml *value)
{
    static const struct yaml nothing = {.kind = YAML_SCALAR, .text = ""};
    return value != NULL ? value : &nothing;
}

struct profile profile_of(const struct system *system)
{
    struct profile p = {.system = *system, .import = yaml_find(system->file, "import", NULL)};
    p.settings = or_nothing(yaml_find(system->file, "settings", NULL));
    p.variables = profile_key(&p, "variables");
    p.names = profile_key(&p, "names");
    return p;
}

const struct yaml *profile_key(const struct profile *profile, const char *key)
{
    return or_nothing(yaml_find(profile->import, key, NULL));
}

static const struct yaml *for_version(const struct profile *profile, const struct yaml *value)
{
    struct system system = profile->system;
    system.version = profile->version != NULL ? profile->version : system.version;
    return or_nothing(system_value_of(&system, value));
}

const char *profile_text(const struct profile *profile, const char *key)
{
    return or_empty(for_version(profile, profile_key(profile, key))->text);
}

bool any_path_matches(const struct yaml *patterns, const char *path)
{
    for (uint32_t i = 0; patterns != NULL && i < patterns->count; i++)
        if (path_matches(patterns->entries[i].value->text, path))
            return true;
    return false;
}

bool profile_has(const struct profile *profile, const char *key, const char *word)
{
    return any_path_matches(profile_key(profile, key), word);
}

/* ---- Forms and conditions ------------------------------------------------------------------ */

static bool is_separator(char c)
{
    return c == '-' || c == '_' || c == '.';
}

const char *behind_name(const char *text, const char *name)
{
    for (; *name != '\0'; name++) {
        if (is_separator(*name))
            continue;
        text += is_separator(*text);
        if (tolower((unsigned char) *text++) != tolower((unsigned char) *name))
            return NULL;
    }
    return text;
}

/* The name of a variable without the prefix that its system or its image uses; or NULL. */
static const char *without_prefix(const struct profile *profile, const struct item *item)
{
    for (uint32_t i = 0; item->kind == ITEM_VARIABLE && i < profile->variables->count; i++) {
        const struct yaml *prefix = profile->variables->entries[i].value;
        if (strncmp(item->path, prefix->text, prefix->length) == 0)
            return item->path + prefix->length;
    }
    return NULL;
}

static bool is_variable_for(const struct profile *profile, const struct item *item,
                            const char *name)
{
    const char *own = without_prefix(profile, item);
    const char *rest = own != NULL ? behind_name(own, name) : NULL;
    return rest != NULL && *rest == '\0';
}

static bool has_path(const struct profile *profile, const char *path, const struct item *item)
{
    return path_matches(path, item->path) || is_variable_for(profile, item, path);
}

/* The item's rule below `spelling`; or "". */
static const char *spelling_of(const struct profile *profile, const struct item *item)
{
    const struct yaml *rules = profile_key(profile, "spelling");
    const char *rule = "";
    for (uint32_t i = 0; i < rules->count; i++)
        if (has_path(profile, rules->entries[i].key->text, item))
            rule = or_empty(rules->entries[i].value->text);
    return rule;
}

static bool has_value(const struct profile *profile, const char *wanted, const struct item *item)
{
    if (path_matches(wanted, value_spelt_like(wanted, item->value)))
        return true;
    char lower[FORM_MAX];
    const size_t length = strlen(item->value);
    if (length >= sizeof lower || strcmp(spelling_of(profile, item), "any case") != 0)
        return false;
    for (size_t i = 0; i <= length; i++)
        lower[i] = (char) tolower((unsigned char) item->value[i]);
    return path_matches(wanted, value_spelt_like(wanted, lower));
}

bool item_is(const struct profile *profile, const char *form, const struct item *item)
{
    char path[FORM_MAX];
    if (item->kind != ITEM_VARIABLE && *form != *item->path && strchr("*%#", *form) == NULL)
        return false;
    const size_t length = strcspn(form, "=");
    if (length >= sizeof path)
        return false;
    memcpy(path, form, length);
    path[length] = '\0';
    if (!has_path(profile, path, item))
        return false;
    return form[length] == '\0' || has_value(profile, form + length + 1, item);
}

bool profile_lists(const struct profile *profile, const char *key, const struct item *item)
{
    const struct yaml *list = profile_key(profile, key);
    for (uint32_t i = 0; i < list->count; i++) {
        const struct yaml_entry *e = &list->entries[i];
        if (item_is(profile, (e->key != NULL ? e->key : e->value)->text, item))
            return true;
    }
    return false;
}

const struct item *process_has(const struct profile *profile, const char *condition,
                               const struct process *process)
{
    const struct item *first = NULL;
    while (*condition != '\0') {
        char form[FORM_MAX];
        const size_t length = strcspn(condition, " ");
        const bool negated = *condition == '!';
        const struct item *found = NULL;
        (void) snprintf(form, sizeof form, "%.*s", (int) length, condition);
        for (uint32_t i = process->count; i > 0 && found == NULL; i--)
            if (item_is(profile, form + negated, process->items[i - 1]))
                found = process->items[i - 1];
        if ((found != NULL) == negated)
            return NULL;
        first = first != NULL ? first : found;
        condition += length + strspn(condition + length, " &");
    }
    return first;
}

const struct item *process_meets(const struct profile *profile, const struct yaml *condition,
                                 const struct process *process)
{
    condition = for_version(profile, condition);
    const struct item *item = process_has(profile, or_empty(condition->text), process);
    for (uint32_t i = 0; item == NULL && i < condition->count; i++)
        item = process_has(profile, or_empty(condition->entries[i].value->text), process);
    return item;
}

const struct item *profile_finds(const struct profile *profile, const char *key,
                                 const struct process *process, const struct yaml **value)
{
    const struct yaml *list = profile_key(profile, key);
    for (uint32_t i = 0; i < list->count; i++) {
        const struct yaml_entry *e = &list->entries[i];
        const struct item *item
            = process_has(profile, (e->key != NULL ? e->key : e->value)->text, process);
        if (item != NULL && value != NULL)
            *value = e->value;
        if (item != NULL)
            return item;
    }
    return NULL;
}

const char *item_meaning(struct arena *arena, const struct profile *profile,
                         const struct item *item)
{
    const char *rule = spelling_of(profile, item);
    if (*rule == '\0')
        return item->value;
    char *copy = arena_text(arena, item->value, strlen(item->value));
    const bool any_case = strcmp(rule, "any case") == 0, is_path = strcmp(rule, "path") == 0;
    char *to = copy;
    for (const char *at = item->value; *at != '\0'; at++) {
        const bool joins_nothing = to == copy || at[1] == '/' || at[1] == '\0';
        if (!(is_path && *at == '/' && joins_nothing))
            *to++ = (char) (any_case ? tolower((unsigned char) *at) : *at);
    }
    *to = '\0';
    return copy;
}

unsigned evidence_for(const struct profile *profile, const struct process *process)
{
    const struct yaml *hints = profile_key(profile, "hints");
    unsigned sum = 0;
    for (uint32_t i = 0; i < hints->count && sum < EVIDENCE_HINTS; i++)
        sum += process_has(profile, hints->entries[i].value->text, process) != NULL;
    for (uint32_t i = 0; i < process->count; i++) {
        const struct item *item = process->items[i];
        if (strcmp(item->path, "@program") == 0 && profile_has(profile, "programs", item->value))
            sum |= EVIDENCE_PROGRAM;
        if (strcmp(item->path, "@image") == 0
            && profile_has(profile, "images", base_name(item->value)))
            sum |= EVIDENCE_IMAGE;
    }
    return profile_finds(profile, "known_by", process, NULL) != NULL ? sum | EVIDENCE_KEY : sum;
}

bool is_similar_image(const struct profile *profile, const char *image)
{
    const struct yaml *images = profile_key(profile, "images");
    for (uint32_t i = 0; i < images->count; i++)
        if (strstr(image, or_empty(images->entries[i].value->text)) != NULL)
            return true;
    return false;
}

bool starts_two_programs(const struct profile *profile, const struct process *process)
{
    unsigned programs = 0;
    for (uint32_t i = 0; i < process->count; i++)
        programs += strcmp(process->items[i]->path, "@program") == 0
                    && profile_has(profile, "programs", process->items[i]->value);
    return process->kind == PROCESS_CONTAINER && programs > 1;
}

/* ---- Settings ------------------------------------------------------------------------------ */

/* Whether the item stands where the system looks for its settings. */
static bool stands_right(const struct profile *profile, const struct item *item, size_t section)
{
    char text[IMPORT_PATH_MAX];
    if (profile_key(profile, "sections")->count == 0
        || (item->kind >= ITEM_VARIABLE && section == 0))
        return true;
    (void) snprintf(text, sizeof text, "%.*s", (int) section, item->path);
    return profile_has(profile, "sections", text);
}

static bool has_name(const struct profile *profile, const struct item *item, const char *name)
{
    const size_t path = strlen(item->path), length = strlen(name);
    if (is_variable_for(profile, item, name))
        return true;
    if (path < length || strcmp(item->path + path - length, name) != 0)
        return false;
    return path == length ? stands_right(profile, item, 0)
                          : item->path[path - length - 1] == '.'
                                && stands_right(profile, item, path - length - 1);
}

const struct yaml_entry *setting_for(const struct profile *profile, const struct item *item)
{
    const char *meant = NULL;
    for (uint32_t i = 0; i < profile->names->count; i++)
        if (item_is(profile, profile->names->entries[i].key->text, item))
            meant = profile->names->entries[i].value->text;
    for (uint32_t i = 0; i < profile->settings->count; i++) {
        const struct yaml_entry *entry = &profile->settings->entries[i];
        const struct yaml *others = or_nothing(yaml_find(entry->value, "other_names", NULL));
        if (meant != NULL ? strcmp(meant, entry->key->text) == 0
                          : has_name(profile, item, entry->key->text))
            return entry;
        for (uint32_t k = 0; meant == NULL && k < others->count; k++)
            if (has_name(profile, item, others->entries[k].value->text))
                return entry;
    }
    return NULL;
}

const struct yaml_entry *setting_named(const struct profile *profile, const char *name)
{
    for (uint32_t i = 0; i < profile->settings->count; i++)
        if (strcmp(profile->settings->entries[i].key->text, name) == 0)
            return &profile->settings->entries[i];
    return setting_for(profile, &(struct item){name, name, "", .kind = ITEM_FLAG});
}

const struct yaml_entry *misspelt_setting(const struct profile *profile, const struct item *item)
{
    const char *name = item->kind == ITEM_VARIABLE ? without_prefix(profile, item) : item->name;
    for (uint32_t i = 0; name != NULL && item->kind != ITEM_FACT && i < profile->settings->count;
         i++) {
        /* Names with dots, as in Kafka's properties, are whole paths. */
        const char *wanted = profile->settings->entries[i].key->text;
        const char *own
            = strchr(wanted, '.') != NULL && item->kind == ITEM_SETTING ? item->path : name;
        const size_t before = strlen(item->path) - strlen(own);
        if (strcmp(own, wanted) != 0 && nearly_same(own, wanted)
            && (item->kind == ITEM_VARIABLE || stands_right(profile, item, before - (before > 0))))
            return &profile->settings->entries[i];
    }
    return NULL;
}

const char *setting_default(const struct profile *profile, const struct yaml_entry *setting)
{
    return or_empty(
        or_nothing(system_value_of(&profile->system, yaml_find(setting->value, "default", NULL)))
            ->text);
}

const char *setting_unit(const struct yaml_entry *setting)
{
    if (setting_is_size(setting->value))
        return "bytes";
    return or_nothing(yaml_find(setting->value, "unit", NULL))->text;
}
