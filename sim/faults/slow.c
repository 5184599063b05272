/* Slow: a node works, but its messages and its disk take longer. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FAULT_TARGET("slow", "the nodes that are slow"),
    FIELD_NAMED("by", struct fault_arguments, factor, FIELD_FACTOR, "10x", "how many times slower",
                NULL),
};

static const char *const aliases[] = {"degrade", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        conditions_slow(w, fault->number, id, fault->arguments->factor);
}

static void end(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        conditions_unslow(w, fault->number, id);
}

const struct fault_kind slow_fault = {
    .name = "slow",
    .about = "messages and disk writes of the targets take several times as long",
    .example = "{at: 22s, for: 2s, slow: n1, by: 10x}",
    .words = "the messages and the disk of {slow} take {by} as long",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_LASTING,
    .aliases = aliases,
    .in_chaos = true,
    .begin = begin,
    .end = end,
    .noun = "slowdown",
};
