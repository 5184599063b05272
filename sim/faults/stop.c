/* Stop: a graceful shutdown, as by SIGTERM, and a kill if the process does not end in time. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FAULT_TARGET("stop", "the nodes that shut down"),
    FIELD(struct fault_arguments, grace, FIELD_DURATION, "10s",
          "time until a process that still runs is killed",
          "Kubernetes terminationGracePeriodSeconds, SIGTERM"),
};

static const char *const aliases[] = {"shutdown", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        process_stop(w, id, fault->arguments->grace);
}

const struct fault_kind stop_fault = {
    .name = "stop",
    .about = "the node shuts down and can hand over its leadership first. With `for`, it starts "
             "again after "
             "that time",
    .example = "{at: 27s, stop: leader}",
    .words = "{stop} [shuts|shut] down gracefully",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_EITHER,
    .aliases = aliases,
    .begin = begin,
    .end = process_release_targets,
    .effects = FAULT_SHUTS_DOWN,
};
