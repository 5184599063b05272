#include "analysis/search/fuzz/report.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/file_marks.h"
#include "analysis/base/json.h"
#include "analysis/base/junit.h"
#include "analysis/base/text.h"
#include "analysis/record/origins.h"
#include "analysis/search/fuzz/verdict.h"
#include "sim/observe/properties.h"

#define FAULTS_SHOWN 8u
#define FEW_INVARIANTS 2 /* or less */

static const char *name_of(const struct target *t)
{
    return *t->base->system != '\0' ? t->base->system : t->base->algorithm->name;
}

/* Its author can declare nothing. */
static bool is_lab(const struct target *t)
{
    const struct plugin_origin *origin = plugin_origin_of(t->base);
    return origin != NULL && origin->is_lab;
}

typedef void check_visitor(void *context, const char *name);

static void visit_checks(const struct search *s, check_visitor *visit, void *context)
{
    for (const struct property_info *p = property_infos; p->name != NULL; p++)
        if ((s->done.properties & p->bit) != 0)
            visit(context, p->name);
    if (s->done.checked_quorum)
        visit(context, "elected_without_quorum");
    if (s->done.checked_stuck)
        visit(context, "stuck_without_leader");
    for (uint32_t i = 0; s->done.runs > 0 && i < s->target->expectation_count; i++)
        visit(context, s->target->expectations[i]);
}

/* ---- Text ------------------------------------------------------------------------------------ */

static void tell_failovers(const struct failovers *f)
{
    static const char kill[] = "a kill of the leader's process";
    static const char crash[] = "a crash of the leader's machine";
    const bool has_kill = f->after_kill != TIME_NONE, has_crash = f->after_crash != TIME_NONE;
    if (has_kill && has_crash)
        text_printf("A failover took %s after %s, and %s after a crash of its machine.\n",
                    phrase_time(f->after_kill).text, kill, phrase_time(f->after_crash).text);
    else if (has_kill || has_crash)
        text_printf("A failover took %s after %s, but the log showed none after %s.\n",
                    phrase_time(has_kill ? f->after_kill : f->after_crash).text,
                    has_kill ? kill : crash, has_kill ? crash : kill);
    else
        text_printf("The log showed no failover after %s, or a crash of its machine.\n", kill);
}

void fuzz_tell_plan(const struct target *t)
{
    const char *measured = t->is_scaled_to_start ? "the measured start" : "the measured failover";
    text_printf("Fuzzing %s, with faults scaled to %s of %s.\n", name_of(t),
                t->is_measured ? measured : "the election timeout", phrase_time(t->timeout).text);
    if (t->failovers.are_measured)
        tell_failovers(&t->failovers);
    if (t->size_count == 1 && !t->keeps_cluster && t->kind >= TARGET_SERVER
        && !t->is_scaled_to_start)
        text_line(plugin_origin_of(t->base)->lists_members
                      ? "Larger clusters are left out, because a trial with five nodes failed; the "
                        "file seems to list three members. Errors of that trial are no bugs."
                      : "Larger clusters are left out, because the file has neither ${nodes} nor "
                        "${peers}; it seems to list three members.");
    if (t->kind >= TARGET_SERVER && t->is_measured && t->timeout >= TCP_CONNECT_TIMEOUT)
        text_line("Warning: the failover is as slow as TCP's own timeouts, so the code may wait "
                  "for a crashed peer without a timeout. If its election timeout is shorter, "
                  "add lines such as `options: {timeout: 2s}` and `patience: timeout`; else the "
                  "faults are too slow for it.");
    if (t->slow_failover > 0)
        text_printf("Warning: after the leader's machine crashed, the failover took %s%s. The code "
                    "seems to wait for a peer without a timeout, so faults are scaled to a killed "
                    "leader or to the start instead.\n",
                    phrase_time(t->slow_failover).text,
                    t->slow_failover >= TCP_CONNECT_TIMEOUT ? ", as slow as TCP's own timeouts"
                                                            : "");
    if (t->spreads_clocks)
        text_line("Wall clocks differ by hours, because nodes that start in the same second draw "
                  "equal timeouts. The code seems to seed its generator from the time.");
    if (t->bootstraps)
        text_line("One node leads even if it is isolated from the start, so it seems to bootstrap "
                  "the cluster. `elected_without_quorum` and `stuck_without_leader` are off.");
    (void) fflush(stdout);
}

