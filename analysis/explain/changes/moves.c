#include "analysis/explain/changes/moves.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/layouts.h"
#include "analysis/explain/changes/suspects.h"
#include "analysis/record/origins.h"
#include "scenarios/language/advice/advice.h"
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
/* These times describe the machines or other software, so no setting changes them. */
static const char *const environment_times[] = {"store_election_timeout",
                                                "store_heartbeat_interval",
                                                "retransmission",
                                                "exit_delay",
                                                "stop_delay",
                                                "handling_time",
                                                "sync_time",
                                                NULL};
/* These protect against split brain or lost writes, also under faults that no probe has. */
static const char *const protections[] = {"require_majority",
                                          "synchronous_mode",
                                          "synchronous_mode_strict",
                                          "min-replicas-to-write",
                                          "min-replicas-max-lag",
                                          "min_replicas_max_lag",
                                          NULL};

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
    uint32_t problems = t->goals.count > 0 ? UINT32_MAX : 0;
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

static struct change_row **place_of(struct change_table *t, const struct remedy *r)
{
    struct change_row **place = &t->candidates;
    while (*place != NULL && !fix_changes_are_equal(&(*place)->remedy.changes, &r->changes))
        place = &(*place)->next;
    return place;
}

/* Takes the scenario, which has the remedy's changes. */
static struct change_row *make_row(struct change_table *t, const struct remedy *r,
                                   struct scenario *s)
{
    const sim_ns longer = times_timeout(s) - times_timeout(t->scenario);
    const enum change_kind kind = kind_of(r, longer != 0);
    const bool raises = kind == CHANGE_TIMEOUT && longer > 0;
    /* A longer timeout or a larger cluster would only hide a violation under these faults. */
    const bool hides
        = t->problems[0].topic == TOPIC_INVARIANTS && (raises || r->kind == REMEDY_GROWS);
    struct change_row *row = hides ? NULL : arena_take(&t->arena, sizeof *row);
    if (row == NULL)
        scenario_free(s);
    else
        *row = (struct change_row){*r,
                                   kind,
                                   s,
                                   .raises_timeout = raises,
                                   .helped_if_named = UINT32_MAX,
                                   .gone_if_named = UINT32_MAX};
    return row;
}

static void add_candidate(struct change_table *t, const struct remedy *r)
{
    struct change_row **place = place_of(t, r);
    struct scenario *s = *place == NULL && is_relevant(t, r)
                             ? change_apply(t->scenario, &r->changes, &t->arena)
                             : NULL;
    if (s != NULL)
        *place = make_row(t, r, s);
}

struct change_row *change_row_for(struct change_table *t, const struct remedy *r)
{
    struct change_row **place = place_of(t, r);
    if (*place != NULL || remedy_allows_split_brain(r))
        return *place;
    struct scenario *s = change_apply(t->scenario, &r->changes, &t->arena);
    if (s != NULL && !change_adds_warning(s, t->scenario))
        *place = make_row(t, r, s);
    else
        scenario_free(s);
    return *place;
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
    add_candidate(t, &r);
}

/* False also if `failure_timeout` stands for the setting. */
static bool read_setting(const struct change_table *t, const char *name, struct tune_setting *into)
{
    return strlen(name) < TUNE_NAME_MAX && tune_setting_read(into, t->scenario, name, strlen(name))
           && strcmp(into->name, name) == 0;
}

/* A default of 0 can stand for a time that follows from other options. Users need that time. */
static void name_derived_time(struct change_table *t, struct remedy *r)
{
    struct override *change = &r->changes.list[0];
    const char *dot = strchr(change->key, '.');
    const struct timing_advice *advice = t->scenario->algorithm->timing;
    if (dot == NULL || advice == NULL || strcmp(change->value, "0s") != 0)
        return;
    for (; advice->rule != TIMING_END; advice++) {
        const bool is_its_time = advice->rule == TIMING_ROUND_TRIP && advice->time.derived != NULL
                                 && strcmp(advice->time.option, dot + 1) == 0;
        struct scenario *s = is_its_time ? change_apply(t->scenario, &r->changes, &t->arena) : NULL;
        char value[TUNE_VALUE_MAX];
        if (s == NULL)
            continue;
        write_duration(value, advice->time.derived(s->config));
        change->value = builder_format(&t->arena, "%s", value);
        scenario_free(s);
        return;
    }
}

