/* Which overlaps of leaders and which stale writes are split brain, and not only a handover. */
#ifndef CONCLAVE_SIM_SPLIT_BRAIN_H
#define CONCLAVE_SIM_SPLIT_BRAIN_H

#include "sim/result.h"
#include "sim/scenario.h"

/* Whether the overlap is longer than a handover, or a fault kept its leaders apart. */
bool split_brain_is_overlap(const struct scenario *scenario, const struct overlap_row *overlap);
/* Whether these writes are an incident of their own: they came later than a handover explains,
 * although the two leaders did not overlap. An old leader does so if it is paused between its check
 * and its write. The incident lasts from row->begin to row->end. */
bool split_brain_is_stale_write(const struct scenario *scenario, const struct run_result *result,
                                const struct stale_write_row *row);
/* The incidents of both kinds: the metric `split_brain`. */
uint32_t split_brain_count(const struct scenario *scenario, const struct run_result *result);

#endif
