#include "analysis/explain/changes/suspects.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/explain/changes/layouts.h"
#include "analysis/explain/changes/probes.h"
#include "scenarios/language/advice/advice.h"
#include "scenarios/language/systems/translation.h"

#define SMALLER_COUNTS 3 /* lower values to try before a safety count returns to 0 */
#define WARNED_VALUES 2u
#define EXTREME 10.0
#define OVERRIDES "cluster.overrides"

struct listing {
    struct suspects *suspects;
    struct remedies *remedies;
    const struct scenario *scenario;
    const struct translation *system; /* or NULL */
    struct arena *arena;
};

/* ---- Settings of the cluster ----------------------------------------------------------------- */

static const char *weakened_of(const struct listing *l, const char *name)
{
    const struct setting *setting = l->system != NULL ? setting_called(l->system, name) : NULL;
    return setting != NULL ? yaml_text_of(setting->spec, "weakened") : NULL;
}

static void add_suspect(const struct listing *l, const char *name)
{
    struct suspect s = {.weakened = weakened_of(l, name)};
    const bool is_setting
        = !layouts_have_option(name) && tune_setting_read(&s.setting, l->scenario, name);
    if (!is_setting || s.setting.is_default || *s.setting.standard == '\0')
        return;
    if (l->system == NULL && strcmp(s.setting.written, "true") == 0)
        s.weakened = builder_format(l->arena, "the cluster loses the protection of `%s`", name);
    (void) ARRAY_APPEND(l->arena, l->suspects->list, l->suspects->count, s);
}

static void list_suspects(const struct listing *l)
{
    const struct algorithm *a = l->scenario->algorithm;
    const struct yaml *section = yaml_find(scenario_tree(l->scenario), a->name, NULL);
    for (uint32_t i = 0; l->system != NULL && i < l->system->setting_count; i++)
        if (l->system->settings[i].given != NULL)
            add_suspect(l, l->system->settings[i].name);
    for (uint32_t i = 0; l->system == NULL && i < a->option_count; i++)
        if (yaml_find(section, a->options[i].name, NULL) != NULL
            && a->options[i].type != FIELD_ALGORITHM)
            add_suspect(l, a->options[i].name);
}

static void restore(struct remedy *r, const struct tune_setting *t, const char *value)
{
    fix_changes_set(&r->changes, t->key, value);
    fix_changes_set(&r->replaced, t->key, t->written);
}

/* A default of 0 can stand for a time that follows from other options. Users need that time. */
static void name_derived_time(const struct listing *l, struct remedy *r)
{
    struct override *change = &r->changes.list[0];
    const struct timing_advice *advice = l->scenario->algorithm->timing;
    if (advice == NULL || strcmp(change->value, "0s") != 0)
        return;
    for (; advice->rule != TIMING_END; advice++) {
        const bool is_its_time = advice->rule == TIMING_ROUND_TRIP && advice->time.derived != NULL
                                 && strcmp(advice->time.option, name_in_key(change->key)) == 0;
        struct scenario *s = is_its_time ? change_apply(l->scenario, &r->changes, l->arena) : NULL;
        char value[TUNE_VALUE_MAX];
        if (s == NULL)
            continue;
        write_duration(value, advice->time.derived(s->config));
        change->value = builder_format(l->arena, "%s", value);
        scenario_free(s);
        return;
    }
}

static void add_value(const struct listing *l, const struct suspect *s, const char *value)
{
    struct remedy r = {.meant_for = UINT32_MAX,
                       .cost = s->weakened,
                       .is_default = strcmp(value, s->setting.standard) == 0};
    r.kind = r.is_default && s->weakened != NULL ? REMEDY_WEAKENS : REMEDY_RESTORES;
    /* The file says what the default gives up. A value in between gives up only a part of it. */
    if (s->weakened != NULL && !r.is_default)
        r.cost = builder_format(l->arena, "this value protects less than %s", s->setting.written);
    restore(&r, &s->setting, builder_format(l->arena, "%s", value));
    name_derived_time(l, &r);
    (void) remedies_add(l->remedies, &r);
}

static void add_values_between(const struct listing *l, const struct suspect *s)
{
    const struct tune_setting *t = &s->setting;
    char value[TUNE_VALUE_MAX];
    if (t->of_default > 0 && tune_value_times(t, 1 / sqrt(t->of_default), value))
        add_value(l, s, value);
    if (t->kind != TUNE_UNITS || t->unit != 1 || t->of_default > 0)
        return;
    for (int64_t less = 1; less <= SMALLER_COUNTS && less < t->present.min; less++) {
        (void) snprintf(value, sizeof value, "%" PRId64,
                        less < SMALLER_COUNTS ? t->present.min - less : 1);
        add_value(l, s, value);
    }
}

/* ---- Settings that a warning names ----------------------------------------------------------- */

static unsigned count_warnings(const struct scenario *s)
{
    struct advice_list list = {.skipped = ~(unsigned) ADVICE_ON_CLUSTER};
    advice_add(&list, s, true);
    const unsigned count = advice_count(&list);
    advice_clear(&list);
    return count;
}

