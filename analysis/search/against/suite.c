#include "analysis/search/against/suite.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/leftovers.h"
#include "analysis/base/shell.h"
#include "analysis/base/text.h"
#include "analysis/checks/test_cases.h"
#include "analysis/search/against/old_version.h"
#include "analysis/search/against/outcomes.h"
#include "analysis/search/against/pair.h"
#include "analysis/suite/seeds.h"
#include "scenarios/language/read/runs.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/yaml_path.h"

/* One test, while it is open. */
struct test_pair {
    struct suite_outcomes *suite;
    struct test_outcome outcome;
    struct pair pair;
    struct failure *failure; /* of the suite */
    struct arena arena;
};

/* ---- Seeds ----------------------------------------------------------------------------------- */

/* Variants share their seeds, so the one that wants most decides. */
static struct wanted_runs runs_of(const struct plan *plan)
{
    struct wanted_runs most = {0};
    for (unsigned v = 0; v < plan->variant_count; v++) {
        const struct wanted_runs own = scenario_runs(plan->scenarios[v]);
        if (!most.is_auto && (own.is_auto || own.count > most.count))
            most = own;
    }
    return most;
}

static bool has_expectations(const struct plan *plan)
{
    for (unsigned v = 0; v < plan->variant_count; v++)
        if (plan->scenarios[v]->expectation_count > 0)
            return true;
    return false;
}

/* A comparison may need more runs than the test asks for, but not to look for rare failures. A test
 * without `runs` begins with the seed of `run`. It gets that search only if it is new, or if a
 * change could break an expectation. */
static void take_runs(struct test_pair *t)
{
    const struct plan *new = &t->pair.sides[SIDE_NEW].plan;
    struct wanted_runs runs = runs_of(new);
    if (!runs_are_wanted(runs)) {
        const bool searches = t->outcome.old == OLD_DIFFERS ? has_expectations(new)
                                                            : t->outcome.old != OLD_UNCHANGED;
        runs = (struct wanted_runs){new->scenarios[0]->seed, searches ? 0 : 1, searches};
    }
    const bool is_fixed = !runs.is_auto && t->outcome.old != OLD_DIFFERS;
    t->pair.own_runs = runs.count;
    for (struct pair_side *s = t->pair.sides; s < t->pair.sides + SIDE_COUNT; s++) {
        s->request.is_sequential = !is_fixed;
        s->plan.seed_first = runs.first_seed;
        if (is_fixed || runs.count > s->plan.seed_count)
            s->plan.seed_count = runs.count;
    }
}

/* ---- The result ------------------------------------------------------------------------------ */

/* " (base.yaml:2)"; or "" if no file sets the key. */
static const char *place_of(struct test_pair *t, const struct scenario *scenario, const char *key)
{
    const struct yaml *value = yaml_at_path(scenario_written_tree(scenario), key);
    if (value == NULL || yaml_is_from_set(value) || value->line == 0)
        return "";
    return arena_format(&t->arena, " (%s:%u)", value->source->name, value->line);
}

static void add_change(struct suite_outcomes *s, const char *line)
{
    for (size_t i = 0; i < s->change_count; i++)
        if (strcmp(s->changes[i], line) == 0)
            return;
    ARRAY_APPEND(s->arena, s->changes, s->change_count, arena_format(s->arena, "%s", line));
}

static void note_changes(struct test_pair *t, const struct regression *r)
{
    const struct plan *plan = &t->pair.sides[SIDE_NEW].plan;
    for (uint32_t i = 0; i < r->variant_count; i++) {
        const char *variant = r->groups[SIDE_NEW].groups[i].texts[GROUP_VARIANT];
        unsigned v = 0;
        while (v + 1 < plan->variant_count && strcmp(plan->names[v], variant) != 0)
            v++;
        for (unsigned k = 0; k < r->variants[i].change_count; k++) {
            const struct regression_change *c = &r->variants[i].changes[k];
            const char *place = place_of(t, plan->scenarios[v], c->key);
            add_change(t->suite, regression_change_line(c, place, &t->arena));
        }
    }
}

