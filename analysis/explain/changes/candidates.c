#include "analysis/explain/changes/candidates.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/layouts.h"
#include "analysis/explain/changes/suspects.h"
#include "analysis/record/origins.h"
#include "scenarios/language/systems/translation.h"
#include "sim/cluster/times.h"

#define FACTOR_MAX 8
#define MEMBERS_MAX 5u

/* The names that algorithms and systems have for the interval of their heartbeats. */
static const char *const heartbeats[]
    = {"heartbeat_interval", "heartbeat-interval",          "heartbeatIntervalMillis",
       "commit_interval",    "regional_heartbeat_interval", NULL};
/* These options say which implementation is modelled, so its users cannot change them. */
static const char *const model_options[] = {"rules", "replication", "tick_interval", NULL};
/* These protect against split brain or lost writes, also under faults that no probe has. */
static const char *const protections[] = {"require_majority", "synchronous_mode",
                                          "synchronous_mode_strict", "min-replicas-to-write", NULL};

static bool is_among(const char *name, const char *const *names)
{
    while (*names != NULL && strcmp(*names, name) != 0)
        names++;
    return *names != NULL;
}

static uint32_t next_odd_size(const struct scenario *s)
{
    return (scenario_first_members(s) + 1) | 1;
}

static bool is_relevant(const struct change_table *t, const struct remedy *r)
{
    const char *dot = r->kind == REMEDY_WEAKENS ? strchr(r->changes.list[0].key, '.') : NULL;
    if (dot != NULL && is_among(dot + 1, protections))
        return false;
    const char *members = fix_changes_value(&r->changes, "cluster.nodes");
    const uint32_t size = next_odd_size(t->scenario);
    if (members != NULL && (size > MEMBERS_MAX || strtoul(members, NULL, 10) != size))
        return false;
    const struct plugin_origin *origin = plugin_origin_of(t->scenario);
    if (origin != NULL && origin->is_server
        && fix_changes_value(&r->changes, "workload.guard") != NULL)
        return false; /* no workload reaches a real server */
    uint32_t problems = 0;
    for (unsigned i = 0; i < t->problem_count; i++) {
        const bool is_unsafe = t->problems[i].is_marked && t->problems[i].topic < TOPIC_STORMS;
        problems |= is_unsafe ? SAFETY_PROBLEMS : AVAILABILITY_PROBLEMS;
    }
    const bool is_switch = r->changes.count == 1 && strcmp(r->changes.list[0].value, "true") == 0;
    return is_switch || (r->changes.count > 0 && (r->meant_for & problems) != 0);
}

static enum change_kind kind_of(const struct remedy *r, bool changes_timeout)
{
    if (fix_changes_value(&r->changes, "system") != NULL)
        return CHANGE_VERSION;
    if (r->kind >= REMEDY_GROWS || fix_changes_value(&r->changes, "workload.guard") != NULL)
        return CHANGE_COSTLY;
    return changes_timeout ? CHANGE_TIMEOUT : CHANGE_SETTING;
}

static void add(struct change_table *t, const struct remedy *r)
{
    struct change_row **end = &t->candidates;
    for (; *end != NULL; end = &(*end)->next)
        if (fix_changes_are_equal(&(*end)->remedy.changes, &r->changes))
            return;
    struct scenario *s
        = is_relevant(t, r) ? change_apply(t->scenario, &r->changes, &t->arena) : NULL;
    if (s == NULL)
        return;
    const sim_ns longer = times_timeout(s) - times_timeout(t->scenario);
    const enum change_kind kind = kind_of(r, longer != 0);
    const bool raises = kind == CHANGE_TIMEOUT && longer > 0;
    /* A longer timeout or a larger cluster would only hide a violation under these faults. */
    const bool hides
        = t->problems[0].topic == TOPIC_INVARIANTS && (raises || r->kind == REMEDY_GROWS);
    *end = hides ? NULL : arena_take(&t->arena, sizeof **end);
    if (*end == NULL)
        scenario_free(s);
    else
        **end = (struct change_row){*r,
                                    kind,
                                    s,
                                    .raises_timeout = raises,
                                    .helped_if_named = UINT32_MAX,
                                    .gone_if_named = UINT32_MAX};
}

static void set(struct change_table *t, struct remedy *r, const char *key, const char *value)
{
    (void) fix_changes_add(&r->changes, (struct override){builder_format(&t->arena, "%s", key),
                                                          builder_format(&t->arena, "%s", value)});
}

static void add_setting(struct change_table *t, const char *key, const char *value)
{
    struct remedy r = {.meant_for = UINT32_MAX, .kind = REMEDY_ADDS};
    set(t, &r, key, value);
    add(t, &r);
}

