#include "analysis/explain/why/culprit.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/explain/advice/settings/option_roles.h"
#include "analysis/problems/untested.h"
#include "analysis/record/phrase_node.h"
#include "analysis/runner/run_one.h"
#include "scenarios/language/read/extends.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/ascii.h"

/* A switch also changes the luck of a run. So it must improve so many seeds and worsen none, which
 * chance does for the five beside the first one in 1 of 32 cases. */
#define SEEDS_IMPROVED_MIN 6u
#define SEEDS_MAX 24u
#define FACTOR_MAX 16u
#define EVENTS_MAX UINT64_C(20000000) /* of one run, and of all seeds for one switch */

/* Switches of algorithms that are worth a test even if the scenario does not write them. */
static const char *const protections[] = {"pre_vote", "check_quorum", "require_majority"};

struct culprit_search culprit_search_of(struct arena *arena, const struct run_record *record,
                                        const struct metric_info *metric, struct failure *failure)
{
    const struct scenario *s = record->scenario;
    const char *name = *s->system != '\0' ? s->system : s->algorithm->name;
    const char *section = arena_format(arena, "%.*s", (int) strcspn(name, " "), name);
    const struct yaml *settings = yaml_find(scenario_written_tree(s), section, NULL);
    if (settings != NULL && settings->kind != YAML_MAP)
        settings = NULL;
    return (struct culprit_search){arena, record, metric, section, settings, failure};
}

/* Adds the entries of the mapping whose keys begin with `prefix`. */
static void add_overrides(const struct culprit_search *search, struct written_settings *all,
                          const char *node, const struct yaml *map, const char *prefix)
{
    for (uint32_t i = 0; map != NULL && map->kind == YAML_MAP && i < map->count; i++) {
        const struct yaml_entry *e = &map->entries[i];
        if (!starts_with(e->key->text, prefix))
            continue;
        const char *name = e->key->text + strlen(prefix);
        const char *key = arena_format(search->arena, "cluster.overrides.%s.%s.%s", node,
                                       search->section, name);
        ARRAY_APPEND(search->arena, all->list, all->count,
                     (struct written_setting){name, key, e->value});
    }
}

struct written_settings culprit_settings_of(const struct culprit_search *search,
                                            const node_id *nodes, uint32_t node_count)
{
    const struct scenario *s = search->record->scenario;
    const struct yaml *overrides
        = yaml_find(yaml_find(scenario_written_tree(s), "cluster", NULL), "overrides", NULL);
    const char *prefix = arena_format(search->arena, "%s.", search->section);
    struct written_settings all = {0};
    for (uint32_t i = 0; i < node_count; i++) {
        const struct phrase node = phrase_node(s, nodes[i]);
        const struct yaml *own = yaml_find(overrides, node.text, NULL);
        add_overrides(search, &all, node.text, own, prefix);
        add_overrides(search, &all, node.text, yaml_find(own, search->section, NULL), "");
    }
    for (uint32_t i = 0; search->settings != NULL && i < search->settings->count; i++) {
        const struct yaml_entry *e = &search->settings->entries[i];
        const char *name = e->key->text;
        uint32_t overriding = 0;
        for (uint32_t k = 0; k < all.count; k++)
            overriding += strcmp(all.list[k].name, name) == 0;
        if (node_count > 0 && overriding >= node_count)
            continue;
        const char *key = arena_format(search->arena, "%s%s", prefix, name);
        ARRAY_APPEND(search->arena, all.list, all.count,
                     (struct written_setting){name, key, e->value});
    }
    return all;
}

/* The metric, with the sign that makes less better. */
static double cost_of(const struct culprit_search *search, const struct run_record *record)
{
    const double value = record->result.metrics[search->metric - metric_infos].lo;
    return search->metric->less_is_better ? value : -value;
}

/* `change` can be NULL. Returns false if the scenario refuses it, or if the run only looks good
 * because it has no leader or misses a fault. */
