#include "analysis/search/against/outcomes.h"

#include <limits.h>
#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/grid.h"
#include "analysis/base/json.h"
#include "analysis/base/markdown.h"
#include "analysis/base/output.h"
#include "analysis/base/text.h"
#include "analysis/checks/test_cases.h"
#include "analysis/runner/warnings.h"
#include "analysis/suite/files.h"
#include "analysis/variants/table.h"
#include "sim/observe/metric_traits.h"

static const struct {
    const char *key, *mark, *counted;
} results[TEST_RESULTS] = {
    [TEST_PASSED] = {"passed", "PASS", "passed"},
    [TEST_UNDECIDED] = {"undecided", "UNDECIDED", "remained undecided"},
    [TEST_FAILED] = {"failed", "FAIL", "failed"},
    [TEST_WORSE] = {"worse", "WORSE", "got worse"},
    [TEST_WRONG] = {"wrong", "ERROR", "had errors"},
};

static const struct {
    const char *key, *remark;
} old_versions[OLD_VERSIONS] = {
    [OLD_DIFFERS] = {"compared", ""},
    [OLD_UNCHANGED] = {"unchanged", " (unchanged)"},
    [OLD_OTHER_FAULTS] = {"other_faults", " (other faults)"},
    [OLD_MISSING] = {"missing", " (new)"},
    [OLD_INVALID] = {"invalid", " (not compared)"},
};

/* ---- Judging --------------------------------------------------------------------------------- */

static const struct regression_metric *metric_named_in(const struct regression_variant *v,
                                                       const char *name)
{
    for (unsigned i = 0; v != NULL && i < v->metric_count; i++)
        if (strcmp(v->metrics[i].name, name) == 0)
            return &v->metrics[i];
    return NULL;
}

/* Whether the table or another reason already says that `f` is worse. A slower failover also
 * lengthens the outages, and a failed expectation has a test case of its own. */
static bool is_implied(const struct regression_metric *f, const struct regression_metric *shown)
{
    const unsigned outages = ABOUT_OUTAGES | ABOUT_ANY_OUTAGE | ABOUT_WRITE_OUTAGES;
    if (f->is_of_expectation)
        return true;
    if (shown == NULL || shown->shift != SHIFT_WORSE)
        return false;
    const bool is_slower = metric_traits_in(shown->name).family == FAMILY_FAILOVER_TIME;
    const bool is_tested = f->reason == NULL && !f->is_share;
    return f == shown || (is_slower && is_tested && metric_traits_in(f->name).subject & outages);
}

static void judge_case(struct suite_outcomes *s, struct outcome_row *row,
                       const struct regression_variant *v, const struct junit_case *c)
{
    const bool is_of_metric = v != NULL && c->classname == v->label;
    const struct regression_metric *f = is_of_metric ? metric_named_in(v, c->name) : NULL;
    enum test_result result = f != NULL ? TEST_WORSE : TEST_FAILED;
    if (c->is_undecided)
        result = TEST_UNDECIDED;
    if (result > row->result)
        row->result = result;
    if (f != NULL && is_implied(f, metric_named_in(v, s->metric)))
        return;
    const bool names_itself = f != NULL || strcmp(c->failure, STRICT_REASON) == 0
                              || strcmp(c->name, JUNIT_UNTESTED) == 0;
    const char *words = names_itself ? arena_format(s->arena, "%s", c->failure)
                                     : arena_format(s->arena, "%s: %s", c->name, c->failure);
    check_list_add(&s->reasons, (struct check_line){c->is_undecided ? MARK_UNDECIDED : MARK_FAIL,
                                                    row->label, .value = words});
}

