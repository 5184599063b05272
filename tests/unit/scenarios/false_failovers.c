/* Which elections count as false failovers: the line between a stall and a failure. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "tests/unit/scenarios/running.h"

#define SEEDS 20
#define RAFT "algorithm: raft\nraft: {pre_vote: true, check_quorum: true}\n"
#define PLAIN_RAFT "algorithm: raft\n"
#define LEASE "algorithm: lease\n"

/* Of all seeds together. */
struct counts {
    unsigned elections, asked, unasked;
};

/* The timeout is 1 s, so the line is at 11 s. */
static struct counts count(const char *algorithm, const char *faults)
{
    char yaml[500];
    struct running r;
    struct counts sum = {0};
    snprintf(yaml, sizeof yaml,
             "%sfailure_timeout: 1s\nduration: 60s\ncluster: {nodes: 3}\nfaults: [%s]", algorithm,
             faults);
    running_open(&r, yaml, NULL, 0);
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct run_result *result = running_run(&r, seed);
        const unsigned before = sum.asked + sum.unasked;
        for (uint32_t i = 0; i < result->election_count; i++) {
            sum.asked += result->elections[i].false_failover == FALSE_FAILOVER_ASKED;
            sum.unasked += result->elections[i].false_failover == FALSE_FAILOVER_UNASKED;
        }
        sum.elections += (unsigned) running_metric(&r, "elections");
        cr_expect_eq(running_metric(&r, "false_failovers"), sum.asked + sum.unasked - before);
    }
    running_close(&r);
    cr_expect_gt(sum.elections, 0, "%s", yaml);
    return sum;
}

static void expect_none(const char *algorithm, const char *faults)
{
    const struct counts c = count(algorithm, faults);
    cr_expect_eq(c.asked + c.unasked, 0, "%s%s: %u and %u", algorithm, faults, c.asked, c.unasked);
}

static void expect_all_asked(const char *algorithm, const char *faults)
{
    const struct counts c = count(algorithm, faults);
    cr_expect_eq(c.asked, c.elections, "%s%s: %u of %u", algorithm, faults, c.asked, c.elections);
}

Test(false_failovers, a_follower_that_is_cut_off_later_does_not_explain_the_failover)
{
    static const char *const cuts[]
        = {"isolate: follower, direction: in", "block: {from: all, to: follower}",
           "block: {from: follower, to: all}"};
    char faults[200];
    for (size_t i = 0; i < sizeof cuts / sizeof *cuts; i++) {
        snprintf(faults, sizeof faults,
                 "{at: 10s, for: 5s, pause: leader}, {at: 10100ms, for: 20s, %s}", cuts[i]);
        expect_all_asked(LEASE, faults);
    }
}

Test(false_failovers, an_absence_is_a_failure_from_ten_seconds_above_the_timeout)
{
    static const char *const models[] = {RAFT, LEASE};
    static const char *const kinds[]
        = {"pause: leader", "isolate: leader", "loss: 100%, of: leader", "loss: 100%"};
    for (size_t a = 0; a < sizeof models / sizeof *models; a++)
        for (size_t k = 0; k < sizeof kinds / sizeof *kinds; k++) {
            char fault[100];
            snprintf(fault, sizeof fault, "{at: 10s, for: 10.9s, %s}", kinds[k]);
            expect_all_asked(models[a], fault);
            snprintf(fault, sizeof fault, "{at: 10s, for: 11s, %s}", kinds[k]);
            expect_none(models[a], fault);
        }
}

Test(false_failovers, a_range_from_ten_seconds_that_lies_mostly_beyond_the_line_is_a_failure)
{
    expect_none(RAFT, "{at: 10s, for: 10s..12.5s, isolate: leader}");
    /* With a shorter start or a shorter end, the drawn length decides. */
    static const char *const mixed[] = {"{at: 10s, for: 8s..15s, isolate: leader}",
                                        "{at: 10s, for: 10s..11.5s, isolate: leader}"};
    for (size_t i = 0; i < sizeof mixed / sizeof *mixed; i++) {
        const struct counts c = count(RAFT, mixed[i]);
        cr_expect(c.asked > 0 && c.asked < c.elections, "%s: %u", mixed[i], c.asked);
    }
}

Test(false_failovers, the_drawn_length_counts_also_if_the_run_ends_first)
{
    expect_none(RAFT, "{at: 55s, for: 1m, pause: leader}");
    expect_none(RAFT, "{at: 55s, isolate: leader}");
    expect_all_asked(RAFT, "{at: 55s, for: 8s, pause: leader}");
}

Test(false_failovers, an_election_that_a_crash_caused_never_counts)
{
    expect_none(RAFT, "{at: 10s, for: 100ms, crash: leader}");
    expect_none(RAFT, "{at: 10s, for: 5s, pause: leader}, {at: 10.2s, for: 2s, crash: all}");
    expect_none(LEASE, "{at: 10s, for: 3s, crash: store}");
    expect_none(PLAIN_RAFT, "{at: 10s, campaign: follower}");
}

Test(false_failovers, a_failure_of_another_node_excuses_no_stall_of_the_leader)
{
    expect_all_asked(
        RAFT, "{at: 5s, for: 40s, disk_stall: follower}, {at: 10s, for: 5s, isolate: leader}");
}

Test(false_failovers, recurring_stalls_and_healthy_leaders_are_not_asked_for)
{
    static const char *const faults[]
        = {"{every: 20s, for: 3s, pause: leader}", "{at: 10s, for: 20s, isolate: follower}",
           "{at: 10s, for: 40s, loss: 90%}"};
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
        const struct counts c = count(PLAIN_RAFT, faults[i]);
        cr_expect_eq(c.unasked, c.elections, "%s: %u of %u", faults[i], c.unasked, c.elections);
    }
}

Test(false_failovers, a_tiny_pause_does_not_ask_for_what_a_follower_causes)
{
    const struct counts c = count(
        PLAIN_RAFT, "{at: 10s, for: 20s, isolate: follower}, {at: 29s, for: 10ms, pause: leader}");
    cr_expect_eq(c.unasked, c.elections);
}

Test(false_failovers, a_fault_with_only_is_a_failure_if_it_keeps_the_leader_from_its_quorum)
{
    expect_none(RAFT, "{at: 10s, for: 30s, block: {from: leader, to: all, only: AppendEntries}}");
    expect_none(RAFT, "{at: 10s, for: 30s, loss: 100%, of: leader, only: AppendEntries}");
    expect_all_asked(RAFT,
                     "{at: 10s, for: 5s, block: {from: leader, to: all, only: AppendEntries}}");
    const struct counts c
        = count(PLAIN_RAFT,
                "{at: 10s, for: 30s, block: {from: leader, to: follower, only: AppendEntries}}");
    cr_expect_geq(c.unasked, SEEDS);
}

/* The restarted members compete with the first winner. */
Test(false_failovers, the_recovery_from_a_lost_quorum_belongs_to_the_crash)
{
    expect_none(PLAIN_RAFT, "{every: 15s, for: 10s, crash: majority}");
}

Test(false_failovers, a_request_for_a_transfer_excuses_no_other_election)
{
    const struct counts c = count(
        PLAIN_RAFT, "{at: 10s, for: 20s, isolate: follower}, {at: 29s, transfer: follower}");
    cr_expect_eq(c.unasked, SEEDS);
}
