#include "scenarios/language/read/objectives.h"

#include "scenarios/language/read/graft.h"
#include "scenarios/language/read/reader.h"

static const char key[] = "objectives";

static struct objectives read_list(struct reader *r, const struct yaml *list)
{
    const struct objectives none = {0};
    if (list == NULL || !need_kind(r, list, YAML_LIST, "a list of expressions")
        || !keeps_limit(r, list, LIMIT_EXPECTATIONS, list->count))
        return none;
    struct objective *all = arena_array(r->arena, list->count, sizeof *all);
    uint32_t count = 0;
    for (uint32_t i = 0; all != NULL && i < list->count; i++) {
        const struct yaml *item = list->entries[i].value;
        if (!need_scalar(r, item, "an expression"))
            continue;
        all[i] = (struct objective){arena_text(r->arena, item->text, item->length),
                                    objective_parse(r->arena, item, r->is_stored, r->diagnostics)};
        r->is_misspelt |= all[i].root == NULL;
        count += all[i].text != NULL && all[i].root != NULL;
    }
    return count == list->count ? (struct objectives){all, count} : none;
}

void read_objectives(struct reader *r, const struct yaml *value, void *)
{
    (void) read_list(r, value);
}

struct objectives scenario_objectives(struct arena *arena, const struct scenario *scenario)
{
    struct diagnostics d = {0};
    struct reader r = {.arena = arena, .diagnostics = &d, .root = scenario_tree(scenario)};
    r.is_stored = true; /* the scenario has been accepted */
    const struct objectives read = read_list(&r, yaml_find(r.root, key, NULL));
    arena->failed |= d.out_of_memory;
    diagnostics_clear(&d);
    return read;
}

bool scenario_has_objectives(const struct scenario *scenario)
{
    const struct yaml *list = yaml_find(scenario_tree(scenario), key, NULL);
    return list != NULL && list->count > 0;
}

bool scenario_has_goals(const struct scenario *scenario)
{
    return scenario->expectation_count > 0 || scenario_has_objectives(scenario);
}

struct objectives source_objectives(struct arena *arena, const struct source *source,
                                    const struct override *overrides, unsigned override_count,
                                    struct diagnostics *diagnostics)
{
    struct reader r = {.arena = arena, .diagnostics = diagnostics, .is_stored = true};
    r.root = yaml_read(arena, source, 0, diagnostics);
    const bool good = r.root != NULL && need_kind(&r, r.root, YAML_MAP, "a mapping");
    const struct objectives read
        = read_list(&r, good ? overridden_value(&r, key, overrides, override_count) : NULL);
    arena->failed |= diagnostics->out_of_memory;
    return read;
}
