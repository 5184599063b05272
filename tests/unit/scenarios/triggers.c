/* Which trigger whole runs give for an election. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

/* The pause ends before anybody notices it. Six minutes later, the network loses all messages. */
Test(triggers, a_loss_that_healed_long_ago_does_not_explain_why_a_leader_gives_up)
{
    struct running r;
    running_open(
        &r,
        "duration: 10m\ncluster: {nodes: 5}\nalgorithm: raft\n"
        "raft: {check_quorum: true, pre_vote: true}\n"
        "faults: [{at: 20s, for: 50ms, pause: leader}, {at: 400s, for: 300ms, loss: 99%}]\n",
        NULL, 0);
    const struct run_result *result = running_run(&r, 1);
    cr_assert_eq(result->election_count, 2);
    cr_expect_eq(result->elections[1].trigger, TRIGGER_TIMEOUT);
    cr_expect_eq(running_metric(&r, "spurious_elections"), 1);
    running_close(&r);
}

static double spurious_elections_in_40_runs(const char *yaml)
{
    struct running r;
    double sum = 0;
    running_open(&r, yaml, NULL, 0);
    for (uint64_t seed = 1; seed <= 40; seed++) {
        running_run(&r, seed);
        cr_expect_gt(running_metric(&r, "elections"), 0);
        sum += running_metric(&r, "spurious_elections");
    }
    running_close(&r);
    return sum;
}

#define ISOLATED(who)                                                                              \
    "duration: 6s\ncluster: {nodes: 5}\nfaults: [{at: 2s..3s, for: 1s..2s, isolate: " who "}]\n"
#define BULLY "algorithm: bully\nbully: {require_majority: true}\n"

Test(triggers, the_failback_of_bully_is_a_takeover)
{
    cr_expect_eq(spurious_elections_in_40_runs(BULLY ISOLATED("leader")), 0);
    cr_expect_eq(
        spurious_elections_in_40_runs(
            "algorithm: bully\nbully: {require_majority: true, rules: paper}\n" ISOLATED("leader")),
        0);
}

Test(triggers, the_return_of_a_coordinator_of_invitation_is_a_takeover)
{
    cr_expect_eq(spurious_elections_in_40_runs("algorithm: invitation\n" ISOLATED("leader")), 0);
    cr_expect_eq(
        spurious_elections_in_40_runs("algorithm: invitation\nduration: 6s\ncluster: {nodes: 5}\n"
                                      "faults: [{at: 2s, for: 2s, crash: leader}]\n"),
        0);
}

Test(triggers, a_low_node_that_returns_and_deposes_the_coordinator_causes_a_spurious_election)
{
    cr_expect_geq(spurious_elections_in_40_runs(BULLY ISOLATED("n1")), 40);
}
