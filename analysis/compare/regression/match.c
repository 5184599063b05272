/* Finds each variant of an old database in a new one. */
#include <ctype.h>
#include <string.h>

#include "analysis/compare/regression/regression.h"

/* The names decide. The other texts count only as far as several groups have the same names. */
static const enum group_text keys[]
    = {GROUP_SCENARIO,      GROUP_VARIANT, GROUP_ALGORITHM, GROUP_SETTINGS,
       GROUP_SCENARIO_TEXT, GROUP_INPUTS,  GROUP_VERSION};
#define NAME_KEYS 2u
#define KEY_COUNT (sizeof keys / sizeof *keys)

/* Counts the groups that agree with `wanted` in the keys from `from` to before `depth`. *last is
 * one of them. */
static uint32_t count_alike(const struct run_groups *groups, const struct run_group *wanted,
                            unsigned from, unsigned depth, uint32_t *last)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < groups->count; i++) {
        unsigned k = from;
        while (k < depth && strcmp(groups->groups[i].texts[keys[k]], wanted->texts[keys[k]]) == 0)
            k++;
        if (k == depth) {
            *last = i;
            count++;
        }
    }
    return count;
}

/* "Quick start [pre-vote]". It lives as long as the groups. */
static const char *label_of(struct run_groups *groups, const struct run_group *group)
{
    uint32_t last;
    const char *variant = count_alike(groups, group, 0, NAME_KEYS, &last) > 1
                              ? group->name
                              : group->texts[GROUP_VARIANT];
    char *label = arena_format(&groups->arena, "%s%s%s%s", group->texts[GROUP_SCENARIO],
                               *variant == '\0' ? "" : " [", variant, *variant == '\0' ? "" : "]");
    for (size_t i = 0; label[i] != '\0'; i++)
        if (iscntrl((unsigned char) label[i]))
            label[i] = ' ';
    return label;
}

static bool fail_unmatched(struct regression *r, const struct run_group *old, bool ambiguous,
                           struct failure *failure)
{
    const char *const *paths
        = r->request.files[SIDE_NEW] != NULL ? r->request.files : r->request.paths;
    const char *label = label_of(&r->groups[SIDE_OLD], old);
    uint32_t example = 0;
    (void) count_alike(&r->groups[SIDE_NEW], old, 0, 1, &example);
    if (ambiguous)
        failure_set_user(
            failure,
            "%s has several different sweeps of `%s`; write the new runs to a file of their own",
            paths[SIDE_NEW], label);
    else
        failure_set_user(failure,
                         "`%s` of %s is missing in %s, which has `%s`%s; titles of scenarios and "
                         "names of variants must match, and --variant selects some of them",
                         label, paths[SIDE_OLD], paths[SIDE_NEW], r->variants[example].label,
                         r->variant_count > 1 ? " and others" : "");
    return false;
}

static bool has_one_title(const struct run_groups *groups)
{
    uint32_t last;
    return count_alike(groups, &groups->groups[0], 0, 1, &last) == groups->count;
}

static bool find_successor(struct regression *r, uint32_t group, struct failure *failure)
{
    const struct run_group *old = &r->groups[SIDE_OLD].groups[group];
    /* One scenario on each side is a pair, whatever the titles are. */
    const unsigned from
        = has_one_title(&r->groups[SIDE_OLD]) && has_one_title(&r->groups[SIDE_NEW]);
    for (unsigned depth = NAME_KEYS; depth <= KEY_COUNT; depth++) {
        uint32_t found = 0;
        const uint32_t before = count_alike(&r->groups[SIDE_OLD], old, from, depth, &found);
        const uint32_t now = count_alike(&r->groups[SIDE_NEW], old, from, depth, &found);
        /* A file with the old runs and the new ones must not pass because the old ones match. */
        if (now > before)
            return fail_unmatched(r, old, true, failure);
        if (now == 1 && before == 1) {
            r->successors[group] = found;
            r->variants[found].runs[SIDE_OLD]
                = (struct regression_runs){.group = group, .count = old->runs};
            return true;
        }
    }
    return fail_unmatched(r, old, false, failure);
}

bool regression_match(struct regression *r, struct failure *failure)
{
    const struct run_groups *old = &r->groups[SIDE_OLD], *new = &r->groups[SIDE_NEW];
    r->variants = arena_array(&r->arena, new->count, sizeof *r->variants);
    r->successors = arena_array(&r->arena, old->count, sizeof *r->successors);
    r->variant_count = new->count;
    for (uint32_t i = 0; i < new->count; i++) {
        struct regression_variant *v = &r->variants[i];
        v->runs[SIDE_OLD].group = GROUP_NONE;
        v->runs[SIDE_NEW] = (struct regression_runs){.group = i, .count = new->groups[i].runs};
        v->label = label_of(&r->groups[SIDE_NEW], &new->groups[i]);
    }
    for (uint32_t i = 0; i < old->count; i++)
        if (!find_successor(r, i, failure))
            return false;
    return true;
}
