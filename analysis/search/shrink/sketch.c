#include "analysis/search/shrink/sketch.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "scenarios/language/read/absent_store.h"
#include "scenarios/language/read/assumed.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/units.h"
#include "scenarios/language/text/yaml.h"
#include "sim/guest.h"

/* ---- From the document ----------------------------------------------------------------------- */

/* Whether sketch_write() omits this setting, or writes it in its own way. */
static bool is_own(const char *section, const char *key)
{
    static const char *const own[] = {"about",      "duration", "seed",     "runs",    "expect",
                                      "objectives", "draw",     "variants", "assumed", "observed"};
    for (size_t i = 0; i < sizeof own / sizeof *own; i++)
        if (strcmp(section, own[i]) == 0)
            return true;
    return key != NULL && strcmp(section, "cluster") == 0 && strcmp(key, "nodes") == 0;
}

bool sketch_configures(const struct sketch *s, const char *section)
{
    return s->system != NULL ? strcmp(section, s->system) == 0 : sketch_runs(s->scenario, section);
}

/* Whether the section belongs to an algorithm or a system that does not run. A scenario has such
 * sections for its variants and draws. */
static bool is_of_another(const struct sketch *s, const char *section)
{
    const bool has_options
        = catalog_find(section) != NULL || system_exists(section, strlen(section));
    return has_options && !sketch_configures(s, section);
}

/* The overrides of a node, without the options of algorithms that do not run. */
static const struct yaml *overrides_here(struct sketch *s, const struct yaml *options)
{
    struct yaml *kept = arena_array(&s->arena, 1, sizeof *kept);
    struct yaml_entry *entries = arena_array(&s->arena, options->count, sizeof *entries);
    *kept = *options;
    kept->entries = entries;
    kept->count = 0;
    for (uint32_t i = 0; i < options->count; i++) {
        const char *key = options->entries[i].key->text;
        const char *name = arena_text(&s->arena, key, strcspn(key, "."));
        if (!is_of_another(s, name))
            entries[kept->count++] = options->entries[i];
    }
    return kept;
}

static void add_setting(struct sketch *s, struct setting setting, const struct yaml *value)
{
    struct builder b;
    if (is_own(setting.section, setting.key) || yaml_is_empty(value))
        return;
    yaml_write(builder_open(&b, &s->arena), value);
    setting.value = builder_close(&b);
    setting.written = value;
    setting.kept = true;
    s->settings[s->setting_count++] = setting;
}

static void add_entries(struct sketch *s, struct setting setting, const struct yaml *value)
{
    for (uint32_t i = 0; i < value->count; i++) {
        setting.item = value->kind == YAML_LIST;
        setting.entry = setting.item ? NULL : value->entries[i].key->text;
        const struct yaml *below = value->entries[i].value;
        if (strcmp(setting.section, "cluster") == 0 && strcmp(setting.key, "overrides") == 0)
            below = overrides_here(s, below);
        add_setting(s, setting, below);
    }
}

static void add_section(struct sketch *s, const char *section, const struct yaml *value)
{
    struct setting setting = {.section = section};
    if (value->kind == YAML_SCALAR) {
        add_setting(s, setting, value);
        return;
    }
    for (uint32_t i = 0; i < value->count; i++) {
        const struct yaml *below = value->entries[i].value;
        setting.item = value->kind == YAML_LIST;
        setting.key = setting.item ? NULL : value->entries[i].key->text;
        bool opens = !setting.item && below->kind != YAML_SCALAR && below->count > 0;
        if (opens)
            add_entries(s, setting, below);
        else
            add_setting(s, setting, below);
    }
}

bool sketch_runs(const struct scenario *scenario, const char *algorithm)
{
    const struct algorithm *guest = guest_in(scenario->algorithm, scenario->config);
    return strcmp(algorithm, scenario->algorithm->name) == 0
           || (guest != NULL && strcmp(algorithm, guest->name) == 0);
}

/* Whether the algorithm inside another one has its options there, and not in its own section. */
static bool has_its_own(const struct scenario *scenario, const char *algorithm)
{
    const struct algorithm *host = scenario->algorithm;
    if (!sketch_runs(scenario, algorithm) || strcmp(host->name, algorithm) == 0)
        return false;
    const struct yaml *options = yaml_find(scenario_tree(scenario), host->name, NULL);
    const struct yaml *guest = yaml_find(options, guest_field(host)->name, NULL);
    return guest != NULL && guest->kind == YAML_MAP;
}

