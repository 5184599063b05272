/* Plans the runs of a search: the scenario as written, adjusted so that every fault occurs, both
 * idle and with a write load. */
#include <math.h>

#include "analysis/explain/changes/probes.h"
#include "analysis/operate/advice/fix/measure.h"

#define OCCURRENCES 4 /* of a rare fault in a run */
#define APART_TIMEOUTS 20
#define ADDED_WRITES 8 /* in a timeout */
#define WRITES_MAX 256
#define ADDED_INTERVAL_MAX (500 * MILLISECOND)
#define CALM_EVENTS 15e3 /* in a calm run, after its start */
#define CALM_TIMEOUTS_MIN 16
#define CALM_MAX (15 * HOUR)
#define TRIAL_TIMEOUTS_MAX 40

static sim_ns later(sim_ns a, sim_ns b)
{
    return a > b ? a : b;
}

static sim_ns mean_gap(const struct fault_spec *f)
{
    return f->at.min / 2 + f->at.max / 2;
}

/* The recurring faults and drawn stalls, from 0 on. NULL for any other entry. */
static const struct fault_spec *recurring(const struct scenario *s, uint32_t i)
{
    if (i < s->fault_count)
        return s->faults[i].recurring ? &s->faults[i] : NULL;
    const struct hiccup_source *h = &s->hiccups[i - s->fault_count];
    return h->recording == NULL ? &h->fault : NULL;
}

static bool is_rare(const struct scenario *s, const struct fault_spec *f)
{
    return f != NULL && mean_gap(f) > s->duration / 2;
}

static sim_ns interval_of(const struct testbed *testbed, bool is_written)
{
    const struct workload *own = &testbed->source->workload;
    if (own->kind != WORKLOAD_OPERATIONS)
        return own->interval;
    if ((own->interval > 0) != is_written)
        return 0;
    /* With long timeouts, a few writes would miss short outages. */
    const sim_ns wanted = testbed->timeout / ADDED_INTERVAL_MAX;
    if (is_written)
        return later(own->interval, testbed->timeout / WRITES_MAX);
    return trial_round(
        testbed, writes_interval(testbed->source,
                                 (unsigned) fmin(fmax((double) wanted, ADDED_WRITES), WRITES_MAX)));
}

static sim_ns calm_duration(const struct testbed *testbed)
{
    const double timeouts = CALM_EVENTS / (testbed->events_per_timeout + 1);
    const double span = fmin(timeouts * (double) testbed->timeout, (double) CALM_MAX);
    return trial_round(
        testbed,
        sim_add(2 * testbed->settled, later((sim_ns) span, CALM_TIMEOUTS_MIN * testbed->timeout)));
}

struct fix_plan fix_plan_of(const struct fix_search *search, bool is_written)
{
    const struct testbed *testbed = &search->present->testbed;
    const struct scenario *s = testbed->source;
    const sim_ns timeout = testbed->timeout;
    struct fix_plan plan
        = {s->duration, interval_of(testbed, is_written), .is_written = is_written};
    if (search->request.subject == SUBJECT_CALM) {
        plan.duration = calm_duration(testbed);
        return plan;
    }
    for (uint32_t i = 0; i < s->fault_count + s->hiccup_count; i++) {
        const struct fault_spec *f = recurring(s, i);
        if (!is_rare(s, f))
            continue;
        const sim_ns length = f->has_for && f->lengths == NULL ? f->lasting.max : 0;
        const sim_ns apart = sim_add(sim_times(length, 3), APART_TIMEOUTS * timeout);
        plan.gap = later(plan.gap, later(apart, s->duration / (OCCURRENCES + 1)));
    }
    plan.duration = later(plan.duration, sim_times(plan.gap, OCCURRENCES + 1) - plan.gap / 2);
    for (uint32_t i = 0; i < s->hiccup_count; i++) {
        const struct recording *r = s->hiccups[i].recording;
        if (r != NULL && r->count > 0 && r->period < DAY - MINUTE)
            plan.duration = later(plan.duration, r->period);
    }
    return plan;
}

double fix_plan_span(const struct fix_plan *plan, const struct scenario *s)
{
    double least = s->fault_count + s->chaos.faults == 0 || s->hiccup_count > 0 ? 1 : INFINITY;
    bool drawn = false;
    for (uint32_t i = 0; i < s->fault_count + s->hiccup_count; i++) {
        const struct fault_spec *f = recurring(s, i);
        if (f == NULL)
            continue;
        const double closer = is_rare(s, f) ? (double) mean_gap(f) / (double) plan->gap : 1;
        least = drawn ? fmin(least, fmax(closer, 1)) : fmax(closer, 1);
        drawn = true;
    }
    return isinf(least) ? 0 : least * (double) plan->duration / 1e9;
}

