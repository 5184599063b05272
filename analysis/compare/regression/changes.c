/* Lists the settings in which the old and the new runs of a variant differ. */
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/compare/regression/regression.h"
#include "analysis/runner/stored_text.h"
#include "scenarios/language/read/inputs.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/yaml.h"

/* These keys change no run and no check. The tree already has the settings of its variant. */
static const char *const ignored[]
    = {"scenario", "about", "seed", "runs", "variants", "assumed", "observed"};

struct walk {
    struct arena *arena;
    struct regression_variant *variant;
    const struct yaml *draws[SIDE_COUNT]; /* or NULL */
};

/* A drawn value depends on the seed; a change of its choices shows below `draw`. */
static bool is_ignored(const struct walk *w, const char *key)
{
    for (size_t i = 0; i < sizeof ignored / sizeof *ignored; i++)
        if (strcmp(key, ignored[i]) == 0)
            return true;
    return yaml_find(w->draws[SIDE_OLD], key, NULL) != NULL
           && yaml_find(w->draws[SIDE_NEW], key, NULL) != NULL;
}

static const char *text_of(struct arena *arena, const struct yaml *value)
{
    if (value == NULL)
        return NULL;
    if (value->kind == YAML_SCALAR)
        return arena_format(arena, "%s", value->text);
    struct builder text;
    yaml_write(builder_open(&text, arena), value);
    return builder_close(&text);
}

static bool is_map_or_absent(const struct yaml *value)
{
    return value == NULL || value->kind == YAML_MAP;
}

static void compare_values(struct walk *w, const char *key, const struct yaml *old,
                           const struct yaml *new);

static const char *key_below(struct walk *w, const char *key, const char *name)
{
    return arena_format(w->arena, "%s%s%s", key, *key == '\0' ? "" : ".", name);
}

static void compare_maps(struct walk *w, const char *key, const struct yaml *old,
                         const struct yaml *new)
{
    for (uint32_t i = 0; new != NULL &&i < new->count; i++) {
        const char *name = new->entries[i].key->text;
        compare_values(w, key_below(w, key, name), yaml_find(old, name, NULL),
                       new->entries[i].value);
    }
    for (uint32_t i = 0; old != NULL && i < old->count; i++) {
        const char *name = old->entries[i].key->text;
        if (yaml_find(new, name, NULL) == NULL)
            compare_values(w, key_below(w, key, name), old->entries[i].value, NULL);
    }
}

/* Lists of different lengths count as one value, because their entries need not correspond. */
static void compare_values(struct walk *w, const char *key, const struct yaml *old,
                           const struct yaml *new)
{
    if (is_ignored(w, key))
        return;
    const struct yaml *alone = old == NULL ? new : new == NULL ? old : NULL;
    const bool is_empty = alone != NULL && alone->count == 0; /* `{}` can turn a part on */
    if (is_map_or_absent(old) && is_map_or_absent(new) && !is_empty) {
        compare_maps(w, key, old, new);
        return;
    }
    const bool has_both = old != NULL && new != NULL;
    if (has_both && old->kind == YAML_LIST && new->kind == YAML_LIST && old->count == new->count) {
        for (uint32_t i = 0; i < new->count; i++)
            compare_values(w, arena_format(w->arena, "%s.%u", key, i), old->entries[i].value,
                           new->entries[i].value);
        return;
    }
    const struct regression_change change
        = {key, {[SIDE_OLD] = text_of(w->arena, old), [SIDE_NEW] = text_of(w->arena, new)}};
    if (!has_both || strcmp(change.values[SIDE_OLD], change.values[SIDE_NEW]) != 0)
        ARRAY_APPEND(w->arena, w->variant->changes, w->variant->change_count, change);
}

static const char *next_line(const char *line)
{
    line += strcspn(line, "\n");
    return *line == '\n' ? line + 1 : line;
}

/* A file of samples or a plug-in can change while the scenario stays. See GROUP_INPUTS. */
static void compare_inputs(struct regression *r, struct regression_variant *v)
{
    const char *inputs[SIDE_COUNT];
    for (unsigned side = 0; side < SIDE_COUNT; side++)
        inputs[side] = r->groups[side].groups[v->runs[side].group].texts[GROUP_INPUTS];
    for (const char *line = inputs[SIDE_NEW]; *line != '\0'; line = next_line(line)) {
        char *path = arena_format(&r->arena, "%.*s", (int) strcspn(line, "\n"), line);
        char *sign = strrchr(path, '=');
        if (sign == NULL)
            continue;
        const size_t prefix = (size_t) (sign - path) + 1;
        const char *old = inputs[SIDE_OLD];
        while (*old != '\0' && strncmp(old, path, prefix) != 0)
            old = next_line(old);
        if (*old == '\0' || strncmp(old, path, strlen(path)) == 0)
            continue; /* a new path shows in its setting */
        *sign = '\0';
        old += prefix;
        const struct regression_change change
            = {path,
               {[SIDE_OLD] = arena_format(&r->arena, "digest %.*s", (int) strcspn(old, "\n"), old),
                [SIDE_NEW] = arena_format(&r->arena, "digest %s", sign + 1)}};
        ARRAY_APPEND(&r->arena, v->changes, v->change_count, change);
    }
}