void fuzz_tell_row(const struct checkup *c)
{
    const enum checkup_test test = c->row_count - 1;
    const struct checkup_row *row = &c->rows[test];
    if (test == TEST_START)
        text_printf(
            "\n%-18s  result   longest outage\n",
            phrase_format("Check-up, %s", phrase_counted(c->target->sizes[0], "node").text).text);
    text_printf("  %-16s  %-7s  %8s%s%s\n", checkup_test_name(test),
                row->result == CHECKUP_FAIL ? "FAIL" : checkup_result_names[row->result],
                row->longest_outage != TIME_NONE ? phrase_time(row->longest_outage).text : "",
                row->remark != NULL ? "  " : "", row->remark != NULL ? row->remark : "");
    (void) fflush(stdout);
}

void fuzz_tell_search(const struct search *s)
{
    const struct target *t = s->target;
    if (s->runs == 0) {
        text_line("\nNo random search: no invariant and no liveness property is left to check. "
                  "--runs N searches for crashes.");
        return;
    }
    text_printf("\nRandom search: up to %s", phrase_counted(s->runs, "run").text);
    if (s->shard_count > 1)
        text_printf(", of which this is shard %" PRIu64 "/%" PRIu64, s->shard, s->shard_count);
    if (t->size_count > 1)
        text_printf(", %s%u to %u nodes", target_can(t, CAN_RUN_ALONE) ? "1 or " : "", t->sizes[0],
                    t->sizes[t->size_count - 1]);
    else
        text_printf(", %s", phrase_counted(t->sizes[0], "node").text);
    text_line(target_can(t, CAN_RESTART) ? "."
                                         : ", without restarts, because the code stores nothing.");
    if (!target_has_checks(t)) /* before the user waits for minutes */
        text_line("Warning: no invariant and no liveness property applies, so this "
                  "search can only find crashes.");
    (void) fflush(stdout);
}

static void tell_faults(const char *scenario)
{
    static const char heading[] = "\nfaults:\n", item[] = "  - ";
    const char *line = strstr(scenario, heading);
    unsigned count = 0;
    if (line == NULL)
        return;
    for (line += strlen(heading); strncmp(line, item, strlen(item)) == 0;) {
        const int length = (int) strcspn(line, "\n");
        if (++count <= FAULTS_SHOWN)
            text_printf("%.*s\n", length, line);
        line += length + 1;
    }
    if (count > FAULTS_SHOWN)
        text_printf("  … and %u more\n", count - FAULTS_SHOWN);
}

static void tell_run(const struct finding *f)
{
    if (f->faults < f->faults_before)
        text_printf("\nShrunk from %s to %s, with %s%s\n",
                    phrase_counted(f->faults_before, "fault").text, phrase_count(f->faults).text,
                    phrase_counted(f->nodes, "node").text, f->faults > 0 ? ":" : ".");
    else
        text_printf("\nThe run has %s%s\n", phrase_counted(f->nodes, "node").text,
                    strstr(f->text, "\nfaults:\n") != NULL ? ":" : ".");
    tell_faults(f->text);
}

static void tell_test(const struct finding *f)
{
    const struct regression *r = &f->regression;
    if (f->unsaved.set)
        text_printf("\nCould not write the regression test. Save the scenario below as %s.\n",
                    f->file);
    else
        text_printf("\nWrote %s, a regression test.\n", f->file);
    text_printf("Repeat it:  %s\n", f->command);
    if (suspect_is(&f->suspect, CHECK_ASSERTION))
        text_line("The run aborts at the assertion, so it is not shrunk.");
    else
        text_printf("Explain it: %s\n", f->why);
    if (f->regression_command != NULL)
        text_printf("Test a fix: %s\nIt failed with %" PRIu64 " of %" PRIu64 " other seeds.\n",
                    f->regression_command, r->failed, r->tried);
    if (r->failed < 2)
        text_line("A change of timing alone may make it pass, so run `fuzz` again after a fix.");
}

