/* Judges the figures of each variant against those of the old database. */
#include "analysis/compare/regression.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/compare/chance.h"
#include "analysis/compare/flaws.h"
#include "analysis/compare/gaps.h"
#include "analysis/compare/table.h"
#include "analysis/runner/version_changes.h"
#include "analysis/store/stored_overlap.h"
#include "sim/assert.h"

/* `downtime.mean` is not among them: it grows if a change removes the short outages. */
static const char *const usual[] = {"safety_violations",   "effective_split_brain_time",
                                    "stale_writes",        "lost_writes",
                                    "double_grants",       "lost_time",
                                    "availability",        "downtime.max",
                                    "client_availability", "write_outage.max",
                                    "elections",           "needless_elections"};
#define USUAL_COUNT ((unsigned) (sizeof usual / sizeof *usual))

#define CHANCE_SUSPICIOUS 0.1 /* of both directions, so equal settings rise so much once in 20 */
#define NOISE_RUNS_MIN 30u    /* with fewer runs, even a large rise is not suspicious */

/* ---- Reading --------------------------------------------------------------------------------- */

struct side {
    struct regression *regression;
    enum regression_side side;
};

static uint32_t variant_of(const void *context, int64_t run)
{
    const struct side *s = context;
    const uint32_t group = groups_of(&s->regression->groups[s->side], run);
    return group == GROUP_NONE || s->side == SIDE_NEW ? group : s->regression->successors[group];
}

/* One metric of one variant in both databases. */
struct pairing {
    struct regression *regression;
    struct regression_variant *variant;
    const struct metric_info *metric;
    struct table_row *rows[SIDE_COUNT];
};

typedef bool pairing_visitor(const struct pairing *p, struct failure *failure);

static bool each_variant(struct regression *r, const char *name, pairing_visitor *visit,
                         struct failure *failure)
{
    struct table tables[SIDE_COUNT] = {0};
    uint32_t index;
    for (unsigned side = 0; side < SIDE_COUNT; side++)
        name = database_usual_metric(r->databases[side], name);
    bool good = metric_named(name, strlen(name), &index, failure);
    for (unsigned side = 0; good && side < SIDE_COUNT; side++)
        good = table_read_by(r->databases[side], &metric_infos[index], r->variant_count, variant_of,
                             &(struct side){r, side}, &tables[side], failure);
    for (uint32_t i = 0; good && i < r->variant_count; i++) {
        const struct pairing p = {r,
                                  &r->variants[i],
                                  &metric_infos[index],
                                  {&tables[SIDE_OLD].rows[i], &tables[SIDE_NEW].rows[i]}};
        good = visit(&p, failure);
    }
    for (unsigned side = 0; side < SIDE_COUNT; side++)
        table_free(&tables[side]);
    return good;
}

static bool note_clients(const struct pairing *p, struct failure *failure)
{
    (void) failure;
    for (unsigned side = 0; side < SIDE_COUNT; side++)
        p->variant->runs[side].has_clients = p->rows[side]->count > 0;
    return true;
}

/* ---- Runs without an outage ------------------------------------------------------------------ */

static bool begins_with(const char *name, const char *prefix)
{
    return strncmp(name, prefix, strlen(prefix)) == 0;
}

/* A run without an outage stores no length of one. Left out, such runs would hide that outages
 * have become more frequent. */
static bool nothing_means_zero(const char *metric, const struct regression_runs *runs)
{
    return runs->leaderless < runs->count && strstr(metric, ".total") == NULL
           && (begins_with(metric, "downtime.") || begins_with(metric, "failover_time.")
               || (begins_with(metric, "write_outage.") && runs->has_clients));
}