/* NULL if the scenario does not read that file. */
static const char *digest_in(const struct scenario *scenario, const char *path)
{
    for (const struct shared_input *s = scenario_shared_inputs(scenario); s != NULL; s = s->next)
        if (strcmp(s->path, path) == 0)
            return s->digest;
    return NULL;
}

/* NULL if it is invalid without them. */
static struct scenario *without_faults(const struct scenario *scenario)
{
    static const struct override none[]
        = {{"faults", "null"}, {"chaos", "null"}, {"steps", "null"}};
    struct diagnostics wrong = {0};
    struct scenario *rest = scenario_changed(scenario, none, sizeof none / sizeof *none, &wrong);
    diagnostics_clear(&wrong);
    return rest;
}

struct regression_data regression_compare_data(const struct scenario *old,
                                               const struct scenario *new)
{
    struct regression_data d = {0};
    if (strcmp(old->inputs, new->inputs) == 0)
        return d;
    struct scenario *before = without_faults(old), *now = without_faults(new);
    d.in_settings = before == NULL || now == NULL || strcmp(before->inputs, now->inputs) != 0;
    for (const struct shared_input *s = scenario_shared_inputs(new); s != NULL; s = s->next) {
        const char *earlier = digest_in(old, s->path);
        const bool is_edited = earlier != NULL && strcmp(earlier, s->digest) != 0;
        d.in_faults |= is_edited && (now == NULL || digest_in(now, s->path) == NULL);
    }
    scenario_free(before);
    scenario_free(now);
    return d;
}

void regression_list_changes(struct arena *arena, const struct scenario *old,
                             const struct scenario *new, struct regression_variant *v)
{
    const struct yaml *before = scenario_written_tree(old), *now = scenario_written_tree(new);
    struct walk w = {arena, v, {yaml_find(before, "draw", NULL), yaml_find(now, "draw", NULL)}};
    compare_values(&w, "", before, now);
}

static void compare_scenarios(struct regression *r, struct regression_variant *v,
                              const struct scenario *old, const struct scenario *new)
{
    regression_list_changes(&r->arena, old, new, v);
    compare_inputs(r, v);
    v->knows_changes = true;
    v->has_other_fault_data = regression_compare_data(old, new).in_faults;
    v->lacks_lock_requests = old->workload.kind != WORKLOAD_LOCK;
    v->schedule = (struct regression_schedule){new->duration, new->settle, new->chaos.faults > 0};
}

bool regression_find_changes(struct regression *r, struct regression_variant *v,
                             struct failure *failure)
{
    if (v->runs[SIDE_OLD].group == GROUP_NONE)
        return true;
    struct stored_scenario stored[SIDE_COUNT] = {0};
    bool good = true;
    for (unsigned side = 0; good && side < SIDE_COUNT; side++)
        good = stored_text_rebuild(
            r->databases[side], regression_contender(r, v, side)->runs[0].run,
            (struct rebuilding){.allows_stand_ins = true}, &stored[side], failure);
    if (good && stored[SIDE_OLD].scenario != NULL && stored[SIDE_NEW].scenario != NULL)
        compare_scenarios(r, v, stored[SIDE_OLD].scenario, stored[SIDE_NEW].scenario);
    for (unsigned side = 0; side < SIDE_COUNT; side++)
        stored_scenario_free(&stored[side]);
    return good;
}

static bool is_same_value(const char *a, const char *b)
{
    return a == NULL || b == NULL ? a == b : strcmp(a, b) == 0;
}

static bool has_change(const struct regression_variant *v, const struct regression_change *c)
{
    for (unsigned i = 0; i < v->change_count; i++) {
        const struct regression_change *own = &v->changes[i];
        if (strcmp(own->key, c->key) == 0
            && is_same_value(own->values[SIDE_OLD], c->values[SIDE_OLD])
            && is_same_value(own->values[SIDE_NEW], c->values[SIDE_NEW]))
            return true;
    }
    return false;
}

bool regression_all_have(const struct regression *r, const struct regression_change *c)
{
    for (uint32_t i = 0; i < r->variant_count; i++)
        if (!has_change(&r->variants[i], c))
            return false;
    return true;
}

const char *regression_change_line(const struct regression_change *c, const char *end,
                                   struct arena *arena)
{
    const char *old = c->values[SIDE_OLD], *new = c->values[SIDE_NEW];
    char *line = arena_format(arena, "Changed: %s is %s, and was %s%s", c->key,
                              new != NULL ? new : "not set", old != NULL ? old : "not set", end);
    for (char *at = strchr(line, '\n'); at != NULL; at = strchr(at, '\n'))
        *at = ' ';
    return line;
}
