#include "tests/unit/algorithms/mongodb_set.h"

#include <criterion/criterion.h>

struct rig *mongodb_set_up(unsigned members, const char *option, const char *text)
{
    struct rig *b = rig_create(&mongodb_algorithm, members);
    b->draw_least = true;
    if (option != NULL)
        rig_set(b, option, text);
    rig_start_all(b);
    return b;
}

struct rig *mongodb_with_primary(unsigned members, const char *option, const char *text)
{
    struct rig *b = mongodb_set_up(members, option, text);
    rig_run(b, 1 * SECOND);
    rig_fire(b, 0, MONGODB_TIMER_ELECTION);
    rig_run(b, 6 * SECOND);
    cr_assert_eq(rig_view(b, 0).role, ROLE_LEADER);
    for (node_id id = 1; id < members; id++)
        cr_assert_eq(rig_view(b, id).leader, 0);
    return b;
}

const struct mongodb *mongodb_state(struct rig *b, node_id id)
{
    return rig_state(b, id);
}
