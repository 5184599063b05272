#include "analysis/compare/variants/curves.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/compare/variants/captions.h"
#include "analysis/compare/variants/conditions.h"
#include "analysis/compare/variants/setting_values.h"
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

/* Collects the names and the values, and writes those of each group into `own`. */
static bool collect(const struct run_groups *g, struct arena *arena, struct curves *c,
                    const char **own)
{
    for (size_t i = 0; i < g->count; i++) {
        const char **name = &own[2 * i], **value = &own[2 * i + 1];
        if (!split_name(arena, &g->groups[i], c->key, value, name))
            return false;
        if (find_text(c->names, c->count, *name) == c->count
            && (c->count == CURVES_MAX || !ARRAY_APPEND(arena, c->names, c->count, *name)))
            return false;
        if (find_text(c->values, c->value_count, *value) == c->value_count
            && (c->value_count == CURVE_VALUES_MAX
                || !ARRAY_APPEND(arena, c->values, c->value_count, *value)))
            return false;
    }
    double numbers[CURVE_VALUES_MAX];
    return c->count > 1 && c->value_count > 1 && c->count * c->value_count == g->count
           && setting_values_sort(c->values, numbers, c->value_count) != VALUES_NAMES;
}

static bool fill(const struct run_groups *g, const struct contenders *all, struct arena *arena,
                 struct curves *c)
{
    const char **own = arena_array(arena, 2 * (size_t) g->count, sizeof *own);
    bool *taken = arena_array(arena, g->count, sizeof *taken);
    c->groups = arena_array(arena, g->count, sizeof *c->groups);
    if (own == NULL || taken == NULL || c->groups == NULL || !collect(g, arena, c, own))
        return false;
    for (size_t i = 0; i < g->count; i++) {
        const unsigned cell = find_text(c->names, c->count, own[2 * i]) * c->value_count
                              + find_text(c->values, c->value_count, own[2 * i + 1]);
        if (taken[cell])
            return false;
        taken[cell] = true;
        c->groups[cell] = (uint32_t) i;
    }
    for (unsigned i = 0; i < g->count; i++) {
        const struct contender *one = &all->all[c->groups[i]];
        const struct contender *first = &all->all[c->groups[i % c->value_count]];
        if (one->fingerprint.conditions != first->fingerprint.conditions)
            return false;
    }
    for (unsigned i = 0; i < c->count; i++)
        c->names[i] = caption_variant(arena, c->names[i]);
    return !arena->failed;
}

struct curves curves_find_grid(const struct run_groups *groups, const struct contenders *contenders,
                               struct arena *arena)
{
    const bool sizes_count = groups_differ_in_algorithm(groups);
    for (const char *line = groups->groups[0].texts[GROUP_SETTINGS]; *line != '\0';
         line = line_after(line)) {
        struct curves c = {.key = builder_format(arena, "%.*s", (int) strcspn(line, "=\n"), line)};
        if ((is_condition(c.key) || (sizes_count && strcmp(c.key, "cluster.nodes") == 0))
            && fill(groups, contenders, arena, &c))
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
