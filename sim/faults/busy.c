/* Busy: messages arrive, but the process handles them late. Its timers are on time. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FAULT_TARGET("busy", "the nodes that handle messages late"),
    FIELD_NAMED("delay", struct fault_arguments, latency, FIELD_DISTRIBUTION, "",
                "how long each message waits, at most until the fault ends. Without `delay`, it "
                "waits until then",
                NULL),
    FAULT_ONLY,
    FIELD_NAMED("first", struct fault_arguments, number, FIELD_COUNT, "0",
                "only so many matching messages wait in each occurrence. 0: all", NULL),
};

static const char *const aliases[] = {"overload", NULL};

const struct fault_kind busy_fault = {
    .name = "busy",
    .about = "messages arrive, but wait until the process handles them. Its timers, its sending "
             "and its disk are on time",
    .example = "{at: 20s, for: 5s, busy: leader, delay: 300ms}",
    .words = "{busy} [handles|handle] messages late",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_LASTING,
    .aliases = aliases,
    .begin = inbox_begin_delay,
    .end = inbox_end_delay,
    .effects = FAULT_DEFERS,
    .noun = "busy period",
};
