#include "analysis/search/shrink/command.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/interrupt.h"
#include "analysis/base/output.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/checks/checks.h"
#include "analysis/problems/problem_checks.h"
#include "analysis/runner/load.h"
#include "analysis/runner/repeat.h"
#include "analysis/runner/warnings.h"
#include "analysis/search/shrink/findings.h"
#include "analysis/search/shrink/job.h"

/* A violation is a bug in any run, and a failed step ends the run before its metrics do. */
static bool is_test_for_condition(const struct shrink_job *j)
{
    return j->request->as_test && j->goal.expression != NULL && j->goal.end.text == NULL;
}

/* ---- The minimal run ------------------------------------------------------------------------- */

static const char *size_of(struct shrink_job *j, const struct shrinker *s)
{
    if (s->kept == KEPT_ALL)
        return "Not shrunk, because a run in which nothing happens has this problem, too.\n"
               "Name a fix with --twin KEY=VALUE; `shrink` then keeps runs that pass with it.\n";
    const struct scenario *was = s->sketch.scenario;
    const sim_ns duration = was->ends_with_steps ? s->best.ended_at : s->sketch.duration;
    const uint32_t faults
        = was->step_count > 0 ? sketch_kept_faults(&s->sketch) : s->best.fault_count;
    struct builder b;
    FILE *out = builder_open(&b, &j->arena);
    fputs("Shrunk to ", out);
    if (was->step_count > 0)
        fprintf(out, "%" PRIu32 " of %s, ", s->best.step_count,
                phrase_counted(was->step_count, "step").text);
    if (was->step_count == 0 && faults > s->best.entry_count
        && sketch_has(&s->sketch, "faults", NULL))
        fprintf(out, "%" PRIu32 " %s of `faults` as written, which %s ", s->best.entry_count,
                s->best.entry_count == 1 ? "entry" : "entries",
                s->best.entry_count == 1 ? "makes" : "make");
    fprintf(out, "%s, %s, %.9g s (%" PRIu64 " runs).\n", phrase_counted(faults, "fault").text,
            phrase_counted(s->sketch.nodes, "node").text, (double) duration / 1e9, s->runs);
    if (s->kept == KEPT_DURATION)
        fprintf(out, "The duration did not change, because %s.\n",
                goal_is_rate(&s->goal) ? "the goal is a rate or a share of the run"
                                       : "a shorter run can have the problem even with a fix");
    if (s->sketch.seed != j->seed)
        fprintf(out,
                "It has seed %" PRIu64 ", because seed %" PRIu64
                " does not show the problem in the smaller scenario.\n",
                s->sketch.seed, j->seed);
    return builder_close(&b);
}

static void take_result(struct shrink_job *j, struct shrinker *s)
{
    const bool has_best = s->best.text != NULL; /* else a signal came first, or it is refused */
    struct builder b;
    goal_tell(builder_open(&b, &j->arena), &j->goal, &j->first);
    j->heading = builder_close(&b);
    if (has_best)
        j->heading = arena_format(&j->arena, "%s", s->best.problem);
    j->text = arena_format(&j->arena, "%s", has_best ? s->best.text : sketch_text(&s->sketch));
    /* `run` fails a cluster that stays down, unless the file expects that. */
    if (s->expects_problem && s->best.ends_in_outage
        && !checks_goal_needs_downtime(s->sketch.expectation))
        j->text = arena_format(&j->arena, "%s  - downtime.total > 0s\n", j->text);
    j->size = size_of(j, s);
    j->is_cut = budget_is_spent(&j->budget);
    written_tell_files(j->remarks, &s->sketch, j->path, j->text);
    if (!has_best)
        j->refusal = NOT_SHOWN;
    else if (s->likeness == NULL && j->counterfactual.count > 0)
        j->refusal = COUNTERFACTUAL_FAILS;
    const bool tells = j->refusal == NULL && !j->request->quiet && !interrupt_came();
    if (tells && !findings_tell(j->notes, s, &j->first, &j->failure) && interrupt_came())
        failure_clear(&j->failure);
}

