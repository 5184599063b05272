/* Remove a member: an operator asks the leader to stop counting a member. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FAULT_TARGET("remove_member", "the members to remove"),
};

static const char *const aliases[] = {"leave", "member_remove", "remove_node", "remove_peer", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        requests_make(w, MEMBER_REMOVE, id);
}

const struct fault_kind remove_member_fault = {
    .name = "remove_member",
    .about = "asks the leader to remove a member. This does not stop the process of the member",
    .example = "{at: 38s, remove_member: n1}",
    .words = "the leader is asked to remove {remove_member}",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_INSTANT,
    .aliases = aliases,
    .begin = begin,
    .effects = FAULT_REMOVES,
    .noun = "removal of a member",
};