static bool add_zeros(struct table_row *row, const struct run_groups *groups, uint32_t group)
{
    const size_t known = row->count;
    for (size_t i = 0; i < groups->run_count; i++) {
        const struct run_value zero = {.seed = groups->runs[i].seed, .run = groups->runs[i].id};
        if (groups->runs[i].group == group
            && (known == 0
                || bsearch(&zero, row->values, known, sizeof zero, run_value_by_seed) == NULL)
            && !ARRAY_APPEND(NULL, row->values, row->count, zero))
            return false;
    }
    if (row->count > known)
        qsort(row->values, row->count, sizeof *row->values, run_value_by_seed);
    return true;
}

/* ---- Figures --------------------------------------------------------------------------------- */

static double mean_of(const struct table_row *row)
{
    double sum = 0;
    for (size_t i = 0; i < row->count; i++)
        sum += row->values[i].value;
    return row->count == 0 ? (double) NAN : sum / (double) row->count;
}

static double open_share(const struct table_row *row)
{
    size_t open = 0;
    for (size_t i = 0; i < row->count; i++)
        open += row->values[i].open;
    return open == 0 ? 0 : (double) open / (double) row->count;
}

/* An availability that falls from 99.9 % to 91 % is not within 10 %: the lost share counts. */
static enum shift shift_of(const struct metric_info *metric, double old, double new,
                           double tolerance)
{
    const double base = strstr(metric->name, "availability") != NULL ? 1 - old : old;
    const double rounding = 1e-12 * fabs(old);
    if (fabs(new - old) <= tolerance * base + rounding)
        return SHIFT_SAME;
    return (new > old) == metric->less_is_better ? SHIFT_WORSE : SHIFT_BETTER;
}

/* The shift does not allow for chance yet: conclude() does, when the number of tests is known. */
static struct regression_figure figure_of(const struct pairing *p)
{
    const struct table_row *old = p->rows[SIDE_OLD], *new = p->rows[SIDE_NEW];
    struct regression_figure f
        = {.name = p->metric->name,
           .unit = p->metric->unit,
           .values = {mean_of(old), mean_of(new)},
           .open = {open_share(old), open_share(new)},
           .is_absent = {old->without == old->runs, new->without == new->runs},
           .is_sporadic = 2 * new->above_zero < new->count,
           .chance = (double) NAN,
           .shift = SHIFT_NOT_COMPARED,
           .worst_run = new->worst.run};
    if (old->count == 0 || new->count == 0) {
        f.reason = new->count == 0 ? "no new run has a value" : "no old run has a value";
        return f;
    }
    f.shift = shift_of(p->metric, f.values[SIDE_OLD], f.values[SIDE_NEW],
                       p->regression->request.tolerance);
    if (f.values[SIDE_OLD] != 0 || f.values[SIDE_NEW] != 0)
        f.chance
            = chance_of_difference(&(struct observations){run_value_at, old->values, old->count},
                                   &(struct observations){run_value_at, new->values, new->count});
    return f;
}

/* A percentile is that of all samples, and its intervals replace the test. If one side has
 * no samples, the test still tells whether outages have appeared or gone. */
static void take_percentile(const struct pairing *p, struct regression_figure *f)
{
    const struct table_row *old = p->rows[SIDE_OLD], *new = p->rows[SIDE_NEW];
    for (unsigned side = 0; side < SIDE_COUNT; side++)
        if (!f->is_absent[side]) {
            f->values[side] = p->rows[side]->estimate;
            f->open[side] = p->rows[side]->at_least;
        }
    if (old->lacks_samples || new->lacks_samples)
        regression_decide(f, SHIFT_UNCLEAR, "runs before 0.8.0 lack the samples; repeat them");
    if (f->is_absent[SIDE_OLD] || f->is_absent[SIDE_NEW])
        return;
    regression_decide(
        f, shift_of(p->metric, old->estimate, new->estimate, p->regression->request.tolerance),
        NULL);
    const bool have_upper_ends = isfinite(old->high) && isfinite(new->high);
    const bool are_disjoint = old->high < new->low || new->high < old->low;
    if (!(f->shift == SHIFT_SAME ? have_upper_ends : are_disjoint))
        regression_decide(f, SHIFT_UNCLEAR,
                          have_upper_ends ? "the 95 % intervals overlap"
                                          : "a 95 % interval has no upper end");
}

