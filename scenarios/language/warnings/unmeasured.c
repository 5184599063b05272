/* Warnings about expectations that test nothing. Such an expectation fails only after the runs, so
 * a forgotten workload looks like success. */
#include "scenarios/language/warnings/unmeasured.h"

#include <string.h>

#include "scenarios/language/expression/tree.h"
#include "scenarios/language/warnings/look.h"
#include "sim/metrics.h"
#include "sim/observe/convergence.h"
#include "sim/observe/metric_traits.h"
#include "sim/steps/step.h"

#define METRICS_LOOKED_AT 256

static bool has_workload(const struct scenario *s)
{
    return s->workload.interval > 0;
}

static bool has_write_step(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->step_count; i++)
        if (s->steps[i].kind == STEP_WRITE)
            return true;
    return false;
}

static bool has_own_writes(const struct scenario *s)
{
    return has_workload(s) || has_write_step(s);
}

static bool has_any_writes(const struct scenario *s)
{
    return scenario_has_load(s) || has_write_step(s);
}

static bool has_rounds(const struct scenario *s)
{
    return convergence_round_time(s) > 0;
}

static bool has_lock(const struct scenario *s)
{
    return has_workload(s) && s->workload.kind == WORKLOAD_LOCK;
}

static bool replicates(const struct scenario *s)
{
    return scenario_replicates_writes(s) || scenario_has_client(s);
}

static bool reads_back(const struct scenario *s)
{
    return !scenario_has_client(s) || s->settle > 0;
}

static bool heals(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->fault_count; i++)
        if (s->faults[i].has_for || s->faults[i].while_leading || s->faults[i].has_end_step
            || fault_kinds[s->faults[i].kind]->effects == FAULT_STARTS)
            return true;
    return s->settle > 0 || s->chaos.faults > 0 || scenario_has_effect(s, FAULT_HANGS);
}

static bool has_regions(const struct scenario *s)
{
    return s->region_count >= 2;
}

static bool has_stalls(const struct scenario *s)
{
    return s->hiccup_count > 0;
}

static bool declares_invariants(const struct scenario *s)
{
    return s->algorithm->promises != 0 || s->algorithm->promises_with != NULL;
}

/* ---- Expectations that cannot fail ----------------------------------------------------------- */

#define CONSTANT(bit, metric, can_vary, otherwise)                                                 \
    {bit, metric, can_vary, "`" metric "` " otherwise}
static const struct constant {
    unsigned bit; /* databases store sets of these; old ones also have the bit 2 */
    const char *metric;
    bool (*can_vary)(const struct scenario *s);
    const char *otherwise;
} constants[] = {
    CONSTANT(1, "stale_writes", has_own_writes, "is always 0 without a `workload`"),
    CONSTANT(4, "safety_violations", declares_invariants,
             "counts nothing if the algorithm declares no invariants"),
};

unsigned scenario_constants(const struct scenario *s)
{
    unsigned set = 0;
    for (size_t i = 0; i < sizeof constants / sizeof *constants; i++)
        set |= constants[i].can_vary(s) ? 0 : constants[i].bit;
    return set;
}

const char *constant_reason(unsigned set, const char *metric)
{
    for (size_t i = 0; i < sizeof constants / sizeof *constants; i++)
        if ((set & constants[i].bit) != 0 && strcmp(constants[i].metric, metric) == 0)
            return constants[i].otherwise;
    return NULL;
}

/* Whether all metrics of the term are in the set. *reason receives the clause of one of them. */
static bool is_constant(const struct term *t, unsigned set, const char **reason)
{
    if (t == NULL)
        return true;
    if (t->kind != TERM_METRIC)
        return is_constant(t->left, set, reason) && is_constant(t->right, set, reason);
    *reason = constant_reason(set, metric_infos[t->metric].name);
    return *reason != NULL;
}

/* The clause for the first comparison that has only metrics of the set; or NULL. A comparison such
 * as `elections + stale_writes < 3` still tests its other metric. */
static const char *constant_comparison(const struct term *t, unsigned set)
{
    const char *reason = NULL;
    if (t == NULL)
        return NULL;
    if (term_compares(t))
        return is_constant(t, set, &reason) ? reason : NULL;
    reason = constant_comparison(t->left, set);
    return reason != NULL ? reason : constant_comparison(t->right, set);
}

/* Only counts and ratios take part. `failover_time.max >= 0s` asks for a failover, because it is
 * skipped without one. */