static void make_minimal(struct shrink_job *j)
{
    const bool as_test = j->request->as_test;
    const char *expectation = goal_expectation(&j->goal);
    if (as_test)
        expectation = goal_as_test(&j->arena, &j->goal, expectation);
    else if (!goal_lacks_witness(&j->goal, &j->first))
        expectation = goal_with_witnesses(&j->arena, &j->goal, NULL);
    struct shrinker s = {.goal = j->goal,
                         .likeness = &j->likeness,
                         .steps = j->request->steps ? stderr : NULL,
                         .runs_max = UINT64_MAX,
                         .budget = &j->budget,
                         .original_events = j->first.result.events,
                         .progress = &j->progress};
    /* A fix that needs a majority must be able to pass the test. */
    if (as_test && j->scenario->nodes >= NODES_FOR_FAILOVER)
        s.nodes_min = NODES_FOR_FAILOVER;
    if (j->request->extend)
        j->obstacle = "the test for a violation or a failed step is one minimal run";
    s.expects_problem = !as_test && j->goal.kind == GOAL_EXPRESSION;
    sketch_open(&s.sketch, j->scenario, j->seed, expectation);
    if (shrink(&s))
        take_result(j, &s);
    else
        (void) run_failed(&j->failure);
    shrink_close(&s);
}

/* ---- The file -------------------------------------------------------------------------------- */

/* Each line becomes a comment. Other control characters in the user's text could end one. */
static void write_comments(FILE *out, const char *lines)
{
    for (const char *c = lines; *c != '\0'; c++) {
        if (c == lines || c[-1] == '\n')
            fputs("# ", out);
        fputc((unsigned char) *c < ' ' && *c != '\n' ? ' ' : *c, out);
    }
}

/* The first line of a test, on the edits of the user's scenario that it does not follow. */
static const char *copy_remark(struct shrink_job *j)
{
    if (!j->request->as_test)
        return "";
    if (j->is_extension)
        return "This test reads its settings from the original scenario, and has its own faults.\n";
    const char *begin = "This test is a copy, so edits of the original scenario do not change it.";
    if (j->obstacle != NULL)
        return arena_format(&j->arena, "%s It cannot extend that scenario: %s.\n", begin,
                            j->obstacle);
    const bool could_extend = is_test_for_condition(j) && written_has_folder(j->scenario->file);
    return arena_format(&j->arena, "%s%s\n", begin,
                        could_extend ? " For a test that follows its settings, add --extend." : "");
}

static const char *file_of(struct shrink_job *j, const char *remarks)
{
    const char *head
        = arena_format(&j->arena, "%s%s%s\nShrunk from: %s\n%s", copy_remark(j),
                       j->request->as_test ? "Regression test against this problem: " : "",
                       j->heading, repeat_command(&j->arena, j->scenario, j->seed), remarks);
    struct builder b;
    FILE *out = builder_open(&b, &j->arena);
    write_comments(out, head);
    fputs(j->text, out);
    return builder_close(&b);
}

static void tell_fix(struct shrink_job *j)
{
    if (j->request->quiet || interrupt_came())
        return;
    findings_tell_fix(j);
    if (interrupt_came())
        failure_clear(&j->failure);
}

static enum exit_status save(struct shrink_job *j, const char *remarks, const char *more)
{
    const struct shrink_request *request = j->request;
    const char *file = file_of(j, remarks);
    const char *notes = arena_format(&j->arena, "%s%s%s", copy_remark(j), remarks, more);
    const bool is_printed = strcmp(j->path, "-") == 0;
    const char *name = is_printed ? "standard output" : j->path;
    struct output out = {0};
    if (!output_open(&out, j->path, OUTPUT_SCENARIO, &j->failure)
        || !output_finish_with(&out, file, &j->failure)) {
        const enum exit_status status = cli_fail_with(&j->failure);
        (void) cli_say("the scenario goes to standard output instead");
        fputs(file, stdout);
        return status;
    }
    if (interrupt_came()) {
        fputs(notes, text_err());
        (void) cli_say("interrupted; %s has the best scenario so far", name);
        return EXIT_WELL;
    }
    if (request->quiet && j->obstacle != NULL) /* the user has asked for something else */
        fputs(copy_remark(j), text_err());
    if (request->quiet)
        return EXIT_WELL;
    if (j->is_cut)
        (void) cli_say("the budget of events has ended; %s has the best scenario so far", name);
    if (is_printed) {
        fputs(notes, text_err());
        return EXIT_WELL;
    }
    text_printf("%s%s%s", j->size, notes,
                request->as_test ? "Without a fix, the test ends with status 1:\n" : "");
    repeat_write(text_out(), &(struct repeat){j->scenario, j->path, .path_has_settings = true});
    text_line("");
    return EXIT_WELL;
}

