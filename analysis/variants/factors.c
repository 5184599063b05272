#include "analysis/variants/factors.h"

#include <string.h>

#include "analysis/variants/captions.h"
#include "analysis/variants/conditions.h"
#include "analysis/variants/short_names.h"
#include "scenarios/language/diagnostic.h"
#include "scenarios/language/text/ascii.h"

#define SERIES_MAX 8u    /* more curves would share their colours */
#define LOOKS_MAX 24u    /* more curves would also share their symbols */
#define SORTED_MAX 200u  /* no axis has room for more numbers, so they count as names */
#define NAMED_FACTORS 2u /* FACTOR_VARIANT and FACTOR_FAULT */

/* ---- Finding the factors --------------------------------------------------------------------- */

static const char **new_texts(struct arena *arena, size_t count)
{
    return (const char **) arena_array(arena, count, sizeof(const char *));
}

static void sort_numbers(struct factor *factor)
{
    const char *sorted[SORTED_MAX];
    double numbers[SORTED_MAX];
    const size_t size = factor->count * sizeof *sorted;
    if (!factor->is_setting || factor->count > SORTED_MAX)
        return;
    memcpy((void *) sorted, (const void *) factor->values, size);
    factor->kind = setting_values_sort(sorted, numbers, factor->count);
    if (factor->kind != VALUES_NAMES)
        memcpy((void *) factor->values, (const void *) sorted, size);
}

/* `texts` has the value of each of the `count` groups. If all are equal, they are no factor. */
static void add_factor(struct factors *f, struct factor new, const char *const *texts,
                       uint32_t count, struct arena *arena)
{
    struct distinct seen = {0};
    unsigned *of_group = arena_array(arena, count, sizeof *of_group);
    new.values = new_texts(arena, count);
    new.of_group = of_group;
    new.kind = VALUES_NAMES;
    for (uint32_t i = 0; i < count; i++) {
        (void) distinct_entry(&seen, texts[i], strlen(texts[i]));
        if (seen.count > new.count)
            new.values[new.count++] = texts[i];
    }
    if (new.count > 1) {
        sort_numbers(&new);
        for (unsigned i = 0; i < new.count; i++)
            distinct_entry(&seen, new.values[i], strlen(new.values[i]))->value = i;
        for (uint32_t i = 0; i < count; i++)
            of_group[i] = distinct_entry(&seen, texts[i], strlen(texts[i]))->value;
        sim_assert(f->count < FACTORS_MAX);
        f->all[f->count++] = new;
    }
    distinct_free(&seen);
}

/* The value of a key among a group's settings, up to the end of its line; or NULL. */
static const char *value_in(const char *settings, const char *key)
{
    for (const char *line = settings; *line != '\0'; line = line_after(line))
        if (starts_with(line, key) && line[strlen(key)] == '=')
            return line + strlen(key) + 1;
    return NULL;
}

/* Takes the settings that all names have out of them. `settings` are those of the first name; NULL
 * if they are unknown. */
static struct factors take_settings(const char **names, uint32_t count, const char *settings,
                                    struct arena *arena)
{
    struct factors f = {.count = 0};
    const char **values = new_texts(arena, count);
    const char *rest = names[0];
    while (f.count < FACTORS_MAX - NAMED_FACTORS) {
        const char *key = name_next_key(arena, &rest);
        if (key == NULL)
            break;
        /* A user's name for a variant can look like a setting. */
        const bool is_setting = settings == NULL || value_in(settings, key) != NULL;
        if (is_setting && names_take_setting(arena, names, count, key, values))
            add_factor(&f, (struct factor){key, .is_setting = true}, values, count, arena);
    }
    return f;
}

/* What the names of all groups under the same conditions share is the name of these conditions.
 * Moves it from `names` to `conditions`. */
static void take_conditions(const struct contenders *c, const char **names, const char **conditions,
                            struct arena *arena)
{
    const char **some = new_texts(arena, c->count);
    for (size_t first = 0; first < c->count; first++) {
        const uint64_t own = c->all[first].fingerprint.conditions;
        size_t count = 0;
        if (conditions[first] != NULL)
            continue;
        for (size_t i = first; i < c->count; i++)
            if (c->all[i].fingerprint.conditions == own)
                some[count++] = names[i];
        const char *common = names_take_common(arena, some, count);
        for (size_t i = c->count; i-- > first;) {
            if (c->all[i].fingerprint.conditions != own)
                continue;
            count--;
            conditions[i] = common;
            names[i] = strcmp(some[count], common) == 0 ? "" : some[count];
        }
    }
}