/* Adds the nearest round values that have fewer warnings. A value that only just avoids a warning
 * seldom suffices, so the next one in that direction is added, too. */
static void add_warned_values(const struct listing *l, const char *name, unsigned warnings)
{
    static const double factors[] = {2, 3, 5, 10, 20, 30, 50, 100, 200, 500, 1000};
    struct tune_setting *t = arena_take(l->arena, sizeof *t); /* the remedies borrow its texts */
    unsigned added = 0;
    if (t == NULL || !tune_setting_read(t, l->scenario, name))
        return;
    for (size_t i = 0; i < 2 * sizeof factors / sizeof *factors && added < WARNED_VALUES; i++) {
        char value[TUNE_VALUE_MAX];
        if (!tune_value_times(t, i % 2 == 0 ? factors[i / 2] : 1 / factors[i / 2], value))
            continue;
        struct remedy r = {.meant_for = UINT32_MAX, .kind = REMEDY_WARNED};
        restore(&r, t, builder_format(l->arena, "%s", value));
        struct scenario *s = change_apply(l->scenario, &r.changes, l->arena);
        added += s != NULL && count_warnings(s) < warnings && remedies_add(l->remedies, &r) != NULL;
        scenario_free(s);
    }
}

static void add_warned(const struct listing *l)
{
    struct advice_list list = {.skipped = ~(unsigned) ADVICE_ON_CLUSTER};
    struct warning w;
    advice_add(&list, l->scenario, true);
    for (size_t i = 0; i < list.count; i++)
        if (advice_warning(&list, i, &w) && w.setting != NULL)
            add_warned_values(l, w.setting, advice_count(&list));
    advice_clear(&list);
}

/* ---- Settings of single members -------------------------------------------------------------- */

struct equalizing {
    const struct listing *listing;
    bool weakens; /* safety and placement settings are removed, too */
    struct remedy remedy;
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
    const char *key = builder_format(arena, "%s.%s", settings_owner(e->listing->scenario), name);
    const char *weakened = weakened_of(e->listing, name);
    if (value->kind != YAML_SCALAR || (weakened != NULL && !e->weakens)) {
        keep(e, key, value);
        return;
    }
    if (weakened != NULL)
        e->remedy.cost = weakened;
    fix_changes_set(&e->remedy.replaced, key,
                    builder_format(arena, "%s on %s", value->text, member));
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
static struct remedy equal_members(const struct listing *l, bool weakens)
{
    const struct yaml *cluster = yaml_find(scenario_tree(l->scenario), "cluster", NULL);
    const struct yaml *all
        = l->system != NULL ? l->system->overrides : yaml_find(cluster, "overrides", NULL);
    struct equalizing e = {l, weakens,
                           .remedy = {.name = "the same settings on all members",
                                      .meant_for = UINT32_MAX,
                                      .kind = weakens ? REMEDY_WEAKENS : REMEDY_RESTORES}};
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
    if (e.remedy.replaced.count > 0 && (!weakens || e.remedy.cost != NULL))
        (void) fix_changes_add(&e.remedy.changes, change);
    return e.remedy;
}

/* ---- All together ---------------------------------------------------------------------------- */

void suspects_find(struct suspects *suspects, struct remedies *list,
                   const struct scenario *scenario)
{
    const struct listing l
        = {suspects, list, scenario, scenario_translation(scenario), list->arena};
    struct remedy all = equal_members(&l, false);
    const struct remedy untagged = equal_members(&l, true);
    *suspects = (struct suspects){0};
    list_suspects(&l);
    suspects->equal = remedies_add(list, &all);
    for (unsigned i = 0; i < suspects->count; i++) {
        const struct suspect *s = &suspects->list[i];
        add_value(&l, s, s->setting.standard);
        if (s->weakened == NULL)
            restore(&all, &s->setting, s->setting.standard);
    }
    all.is_default = all.changes.count > 0 && strcmp(all.changes.list[0].key, OVERRIDES) != 0;
    if (all.is_default)
        all.name = NULL;
    else if (all.changes.count > 1)
        all.name = "the default settings on all members";
    all.is_loose = true;
    suspects->defaults = remedies_add(list, &all);
    for (unsigned i = 0; i < suspects->count; i++)
        add_values_between(&l, &suspects->list[i]);
    (void) remedies_add(list, &untagged);
    add_warned(&l);
}

const struct tune_setting *suspects_extreme(const struct suspects *suspects)
{
    const struct tune_setting *extreme = NULL;
    double most = EXTREME - 1e-6;
    for (unsigned i = 0; i < suspects->count; i++) {
        const struct tune_setting *t = &suspects->list[i].setting;
        if (t->of_default > 0 && fmax(t->of_default, 1 / t->of_default) > most) {
            most = fmax(t->of_default, 1 / t->of_default);
            extreme = t;
        }
    }
    return extreme;
}
