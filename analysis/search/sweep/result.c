/* The end of a sweep: the result as text, the JUnit file, and the exit status. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/base/progress.h"
#include "analysis/base/shell.h"
#include "analysis/base/text.h"
#include "analysis/checks/test_cases.h"
#include "analysis/rate/everyday.h"
#include "analysis/search/sweep/check_lines.h"
#include "analysis/search/sweep/evaluation.h"
#include "analysis/suite/screen.h"
#include "scenarios/language/read/objectives.h"
#include "scenarios/language/warnings/unmeasured.h"
#include "sim/cluster/times.h"
#include "sim/faults/schedule/absent_store.h"

/* Runs that end with their steps have different lengths, so their values rank nothing. */
static bool is_scripted_test(const struct sweep *s)
{
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        if (!s->plan->scenarios[v]->ends_with_steps)
            return false;
    return true;
}

static void print_scripted_opening(const struct sweep *s)
{
    uint64_t runs = 0, failed = 0, passed = 0;
    for (unsigned v = 0; v < s->plan->variant_count; v++) {
        const struct ledger *own = &s->series.ledgers[v];
        uint64_t unfinished = 0;
        for (size_t i = 0; i < own->goal_count; i++) {
            const struct tally *t = &own->goals[i].tally;
            failed += own->goals[i].kind == EXPECTED_STEP ? t->failed : 0;
            unfinished = t->unreached > unfinished ? t->unreached : unfinished;
        }
        runs += own->runs;
        passed += own->runs - unfinished;
    }
    text_printf("%s in %" PRIu64 " of %s", failed > 0 ? "A step failed" : "All steps passed",
                failed > 0 ? failed : passed, phrase_counted(runs, "run").text);
    if (s->broken_runs > 0)
        text_printf("%s the algorithm violated an invariant in %" PRIu64,
                    failed > 0 ? ", and" : ", but", s->broken_runs);
    text_line(".\n");
}

/* The marked rows of each variant's summary: steps can pass despite split brain or a storm. */
static void print_scripted_test(struct sweep *s)
{
    print_scripted_opening(s);
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        sweep_print_problems(s, v);
    sweep_print_checks(s, false);
}

/* `compare` would repeat the table, unless that has left out rows. */
static void print_next_step(struct sweep *s, const struct overview *overview)
{
    if (s->plan->shard_count > 1) {
        text_printf("Next: conclave merge OUT DB... joins the %" PRIu64 " shards\n",
                    s->plan->shard_count);
        return;
    }
    const bool has_more = overview_exceeds_screen(overview);
    text_printf("Next: conclave %s", has_more ? "compare" : "plot");
    shell_put_path(text_out(), s->db);
    fputs(has_more ? " --all" : " -o", text_out());
    if (!has_more) {
        const char *dot = strrchr(s->db, '.');
        const bool has_extension = dot != NULL && strcmp(dot, ".db") == 0;
        const size_t stem = has_extension ? (size_t) (dot - s->db) : strlen(s->db);
        shell_put_path(text_out(), arena_format(&s->arena, "%.*s.svg", (int) stem, s->db));
    }
    text_line("");
}

/* The table counts the failures. --quiet, JSON and JUnit have a command for each. */
static void print_failed_run(struct sweep *s)
{
    const struct tally *first = NULL;
    unsigned variant = 0;
    for (unsigned v = 0; first == NULL && v < s->plan->variant_count; v++) {
        const struct checked_variant *own = &s->series.checks.variants[v];
        variant = v;
        first = own->breaks_invariants ? &own->ledger->invariants.tally : NULL;
        for (size_t i = 0; first == NULL && i < own->ledger->goal_count; i++)
            if (checked_goal_blames_runs(&own->goals[i]))
                first = &own->goals[i].tally;
    }
    if (first != NULL)
        text_printf("Worst failed run: %s\n",
                    sweep_repeat(s, &s->arena, variant, first->worst_seed));
}

