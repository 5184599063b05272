#include "scenarios/language/read/runs.h"

#include <inttypes.h>
#include <string.h>

#include "scenarios/language/read/draw.h"
#include "scenarios/language/read/objectives.h"
#include "scenarios/language/read/reader.h"
#include "scenarios/language/text/units.h"

/* All zero for a wrong value. */
static struct wanted_runs runs_of(const struct yaml *value)
{
    uint64_t count;
    const char *why;
    if (value == NULL || value->kind != YAML_SCALAR)
        return (struct wanted_runs){0};
    if (read_count(value->text, value->length, &count, &why))
        return (struct wanted_runs){.count = count};
    return (struct wanted_runs){.is_auto = strcmp(value->text, "auto") == 0};
}

struct wanted_runs scenario_runs(const struct scenario *scenario)
{
    struct wanted_runs runs = runs_of(yaml_find(scenario_tree(scenario), "runs", NULL));
    runs.is_auto |= runs.count == 0 && scenario_has_objectives(scenario);
    runs.first_seed = scenario->seed;
    return runs;
}

/* The last seed must not wrap around to 0. */
static void check_last_seed(struct reader *r, const struct yaml *value, struct wanted_runs runs)
{
    const uint64_t count = runs.is_auto ? limit_infos[LIMIT_RUNS].most : runs.count;
    const uint64_t highest = UINT64_MAX - (count - 1);
    if (draw_seed(r->root, NULL, NULL, 0) > highest)
        complain(r, value, NULL,
                 "the runs begin at `seed`, so with `runs: %.80s` it can be at most %" PRIu64,
                 value->text, highest);
}

void read_runs(struct reader *r, const struct yaml *value, void *)
{
    if (yaml_is_empty(value) || !need_scalar(r, value, "a number of runs, or `auto`"))
        return;
    const struct wanted_runs runs = runs_of(value);
    if (!runs_are_wanted(runs))
        complain(r, value, nearly_same(value->text, "auto") ? "did you mean `auto`?" : NULL,
                 "`runs` must be a number above 0, or `auto`, not `%.80s`", value->text);
    else if (keeps_limit(r, value, LIMIT_RUNS, runs.count))
        check_last_seed(r, value, runs);
}
