/* Clock jump: somebody, or a time service, sets the wall clock. */
#include "sim/faults/fault.h"

static const struct field fields[] = {
    FAULT_TARGET("clock_jump", "the nodes whose wall clocks jump"),
    FIELD(struct fault_arguments, by, FIELD_SIGNED, NULL, "forward, or back when negative", NULL),
};

static const char *const aliases[] = {"bump", "clock_skew", NULL};

static void begin(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault)
        process_jump_clock(w, id, fault->arguments->by);
}

const struct fault_kind clock_jump_fault = {
    .name = "clock_jump",
    .about
    = "moves the wall clock of the targets; timers run on the monotonic clock and do not notice",
    .example = "{at: 25s, clock_jump: n2, by: -5s}",
    .words = "the wall [clock|clocks] of {clock_jump} [jumps|jump] by {by} (timers do not notice)",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_INSTANT,
    .aliases = aliases,
    .in_chaos = true,
    .begin = begin,
    .effects = FAULT_SKEWS,
    .noun = "clock jump",
};
