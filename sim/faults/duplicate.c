/* Duplicate: the network delivers messages twice for a while. */
#include "sim/engine/world_state.h"
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FIELD_NAMED("duplicate", struct fault_arguments, rate, FIELD_RATE, NULL,
                "probability that a message arrives twice", NULL),
    FAULT_LINKS,
};

static void begin(struct world *w, struct fault_instance *fault)
{
    if (w->connections != NULL)
        schedule_miss(w, MISS_TCP);
    conditions_set_duplicate(w, fault->number, fault->arguments->rate);
    conditions_limit(w, fault);
}

static void end(struct world *w, struct fault_instance *fault)
{
    conditions_clear(w, fault->number);
}

const struct fault_kind duplicate_fault = {
    .name = "duplicate",
    .about = "each message arrives twice with this probability",
    .example = "{at: 21s, for: 2s, duplicate: 10%}",
    .words = "{duplicate} of {messages} arrive twice",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_LASTING,
    .in_chaos = true,
    .begin = begin,
    .end = end,
    .noun = "duplication",
};
