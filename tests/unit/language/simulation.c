/* A program that runs a scenario file through simulation.h. */
#include <criterion/criterion.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "scenarios/language/simulation.h"

#define CRASH                                                                                      \
    "duration: 30s\ncluster: {nodes: 5}\nalgorithm: raft\n"                                        \
    "faults: [{at: 10s, crash: leader}]\nexpect: [elections == 1]\n"

/* Opens a simulation of this text. */
static struct simulation *open_text(const char *text, FILE *errors)
{
    char path[] = "/tmp/conclave-simulation-XXXXXX";
    int file = mkstemp(path);
    cr_assert_geq(file, 0);
    cr_assert_eq(write(file, text, strlen(text)), (ssize_t) strlen(text));
    (void) close(file);
    struct simulation *s = simulation_open(path, errors);
    (void) unlink(path);
    return s;
}

Test(simulation, the_same_seed_gives_the_same_run_and_another_seed_another_one)
{
    struct simulation *s = open_text(CRASH, stderr);
    cr_assert_not_null(s);
    uint64_t first = simulation_run(s, 1)->trace_hash;
    uint64_t second = simulation_run(s, 2)->trace_hash;
    cr_expect_neq(first, second);
    cr_expect_eq(simulation_run(s, 1)->trace_hash, first);
    simulation_close(s);
}

Test(simulation, metrics_have_names_and_what_was_not_measured_is_not_a_number)
{
    struct simulation *s = open_text(CRASH, stderr);
    cr_assert_not_null(s);
    cr_expect(isnan(simulation_metric(s, "elections")), "no run yet");
    cr_assert_not_null(simulation_run(s, 1));
    cr_expect_eq(simulation_metric(s, "elections"), 1);
    cr_expect_gt(simulation_metric(s, "downtime.max"), 0.05);
    cr_expect(isnan(simulation_metric(s, "elektions")));
    simulation_close(s);
}

Test(simulation, a_run_passes_if_its_expectations_hold)
{
    struct simulation *s = open_text(CRASH, stderr);
    cr_assert_not_null(s);
    cr_expect_not(simulation_passed(s), "no run yet");
    cr_assert_not_null(simulation_run(s, 1));
    cr_expect(simulation_passed(s));
    simulation_close(s);
    s = open_text(CRASH "settle: 10s\nchaos: {faults: 9, kinds: [crash]}\n", stderr);
    cr_assert_not_null(s);
    cr_assert_not_null(simulation_run(s, 1));
    cr_expect_not(simulation_passed(s), "ten crashes, and still one election?");
    simulation_close(s);
}

Test(simulation, drawn_settings_differ_between_seeds)
{
    struct simulation *s = open_text(
        "duration: 9s\ncluster: {nodes: 3}\ndraw: {algorithm: [raft, bully]}\n", stderr);
    cr_assert_not_null(s);
    uint32_t least = UINT32_MAX, most = 0; /* the algorithms have different numbers of messages */
    for (uint64_t seed = 1; seed <= 20; seed++) {
        const struct run_result *r = simulation_run(s, seed);
        cr_assert_not_null(r);
        least = r->traffic_count < least ? r->traffic_count : least;
        most = r->traffic_count > most ? r->traffic_count : most;
    }
    cr_expect_lt(least, most);
    simulation_close(s);
}

Test(simulation, an_error_in_the_file_is_reported_with_its_place)
{
    char *said;
    size_t length;
    FILE *errors = open_memstream(&said, &length);
    cr_assert_not_null(errors);
    cr_expect_null(open_text("duration: 30s\nclusster: {nodes: 5}\nalgorithm: raft\n", errors));
    (void) fclose(errors);
    cr_expect_not_null(strstr(said, ":2:1: unknown key `clusster`"), "%s", said);
    cr_expect_not_null(strstr(said, "cluster"), "%s", said);
    free(said);
}

Test(simulation, a_file_that_does_not_exist_is_reported)
{
    char *said;
    size_t length;
    FILE *errors = open_memstream(&said, &length);
    cr_assert_not_null(errors);
    cr_expect_null(simulation_open("/nowhere/mine.yaml", errors));
    (void) fclose(errors);
    cr_expect_str_eq(said, "/nowhere/mine.yaml: No such file or directory\n");
    free(said);
}

Test(simulation, a_run_ends_with_its_duration_and_an_open_outage_passes_no_limit)
{
    struct simulation *s = open_text("duration: 3s\ncluster: {nodes: 3}\nalgorithm: raft\n"
                                     "faults: [{at: 2990ms, crash: leader}]\n"
                                     "expect: [downtime.max < 1s]\n",
                                     stderr);
    cr_assert_not_null(s);
    cr_expect_eq(simulation_run(s, 1)->ended_at, 3 * SECOND);
    cr_expect_not(simulation_passed(s));
    simulation_close(s);
}
