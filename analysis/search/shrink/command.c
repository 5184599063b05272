#include "analysis/search/shrink/command.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/interrupt.h"
#include "analysis/base/output.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/explain/blame/problem_text.h"
#include "analysis/runner/advise.h"
#include "analysis/runner/load.h"
#include "analysis/runner/repeat.h"
#include "analysis/search/shrink/findings.h"
#include "analysis/search/shrink/test.h"

/* The run to shrink, with the texts of the request already read. */
struct subject {
    const struct shrink_request *request;
    const struct scenario *scenario;
    const struct expression *expression; /* of --for, or NULL */
    struct changes twin;
    uint64_t seed;
};

struct job {
    struct subject subject;
    const char *path; /* of the output, or "-" */
    struct run_record first;
    struct goal goal;
    struct likeness likeness;
    struct budget budget;
    struct progress progress;
    struct arena arena;
    struct failure failure;

    /* The result; the texts are in the arena. */
    FILE *notes;         /* sentences about it */
    const char *heading; /* its first comment */
    const char *text;    /* the scenario */
    const char *size;    /* lines before the notes */
    struct seeds seeds;  /* that `conclave run` takes for it */
    const char *refusal; /* why there is no result; or NULL */
};

#define TWIN_FAILS                                                                                 \
    "the change of --twin no longer solves the problem when the run is written as a scenario file"
#define NOT_SHOWN "the run no longer shows the problem when it is written as a scenario file"

/* ---- The regression test for a condition on metrics ------------------------------------------ */

static void make_test(struct job *j)
{
    const struct subject *r = &j->subject;
    struct shrink_test t = {.goal = &j->goal,
                            .twin = r->twin,
                            .path = j->path,
                            .budget = &j->budget,
                            .progress = &j->progress,
                            .steps = r->request->steps ? stderr : NULL,
                            .notes = j->notes,
                            .failure = &j->failure};
    if (!sketch_open_as_written(&t.sketch, r->scenario, r->seed,
                                goal_as_test(&j->arena, &j->goal))) {
        failure_set(&j->failure, "out of memory");
    } else if (shrink_test_make(&t)) {
        j->heading = builder_format(&j->arena, "%s %s", j->goal.text,
                                    j->goal.kind == GOAL_EXPRESSION ? "holds" : "does not pass");
        j->text = builder_format(&j->arena, "%s", t.text);
        j->seeds = t.seeds;
        j->size = builder_format(&j->arena, "The test has %s; the problem occurs in %" PRIu64 ".\n",
                                 phrase_counted(t.sums.runs, "run").text, t.sums.matches);
        if (!t.sums.fails || t.sums.matches == 0)
            j->refusal = NOT_SHOWN;
        else if (!t.passes_with_twin)
            j->refusal = TWIN_FAILS;
        if (t.passes_with_twin)
            likeness_tell(j->notes, &j->likeness);
    }
    sketch_free(&t.sketch);
}

/* ---- The minimal run ------------------------------------------------------------------------- */

static const char *size_of(struct job *j, const struct shrinker *s)
{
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
    fprintf(out, "%s, %s, %.9g s (%" PRIu64 " runs).\n", phrase_counted(faults, "fault").text,
            phrase_counted(s->sketch.nodes, "node").text, (double) duration / 1e9, s->runs);
    if (goal_is_rate(&s->goal))
        fputs("The duration did not change, because the goal is a rate or a share of the run.\n",
              out);
    if (s->sketch.seed != j->subject.seed)
        fprintf(out,
                "It has seed %" PRIu64 ", because seed %" PRIu64
                " does not show the problem in the smaller scenario.\n",
                s->sketch.seed, j->subject.seed);
    return builder_close(&b);
}

