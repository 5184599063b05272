/* Other names that metric_find() accepts: `.median` for `.p50`, and the labels that tables print.
 * JSON, CSV and the table `metric` have only the names of metric_infos. */
#ifndef CONCLAVE_SIM_METRIC_ALIASES_H
#define CONCLAVE_SIM_METRIC_ALIASES_H

#include "sim/metrics.h"

/* The n-th name that users can type: those of metric_infos, then the others, then NULL. */
const char *metric_typed_name(uint32_t n);

/* The words for a metric in a table. They are printed with a space between the parts, and for each
 * underscore. `second` can be NULL. No two metrics have the same label. */
struct metric_label {
    const char *first, *second;
};
struct metric_label metric_label_of(const struct metric_info *metric);
/* What follows the label in the heading of a comparison, with its leading space; or "". A name may
 * have it, too. */
const char *metric_qualifier(const struct metric_info *metric);
/* The words without the statistic: "outage" for downtime.p99. */
const char *metric_family_label(const struct metric_info *metric);

/* The metric with the longest name or label at the beginning of `text`, or UINT32_MAX. Sets *used
 * to the length of that name, or else of the first word. A label may have `_` or `.` for a space.
 * So the bare word `downtime` is downtime.total. */
uint32_t metric_find_at(const char *text, size_t length, size_t *used);

#endif
