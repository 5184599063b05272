/* The rules that turn the runs of a variant into verdicts. */
#include "analysis/checks/objectives.h"

#include <math.h>
#include <stdlib.h>

#include "analysis/base/memory.h"
#include "analysis/checks/objective_runs.h"
#include "analysis/problems/untested.h"
#include "analysis/rate/words.h"
#include "scenarios/language/expression/renamed_metrics.h"
#include "scenarios/language/warnings/unmeasured.h"
#include "sim/observe/metric_traits.h"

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

static double z_of(const struct objective_runs *runs)
{
    return runs->is_sequential ? Z_SEQUENTIAL : Z_FIXED;
}

/* Whether the value is infinite, because the cluster stays down in enough runs. */
static bool is_endless(const struct objective_runs *runs, const struct table_row *row,
                       struct objective_verdict *v)
{
    if (v->metric->unit != UNIT_SECONDS || metric_is_total_time(v->metric)) {
        /* Such a cluster uses up every budget of downtime, however short the run was. */
        const bool is_downtime = metric_has_flag(v->metric, METRIC_SUMS_OUTAGES);
        v->endless = v->per > 0 && is_downtime ? runs->down_count : 0;
        return v->endless > 0;
    }
    const bool is_sampled = row->sample_count > 0;
    struct table_row ranked = {.count = is_sampled ? row->sample_count : row->count};
    ranked.values = memory_array(ranked.count + 1, sizeof *ranked.values);
    for (size_t i = 0; i < ranked.count; i++) {
        ranked.values[i] = is_sampled ? row->samples[i] : row->values[i];
        if (never_ends(runs, &ranked.values[i])) {
            ranked.values[i].value = (double) INFINITY;
            v->endless++;
        }
    }
    bool is_infinite = v->endless > 0;
    if (is_infinite && metric_estimate(v->metric) == ESTIMATE_QUANTILE) {
        table_row_measure(&ranked, v->metric, z_of(runs));
        is_infinite = isinf(ranked.measurement.estimate.low);
    }
    table_row_free(&ranked);
    return is_infinite;
}

static struct estimate scaled(struct estimate e, double factor)
{
    return (struct estimate){e.value * factor, e.low * factor, e.high * factor, e.at_least};
}

/* Sets the estimate. Returns it as it would be if all that counts had happened before `settle`. */
static struct estimate measure(const struct objective_runs *runs, struct objective_row *rows,
                               struct objective_verdict *v)
{
    const double whole = (runs->seconds - runs->extension_seconds) / (double) runs->count;
    const double settle = runs->settle_seconds / (double) runs->count,
                 active = whole > settle ? whole - settle : whole;
    const bool is_split = v->per > 0 && rows->before_settle.count > 0;
    struct table_row *row = is_split ? &rows->before_settle : &rows->whole;
    row->duration = runs->seconds / (double) runs->count;
    /* Without a known timeout, nothing but the end of a run limits an unseen outage. */
    row->timeout = runs->timeout > 0 ? (double) runs->timeout / 1e9 : whole;
    table_row_measure(row, v->metric, z_of(runs));
    const bool is_percentile = metric_estimate(v->metric) == ESTIMATE_QUANTILE;
    v->samples = is_percentile && row->sample_count > 0 ? row->sample_count : row->count;
    v->estimate = table_row_estimate(row, v->metric);
    v->unseen = row->unseen;
    v->estimate.at_least &= v->metric->unit == UNIT_SECONDS && !metric_is_total_time(v->metric);
    if (is_percentile && isinf(v->estimate.high) && !row->measurement.is_cut_off)
        v->runs_needed = percentile_runs_needed(metric_share(v->metric), z_of(runs));
    if (v->per > 0)
        v->estimate = scaled(v->estimate, v->per / (is_split ? active : whole));
    if (v->per > 0 && !is_split)
        return scaled(v->estimate, whole / active);
    if (!metric_has_flag(v->metric, METRIC_IS_AVAILABILITY))
        return v->estimate;
    const struct estimate lost = scaled(row->measurement.estimate, whole / active);
    return (struct estimate){1 - lost.value, 1 - lost.high, .high = 1 - lost.low};
}

static const char *cut_words(struct arena *arena, const struct objective_verdict *v,
                             const struct loss_sample *longest)
{
    const char *what = metric_is_failover(v->metric) ? "slow failovers" : "long times";
    if (!longest->has_returned)
        return arena_format(arena, "%s were cut off by the end of the run", what);
    return arena_format(arena, "%s were cut off by the end of %s", what,
                        *longest->entry == '\0' ? "their fault" : longest->entry);
}

/* As for expectations, only counts and ratios take part. */
static bool always_holds(struct limit_of_values limit, enum metric_unit unit)
{
    const struct estimate all = {.high = unit == UNIT_RATIO ? 1 : (double) INFINITY};
    return (unit == UNIT_COUNT || unit == UNIT_RATIO) && ruling_of_limit(limit, all) == RULING_PASS;
}