static void print_variants(struct sweep *s, const struct evaluation *evaluation)
{
    const uint32_t rows = evaluation->overview.row_count;
    if (rows == 0) {
        text_line(evaluation->answer.sentence);
        return;
    }
    overview_write_short(text_out(), &evaluation->overview, true);
    if (rows < s->plan->variant_count)
        text_printf("No runs of %s.\n",
                    phrase_counted(s->plan->variant_count - rows, "more variant").text);
    print_failed_run(s);
    sweep_print_gaps(s, GAPS_FIRST);
}

/* The results of --causes and --until are printed even with --quiet. */
static void print_asked_results(struct sweep *s)
{
    for (unsigned v = 0; s->causes != NULL && v < s->plan->variant_count; v++)
        cause_tally_print(&s->causes[v], s->plan->scenarios[v], s->plan->names[v], text_out());
    if (s->until != NULL)
        until_tell(s->until, s->plan->names, text_out());
}

/* A single variant has nothing to be compared with, so it gets the screen of `run`. */
static bool has_screen_of_run(const struct sweep *s)
{
    const bool is_plain = !s->request->quiet && s->request->metrics.count == 0;
    return is_plain && s->plan->variant_count == 1 && !is_scripted_test(s)
           && s->series.sums->problems.runs > 0;
}

/* `failure` is why the sweep fails, or NULL. */
static void print_screen_of_run(struct sweep *s, const struct evaluation *evaluation,
                                const char *failure)
{
    const struct plan *plan = s->plan;
    const struct run_sums *sums = s->series.sums;
    struct verdict_input input = {sums, .notes = caveats_of_bases(&s->arena, sums->scenario).notes};
    if (sums->summary.ended_early.runs > 0)
        input.command = sweep_repeat(s, &s->arena, 0, sums->summary.ended_early.seed);
    struct run_verdict verdict = run_verdict_of(&s->arena, &input);
    if (failure != NULL && s->series.checks.failure == NULL) /* no goal is to blame */
        check_list_add_text(&verdict.list, MARK_FAIL, failure);
    const bool is_shard = plan->shard_count > 1;
    text_printf("%s",
                screen_heading(&s->arena, plan->scenarios[0], plan_seed(plan, plan_mine(plan, 0)),
                               plan_seed(plan, plan_mine(plan, sums->table.runs - 1))));
    if (is_shard)
        text_printf(", of which shard %" PRIu64 "/%" PRIu64 " has %" PRIu64, plan->shard,
                    plan->shard_count, sums->table.runs);
    text_line("\n");
    distributions_print(text_out(), &sums->distributions);
    check_list_print(text_out(), &verdict.list, 0);
    print_asked_results(s);
    text_line("");
    if (!is_shard || failure != NULL) /* a shard cannot pass on its own */
        run_verdict_print_result(text_out(), &verdict, failure != NULL ? EXIT_FAILED : EXIT_WELL);
    const char *next = is_shard ? NULL : check_list_next(&verdict.list);
    if (next != NULL)
        check_print_next(text_out(), next);
    else
        print_next_step(s, &evaluation->overview);
}

/* The expectations are printed even if the evaluation could not be read. */
static void print_text(struct sweep *s, const struct evaluation *evaluation, bool has_evaluation,
                       const char *failure)
{
    const bool quiet = s->request->quiet, is_scripted = is_scripted_test(s);
    const bool has_next = !quiet && (!is_scripted || s->plan->shard_count > 1);
    if (quiet || !has_evaluation)
        sweep_print_checks(s, quiet);
    else if (is_scripted && s->request->metrics.count == 0)
        print_scripted_test(s);
    else
        print_variants(s, evaluation);
    sweep_print_causes(s);
    print_asked_results(s);
    if (has_next)
        text_line("");
    if (failure != NULL)
        check_print_result(text_out(), MARK_FAIL, "FAILED",
                           arena_format(&s->arena, "; %s", failure));
    else if (has_evaluation)
        sweep_print_pass(s);
    if (has_next)
        print_next_step(s, &evaluation->overview);
}

