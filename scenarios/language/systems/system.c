/* Translates the settings of a system into the options of its algorithm. Each new value of the tree
 * keeps the place of the setting, so that messages show what the user wrote. */
#include "scenarios/language/systems/system.h"
#include "scenarios/language/read/refusal.h"

#include <string.h>

#include "scenarios/language/systems/size.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/decimal.h"
#include "scenarios/language/text/units.h"

/* ---- Settings -------------------------------------------------------------------------------- */

bool find_setting(void *context, const char *name, size_t length, struct formula_value *value)
{
    struct translation *t = context;
    for (uint32_t i = 0; i < t->setting_count; i++) {
        const struct setting *s = &t->settings[i];
        if (strlen(s->name) != length || memcmp(s->name, name, length) != 0)
            continue;
        *value = s->value;
        if (t->used == NULL && s->given != NULL)
            t->used = s;
        return true;
    }
    return false;
}

static bool is_truth(const char *text)
{
    return strcmp(text, "true") == 0 || strcmp(text, "false") == 0;
}

/* A time without a unit is in the unit of the setting: `election-timeout: 1000`. */
static bool read_time(const struct yaml *value, const char *unit, int64_t *time, const char **why)
{
    struct decimal number;
    size_t rest;
    if (!read_decimal(value->text, value->length, true, &number, &rest, why))
        return false;
    if (rest < value->length)
        return read_signed_duration(value->text, value->length, time, why);
    char text[UNIT_TEXT_MAX];
    if (value->length + strlen(unit) >= sizeof text) {
        *why = "has too many digits";
        return false;
    }
    (void) snprintf(text, sizeof text, "%s%s", value->text, unit);
    return read_signed_duration(text, strlen(text), time, why);
}

/* The default shows whether the setting is a time, a number, true or false, or a word. */
static bool read_setting(struct translation *t, struct setting *s, const struct yaml *value)
{
    const struct yaml *unit = yaml_find(s->spec, "unit", NULL);
    const struct yaml *standard = system_value_of(t->system, yaml_find(s->spec, "default", NULL));
    const char *why = NULL;
    uint64_t count = 0;
    if (!need_scalar(t->reader, value, "a single value"))
        return false;
    if (setting_is_size(s->spec))
        return size_read(t, s, value);
    s->value = (struct formula_value){FORMULA_WORD, 0, value->text};
    if (unit != NULL) {
        s->value.kind = FORMULA_TIME;
        (void) read_time(value, unit->text, &s->value.number, &why);
    } else if (standard != NULL && is_truth(standard->text)) {
        const struct field truth = {.name = s->name, .type = FIELD_BOOL};
        bool yes = false;
        if (!read_field(t->reader, &truth, value, &yes))
            return false;
        s->value.text = yes ? "true" : "false";
    } else if (standard != NULL && is_digit(standard->text[0])) {
        s->value.kind = FORMULA_NUMBER;
        const struct yaml *is_signed = yaml_find(s->spec, "signed", NULL);
        const size_t sign = is_signed != NULL && strcmp(is_signed->text, "true") == 0
                            && (value->text[0] == '-' || value->text[0] == '+');
        if (read_count(value->text + sign, value->length - sign, &count, &why) && count > INT64_MAX)
            why = "is too large";
        else
            s->value.number = value->text[0] == '-' ? -(int64_t) count : (int64_t) count;
    }
    if (why != NULL)
        complain(t->reader, value, range_hint(t->reader, value, why), "`%s`: `%.80s` %s", s->name,
                 value->text, why);
    return why == NULL;
}

bool setting_has_value(struct reader *r, const struct setting *setting, const struct yaml *value)
{
    struct translation t = {.reader = r, .system = r->translation->system};
    struct setting other = *setting;
    return read_setting(&t, &other, value)
           && (other.value.kind == FORMULA_WORD ? strcmp(other.value.text, setting->value.text) == 0
                                                : other.value.number == setting->value.number);
}