static sim_ns scaled(sim_ns time, double factor)
{
    return factor == 1 ? time : (sim_ns) fmin((double) time * factor, 1e18);
}

/* The faults of a trial begin once the cluster has settled, so their times scale with the
 * candidate's timeouts. The timers of services keep their periods. */
static double pace_of(const struct fix_search *search, const struct fix *c)
{
    const struct testbed *present = &search->present->testbed;
    const double timeout = (double) times_timeout(c->scenario),
                 pace = timeout / (double) present->timeout;
    if (search->request.subject != SUBJECT_TRIAL)
        return 1;
    if (pace > 1)
        return fmin(pace,
                    fmax(1, TRIAL_TIMEOUTS_MAX * timeout / (double) present->source->duration));
    return c->scenario->services > 0
               ? fmax(pace, fmin(1, (double) MINUTE / (double) trial_window(present)))
               : pace;
}

/* A failure must not come later after a planned stop than it did with the present settings. A
 * system can use that time, as Consul does to remove the stopped server. The longer timeout would
 * then look like the fix. */
static sim_ns paced(const struct fix_search *search, sim_ns time, double pace)
{
    const sim_ns stop = search->request.prepared;
    return stop > 0 && pace > 1 && time > stop ? sim_add(scaled(stop, pace), time - stop)
                                               : scaled(time, pace);
}

static void adapt_fault(const struct fix_search *search, sim_ns gap, struct fault_spec *f,
                        double factor)
{
    const bool is_too_rare = f->recurring && is_rare(search->request.scenario, f);
    if (is_too_rare && gap > 0 && mean_gap(f) > gap) {
        f->at = (struct sim_range){gap - gap / 8, gap + gap / 8};
        f->gaps = NULL;
    }
    if (f->has_for && f->lengths == NULL)
        f->lasting
            = (struct sim_range){scaled(f->lasting.min, factor), scaled(f->lasting.max, factor)};
}

static const struct recording *lengthen(struct arena *arena, const struct recording *r,
                                        double factor)
{
    struct recording *longer = arena_take(arena, sizeof *longer);
    struct recorded_stall *stalls = arena_array(arena, r->count, sizeof *stalls);
    if (longer == NULL || stalls == NULL)
        return r;
    for (uint32_t i = 0; i < r->count; i++)
        stalls[i] = (struct recorded_stall){r->stalls[i].at, scaled(r->stalls[i].length, factor)};
    *longer = *r;
    longer->stalls = stalls;
    return longer;
}

struct scenario *fix_plan_apply(struct fix_search *search, const struct fix_plan *plan,
                                const struct fix *c, double factor)
{
    const double pace = pace_of(search, c);
    struct fix_changes changes = {0};
    if (!plan->is_written)
        writes_add(&changes, c->scenario, plan->interval, &search->arena);
    if (search->request.subject == SUBJECT_CALM && c->scenario->expectation_count > 0)
        fix_changes_set(&changes, "expect", "[]");
    struct scenario *s = change_apply(c->scenario, &changes, &search->arena);
    if (s == NULL)
        return NULL;
    struct fault_spec *faults = arena_array(&search->arena, s->fault_count, sizeof *faults);
    struct hiccup_source *stalls = arena_array(&search->arena, s->hiccup_count, sizeof *stalls);
    for (uint32_t i = 0; faults != NULL && i < s->fault_count; i++) {
        faults[i] = s->faults[i];
        adapt_fault(search, plan->gap, &faults[i], factor * pace);
        faults[i].at = (struct sim_range){paced(search, faults[i].at.min, pace),
                                          paced(search, faults[i].at.max, pace)};
        faults[i].first = (struct sim_range){paced(search, faults[i].first.min, pace),
                                             paced(search, faults[i].first.max, pace)};
        faults[i].until = paced(search, faults[i].until, pace);
    }
    for (uint32_t i = 0; stalls != NULL && i < s->hiccup_count; i++) {
        stalls[i] = s->hiccups[i];
        if (stalls[i].recording == NULL)
            adapt_fault(search, plan->gap, &stalls[i].fault, factor);
        else if (factor != 1)
            stalls[i].recording = lengthen(&search->arena, stalls[i].recording, factor);
    }
    if (search->arena.failed) {
        scenario_free(s);
        return NULL;
    }
    s->faults = faults;
    s->hiccups = stalls;
    s->duration = scaled(plan->duration, pace);
    s->workload.interval = scaled(plan->interval, pace);
    if (search->request.subject == SUBJECT_CALM) {
        s->fault_count = s->hiccup_count = s->chaos.faults = 0;
        s->settle = 0;
        /* Longer timeouts also need a longer start. */
        if (c->waits)
            s->duration = later(s->duration, CALM_TIMEOUTS_MIN * times_timeout(s));
    }
    return s;
}
