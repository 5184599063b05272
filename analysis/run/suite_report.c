#include "analysis/run/suite_report.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/json.h"
#include "analysis/base/palette.h"
#include "analysis/base/phrase.h"
#include "analysis/runner/check.h"
#include "analysis/runner/sequence.h"
#include "analysis/runner/summary/summary.h"
#include "sim/steps/step.h"

static const struct {
    const char *mark, *key, *counted;
} outcomes[SUITE_OUTCOME_COUNT] = {
    [SUITE_PASSED] = {"PASS", "passed", "passed"},
    [SUITE_FAILED] = {"FAIL", "failed", "failed"},
    [SUITE_SKIPPED] = {"SKIP", "skipped", "skipped"},
    [SUITE_WRONG] = {"ERROR", "wrong", "with errors"},
};

#define INDENT "         "

static int folder_length(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash == NULL ? 0 : (int) (slash - path) + 1;
}

static void print_folder(const struct suite_report *r, FILE *out)
{
    const char *file = r->cases[r->count - 1].file;
    const char *before = r->count > 1 && !r->is_quiet ? r->cases[r->count - 2].file : "";
    const int length = folder_length(file);
    if (length != folder_length(before) || strncmp(file, before, (size_t) length) != 0)
        fprintf(out, "%.*s\n", length > 0 ? length : 2, length > 0 ? file : "./");
}

static void print_lines(const char *lines, const char *indent, FILE *out)
{
    for (const char *line = lines; *line != '\0';) {
        const int length = (int) strcspn(line, "\n");
        if (length > 0)
            fprintf(out, "%s%.*s\n", indent, length, line);
        line += length + (line[length] == '\n');
    }
}

static bool could_not_set_up(const struct suite_case *c)
{
    return c->failed_runs > 0 && c->setup_failures == c->failed_runs;
}

static bool is_undecided(const struct suite_case *c)
{
    return c->outcome == SUITE_PASSED && c->checks.is_undecided;
}

static const char *mark_of(const struct suite_case *c)
{
    if (is_undecided(c))
        return "UNDECIDED";
    return could_not_set_up(c) ? "SETUP" : outcomes[c->outcome].mark;
}