static bool begin_settings(struct translation *t)
{
    const struct yaml *specs = yaml_find(t->system->file, "settings", NULL);
    const uint32_t count = specs != NULL ? specs->count : 0;
    t->settings = arena_array(t->reader->arena, count, sizeof *t->settings);
    if (t->settings == NULL)
        return false;
    for (uint32_t i = 0; i < count; i++) {
        struct setting *s = &t->settings[t->setting_count++];
        *s = (struct setting){.spec = specs->entries[i].value, .name = specs->entries[i].key->text};
        const struct yaml *value = system_value_of(t->system, yaml_find(s->spec, "default", NULL));
        if (value == NULL)
            complain(t->reader, s->spec, NULL, "the setting `%s` needs a `default`", s->name);
        if (value == NULL || !read_setting(t, s, value))
            return false;
    }
    return true;
}

/* ---- Options --------------------------------------------------------------------------------- */

static const struct yaml *text_at(struct reader *r, const struct yaml *place, const char *text)
{
    struct yaml *node = arena_take(r->arena, sizeof *node);
    if (node == NULL || text == NULL)
        return NULL;
    *node = *place;
    node->kind = YAML_SCALAR;
    node->text = text;
    node->length = strlen(text);
    return node;
}

/* Calculates the options from the settings. `place` is where the scenario names the system. If
 * `given_only`, only options that depend on a given setting come out. */
static bool translate(struct translation *t, const struct yaml *place, const char *prefix,
                      bool given_only)
{
    const struct yaml *options = yaml_find(t->system->file, "options", NULL);
    const struct formula_names names = {find_setting, t};
    for (uint32_t i = 0; options != NULL && i < options->count; i++) {
        const struct yaml_entry *entry = &options->entries[i];
        const struct yaml *value = system_value_of(t->system, entry->value);
        const char *why;
        t->used = NULL;
        const char *text = formula_fill(t->reader->arena, value->text, &names, &why);
        if (why != NULL && t->used != NULL)
            complain(t->reader, t->used->given, NULL, "`%s: %.80s` does not fit: %s",
                     t->used->given_name, t->used->given->text, why);
        else if (why != NULL)
            complain(t->reader, value, NULL, "%s", why);
        if (text == NULL)
            return false;
        if (option_is_replaced(t, entry->key->text))
            continue;
        if (given_only && (t->used == NULL || cluster_keeps_option(t, entry->key->text)))
            continue;
        const struct yaml *at = t->used != NULL ? t->used->given : place;
        t->origins[t->option_count] = t->used;
        t->options[t->option_count++] = (struct yaml_entry){
            text_at(t->reader, at,
                    arena_format(t->reader->arena, "%s%s", prefix, entry->key->text)),
            text_at(t->reader, at, text)};
    }
    return !t->reader->arena->failed;
}

/* The text, with the settings spelt as in the scenario. */
static const char *as_spelt(const struct translation *t, const char *text)
{
    for (uint32_t i = 0; i < t->setting_count; i++) {
        const struct setting *s = &t->settings[i];
        const char *at = s->given != NULL ? strstr(text, s->name) : NULL;
        const char *spelt = at == NULL
                                ? NULL
                                : arena_format(t->reader->arena, "%.*s%s%s", (int) (at - text),
                                               text, s->given_name, at + strlen(s->name));
        text = spelt != NULL ? spelt : text;
    }
    return text;
}

/* Complains if the system would refuse the settings. */
static bool check_settings(struct translation *t, const struct yaml *place)
{
    const struct yaml *refuses = yaml_find(t->system->file, "refuses", NULL);
    const struct formula_names names = {find_setting, t};
    for (uint32_t i = 0; refuses != NULL && i < refuses->count; i++) {
        const struct yaml *rule = refuses->entries[i].value;
        const struct yaml *condition = yaml_find(rule, "if", NULL);
        const struct yaml *because = yaml_find(rule, "because", NULL);
        const char *why = "a rule needs the keys `if` and `because`";
        t->used = NULL;
        const bool refused = condition != NULL && because != NULL
                             && formula_is_true(condition->text, &names, &why);
        if (why != NULL)
            complain(t->reader, rule, NULL, "%s", why);
        else if (refused)
            complain(t->reader, t->used != NULL ? t->used->given : place, NULL,
                     "%s refuses this: %s", t->system->name, as_spelt(t, because->text));
        if (why != NULL || refused)
            return false;
    }
    return true;
}

/* ---- Sections -------------------------------------------------------------------------------- */

static const struct field *option_of(const struct translation *t, const char *name)
{
    const struct algorithm *a = t->system->algorithm;
    for (uint32_t i = 0; i < a->option_count; i++)
        if (strcmp(a->options[i].name, name) == 0)
            return &a->options[i];
    return NULL;
}

