/* The failures that trials bring upon a cluster. */
#include <criterion/criterion.h>

#include "analysis/adviser/testbed/cases.h"
#include "analysis/base/builder.h"
#include "tests/unit/core/finished.h"

/* `expected` has the targets of the cases of this kind, each with a blank behind it. For
 * maintenance, it has the stopped machines, once each. */
static void expect_targets(const char *keys, enum case_kind kind, const char *expected)
{
    static const bool leaders[] = {true, true, true};
    struct arena arena = {0};
    struct builder b;
    struct finished f = finish_run(arena_format(&arena, "{duration: 1s, %s}", keys), 1);
    const size_t count = cases_list(f.scenario, leaders, NULL);
    struct failure_case *cases = arena_array(&arena, count, sizeof *cases);
    cr_assert_eq(cases_list(f.scenario, leaders, cases), count);
    FILE *out = builder_open(&b, &arena);
    node_id last = NODE_NONE;
    for (size_t i = 0; i < count; i++) {
        const struct target target = kind == CASE_MAINTENANCE ? cases[i].second : cases[i].first;
        if (cases[i].kind != kind || target.node == last)
            continue;
        target_write(out, f.scenario, target);
        fputc(' ', out);
        last = target.node;
    }
    const char *found = builder_close(&b);
    cr_expect_str_eq(found, expected, "`%s` for %s", found, keys);
    finished_close(&f);
    arena_free(&arena);
}

#define REDIS "system: redis_sentinel, cluster: {nodes: 2"

Test(failure_cases, one_of_the_sentinels_that_are_alike_is_maintained)
{
    expect_targets(REDIS "}", CASE_MAINTENANCE, "n1 n2 s1 ");
    expect_targets(REDIS ", regions: {a: [n1, s1, s2], b: [n2, s3]}}", CASE_MAINTENANCE,
                   "n1 n2 s1 s3 ");
}

Test(failure_cases, a_machine_with_a_member_and_a_sentinel_is_maintained_once)
{
    expect_targets(REDIS ", machines: {a: [n1, s1], b: [n2, s2], c: [s3]}}", CASE_MAINTENANCE,
                   "a b c ");
}

Test(failure_cases, a_server_of_the_store_is_maintained_unless_it_is_the_only_one)
{
    expect_targets("system: patroni, patroni: {store: replicated}, cluster: {nodes: 2}",
                   CASE_MAINTENANCE, "n1 n2 s1 ");
    expect_targets("system: patroni, cluster: {nodes: 2, machines: {a: [s1]}}", CASE_MAINTENANCE,
                   "n1 n2 ");
}

Test(failure_cases, a_service_dies_only_if_the_algorithm_can_check_it)
{
    expect_targets("system: keepalived, cluster: {nodes: 2}", CASE_UNHEALTHY, "n1 n2 ");
    expect_targets("system: etcd, cluster: {nodes: 3}", CASE_UNHEALTHY, "");
}
