/* Keys that the reader accepts without reading them: sections of what does not run, and values that
 * `draw` replaces. Each is read by some variant or seed, or is reported here. */
#include <stdio.h>
#include <string.h>

#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/corrections.h"
#include "scenarios/language/read/document.h"
#include "scenarios/language/read/failure_timeout.h"
#include "scenarios/language/read/sections.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/yaml_path.h"
#include "scenarios/language/warnings/look.h"

struct section {
    char name[ADVICE_SETTING_MAX];
};

static struct section section_of_path(const char *path)
{
    struct section s;
    path = path_without_node(path);
    (void) snprintf(s.name, sizeof s.name, "%.*s", (int) strcspn(path, "."), path);
    return s;
}

static const struct scenario_owner *owner_of(const struct look *l)
{
    return (const struct scenario_owner *) l->scenario;
}

/* ---- Sections -------------------------------------------------------------------------------- */

static const char *running_name(const struct look *l)
{
    return *l->scenario->system != '\0' ? l->scenario->system : l->scenario->algorithm->name;
}

/* By the document itself, or by one of its variants. */
static bool is_named(const struct look *l, const char *section)
{
    const struct document *d = owner_of(l)->document;
    for (uint32_t i = 0; i < d->section_count; i++)
        if (strcmp(d->sections[i], section) == 0)
            return true;
    return false;
}

/* A system does not read the section of the algorithm that models it. */
static bool is_read(const struct look *l, const char *section)
{
    const struct translation *t = owner_of(l)->translation;
    const char *own = t != NULL ? t->system->name : l->parts[0].algorithm->name;
    const bool is_guest = l->part_count > 1 && strcmp(l->parts[1].algorithm->name, section) == 0;
    /* inherit_options() reports the options that it leaves out. */
    const bool is_inherited = l->scenario->algorithm->inherits_options && is_named(l, section);
    return strcmp(own, section) == 0 || is_guest || is_inherited;
}

static bool is_unknown(const struct look *l, const char *section)
{
    return !section_is_known(section) && !is_named(l, section);
}

void look_at_unknown_sections(struct look *l)
{
    const struct yaml *map = owner_of(l)->written;
    for (uint32_t i = 0; i < map->count; i++) {
        const struct yaml *key = map->entries[i].key;
        const char *name = key->text;
        if (find_key(&scenario_keys, name) != NULL || !is_unknown(l, name))
            continue;
        if (is_read(l, name))
            is_used(l, key);
        else
            tell_idle(l, key,
                      "`%.80s` has no effect: no key, algorithm, system or loaded plug-in has this "
                      "name",
                      name);
    }
}

/* Then the user knows that the file's other sections are idle. */
static bool is_chosen_per_run(const struct scenario_owner *o)
{
    for (uint32_t i = 0; i < o->making.override_count; i++)
        if (path_chooses_algorithm(o->making.overrides[i].key))
            return true;
    return draws_algorithm(&o->document->draws);
}

/* A file with `failure_timeout` is made to compare the algorithms that have a rule for it. If the
 * running one has a section, too, the user has not taken another one for it. */
static bool is_for_comparison(const struct look *l, const char *section)
{
    const struct yaml *root = owner_of(l)->document->root;
    return yaml_find(root, FAILURE_TIMEOUT_KEY, NULL) != NULL
           && catalog_find(section)->scaled_times != NULL
           && yaml_find(root, running_name(l), NULL) != NULL;
}

void look_at_sections(struct look *l)
{
    const struct yaml *root = owner_of(l)->document->root;
    for (uint32_t i = 0; i < root->count; i++) {
        const struct yaml *key = root->entries[i].key;
        if (catalog_find(key->text) == NULL || is_named(l, key->text))
            continue;
        if (is_read(l, key->text) || is_for_comparison(l, key->text))
            is_used(l, key);
        else if (!is_chosen_per_run(owner_of(l)))
            tell_idle(l, key,
                      "these options have no effect, because this scenario runs `%s`; "
                      "--set algorithm=%s uses them",
                      running_name(l), key->text);
    }
}

/* ---- Options of single nodes ----------------------------------------------------------------- */

static void look_at_service_counts(struct look *l, const struct yaml *at)
{
    const struct scenario *s = l->scenario;
    for (node_id id = 0; id < scenario_node_total(s); id++) {
        const unsigned wanted = s->algorithm->services(s->configs[id]);
        if (wanted == s->services)
            continue;
        const bool is_member = id < s->nodes;
        tell(
            l, at,
            "the options of %c%u ask for %u service%s, but the cluster keeps its %u: a single node "
            "cannot change that number; write the option under `%s`",
            is_member ? 'n' : 's', (is_member ? id : id - s->nodes) + 1, wanted,
            wanted == 1 ? "" : "s", s->services, running_name(l));
        return;
    }
}