struct setting *setting_called(const struct translation *t, const char *name)
{
    for (uint32_t i = 0; i < t->setting_count; i++) {
        const struct yaml *others = yaml_find(t->settings[i].spec, "other_names", NULL);
        if (strcmp(t->settings[i].name, name) == 0)
            return &t->settings[i];
        for (uint32_t k = 0; others != NULL && k < others->count; k++)
            if (strcmp(others->entries[k].value->text, name) == 0)
                return &t->settings[i];
    }
    return NULL;
}

static bool complain_twice(struct translation *t, const struct yaml *key, const char *name)
{
    complain(t->reader, key, "remove one of them", "`%s` and `%s` set the same thing", key->text,
             name);
    return false;
}

static void complain_unknown(struct translation *t, const struct yaml *key, const char *name)
{
    struct names names = {0};
    for (uint32_t i = 0; i < t->setting_count; i++)
        names_add(&names, t->settings[i].name);
    for (uint32_t i = 0; i < t->system->algorithm->option_count; i++)
        names_add(&names, t->system->algorithm->options[i].name);
    complain(t->reader, key, did_you_mean(t->reader, name, strlen(name), &names),
             "`%s` has no setting `%.80s`", t->system->name, name);
}

/* Reads the settings of a section. Returns the options of the algorithm that are among them, as a
 * mapping in `direct`. */
static bool take_settings(struct translation *t, const struct yaml *section, struct yaml *direct)
{
    bool good = true;
    struct yaml_entry *entries = arena_array(t->reader->arena, section->count, sizeof *entries);
    if (entries == NULL)
        return false;
    *direct = *section;
    direct->entries = entries;
    direct->count = 0;
    for (uint32_t i = 0; i < section->count; i++) {
        const struct yaml_entry *entry = &section->entries[i];
        struct setting *setting = setting_called(t, entry->key->text);
        if (setting != NULL) {
            if (setting->given != NULL)
                return complain_twice(t, entry->key, setting->given_name);
            setting->given = entry->value;
            setting->given_name = entry->key->text;
            good &= read_setting(t, setting, entry->value);
        } else if (option_of(t, entry->key->text) != NULL) {
            entries[direct->count++] = *entry;
        } else {
            complain_unknown(t, entry->key, entry->key->text);
            good = false;
        }
    }
    return good;
}

/* Adds the options that the scenario sets by their own names. */
static bool add_direct(struct translation *t, const struct yaml *direct, const char *prefix)
{
    const uint32_t translated = t->option_count;
    for (uint32_t i = 0; i < direct->count; i++) {
        const struct yaml_entry *entry = &direct->entries[i];
        const char *name = arena_format(t->reader->arena, "%s%s", prefix, entry->key->text);
        uint32_t at = 0;
        while (name != NULL && at < translated && strcmp(t->options[at].key->text, name) != 0)
            at++;
        if (name == NULL)
            return false;
        if (at < translated && t->origins[at] != NULL)
            return complain_twice(t, entry->key, t->origins[at]->given_name);
        at = at < translated ? at : t->option_count++;
        t->options[at] = (struct yaml_entry){text_at(t->reader, entry->key, name), entry->value};
        if (t->options[at].key == NULL)
            return false;
    }
    return true;
}

static struct yaml *map_of(struct reader *r, const struct yaml *place, struct yaml_entry *entries,
                           uint32_t count)
{
    struct yaml *map = arena_take(r->arena, sizeof *map);
    /* After any failed allocation, a key or a value of the entries may be NULL. */
    if (map == NULL || entries == NULL || r->arena->failed)
        return NULL;
    *map = *place;
    map->kind = YAML_MAP;
    map->entries = entries;
    map->count = count;
    return map;
}

/* Turns a section in the system's words into one in the algorithm's, whose keys begin with
 * `prefix`. If `given_only`, only what the section mentions comes out. */
