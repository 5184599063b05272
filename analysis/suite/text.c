#include "analysis/suite/text.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/text.h"
#include "analysis/problems/problem_checks.h"
#include "analysis/runner/next.h"
#include "analysis/runner/sequence.h"

/* In the order of the result. */
enum file_standing {
    WITH_ERRORS,
    FAILED,
    NOT_SET_UP,
    UNDECIDED,
    PASSED,
    WARNED,
    WITHOUT_GOALS,
    SKIPPED,
    STANDINGS
};

static const struct {
    const char *mark, *counted;
} standings[STANDINGS] = {
    [WITH_ERRORS] = {"ERROR", "with errors"},
    [FAILED] = {"FAIL", "failed"},
    [NOT_SET_UP] = {"SETUP", "could not set up"},
    [UNDECIDED] = {"UNDECIDED", "undecided"},
    [WARNED] = {"WARN", "of them with warnings"},
    [PASSED] = {"PASS", "passed"},
    [WITHOUT_GOALS] = {"NO EXPECTATIONS", "without expectations"},
    [SKIPPED] = {"SKIP", "skipped"},
};

static enum file_standing standing_of(const struct suite_case *c)
{
    if (c->outcome == SUITE_FAILED)
        return c->failed_runs > 0 && c->setup_failures == c->failed_runs ? NOT_SET_UP : FAILED;
    if (c->outcome != SUITE_PASSED)
        return c->outcome == SUITE_WRONG ? WITH_ERRORS : SKIPPED;
    if (c->verdict.is_undecided)
        return UNDECIDED;
    if (c->runs > 0 && !c->verdict.has_goals) /* `check` runs nothing */
        return WITHOUT_GOALS;
    return c->verdict.list.marked[MARK_WARN] > 0 ? WARNED : PASSED;
}

static bool has_whole_screen(const struct suite_report *r)
{
    return r->is_single && r->cases[0].runs > 0;
}

void suite_print_case(const struct suite_report *r, struct arena *arena, FILE *out)
{
    const struct suite_case *c = &r->cases[r->count - 1];
    if (has_whole_screen(r)) {
        fprintf(out, "%s\n\n", c->heading);
        distributions_print(out, &c->sums->distributions);
        check_list_print(out, &c->verdict.list, 0);
        return;
    }
    const char *name = next_name(arena, c->file);
    fprintf(out, "%-*s ", text_field(name, r->name_width), name);
    if (c->runs > 0)
        fprintf(out, "%5s %-4s  ", phrase_count(c->runs).text, plural(c->runs, "run", "runs"));
    else
        fprintf(out, "%12s", "");
    palette_put_verdict(out, palette_for(out), standings[standing_of(c)].mark, 0);
    fputc('\n', out);
    /* The title of a test states its rule. */
    if (c->outcome == SUITE_FAILED && strstr(c->file, c->title) == NULL)
        text_indent(out, c->title, 2);
    if (c->runs > 0)
        check_list_print(out, &c->verdict.list, 2);
    else
        text_indent(out, c->detail, 2);
}

/* The bound is that of the scenario with the fewest runs. */
static void print_notes(const struct suite_report *r, struct arena *arena, bool has_passed,
                        FILE *out)
{
    struct check_list notes = {.arena = arena};
    const struct suite_case *weakest = NULL;
    for (const struct suite_case *c = r->cases; has_passed && c < r->cases + r->count; c++)
        if (c->bounding_runs > 0 && (weakest == NULL || c->bounding_runs < weakest->bounding_runs))
            weakest = c;
    if (r->base_count > 0)
        check_list_add_text(
            &notes, MARK_NOTE,
            arena_format(arena, "%s only %s", phrase_counted(r->base_count, "other file").text,
                         plural(r->base_count, "serves as a base", "serve as bases")));
    if (weakest != NULL && weakest->bounding_runs == 1)
        check_list_add_text(
            &notes, MARK_NOTE,
            arena_format(arena, "One run can miss even a frequent failure; add `runs: auto` to %s.",
                         weakest->file));
    else if (weakest != NULL)
        check_list_add_text(&notes, MARK_NOTE,
                            arena_format(arena, "in each file, the %s",
                                         sequence_rate_words(weakest->bounding_runs).text));
    check_list_print(out, &notes, 0);
}

