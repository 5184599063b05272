/* What the files behind rule.h share. */
#ifndef CONCLAVE_ADVISER_RULE_PARTS_H
#define CONCLAVE_ADVISER_RULE_PARTS_H

#include <string.h>

#include "analysis/adviser/rule.h"
#include "analysis/statistics/estimate.h"

#define EACH_FINDING(f, search)                                                                    \
    for (const struct finding *f = (search)->findings;                                             \
         f < (search)->findings + (search)->finding_count; f++)

static inline uint64_t bit_of(const struct advice_search *search, const struct finding *f)
{
    return FINDING_BIT(f - search->findings);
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

static inline struct count present_count(const struct advice_search *search,
                                         const struct finding *f)
{
    return rule_count(search, search->present, f->trial, f->symptom);
}

/* The candidate, or its control if the faults miss its leader or its new nodes. */
static inline const struct candidate *with_same_faults(const struct candidate *candidate)
{
    if (candidate->controls[CONTROL_LEADER] != NULL)
        candidate = candidate->controls[CONTROL_LEADER];
    const struct candidate *listed = candidate->controls[CONTROL_LISTS];
    return listed != NULL ? listed : candidate;
}

static inline bool fails(const struct advice_search *search, const struct candidate *candidate,
                         unsigned trial, unsigned symptom)
{
    return rule_is_failing(&search->bench.symptoms.all[symptom],
                           rule_count(search, candidate, trial, symptom));
}

/* The same, or that control fails. */
static inline bool fails_with_same_faults(const struct advice_search *search,
                                          const struct candidate *candidate, unsigned trial,
                                          unsigned symptom)
{
    return fails(search, candidate, trial, symptom)
           || fails(search, with_same_faults(candidate), trial, symptom);
}

static inline double mean_of(const struct candidate *candidate, unsigned trial, const char *metric)
{
    return result_mean(candidate_result(candidate, trial),
                       &metric_infos[metric_find(metric, strlen(metric))]);
}

/* Whether so few runs have a symptom that it may be luck. */
bool rule_is_too_rare(struct count count);

/* Whether the user's goals replace the adviser's own limit on this symptom. */
bool rule_is_accepted(const struct advice_search *search, unsigned trial, unsigned symptom);

/* Whether a candidate is out if it adds the symptom. */
bool rule_is_forbidden(const struct advice_search *search, unsigned symptom);

/* Whether the candidate takes the timeout out of its sensible range, and --vary has not asked. */
bool rule_leaves_range(const struct advice_search *search, const struct candidate *candidate);

/* Whether the symptom counts against the candidate if the leader crashes during the faults. */
bool rule_counts_meanwhile(const struct advice_search *search, const struct candidate *candidate,
                           unsigned symptom);

#endif
