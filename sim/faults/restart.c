/* Restart: a process that is down starts with its durable state. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FAULT_TARGET("restart", "the nodes to start, if they are down"),
};

static const char *const aliases[] = {"start", "recover", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        process_restart(w, id);
}

const struct fault_kind restart_fault = {
    .name = "restart",
    .about = "starts nodes that are down, with their durable state",
    .example = "{at: 5s, restart: crashed}",
    .words = "{restart} [is|are] started",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_INSTANT,
    .aliases = aliases,
    .begin = begin,
    .effects = FAULT_STARTS,
};
