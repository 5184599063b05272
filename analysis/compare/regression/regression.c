/* Judges the metrics of each variant against those of the old database. */
#include "analysis/compare/regression/regression.h"

#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/checks/objectives.h"
#include "analysis/compare/winner/defect.h"
#include "analysis/runner/version_changes.h"
#include "analysis/store/stored_overlap.h"
#include "analysis/variants/gaps.h"
#include "analysis/variants/table.h"
#include "sim/observe/metric_traits.h"

#define CLIENTS "client_availability"

/* In the order of the output: safety, then what users measure themselves. `downtime.mean` is not
 * among them: it grows if a change removes the short outages. Nor is `availability`: it falls if
 * only the start of the cluster takes longer. */
static const char *const usual[] = {"safety_violations", "effective_split_brain_time",
                                    "stale_writes",      "lost_writes",
                                    "double_grants",     "downtime.max",
                                    "write_outage.max",  REGRESSION_FAILOVER,
                                    "downtime.total",    CLIENTS,
                                    "elections",         "false_failovers",
                                    "lost_time"};
#define USUAL_COUNT ((unsigned) (sizeof usual / sizeof *usual))

/* Among the usual metrics, a time that rises by less than both is no regression. One alone would
 * hide too much: 3 ms are a quarter of a fast failover, and 1 % of a long lease is a second. */
#define FLOOR_SHARE_OF_TIMEOUT 0.01
#define FLOOR_SECONDS_MAX 0.1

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

static bool note_clients(const struct pairing *p, struct failure *)
{
    for (unsigned side = 0; side < SIDE_COUNT; side++)
        p->variant->runs[side].has_clients = p->rows[side]->count > 0;
    return true;
}

/* ---- Metrics --------------------------------------------------------------------------------- */

static double open_share(const struct table_row *row)
{
    size_t open = 0;
    for (size_t i = 0; i < row->count; i++)
        open += row->values[i].open;
    return open == 0 ? 0 : (double) open / (double) row->count;
}

/* A run without an outage has an outage of 0, unless it never had a leader, or no client wrote. */
static bool has_value(const struct pairing *p, unsigned side)
{
    const struct regression_runs *runs = &p->variant->runs[side];
    const bool is_observed = runs->has_clients || !metric_has_flag(p->metric, METRIC_OF_WRITES);
    const bool has_zeros
        = p->rows[side]->measurement.runs.count > 0 && runs->leaderless < runs->count;
    return p->rows[side]->count > 0 || (has_zeros && is_observed);
}

void regression_test(const struct regression *r, struct regression_metric *f,
                     const struct measurement *new, const struct measurement *old)
{
    static const enum shift shifts[] = {[RULING_PASS] = SHIFT_SAME,
                                        [RULING_UNDECIDED] = SHIFT_UNCLEAR,
                                        [RULING_FAIL] = SHIFT_WORSE};
    const double z = fmax(r->contenders[SIDE_OLD].z, r->contenders[SIDE_NEW].z);
    f->change = regression_of(new, old, r->request.tolerance, z, r->request.is_at_limit);
    f->shift = f->change.is_better ? SHIFT_BETTER : shifts[f->change.ruling];
}

/* At least so many runs never had a leader, stayed down, or ended early. */
static uint64_t dead_runs(const struct contender *c)
{
    const struct untested *u = &c->untested;
    const uint64_t down = u->open > u->tails.recovered ? u->open - u->tails.recovered : 0;
    const uint64_t most = u->never_led > down ? u->never_led : down;
    return u->ended_early > most ? u->ended_early : most;
}

/* Whether more than this share of the old runs were dead, and no new run is. */
static bool is_repaired(const struct regression *r, const struct regression_variant *v,
                        double share)
{
    const struct contender *old = regression_contender(r, v, SIDE_OLD);
    return old != NULL && (double) dead_runs(old) > share * (double) old->run_count
           && dead_runs(regression_contender(r, v, SIDE_NEW)) == 0;
}

