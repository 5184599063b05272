/* What the files behind rule.h share. */
#ifndef CONCLAVE_ADVISER_RULE_PARTS_H
#define CONCLAVE_ADVISER_RULE_PARTS_H

#include <string.h>

#include "analysis/adviser/rule.h"
#include "analysis/statistics/estimate.h"

#define EACH_FINDING(f, t)                                                                         \
    for (const struct finding *f = (t)->findings; f < (t)->findings + (t)->finding_count; f++)

static inline uint64_t bit_of(const struct advice_table *t, const struct finding *f)
{
    return FINDING_BIT(f - t->findings);
}

static inline double share_of(uint64_t hits, struct count count)
{
    return count.runs > 0 ? (double) hits / (double) count.runs : 0;
}

/* Whether the first share of runs is significantly larger. Both counts must have runs. */
static inline bool is_clearly_more(uint64_t hits, struct count count, uint64_t other_hits,
                                   struct count other)
{
    return estimate_share(hits, count.runs, Z_FIXED).low
           > estimate_share(other_hits, other.runs, Z_FIXED).high;
}

static inline struct count present_count(const struct advice_table *t, const struct finding *f)
{
    return rule_count(t, t->present, f->column, f->symptom);
}

/* The candidate, or its control if the faults miss its leader or its new nodes. */
static inline const struct candidate *with_same_faults(const struct candidate *candidate)
{
    if (candidate->controls[CONTROL_LEADER] != NULL)
        candidate = candidate->controls[CONTROL_LEADER];
    const struct candidate *listed = candidate->controls[CONTROL_LISTS];
    return listed != NULL ? listed : candidate;
}

static inline bool fails(const struct advice_table *t, const struct candidate *candidate,
                         unsigned column, unsigned symptom)
{
    return rule_is_failing(&t->bench.symptoms.all[symptom],
                           rule_count(t, candidate, column, symptom));
}

/* The same, or that control fails. */
static inline bool fails_with_same_faults(const struct advice_table *t,
                                          const struct candidate *candidate, unsigned column,
                                          unsigned symptom)
{
    return fails(t, candidate, column, symptom)
           || fails(t, with_same_faults(candidate), column, symptom);
}

static inline double mean_of(const struct candidate *candidate, unsigned column, const char *metric)
{
    return cell_mean(candidate_cell(candidate, column),
                     &metric_infos[metric_find(metric, strlen(metric))]);
}

/* Whether a candidate is out if it adds the symptom. */
bool rule_is_forbidden(const struct advice_table *table, unsigned symptom);

/* Whether the candidate takes the timeout out of its sensible range, and --vary has not asked. */
bool rule_leaves_range(const struct advice_table *table, const struct candidate *candidate);

/* Whether the symptom counts against the candidate if the leader crashes during the faults. */
bool rule_counts_meanwhile(const struct advice_table *table, const struct candidate *candidate,
                           unsigned symptom);

#endif
