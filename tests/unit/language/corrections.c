/* Scenarios that are written without the manual need one round of corrections. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "tests/unit/language/reading.h"

#define RAFT "duration: 5m\nalgorithm: raft\n"

static void expect_errors(const char *text, unsigned expected, const char *form)
{
    char report[REPORT_MAX];
    unsigned count = 0;
    report_errors(text, strlen(text), NULL, NULL, 0, report);
    for (const char *c = report; *c != '\0'; c++)
        count += *c == '\n';
    cr_expect(count == expected && strstr(report, form) != NULL, "%s\n%s", text, report);
}

Test(corrections, a_guess_gets_one_error_whose_hint_is_valid)
{
    static const struct {
        const char *before, *guess, *right;
    } guesses[] = {
        {RAFT, "nodes: 5", "cluster: {nodes: 5}"},
        {RAFT, "replicas: 3", "cluster: {nodes: 3}"},
        {RAFT "faults: [{at: 1s, crash: us}]\n", "regions: {eu: 2, us: 1}",
         "cluster: {regions: {eu: [n1, n2], us: [n3]}, nodes: 3}"},
        {RAFT, "cluster: {regions: {eu: 2}}", "cluster: {regions: {eu: [n1, n2]}, nodes: 2}"},
        {"duration: 1m\ncluster: {nodes: 3}\n", "preset: mongodb", "system: mongodb"},
        {BASE "network:\n  ", "latency: 10ms\n  jitter: 2ms", "latency: 8ms..12ms"},
        {BASE "faults:\n- ", "{type: flap, node: 5, up: 4s, down: 1s}",
         "{every: 5s, for: 1s, isolate: n5}"},
        {BASE "faults:\n- ", "{type: partition, target: random, every: 9s, duration: 2s-5s}",
         "{every: 9s, for: 2s-5s, isolate: random}"},
        {BASE "faults:\n- ", "{time: 1s, kind: partition, groups: [[1, 2], [3]]}",
         "{at: 1s, partition: [[n1, n2], [n3]]}"},
        {BASE "faults:\n- ", "{at: 1s, type: loss, rate: 5%, node: 2}",
         "{at: 1s, loss: 5%, of: n2}"},
        {BASE "faults:\n- at: 5s\n  isolate: n1\n  ", "\n- {at: 20s, action: heal}", "for: 15s"},
        {"duration: 1m\ncluster: {nodes: 2}\nalgorithm: lease\nfaults:\n- at: 1s\n  crash: ",
         "apiserver", "store"},
    };
    for (size_t i = 0; i < sizeof guesses / sizeof *guesses; i++) {
        char text[512];
        (void) snprintf(text, sizeof text, "%s%s\n", guesses[i].before, guesses[i].guess);
        expect_errors(text, 1, guesses[i].right);
        (void) snprintf(text, sizeof text, "%s%s\n", guesses[i].before, guesses[i].right);
        expect_errors(text, 0, "");
    }
}

Test(corrections, errors_under_a_synonym_come_in_the_first_round)
{
    expect_errors(BASE "events: [{at: 1s, action: crash, node: 2}]\n", 2, "{at: 1s, crash: n2}");
    expect_errors(BASE "faults: [{at: 1s, crash: 2, duration: 1s}]\n", 2, "`n2`");
    expect_errors(BASE "assert: [max_leaders <= 1]\n", 2, "split_brain == 0");
}

Test(corrections, an_unknown_type_gets_the_form_of_a_fault)
{
    expect_errors(BASE "faults: [{at: 1s, type: meteor, node: 2}]\n", 1, "crash: NODES");
}
