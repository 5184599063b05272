#include "analysis/record/labels.h"

#include <string.h>

#include "sim/assert.h"
#include "sim/observe/metric_aliases.h"

const struct headline_metric headline_metrics[] = {
    {"failover_time.*", LABEL_FAILOVER_TIME, "from the loss of a leader to the next"},
    {"downtime.total", LABEL_DOWNTIME, "all time without a usable leader"},
    {"downtime.max", LABEL_LONGEST_OUTAGE, "the longest period of downtime"},
    {"write_outage.*", LABEL_WRITE_OUTAGE, "a period without a successful write"},
    {"availability", LABEL_AVAILABILITY, "share of the run with a usable leader"},
    {"leader_changes", LABEL_LEADER_CHANGES, "another node became the leader"},
    {"false_failovers", LABEL_FALSE_FAILOVERS, "of a healthy or briefly stalled leader"},
    {"storms", LABEL_STORMS, "series of ten or more election rounds"},
    {"split_brain", LABEL_SPLIT_BRAIN, "periods when two leaders could commit"},
    {"lost_writes", LABEL_LOST_WRITES, "acknowledged, and missing later"},
    {"safety_violations", "invariant violations", "liveness properties included"},
    {"messages_per_second", "messages per second", "heartbeats included"},
    {"messages_per_reelection", "messages per re-election", "heartbeats left out"},
    {NULL, NULL, NULL},
};

static struct phrase with_spaces(struct phrase words)
{
    for (char *gap = words.text; (gap = strchr(gap, '_')) != NULL;)
        *gap = ' ';
    return words;
}

struct phrase label_of_family(const struct metric_info *metric)
{
    return with_spaces(phrase_format("%s", metric_family_label(metric)));
}

struct phrase label_of_metric(const struct metric_info *metric)
{
    const struct metric_label label = metric_label_of(metric);
    return with_spaces(label.second == NULL ? phrase_format("%s", label.first)
                                            : phrase_format("%s %s", label.first, label.second));
}

const struct metric_value *metric_of_run(const struct run_result *result, const char *name)
{
    const uint32_t metric = metric_find(name, strlen(name));
    sim_assert(metric != UINT32_MAX);
    return &result->metrics[metric];
}
