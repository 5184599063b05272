/* The rules that turn the runs of a variant into verdicts. */
#include "analysis/compare/objectives.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/compare/objective_runs.h"
#include "analysis/compare/sample.h"
#include "scenarios/language/advice/unmeasured.h"

struct values {
    struct run_value *all;
    size_t count;
};

static int by_id(const void *a, const void *b)
{
    const int64_t *x = a, *y = b;
    return (*x > *y) - (*x < *y);
}

static bool never_ends(const struct objective_runs *runs, const struct run_value *value)
{
    return value->open && runs->down_count > 0
           && bsearch(&value->run, runs->down, runs->down_count, sizeof *runs->down, by_id) != NULL;
}

static int by_run(const void *a, const void *b)
{
    const struct run_value *x = a, *y = b;
    const int order = run_value_by_seed(a, b);
    return order != 0 ? order : (x->value > y->value) - (x->value < y->value);
}

/* The values that count, by run; the caller frees them. An open time within the limit says nothing
 * about the limit, unless it never ends. */
static struct values values_of(const struct objective_runs *runs, const struct table_row *row,
                               const struct objective_verdict *v)
{
    const struct values from = row->sample_count > 0
                                   ? (struct values){row->samples, row->sample_count}
                                   : (struct values){row->values, row->count};
    struct values kept = {calloc(from.count + 1, sizeof *kept.all), 0};
    if (kept.all == NULL)
        return kept;
    /* Other metrics add up what happened within a run, so the run's end cuts nothing off. */
    const bool can_be_open = v->metric->unit == UNIT_SECONDS && !metric_is_total_time(v->metric);
    for (size_t i = 0; i < from.count; i++) {
        struct run_value value = from.all[i];
        value.open &= can_be_open;
        if (!value.open || value.value > v->limit || never_ends(runs, &value))
            kept.all[kept.count++] = value;
    }
    qsort(kept.all, kept.count, sizeof *kept.all, by_run);
    return kept;
}

/* One endless time makes a mean infinite. Among many runs, some end during an ordinary failover.
 * So an open time is endless only if the cluster stays down, or if it is twice as long as any
 * that ended. */
static uint64_t count_endless(const struct objective_runs *runs, struct values values)
{
    double longest = 0;
    uint64_t count = 0;
    for (size_t i = 0; i < values.count; i++)
        longest = values.all[i].open ? longest : fmax(longest, values.all[i].value);
    for (size_t i = 0; i < values.count; i++)
        count += values.all[i].value > 2 * longest || never_ends(runs, &values.all[i]);
    return count;
}

/* Replaces the values of each run with their mean. Returns the number of runs. */
static size_t average_runs(struct values values)
{
    size_t runs = 0;
    for (size_t first = 0, end = 0; first < values.count; first = end) {
        double sum = 0;
        for (; end < values.count && values.all[end].run == values.all[first].run; end++)
            sum += values.all[end].value;
        values.all[runs++] = (struct run_value){.value = sum / (double) (end - first)};
    }
    return runs;
}

/* A cluster that stays down uses up every budget of downtime, however short the run was. */
static bool is_downtime_budget(const struct objective_verdict *v)
{
    const char *name = v->metric->name;
    return v->per > 0 && (strstr(name, ".total") != NULL || strcmp(name, "lost_time") == 0);
}

static void take_mean(struct objective_verdict *v, const struct objective_runs *all,
                      struct values values)
{
    const double seconds_per_run = all->seconds / (double) all->count;
    v->endless = is_downtime_budget(v) ? all->down_count : count_endless(all, values);
    const size_t runs = average_runs(values);
    struct quantile mean = estimate_mean(v->metric->unit, values.all, runs);
    /* Zeros have no spread from which to estimate an upper end. But they limit the share of runs
     * with another value, and such a time can last for the whole run. */
    if (mean.value == 0 && isinf(mean.high)) {
        if (v->per > 0 && v->metric->unit != UNIT_SECONDS)
            mean = (struct quantile){.high = NORMAL_95 * NORMAL_95 / (double) runs};
        else if (v->metric->unit == UNIT_SECONDS && runs >= ESTIMATE_FEW_RUNS)
            mean.high = share_wilson_95(0, runs).high * seconds_per_run;
    }
    if (v->endless > 0)
        mean.high = (double) INFINITY;
    const double scale = v->per > 0 ? v->per / seconds_per_run : 1;
    v->figure = (struct quantile){mean.value * scale, mean.low * scale, mean.high * scale,
                                  v->endless > 0};
    v->samples = runs;
}

static bool take_percentile(struct objective_verdict *v, struct values values)
{
    struct ranking ranking;
    if (!ranking_make(&ranking, values.all, values.count))
        return false;
    v->figure = estimate_quantile(&ranking, metric_share(v->metric));
    v->samples = values.count;
    free(ranking.sorted);
    return true;
}

/* Ranks the times that never end as infinite. Where that makes a figure infinite, the one of
 * take_percentile() stays as a lower bound. */