static bool measure(const struct culprit_search *search, const struct override *change,
                    uint64_t seed, double *cost)
{
    if (search->failure->set)
        return false;
    struct diagnostics refusal = {0};
    struct scenario *changed
        = scenario_changed(search->record->scenario, change, change != NULL, &refusal);
    diagnostics_clear(&refusal);
    struct run_record there = {0};
    bool counts
        = changed != NULL && run_once(changed, seed, EVENTS_MAX, NULL, &there, search->failure);
    if (counts) {
        const struct untested before = untested_of(search->record), now = untested_of(&there);
        counts = now.never_led + now.ended_early == 0 && now.missed <= before.missed;
        *cost = cost_of(search, &there);
    }
    run_record_free(&there);
    scenario_free(changed);
    return counts;
}

static bool improves_run(const struct culprit_search *search, const struct override *change)
{
    double cost;
    return measure(search, change, search->record->result.seed, &cost)
           && cost < cost_of(search, search->record);
}

static struct override change_of_setting(const struct culprit_search *search, const char *name,
                                         const char *value)
{
    return (struct override){arena_format(search->arena, "%s.%s", search->section, name), value};
}

bool culprit_is_guard(const struct culprit_search *search)
{
    const struct scenario *s = search->record->scenario;
    const uint32_t own = scenario_auto_guard(s);
    const bool is_weaker
        = s->workload.guard != own && (s->workload.guard == GUARD_NONE || own == GUARD_QUORUM);
    const struct override change = {"workload.guard", "auto"};
    double cost;
    return is_weaker && cost_of(search, search->record) > 0
           && measure(search, &change, search->record->result.seed, &cost) && cost == 0;
}

static bool helps_if_on(const struct culprit_search *search, const char *name)
{
    const struct run_result *result = &search->record->result;
    const struct override change = change_of_setting(search, name, "true");
    if (option_is_fact(name) || !improves_run(search, &change))
        return false;
    unsigned improved = 1;
    for (uint64_t i = 1; i < SEEDS_MAX && i * result->events < EVENTS_MAX; i++) {
        double off, on;
        if (!measure(search, NULL, result->seed + i, &off))
            continue;
        if (!measure(search, &change, result->seed + i, &on) || on > off)
            return false;
        improved += on < off;
        if (improved == SEEDS_IMPROVED_MIN)
            return true;
    }
    return false;
}

const char *culprit_switch(const struct culprit_search *search)
{
    const struct yaml *settings = search->settings;
    for (uint32_t i = 0; settings != NULL && i < settings->count; i++) {
        const struct yaml_entry *e = &settings->entries[i];
        const bool is_off = e->value->kind == YAML_SCALAR && strcmp(e->value->text, "false") == 0;
        if (is_off && helps_if_on(search, e->key->text))
            return e->key->text;
    }
    if (*search->record->scenario->system != '\0')
        return NULL; /* the real system may have no such setting */
    for (size_t i = 0; i < sizeof protections / sizeof *protections; i++)
        if (yaml_find(settings, protections[i], NULL) == NULL
            && helps_if_on(search, protections[i]))
            return protections[i];
    return NULL;
}

/* Multiplies each number of a value, so that "1s..1.5s" becomes "2s..3s". */
static const char *multiplied(struct arena *arena, const char *text, unsigned factor)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    while (*text != '\0') {
        if (!isdigit((unsigned char) *text)) {
            fputc(*text++, out);
            continue;
        }
        char *end;
        fprintf(out, "%.15g", strtod(text, &end) * factor);
        text = end[-1] == '.' ? end - 1 : end; /* that dot belongs to a range */
    }
    return builder_close(&b);
}

bool culprit_is_too_low(const struct culprit_search *search, const struct written_setting *setting)
{
    for (unsigned factor = 2; setting->value->kind == YAML_SCALAR && factor <= FACTOR_MAX;
         factor *= 2) {
        const struct override change
            = {setting->key, multiplied(search->arena, setting->value->text, factor)};
        if (improves_run(search, &change))
            return true;
    }
    return false;
}