static struct regression_metric compare_metric(const struct pairing *p)
{
    const struct table_row *old = p->rows[SIDE_OLD], *new = p->rows[SIDE_NEW];
    struct regression_metric f
        = {.name = p->metric->name, .unit = p->metric->unit, .worst_run = new->worst.run};
    for (unsigned side = 0; side < SIDE_COUNT; side++) {
        const struct table_row *row = p->rows[side];
        f.values[side]
            = has_value(p, side) ? table_row_estimate(row, p->metric).value : (double) NAN;
        f.open[side] = row->measurement.is_percentile ? row->at_least : open_share(row);
        f.is_absent[side] = row->count == 0;
    }
    regression_test(p->regression, &f, &new->measurement, &old->measurement);
    if (old->lacks_samples || new->lacks_samples)
        regression_decide(&f, SHIFT_UNCLEAR, "runs before 0.8.0 lack the samples; repeat them");
    else if (!has_value(p, SIDE_NEW))
        regression_decide(&f, SHIFT_NOT_COMPARED, "no new run has a value");
    else if (!has_value(p, SIDE_OLD))
        regression_decide(&f, SHIFT_NOT_COMPARED, "no old run has a value");
    else if (f.shift == SHIFT_UNCLEAR
             && (old->measurement.is_cut_off || new->measurement.is_cut_off))
        regression_decide(&f, SHIFT_NOT_COMPARED, "long times were cut off");
    const bool is_no_higher = !has_value(p, SIDE_OLD) || f.values[SIDE_NEW] <= f.values[SIDE_OLD];
    const bool is_known = has_value(p, SIDE_NEW) && !new->measurement.is_cut_off;
    if (f.shift == SHIFT_NOT_COMPARED && is_known)
        f.is_excused = is_no_higher && is_repaired(p->regression, p->variant, 0);
    return f;
}

const struct contender *regression_contender(const struct regression *r,
                                             const struct regression_variant *v, unsigned side)
{
    return v->runs[side].group == GROUP_NONE ? NULL : &r->contenders[side].all[v->runs[side].group];
}

const char *regression_doubt(const struct regression *r, const struct regression_variant *v)
{
    const char *doubt = NULL;
    for (unsigned side = 0; doubt == NULL && side < SIDE_COUNT; side++)
        if (v->runs[side].group != GROUP_NONE)
            doubt = contenders_doubt(&r->contenders[side], v->runs[side].group);
    return doubt;
}

void regression_add(struct regression *r, struct regression_variant *v,
                    struct regression_metric metric)
{
    for (unsigned i = 0; i < v->metric_count; i++)
        if (strcmp(v->metrics[i].name, metric.name) == 0)
            return;
    ARRAY_APPEND(&r->arena, v->metrics, v->metric_count, metric);
}

void regression_decide(struct regression_metric *f, enum shift shift, const char *reason)
{
    f->shift = shift;
    f->is_excused = false;
    f->change.p_value = (double) NAN;
    f->reason = reason;
}

/* The median of a few failovers is never certain, and a change may well remove them all. The
 * outages then decide. */
static bool has_usual_failovers(const struct pairing *p)
{
    for (unsigned side = 0; side < SIDE_COUNT; side++) {
        const struct table_row *row = p->rows[side];
        if (row->lacks_samples || row->at_least || 2 * row->count <= p->variant->runs[side].count)
            return false;
    }
    return true;
}

static bool judge_metric(const struct pairing *p, struct failure *failure)
{
    const struct regression *r = p->regression;
    const bool named = r->request.metric_count > 0;
    if (p->variant->runs[SIDE_OLD].group == GROUP_NONE)
        return true;
    for (unsigned side = 0; side < SIDE_COUNT; side++) {
        if (named && p->rows[side]->runs == 0 && !p->rows[side]->lacks_samples)
            return failure_set_user(failure,
                                    "%s: the version that made these runs did not measure `%s`; "
                                    "repeat the runs, or name another metric",
                                    r->request.paths[side], p->metric->name);
    }
    /* It includes the start, and `lost_time` has the failed writes. But no other metric has the
     * failed requests for a lock. */
    if (!named && p->variant->lacks_lock_requests && strcmp(p->metric->name, CLIENTS) == 0)
        return true;
    const bool is_median = strcmp(p->metric->name, REGRESSION_FAILOVER) == 0;
    if (named || (is_median ? has_usual_failovers(p) : has_value(p, SIDE_OLD)))
        regression_add(p->regression, p->variant, compare_metric(p));
    return true;
}

/* One run proves that an invariant can be violated. */
static bool judge_invariants(const struct pairing *p, struct failure *)
{
    if (p->rows[SIDE_NEW]->above_zero > 0 && p->rows[SIDE_OLD]->above_zero == 0) {
        struct regression_metric f = compare_metric(p);
        regression_decide(&f, SHIFT_WORSE, "an invariant is violated, and was not before");
        regression_add(p->regression, p->variant, f);
    }
    return true;
}