static const char *repeat_all(const struct test_pair *t)
{
    const struct pair_side *new = &t->pair.sides[SIDE_NEW];
    struct builder command;
    FILE *words = builder_open(&command, t->suite->arena);
    fputs("conclave run", words);
    shell_put_path(words, t->outcome.versions.files[SIDE_NEW]);
    fprintf(words, " --seeds %" PRIu64 "..%" PRIu64, new->plan.seed_first,
            new->plan.seed_first + t->outcome.runs - 1);
    regression_put_options(&t->pair.request, words);
    return builder_close(&command);
}

static void conclude(struct test_pair *t, const struct run_groups *groups,
                     const struct regression *r, const struct junit *cases)
{
    struct test_outcome *o = &t->outcome;
    const struct junit_case *failed = test_cases_failure(cases);
    for (uint32_t i = 0; i < groups->count; i++)
        o->runs = groups->groups[i].runs > o->runs ? groups->groups[i].runs : o->runs;
    if (failed != NULL) {
        o->failure = arena_format(t->suite->arena, "%s: %s", failed->name, failed->failure);
        o->next = r != NULL ? regression_next(r, t->suite->arena) : NULL;
        o->next = o->next != NULL ? o->next : repeat_all(t);
    }
    outcomes_judge(t->suite, o, groups, r, cases);
}

static const char *comparison_of(struct test_pair *t, const struct regression *r)
{
    const struct against_outputs *to = t->suite->to;
    struct builder text;
    FILE *out = builder_open(&text, t->suite->arena);
    if (to->json)
        regression_write_json(r, t->outcome.result == TEST_PASSED, &t->arena, out);
    else
        regression_write_text(r, to->markdown, &t->arena, out);
    return builder_close(&text);
}

static bool judge_both(struct test_pair *t, struct failure *failure)
{
    struct regression *r = &t->pair.regression;
    struct junit cases = {.arena = &t->arena};
    if (!against_judge(r, &cases, failure))
        return false;
    note_changes(t, r);
    conclude(t, &r->groups[SIDE_NEW], r, &cases);
    t->outcome.comparison = comparison_of(t, r);
    return true;
}

/* The rows of the result need only the names and sizes of the groups. */
static struct run_groups groups_of_series(const struct series *series, struct arena *arena)
{
    const struct plan *plan = series->plan;
    struct run_group *all = arena_array(arena, plan->variant_count, sizeof *all);
    for (unsigned v = 0; v < plan->variant_count; v++)
        all[v] = (struct run_group){plan->names[v], .runs = series->ledgers[v].runs,
                                    .texts = {[GROUP_SCENARIO] = plan->scenarios[v]->title,
                                              [GROUP_VARIANT] = plan->names[v]}};
    return (struct run_groups){.groups = all, .count = plan->variant_count};
}

static void judge_new(struct test_pair *t, const struct series *series)
{
    const struct run_groups groups = groups_of_series(series, &t->arena);
    struct junit cases = {.arena = &t->arena};
    for (uint32_t v = 0; v < groups.count; v++) {
        const struct case_texts texts
            = {test_cases_class(&groups.groups[v]),
               .caveats = excused_words(&t->arena, &series->sums[v].summary.excused)};
        test_cases_add(&cases, &series->checks, v, &texts);
    }
    if (series->checks.rules.is_warned)
        test_cases_add_warnings(&cases, series->plan->scenarios[0]->title, NULL);
    conclude(t, &groups, NULL, &cases);
}

