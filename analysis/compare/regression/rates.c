/* Judges a change of the settings by its rate of false failovers, which the runs are too short to
 * show:
 *
 * A change is worse if the old rate passed, and a shorter timeout has made the rate too high. It is
 * also worse if the rate is clearly above both the limit and the old rate. If it brings the rate
 * under the limit, and half its timeout would not, outages may grow by the same factor as the
 * timeout. */
#include <math.h>

#include "analysis/compare/regression/regression.h"
#include "analysis/rate/estimate.h"
#include "analysis/rate/stored.h"
#include "analysis/rate/words.h"
#include "analysis/runner/stored_text.h"
#include "analysis/settings/value_ranges.h"
#include "analysis/store/stored_rates.h"
#include "analysis/variants/everyday_split_brain.h"
#include "sim/observe/metric_traits.h"

/* An outage is not exactly proportional to the timeout, and the runs are only a sample. */
static constexpr double GROWTH_SLACK = 1.25;

struct judging {
    struct regression *regression;
    struct regression_variant *variant;
    struct rate_test test;
    struct failure *failure;
};

static int64_t first_run(const struct judging *j, enum regression_side side)
{
    return groups_first_run(&j->regression->groups[side], j->variant->runs[side].group);
}

static const struct rate *rate_of(const struct judging *j, enum regression_side side)
{
    struct database *database = j->regression->databases[side];
    database_rates(database)->work = j->regression->request.rate_work;
    return rate_of_stored(database, first_run(j, side), j->test, j->failure);
}

/* ---- Half the timeout ------------------------------------------------------------------------ */

/* The setting that has grown by the largest factor. */
static const struct value_range *most_grown(const struct value_ranges *new,
                                            const struct scenario *old)
{
    const struct value_range *most = new->all;
    double largest = 1;
    for (const struct value_range *one = new->all; one < new->all + new->count; one++) {
        struct tune_setting before;
        const bool follows_timeout = one->share_high > 0;
        if (follows_timeout || !tune_setting_read(&before, old, one->setting.name)
            || before.present.min == 0)
            continue;
        const double factor = one->present / (double) before.present.min;
        if (factor > largest) {
            largest = factor;
            most = one;
        }
    }
    return most;
}

/* The caller owns the result. NULL: the system allows no such timeout. */
static struct scenario *with_half_timeout(const struct value_ranges *ranges,
                                          const struct scenario *old, const struct scenario *new,
                                          struct arena *arena)
{
    const struct value_range *range = most_grown(ranges, old);
    const double step = fmax((double) range->setting.unit, 1);
    const double half = floor(range->present / 2 / step) * step;
    const struct fix fix = value_range_fix(ranges, range, half, false, arena);
    return half > 0 ? change_apply(new, &fix.changes) : NULL;
}

static bool try_half_timeout(const struct judging *j, bool *passes)
{
    struct regression *r = j->regression;
    struct stored_scenario stored[SIDE_COUNT] = {};
    struct value_ranges ranges = {};
    struct rate rate = {};
    bool good = true;
    for (unsigned side = 0; good && side < SIDE_COUNT; side++)
        good = stored_text_rebuild(r->databases[side], first_run(j, side), (struct rebuilding){0},
                                   &stored[side], j->failure);
    const struct scenario *old = stored[SIDE_OLD].scenario, *new = stored[SIDE_NEW].scenario;
    if (good && old != NULL && new != NULL)
        good = value_ranges_open(&ranges, new, NULL, 0, j->failure);
    struct scenario *half
        = good && ranges.count > 0 ? with_half_timeout(&ranges, old, new, &r->arena) : NULL;
    if (half != NULL)
        good = rate_estimate(&rate, half, j->test, r->request.rate_work, j->failure);
    *passes = rate_ruling(&rate, j->test.limit) == RATE_PASSES;
    scenario_free(half);
    for (unsigned side = 0; side < SIDE_COUNT; side++)
        stored_scenario_free(&stored[side]);
    return good;
}

/* ---- The price of a repair ------------------------------------------------------------------- */