static const struct objective_verdict *find_objective(const struct objective_verdicts *verdicts,
                                                      const char *text)
{
    for (size_t i = 0; i < verdicts->count; i++)
        if (strcmp(verdicts->all[i].text, text) == 0)
            return &verdicts->all[i];
    return NULL;
}

static double value_of(const struct objective_verdict *v)
{
    return v != NULL && v->samples > 0 ? v->estimate.value : (double) NAN;
}

/* More runs can decide an objective that was missed all along. */
static bool was_as_bad(const struct objective_verdict *old, const struct objective_verdict *new)
{
    const bool is_measured = new->endless + new->never_led + new->never_wrote == 0;
    const double rise = value_of(new) - value_of(old);
    const bool is_no_worse = new->is_upper ? rise <= 0 : rise >= 0;
    return old->result == OBJECTIVE_FAIL
           || (is_measured && is_no_worse && old->metric == new->metric);
}

/* An objective that newly fails is a regression, whatever the tolerance. */
static void judge_objective(struct regression *r, struct regression_variant *v,
                            const struct objective_verdict *old,
                            const struct objective_verdict *new)
{
    if (new->result != OBJECTIVE_FAIL || (old != NULL && was_as_bad(old, new)))
        return;
    struct regression_metric f
        = {arena_format(&r->arena, "objective: %s", new->text), .unit = new->metric->unit,
           .values = {value_of(old), value_of(new)}, .objectives = {old, new}};
    if (old == NULL)
        regression_decide(&f, SHIFT_NOT_COMPARED, "it fails, but the old runs did not have it");
    else
        regression_decide(&f, SHIFT_WORSE, "it fails, and did not before");
    regression_add(r, v, f);
}

static void judge_objectives(struct regression *r)
{
    for (uint32_t old = 0; old < r->groups[SIDE_OLD].count; old++) {
        const struct objective_verdicts *now = &r->objectives[SIDE_NEW][r->successors[old]];
        const struct objective_verdicts *before = &r->objectives[SIDE_OLD][old];
        for (size_t i = 0; i < now->count; i++)
            judge_objective(r, &r->variants[r->successors[old]],
                            find_objective(before, now->all[i].text), &now->all[i]);
        for (size_t i = 0; i < before->count; i++)
            if (find_objective(now, before->all[i].text) == NULL)
                r->dropped_objective = before->all[i].text;
    }
}

/* ---- The result ------------------------------------------------------------------------------ */

const char *regression_version(const struct regression *r, const struct regression_variant *v,
                               unsigned side)
{
    return r->groups[side].groups[v->runs[side].group].texts[GROUP_VERSION];
}

/* Whether the value of the old runs may be too high only because of their version. */
static bool was_corrected(const struct regression *r, const struct regression_variant *v,
                          const char *metric)
{
    const bool of_writers = strcmp(metric, "effective_split_brain_time") == 0
                            || strcmp(metric, "runs_with_two_writers") == 0;
    bool overstates[SIDE_COUNT];
    const char *versions[SIDE_COUNT];
    for (unsigned side = 0; side < SIDE_COUNT; side++) {
        versions[side] = regression_version(r, v, side);
        overstates[side] = of_writers && version_overstates_writers(versions[side]);
    }
    return (overstates[SIDE_OLD] && !overstates[SIDE_NEW])
           || versions_may_differ_in(metric, versions[SIDE_OLD], versions[SIDE_NEW]);
}

/* Whether equal texts may have meant different faults. One build reads both sides alike. */
static bool was_read_otherwise(const struct regression *r, const struct regression_variant *v)
{
    return regression_doubt(r, v) != NULL
           && strcmp(regression_version(r, v, SIDE_OLD), regression_version(r, v, SIDE_NEW)) != 0;
}

/* Whether the time with split brain grew enough to explain a gain in the time down. */
static bool has_more_writers(const struct regression *r, const struct regression_variant *v)
{
    const struct contender *old = regression_contender(r, v, SIDE_OLD),
                           *new = regression_contender(r, v, SIDE_NEW);
    return contender_mean(new, SCORE_SPLIT_BRAIN) - contender_mean(old, SCORE_SPLIT_BRAIN)
           > REGRESSION_TOLERANCE * contender_mean(old, SCORE_OUTAGES);
}