/* Then the evaluation estimates the rates of false failovers, and stores them. */
static bool needs_rates(const struct plan *plan)
{
    for (unsigned v = 1; v < plan->variant_count && plan->shard_count == 1; v++) {
        const struct scenario *own = plan->scenarios[v];
        unsigned first = 0;
        while (plan->scenarios[first]->algorithm != own->algorithm)
            first++;
        if (times_election_timeout(plan->scenarios[first]) != times_election_timeout(own)
            || !scenario_is_calm(own) || !scenario_is_calm(plan->scenarios[0]))
            return true;
    }
    return false;
}

static bool needs_evaluation(struct sweep *s)
{
    if (needs_rates(s->plan))
        return true;
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        if (scenario_objectives(&s->arena, s->plan->scenarios[v]).count > 0)
            return true;
    if (s->before > 0) /* only the database knows the earlier runs */
        return true;
    if (s->request->plan.variants.count > 0) /* the evaluation knows whether these are all */
        return true;
    return !s->request->quiet || s->request->json || s->request->is_sequential;
}

static const char *why_always_true(const struct scenario *sc, const struct ledger_goal *goal)
{
    for (uint32_t i = 0; goal->tally.unmeasured > 0 && i < sc->expectation_count; i++)
        if (!sc->expectations[i].sometimes && strcmp(sc->expectations[i].text, goal->text) == 0)
            return expectation_cannot_fail(sc, i);
    return NULL;
}

/* `stored` is the answer on the database, which the table shows; or NULL. */
static void judge_series(struct sweep *s, const struct checks *stored)
{
    for (unsigned v = 0; v < s->plan->variant_count; v++) {
        const struct scenario *sc = s->plan->scenarios[v];
        struct ledger *own = &s->series.ledgers[v];
        own->is_spared = faults_are_for_absent_store(sc);
        for (uint32_t i = 0; own->runs == 0 && i < sc->expectation_count; i++)
            (void) ledger_goal(own, sc->expectations[i].text, sc->expectations[i].sometimes);
        for (size_t i = 0; i < own->goal_count; i++)
            own->goals[i].cannot_fail = why_always_true(sc, &own->goals[i]);
    }
    const struct plan_request *asked = &s->request->plan;
    const struct check_rules rules = {
        .is_shard = s->plan->shard_count > 1,
        .lacks_variants = stored != NULL ? stored->rules.lacks_variants : asked->variants.count > 0,
        .is_warned = load_is_warned(&asked->load),
        .selects_seed = asked->load.seed != NULL && s->plan->seed_count == 1};
    series_judge(&s->series, rules);
}

/* Why the sweep fails; or NULL. */
static const char *failure_of(const struct sweep *s)
{
    if (s->series.checks.failure != NULL)
        return s->series.checks.failure;
    return s->until == NULL || until_reached(s->until)
               ? NULL
               : "the interval of --until is still too wide";
}

/* Reports its own failure. `error` is why the result is incomplete, or NULL. */
static enum exit_status write_junit(struct sweep *s, const char *error)
{
    struct failure failure = {0};
    if (s->request->junit == NULL)
        return EXIT_WELL;
    const char *title = s->plan->scenarios[0]->title;
    struct junit tests = {.arena = &s->arena};
    series_add_cases(&s->series, &tests);
    if (error != NULL)
        junit_add(&tests, (struct junit_case){title, SWEEP_COMPLETE_CASE, .failure = error});
    if (s->until != NULL && !until_reached(s->until))
        junit_add(&tests, (struct junit_case){title, s->request->until,
                                              .failure = "the interval is not narrow enough"});
    const bool is_written = test_cases_write(&tests, title, s->request->junit, &failure);
    return is_written ? EXIT_WELL : cli_fail_with(&failure);
}

/* Prints to standard error how long the sweep took and where the runs are. A quiet user who has
 * named the database knows where they are. */
