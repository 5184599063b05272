/* The seed draws the phase of periodic timers. So a fault at a fixed time shows the same failover
 * times as a fault at a random time. */
#include <criterion/criterion.h>
#include <math.h>
#include <stdio.h>

#include "tests/unit/scenarios/running.h"

#define SEEDS 60

struct failovers {
    double shortest, mean, longest;
};

/* The latency is constant, so that only the phase can make the seeds differ. */
static struct failovers failovers_of(const char *settings, const char *crash_at)
{
    struct running r;
    char yaml[400];
    (void) snprintf(yaml, sizeof yaml,
                    "duration: 2m\ncluster: {nodes: 3}\nnetwork: {latency: 1ms}\n"
                    "faults: [{at: %s, crash: leader}]\n%s\n",
                    crash_at, settings);
    running_open(&r, yaml, NULL, 0);
    struct failovers f = {.shortest = INFINITY};
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        running_run(&r, seed);
        const double time = running_metric(&r, "failover_time.max");
        f.shortest = fmin(f.shortest, time);
        f.mean += time / SEEDS;
        f.longest = fmax(f.longest, time);
    }
    running_close(&r);
    return f;
}

Test(timer_phase, a_crash_at_a_fixed_time_has_the_failovers_of_one_at_a_random_time)
{
    static const char *const models[] = {
        "algorithm: bully\nfailure_timeout: 5s",
        "algorithm: bully\nfailure_timeout: 5s\nbully: {detection: probe}",
        "algorithm: bully\nfailure_timeout: 5s\nbully: {rules: paper}",
        "algorithm: bully\nfailure_timeout: 5s\nbully: {require_majority: true}",
        "algorithm: ring\nfailure_timeout: 5s",
        "algorithm: hirschberg_sinclair\nfailure_timeout: 5s",
        ("algorithm: viewstamped_replication\n"
         "viewstamped_replication: {commit_interval: 1s, view_change_timeout: 5s}"),
        "algorithm: ballot_leader_election\nballot_leader_election: {heartbeat_delay: 1s}",
        "algorithm: health_check",
        "algorithm: lock",
    };
    for (size_t i = 0; i < sizeof models / sizeof *models; i++) {
        const struct failovers fixed = failovers_of(models[i], "30s");
        const struct failovers drawn = failovers_of(models[i], "30s..60s");
        const double spread = drawn.longest - drawn.shortest;
        cr_expect_gt(fixed.longest - fixed.shortest, 0.8 * spread, "%s", models[i]);
        cr_expect_float_eq(fixed.mean, drawn.mean, 0.2 * spread, "%s", models[i]);
    }
}

/* The share of runs in which a partition that outlasts the keep-alive by 3 s changes the leader. */
static double share_of_lost_locks(const char *isolate_at)
{
    struct running r;
    char yaml[400];
    (void) snprintf(yaml, sizeof yaml,
                    "duration: 2m\ncluster: {nodes: 4}\nnetwork: {latency: 1ms}\nalgorithm: lock\n"
                    "faults: [{at: %s, for: 13s, isolate: leader}]\n",
                    isolate_at);
    running_open(&r, yaml, NULL, 0);
    double share = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        running_run(&r, seed);
        share += (running_metric(&r, "leader_changes") > 0) / (double) SEEDS;
    }
    running_close(&r);
    return share;
}

Test(timer_phase, the_keep_alive_ends_a_connection_as_often_at_any_fixed_time)
{
    const double before_probe = share_of_lost_locks("59s");
    const double after_probe = share_of_lost_locks("61s");
    cr_expect_gt(after_probe, 0.3);
    cr_expect_float_eq(before_probe, after_probe, 0.2);
}

Test(timer_phase, manual_campaigns_keep_the_times_of_a_calculation_by_hand)
{
    struct running r;
    running_open(&r,
                 "duration: 2500ms\ncluster: {nodes: 3}\nnetwork: {latency: 1ms}\n"
                 "algorithm: bully\nbully: {heartbeat_interval: 1s}\ncampaigns: manual\n"
                 "faults: [{at: 0s, campaign: n3}]\n",
                 NULL, 0);
    for (uint64_t seed = 1; seed <= 20; seed++) {
        running_run(&r, seed);
        /* Both members get Coordinator, and heartbeats at 1 s and at 2 s. */
        cr_expect_eq(running_metric(&r, "messages"), 6, "seed %u", (unsigned) seed);
    }
    running_close(&r);
}
