#include "scenarios/language/read/configuration.h"

#include <string.h>

#define NAME_FORM "a flag, a variable or a dotted key"

/* document_extended() removes the key, so this one stands where no base is read. */
void read_configuration(struct reader *r, const struct yaml *value, void *)
{
    complain(r, value, "write it at the top level of the file, beside `extends`",
             "`configuration` has no effect here");
}

static bool has_only_keys(struct reader *r, const struct yaml *map, const char *one,
                          const char *other)
{
    for (uint32_t i = 0; i < map->count; i++) {
        const struct yaml *key = map->entries[i].key;
        if (strcmp(key->text, one) == 0 || strcmp(key->text, other) == 0)
            continue;
        complain(r, key, arena_format(r->arena, "write `%s` or `%s`", one, other),
                 "unknown key `%.60s`", key->text);
        return false;
    }
    return true;
}

static bool has_room(struct reader *r, const struct yaml *at, uint32_t index)
{
    if (index >= CONFIGURATION_ENTRIES_MAX)
        complain(r, at, NULL, "at most %u entries are possible", CONFIGURATION_ENTRIES_MAX);
    return index < CONFIGURATION_ENTRIES_MAX;
}

static bool is_unit(struct reader *r, const struct yaml *unit)
{
    static const char *const units[] = {"ns", "us", "ms", "s", "m", "h"};
    if (!need_scalar(r, unit, "a unit of time"))
        return false;
    for (size_t i = 0; i < sizeof units / sizeof *units; i++)
        if (strcmp(unit->text, units[i]) == 0)
            return true;
    complain(r, unit, "write ns, us, ms, s, m or h", "unknown unit `%.60s`", unit->text);
    return false;
}

static bool add_read(struct reader *r, const struct yaml_entry *e,
                     struct configuration_rules *rules)
{
    struct configuration_read read = {e->key, e->value, NULL};
    if (e->value->kind == YAML_MAP) {
        if (!has_only_keys(r, e->value, "from", "unit"))
            return false;
        read.from = yaml_find(e->value, "from", NULL);
        read.unit = yaml_find(e->value, "unit", NULL);
    }
    if (read.from == NULL) {
        complain(r, e->value, "it takes " NAME_FORM, "missing key `from`");
        return false;
    }
    if (!need_scalar(r, read.from, NAME_FORM) || (read.unit != NULL && !is_unit(r, read.unit)))
        return false;
    uint32_t at = 0;
    while (at < rules->read_count && strcmp(rules->reads[at].setting->text, e->key->text) != 0)
        at++;
    if (!has_room(r, e->key, at))
        return false;
    rules->reads[at] = read;
    rules->read_count += at == rules->read_count;
    return true;
}

static bool add_reads(struct reader *r, const struct yaml *map, struct configuration_rules *rules)
{
    bool good = need_kind(r, map, YAML_MAP, "a mapping such as {nodes: replicaCount}");
    for (uint32_t i = 0; good && i < map->count; i++)
        good = add_read(r, &map->entries[i], rules);
    return good;
}

static bool add_ignored(struct reader *r, const struct yaml *list,
                        struct configuration_rules *rules)
{
    if (!need_kind(r, list, YAML_LIST, "a list such as [--lease-namespace]"))
        return false;
    for (uint32_t i = 0; i < list->count; i++) {
        const struct yaml *name = list->entries[i].value;
        if (!need_scalar(r, name, "a name or a file") || !has_room(r, name, rules->ignored_count))
            return false;
        rules->ignored[rules->ignored_count++] = name->text;
    }
    return true;
}

bool configuration_add(struct reader *r, const struct yaml *root, struct configuration_rules *rules)
{
    const struct yaml *key, *map = yaml_find(root, "configuration", &key);
    if (map == NULL || yaml_is_empty(map))
        return true;
    rules->key = key;
    if (!need_kind(r, map, YAML_MAP, "a mapping with `read` and `ignore`")
        || !has_only_keys(r, map, "read", "ignore"))
        return false;
    const struct yaml *read = yaml_find(map, "read", NULL),
                      *ignore = yaml_find(map, "ignore", NULL);
    if (read != NULL && !add_reads(r, read, rules))
        return false;
    return ignore == NULL || add_ignored(r, ignore, rules);
}

/* A flag needs no quotes. */
static void write_name(FILE *out, const char *name)
{
    const size_t dashes = strspn(name, "-");
    const bool is_plain = name[dashes] != '\0' && name[strspn(name, NAME_LETTERS "-./")] == '\0';
    if (is_plain)
        fputs(name, out);
    else
        yaml_write_text(out, name);
}

static void write_read(FILE *out, const struct configuration_read *read)
{
    write_name(out, read->setting->text);
    fputs(read->unit != NULL ? ": {from: " : ": ", out);
    write_name(out, read->from->text);
    if (read->unit != NULL)
        fprintf(out, ", unit: %s}", read->unit->text);
}

void configuration_write(FILE *out, const struct configuration_rules *rules)
{
    fputs("configuration: {", out);
    for (uint32_t i = 0; i < rules->read_count; i++) {
        fputs(i == 0 ? "read: {" : ", ", out);
        write_read(out, &rules->reads[i]);
    }
    if (rules->read_count > 0)
        fputs(rules->ignored_count > 0 ? "}, " : "}", out);
    for (uint32_t i = 0; i < rules->ignored_count; i++) {
        fputs(i == 0 ? "ignore: [" : ", ", out);
        write_name(out, rules->ignored[i]);
    }
    fputs(rules->ignored_count > 0 ? "]}" : "}", out);
}