/* Whether the metric is an outage that may be worse, but has grown by no more than the factor. */
static bool grows_with_timeout(const struct regression_metric *f, double factor)
{
    const bool is_availability = f->unit == UNIT_RATIO && !f->is_share;
    if (f->shift > SHIFT_UNCLEAR || f->objectives[SIDE_NEW] != NULL
        || (metric_traits_in(f->name).subject & ABOUT_SAFETY) != 0)
        return false;
    const double *sizes = f->is_by_length ? f->lengths : f->values;
    if (is_availability)
        return 1 - sizes[SIDE_NEW] <= GROWTH_SLACK * factor * (1 - sizes[SIDE_OLD]);
    return (f->unit == UNIT_SECONDS || f->is_by_length)
           && sizes[SIDE_NEW] <= GROWTH_SLACK * factor * sizes[SIDE_OLD];
}

static bool may_be_more_split_brain(const struct regression_metric *f)
{
    const bool is_of_split_brain = f->is_share
                                       ? f->problem != NULL
                                       : (metric_traits_in(f->name).subject & ABOUT_SAFETY) != 0;
    return is_of_split_brain && f->shift <= SHIFT_UNCLEAR && f->objectives[SIDE_NEW] == NULL;
}

/* Of a range, the lower end counts, as in a sweep. */
static double timeout_factor(const struct judging *j)
{
    const double old
        = regression_contender(j->regression, j->variant, SIDE_OLD)->traits.least_timeout;
    const double new
        = regression_contender(j->regression, j->variant, SIDE_NEW)->traits.least_timeout;
    return old > 0 ? new / old : 1;
}

/* Otherwise the two rates can differ whatever the settings do. */
static bool has_same_conditions(const struct judging *j)
{
    const struct contender *old = regression_contender(j->regression, j->variant, SIDE_OLD);
    const struct contender *new = regression_contender(j->regression, j->variant, SIDE_NEW);
    return j->variant->difference == NULL
           && old->fingerprint.conditions == new->fingerprint.conditions;
}

static bool may_be_repair(const struct judging *j)
{
    const struct regression_variant *v = j->variant;
    const double factor = timeout_factor(j);
    for (unsigned i = 0; i < v->metric_count && factor > 1 && has_same_conditions(j); i++)
        if (grows_with_timeout(&v->metrics[i], factor))
            return true;
    return false;
}

static bool excuse_outages(const struct judging *j, bool *is_excused)
{
    struct regression_variant *v = j->variant;
    const double factor = timeout_factor(j);
    bool half_passes = false;
    if (factor > 2 && !try_half_timeout(j, &half_passes))
        return false;
    *is_excused = !half_passes;
    /* After a lost advertisement, two masters overlap for one interval, which has grown, too. */
    bool is_everyday = false;
    if (*is_excused
        && !contender_splits_only_everyday(j->regression->databases[SIDE_NEW],
                                           regression_contender(j->regression, v, SIDE_NEW),
                                           &is_everyday, j->failure))
        return false;
    for (struct regression_metric *f = v->metrics; *is_excused && f < v->metrics + v->metric_count;
         f++) {
        /* The old split brain came with its false failovers, and was too rare for a test. */
        const bool is_gone
            = f->shift == SHIFT_UNCLEAR && f->values[SIDE_NEW] == 0 && f->open[SIDE_NEW] == 0;
        if (!grows_with_timeout(f, factor) && !is_gone
            && !(is_everyday && may_be_more_split_brain(f)))
            continue;
        regression_decide(f, SHIFT_NOT_COMPARED, "the old timeout had too many false failovers");
        f->is_excused = true;
    }
    return true;
}

/* ---- The rule -------------------------------------------------------------------------------- */

/* The runs also count the false failovers that the limit allows. Any more have other causes. */
static void allow_elections(const struct judging *j)
{
    const struct regression_variant *v = j->variant;
    const double seconds = regression_contender(j->regression, v, SIDE_NEW)->traits.duration;
    const double allowed = j->test.limit.per_day * seconds / DAY_SECONDS;
    for (struct regression_metric *f = v->metrics; f < v->metrics + v->metric_count; f++) {
        const bool counts_elections
            = f->unit == UNIT_COUNT && f->objectives[SIDE_NEW] == NULL
              && (metric_traits_in(f->name).subject & (ABOUT_ANY_ELECTIONS | ABOUT_LEADER_CHANGES))
                     != 0;
        if (counts_elections && f->shift <= SHIFT_UNCLEAR
            && f->values[SIDE_NEW] - f->values[SIDE_OLD] <= allowed)
            regression_decide(f, SHIFT_SAME, "it is within the limit of false failovers");
    }
}

