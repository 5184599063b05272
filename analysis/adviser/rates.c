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

/* ---- The column ------------------------------------------------------------------------------ */

/* The estimate adds missing writes itself. A command that repeats its finding needs them, too. */
static struct fix_changes changes_for_estimate(const struct bench *bench)
{
    struct fix_changes changes = {0};
    if (scenario_lacks_writes(bench->scenario))
        writes_add_missing(&changes, bench->scenario, bench->arena);
    return changes;
}

static bool decides(const struct cell_job *job)
{
    return job->depth >= DEPTH_SAMPLE && job->alter == NULL;
}

/* The events do not count against the budget, which would make the timeout depend on the duration
 * of the scenario. */
static bool estimate(const struct cell_job *job, struct rate_test test)
{
    struct bench *bench = job->bench;
    struct rate *rate = &job->pace->rate;
    const uint64_t before = rate->events;
    struct scenario *s = cell_scenario(job, &(struct fix_changes){0});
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

static struct rate_test test_of(const struct cell_job *job)
{
    return (struct rate_test){decides(job) ? RATE_DECIDE : RATE_LOOK, job->bench->limit};
}

bool rates_estimate(const struct cell_job *job)
{
    return estimate(job, test_of(job));
}

/* A rate that neither passes nor falls by much is no gain, whatever its value. But an answer can
 * quote that of another timeout. */
static struct rate_test test_of_cell(const struct cell_job *job)
{
    const struct bench *bench = job->bench;
    if (job->depth != DEPTH_GLANCE || job->pace->timeout != times_timeout(bench->scenario))
        return test_of(job);
    const double gain = fmax(bench->present_per_day / MUCH, bench->limit.per_day);
    return (struct rate_test){RATE_GLANCE, {.per_day = gain}};
}

bool rates_measure(const struct cell_job *job, const struct column *)
{
    const struct rate *rate = &job->pace->rate;
    const struct rate_limit limit = job->bench->limit;
    if (!estimate(job, test_of_cell(job)))
        return false;
    job->cell->set = changes_for_estimate(job->bench);
    if (decides(job))
        job->cell->depth = DEPTH_VERIFY;
    else if (job->depth == DEPTH_GLANCE && rate_is_enough(rate, test_of(job)))
        job->cell->depth = DEPTH_SCREEN;
    if (!rate_is_known(rate))
        return true;
    const enum rate_ruling ruling = decides(job) ? rate_ruling(rate, limit) : RATE_UNKNOWN;
    const bool is_too_high = ruling == RATE_TOO_HIGH || rate_is_clearly_too_high(rate, limit);
    /* If an objective's limit lies within the interval, a longer timeout can still be proven. */
    const bool is_open
        = ruling == RATE_TOO_LITTLE_COVERED && limit.is_objective && rate_has_hits(rate);
    job->cell->counts[SYMPTOM_FALSE_FAILOVERS]
        = (struct count){1, is_too_high, is_too_high, rate->per_day.value, is_open};
    return true;
}

/* ---- Questions ------------------------------------------------------------------------------- */

bool rates_are_among(const struct advice_table *t, uint64_t findings)
{
    EACH_FINDING (f, t)
        if ((findings & bit_of(t, f)) != 0 && f->column == COLUMN_RATE)
            return true;
    return false;
}

bool rates_are_question(const struct advice_table *t)
{
    return rates_are_among(t, rule_findings(t, STANDING_ASKED) & ~rule_set_aside(t));
}

bool rates_are_fixed(const struct advice_table *t)
{
    return rates_are_question(t) && rates_are_among(t, rule_judge(t, t->choice).gone);
}

bool rates_judge_symptom(const struct advice_table *t, unsigned symptom)
{
    return (t->everyday_problems & PROBLEM_BIT(t->bench.symptoms.all[symptom].problem)) != 0;
}

bool rates_are_spent(const struct advice_table *t)
{
    return t->bench.rate_events > RATE_BUDGETS * t->bench.budget->total;
}

double rates_lowest_timeout(const struct advice_table *t)
{
    const struct value_ranges *ranges = &t->bench.ranges;
    const bool rate_decides
        = ranges->fails_rate || (ranges->has_stalls && candidate_fails_rate(t, t->present));
    const double usual = ranges->all[0].low;
    return rate_decides ? fmin(fmax(ranges->all[0].present, value_ranges_floor(ranges)), usual)
                        : usual;
}

bool candidate_has_rate(const struct candidate *candidate)
{
    return rate_is_known(&candidate->pace.rate) && !candidate->pace.rate.is_undisturbed;
}

bool candidate_fails_rate(const struct advice_table *t, const struct candidate *candidate)
{
    return fails(t, candidate, COLUMN_RATE, SYMPTOM_FALSE_FAILOVERS);
}

bool candidate_has_ruling(const struct advice_table *t, const struct candidate *candidate,
                          enum rate_ruling ruling)
{
    return candidate_has_depth(candidate, COLUMN_RATE, DEPTH_SAMPLE)
           && rate_ruling(&candidate->pace.rate, t->bench.limit) == ruling;
}

bool candidate_contradicts_rate(const struct candidate *candidate)
{
    const struct cell *cell = candidate_cell(candidate, COLUMN_WRITTEN);
    const uint64_t count = (uint64_t) round(cell->unasked.amount * (double) cell->unasked.runs);
    return count > 0
           && rate_is_contradicted(&candidate->pace.rate, count, cell->seconds / DAY_SECONDS);
}

bool candidate_shortens_timeout(const struct advice_table *t, const struct candidate *candidate)
{
    return candidate->pace.timeout > 0 && candidate->pace.timeout < t->present->pace.timeout;
}

bool candidate_changes_timeout(const struct advice_table *t, const struct candidate *candidate)
{
    return candidate->pace.timeout > 0 && candidate->pace.timeout != t->present->pace.timeout;
}

bool candidate_must_pass(const struct advice_table *t, const struct candidate *candidate)
{
    const bool replaces_broken
        = candidate != t->present && t->present->cells[COLUMN_RATE][0] == NULL;
    return candidate_shortens_timeout(t, candidate)
           || (replaces_broken && t->bench.scenario->hiccup_count > 0);
}

bool rates_leave_doubt(const struct advice_table *t)
{
    const uint64_t question = rule_findings(t, STANDING_ASKED) & ~rule_set_aside(t);
    bool depends = t->choice == t->present || candidate_shortens_timeout(t, t->choice);
    if (depends && candidate_contradicts_rate(t->choice))
        return true;
    EACH_FINDING (f, t)
        depends |= (question & bit_of(t, f)) != 0 && symptom_is_false_failover(f->symptom)
                   && candidate_waits_longer(t->choice);
    const bool lacks_estimate = t->bench.ranges.has_stalls && !everyday_exists(t->bench.scenario);
    return depends
           && (lacks_estimate || candidate_has_ruling(t, t->choice, RATE_TOO_LITTLE_COVERED));
}

/* ---- Further runs ---------------------------------------------------------------------------- */

bool rates_find_everyday_problems(struct advice_table *t, struct failure *failure)
{
    const struct scenario *s = t->bench.scenario;
    if (!split_brain_may_be_everyday(s) || !rate_is_known(&t->present->pace.rate))
        return true;
    struct other_causes other = {};
    for (unsigned fresh = 0; fresh < 2 && other.problems == 0; fresh++) {
        const struct cell *cell = t->present->cells[COLUMN_WRITTEN][fresh];
        const bool is_unsafe = cell != NULL
                               && (problems_have(&cell->problems, PROBLEM_SPLIT_BRAIN)
                                   || problems_have(&cell->problems, PROBLEM_LOST_WRITES));
        if (!is_unsafe)
            continue;
        uint64_t *seeds = arena_array(&t->arena, cell->seeds.count, sizeof *seeds);
        for (uint64_t i = 0; i < cell->seeds.count; i++)
            seeds[i] = cell->seeds.first + i;
        if (!split_brain_find_other_causes(s, seeds, cell->seeds.count, &other, failure))
            return false;
        t->bench.budget->spent += other.events;
    }
    const uint32_t both = PROBLEM_BIT(PROBLEM_SPLIT_BRAIN) | PROBLEM_BIT(PROBLEM_LOST_WRITES);
    const bool has_other_split_brain = (other.problems & PROBLEM_BIT(PROBLEM_SPLIT_BRAIN)) != 0;
    t->everyday_problems = has_other_split_brain ? 0 : both & ~other.problems;
    return true;
}

bool rates_measure_choice(struct advice_table *t, struct failure *failure)
{
    if (!candidate_changes_timeout(t, t->choice))
        return true;
    if (!table_fill(t, t->choice, COLUMN_RATE, DEPTH_SCREEN, failure))
        return false;
    const struct count look = rule_count(t, t->choice, COLUMN_RATE, SYMPTOM_FALSE_FAILOVERS);
    const bool may_fail = look.failing == 0 && look.amount >= t->bench.limit.per_day;
    return !may_fail || table_fill(t, t->choice, COLUMN_RATE, DEPTH_SAMPLE, failure);
}

bool rates_find_example(struct advice_table *t, const char **command, struct failure *failure)
{
    const struct fix_changes changes = changes_for_estimate(&t->bench);
    struct rate *rate = &t->present->pace.rate;
    struct scenario *s = change_require(t->bench.scenario, &changes, failure);
    const bool good = s != NULL && rate_find_example(rate, s, failure);
    *command = good ? rate_example_command(&t->arena, rate, s, NULL, 0) : NULL;
    scenario_free(s);
    return good;
}

static bool adds_grave_problem(const struct advice_table *t, const struct candidate *candidate,
                               unsigned column)
{
    for (unsigned symptom = 0; symptom < t->bench.symptoms.count; symptom++) {
        const bool is_grave
            = rule_is_forbidden(t, symptom) || t->bench.symptoms.all[symptom].rank < RANK_ELECTIONS;
        if (is_grave && rule_is_new(t, candidate, column, symptom))
            return true;
    }
    return false;
}

/* The check needs no runs, and most timeouts fail by their rate. So these two come first. */
static bool try_shorter(struct advice_table *t, struct candidate *candidate, bool *holds,
                        struct failure *failure)
{
    if (!table_fill(t, candidate, COLUMN_CHECK, DEPTH_SCREEN, failure))
        return false;
    *holds = !candidate->is_refused && !adds_grave_problem(t, candidate, COLUMN_CHECK);
    if (*holds && !table_fill(t, candidate, COLUMN_RATE, DEPTH_SAMPLE, failure))
        return false;
    *holds = candidate_has_ruling(t, candidate, RATE_PASSES);
    for (unsigned column = COLUMN_WRITTEN; column < t->column_count && *holds; column++) {
        if (t->columns[column].is_late || t->columns[column].role == ROLE_EVIDENCE)
            continue;
        if (!table_fill(t, candidate, column, DEPTH_SAMPLE, failure))
            return false;
        *holds
            = !adds_grave_problem(t, candidate, column) && !candidate_contradicts_rate(candidate);
    }
    return true;
}

bool rates_find_shortest(struct advice_table *t, struct candidate **shortest,
                         struct failure *failure)
{
    const struct value_range *main = t->bench.ranges.all;
    double sizes[RANGE_VALUES_MAX];
    const unsigned count = value_range_list(main, main->low, main->present - 1, sizes);
    *shortest = NULL;
    for (unsigned i = 0; i < count && *shortest == NULL; i++) {
        struct candidate *candidate = candidate_with_timeout(t, t->present, sizes[i]);
        bool holds;
        if (rates_are_spent(t) || budget_is_spent(t->bench.budget))
            return true;
        if (!try_shorter(t, candidate, &holds, failure))
            return false;
        *shortest = holds ? candidate : NULL;
    }
    return true;
}

/* ---- Words ----------------------------------------------------------------------------------- */

const char *rates_words(struct advice_table *t, const struct candidate *candidate)
{
    return arena_format(&t->arena, "%s; the limit is %s",
                        rate_words_with_noun(&candidate->pace.rate, t->bench.limit).text,
                        rate_limit_words(t->bench.limit).text);
}

const char *rates_omission_words(struct advice_table *t, const struct candidate *candidate)
{
    const struct count own = candidate_cell(candidate, COLUMN_WRITTEN)->unasked;
    return arena_format(&t->arena, "%s%s of %s had %s; ask `conclave why`",
                        candidate != t->present ? "with the change, " : "",
                        phrase_count(own.failing).text, phrase_counted(own.runs, "run").text,
                        rate_omission_words(&t->arena, &candidate->pace.rate));
}

const char *rates_doubt_words(struct advice_table *t)
{
    const struct rate *rate = &t->choice->pace.rate;
    if (candidate_contradicts_rate(t->choice))
        return rates_omission_words(t, t->choice);
    if (!rate_is_known(rate))
        return "the scenario has stalls, but allows no estimate of false failovers; see `conclave "
               "describe estimate`";
    return arena_format(&t->arena, "the rate of false failovers%s is undecided: %s",
                        t->choice != t->present ? " with the change" : "",
                        rate_lack_words(&t->arena, rate, t->bench.limit));
}
