#include "analysis/search/fuzz/finding.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/file_marks.h"
#include "analysis/base/interrupt.h"
#include "analysis/base/output.h"
#include "analysis/explain/history/printed.h"
#include "analysis/explain/violation/explain.h"
#include "analysis/problems/server_notes.h"
#include "analysis/record/phrase_node.h"
#include "analysis/runner/repeat.h"
#include "analysis/runner/summary/steps.h"
#include "analysis/search/fuzz/draft.h"
#include "analysis/search/fuzz/target.h"
#include "analysis/search/shrink/shrink.h"
#include "analysis/search/shrink/sketch.h"
#include "scenarios/language/read/objectives.h"

#define LEADERS_SHOWN 5u

static const uint64_t shrink_runs[] = {[TARGET_MODEL] = 5000,
                                       [TARGET_PROGRAM] = 300,
                                       [TARGET_SERVER] = 60,
                                       [TARGET_SLOW_STARTER] = 16};

static const struct {
    const char *metric, *hint;
} hints[] = {
    {"elected_without_quorum",
     "A node became leader although no majority could reach it. If the code needs no majority, "
     "declare `needs: nobody`."},
    {"stuck_without_leader", "A healthy, fully connected quorum had no usable leader for 100 "
                             "election timeouts."},
};

/* ---- Files ----------------------------------------------------------------------------------- */

static bool save(struct finding *f, const char *path)
{
    struct output out = {0};
    failure_clear(&f->unsaved);
    if ((f->may_replace ? output_open : output_open_new)(&out, path, OUTPUT_SCENARIO, &f->unsaved)
        && output_finish_with(&out, f->text, &f->unsaved))
        f->may_replace = true;
    f->is_name_taken = !f->may_replace && output_exists(path);
    return !f->is_name_taken;
}

static void save_or_print(const struct scenario *scenario, bool may_replace)
{
    struct finding f = {.text = scenario->text, .may_replace = may_replace};
    (void) save(&f, scenario->file);
    if (f.unsaved.set)
        fprintf(stderr, "  %s. The scenario is:\n%s", failure_text(&f.unsaved), f.text);
    failure_clear(&f.unsaved);
}

void finding_save(const struct scenario *scenario)
{
    save_or_print(scenario, true);
}

void finding_save_new(const struct scenario *scenario)
{
    save_or_print(scenario, false);
}

/* ---- What happened --------------------------------------------------------------------------- */

static struct goal goal_for(const struct run_record *record)
{
    const struct expectation *e = search_failed_expectation(record);
    if (run_record_broken(record) > 0)
        return goal_of(record);
    if (e == NULL || record->scenario->step_count > 0 || suspect_exit(record) != NULL)
        return (struct goal){.kind = GOAL_NONE};
    return (struct goal){GOAL_EXPECTATION, e->expression, e->text, .truth = TRUTH_FALSE};
}

/* TIME_NONE unless the goal is a violation. */
static sim_ns time_of(const struct goal *goal, const struct run_record *record)
{
    const struct violation_row *v = goal_violation(record, goal->property);
    return goal->kind == GOAL_VIOLATION && v != NULL ? v->at : TIME_NONE;
}

static const char *leaders_of(struct arena *arena, const struct goal *goal,
                              const struct run_record *record)
{
    const struct run_result *r = &record->result;
    const sim_ns until = time_of(goal, record);
    uint32_t count = 0;
    while (count < r->leadership_count
           && (until == TIME_NONE || r->leaderships[count].begin <= until))
        count++;
    const uint32_t first = count > LEADERS_SHOWN ? count - LEADERS_SHOWN : 0;
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fputs(count == 0 ? "none" : first > 0 ? "…, " : "", out);
    for (uint32_t i = first; i < count; i++) {
        const struct leadership_row *row = &r->leaderships[i];
        fprintf(out, "%s%s from %s", i > first ? ", " : "",
                phrase_node(record->scenario, row->node).text, phrase_instant(row->begin).text);
        if ((record->scenario->algorithm->view_lacks & VIEW_TERM) == 0)
            fprintf(out, " (term %" PRIu64 ")", row->term);
    }
    return builder_close(&b);
}

