#include "sim/faults/schedule/severity.h"

#include "sim/base/fixed.h"
#include "sim/cluster/times.h"

#define ABSENCES                                                                                   \
    (FAULT_CUTS | FAULT_HOLDS | FAULT_STALLS | FAULT_PAUSES | FAULT_SICKENS | FAULT_HANGS)

enum fault_nature severity_nature(const struct fault_spec *fault)
{
    const struct fault_kind *kind = fault_kinds[fault->kind];
    if ((kind->effects & ABSENCES) != 0)
        return NATURE_ABSENCE;
    if ((kind->effects & FAULT_LOSES) != 0)
        return fault->arguments.rate >= FIXED_ONE ? NATURE_ABSENCE : NATURE_DEGRADATION;
    if ((kind->effects & FAULT_DEFERS) != 0 && fault->arguments.number > 0)
        return NATURE_DEGRADATION;           /* only the first few messages wait */
    if ((kind->effects & FAULT_DEFERS) != 0) /* without a delay, messages wait until the end */
        return distribution_upper(&fault->arguments.latency) == 0 ? NATURE_ABSENCE
                                                                  : NATURE_DEGRADATION;
    if ((kind->effects & (FAULT_ADJUSTS | FAULT_STARTS)) != 0
        && (kind->effects & FAULT_CRASHES) == 0)
        return NATURE_ADJUSTMENT;
    return kind->duration == FAULT_LASTING ? NATURE_DEGRADATION : NATURE_FAILURE;
}

sim_ns severity_line(const struct scenario *s)
{
    return sim_add(times_failure_timeout(s), STALL_GRACE);
}

/* Otherwise the short end of `for: 10s..60s` would call for a timeout that waits out all of it. */
static bool is_range_of_failures(struct sim_range lengths, sim_ns line)
{
    return lengths.min >= STALL_GRACE && lengths.min + (lengths.max - lengths.min) / 2 >= line;
}

bool severity_is_failure(const struct scenario *s, const struct fault_spec *fault, sim_ns length)
{
    const enum fault_nature nature = severity_nature(fault);
    if (nature != NATURE_ABSENCE)
        return nature == NATURE_FAILURE;
    if (length < STALL_GRACE)
        return false;
    const sim_ns line = severity_line(s);
    return length >= line || is_range_of_failures(fault->lasting, line);
}
