/* Scenarios that must pass `check --strict`, and similar ones that must not. */
#include <criterion/criterion.h>
#include <string.h>

#include "scenarios/language/warnings/warnings.h"
#include "tests/unit/language/reading.h"

#define RAFT "duration: 30s\ncluster: {nodes: 3}\nalgorithm: raft\n"

/* `kind` is that of the only warning; NULL: there is none. */
static void expect_warning(const char *text, const char *kind)
{
    struct reading r = read_right(text, NULL, NULL, 0);
    struct warning_list list = {0};
    warning_list_add(&list, r.scenario, true);
    cr_expect_eq(warning_list_count(&list), kind != NULL, "%s", text);
    if (kind != NULL)
        cr_expect_eq(warning_list_count_without(&list, kind), 0, "%s", text);
    warning_list_clear(&list);
    reading_close(&r);
}

Test(warnings, a_comparison_with_a_constant_metric_still_tests_its_other_metrics)
{
    expect_warning(RAFT "expect: [elections + stale_writes < 9]\n", NULL);
    expect_warning(RAFT "expect: [stale_writes <= elections]\n", "unmeasured");
    expect_warning(RAFT "expect: [elections < 9 and stale_writes == 0]\n", "unmeasured");
}

Test(warnings, steps_can_write_and_heal)
{
    expect_warning(RAFT "steps: [{wait: leaders == 1}, {write: leader}, {wait: 1s}]\n"
                        "expect: [stale_writes == 0, lost_writes == 0]\n",
                   NULL);
    expect_warning(RAFT "steps: [{crash: n1, as: down}, {wait: 2s}, {end: down}, {wait: 2s}]\n"
                        "expect: [recovery_time < 1s]\n",
                   NULL);
}

Test(warnings, the_faults_of_steps_get_the_same_warnings_as_others)
{
    expect_warning(RAFT "steps: [{loss: 1}, {wait: 2s}]\n", "whole_rates");
    expect_warning(RAFT "steps: [{unhealthy: n1}, {wait: 2s}]\n", "unchecked_health");
}

Test(warnings, a_restart_can_start_a_node_that_the_watchdog_has_killed)
{
    expect_warning(RAFT "workload: {interval: 100ms, guard: auto, watchdog: 1s}\n"
                        "faults: [{at: 5s, hang: leader}, {at: 9s, restart: crashed}]\n",
                   NULL);
}

#define LEASE_GROUPS(groups)                                                                       \
    "duration: 30s\ncluster: {nodes: 3}\nalgorithm: lease\n"                                       \
    "faults: [{at: 5s, for: 5s, partition: " groups "}]\n"

Test(warnings, a_partition_with_a_role_need_not_place_the_store)
{
    expect_warning(LEASE_GROUPS("[[leader], [n2, n3]]"), NULL);
    expect_warning(LEASE_GROUPS("[[leader], [n2, n3, store]]"), NULL);
    expect_warning(LEASE_GROUPS("[[leader], [n2]]"), NULL);
}

Test(warnings, a_partition_that_names_only_some_services_leaves_the_others_alone)
{
    expect_warning(LEASE_GROUPS("[[n1, s1], [n2, n3, s2]]") "lease: {store: replicated}\n",
                   "left_out_services");
}

#define NODE_OF(system, settings)                                                                  \
    "duration: 30s\nsystem: " system "\ncluster: {nodes: 3, overrides: {n1: {" settings "}}}\n"

Test(warnings, a_system_also_changes_the_values_of_a_single_node)
{
    expect_warning(NODE_OF("patroni", "patroni.ttl: 5"), "other_effects");
    expect_warning(NODE_OF("patroni", "patroni.ttl: 40"), NULL);
}

#define CHECKS(condition) RAFT "steps: [{wait: leaders == 1}, {check: " condition "}]\n"

Test(warnings, a_group_on_both_sides_of_a_comparison_is_the_same_node)
{
    expect_warning(CHECKS("all.term == all.term"), "self_comparisons");
    expect_warning(CHECKS("leaders == 1 and not any.term > any.term + 1"), "self_comparisons");
    expect_warning(CHECKS("all.term - all.term <= 1"), "self_comparisons");
    expect_warning(CHECKS("all.term == leader.term"), NULL);
    expect_warning(CHECKS("all.term <= any.term"), NULL);
    expect_warning(CHECKS("all.last_term <= all.term"), NULL);
}
