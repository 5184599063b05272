#include "analysis/compare/variants/curves.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/compare/variants/captions.h"
#include "analysis/compare/variants/conditions.h"
#include "analysis/compare/variants/setting_values.h"
#include "analysis/compare/variants/short_names.h"
#include "scenarios/language/text/ascii.h"

uint32_t curves_group(const struct curves *curves, unsigned curve, unsigned at)
{
    return curves->groups[curve * curves->value_count + at];
}

/* Splits a name such as "algorithm=raft, network.loss=5%" into the value of `key` and the rest.
 * False: the name does not have this setting of the group. */
static bool split_name(struct arena *arena, const struct run_group *group, const char *key,
                       const char **value, const char **rest)
{
    const size_t length = strlen(key);
    const char *line = group->texts[GROUP_SETTINGS];
    while (*line != '\0' && (strncmp(line, key, length) != 0 || line[length] != '='))
        line = line_after(line);
    if (*line == '\0')
        return false;
    const char *part = builder_format(arena, ", %.*s, ", (int) strcspn(line, "\n"), line);
    const char *name = builder_format(arena, ", %s, ", group->name), *at = strstr(name, part);
    if (arena->failed || at == NULL || strcmp(name, part) == 0)
        return false;
    *value
        = builder_format(arena, "%.*s", (int) strcspn(line + length + 1, "\n"), line + length + 1);
    name = builder_format(arena, "%.*s, %s", (int) (at - name), name, at + strlen(part));
    if (arena->failed)
        return false;
    *rest = builder_format(arena, "%.*s", (int) strlen(name) - 4, name + 2);
    return true;
}

static unsigned find_text(const char *const *texts, unsigned count, const char *text)
{
    unsigned i = 0;
    while (i < count && strcmp(texts[i], text) != 0)
        i++;
    return i;
}

/* The two parts of a group's name. */
struct place {
    const char *curve, *value;
};

/* Collects the names and the values. False: they cannot fill a grid. */
static bool collect(const struct place *places, uint32_t count, struct arena *arena,
                    struct curves *c)
{
    for (const struct place *p = places; p < places + count; p++) {
        if (find_text(c->names, c->count, p->curve) == c->count
            && (c->count == CURVES_MAX || !ARRAY_APPEND(arena, c->names, c->count, p->curve)))
            return false;
        if (find_text(c->values, c->value_count, p->value) == c->value_count
            && (c->value_count == CURVE_VALUES_MAX
                || !ARRAY_APPEND(arena, c->values, c->value_count, p->value)))
            return false;
    }
    return c->count > 1 && c->value_count > 1 && c->count * c->value_count == count;
}

static bool fill(const struct place *places, const struct contenders *all, struct arena *arena,
                 struct curves *c)
{
    bool *taken = arena_array(arena, all->count, sizeof *taken);
    c->groups = arena_array(arena, all->count, sizeof *c->groups);
    if (taken == NULL || c->groups == NULL)
        return false;
    for (size_t i = 0; i < all->count; i++) {
        const unsigned cell = find_text(c->names, c->count, places[i].curve) * c->value_count
                              + find_text(c->values, c->value_count, places[i].value);
        if (taken[cell])
            return false;
        taken[cell] = true;
        c->groups[cell] = (uint32_t) i;
    }
    for (size_t i = 0; i < all->count; i++) {
        const struct contender *one = &all->all[c->groups[i]];
        const struct contender *first = &all->all[c->groups[i % c->value_count]];
        if (one->fingerprint.conditions != first->fingerprint.conditions)
            return false;
    }
    for (unsigned i = 0; i < c->count; i++)
        c->names[i] = caption_variant(arena, c->names[i]);
    return !arena->failed;
}

static bool fill_by_key(const struct run_groups *g, const struct contenders *all,
                        struct arena *arena, struct curves *c)
{
    double numbers[CURVE_VALUES_MAX];
    struct place *places = arena_array(arena, g->count, sizeof *places);
    for (uint32_t i = 0; places != NULL && i < g->count; i++)
        if (!split_name(arena, &g->groups[i], c->key, &places[i].value, &places[i].curve))
            return false;
    return places != NULL && collect(places, g->count, arena, c)
           && setting_values_sort(c->values, numbers, c->value_count) != VALUES_NAMES
           && fill(places, all, arena, c);
}