static const struct yaml *translate_section(struct translation *t, const struct yaml *section,
                                            const struct yaml *place, const char *prefix,
                                            bool given_only)
{
    const struct yaml *options = yaml_find(t->system->file, "options", NULL);
    const uint32_t most = (options != NULL ? options->count : 0) + section->count;
    struct yaml direct;
    t->options = arena_array(t->reader->arena, most, sizeof *t->options);
    t->origins = arena_array(t->reader->arena, most, sizeof *t->origins);
    t->option_count = 0;
    if (t->options == NULL || t->origins == NULL || !take_settings(t, section, &direct)
        || !check_settings(t, place) || !translate(t, place, prefix, given_only)
        || !add_direct(t, &direct, prefix))
        return NULL;
    return map_of(t->reader, place, t->options, t->option_count);
}

/* ---- Settings of single nodes ---------------------------------------------------------------- */

/* Splits the settings of a node into those of the system, without the system's name, and others. */
static bool split_node(struct translation *t, const struct yaml *node, struct yaml_entry *own,
                       uint32_t *own_count, struct yaml_entry *others, uint32_t *other_count)
{
    const size_t length = strlen(t->system->name);
    for (uint32_t i = 0; i < node->count; i++) {
        const struct yaml_entry *entry = &node->entries[i];
        sim_assert(entry->key != NULL);
        const char *key = entry->key->text;
        if (strncmp(key, t->system->name, length) != 0 || key[length] != '.') {
            others[(*other_count)++] = *entry;
            continue;
        }
        own[*own_count].key = text_at(t->reader, entry->key, key + length + 1);
        own[*own_count].value = entry->value;
        if (own[(*own_count)++].key == NULL)
            return false;
    }
    return true;
}

/* Makes `etcd: {a: 1}` out of a node's settings to `etcd.a: 1`. An `etcd.a` of --set wins. */
static const struct yaml *flattened(struct translation *t, const struct yaml *node)
{
    uint32_t count = node->count, at = 0;
    const struct yaml *section = yaml_find(node, t->system->name, NULL);
    if (section == NULL || section->kind != YAML_MAP)
        return node;
    count += section->count;
    struct yaml_entry *entries = arena_array(t->reader->arena, count, sizeof *entries);
    for (uint32_t i = 0; entries != NULL && i < node->count; i++)
        if (node->entries[i].value != section)
            entries[at++] = node->entries[i];
    for (uint32_t i = 0; entries != NULL && i < section->count; i++) {
        const struct yaml *key = section->entries[i].key;
        const char *path = arena_format(t->reader->arena, "%s.%s", t->system->name, key->text);
        if (path == NULL || !yaml_is_from_set(yaml_find(node, path, NULL)))
            entries[at++]
                = (struct yaml_entry){text_at(t->reader, key, path), section->entries[i].value};
    }
    return map_of(t->reader, node, entries, at);
}

/* Raises *keep_alive to the node's own. */
static const struct yaml *translate_node(struct translation *t, const struct yaml *node,
                                         sim_ns *keep_alive)
{
    const struct yaml *all = flattened(t, node);
    if (all == NULL)
        return NULL;
    struct yaml_entry *own = arena_array(t->reader->arena, all->count, sizeof *own);
    struct yaml_entry *others = arena_array(t->reader->arena, all->count, sizeof *others);
    struct setting *cluster = t->settings;
    uint32_t own_count = 0, other_count = 0;
    t->settings = arena_array(t->reader->arena, t->setting_count, sizeof *t->settings);
    if (own == NULL || others == NULL || t->settings == NULL
        || !split_node(t, all, own, &own_count, others, &other_count))
        return NULL;
    for (uint32_t i = 0; i < t->setting_count; i++) {
        t->settings[i] = cluster[i];
        t->settings[i].given = NULL;
    }
    const struct yaml *section = map_of(t->reader, node, own, own_count);
    const char *prefix = arena_format(t->reader->arena, "%s.", t->system->algorithm->name);
    const struct yaml *options = section != NULL && prefix != NULL
                                     ? translate_section(t, section, node, prefix, true)
                                     : NULL;
    if (options != NULL && !remark_node_effects(t))
        return NULL;
    const sim_ns own_keep_alive = options != NULL ? system_keep_alive(t) : 0;
    if (own_keep_alive > *keep_alive)
        *keep_alive = own_keep_alive;
    t->settings = cluster;
    if (options == NULL)
        return NULL;
    struct yaml_entry *entries
        = arena_array(t->reader->arena, (size_t) other_count + options->count, sizeof *entries);
    if (entries == NULL)
        return NULL;
    memcpy(entries, others, other_count * sizeof *entries);
    memcpy(entries + other_count, options->entries, options->count * sizeof *entries);
    return map_of(t->reader, node, entries, other_count + options->count);
}

