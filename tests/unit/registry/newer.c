/* The registry of a later version: it replaces sim/faults/registry.c in this program. */
#include "tests/unit/registry/newer.h"

static const struct field fields[] = {FAULT_TARGET("surge", "the nodes that restart")};

static void begin(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        process_restart(w, id);
}

#define NEWER(name_, in_chaos_)                                                                    \
    {                                                                                              \
        .name = name_, .about = "for a test", .example = "{at: 10s, " name_ ": n1}",               \
        .fields = fields, .field_count = 1, .duration = FAULT_INSTANT, .in_chaos = in_chaos_,      \
        .begin = begin                                                                             \
    }
const struct fault_kind surge_fault = NEWER("surge", true);
const struct fault_kind quake_fault = NEWER("quake", false);

/* The program's own list, under another name. */
#define fault_kinds shorter_fault_kinds
#include "sim/faults/registry.c"
#undef fault_kinds

const struct fault_kind *const fault_kinds[] = {&surge_fault, &quake_fault, FAULTS(ENTRY) NULL};
