#include "analysis/suite/case.h"

#include "analysis/base/builder.h"
#include "analysis/runner/summary/summary.h"
#include "analysis/suite/screen.h"

/* No single run is to blame, so the command repeats all of them. */
static void blame_all(const struct run_sums *sums, const char *detail, struct suite_case *c)
{
    if (*c->command != '\0')
        return;
    c->detail = detail;
    c->command = c->detail_command = run_sums_repeat(sums);
}

static void add_failed_runs(const struct failed_runs *f, struct suite_case *c)
{
    if (f->count == 0)
        return;
    if (c->failed_runs == 0)
        c->command = f->command;
    if (f->detail != NULL && *c->detail == '\0') {
        c->detail = f->detail;
        c->detail_command = f->detail_command;
    }
    c->failed_runs += f->count;
    c->setup_failures += f->setup_failures;
}

const char *case_gap_lines(struct arena *arena, const struct checked_variant *v)
{
    const struct untested *untested = &v->ledger->untested;
    if (untested_is_incomplete(untested))
        return arena_format(arena, "%s\n", untested_words(arena, untested, UNTESTED_ALL));
    struct builder b;
    FILE *out = builder_open(&b, arena);
    const struct phrase runs = phrase_counted(untested->runs, "run");
    if (configuration_note_exists(&untested->configuration))
        fprintf(out, "%s\n", untested->configuration.text);
    if (untested_never_hit(untested))
        fprintf(out, "%s\n", untested_words(arena, untested, UNTESTED_MISSES));
    for (size_t i = 0; i < v->ledger->goal_count; i++) {
        const struct checked_goal *goal = &v->goals[i];
        if (goal->is_untested)
            fprintf(out, "None of %s tested `%s`: %s.\n", runs.text, goal->text, goal->skipped);
    }
    return builder_close(&b);
}

static void describe_failure(const struct run_sums *sums, struct suite_case *c)
{
    const struct checks *checks = &sums->checks;
    add_failed_runs(&sums->failed, c);
    if (checks->is_untested && (c->runs == 1 || untested_misses_too_often(&sums->ledger->untested)))
        add_failed_runs(&sums->doubtful, c);
    if (checks->is_untested)
        blame_all(sums, case_gap_lines(sums->arena, checks->variants), c);
    const enum objective_result worst = objectives_worst(checks->objectives);
    if (worst != OBJECTIVE_PASS && worst != OBJECTIVE_FAIL && !checks->skips_objectives)
        blame_all(sums, "An objective is undecided.\n", c);
    blame_all(sums, "", c);
}

static void describe(const struct run_sums *sums, bool is_quiet, bool is_brief,
                     struct suite_case *c)
{
    struct arena *arena = sums->arena;
    const struct scenario *scenario = sums->scenario;
    const struct checks *checks = &sums->checks;
    c->sums = sums;
    c->variant = arena_format(arena, "%s", scenario->variant);
    c->runs = sums->ledger->runs;
    c->outcome = checks->failure == NULL ? SUITE_PASSED : SUITE_FAILED;
    c->summary_heading = summary_title(arena, scenario);
    c->heading = screen_heading(arena, scenario, sums->first_seed, sums->first_seed + c->runs - 1);
    if (sums->extended > 0)
        c->heading = arena_format(
            arena, "%s\n%s extended beyond %s to show the effects of a fault.", c->heading,
            phrase_counted(sums->extended, "run").text, phrase_time(scenario_end(scenario)).text);
    c->caveats = run_sums_caveats(sums);
    if (c->outcome == SUITE_FAILED)
        describe_failure(sums, c);
    else
        c->detail = untested_words(arena, &sums->ledger->untested,
                                   UNTESTED_MISSES | UNTESTED_ENDED_EARLY | UNTESTED_CLIENT
                                       | UNTESTED_TAIL);
    if (c->runs > 1 || scenario_expect_count(scenario) > 0)
        c->bounding_runs = checks->bounding_runs;
    const struct verdict_input input
        = {sums, c->caveats.notes, is_brief, .incidents = c->detail, .command = c->detail_command};
    c->verdict = run_verdict_of(arena, &input);
    if (is_quiet && c->outcome == SUITE_PASSED)
        c->caveats.notes = caveats_join_notes(arena, c->caveats.notes,
                                              caveats_tail_notes(arena, &sums->ledger->untested));
}

/* ---- Variants -------------------------------------------------------------------------------- */

void case_describe_variants(const struct series *series, const struct run_request *request,
                            struct suite_case *c)
{
    c->variant_count = series->plan->variant_count - 1;
    c->variants = arena_array(series->arena, c->variant_count + 1, sizeof *c->variants);
    for (size_t i = 0; i < c->variant_count; i++) {
        c->variants[i] = suite_case_of(c->file, c->title);
        describe(&series->sums[i + 1], request->quiet, true, &c->variants[i]);
    }
}

/* A variant that passes takes one line, so it only names a problem that no goal covers. */
static struct check_line line_of_variant(struct arena *arena, const struct suite_case *c)
{
    const struct check_list *list = &c->verdict.list;
    struct check_line line = {
        c->verdict.has_goals ? MARK_PASS : MARK_OK, arena_format(arena, "variant %s", c->variant),
        .value = arena_format(arena, "%s", phrase_counted(c->runs, "run").text)};
    if (c->outcome == SUITE_FAILED || c->verdict.is_undecided) {
        struct builder b;
        check_list_print(builder_open(&b, arena), list, 0);
        line.mark = c->verdict.is_undecided ? MARK_UNDECIDED : MARK_FAIL;
        line.details = builder_close(&b);
        line.command = check_list_next(list);
    } else if (*c->caveats.problems != '\0') {
        line.mark = MARK_WARN;
        line.value = c->caveats.problems;
        line.command = check_list_next(list);
    } else if (list->marked[MARK_WARN] > 0) {
        line.value = arena_format(arena, "%s, with %s", line.value,
                                  phrase_counted(list->marked[MARK_WARN], "warning").text);
    }
    return line;
}

void case_add_variants(const struct suite_case *c, struct run_verdict *verdict)
{
    for (const struct suite_case *own = c->variants;
         own != NULL && own < c->variants + c->variant_count; own++) {
        const struct check_line line = line_of_variant(verdict->list.arena, own);
        verdict->passed += line.mark == MARK_PASS;
        verdict->has_goals |= own->verdict.has_goals;
        verdict->is_undecided |= own->verdict.is_undecided;
        verdict->has_ended_early |= own->verdict.has_ended_early;
        verdict->has_variant_news |= line.mark <= MARK_WARN;
        if (!verdict->is_brief || line.mark <= MARK_WARN)
            check_list_add(&verdict->list, line);
    }
}

void case_describe(const struct series *series, const struct run_request *request, bool is_brief,
                   struct suite_case *c)
{
    describe(series->sums, request->quiet, is_brief, c);
    case_describe_variants(series, request, c);
    case_add_variants(c, &c->verdict);
    c->verdict.bounding_runs = series->checks.bounding_runs;
    if (c->bounding_runs > 0)
        c->bounding_runs = series->checks.bounding_runs;
    for (size_t i = 0; i < c->variant_count && c->outcome == SUITE_PASSED; i++) {
        c->outcome = c->variants[i].outcome;
        c->command = c->variants[i].command;
    }
    c->tests = (struct junit){.arena = series->arena};
    if (request->junit != NULL)
        series_add_cases(series, &c->tests);
}