/* The name of the scenario's system, without a version; or NULL. Unless `takes_own`, a system in a
 * file of the user counts as none, so that the result does not depend on that file. */
static const char *system_of(struct sketch *s, bool takes_own)
{
    const struct yaml *value = yaml_find(scenario_written_tree(s->scenario), "system", NULL);
    const size_t length = value == NULL ? 0 : strcspn(value->text, " ");
    const char *own = s->scenario->system;
    if (value != NULL && system_exists(value->text, length))
        return arena_text(&s->arena, value->text, length);
    return takes_own && *own != '\0' ? arena_text(&s->arena, own, strcspn(own, " ")) : NULL;
}

static size_t count_values(const struct yaml *value)
{
    size_t count = 1;
    for (uint32_t i = 0; value->kind != YAML_SCALAR && i < value->count; i++)
        count += count_values(value->entries[i].value);
    return count;
}

/* Options always stay, so those that were guessed are still guesses. */
static void add_guesses(struct sketch *s)
{
    const struct provenance *provenance = scenario_provenance(s->scenario);
    for (uint32_t i = 0; i < provenance->guess_count; i++) {
        const struct guess *guess = &provenance->guesses[i];
        const char *section = arena_text(&s->arena, guess->key, strcspn(guess->key, "."));
        if (!sketch_configures(s, section))
            continue;
        struct builder b;
        yaml_write(builder_open(&b, &s->arena), guess->value);
        sketch_set(s, "assumed", guess->key, builder_close(&b));
    }
}

static void read_scenario(struct sketch *s, const struct scenario *scenario, uint64_t seed,
                          const char *expectation, bool takes_own_system)
{
    *s = (struct sketch){.scenario = scenario,
                         .nodes = scenario->nodes,
                         .duration = scenario->duration,
                         .seed = seed,
                         .expectation = expectation};
    s->system = system_of(s, takes_own_system);
    const struct yaml *tree
        = s->system != NULL ? scenario_written_tree(scenario) : scenario_tree(scenario);
    s->settings = arena_array(&s->arena, count_values(tree), sizeof *s->settings);
    for (uint32_t i = 0; i < tree->count; i++) {
        const char *section = tree->entries[i].key->text;
        if (!is_of_another(s, section) && !has_its_own(scenario, section))
            add_section(s, section, tree->entries[i].value);
    }
    add_guesses(s);
    if (scenario_ignores_store(scenario)) /* the result has no variants */
        sketch_set(s, IGNORE_STORE_KEY, NULL, "true");
}

void sketch_open(struct sketch *s, const struct scenario *scenario, uint64_t seed,
                 const char *expectation)
{
    read_scenario(s, scenario, seed, expectation, false);
}

void sketch_open_as_written(struct sketch *s, const struct scenario *scenario, uint64_t seed,
                            const char *expectation)
{
    read_scenario(s, scenario, seed, expectation, true);
}

void sketch_free(struct sketch *s)
{
    arena_free(&s->arena);
}

/* ---- Changes -------------------------------------------------------------------------------- */

static bool is_at(const struct setting *setting, const char *section, const char *key)
{
    return strcmp(setting->section, section) == 0
           && (key == NULL || (setting->key != NULL && strcmp(setting->key, key) == 0));
}

void sketch_keep(struct sketch *s, const char *section, const char *key, bool kept)
{
    for (uint32_t i = 0; i < s->setting_count; i++)
        if (is_at(&s->settings[i], section, key))
            s->settings[i].kept = kept;
}

bool sketch_has(const struct sketch *s, const char *section, const char *key)
{
    for (uint32_t i = 0; i < s->setting_count; i++)
        if (s->settings[i].kept && is_at(&s->settings[i], section, key))
            return true;
    return false;
}

/* The new setting goes next to the others of its section, so that they are written together. */
static void insert(struct sketch *s, const char *section, const char *key, bool item,
                   const char *value)
{
    char *text = arena_text(&s->arena, value, strlen(value));
    struct setting *grown
        = arena_array(&s->arena, (size_t) s->setting_count + 1, sizeof *s->settings);
    uint32_t at = s->setting_count;
    for (uint32_t i = 0; i < s->setting_count; i++)
        if (strcmp(s->settings[i].section, section) == 0)
            at = i + 1;
    memcpy(grown, s->settings, at * sizeof *grown);
    grown[at] = (struct setting){section, key, .item = item, .value = text, .kept = true};
    memcpy(grown + at + 1, s->settings + at, (s->setting_count - at) * sizeof *grown);
    s->settings = grown;
    s->setting_count++;
}

