#include "analysis/explain/changes/table.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/guards.h"
#include "analysis/explain/changes/judge.h"
#include "analysis/explain/changes/layouts.h"
#include "analysis/explain/changes/suspects.h"
#include "analysis/record/origins.h"
#include "scenarios/language/systems/translation.h"
#include "sim/cluster/times.h"

#define SEEDS_MAX 40u

/* ---- The candidates -------------------------------------------------------------------------- */

/* The changes that a table tries. Each is one thing that a user can set. */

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

static void add_candidate(struct change_table *t, const struct remedy *r)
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
    add_candidate(t, &r);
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
            add_candidate(t, r);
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

/* Fills `space` and `candidates` of a table that has its problems. False: *failure says why. */
static bool list_candidates(struct change_table *t, struct failure *failure)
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

/* ---- The runs -------------------------------------------------------------------------------- */

/* No further seed is needed once so many runs have the problem, and all rows take these events. */
#define ENOUGH_RUNS 5u
#define ENOUGH_EVENTS 500000u
#define PROBE_EVENTS (CHANGE_EVENTS / 4)
#define FIRST_SEEDS 5u

/* A program is slow, and with `draw:` another seed is another scenario. */
static unsigned seeds_max(const struct change_table *t)
{
    const bool has_one
        = plugin_is_program(t->scenario->algorithm->name) || scenario_draws(t->scenario);
    return has_one || t->seed > UINT64_MAX - SEEDS_MAX ? 1 : SEEDS_MAX;
}

static bool try_named_leader(struct change_table *t, struct change_row *row,
                             struct change_setup *setup)
{
    const node_id named = setup->named.node, leader = row->sample.leader;
    row->helped_if_named = leader == named ? row->helped : 0;
    row->gone_if_named = leader == named ? row->gone : 0;
    if (leader == named || leader == NODE_NONE || row->helped == 0)
        return true;
    const struct fix_changes faults
        = {{{"faults", named_leader_exchange(t->scenario, named, leader, &t->arena)}}, 1};
    struct change_row control = {.scenario = change_apply(row->scenario, &faults, &t->arena),
                                 .helped_if_named = UINT32_MAX,
                                 .gone_if_named = UINT32_MAX};
    if (control.scenario == NULL)
        return true;
    const bool good = change_sample_extend(&control.sample, control.scenario, 1, setup);
    change_compare(t, &control);
    row->helped_if_named = control.helped;
    row->gone_if_named = control.gone;
    row->sample.is_cut |= control.sample.is_cut;
    scenario_free(control.scenario);
    return good;
}

static bool try_explained_seed(struct change_table *t, struct change_setup *setup)
{
    for (struct change_row *row = t->candidates; row != NULL; row = row->next) {
        /* A change that makes the run far longer must leave events for the others. */
        const uint64_t fair = 3 * t->written.sample.events + CHANGE_EVENTS / 6;
        const uint64_t kept = setup->events > fair ? setup->events - fair : 0;
        setup->events -= kept;
        if (!change_sample_extend(&row->sample, row->scenario, 1, setup))
            return false;
        change_screen(t, row);
        if (!try_named_leader(t, row, setup))
            return false;
        row->avoids_problem &= (row->gone_if_named & 1) != 0;
        setup->events += kept;
    }
    return true;
}

/* The runs as written decide how many seeds all rows get. */
static bool choose_seeds(struct change_table *t, struct change_setup *setup)
{
    struct change_sample *written = &t->written.sample;
    uint64_t declaring = 0, all = 0;
    for (const struct change_row *row = t->candidates; row != NULL; row = row->next) {
        declaring += row->is_promising ? row->sample.events : 0;
        all += row->sample.events;
    }
    const uint64_t per_seed = written->events + (declaring > 0 ? declaring : all);
    const uint64_t affordable = 1 + setup->events / (per_seed + per_seed / 8);
    while (written->runs < seeds_max(t) && written->runs < affordable && !written->is_cut) {
        if (change_runs_with_problem(t) >= ENOUGH_RUNS && written->runs * per_seed >= ENOUGH_EVENTS)
            break;
        if (written->events >= ENOUGH_EVENTS && change_runs_with_problem(t) == written->runs
            && !change_problem_is_rare(t))
            break; /* long runs repeat the problem by themselves */
        if (!change_sample_extend(written, t->scenario, written->runs + 1, setup))
            return false;
    }
    return true;
}

static bool complete(struct change_table *t, struct change_row *row, struct change_setup *setup)
{
    change_compare(t, row);
    while (row->helped != 0 && row->sample.runs < t->written.sample.runs) {
        if (!change_sample_extend(&row->sample, row->scenario, row->sample.runs + 1, setup))
            return false;
        change_compare(t, row);
    }
    return true;
}

/* One seed is enough to prefer other changes, but not to say that none helps. */
static bool try_other_seeds(struct change_table *t, struct change_setup *setup)
{
    bool has_help = false;
    for (struct change_row *row = t->candidates; row != NULL; row = row->next) {
        if (row->is_promising && !complete(t, row, setup))
            return false;
        has_help |= row->helped != 0 && !change_is_rejected(t, row);
    }
    for (struct change_row *row = t->candidates; row != NULL; row = row->next) {
        if (row->is_promising || row->sample.is_cut || t->written.sample.runs == 1)
            continue;
        if (has_help || row->sample.events * (t->written.sample.runs - 1) > setup->events)
            t->tried_once++;
        else if (!complete(t, row, setup))
            return false;
    }
    return true;
}