const struct contender *regression_contender(const struct regression *r,
                                             const struct regression_variant *v, unsigned side)
{
    return v->runs[side].group == GROUP_NONE ? NULL : &r->contenders[side].all[v->runs[side].group];
}

void regression_add(struct regression *r, struct regression_variant *v,
                    struct regression_figure figure)
{
    for (unsigned i = 0; i < v->figure_count; i++)
        if (strcmp(v->figures[i].name, figure.name) == 0)
            return;
    (void) ARRAY_APPEND(&r->arena, v->figures, v->figure_count, figure);
}

void regression_decide(struct regression_figure *f, enum shift shift, const char *reason)
{
    f->shift = shift;
    f->chance = (double) NAN;
    f->reason = reason;
}

static bool judge_metric(const struct pairing *p, struct failure *failure)
{
    const struct regression *r = p->regression;
    const bool named = r->request.metric_count > 0;
    if (p->variant->runs[SIDE_OLD].group == GROUP_NONE)
        return true;
    for (unsigned side = 0; side < SIDE_COUNT; side++) {
        const struct regression_runs *runs = &p->variant->runs[side];
        if (named && p->rows[side]->runs == 0 && !p->rows[side]->lacks_samples)
            return failure_set_user(failure,
                                    "%s: the version that made these runs did not measure `%s`; "
                                    "repeat the runs, or name another metric",
                                    r->request.paths[side], p->metric->name);
        if (p->rows[side]->without > 0 && nothing_means_zero(p->metric->name, runs)
            && !add_zeros(p->rows[side], &r->groups[side], runs->group))
            return failure_set(failure, "out of memory");
    }
    struct regression_figure f = figure_of(p);
    if (metric_estimate(p->metric) == ESTIMATE_QUANTILE)
        take_percentile(p, &f);
    if (named || p->rows[SIDE_OLD]->count > 0)
        regression_add(p->regression, p->variant, f);
    return true;
}

/* One run proves that an invariant can be violated. */
static bool judge_invariants(const struct pairing *p, struct failure *failure)
{
    (void) failure;
    if (p->rows[SIDE_NEW]->above_zero > 0 && p->rows[SIDE_OLD]->above_zero == 0) {
        struct regression_figure f = figure_of(p);
        regression_decide(&f, SHIFT_WORSE, "an invariant is violated, and was not before");
        regression_add(p->regression, p->variant, f);
    }
    return true;
}

/* ---- The result ------------------------------------------------------------------------------ */

/* Whether the figure of the old runs may be too high only because of their version. */
static bool was_corrected(const struct regression *r, const struct regression_variant *v,
                          const char *metric)
{
    const bool of_writers = strcmp(metric, "effective_split_brain_time") == 0
                            || strcmp(metric, "runs_with_two_writers") == 0;
    bool overstates[SIDE_COUNT];
    const struct version_change *next[SIDE_COUNT];
    for (unsigned side = 0; side < SIDE_COUNT; side++) {
        const char *const *texts = r->groups[side].groups[v->runs[side].group].texts;
        overstates[side] = of_writers && version_overstates_writers(texts[GROUP_VERSION]);
        next[side] = version_change_find(version_changes, texts[GROUP_VERSION], metric,
                                         texts[GROUP_ALGORITHM]);
    }
    return (overstates[SIDE_OLD] && !overstates[SIDE_NEW])
           || (next[SIDE_OLD] != NULL && next[SIDE_NEW] == NULL);
}

/* Whether the time with split brain grew enough to explain a gain in the time down. */
static bool has_more_writers(const struct regression *r, const struct regression_variant *v)
{
    const struct contender *old = regression_contender(r, v, SIDE_OLD),
                           *new = regression_contender(r, v, SIDE_NEW);
    return contender_mean(new, SCORE_SPLIT_BRAIN) - contender_mean(old, SCORE_SPLIT_BRAIN)
           > REGRESSION_TOLERANCE * contender_mean(old, SCORE_OUTAGES);
}

