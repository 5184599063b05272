/* Add a member: an operator starts a spare, and asks the leader to take it in. */
#include "sim/faults/fault.h"

static const char *const places[]
    = {[MEMBER_ADD_VOTER] = "voter", [MEMBER_ADD_LEARNER] = "learner", NULL};

static const struct field fields[] = {
    FAULT_TARGET("add_member", "the nodes to add: spares, or members that were removed"),
    {.name = "as",
     .type = FIELD_CHOICE,
     .offset = (uint32_t) offsetof(struct fault_arguments, number),
     .default_text = "voter",
     .about = "a learner gets the log, but has no vote until it is promoted",
     .choices = places},
};

static const char *const aliases[] = {"join", "member_add", "add_node", "add_peer", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        requests_make(w, (enum member_change) fault->arguments->number, id);
}

const struct fault_kind add_member_fault = {
    .name = "add_member",
    .about = "starts a node of `cluster.spares`, and asks the leader to make it a member",
    .example = "{at: 30s, add_member: n4}",
    .words = "{add_member} [starts|start], and the leader is asked to add [it|them]",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_INSTANT,
    .aliases = aliases,
    .begin = begin,
    .effects = FAULT_ADDS,
    .noun = "addition of a member",
};
