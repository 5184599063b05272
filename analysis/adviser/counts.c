/* The part of rule.h that reads a result: how many runs have a symptom, and whether that
 * matters. */
#include <math.h>

#include "analysis/adviser/rule_parts.h"
#include "analysis/adviser/thresholds.h"
#include "sim/assert.h"

static struct count count_in(const struct trial_result *result, unsigned symptom)
{
    const struct count count = result != NULL ? result->counts[symptom] : (struct count){0};
    sim_assert(count.failing <= count.runs);
    return count;
}

/* Aim: the timeout does not depend on the duration. Long runs may have what the limit allows. */
static bool is_within_limit(const struct advice_search *search, const struct trial_result *result,
                            struct count count)
{
    const double days = result->seconds * (double) SECOND / (double) DAY;
    const uint64_t all = (uint64_t) round(count.amount * (double) count.runs);
    return count.failing > 0 && days > 0
           && estimate_poisson(all, days).low <= search->bench.limit.per_day;
}

struct count rule_count(const struct advice_search *search, const struct candidate *candidate,
                        unsigned trial, unsigned symptom)
{
    const struct symptom *s = &search->bench.symptoms.all[symptom];
    const struct count first = count_in(candidate->results[trial][0], symptom);
    const struct count fresh = count_in(candidate->results[trial][1], symptom);
    const bool is_objective = s->goal != NULL && s->goal->kind == USER_OBJECTIVE;
    const bool has_witness = symptom_is_strict(s) && !is_objective && first.failing > 0;
    struct count count = fresh.runs == 0 || (has_witness && fresh.failing == 0) ? first : fresh;
    if (symptom == SYMPTOM_FALSE_FAILOVERS && trial == TRIAL_WRITTEN
        && is_within_limit(search, candidate_result(candidate, trial), count))
        count.failing = 0;
    return count;
}

static struct goal_result goal_result_in(const struct advice_search *search,
                                         const struct candidate *candidate, unsigned trial,
                                         unsigned goal)
{
    const struct count count = rule_count(search, candidate, trial, SYMPTOM_FIRST_GOAL + goal);
    const struct trial_result *result = candidate_result(candidate, trial);
    if (count.runs == 0)
        return (struct goal_result){0};
    /* rule_count() prefers the first runs if only they have the problem. */
    const struct trial_result *first = candidate->results[trial][0];
    const bool is_of_first = first != NULL && count.runs != result->goals.runs;
    return goal_sample_result(is_of_first ? &first->goals : &result->goals, goal);
}

struct goal_result rule_goal_result(const struct advice_search *search,
                                    const struct candidate *candidate, unsigned goal,
                                    unsigned *trial)
{
    const struct goal_result written = goal_result_in(search, candidate, TRIAL_WRITTEN, goal);
    const struct goal_result crash = goal_result_in(search, candidate, TRIAL_CRASH, goal);
    const bool is_empty = written.measured == 0 || written.state == GOAL_UNTESTED;
    const bool is_closer = written.state == GOAL_HOLDS && crash.margin < written.margin;
    const bool says_more
        = crash.state == GOAL_FAILS || ((is_empty || is_closer) && crash.measured > 0);
    *trial = written.state != GOAL_FAILS && says_more ? TRIAL_CRASH : TRIAL_WRITTEN;
    return *trial == TRIAL_CRASH ? crash : written;
}

const char *rule_why_unmeasured(const struct advice_search *search,
                                const struct candidate *candidate, unsigned goal)
{
    const struct goal_result written = goal_result_in(search, candidate, TRIAL_WRITTEN, goal);
    const struct goal_result crash = goal_result_in(search, candidate, TRIAL_CRASH, goal);
    const struct user_goal *g = &search->bench.symptoms.goals.all[goal];
    if (written.state != GOAL_UNTESTED)
        return NULL;
    if (g->obstacle != NULL)
        return g->obstacle;
    const struct objective_verdicts *judged
        = &candidate_result(candidate, TRIAL_WRITTEN)->goals.verdicts;
    if (user_goal_limits_rate(&search->bench.symptoms.goals, g) && g->index < judged->count)
        return judged->all[g->index].obstacle;
    const bool has_other_trials = crash.state != GOAL_UNTESTED || g->is_surveyed;
    return written.runs == 0 || has_other_trials ? NULL : "no run had anything to measure";
}

bool rule_measures_goals(const struct advice_search *search)
{
    for (unsigned i = 0; i < search->bench.symptoms.goals.count; i++)
        if (rule_why_unmeasured(search, search->present, i) != NULL)
            return false;
    return true;
}

/* Aim: luck neither fixes a problem, nor decides between two candidates. */
bool rule_is_too_rare(struct count count)
{
    return count.failing < EVIDENCE_RUNS && share_of(count.failing, count) < OFTEN_SHARE;
}

bool rule_is_failing(const struct symptom *symptom, struct count count)
{
    if (symptom_is_strict(symptom))
        return count.failing > 0;
    const bool is_chance = symptom->rank != RANK_DOWN && rule_is_too_rare(count);
    return share_of(count.failing, count) > NOISE_SHARE && !is_chance;
}