/* Why the metric may only seem better; or NULL. */
static const char *doubt_of_gain(const struct regression *r, const struct regression_variant *v,
                                 const struct regression_metric *f)
{
    if (v->difference != NULL)
        return v->has_lost_faults ? "the new runs have fewer faults" : "the test conditions differ";
    if (was_read_otherwise(r, v))
        return "the versions may read the scenario differently";
    if (v->is_biased)
        return "more runs did not test everything";
    if (has_more_writers(r, v))
        return "split brain lasts longer";
    if (f->open[SIDE_NEW] > 0)
        return "the new value is only a lower bound";
    return was_corrected(r, v, f->name) ? "the versions may measure it differently" : NULL;
}

/* Whether the faults caused no failover in the old runs, and never miss in the new ones. */
static bool hits_at_last(const struct regression *r, const struct regression_variant *v)
{
    return defect_lacks_failover(regression_contender(r, v, SIDE_OLD))
           && regression_contender(r, v, SIDE_NEW)->untested.missed == 0;
}

/* A cluster that is down holds no elections, so its repair raises such counts. That is no excuse
 * for more lost writes, or for any other count of safety. */
static bool rises_by_repair(const struct regression *r, const struct regression_variant *v,
                            const struct regression_metric *f)
{
    const struct contender *old = regression_contender(r, v, SIDE_OLD);
    const double alive = 1 - (double) dead_runs(old) / (double) old->run_count;
    if (f->unit != UNIT_COUNT || (metric_traits_in(f->name).subject & ABOUT_SAFETY) != 0)
        return false;
    return is_repaired(r, v, 0)
           && alive * f->values[SIDE_NEW] <= (1 + r->request.tolerance) * f->values[SIDE_OLD];
}

/* A repair adds the elections that end the old outages, but these are no false failovers. Those can
 * only rise with the time that the cluster is up. */
static bool has_more_false_failovers(const struct regression *r, const struct regression_variant *v,
                                     const struct regression_metric *f)
{
    if (f->is_share || metric_traits_in(f->name).subject != ABOUT_FALSE_FAILOVERS)
        return false;
    const struct contender *old = regression_contender(r, v, SIDE_OLD);
    const double up = 1 - contender_mean(old, SCORE_NO_LEADER)
                      - contender_mean(old, SCORE_OUTAGES) / old->traits.duration;
    return up * f->values[SIDE_NEW] > (1 + r->request.tolerance) * f->values[SIDE_OLD];
}

/* Why it may only seem worse; or NULL. */
static const char *doubt_of_loss(const struct regression *r, const struct regression_variant *v,
                                 const struct regression_metric *f)
{
    const struct regression_runs *old = &v->runs[SIDE_OLD];
    if (old->leaderless == old->count)
        return "no old run had a usable leader";
    if (has_more_false_failovers(r, v, f))
        return NULL;
    if (hits_at_last(r, v) && f->values[SIDE_OLD] == 0 && !f->is_share)
        return "the old runs had no failover to measure";
    if (rises_by_repair(r, v, f))
        return "old runs stayed down";
    const bool has_recovered = f->open[SIDE_OLD] > 0.5 && f->open[SIDE_NEW] == 0;
    return has_recovered ? "the old value is only a lower bound" : NULL;
}

/* Safety, shares of runs and the metrics that the user has named have no floor. */
static bool is_below_floor(const struct regression *r, const struct regression_variant *v,
                           const struct regression_metric *f)
{
    const struct traits *old = &regression_contender(r, v, SIDE_OLD)->traits;
    const bool is_availability = f->unit == UNIT_RATIO && !f->is_share;
    if (f->unit != UNIT_SECONDS && !is_availability && !f->is_by_length)
        return false;
    if (r->request.metric_count > 0 || (metric_traits_in(f->name).subject & ABOUT_SAFETY) != 0)
        return false;
    const double seconds = f->change.high * (is_availability ? old->duration : 1);
    return seconds < fmin(FLOOR_SHARE_OF_TIMEOUT * old->election_timeout, FLOOR_SECONDS_MAX);
}

