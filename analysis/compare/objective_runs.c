#include "analysis/compare/objective_runs.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/store/read/figures.h"
#include "analysis/store/read/runs.h"
#include "analysis/store/stored_problems.h"
#include "analysis/store/stored_run.h"
#include "analysis/store/stored_untested.h"
#include "scenarios/language/advice/unmeasured.h"
#include "scenarios/language/language.h"
#include "sim/observe/metric_samples.h"

static bool times_writes(uint32_t metric)
{
    return strstr(metric_infos[metric].name, "write_outage.") != NULL;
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
    const struct table_row *row = &runs->rows[share_of_writes()];
    uint64_t count = 0;
    for (size_t i = 0; i < row->count; i++)
        count += row->values[i].value == 0;
    return count;
}

static bool term_reads(const struct objective_term *t, uint32_t metric)
{
    if (t->kind == OBJECTIVE_BOUND)
        return t->bound.metric == metric
               || (times_writes(t->bound.metric) && metric == share_of_writes());
    return term_reads(t->left, metric) || term_reads(t->right, metric);
}

/* NULL if no objective reads the metric, or without memory. */
static struct table_row *row_for(struct objective_runs *runs, uint32_t metric)
{
    bool is_read = false;
    for (uint32_t i = 0; i < runs->objectives.count; i++)
        is_read |= term_reads(runs->objectives.all[i].root, metric);
    if (!is_read)
        return NULL;
    if (runs->rows == NULL)
        runs->rows = calloc(metric_count(), sizeof *runs->rows);
    runs->out_of_memory |= runs->rows == NULL;
    return runs->rows == NULL ? NULL : &runs->rows[metric];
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
        runs->out_of_memory |= !ARRAY_APPEND(NULL, runs->down, runs->down_count, run);
}

/* Call it before count_run(). With `draw:`, each run has its own scenario. NULL: it is unknown. */
static void note_scenario(struct objective_runs *runs, const struct scenario *s)
{
    const unsigned own = s != NULL ? scenario_constants(s) : 0;
    runs->constants = runs->count == 0 ? own : runs->constants & own;
}

void objective_runs_free(struct objective_runs *runs)
{
    table_free(
        &(struct table){.rows = runs->rows, .count = runs->rows == NULL ? 0 : metric_count()});
    runs->rows = NULL;
    free(runs->down);
    runs->down = NULL;
}

/* ---- From finished runs ---------------------------------------------------------------------- */

struct sampling {
    struct objective_runs *runs;
    struct table_row *row;
    struct run_value of_run;
};

static void take_sample(void *context, sim_ns time, bool open)
{
    const struct sampling *s = context;
    const struct run_value sample = {(double) time / 1e9, s->of_run.seed, s->of_run.run, open};
    s->runs->out_of_memory |= !ARRAY_APPEND(NULL, s->row->samples, s->row->sample_count, sample);
}

void objective_runs_add(struct objective_runs *runs, const struct run_record *record)
{
    if (runs->objectives.count == 0)
        return;
    const struct run_result *r = &record->result;
    const struct untested untested = untested_of(record);
    const struct problems problems = problems_of(record, 0);
    note_scenario(runs, record->scenario);
    count_run(runs, &untested, (double) r->ended_at / 1e9);
    note_problems(runs, (int64_t) runs->count, &problems);
    for (uint32_t metric = 0; metric < metric_count(); metric++) {
        const struct metric_value *value = &r->metrics[metric];
        struct sampling s = {runs,
                             row_for(runs, metric),
                             {value->lo, r->seed, (int64_t) runs->count, metric_is_open(value)}};
        if (s.row == NULL)
            continue;
        if (value->defined)
            runs->out_of_memory |= !ARRAY_APPEND(NULL, s.row->values, s.row->count, s.of_run);
        if (metric_is_sampled(metric_infos[metric].name))
            metric_visit_samples(&metric_infos[metric], r, take_sample, &s);
    }
}

/* ---- From a database ------------------------------------------------------------------------- */

struct stored_groups {
    struct database *database;
    const struct run_groups *groups;
    struct objective_runs *runs; /* by group */
    struct arena *arena;
    struct failure *failure;
};

static bool may_have_objectives(const struct run_group *group)
{
    return strstr(group->texts[GROUP_SCENARIO_TEXT], "objectives") != NULL
           || strstr(group->texts[GROUP_SETTINGS], "objectives") != NULL;
}