void fuzz_tell_bug(const struct finding *f, bool quiet)
{
    const struct suspect *s = &f->suspect;
    if (quiet) {
        text_printf("%s\nRepeat it: %s\n", f->problem, f->command);
        return;
    }
    if (s->run > 0)
        text_printf("\nFound a bug in run %s (strategy `%s`):\n", phrase_count(s->run).text,
                    s->strategy);
    else if (s->test != NULL)
        text_printf("\nFound a bug in the test `%s`:\n", s->test);
    else
        text_line("\nFound a bug in the runs before the search:");
    text_printf("  %s\n%s", f->problem, f->cause);
    if (*f->hint != '\0')
        text_printf("  %s\n", f->hint);
    if (s->test == NULL)
        tell_run(f);
    if (*f->leaders != '\0')
        text_printf("Leaders: %s\n", f->leaders);
    tell_test(f);
    (void) fflush(stdout);
}

static void tell_check(void *count, const char *name)
{
    text_printf("%s %s", ++*(unsigned *) count > 1 ? "," : "", name);
}

static void tell_coverage(const struct fuzz_result *r)
{
    const struct search *s = &r->search;
    const bool is_partial = verdict_of(r).gap_count > 0;
    const char *verdict = r->bug_count > 0 ? "No further bug found"
                          : is_partial     ? "Inconclusive, with no failure"
                                           : "No bug found";
    const struct coverage_of_runs *c = &s->done;
    unsigned checks = 0;
    text_printf("\n%s in %s: %s, %s, %s of simulated time.\n",
                verdict_has_checked(s) ? verdict : "Only crashes were checked",
                phrase_counted(c->runs, "run").text, phrase_counted(c->faults, "fault").text,
                phrase_counted(c->elections, "election").text, phrase_seconds(c->seconds).text);
    for (uint32_t i = 0; i < STRATEGY_COUNT; i++)
        if (s->runs_of[i] > 0)
            text_printf("  %-10s %7s  %s\n", strategies[i]->name, phrase_count(s->runs_of[i]).text,
                        strategies[i]->about);
    if (verdict_has_checked(s)) {
        text_printf("Checked:");
        visit_checks(s, tell_check, &checks);
        text_line(".");
    } else if (c->led == 0) {
        text_line("No run had a leader, so no invariant was tested.");
    }
    if (!target_can(s->target, CAN_CUT))
        text_line("Not tried: partitions, loss, delays and pauses, because the code assumes "
                  "synchrony.");
    else if (!target_can(s->target, CAN_PAUSE))
        text_line("Not tried: pauses, because the code assumes that there are none.");
    text_line("--runs N searches longer, and --seed N draws other scenarios.");
}

static void tell_warnings(const struct fuzz_result *r)
{
    const struct search *s = &r->search;
    const int invariants = verdict_invariant_count(s);
    for (enum checkup_test test = 0; test < r->checkup.row_count; test++)
        if (r->checkup.rows[test].is_open)
            text_printf("Warning: the test `%s` is inconclusive: %s.\n", checkup_test_name(test),
                        r->checkup.rows[test].remark);
    if (s->done.repeats > 0)
        text_printf("Warning: %s failed as the check-up did, which can hide other bugs.\n",
                    phrase_counted(s->done.repeats, "run").text);
    if (s->done.doubted > 0)
        text_printf("Warning: %s failed, but the log may only have hidden a change of role.\n",
                    phrase_counted(s->done.doubted, "run").text);
    if (s->done.unfinished > 0)
        text_printf("Warning: %s did not finish: a limit ended them, or a server needed what "
                    "Conclave cannot simulate.\n",
                    phrase_counted(s->done.unfinished, "run").text);
    if (r->failed_start.text != NULL)
        text_printf(
            "Warning: a fault kept a server from starting in %s. In the first one, %s. Repeat it: "
            "%s\n",
            phrase_counted(s->done.exits, "run").text, r->failed_start.problem,
            r->failed_start.command);
    if (s->done.led == 0 || invariants > FEW_INVARIANTS || is_lab(s->target))
        return;
    text_printf("Warning: %s%s checked, so many bugs would go unnoticed. %s\n",
                invariants == 0 ? "no safety invariant" : "only ",
                invariants == 0   ? " was"
                : invariants == 1 ? "one safety invariant was"
                                  : "two safety invariants were",
                plugin_file_of_scenario(s->target->base) != NULL
                    ? "Declare all that the code guarantees in `invariants`."
                    : "Give a SCENARIO with expectations such as `split_brain == 0`.");
}