/* ---- The tree -------------------------------------------------------------------------------- */

/* A copy of the mapping in which `key` has another value. A new key gets the place `at`. */
static const struct yaml *with(struct reader *r, const struct yaml *map, const char *key,
                               const struct yaml *at, const struct yaml *value)
{
    struct yaml_entry *entries = arena_array(r->arena, (size_t) map->count + 1, sizeof *entries);
    uint32_t i = 0;
    if (entries == NULL || value == NULL)
        return NULL;
    memcpy(entries, map->entries, map->count * sizeof *entries);
    while (i < map->count && strcmp(entries[i].key->text, key) != 0)
        i++;
    if (i == map->count)
        entries[i].key = text_at(r, at, key);
    entries[i].value = value;
    return map_of(r, map, entries, i == map->count ? i + 1 : map->count);
}

static const struct yaml *translate_overrides(struct translation *t, const struct yaml *root,
                                              sim_ns *keep_alive)
{
    const struct yaml *cluster = yaml_find(root, "cluster", NULL);
    const struct yaml *overrides = yaml_find(cluster, "overrides", NULL);
    t->overrides = overrides;
    for (uint32_t i = 0; overrides != NULL && overrides->kind == YAML_MAP && i < overrides->count;
         i++) {
        const struct yaml_entry *node = &overrides->entries[i];
        if (node->value->kind != YAML_MAP)
            continue;
        overrides = with(t->reader, overrides, node->key->text, node->key,
                         translate_node(t, node->value, keep_alive));
        if (overrides == NULL)
            return NULL;
    }
    if (overrides == NULL)
        return root;
    return with(t->reader, root, "cluster", root,
                with(t->reader, cluster, "overrides", cluster, overrides));
}

/* What the system needs from the network, where the scenario says nothing else. All nodes share
 * one `keep_alive`. It is the longest of theirs, so that none gives up before its own timeout. */
static const struct yaml *add_network(struct translation *t, const struct yaml *root,
                                      const struct yaml *place, sim_ns keep_alive_of_nodes)
{
    const struct yaml *needs = yaml_find(t->system->file, "network", NULL);
    const struct yaml *network = yaml_find(root, "network", NULL);
    if (network == NULL || yaml_is_empty(network))
        network = map_of(t->reader, place, arena_take(t->reader->arena, 1), 0);
    if (needs == NULL || network == NULL || network->kind != YAML_MAP)
        return root;
    const struct formula_names names = {find_setting_or_option, t};
    for (uint32_t i = 0; network != NULL && i < needs->count; i++) {
        const char *key = needs->entries[i].key->text, *why;
        const struct yaml *value = system_value_of(t->system, needs->entries[i].value);
        if (yaml_find(network, key, NULL) != NULL)
            continue;
        const char *text = formula_fill(t->reader->arena, value->text, &names, &why);
        if (why != NULL) {
            complain(t->reader, value, NULL, "%s", why);
        } else if (strcmp(key, "keep_alive") == 0 && keep_alive_of_nodes > system_keep_alive(t)) {
            char longest[UNIT_TEXT_MAX];
            write_duration(longest, keep_alive_of_nodes);
            text = arena_format(t->reader->arena, "%s", longest);
        }
        network = with(t->reader, network, key, place, text_at(t->reader, place, text));
    }
    return with(t->reader, root, "network", place, network);
}

/* The system's price of a change of leader, where the scenario names none. The value keeps its
 * place in the system's file, so that an error is reported there. */
static const struct yaml *add_price(struct translation *t, const struct yaml *root)
{
    static const char key[] = "leader_change_cost";
    const struct yaml *time = yaml_find(yaml_find(t->system->file, key, NULL), "time", NULL);
    if (time == NULL || yaml_find(root, key, NULL) != NULL)
        return root;
    return with(t->reader, root, key, t->place, system_value_of(t->system, time));
}