static void add_defaults(struct change_table *t)
{
    struct remedies list = {.arena = &t->arena};
    struct suspects suspects;
    suspects_find(&suspects, &list, t->scenario);
    for (struct remedy *r = list.first; r != NULL; r = r->next) {
        const char *dot = strchr(r->changes.list[0].key, '.');
        const bool is_settable = dot == NULL || !is_among(dot + 1, model_options);
        const bool equalizes = fix_changes_value(&r->changes, "cluster.overrides") != NULL;
        if (r->changes.count == 1 && is_settable && (r->is_default || equalizes)) {
            name_derived_time(t, r);
            add_candidate(t, r);
        }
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
        add_candidate(t, &r);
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
    add_candidate(t, &r);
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

bool change_list_moves(struct change_table *t, struct failure *failure)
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
            add_candidate(t, r);
    add_defaults(t);
    add_times(t);
    add_system_switches(t);
    for (const struct remedy *r = list.first; r != NULL; r = r->next)
        if (r->kind == REMEDY_GROWS)
            add_candidate(t, r);
    return arena_check(&t->arena, failure);
}

static void count_advice(void *context, const struct yaml *at, const char *say, bool about_trip)
{
    (void) at;
    (void) say;
    (void) about_trip;
    ++*(unsigned *) context;
}

bool change_adds_warning(const struct scenario *s, const struct scenario *present)
{
    unsigned vendor[2] = {0}, others[2];
    for (unsigned i = 0; i < 2; i++) {
        struct advice_list list = {.skipped = ADVICE_ON_FAULTS | ADVICE_ON_FILE};
        advice_add(&list, i == 0 ? s : present, true);
        others[i] = advice_count_without(&list, "vendor");
        advice_clear(&list);
        (void) advice_of_vendor(i == 0 ? s : present, "if", count_advice, &vendor[i]);
    }
    return others[0] > others[1] || vendor[0] > vendor[1];
}

/* ---- Durations ------------------------------------------------------------------------------- */

static void add_group(struct durations *d, struct duration_group group)
{
    bool is_new = group.of_space + group.of_others != 0;
    for (unsigned i = 0; i < d->group_count; i++)
        is_new &= memcmp(&d->groups[i], &group, sizeof group) != 0;
    if (is_new)
        d->groups[d->group_count++] = group;
}

static void add_other(struct durations *d, const struct scenario *s, const char *name)
{
    struct tune_setting *t = &d->others[d->other_count];
    const bool is_fixed = is_among(name, model_options) || is_among(name, environment_times)
                          || is_among(name, protections);
    const bool fits = d->other_count < OTHER_DURATIONS_MAX && strlen(name) < TUNE_NAME_MAX;
    if (is_fixed || !fits || !tune_setting_read(t, s, name, strlen(name))
        || strcmp(t->name, name) != 0)
        return;
    bool is_other_time = t->kind == TUNE_UNITS ? t->unit > 1 && !t->is_size && t->present.min > 0
                                               : t->kind != TUNE_SWITCH;
    for (unsigned i = 0; i < d->space.setting_count; i++)
        is_other_time &= strcmp(d->space.settings[i].key, t->key) != 0;
    d->other_count += is_other_time;
}

static void find_others(struct durations *d, const struct scenario *s)
{
    const struct translation *system = scenario_translation(s);
    for (uint32_t i = 0; system != NULL && i < system->setting_count; i++)
        add_other(d, s, system->settings[i].name);
    for (uint32_t i = 0; system == NULL && i < s->algorithm->option_count; i++)
        add_other(d, s, s->algorithm->options[i].name);
}

bool durations_find(struct durations *d, const struct scenario *s, const char *const *limits,
                    unsigned limit_count, struct failure *failure)
{
    struct duration_group all = {0};
    *d = (struct durations){.other_count = 0};
    if (tune_has_space(s) && !tune_space_open(&d->space, s, limits, limit_count, failure))
        return false;
    for (unsigned i = 0; i < d->space.dimension_count; i++)
        if (!d->space.dimensions[i].is_switch) {
            add_group(d, (struct duration_group){d->space.dimensions[i].settings, 0});
            all.of_space |= d->space.dimensions[i].settings;
        }
    if (limit_count > 0)
        return true;
    find_others(d, s);
    for (unsigned i = 0; i < d->other_count; i++)
        all.of_others |= (uint32_t) (d->others[i].present.min > 0) << i;
    add_group(d, all);
    for (unsigned i = 0; i < d->space.setting_count; i++)
        add_group(d, (struct duration_group){all.of_space & 1u << i, 0});
    for (unsigned i = 0; i < d->other_count; i++) {
        struct tune_setting *t = &d->others[i];
        const sim_ns timeout = times_timeout(s);
        if (t->present.min == 0) /* it is off, or follows from other options */
            t->present = (struct sim_range){timeout, sim_times(timeout, 2)};
        add_group(d, (struct duration_group){0, 1u << i});
    }
    return true;
}

struct remedy durations_scale(struct durations *d, unsigned group, double factor,
                              struct arena *arena)
{
    struct remedy r = {.meant_for = UINT32_MAX, .kind = REMEDY_ADDS};
    char values[TUNE_SETTINGS_MAX][TUNE_VALUE_MAX];
    d->space.dimensions[0] = (struct tune_dimension){d->groups[group].of_space, false};
    d->space.dimension_count = 1;
    const int count
        = tune_changes(&d->space, &(struct tune_point){.stretch = factor}, values, r.changes.list);
    if (count < 0)
        return r;
    for (; r.changes.count < (unsigned) count; r.changes.count++)
        r.changes.list[r.changes.count].value
            = builder_format(arena, "%s", values[r.changes.count]);
    for (unsigned i = 0; i < d->other_count; i++) {
        const struct tune_setting *t = &d->others[i];
        if ((d->groups[group].of_others >> i & 1) != 0 && tune_value_times(t, factor, values[0])
            && strcmp(values[0], t->written) != 0)
            (void) fix_changes_add(
                &r.changes, (struct override){t->key, builder_format(arena, "%s", values[0])});
    }
    return r;
}