struct curves curves_find_grid(const struct run_groups *groups, const struct contenders *contenders,
                               struct arena *arena)
{
    const bool sizes_count = groups_differ_in_algorithm(groups);
    for (const char *line = groups->groups[0].texts[GROUP_SETTINGS]; *line != '\0';
         line = line_after(line)) {
        struct curves c = {.key = builder_format(arena, "%.*s", (int) strcspn(line, "=\n"), line)};
        if ((is_condition(c.key) || (sizes_count && strcmp(c.key, "cluster.nodes") == 0))
            && fill_by_key(groups, contenders, arena, &c))
            return c;
    }
    return (struct curves){0};
}

struct curves curves_find(const struct run_groups *groups, const struct contenders *contenders,
                          struct arena *arena)
{
    return groups_differ_in_algorithm(groups) ? curves_find_grid(groups, contenders, arena)
                                              : (struct curves){0};
}

/* ---- Conditions with names ------------------------------------------------------------------- */

/* What the names of all groups under the conditions of group `first` share is the name of these
 * conditions. False: they share nothing. `names` has room for all groups. */
static bool name_conditions(const struct run_groups *g, const struct contenders *all,
                            uint32_t first, const char **names, struct arena *arena,
                            struct place *places)
{
    const uint64_t conditions = all->all[first].fingerprint.conditions;
    uint32_t count = 0;
    for (uint32_t i = first; i < g->count; i++)
        if (all->all[i].fingerprint.conditions == conditions)
            names[count++] = g->groups[i].name;
    const char *common = names_take_common(arena, names, count);
    if (count < 2 || *common == '\0')
        return false;
    for (uint32_t i = g->count; i-- > first;)
        if (all->all[i].fingerprint.conditions == conditions)
            places[i] = (struct place){names[--count], common};
    return true;
}

static struct curves single_curve(const struct run_groups *g, const char **names,
                                  struct arena *arena)
{
    struct curves c = {.values = names,
                       .value_count = g->count,
                       .names = (const char **) arena_array(arena, 1, sizeof *c.names),
                       .count = 1,
                       .groups = arena_array(arena, g->count, sizeof *c.groups)};
    if (c.names == NULL || c.groups == NULL)
        return (struct curves){0};
    for (uint32_t i = 0; i < g->count; i++) {
        names[i] = caption_variant(arena, g->groups[i].name);
        c.groups[i] = i;
    }
    *c.names = g->groups[0].texts[GROUP_ALGORITHM];
    return c;
}

struct curves curves_find_named(const struct run_groups *groups,
                                const struct contenders *contenders, struct arena *arena)
{
    struct curves c = {0};
    struct place *places = arena_array(arena, groups->count, sizeof *places);
    const char **names = (const char **) arena_array(arena, groups->count, sizeof *names);
    bool is_grid
        = places != NULL && names != NULL && groups->count <= CURVES_MAX * CURVE_VALUES_MAX;
    if (is_grid && contenders->are_lone_failures
        && variation_of(contenders->all, contenders->count) == VARIES_CONDITIONS)
        return single_curve(groups, names, arena);
    for (uint32_t i = 0; is_grid && i < groups->count; i++)
        is_grid = places[i].value != NULL
                  || name_conditions(groups, contenders, i, names, arena, places);
    is_grid = is_grid && collect(places, groups->count, arena, &c)
              && fill(places, contenders, arena, &c);
    bool has_name = false; /* one suffices, because a user's name can look like a setting */
    for (unsigned at = 0; is_grid && at < c.value_count; at++) {
        has_name |= !names_are_settings(c.values[at]);
        c.values[at] = caption_variant(arena, c.values[at]);
    }
    return has_name ? c : (struct curves){0};
}