static bool rank_endless(struct objective_verdict *v, const struct objective_runs *runs,
                         struct values values)
{
    const struct quantile seen = v->figure;
    uint64_t endless = 0;
    for (size_t i = 0; i < values.count; i++)
        if (never_ends(runs, &values.all[i])) {
            values.all[i].value = (double) INFINITY;
            endless++;
        }
    if (endless > 0 && !take_percentile(v, values))
        return false;
    if (isinf(v->figure.value)) {
        v->figure.value = seen.value;
        v->figure.at_least = true;
    }
    if (v->figure.low == (double) INFINITY) {
        v->figure.low = seen.low;
        v->endless = endless;
    }
    return true;
}

static bool holds(const struct objective_bound *bound, double value)
{
    return value == bound->limit ? bound->is_inclusive : (value < bound->limit) == bound->is_upper;
}

/* As for expectations, only counts and ratios take part. */
static bool always_holds(const struct objective_bound *bound, enum metric_unit unit)
{
    if (unit != UNIT_COUNT && unit != UNIT_RATIO)
        return false;
    return holds(bound, 0) && holds(bound, unit == UNIT_RATIO ? 1 : (double) INFINITY);
}

static enum objective_result result_of(const struct objective_bound *bound,
                                       const struct objective_verdict *v)
{
    if (v->never_led > 0 || v->never_wrote > 0)
        return OBJECTIVE_FAIL;
    if (v->samples == 0 || always_holds(bound, v->metric->unit))
        return OBJECTIVE_NOT_TESTED;
    const bool at_low = holds(bound, v->endless > 0 ? (double) INFINITY : v->figure.low);
    const bool at_high = holds(bound, v->figure.high);
    if (!at_low && !at_high)
        return OBJECTIVE_FAIL;
    return at_low && at_high ? OBJECTIVE_PASS : OBJECTIVE_TOO_FEW_RUNS;
}

static struct objective_verdict judge_bound(struct arena *arena, const struct objective_runs *runs,
                                            const struct objective_bound *bound)
{
    const struct metric_info *metric = &metric_infos[bound->metric];
    struct objective_verdict v = {.metric = metric,
                                  .limit = bound->limit,
                                  .per = bound->per,
                                  .runs = runs->count,
                                  .never_wrote = objective_runs_never_wrote(runs, bound->metric),
                                  .never_led = metric->unit == UNIT_SECONDS ? runs->never_led : 0,
                                  .ended_early = runs->ended_early};
    const bool cannot_fail
        = constant_reason(runs->constants, metric->name) != NULL && holds(bound, 0);
    /* The runs that reach their end are no fair sample: a storm uses up the limit of events. */
    if (runs->ended_early == 0 && runs->seconds > 0 && !cannot_fail) {
        const struct values values = values_of(runs, &runs->rows[bound->metric], &v);
        arena->failed |= values.all == NULL;
        if (values.count > 0 && metric_estimate(metric) == ESTIMATE_QUANTILE)
            arena->failed |= !take_percentile(&v, values) || !rank_endless(&v, runs, values);
        else if (values.count > 0)
            take_mean(&v, runs, values);
        free(values.all);
    }
    v.result = result_of(bound, &v);
    return v;
}

static struct objective_verdict judge_term(struct arena *arena, const struct objective_runs *runs,
                                           const struct objective_term *t)
{
    if (t->kind == OBJECTIVE_BOUND)
        return judge_bound(arena, runs, &t->bound);
    const struct objective_verdict a = judge_term(arena, runs, t->left);
    const struct objective_verdict b = judge_term(arena, runs, t->right);
    const bool right_decides = t->kind == OBJECTIVE_AND ? b.result > a.result : b.result < a.result;
    struct objective_verdict v = right_decides ? b : a;
    v.is_joined = true;
    return v;
}

struct objective_verdicts objectives_judge(struct arena *arena, const struct objective_runs *runs)
{
    const uint32_t count = runs->objectives.count;
    struct objective_verdict *all = count > 0 ? arena_array(arena, count, sizeof *all) : NULL;
    arena->failed |= runs->out_of_memory;
    if (all == NULL || runs->out_of_memory)
        return (struct objective_verdicts){0};
    for (uint32_t i = 0; i < count; i++) {
        all[i] = judge_term(arena, runs, runs->objectives.all[i].root);
        all[i].text = runs->objectives.all[i].text;
    }
    return (struct objective_verdicts){all, count};
}

enum objective_result objectives_worst(const struct objective_verdicts *verdicts)
{
    enum objective_result worst = OBJECTIVE_PASS;
    for (size_t i = 0; i < verdicts->count; i++)
        worst = verdicts->all[i].result > worst ? verdicts->all[i].result : worst;
    return worst;
}

bool objective_fails(enum objective_result result, bool strict)
{
    return strict ? result != OBJECTIVE_PASS : result == OBJECTIVE_FAIL;
}
