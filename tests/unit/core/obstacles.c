#include "analysis/explain/outage/obstacles.h"

#include <criterion/criterion.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "tests/unit/core/finished.h"

/* An empty `wanted` means that nothing blocks the cluster. */
static void expect_at(sim_ns at, const char *scenario, const char *wanted)
{
    struct finished f = finish_run(scenario, 1);
    struct arena arena = {0};
    struct failure failure = {0};
    struct builder b;
    cr_assert(obstacles_print(builder_open(&b, &arena), &f.record, at, &failure));
    const char *text = builder_close(&b);
    cr_expect(*wanted == '\0' ? *text == '\0' : strstr(text, wanted) != NULL, "told: %s", text);
    arena_free(&arena);
    finished_close(&f);
}

#define LOST_N1 "duration: 2m\nfaults: [{at: 60s, crash: n1}]\n"

Test(obstacles, priority_0_blocks_only_if_no_other_member_can_lead)
{
    expect_at(65 * SECOND,
              LOST_N1 "system: mongodb\ncluster: {nodes: 3, priorities: {n2: 0, n3: 0}}\n",
              "n2 and n3 could not become primary: the priority is 0");
    expect_at(65 * SECOND,
              LOST_N1 "system: mongodb\ncluster: {nodes: 3, priorities: {n1: 2, n3: 0}}\n", "");
}

Test(obstacles, an_arbiter_blocks_only_writes_that_wait_for_a_majority)
{
#define PSA LOST_N1 "system: mongodb\nmongodb: {arbiters: 1}\ncluster: {nodes: 3}\n"
    expect_at(110 * SECOND, PSA "workload: {interval: 1s, acknowledged_by: majority}\n", "arbiter");
    expect_at(110 * SECOND, PSA "workload: {interval: 1s, acknowledged_by: leader}\n", "");
}

Test(obstacles, the_tag_nofailover_is_named)
{
    expect_at(110 * SECOND,
              LOST_N1
              "system: patroni\ncluster: {nodes: 2, overrides: {n2: {patroni.nofailover: true}}}\n",
              "nofailover");
}

Test(obstacles, tilt_mode_is_named_while_it_lasts)
{
    static const char jump[]
        = "system: redis_sentinel\ncluster: {nodes: 3}\nduration: 3m\nfaults:\n"
          "  - {at: 60s, clock_jump: [s1, s2, s3], by: -5s}\n"
          "  - {at: 61s, crash: leader}\n";
    expect_at(75 * SECOND, jump, "TILT");
    expect_at(170 * SECOND, jump, "");
}

Test(obstacles, a_lock_that_never_expires_names_its_holder)
{
    static const char lost[]
        = "algorithm: lock\nlock: {ttl: 0s}\ncluster: {nodes: 3}\nduration: 2m\n"
          "faults: [{at: 0s, campaign: n2}, {at: 60s, crash: n2}]\n";
    expect_at(50 * SECOND, lost, "");
    expect_at(110 * SECOND, lost,
              "n1 and n3 could not become leader: the lock belongs to n2, and never");
}
