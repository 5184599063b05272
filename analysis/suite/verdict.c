#include "analysis/suite/verdict.h"

#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/problems/client_words.h"
#include "analysis/problems/problem_checks.h"
#include "analysis/runner/next.h"
#include "analysis/runner/sequence.h"
#include "analysis/runner/summary/summary.h"
#include "analysis/runner/warnings.h"
#include "analysis/suite/report.h"
#include "scenarios/language/expression/reading.h"
#include "scenarios/language/text/ascii.h"

#define PASSES_MAX 4u     /* more are only counted */
#define VIOLATIONS_MAX 3u /* --all has the others */

struct making {
    struct arena *arena;
    const struct verdict_input *in;
    const struct run_sums *sums;
    const struct ledger *ledger;
    struct run_verdict *verdict;
    struct check_list *list, passes;
    const char *unreached; /* "steps 5 to 7"; or NULL */
};

static const char *why(const struct making *m, uint64_t seed)
{
    return next_command(m->arena, "why", m->sums->scenario, &seed, "");
}

/* The first lines of a text of the ledger, without their indents. */
static const char *first_lines(struct arena *arena, const char *text, unsigned most)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    for (unsigned i = 0; text != NULL && *text != '\0' && i < most; i++) {
        text += strspn(text, "\n ");
        fprintf(out, "%.*s\n", (int) strcspn(text, "\n"), text);
        text += strcspn(text, "\n");
    }
    return builder_close(&b);
}

/* ---- Goals ----------------------------------------------------------------------------------- */

static void add_goal(struct making *m, struct check_line line)
{
    line.subject = arena_format(m->arena, "%s", line.subject);
    check_list_add(line.mark == MARK_PASS ? &m->passes : m->list, line);
}

/* Adds the cause of a goal that a suite has failed, and returns that goal; or NULL. */
static const struct failed_goal *explain(const struct making *m, struct check_line *line,
                                         bool is_objective)
{
    for (size_t i = 0; m->in->record == NULL && i < m->sums->goal_count; i++) {
        const struct failed_goal *goal = &m->sums->goals[i];
        if (goal->is_objective != is_objective || strcmp(goal->text, line->subject) != 0)
            continue;
        check_line_explain(m->arena, line, goal->hint + strspn(goal->hint, "; "));
        check_line_explain(m->arena, line, failed_goal_cause(m->arena, m->sums->goals, i));
        return goal;
    }
    return NULL;
}

static void take_value_of_run(const struct making *m, const struct checked_goal *goal,
                              struct check_line *line)
{
    const struct run_record *record = m->in->record;
    bool has_parts = false;
    for (uint32_t i = 0; i < scenario_expect_count(record->scenario); i++) {
        const struct expectation *e = &record->scenario->expectations[i];
        if (e->sometimes != (goal->kind == EXPECTED_SOMETIMES) || strcmp(e->text, goal->text) != 0)
            continue;
        const struct check_line own = summary_expectation(m->arena, record, i);
        line->value = own.value;
        line->details = own.details;
        has_parts = expression_comparisons(m->arena, e->expression)->next != NULL;
    }
    if (goal->result == CHECK_FAILED && (has_parts || *line->value == '\0')) {
        struct failed_goal failed
            = failed_expectation(m->arena, record->scenario, goal->text, record->result.seed);
        failed_goal_measure(m->arena, record, &failed);
        line->value = failed.value;
    }
}

static void blame_seed(const struct making *m, const struct checked_goal *goal,
                       struct check_line *line)
{
    const struct failed_goal *worst = explain(m, line, false);
    const uint64_t seed = goal->tally.worst_seed;
    const char *value = worst != NULL ? worst->value : "";
    const struct untested *u = &m->ledger->untested;
    if (m->in->record == NULL)
        line->value = arena_format(m->arena, "%s (seed %" PRIu64 "%s%s)", line->value, seed,
                                   *value != '\0' ? ": " : "", value);
    /* `why` cannot add anything to the lines about a missed fault or a limit. */
    if (goal->result == CHECK_FAILED || u->missed + u->ended_early == 0)
        line->command = why(m, seed);
}

