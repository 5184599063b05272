#include "analysis/checks/objective_runs.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/memory.h"
#include "analysis/problems/demands.h"
#include "analysis/rate/estimate.h"
#include "analysis/rate/stored.h"
#include "analysis/record/settling.h"
#include "analysis/runner/stored_text.h"
#include "analysis/store/read/metrics.h"
#include "analysis/store/read/runs.h"
#include "analysis/store/stored_facts.h"
#include "analysis/store/stored_problems.h"
#include "analysis/store/stored_untested.h"
#include "analysis/store/sweep_plan.h"
#include "scenarios/language/language.h"
#include "sim/observe/metric_traits.h"

static bool times_writes(uint32_t metric)
{
    return metric_has_family(&metric_infos[metric], FAMILY_WRITE_OUTAGE);
}

/* The metric that tells a run without a write outage from one without a successful write. */
static uint32_t share_of_writes(void)
{
    static const char name[] = "client_availability";
    return metric_find(name, strlen(name));
}

uint64_t objective_runs_never_wrote(const struct objective_runs *runs, uint32_t metric)
{
    if (!times_writes(metric) || runs->rows == NULL || runs->ended_early > 0)
        return 0;
    const struct table_row *row = &runs->rows[share_of_writes()].whole;
    uint64_t count = 0;
    for (size_t i = 0; i < row->count; i++)
        count += row->values[i].value == 0;
    return count;
}

const struct metric_info *objective_metric_without_start(const struct metric_info *metric)
{
    static const char name[] = "uptime";
    return strcmp(metric->name, "availability") == 0
               ? &metric_infos[metric_find(name, strlen(name))]
               : NULL;
}

static bool term_reads(const struct objective_term *t, uint32_t metric)
{
    if (t->kind == OBJECTIVE_BOUND)
        return t->bound.metric == metric
               || objective_metric_without_start(&metric_infos[t->bound.metric])
                      == &metric_infos[metric]
               || (times_writes(t->bound.metric) && metric == share_of_writes());
    return term_reads(t->left, metric) || term_reads(t->right, metric);
}

static bool is_read(const struct objective_runs *runs, uint32_t metric)
{
    for (uint32_t i = 0; i < runs->objectives.count; i++)
        if (term_reads(runs->objectives.all[i].root, metric))
            return true;
    return false;
}

/* NULL if no objective reads the metric. */
static struct objective_row *row_for(struct objective_runs *runs, uint32_t metric)
{
    if (!is_read(runs, metric))
        return NULL;
    if (runs->rows == NULL)
        runs->rows = memory_array(metric_count(), sizeof *runs->rows);
    return &runs->rows[metric];
}

/* A run that ended early may only have lacked the time to elect a leader. */
static void count_run(struct objective_runs *runs, const struct untested *one, double seconds)
{
    runs->count++;
    runs->seconds += seconds;
    runs->ended_early += one->ended_early;
    runs->never_led += one->never_led > one->ended_early;
}

static void note_problems(struct objective_runs *runs, int64_t run, const struct problems *problems)
{
    if (problems_have(problems, PROBLEM_STAYS_DOWN) && !problems_are_unstable(problems))
        ARRAY_APPEND(NULL, runs->down, runs->down_count, run);
}

/* Call it before count_run(). With `draw:`, each run has its own scenario. */
static void note_facts(struct objective_runs *runs, struct scenario_facts facts)
{
    runs->lacks_facts |= !facts.is_known;
    runs->constants = runs->count == 0 ? facts.constants : runs->constants & facts.constants;
    runs->extension_seconds += (double) facts.extension / 1e9;
    runs->settle_seconds += (double) facts.settle / 1e9;
    if (facts.timeout > runs->timeout)
        runs->timeout = facts.timeout;
    if (facts.write_interval > runs->write_interval)
        runs->write_interval = facts.write_interval;
}

void objective_runs_free(struct objective_runs *runs)
{
    for (uint32_t i = 0; runs->rows != NULL && i < metric_count(); i++) {
        table_row_free(&runs->rows[i].whole);
        table_row_free(&runs->rows[i].before_settle);
    }
    free(runs->rows);
    runs->rows = NULL;
    free(runs->down);
    runs->down = NULL;
}

/* ---- The rate of false failovers ------------------------------------------------------------- */

#define RATE_LIMITS_MAX 8u /* further limits get no runs of their own */