/* Puts the default that holds for this cluster into the system's `acknowledged_by`. */
static bool settle_acknowledgement(struct translation *t, struct system *system)
{
    struct reader *r = t->reader;
    const struct yaml *rule = yaml_find(system->file, "acknowledged_by_leader_if", NULL);
    const struct yaml *nodes = yaml_find(yaml_find(r->root, "cluster", NULL), "nodes", NULL);
    const char *why;
    uint64_t count;
    /* The reader of `cluster` reports a wrong number. */
    if (rule == NULL || nodes == NULL || nodes->kind != YAML_SCALAR
        || !read_count(nodes->text, nodes->length, &count, &why))
        return true;
    if (system_finds_true(t, rule->text, (struct surroundings){0, (uint32_t) count}, &why))
        system->file = with(r, system->file, "acknowledged_by", rule, text_at(r, rule, "leader"));
    if (why != NULL)
        complain(r, rule, NULL, "%s", why);
    return why == NULL && !r->arena->failed;
}

static bool read_restart(struct translation *t)
{
    const struct field field = {.name = "restarts_after", .type = FIELD_DURATION};
    const struct yaml *value = yaml_find(t->system->file, field.name, NULL);
    return value == NULL || read_field(t->reader, &field, value, &t->restarts_after);
}

/* Reports a wrong formula in the vendor's advice before anybody relies on it. */
static bool check_advice(struct translation *t)
{
    const char *why, *softly;
    const struct yaml *advice = yaml_find(t->system->file, "advice", NULL);
    system_judge(t, "if", (struct surroundings){MILLISECOND, 3}, NULL, NULL, &why);
    system_judge(t, "differs", (struct surroundings){MILLISECOND, 3}, NULL, NULL, &softly);
    why = why != NULL ? why : softly;
    if (why != NULL)
        complain(t->reader, advice, NULL, "%s", why);
    return why == NULL;
}

/* The name with the version that the scenario gives, also for `./cockroach.yaml 23`. */
static const char *title_of(struct reader *r, const char *text, const struct system *system)
{
    const char *version = text + strcspn(text, " ");
    if (strchr(text, '/') == NULL)
        return text;
    const char *title = arena_format(r->arena, "%s%s", system->name, version);
    return title != NULL ? title : text;
}

bool resolve_system(struct reader *r)
{
    const struct yaml *name = yaml_find(r->root, "system", NULL);
    if (name == NULL)
        return true;
    struct system *system = arena_take(r->arena, sizeof *system);
    struct translation *t = arena_take(r->arena, sizeof *t);
    if (system == NULL || t == NULL || !need_scalar(r, name, "the name of a system")
        || !system_open(r, name, system))
        return false;
    r->own_priorities = yaml_find(system->file, "priorities", NULL) != NULL;
    *t = (struct translation){.reader = r, .system = system, .place = name};
    const char *algorithm = system->algorithm->name;
    const struct yaml *section = yaml_find(r->root, system->name, NULL), *key;
    if (strcmp(algorithm, system->name) != 0 && yaml_find(r->root, algorithm, &key) != NULL
        && !may_stand(r, algorithm)) {
        complain(r, key, arena_format(r->arena, "write them under `%s`", system->name),
                 "these are options of `%s`, but this scenario runs `%s`", algorithm, system->name);
        return false;
    }
    if (section == NULL || yaml_is_empty(section))
        section = map_of(r, name, arena_take(r->arena, 1), 0);
    if (section == NULL || !need_kind(r, section, YAML_MAP, "a mapping of settings")
        || !begin_settings(t))
        return false;
    t->section = section;
    const struct yaml *options = translate_section(t, section, name, "", false);
    if (options != NULL
        && (!remark_effects(t) || !check_advice(t) || !read_restart(t)
            || !settle_acknowledgement(t, system)))
        return false;
    sim_ns keep_alive = 0;
    const struct yaml *root = options != NULL ? translate_overrides(t, r->root, &keep_alive) : NULL;
    root = root != NULL ? add_network(t, root, name, keep_alive) : NULL;
    root = root != NULL ? add_price(t, root) : NULL;
    root = root != NULL ? yaml_without(r->arena, root, "system") : NULL;
    root = root != NULL ? yaml_without(r->arena, root, system->name) : NULL;
    root = root != NULL ? with(r, root, algorithm, name, options) : NULL;
    root = root != NULL ? with(r, root, "algorithm", name, text_at(r, name, algorithm)) : NULL;
    if (root == NULL)
        return false;
    r->root = root;
    t->reader = NULL;
    r->translation = t;
    r->scenario->system = title_of(r, name->text, system);
    r->scenario->wording = system_wording(system);
    return true;
}
