#include "analysis/record/labels.h"

#include <string.h>

#include "sim/assert.h"
#include "sim/observe/metric_aliases.h"
#include "sim/observe/metric_traits.h"

const struct headline_metric headline_metrics[] = {
    {"failover_time.*", LABEL_FAILOVER_TIME, "from the loss of a leader to the next"},
    {"downtime.total", LABEL_DOWNTIME, "all time without a usable leader"},
    {"downtime.max", LABEL_LONGEST_OUTAGE, "the longest period of downtime"},
    {"write_outage.*", LABEL_WRITE_OUTAGE, "a period without a successful write"},
    {"availability", LABEL_AVAILABILITY, "share of the run with a usable leader"},
    {"leader_changes", LABEL_LEADER_CHANGES, "another node became the leader"},
    {"spurious_elections", LABEL_SPURIOUS_ELECTIONS, "they deposed a healthy leader"},
    {"elections_without_crash", LABEL_ELECTIONS_WITHOUT_CRASH,
     "after a timeout, pause or partition"},
    {"storms", LABEL_STORMS, "series of ten or more election rounds"},
    {"split_brain", LABEL_SPLIT_BRAIN, "periods when two leaders could commit"},
    {"lost_writes", LABEL_LOST_WRITES, "acknowledged, and missing later"},
    {"safety_violations", "invariant violations", "liveness properties included"},
    {"messages_per_second", "messages per second", "heartbeats included"},
    {"messages_per_reelection", "messages per re-election", "heartbeats left out"},
    {NULL, NULL, NULL},
};

/* The other metrics and families whose names are not their words. */
static const struct {
    const char *name, *label;
} others[] = {
    {"downtime", "outage"},
    {"reelection_time", "re-election time"},
    {"split_votes", "failed rounds"},
    {"effective_split_brain_time", "split brain and handover overlaps"},
    {"needless_candidacies", "candidacies in vain"},
    {"double_grant_time", "time with two lock holders"},
};

/* The headline word of exactly this metric, or NULL. */
static const char *own_label(const struct metric_info *metric)
{
    for (const struct headline_metric *h = headline_metrics; h->name != NULL; h++)
        if (metric_find(h->name, strlen(h->name)) == (uint32_t) (metric - metric_infos))
            return h->label;
    return NULL;
}

struct phrase label_of_family(const struct metric_info *metric)
{
    struct phrase name = phrase_format("%s", metric_printed_name(metric_stem(metric)));
    const struct phrase pattern = phrase_format("%s.*", name.text);
    for (size_t i = 0; i < sizeof others / sizeof *others; i++)
        if (strcmp(others[i].name, name.text) == 0)
            return phrase_format("%s", others[i].label);
    for (const struct headline_metric *h = headline_metrics; h->name != NULL; h++)
        if (strcmp(h->name, pattern.text) == 0)
            return phrase_format("%s", h->label);
    const char *own = own_label(metric);
    if (own != NULL)
        return phrase_format("%s", own);
    for (char *gap = name.text; (gap = strchr(gap, '_')) != NULL;)
        *gap = ' ';
    return name;
}

struct phrase label_of_metric(const struct metric_info *metric)
{
    const char *own = own_label(metric), *statistic = metric_statistic_name(metric);
    if (own != NULL)
        return phrase_format("%s", own);
    const struct phrase family = label_of_family(metric);
    if (statistic == NULL)
        return family;
    if (metric_has_statistic(metric, STATISTIC_PERCENTILES))
        return phrase_format("%s %s", family.text, statistic);
    return phrase_format(
        "%s %s", metric_has_statistic(metric, STATISTIC_MAX) ? "longest" : statistic, family.text);
}

const struct metric_value *metric_of_run(const struct run_result *result, const char *name)
{
    const uint32_t metric = metric_find(name, strlen(name));
    sim_assert(metric != UINT32_MAX);
    return &result->metrics[metric];
}
