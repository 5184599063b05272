/* Faults that wait for a leader, by default or with `wait_for_leader`. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

static struct running r;

#define HEAD "duration: 20s\ncluster: {nodes: 5}\n"
#define RAFT HEAD "algorithm: raft\n"
#define WAITS "wait_for_leader: true, "

static const struct run_result *run(const char *yaml)
{
    running_open(&r, yaml, NULL, 0);
    return running_run(&r, 1);
}

static void finish(void)
{
    running_close(&r);
}

TestSuite(leader_wait, .fini = finish);

Test(leader_wait, with_a_usable_leader_the_key_changes_nothing)
{
    const uint64_t hash
        = run(RAFT "faults: [{at: 5s..6s, for: 1s..2s, crash: leader}]")->trace_hash;
    running_close(&r);
    cr_expect_eq(
        run(RAFT "faults: [{at: 5s..6s, " WAITS "for: 1s..2s, crash: leader}]")->trace_hash, hash);
}

Test(leader_wait, a_fault_begins_one_nanosecond_after_the_win_and_has_its_whole_length)
{
    const struct run_result *result
        = run(RAFT "faults: [{at: 0s, " WAITS "for: 2s, isolate: leader}]");
    cr_assert_eq(result->fault_count, 1);
    cr_expect_eq(result->faults[0].begin, result->leaderships[0].begin + 1);
    cr_expect_eq(result->faults[0].end, result->faults[0].begin + 2 * SECOND);
    cr_expect_eq(result->miss_count, 0);
}

Test(leader_wait, a_leader_without_a_quorum_or_in_its_warm_up_is_not_usable)
{
    const struct run_result *result
        = run(RAFT "workload: {warm_up: 1s}\n"
                   "faults: [{at: 0s, " WAITS "for: 1s, slow: leader},\n"
                   "  {at: 5s, for: 3s, pause: [follower, follower, follower]},\n"
                   "  {at: 6s, " WAITS "crash: leader}]");
    cr_assert_eq(result->fault_count, 3);
    cr_expect_eq(result->faults[0].begin, result->leaderships[0].begin + SECOND + 1);
    cr_expect_gt(result->faults[2].begin, 8 * SECOND);
}

Test(leader_wait, the_second_of_two_crashes_waits_for_the_next_leader)
{
    const struct run_result *result = run(RAFT "faults: [{at: 2ms, " WAITS "crash: leader},\n"
                                               "  {at: 1ms, " WAITS "crash: leader}]");
    cr_assert_eq(result->fault_count, 2);
    cr_expect_eq(result->faults[0].spec, 1);
    cr_expect_eq(result->faults[1].begin, result->leaderships[1].begin + 1);
    cr_expect_eq(result->miss_count, 0);
}

Test(leader_wait, the_next_occurrence_counts_from_the_begin_and_none_begins_after_until)
{
    const struct run_result *result
        = run(RAFT "faults: [{at: 0s, every: 2s, until: 5s, " WAITS "for: 1s, crash: leader},\n"
                   "  {at: 3s, for: 4s, pause: all}]");
    cr_assert_eq(result->fault_count, 3);
    cr_expect_eq(result->faults[1].begin, result->faults[0].begin + 2 * SECOND);
    cr_expect_eq(result->miss_count, 0);
}

Test(leader_wait, a_leader_that_comes_only_with_settle_leaves_the_fault_missed)
{
    const struct run_result *result = run(RAFT "settle: 10s\nfaults: [{at: 1s, crash: all},\n"
                                               "  {at: 2s, " WAITS "crash: leader}]");
    cr_expect_eq(result->fault_count, 1);
    cr_assert_eq(result->miss_count, 1);
    cr_expect_eq(result->misses[0].reason, MISS_NO_USABLE_LEADER);
    cr_expect_eq(result_missed_faults(result), 1);
}

Test(leader_wait, no_fault_is_missed_under_heavy_loss_or_in_a_contested_start)
{
    static const char *const names[] = {"raft", "bully", "lease"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        running_close(&r);
        running_open(&r,
                     "duration: 1m\ncluster: {nodes: 5}\nfailure_timeout: 500ms\n"
                     "network: {latency: 1ms..5ms, loss: 20%, transport: tcp}\n"
                     "faults: [{at: 0s, " WAITS "for: 2s, crash: leader},\n"
                     "  {at: 20s..25s, " WAITS "for: 2s, pause: leader}]",
                     &(struct override){"algorithm", names[i]}, 1);
        for (uint64_t seed = 1; seed <= 10; seed++)
            cr_expect_eq(running_run(&r, seed)->miss_count, 0, "%s, seed %d", names[i], (int) seed);
    }
}

Test(leader_wait, a_recurring_fault_that_never_gets_a_leader_is_missed)
{
    cr_expect_eq(result_missed_faults(run(RAFT "faults: [{at: 1s, crash: all},\n"
                                               "  {every: 2s, " WAITS "crash: leader}]")),
                 1);
}

Test(leader_wait, the_awaited_leader_owns_a_fault_and_the_next_one_begins_a_rolling_restart)
{
    const struct run_result *result
        = run(RAFT "raft: {check_quorum: true}\n"
                   "faults: [{at: 0s, " WAITS "while_leading: true, isolate: leader},\n"
                   "  {at: 0s, " WAITS "for: 1s, rolling_restart: [leader, follower],\n"
                   "   pause_between: 0s}]");
    cr_assert_eq(result->fault_count, 3);
    cr_expect_eq(result->faults[0].begin, result->leaderships[0].begin + 1);
    cr_expect_eq(result->faults[0].end, result->leaderships[0].end + 1);
    cr_expect_eq(result->faults[1].begin, result->leaderships[1].begin + 1);
    cr_expect_eq(result->faults[2].begin, result->faults[1].end);
    cr_expect_eq(result->miss_count, 0);
}

Test(leader_wait, without_the_key_a_one_time_fault_waits_wherever_it_names_the_leader)
{
    static const char *const faults[]
        = {"[{at: 0s, crash: leader}]",
           "[{at: 0s, isolate: leader_region}]",
           "[{at: 0s, block: {from: n1, to: [n2, leader]}}]",
           "[{at: 0s, partition: [[n1], [leader]]}]",
           "[{at: 0s, partition: {bridge: leader}}]"};
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
        running_close(&r);
        running_open(&r,
                     "duration: 2s\nalgorithm: raft\n"
                     "cluster: {nodes: 3, regions: {eu: [n1], us: [n2, n3]}}\n",
                     &(struct override){"faults", faults[i]}, 1);
        const struct run_result *result = running_run(&r, 1);
        cr_assert_eq(result->fault_count, 1, "%s", faults[i]);
        cr_expect_eq(result->faults[0].begin, result->leaderships[0].begin + 1, "%s", faults[i]);
        cr_expect_eq(result->miss_count, 0, "%s", faults[i]);
    }
}

Test(leader_wait, without_the_key_a_fault_waits_for_a_paused_leader_to_resume)
{
    const struct run_result *result
        = run(RAFT "faults: [{at: 5s, for: 20ms, pause: leader}, {at: 5010ms, crash: leader}]");
    cr_assert_eq(result->fault_count, 2);
    cr_expect_eq(result->faults[1].begin, 5020 * MILLISECOND + 1);
}

Test(leader_wait, without_the_key_a_second_fault_hits_the_leader_that_the_first_has_isolated)
{
    const struct run_result *result
        = run(RAFT "faults: [{at: 5s, isolate: leader}, {at: 5010ms, slow: leader}]");
    cr_assert_eq(result->fault_count, 2);
    cr_expect_eq(result->faults[1].begin, 5010 * MILLISECOND);
    cr_expect_eq(result->fault_targets[0], result->fault_targets[1]);
}

Test(leader_wait, a_fault_on_a_follower_a_recurring_one_and_one_with_false_do_not_wait)
{
    const struct run_result *result
        = run(RAFT "faults: [{at: 5s, crash: leader}, {at: 5010ms, for: 1s, crash: follower},\n"
                   "  {at: 5020ms, every: 1m, crash: leader},\n"
                   "  {at: 5030ms, wait_for_leader: false, crash: leader}]");
    cr_assert_eq(result->fault_count, 4);
    cr_expect_eq(result->faults[1].begin, 5010 * MILLISECOND);
    cr_expect_eq(result->faults[2].miss, MISS_NO_LEADER);
    cr_expect_eq(result->faults[3].miss, MISS_NO_LEADER);
}

Test(leader_wait, faults_with_the_same_fixed_time_mean_the_same_leader)
{
    static const char *const faults[]
        = {"[{at: 5s, crash: leader}, {at: 5s, isolate: leader_region}]",
           "[{at: 5s, pause: leader}, {at: 5s, isolate: leader}]",
           "[{at: 0s, crash: leader}, {at: 0s, isolate: leader}]"};
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
        running_close(&r);
        running_open(&r,
                     "duration: 8s\nalgorithm: raft\n"
                     "cluster: {nodes: 3, regions: {a: [n1], b: [n2], c: [n3]}}\n",
                     &(struct override){"faults", faults[i]}, 1);
        const struct run_result *result = running_run(&r, 1);
        cr_assert_eq(result->fault_count, 2, "%s", faults[i]);
        cr_expect_eq(result->faults[1].begin, result->faults[0].begin, "%s", faults[i]);
        cr_expect_eq(result->fault_targets[1], result->fault_targets[0], "%s", faults[i]);
        cr_expect_eq(result->miss_count, 0, "%s", faults[i]);
    }
}

Test(leader_wait, waiting_faults_with_different_times_hit_one_leader_after_the_other)
{
    const struct run_result *result
        = run(RAFT "faults: [{at: 1ms, crash: leader}, {at: 2ms, crash: leader}]");
    cr_assert_eq(result->fault_count, 2);
    cr_expect_eq(result->faults[1].begin, result->leaderships[1].begin + 1);
    cr_expect_eq(result->miss_count, 0);
}

Test(leader_wait, a_restart_does_not_wait_for_the_successor_of_a_crashed_leader)
{
    const struct run_result *result
        = run(RAFT "faults: [{at: 5s, crash: leader}, {at: 5010ms, restart: leader}]");
    cr_assert_eq(result->fault_count, 2);
    cr_expect_eq(result->faults[1].begin, 5010 * MILLISECOND);
    cr_expect_eq(result->faults[1].target_count, 0);
}
