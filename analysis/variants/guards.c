#include "analysis/variants/guards.h"

#include <string.h>

#include "analysis/base/join.h"
#include "analysis/variants/captions.h"
#include "analysis/variants/curves.h"
#include "analysis/variants/short_names.h"

#define NAMED_MAX 3u /* for each guard */

/* Whether groups with the same name have the same guard. */
static bool names_tell(const struct contenders *c, const char *const *names)
{
    struct distinct guards = {0};
    bool tell = true;
    for (size_t i = 0; i < c->count; i++) {
        struct distinct_text *first = distinct_entry(&guards, names[i], strlen(names[i]));
        if (first->value == 0)
            first->value = c->all[i].traits.guard + 1;
        tell &= first->value == c->all[i].traits.guard + 1;
    }
    distinct_free(&guards);
    return tell;
}

/* A name for each group. Groups with different guards have different ones. The varied setting that
 * decides the guard is the shortest such name, and the reader knows it from the rows. */
static const char **names_of(const struct contenders *c, const struct run_groups *groups,
                             struct arena *arena)
{
    const char **names = (const char **) arena_array(arena, groups->count, sizeof *names);
    const struct factors factors = factors_assign(groups, c, &(struct view){0}, arena);
    for (const struct factor *one = factors.all; one < factors.all + factors.count; one++) {
        for (uint32_t i = 0; i < groups->count; i++)
            names[i] = factor_caption(one, one->of_group[i], arena);
        if (one->is_setting && names_tell(c, names))
            return names;
    }
    for (uint32_t i = 0; i < groups->count; i++)
        names[i] = groups->groups[i].texts[GROUP_ALGORITHM];
    if (names_tell(c, names))
        return names;
    for (uint32_t i = 0; i < groups->count; i++)
        names[i] = caption_variant(arena, groups->groups[i].name);
    const struct curves grid = curves_of(&factors, groups, arena);
    for (unsigned i = 0; i < grid.count * grid.value_count; i++) {
        const uint32_t first = curves_group(&grid, i / grid.value_count, 0);
        if (c->all[grid.groups[i]].traits.guard != c->all[first].traits.guard)
            return names;
    }
    for (unsigned i = 0; i < grid.count * grid.value_count; i++)
        names[grid.groups[i]] = grid.names[i / grid.value_count];
    return names;
}

/* "bully and lease"; "" if no group has the guard. */
static const char *holders_of(const struct contenders *c, const char *const *names, uint32_t guard,
                              struct arena *arena)
{
    struct distinct holders = {0};
    for (size_t i = 0; i < c->count; i++)
        if (c->all[i].traits.guard == guard)
            (void) distinct_entry(&holders, names[i], strlen(names[i]));
    const char *text = "";
    /* A name says more than "1 more", and is as short. */
    const uint32_t named = holders.count > NAMED_MAX + 1 ? NAMED_MAX : holders.count;
    for (uint32_t i = 0; i < named; i++) {
        const char *name = holders.texts[i].text;
        text = arena_format(arena, strchr(name, ',') != NULL ? "%s%s\"%s\"" : "%s%s%s", text,
                            join_separator(i, holders.count, " and "), name);
    }
    if (holders.count > named)
        text = arena_format(arena, "%s and %u more", text, holders.count - named);
    distinct_free(&holders);
    return text;
}

static bool need_telling(const struct contenders *c)
{
    bool differ = false, are_named = true, are_known = true;
    for (size_t i = 0; i < c->count; i++) {
        differ |= c->all[i].traits.guard != c->all[0].traits.guard;
        are_named &= strstr(c->all[i].name, "workload.guard=") != NULL;
        are_known &= c->all[i].traits.knows_guard;
    }
    return differ && !are_named && are_known;
}

static const char *list_guards(const struct contenders *c, const char *const *names,
                               struct arena *arena)
{
    const char *list = "";
    for (uint32_t guard = GUARD_QUORUM + 1; guard-- > 0;) {
        const char *holders = holders_of(c, names, guard, arena);
        if (*holders != '\0')
            list = arena_format(arena, "%s%s%s for %s", list, *list == '\0' ? "" : "; ",
                                operation_guard_names[guard], holders);
    }
    return list;
}

const char *guards_differences(const struct contenders *c, const struct run_groups *groups,
                               struct arena *arena)
{
    return need_telling(c) ? list_guards(c, names_of(c, groups, arena), arena) : NULL;
}

bool guards_matter(const struct contenders *c)
{
    for (const struct contender *own = c->all; own < c->all + c->count; own++)
        if (problems_have(&own->problems, PROBLEM_SPLIT_BRAIN)
            || problems_have(&own->problems, PROBLEM_LOST_WRITES)
            || contender_runs_with(own, SCORE_STALE_WRITES) > 0)
            return true;
    return false;
}

const char *guards_words(const struct contenders *c, const struct run_groups *groups,
                         struct arena *arena)
{
    if (!guards_matter(c) || !need_telling(c))
        return NULL;
    const char **names = names_of(c, groups, arena);
    struct distinct unguarded = {0};
    for (size_t i = 0; i < c->count; i++)
        if (c->all[i].traits.guard == GUARD_NONE)
            (void) distinct_entry(&unguarded, names[i], strlen(names[i]));
    for (size_t i = 0; i < c->count; i++) {
        const bool is_other = c->all[i].traits.guard == GUARD_NONE && unguarded.count >= NAMED_MAX;
        names[i] = is_other ? "the others" : name_in_words(arena, names[i], "");
    }
    distinct_free(&unguarded);
    return list_guards(c, names, arena);
}

static bool algorithm_has_split_brain(const struct contenders *c, const struct run_groups *groups,
                                      const char *algorithm)
{
    for (size_t i = 0; i < c->count; i++)
        if (strcmp(groups->groups[i].texts[GROUP_ALGORITHM], algorithm) == 0
            && problems_have(&c->all[i].problems, PROBLEM_SPLIT_BRAIN))
            return true;
    return false;
}

bool guards_hide_late_writes(const struct contenders *c, const struct run_groups *groups)
{
    for (size_t i = 0; i < c->count; i++) {
        const struct traits *t = &c->all[i].traits;
        const bool is_exposed = t->pauses && t->knows_guard && t->guard == GUARD_NONE;
        if (is_exposed && !t->writes
            && !algorithm_has_split_brain(c, groups, groups->groups[i].texts[GROUP_ALGORITHM]))
            return true;
    }
    return false;
}