static void conclude(const struct regression *r, const struct regression_variant *v,
                     struct regression_metric *f)
{
    const bool is_equal = f->shift == SHIFT_SAME && f->change.low == 0 && f->change.high == 0;
    if (f->reason != NULL || is_equal)
        return;
    if (!f->is_share && regression_contender(r, v, SIDE_OLD)->untested.ended_early > 0)
        f->reason = "old runs ended early";
    else if (f->shift != SHIFT_SAME)
        f->reason = f->shift == SHIFT_BETTER ? doubt_of_gain(r, v, f) : doubt_of_loss(r, v, f);
    /* After a repair, the old values are no baseline, but the shares of unsafe runs still count. A
     * scenario that has lost faults tests less, so nothing is excused. */
    const bool is_repair = is_repaired(r, v, f->shift == SHIFT_SAME ? 0 : 0.5) || hits_at_last(r, v)
                           || rises_by_repair(r, v, f);
    const bool is_harmless = f->shift == SHIFT_BETTER || (is_repair && !f->is_share);
    f->is_excused = f->reason != NULL && is_harmless && !v->has_lost_faults;
    if (f->reason != NULL)
        f->shift = SHIFT_NOT_COMPARED;
    else if ((f->shift == SHIFT_WORSE || f->shift == SHIFT_UNCLEAR) && is_below_floor(r, v, f))
        regression_decide(f, SHIFT_SAME, "it loses less than 1 % of the timeout");
}

static bool conclude_all(struct regression *r, struct failure *failure)
{
    for (struct regression_variant *v = r->variants; v < r->variants + r->variant_count; v++) {
        for (unsigned k = 0; k < v->metric_count; k++)
            conclude(r, v, &v->metrics[k]);
        if (!regression_judge_rate(r, v, failure))
            return false;
        for (unsigned k = 0; k < v->metric_count; k++) {
            r->shifts[v->metrics[k].shift]++;
            r->excused += v->metrics[k].is_excused;
        }
    }
    return true;
}

static bool note_runs(struct regression *r, struct regression_variant *v, struct failure *failure)
{
    for (unsigned side = 0; side < SIDE_COUNT; side++)
        if (v->runs[side].group != GROUP_NONE)
            v->runs[side].leaderless
                = contender_runs_with(regression_contender(r, v, side), SCORE_NO_LEADER);
    const struct gap gap = {v->label, regression_contender(r, v, SIDE_NEW)->untested};
    v->untested = untested_any(&gap.untested) ? gaps_words(&r->arena, &gap, 1, UNTESTED_ALL) : "";
    return regression_find_changes(r, v, failure) && regression_compare_trials(r, v, failure);
}

static bool read_side(struct regression *r, unsigned side, struct failure *failure)
{
    struct database *d = r->databases[side];
    const struct run_groups *groups = &r->groups[side];
    if (!contenders_read(d, groups, &r->contenders[side], failure))
        return false;
    r->objectives[side] = objectives_read(d, groups, &r->arena, failure);
    if (r->objectives[side] != NULL)
        r->ledgers[side] = ledgers_read(d, groups, &r->contenders[side], &r->arena, failure);
    return r->ledgers[side] != NULL;
}

static bool judge_all(struct regression *r, struct failure *failure)
{
    const bool named = r->request.metric_count > 0;
    const unsigned count = named ? r->request.metric_count : USUAL_COUNT;
    bool good = read_side(r, SIDE_OLD, failure) && read_side(r, SIDE_NEW, failure);
    for (uint32_t i = 0; good && i < r->variant_count; i++)
        good = note_runs(r, &r->variants[i], failure);
    if (good)
        judge_objectives(r);
    good = good && regression_judge_shares(r, failure)
           && each_variant(r, CLIENTS, note_clients, failure)
           && each_variant(r, "safety_violations", judge_invariants, failure);
    for (unsigned i = 0; good && i < count; i++)
        good = each_variant(r, named ? r->request.metrics[i] : usual[i], judge_metric, failure);
    return good;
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
    return regression_match(r, failure) && judge_all(r, failure) && conclude_all(r, failure);
}

struct checks regression_checks(const struct regression *r, struct check_rules rules,
                                struct arena *arena)
{
    return checks_judge_stored(arena, &r->contenders[SIDE_NEW], r->ledgers[SIDE_NEW],
                               r->objectives[SIDE_NEW], rules);
}

bool regression_is_undecided(const struct regression *r)
{
    for (uint32_t i = 0; i < r->variant_count; i++)
        if (*r->variants[i].untested != '\0')
            return true;
    return r->shifts[SHIFT_UNCLEAR] + r->shifts[SHIFT_NOT_COMPARED] > r->excused;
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