static bool is_redundant(const struct change_table *t, const struct change_row *row)
{
    const bool is_shown_once = row->kind == CHANGE_TIMEOUT || row->kind == CHANGE_VERSION;
    for (unsigned i = 0; i < t->row_count; i++) {
        const struct change_row *shown = t->rows[i];
        if (shown == row || (is_shown_once && shown->kind == row->kind))
            return true;
        const bool adds_nothing = shown->verdict == CHANGE_FIX && (row->helped & ~shown->gone) == 0;
        if ((row->helped & 1) == 0 && adds_nothing)
            return true;
    }
    return false;
}

static struct change_row *best_of_rest(const struct change_table *t)
{
    struct change_row *best = NULL;
    for (struct change_row *row = t->candidates; row != NULL; row = row->next) {
        if (row->helped == 0 || change_is_rejected(t, row) || is_redundant(t, row))
            continue;
        if (best == NULL || change_rank(t, row) < change_rank(t, best))
            best = row;
    }
    return best;
}

static bool probe(struct change_table *t, struct change_row *row, struct change_setup *setup)
{
    if (t->written.probes[0].set.count == 0
        && !change_probes_run(t->written.probes, t->scenario, seeds_max(t), setup, &t->arena))
        return false;
    if (!change_probes_run(row->probes, row->scenario, seeds_max(t), setup, &t->arena))
        return false;
    row->is_probed = true;
    row->verdict = change_verdict_of(t, row);
    return true;
}

bool change_row_rests_on_guess(const struct change_table *t, const struct change_row *row)
{
    const struct fix_changes *changed
        = row->remedy.kind == REMEDY_GROWS ? NULL : &row->remedy.changes;
    return change_rests_on_guess(t->scenario, &t->space, changed, row->raises_timeout);
}

/* Probes can only lower a row's place. So a row needs them only when it is the best of the rest. */
static bool choose_rows(struct change_table *t, struct change_setup *setup)
{
    for (struct change_row *row;
         t->row_count < CHANGE_ROWS_MAX && (row = best_of_rest(t)) != NULL;) {
        if (!row->is_probed) {
            if (!probe(t, row, setup))
                return false;
        } else if (!change_row_rests_on_guess(t, row)) {
            t->rows[t->row_count++] = row;
        } else if (t->row_count > 0) {
            row->helped = 0;
        } else {
            t->withheld = row;
            t->outcome = CHANGES_GUESSED;
            break;
        }
    }
    return true;
}

static enum change_outcome outcome_of(const struct change_table *t)
{
    const struct change_sample *s = &t->written.sample;
    const struct simulated_problems runs
        = {(double) s->problems.of[PROBLEM_LEADER_CHANGES].count / s->runs,
           problems_time_down(&s->problems) / s->runs,
           s->problems.of[PROBLEM_SPLIT_BRAIN].seconds / s->runs, s->ends_down > 0};
    if (fidelity_of_runs(t->scenario, &runs) != FIDELITY_FULL)
        return CHANGES_OTHER_INCIDENT;
    return change_problem_is_rare(t) ? CHANGES_RARE : CHANGES_JUDGED;
}

static bool try_candidates(struct change_table *t, struct change_setup *setup)
{
    const uint64_t budget = setup->events;
    setup->events -= PROBE_EVENTS;
    if (!try_explained_seed(t, setup) || !choose_seeds(t, setup))
        return false;
    t->outcome = outcome_of(t);
    if (t->outcome == CHANGES_JUDGED && !try_other_seeds(t, setup))
        return false;
    setup->events += PROBE_EVENTS;
    if (t->outcome == CHANGES_JUDGED && !choose_rows(t, setup))
        return false;
    for (const struct change_row *row = t->candidates; row != NULL; row = row->next)
        if (row->helped == 0 || !change_is_rejected(t, row))
            ++*(row->sample.is_cut ? &t->untried : &t->tried);
    t->events = budget - setup->events;
    return arena_check(&t->arena, setup->failure);
}

bool change_table_of_run(struct change_table *t, const struct run_record *record,
                         struct failure *failure)
{
    const struct scenario *s = record->scenario;
    const struct problems problems = problems_of(record, 0);
    struct change_setup setup
        = {times_timeout(s), record->result.seed,
           CHANGE_EVENTS + CHANGE_RUNS * record->result.events, failure, named_leader_of(record)};
    *t = (struct change_table){.scenario = s,
                               .seed = setup.seed,
                               .stays_down = problems_have(&problems, PROBLEM_STAYS_DOWN)};
    const bool is_scripted = s->step_count > 0 || s->campaigns == CAMPAIGNS_MANUAL;
    if (is_scripted || record->result.status != WORLD_ENDED)
        return true;
    if (!change_sample_add(&t->written.sample, record, &setup))
        return false;
    change_find_problems(t, record);
    if (t->problem_count == 0)
        return true;
    if (list_candidates(t, failure))
        return t->candidates == NULL || try_candidates(t, &setup);
    if (!failure->user)
        return false;
    failure_clear(failure); /* a wrong remedy in a system's file is for `tune` to report */
    return true;
}

bool change_table_of_scenario(struct change_table *t, const struct scenario *scenario,
                              uint64_t events_max, struct failure *failure)
{
    *t = (struct change_table){.scenario = scenario};
    bool good = true;
    uint64_t events = 0;
    for (unsigned i = 0; good && i < FIRST_SEEDS && t->problem_count == 0 && events < events_max;
         i++) {
        struct run_record record = {0};
        good = run_once(scenario, scenario->seed + i, events_max, NULL, &record, failure)
               && run_find_prognosis(&record, failure) && change_table_of_run(t, &record, failure);
        events += record.result.events;
        run_record_free(&record);
    }
    return good;
}

void change_table_close(struct change_table *t)
{
    for (struct change_row *row = t->candidates; row != NULL; row = row->next)
        scenario_free(row->scenario);
    arena_free(&t->arena);
    *t = (struct change_table){0};
}
