#include "analysis/adviser/testbed/budget.h"

#include <criterion/criterion.h>

#include "analysis/adviser/testbed/testbed.h"

static bool spend_half(void *, const struct testbed *testbed, size_t, struct failure *failure)
{
    return budget_spend(testbed->budget, testbed->budget->total / 2, failure);
}

Test(budget, a_task_that_exceeds_its_share_costs_all_its_events)
{
    struct budget budget = {1000, .left = 1000};
    struct failure failure = {0};
    struct testbed_tasks tasks = {spend_half, .count = 1};
    cr_expect_not(
        testbed_run_tasks(&(struct testbed){.jobs = 1, .budget = &budget}, &tasks, &failure));
    cr_expect(failure.is_over_budget);
    cr_expect_eq(budget.left, 500);
    failure_clear(&failure);
}
