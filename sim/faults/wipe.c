/* Wipe: a restart that loses the disk. This breaks all invariants that depend on durable
 * storage. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FAULT_TARGET("wipe", "the nodes that lose their disks"),
};

static const char *const aliases[] = {"format", "erase", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        process_wipe(w, id);
}

const struct fault_kind wipe_fault = {
    .name = "wipe",
    .about = "the node crashes, loses all data on its disk, and starts again",
    .example = "{at: 21s, wipe: n2}",
    .words = "{wipe} [loses its disk, and restarts|lose their disks, and restart]",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_INSTANT,
    .aliases = aliases,
    .begin = begin,
    .effects = FAULT_CRASHES | FAULT_STARTS | FAULT_ERASES,
};
