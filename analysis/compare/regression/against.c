#include "analysis/compare/regression/against.h"

#include "analysis/base/check_list.h"
#include "analysis/base/text.h"
#include "analysis/checks/stored_warnings.h"
#include "analysis/checks/test_cases.h"
#include "analysis/store/sweep_plan.h"

/* The runs that are missing on either side could show a regression. test_cases_add_groups() has
 * already added the case for the new side. */
static bool check_completeness(struct regression *r, struct junit *tests, struct failure *failure)
{
    for (unsigned side = 0; side < SIDE_COUNT; side++)
        if (!missing_runs_read(r->databases[side], &r->arena, &r->missing[side], failure))
            return false;
    if (r->missing[SIDE_OLD] != NULL)
        junit_add(tests,
                  (struct junit_case){r->request.paths[SIDE_OLD], SWEEP_COMPLETE_CASE,
                                      .skipped = r->missing[SIDE_OLD], .is_undecided = true});
    return true;
}

bool against_judge(struct regression *r, struct junit *tests, struct failure *failure)
{
    const struct check_rules rules = {.is_compared = true, .is_warned = r->request.is_warned};
    const struct checks checks = regression_checks(r, rules, tests->arena);
    struct problem_sums *sums = arena_array(tests->arena, r->variant_count, sizeof *sums);
    for (uint32_t i = 0; i < r->variant_count; i++)
        sums[i] = r->contenders[SIDE_NEW].all[i].sums;
    if (!test_cases_add_groups(r->databases[SIDE_NEW], &r->groups[SIDE_NEW], &checks, sums, tests,
                               failure))
        return false;
    const struct junit_case *failed = test_cases_failure(tests);
    if (failed != NULL)
        r->check = *failed;
    if (r->request.files[SIDE_NEW] == NULL && !check_completeness(r, tests, failure))
        return false;
    regression_add_cases(r, tests);
    return true;
}

/* The cases of the JUnit file decide, so the status always agrees with it. */
static enum exit_status answer(struct regression *r, const struct against_outputs *to,
                               unsigned *strict_warnings, struct arena *arena,
                               struct failure *failure)
{
    struct junit tests = {.arena = arena};
    const struct load_request load
        = {r->request.paths[SIDE_NEW], .strict_warnings = strict_warnings};
    const enum exit_status loaded = stored_warnings_add(&load, &r->groups[SIDE_NEW], &tests);
    if (loaded != EXIT_WELL)
        return loaded;
    if (!against_judge(r, &tests, failure))
        return cli_fail_with(failure);
    const bool is_written = test_cases_write(&tests, "regressions", to->junit, failure);
    if (to->json)
        regression_write_json(r, test_cases_failure(&tests) == NULL, arena, stdout);
    else
        regression_write_text(r, to->markdown, arena, to->markdown ? stdout : text_out());
    const enum exit_status status = is_written ? test_cases_status(&tests) : cli_fail_with(failure);
    if (!to->json && !to->markdown)
        check_print_next(text_out(), regression_next(r, arena));
    return status;
}

enum exit_status against_answer(struct regression *r, const struct against_outputs *to,
                                unsigned *strict_warnings)
{
    struct failure failure = {0};
    struct arena arena = {0};
    const enum exit_status status = answer(r, to, strict_warnings, &arena, &failure);
    arena_free(&arena);
    return status;
}

enum exit_status compare_against(const struct regression_request *request,
                                 const struct against_outputs *to, unsigned *strict_warnings)
{
    struct failure failure = {0};
    struct regression r;
    const enum exit_status status = regression_read(&r, request, &failure)
                                        ? against_answer(&r, to, strict_warnings)
                                        : cli_fail_with(&failure);
    regression_close(&r);
    return status;
}