static void add_expectation(struct making *m, const struct checked_goal *goal)
{
    const struct check_rules rules = m->sums->checks.rules;
    struct check_line line = checked_goal_line(m->arena, goal, rules);
    if (goal->kind == EXPECTED_SOMETIMES && line.mark == MARK_SKIP && m->in->is_brief)
        return; /* a single seed rarely shows it */
    if (m->in->record != NULL && !goal->holds_elsewhere)
        take_value_of_run(m, goal, &line);
    if (goal->is_cut_short)
        line = (struct check_line){MARK_SKIP, goal->text,
                                   .value = "the run ended at a step that failed"};
    else if (checked_goal_blames_runs(goal))
        blame_seed(m, goal, &line);
    m->verdict->skipped += line.mark == MARK_SKIP;
    add_goal(m, line);
}

static void add_objective(struct making *m, const struct objective_verdict *v)
{
    struct check_line line = objective_line(m->arena, v);
    const bool needs_runs = v->result == OBJECTIVE_TOO_FEW_RUNS;
    const bool was_stopped = v->is_sequential && m->sums->checks.variants->has_failed;
    if (needs_runs && was_stopped && m->in->is_brief)
        return;
    (void) explain(m, &line, true);
    if (v->result == OBJECTIVE_FAIL && v->has_worst)
        line.command = why(m, v->worst_seed);
    else if (needs_runs && !v->is_sequential)
        line.command = next_command(m->arena, "run", m->sums->scenario, NULL, "--runs auto");
    add_goal(m, line);
}

static void add_steps(struct making *m)
{
    uint32_t passed = 0, first_unreached = 0;
    for (size_t i = 0; i < m->ledger->goal_count; i++) {
        const struct checked_goal *goal = &m->sums->checks.variants->goals[i];
        if (goal->kind != EXPECTED_STEP)
            continue;
        const uint32_t number = (uint32_t) strtoul(goal->text + strlen("step "), NULL, 10);
        passed += goal->result == CHECK_PASSED;
        if (goal->result == CHECK_SKIPPED && first_unreached == 0) {
            first_unreached = number;
            m->unreached = arena_format(m->arena, "step %" PRIu32, number);
        } else if (goal->result == CHECK_SKIPPED) {
            m->unreached
                = arena_format(m->arena, "steps %" PRIu32 " to %" PRIu32, first_unreached, number);
        } else if (checked_goal_blames_runs(goal)) {
            const struct tally *t = &goal->tally;
            const struct phrase share
                = problem_share_words(tally_unmet(t), m->ledger->runs, t->first_seed);
            check_list_add(
                m->list,
                (struct check_line){
                    MARK_FAIL, arena_format(m->arena, "step %" PRIu32 "%s", number, share.text),
                    .details = first_lines(m->arena, m->ledger->goals[i].detail, UINT_MAX),
                    .command = why(m, t->first_seed)});
            if (m->verdict->failed_step == 0)
                m->verdict->failed_step = number;
        }
    }
    m->verdict->passed += passed > 0;
    if (passed > 0 && !m->in->is_brief)
        check_list_add_each(m->list, MARK_PASS, phrase_counted(passed, "step").text);
}

static void add_goals(struct making *m)
{
    const struct checks *checks = &m->sums->checks;
    add_steps(m);
    for (size_t i = 0; i < m->ledger->goal_count; i++)
        if (checks->variants->goals[i].kind != EXPECTED_STEP)
            add_expectation(m, &checks->variants->goals[i]);
    for (size_t i = 0; i < checks->objectives->count; i++)
        add_objective(m, &checks->objectives->all[i]);
    m->verdict->passed += m->passes.count;
    if (m->in->is_brief)
        return;
    if (m->passes.count > PASSES_MAX)
        check_list_add_each(m->list, MARK_PASS,
                            phrase_format("%zu checks; --all lists them", m->passes.count).text);
    for (size_t i = 0; m->passes.count <= PASSES_MAX && i < m->passes.count; i++)
        check_list_add(m->list, m->passes.lines[i]);
}

/* ---- Problems -------------------------------------------------------------------------------- */

static void add_problem(const struct making *m, const struct problem_row *row)
{
    struct check_line line
        = problem_check(m->arena, &m->sums->scenario->wording, &m->sums->table, row);
    problem_check_add_hint(m->arena, &line, row);
    const char *violations = m->ledger->invariants.detail; /* below a heading */
    if (row->topic == TOPIC_INVARIANTS && violations != NULL)
        line.details = first_lines(m->arena, strchr(violations, '\n'), VIOLATIONS_MAX);
    if (row->topic == TOPIC_INVARIANTS && !m->sums->checks.variants->breaks_invariants)
        line.mark = MARK_WARN; /* the scenario expects them */
    line.command = why(m, row->seed);
    check_list_add(m->list, line);
}