void sketch_set(struct sketch *s, const char *section, const char *key, const char *value)
{
    sketch_keep(s, section, key, false);
    insert(s, section, key, false, value);
}

void sketch_add_item(struct sketch *s, const char *section, const char *value)
{
    insert(s, section, NULL, true, value);
}

const char *sketch_last_item(struct sketch *s, const char *section)
{
    const char *last = "";
    for (uint32_t i = 0; i < s->setting_count; i++)
        if (s->settings[i].kept && is_at(&s->settings[i], section, NULL))
            last = s->settings[i].value;
    return arena_format(&s->arena, "[%s]", last);
}

/* Numbers of services follow the numbers of the members. */

static void map_list(struct sketch *s, const struct node_list *from, const node_id *map,
                     uint32_t nodes, struct node_list *to)
{
    node_id *ids = arena_array(&s->arena, from->count, sizeof *ids);
    *to = (struct node_list){.ids = ids};
    for (uint32_t i = 0; i < from->count; i++) {
        node_id id = from->ids[i];
        node_id mapped = id < s->nodes ? map[id] : id - s->nodes + nodes;
        if (mapped != NODE_NONE)
            ids[to->count++] = mapped;
    }
}

static bool is_between_nodes(const struct fault_kind *kind)
{
    return kind->field_count >= 2
           && kind->fields[0].offset == offsetof(struct fault_arguments, from)
           && kind->fields[1].offset == offsetof(struct fault_arguments, to);
}

uint32_t sketch_link_fault(enum fault_effect effect)
{
    uint32_t index = 0;
    while (fault_kinds[index]->effects != (uint32_t) effect
           || !is_between_nodes(fault_kinds[index])) {
        index++;
        sim_assert(fault_kinds[index] != NULL);
    }
    return index;
}

bool sketch_fault_does(const struct sketch_fault *f, enum fault_effect effect)
{
    return f->kept && (fault_kinds[f->kind]->effects & effect) != 0;
}

bool sketch_fault_is_whole(const struct sketch_fault *f)
{
    bool groups = fault_kinds[f->kind]->fields[0].type == FIELD_GROUPS;
    uint32_t empty = 0;
    for (uint32_t i = 0; i < f->list_count; i++)
        empty += f->lists[i].count == 0;
    return groups ? f->ring || empty < f->list_count : empty == 0;
}

void sketch_map_nodes(struct sketch *s, const node_id *map, uint32_t nodes)
{
    for (uint32_t i = 0; i < s->fault_count; i++) {
        struct sketch_fault *f = &s->faults[i];
        struct node_list *lists = arena_array(&s->arena, f->list_count, sizeof *lists);
        for (uint32_t k = 0; k < f->list_count; k++)
            map_list(s, &f->lists[k], map, nodes, &lists[k]);
        f->lists = lists;
        f->kept = f->kept && sketch_fault_is_whole(f);
    }
    s->nodes = nodes;
}

static void *copy_array(struct sketch *s, const void *from, size_t count, size_t size)
{
    void *to = arena_array(&s->arena, count, size);
    if (count > 0)
        memcpy(to, from, count * size);
    return to;
}

struct sketch_copy sketch_remember(struct sketch *s)
{
    return (struct sketch_copy){
        .setting_count = s->setting_count,
        .fault_count = s->fault_count,
        .nodes = s->nodes,
        .duration = s->duration,
        .seed = s->seed,
        .settings = copy_array(s, s->settings, s->setting_count, sizeof *s->settings),
        .faults = copy_array(s, s->faults, s->fault_count, sizeof *s->faults)};
}

void sketch_restore(struct sketch *s, const struct sketch_copy *copy)
{
    s->settings = copy->settings;
    s->setting_count = copy->setting_count;
    s->faults = copy->faults;
    s->fault_count = copy->fault_count;
    s->nodes = copy->nodes;
    s->duration = copy->duration;
    s->seed = copy->seed;
}
