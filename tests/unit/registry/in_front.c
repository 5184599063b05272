/* A new kind of fault, even in front of all others, changes only runs that can draw it. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/tools/hashes/hashes.h"
#include "tests/unit/registry/newer.h"
#include "tests/unit/scenarios/running.h"

static uint32_t surges_with(const char *kinds)
{
    struct running r;
    running_open(&r, "duration: 20s\ncluster: {nodes: 5}\nalgorithm: raft\nchaos: {faults: 100}\n",
                 &(struct override){"chaos.kinds", kinds}, 1);
    const struct run_result *result = running_run(&r, 1);
    uint32_t surges = 0;
    for (uint32_t i = 0; i < result->fault_count; i++)
        surges += fault_kinds[result->faults[i].kind] == &surge_fault;
    running_close(&r);
    return surges;
}

Test(registry, chaos_draws_a_new_kind_like_the_others)
{
    const uint32_t half = surges_with("[quake, surge]");
    cr_expect(half > 30 && half < 70);
    cr_expect_eq(surges_with("[surge]"), 100);
    cr_expect_gt(surges_with("all"), 0);
    cr_expect_eq(surges_with("[crash, quake]"), 0);
}

Test(registry, the_golden_hashes_are_those_of_a_shorter_registry)
{
    static char golden[1 << 18];
    char *now = NULL;
    size_t size = 0;
    FILE *file = fopen("tests/unit/scenarios/golden.txt", "r");
    cr_assert_not_null(file);
    golden[fread(golden, 1, sizeof golden - 1, file)] = '\0';
    fclose(file);
    FILE *out = open_memstream(&now, &size);
    hashes_write_swarm(out, SCHEDULER_AUTO);
    fclose(out);
    cr_assert_gt(size, 1000);
    cr_expect_not_null(strstr(golden, now));
    free(now);
}
