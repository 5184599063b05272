/* Forget leader: an operator tells a node that the leader it follows is gone. */
#include "sim/faults/fault.h"
#include "sim/world.h"

static const struct field fields[] = {
    FAULT_TARGET("forget_leader", "the nodes that forget their leader"),
};

static void begin(struct world *w, struct fault_instance *fault)
{
    const node_id leader = select_leader(w);
    bool obeyed = false, has_follower = false, has_process = false;
    FOR_EACH_TARGET (id, fault) {
        has_follower |= id != leader;
        has_process |= world_is_running(w, id);
        obeyed |= schedule_command(w, id, ADMIN_FORGET_LEADER, NODE_NONE);
    }
    if (obeyed)
        return;
    if (leader == NODE_NONE)
        schedule_miss(w, schedule_without_leader(w));
    else if (!has_process)
        schedule_miss(w, MISS_DOWN);
    else
        schedule_miss(w, has_follower ? MISS_IGNORED : MISS_LEADS);
}

const struct fault_kind forget_leader_fault = {
    .name = "forget_leader",
    .about = "tells nodes to forget the leader that they follow (etcd's ForgetLeader)",
    .example = "{at: 26s, forget_leader: n3}",
    .words = "{forget_leader} [forgets|forget] the leader",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_INSTANT,
    .begin = begin,
    .noun = "command `forget_leader`",
    .needs = OBEYS_FORGET_LEADER,
};
