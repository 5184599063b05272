/* Rolling restart: an operator restarts nodes one after the other, as for an upgrade. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FAULT_TARGET("rolling_restart", "the nodes that restart, in this order"),
    FIELD(struct fault_arguments, pause_between, FIELD_DURATION, "10s",
          "time from the start of one node until the next node stops", NULL),
    FIELD(struct fault_arguments, grace, FIELD_DURATION, "10s",
          "time until a process that still runs is killed",
          "Kubernetes terminationGracePeriodSeconds, SIGTERM"),
};

static const char *const aliases[] = {"rolling_upgrade", "rolling_update", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        process_stop(w, id, fault->arguments->grace);
}

const struct fault_kind rolling_restart_fault = {
    .name = "rolling_restart",
    .about = "stops the nodes one after the other, as `stop` does. Each node starts again when "
             "`for` has passed since its stop, and its shutdown is over",
    .example = "{at: 28s, rolling_restart: all, for: 3s, pause_between: 5s}",
    .words = "{rolling_restart} [restarts|restart in turn, with {pause_between} between them]",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_ONE_BY_ONE,
    .aliases = aliases,
    .begin = begin,
    .end = process_release_targets,
    .effects = FAULT_SHUTS_DOWN,
    .noun = "rolling restart",
};
