#include "analysis/explain/changes/moves.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/layouts.h"
#include "analysis/explain/changes/probes.h"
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

struct listing {
    const struct scenario *scenario;
    const struct tune_space *space;
    struct remedies *moves;
    struct arena *arena;
};

static void add_candidate(const struct listing *t, const struct remedy *r)
{
    const char *members = fix_changes_value(&r->changes, "cluster.nodes");
    const uint32_t size = next_odd_size(t->scenario);
    const struct plugin_origin *origin = plugin_origin_of(t->scenario);
    const bool is_protection
        = r->kind == REMEDY_WEAKENS && is_among(name_in_key(r->changes.list[0].key), protections);
    const bool is_unusual_size
        = members != NULL && (size > MEMBERS_MAX || strtoul(members, NULL, 10) != size);
    const bool lacks_workload = origin != NULL && origin->is_server
                                && fix_changes_value(&r->changes, "workload.guard") != NULL;
    if (!is_protection && !is_unusual_size && !lacks_workload)
        (void) remedies_add(t->moves, r);
}

static void set(const struct listing *t, struct remedy *r, const char *key, const char *value)
{
    fix_changes_set(&r->changes, builder_format(t->arena, "%s", key),
                    builder_format(t->arena, "%s", value));
}

/* False also if `failure_timeout` stands for the setting. */
static bool read_setting(const struct scenario *s, const char *name, struct tune_setting *into)
{
    return tune_setting_read(into, s, name) && strcmp(into->name, name) == 0;
}

static void add_defaults(const struct listing *t)
{
    struct remedies list = {.arena = t->arena};
    struct suspects suspects;
    suspects_find(&suspects, &list, t->scenario);
    for (const struct remedy *r = list.first; r != NULL; r = r->next) {
        const bool is_settable = !is_among(name_in_key(r->changes.list[0].key), model_options);
        const bool equalizes = fix_changes_value(&r->changes, "cluster.overrides") != NULL;
        if (r->changes.count == 1 && is_settable && (r->is_default || equalizes))
            add_candidate(t, r);
    }
}

static void add_system_switches(const struct listing *t)
{
    const struct translation *system = scenario_translation(t->scenario);
    for (uint32_t i = 0; system != NULL && i < system->setting_count; i++) {
        struct tune_setting now;
        if (!read_setting(t->scenario, system->settings[i].name, &now))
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

uint32_t tune_timeouts_of(const struct tune_space *space)
{
    uint32_t timeouts = space->dimensions[0].settings;
    for (unsigned i = 0; i < space->setting_count; i++)
        timeouts &= ~((uint32_t) is_among(space->settings[i].name, heartbeats) << i);
    return timeouts;
}

static void add_longer_timeouts(const struct listing *t, unsigned factor)
{
    struct tune_setting derived;
    char value[TUNE_VALUE_MAX];
    struct remedy r = tune_scale(t->space, tune_timeouts_of(t->space), factor, t->arena);
    if (r.factor > 0 && read_setting(t->scenario, "detection_timeout", &derived)
        && derived.present.min == 0) {
        /* So far, it follows from the heartbeat, which stays. */
        write_duration(value, sim_times(times_timeout(t->scenario), factor));
        set(t, &r, derived.key, value);
    }
    add_candidate(t, &r);
}

static void add_time(const struct listing *t, const char *key, const char *value)
{
    struct remedy r = {.meant_for = AVAILABILITY_PROBLEMS | PROBLEM_BIT(PROBLEM_SPLIT_BRAIN),
                       .kind = REMEDY_ADDS};
    set(t, &r, key, value);
    add_candidate(t, &r);
}

static void add_times(const struct listing *t)
{
    const struct tune_setting *timeout = tune_timeout(t->space);
    struct tune_setting heartbeat;
    char value[TUNE_VALUE_MAX];
    if (timeout == NULL)
        return;
    const struct sim_range wide = {timeout->present.min, sim_times(timeout->present.min, 2)};
    if (timeout->kind == TUNE_RANGE && timeout->present.max < wide.max) {
        write_range(value, wide);
        add_time(t, timeout->key, value);
    }
    for (const char *const *name = heartbeats; *name != NULL; name++)
        if (read_setting(t->scenario, *name, &heartbeat)
            && tune_value_times(&heartbeat, 0.5, value))
            add_time(t, heartbeat.key, value);
    for (unsigned factor = 2; factor <= FACTOR_MAX; factor *= 2)
        add_longer_timeouts(t, factor);
}

bool change_list_moves(struct remedies *moves, const struct scenario *s, struct tune_space *space,
                       struct failure *failure)
{
    const struct listing t = {s, space, moves, moves->arena};
    struct remedies list = {.arena = t.arena};
    if ((tune_has_space(s) && !tune_space_open(space, s, NULL, 0, failure))
        || !remedies_read(&list, s, space, failure))
        return false;
    if (!plugin_is_program(s->algorithm->name)) { /* its own files may list the members */
        struct remedy larger = {.meant_for = AVAILABILITY_PROBLEMS};
        layouts_grow(s, next_odd_size(s), t.arena, &larger);
        (void) remedies_add(&list, &larger);
        layouts_list(&list, s);
    }
    for (const struct remedy *r = list.first; r != NULL; r = r->next)
        add_candidate(&t, r);
    add_defaults(&t);
    add_times(&t);
    add_system_switches(&t);
    return arena_check(t.arena, failure);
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
    if (is_fixed || d->other_count == OTHER_DURATIONS_MAX || !read_setting(s, name, t))
        return;
    const bool is_time = t->kind == TUNE_UNITS ? t->unit > 1 && !t->is_size && t->present.min > 0
                                               : t->kind != TUNE_SWITCH;
    d->other_count += is_time && tune_setting_of(&d->space, t->key) == NULL;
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
            t->present = (struct sim_range){t->kind == TUNE_RANGE ? timeout / 2 : timeout, timeout};
        add_group(d, (struct duration_group){0, 1u << i});
    }
    return true;
}

static void set_value(struct remedy *r, const struct tune_setting *t, const char *value,
                      struct arena *arena)
{
    if (strcmp(value, t->written) != 0)
        fix_changes_set(&r->changes, t->key, builder_format(arena, "%s", value));
}

struct remedy tune_scale(const struct tune_space *space, uint32_t settings, double factor,
                         struct arena *arena)
{
    struct remedy r = {.meant_for = UINT32_MAX, .kind = REMEDY_ADDS, .factor = factor};
    char value[TUNE_VALUE_MAX];
    for (unsigned i = 0; i < space->setting_count; i++) {
        if (!tune_value(space, settings, factor, i, value))
            return (struct remedy){0};
        set_value(&r, &space->settings[i], value, arena);
    }
    return r;
}

struct remedy durations_scale(const struct durations *d, unsigned group, double factor,
                              struct arena *arena)
{
    struct remedy r = tune_scale(&d->space, d->groups[group].of_space, factor, arena);
    char value[TUNE_VALUE_MAX];
    /* A count that makes up for a shorter unit must stay with that unit. */
    r.is_loose = true;
    for (unsigned i = 0; i < d->space.setting_count; i++)
        r.is_loose &= d->space.settings[i].counted_in == NULL || factor > 1;
    for (unsigned i = 0; i < d->other_count && r.factor > 0; i++)
        if ((d->groups[group].of_others >> i & 1) != 0
            && tune_value_times(&d->others[i], factor, value))
            set_value(&r, &d->others[i], value, arena);
    return r;
}
