/* Block: all messages from some nodes to others are lost. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FAULT_FROM,
    FAULT_TO,
    FIELD(struct fault_arguments, between, FIELD_PAIR, "",
          "instead of `from` and `to`: both directions between these two nodes or regions", NULL),
    FAULT_ONLY,
};

static const char *const aliases[] = {"clog", "cut", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    if (filters_begin(w, fault, FAULT_CUTS))
        return;
    connectivity_begin_cut(w, fault->number, &fault->from, &fault->to);
    if (fault->arguments->between.ends[0].count > 0)
        connectivity_begin_cut(w, fault->number, &fault->to, &fault->from);
}

static void end(struct world *w, struct fault_instance *fault)
{
    if (!filters_end(w, fault))
        connectivity_end_cut(w, fault->number);
}

const struct fault_kind block_fault = {
    .name = "block",
    .about = "drops all messages from some nodes to others, in one direction or in both",
    .example = "{at: 16s, for: 2s, block: {from: n1, to: n2}}",
    .words = "{messages} are dropped",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .value_is_map = true,
    .duration = FAULT_LASTING,
    .aliases = aliases,
    .in_chaos = true,
    .begin = begin,
    .end = end,
    .effects = FAULT_CUTS,
};
