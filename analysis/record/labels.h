/* The headline metrics and their words. Text, plots and pages print one of these words only with
 * the value of its metric; any other value gets another word. tests/properties/agreement checks
 * that. */
#ifndef CONCLAVE_RECORD_LABELS_H
#define CONCLAVE_RECORD_LABELS_H

#include "analysis/base/phrase.h"

#define LABEL_FAILOVER_TIME "failover time"
#define LABEL_DOWNTIME "downtime"
#define LABEL_LONGEST_OUTAGE "longest outage"
#define LABEL_WRITE_OUTAGE "write outage"
#define LABEL_AVAILABILITY "availability"
#define LABEL_LEADER_CHANGES "leader changes"
#define LABEL_FALSE_FAILOVERS "false failovers"
#define LABEL_STORMS "storms"
#define LABEL_SPLIT_BRAIN "split brain"
#define LABEL_LOST_WRITES "lost writes"
#define LABEL_INVARIANTS "invariants"

struct headline_metric {
    const char *name; /* as users type it; "failover_time.*" stands for a family */
    const char *label;
    const char *about;
};
/* In the order of `list metrics`. A row without a name ends the table. */
extern const struct headline_metric headline_metrics[];

/* The words of any metric without its statistic: "failover time" for failover_time.p99, "outage"
 * for downtime.p99. */
struct phrase label_of_family(const struct metric_info *metric);
/* The words of any metric, for a row or a column: "failover time p99", "longest outage",
 * "downtime", "leader changes". No two metrics have the same. */
struct phrase label_of_metric(const struct metric_info *metric);

/* The run's value of the metric with this name, which must exist. */
const struct metric_value *metric_of_run(const struct run_result *result, const char *name);

#endif
