#include "analysis/adviser/rates.h"

#include <math.h>

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/rule_parts.h"
#include "analysis/adviser/testbed/writes.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/rate/estimate.h"
#include "analysis/rate/everyday.h"
#include "analysis/rate/split_brain.h"
#include "analysis/rate/words.h"
#include "sim/cluster/times.h"

/* ---- The trial ------------------------------------------------------------------------------ */

/* The estimate adds missing writes itself. A command that repeats its finding needs them, too. */
static struct fix_changes changes_for_estimate(const struct bench *bench)
{
    struct fix_changes changes = {0};
    if (scenario_lacks_writes(bench->scenario))
        writes_add_missing(&changes, bench->scenario, bench->arena);
    return changes;
}

static bool decides(const struct result_job *job)
{
    return job->depth >= DEPTH_SAMPLE && job->alter == NULL;
}

/* The events do not count against the budget, which would make the timeout depend on the duration
 * of the scenario. */
static bool estimate(const struct result_job *job, struct rate_test test)
{
    struct bench *bench = job->bench;
    struct rate *rate = &job->pace->rate;
    const uint64_t before = rate->events;
    struct scenario *s = result_scenario(job, &(struct fix_changes){0});
    const bool needs_runs = s != NULL && (bench->limit.is_objective || !scenario_is_calm(s));
    const bool good = !needs_runs
                      || rate_estimate(rate, s, test,
                                       (struct rate_work){bench->jobs, .is_quiet = true,
                                                          .is_altered = job->alter != NULL},
                                       job->failure);
    scenario_free(s);
    bench->rate_events += rate->events - before;
    bench->budget->spent += rate->events - before;
    return good;
}

static struct rate_test test_of(const struct result_job *job)
{
    return (struct rate_test){decides(job) ? RATE_DECIDE : RATE_LOOK, job->bench->limit};
}

bool rates_estimate(const struct result_job *job)
{
    return estimate(job, test_of(job));
}

/* A rate that neither passes nor falls by much is no gain, whatever its value. But an answer can
 * quote that of another timeout. */
static struct rate_test test_of_result(const struct result_job *job)
{
    const struct bench *bench = job->bench;
    if (job->depth != DEPTH_GLANCE || job->pace->timeout != times_timeout(bench->scenario))
        return test_of(job);
    const double gain = fmax(bench->present_per_day / MUCH, bench->limit.per_day);
    return (struct rate_test){RATE_GLANCE, {.per_day = gain}};
}

bool rates_measure(const struct result_job *job, const struct trial *)
{
    const struct rate *rate = &job->pace->rate;
    const struct rate_limit limit = job->bench->limit;
    if (!estimate(job, test_of_result(job)))
        return false;
    job->result->set = changes_for_estimate(job->bench);
    if (decides(job))
        job->result->depth = DEPTH_VERIFY;
    else if (job->depth == DEPTH_GLANCE && rate_is_enough(rate, test_of(job)))
        job->result->depth = DEPTH_SCREEN;
    if (!rate_is_known(rate))
        return true;
    const enum rate_ruling ruling = decides(job) ? rate_ruling(rate, limit) : RATE_UNKNOWN;
    const bool is_too_high = ruling == RATE_TOO_HIGH || rate_is_clearly_too_high(rate, limit);
    /* If an objective's limit lies within the interval, a longer timeout can still be proven. */
    const bool is_open = ruling == RATE_TOO_LITTLE_COVERED && limit.is_objective
                         && (rate_has_hits(rate) || rate_is_blind(rate));
    job->result->counts[SYMPTOM_FALSE_FAILOVERS]
        = (struct count){1, is_too_high, is_too_high, rate->per_day.value, is_open};
    return true;
}

/* ---- Questions ------------------------------------------------------------------------------- */

bool rates_are_among(const struct advice_search *search, uint64_t findings)
{
    EACH_FINDING (f, search)
        if ((findings & bit_of(search, f)) != 0 && f->trial == TRIAL_RATE)
            return true;
    return false;
}

bool rates_are_question(const struct advice_search *search)
{
    return rates_are_among(search, rule_findings(search, STANDING_ASKED) & ~rule_set_aside(search));
}

bool rates_are_fixed(const struct advice_search *search)
{
    return rates_are_question(search)
           && rates_are_among(search, rule_judge(search, search->choice).gone);
}

bool rates_judge_symptom(const struct advice_search *search, unsigned symptom)
{
    return (search->everyday_problems & PROBLEM_BIT(search->bench.symptoms.all[symptom].problem))
           != 0;
}

bool rates_are_spent(const struct advice_search *search)
{
    return search->bench.rate_events > RATE_BUDGETS * search->bench.budget->total;
}

