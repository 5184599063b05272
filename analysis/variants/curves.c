#include "analysis/variants/curves.h"

uint32_t curves_group(const struct curves *curves, unsigned curve, unsigned at)
{
    return curves->groups[curve * curves->value_count + at];
}

const char *curves_row_label(const struct curves *c, const struct factor *factor, unsigned at)
{
    const unsigned value = factor->of_group[curves_group(c, 0, at)];
    const bool repeats = at > 0 && factor->of_group[curves_group(c, 0, at - 1)] == value;
    return repeats ? "" : factor->values[value];
}

/* False: a cell has no group, or several. */
static bool place_groups(const struct factors *f, const struct factor *x, uint32_t group_count,
                         struct curves *c)
{
    unsigned empty = c->count * c->value_count;
    for (unsigned i = 0; i < empty; i++)
        c->groups[i] = GROUP_NONE;
    for (uint32_t group = 0; group < group_count; group++) {
        if (!factors_show(f, group))
            continue;
        const unsigned curve = factors_level_of(f, FACTOR_SERIES, group);
        const unsigned at
            = factors_level_of(f, FACTOR_PANEL, group) * x->count + x->of_group[group];
        if (curves_group(c, curve, at) != GROUP_NONE)
            return false;
        c->groups[curve * c->value_count + at] = group;
        empty--;
    }
    return empty == 0;
}

static const char *value_name(const struct factors *f, const struct factor *x, unsigned at,
                              struct arena *arena)
{
    if (x->is_setting)
        return x->values[at % x->count];
    const char *name = factor_caption(x, at % x->count, arena);
    const char *panel = factors_level_name(f, FACTOR_PANEL, at / x->count, arena);
    return *panel == '\0' ? name : arena_format(arena, "%s, %s", name, panel);
}

struct curves curves_of(const struct factors *f, const struct run_groups *groups,
                        struct arena *arena)
{
    const struct factor *x = factors_first(f, FACTOR_X);
    if (x == NULL || (x->is_setting && f->count == 1))
        return (struct curves){0};
    const unsigned series = factors_levels(f, FACTOR_SERIES);
    const unsigned panels = factors_levels(f, FACTOR_PANEL);
    const bool has_too_many = series > CURVES_MAX || panels == UINT16_MAX;
    if (has_too_many || (uint64_t) series * panels * x->count > groups->count)
        return (struct curves){0};
    const bool is_plain = f->count == 2 && series > 1 && !f->are_chosen;
    struct curves c = {.key = x->is_setting ? x->key : NULL,
                       .value_count = panels * x->count,
                       .count = series,
                       .has_blocks = x->is_setting && !is_plain};
    c.values = (const char **) arena_array(arena, c.value_count, sizeof *c.values);
    c.names = (const char **) arena_array(arena, c.count, sizeof *c.names);
    c.groups = arena_array(arena, groups->count, sizeof *c.groups);
    if (!place_groups(f, x, groups->count, &c))
        return (struct curves){0};
    for (unsigned at = 0; at < c.value_count; at++)
        c.values[at] = value_name(f, x, at, arena);
    for (unsigned i = 0; i < c.count; i++)
        c.names[i] = factors_level_name(f, FACTOR_SERIES, i, arena);
    if (c.count == 1 && !groups_differ_in_algorithm(groups))
        c.names[0] = groups->groups[0].texts[GROUP_ALGORITHM];
    return c;
}

bool curves_compete(const struct curves *c, const struct contenders *contenders)
{
    for (unsigned i = 0; i < c->count * c->value_count; i++) {
        const struct contender *one = &contenders->all[c->groups[i]];
        const struct contender *first = &contenders->all[c->groups[i % c->value_count]];
        if (one->fingerprint.conditions != first->fingerprint.conditions)
            return false;
    }
    return c->count > 1;
}
