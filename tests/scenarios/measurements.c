/* Rows and metrics agree with the trace, also where faults and elections meet in unusual ways. */
#include <criterion/criterion.h>

#include "tests/scenarios/running.h"

#define RAFT "algorithm: raft\ncluster: {nodes: 3}\n"
#define LEASE "algorithm: lease\ncluster: {nodes: 3}\n"
#define BULLY "algorithm: bully\ncluster: {nodes: 3}\n"

static struct running r;
static const struct run_result *result;

static void close_run(void)
{
    if (result != NULL)
        running_close(&r);
}

TestSuite(measurements, .fini = close_run);

static void run(const char *yaml, uint64_t seed)
{
    close_run();
    running_open(&r, yaml, NULL, 0);
    result = running_run(&r, seed);
}

static double metric(const char *name)
{
    return running_metric(&r, name);
}

static const struct election_row *election(uint32_t number)
{
    cr_assert_leq(number, result->election_count);
    return &result->elections[number - 1];
}

/* ---- Elections ------------------------------------------------------------------------------- */

Test(measurements, an_election_fails_when_the_leader_is_back_and_no_candidate_can_win)
{
    run(RAFT "duration: 1m\n"
             "faults: [{at: 5s, for: 40s, isolate: n3}, {at: 10s, for: 1s, crash: n1}]\n",
        1);
    cr_expect_eq(election(2)->outcome, ELECTION_FAILED);
    cr_expect_eq(metric("spurious_elections"), 1);
    cr_expect_lt(metric("election_time.max"), 5);
}

Test(measurements, a_vacancy_ends_when_the_leader_is_back_for_a_timeout)
{
    run(RAFT "duration: 1m\nraft: {check_quorum: true}\nfaults:\n"
             "  - {at: 5s, for: 40s, block: {between: [n2, n3]}}\n"
             "  - {at: 10160ms, for: 5ms, block: {from: n1, to: n2}}\n",
        1);
    cr_expect_lt(metric("election_time.max"), 5);
}

Test(measurements, tiny_pauses_excuse_no_spurious_election)
{
    run(LEASE "duration: 20m\nnetwork: {loss: 15%}\n"
              "hiccups: [{every: 10s, for: 1ms, pause: all}]\n",
        1);
    cr_expect_geq(metric("spurious_elections"), 25);
}

Test(measurements, a_tiny_pause_does_not_take_the_blame_from_a_partition)
{
    run(LEASE "duration: 1m\n"
              "faults: [{at: 20s, for: 9s, isolate: leader}, {at: 30s, for: 1ms, pause: all}]\n",
        1);
    cr_expect_eq(election(2)->trigger, TRIGGER_PARTITION);
}

Test(measurements, the_election_of_a_minority_has_all_its_candidates_and_messages)
{
    run("algorithm: bully\ncluster: {nodes: 5}\nduration: 30s\n"
        "faults: [{at: 10s, for: 10s, partition: [[n1, n2], [n3, n4, n5]]}]\n",
        1);
    cr_expect_eq(election(3)->messages, 9);
    cr_expect_eq(election(3)->candidates, 2);
}

Test(measurements, an_election_counts_no_message_of_a_much_later_transfer)
{
    run(RAFT "duration: 10s\nfaults: [{at: 5s, transfer: follower}]\n", 1);
    cr_expect_eq(election(1)->messages, 8);
}

Test(measurements, the_round_that_deposes_a_leader_takes_its_messages_and_its_term_along)
{
    run(RAFT "duration: 3s\nraft: {check_quorum: true}\n"
             "faults: [{at: 1173ms, for: 620ms, block: {between: [n1, n3]}}]\n",
        1656);
    cr_expect_eq(election(2)->term, 3);
    cr_expect_eq(election(2)->messages, 4);
    cr_expect_eq(election(3)->messages, 5);
}

Test(measurements, an_election_has_no_more_candidates_than_members)
{
    run(BULLY "duration: 5s\nbully: {require_majority: true}\nnetwork: {loss: 30%}\n", 1);
    for (unsigned seed = 1; seed <= 100; seed++) {
        result = running_run(&r, seed);
        for (uint32_t number = 1; number <= result->election_count; number++)
            cr_assert_leq(election(number)->candidates, 3, "seed %u", seed);
    }
}

Test(measurements, the_interval_of_fenced_writes_makes_no_storm)
{
    run(RAFT "duration: 1h\nworkload: {interval: 1m, guard: fencing}\n"
             "faults: [{every: 5m, for: 1s, pause: leader}]\n",
        1);
    cr_expect_geq(metric("elections"), 10);
    cr_expect_eq(metric("storms"), 0);
}

/* ---- The start ------------------------------------------------------------------------------- */

Test(measurements, candidacies_that_late_messages_cause_belong_to_the_start)
{
    run("algorithm: bully\ncluster: {nodes: 5}\nduration: 1s\n", 1);
    for (unsigned seed = 1; seed <= 100; seed++) {
        result = running_run(&r, seed);
        cr_assert_eq(election(result->election_count)->trigger, TRIGGER_STARTUP, "seed %u", seed);
        cr_assert_neq(election(1)->recognized, TIME_NONE, "seed %u", seed);
    }
}

Test(measurements, a_brief_rival_does_not_end_the_first_warm_up)
{
    run(BULLY "duration: 20s\nbully: {message_delay: 10ms}\nnetwork: {transport: tcp}\n"
              "workload: {interval: 1s, warm_up: 10s}\n",
        1);
    cr_assert_eq(election(2)->outcome, ELECTION_WON);
    cr_expect_eq(metric("startup_time"), 10);
    cr_expect_eq(metric("downtime.total"), 0);
}
