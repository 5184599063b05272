/* Crash: the machine disappears without warning; only durable data survives. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FAULT_TARGET("crash", "the nodes that crash"),
};

static void begin(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        process_crash(w, id);
}

const struct fault_kind crash_fault = {
    .name = "crash",
    .about = "the machine fails, as in a power loss, and no peer is notified; durable state "
             "survives, and volatile state is lost. If only the process dies, use `kill`. With "
             "`for`, the node restarts after that time",
    .example = "{at: 1s, crash: leader}",
    .words = "{crash} [crashes|crash]",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_EITHER,
    .in_chaos = true,
    .begin = begin,
    .end = process_release_targets,
    .effects = FAULT_CRASHES,
};
