#include "analysis/search/shrink/bounds.h"

#include <math.h>
#include <string.h>

#include "analysis/explain/advice/settings/remedies.h"
#include "analysis/explain/advice/thresholds.h"
#include "analysis/record/labels.h"
#include "sim/assert.h"

#define COST_METRIC(name, metric) metric,
static const char *const cost_metrics[COST_COUNT] = {COSTS(COST_METRIC)};
#undef COST_METRIC

void run_costs_add_run(struct run_costs *costs, const struct run_result *result)
{
    double values[COST_COUNT];
    for (unsigned i = 0; i < COST_COUNT; i++) {
        const struct metric_value *value = metric_of_run(result, cost_metrics[i]);
        values[i] = value->defined ? value->lo : 0;
        costs->worst[i] = fmax(costs->worst[i], values[i]);
        costs->is_unknown[i] |= !value->defined || metric_is_open(value);
    }
    costs->other_downtime
        = fmax(costs->other_downtime, values[COST_DOWNTIME] - values[COST_FAILOVER]);
}

void run_costs_add(struct run_costs *costs, const struct run_costs *more)
{
    for (unsigned i = 0; i < COST_COUNT; i++) {
        costs->worst[i] = fmax(costs->worst[i], more->worst[i]);
        costs->is_unknown[i] |= more->is_unknown[i];
    }
    costs->other_downtime = fmax(costs->other_downtime, more->other_downtime);
}

bool run_costs_are_less_safe(const struct run_costs *costs, const struct run_costs *other)
{
    for (unsigned i = 0; i < COST_DOWNTIME; i++)
        if (costs->worst[i] > 0 && other->worst[i] == 0)
            return true;
    return false;
}

bool run_costs_lack_failover(const struct run_costs *costs, sim_ns crash_length)
{
    return crash_length > 0 && costs->worst[COST_FAILOVER] * 1e9 >= (double) crash_length;
}

/* Two digits, and always more than `seconds`. */
static sim_ns rounded_up(double seconds)
{
    const sim_ns time = (sim_ns) (seconds * 1e9);
    sim_ns step = MILLISECOND;
    while (time >= 100 * step)
        step *= 10;
    return (time / step + 1) * step;
}

/* Returns the limit. A fix that has hardly any downtime, or starts at once, must not demand that of
 * all others. */
static double write_limit(FILE *out, const struct bounds *b, enum run_cost cost)
{
    const double worst = b->allowed.worst[cost];
    const bool is_strict = b->crash_length > 0 && !b->allows_longest && cost != COST_STARTUP;
    const bool is_measured = is_strict || worst >= b->longest_timeout;
    const double limit = BOUNDS_MARGIN * (is_measured ? worst : b->longest_timeout);
    const char *runs
        = b->basis == BOUNDS_FIXES ? "the worst run of the verified fixes" : "the worst run";
    /* A cluster that never fails over recovers when its old leader returns. */
    const bool allows_return = cost == COST_FAILOVER && rounded_up(limit) > b->crash_length;
    if (allows_return)
        fprintf(out, "  - %s < %s   # before the crashed leader returns\n", cost_metrics[cost],
                exact_time(b->crash_length).text);
    else
        fprintf(out, "  - %s < %s   # %g times %s\n", cost_metrics[cost],
                exact_time(rounded_up(limit)).text, BOUNDS_MARGIN,
                is_measured ? runs : "the longest sensible timeout");
    return limit;
}

static bool limits_failover(const struct bounds *b)
{
    return b->crash_length > 0 && !b->allowed.is_unknown[COST_FAILOVER];
}

double bounds_downtime_of(const struct bounds *b, const struct run_costs *costs)
{
    return limits_failover(b) ? costs->other_downtime : costs->worst[COST_DOWNTIME];
}

bool bounds_lower_downtime(const struct bounds *b, const struct run_costs *costs)
{
    const double was = bounds_downtime_of(b, &b->original);
    return was * 1e9 >= (double) LONG_TIME && TIE_FACTOR * bounds_downtime_of(b, costs) < was;
}

/* If the fixes lower the downtime, no change may raise it. */
static void write_downtime(FILE *out, const struct bounds *b)
{
    const double limit = write_limit(out, b, COST_DOWNTIME), was = b->original.worst[COST_DOWNTIME];
    const bool is_lowered = b->basis == BOUNDS_FIXES && bounds_lower_downtime(b, &b->allowed);
    if (is_lowered && was < limit)
        fprintf(out, "  - downtime.total%s < %s   # no more downtime than before the fix%s\n",
                limits_failover(b) ? " - failover_time.max" : "", exact_time(rounded_up(was)).text,
                limits_failover(b) ? ", not counting the longest failover" : "");
}

void bounds_write(FILE *out, const struct bounds *b, const char *condition)
{
    const bool *is_unknown = b->allowed.is_unknown;
    sim_assert(b->basis != BOUNDS_NONE);
    for (unsigned i = 0; i < COST_DOWNTIME; i++) {
        const bool is_condition
            = strcmp(condition, phrase_format("%s > 0", cost_metrics[i]).text) == 0;
        if (!is_unknown[i] && b->allowed.worst[i] == 0 && !is_condition)
            fprintf(out, "  - %s == 0\n", cost_metrics[i]);
    }
    if (!is_unknown[COST_DOWNTIME])
        write_downtime(out, b);
    if (limits_failover(b))
        (void) write_limit(out, b, COST_FAILOVER);
    /* The other limits count only from the first leader on. */
    if (!is_unknown[COST_STARTUP])
        (void) write_limit(out, b, COST_STARTUP);
}
