/* Load: sets how busy a node is. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FAULT_TARGET("load", "the nodes that are busy"),
    FIELD_NAMED("to", struct fault_arguments, factor, FIELD_FACTOR, NULL,
                "the new load; 100% is full", NULL),
};

static void begin(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        process_set_load(w, id, fault->arguments->factor);
}

const struct fault_kind load_fault = {
    .name = "load",
    .about = "sets how busy the targets are, for algorithms that consider the load",
    .example = "{at: 10s, load: leader, to: 90%}",
    .words = "the load of {load} becomes {to}",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_INSTANT,
    .begin = begin,
    .effects = FAULT_LOADS,
    .technique = "load_aware",
    .unanswered = "ignores the load",
    .instead = "for a blocked thread write `pause`, and for starved requests "
               "`hold: {from: all, to: leader}`",
};