/* With the code of `run`, and without a database, which costs more than a short test. */
static bool run_new(struct test_pair *t, struct failure *failure)
{
    struct pair_side *new = &t->pair.sides[SIDE_NEW];
    const struct pool_options *pool = &new->request.pool;
    const struct run_request request = {new->request.plan.load,
                                        pool->events_max,
                                        pool->memory_max,
                                        pool->jobs,
                                        .seed_count = new->plan.seed_count,
                                        .is_sequential = new->request.is_sequential};
    struct series series = {&t->arena, .failure = failure};
    seeds_open(&series, &request, &new->plan);
    for (unsigned v = 0; v < new->plan.variant_count; v++)
        series.sums[v].first_seed = new->plan.seed_first;
    const bool good = seeds_run(&series, &request) == POOL_DONE;
    if (good)
        judge_new(t, &series);
    series_close(&series);
    return good || (!failure->set && run_failed(failure));
}

/* ---- All tests ------------------------------------------------------------------------------- */

/* A status other than EXIT_WELL ends the suite. */
static enum exit_status try_test(struct test_pair *t)
{
    enum exit_status status = pair_load(&t->pair, SIDE_NEW);
    if (status == EXIT_USAGE) {
        outcomes_refuse(t->suite, &t->outcome, "the scenario has errors");
        return EXIT_WELL;
    }
    if (status != EXIT_WELL)
        return status;
    const char *missing = old_version_examine(t->suite, &t->pair, &t->outcome, t->failure);
    if (t->failure->set)
        return cli_fail_with(t->failure);
    if (missing != NULL) {
        (void) cli_fail(EXIT_USAGE, "%s: %s", t->outcome.versions.files[SIDE_NEW], missing);
        outcomes_refuse(t->suite, &t->outcome, missing);
        return EXIT_WELL;
    }
    const bool is_compared = t->outcome.old == OLD_DIFFERS;
    if (is_compared)
        status = pair_load(&t->pair, SIDE_OLD);
    if (status != EXIT_WELL)
        return status;
    if (t->pair.sides[SIDE_NEW].request.leaves_seeds_open)
        take_runs(t);
    if (is_compared)
        status = pair_run(&t->pair);
    else
        pair_warn(&t->pair);
    if (status != EXIT_WELL)
        return status;
    const bool good = is_compared ? judge_both(t, t->failure) : run_new(t, t->failure);
    return good ? EXIT_WELL : cli_fail_with(t->failure);
}

static enum exit_status try_all(struct suite_outcomes *s, const struct sweep_request *sweep,
                                struct regression_request request, const char *folder,
                                struct failure *failure)
{
    enum exit_status status = EXIT_WELL;
    for (size_t i = 0; status == EXIT_WELL && i < s->earlier.count; i++) {
        struct test_pair t = {s, .outcome.versions = s->earlier.tests[i], .failure = failure};
        text_distrust(t.outcome.versions.name);
        memcpy(request.files, t.outcome.versions.files, sizeof request.files);
        pair_open(&t.pair, sweep, &request, folder);
        t.pair.tests_base = true;
        status = try_test(&t);
        ARRAY_APPEND(s->arena, s->tests, s->count, t.outcome);
        pair_close(&t.pair);
        arena_free(&t.arena);
        leftovers_clear_folder(folder);
    }
    return status;
}

enum exit_status against_suite(const struct sweep_request *sweep, struct regression_request request,
                               const struct against_outputs *to)
{
    struct arena arena = {0};
    struct failure failure = {0};
    struct suite_outcomes s
        = {&arena, to, request.metric_count > 0 ? request.metrics[0] : REGRESSION_FAILOVER,
           .reasons.arena = &arena};
    const char *copies = pair_make_folder(&arena, &failure);
    const char *runs = copies != NULL ? pair_make_folder(&arena, &failure) : NULL;
    const bool is_found = runs != NULL
                          && earlier_find(&arena, &sweep->plan.load, request.files[SIDE_OLD],
                                          copies, &s.earlier, &failure);
    enum exit_status status
        = is_found ? try_all(&s, sweep, request, runs, &failure) : cli_fail_with(&failure);
    earlier_close(&s.earlier);
    if (runs != NULL)
        leftovers_remove_folder(runs);
    if (copies != NULL)
        leftovers_remove_folder(copies);
    if (status == EXIT_WELL)
        status = outcomes_write(&s);
    arena_free(&arena);
    return status;
}
