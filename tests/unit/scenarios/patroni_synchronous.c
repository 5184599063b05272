/* Patroni's synchronous_mode, as its clients see it. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

static struct running r;

/* With this seed, n1 leads, n2 becomes its standby, and a loop begins shortly before 60 s. */
constexpr uint64_t SEED = 43;

#define CLUSTER                                                                                    \
    "duration: 4m\ncluster: {nodes: 3}\nsystem: patroni\nnetwork: {latency: 1ms}\n"                \
    "workload: {interval: 1s}\n"

static const struct run_result *run(const char *mode, const char *strict, const char *faults)
{
    const struct override changes[] = {{"patroni.synchronous_mode", mode},
                                       {"patroni.synchronous_mode_strict", strict},
                                       {"faults", faults}};
    running_open(&r, CLUSTER, changes, sizeof changes / sizeof *changes);
    const struct run_result *result = running_run(&r, SEED);
    cr_assert_eq(result->leaderships[0].node, 0);
    return result;
}

Test(patroni_synchronous, a_leader_that_is_cut_off_loses_no_acknowledged_write)
{
    static const char cut[] = "[{at: 61s, isolate: n1}]";
    run("false", "false", cut);
    cr_expect_gt(running_metric(&r, "lost_writes"), 0);
    running_close(&r);
    cr_expect_eq(run("true", "false", cut)->leadership_count, 2);
    cr_expect_eq(running_metric(&r, "lost_writes"), 0);
    running_close(&r);
}

Test(patroni_synchronous, nobody_leads_if_the_leader_and_its_standby_are_lost_together)
{
    cr_expect_eq(run("true", "false", "[{at: 61s, crash: [n1, n2]}]")->leadership_count, 1);
    running_close(&r);
    cr_expect_eq(run("true", "false", "[{at: 61s, crash: [n1, n3]}]")->leadership_count, 2);
    running_close(&r);
}

Test(patroni_synchronous, writes_wait_for_the_next_loop_if_the_standby_is_killed)
{
    run("true", "false", "[{at: 61s, kill: n2}]");
    cr_expect_float_eq(running_metric(&r, "write_outage.max"), 9, 1.5);
    running_close(&r);
}

/* Its last loop was at 60 s. So its key runs out at 90 s, and the leader's next loop sees that. */
Test(patroni_synchronous, writes_wait_for_the_member_key_if_the_machine_of_the_standby_is_lost)
{
    run("true", "false", "[{at: 61s, crash: n2}]");
    cr_expect_float_eq(running_metric(&r, "write_outage.max"), 34, 6.5);
    running_close(&r);
}

Test(patroni_synchronous, a_leader_without_replicas_goes_on_alone_unless_the_mode_is_strict)
{
    static const char alone[] = "[{at: 61s, for: 100s, kill: [n2, n3]}]";
    run("true", "false", alone);
    cr_expect_lt(running_metric(&r, "write_outage.max"), 11);
    running_close(&r);
    run("true", "true", alone);
    cr_expect_float_eq(running_metric(&r, "write_outage.max"), 100, 2);
    running_close(&r);
}

Test(patroni_synchronous, no_replica_follows_a_leader_that_has_written_alone)
{
    const struct run_result *result
        = run("true", "false", "[{at: 61s, for: 40s, kill: [n2, n3]}, {at: 100s, crash: n1}]");
    cr_expect_eq(result->leadership_count, 1);
    running_close(&r);
}