/* Why the figure may only seem better; or NULL. */
static const char *doubt_of_gain(const struct regression *r, const struct regression_variant *v,
                                 const struct regression_figure *f)
{
    if (v->difference != NULL)
        return "the test conditions differ";
    if (v->is_flattered)
        return "more runs did not test everything";
    if (has_more_writers(r, v))
        return "split brain lasts longer";
    if (f->open[SIDE_NEW] > 0)
        return "the new value is only a lower bound";
    return was_corrected(r, v, f->name) ? "the versions measure it differently" : NULL;
}

/* Why it may only seem worse; or NULL. */
static const char *doubt_of_loss(const struct regression *r, const struct regression_variant *v,
                                 const struct regression_figure *f)
{
    const struct regression_runs *old = &v->runs[SIDE_OLD];
    if (old->leaderless == old->count)
        return "no old run had a usable leader";
    const bool hits_at_last = flaws_lack_failover(regression_contender(r, v, SIDE_OLD))
                              && regression_contender(r, v, SIDE_NEW)->untested.missed == 0;
    if (hits_at_last && f->values[SIDE_OLD] == 0 && !f->is_share)
        return "the old runs had no failover to measure";
    const bool has_recovered = f->open[SIDE_OLD] > 0.5 && f->open[SIDE_NEW] == 0;
    return has_recovered ? "the old value is only a lower bound" : NULL;
}

/* Whether a rise that may be chance is too small to leave the answer open. Spurious elections are
 * often so rare that chance doubles them, so they are measured against all elections. */
static bool is_slight(const struct regression *r, const struct regression_variant *v,
                      const struct regression_figure *f)
{
    if (f->is_share)
        return !regression_share_grew(f);
    if (r->request.metric_count > 0 || strcmp(f->name, "needless_elections") != 0)
        return false;
    const struct contender *old = regression_contender(r, v, SIDE_OLD);
    return f->values[SIDE_NEW] - f->values[SIDE_OLD]
           <= r->request.tolerance * contender_mean(old, SCORE_CHANGES);
}

/* Stale writes are a part of the problem of split brain. */
static bool is_known(const struct regression *r, const struct regression_variant *v,
                     const struct regression_figure *f)
{
    const struct contender *old = regression_contender(r, v, SIDE_OLD);
    const bool of_stale_writes
        = strcmp(f->name, "stale_writes") == 0 || strcmp(f->name, "runs_with_stale_writes") == 0;
    return f->values[SIDE_OLD] > 0
           || (of_stale_writes && contender_runs_with(old, SCORE_OVERLAP) > 0);
}

/* Chance often doubles a problem that only some runs have, and it takes thousands of runs to hold
 * it within the tolerance. So the rise of a known problem leaves the answer open only if it is
 * suspicious. */
static bool is_usual_noise(const struct regression_variant *v, const struct regression_figure *f)
{
    const bool has_enough_runs
        = v->runs[SIDE_OLD].count >= NOISE_RUNS_MIN && v->runs[SIDE_NEW].count >= NOISE_RUNS_MIN;
    return f->is_sporadic && has_enough_runs && f->chance > CHANCE_SUSPICIOUS;
}

static void conclude(const struct regression *r, const struct regression_variant *v,
                     struct regression_figure *f)
{
    if (f->reason != NULL || f->shift == SHIFT_SAME)
        return;
    const bool has_test = !isnan(f->chance);
    sim_assert(!has_test || r->tests > 0);
    const bool may_be_chance = has_test && f->chance > CHANCE_ALLOWED / r->tests;
    if (may_be_chance && (f->shift == SHIFT_BETTER || is_slight(r, v, f))) {
        f->shift = SHIFT_SAME;
        return;
    }
    if (is_known(r, v, f) && is_usual_noise(v, f)) {
        f->shift = SHIFT_SAME;
        f->reason = "higher, but not statistically significant";
        return;
    }
    f->reason = f->shift == SHIFT_BETTER ? doubt_of_gain(r, v, f) : doubt_of_loss(r, v, f);
    if (f->reason != NULL)
        f->shift = SHIFT_NOT_COMPARED;
    else if (may_be_chance)
        f->shift = SHIFT_UNCLEAR;
}