static void take_result(struct job *j, struct shrinker *s)
{
    const bool has_best = s->best.text != NULL; /* else a signal came first, or it is refused */
    struct builder b;
    goal_tell(builder_open(&b, &j->arena), &j->goal, &j->first);
    j->heading = builder_close(&b);
    if (has_best)
        j->heading = builder_format(&j->arena, "%s", s->best.problem);
    j->text = builder_format(&j->arena, "%s", has_best ? s->best.text : sketch_text(&s->sketch));
    j->seeds = (struct seeds){s->sketch.seed, 1};
    j->size = size_of(j, s);
    j->arena.failed |= s->sketch.arena.failed;
    if (!has_best)
        j->refusal = NOT_SHOWN;
    else if (s->likeness == NULL && j->subject.twin.count > 0)
        j->refusal = TWIN_FAILS;
    if (j->refusal != NULL && !interrupt_came())
        return;
    if (!written_copy_files(j->notes, j->subject.scenario, j->path, j->text, &j->failure))
        return;
    if (!j->subject.request->quiet && !interrupt_came()
        && !findings_tell(j->notes, s, &j->first, &j->failure) && interrupt_came())
        failure_clear(&j->failure);
}

static void make_minimal(struct job *j)
{
    const struct subject *r = &j->subject;
    const bool as_test = r->request->as_test;
    const char *expectation = as_test ? goal_as_test(&j->arena, &j->goal)
                                      : goal_as_ticket(&j->arena, &j->goal, &j->first);
    struct shrinker s = {.goal = j->goal,
                         .likeness = &j->likeness,
                         .steps = r->request->steps ? stderr : NULL,
                         .runs_max = UINT64_MAX,
                         .budget = &j->budget,
                         .original_events = j->first.result.events,
                         .progress = &j->progress};
    /* A fix that needs a majority must be able to pass the test. */
    if (as_test && r->scenario->nodes >= NODES_FOR_FAILOVER)
        s.nodes_min = NODES_FOR_FAILOVER;
    s.expects_problem = !as_test && j->goal.kind == GOAL_EXPRESSION;
    if (j->arena.failed || !sketch_open(&s.sketch, r->scenario, r->seed, expectation)
        || !shrink(&s))
        failure_set(&j->failure, "out of memory");
    else
        take_result(j, &s);
    shrink_close(&s);
}

/* ---- The file -------------------------------------------------------------------------------- */

/* Writes a comment line. Line ends in the user's text would end the comment, so they are replaced.
 */
static void write_comment(FILE *out, const char *label, const char *text)
{
    fprintf(out, "# %s", label);
    for (const char *c = text; *c != '\0'; c++)
        fputc((unsigned char) *c < ' ' ? ' ' : *c, out);
    fputc('\n', out);
}

static const char *file_of(struct job *j)
{
    const struct subject *r = &j->subject;
    const char *command = repeat_command(&j->arena, r->scenario, r->seed);
    struct builder b;
    FILE *out = builder_open(&b, &j->arena);
    write_comment(out, r->request->as_test ? "Regression test for: " : "", j->heading);
    write_comment(out, "Shrunk from: ", command);
    fputs(j->text, out);
    return builder_close(&b);
}

/* The search for a fix can take as long as the whole budget, so it needs some to be left. */
static void tell_fix(struct job *j)
{
    const struct shrink_request *request = j->subject.request;
    if (request->quiet || interrupt_came() || budget_is_spent(&j->budget))
        return;
    j->progress.hidden |= !text_is_terminal(stderr); /* a log hears only of the search */
    const struct shrink_trial file = {
        j->subject.scenario,     &j->goal, j->path, j->text, j->seeds, .judges = request->as_test,
        .progress = &j->progress};
    if (!findings_tell_fix(j->notes, file, &j->first, &j->failure) && interrupt_came())
        failure_clear(&j->failure);
}

