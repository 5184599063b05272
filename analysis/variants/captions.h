/* Metrics and settings in words, for axes, legends and the headings of tables. Texts that take an
 * arena live there. */
#ifndef CONCLAVE_VARIANTS_CAPTIONS_H
#define CONCLAVE_VARIANTS_CAPTIONS_H

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"

/* "Mean outage" for `downtime.mean`. */
struct phrase caption_metric(const struct metric_info *metric);
/* The shorter heading of its column in a list of variants. The count of false failovers has "per
 * run", because their estimated rate can stand beside it. */
struct phrase caption_column(const struct metric_info *metric);
/* "Packet loss" for `network.loss`; "Length of fault 1" for `faults.0.for`. */
const char *caption_key(struct arena *arena, const char *key);
/* The unit of a plain number in a shipped system's setting, such as "ms"; or "". */
const char *caption_plain_unit(struct arena *arena, const char *key);
/* "loss" for `network.loss`; the key itself if it has no such word. */
const char *caption_noun(const char *key);
/* "5 nodes" for `cluster.nodes` and "5", and "KEY=VALUES" if the key has no such words. `values`
 * can be several, as in "3 to 9". */
const char *caption_setting(struct arena *arena, const char *key, const char *values);
/* The name of a variant with its settings in such words: "raft, 5 nodes". */
const char *caption_variant(struct arena *arena, const char *name);
/* For pictures, which show no keys: as caption_setting(), but any setting gets words, such as
 * "PreVote on" and "election timeout 150–300 ms". */
const char *caption_in_words(struct arena *arena, const char *key, const char *values);
/* "Raft" for `raft`, and "ZooKeeper" for the system `zookeeper`. Any other name stays. */
const char *caption_algorithm(struct arena *arena, const char *name);
/* For a part of a name that is no setting: "Bully with majority", "1 ms latency". */
const char *caption_name(struct arena *arena, const char *name);
/* "failover time p90 < 1 s" for `failover_time.p90 < 1s`. */
const char *caption_objective(struct arena *arena, const char *text);
/* Only the values: "on" for "true", and "150–300 ms" for "150ms..300ms". */
const char *caption_values(struct arena *arena, const char *values);

/* Multiply values in the base unit by `factor` to get them in this unit. */
struct caption_unit {
    double factor;
    const char *name; /* "ms" or "%"; "" for counts, and for rates, whose captions name the unit */
};
/* The unit that suits values up to `largest`. */
struct caption_unit caption_unit(enum metric_unit unit, double largest);
/* "Mean outage (ms)" */
const char *caption_with_unit(struct arena *arena, const char *words, struct caption_unit unit);
/* A value, given in the base unit, as a bare number in this unit, with about three digits. */
struct phrase caption_number(double value, struct caption_unit unit);

/* A sentence for readers who could misread the metric's values; or NULL. */
const char *caption_remark(const struct metric_info *metric);

#endif
