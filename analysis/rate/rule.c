#include "analysis/rate/rule.h"

#include <math.h>

#include "scenarios/language/expression/objective.h"
#include "scenarios/language/read/objectives.h"
#include "sim/observe/metric_traits.h"

#define ROUND_EVENTS_MIN 200000u
#define ROUND_EVENTS_MAX 4000000u
#define ROUND_SHARES 4u /* a round adds one such share to the earlier events */

#define COUNT_FOR_VALUE 20u   /* with so many false failovers, a rate is known within 50 % */
#define COUNT_FOR_FAILURE 10u /* fewer do not end an estimate early */
/* So many false failovers of the plain runs, at this multiple of the rate, call for more runs. */
#define COUNT_FOR_DOUBT 5u
#define DOUBT_FACTOR 1.5
/* Only plain runs show what the network causes alone. */
#define PLAIN_DAYS_FOR_PASS 4.0
#define QUIET_PLAIN_LENGTH 0.5 /* while nothing suggests that they will show anything */
/* An estimate can be off by this factor, so an early pass keeps that distance from the limit. */
#define PASS_MARGIN 2.0
#define PARTIAL_FACTOR 3.0 /* of the value; see rate_is_partial() */

/* ---- The limit ------------------------------------------------------------------------------- */

bool rate_is_bound(const struct objective_bound *bound)
{
    return bound->per > 0
           && metric_traits_of(&metric_infos[bound->metric]).subject == ABOUT_FALSE_FAILOVERS;
}

struct rate_limit rate_limit_of_bound(const struct objective_bound *bound)
{
    return (struct rate_limit){bound->limit / bound->per * DAY_SECONDS, .is_objective = true};
}

/* The highest rate that the term allows; infinite if it sets no limit. */
static double allowed_by(const struct objective_term *t)
{
    if (t->kind == OBJECTIVE_AND)
        return fmin(allowed_by(t->left), allowed_by(t->right));
    if (t->kind == OBJECTIVE_OR)
        return fmax(allowed_by(t->left), allowed_by(t->right));
    return rate_is_bound(&t->bound) && t->bound.is_upper ? rate_limit_of_bound(&t->bound).per_day
                                                         : (double) INFINITY;
}

struct rate_limit rate_limit_of(struct objectives objectives)
{
    double allowed = (double) INFINITY;
    for (uint32_t i = 0; i < objectives.count; i++)
        allowed = fmin(allowed, allowed_by(objectives.all[i].root));
    const bool is_objective = !isinf(allowed);
    return (struct rate_limit){is_objective ? allowed : 1 / RATE_MONTH_DAYS, is_objective};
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
    return rate_per_day(rate).low > limit.per_day;
}

static bool covers_recordings(const struct rate *rate)
{
    return rate->plain.days >= rate->recorded_days;
}

bool rate_is_proven(const struct rate *rate, struct rate_limit limit)
{
    return rate_per_day(rate).high < limit.per_day && covers_recordings(rate);
}

bool rate_is_partial(const struct rate *rate)
{
    const double value = rate_per_day(rate).value;
    const bool is_of_stalls = rate->extra.count > 0 && rate->other_count == 0;
    return rate->has_other_causes && is_of_stalls && value < 1 / RATE_MONTH_DAYS
           && estimate_poisson(0, rate->plain.days).high > PARTIAL_FACTOR * value;
}

bool rate_is_contradicted(const struct rate *rate, uint64_t count, uint64_t runs, double days)
{
    /* Each run has the one-time faults of a whole day. */
    const double tested = days + (rate->daily_entries != 0 ? (double) runs : 0);
    return rate_is_known(rate)
           && estimate_poisson(count, tested).low > PASS_MARGIN * rate_per_day(rate).high;
}

bool rate_is_of_daily_faults(const struct rate *rate)
{
    return 2 * rate->daily_count > rate_count(rate);
}

static double days_needed(const struct rate *rate)
{
    return fmax(RATE_DAYS_MIN, rate->recorded_days);
}

enum rate_ruling rate_ruling(const struct rate *rate, struct rate_limit limit)
{
    if (!rate_is_known(rate))
        return RATE_UNKNOWN;
    if (rate->is_undisturbed)
        return RATE_PASSES;
    if (limit.is_objective ? rate_is_clearly_too_high(rate, limit)
                           : rate_per_day(rate).value >= limit.per_day)
        return RATE_TOO_HIGH;
    const bool is_covered = limit.is_objective ? rate_is_proven(rate, limit)
                                               : rate_covered_days(rate) >= days_needed(rate);
    return is_covered ? RATE_PASSES : RATE_TOO_LITTLE_COVERED;
}