double rates_lowest_timeout(const struct advice_search *search)
{
    const struct value_ranges *ranges = &search->bench.ranges;
    const bool rate_decides
        = ranges->fails_rate
          || (ranges->has_stalls && candidate_fails_rate(search, search->present));
    const double usual = ranges->all[0].low;
    return rate_decides ? fmin(fmax(ranges->all[0].present, value_ranges_floor(ranges)), usual)
                        : usual;
}

bool candidate_has_rate(const struct candidate *candidate)
{
    return rate_is_known(&candidate->pace.rate) && !candidate->pace.rate.is_undisturbed;
}

bool candidate_fails_rate(const struct advice_search *search, const struct candidate *candidate)
{
    return fails(search, candidate, TRIAL_RATE, SYMPTOM_FALSE_FAILOVERS);
}

bool candidate_has_ruling(const struct advice_search *search, const struct candidate *candidate,
                          enum rate_ruling ruling)
{
    return candidate_has_depth(candidate, TRIAL_RATE, DEPTH_SAMPLE)
           && rate_ruling(&candidate->pace.rate, search->bench.limit) == ruling;
}

bool candidate_contradicts_rate(const struct candidate *candidate)
{
    const struct trial_result *result = candidate_result(candidate, TRIAL_WRITTEN);
    const uint64_t count = (uint64_t) round(result->unasked.amount * (double) result->unasked.runs);
    return count > 0
           && rate_is_contradicted(&candidate->pace.rate, count, result->seconds / DAY_SECONDS);
}

bool candidate_shortens_timeout(const struct advice_search *search,
                                const struct candidate *candidate)
{
    return candidate->pace.timeout > 0 && candidate->pace.timeout < search->present->pace.timeout;
}

bool candidate_changes_timeout(const struct advice_search *search,
                               const struct candidate *candidate)
{
    return candidate->pace.timeout > 0 && candidate->pace.timeout != search->present->pace.timeout;
}

bool candidate_must_pass(const struct advice_search *search, const struct candidate *candidate)
{
    const bool replaces_broken
        = candidate != search->present && search->present->results[TRIAL_RATE][0] == NULL;
    return candidate_shortens_timeout(search, candidate)
           || (replaces_broken && search->bench.scenario->hiccup_count > 0);
}

bool rates_leave_doubt(const struct advice_search *search)
{
    const uint64_t question = rule_findings(search, STANDING_ASKED) & ~rule_set_aside(search);
    bool depends
        = search->choice == search->present || candidate_shortens_timeout(search, search->choice);
    if (depends && candidate_contradicts_rate(search->choice))
        return true;
    EACH_FINDING (f, search)
        depends |= (question & bit_of(search, f)) != 0 && symptom_is_false_failover(f->symptom)
                   && candidate_waits_longer(search->choice);
    const bool lacks_estimate
        = search->bench.ranges.has_stalls && !everyday_exists(search->bench.scenario);
    return depends
           && (lacks_estimate
               || candidate_has_ruling(search, search->choice, RATE_TOO_LITTLE_COVERED));
}

/* ---- Further runs ---------------------------------------------------------------------------- */

bool rates_find_everyday_problems(struct advice_search *search, struct failure *failure)
{
    const struct scenario *s = search->bench.scenario;
    if (!split_brain_may_be_everyday(s) || !rate_is_known(&search->present->pace.rate))
        return true;
    struct other_causes other = {};
    for (unsigned fresh = 0; fresh < 2 && other.problems == 0; fresh++) {
        const struct trial_result *result = search->present->results[TRIAL_WRITTEN][fresh];
        const bool is_unsafe = result != NULL
                               && (problems_have(&result->problems, PROBLEM_SPLIT_BRAIN)
                                   || problems_have(&result->problems, PROBLEM_LOST_WRITES));
        if (!is_unsafe)
            continue;
        uint64_t *seeds = arena_array(&search->arena, result->seeds.count, sizeof *seeds);
        for (uint64_t i = 0; i < result->seeds.count; i++)
            seeds[i] = result->seeds.first + i;
        if (!split_brain_find_other_causes(s, seeds, result->seeds.count, &other, failure))
            return false;
        search->bench.budget->spent += other.events;
    }
    const uint32_t both = PROBLEM_BIT(PROBLEM_SPLIT_BRAIN) | PROBLEM_BIT(PROBLEM_LOST_WRITES);
    const bool has_other_split_brain = (other.problems & PROBLEM_BIT(PROBLEM_SPLIT_BRAIN)) != 0;
    search->everyday_problems = has_other_split_brain ? 0 : both & ~other.problems;
    return true;
}