struct rate_limits {
    struct rate_limit all[RATE_LIMITS_MAX];
    unsigned count;
};

static void add_limits(const struct objective_term *t, struct rate_limits *limits)
{
    if (t->kind != OBJECTIVE_BOUND) {
        add_limits(t->left, limits);
        add_limits(t->right, limits);
    } else if (rate_is_bound(&t->bound) && limits->count < RATE_LIMITS_MAX) {
        limits->all[limits->count++] = rate_limit_of_bound(&t->bound);
    }
}

static struct rate_limits limits_of(struct objectives objectives)
{
    struct rate_limits limits = {0};
    for (uint32_t i = 0; i < objectives.count; i++)
        add_limits(objectives.all[i].root, &limits);
    return limits;
}

bool objective_runs_estimate(struct objective_runs *runs, const struct scenario *scenario,
                             enum rate_effort effort, struct rate_work work, struct arena *arena,
                             struct failure *failure)
{
    const struct rate_limits limits = limits_of(runs->objectives);
    for (unsigned i = 0; i < limits.count; i++)
        if (!rate_estimate(&runs->rate, scenario, (struct rate_test){effort, limits.all[i]}, work,
                           failure))
            return false;
    if (effort != RATE_DECIDE
        || !rate_is_clearly_too_high(&runs->rate, rate_limit_of(runs->objectives)))
        return true;
    if (!rate_find_example(&runs->rate, scenario, failure))
        return false;
    runs->rate_example = rate_example_command(arena, &runs->rate, scenario, NULL, 0);
    return true;
}

/* ---- From finished runs ---------------------------------------------------------------------- */

static void add_to_row(struct objective_row *row, const struct metric_info *metric,
                       const struct run_record *record, int64_t id)
{
    const struct metric_value *value = &record->result.metrics[metric - metric_infos];
    const double late = settling_part(&record->result, metric->name, record->scenario->settle);
    const struct run_value early = {fmax(value->lo - late, 0), record->result.seed, id, false};
    table_row_add(&row->whole, metric, record, id);
    if (!isnan(late) && value->defined)
        ARRAY_APPEND(NULL, row->before_settle.values, row->before_settle.count, early);
}

void objective_runs_add(struct objective_runs *runs, const struct run_record *record)
{
    if (runs->objectives.count == 0)
        return;
    const struct run_result *r = &record->result;
    const struct untested untested = untested_of(record);
    const struct problems problems = problems_of(record, 0);
    runs->forbids_failover = (runs->count == 0 || runs->forbids_failover)
                             && scenario_forbids_failover(record->scenario);
    note_facts(runs, scenario_facts_of_run(record));
    count_run(runs, &untested, (double) r->ended_at / 1e9);
    note_problems(runs, (int64_t) runs->count, &problems);
    for (uint32_t metric = 0; metric < metric_count(); metric++) {
        struct objective_row *row = row_for(runs, metric);
        if (row != NULL)
            add_to_row(row, &metric_infos[metric], record, (int64_t) runs->count);
    }
}

/* ---- From a database ------------------------------------------------------------------------- */

struct stored_groups {
    struct database *database;
    const struct run_groups *groups;
    struct objective_runs *runs; /* by group */
    struct arena *arena;
    struct failure *failure;
    sim_ns *settles; /* one for each run of the groups, in their order */
};

/* Saves a pass over the runs. A drawn group can have settings that its texts lack. */
static bool may_have_objectives(const struct run_group *group)
{
    return group->drawn || strstr(group->texts[GROUP_SCENARIO_TEXT], "objectives") != NULL
           || strstr(group->texts[GROUP_SETTINGS], "objectives") != NULL;
}

static int by_id(const void *a, const void *b)
{
    const struct grouped_run *x = a, *y = b;
    return (x->id > y->id) - (x->id < y->id);
}

static sim_ns *settle_of(const struct stored_groups *s, int64_t id)
{
    const struct grouped_run key = {.id = id}, *all = s->groups->runs;
    const struct grouped_run *run = bsearch(&key, all, s->groups->run_count, sizeof key, by_id);
    sim_assert(run != NULL);
    return &s->settles[run - all];
}

struct fact_reader {
    struct run_rows rows;
    struct stored_scenario rebuilt; /* for runs that have no row */
    uint32_t group;                 /* of `rebuilt` */
};