void suite_print_result(const struct suite_report *r, struct arena *arena, enum exit_status status,
                        FILE *out)
{
    fputc('\n', out);
    if (has_whole_screen(r)) {
        run_verdict_print_result(out, &r->cases[0].verdict, status);
        return;
    }
    size_t counts[STANDINGS] = {0};
    bool knows_status = true;
    for (size_t i = 0; i < r->count; i++) {
        counts[standing_of(&r->cases[i])]++;
        knows_status &= !r->cases[i].verdict.has_ended_early;
    }
    const bool is_clean = counts[PASSED] == r->count;
    counts[PASSED] += counts[WARNED];
    if (status != EXIT_WELL)
        counts[WARNED] = 0; /* the failures are the news */
    print_notes(r, arena, status == EXIT_WELL, out);
    struct builder b;
    FILE *words = builder_open(&b, arena);
    for (unsigned i = 0, shown = 0; i < STANDINGS; i++)
        if (counts[i] > 0 && shown++ == 0)
            fprintf(words, "; %s %s", phrase_counted(counts[i], "file").text, standings[i].counted);
        else if (counts[i] > 0)
            fprintf(words, ", %zu %s", counts[i], standings[i].counted);
    if (knows_status && (status != EXIT_WELL || !is_clean))
        fprintf(words, " (exit status %d)", (int) status);
    const char *rest = builder_close(&b);
    if (status != EXIT_WELL)
        check_print_result(out, MARK_FAIL, "FAILED", rest);
    else if (counts[UNDECIDED] > 0)
        check_print_result(out, MARK_UNDECIDED, "UNDECIDED", rest);
    else if (counts[PASSED] == 0 && counts[WITHOUT_GOALS] > 0)
        check_print_result(out, MARK_NOTE, "NO EXPECTATIONS", rest);
    else
        check_print_result(out, counts[WARNED] > 0 ? MARK_WARN : MARK_PASS, "PASSED", rest);
}

void suite_print_next(const struct suite_report *r, struct arena *arena, FILE *out)
{
    struct check_list all = {.arena = arena};
    for (const struct suite_case *c = r->cases; c != NULL && c < r->cases + r->count; c++) {
        const bool is_of_result = r->counts[SUITE_FAILED] == 0 || c->outcome == SUITE_FAILED;
        for (size_t i = 0; is_of_result && i < c->verdict.list.count; i++)
            check_list_add(&all, c->verdict.list.lines[i]);
    }
    check_print_next(out, check_list_next(&all));
}

static void print_sections(const struct suite_case *c, struct arena *arena, FILE *out)
{
    struct check_list goals = {.arena = arena};
    fprintf(out, "\nSummary of %s\n", c->summary_heading);
    problem_checks_print_all(out, arena, &c->sums->table, TOPIC_INVARIANTS);
    distributions_print_all(out, &c->sums->distributions);
    for (size_t i = 0; i < c->sums->checks.expectation_count; i++)
        check_list_add(&goals, checked_goal_line(arena, &c->sums->checks.expectations[i].all,
                                                 c->sums->checks.rules));
    fputs(goals.count > 0 ? "\nExpectations\n" : "", out);
    check_list_print(out, &goals, 2);
    run_verdict_print_objectives(out, arena, c->sums->checks.objectives);
    if (c->sums->checks.failure == NULL)
        return;
    fputs("\nFailures\n", out);
    for (size_t i = 0; i < c->sums->goal_count; i++)
        fprintf(out, "  %s: %s\n", c->sums->goals[i].text, c->sums->goals[i].command);
    text_indent(out, c->detail, 2);
    if (*c->detail != '\0')
        fprintf(out, "  Repeat it: %s\n", c->detail_command);
}

void suite_print_sections(const struct suite_report *r, struct arena *arena, FILE *out)
{
    for (const struct suite_case *c = r->cases; c != NULL && c < r->cases + r->count; c++) {
        if (c->runs > 0)
            print_sections(c, arena, out);
        for (size_t i = 0; i < c->variant_count; i++)
            print_sections(&c->variants[i], arena, out);
    }
}