bool rates_measure_choice(struct advice_search *search, struct failure *failure)
{
    if (!candidate_changes_timeout(search, search->choice))
        return true;
    if (!search_fill(search, search->choice, TRIAL_RATE, DEPTH_SCREEN, failure))
        return false;
    const struct count look
        = rule_count(search, search->choice, TRIAL_RATE, SYMPTOM_FALSE_FAILOVERS);
    const bool may_fail = look.failing == 0 && look.amount >= search->bench.limit.per_day;
    return !may_fail || search_fill(search, search->choice, TRIAL_RATE, DEPTH_SAMPLE, failure);
}

bool rates_find_example(struct advice_search *search, const char **command, struct failure *failure)
{
    const struct fix_changes changes = changes_for_estimate(&search->bench);
    struct rate *rate = &search->present->pace.rate;
    struct scenario *s = change_require(search->bench.scenario, &changes, failure);
    const bool good = s != NULL && rate_find_example(rate, s, failure);
    *command = good ? rate_example_command(&search->arena, rate, s, NULL, 0) : NULL;
    scenario_free(s);
    return good;
}

static bool adds_grave_problem(const struct advice_search *search,
                               const struct candidate *candidate, unsigned trial)
{
    for (unsigned symptom = 0; symptom < search->bench.symptoms.count; symptom++) {
        const bool is_grave = rule_is_forbidden(search, symptom)
                              || search->bench.symptoms.all[symptom].rank < RANK_ELECTIONS;
        if (is_grave && rule_is_new(search, candidate, trial, symptom))
            return true;
    }
    return false;
}

/* The check needs no runs, and most timeouts fail by their rate. So these two come first. */
static bool try_shorter(struct advice_search *search, struct candidate *candidate, bool *holds,
                        struct failure *failure)
{
    if (!search_fill(search, candidate, TRIAL_CHECK, DEPTH_SCREEN, failure))
        return false;
    *holds = !candidate->is_refused && !adds_grave_problem(search, candidate, TRIAL_CHECK);
    if (*holds && !search_fill(search, candidate, TRIAL_RATE, DEPTH_SAMPLE, failure))
        return false;
    *holds = candidate_has_ruling(search, candidate, RATE_PASSES);
    for (unsigned trial = TRIAL_WRITTEN; trial < search->trial_count && *holds; trial++) {
        if (search->trials[trial].is_late || search->trials[trial].role == ROLE_EVIDENCE)
            continue;
        if (!search_fill(search, candidate, trial, DEPTH_SAMPLE, failure))
            return false;
        *holds = !adds_grave_problem(search, candidate, trial)
                 && !candidate_contradicts_rate(candidate);
    }
    return true;
}

bool rates_find_shortest(struct advice_search *search, struct candidate **shortest,
                         struct failure *failure)
{
    const struct value_range *main = search->bench.ranges.all;
    double sizes[RANGE_VALUES_MAX];
    const unsigned count = value_range_list(main, main->low, main->present - 1, sizes);
    *shortest = NULL;
    for (unsigned i = 0; i < count && *shortest == NULL; i++) {
        struct candidate *candidate = candidate_with_timeout(search, search->present, sizes[i]);
        bool holds;
        if (rates_are_spent(search) || budget_is_spent(search->bench.budget))
            return true;
        if (!try_shorter(search, candidate, &holds, failure))
            return false;
        *shortest = holds ? candidate : NULL;
    }
    return true;
}

/* ---- Words ----------------------------------------------------------------------------------- */

const char *rates_words(struct advice_search *search, const struct candidate *candidate)
{
    return arena_format(&search->arena, "%s; the limit is %s",
                        rate_words_with_noun(&candidate->pace.rate, search->bench.limit).text,
                        rate_limit_words(search->bench.limit).text);
}

const char *rates_omission_words(struct advice_search *search, const struct candidate *candidate)
{
    const struct count own = candidate_result(candidate, TRIAL_WRITTEN)->unasked;
    return arena_format(&search->arena, "%s%s of %s had %s; ask `conclave why`",
                        candidate != search->present ? "with the change, " : "",
                        phrase_count(own.failing).text, phrase_counted(own.runs, "run").text,
                        rate_omission_words(&search->arena, &candidate->pace.rate));
}

const char *rates_doubt_words(struct advice_search *search)
{
    const struct rate *rate = &search->choice->pace.rate;
    if (candidate_contradicts_rate(search->choice))
        return rates_omission_words(search, search->choice);
    if (!rate_is_known(rate))
        return "the scenario has stalls, but allows no estimate of false failovers; see `conclave "
               "describe estimate`";
    return arena_format(&search->arena, "the rate of false failovers%s is undecided: %s",
                        search->choice != search->present ? " with the change" : "",
                        rate_lack_words(&search->arena, rate, search->bench.limit));
}