/* Adds the names as two factors, if each variant meets each of the conditions; else as one. */
static void add_names(struct factors *f, const char *const *names, uint32_t count,
                      const struct contenders *contenders, struct arena *arena)
{
    const char **variants = new_texts(arena, count), **conditions = new_texts(arena, count);
    struct factors split = {.count = 0};
    add_factor(f, (struct factor){.key = FACTOR_VARIANT}, names, count, arena);
    if (f->count == 0 || contenders == NULL)
        return;
    memcpy((void *) variants, (const void *) names, count * sizeof *names);
    take_conditions(contenders, variants, conditions, arena);
    add_factor(&split, (struct factor){.key = FACTOR_VARIANT}, variants, count, arena);
    add_factor(&split, (struct factor){.key = FACTOR_FAULT}, conditions, count, arena);
    const bool are_crossed = factors_levels(&split, FACTOR_PANEL) == f->all[0].count;
    if (are_crossed && factors_find(&split, FACTOR_FAULT) != NULL)
        *f = split;
    else if (contenders->are_lone_failures) /* two failures can differ only in their names */
        f->all[0].key = FACTOR_FAULT;
}

static struct factors find_factors(const struct run_groups *groups,
                                   const struct contenders *contenders, struct arena *arena)
{
    struct factors f = {.count = 0};
    const char **names = new_texts(arena, groups->count);
    if (groups->count < 2)
        return f;
    for (uint32_t i = 0; i < groups->count; i++)
        names[i] = groups->groups[i].name;
    const struct factors settings
        = take_settings(names, groups->count, groups->groups[0].texts[GROUP_SETTINGS], arena);
    add_names(&f, names, groups->count, contenders, arena);
    for (unsigned i = 0; i < settings.count; i++)
        f.all[f.count++] = settings.all[i];
    return f;
}

/* Named variants can set a key that their names do not show. */
static void add_unnamed_setting(struct factors *f, const struct run_groups *groups, const char *key,
                                struct arena *arena)
{
    const char **values = new_texts(arena, groups->count);
    if (f->count == FACTORS_MAX || factors_find(f, key) != NULL)
        return;
    for (uint32_t i = 0; i < groups->count; i++) {
        const char *value = value_in(groups->groups[i].texts[GROUP_SETTINGS], key);
        if (value == NULL)
            return;
        values[i] = arena_format(arena, "%.*s", (int) strcspn(value, "\n"), value);
    }
    add_factor(f, (struct factor){key, .is_setting = true}, values, groups->count, arena);
}

/* ---- Roles ----------------------------------------------------------------------------------- */

static bool has_key(const struct factor *factor, const char *key)
{
    return key != NULL && strcmp(factor->key, key) == 0;
}

const struct factor *factors_find_wanted(const struct factors *f, const char *key)
{
    const struct factor *found = factors_find(f, key);
    const bool wants_names = key != NULL && strcmp(key, FACTOR_VARIANT) == 0;
    return found == NULL && wants_names ? factors_find(f, FACTOR_FAULT) : found;
}

bool factor_is_design(const struct factor *factor)
{
    return has_key(factor, "algorithm") || has_key(factor, "system");
}

/* A study of one election asks how the costs grow, so the smallest cluster is no winner. */
static bool is_choice(const struct factor *factor, const struct contenders *contenders)
{
    if (!factor->is_setting)
        return has_key(factor, FACTOR_VARIANT);
    const bool is_of_election = contenders != NULL && contenders->study.kind == STUDY_OF_ELECTION;
    return !is_condition(factor->key) && !(is_of_election && has_key(factor, "cluster.nodes"));
}

static bool competes(const struct factor *factor)
{
    return factor->competes;
}

static bool is_number(const struct factor *factor)
{
    return factor->kind != VALUES_NAMES;
}

static bool is_switch(const struct factor *factor)
{
    return competes(factor) && !is_number(factor);
}

static bool is_setting(const struct factor *factor)
{
    return factor->is_setting;
}

static bool is_free(const struct factor *factor, const struct view *view)
{
    return factor->role == FACTOR_PANEL && !has_key(factor, view->panels);
}

/* `factor` can be NULL. */
static void give_role(struct factors *f, const struct factor *factor, enum factor_role role)
{
    if (factor != NULL && factors_first(f, role) == NULL)
        f->all[factor - f->all].role = role;
}

typedef bool factor_test(const struct factor *factor);

/* The free factor with the most values that passes the test; or NULL. In a tie, a condition goes
 * before a choice. */