/* A comment is one line of plain characters, whatever a server has printed. */
static void write_comment(FILE *out, const char *text)
{
    fputs("# ", out);
    for (const unsigned char *c = (const unsigned char *) text; *c != '\0'; c++)
        fputc(*c < ' ' || *c > '~' ? '?' : *c, out);
    fputc('\n', out);
}

static const char *command_for(struct arena *arena, const struct target *t, const char *command)
{
    struct builder b;
    repeat_write(builder_open(&b, arena),
                 &(struct repeat){t->base, t->file, .path_has_settings = true, .command = command});
    return builder_close(&b);
}

static void describe(struct finding *f, struct arena *arena, const struct target *t,
                     const struct goal *goal, const struct run_record *record)
{
    const char *ending = f->suspect.is_warning ? suspect_early_end(record) : suspect_exit(record);
    struct builder b;
    FILE *out = builder_open(&b, arena);
    if (f->suspect.problem != NULL)
        fputs(f->suspect.problem, out);
    else if (goal->kind != GOAL_NONE)
        goal_tell(out, goal, record);
    else if (ending != NULL)
        fputs(ending, out);
    f->problem = builder_close(&b);
    f->leaders = leaders_of(arena, goal, record);
    f->nodes = record->scenario->nodes;
    f->faults = record->result.fault_count;
    f->seed = record->result.seed;
    const bool needs_goal = !run_record_failed(record) && !f->suspect.is_warning
                            && !scenario_has_goals(record->scenario);
    f->command = arena_format(arena, "%s%s", command_for(arena, t, "run"),
                              needs_goal ? " --set 'expect=[availability > 0%]'" : "");
    if (goal->kind == GOAL_EXPECTATION)
        f->check = arena_format(arena, "%s", goal->text);
    for (size_t i = 0; goal->expression != NULL && i < sizeof hints / sizeof *hints; i++)
        if (expression_has_metric(goal->expression, hints[i].metric))
            f->hint = hints[i].hint;
    if (suspect_is(&f->suspect, CHECK_EXIT))
        f->hint = "If this exit is normal, add a pattern for one of its last lines to "
                  "`expected_exits`, and delete the regression test.";
}

/* The number that `why --violation` has for the goal. */
static uint64_t violation_number(const struct goal *goal, const struct run_result *r)
{
    uint64_t number = 0;
    for (uint32_t i = 0; i < r->violation_count; i++) {
        number += r->violations[i].promised;
        if (r->violations[i].promised && r->violations[i].property == goal->property)
            break;
    }
    return number;
}

/* What the nodes of a server printed during the steps, or since the last event of a test. */
static bool write_log(FILE *out, const struct violation_explained *explained,
                      const struct run_record *record, struct failure *failure)
{
    const struct run_result *r = &record->result;
    struct sim_range times = {0, r->ended_at};
    struct printed printed;
    if (!record->scenario->algorithm->sends_bytes)
        return true;
    if (explained->step_count > 0)
        times = (struct sim_range){explained->steps[0].at, explained->row->at};
    else if (steps_failed(r) == NULL || suspect_exit(record) != NULL)
        return true;
    else if (r->fault_count > 0)
        times.min = r->faults[r->fault_count - 1].begin;
    const uint64_t nodes = explained->step_count > 0 ? explained->nodes : PRINTED_ALL_NODES;
    if (!printed_find(record, times, nodes, &printed, failure))
        return false;
    printed_print(out, record, &printed);
    fputs(printed.count > 0 ? "\n" : "", out);
    return true;
}

