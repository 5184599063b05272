#include "scenarios/language/read/draw.h"

#include <string.h>

#include "scenarios/language/text/units.h"
#include "scenarios/language/text/yaml_path.h"
#include "sim/base/rng.h"

/* Keys that cannot be drawn: they are the same for all runs of a scenario, or the draw depends on
 * them. */
static const char *const fixed[] = {"scenario",   "about",    "seed", "runs",    "expect",
                                    "objectives", "variants", "draw", "extends", "configuration"};

/* An entry of `expect` can be drawn. A stored run stays readable with a part of any of these. */
static bool is_fixed(const struct reader *r, const char *path, const char *key)
{
    const bool allows_parts = r->is_stored || strcmp(key, "expect") == 0;
    return allows_parts ? strcmp(path, key) == 0 : path_is_within(path, key);
}

static bool may_be_drawn(struct reader *r, const struct yaml *key)
{
    for (size_t i = 0; i < sizeof fixed / sizeof *fixed; i++)
        if (is_fixed(r, key->text, fixed[i])) {
            const bool is_goal
                = strcmp(fixed[i], "expect") == 0 || strcmp(fixed[i], "objectives") == 0;
            complain(r, key, is_goal ? "list all goals there, or give each variant its own" : NULL,
                     "`%s` is the same for every seed and cannot be drawn", fixed[i]);
            return false;
        }
    return true;
}

static bool read_frequencies(struct reader *r, const struct yaml *choices)
{
    bool good = true;
    for (uint32_t i = 0; choices->kind == YAML_MAP && i < choices->count; i++) {
        const struct yaml *value = choices->entries[i].value;
        uint64_t weight;
        if (!read_count_up_to(r, value, UINT64_MAX, &weight)
            || !keeps_limit(r, value, LIMIT_WEIGHT, weight)) {
            good = false;
        } else if (weight == 0) {
            complain(r, value, NULL,
                     "a weight must be at least 1; remove the values that you do not want");
            good = false;
        }
    }
    return good;
}

/* Checks a list of values, or a mapping from values to their frequencies. */
static bool read_choices(struct reader *r, const struct yaml *choices)
{
    if (choices->kind != YAML_MAP && !need_kind(r, choices, YAML_LIST, "a list of values"))
        return false;
    if (choices->count == 0) {
        complain(r, choices, NULL, "this list is empty; write at least one value");
        return false;
    }
    return read_frequencies(r, choices);
}

bool read_draws(struct reader *r, struct draws *draws)
{
    const struct yaml *map = yaml_find(r->root, "draw", NULL);
    if (map == NULL)
        return true;
    if (!need_kind(r, map, YAML_MAP, "a mapping like {cluster.nodes: [3, 5]}"))
        return false;
    if (!keeps_limit(r, map, LIMIT_DRAWS, map->count))
        return false;
    struct draw *items = arena_array(r->arena, map->count, sizeof *items);
    bool good = items != NULL;
    const bool has_bases = yaml_find(r->root, "extends", NULL) != NULL;
    *draws = (struct draws){items, 0};
    for (uint32_t i = 0; items != NULL && i < map->count; i++) {
        const struct draw draw = {map->entries[i].key, map->entries[i].value};
        if (has_bases && yaml_is_empty(draw.choices)) /* it removes the draw of a base */
            continue;
        good &= may_be_drawn(r, draw.key) && read_choices(r, draw.choices);
        items[draws->count++] = draw;
    }
    return good;
}

bool draws_algorithm(const struct draws *draws)
{
    for (uint32_t i = 0; i < draws->count; i++)
        if (path_chooses_algorithm(draws->items[i].key->text))
            return true;
    return false;
}

bool draws_path(const struct draws *draws, const char *path)
{
    for (uint32_t i = 0; i < draws->count; i++)
        if (path_is_within(path, draws->items[i].key->text))
            return true;
    return false;
}

static uint64_t weight_of(const struct yaml *choices, uint32_t i)
{
    const struct yaml *value = choices->entries[i].value;
    const char *why;
    uint64_t weight = 1;
    if (choices->kind == YAML_MAP)
        (void) read_count(value->text, value->length, &weight, &why);
    return weight;
}

const struct yaml *draw_choice(const struct draw *draw, uint64_t seed)
{
    const struct yaml *choices = draw->choices;
    struct rng r = rng_stream(seed, RNG_SWARM, rng_key(draw->key->text, draw->key->length), 0);
    uint64_t total = 0;
    for (uint32_t i = 0; i < choices->count; i++)
        total += weight_of(choices, i);
    uint64_t drawn = rng_below(&r, total);
    uint32_t chosen = 0;
    while (drawn >= weight_of(choices, chosen))
        drawn -= weight_of(choices, chosen++);
    const struct yaml_entry *entry = &choices->entries[chosen];
    return choices->kind == YAML_MAP ? entry->key : entry->value;
}

/* If the seed is not a number, the reader of the key `seed` reports that. */
static void take_seed(const char *text, size_t length, uint64_t *seed)
{
    const char *why;
    uint64_t number;
    if (text != NULL && read_count(text, length, &number, &why))
        *seed = number;
}

uint64_t draw_seed(const struct yaml *root, const struct yaml *variant,
                   const struct override *overrides, unsigned override_count)
{
    uint64_t seed = 1;
    const struct yaml *written = yaml_find(root, "seed", NULL);
    if (written != NULL && written->kind == YAML_SCALAR)
        take_seed(written->text, written->length, &seed);
    written = variant == NULL ? NULL : yaml_find(variant, "seed", NULL);
    if (written != NULL && written->kind == YAML_SCALAR)
        take_seed(written->text, written->length, &seed);
    for (unsigned i = 0; i < override_count; i++)
        if (strcmp(overrides[i].key, "seed") == 0)
            take_seed(overrides[i].value, strlen(overrides[i].value), &seed);
    return seed;
}
