#include "analysis/compare/test_cases.h"

#include <inttypes.h>

#include "analysis/base/text.h"
#include "analysis/compare/objectives/checks.h"
#include "analysis/store/sweep_plan.h"

static void add_expectation(struct junit *tests, struct junit_case c,
                            const struct expectation_runs *r)
{
    if (r->result == CHECK_ABSENT)
        return;
    if (r->result == CHECK_SKIPPED)
        c.skipped
            = r->passed > 0 ? "no run had anything to measure" : "only other variants showed it";
    else if (r->result != CHECK_PASSED && r->sometimes)
        c.failure = "no run showed it";
    else if (r->result != CHECK_PASSED)
        c.failure = arena_format(
            tests->arena, "%" PRIu64 " of %s failed, %" PRIu64 " undecided", r->failed,
            phrase_counted(r->passed + r->failed + r->undecided, "run").text, r->undecided);
    junit_add(tests, c);
}

static void add_group(struct junit *tests, const char *name, const struct contender *own,
                      const struct checks *checks, uint32_t group)
{
    const bool violates = problems_have(&own->problems, PROBLEM_VIOLATION);
    junit_add(tests,
              (struct junit_case){name, "promises of the algorithm",
                                  .failure = violates ? "an invariant was violated" : NULL,
                                  .output = excused_words(tests->arena, &own->sums.excused)});
    if (untested_any(&own->untested)) {
        const char *words = untested_words(tests->arena, &own->untested, UNTESTED_ALL);
        junit_add(tests,
                  (struct junit_case){name, JUNIT_UNTESTED,
                                      .failure = own->untested.ended_early > 0 ? words : NULL,
                                      .skipped = words});
    }
    for (size_t i = 0; i < checks->expectation_count; i++) {
        const struct checked_expectation *e = &checks->expectations[i];
        add_expectation(tests, (struct junit_case){.classname = name, .name = e->text},
                        &e->of[group]);
    }
    objectives_add_cases(tests, &checks->objectives[group], name, NULL);
}

bool test_cases_read(struct database *database, const struct run_groups *groups,
                     struct junit *tests, struct failure *failure)
{
    struct contenders all;
    struct checks checks;
    const char *missing = NULL;
    sim_assert(groups->count > 0);
    const bool good = contenders_read(database, groups, NULL, &all, failure)
                      && checks_read(database, groups, &all, false, tests->arena, &checks, failure)
                      && missing_runs_read(database, tests->arena, &missing, failure);
    if (missing != NULL)
        junit_add(tests, (struct junit_case){groups->groups[0].texts[GROUP_SCENARIO],
                                             SWEEP_COMPLETE_CASE, .skipped = missing});
    for (uint32_t i = 0; good && i < groups->count; i++) {
        const struct run_group *g = &groups->groups[i];
        add_group(tests, *g->name != '\0' ? g->name : g->texts[GROUP_SCENARIO], &all.all[i],
                  &checks, i);
    }
    contenders_free(&all);
    return good;
}

const struct junit_case *test_cases_failure(const struct junit *tests)
{
    const struct junit_case *undecided = NULL;
    for (size_t i = 0; i < tests->count; i++) {
        const struct junit_case *c = &tests->cases[i];
        if (c->failure != NULL && !c->is_undecided)
            return c;
        if (c->is_undecided && undecided == NULL)
            undecided = c;
    }
    return undecided;
}

enum exit_status test_cases_status(const struct junit *tests)
{
    const struct junit_case *c = test_cases_failure(tests);
    (void) fflush(text_out());
    (void) fflush(stdout);
    if (c == NULL)
        return EXIT_WELL;
    if (c->is_undecided)
        return cli_fail(EXIT_FAILED, "--strict: %s leaves the check `%s` undecided: %s",
                        c->classname, c->name, c->failure);
    return cli_fail(EXIT_FAILED, "%s%s fails the check `%s`: %s", tests->strict ? "--strict: " : "",
                    c->classname, c->name, c->failure);
}
