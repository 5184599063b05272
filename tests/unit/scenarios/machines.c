/* Processes that share a machine. */
#include <criterion/criterion.h>

#include "scenarios/language/warnings/warnings.h"
#include "tests/unit/scenarios/running.h"

static const char three_machines[] = "duration: 3m\n"
                                     "algorithm: lease\n"
                                     "cluster:\n"
                                     "  nodes: 3\n"
                                     "  machines: {a: [n1, s1], b: [n2], c: n3}\n";

static void open_with(struct running *r, const char *key, const char *value)
{
    running_open(r, three_machines, &(struct override){key, value}, 1);
}

Test(machines, a_fault_that_names_a_machine_hits_all_its_processes)
{
    struct running r;
    open_with(&r, "faults", "[{at: 1m, crash: a}]");
    const struct run_result *result = running_run(&r, 1);
    cr_assert_eq(result->faults[0].target_count, 2);
    cr_expect_eq(result->fault_targets[0], 0);
    cr_expect_eq(result->fault_targets[1], 3);
    running_close(&r);
}

Test(machines, the_processes_of_an_isolated_machine_still_reach_each_other)
{
    struct running r;
    open_with(&r, "faults", "[{at: 1m, isolate: a}]");
    for (uint64_t seed = 1; seed <= 4; seed++) {
        const struct run_result *result = running_run(&r, seed);
        const struct leadership_row *last = &result->leaderships[result->leadership_count - 1];
        cr_expect_eq(last->node, 0);
        cr_expect_eq(last->end_reason, LEADERSHIP_RUN_ENDED);
    }
    running_close(&r);
}

static unsigned warnings_with_regions(const char *regions, uint32_t region_of_store)
{
    struct running r;
    struct warning_list advice = {0};
    open_with(&r, "cluster.regions", regions);
    cr_expect_eq(r.scenario->region_of[3], region_of_store);
    warning_list_add(&advice, r.scenario, true);
    unsigned count = warning_list_count(&advice)
                     - warning_list_count_without(&advice, "services_without_region");
    warning_list_clear(&advice);
    running_close(&r);
    return count;
}

Test(machines, a_service_is_in_the_region_of_its_machine_or_gets_a_warning)
{
    cr_expect_eq(warnings_with_regions("{us: [b, c], eu: [n1]}", 1), 0);
    cr_expect_eq(warnings_with_regions("{us: [b, c], eu: a}", 1), 0);
    cr_expect_eq(warnings_with_regions("{us: [b, c]}", NODE_NONE), 1);
}
