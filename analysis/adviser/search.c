#include "analysis/adviser/search.h"

#include <math.h>

#include "analysis/adviser/listed_nodes.h"
#include "analysis/adviser/testbed/crash.h"
#include "sim/assert.h"
#include "sim/cluster/times.h"

#define VERDICT_KEY(name, key) key,
const char *const advice_verdict_keys[] = {VERDICTS(VERDICT_KEY)};

const struct trial_result *candidate_result(const struct candidate *candidate, unsigned trial)
{
    static const struct trial_result none;
    const struct trial_result *first = candidate->results[trial][0],
                              *fresh = candidate->results[trial][1];
    if (fresh != NULL && fresh->problems.runs > 0)
        return fresh;
    return first != NULL ? first : &none;
}

bool candidate_has_depth(const struct candidate *candidate, unsigned trial, enum depth depth)
{
    const struct trial_result *first = candidate->results[trial][0],
                              *fresh = candidate->results[trial][1];
    return (first != NULL && first->depth >= depth) || (depth == DEPTH_VERIFY && fresh != NULL);
}

double candidate_failover(const struct candidate *candidate)
{
    return candidate->crash != NULL && crash_is_known(candidate->crash) ? candidate->crash->median
                                                                        : (double) NAN;
}

double candidate_preferred(const struct advice_search *search, const struct candidate *candidate)
{
    if (search->request.preferred == NULL)
        return NAN;
    return result_mean(candidate_result(candidate, search->preferred_trial),
                       search->request.preferred);
}

bool search_fill(struct advice_search *search, struct candidate *candidate, unsigned trial,
                 enum depth depth, struct failure *failure)
{
    sim_assert(trial < search->trial_count);
    if (candidate->is_refused || candidate_has_depth(candidate, trial, depth))
        return true;
    struct scenario *s = change_apply(search->bench.scenario, &candidate->changes);
    candidate->is_refused = s == NULL;
    if (s == NULL)
        return true;
    struct trial_result **result = &candidate->results[trial][depth == DEPTH_VERIFY];
    if (*result == NULL)
        *result = result_create(&search->bench);
    candidate->pace.timeout = times_timeout(s);
    candidate->pace.size
        = search->bench.ranges.count > 0 ? value_ranges_timeout(&search->bench.ranges, s) : 0;
    (*result)->depth = depth;
    struct result_job job
        = {&search->bench, s, &candidate->pace, *result, depth, .failure = failure};
    job.alter = candidate->completes_lists ? listed_nodes_complete : NULL;
    job.alter_context = &search->bench;
    const bool good = search->trials[trial].measure(&job, &search->trials[trial]);
    scenario_free(s);
    return good;
}

unsigned search_add_trial(struct advice_search *search, const struct trial *trial)
{
    if (search->trial_count == TRIALS_MAX)
        return TRIALS_MAX;
    search->trials[search->trial_count] = *trial;
    return search->trial_count++;
}

unsigned search_candidates_tried(const struct advice_search *search)
{
    unsigned count = 0;
    for (const struct candidate *candidate = search->present->next; candidate != NULL;
         candidate = candidate->next)
        count += candidate->is_tried && !candidate->is_refused;
    return count;
}
