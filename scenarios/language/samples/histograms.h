/* Reads histograms of Prometheus: the text of /metrics, and the JSON that a query returns. */
#ifndef CONCLAVE_LANGUAGE_HISTOGRAMS_H
#define CONCLAVE_LANGUAGE_HISTOGRAMS_H

#include "scenarios/language/samples/stalls.h"

/* The query whose answer is a histogram; %s is the name of the metric. */
#define HISTOGRAM_QUERY "save the text of /metrics, or the answer to the query `%s_bucket[1d:5m]`"

/* One value of one bucket, as the file has it. */
struct bucket_value {
    const char *metric;   /* without `_bucket`; "" if the query has dropped the name */
    const char *instance; /* the label; or "" */
    const char *labels;   /* all others, except `le` */
    struct slice bound, count;
    unsigned line;
    uint32_t owner; /* the caller can set it, to keep the values of two servers apart */
    uint32_t order;
    sim_ns upper;
};

struct bucket_values {
    struct bucket_value *list;
    uint32_t count, capacity;
};

/* Appends the values of all buckets in the text. The functions here return false after they have
 * set *error, whose `what` is NULL if there was no memory. */
bool buckets_read(struct arena *arena, struct slice text, struct bucket_values *into,
                  struct file_error *error);

struct bucket {
    sim_ns upper; /* SIM_FOREVER: `+Inf` */
    double count; /* of this bucket alone */
};

struct histogram {
    struct bucket *buckets; /* in the order of their bounds; the last one is `+Inf` */
    uint32_t count;
    uint32_t restarts; /* how often counters went down */
    double total;
    sim_ns median_min, median_max; /* the buckets of the medians of its series */
};

/* Adds up the series of the values, and reorders these. A series with one value counts since the
 * start of its server; one with several counts from the first to the last. A bound of 1 is `unit`.
 */
bool histogram_of(struct arena *arena, struct bucket_values *values, sim_ns unit,
                  struct histogram *into, struct file_error *error);

/* The unit that the name of a metric ends with; 0 if it has none. */
sim_ns metric_unit(const char *metric);

struct histogram_times {
    sim_ns *times; /* sorted */
    uint32_t count;
    const char *doubts[2]; /* sentences about what the times lack; each can be NULL */
};

/* Times with the same shares, spread over each bucket. Needs h->total > 0. False: no memory. */
bool histogram_times(struct arena *arena, const struct histogram *h, struct histogram_times *into);

#endif
