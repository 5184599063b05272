/* Loss: the network loses messages for a while. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FIELD_NAMED("loss", struct fault_arguments, rate, FIELD_RATE, NULL,
                "probability that a message is lost; with `only`, it adds to all other losses",
                NULL),
    FAULT_LINKS,
    FAULT_ONLY,
};

static const char *const aliases[] = {"drop", "packet_loss", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    if (filters_begin(w, fault, FAULT_LOSES))
        return;
    conditions_set_loss(w, fault->number, fault->arguments->rate);
    conditions_limit(w, fault);
}

static void end(struct world *w, struct fault_instance *fault)
{
    if (!filters_end(w, fault))
        conditions_clear(w, fault->number);
}

const struct fault_kind loss_fault = {
    .name = "loss",
    .about = "the network loses each message with this probability; without `only`, it replaces "
             "`network.loss`",
    .example = "{at: 21s, for: 2s, loss: 30%}",
    .words = "{loss} of {messages} are lost",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_LASTING,
    .aliases = aliases,
    .in_chaos = true,
    .begin = begin,
    .end = end,
    .effects = FAULT_LOSES,
};
