/* The incidents of split brain in a finished run. handover.h has the rule. */
#ifndef CONCLAVE_SIM_SPLIT_BRAIN_H
#define CONCLAVE_SIM_SPLIT_BRAIN_H

#include "sim/result.h"

/* Whether these writes are an incident of their own: they came later than a handover explains,
 * although the two leaders did not overlap. An old leader does so if it is paused between its check
 * and its write. The incident lasts from row->begin to row->end. */
bool split_brain_is_stale_write(const struct run_result *result, const struct stale_write_row *row);
/* These incidents, and the overlaps that are split brain: the metric `split_brain`. */
uint32_t split_brain_count(const struct run_result *result);

#endif
