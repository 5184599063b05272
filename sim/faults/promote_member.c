/* Promote a member: an operator asks the leader to give a learner a vote. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FAULT_TARGET("promote_member", "the learners to promote"),
};

static const char *const aliases[] = {"promote", "member_promote", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        requests_make(w, MEMBER_PROMOTE, id);
}

const struct fault_kind promote_member_fault = {
    .name = "promote_member",
    .about = "asks the leader to promote a learner to a voter",
    .example = "{at: 35s, promote_member: n4}",
    .words = "the leader is asked to give {promote_member} a vote",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_INSTANT,
    .aliases = aliases,
    .begin = begin,
    .effects = FAULT_PROMOTES,
    .noun = "promotion of a member",
};
