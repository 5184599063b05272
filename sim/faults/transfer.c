/* Transfer: an operator asks the leader to hand over its leadership. */
#include "sim/faults/fault.h"
#include "sim/faults/schedule/misses.h"
#include "sim/observer.h"

static const struct field fields[] = {
    FAULT_TARGET("transfer", "the node that becomes the leader"),
};

static const char *const aliases[] = {"stepdown", "move_leader", NULL};

/* `transfer: n1` often only prepares a test. If n1 leads already, that is no miss. */
static bool names_nodes(const struct selector *target)
{
    for (uint32_t i = 0; i < target->count; i++)
        if (target->items[i].kind >= SELECTOR_LEADER)
            return false;
    return true;
}

static void begin(struct world *w, struct fault_instance *fault)
{
    node_id leader = select_leader(w);
    if (leader == NODE_NONE) {
        schedule_miss(w, schedule_without_leader(w));
        return;
    }
    for (node_id id = 0; id < world_node_count(w); id++)
        if (node_set_has(&fault->target, id) && id != leader) {
            if (!world_is_running(w, id)) /* the leader still tries, and may refuse writes */
                misses_note_shortfall(w, MISS_DOWN);
            if (!schedule_command(w, leader, ADMIN_TRANSFER, id))
                schedule_miss(w, MISS_IGNORED);
            return;
        }
    if (!node_set_has(&fault->target, leader))
        schedule_miss(w, MISS_NOBODY);
    else if (!names_nodes(&fault->arguments->target))
        schedule_miss(w, MISS_LEADS);
}

const struct fault_kind transfer_fault = {
    .name = "transfer",
    .about = "asks the leader to hand over its leadership to another node",
    .example = "{at: 26s, transfer: n3}",
    .words = "the leader is asked to hand over to {transfer}",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_INSTANT,
    .aliases = aliases,
    .begin = begin,
    .effects = FAULT_HANDS_OVER,
    .technique = "leadership_transfer",
    .unanswered = "does not hand over leadership",
    .needs = OBEYS_TRANSFER,
};
