/* Faults with `when`. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

static struct running r;

#define RAFT "duration: 20s\ncluster: {nodes: 3}\nalgorithm: raft\n"

static const struct run_result *run(const char *yaml)
{
    running_open(&r, yaml, NULL, 0);
    return running_run(&r, 1);
}

static void finish(void)
{
    running_close(&r);
}

TestSuite(reactions, .fini = finish);

Test(reactions, the_fault_hits_the_node_that_acted_one_nanosecond_later)
{
    const struct run_result *result = run(RAFT "faults: [{when: any leads, crash: it, for: 1s}]");
    cr_assert_gt(result->fault_count, 10);
    cr_assert_eq(result->fault_count, result->leadership_count);
    for (uint32_t i = 0; i < result->fault_count; i++) {
        const struct fault_row *fault = &result->faults[i];
        cr_expect_eq(fault->begin, result->leaderships[i].begin + 1);
        cr_expect_eq(fault->target_count, 1);
        cr_expect_eq(result->fault_targets[fault->target_begin], result->leaderships[i].node);
    }
}

Test(reactions, actions_of_one_instant_each_get_their_own_fault)
{
    const struct run_result *result = run(RAFT "faults: [{when: any starts, pause: it, for: 1s}]");
    cr_assert_eq(result->fault_count, 3);
    for (node_id id = 0; id < 3; id++)
        cr_expect_eq(result->fault_targets[result->faults[id].target_begin], id);
}

Test(reactions, chance_is_the_share_of_the_actions_that_begin_the_fault)
{
    const struct run_result *result
        = run(RAFT "faults: [{when: any sends, chance: 25%, clock_jump: it, by: 1ms}]");
    cr_assert_gt(result->messages, 1000);
    cr_expect_float_eq(result->fault_count / (double) result->messages, 0.25, 0.04);
}

Test(reactions, or_joins_actions_and_other_nodes_do_not_count)
{
    const struct run_result *result
        = run(RAFT "faults: [{when: n1 starts or n3 starts, pause: it, for: 1s}]");
    cr_assert_eq(result->fault_count, 2);
    cr_expect_eq(result->fault_targets[result->faults[1].target_begin], 2);
}

Test(reactions, they_end_with_settle)
{
    const struct run_result *result
        = run(RAFT "settle: 10s\nfaults: [{when: any leads, crash: it, for: 10ms}]");
    cr_expect_lt(result->faults[result->fault_count - 1].begin, 20 * SECOND);
    cr_expect_eq(result->leaderships[result->leadership_count - 1].end, 30 * SECOND);
}

Test(reactions, a_region_with_the_name_it_stays_a_region)
{
    const struct run_result *result
        = run("duration: 2s\nalgorithm: raft\ncluster: {nodes: 3, regions: {it: [n1, n2], fr: "
              "[n3]}}\nfaults: [{when: n3 starts, pause: it, for: 1s}]");
    cr_assert_eq(result->fault_count, 1);
    cr_expect_eq(result->faults[0].target_count, 2);
}

Test(reactions, an_action_that_never_happens_is_reported_as_a_miss)
{
    const struct run_result *result = run(RAFT "faults: [{when: any sends TimeoutNow, crash: it}]");
    cr_assert_eq(result->miss_count, 1);
    cr_expect_eq(result->misses[0].reason, MISS_NO_ACTION);
}

Test(reactions, a_slow_crash_loop_runs_to_its_end)
{
    const struct run_result *result
        = run(RAFT "faults: [{when: any starts, crash: it, for: 500us}]");
    cr_expect_eq(result->status, WORLD_ENDED);
    cr_expect_eq(result->fault_count, 120000);
}

Test(reactions, chance_ends_a_loop_of_restarts)
{
    const struct run_result *result
        = run(RAFT "faults: [{when: any starts, chance: 99%, wipe: it}]");
    cr_expect_eq(result->status, WORLD_ENDED);
    cr_expect_gt(result->fault_count, 10);
}

Test(reactions, faults_that_trigger_each_other_end_the_run_early)
{
    running_open(&r, RAFT "faults: [{when: n1 starts, wipe: n2}, {when: n2 starts, wipe: n1}]",
                 NULL, 0);
    for (uint64_t seed = 1; seed <= 2; seed++) {
        run_record_free(&r.record);
        cr_assert(worker_run(r.worker, seed, EVENTS_MAX_DEFAULT, &r.record));
        cr_expect_eq(r.record.result.status, WORLD_OUT_OF_MEMORY);
        cr_expect_lt(r.record.result.fault_count, 101000);
    }
}

Test(reactions, while_leading_ends_a_fault_one_nanosecond_after_the_leadership)
{
    const struct run_result *result = run(RAFT "raft: {check_quorum: true}\nfaults: [{when: any "
                                               "leads, while_leading: true, isolate: it}]");
    cr_assert_gt(result->fault_count, 10);
    for (uint32_t i = 0; i < 10; i++)
        cr_expect_eq(result->faults[i].end, result->leaderships[i].end + 1);
}

Test(reactions, while_leading_without_a_leading_owner_is_a_missed_fault)
{
    const struct run_result *result
        = run(RAFT "faults: [{when: any starts, while_leading: true, isolate: it}, {at: 1ms, "
                   "while_leading: true, isolate: all}]");
    cr_assert_eq(result->miss_count, 2);
    cr_expect_eq(result->misses[0].reason, MISS_NOT_LEADING);
    cr_expect_eq(result->misses[1].reason, MISS_NO_LEADER_YET);
    cr_expect_eq(result->leadership_count, 1);
}

Test(reactions, a_new_term_of_one_leadership_has_no_second_occurrence_and_no_warm_up)
{
    const struct run_result *result
        = run("duration: 60s\ncluster: {nodes: 3}\nalgorithm: bully\nworkload: {warm_up: 1s}\n"
              "faults: [{when: n3 leads, while_leading: true, for: 1s, slow: it}, {at: 20s, for: "
              "20s, isolate: n3}]");
    uint32_t terms = 0, warm_ups = 0;
    for (uint32_t i = 0; i < result->leadership_count; i++)
        terms += result->leaderships[i].node == 2;
    for (uint32_t i = 0; i < result->work_period_count; i++)
        warm_ups += result->work_periods[i].node == 2;
    cr_assert_gt(terms, 1);
    cr_expect_eq(warm_ups, 1);
    cr_expect_eq(result->fault_count, 2);
}
