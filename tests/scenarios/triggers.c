/* Which trigger whole runs give for an election. */
#include <criterion/criterion.h>

#include "tests/scenarios/running.h"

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
    cr_expect_eq(running_metric(&r, "needless_elections"), 1);
    running_close(&r);
}