static enum objective_result judge_estimate(struct arena *arena, const struct objective_runs *runs,
                                            struct limit_of_values limit,
                                            struct objective_verdict *v)
{
    struct objective_row *rows = &runs->rows[v->metric - metric_infos];
    const struct estimate undiluted = measure(runs, rows, v);
    v->is_moot = v->samples == 0 && runs->forbids_failover && limit.is_upper
                 && metric_has_flag(v->metric, METRIC_NEEDS_ELECTION);
    if (v->samples == 0)
        return v->is_moot ? OBJECTIVE_PASS : OBJECTIVE_NOT_TESTED;
    if (is_endless(runs, &rows->whole, v)) {
        v->estimate.high = (double) INFINITY;
        v->estimate.at_least = true;
        return limit.is_upper ? OBJECTIVE_FAIL : OBJECTIVE_PASS;
    }
    const enum ruling ruling = ruling_of_limit(limit, v->estimate);
    const double interval = (double) runs->write_interval / 1e9;
    const bool limits_write_outage
        = metric_has_family(v->metric, FAMILY_WRITE_OUTAGE) && v->per == 0;
    if (ruling == RULING_FAIL)
        return OBJECTIVE_FAIL;
    if (always_holds(limit, v->metric->unit))
        v->obstacle = ALWAYS_TRUE;
    else if (rows->whole.longest_cut.is_unrecorded)
        v->obstacle = "the end of a fault or of a run can have cut failovers off, which runs "
                      "before 0.9.0 do not record; repeat the runs";
    else if (ruling != RULING_PASS && rows->whole.measurement.is_cut_off && v->endless == 0)
        v->obstacle = cut_words(arena, v, &rows->whole.longest_cut);
    else if (limits_write_outage && limit.is_upper && interval > limit.value)
        v->obstacle = UNTESTED_RARE_WRITES;
    else if (ruling == RULING_PASS && !limit_holds(limit, undiluted.value))
        v->obstacle = "it holds only if the time of `settle` counts";
    if (v->obstacle != NULL)
        return OBJECTIVE_NOT_TESTED;
    const bool passes = ruling == RULING_PASS && ruling_of_limit(limit, undiluted) == RULING_PASS;
    return passes ? OBJECTIVE_PASS : OBJECTIVE_TOO_FEW_RUNS;
}

/* An outage that never ends is worse than any other. */
static void find_worst(const struct objective_runs *runs, struct objective_verdict *v)
{
    const struct table_row *row = &runs->rows[v->metric - metric_infos].whole;
    double worst = 0;
    for (size_t i = 0; i < row->count; i++) {
        const struct run_value *run = &row->values[i];
        const double own = never_ends(runs, run) ? (double) INFINITY : run->value;
        const double badness = v->is_upper ? own : -own;
        if (v->has_worst && badness <= worst)
            continue;
        worst = badness;
        v->has_worst = true;
        v->worst_seed = run->seed;
    }
}

static void find_uptime(const struct objective_runs *runs, struct limit_of_values limit,
                        struct objective_verdict *v)
{
    const struct metric_info *metric = objective_metric_without_start(v->metric);
    const struct table_row *row = metric != NULL ? &runs->rows[metric - metric_infos].whole : NULL;
    if (row == NULL || row->count == 0)
        return;
    double sum = 0;
    for (size_t i = 0; i < row->count; i++)
        sum += row->values[i].value;
    if (!limit.is_upper && limit_holds(limit, sum / (double) row->count))
        v->uptime = sum / (double) row->count;
}

static bool runs_contradict_rate(const struct objective_runs *runs,
                                 const struct objective_bound *bound)
{
    const struct table_row *row = runs->rows != NULL ? &runs->rows[bound->metric].whole : NULL;
    double count = 0;
    for (size_t i = 0; row != NULL && i < row->count; i++)
        count += row->values[i].value;
    return count >= 1
           && rate_is_contradicted(&runs->rate, (uint64_t) fmin(count, 1e15),
                                   runs->seconds / DAY_SECONDS);
}