static void conclude_all(struct regression *r)
{
    for (uint32_t i = 0; i < r->variant_count; i++)
        for (unsigned k = 0; k < r->variants[i].figure_count; k++)
            r->tests += isnan(r->variants[i].figures[k].chance) ? 0u : 1u;
    for (uint32_t i = 0; i < r->variant_count; i++)
        for (unsigned k = 0; k < r->variants[i].figure_count; k++) {
            conclude(r, &r->variants[i], &r->variants[i].figures[k]);
            r->shifts[r->variants[i].figures[k].shift]++;
        }
}

static bool note_runs(struct regression *r, struct regression_variant *v, struct failure *failure)
{
    for (unsigned side = 0; side < SIDE_COUNT; side++)
        if (v->runs[side].group != GROUP_NONE)
            v->runs[side].leaderless
                = contender_runs_with(regression_contender(r, v, side), SCORE_NO_LEADER);
    const struct gap gap = {v->label, regression_contender(r, v, SIDE_NEW)->untested};
    v->untested = gaps_words(&r->arena, &gap, 1, UNTESTED_ALL);
    return regression_compare_trials(r, v, failure);
}

static bool judge_all(struct regression *r, struct failure *failure)
{
    const bool named = r->request.metric_count > 0;
    const unsigned count = named ? r->request.metric_count : USUAL_COUNT;
    bool good = true;
    for (unsigned side = 0; good && side < SIDE_COUNT; side++)
        good = contenders_read(r->databases[side], &r->groups[side], NULL, &r->contenders[side],
                               failure);
    for (uint32_t i = 0; good && i < r->variant_count; i++)
        good = note_runs(r, &r->variants[i], failure);
    good = good && regression_judge_shares(r, failure)
           && each_variant(r, "client_availability", note_clients, failure)
           && each_variant(r, "safety_violations", judge_invariants, failure);
    for (unsigned i = 0; good && i < count; i++)
        good = each_variant(r, named ? r->request.metrics[i] : usual[i], judge_metric, failure);
    return good && arena_check(&r->arena, failure);
}

bool regression_read(struct regression *r, const struct regression_request *request,
                     struct failure *failure)
{
    *r = (struct regression){.request = *request};
    for (unsigned side = 0; side < SIDE_COUNT; side++) {
        r->databases[side] = database_open(request->paths[side], failure);
        if (r->databases[side] == NULL
            || !groups_read(r->databases[side], request->variants, &r->groups[side], failure))
            return false;
        if (r->groups[side].count == 0)
            return failure_set_user(failure, "%s: the database has no runs", request->paths[side]);
    }
    if (!regression_match(r, failure) || !judge_all(r, failure))
        return false;
    conclude_all(r);
    return true;
}

bool regression_is_undecided(const struct regression *r)
{
    for (uint32_t i = 0; i < r->variant_count; i++)
        if (*r->variants[i].untested != '\0')
            return true;
    return r->shifts[SHIFT_UNCLEAR] + r->shifts[SHIFT_NOT_COMPARED] > 0;
}

bool regression_passed(const struct regression *r)
{
    return r->shifts[SHIFT_WORSE] == 0 && !(r->request.strict && regression_is_undecided(r));
}

void regression_close(struct regression *r)
{
    arena_free(&r->arena);
    for (unsigned side = 0; side < SIDE_COUNT; side++) {
        contenders_free(&r->contenders[side]);
        groups_free(&r->groups[side]);
        database_close(r->databases[side]);
    }
    *r = (struct regression){0};
}
