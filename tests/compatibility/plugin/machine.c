#include <criterion/criterion.h>

#include "tests/compatibility/plugin/lowest.c"
#include "tests/unit/algorithms/rig.h"

Test(lowest, the_next_node_leads_when_the_lowest_is_dead)
{
    struct rig *b = rig_create(&lowest_algorithm, 3);
    rig_start_all(b);
    rig_run(b, 2 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_crash(b, 0);
    rig_run(b, 2 * SECOND);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_destroy(b);
}