/* ---- The original run ------------------------------------------------------------------------ */

static enum exit_status refuse_without_goal(const struct run_record *record)
{
    struct arena arena = {0};
    const struct problem_table table = problem_table_of_run(&arena, record);
    struct builder b;
    FILE *out = builder_open(&b, &arena);
    if (table.problem_count > 0) {
        fputs(". Its worst problem:\n", out);
        findings_tell_worst(out, &record->scenario->wording, &table);
    }
    const char *line = builder_close(&b);
    const char *worst = arena_format(&arena, "%.*s", (int) (b.size > 0 ? b.size - 1 : 0), line);
    const enum exit_status status
        = cli_fail(EXIT_FAILED,
                   "the run with seed %" PRIu64 " has no violation and failed no "
                   "expectation; say with --for EXPRESSION what to keep%s",
                   record->result.seed, worst);
    arena_free(&arena);
    return status;
}

/* The worst warning of `run` as a condition; or NULL. */
static const char *condition_of_warning(struct arena *arena, const struct run_record *record)
{
    const struct problem_table table = problem_table_of_run(arena, record);
    if (table.problem_count == 0)
        return NULL;
    const char *metric
        = problem_check(arena, &record->scenario->wording, &table, table.rows).subject;
    if (table.rows[0].topic != TOPIC_DOWNTIME) /* a single election is no flapping */
        return strcmp(metric, "elections") == 0 ? NULL : arena_format(arena, "%s > 0", metric);
    if (table.sums.outage_limit == 0)
        return NULL;
    return arena_format(arena, "%s > %.0fms",
                        table.sums.outages.worst > table.sums.outage_limit ? "downtime.max"
                                                                           : "write_outage.max",
                        1000 * table.sums.outage_limit);
}

/* For a run that fails nothing. Sets *text, and returns its expression for the caller to free; or
 * NULL. */
static struct expression *keep_warning(struct shrink_job *j, const char **text)
{
    enum exit_status status = EXIT_WELL;
    *text = condition_of_warning(&j->arena, &j->first);
    struct expression *e = *text != NULL ? load_expression("--for", *text, &status) : NULL;
    if (e == NULL || !expression_shows(e, j->first.result.metrics)) {
        expression_free(e);
        return NULL;
    }
    if (!j->request->quiet)
        (void) cli_say("note: keeping the run's worst problem, as with --for '%s'", *text);
    return e;
}

/* The goal is the expression of --for, or else whatever is wrong with the run. */
static enum exit_status choose_goal(const struct shrink_request *request,
                                    const struct expression *expression,
                                    const struct run_record *record, uint64_t seed,
                                    struct goal *goal)
{
    const char *text = request->condition;
    *goal = expression == NULL
                ? goal_of(record)
                : (struct goal){.kind = GOAL_EXPRESSION, .expression = expression, .text = text};
    goal->end = failed_step_of(record);
    if (!run_record_is_complete(record))
        return cli_fail(EXIT_FAILED, "the run with seed %" PRIu64 " did not reach its end: %s",
                        seed, world_status_names[record->result.status]);
    if (goal->kind == GOAL_NONE)
        return refuse_without_goal(record);
    if (!goal_met(goal, record))
        return cli_fail(EXIT_FAILED,
                        "`%s` does not hold with seed %" PRIu64
                        ". --for names the problem, such as 'storms > 0', not the goal. "
                        "`conclave hunt` finds seeds with the problem",
                        text, seed);
    return EXIT_WELL;
}

