/* A new kind of fault, even in front of all others, changes only runs that draw this kind. */
#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/tools/hashes/hashes.h"
#include "tests/unit/registry/newer.h"
#include "tests/unit/scenarios/running.h"

#define SEEDS 60
#define RELEASED_IN_CHAOS                                                                          \
    "crash, pause, partition, isolate, block, hold, loss, duplicate, latency, slow, clock_jump"

static const char scenario[] = "duration: 20s\nsettle: 10s\ncluster: {nodes: 5}\nalgorithm: raft\n"
                               "chaos: {faults: 8, subset: %s, kinds: %s}\n";

struct outcome {
    uint64_t hash;
    uint32_t newer, surges; /* faults of kinds after version 0.1.0, and of the kind `surge` */
};

static struct outcome outcome_of(const char *subset, const char *kinds, uint64_t seed)
{
    char text[500];
    struct running r;
    (void) snprintf(text, sizeof text, scenario, subset, kinds);
    running_open(&r, text, NULL, 0);
    const struct run_result *result = running_run(&r, seed);
    struct outcome o = {.hash = result->trace_hash};
    for (uint32_t i = 0; i < result->fault_count; i++) {
        const struct fault_kind *kind = fault_kinds[result->faults[i].kind];
        o.newer += kind->since != NULL;
        o.surges += kind == &surge_fault;
    }
    running_close(&r);
    return o;
}

static void only_newer_kinds_make_a_difference(const char *subset, const char *kinds)
{
    unsigned same = 0, newer = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct outcome before = outcome_of(subset, "[" RELEASED_IN_CHAOS "]", seed);
        struct outcome now = outcome_of(subset, kinds, seed);
        cr_assert_eq(before.newer, 0);
        cr_expect_eq(now.hash == before.hash, now.newer == 0, "seed %d", (int) seed);
        same += now.newer == 0;
        newer += now.newer;
    }
    cr_expect_gt(same, SEEDS / 6);
    cr_expect_gt(newer, SEEDS / 6);
}

Test(registry, a_newer_kind_changes_only_the_chaos_that_draws_the_kind)
{
    only_newer_kinds_make_a_difference("false", "all");
    only_newer_kinds_make_a_difference("false", "[" RELEASED_IN_CHAOS ", surge]");
}

Test(registry, a_newer_kind_changes_only_the_subsets_that_draw_the_kind)
{
    only_newer_kinds_make_a_difference("true", "all");
    only_newer_kinds_make_a_difference("true", "[surge, " RELEASED_IN_CHAOS "]");
}

Test(registry, every_kind_that_is_newer_than_the_first_release_names_its_version)
{
    unsigned released = 0;
    for (uint32_t i = 0; fault_kinds[i] != NULL; i++)
        released += fault_kinds[i]->since == NULL;
    cr_expect_eq(released, 18, "a new kind of fault needs `.since`");
}

Test(registry, newer_kinds_alone_are_drawn_like_others)
{
    struct outcome o = outcome_of("false", "[surge]", 1);
    cr_expect_eq(o.surges, 8);
    o = outcome_of("false", "[quake, surge]", 1);
    cr_expect(o.surges > 0 && o.surges < 8);
}

/* golden.txt has the hashes of the swarm with the kinds of version 0.1.0. */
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
