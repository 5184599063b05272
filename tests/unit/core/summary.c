#include "analysis/runner/summary/summary.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/runner/repeat.h"
#include "tests/unit/core/finished.h"

static char *summary_of(const struct run_record *record)
{
    char *text = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&text, &size);
    cr_assert_not_null(out);
    summary_print(record, NULL, out);
    cr_assert_eq(fclose(out), 0);
    return text;
}

Test(summary, a_run_is_told_in_the_words_of_its_system)
{
    struct finished f
        = finish_run("scenario: Crash of the leader\nduration: 9s\nsystem: redis_sentinel\n"
                     "cluster: {nodes: 3}\nfaults: [{at: 5s, crash: leader}]\n",
                     1);
    char *text = summary_of(&f.record);
    cr_expect_not_null(strstr(text, "Summary of Crash of the leader ("));
    cr_expect_not_null(strstr(text, "n1 is the master, epoch 1\n"), "%s", text);
    cr_expect_not_null(strstr(text, "begin: the master was lost"), "%s", text);
    free(text);
    finished_close(&f);
}

Test(summary, a_leader_that_outlasts_its_rival_has_not_stopped_leading)
{
    /* With equal priorities, both routers become masters at the start. */
    struct finished f = finish_run("duration: 20s\nsystem: keepalived\ncluster: {nodes: 2}\n"
                                   "network: {latency: 500ms}\nfaults: [{at: 10s, crash: n2}]\n",
                                   1);
    char *text = summary_of(&f.record);
    cr_expect_not_null(strstr(text, "n1 stopped being the master (saw another master)"), "%s",
                       text);
    cr_expect_null(strstr(text, "n2 stopped being the master (saw another master)"), "%s", text);
    cr_expect_not_null(strstr(text, "4.109 s  n2 goes on as the master\n"), "%s", text);
    cr_expect_not_null(strstr(text, "n2 stopped being the master (crash) after 6.39 s"), "%s",
                       text);
    free(text);
    finished_close(&f);
}

Test(summary, the_repeating_command_quotes_what_a_shell_would_read)
{
    const struct override sets[] = {{"network.loss", "5%"}, {"about", "a'b c"}};
    const char *text
        = "duration: 9s\ncluster: {nodes: 3}\nalgorithm: raft\nvariants: [{name: a b, set: {}}]\n";
    struct source source = {.name = "test.yaml", .text = text, .length = strlen(text)};
    struct diagnostics wrong = {0};
    struct document *document = document_open(&source, &wrong);
    struct scenario *scenario = document_scenario(document, "a b", sets, 2, NULL, &wrong);
    struct arena arena = {0};
    const char *command = repeat_command(&arena, scenario, 9);
    cr_expect_str_eq(command, "conclave run test.yaml --seed 9 --variant 'a b' --set "
                              "network.loss=5% --set 'about=a'\\''b c'");
    arena_free(&arena);
    scenario_free(scenario);
    document_free(document);
}

Test(summary, a_fault_that_hit_nobody_says_so_and_why)
{
    struct finished f = finish_run(
        "duration: 9s\ncluster: {nodes: 5}\nalgorithm: raft\nfaults:\n"
        "  - {at: 1ms, wait_for_leader: false, for: 3s, crash: leader}\n"
        "  - {at: 2ms, for: 3s, block: {from: n2, to: n2}}\n"
        "  - {at: 3ms, wait_for_leader: false, for: 3s, hold: {from: leader, to: [n1, n2]}}\n"
        "  - {at: 4ms, restart: crashed}\n"
        "  - {at: 5ms, wait_for_leader: false, for: 1s, partition: [[leader]]}\n"
        "  - {at: 6ms, for: 1s, loss: 1%}\n  - {at: 7ms, for: 1s, block: {from: n1, to: n2}}\n",
        1);
    char *text = summary_of(&f.record);
    static const char *const lines[] = {
        "fault: crash had no target (there was no acting leader)\n",
        "fault: block had no target (both sides were the same node)\n",
        "fault: hold had no target (there was no acting leader)\n",
        "fault: restart had no target (no node was down)\n",
        "fault: partition had no target (there was no acting leader)\n",
        "fault: 1 % of all messages are lost for 1 s, until 1.006 s\n",
        "fault: all messages from n1 to n2 are dropped (one way) for 1 s, until 1.007 s\n",
    };
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
        cr_expect_not_null(strstr(text, lines[i]), "no `%s` in %s", lines[i], text);
    free(text);
    finished_close(&f);
}

