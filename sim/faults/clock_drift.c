/* Clock drift: the clocks of some nodes run too fast or too slow. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FAULT_TARGET("clock_drift", "the nodes whose clocks drift"),
    FIELD_NAMED("to", struct fault_arguments, drift, FIELD_DRIFT, NULL,
                "how much faster than real time; negative: slower", NULL),
};

static const char *const aliases[] = {"drift", "strobe", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        process_set_drift(w, id, fault->arguments->drift);
}

const struct fault_kind clock_drift_fault = {
    .name = "clock_drift",
    .about = "makes the targets' clocks run faster or slower from now on, until `settle`",
    .example = "{at: 25s, clock_drift: n2, to: -10%}",
    .words = "the [clock|clocks] of {clock_drift} [begins|begin] to drift by {to}",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_INSTANT,
    .aliases = aliases,
    .begin = begin,
    .effects = FAULT_SKEWS,
    .noun = "clock drift",
};