static void add_problems(const struct making *m)
{
    const struct problem_table *table = &m->sums->table;
    /* A failed goal has told its own problem. */
    const bool only_safety = m->in->is_brief && m->in->record == NULL && m->sums->goal_count > 0;
    for (unsigned i = 0; i < table->problem_count; i++)
        if (!only_safety || table->rows[i].topic < TOPIC_STORMS)
            add_problem(m, &table->rows[i]);
    if (problem_has_only_stale_writes(table, m->sums->scenario)) {
        struct check_line line = problem_check_of_stale_writes(m->arena, table);
        line.command = next_why_for(m->arena, m->sums->scenario, table->sums.stale_writes.seed,
                                    "stale_writes > 0");
        check_list_add(m->list, line);
    }
    problem_checks_add_excused(m->list, table);
}

/* ---- What was not tested --------------------------------------------------------------------- */

static const char *gap_words(const struct making *m, unsigned topics)
{
    return untested_words(m->arena, &m->ledger->untested, topics);
}

static void add_incidents_of_suite(const struct making *m)
{
    const char *early = gap_words(m, UNTESTED_ENDED_EARLY);
    check_list_add_each(m->list, MARK_WARN, gap_words(m, UNTESTED_MISSES | UNTESTED_CLIENT));
    if (m->ledger->limited == 0)
        check_list_add_each(m->list, MARK_WARN, early);
    else
        check_list_add(m->list,
                       (struct check_line){MARK_FAIL, *early != '\0' ? early : "Runs ended early.",
                                           .details = m->in->incidents, .command = m->in->command});
}

static void add_incidents(const struct making *m)
{
    if (m->in->record != NULL)
        summary_add_incidents(m->list, m->in->record);
    else
        add_incidents_of_suite(m);
    check_list_add_each(m->list, MARK_WARN, gap_words(m, UNTESTED_TOO_SHORT));
    check_list_add_each(m->list, MARK_NOTE, gap_words(m, UNTESTED_LATE));
    m->verdict->has_incidents = m->list->count > 0;
}

/* Its details are the gaps that have no line of their own. */
static void add_untested(const struct making *m)
{
    const struct checks *c = &m->sums->checks;
    if (c->is_untested && !c->variants->has_failed)
        check_list_add(
            m->list, (struct check_line){MARK_FAIL, UNTESTED_REASON,
                                         .details = gap_words(m, UNTESTED_NEVER_LED | UNTESTED_OPEN
                                                                     | UNTESTED_CONFIGURATION),
                                         .command = m->in->command});
    if (c->rules.is_warned)
        check_list_add_text(m->list, MARK_FAIL, STRICT_REASON);
}

static void add_notes(const struct making *m)
{
    const size_t first = m->list->count;
    check_list_add_each(m->list, MARK_NOTE, m->in->notes);
    for (size_t i = first; i < m->list->count; i++)
        if (starts_with(m->list->lines[i].subject, "note: "))
            m->list->lines[i].subject += strlen("note: ");
}

static void add_notes_of_servers(const struct making *m, const struct run_record *record)
{
    struct builder b;
    server_notes_write_unused(builder_open(&b, m->arena), record->server_notes);
    check_list_add_text(m->list, MARK_NOTE, builder_close(&b));
    if (record->result.client.read_back != READ_BACK_COMPLETE
        || client_has_bad_news(&record->result))
        return;
    client_write_verdict(builder_open(&b, m->arena), record);
    check_list_add_text(m->list, MARK_OK, builder_close(&b));
}

