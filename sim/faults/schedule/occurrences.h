/* When a recurring fault or a stall can begin. Runs and descriptions of scenarios both ask here. */
#ifndef CONCLAVE_SIM_OCCURRENCES_H
#define CONCLAVE_SIM_OCCURRENCES_H

#include "sim/scenario.h"

/* No occurrence begins at this time or later, unless `at` names the end of the run. */
static inline sim_ns occurrences_end(const struct scenario *s, const struct fault_spec *f)
{
    return f->until > 0 && f->until < s->duration ? f->until : s->duration;
}

/* Whether the first occurrence waits for a gap from a distribution, whose mean is `at`. */
static inline bool occurrences_begin_after_drawn_gap(const struct fault_spec *f)
{
    return f->gaps != NULL && !f->has_first;
}

#endif
