/* Finds and reads the file of a system. */
#include <stdlib.h>
#include <string.h>

#include "scenarios/language/read/catalog.h"
#include "scenarios/language/samples/samples.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/wording.h"
#include "scenarios/language/text/words.h"
#include "scenarios/language/text/yaml_aliases.h"

static const char *shipped_text(const char *name, size_t length)
{
    for (size_t i = 0; shipped_systems[i] != NULL; i += 2)
        if (strlen(shipped_systems[i]) == length && memcmp(shipped_systems[i], name, length) == 0)
            return shipped_systems[i + 1];
    return NULL;
}

bool system_exists(const char *name, size_t length)
{
    return shipped_text(name, length) != NULL;
}

/* ---- Versions -------------------------------------------------------------------------------- */

int system_compare_versions(const char *a, const char *b)
{
    for (;;) {
        char *a_end, *b_end;
        const long left = strtol(a, &a_end, 10), right = strtol(b, &b_end, 10);
        if (left != right)
            return left < right ? -1 : 1;
        if (*a_end != '.' || *b_end != '.')
            return 0;
        a = a_end + 1;
        b = b_end + 1;
    }
}

bool system_is_older_than(const struct system *system, const char *version)
{
    return system_compare_versions(system->version, version) < 0;
}

/* 3.5 means the newest release of 3.5, so it has reached the key 3.5.30. But it has not reached
 * 3.5.37+, which is for changes that few clusters have yet. */
static bool holds_from(const char *key, const char *version)
{
    const bool needs_patch = strchr(key, '+') != NULL;
    const bool has_patch = strchr(version, '.') != strrchr(version, '.');
    return system_compare_versions(key, version) <= 0 && (has_patch || !needs_patch);
}

const struct yaml *system_value_of(const struct system *system, const struct yaml *value)
{
    const struct yaml *found = value;
    if (value == NULL || value->kind != YAML_MAP)
        return value;
    for (uint32_t i = 0; i < value->count; i++)
        if (i == 0 || holds_from(value->entries[i].key->text, system->version))
            found = value->entries[i].value;
    return found;
}

const char *system_version_with(const struct system *system, const char *option)
{
    const struct yaml *map = yaml_find(yaml_find(system->file, "options", NULL), option, NULL);
    for (uint32_t i = 0; map != NULL && map->kind == YAML_MAP && i < map->count; i++) {
        const struct yaml_entry *entry = &map->entries[i];
        if (entry->value->kind == YAML_SCALAR && strcmp(entry->value->text, "true") == 0)
            return holds_from(entry->key->text, system->version) ? NULL : entry->key->text;
    }
    return NULL;
}

/* Versions between two that the file names are the same as the older one. Beyond these, the
 * nearest one counts. */
static bool choose_version(struct reader *r, const struct yaml *at, const char *wanted,
                           struct system *system)
{
    const struct yaml *versions = yaml_find(system->file, "versions", NULL);
    const uint32_t count = versions != NULL ? versions->count : 0;
    const char *oldest = count > 0 ? versions->entries[0].value->text : "";
    const struct yaml *usual = yaml_find(system->file, "default_version", NULL);
    system->version = count > 0 ? versions->entries[count - 1].value->text : "";
    if (*wanted == '\0' && usual != NULL) {
        at = usual;
        wanted = usual->text;
    }
    if (*wanted == '\0')
        return true;
    if (!is_digit(*wanted)) {
        complain(r, at,
                 count > 0
                     ? arena_format(r->arena, "the versions are %s to %s", oldest, system->version)
                     : arena_format(r->arena, "write `system: %s`; the versions do not differ here",
                                    system->name),
                 "`%s` has no version `%.40s`", system->name, wanted);
        return false;
    }
    if (count > 0 && system_compare_versions(wanted, oldest) < 0) {
        system->version = oldest;
    } else if (count > 0 && system_compare_versions(wanted, system->version) <= 0) {
        system->version = wanted;
        return true;
    }
    struct remark *remark = arena_take(r->arena, sizeof *remark);
    const char *text
        = count > 0
              ? arena_format(r->arena, "Conclave does not know %s %.40s, and uses the rules of %s",
                             system->name, wanted, system->version)
              : arena_format(r->arena, "Conclave uses the same rules for all versions of %s",
                             system->name);
    if (remark == NULL || text == NULL)
        return false;
    *remark = (struct remark){at, text, r->remarks, .is_of_version = true};
    r->remarks = remark;
    return true;
}

