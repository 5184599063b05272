#include "tests/unit/algorithms/lease_cluster.h"

#include <criterion/criterion.h>

struct rig *lease_cluster(unsigned members)
{
    struct rig *b = rig_create(&lease_algorithm, members);
    rig_set(b, "identity", "node");
    rig_start(b, members);
    return b;
}

const struct lease_object *lease_stored(struct rig *b)
{
    const struct lease_object *object = rig_durable(b, b->members);
    cr_assert_not_null(object);
    return object;
}

void lease_start(struct rig *b, node_id node)
{
    rig_start(b, node);
    rig_settle(b);
}

void lease_retry(struct rig *b, node_id node)
{
    rig_fire(b, node, TIMER_RETRY);
    rig_settle(b);
}

bool lease_leads(struct rig *b, node_id node)
{
    return rig_is_up(b, node) && rig_view(b, node).role == ROLE_LEADER;
}

void lease_acquire(struct rig *b, node_id node)
{
    for (int tries = 0; tries < 20 && !lease_leads(b, node); tries++)
        lease_retry(b, node);
    cr_assert(lease_leads(b, node));
}