/* One run tells whether the text of a group counts. The others differ only in what they draw. */
static bool rebuild(const struct stored_groups *s, struct fact_reader *reader, int64_t id,
                    uint32_t group)
{
    const struct rebuilding how = {.allows_stand_ins = true};
    const bool is_first = group != reader->group;
    reader->group = group;
    if (is_first)
        return stored_text_rebuild(s->database, id, how, &reader->rebuilt, s->failure);
    return !s->groups->groups[group].drawn || reader->rebuilt.doubt != NULL
           || stored_scenario_rebuild(s->database, id, how, &reader->rebuilt, s->failure);
}

static bool read_facts(const struct stored_groups *s, struct fact_reader *reader, int64_t id,
                       uint32_t group)
{
    struct scenario_facts facts = stored_facts_next(&reader->rows, id);
    if (!facts.is_known) {
        if (!rebuild(s, reader, id, group))
            return false;
        facts = stored_facts_rebuilt(&reader->rebuilt);
    }
    *settle_of(s, id) = facts.settle;
    note_facts(&s->runs[group], facts);
    return true;
}

static bool read_list(const struct stored_groups *s, int64_t id, struct objective_runs *into)
{
    struct stored_run run;
    struct diagnostics d = {0};
    if (!stored_run_read(s->database, id, &run, s->failure))
        return false;
    const struct source source = {"-", run.scenario_text, strlen(run.scenario_text)};
    into->objectives = source_objectives(s->arena, &source, run.overrides, run.override_count, &d);
    const bool good = d.count == 0
                      || failure_set_user(s->failure, "cannot read the objectives of run %lld: %s",
                                          (long long) id, d.items[0].message);
    diagnostics_clear(&d);
    stored_run_free(&run);
    return good;
}

static bool read_runs(const struct stored_groups *s)
{
    struct stored_untested ends;
    struct listed_run run;
    struct run_rows problem_rows = {0};
    struct fact_reader facts = {.group = GROUP_NONE};
    bool good = stored_untested_open(&ends, s->database, s->failure)
                && run_rows_open(&facts.rows, s->database, RUN_ROWS_FACTS, NULL, s->failure)
                && run_rows_open(&problem_rows, s->database, RUN_ROWS_PROBLEMS, NULL, s->failure);
    struct selection all = select_runs(s->database, &run, s->failure);
    while (good && selection_next(&all)) {
        const uint32_t group = groups_of(s->groups, run.id);
        if (group == GROUP_NONE)
            continue;
        const struct run_group *g = &s->groups->groups[group];
        struct objective_runs *runs = &s->runs[group];
        if (runs->count == 0 && may_have_objectives(g))
            good = read_list(s, run.id, runs);
        if (good && runs->objectives.count > 0)
            good = read_facts(s, &facts, run.id, group);
        const struct untested untested = stored_untested_next(&ends, run.id);
        count_run(runs, &untested, run.duration);
        struct problems problems;
        if (stored_problems_next(&problem_rows, run.id, (uint64_t) run.seed, &problems))
            note_problems(runs, run.id, &problems);
    }
    good = run_rows_close(&problem_rows, s->failure) && good;
    good = run_rows_close(&facts.rows, s->failure) && good;
    stored_scenario_free(&facts.rebuilt);
    good = selection_close(&all) && good;
    return stored_untested_close(&ends, s->failure) && good;
}

static int by_run(const void *a, const void *b)
{
    const struct run_value *x = a, *y = b;
    return run_value_by_seed(&(struct run_value){.seed = x->seed, .run = x->run},
                             &(struct run_value){.seed = y->seed, .run = y->run});
}

/* Takes what began during `settle` out of a copy of the values. */
static bool read_before_settle(const struct stored_groups *s, uint32_t metric)
{
    struct stored_part part;
    struct selection parts;
    if (!select_parts(s->database, metric_infos[metric].name, &part, &parts, s->failure))
        return true;
    for (struct objective_runs *runs = s->runs; runs < s->runs + s->groups->count; runs++) {
        struct objective_row *row = row_for(runs, metric);
        for (size_t i = 0; row != NULL && i < row->whole.count; i++)
            ARRAY_APPEND(NULL, row->before_settle.values, row->before_settle.count,
                         row->whole.values[i]);
    }
    while (selection_next(&parts)) {
        const uint32_t group = groups_of(s->groups, part.run);
        if (group == GROUP_NONE || part.left_ns > *settle_of(s, part.run))
            continue;
        const struct objective_row *row = row_for(&s->runs[group], metric);
        const struct run_value key = {.seed = (uint64_t) part.seed, .run = part.run};
        struct run_value *run = row == NULL || row->before_settle.count == 0
                                    ? NULL
                                    : bsearch(&key, row->before_settle.values,
                                              row->before_settle.count, sizeof key, by_run);
        if (run != NULL)
            run->value = fmax(run->value - part.amount, 0);
    }
    return selection_close(&parts);
}