/* The table shows the new failover time, but not its effect on the rate. `rate` can be NULL. */
static void note_rate(struct suite_outcomes *s, const char *label,
                      const struct regression_metric *rate)
{
    if (rate == NULL || rate->shift == SHIFT_WORSE)
        return;
    const char *words
        = rate->shift == SHIFT_BETTER
              ? arena_format(s->arena, "false failovers went from %s to %s (%s)",
                             regression_value_text(rate, SIDE_OLD).text,
                             regression_value_text(rate, SIDE_NEW).text, rate->reason)
              : arena_format(s->arena, "the rate of false failovers is undecided (%s)",
                             rate->reason);
    check_list_add(&s->reasons, (struct check_line){MARK_NOTE, label, .value = words});
}

/* The cases of a metric carry the variant's label, and the others the name of its group. */
static bool is_of_variant(const struct junit_case *c, const struct run_groups *groups,
                          const struct regression *r, uint32_t variant)
{
    return groups->count == 1 || c->classname == test_cases_class(&groups->groups[variant])
           || (r != NULL && c->classname == r->variants[variant].label);
}

static const char *with_variant(struct arena *arena, const char *name, const struct run_group *g)
{
    const char *variant = g->texts[GROUP_VARIANT];
    return *variant == '\0' ? name : arena_format(arena, "%s [%s]", name, variant);
}

/* CI servers keep only one of the test cases that have the same class and name. */
static const char *junit_of(struct arena *arena, const struct test_outcome *test,
                            const struct run_groups *groups, const struct regression *r,
                            const struct junit *cases)
{
    const char *path = suite_relative_path(test->versions.files[SIDE_NEW]);
    struct junit named = {.arena = cases->arena};
    for (size_t k = 0; k < cases->count; k++) {
        struct junit_case c = cases->cases[k];
        c.classname = path;
        for (uint32_t i = 0; groups != NULL && i < groups->count; i++)
            if (is_of_variant(&cases->cases[k], groups, r, i))
                c.classname = with_variant(cases->arena, path, &groups->groups[i]);
        c.command = c.command != NULL ? c.command : test->next;
        junit_add(&named, c);
    }
    struct builder text;
    junit_write_suite(&named, path, builder_open(&text, arena));
    return builder_close(&text);
}

void outcomes_judge(struct suite_outcomes *s, struct test_outcome *test,
                    const struct run_groups *groups, const struct regression *r,
                    const struct junit *cases)
{
    for (uint32_t i = 0; i < groups->count; i++) {
        const struct regression_variant *v = r != NULL ? &r->variants[i] : NULL;
        const struct regression_metric *shown = metric_named_in(v, s->metric);
        struct outcome_row row = {with_variant(s->arena, test->versions.name, &groups->groups[i]),
                                  .has_metric = shown != NULL};
        if (shown != NULL)
            row.metric = *shown;
        for (const struct junit_case *c = cases->cases;
             c != NULL && c < cases->cases + cases->count; c++)
            if (c->failure != NULL && is_of_variant(c, groups, r, i))
                judge_case(s, &row, v, c);
        note_rate(s, row.label, metric_named_in(v, REGRESSION_RATE));
        ARRAY_APPEND(s->arena, test->rows, test->row_count, row);
        if (row.result > test->result)
            test->result = row.result;
    }
    if (test->result == TEST_PASSED && test_cases_failure(cases) != NULL)
        test->result = TEST_FAILED; /* by a case of no single variant */
    if (s->to->junit != NULL)
        test->junit = junit_of(s->arena, test, groups, r, cases);
}

void outcomes_refuse(struct suite_outcomes *s, struct test_outcome *test, const char *reason)
{
    const struct outcome_row row = {test->versions.name, .result = TEST_WRONG};
    struct junit cases = {.arena = s->arena};
    test->result = TEST_WRONG;
    test->failure = reason;
    ARRAY_APPEND(s->arena, test->rows, test->row_count, row);
    junit_add(&cases, (struct junit_case){.name = row.label, .failure = reason});
    test->junit = junit_of(s->arena, test, NULL, NULL, &cases);
}

/* ---- The result ------------------------------------------------------------------------------ */

static const struct test_outcome *worst_test(const struct suite_outcomes *s)
{
    const struct test_outcome *worst = s->tests;
    for (const struct test_outcome *t = s->tests; t < s->tests + s->count; t++)
        worst = t->result > worst->result ? t : worst;
    return worst;
}