/* False also if `failure_timeout` stands for the setting. */
static bool read_setting(const struct change_table *t, const char *name, struct tune_setting *into)
{
    return strlen(name) < TUNE_NAME_MAX && tune_setting_read(into, t->scenario, name, strlen(name))
           && strcmp(into->name, name) == 0;
}

static void add_defaults(struct change_table *t)
{
    struct remedies list = {.arena = &t->arena};
    struct suspects suspects;
    suspects_find(&suspects, &list, t->scenario);
    for (const struct remedy *r = list.first; r != NULL; r = r->next) {
        const char *dot = strchr(r->changes.list[0].key, '.');
        const bool is_settable = dot == NULL || !is_among(dot + 1, model_options);
        const bool equalizes = fix_changes_value(&r->changes, "cluster.overrides") != NULL;
        if (r->changes.count == 1 && is_settable && (r->is_default || equalizes))
            add(t, r);
    }
}

static void add_system_switches(struct change_table *t)
{
    const struct translation *system = scenario_translation(t->scenario);
    for (uint32_t i = 0; system != NULL && i < system->setting_count; i++) {
        struct tune_setting now;
        if (!read_setting(t, system->settings[i].name, &now))
            continue;
        struct remedy r = {.meant_for = UINT32_MAX, .kind = REMEDY_ADDS};
        if (strcmp(now.written, "false") == 0) {
            set(t, &r, now.key, "true");
        } else if (strcmp(now.written, "true") == 0) {
            set(t, &r, now.key, "false");
            r.cost = yaml_text_of(system->settings[i].spec, "weakened");
            r.kind = r.cost != NULL ? REMEDY_WEAKENS : REMEDY_ADDS;
        }
        add(t, &r);
    }
}

static void add_longer_timeouts(struct change_table *t, unsigned factor)
{
    struct remedy r = {.meant_for = UINT32_MAX, .kind = REMEDY_ADDS};
    struct tune_setting derived;
    char value[TUNE_VALUE_MAX];
    if (read_setting(t, "detection_timeout", &derived) && derived.present.min == 0) {
        /* So far, it follows from the heartbeat, which stays. */
        write_duration(value, sim_times(times_timeout(t->scenario), factor));
        set(t, &r, derived.key, value);
    }
    for (unsigned i = 0; i < t->space.setting_count; i++) {
        const struct tune_setting *now = &t->space.settings[i];
        const bool is_timeout
            = (t->space.dimensions[0].settings >> i & 1) != 0 && !is_among(now->name, heartbeats);
        if (is_timeout && tune_value_multiple(now, factor, value))
            set(t, &r, now->key, value);
    }
    add(t, &r);
}

static void add_times(struct change_table *t)
{
    const struct tune_setting *timeout = tune_timeout(&t->space);
    struct tune_setting heartbeat;
    char value[TUNE_VALUE_MAX];
    if (timeout == NULL || t->problems[0].topic == TOPIC_INVARIANTS)
        return;
    const struct sim_range wide = {timeout->present.min, sim_times(timeout->present.min, 2)};
    if (timeout->kind == TUNE_RANGE && timeout->present.max < wide.max) {
        write_range(value, wide);
        add_setting(t, timeout->key, value);
    }
    for (const char *const *name = heartbeats; *name != NULL; name++)
        if (read_setting(t, *name, &heartbeat) && tune_value_times(&heartbeat, 0.5, value))
            add_setting(t, heartbeat.key, value);
    for (unsigned factor = 2; factor <= FACTOR_MAX; factor *= 2)
        add_longer_timeouts(t, factor);
}

bool change_candidates_list(struct change_table *t, struct failure *failure)
{
    const struct scenario *s = t->scenario;
    struct remedies list = {.arena = &t->arena};
    if (tune_has_space(s) && !tune_space_open(&t->space, s, NULL, 0, failure))
        return false;
    if (!remedies_read(&list, s, &t->space, failure))
        return false;
    if (!plugin_is_program(s->algorithm->name)) { /* its own files may list the members */
        struct remedy larger = {.meant_for = AVAILABILITY_PROBLEMS};
        layouts_grow(s, next_odd_size(s), &t->arena, &larger);
        (void) remedies_add(&list, &larger);
        layouts_list(&list, s);
    }
    for (const struct remedy *r = list.first; r != NULL; r = r->next)
        if (r->kind != REMEDY_GROWS)
            add(t, r);
    add_defaults(t);
    add_times(t);
    add_system_switches(t);
    for (const struct remedy *r = list.first; r != NULL; r = r->next)
        if (r->kind == REMEDY_GROWS)
            add(t, r);
    return arena_check(&t->arena, failure);
}