/* The bug that only the search or the calibration has found; or NULL. */
static const struct finding *bug_of_search(const struct fuzz_result *r)
{
    const struct finding *last = r->bug_count > 0 ? &r->bugs[r->bug_count - 1] : NULL;
    return last != NULL && last->suspect.test == NULL ? last : NULL;
}

void fuzz_tell(const struct fuzz_result *r, bool quiet)
{
    const struct coverage_of_runs *done = &r->search.done;
    const struct finding *last = bug_of_search(r);
    const bool has_new_bug = last != NULL && (last->suspect.run > 0 || done->runs == 0);
    if (!has_new_bug && !done->failed.exists) {
        if (!quiet && done->runs > 0)
            tell_coverage(r);
        tell_warnings(r);
    }
    if (r->unsupported.text != NULL)
        text_printf("Warning: Conclave could not simulate run %s: %s. Repeat it: %s\n",
                    phrase_count(r->unsupported.suspect.run).text, r->unsupported.problem,
                    r->unsupported.command);
    const bool has_tested = done->runs > 0 || r->checkup.row_count == TEST_COUNT;
    const bool is_shard = r->search.shard > 0; /* it has no check-up, and can have no run */
    const bool has_verdict = has_tested || is_shard || r->bug_count > 0 || r->interrupted;
    const bool is_told = has_new_bug && r->bug_count == 1; /* its report is the last one */
    if (quiet || is_told || !has_verdict)
        return;
    if (!has_new_bug && done->failed.exists)
        text_printf("It ended in run %s, which failed `%s` as the check-up did.\n",
                    phrase_count(done->failed.run).text, done->check);
    verdict_tell(r);
}

/* ---- JSON and JUnit -------------------------------------------------------------------------- */

static void put_check(void *j, const char *name)
{
    json_text(j, NULL, name);
}

static void put_bug(struct json *j, const char *key, const struct finding *f)
{
    json_begin(j, key, '{');
    json_text(j, "check", f->check);
    json_text(j, "problem", f->problem);
    json_unsigned(j, "run", f->suspect.run);
    json_text(j, "strategy", f->suspect.strategy);
    json_text(j, "test", f->suspect.test);
    json_text(j, "file", f->unsaved.set ? NULL : f->file);
    json_unsigned(j, "seed", f->seed);
    json_unsigned(j, "nodes", f->nodes);
    json_unsigned(j, "faults", f->faults);
    json_text(j, "command", f->command);
    json_text(j, "regression_command", f->regression_command);
    json_unsigned(j, "seeds_tried", f->regression.tried);
    json_unsigned(j, "seeds_failed", f->regression.failed);
    json_end(j, '}');
}

static void put_checkup(struct json *j, const struct checkup *c)
{
    json_begin(j, "checkup", '[');
    for (enum checkup_test test = 0; test < c->row_count; test++) {
        const struct checkup_row *row = &c->rows[test];
        json_begin(j, NULL, '{');
        json_text(j, "test", checkup_test_name(test));
        json_text(j, "result", checkup_result_names[row->result]);
        json_text(j, "remark", row->remark);
        json_unsigned(j, "runs", row->runs);
        if (row->longest_outage != TIME_NONE)
            json_number(j, "longest_outage_ns", row->longest_outage);
        else
            json_text(j, "longest_outage_ns", NULL);
        json_end(j, '}');
    }
    json_end(j, ']');
}

