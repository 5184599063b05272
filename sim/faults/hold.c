/* Hold: messages from some nodes to others wait until the fault ends. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FAULT_FROM,
    FAULT_TO,
    FIELD(struct fault_arguments, between, FIELD_PAIR, "",
          "instead of `from` and `to`: both directions between these two nodes or regions", NULL),
    FAULT_ONLY,
};

static const char *const aliases[] = {"queue", "buffer", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    if (filters_begin(w, fault, FAULT_HOLDS))
        return;
    connectivity_begin_hold(w, fault->number, &fault->from, &fault->to);
    if (fault->arguments->between.ends[0].count > 0)
        connectivity_begin_hold(w, fault->number, &fault->to, &fault->from);
}

static void end(struct world *w, struct fault_instance *fault)
{
    if (!filters_end(w, fault))
        connectivity_end_hold(w, fault->number);
}

const struct fault_kind hold_fault = {
    .name = "hold",
    .about
    = "buffers messages from some nodes to others, and delivers them in order when the fault ends",
    .example = "{at: 18s, for: 1s, hold: {from: n1, to: n2}}",
    .words = "{messages} are held back",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .value_is_map = true,
    .duration = FAULT_LASTING,
    .aliases = aliases,
    .in_chaos = true,
    .begin = begin,
    .end = end,
    .effects = FAULT_HOLDS,
};
