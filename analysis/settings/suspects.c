#include "analysis/settings/suspects.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/settings/option_roles.h"
#include "analysis/settings/space.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/guard.h"
#include "scenarios/language/systems/translation.h"

#define SMALLER_COUNTS 3 /* lower values to try before a count that protects returns to 0 */
#define OVERRIDES "cluster.overrides"

struct listing {
    struct fix_list *fixes;
    const struct scenario *scenario;
    const struct translation *system; /* or NULL */
    struct arena *arena;
};

/* ---- Settings of the cluster ----------------------------------------------------------------- */

static const char *weakened_of(const struct listing *l, const char *name)
{
    const struct setting *setting = l->system != NULL ? setting_called(l->system, name) : NULL;
    return setting != NULL ? yaml_text_of(setting->spec, "weakened") : option_protects(name);
}

static void add_undo(const struct listing *l, struct override present, const char *value,
                     struct fix r)
{
    const char *key = arena_format(l->arena, "%s", present.key);
    fix_changes_set(&r.changes, key, arena_format(l->arena, "%s", value));
    fix_changes_set(&r.replaced, key, arena_format(l->arena, "%s", present.value));
    (void) fix_list_add(l->fixes, &r);
}

static void add_default(const struct listing *l, const char *name, struct override present,
                        const char *standard)
{
    const char *loss
        = option_loses_nothing(name, present.value, standard) ? NULL : weakened_of(l, name);
    const bool is_automatic
        = *standard == '0' && option_can_be_automatic(l->scenario->algorithm, name);
    add_undo(l, present, standard,
             (struct fix){.cost = loss,
                          .kind = loss != NULL ? FIX_WEAKENS : FIX_RESTORES,
                          .is_default = true,
                          .recipe = is_automatic ? RECIPE_AUTOMATIC : RECIPE_NONE});
}

static void add_smaller_counts(const struct listing *l, const struct tune_setting *t)
{
    const char *cost = arena_format(l->arena, "this value protects less than %s", t->written);
    for (int64_t less = 1; less <= SMALLER_COUNTS && less < t->present.min; less++) {
        const int64_t count = less < SMALLER_COUNTS ? t->present.min - less : 1;
        add_undo(l, (struct override){t->key, t->written}, phrase_format("%" PRId64, count).text,
                 (struct fix){.cost = cost, .kind = FIX_ADDS});
    }
}

static void add_setting(const struct listing *l, const char *name)
{
    struct tune_setting t;
    if (option_is_fact(name) || !tune_setting_read(&t, l->scenario, name))
        return;
    if (t.is_default || *t.standard == '\0')
        return;
    add_default(l, name, (struct override){t.key, t.written}, t.standard);
    const bool is_count = t.kind == TUNE_UNITS && t.unit == 1 && !t.is_size;
    if (is_count && weakened_of(l, name) != NULL)
        add_smaller_counts(l, &t);
}

/* The section of a system can also have options of its algorithm. */
static void add_option_of_system(const struct listing *l, const struct yaml_entry *given)
{
    const char *name = given->key->text;
    const struct field *option = catalog_option(l->scenario->algorithm, name, strlen(name));
    if (option == NULL || setting_called(l->system, name) != NULL || option_is_fact(name))
        return;
    const struct system *system = l->system->system;
    const struct yaml *own
        = system_value_of(system, yaml_find(yaml_find(system->file, "options", NULL), name, NULL));
    const bool has_formula = own != NULL && strchr(own->text, '{') != NULL;
    if (has_formula && option->type != FIELD_BOOL)
        return;
    const char *standard = own != NULL && !has_formula ? own->text : option->default_text;
    const bool differs = given->value->kind == YAML_SCALAR && standard != NULL
                         && strcmp(given->value->text, standard) != 0;
    const char *key = arena_format(l->arena, "%s.%s", system->name, name);
    if (differs)
        add_default(l, name, (struct override){key, given->value->text}, standard);
}

static void add_settings(const struct listing *l)
{
    const struct algorithm *a = l->scenario->algorithm;
    if (l->system == NULL) {
        const struct yaml *section = yaml_find(scenario_tree(l->scenario), a->name, NULL);
        for (uint32_t i = 0; i < a->option_count; i++) {
            const struct field *option = &a->options[i];
            if (yaml_find(section, option->name, NULL) != NULL && option->type != FIELD_ALGORITHM)
                add_setting(l, option->name);
        }
        return;
    }
    for (uint32_t i = 0; i < l->system->setting_count; i++)
        if (l->system->settings[i].given != NULL)
            add_setting(l, l->system->settings[i].name);
    for (uint32_t i = 0; l->system->section != NULL && i < l->system->section->count; i++)
        add_option_of_system(l, &l->system->section->entries[i]);
}

bool suspects_have_guard(const struct scenario *scenario)
{
    const struct workload *w = &scenario->workload;
    const uint32_t own = guard_default(scenario);
    const bool is_in_use = w->interval > 0 || w->guard_written;
    const bool skips_quorum = own == GUARD_QUORUM && !workload_asks_majority(w);
    const bool is_weaker = w->guard != own && (w->guard == GUARD_NONE || skips_quorum);
    return is_in_use && is_weaker;
}

