/* Whole runs of the lease: its split brains, and the messages of its elections. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

static struct running r;

static void close_run(void)
{
    running_close(&r);
}

TestSuite(lease, .fini = close_run);

#define ISOLATED(time)                                                                             \
    "duration: 5m\ncluster: {nodes: 3}\nalgorithm: lease\nfaults: [{at: 60s, for: " time           \
    ", isolate: leader}]\n"

static double leader_overlap_time(const char *yaml)
{
    running_close(&r);
    running_open(&r, yaml, NULL, 0);
    running_run(&r, 1);
    running_assert_safe(&r);
    return running_metric(&r, "leader_overlap_time");
}

Test(lease, a_holder_that_gives_up_after_its_lease_has_expired_causes_split_brain)
{
    cr_expect_float_eq(
        leader_overlap_time(ISOLATED("3m") "lease: {lease_duration: 60s, renew_deadline: 90s}\n"),
        28, 5);
}

Test(lease, a_hung_renewal_causes_split_brain_only_if_the_deadline_is_not_enforced)
{
    cr_expect_float_eq(leader_overlap_time(
                           ISOLATED("1m") "lease: {request_timeout: 60s, enforce_deadline: false}\n"
                                          "network: {transport: datagram}\n"),
                       43, 5);
    cr_expect_eq(leader_overlap_time(ISOLATED("1m") "lease: {request_timeout: 60s}\n"
                                                    "network: {transport: datagram}\n"),
                 0);
}

Test(lease, a_renewal_that_succeeds_after_an_unenforced_deadline_keeps_the_leader)
{
    cr_expect_eq(
        leader_overlap_time(ISOLATED(
            "5s") "lease: {lease_duration: 30s, request_timeout: 12s, enforce_deadline: false}\n"),
        0);
    cr_expect_eq(running_metric(&r, "elections"), 0);
}

Test(lease, an_election_counts_a_read_and_a_write_with_their_answers)
{
    cr_expect_eq(leader_overlap_time(ISOLATED("1m")), 0);
    cr_expect_eq(running_metric(&r, "messages_per_reelection"), 4);
}

/* tests/compatibility/go/client_go.sh runs the same scenario with client-go. */
Test(lease, a_lost_answer_and_a_partition_cause_split_brain_with_the_defaults)
{
    unsigned split = 0;
    running_open_file(&r, "scenarios/real/client-go-two-leaders.yaml", NULL, NULL, 0);
    for (uint64_t seed = 1; seed <= 40; seed++) {
        running_run(&r, seed);
        cr_expect_lt(running_metric(&r, "leader_overlap_time"), 2.1);
        split += running_metric(&r, "leader_overlap_time") > 0;
    }
    cr_expect_gt(split, 20);
}