static bool reads_constant(struct objective_runs *runs, unsigned constants)
{
    for (uint32_t metric = 0; metric < metric_count(); metric++)
        if (constant_reason(constants, metric_infos[metric].name) != NULL
            && row_for(runs, metric) != NULL)
            return true;
    return false;
}

/* The scenario stays unknown if its plug-in or its files of samples are gone. */
static void read_constants(struct objective_runs *runs, const struct source *source,
                           const struct stored_run *run)
{
    struct diagnostics d = {0};
    struct document *document = document_open(source, &d);
    struct scenario *s = document == NULL ? NULL
                                          : document_scenario(document, NULL, run->overrides,
                                                              run->override_count, &run->seed, &d);
    note_scenario(runs, s);
    runs->out_of_memory |= d.out_of_memory;
    scenario_free(s);
    document_free(document);
    diagnostics_clear(&d);
}

static bool read_scenario(const struct stored_groups *s, int64_t id, struct objective_runs *into)
{
    struct stored_run run;
    struct diagnostics d = {0};
    if (!stored_run_read(s->database, id, &run, s->failure))
        return false;
    const struct source source = {"-", run.scenario_text, strlen(run.scenario_text)};
    if (into->count == 0)
        into->objectives
            = source_objectives(s->arena, &source, run.overrides, run.override_count, &d);
    if (reads_constant(into, CONSTANTS_ALL))
        read_constants(into, &source, &run);
    bool good = arena_check(s->arena, s->failure);
    if (good && d.count > 0)
        good = failure_set_user(s->failure, "cannot read the objectives of run %lld: %s",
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
    bool good = stored_untested_open(&ends, s->database, s->failure)
                && run_rows_open(&problem_rows, s->database, RUN_ROWS_PROBLEMS, NULL, s->failure);
    struct selection all = select_runs(s->database, &run, s->failure);
    while (good && selection_next(&all)) {
        const uint32_t group = groups_of(s->groups, run.id);
        if (group == GROUP_NONE)
            continue;
        const struct run_group *g = &s->groups->groups[group];
        struct objective_runs *runs = &s->runs[group];
        const bool may_differ = g->drawn && reads_constant(runs, runs->constants);
        if (runs->count == 0 ? may_have_objectives(g) : may_differ)
            good = read_scenario(s, run.id, runs);
        const struct untested untested = stored_untested_next(&ends, run.id);
        count_run(runs, &untested, run.duration);
        struct problems problems;
        if (stored_problems_next(&problem_rows, run.id, (uint64_t) run.seed, &problems))
            note_problems(runs, run.id, &problems);
    }
    good = run_rows_close(&problem_rows, s->failure) && good;
    good = selection_close(&all) && good;
    return stored_untested_close(&ends, s->failure) && good;
}

static bool read_metric(const struct stored_groups *s, uint32_t metric)
{
    struct table table = {0};
    bool good = true;
    for (uint32_t i = 0; good && i < s->groups->count; i++) {
        struct table_row *row = row_for(&s->runs[i], metric);
        if (row != NULL && table.rows == NULL)
            good = table_read(s->database, &metric_infos[metric], s->groups, &table, s->failure);
        if (row != NULL && good) {
            *row = table.rows[i];
            table.rows[i] = (struct table_row){0};
        }
    }
    table_free(&table);
    return good;
}

struct objective_verdicts *objectives_read(struct database *d, const struct run_groups *groups,
                                           struct arena *arena, struct failure *failure)
{
    struct objective_verdicts *verdicts = arena_array(arena, groups->count + 1, sizeof *verdicts);
    const struct stored_groups s
        = {d, groups, arena_array(arena, groups->count + 1, sizeof *s.runs), arena, failure};
    if (!arena_check(arena, failure))
        return NULL;
    bool any = false;
    for (uint32_t i = 0; i < groups->count; i++)
        any |= may_have_objectives(&groups->groups[i]);
    bool good = !any || read_runs(&s);
    for (uint32_t metric = 0; any && good && metric < metric_count(); metric++)
        good = read_metric(&s, metric);
    for (uint32_t i = 0; i < groups->count; i++) {
        if (good)
            verdicts[i] = objectives_judge(arena, &s.runs[i]);
        objective_runs_free(&s.runs[i]);
    }
    return good && arena_check(arena, failure) ? verdicts : NULL;
}
