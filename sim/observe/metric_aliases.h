/* Other names that metric_find() accepts. Databases and JSON have only those of metric_infos. */
#ifndef CONCLAVE_SIM_METRIC_ALIASES_H
#define CONCLAVE_SIM_METRIC_ALIASES_H

#include "sim/metrics.h"

/* The n-th name that users can type: those of metric_infos, then the others, then NULL. */
const char *metric_typed_name(uint32_t n);

/* The one name that text for people has for the metric with this name: "leader_changes" for
 * "leader_moves". metric_find() accepts it. Any other text is returned as it is. */
const char *metric_printed_name(const char *name);

#endif