void fuzz_put_json(const struct fuzz_result *r)
{
    const struct search *s = &r->search;
    struct json j = {.out = stdout};
    json_begin(&j, NULL, '{');
    json_text(&j, "algorithm", s->target->base->algorithm->name);
    json_number(&j, "timeout_ns", s->target->timeout);
    json_bool(&j, "timeout_measured", s->target->is_measured);
    json_unsigned(&j, "runs", s->done.runs);
    json_unsigned(&j, "unfinished_runs", s->done.unfinished);
    json_unsigned(&j, "runs_with_exits", s->done.exits);
    json_bool(&j, "interrupted", r->interrupted);
    json_begin(&j, "strategies", '[');
    for (uint32_t i = 0; i < STRATEGY_COUNT; i++) {
        json_begin(&j, NULL, '{');
        json_text(&j, "name", strategies[i]->name);
        json_unsigned(&j, "runs", s->runs_of[i]);
        json_end(&j, '}');
    }
    json_end(&j, ']');
    json_begin(&j, "checked", '[');
    visit_checks(s, put_check, &j);
    json_end(&j, ']');
    json_bool(&j, "few_invariants", verdict_invariant_count(s) <= FEW_INVARIANTS);
    put_checkup(&j, &r->checkup);
    const struct fuzz_verdict verdict = verdict_of(r);
    json_begin(&j, "not_checked", '[');
    for (uint32_t i = 0; i < verdict.gap_count; i++)
        json_text(&j, NULL, verdict.gaps[i].text);
    json_end(&j, ']');
    if (r->bug_count > 0)
        put_bug(&j, "bug", &r->bugs[0]);
    else
        json_text(&j, "bug", NULL);
    json_begin(&j, "bugs", '[');
    for (uint32_t i = 0; i < r->bug_count; i++)
        put_bug(&j, NULL, &r->bugs[i]);
    json_end(&j, ']');
    json_end(&j, '}');
}

static struct junit_case case_of_row(const struct fuzz_result *r, enum checkup_test test)
{
    const struct checkup_row *row = &r->checkup.rows[test];
    const bool is_skipped = row->result == CHECKUP_SKIPPED || row->is_open;
    struct junit_case c = {name_of(r->search.target), checkup_test_name(test),
                           .failure = row->result == CHECKUP_FAIL ? row->remark : NULL,
                           .skipped = is_skipped ? row->remark : NULL};
    for (const struct finding *f = r->bugs; f < r->bugs + r->bug_count; f++)
        if (suspect_equals(&row->failed, &f->suspect)) {
            c.detail = f->text;
            c.command = f->command;
        }
    return c;
}

void fuzz_write_junit(const struct fuzz_result *r, FILE *out)
{
    struct arena arena = {0};
    struct junit tests = {.arena = &arena};
    const struct fuzz_verdict verdict = verdict_of(r);
    struct junit_case c = {name_of(r->search.target), "fuzz finds no bug", .seconds = r->seconds};
    for (enum checkup_test test = 0; test < r->checkup.row_count; test++)
        junit_add(&tests, case_of_row(r, test));
    if (r->bug_count > 0) {
        const struct finding *f = bug_of_search(r) != NULL ? bug_of_search(r) : &r->bugs[0];
        c.failure = f->problem;
        c.detail = f->text;
        c.command = f->command;
    } else if (!r->interrupted && verdict_why_untested(r) != NULL) {
        c.failure = verdict_why_untested(r);
    } else if (!r->interrupted && r->search.runs == 0) {
        c.skipped = "the search could only have found crashes";
    } else if (!r->interrupted && r->search.done.runs == 0) {
        c.skipped = "this shard has no run";
    } else if (r->interrupted) {
        c.skipped = "the search was interrupted";
    } else if (!verdict_has_checked(&r->search)) {
        c.skipped = "only crashes were checked";
    } else if (verdict.gap_count > 0) {
        struct builder b;
        verdict_write_gaps(builder_open(&b, &arena), &verdict);
        c.skipped = builder_close(&b);
    }
    junit_add(&tests, c);
    junit_write(&tests, MARK_OF_JUNIT, out);
    arena_free(&arena);
}