static void add_rates(const struct judging *j, const struct rate *old, const struct rate *new,
                      enum shift shift, const char *reason)
{
    struct regression_metric f
        = {REGRESSION_RATE, .unit = UNIT_COUNT, .values = {old->per_day.value, new->per_day.value},
           .rates = {old, new}, .rate_limit = j->test.limit};
    regression_decide(
        &f, shift,
        arena_format(&j->regression->arena, "%s %s", reason, rate_limit_words(j->test.limit).text));
    f.is_excused = shift == SHIFT_NOT_COMPARED;
    /* Only a file can take the objective that repeats the estimate. */
    f.worst_run = j->regression->request.files[SIDE_NEW] != NULL ? first_run(j, SIDE_NEW) : 0;
    regression_add(j->regression, j->variant, f);
}

/* For a new rate that does not pass. An undecided rate is shown, but fails no test, because
 * harmless changes have one, too. */
static bool judge_failed_rate(const struct judging *j, const struct rate *new)
{
    const struct rate_limit limit = j->test.limit;
    const bool is_shorter = timeout_factor(j) < 1;
    const bool is_too_high = rate_is_clearly_too_high(new, limit);
    if (!is_too_high && !is_shorter)
        return true;
    const struct rate *old = rate_of(j, SIDE_OLD);
    if (old == NULL)
        return false;
    /* New stalls only show what was true before, but a shorter timeout is worse under any. */
    const bool has_risen = is_too_high && rate_has_value(old)
                           && new->per_day.low > old->per_day.high
                           && (has_same_conditions(j) || is_shorter);
    const enum rate_ruling ruling = rate_ruling(new, limit);
    const bool has_crossed
        = is_shorter && ruling == RATE_TOO_HIGH && rate_ruling(old, limit) == RATE_PASSES;
    struct arena *arena = &j->regression->arena;
    if (has_risen || has_crossed)
        add_rates(j, old, new, SHIFT_WORSE, "it has risen, and the limit is");
    else if (ruling == RATE_TOO_LITTLE_COVERED && !limit.is_objective)
        add_rates(j, old, new, SHIFT_NOT_COMPARED,
                  arena_format(arena, "%s; the limit is", rate_lack_words(arena, new, limit)));
    return true;
}

bool regression_judge_rate(struct regression *r, struct regression_variant *v,
                           struct failure *failure)
{
    const struct contender *before = regression_contender(r, v, SIDE_OLD);
    const struct contender *after = regression_contender(r, v, SIDE_NEW);
    if (before == NULL || before->fingerprint.setup == after->fingerprint.setup
        || after->traits.is_calm)
        return true;
    const struct rate_limit limit = r->objectives[SIDE_NEW][v->runs[SIDE_NEW].group].rate_limit;
    const struct judging j = {r, v, {RATE_DECIDE, limit}, failure};
    const struct rate *new = rate_of(&j, SIDE_NEW);
    if (new == NULL)
        return false;
    if (rate_ruling(new, limit) != RATE_PASSES)
        return judge_failed_rate(&j, new);
    allow_elections(&j);
    if (!may_be_repair(&j))
        return true;
    const struct rate *old = rate_of(&j, SIDE_OLD);
    if (old == NULL || !rate_has_value(old))
        return old != NULL;
    if (rate_ruling(old, limit) == RATE_PASSES || !rate_has_hits(old))
        return true;
    bool is_excused;
    if (!excuse_outages(&j, &is_excused))
        return false;
    add_rates(&j, old, new, SHIFT_BETTER,
              is_excused ? "it now meets the limit of"
                         : "half this timeout would also meet the limit of");
    return true;
}