static enum exit_status save(struct job *j, const char *notes)
{
    const struct shrink_request *request = j->subject.request;
    const char *file = file_of(j);
    const bool is_printed = strcmp(j->path, "-") == 0;
    const char *name = is_printed ? "standard output" : j->path;
    struct output out = {0};
    if (!arena_check(&j->arena, &j->failure))
        return cli_fail_with(&j->failure);
    if (!output_open(&out, j->path, &j->failure) || !output_finish_with(&out, file, &j->failure)) {
        const enum exit_status status = cli_fail_with(&j->failure);
        (void) cli_say("the scenario goes to standard output instead");
        fputs(file, stdout);
        return status;
    }
    if (interrupt_came()) {
        fputs(notes, text_err());
        (void) cli_say("interrupted; %s has the best scenario so far%s", name,
                       request->as_test ? ". Check that it fails" : "");
        return EXIT_WELL;
    }
    if (request->quiet)
        return EXIT_WELL;
    if (budget_is_spent(&j->budget))
        (void) cli_say("the budget of events has ended; %s has the best scenario so far", name);
    if (is_printed) {
        fputs(notes, text_err());
        return EXIT_WELL;
    }
    text_printf("%s%s%s", j->size, notes,
                request->as_test ? "Without a fix, the test ends with status 1:\n" : "");
    repeat_write(text_out(),
                 &(struct repeat){j->subject.scenario, j->path, .path_has_settings = true});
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
        problem_print(out, &table.rows[0], &record->result);
    }
    const char *line = builder_close(&b);
    const char *worst = builder_format(&arena, "%.*s", (int) (b.size > 0 ? b.size - 1 : 0), line);
    const enum exit_status status
        = arena.failed ? cli_fail(EXIT_MACHINE, "out of memory")
                       : cli_fail(EXIT_FAILED,
                                  "the run with seed %" PRIu64 " has no violation and failed no "
                                  "expectation; say with --for EXPRESSION what to keep%s",
                                  record->result.seed, worst);
    arena_free(&arena);
    return status;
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
                        "`%s` does not hold with seed %" PRIu64 "; `conclave hunt` finds seeds for "
                        "which it holds",
                        text, seed);
    return EXIT_WELL;
}

static bool run_first(struct job *j)
{
    struct worker *worker = worker_create(j->subject.scenario, MEMORY_MAX_DEFAULT, NULL, 0);
    if (worker != NULL)
        worker_watch(worker, progress_show, &j->progress);
    const bool has_run
        = worker != NULL && worker_run(worker, j->subject.seed, EVENTS_MAX_DEFAULT, &j->first);
    worker_free(worker);
    return has_run ? run_find_prognosis(&j->first, &j->failure) : run_failed(&j->failure);
}

/* From here on, a signal leaves the best file so far. */
static enum exit_status shrink_goal(struct job *j)
{
    const struct subject *r = &j->subject;
    struct builder notes;
    interrupt_catch();
    if (!likeness_find(&j->likeness, &j->goal, &j->first, r->twin.all, r->twin.count)
        && !interrupt_came())
        return cli_fail(
            EXIT_FAILED,
            "the run with seed %" PRIu64
            " shows the problem with the change of --twin, too, or its cluster then does not work",
            r->seed);
    j->notes = builder_open(&notes, &j->arena);
    /* A violation is a bug in any run, and a failed step ends the run before its metrics do. */
    if (r->request->as_test && j->goal.expression != NULL && j->goal.end.text == NULL)
        make_test(j);
    else
        make_minimal(j);
    if (!j->failure.set && j->refusal == NULL)
        tell_fix(j);
    const char *text = builder_close(&notes);
    progress_end(&j->progress);
    if (j->failure.set)
        return cli_fail_with(&j->failure);
    if (j->refusal != NULL && !interrupt_came())
        return cli_fail(EXIT_FAILED, "%s", j->refusal);
    return save(j, text);
}

/* About 20 s. Like that of the adviser, it has fewer events for a program. */
static struct budget budget_for(const struct scenario *scenario)
{
    const uint64_t events = budget_of(scenario, 0).total / 2;
    return (struct budget){events, .left = events};
}

static enum exit_status shrink_run(struct subject subject)
{
    const struct shrink_request *request = subject.request;
    struct job j = {subject, request->output != NULL ? request->output : "-",
                    .budget = budget_for(subject.scenario), .progress = progress_begin(false)};
    j.progress.hidden = request->quiet || request->steps; /* a log gets a line now and then, too */
    const bool has_run = written_check_files(subject.scenario, j.path, &j.failure) && run_first(&j);
    progress_end(&j.progress);
    enum exit_status status
        = has_run ? choose_goal(request, subject.expression, &j.first, subject.seed, &j.goal)
                  : cli_fail_with(&j.failure);
    if (status == EXIT_WELL)
        status = shrink_goal(&j);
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
        advise_of_mistakes(text_err(), scenario);
    if (scenario != NULL && status == EXIT_WELL)
        status = shrink_run((struct subject){
            request, scenario, expression, {changes, count}, load_seed(&request->load, scenario)});
    load_changes_free(changes, count);
    expression_free(expression);
    scenario_free(scenario);
    load_free(&loaded);
    return status;
}
