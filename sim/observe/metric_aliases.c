#include "sim/observe/metric_aliases.h"

#include <string.h>

#include "sim/observe/metric_table.h"

#define METRIC_ENUM(id, ...) METRIC_##id,
enum metric { METRICS(METRIC_ENUM) METRIC_COUNT };

static const struct {
    const char *name;
    enum metric metric;
    bool is_printed; /* in place of the name in metric_infos */
} aliases[] = {
    {"leader_changes", METRIC_LEADER_MOVES, true},
    {"spurious_elections", METRIC_NEEDLESS_ELECTIONS, true},
    {"leader_overlaps", METRIC_SPLIT_BRAIN_EVENTS, true},
    {"leader_overlap_time", METRIC_SPLIT_BRAIN_TIME, true},
    {"election_time.median", METRIC_ELECTION_TIME_P50, false},
    {"reelection_time.median", METRIC_REELECTION_TIME_P50, false},
    {"detection_time.median", METRIC_DETECTION_TIME_P50, false},
    {"downtime.median", METRIC_DOWNTIME_P50, false},
    {"failover_time.median", METRIC_FAILOVER_TIME_P50, false},
    {"write_outage.median", METRIC_WRITE_OUTAGE_P50, false},
};

const char *metric_typed_name(uint32_t n)
{
    if (n < METRIC_COUNT)
        return metric_infos[n].name;
    return n - METRIC_COUNT < sizeof aliases / sizeof *aliases ? aliases[n - METRIC_COUNT].name
                                                               : NULL;
}

/* Commands look up dozens of metrics for each run, in one thread. So the lengths are constants. */
#define METRIC_NAME_LENGTH(id, name, ...) sizeof(name) - 1,
static const uint8_t name_lengths[] = {METRICS(METRIC_NAME_LENGTH)};

uint32_t metric_find(const char *name, size_t length)
{
    for (uint32_t i = 0; i < METRIC_COUNT; i++)
        if (name_lengths[i] == length && memcmp(metric_infos[i].name, name, length) == 0)
            return i;
    for (size_t i = 0; i < sizeof aliases / sizeof *aliases; i++)
        if (strlen(aliases[i].name) == length && memcmp(aliases[i].name, name, length) == 0)
            return (uint32_t) aliases[i].metric;
    return UINT32_MAX;
}

const char *metric_printed_name(const char *name)
{
    const uint32_t metric = metric_find(name, strlen(name));
    for (size_t i = 0; i < sizeof aliases / sizeof *aliases; i++)
        if (aliases[i].is_printed && (uint32_t) aliases[i].metric == metric)
            return aliases[i].name;
    return metric != UINT32_MAX ? metric_infos[metric].name : name;
}
