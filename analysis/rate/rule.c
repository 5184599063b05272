#include "analysis/rate/rule.h"

#include <math.h>

#include "scenarios/language/expression/objective.h"
#include "scenarios/language/read/objectives.h"
#include "sim/observe/metric_traits.h"

/* Budgets, in events. */
static constexpr uint64_t LOOK_EVENTS = 1'500'000;
static constexpr uint64_t CHECK_EVENTS = 4'000'000;
static constexpr uint64_t DECIDE_EVENTS = 12'000'000;
static constexpr uint64_t OBJECTIVE_EVENTS = 40'000'000;
static constexpr uint64_t RECORDING_EVENTS = 120'000'000;

/* Effective sample sizes. */
static constexpr double SIZE_FOR_TRUST = 10; /* a lower one can come with too narrow an interval */
static constexpr double SIZE_FOR_FAILURE = 20;
static constexpr double SIZE_FOR_PASS = 30;

/* Episodes. A rare combination of biases needs many to show up at all. */
static constexpr uint64_t EPISODES_FOR_TRUST = 1000;
static constexpr uint64_t EPISODES_FOR_LOOK = 1500;
static constexpr uint64_t EPISODES_FOR_PASS = 2500;
static constexpr uint64_t EPISODES_FOR_THOROUGH = 8000;

/* A value that is lower than the limit by this factor passes, however rough it is. */
static constexpr double NEGLIGIBLE_FACTOR = 10;
static constexpr double ERROR_FACTOR = 2; /* an estimate can be off by this much */

/* ---- The limit ------------------------------------------------------------------------------- */

bool rate_is_bound(const struct objective_bound *bound)
{
    return objective_bound_is_estimated(bound);
}

struct rate_limit rate_limit_of_bound(const struct objective_bound *bound)
{
    return (struct rate_limit){bound->limit / bound->per * DAY_SECONDS, .is_objective = true,
                               .period_days = bound->per / DAY_SECONDS};
}

static struct rate_limit lower_limit(struct rate_limit a, struct rate_limit b)
{
    return b.per_day < a.per_day ? b : a;
}

/* The highest rate that the term allows; infinite if it sets no limit. */
static struct rate_limit allowed_by(const struct objective_term *t)
{
    if (t->kind == OBJECTIVE_BOUND)
        return rate_is_bound(&t->bound) && t->bound.is_upper
                   ? rate_limit_of_bound(&t->bound)
                   : (struct rate_limit){.per_day = (double) INFINITY};
    const struct rate_limit left = allowed_by(t->left), right = allowed_by(t->right);
    if (t->kind == OBJECTIVE_AND)
        return lower_limit(left, right);
    return right.per_day > left.per_day ? right : left;
}

struct rate_limit rate_limit_of(struct objectives objectives)
{
    struct rate_limit allowed = {.per_day = (double) INFINITY};
    for (uint32_t i = 0; i < objectives.count; i++)
        allowed = lower_limit(allowed, allowed_by(objectives.all[i].root));
    return allowed.is_objective ? allowed : (struct rate_limit){.per_day = 1 / RATE_MONTH_DAYS};
}

struct rate_limit rate_limit_of_scenario(const struct scenario *scenario)
{
    struct arena arena = {0};
    const struct rate_limit limit = rate_limit_of(scenario_objectives(&arena, scenario));
    arena_free(&arena);
    return limit;
}

/* ---- The ruling ------------------------------------------------------------------------------ */

bool rate_is_clearly_too_high(const struct rate *rate, struct rate_limit limit)
{
    return rate->per_day.low > limit.per_day;
}

static bool covers_recordings(const struct rate *rate)
{
    return rate->days >= rate->recorded_days;
}

static bool is_negligible(const struct rate *rate, struct rate_limit limit)
{
    return NEGLIGIBLE_FACTOR * rate->per_day.high <= limit.per_day;
}

enum rate_doubt rate_doubt_of(const struct rate *rate, struct rate_limit limit)
{
    if (rate->days <= 0)
        return DOUBT_NO_LEADER;
    if (!covers_recordings(rate))
        return DOUBT_RECORDING;
    if (rate_has_upper_end(rate) && !rate->is_undisturbed && rate->per_day.high >= limit.per_day)
        return DOUBT_INTERVAL;
    if (rate->is_undisturbed || rate->earlier_version[0] != '\0')
        return DOUBT_NONE;
    if (rate->effective_size < SIZE_FOR_TRUST && !is_negligible(rate, limit))
        return DOUBT_EFFECTIVE_SIZE;
    if (rate->effective_size < SIZE_FOR_TRUST && rate->episodes < EPISODES_FOR_TRUST)
        return DOUBT_FEW_EPISODES;
    if (rate->cut_per_day > 0 && rate->per_day.high + rate->cut_per_day >= limit.per_day)
        return DOUBT_CUT_STALLS;
    return rate->has_unbiased_delay ? DOUBT_UNBIASED_DELAY : DOUBT_NONE;
}