struct run_verdict run_verdict_of(struct arena *arena, const struct verdict_input *in)
{
    const struct run_sums *sums = in->sums;
    struct run_verdict v
        = {.list.arena = arena,
           .is_brief = in->is_brief,
           .has_goals = suite_has_checks(sums->scenario) || sums->checks.has_objectives,
           .is_undecided = sums->checks.is_undecided,
           .down = problem_down_words(&sums->table),
           .bounding_runs = sums->checks.bounding_runs};
    struct making m = {arena, in, sums, sums->ledger, &v, &v.list, .passes.arena = arena};
    const uint64_t down = sums->table.problems.of[PROBLEM_STAYS_DOWN].runs;
    if (down > 0 && down < sums->table.runs)
        v.down = arena_format(arena, "%s in %s", v.down, phrase_counted(down, "run").text);
    v.has_ended_early = m.ledger->untested.ended_early > 0;
    add_incidents(&m);
    add_problems(&m);
    add_goals(&m);
    add_untested(&m);
    add_notes(&m);
    if (in->is_brief)
        return v;
    if (m.ledger->untested.open > 0 && sums->table.sums.marked_outages.runs == 0)
        check_list_add_each(&v.list, MARK_NOTE,
                            phrase_format("%s ended during an outage",
                                          m.ledger->runs == 1
                                              ? "the run"
                                              : phrase_counted(m.ledger->untested.open, "run").text)
                                .text);
    problem_checks_add_unchecked(&v.list, &sums->table, m.unreached);
    problem_checks_add_absent(&v.list, &sums->table);
    if (in->record != NULL)
        add_notes_of_servers(&m, in->record);
    return v;
}

/* ---- The result ------------------------------------------------------------------------------ */

static void write_failures(FILE *out, const struct run_verdict *v)
{
    const size_t failed = v->list.marked[MARK_FAIL];
    const size_t all = failed + v->list.marked[MARK_UNDECIDED] + v->passed + v->skipped;
    if (v->failed_step > 0)
        fprintf(out, " at step %" PRIu32, v->failed_step);
    else if (failed == 0)
        fputs(", because an objective is undecided", out);
    else if (all > 1)
        fprintf(out, ", %zu of %zu checks", failed, all);
    if (v->down != NULL)
        fprintf(out, "; %s", v->down);
}

/* False: there are none. */
static bool write_reservations(FILE *out, const struct run_verdict *v)
{
    const size_t warnings = v->list.marked[MARK_WARN];
    if (v->down != NULL)
        fprintf(out, ", but %s", v->down);
    else if (warnings > 0)
        fprintf(out, "%s %s", v->has_goals ? " with" : ",",
                phrase_counted(warnings, "warning").text);
    if (v->skipped > 0)
        fprintf(out, "; %s skipped", phrase_counted(v->skipped, "check").text);
    return warnings + v->skipped > 0;
}

void run_verdict_print_result(FILE *out, const struct run_verdict *v, enum exit_status status)
{
    const char *word = v->has_goals ? "PASSED" : "NO EXPECTATIONS";
    enum check_mark mark = v->has_goals ? MARK_PASS : MARK_NOTE;
    struct builder b;
    FILE *rest = builder_open(&b, v->list.arena);
    if (status == EXIT_FAILED || v->list.marked[MARK_FAIL] > 0) {
        word = "FAILED";
        mark = MARK_FAIL;
        write_failures(rest, v);
    } else if (write_reservations(rest, v)) {
        mark = MARK_WARN;
    }
    if (mark != MARK_FAIL && v->is_undecided) {
        word = "UNDECIDED";
        mark = MARK_UNDECIDED;
    }
    if (mark == MARK_UNDECIDED && status == EXIT_WELL)
        fputs("; one seed cannot decide it (exit status 0)", rest);
    else if ((mark <= MARK_WARN || status != EXIT_WELL) && !v->has_ended_early)
        fprintf(rest, " (exit status %d)", (int) status);
    const bool has_tested = v->has_goals && v->skipped == 0 && v->down == NULL;
    if (mark > MARK_UNDECIDED && has_tested && v->bounding_runs > 1)
        fprintf(rest, "; the %s", sequence_rate_words(v->bounding_runs).text);
    check_print_result(out, mark, word, builder_close(&b));
}

void run_verdict_print_objectives(FILE *out, struct arena *arena,
                                  const struct objective_verdicts *objectives)
{
    struct check_list list = {.arena = arena};
    for (size_t i = 0; i < objectives->count; i++) {
        const struct objective_verdict *v = &objectives->all[i];
        check_list_add(&list, (struct check_line){objective_line(arena, v).mark, v->text,
                                                  .value = objective_evidence(arena, v)});
    }
    fputs(list.count > 0 ? "\nObjectives\n" : "", out);
    check_list_print(out, &list, 2);
}