Test(summary, a_drawn_fault_that_hit_nobody_says_so_too)
{
    unsigned said = 0;
    for (uint64_t seed = 1; seed <= 40 && said == 0; seed++) {
        struct finished f = finish_run("duration: 20s\ncluster: {nodes: 3}\nalgorithm: raft\n"
                                       "chaos: {faults: 30, kinds: [crash, block]}\n",
                                       seed);
        char *text = summary_of(&f.record);
        cr_expect_null(strstr(text, "fault:  "), "%s", text);
        said += strstr(text, " had no target (") != NULL;
        free(text);
        finished_close(&f);
    }
    cr_expect_gt(said, 0);
}

Test(summary, metrics_that_do_not_apply_are_left_out_and_others_have_units)
{
    struct finished f = finish_run("duration: 5s\ncluster: {nodes: 3}\nalgorithm: raft\n"
                                   "workload: {interval: 0s}\nexpect:\n"
                                   "  - availability > 99.9%\n  - election_time.max < 1s\n"
                                   "  - availability * 2 < 100\n",
                                   1);
    char *text = summary_of(&f.record), *metrics = strstr(text, "\nMetrics\n");
    cr_assert_not_null(metrics);
    static const char *const absent[]
        = {"lock",          "double_grant",    "stale_writes", "client_availability",
           "recovery_time", "between_regions", "wide_area",    "liveness_checks",
           " \n",           " is 0."};
    for (size_t i = 0; i < sizeof absent / sizeof *absent; i++)
        cr_expect_null(strstr(metrics, absent[i]), "%s in %s", absent[i], metrics);
    cr_expect_not_null(strstr(metrics, "effective_split_brain_time"));
    const char *goals = strstr(metrics, "\nExpectations\n");
    cr_assert_not_null(goals);
    cr_expect_not_null(strstr(goals, " %\n"), "%s", metrics);
    cr_expect_not_null(strstr(goals, " ms\n"), "%s", metrics);
    free(text);
    finished_close(&f);
}

Test(summary, metrics_that_apply_are_shown)
{
    struct finished f
        = finish_run("duration: 5s\nsettle: 5s\ncluster: {nodes: 3}\nalgorithm: raft\n"
                     "workload: {kind: lock, interval: 100ms, guard: fencing}\n",
                     1);
    char *text = summary_of(&f.record);
    static const char *const present[]
        = {"lock_grants", "double_grants", "stale_lock_writes", "stale_writes", "recovery_time"};
    for (size_t i = 0; i < sizeof present / sizeof *present; i++)
        cr_expect_not_null(strstr(text, present[i]), "no %s in %s", present[i], text);
    free(text);
    finished_close(&f);
}

/* If an algorithm ends its own process, the trace shows a message to itself and the end of the
 * process, both in the same callback. */
Test(summary, a_process_that_ends_by_itself_is_told_and_one_that_was_stopped_is_not)
{
    struct finished f = finish_run("duration: 9s\ncluster: {nodes: 3}\nalgorithm: raft\n", 1);
    struct endings e = {.scenario = f.scenario};
    struct observer o = endings_observer(&e);
    _Alignas(16) static const unsigned char body[MESSAGE_BODY_MAX];
    const struct record records[] = {
        {.number = 1, .kind = RECORD_CRASHED, .at = 5, .node = 2, .detail = CRASH_STOP, .fault = 1},
        {.number = 2,
         .kind = RECORD_CRASHED,
         .at = 6,
         .node = 1,
         .detail = CRASH_FAULT,
         .fault = 2},
        {.number = 3, .cause = 2, .kind = RECORD_SENT, .at = 7, .body = body},
        {.number = 4, .cause = 2, .kind = RECORD_CRASHED, .at = 7, .node = 0, .detail = CRASH_STOP},
        {.number = 5, .cause = 5, .kind = RECORD_CRASHED, .at = 8, .node = 1, .detail = CRASH_STOP},
    };
    for (size_t i = 0; i < sizeof records / sizeof *records; i++)
        o.on_record(o.context, NULL, &records[i]);
    cr_expect_eq(e.count, 2);
    cr_expect_neq(*e.items[0].why, '\0');
    char *text = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&text, &size);
    cr_assert_not_null(out);
    summary_print(&f.record, &e, out);
    cr_assert_eq(fclose(out), 0);
    cr_expect_not_null(strstr(text, "n1's process ended: "), "%s", text);
    cr_expect_not_null(strstr(text, "n2's process ended by itself\n"), "%s", text);
    cr_expect_null(strstr(text, "n3's process"), "%s", text);
    free(text);
    finished_close(&f);
}