bool rate_is_proven(const struct rate *rate, struct rate_limit limit)
{
    return rate_doubt_of(rate, limit) == DOUBT_NONE;
}

bool rate_is_blind(const struct rate *rate)
{
    return rate->has_unbiased_delay && !rate_has_hits(rate);
}

bool rate_is_contradicted(const struct rate *rate, uint64_t count, double days)
{
    return rate_is_known(rate)
           && estimate_poisson(count, days).low > ERROR_FACTOR * rate->per_day.high;
}

bool rate_is_of_stalls(const struct rate *rate)
{
    return rate->example.length > 0
           && (fault_kinds[rate->example.fault]->effects & FAULT_LOSES) == 0;
}

enum rate_ruling rate_ruling(const struct rate *rate, struct rate_limit limit)
{
    if (!rate_is_known(rate))
        return RATE_UNKNOWN;
    if (limit.is_objective ? rate_is_clearly_too_high(rate, limit)
                           : rate->per_day.value >= limit.per_day)
        return RATE_TOO_HIGH;
    const bool is_covered = limit.is_objective
                                ? rate_is_proven(rate, limit)
                                : rate->days > 0 && covers_recordings(rate) && !rate_is_blind(rate);
    return is_covered ? RATE_PASSES : RATE_TOO_LITTLE_COVERED;
}

/* ---- When to stop ---------------------------------------------------------------------------- */

static bool has_rough_value(const struct rate *rate)
{
    const bool is_below_display = rate->per_day.high < 1 / RATE_YEAR_DAYS;
    return rate->effective_size >= SIZE_FOR_TRUST
           || (is_below_display && rate->episodes >= EPISODES_FOR_LOOK && covers_recordings(rate));
}

static bool fails_early(const struct rate *rate, struct rate_limit limit)
{
    const bool is_precise = rate->effective_size >= SIZE_FOR_FAILURE;
    return rate_is_clearly_too_high(rate, limit) && (is_precise || rate->events >= CHECK_EVENTS);
}

static bool passes_early(const struct rate *rate, struct rate_limit limit)
{
    if (!covers_recordings(rate) || rate->episodes < EPISODES_FOR_PASS)
        return false;
    const bool is_thorough = rate->episodes >= EPISODES_FOR_THOROUGH;
    if (is_negligible(rate, limit))
        return rate->effective_size >= SIZE_FOR_TRUST || is_thorough;
    const double margin = is_thorough ? 1 : ERROR_FACTOR;
    return rate->effective_size >= SIZE_FOR_PASS && margin * rate->per_day.high < limit.per_day;
}

static uint64_t budget_to_decide(const struct rate *rate, struct rate_limit limit)
{
    /* The largest budget is only worth spending if it can cover the recording. */
    const double days_within_reach = rate->days * RECORDING_EVENTS / (double) rate->events;
    if (!covers_recordings(rate) && days_within_reach >= rate->recorded_days)
        return RECORDING_EVENTS;
    const enum rate_doubt doubt = rate_doubt_of(rate, limit);
    const bool runs_can_help = doubt >= DOUBT_INTERVAL && doubt <= DOUBT_FEW_EPISODES;
    const bool is_open = runs_can_help && !rate_is_clearly_too_high(rate, limit);
    return limit.is_objective && is_open ? OBJECTIVE_EVENTS : DECIDE_EVENTS;
}

bool rate_is_enough(const struct rate *rate, struct rate_test test)
{
    if (!rate_is_known(rate))
        return false;
    if (rate->is_undisturbed || rate->earlier_version[0] != '\0')
        return true;
    if (test.effort == RATE_GLANCE && rate_is_clearly_too_high(rate, test.limit))
        return true;
    const bool has_learned = rate->rounds > RATE_PILOT_ROUNDS;
    if (has_learned && rate->days <= 0)
        return true;
    const bool has_value = (has_learned && has_rough_value(rate)) || rate->events >= LOOK_EVENTS;
    if (!has_value)
        return false;
    switch (test.effort) {
    case RATE_GLANCE:
    case RATE_LOOK:
        return true;
    case RATE_CHECK:
        return rate_is_clearly_too_high(rate, test.limit) || rate_is_proven(rate, test.limit)
               || rate->events >= CHECK_EVENTS;
    case RATE_DECIDE:
        return fails_early(rate, test.limit) || passes_early(rate, test.limit)
               || (has_learned && rate->events >= budget_to_decide(rate, test.limit));
    }
    sim_unreachable();
}
