/* Reads `assumed:`, and finds the guesses that still count. */
#include "scenarios/language/read/assumed.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "scenarios/language/read/catalog.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/units.h"

/* ---- Equal values ---------------------------------------------------------------------------- */

/* To read such a value would add its file to the inputs of the run. */
static bool names_file(const struct yaml *value)
{
    return value->kind == YAML_SCALAR && strstr(value->text, "empirical") != NULL;
}

static bool same_times(const struct reader *r, const struct yaml *a, const struct yaml *b)
{
    struct diagnostics ignored = {0};
    struct reader quiet = *r;
    struct distribution x = {0}, y = {0};
    quiet.diagnostics = &ignored;
    const bool read = !names_file(a) && !names_file(b) && read_distribution(&quiet, a, &x)
                      && read_distribution(&quiet, b, &y);
    r->arena->failed |= ignored.out_of_memory;
    diagnostics_clear(&ignored);
    return read && x.kind == y.kind && x.a == y.a && x.b == y.b;
}

static bool same_numbers(const struct yaml *a, const struct yaml *b)
{
    static bool (*const readers[])(const char *, size_t, uint64_t *, const char **)
        = {read_count, read_rate};
    for (size_t i = 0; i < sizeof readers / sizeof *readers; i++) {
        uint64_t x = 0, y = 0;
        const char *why;
        if (readers[i](a->text, a->length, &x, &why) && readers[i](b->text, b->length, &y, &why))
            return x == y;
    }
    return false;
}

/* `1s` is `1000ms`, `5%` is `0.05`, and the order of keys does not matter. */
static bool same_value(const struct reader *r, const struct yaml *a, const struct yaml *b)
{
    if (a == NULL || b == NULL || a->kind != b->kind)
        return false;
    if (a->kind == YAML_SCALAR)
        return strcasecmp(a->text, b->text) == 0 || same_numbers(a, b) || same_times(r, a, b);
    bool same = a->count == b->count;
    for (uint32_t i = 0; same && i < a->count; i++)
        same = same_value(r, a->entries[i].value,
                          a->kind == YAML_MAP ? yaml_find(b, a->entries[i].key->text, NULL)
                                              : b->entries[i].value);
    return same;
}

/* ---- The setting that an entry names --------------------------------------------------------- */

/* The value at a dotted path such as `3.for`; or NULL. A key can contain dots itself. */
static const struct yaml *value_at(const struct yaml *node, const char *path)
{
    if (node == NULL || *path == '\0')
        return node;
    if (node->kind == YAML_LIST) {
        char *end;
        const unsigned long index = strtoul(path, &end, 10);
        const bool found = end > path && (*end == '.' || *end == '\0') && index < node->count;
        return found ? value_at(node->entries[index].value, end + (*end == '.')) : NULL;
    }
    for (uint32_t i = 0; node->kind == YAML_MAP && i < node->count; i++) {
        const char *key = node->entries[i].key->text;
        const size_t length = strlen(key);
        if (strncmp(path, key, length) == 0 && (path[length] == '.' || path[length] == '\0'))
            return value_at(node->entries[i].value, path + length + (path[length] == '.'));
    }
    return NULL;
}

/* Whether the entry has the value that the scenario gives to the field, or else its default. */
static bool field_has(struct reader *r, const struct field *field, const struct yaml *written,
                      const struct yaml *value)
{
    struct field alone = *field;
    alone.offset = 0;
    const bool typed = field->type != FIELD_ALGORITHM && !names_file(value)
                       && (field->type != FIELD_CHOICE || field->choices != NULL);
    void *ignored = arena_take(r->arena, field_size(field->type));
    if (ignored == NULL || (typed && !read_field(r, &alone, value, ignored)))
        return false;
    return same_value(r, value, written != NULL ? written : default_value(r, field));
}

static void complain_unknown(struct reader *r, const struct yaml *key, const char *part,
                             size_t length, const struct names *names)
{
    const char *nearest = nearest_name(part, length, names->items, names->count);
    complain(r, key,
             nearest == NULL
                 ? "write the keys as for --set, like `network.latency`"
                 : arena_format(r->arena, "did you mean `%.*s%s%.80s`?", (int) (part - key->text),
                                key->text, nearest, part + length),
             "`assumed` names an unknown setting `%.80s`", key->text);
}

