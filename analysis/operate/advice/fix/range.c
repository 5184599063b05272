#include "analysis/operate/advice/fix/range.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/probes.h"
#include "scenarios/language/systems/translation.h"
#include "sim/cluster/times.h"

#define SHORTEST 0.5 /* of the default, if the file of a system names no value */
#define LONGEST 7.0
#define FAR_TOO_SHORT 0.1
#define ROUNDING 1.1 /* settings are round numbers, and systems add small times of their own */
/* The timeout may always be this many times the round trip, the sync, and so on: */
#define ROUND_TRIPS 25
#define SYNCS 20
#define STALLS 4
#define TOLERANCE_FACTOR 8
#define STALLS_GROWTH_MAX 2 /* of the upper end; for longer stalls, a failover is better */

static double timeout_of(const struct scenario *s, const void *config)
{
    return (double) (s->algorithm->patience != NULL ? s->algorithm->patience(config, s->nodes)
                                                    : SECOND);
}

static void find_standard(struct timeout_range *range, const struct scenario *scenario,
                          const struct remedy *defaults, struct arena *arena)
{
    struct scenario *s
        = defaults != NULL ? change_apply(scenario, &defaults->changes, arena) : NULL;
    range->standard
        = fmax(s != NULL ? timeout_of(s, s->config) : timeout_of(scenario, scenario->config), 1);
    range->present = fmax(timeout_of(scenario, scenario->config), 1) / range->standard;
    scenario_free(s);
}

/* Leaves *factor as it is if the file lacks the key. Returns the source, or NULL. */
static const char *read_end(const struct scenario *s, const struct tune_space *space,
                            const char *key, double *factor)
{
    const struct yaml *end = yaml_find(system_file_of(s), key, NULL);
    const struct yaml *value = yaml_find(end, "value", NULL);
    const struct tune_setting *timeout = tune_timeout(space);
    if (value == NULL || timeout == NULL || timeout->of_default == 0)
        return NULL;
    *factor = strtod(value->text, NULL) * (double) timeout->unit / (double) timeout->present.min
              * timeout->of_default;
    return yaml_text_or(end, "source", "the system's file names it");
}

/* A fault that a longer timeout could tolerate, and that is likely to recur. */
static sim_ns length_of_stall(const struct fault_spec *f)
{
    const uint32_t effects = fault_kinds[f->kind]->effects;
    const uint32_t stalls
        = FAULT_PAUSES | FAULT_STALLS | (f->recurring ? FAULT_CUTS | FAULT_HOLDS : 0);
    return f->has_for && f->lengths == NULL && (effects & stalls) != 0 ? f->lasting.max : 0;
}

static double longest_stall(const struct scenario *s)
{
    double longest = 0;
    for (uint32_t i = 0; i < s->fault_count; i++)
        longest = fmax(longest, (double) length_of_stall(&s->faults[i]));
    for (uint32_t i = 0; i < s->hiccup_count; i++) {
        const struct recording *r = s->hiccups[i].recording;
        for (uint32_t k = 0; r != NULL && k < r->count; k++)
            longest = fmax(longest, (double) r->stalls[k].length);
        if (r == NULL)
            longest = fmax(longest, (double) length_of_stall(&s->hiccups[i].fault));
    }
    return longest;
}

static void grow(struct timeout_range *range, double needed, const char *reason)
{
    if (needed / range->standard <= ROUNDING * range->longest)
        return;
    range->longest = needed / range->standard;
    range->reason = reason;
}

void range_find(struct timeout_range *range, const struct scenario *scenario,
                const struct tune_space *space, const struct suspects *suspects,
                double min_tolerance, struct arena *arena)
{
    *range = (struct timeout_range){.shortest = SHORTEST, .longest = LONGEST};
    find_standard(range, scenario, suspects->defaults, arena);
    (void) read_end(scenario, space, "shortest_timeout", &range->shortest);
    range->reason = read_end(scenario, space, "longest_timeout", &range->longest);
    if (range->reason == NULL)
        range->reason = "seven times the default";
    const double stalls = STALLS * longest_stall(scenario);
    /* A user who has left the range already wants to outlast the stalls. */
    const double scale = range->present > ROUNDING * range->longest ? range->present : 1;
    const double most = STALLS_GROWTH_MAX * range->longest * range->standard;
    range->follows_user = stalls > most && stalls <= most * scale;
    if (stalls <= most * scale)
        grow(range, stalls, "the scenario's stalls need no more");
    grow(range, ROUND_TRIPS * (double) times_round_trip(scenario), "the network needs no more");
    grow(range, SYNCS * (double) times_sync(scenario), "the disks need no more");
    range->tolerated = fmax(range->longest,
                            fmax(stalls, TOLERANCE_FACTOR * min_tolerance * 1e9) / range->standard);
    sim_assert(range->tolerated >= range->longest);
}

double range_factor_of(const struct timeout_range *range, const struct scenario *scenario)
{
    double longest = 0;
    for (node_id id = 0; id < scenario->nodes; id++)
        longest = fmax(longest, timeout_of(scenario, scenario->configs[id]));
    return longest / range->standard;
}

enum range_place range_place_of(const struct timeout_range *range, const struct scenario *scenario)
{
    if (range_factor_of(range, scenario) > ROUNDING * range->tolerated)
        return RANGE_ABOVE;
    for (node_id id = 0; id < scenario->nodes; id++)
        if (ROUNDING * timeout_of(scenario, scenario->configs[id])
            < range->shortest * range->standard)
            return RANGE_BELOW;
    return RANGE_INSIDE;
}

const struct remedy *range_upper_end(const struct timeout_range *range,
                                     const struct suspects *suspects,
                                     const struct tune_space *space, struct arena *arena)
{
    struct remedy r = {.meant_for = UINT32_MAX, .kind = REMEDY_RESTORES};
    for (unsigned i = 0; i < suspects->count; i++) {
        const struct tune_setting *t = &suspects->list[i].setting;
        char value[TUNE_VALUE_MAX];
        if (space != NULL && tune_setting_of(space, t->key) == NULL)
            continue;
        /* A heartbeat that is far too short would make the trials of this remedy costly. */
        if (t->of_default > 0 && t->of_default < FAR_TOO_SHORT)
            fix_changes_set(&r.changes, t->key, t->standard);
        if (t->is_size || t->of_default <= range->tolerated
            || !tune_value_times(t, range->tolerated / t->of_default, value))
            continue;
        fix_changes_set(&r.changes, t->key, builder_format(arena, "%s", value));
        fix_changes_set(&r.replaced, t->key, t->written);
    }
    return r.replaced.count > 0 ? remedies_add(&(struct remedies){.arena = arena}, &r) : NULL;
}