static bool is_tautology(const struct expression *e, unsigned constant_set)
{
    struct metric_value ranges[METRICS_LOOKED_AT];
    const uint32_t count = metric_count();
    sim_assert(count <= METRICS_LOOKED_AT);
    for (uint32_t m = 0; m < count; m++) {
        const enum metric_unit unit = metric_infos[m].unit;
        ranges[m] = (struct metric_value){0};
        if (constant_reason(constant_set, metric_infos[m].name) != NULL)
            ranges[m] = (struct metric_value){.defined = true};
        else if (unit == UNIT_COUNT)
            ranges[m] = (struct metric_value){.defined = true, .unbounded = true};
        else if (unit == UNIT_RATIO)
            ranges[m] = (struct metric_value){.defined = true, .hi = 1};
    }
    return expression_shows(e, ranges);
}

const char *expression_constant_reason(const struct scenario *s, const struct expression *e)
{
    return constant_comparison(e->root, scenario_constants(s));
}

const char *expectation_cannot_fail(const struct scenario *s, uint32_t expectation)
{
    sim_assert(expectation < s->expectation_count);
    const struct expectation *e = &s->expectations[expectation];
    if (e->sometimes || e->step != 0)
        return NULL;
    const char *reason = expression_constant_reason(s, e->expression);
    if (reason != NULL)
        return reason;
    return is_tautology(e->expression, scenario_constants(s)) ? ALWAYS_TRUE : NULL;
}

/* ---- Metrics without a value ----------------------------------------------------------------- */

static const struct need {
    enum metric_flag flag;
    bool (*is_met)(const struct scenario *s);
    const char *otherwise;
} needs[] = {
    {METRIC_NEEDS_LOAD, has_any_writes, "has no value without a `workload`"},
    {METRIC_NEEDS_CLIENT, scenario_has_client, "has no value without a `client` in a server file"},
    {METRIC_NEEDS_READ_BACK, reads_back, "has no value if the client has no `settle` to read in"},
    {METRIC_NEEDS_LOG, replicates, "has no value with an algorithm that replicates no writes"},
    {METRIC_NEEDS_LOCK, has_lock, "has no value without a `workload` of `kind: lock`"},
    {METRIC_NEEDS_HEALING, heals,
     "has no value without `settle`, a `restart` or a fault with `for`"},
    {METRIC_NEEDS_REGIONS, has_regions, "has no value without two or more `cluster.regions`"},
    {METRIC_NEEDS_HICCUPS, has_stalls, "has no value without `hiccups`"},
    {METRIC_NEEDS_CONVERGENCE, convergence_applies,
     "has no value with an algorithm that has services"},
    {METRIC_NEEDS_ROUNDS, has_rounds,
     "has no value unless `network.latency` is one positive constant for all links"},
};

/* The first need among these flags that the scenario does not meet, or NULL. */
static const struct need *unmet_need(const struct scenario *s, unsigned flags)
{
    for (const struct need *n = needs; n < needs + sizeof needs / sizeof *needs; n++)
        if ((flags & n->flag) != 0 && !n->is_met(s))
            return n;
    return NULL;
}

const char *valueless_reason(const struct scenario *s, const char *metric)
{
    const struct need *need = unmet_need(s, metric_traits_in(metric).flags);
    return need != NULL ? need->otherwise : NULL;
}

void look_at_unmeasured(struct look *l)
{
    const struct scenario *s = l->scenario;
    const struct yaml *expect = yaml_find(l->root, "expect", NULL);
    struct metric_value values[METRICS_LOOKED_AT];
    if (expect == NULL)
        return;
    sim_assert(metric_count() <= METRICS_LOOKED_AT);
    for (uint32_t m = 0; m < metric_count(); m++)
        values[m] = (struct metric_value){
            .defined = unmet_need(s, metric_traits_of(&metric_infos[m]).flags) == NULL};
    for (uint32_t i = 0; i < scenario_expect_count(s); i++) {
        const char *metric = expression_undefined(s->expectations[i].expression, values);
        const struct yaml *at = i < expect->count ? expect->entries[i].value : expect;
        const char *reason = expectation_cannot_fail(s, i);
        if (metric != NULL)
            tell_idle(l, at, "`%s` %s, so this tests nothing", metric, valueless_reason(s, metric));
        else if (reason != NULL)
            tell_idle(l, at, "%s, so this tests nothing", reason);
        else
            is_used(l, at);
    }
}