static enum objective_result judge_rate(struct arena *arena, const struct objective_runs *runs,
                                        const struct objective_bound *bound,
                                        struct objective_verdict *v)
{
    const struct rate *rate = &runs->rate;
    const struct limit_of_values limit = {bound->limit, bound->is_upper, bound->is_inclusive};
    if (runs->selects_seed)
        v->obstacle = "a run of one seed makes no estimate of the rate";
    else if (!rate_is_known(rate))
        v->obstacle = "no estimate of the rate is possible; see `conclave describe estimate`";
    else if (runs_contradict_rate(runs, bound)
             && !rate_is_clearly_too_high(rate, rate_limit_of_bound(bound)))
        v->obstacle = arena_format(arena, "the runs have %s", rate_omission_words(arena, rate));
    else if (rate->is_undisturbed && rate->single_stall > 0)
        v->obstacle = rate_single_stall_words(arena, rate);
    else if (rate->is_undisturbed)
        v->obstacle = "the scenario has no stalls and no loss; add `hiccups`";
    if (v->obstacle != NULL)
        return OBJECTIVE_NOT_TESTED;
    v->is_of_estimate = true;
    v->samples = rate->days > 0 ? rate->runs : 0;
    v->estimate = scaled(rate->per_day, bound->per / DAY_SECONDS);
    const struct rate_limit own = rate_limit_of_bound(bound);
    if (rate_has_hits(rate) && !rate_is_below_display(rate, own))
        v->leader_words = arena_format(arena, "%s", rate_leader_words(rate, own).text);
    else
        v->rate_cell = arena_format(arena, "%s", rate_cell(rate, own).text);
    enum ruling ruling = ruling_of_limit(limit, v->estimate);
    /* Without a doubt, "none found" passes any upper limit, also one of 0. */
    if (bound->is_upper && !rate_is_clearly_too_high(rate, own))
        ruling = rate_is_proven(rate, own) ? RULING_PASS : RULING_UNDECIDED;
    else if (rate->days <= 0)
        ruling = RULING_UNDECIDED;
    if (!rate_has_upper_end(rate))
        v->estimate.high = (double) INFINITY;
    if (ruling == RULING_UNDECIDED)
        v->obstacle = rate_lack_words(arena, rate, own);
    if (ruling == RULING_FAIL)
        v->repeat = runs->rate_example;
    return ruling == RULING_PASS   ? OBJECTIVE_PASS
           : ruling == RULING_FAIL ? OBJECTIVE_FAIL
                                   : OBJECTIVE_NOT_TESTED;
}

static struct objective_verdict judge_bound(struct arena *arena, const struct objective_runs *runs,
                                            const struct objective_bound *bound)
{
    const struct metric_info *metric = &metric_infos[bound->metric];
    const struct limit_of_values limit = {bound->limit, bound->is_upper, bound->is_inclusive};
    struct objective_verdict v = {.result = OBJECTIVE_NOT_TESTED,
                                  .metric = metric,
                                  .limit = bound->limit,
                                  .per = bound->per,
                                  .is_upper = bound->is_upper,
                                  .is_sequential = runs->is_sequential,
                                  .is_of_shard = runs->is_shard,
                                  .runs = runs->count};
    if (runs->is_shard) {
        v.obstacle = "a shard judges no objective; `merge` all shards, and `compare` them";
        return v;
    }
    if (bound->is_removed) {
        v.is_removed = true;
        v.obstacle = REMOVED_METRIC_WORDS;
        return v;
    }
    v.never_wrote = objective_runs_never_wrote(runs, bound->metric);
    v.never_led = runs->never_led;
    if (rate_is_bound(bound)) {
        v.result = v.never_led > 0 ? OBJECTIVE_FAIL : judge_rate(arena, runs, bound, &v);
        return v;
    }
    v.ended_early = runs->ended_early;
    const bool cannot_fail
        = constant_reason(runs->constants, metric->name) != NULL && limit_holds(limit, 0);
    /* The runs that reach their end are no fair sample: a storm uses up the limit of events. */
    if (runs->ended_early == 0 && runs->seconds > 0 && !cannot_fail)
        v.result = judge_estimate(arena, runs, limit, &v);
    /* A rate depends on `settle`, so without the scenario it has no value, and cannot fail. */
    const bool surely_fails = v.result == OBJECTIVE_FAIL && v.per == 0;
    if (runs->lacks_facts && !surely_fails) {
        v.samples = v.per > 0 ? 0 : v.samples;
        v.result = OBJECTIVE_NOT_TESTED;
        v.obstacle
            = "runs before 0.12.0 do not record `settle` and the timeout, and their scenario "
              "cannot be rebuilt; repeat the runs";
    }
    if (v.never_led > 0 || v.never_wrote > 0)
        v.result = OBJECTIVE_FAIL;
    if (v.result == OBJECTIVE_FAIL && runs->rows != NULL) {
        find_worst(runs, &v);
        find_uptime(runs, limit, &v);
    }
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
    for (uint32_t i = 0; i < count; i++) {
        all[i] = judge_term(arena, runs, runs->objectives.all[i].root);
        all[i].text = runs->objectives.all[i].text;
    }
    return (struct objective_verdicts){all, count, rate_limit_of(runs->objectives), runs->rate};
}

enum objective_result objectives_worst(const struct objective_verdicts *verdicts)
{
    enum objective_result worst = OBJECTIVE_PASS;
    for (size_t i = 0; i < verdicts->count; i++)
        worst = verdicts->all[i].result > worst ? verdicts->all[i].result : worst;
    return worst;
}

bool objectives_need_runs(const struct objective_verdicts *verdicts)
{
    bool any = false;
    for (size_t i = 0; i < verdicts->count; i++)
        any |= verdicts->all[i].result == OBJECTIVE_TOO_FEW_RUNS;
    return any && objectives_worst(verdicts) != OBJECTIVE_FAIL;
}
