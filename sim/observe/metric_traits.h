/* What each metric declares in sim/observe/metric_table.h, so that no code parses its name. All
 * constants are bits, so one struct can also describe all metrics of a goal. Each `metric` must
 * point into metric_infos. */
#ifndef CONCLAVE_SIM_METRIC_TRAITS_H
#define CONCLAVE_SIM_METRIC_TRAITS_H

#include "sim/metrics.h"

/* The metrics of a family are statistics of the same times. */
enum metric_family {
    FAMILY_ELECTION_TIME = 1 << 0,
    FAMILY_REELECTION_TIME = 1 << 1,
    FAMILY_DETECTION_TIME = 1 << 2,
    FAMILY_DOWNTIME = 1 << 3,
    FAMILY_FAILOVER_TIME = 1 << 4,
    FAMILY_WRITE_OUTAGE = 1 << 5,
};

enum metric_statistic {
    STATISTIC_MEAN = 1 << 0,
    STATISTIC_P50 = 1 << 1,
    STATISTIC_P90 = 1 << 2,
    STATISTIC_P95 = 1 << 3,
    STATISTIC_P99 = 1 << 4,
    STATISTIC_MAX = 1 << 5,
    STATISTIC_TOTAL = 1 << 6,
    STATISTIC_PERCENTILES = STATISTIC_P50 | STATISTIC_P90 | STATISTIC_P95 | STATISTIC_P99,
    STATISTIC_OF_SAMPLES = STATISTIC_MEAN | STATISTIC_PERCENTILES | STATISTIC_MAX,
};

/* The problem that a metric is about. Each metric has exactly one. */
enum metric_subject {
    ABOUT_VIOLATIONS = 1 << 0,
    ABOUT_SPLIT_BRAIN = 1 << 1,
    ABOUT_STALE_OWNERS = 1 << 2, /* stale writes, and two holders of a lock */
    ABOUT_LOST_WRITES = 1 << 3,
    ABOUT_START = 1 << 4,
    ABOUT_FAILOVER = 1 << 5,
    ABOUT_AGREEMENT = 1 << 6,
    ABOUT_WRITE_OUTAGES = 1 << 7,
    ABOUT_ANY_OUTAGE = 1 << 8, /* the start included */
    ABOUT_OUTAGES = 1 << 9,
    ABOUT_STUCK_CLUSTER = 1 << 10,
    ABOUT_MESSAGES = 1 << 11,
    ABOUT_STORMS = 1 << 12,
    ABOUT_SPURIOUS_ELECTIONS = 1 << 13,
    ABOUT_LEADER_CHANGES = 1 << 14,
    ABOUT_SPLIT_VOTES = 1 << 15,
    ABOUT_ELECTIONS = 1 << 16,
    ABOUT_TERMS = 1 << 17,
    ABOUT_CANDIDACIES = 1 << 18,
    ABOUT_STEPS = 1 << 19,
    ABOUT_OTHER = 1 << 20,
    ABOUT_FALSE_FAILOVERS = 1 << 21,
    ABOUT_SAFETY = ABOUT_VIOLATIONS | ABOUT_SPLIT_BRAIN | ABOUT_STALE_OWNERS | ABOUT_LOST_WRITES,
    ABOUT_ANY_ELECTIONS = ABOUT_FALSE_FAILOVERS | ABOUT_SPURIOUS_ELECTIONS | ABOUT_ELECTIONS,
};

/* A metric has no value without what it needs. */
enum metric_flag {
    METRIC_IS_QUOTIENT = 1 << 0,            /* does not grow with the length of a run */
    METRIC_SUMS_TIME = 1 << 1,              /* can have an error budget */
    METRIC_SUMS_OUTAGES = 1 << 2,           /* grows without end in a cluster that stays down */
    METRIC_IS_AVAILABILITY = 1 << 3,        /* a share of the whole run, `settle` included */
    METRIC_GAINS_FROM_SPLIT_BRAIN = 1 << 4, /* a second leader improves it */
    METRIC_MIXES_ELECTIONS = 1 << 5,        /* pools elections with different triggers */
    METRIC_OF_WRITES = 1 << 6,              /* counts or times writes */
    METRIC_TESTS_WORKLOAD = 1 << 7,         /* a goal on it tests the workload's writes */
    METRIC_NEEDS_ELECTION = 1 << 8,         /* one after the start */
    METRIC_NEEDS_LOAD = 1 << 9,             /* a workload or a client */
    METRIC_NEEDS_CLIENT = 1 << 10,          /* that of a server file */
    METRIC_NEEDS_READ_BACK = 1 << 11,       /* `settle`, if there is such a client */
    METRIC_NEEDS_LOG = 1 << 12,             /* an algorithm that replicates writes */
    METRIC_NEEDS_LOCK = 1 << 13,            /* the workload `lock` */
    METRIC_NEEDS_HEALING = 1 << 14,         /* `settle`, or a fault that ends */
    METRIC_NEEDS_REGIONS = 1 << 15,         /* two or more */
    METRIC_NEEDS_HICCUPS = 1 << 16,         /* an entry of `hiccups` */
    METRIC_NEEDS_CONVERGENCE = 1 << 17,     /* see convergence_applies() */
    METRIC_NEEDS_ROUNDS = 1 << 18,          /* see convergence_round_time() */
    METRIC_IS_PROGNOSIS = 1 << 19,          /* only a longer run can give it a value */
};

struct metric_traits {
    unsigned family, statistic; /* both are 0 for a metric without a family */
    unsigned subject, flags;
};

struct metric_traits metric_traits_of(const struct metric_info *metric);
/* Adds the metric's traits to a union of traits. */
void metric_traits_add(struct metric_traits *all, const struct metric_info *metric);
/* The union over all metrics that the text names, also by an alias. */
struct metric_traits metric_traits_in(const char *text);
/* Whether the text names a metric with this metric_stem(). */
bool metric_stem_is_in(const char *text, const char *stem);

/* Whether the metric has any of these bits. */
bool metric_has_flag(const struct metric_info *metric, unsigned flags);
bool metric_has_family(const struct metric_info *metric, unsigned families);
bool metric_has_statistic(const struct metric_info *metric, unsigned statistics);

/* The name of its family, such as "downtime". Without a family, its own name. */
const char *metric_stem(const struct metric_info *metric);
/* "p99", "mean". NULL without a family. */
const char *metric_statistic_name(const struct metric_info *metric);
/* 99 for p99. 0 if the metric is not a percentile. */
unsigned metric_percentile(const struct metric_info *metric);

#endif