static bool find_cause(struct finding *f, struct arena *arena, const struct goal *goal,
                       const struct run_record *record, struct failure *failure)
{
    struct violation_explained explained = {0};
    struct builder b;
    if (goal->kind == GOAL_VIOLATION
        && !violation_explain(record, violation_number(goal, &record->result), &explained, failure))
        return false;
    FILE *out = builder_open(&b, arena);
    for (uint32_t i = 0; i < explained.step_count; i++)
        fprintf(out, "  %12.6f s  %s\n", (double) explained.steps[i].at / 1e9,
                explained.steps[i].text);
    if (explained.cause[0] != '\0')
        fprintf(out, "  Cause: %s\n", explained.cause);
    if (goal->kind == GOAL_NONE && suspect_exit(record) != NULL) {
        const char *line = record->server_notes->of[SERVER_EXITED].lines;
        for (const char *end; (end = strchr(line, '\n')) != NULL; line = end + 1)
            fprintf(out, "  | %.*s\n", (int) (end - line), line);
    } else if (goal->kind == GOAL_NONE && steps_failed(&record->result) != NULL) {
        steps_write_nodes(out, record, "    ");
    }
    const bool good = write_log(out, &explained, record, failure);
    f->cause = builder_close(&b);
    return good;
}

/* ---- The test of an exit --------------------------------------------------------------------- */

/* An unexpected exit fails `conclave run` only with a goal, which also rejects what is normal with
 * random faults. So its test has fixed faults, and a step that checks that the node runs. */

#define WATCHED_TIMEOUTS 5

struct exit_test {
    const struct target *target;
    const struct run_record *original;
    struct sketch sketch;
    node_id node;
    sim_ns at;
    const char *best; /* in the sketch's arena; or NULL */
};

/* Sets `best` if the sketch shows the exit. */
static bool attempt(struct exit_test *e, struct failure *failure)
{
    struct builder b;
    struct reading reading = {0};
    struct run_record record = {0};
    const struct phrase node = phrase_node(e->original->scenario, e->node);
    FILE *out = builder_open(&b, &e->sketch.arena);
    sketch_write(out, &e->sketch);
    fprintf(out, "steps:\n  - {wait: %s}\n  - {check: %s.role != none, for: %s} # it runs\n",
            draft_duration(e->at + MICROSECOND).text, node.text,
            draft_duration(WATCHED_TIMEOUTS * e->target->timeout).text);
    const char *text = builder_close(&b);
    const bool good
        = reading_open_saved(&reading, e->target, text, NULL, failure)
          && run_once(reading.scenario, e->sketch.seed, DRAFT_EVENTS_MAX, NULL, &record, failure);
    if (good && suspect_signature(&record) == suspect_signature(e->original)
        && run_record_failed(&record))
        e->best = text;
    progress_say(e->target->progress, "shrinking: %u faults", sketch_kept_faults(&e->sketch));
    run_record_free(&record);
    reading_close(&reading);
    return good;
}

/* Steps cannot reach into `settle`, so each fault gets the end that it had. */
static void freeze(struct exit_test *e)
{
    struct sketch *s = &e->sketch;
    sketch_open(s, e->original->scenario, e->original->result.seed, NULL);
    sketch_freeze_faults(s, e->original);
    sketch_keep(s, "settle", NULL, false);
    sketch_keep(s, "heal", NULL, false);
    s->duration = e->at - e->at % MILLISECOND + (WATCHED_TIMEOUTS + 1) * e->target->timeout;
    while (s->fault_count > 0 && s->faults[s->fault_count - 1].at > e->at)
        s->fault_count--;
    for (struct sketch_fault *f = s->faults; f < s->faults + s->fault_count; f++)
        f->has_for |= f->lasting > 0 && f->at + f->lasting <= e->at;
}

static bool remove_faults(struct exit_test *e, uint64_t runs, struct failure *failure)
{
    struct sketch *s = &e->sketch;
    for (uint32_t size = (s->fault_count + 1) / 2; size > 0; size /= 2)
        for (uint32_t first = 0; first + size <= s->fault_count && runs > 0; runs--) {
            const struct sketch_copy before = sketch_remember(s);
            const char *best = e->best;
            s->fault_count -= size;
            memmove(s->faults + first, s->faults + first + size,
                    (s->fault_count - first) * sizeof *s->faults);
            if (!attempt(e, failure))
                return false;
            if (e->best == best) {
                sketch_restore(s, &before);
                first += size;
            }
        }
    return true;
}

