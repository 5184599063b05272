/* MongoDB replica sets in whole scenarios: when clients can write again. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

static struct running r;

#define THREE_MEMBERS                                                                              \
    "duration: 90s\ncluster: {nodes: 3}\nalgorithm: mongodb\n"                                     \
    "network: {latency: \"uniform(200us, 1ms)\"}\nworkload: {interval: 100ms, guard: quorum}\n"

/* Since MongoDB 5.0, the old primary still answers heartbeats of the new one (quiesce mode).
 * Otherwise the new primary would wait until the old one counts as down. */
Test(mongodb, after_a_clean_stop_of_the_primary_one_operation_fails)
{
    struct override before = {"mongodb.shutdown_timeout", "0s"};
    for (unsigned old = 0; old < 2; old++) {
        running_open(&r, THREE_MEMBERS "phases: fixed_writes\nfaults: [{at: 40s, stop: leader}]\n",
                     &before, old);
        for (uint64_t seed = 1; seed <= 20; seed++) {
            running_run(&r, seed);
            running_assert_safe(&r);
            double outage = running_metric(&r, "write_outage.max");
            cr_expect(old ? outage > 5 : outage < 0.15, "seed %u: %g s", (unsigned) seed, outage);
        }
        running_close(&r);
    }
}

/* The new primary waits until its attempt to reach the third member ends. This attempt can have
 * begun up to 10 s before. An attempt that begins with the election takes the whole 10 s. */
Test(mongodb, after_a_handover_beside_a_dead_member_writes_wait_for_up_to_ten_seconds)
{
    double least = 100, most = 0, sum = 0;
    running_open(&r,
                 THREE_MEMBERS "faults: [{at: 15s, transfer: n1}, {at: 25s, for: 60s, isolate: n3},"
                               " {at: 50s..62s, transfer: n2}]\n",
                 NULL, 0);
    for (uint64_t seed = 1; seed <= 100; seed++) {
        running_run(&r, seed);
        running_assert_safe(&r);
        double outage = running_metric(&r, "write_outage.max");
        least = outage < least ? outage : least;
        most = outage > most ? outage : most;
        sum += outage;
    }
    cr_expect_lt(least, 1);
    cr_expect(most > 9.8 && most < 10.3, "%g s", most);
    cr_expect(sum / 100 > 4.8 && sum / 100 < 7, "%g s", sum / 100);
    running_close(&r);
}

/* A closed connection shows at once that a member is down. But the other members still wait for
 * their election timeouts. */
Test(mongodb, with_tcp_a_new_primary_does_not_wait_for_a_killed_one)
{
    static const char *const faults[] = {"[{at: 40s, kill: leader}]", "[{at: 40s, crash: leader}]"};
    for (unsigned lost = 0; lost < 2; lost++) {
        struct override set[] = {{"network.transport", "tcp"}, {"faults", faults[lost]}};
        running_open(&r, THREE_MEMBERS, set, 2);
        for (uint64_t seed = 1; seed <= 20; seed++) {
            running_run(&r, seed);
            running_assert_safe(&r);
            double vacant = running_metric(&r, "failover_time.max"),
                   outage = running_metric(&r, "write_outage.max");
            cr_expect(vacant > 9.5 && vacant < 11.6, "%g s", vacant);
            cr_expect(lost ? outage > vacant : outage < vacant + 0.15, "%s, seed %u: %g s, %g s",
                      faults[lost], (unsigned) seed, vacant, outage);
        }
        running_close(&r);
    }
}
