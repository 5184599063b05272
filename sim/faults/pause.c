/* Pause: a process does nothing for a while and does not notice the gap. */
#include "sim/faults/fault.h"
#include "sim/machine/arrivals.h"

static const struct field fields[] = {
    FAULT_TARGET("pause", "the nodes whose processes freeze"),
};

static const char *const aliases[] = {"freeze", "stall", "suspend", "gc", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        process_pause(w, id, +1);
}

static void end(struct world *w, struct fault_instance *fault)
{
    arrivals_keep_order(w, &fault->target);
    FOR_EACH_TARGET (id, fault)
        process_pause(w, id, -1);
}

const struct fault_kind pause_fault = {
    .name = "pause",
    .about = "the process freezes, as in a long garbage collection or a stopped VM. Its clock "
             "keeps running; messages and timers wait",
    .example = "{at: 19s, for: 2s, pause: leader}",
    .words = "{pause} [pauses|pause]",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_LASTING,
    .aliases = aliases,
    .in_chaos = true,
    .begin = begin,
    .end = end,
    .effects = FAULT_PAUSES,
};