struct wording system_wording(const struct system *system)
{
    struct wording wording = {0};
    const struct yaml *terms = yaml_find(system->file, "terms", NULL);
    for (unsigned i = 0; terms != NULL && i < WORDING_COUNT; i++) {
        const struct yaml *own = yaml_find(terms, wording_names[i], NULL);
        if (own != NULL)
            (void) wording_set(&wording, (enum wording_word) i, own->text);
    }
    return wording;
}

/* ---- Files ----------------------------------------------------------------------------------- */

static const struct yaml *need_text(struct reader *r, const struct yaml *file, const char *key)
{
    const struct yaml *value = yaml_find(file, key, NULL);
    if (value == NULL)
        complain(r, file, NULL, "the file of a system needs the key `%s`", key);
    else if (!need_scalar(r, value, "a word"))
        return NULL;
    return value;
}

/* Any other file may hold secrets, which a diagnostic would quote. */
static bool looks_like_a_system(const char *text, size_t length)
{
    static const char key[] = "algorithm";
    for (size_t i = 0; i + sizeof key <= length; i++)
        if ((i == 0 || strchr("\n {,\"'", text[i - 1]) != NULL)
            && memcmp(text + i, key, sizeof key - 1) == 0
            && strchr(": \"'", text[i + sizeof key - 1]) != NULL)
            return true;
    return false;
}

/* Returns NULL after a diagnostic, or if there is no memory. */
static const struct yaml *read_file(struct reader *r, const char *name, const char *text,
                                    size_t length)
{
    struct source *source = arena_take(r->arena, sizeof *source);
    if (source == NULL)
        return NULL;
    *source = (struct source){name, text, length};
    if (!looks_like_a_system(text, length)) {
        diagnostics_add(r->diagnostics, name, 0, 0, NULL, 0, NULL,
                        "this file describes no system: it lacks the key `algorithm`");
        return NULL;
    }
    const struct yaml *file = yaml_read(r->arena, source, 0, r->diagnostics);
    if (file != NULL && file->kind == YAML_MAP)
        file = yaml_without_anchor_keys(r->arena, file, NULL, NULL);
    return file != NULL && system_has_shape(r, file) ? file : NULL;
}

/* `file` is a result of read_file(), so it may be NULL. */
static bool take_file(struct reader *r, const struct yaml *file, struct system *into)
{
    into->file = file;
    if (file == NULL)
        return false;
    const struct yaml *own = need_text(r, into->file, "system");
    const struct yaml *algorithm = need_text(r, into->file, "algorithm");
    if (own == NULL || algorithm == NULL)
        return false;
    into->name = own->text;
    into->algorithm = catalog_find(algorithm->text);
    if (into->algorithm == NULL)
        complain(r, algorithm, "`conclave list algorithms` shows all algorithms",
                 "unknown algorithm `%.80s`", algorithm->text);
    return into->algorithm != NULL;
}

struct kept_system {
    const char *name;
    const struct yaml *file;
    const struct kept_system *next;
};

static const struct yaml *kept_file(const struct reader *r, const char *name)
{
    for (const struct kept_system *k = r->kept_systems; k != NULL; k = k->next)
        if (strcmp(k->name, name) == 0)
            return k->file;
    return NULL;
}

static const struct yaml *read_shipped_file(struct reader *r, const char *name)
{
    const char *text = shipped_text(name, strlen(name));
    const char *file = arena_format(r->arena, "scenarios/systems/%s.yaml", name);
    return text != NULL && file != NULL ? read_file(r, file, text, strlen(text)) : NULL;
}

bool system_keep(struct reader *r, const char *name)
{
    if (!system_exists(name, strlen(name)) || kept_file(r, name) != NULL)
        return true;
    struct kept_system *kept = arena_take(r->arena, sizeof *kept);
    const char *copy = arena_text(r->arena, name, strlen(name));
    const struct yaml *file = read_shipped_file(r, name);
    if (kept == NULL || copy == NULL || file == NULL)
        return false;
    *kept = (struct kept_system){copy, file, r->kept_systems};
    r->kept_systems = kept;
    const struct yaml *instead = yaml_find(file, "instead", NULL);
    for (uint32_t i = 0; instead != NULL && i < instead->count; i++)
        if (!system_keep(r, instead->entries[i].value->text))
            return false;
    return true;
}