/* For a run without steps in which a server has exited. Removes faults in at most `runs` runs.
 * *text stays as it is if no such test fails. False: *failure says why. */
static bool exit_test_make(const char **text, struct arena *arena, const struct target *t,
                           const struct run_record *record, uint64_t runs, struct failure *failure)
{
    const struct server_notes *notes = record->server_notes;
    struct exit_test e = {t, record, .node = notes->exited_node, .at = notes->exited_at};
    if (e.node >= record->scenario->nodes)
        return true;
    freeze(&e);
    const bool good = attempt(&e, failure) && (e.best == NULL || remove_faults(&e, runs, failure));
    if (e.best != NULL)
        *text = arena_format(arena, "%s", e.best);
    sketch_free(&e.sketch);
    return good;
}

/* ---- The test -------------------------------------------------------------------------------- */

static bool save_test(struct finding *f, struct arena *arena)
{
    const struct regression *r = &f->regression;
    struct builder b;
    FILE *out = builder_open(&b, arena);
    write_comment(out, f->problem);
    write_comment(out, arena_format(arena, MARK_OF_TEST "%s", f->command));
    if (r->seeds > 0) {
        f->regression_command
            = arena_format(arena, "%s%s --seeds %" PRIu64 "..%" PRIu64, f->command,
                           r->has_variant ? " --variant " REGRESSION_VARIANT : "", f->seed,
                           f->seed + r->seeds - 1);
        write_comment(out,
                      arena_format(arena,
                                   "Test a fix (%" PRIu64 " of %" PRIu64 " other seeds failed): %s",
                                   r->failed, r->tried, f->regression_command));
    }
    fputs(r->text, out);
    f->text = builder_close(&b);
    return save(f, f->file);
}

/* The whole scenario, with its seed and the pinned values. */
static const char *unshrunk(struct arena *arena, const struct scenario *scenario, uint64_t seed)
{
    struct sketch sketch;
    struct builder b;
    const char *expectations = strstr(scenario->text, "\nexpect:\n");
    sketch_open(&sketch, scenario, seed, NULL);
    FILE *out = builder_open(&b, arena);
    sketch_write(out, &sketch);
    if (expectations != NULL)
        fputs(expectations + 1, out);
    sketch_free(&sketch);
    return builder_close(&b);
}

/* Each attempt of a server takes seconds, and the time after a violation shows nothing. */
static void cut_end(struct shrinker *s, const struct target *t, const struct run_record *record)
{
    const sim_ns at = time_of(&s->goal, record), whole = s->sketch.duration;
    if (at == TIME_NONE || record->scenario->settle > 0 || at + t->timeout >= whole)
        return;
    s->sketch.duration = at + t->timeout - at % MILLISECOND;
    if (!shrink_try(s, NULL))
        s->sketch.duration = whole;
}

static bool shrink_test(struct finding *f, struct arena *arena, const struct target *t,
                        const struct goal *goal, const struct run_record *record,
                        struct failure *failure)
{
    if (goal->kind == GOAL_NONE)
        return exit_test_make(&f->regression.text, arena, t, record, shrink_runs[t->kind], failure);
    const uint32_t fewest = f->nodes < t->sizes[0] ? f->nodes : t->sizes[0];
    struct shrinker s = {.goal = *goal,
                         .runs_max = shrink_runs[t->kind],
                         .progress = t->progress,
                         .nodes_min = t->kind == TARGET_MODEL ? 0 : fewest,
                         .keeps_workload = t->expectation_count > 0};
    sketch_open(&s.sketch, record->scenario, f->seed, goal_expectation(goal));
    cut_end(&s, t, record);
    /* An attempt can fail an assertion. That is another bug, and only ends the shrinking. */
    const bool good = shrink(&s) || assertion_caught() != NULL;
    if (s.best.text != NULL) { /* after Ctrl-C, no run can describe it */
        f->problem = arena_format(arena, "%s", s.best.problem);
        f->regression.text = arena_format(arena, "%s", s.best.text);
        f->leaders = "";
        f->faults = s.best.fault_count;
        f->nodes = s.best.nodes;
        f->seed = s.best.seed;
    }
    shrink_close(&s);
    return good || run_failed(failure);
}