static void tell_running(const struct sweep *s)
{
    double took = seconds_now() - s->series.progress.begun;
    bool known = s->request->quiet && s->request->db != NULL;
    const double rate = took > 0 ? (double) s->events / took : 0;
    const struct phrase speed
        = rate >= 1e6 ? phrase_format("%.1f M", rate / 1e6) : phrase_count((uint64_t) rate);
    if (!known)
        fprintf(text_err(), "%" PRIu64 " %s in %s, %s events/s; stored in %s\n", s->series.done,
                plural(s->series.done, "run", "runs"), phrase_seconds(took).text, speed.text,
                s->db);
    uint64_t stuck = 0; /* the answer tells of these */
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        stuck += server_tally_ended_early(&s->series.ledgers[v].untested.servers);
    if (s->limited_runs > stuck)
        fprintf(text_err(), "%" PRIu64 " runs ended early at --max-events\n",
                s->limited_runs - stuck);
    if (s->broken_runs > 0)
        fprintf(text_err(), "%" PRIu64 " run%s violated an invariant; see the table `violation`\n",
                s->broken_runs, s->broken_runs == 1 ? "" : "s");
}

enum exit_status sweep_answer(struct sweep *s, enum pool_end end)
{
    tell_running(s);
    if (end == POOL_INTERRUPTED && s->until != NULL)
        return cli_fail(
            EXIT_FAILED,
            "interrupted: %" PRIu64
            " runs are stored; --until cannot continue, so repeat the command with --replace",
            s->series.done);
    if (end == POOL_INTERRUPTED && s->request->is_sequential)
        return cli_fail(EXIT_FAILED,
                        "interrupted: %" PRIu64
                        " runs are stored; repeat the command with --resume to continue",
                        s->before + s->series.done);
    if (end == POOL_INTERRUPTED) {
        fprintf(text_err(),
                "interrupted: %" PRIu64 " of %" PRIu64 " runs are stored; repeat the command with "
                "--resume to continue\n",
                s->before + s->series.done, s->before + s->wanted);
        return EXIT_FAILED;
    }
    struct evaluation evaluation = {0};
    struct failure failure = {0};
    bool read = !needs_evaluation(s) || evaluation_read(s, &evaluation, &failure);
    judge_series(s, read && evaluation.groups.count > 0 ? &evaluation.answer.checks : NULL);
    if (read && (sweep_prints_causes(s) || s->request->json || s->request->junit != NULL))
        read = series_explain(&s->series, NULL, &failure);
    const char *reason = failure_of(s);
    const bool passed = reason == NULL;
    const enum exit_status written
        = write_junit(s, read ? NULL : "the stored runs could not be read");
    if (s->request->json && read)
        sweep_print_json(s, &evaluation, passed, stdout);
    else if (read && has_screen_of_run(s))
        print_screen_of_run(s, &evaluation, reason);
    else if (!s->request->json)
        print_text(s, &evaluation, read, reason);
    evaluation_free(&evaluation);
    if (!read)
        return cli_fail_with(&failure);
    return written == EXIT_WELL && !passed ? EXIT_FAILED : written;
}

/* The metrics come from the database, so only the expectations are left. */
enum exit_status sweep_answer_unstored(struct sweep *s, bool is_complete)
{
    const enum exit_status status = cli_fail_with(&s->failure);
    (void) cli_say("%" PRIu64 " of %" PRIu64 " finished runs are stored",
                   s->before + s->queue.stored, s->before + s->series.done);
    struct evaluation none = {0};
    judge_series(s, NULL);
    none.answer.text = "Not all runs could be stored, so metrics and objectives are missing.";
    (void) write_junit(s, none.answer.text);
    if (s->request->json) {
        sweep_print_json(s, &none, false, stdout);
    } else if (is_complete) {
        sweep_print_checks(s, s->request->quiet);
    } else {
        sweep_print_certain_failures(s);
    }
    return status;
}