static enum exit_status status_of(const struct suite_outcomes *s)
{
    const enum test_result worst = worst_test(s)->result;
    if (worst == TEST_WRONG)
        return EXIT_USAGE;
    return worst == TEST_PASSED ? EXIT_WELL : EXIT_FAILED;
}

static const char *next_of(const struct suite_outcomes *s)
{
    return status_of(s) == EXIT_FAILED ? worst_test(s)->next : NULL;
}

/* "; 2 of 5 tests got worse, 1 failed (exit status 1)" */
static const char *counts_of(const struct suite_outcomes *s)
{
    size_t counts[TEST_RESULTS] = {0}, compared = 0;
    for (const struct test_outcome *t = s->tests; t < s->tests + s->count; t++) {
        counts[t->result]++;
        compared += t->old == OLD_DIFFERS;
    }
    const char *all = arena_format(s->arena, "%s", phrase_counted(s->count, "test").text);
    const enum test_result worst = worst_test(s)->result;
    if (worst == TEST_PASSED)
        return arena_format(s->arena, "; %s passed (%zu compared, %zu only run)", all, compared,
                            s->count - compared);
    const char *words
        = arena_format(s->arena, "; %zu of %s %s", counts[worst], all, results[worst].counted);
    for (unsigned i = worst - 1; i > TEST_PASSED; i--)
        if (counts[i] > 0)
            words = arena_format(s->arena, "%s, %zu %s", words, counts[i], results[i].counted);
    return arena_format(s->arena, "%s (exit status %d)", words, (int) status_of(s));
}

static void add_notes(struct check_list *list, const struct test_outcome *t)
{
    const char *name = t->versions.name, *before = t->versions.renamed_from;
    if (before != NULL)
        check_list_add_text(list, MARK_NOTE,
                            arena_format(list->arena, "Renamed: %s was %s", name, before));
    for (size_t i = 0; i < t->renamed_variant_count; i++)
        check_list_add_text(list, MARK_NOTE,
                            arena_format(list->arena, "Renamed: %s", t->renamed_variants[i]));
    if (t->has_new_faults)
        check_list_add_text(
            list, MARK_NOTE,
            arena_format(list->arena, "The old settings of %s ran with its new faults.", name));
    if (t->has_own_faults)
        check_list_add_text(list, MARK_NOTE,
                            arena_format(list->arena,
                                         "Each version of %s kept its own faults; to compare only "
                                         "the settings, change the faults in another commit.",
                                         name));
    if (t->old_error != NULL)
        check_list_add_text(
            list, MARK_NOTE,
            arena_format(list->arena, "The old version of %s is invalid: %s", name, t->old_error));
}

/* The reasons of the failures, and what was not compared. */
static struct check_list remarks_of(const struct suite_outcomes *s)
{
    struct check_list list = {.arena = s->arena};
    for (size_t i = 0; i < s->reasons.count; i++)
        check_list_add(&list, s->reasons.lines[i]);
    if (s->earlier.is_first_commit)
        check_list_add_text(&list, MARK_NOTE,
                            "This is the first commit, so the tests were only run.");
    for (const struct test_outcome *t = s->tests; t < s->tests + s->count; t++)
        add_notes(&list, t);
    for (size_t i = 0; i < s->earlier.removed_count; i++)
        check_list_add_text(&list, MARK_NOTE,
                            arena_format(s->arena, "Removed: %s", s->earlier.removed[i]));
    return list;
}

/* ---- Text and Markdown ----------------------------------------------------------------------- */

static struct phrase change_of_row(const struct regression_metric *f)
{
    const double old = f->values[SIDE_OLD], rise = f->values[SIDE_NEW] - old;
    if (isnan(rise) || (old == 0 && f->unit != UNIT_RATIO))
        return phrase_format("-");
    if (f->unit == UNIT_RATIO)
        return phrase_format("%+.3g points", 100 * rise);
    const long percent = lround(100 * rise / old);
    return phrase_format("%s%ld %%", percent > 0 ? "+" : "", percent);
}