static bool read_shipped(struct reader *r, const char *name, struct system *into)
{
    const struct yaml *kept = kept_file(r, name);
    return take_file(r, kept != NULL ? kept : read_shipped_file(r, name), into);
}

bool system_read_shipped(struct reader *r, const char *name, struct system *into)
{
    return read_shipped(r, name, into) && choose_version(r, into->file, "", into);
}

/* Some settings show that an older generation of the system is meant: Kafka with ZooKeeper. The
 * section keeps its name. */
static bool replace_by_setting(struct reader *r, struct system *system)
{
    const struct yaml *instead = yaml_find(system->file, "instead", NULL);
    const struct yaml *section = yaml_find(r->root, system->name, NULL);
    const char *name = system->name;
    for (uint32_t i = 0; instead != NULL && i < instead->count; i++)
        if (yaml_find(section, instead->entries[i].key->text, NULL) != NULL) {
            const bool good = read_shipped(r, instead->entries[i].value->text, system);
            system->name = name;
            return good;
        }
    return true;
}

const char *system_called(struct reader *r, const char *word)
{
    for (size_t i = 0; shipped_systems[i] != NULL; i += 2) {
        struct system system;
        if (is_same_word(shipped_systems[i], word))
            return shipped_systems[i];
        if (!system_read_shipped(r, shipped_systems[i], &system))
            return NULL;
        const struct yaml *others = yaml_find(system.file, "other_names", NULL);
        for (uint32_t k = 0; others != NULL && k < others->count; k++)
            if (is_same_word(others->entries[k].value->text, word))
                return shipped_systems[i];
    }
    return NULL;
}

/* The name of a store can mean its own election, or an application that keeps a lock in it. */
static const char *with_lock_system(struct reader *r, const char *hint, const char *store)
{
    const char *lock = system_called(r, arena_format(r->arena, "%.80s_lock", store));
    if (lock == NULL)
        return hint;
    const char *offer = arena_format(r->arena, "for an application's lock, write `%s`", lock);
    return hint == NULL ? offer : arena_format(r->arena, "%s; %s", hint, offer);
}

static void complain_unknown(struct reader *r, const struct yaml *value, const char *name)
{
    struct names names = {0};
    for (size_t i = 0; shipped_systems[i] != NULL; i += 2)
        names_add(&names, shipped_systems[i]);
    const char *ours = system_called(r, name);
    const char *hint = ours != NULL ? arena_format(r->arena, "the name in Conclave is `%s`", ours)
                                    : did_you_mean(r, name, strlen(name), &names);
    hint = with_lock_system(r, hint, name);
    complain(r, value,
             hint != NULL ? hint
                          : "`conclave list systems` shows all systems; ./FILE.yaml reads your own",
             "unknown system `%.80s`", name);
}

static bool has_its_algorithm(struct reader *r, const struct yaml *value,
                              const struct system *shipped)
{
    if (shipped->algorithm == catalog_find_built_in(shipped->algorithm->name))
        return true;
    complain(r, value, "give yours another name",
             "`%s` needs Conclave's own `%s`, which your plug-in or program replaces",
             shipped->name, shipped->algorithm->name);
    return false;
}

bool system_open(struct reader *r, const struct yaml *value, struct system *into)
{
    const size_t length = strcspn(value->text, " ");
    const char *name = arena_text(r->arena, value->text, length);
    const char *version = value->text + length + strspn(value->text + length, " v");
    if (name == NULL)
        return false;
    if (system_exists(name, length))
        return read_shipped(r, name, into) && has_its_algorithm(r, value, into)
               && replace_by_setting(r, into) && choose_version(r, value, version, into);
    if (strchr(name, '/') == NULL) {
        complain_unknown(r, value, name);
        return false;
    }
    struct slice file;
    const char *path = strncmp(name, "./", 2) == 0 ? name + 2 : name;
    return read_input_file(r, value, path, &file)
           && take_file(r, read_file(r, path, file.text, file.length), into)
           && choose_version(r, value, version, into);
}