/* From here on, a signal leaves the best file so far. */
static enum exit_status shrink_goal(struct shrink_job *j)
{
    struct builder remarks, notes;
    interrupt_catch();
    if (!likeness_find(&j->likeness, &j->goal, &j->first, j->counterfactual.all,
                       j->counterfactual.count)
        && !interrupt_came())
        return cli_fail(
            EXIT_FAILED,
            "the run with seed %" PRIu64
            " shows the problem with the change of --twin, too, or its cluster then does not work",
            j->seed);
    j->remarks = builder_open(&remarks, &j->arena);
    j->notes = builder_open(&notes, &j->arena);
    if (is_test_for_condition(j))
        shrink_make_test(j);
    else
        make_minimal(j);
    if (!j->failure.set && j->refusal == NULL)
        tell_fix(j);
    shrink_job_close_advice(j);
    const char *remark_text = builder_close(&remarks), *note_text = builder_close(&notes);
    progress_end(&j->progress);
    if (j->failure.set)
        return cli_fail_with(&j->failure);
    if (j->refusal != NULL && !interrupt_came())
        return cli_fail(EXIT_FAILED, "%s", j->refusal);
    return save(j, remark_text, note_text);
}

/* The job has its request, scenario, seed and counterfactual. */
static enum exit_status shrink_run(struct shrink_job j, const struct expression *expression)
{
    const struct shrink_request *request = j.request;
    /* About 20 s. Like that of the adviser, it has fewer events for a program. */
    j.budget.total = j.budget.left = budget_of(j.scenario, 0).total / 2;
    j.path = request->output != NULL ? request->output : "-";
    j.progress = progress_begin(false);
    j.progress.hidden = request->quiet || request->steps; /* a log gets a line now and then, too */
    const bool has_run
        = run_once(j.scenario, j.seed, EVENTS_MAX_DEFAULT, NULL, &j.first, &j.failure)
          && run_find_prognosis(&j.first, &j.failure);
    struct shrink_request completed = *request;
    struct expression *warning = NULL;
    if (has_run && expression == NULL && goal_of(&j.first).kind == GOAL_NONE)
        expression = warning = keep_warning(&j, &completed.condition);
    j.request = &completed;
    enum exit_status status = has_run
                                  ? choose_goal(j.request, expression, &j.first, j.seed, &j.goal)
                                  : cli_fail_with(&j.failure);
    if (status == EXIT_WELL)
        status = shrink_goal(&j);
    expression_free(warning);
    run_record_free(&j.first);
    arena_free(&j.arena);
    return status;
}

/* Reports errors in the changes of --twin, with their place. */
static enum exit_status check_counterfactual(const struct shrink_request *request,
                                             const struct loaded *loaded,
                                             const struct override *changes, unsigned count)
{
    enum exit_status status = EXIT_WELL;
    if (count == 0)
        return status;
    if (!load_keeps_seeds("--twin", changes, count))
        return EXIT_USAGE;
    scenario_free(
        load_scenario(&request->load, loaded, request->load.variant, changes, count, &status));
    return status;
}

enum exit_status shrink_scenario(const struct shrink_request *request)
{
    struct loaded loaded;
    struct override *changes;
    unsigned count;
    enum exit_status status = load_document(request->load.path, &loaded);
    if (status != EXIT_WELL)
        return status;
    const char *variant = request->load.variant, *text = request->condition;
    struct scenario *scenario = load_scenario(&request->load, &loaded, variant, NULL, 0, &status);
    struct expression *expression = text == NULL ? NULL : load_expression("--for", text, &status);
    enum exit_status read = load_changes("--twin", &request->load.counterfactual, &changes, &count);
    if (status == EXIT_WELL)
        status = read == EXIT_WELL ? check_counterfactual(request, &loaded, changes, count) : read;
    if (scenario != NULL && status == EXIT_WELL && !request->quiet)
        warnings_print_misconfigurations(text_err(), scenario);
    if (scenario != NULL && status == EXIT_WELL)
        status
            = shrink_run((struct shrink_job){request, scenario, load_seed(&request->load, scenario),
                                             .counterfactual = {changes, count}},
                         expression);
    load_changes_free(changes, count);
    expression_free(expression);
    scenario_free(scenario);
    load_free(&loaded);
    return status;
}