static struct grid table_of(const struct suite_outcomes *s)
{
    struct grid g
        = {.arena = s->arena, .alignment = "lrrrl", .heading_count = 1, .aligns_markdown = true};
    bool has_values = false;
    for (const struct test_outcome *t = s->tests; t < s->tests + s->count; t++)
        for (size_t i = 0; i < t->row_count; i++)
            has_values |= t->rows[i].has_metric;
    const bool is_usual = strcmp(s->metric, REGRESSION_FAILOVER) == 0;
    if (has_values)
        GRID_ROW(&g, is_usual ? "median failover" : s->metric, "old", "new");
    else
        GRID_ROW(&g, "test");
    for (const struct test_outcome *t = s->tests; t < s->tests + s->count; t++)
        for (const struct outcome_row *row = t->rows; row != NULL && row < t->rows + t->row_count;
             row++) {
            const struct regression_metric *f = &row->metric;
            grid_add(&g, "%s", row->label);
            for (unsigned side = 0; side < SIDE_COUNT; side++)
                grid_add(&g, "%s", row->has_metric ? regression_value_text(f, side).text : "");
            grid_add(&g, "%s", row->has_metric ? change_of_row(f).text : "");
            const bool is_other
                = row->result == TEST_WORSE && row->has_metric && f->shift != SHIFT_WORSE;
            const char *remark = t->result == TEST_WRONG ? "" : old_versions[t->old].remark;
            grid_add(&g, "%s%s", results[row->result].mark,
                     is_other ? " in another metric" : remark);
        }
    return g;
}

static const char *change_line(const struct suite_outcomes *s, size_t i)
{
    return i < REGRESSION_CHANGES_MAX ? s->changes[i]
                                      : arena_format(s->arena, REGRESSION_MORE_CHANGES,
                                                     s->change_count - REGRESSION_CHANGES_MAX);
}

/* The table is the whole screen, so it lacks the indent of a grid. */
static void write_table(const struct suite_outcomes *s, FILE *out)
{
    const struct grid table = table_of(s);
    struct builder text;
    grid_write_text(builder_open(&text, s->arena), &table, INT_MAX);
    for (const char *line = builder_close(&text); *line != '\0'; line += *line == '\n') {
        line += strspn(line, " ");
        const size_t length = strcspn(line, "\n");
        fprintf(out, "%.*s\n", (int) length, line);
        line += length;
    }
}

static void write_text(const struct suite_outcomes *s, FILE *out)
{
    const struct check_list remarks = remarks_of(s);
    const bool has_passed = status_of(s) == EXIT_WELL;
    for (size_t i = 0; i < s->change_count && i <= REGRESSION_CHANGES_MAX; i++)
        fprintf(out, "%s\n", change_line(s, i));
    fputs(s->change_count > 0 ? "\n" : "", out);
    write_table(s, out);
    fputs(remarks.count > 0 ? "\n" : "", out);
    check_list_print(out, &remarks, 0);
    for (const struct test_outcome *t = s->tests; s->to->all && t < s->tests + s->count; t++)
        if (t->comparison != NULL)
            fprintf(out, "\n%s: %s", t->versions.name, t->comparison);
    fputc('\n', out);
    check_print_result(out, has_passed ? MARK_PASS : MARK_FAIL, has_passed ? "PASSED" : "FAILED",
                       counts_of(s));
    check_print_next(out, next_of(s));
}

static void write_markdown_line(const char *start, const char *text, FILE *out)
{
    fputs(start, out);
    markdown_escape(out, text);
    fputc('\n', out);
}