static bool read_metric(const struct stored_groups *s, uint32_t metric)
{
    struct table table = {0};
    bool good = true;
    for (uint32_t i = 0; good && i < s->groups->count; i++) {
        struct objective_row *row = row_for(&s->runs[i], metric);
        if (row != NULL && table.rows == NULL)
            good = table_read(s->database, &metric_infos[metric], s->groups, &table, s->failure);
        if (row != NULL && good) {
            row->whole = table.rows[i];
            table.rows[i] = (struct table_row){0};
        }
    }
    good = good && (table.rows == NULL || read_before_settle(s, metric));
    table_free(&table);
    return good;
}

/* Whether an objective reads a metric that needs a failover, and no run has a value of it. */
static bool lacks_failover(const struct objective_runs *runs)
{
    for (uint32_t i = 0; i < metric_count(); i++)
        if (metric_has_flag(&metric_infos[i], METRIC_NEEDS_ELECTION) && is_read(runs, i)
            && runs->rows[i].whole.count == 0)
            return true;
    return false;
}

/* The stored goals do not depend on a scenario that may be gone. */
static bool read_demands(const struct stored_groups *s)
{
    bool is_needed = false;
    for (uint32_t i = 0; i < s->groups->count; i++)
        is_needed |= lacks_failover(&s->runs[i]);
    if (!is_needed)
        return true;
    uint64_t *forbidding = arena_array(s->arena, s->groups->count, sizeof *forbidding);
    int64_t counted = 0;
    struct stored_expectation row;
    struct selection rows = select_expectations(s->database, &row, s->failure);
    while (selection_next(&rows)) {
        const uint32_t group = groups_of(s->groups, row.run);
        const bool is_binding = row.knows_kind && !row.sometimes;
        if (group == GROUP_NONE || row.run == counted || !is_binding
            || !goal_forbids_failover(row.text))
            continue;
        counted = row.run;
        s->runs[group].forbids_failover = ++forbidding[group] == s->runs[group].count;
    }
    return selection_close(&rows);
}

static bool read_rate(const struct stored_groups *s, uint32_t group)
{
    struct objective_runs *runs = &s->runs[group];
    const struct rate_limits limits = limits_of(runs->objectives);
    for (unsigned i = 0; i < limits.count; i++) {
        const struct rate *rate
            = rate_of_stored(s->database, groups_first_run(s->groups, group),
                             (struct rate_test){RATE_DECIDE, limits.all[i]}, s->failure);
        if (rate == NULL)
            return false;
        runs->rate = *rate;
    }
    return true;
}

struct objective_verdicts *objectives_read(struct database *d, const struct run_groups *groups,
                                           struct arena *arena, struct failure *failure)
{
    struct objective_verdicts *verdicts = arena_array(arena, groups->count + 1, sizeof *verdicts);
    const struct stored_groups s
        = {.database = d,
           .groups = groups,
           .runs = arena_array(arena, groups->count + 1, sizeof *s.runs),
           .arena = arena,
           .failure = failure,
           .settles = memory_array(groups->run_count + 1, sizeof *s.settles)};
    bool any = false;
    for (uint32_t i = 0; i < groups->count; i++)
        any |= may_have_objectives(&groups->groups[i]);
    struct sweep_plan plan = {0};
    bool good = !any || (sweep_plan_of(d, &plan, failure) && read_runs(&s));
    for (uint32_t metric = 0; any && good && metric < metric_count(); metric++)
        good = read_metric(&s, metric);
    good = good && read_demands(&s);
    for (uint32_t i = 0; i < groups->count; i++) {
        s.runs[i].is_sequential = plan.seeds != SEEDS_FIXED;
        s.runs[i].is_shard = plan.shard_count > 1;
        good = good && read_rate(&s, i);
        if (good)
            verdicts[i] = objectives_judge(arena, &s.runs[i]);
        objective_runs_free(&s.runs[i]);
    }
    free(s.settles);
    return good ? verdicts : NULL;
}
