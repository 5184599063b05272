/* Which scenarios `describe ALGORITHM` lists. */
#include "analysis/reference/shipped_runs.h"

#include <criterion/criterion.h>

Test(shipped, a_scenario_runs_the_algorithm_that_it_names_or_that_its_system_has)
{
    cr_expect(shipped_runs("quickstart", "raft"));
    cr_expect(shipped_runs("patroni", "patroni"));
    cr_expect(shipped_runs("keepalived-two-masters", "vrrp"));
    cr_expect_not(shipped_runs("keepalived-two-masters", "raft"));
}
