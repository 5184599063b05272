#include "analysis/search/shrink/bounds.h"

#include <math.h>

#include "analysis/adviser/thresholds.h"
#include "analysis/record/labels.h"
#include "analysis/settings/fixes.h"
#include "sim/assert.h"
#include "sim/observe/metric_traits.h"

#define FIX_FACTOR 3.0     /* for a somewhat slower fix, and one more election round */
#define TIMEOUT_FACTOR 2.0 /* no fix is slower than the longest timeout, so only for that round */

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
    costs->unavailable = fmax(costs->unavailable, 1 - metric_of_run(result, "uptime")->lo);
    const struct metric_value *served = metric_of_run(result, "client_availability");
    costs->lacks_success |= !served->defined || served->lo <= 0;
}

void run_costs_add(struct run_costs *costs, const struct run_costs *more)
{
    for (unsigned i = 0; i < COST_COUNT; i++) {
        costs->worst[i] = fmax(costs->worst[i], more->worst[i]);
        costs->is_unknown[i] |= more->is_unknown[i];
    }
    costs->other_downtime = fmax(costs->other_downtime, more->other_downtime);
    costs->unavailable = fmax(costs->unavailable, more->unavailable);
    costs->lacks_success |= more->lacks_success;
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

struct limit {
    sim_ns time;
    struct phrase reason;
};

static struct limit multiple_of(double factor, double seconds, const char *what)
{
    return (struct limit){rounded_up(factor * seconds), phrase_format("%g times %s", factor, what)};
}

static struct limit limit_of(const struct bounds *b, enum run_cost cost, double worst)
{
    if (b->basis != BOUNDS_FIXES && worst < b->longest_timeout)
        return multiple_of(TIMEOUT_FACTOR, b->longest_timeout, "the longest sensible timeout");
    if (b->basis != BOUNDS_FIXES)
        return multiple_of(TIMEOUT_FACTOR, worst, "the worst run");
    const struct limit measured = multiple_of(FIX_FACTOR, worst, "the worst run with the fix");
    /* A fix with hardly any downtime must not demand that of all others. But room for a longer
     * timeout would let it hide a safety problem, by outlasting the faults. */
    const bool has_minimum = !(b->is_for_safety && cost == COST_FAILOVER);
    if (has_minimum && measured.time < LONG_TIME)
        return (struct limit){LONG_TIME, phrase_format("the worst run with the fix had %s",
                                                       phrase_seconds(worst).text)};
    return measured;
}

sim_ns bounds_limit(const struct bounds *b, enum run_cost cost, double worst)
{
    return limit_of(b, cost, worst).time;
}

/* Returns the limit. */
static sim_ns write_limit(FILE *out, const struct bounds *b, enum run_cost cost)
{
    struct limit limit = limit_of(b, cost, b->allowed.worst[cost]);
    /* A cluster that never fails over recovers when its old leader returns. */
    if (cost == COST_FAILOVER && limit.time > b->crash_length)
        limit = (struct limit){b->crash_length, {"before the crashed leader returns"}};
    fprintf(out, "  - %s < %s   # %s\n", cost_metrics[cost], exact_time(limit.time).text,
            limit.reason.text);
    return limit.time;
}

static bool limits_failover(const struct bounds *b)
{
    return b->crash_length > 0 && !b->allowed.is_unknown[COST_FAILOVER];
}

/* One failover does not count if the test adds a crash, because any longer timeout makes that cost
 * more. */
static double comparable_downtime(const struct bounds *b, const struct run_costs *costs)
{
    return limits_failover(b) ? costs->other_downtime : costs->worst[COST_DOWNTIME];
}

/* A cluster that is down has no storm either. So if the original has much downtime, no change may
 * add to it more than the fixes do. That of a few failovers may grow with the timeout, unless the
 * fixes avoid it. */
static void write_downtime(FILE *out, const struct bounds *b)
{
    const sim_ns limit = write_limit(out, b, COST_DOWNTIME);
    const double was = comparable_downtime(b, &b->original);
    const double with_fix = TIE_FACTOR * comparable_downtime(b, &b->allowed);
    const bool is_much = was * 1e9 >= (double) LONG_TIME;
    const bool may_grow = was <= MUCH * b->original.worst[COST_FAILOVER] && was <= with_fix;
    const double before = b->original.worst[COST_DOWNTIME];
    const sim_ns most = rounded_up(fmax(before, with_fix));
    if (b->basis != BOUNDS_FIXES || !is_much || may_grow || most >= limit)
        return;
    fprintf(out, "  - downtime.total%s < %s   # %s%s\n",
            limits_failover(b) ? " - failover_time.max" : "", exact_time(most).text,
            with_fix > before ? "little more downtime than with the fix"
                              : "no more downtime than before the fix",
            limits_failover(b) ? ", not counting the longest failover" : "");
}

/* If an outage has no end, the downtime can have no limit. But the uptime is always known. */
static void write_uptime(FILE *out, const struct bounds *b)
{
    const double least = 1 - b->allowed.unavailable;
    if (b->basis == BOUNDS_FIXES && least <= 0)
        fputs("  # A cluster without a leader can pass, because the fix has such a run, too.\n",
              out);
    else
        bounds_write_uptime(out, least);
}

void bounds_write_uptime(FILE *out, double least)
{
    fprintf(
        out,
        "  - uptime > %d%%   # a cluster without a leader must not pass; half of the worst run\n",
        (int) (100 * least / 2));
}

void bounds_write_success(FILE *out, const struct run_costs *costs)
{
    if (!costs->lacks_success)
        fputs("  - client_availability > 0%   # a cluster that serves no client must not pass\n",
              out);
}

/* A change also changes the luck of each seed. This adds two standard deviations of a count. */
static double count_with_room(double worst)
{
    return worst + fmax(1, ceil(2 * sqrt(worst)));
}

/* What counts as a storm depends on the timeout, so a shorter one can hide a storm and keep all its
 * elections. Hence a test of storms allows only their present mean, which about half of the runs of
 * such a change exceed. A fix of another problem can leave the elections as they are. */
void bounds_write_elections(FILE *out, const struct bounds *b, const char *condition)
{
    const bool is_of_storms = (metric_traits_in(condition).subject & ABOUT_STORMS) != 0;
    const bool has_fix = b->basis == BOUNDS_FIXES;
    /* A cluster that fails to fail over has fewer elections than any fix. */
    if (!has_fix && !is_of_storms)
        return;
    const double before = has_fix && is_of_storms
                              ? floor(b->mean_elections)
                              : count_with_room(b->original.worst[COST_ELECTIONS]);
    const double with_fix = has_fix ? count_with_room(b->allowed.worst[COST_ELECTIONS]) : 0;
    fprintf(out, "  - %s <= %.0f   # %s\n", cost_metrics[COST_ELECTIONS], fmax(before, with_fix),
            with_fix > before ? "little more than with the fix"
                              : "a change must not make them more frequent");
}

void bounds_write(FILE *out, const struct bounds *b, const char *condition)
{
    const bool *is_unknown = b->allowed.is_unknown;
    const unsigned subjects = metric_traits_in(condition).subject;
    sim_assert(b->basis != BOUNDS_NONE);
    for (unsigned i = 0; i < COST_DOWNTIME; i++) {
        /* The condition says itself how much of its problem the user accepts. */
        const bool is_subject = (metric_traits_in(cost_metrics[i]).subject & subjects) != 0;
        const bool is_condition = is_subject && b->original.worst[i] > 0;
        if (!is_unknown[i] && b->allowed.worst[i] == 0 && !is_condition)
            fprintf(out, "  - %s == 0\n", cost_metrics[i]);
    }
    if (!is_unknown[COST_DOWNTIME])
        write_downtime(out, b);
    else
        write_uptime(out, b);
    if (limits_failover(b))
        (void) write_limit(out, b, COST_FAILOVER);
    /* The other limits count only from the first leader on. */
    if (!is_unknown[COST_STARTUP])
        (void) write_limit(out, b, COST_STARTUP);
    bounds_write_elections(out, b, condition);
    bounds_write_success(out, &b->allowed);
}
