/* If a leader is paused at work and replaced, one of its writes arrives when it resumes. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

static struct running r;

#define THREE "failure_timeout: 10s\ncluster: {nodes: 3}\nduration: 2m\n"
#define LOCK THREE "algorithm: lock\n"
#define RAFT THREE "algorithm: raft\n"
#define WRITES(more) "workload: {interval: 500ms, acknowledged_by: resource" more "}\n"
#define PAUSE "faults: [{at: 30100ms, for: 40s, pause: leader}]"

static const struct run_result *run(const char *yaml)
{
    running_close(&r);
    running_open(&r, yaml, NULL, 0);
    return running_run(&r, 1);
}

static void finish(void)
{
    running_close(&r);
}

TestSuite(paused_writes, .fini = finish);

Test(paused_writes, without_a_guard_that_write_is_split_brain)
{
    static const char *const scenarios[] = {
        LOCK WRITES("") PAUSE,
        LOCK WRITES(", duration: 1ms") PAUSE,
        LOCK WRITES(", duration: 300ms") PAUSE, /* a write is under way, and none is added */
        LOCK WRITES(", timeout: 0s") PAUSE,
        RAFT WRITES("") PAUSE,
        RAFT "raft: {leader_lease: true, check_quorum: true}\n" WRITES("") PAUSE,
    };
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++) {
        const struct run_result *result = run(scenarios[i]);
        cr_expect_eq(running_metric(&r, "split_brain"), 1, "%s", scenarios[i]);
        cr_expect_eq(running_metric(&r, "stale_writes"), 1, "%s", scenarios[i]);
        cr_assert_eq(result->stale_write_count, 1, "%s", scenarios[i]);
        cr_expect_eq(result->stale_writes[0].end, 70100 * MILLISECOND, "%s", scenarios[i]);
    }
}

Test(paused_writes, clients_do_not_see_that_write)
{
    const uint64_t fenced = run(LOCK WRITES(", guard: fencing") PAUSE)->clients->accepted;
    cr_expect_eq(run(LOCK WRITES("") PAUSE)->clients->accepted, fenced);
}

Test(paused_writes, other_pauses_are_safe)
{
    static const char *const scenarios[] = {
        LOCK WRITES(", guard: fencing, warm_up: 3s") PAUSE,
        RAFT "workload: {interval: 500ms}\n" PAUSE,
        THREE "algorithm: bully\n" PAUSE,
        LOCK WRITES("") "faults: [{at: 30s, for: 3s, pause: leader}]",
        LOCK WRITES("") "faults: [{at: 30s, for: 40s, pause: follower}]",
        LOCK WRITES(", warm_up: 25s") "faults: [{at: 15s, for: 40100ms, pause: leader}]",
        LOCK WRITES(
            "") "faults: [{at: 30s, for: 40s, pause: leader}, {at: 60s, kill: all, for: 5s}]",
    };
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++) {
        (void) run(scenarios[i]);
        cr_expect_eq(running_metric(&r, "split_brain"), 0, "%s", scenarios[i]);
        cr_expect_eq(running_metric(&r, "stale_writes"), 0, "%s", scenarios[i]);
    }
}