static const struct factor *longest(const struct factors *f, const struct view *view,
                                    factor_test *test)
{
    const struct factor *best = NULL;
    for (const struct factor *one = f->all; one != NULL && one < f->all + f->count; one++) {
        if (!is_free(one, view) || !test(one))
            continue;
        if (best == NULL || one->count > best->count)
            best = one;
        const bool wins_tie = competes(best) && !competes(one);
        if (one->count == best->count && wins_tie)
            best = one;
    }
    return best;
}

/* Unless there are series, the free factors that pass the test combine to at most `most` series.
 * The first one can have more values. */
static void combine_series(struct factors *f, const struct view *view, factor_test *test,
                           unsigned most)
{
    if (factors_first(f, FACTOR_SERIES) != NULL)
        return;
    for (struct factor *one = f->all; one < f->all + f->count; one++) {
        const uint64_t series = factors_levels(f, FACTOR_SERIES);
        const bool has_room = series == 1 || series * one->count <= most;
        if (is_free(one, view) && test(one) && has_room)
            one->role = FACTOR_SERIES;
    }
}

static bool fits_legend(const struct factor *factor)
{
    return factor->count <= SERIES_MAX;
}

static bool fits_plot(const struct factor *factor)
{
    return factor->count <= LOOKS_MAX;
}

static bool is_short_choice(const struct factor *factor)
{
    return competes(factor) && fits_legend(factor);
}

struct factors factors_assign(const struct run_groups *groups, const struct contenders *contenders,
                              const struct view *view, struct arena *arena)
{
    struct factors f = find_factors(groups, contenders, arena);
    if (view->panels != NULL)
        add_unnamed_setting(&f, groups, view->panels, arena);
    for (unsigned i = 0; i < f.count; i++)
        f.all[i].competes = is_choice(&f.all[i], contenders);
    give_role(&f, factors_find_wanted(&f, view->series), FACTOR_SERIES);
    give_role(&f, factors_find_wanted(&f, view->x), FACTOR_X);
    f.are_chosen = factors_count(&f, FACTOR_PANEL) < f.count;

    const struct factor *faults = factors_find(&f, FACTOR_FAULT);
    const bool has_rivals = view->series != NULL || longest(&f, view, competes) != NULL;
    const bool are_alone = contenders != NULL && contenders->are_lone_failures;
    const bool has_fault_rows
        = view->x == NULL && faults != NULL && is_free(faults, view) && (has_rivals || are_alone);
    if (view->x == NULL)
        give_role(&f, has_fault_rows ? faults : longest(&f, view, is_number), FACTOR_X);

    combine_series(&f, view, factor_is_design, 1);
    combine_series(&f, view, has_fault_rows ? competes : is_switch, SERIES_MAX);
    /* Curves in one panel are easier to compare than panels with one curve each. */
    combine_series(&f, view, is_short_choice, 1);
    combine_series(&f, view, fits_legend, 1);
    combine_series(&f, view, fits_plot, 1);

    /* Without a number, one or two factors are best shown as a plain list of variants. */
    if (view->x == NULL && (f.count > 2 || f.are_chosen))
        give_role(&f, longest(&f, view, is_setting), FACTOR_X);
    return f;
}

/* ---- The user's keys ------------------------------------------------------------------------- */

static bool check_key(const struct factors *f, const char *option, const char *key,
                      struct failure *failure)
{
    const char *keys[FACTORS_MAX];
    if (key == NULL || factors_find_wanted(f, key) != NULL)
        return true;
    if (f->count == 0)
        return failure_set_user(failure, "%s `%s`: nothing is varied; see `sweep --vary`", option,
                                key);
    struct arena arena = {0};
    const char *list = "";
    for (unsigned i = 0; i < f->count; i++) {
        keys[i] = f->all[i].key;
        list = arena_format(&arena, "%s%s`%s`", list, i > 0 ? ", " : "", keys[i]);
    }
    const char *near = nearest_name(key, strlen(key), keys, f->count);
    if (near != NULL)
        failure_set_user(failure, "%s: `%s` is not varied; did you mean `%s`?", option, key, near);
    else
        failure_set_user(failure, "%s: `%s` is not varied; choose from %s", option, key, list);
    arena_free(&arena);
    return false;
}

bool factors_check(const struct factors *f, const struct view *view, struct failure *failure)
{
    if (!check_key(f, "--series", view->series, failure) || !check_key(f, "--x", view->x, failure))
        return false;
    const struct factor *series = factors_find_wanted(f, view->series);
    if (series != NULL
        && (series == factors_find_wanted(f, view->x) || has_key(series, view->panels)))
        return failure_set_user(failure, "`%s` cannot be both the series and an axis",
                                view->series);
    return true;
}