/* Differs from ZooKeeper, where each client negotiates the timeout of its session. */
static void look_at_session_timeouts(struct look *l, const struct yaml *at)
{
    const struct scenario *s = l->scenario;
    const struct field *f = option_of(s->algorithm, "session_timeout");
    if (f == NULL || f->type != FIELD_DURATION)
        return;
    const char *server = s->configs[s->nodes];
    for (node_id id = 0; id < s->nodes; id++) {
        const char *client = s->configs[id];
        if (memcmp(client + f->offset, server + f->offset, sizeof(sim_ns)) == 0)
            continue;
        tell(l, at,
             "n%u and s1 differ in `%s`, but the model's servers expire every session after their "
             "own timeout; use the same value on all nodes",
             id + 1, setting_name_of(scenario_translation(s), f->name));
        return;
    }
}

void look_at_overrides(struct look *l)
{
    const struct yaml *at = yaml_find(yaml_find(l->root, "cluster", NULL), "overrides", NULL);
    if (at == NULL || l->scenario->services == 0)
        return;
    look_at_service_counts(l, at);
    look_at_session_timeouts(l, at);
}

/* ---- Changes --------------------------------------------------------------------------------- */

static void look_at_timeout_change(struct look *l, const struct yaml *key)
{
    const struct algorithm *a = l->scenario->algorithm;
    if (failure_timeout_is_overridden(l->root, a, l->scenario->config))
        tell_idle(l, key, "`%s` has no effect, because `%s.%s` overrides it; change that option",
                  key->text, a->name, a->scaled_times->option);
    else
        is_used(l, key);
}

static void look_at_change(struct look *l, const struct yaml *key)
{
    const struct section section = section_of_path(key->text);
    if (is_unknown(l, section.name))
        return;
    const struct translation *t = owner_of(l)->translation;
    if (is_read(l, section.name))
        is_used(l, key);
    else if (t != NULL && strcmp(t->system->algorithm->name, section.name) == 0)
        tell_idle(l, key, "`%.80s` has no effect on a system; write its settings under `%s`",
                  key->text, t->system->name);
    else
        tell_idle(l, key, "`%.80s` has no effect, because this scenario runs `%s`", key->text,
                  running_name(l));
}

/* `levels` of mappings lie between the value and the settings of a node. */
static void look_at_node_changes(struct look *l, const struct yaml *value, unsigned levels)
{
    for (uint32_t i = 0; value->kind == YAML_MAP && i < value->count; i++)
        if (levels > 0)
            look_at_node_changes(l, value->entries[i].value, levels - 1);
        else
            look_at_change(l, value->entries[i].key);
}

/* A swarm draws the options of all algorithms, and its stored runs repeat them as changes. */
void look_at_changes(struct look *l)
{
    const struct scenario_owner *o = owner_of(l);
    for (uint32_t i = 0; i < o->changes.count; i++) {
        const struct change *c = &o->changes.items[i];
        const char *path = c->key->text;
        const bool is_reset = c->value->kind == YAML_MAP && c->value->count == 0;
        if (is_reset || (is_chosen_per_run(o) && draws_path(&o->document->draws, path)))
            continue;
        if (path_is_within(path_without_node(path), "cluster.overrides"))
            look_at_node_changes(l, c->value, strcmp(path, "cluster.overrides") == 0);
        else if (strcmp(path, FAILURE_TIMEOUT_KEY) == 0)
            look_at_timeout_change(l, c->key);
        else
            look_at_change(l, c->key);
    }
}

/* ---- Draws ----------------------------------------------------------------------------------- */

/* Of the file that has this part. A file wins over those with a lower rank. */
static uint32_t rank_of(const struct document *d, const struct yaml *part)
{
    uint32_t rank = 0;
    while (rank < d->bases.count && part->source->text != d->bases.all[rank].root->source->text)
        rank++;
    return rank;
}

static const struct yaml *replaced_value(const struct document *d, const struct yaml *drawn)
{
    return path_chooses_algorithm(drawn->text) ? algorithm_or_system(d->root)
                                               : yaml_at_path(d->root, drawn->text);
}

void look_at_inherited_draws(struct look *l)
{
    const struct scenario_owner *o = owner_of(l);
    for (uint32_t i = 0; i < o->drawn_change_count; i++) {
        const struct change *c = &o->changes.items[i];
        const struct yaml *value = replaced_value(o->document, c->key);
        if (value != NULL && rank_of(o->document, value) > rank_of(o->document, c->key))
            tell(l, value,
                 "this value has no effect, because %.160s draws `%.80s`; to use it, add "
                 "`draw: {%.80s: null}`",
                 c->key->source->name, c->key->text,
                 c->section != NULL ? c->section->text : c->key->text);
    }
}

void look_at_own_draws(struct look *l)
{
    const struct scenario_owner *o = owner_of(l);
    for (uint32_t i = 0; i < o->drawn_change_count; i++) {
        const struct yaml *key = o->changes.items[i].key;
        const struct yaml *value = replaced_value(o->document, key);
        if (value != NULL && rank_of(o->document, value) == rank_of(o->document, key))
            tell(l, value, "this value has no effect, because `draw` sets `%.80s`", key->text);
    }
}
