/* Disk stall: the disk of a node finishes no write for a while. */
#include "sim/engine/world_state.h"
#include "sim/faults/fault.h"
#include "sim/observe/collector.h"

static const struct field fields[] = {
    FAULT_TARGET("disk_stall", "the nodes whose disks stall"),
};

static const char *const aliases[] = {"io_stall", "fsync_stall", "disk_hang", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        disk_stall(w, id, +1);
    collector_after_disk_stall(w->collector, w);
}

static void end(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        disk_stall(w, id, -1);
    collector_after_disk_stall(w->collector, w);
}

const struct fault_kind disk_stall_fault = {
    .name = "disk_stall",
    .about = "the disk completes no writes. The process keeps running, but messages that need a "
             "durable write wait",
    .example = "{at: 23s, for: 2s, disk_stall: n1}",
    .words = "the [disk|disks] of {disk_stall} [stalls|stall]",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_LASTING,
    .aliases = aliases,
    .begin = begin,
    .end = end,
    .effects = FAULT_STALLS,
    .noun = "disk stall",
};