/* `drawn`: as for regression_measure(). */
static bool examine(struct finding *f, struct arena *arena, const struct search *s,
                    const struct goal *goal, const struct run_record *record,
                    const struct scenario *drawn, struct failure *failure)
{
    describe(f, arena, s->target, goal, record);
    return find_cause(f, arena, goal, record, failure)
           && (!run_record_failed(record)
               || regression_measure(&f->regression, arena, s, drawn, failure));
}

static bool refine(struct finding *f, struct arena *arena, const struct search *s,
                   const struct run_record *record, struct failure *failure)
{
    const struct goal goal = goal_for(record);
    describe(f, arena, s->target, &goal, record);
    f->faults_before = f->faults;
    if (f->suspect.is_warning)
        return true;
    if (goal.kind == GOAL_NONE && suspect_exit(record) == NULL
        && steps_failed(&record->result) == NULL)
        return failure_set_user(
            failure,
            "the run in %s failed, but passed when it was repeated: the code is not deterministic",
            f->file);
    /* A scripted test is short, and without one of its steps it could fail with correct code. */
    if (f->suspect.test != NULL)
        return examine(f, arena, s, &goal, record, NULL, failure);
    struct reading reading = {0};
    struct run_record small = {0};
    const char *whole = f->regression.text;
    bool good = shrink_test(f, arena, s->target, &goal, record, failure)
                && reading_open_saved(&reading, s->target, f->regression.text, NULL, failure)
                && run_once(reading.scenario, f->seed, DRAFT_EVENTS_MAX, NULL, &small, failure);
    if (good && goal.property == LEGAL_CALLS && search_knows(s, &small)) {
        f->regression.text = whole; /* the shrunk run shows an earlier finding instead */
        good = examine(f, arena, s, &goal, record, NULL, failure);
    } else if (good) {
        good = examine(f, arena, s, &goal, &small, goal.kind != GOAL_NONE ? record->scenario : NULL,
                       failure);
    }
    run_record_free(&small);
    reading_close(&reading);
    return good;
}

bool finding_make(struct finding *f, struct arena *arena, const struct search *s,
                  struct failure *failure)
{
    const struct target *t = s->target;
    const struct suspect *suspect = &f->suspect;
    struct reading reading = {0};
    struct run_record record = {0};
    f->file = t->file;
    f->seed = suspect->seed;
    f->check = suspect->check != NULL ? suspect->check : "";
    f->problem = suspect->problem != NULL ? suspect->problem : suspect->remark;
    f->hint = suspect->hint != NULL ? suspect->hint : "";
    f->leaders = f->cause = "";
    f->command = command_for(arena, t, "run");
    f->why = command_for(arena, t, "why");
    bool good = reading_open(&reading, t, suspect->text, failure);
    if (good) {
        f->nodes = reading.scenario->nodes;
        f->regression.text = unshrunk(arena, reading.scenario, f->seed);
        good = save_test(f, arena);
    }
    /* All else needs the results of runs, and a failed assertion leaves none. */
    if (good && !suspect_is(suspect, CHECK_ASSERTION)) {
        good = run_once(reading.scenario, f->seed, DRAFT_EVENTS_MAX, NULL, &record, failure)
               && refine(f, arena, s, &record, failure);
        if (interrupt_came())
            failure_clear(failure);
        good = (good || interrupt_came()) && save_test(f, arena);
    }
    run_record_free(&record);
    reading_close(&reading);
    return good;
}
