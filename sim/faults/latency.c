/* Latency: messages take another time for a while. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FIELD(struct fault_arguments, latency, FIELD_DISTRIBUTION, NULL,
          "time that a message takes in one direction", NULL),
    FAULT_LINKS,
};

static const char *const aliases[] = {"delay", "lag", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    conditions_set_latency(w, fault->number, &fault->arguments->latency);
    conditions_limit(w, fault);
}

static void end(struct world *w, struct fault_instance *fault)
{
    conditions_clear(w, fault->number);
}

const struct fault_kind latency_fault = {
    .name = "latency",
    .about = "each message takes this time, whatever `network.latency` says",
    .example = "{at: 21s, for: 2s, latency: \"uniform(100ms, 300ms)\"}",
    .words = "{messages} take {latency}",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_LASTING,
    .aliases = aliases,
    .in_chaos = true,
    .begin = begin,
    .end = end,
    .effects = FAULT_DELAYS,
};
