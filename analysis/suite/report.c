#include "analysis/suite/report.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/json.h"
#include "analysis/runner/check.h"
#include "sim/steps/step.h"

static const char *const outcome_keys[SUITE_OUTCOME_COUNT] = {[SUITE_PASSED] = "passed",
                                                              [SUITE_FAILED] = "failed",
                                                              [SUITE_SKIPPED] = "skipped",
                                                              [SUITE_WRONG] = "wrong"};

static int folder_length(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash == NULL ? 0 : (int) (slash - path) + 1;
}

bool suite_has_checks(const struct scenario *s)
{
    bool checks = false, has_fault = false;
    for (uint32_t i = 0; i < s->step_count; i++) {
        const struct scenario_step *step = &s->steps[i];
        if (step->kind == STEP_FAULT && !has_fault)
            checks = false;
        has_fault |= step->kind == STEP_FAULT;
        checks |= step->condition != NULL && !step->is_given;
    }
    return checks || scenario_expect_count(s) > 0;
}

static const char *or_null(const char *text)
{
    return *text == '\0' ? NULL : text;
}

struct suite_case suite_case_of(const char *file, const char *title)
{
    return (struct suite_case){.file = file,
                               .title = title,
                               .variant = "",
                               .detail = "",
                               .command = "",
                               .detail_command = "",
                               .caveats = {"", "", NULL}};
}

static void put_runs(struct json *j, const struct suite_case *c)
{
    const struct run_sums *sums = c->sums;
    json_text(j, "variant", c->variant);
    json_bool(j, "undecided", c->verdict.is_undecided);
    run_sums_put(j, sums);
    distributions_put(j, &sums->distributions);
    checks_put_expectations(j, &sums->checks);
    json_real(j, "failure_bound", c->bounding_runs > 0, share_ruled_out(c->bounding_runs));
    json_text(j, "caveats", caveats_text(sums->arena, c->caveats));
    if (sums->checks.has_objectives)
        objectives_put(j, sums->checks.objectives);
}

static const char *detail_with_goals(const struct suite_case *c)
{
    const char *text = c->detail;
    for (size_t i = 0; c->runs > 0 && i < c->sums->goal_count; i++) {
        const char *gap = *text == '\0' || text[strlen(text) - 1] == '\n' ? "" : "\n";
        text = arena_format(c->sums->arena, "%s%s%s", text, gap,
                            failed_goal_lines(c->sums->arena, c->sums->goals, i));
    }
    return text;
}

static void put_case(struct json *j, const struct suite_case *c)
{
    json_text(j, "outcome", outcome_keys[c->outcome]);
    json_text(j, "detail", or_null(detail_with_goals(c)));
    json_text(j, "command", or_null(c->command));
    json_unsigned(j, "runs", c->runs);
    json_unsigned(j, "failed_runs", c->failed_runs);
    json_unsigned(j, "setup_failures", c->setup_failures);
    if (c->runs > 0)
        put_runs(j, c);
}

void suite_put_variants(struct json *j, const struct suite_case *c)
{
    if (c->variant_count == 0)
        return;
    json_begin(j, "variants", '[');
    for (size_t i = 0; i < c->variant_count; i++) {
        json_begin(j, NULL, '{');
        put_case(j, &c->variants[i]);
        json_end(j, '}');
    }
    json_end(j, ']');
}

void suite_print_json(const struct suite_report *r, FILE *out)
{
    struct json j = {.out = out};
    json_begin(&j, NULL, '{');
    json_begin(&j, "scenarios", '[');
    for (const struct suite_case *c = r->cases; c != NULL && c < r->cases + r->count; c++) {
        json_begin(&j, NULL, '{');
        json_text(&j, "file", c->file);
        json_text(&j, "title", c->title);
        put_case(&j, c);
        suite_put_variants(&j, c);
        if (c->diagnostics != NULL)
            check_diagnostics_put(&j, c->diagnostics);
        json_end(&j, '}');
    }
    json_end(&j, ']');
    json_begin(&j, "outcomes", '{');
    for (unsigned i = 0; i < SUITE_OUTCOME_COUNT; i++)
        json_unsigned(&j, outcome_keys[i], r->counts[i]);
    json_end(&j, '}');
    json_end(&j, '}');
}

/* Without a title of its own, a scenario has the name of its file. */
static bool is_file_name(const struct suite_case *c, const char *name)
{
    return strcmp(name, c->file) == 0 || strcmp(name, c->file + folder_length(c->file)) == 0;
}

/* CI servers keep only one of the test cases that have the same class and name. */
static const char *class_of(const struct suite_case *c, const char *name, struct arena *arena)
{
    if (c->path == NULL)
        return name;
    return is_file_name(c, name) ? c->path : arena_format(arena, "%s: %s", c->path, name);
}

/* A scenario that did not run is a single test case. */
static struct junit tests_of(const struct suite_case *c, struct arena *arena, bool strict)
{
    static const char *const failures[SUITE_OUTCOME_COUNT]
        = {[SUITE_FAILED] = "the scenario failed", [SUITE_WRONG] = "the scenario has errors"};
    struct junit tests = {.arena = arena};
    if (c->tests.count > 0)
        return c->tests;
    junit_add(&tests, (struct junit_case){.classname = c->file,
                                          .name = c->title,
                                          .failure = failures[c->outcome],
                                          .skipped = c->outcome == SUITE_SKIPPED ? c->detail : NULL,
                                          .detail = c->detail,
                                          .is_undecided = strict});
    return tests;
}

void suite_print_junit(const struct suite_report *r, struct arena *arena, bool strict, FILE *out)
{
    junit_write_begin(out);
    for (const struct suite_case *c = r->cases; c != NULL && c < r->cases + r->count; c++) {
        const struct junit tests = tests_of(c, arena, strict);
        for (size_t i = 0; i < tests.count; i++)
            tests.cases[i].classname = class_of(c, tests.cases[i].classname, arena);
        const bool needs_path = c->path != NULL && is_file_name(c, c->title);
        junit_write_suite(&tests, needs_path ? c->path : c->title, out);
    }
    junit_write_end(out);
}

void suite_add_case(struct suite_report *r, struct arena *arena, struct suite_case c,
                    struct check_diagnostics *found)
{
    c.diagnostics = r->has_diagnostics ? arena_take(arena, sizeof *found) : NULL;
    ARRAY_APPEND(arena, r->cases, r->count, c);
    if (c.diagnostics != NULL)
        *c.diagnostics = *found;
    else
        check_diagnostics_clear(found);
}

void suite_report_clear(struct suite_report *r)
{
    for (size_t i = 0; i < r->count; i++)
        if (r->cases[i].diagnostics != NULL)
            check_diagnostics_clear(r->cases[i].diagnostics);
}
