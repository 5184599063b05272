#include "analysis/search/shrink/command.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/output.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/explain/blame/problem_text.h"
#include "analysis/record/origins.h"
#include "analysis/runner/advise.h"
#include "analysis/runner/load.h"
#include "analysis/runner/repeat.h"
#include "analysis/search/shrink/findings.h"

#define RUNS_MAX 20000u

/* Writes a comment line. Line ends in the user's text would end the comment, so they are replaced.
 */
static void write_comment(FILE *out, const char *text)
{
    fputs("# ", out);
    for (const char *c = text; *c != '\0'; c++)
        fputc((unsigned char) *c < ' ' ? ' ' : *c, out);
    fputc('\n', out);
}

static void write_result(struct arena *arena, FILE *out, const struct shrinker *s,
                         const struct run_record *first, bool as_test)
{
    write_comment(out, builder_format(arena, "%s%s", as_test ? "Regression test for: " : "",
                                      s->best.problem));
    write_comment(out,
                  builder_format(arena, "Shrunk from: %s",
                                 repeat_command(arena, s->sketch.scenario, first->result.seed)));
    fputs(s->best.text, out);
    /* The text ends with the list `expect:`. The run with a violation ends right after the
     * violation, where a correct algorithm may have no leader yet. */
    if (as_test && s->goal.kind != GOAL_VIOLATION && s->goal.kind != GOAL_STEP)
        fprintf(out, "  - availability > %d%%   # a cluster without a leader must not pass\n",
                (int) (100 * s->best.availability / 2));
}

static void tell_end(const struct shrinker *s, const struct run_record *first, const char *path,
                     const char *findings, bool as_test)
{
    const struct scenario *was = s->sketch.scenario;
    const sim_ns duration = was->ends_with_steps ? s->best.ended_at : s->sketch.duration;
    const struct phrase steps = phrase_format("%" PRIu32 " of %s, ", s->best.step_count,
                                              phrase_counted(was->step_count, "step").text);
    text_printf(
        "Shrunk to %s%s, %s, %.9g s (%" PRIu64 " runs).\n", was->step_count > 0 ? steps.text : "",
        phrase_counted(was->step_count > 0 ? sketch_kept_faults(&s->sketch) : s->best.fault_count,
                       "fault")
            .text,
        phrase_counted(s->sketch.nodes, "node").text, (double) duration / 1e9, s->runs);
    if (goal_is_rate(&s->goal))
        text_line("The duration did not change, because the goal is a rate or a share of the run.");
    if (s->sketch.seed != first->result.seed)
        text_printf("It has seed %" PRIu64 ", because seed %" PRIu64
                    " does not show the problem in the smaller scenario.\n",
                    s->sketch.seed, first->result.seed);
    text_printf("%s", findings);
    if (as_test)
        text_line("This regression test ends with status 1 until the problem is fixed:");
    repeat_write(
        text_out(),
        &(struct repeat){.scenario = s->sketch.scenario, .path = path, .path_has_settings = true});
    text_line("");
}

static enum exit_status finish(struct arena *arena, const struct shrink_request *request,
                               const struct shrinker *s, const struct run_record *first)
{
    const char *path = request->output != NULL ? request->output : "-";
    struct failure failure = {0};
    struct output out = {0};
    struct builder b;
    FILE *sentences = builder_open(&b, arena);
    const bool found = request->quiet || findings_tell(sentences, s, first, &failure);
    const char *findings = builder_close(&b);
    if (!found)
        return cli_fail_with(&failure);
    write_result(arena, builder_open(&b, arena), s, first, request->as_test);
    const char *file = builder_close(&b);
    if (!arena_check(arena, &failure))
        return cli_fail_with(&failure);
    if (!output_open(&out, path, &failure) || !output_finish_with(&out, file, &failure)) {
        const enum exit_status status = cli_fail_with(&failure);
        (void) cli_say("the scenario goes to standard output instead");
        fputs(file, stdout);
        return status;
    }
    if (strcmp(path, "-") == 0)
        fputs(findings, text_err());
    else if (!request->quiet)
        tell_end(s, first, path, findings, request->as_test);
    return EXIT_WELL;
}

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

/* The run to shrink, with the texts of the request already read. */
struct subject {
    const struct scenario *scenario;
    const struct expression *expression;   /* of --for, or NULL */
    const struct override *counterfactual; /* changes of --twin */
    unsigned counterfactual_count;
    uint64_t seed;
};

static enum exit_status shrink_goal(const struct shrink_request *request, const struct subject *r,
                                    struct shrinker *s, const struct run_record *first,
                                    struct likeness *likeness)
{
    if (!likeness_find(likeness, &s->goal, first, r->counterfactual, r->counterfactual_count))
        return cli_fail(
            EXIT_FAILED,
            "the run with seed %" PRIu64
            " shows the problem with the change of --twin, too, or its cluster then does not work",
            r->seed);
    s->likeness = likeness;
    /* A fix that needs a majority must be able to pass the test. */
    if (request->as_test && r->scenario->nodes >= NODES_FOR_FAILOVER)
        s->nodes_min = NODES_FOR_FAILOVER;
    struct arena arena = {0};
    const char *expectation
        = request->as_test ? goal_as_test(&arena, &s->goal) : goal_expectation(&s->goal);
    enum exit_status status = EXIT_WELL;
    if (arena.failed || !sketch_open(&s->sketch, r->scenario, r->seed, expectation) || !shrink(s))
        status = cli_fail(EXIT_MACHINE, "out of memory");
    else if (s->best.text == NULL)
        status
            = cli_fail(EXIT_FAILED, "the run no longer shows the problem when it is written as a "
                                    "scenario file");
    else if (s->likeness == NULL && r->counterfactual_count > 0)
        status = cli_fail(EXIT_FAILED, "the change of --twin no longer solves the problem when the "
                                       "run is written as a scenario file");
    else
        status = finish(&arena, request, s, first);
    arena_free(&arena);
    return status;
}

static enum exit_status shrink_run(const struct shrink_request *request, const struct subject *r)
{
    struct failure failure = {0};
    struct run_record first = {0};
    struct likeness likeness;
    struct shrinker s = {.runs_max = RUNS_MAX, .steps = request->steps ? stderr : NULL};
    enum exit_status status = EXIT_WELL;
    if (!run_once(r->scenario, r->seed, EVENTS_MAX_DEFAULT, NULL, &first, &failure)
        || !run_find_prognosis(&first, &failure))
        status = cli_fail_with(&failure);
    else
        status = choose_goal(request, r->expression, &first, r->seed, &s.goal);
    if (status == EXIT_WELL)
        status = shrink_goal(request, r, &s, &first, &likeness);
    shrink_close(&s);
    run_record_free(&first);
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
        status = shrink_run(request, &(struct subject){scenario, expression, changes, count,
                                                       load_seed(&request->load, scenario)});
    load_changes_free(changes, count);
    expression_free(expression);
    scenario_free(scenario);
    load_free(&loaded);
    return status;
}
