#include "analysis/compare/slice.h"

#include "analysis/compare/short_names.h"

static bool meet_the_same(const struct contenders *grid, size_t a, size_t b)
{
    return grid->all[a].fingerprint.conditions == grid->all[b].fingerprint.conditions;
}

bool slice_begins_at(const struct contenders *grid, size_t first)
{
    for (size_t i = 0; i < grid->count; i++)
        if (i != first && meet_the_same(grid, i, first))
            return i > first;
    return false;
}

bool slice_make(struct arena *arena, const struct contenders *grid, size_t first, struct slice *s)
{
    size_t count = 0;
    for (size_t i = first; i < grid->count; i++)
        count += meet_the_same(grid, i, first);
    struct contenders *c = &s->contenders;
    *c = *grid;
    c->all = arena_array(arena, count, sizeof *c->all);
    c->failed = arena_array(arena, count, sizeof *c->failed);
    s->places = arena_array(arena, count, sizeof *s->places);
    const char **names = (const char **) arena_array(arena, count, sizeof *names);
    if (c->all == NULL || c->failed == NULL || s->places == NULL || names == NULL)
        return false;
    c->count = 0;
    for (size_t i = first; i < grid->count; i++)
        if (meet_the_same(grid, i, first)) {
            c->all[c->count] = grid->all[i];
            c->failed[c->count] = grid->failed[i];
            s->places[c->count++] = i;
        }
    for (size_t i = 0; i < c->count; i++)
        names[i] = c->all[i].name;
    s->label = names_take_common(arena, names, c->count);
    for (size_t i = 0; i < c->count; i++)
        c->all[i].name = c->all[i].short_name = names[i];
    return !arena->failed;
}
