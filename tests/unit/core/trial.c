/* Short runs that `check` compares with the advice of a system's makers. */
#include "analysis/runner/trial.h"

#include <criterion/criterion.h>

#include "tests/unit/core/finished.h"

#define HEAD "duration: 1m\ncluster: {nodes: 3}\nnetwork: {latency: 5ms}\n"
#define RETURNING "faults: [{at: 15s..17s, for: 10s, isolate: follower}]\n"

static struct short_runs try(const char *text)
{
    struct finished f = finish_run(text, 1);
    struct short_runs trial;
    cr_assert(trial_run(f.scenario, 100000, &trial));
    finished_close(&f);
    return trial;
}

Test(trial, a_follower_that_returns_deposes_the_leader_only_without_pre_vote)
{
    struct short_runs old = try(HEAD RETURNING "system: etcd 3.4\n"),
                      new = try(HEAD RETURNING "system: etcd\n");
    cr_expect_gt(old.deposed, 0);
    cr_expect_eq(old.election, 2);
    cr_expect_eq(new.deposed, 0);
    cr_expect_gt(new.elected, 0);
    cr_expect_gt(new.simulated, 10 * MINUTE);
}

Test(trial, a_long_scenario_ends_at_the_limit_and_the_result_is_always_the_same)
{
    static const char text[] = "duration: 3h\ncluster: {nodes: 3}\nsystem: etcd\n";
    struct short_runs a = try(text), b = try(text);
    cr_expect_eq(a.simulated, b.simulated);
    cr_expect_eq(a.elected, b.elected);
    cr_expect_eq(a.deposed, b.deposed);
    cr_expect_lt(a.simulated, 2 * HOUR);
}

Test(trial, a_leader_that_a_fault_has_hit_is_not_healthy)
{
    static const char *const texts[] = {
        HEAD "system: kafka\nfaults: [{at: 20s, for: 10s, disk_stall: leader}]\n",
        HEAD "system: keepalived\nfaults: [{at: 20s..21s, for: 2.5s, isolate: leader}]\n",
    };
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        const struct short_runs trial = try(texts[i]);
        cr_expect_eq(trial.deposed, 0, "%s", texts[i]);
        cr_expect_gt(trial.disturbed, 0, "%s", texts[i]);
    }
}

Test(trial, a_fault_does_not_excuse_what_a_lossy_network_does_long_after_it)
{
    const struct short_runs trial
        = try("duration: 10m\ncluster: {nodes: 3}\nalgorithm: raft\nnetwork: {loss: 10%}\n"
              "faults: [{at: 0s, for: 1s, pause: all}]\n");
    cr_expect_gt(trial.deposed, trial.disturbed);
}