/* `name` is a setting of the scenario's system, or an option of its algorithm. */
static bool option_counts(struct reader *r, const struct yaml_entry *entry, const char *name,
                          struct guess *guess)
{
    const struct algorithm *a = r->scenario->algorithm;
    const struct translation *t = r->translation;
    struct names names = {0};
    guess->setting = t != NULL ? setting_called(t, name) : NULL;
    if (t != NULL && guess->setting != NULL) {
        guess->key = arena_format(r->arena, "%s.%s", t->system->name, guess->setting->name);
        return setting_has_value(r, guess->setting, entry->value);
    }
    for (uint32_t i = 0; t != NULL && i < t->setting_count; i++)
        names_add(&names, t->settings[i].name);
    for (uint32_t i = 0; i < a->option_count; i++) {
        if (strcmp(a->options[i].name, name) == 0)
            return field_has(r, &a->options[i],
                             yaml_find(yaml_find(r->root, a->name, NULL), name, NULL),
                             entry->value);
        names_add(&names, a->options[i].name);
    }
    complain_unknown(r, entry->key, name, strlen(name), &names);
    return false;
}

static const char *own_section(const struct reader *r)
{
    return r->translation != NULL ? r->translation->system->name : r->scenario->algorithm->name;
}

/* `path` is the rest of the entry's key, and begins with one of `keys`. */
static bool key_counts(struct reader *r, const struct yaml_entry *entry, const char *path,
                       const struct key_map *keys)
{
    const size_t length = strcspn(path, ".");
    const struct yaml *written = value_at(r->written, entry->key->text);
    struct names names = {0};
    for (const struct key *k = keys->keys; k < keys->keys + keys->count; k++) {
        struct field field = k->field;
        names_add(&names, field.name);
        if (strlen(field.name) != length || strncmp(field.name, path, length) != 0)
            continue;
        if (path[length] == '.')
            return k->inside != NULL ? key_counts(r, entry, path + length + 1, k->inside)
                                     : same_value(r, entry->value, written);
        if (k->inside != NULL) {
            complain(r, entry->key, "write the keys as for --set, like `network.latency`",
                     "`%s` is a section, but `assumed` lists single settings", field.name);
            return false;
        }
        field.type = k->read == read_latency ? FIELD_DISTRIBUTION : field.type;
        /* A system adds its own defaults to the tree. */
        return field_has(r, &field, written != NULL ? written : value_at(r->root, entry->key->text),
                         entry->value);
    }
    if (keys == &scenario_keys) {
        /* A variant or --set may have chosen another algorithm or system. */
        const char *name = arena_text(r->arena, path, length);
        if (name == NULL || catalog_find(name) != NULL || system_exists(name, length)
            || may_stand(r, name))
            return false;
        names_add(&names, own_section(r));
    }
    complain_unknown(r, entry->key, path, length, &names);
    return false;
}

static bool entry_counts(struct reader *r, const struct yaml_entry *entry, struct guess *guess)
{
    const char *key = entry->key->text;
    const size_t length = strcspn(key, ".");
    *guess = (struct guess){key, entry->value, NULL};
    if (strncmp(key, LEFT_OUT_PREFIX, strlen(LEFT_OUT_PREFIX)) == 0)
        return need_kind(r, entry->value, YAML_SCALAR, "a text that says what the setting does");
    if (strlen(own_section(r)) == length && strncmp(key, own_section(r), length) == 0)
        return option_counts(r, entry, key + length + (key[length] == '.'), guess);
    return key_counts(r, entry, key, &scenario_keys);
}

/* ---- The keys -------------------------------------------------------------------------------- */

void read_assumed(struct reader *r, const struct yaml *value, void *)
{
    if (!need_kind(r, value, YAML_MAP, "a mapping like {network.latency: 1ms}")
        || r->scenario->algorithm == NULL)
        return;
    struct guess *guesses = arena_array(r->arena, value->count, sizeof *guesses);
    r->provenance.guesses = guesses;
    for (uint32_t i = 0; guesses != NULL && i < value->count; i++)
        if (entry_counts(r, &value->entries[i], &guesses[r->provenance.guess_count]))
            r->provenance.guess_count++;
}

bool scenario_guesses(const struct scenario *scenario, const char *key)
{
    const struct provenance *p = scenario_provenance(scenario);
    for (uint32_t i = 0; i < p->guess_count; i++)
        if (strcmp(p->guesses[i].key, key) == 0)
            return true;
    return false;
}

bool scenario_faults_are_invented(const struct scenario *scenario)
{
    return scenario_guesses(scenario, "faults");
}