/* ---- When to stop ---------------------------------------------------------------------------- */

/* The runs with extra stalls get half of a budget, also if the plain runs need less. */
static uint64_t budget_used(const struct rate *rate)
{
    return rate->extra.events > rate->plain.events ? 2 * rate->extra.events : rate_events(rate);
}

uint64_t rate_round_events(const struct rate *rate)
{
    const uint64_t share = budget_used(rate) / ROUND_SHARES;
    if (share < ROUND_EVENTS_MIN)
        return ROUND_EVENTS_MIN;
    return share < ROUND_EVENTS_MAX ? share : ROUND_EVENTS_MAX;
}

static bool is_spent(const struct rate *rate, uint64_t budget)
{
    return budget_used(rate) + rate_round_events(rate) > budget;
}

double rate_plain_length(const struct rate *rate, struct rate_limit limit)
{
    if (rate->has_other_causes || rate->plain.count > 0)
        return 1;
    if (rate->plain.days >= PLAIN_DAYS_FOR_PASS)
        return 0;
    /* Beside frequent false failovers, only the plain runs show which share the stalls cause. */
    const bool are_rare = rate_is_known(rate) && rate_per_day(rate).value * PLAIN_DAYS_FOR_PASS < 1;
    const bool delays_pass = is_spent(rate, RATE_LOOK_EVENTS) && rate_is_proven(rate, limit);
    return are_rare && !delays_pass ? QUIET_PLAIN_LENGTH : 1;
}

static bool is_precise(const struct rate *rate)
{
    const bool is_in_doubt
        = rate->plain.count >= COUNT_FOR_DOUBT
          && rate_of_plain_runs(rate).value > DOUBT_FACTOR * rate_per_day(rate).value;
    return rate_effective_count(rate) >= COUNT_FOR_VALUE && !is_in_doubt && !rate_is_partial(rate);
}

static bool fails_early(const struct rate *rate, struct rate_limit limit)
{
    return rate_effective_count(rate) >= COUNT_FOR_FAILURE && rate_is_clearly_too_high(rate, limit);
}

static bool passes_early(const struct rate *rate, struct rate_limit limit)
{
    const double margin = limit.is_objective ? 1 : PASS_MARGIN;
    const bool has_plain_days
        = rate->plain.days >= PLAIN_DAYS_FOR_PASS || rate_of_plain_runs(rate).high < limit.per_day;
    return has_plain_days && covers_recordings(rate)
           && margin * rate_per_day(rate).high < limit.per_day;
}

/* Whether the largest budget could still give a ruling. */
static bool is_within_reach(const struct rate *rate, struct rate_limit limit)
{
    const double days = rate_covered_days(rate) * RATE_PROVE_EVENTS / (double) budget_used(rate);
    if (!limit.is_objective)
        return days >= days_needed(rate);
    return rate_count(rate) > 0 || estimate_poisson(0, days).high < limit.per_day;
}

static bool is_decided(const struct rate *rate, struct rate_limit limit)
{
    if (fails_early(rate, limit) || passes_early(rate, limit) || is_spent(rate, RATE_PROVE_EVENTS))
        return true;
    if (!is_spent(rate, RATE_DECIDE_EVENTS))
        return false;
    return rate_ruling(rate, limit) != RATE_TOO_LITTLE_COVERED || !is_within_reach(rate, limit);
}

bool rate_is_enough(const struct rate *rate, struct rate_test test)
{
    if (!rate_is_known(rate))
        return false;
    if (test.effort == RATE_GLANCE && rate_is_clearly_too_high(rate, test.limit))
        return true;
    const bool has_value = is_precise(rate) || is_spent(rate, RATE_LOOK_EVENTS);
    if (rate->is_undisturbed || !has_value)
        return rate->is_undisturbed;
    switch (test.effort) {
    case RATE_GLANCE:
    case RATE_LOOK:
        return true;
    case RATE_CHECK:
        return fails_early(rate, test.limit) || rate_is_proven(rate, test.limit)
               || is_spent(rate, RATE_CHECK_EVENTS);
    case RATE_DECIDE:
        return is_decided(rate, test.limit);
    }
    sim_unreachable();
}
