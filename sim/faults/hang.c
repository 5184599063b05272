/* Hang: the work of a node stops, while its part in the election goes on. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FAULT_TARGET("hang", "the members whose work stops"),
};

static const char *const aliases[] = {"deadlock", "zombie", NULL};

const struct fault_kind hang_fault = {
    .name = "hang",
    .about = "the node does no work, but still votes, wins and renews its lease. Its local health "
             "check fails. The end of its process ends the hang, but a step-down does not",
    .example = "{at: 20s, for: 5s, hang: leader}",
    .words = "the work of {hang} hangs",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_LASTING,
    .aliases = aliases,
    .begin = health_begin_hang,
    .end = health_end_hang,
    .effects = FAULT_HANGS,
};