static const char *verb_of(const struct suite_case *c)
{
    return could_not_set_up(c) ? "could not set up" : "failed";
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

static void print_problems(const struct suite_case *c, FILE *out)
{
    if (*c->caveats.problems != '\0')
        fprintf(out, ", but with %s", c->caveats.problems);
}

/* The summary counts the runs for each kind of problem, and one run can have several kinds. */
static void print_unjudged(const struct suite_case *c, FILE *out)
{
    const struct palette p = palette_for(out);
    uint64_t most = 0;
    for (unsigned i = 0; i < c->summary.problem_count; i++)
        if (c->summary.rows[i].runs > most)
            most = c->summary.rows[i].runs;
    const bool is_exact = c->summary.problem_count == 1 || most == c->runs;
    fprintf(out, "%s%s%s of %s had a problem.%s The scenario has no expectations.\n", p.doubt,
            is_exact ? "" : "At least ", phrase_count(most).text,
            phrase_counted(c->runs, "run").text, p.plain);
}

/* "PASS" would reassure a reader who has no goal that covers a marked problem. */
static void print_without_failure(const struct suite_case *c, FILE *out)
{
    const struct palette p = palette_for(out);
    const struct phrase runs = phrase_counted(c->runs, "run");
    fputc('\n', out);
    print_lines(c->caveats.notes, "", out);
    if (!c->has_goals && c->summary.problem_count > 0) {
        print_unjudged(c, out);
        return;
    }
    if (is_undecided(c))
        fprintf(out, "%sUNDECIDED%s: an objective, after %s; --strict fails for that", p.doubt,
                p.plain, runs.text);
    else
        fprintf(out, "%sPASS%s: %s", p.good, p.plain, runs.text);
    print_problems(c, out);
    if (c->bounding_runs > 1)
        fprintf(out, "; %s fail an expectation", sequence_bound_words(c->bounding_runs).text);
    fputc('\n', out);
}

/* Whether the case has failed for more than its goals. */
static bool has_own_failure(const struct suite_case *c)
{
    return c->outcome == SUITE_FAILED && *c->detail != '\0' && *c->detail_command != '\0';
}

static void print_single(const struct suite_case *c, bool all_remarks, FILE *out)
{
    const struct palette p = palette_for(out);
    print_lines(c->untested, "", out);
    fprintf(out, "%s%s\n\n", *c->untested == '\0' ? "" : "\n", c->heading);
    problem_table_print(out, &c->summary,
                        (struct problem_style){.indent = 2, .all_remarks = all_remarks});
    problem_table_print_more(out, &c->summary, c->distributions, c->distribution_count,
                             (struct problem_style){.indent = 2});
    fprintf(out, "%s%s", *c->expectations == '\0' ? "" : "\n", c->expectations);
    fprintf(out, "%s%s", *c->objective_lines == '\0' ? "" : "\nObjectives\n", c->objective_lines);
    problem_table_print_hints(out, &c->summary, 0);
    if (c->outcome == SUITE_PASSED)
        print_without_failure(c, out);
    fprintf(out, "%s%s", c->goal_count == 0 ? "" : "\n", c->goal_lines);
    if (!has_own_failure(c))
        return;
    fprintf(out, "\n%sFAIL%s: ", p.bad, p.plain);
    if (c->failed_runs > 0)
        fprintf(out, "%s in %" PRIu64 " of %s. %s:\n", verb_of(c), c->failed_runs,
                phrase_counted(c->runs, "run").text,
                c->goal_count > 0 ? "Also" : "The first failure");
    print_lines(c->detail, c->failed_runs > 0 ? "  " : "", out);
    fprintf(out, "Repeat it: %s\n", c->detail_command);
}

static bool has_whole_summary(const struct suite_report *r)
{
    return r->is_single && r->cases[0].runs > 0;
}

/* A failed goal has told its own problem, so only those remain that no expectation forbids. */
static void print_summary(const struct suite_case *c, FILE *out)
{
    struct problem_table table = c->summary;
    table.problem_count = 0;
    for (unsigned i = 0; i < c->summary.problem_count; i++)
        if (c->goal_count == 0 || c->summary.rows[i].missing_expectation != NULL)
            table.rows[table.problem_count++] = c->summary.rows[i];
    problem_table_print(out, &table,
                        (struct problem_style){.indent = sizeof INDENT - 1, .only_problems = true});
    problem_table_print_hints(out, &table, sizeof INDENT - 1);
}

void suite_print_case(const struct suite_report *r, FILE *out)
{
    const struct suite_case *c = &r->cases[r->count - 1];
    if (has_whole_summary(r)) {
        print_single(c, r->all_remarks, out);
        return;
    }
    print_folder(r, out);
    fputs("  ", out);
    palette_put_verdict(out, palette_for(out), mark_of(c), 6);
    fprintf(out, " %s", c->title);
    if (has_own_failure(c) && c->failed_runs > 0 && c->runs > 1)
        fprintf(out, " (%s in %" PRIu64 " of %" PRIu64 " runs)", verb_of(c), c->failed_runs,
                c->runs);
    print_problems(c, out);
    fputc('\n', out);
    print_lines(c->caveats.notes, INDENT, out);
    if (c->caveats.excused != NULL)
        print_lines(c->caveats.excused, INDENT, out);
    if (r->is_quiet && c->outcome == SUITE_PASSED) {
        print_lines(is_undecided(c) ? c->objective_lines : "", INDENT, out);
        return;
    }
    if (c->goal_count > 0) {
        print_lines(c->goal_lines, INDENT, out);
        print_lines(has_own_failure(c) ? "" : c->untested, INDENT, out);
    }
    print_summary(c, out);
    if (c->runs > 1)
        print_lines(c->expectations, INDENT, out);
    if (c->objectives.count > 0)
        print_lines(c->objective_lines, INDENT, out);
    print_lines(c->detail, INDENT, out);
    if (has_own_failure(c))
        fprintf(out, INDENT "Repeat it: %s\n", c->detail_command);
}

void suite_print_total(const struct suite_report *r, FILE *out)
{
    const char *between = ":";
    uint64_t runs = 0;
    size_t not_set_up = 0, undecided = 0;
    if (has_whole_summary(r))
        return;
    for (size_t i = 0; i < r->count; i++) {
        runs += r->cases[i].runs;
        not_set_up += could_not_set_up(&r->cases[i]);
        undecided += is_undecided(&r->cases[i]);
    }
    fprintf(out, "\n%s", phrase_counted(r->count, "scenario").text);
    for (unsigned i = 0; i < SUITE_OUTCOME_COUNT; i++) {
        const size_t count = r->counts[i] - (i == SUITE_FAILED ? not_set_up : 0)
                             - (i == SUITE_PASSED ? undecided : 0);
        if (count > 0) {
            fprintf(out, "%s %zu %s", between, count, outcomes[i].counted);
            between = ",";
        }
    }
    if (undecided > 0) {
        fprintf(out, "%s %zu undecided", between, undecided);
        between = ",";
    }
    if (not_set_up > 0)
        fprintf(out, "%s %zu could not set up", between, not_set_up);
    if (runs > 0)
        fprintf(out, " (%s)", phrase_counted(runs, "run").text);
    if (r->base_count > 0)
        fprintf(out, "; %s only %s", phrase_counted(r->base_count, "other file").text,
                plural(r->base_count, "serves as a base", "serve as bases"));
    fputs(".\n", out);
}

/* That of the scenario with the fewest runs. */
static void print_bound(const struct suite_report *r, FILE *out)
{
    const struct suite_case *weakest = NULL;
    for (const struct suite_case *c = r->cases; c < r->cases + r->count; c++)
        if (c->bounding_runs > 0 && (weakest == NULL || c->bounding_runs < weakest->bounding_runs))
            weakest = c;
    if (weakest != NULL && weakest->bounding_runs == 1)
        fprintf(out, "One run can miss even a frequent failure; add `runs: auto` to %s.\n",
                weakest->file);
    else if (weakest != NULL)
        fprintf(out, "In each scenario, %s fail an expectation.\n",
                sequence_bound_words(weakest->bounding_runs).text);
}

void suite_print_reason(const struct suite_report *r, struct arena *arena, FILE *out)
{
    const struct suite_case *c = r->cases;
    const size_t failed = r->counts[SUITE_FAILED];
    if (has_whole_summary(r))
        return;
    if (failed == 0) {
        print_bound(r, out);
        return;
    }
    while (c->outcome != SUITE_FAILED)
        c++;
    const struct phrase more = phrase_format(" (and %zu more)", failed - 1);
    const char *reason = c->goal_count > 0 ? "" : arena_format(arena, ": %s", c->reason);
    summary_print_reason(
        out, arena_format(arena, "%s%s%s", c->file, reason, failed > 1 ? more.text : ""));
}

static const char *or_null(const char *text)
{
    return *text == '\0' ? NULL : text;
}

static void put_runs(struct json *j, struct arena *arena, const struct suite_case *c)
{
    json_bool(j, "undecided", c->checks.is_undecided);
    problem_table_write_json(j, &c->summary);
    distributions_put(j, &c->figures);
    untested_put(j, &c->checks.variants->ledger->untested);
    json_begin(j, "expectations", '[');
    for (size_t i = 0; i < c->checks.expectation_count; i++) {
        json_begin(j, NULL, '{');
        checked_goal_put(j, &c->checks.expectations[i].all);
        json_end(j, '}');
    }
    json_end(j, ']');
    json_begin(j, "failed_goals", '[');
    for (size_t i = 0; i < c->goal_count; i++)
        failed_goal_put(j, &c->goals[i]);
    json_end(j, ']');
    json_real(j, "failure_bound", c->bounding_runs > 0, share_ruled_out(c->bounding_runs));
    json_text(j, "caveats", caveats_text(arena, c->caveats));
}

static const char *detail_with_goals(const struct suite_case *c, struct arena *arena)
{
    if (c->goal_count == 0)
        return c->detail;
    const size_t length = strlen(c->detail);
    const char *gap = length == 0 || c->detail[length - 1] == '\n' ? "" : "\n";
    return arena_format(arena, "%s%s%s", c->detail, gap, c->plain_goal_lines);
}

void suite_print_json(const struct suite_report *r, struct arena *arena, FILE *out)
{
    struct json j = {.out = out};
    json_begin(&j, NULL, '{');
    json_begin(&j, "scenarios", '[');
    for (const struct suite_case *c = r->cases; c < r->cases + r->count; c++) {
        json_begin(&j, NULL, '{');
        json_text(&j, "file", c->file);
        json_text(&j, "title", c->title);
        json_text(&j, "outcome", outcomes[c->outcome].key);
        json_text(&j, "detail", or_null(detail_with_goals(c, arena)));
        json_text(&j, "command", or_null(c->command));
        json_unsigned(&j, "runs", c->runs);
        json_unsigned(&j, "failed_runs", c->failed_runs);
        json_unsigned(&j, "setup_failures", c->setup_failures);
        if (c->runs > 0)
            put_runs(&j, arena, c);
        if (c->objectives.count > 0)
            objectives_put(&j, &c->objectives);
        if (c->diagnostics != NULL)
            check_diagnostics_put(&j, c->diagnostics);
        json_end(&j, '}');
    }
    json_end(&j, ']');
    json_begin(&j, "outcomes", '{');
    for (unsigned i = 0; i < SUITE_OUTCOME_COUNT; i++)
        json_unsigned(&j, outcomes[i].key, r->counts[i]);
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
    struct junit tests = {.arena = arena, .strict = strict};
    if (c->tests.count > 0)
        return c->tests;
    junit_add(&tests, (struct junit_case){.classname = c->file,
                                          .name = c->title,
                                          .failure = failures[c->outcome],
                                          .skipped = c->outcome == SUITE_SKIPPED ? c->detail : NULL,
                                          .detail = c->detail});
    return tests;
}

void suite_print_junit(const struct suite_report *r, struct arena *arena, bool strict, FILE *out)
{
    junit_write_begin(out);
    for (const struct suite_case *c = r->cases; c < r->cases + r->count; c++) {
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
