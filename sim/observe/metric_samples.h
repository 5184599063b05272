/* The samples behind a family of metrics such as failover_time.*: one time for each failover,
 * election or outage. The metrics of a run and percentiles over several runs both use them. */
#ifndef CONCLAVE_SIM_METRIC_SAMPLES_H
#define CONCLAVE_SIM_METRIC_SAMPLES_H

#include "sim/metrics.h"

#ifdef __cplusplus
extern "C" {
#endif

/* Whether the election followed the loss of a leader. One with the trigger `timeout` did so only
 * if the leader hung; that the leader gave up first is not enough. */
bool election_is_failover(const struct election_row *e);
/* Whether the run ends during a failover, whose time is then an open sample. */
bool result_ends_in_failover(const struct run_result *r);

/* What one sample of the metric is: "failover", "outage". NULL if the metric has no samples, but
 * one value for each run, as counts and downtime.total do. */
const char *metric_sample_noun(const struct metric_info *metric);

/* `open`: the run ended first, so the time is a lower bound. */
typedef void metric_sample_visitor(void *context, sim_ns time, bool open);
/* Visits the run's samples in order. The metric must have a metric_sample_noun(). */
void metric_visit_samples(const struct metric_info *metric, const struct run_result *result,
                          metric_sample_visitor *visit, void *context);

#ifdef __cplusplus
}
#endif

#endif