static void write_markdown(const struct suite_outcomes *s, FILE *out)
{
    const struct check_list remarks = remarks_of(s);
    const struct grid table = table_of(s);
    fprintf(out, "**Result: %s%s**\n", status_of(s) == EXIT_WELL ? "PASSED" : "FAILED",
            counts_of(s));
    for (size_t i = 0; i < s->change_count && i <= REGRESSION_CHANGES_MAX; i++)
        write_markdown_line("\n", change_line(s, i), out);
    fputc('\n', out);
    grid_write_markdown(out, &table);
    fputs(remarks.count > 0 ? "\n" : "", out);
    for (const struct check_line *l = remarks.lines; l != NULL && l < remarks.lines + remarks.count;
         l++)
        write_markdown_line(
            "- ",
            l->value != NULL ? arena_format(s->arena, "%s: %s", l->subject, l->value) : l->subject,
            out);
    for (const struct test_outcome *t = s->tests; t < s->tests + s->count; t++)
        if (t->comparison != NULL && (s->to->all || t->result != TEST_PASSED)) {
            write_markdown_line("\n### ", t->versions.name, out);
            fprintf(out, "\n%s", t->comparison);
        }
}

/* ---- JSON and JUnit -------------------------------------------------------------------------- */

/* A line break of JSON is never inside a string. */
static void put_comparison(struct json *j, const char *comparison)
{
    json_key(j, "comparison");
    for (const char *c = comparison != NULL ? comparison : "null"; *c != '\0'; c++)
        if (*c != '\n')
            fputc(*c, j->out);
        else if (c[1] != '\0')
            fprintf(j->out, "\n%*s", (int) (2 * j->depth), "");
}

static void write_json(const struct suite_outcomes *s, FILE *out)
{
    struct json j = {.out = out};
    json_begin(&j, NULL, '{');
    json_bool(&j, "passed", status_of(s) == EXIT_WELL);
    json_text(&j, "next", next_of(s));
    json_begin(&j, "files", '[');
    for (const struct test_outcome *t = s->tests; t < s->tests + s->count; t++) {
        json_begin(&j, NULL, '{');
        json_text(&j, "file", t->versions.files[SIDE_NEW]);
        json_text(&j, "outcome", results[t->result].key);
        json_text(&j, "failure", t->failure);
        json_unsigned(&j, "runs", t->runs);
        json_text(&j, "old", t->result == TEST_WRONG ? NULL : old_versions[t->old].key);
        json_text(&j, "renamed_from", t->versions.renamed_from);
        json_text(&j, "old_error", t->old_error);
        put_comparison(&j, t->comparison);
        json_end(&j, '}');
    }
    json_end(&j, ']');
    json_begin(&j, "removed", '[');
    for (size_t i = 0; i < s->earlier.removed_count; i++)
        json_text(&j, NULL, s->earlier.removed[i]);
    json_end(&j, ']');
    json_end(&j, '}');
}

static bool write_junit(const struct suite_outcomes *s, struct failure *failure)
{
    struct output output = {0};
    struct junit removed = {.arena = s->arena};
    if (!output_open(&output, s->to->junit, OUTPUT_JUNIT, failure))
        return false;
    junit_write_begin(output.file);
    for (size_t i = 0; i < s->count; i++)
        fputs(s->tests[i].junit, output.file);
    for (size_t i = 0; i < s->earlier.removed_count; i++)
        junit_add(&removed, (struct junit_case){"removed", s->earlier.removed[i],
                                                .skipped = "only the old version has this test"});
    if (removed.count > 0)
        junit_write_suite(&removed, "removed", output.file);
    junit_write_end(output.file);
    return output_close(&output, true, failure);
}

enum exit_status outcomes_write(const struct suite_outcomes *s)
{
    struct failure failure = {0};
    const bool is_written = s->to->junit == NULL || write_junit(s, &failure);
    if (s->to->json)
        write_json(s, stdout);
    else if (s->to->markdown)
        write_markdown(s, stdout);
    else
        write_text(s, text_out());
    if (!is_written)
        return cli_fail_with(&failure);
    /* The log of a job that redirects the Markdown must say why it fails. */
    if (s->to->markdown && status_of(s) != EXIT_WELL)
        return cli_fail(status_of(s), "FAILED%s", counts_of(s));
    return status_of(s);
}