bool factors_check_names(const char *const *names, unsigned count, bool are_faults,
                         const struct view *view, struct failure *failure)
{
    if (view->series == NULL && view->x == NULL)
        return true;
    struct arena arena = {0};
    const char **rest = new_texts(&arena, count);
    memcpy((void *) rest, (const void *) names, count * sizeof *names);
    struct factors f = take_settings(rest, count, NULL, &arena);
    add_factor(&f, (struct factor){.key = FACTOR_VARIANT}, rest, count, &arena);
    if (are_faults)
        add_factor(&f, (struct factor){.key = FACTOR_FAULT}, rest, count, &arena);
    const bool good = factors_check(&f, view, failure);
    arena_free(&arena);
    return good;
}

/* ---- Levels ---------------------------------------------------------------------------------- */

const struct factor *factors_first(const struct factors *f, enum factor_role role)
{
    for (unsigned i = 0; i < f->count; i++)
        if (f->all[i].role == role)
            return &f->all[i];
    return NULL;
}

const struct factor *factors_find(const struct factors *f, const char *key)
{
    for (unsigned i = 0; i < f->count; i++)
        if (has_key(&f->all[i], key))
            return &f->all[i];
    return NULL;
}

unsigned factors_count(const struct factors *f, enum factor_role role)
{
    unsigned count = 0;
    for (unsigned i = 0; i < f->count; i++)
        count += f->all[i].role == role;
    return count;
}

unsigned factors_levels(const struct factors *f, enum factor_role role)
{
    uint64_t levels = 1;
    for (unsigned i = 0; i < f->count && levels < UINT16_MAX; i++)
        if (f->all[i].role == role)
            levels *= f->all[i].count;
    return levels < UINT16_MAX ? (unsigned) levels : UINT16_MAX;
}

unsigned factors_level_of(const struct factors *f, enum factor_role role, uint32_t group)
{
    unsigned level = 0;
    for (const struct factor *one = f->all; one != NULL && one < f->all + f->count; one++)
        if (one->role == role)
            level = level * one->count + one->of_group[group];
    return level;
}

const char *factor_caption(const struct factor *factor, unsigned value, struct arena *arena)
{
    sim_assert(value < factor->count);
    if (factor->is_setting && !factor_is_design(factor))
        return caption_setting(arena, factor->key, factor->values[value]);
    return caption_variant(arena, factor->values[value]);
}

const char *factor_heading(const struct factor *factor)
{
    return has_key(factor, FACTOR_FAULT) ? "condition" : caption_noun(factor->key);
}

static const char *joined(struct arena *arena, const char *first, const char *second)
{
    const bool has_both = *first != '\0' && *second != '\0';
    return arena_format(arena, "%s%s%s", first, has_both ? ", " : "", second);
}

const char *factors_level_name(const struct factors *f, enum factor_role role, unsigned level,
                               struct arena *arena)
{
    const char *name = "";
    for (unsigned i = f->count; i-- > 0;) {
        const struct factor *one = &f->all[i];
        if (one->role != role)
            continue;
        name = joined(arena, factor_caption(one, level % one->count, arena), name);
        level /= one->count;
    }
    return name;
}

unsigned factors_of_rows(const struct factors *f, const struct factor *into[FACTORS_MAX])
{
    const struct factor *x = factors_first(f, FACTOR_X);
    unsigned count = 0;
    for (unsigned i = 0; i < f->count; i++)
        if (f->all[i].role == FACTOR_PANEL)
            into[count++] = &f->all[i];
    if (x != NULL)
        into[count++] = x;
    return count;
}

bool factors_fix_last(struct factors *f, const char *kept)
{
    for (unsigned i = f->count; i-- > 0;)
        if (f->all[i].role == FACTOR_PANEL && !has_key(&f->all[i], kept)) {
            f->all[i].role = FACTOR_FIXED;
            return true;
        }
    return false;
}

bool factors_show(const struct factors *f, uint32_t group)
{
    return factors_level_of(f, FACTOR_FIXED, group) == factors_level_of(f, FACTOR_FIXED, 0);
}

const char *factors_fixed_name(const struct factors *f, struct arena *arena)
{
    return factors_level_name(f, FACTOR_FIXED, factors_level_of(f, FACTOR_FIXED, 0), arena);
}