static void add_guard(const struct listing *l)
{
    const struct workload *w = &l->scenario->workload;
    const uint32_t guard = guard_default(l->scenario);
    /* Work that outlasts the role goes to a resource outside the cluster, which has no quorum. */
    const bool is_possible = guard != GUARD_QUORUM || distribution_upper(&w->wind_down) == 0;
    if (is_possible && suspects_have_guard(l->scenario))
        add_undo(l, (struct override){"workload.guard", operation_guard_names[w->guard]},
                 operation_guard_names[guard],
                 (struct fix){.cost = "each write must pass the guard", .kind = FIX_RESTORES});
    if (guard == GUARD_QUORUM && w->acknowledged_by == ACKNOWLEDGED_BY_LEADER)
        add_undo(l, (struct override){"workload.acknowledged_by", "leader"}, "majority",
                 (struct fix){.cost = "each write waits for a quorum", .kind = FIX_RESTORES});
}

/* ---- Settings of single members -------------------------------------------------------------- */

struct equalizing {
    const struct listing *listing;
    bool weakens; /* safety and placement settings are removed, too */
    struct fix fix;
    FILE *out;
    unsigned kept; /* of the present member */
};

static void keep(struct equalizing *e, const char *key, const struct yaml *value)
{
    fputs(e->kept++ > 0 ? ", " : "", e->out);
    yaml_write_text(e->out, key);
    fputs(": ", e->out);
    yaml_write(e->out, value);
}

static void take_setting(struct equalizing *e, const char *member, const char *name,
                         const struct yaml *value)
{
    struct arena *arena = e->listing->arena;
    const char *key = arena_format(arena, "%s.%s", settings_owner(e->listing->scenario), name);
    const bool is_off = option_protects(name) != NULL && value->kind == YAML_SCALAR
                        && option_loses_nothing(name, value->text, NULL);
    const char *weakened = is_off ? NULL : weakened_of(e->listing, name);
    if (value->kind != YAML_SCALAR || (weakened != NULL && !e->weakens)) {
        keep(e, key, value);
        return;
    }
    if (weakened != NULL)
        e->fix.cost = weakened;
    fix_changes_set(&e->fix.replaced, key, arena_format(arena, "%s on %s", value->text, member));
}

/* A member's disk and clock are no settings, and stay. */
static const char *what_stays(struct equalizing *e, const struct yaml_entry *member)
{
    const struct scenario *s = e->listing->scenario;
    struct builder b;
    e->out = builder_open(&b, e->listing->arena);
    e->kept = 0;
    for (uint32_t i = 0; i < member->value->count; i++) {
        const char *key = member->value->entries[i].key->text;
        const struct yaml *value = member->value->entries[i].value;
        if (strcmp(key, settings_owner(s)) == 0 && value->kind == YAML_MAP)
            for (uint32_t k = 0; k < value->count; k++)
                take_setting(e, member->key->text, value->entries[k].key->text,
                             value->entries[k].value);
        else if (setting_of_owner(s, key) != NULL)
            take_setting(e, member->key->text, setting_of_owner(s, key), value);
        else
            keep(e, key, value);
    }
    return builder_close(&b);
}

/* It has no changes if the members are equal. */
static struct fix equal_members(const struct listing *l, bool weakens)
{
    const struct yaml *cluster = yaml_find(scenario_tree(l->scenario), "cluster", NULL);
    const struct yaml *all
        = l->system != NULL ? l->system->overrides : yaml_find(cluster, "overrides", NULL);
    struct equalizing e = {l, weakens,
                           .fix = {.name = "the same settings on all members",
                                   .kind = weakens ? FIX_WEAKENS : FIX_RESTORES}};
    unsigned count = 0;
    struct builder b;
    FILE *out = builder_open(&b, l->arena);
    fputc('{', out);
    for (uint32_t i = 0; all != NULL && i < all->count; i++) {
        const char *rest = what_stays(&e, &all->entries[i]);
        if (*rest == '\0')
            continue;
        fputs(count++ > 0 ? ", " : "", out);
        yaml_write_text(out, all->entries[i].key->text);
        fprintf(out, ": {%s}", rest);
    }
    fputc('}', out);
    const struct override change = {OVERRIDES, builder_close(&b)};
    if (e.fix.replaced.count > 0 && (!weakens || e.fix.cost != NULL))
        (void) fix_changes_add(&e.fix.changes, change);
    return e.fix;
}

/* ---- All together ---------------------------------------------------------------------------- */

void suspects_list(struct fix_list *list, const struct scenario *scenario)
{
    const struct listing l = {list, scenario, scenario_translation(scenario), list->arena};
    const struct fix equal = equal_members(&l, false), unprotected = equal_members(&l, true);
    (void) fix_list_add(list, &equal);
    add_settings(&l);
    add_guard(&l);
    (void) fix_list_add(list, &unprotected);
}
