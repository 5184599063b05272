/* The runs of a search are the scenario as written, but every fault must come, and clients must
 * write. */
#include <math.h>

#include "analysis/advice/cure/measure.h"

#define OCCURRENCES 4 /* of a rare fault in a run */
#define APART_TIMEOUTS 20
#define ADDED_WRITES 8 /* in a timeout */
#define WRITES_MAX 256
#define ADDED_INTERVAL_MAX (500 * MILLISECOND)

static sim_ns later(sim_ns a, sim_ns b)
{
    return a > b ? a : b;
}

static sim_ns mean_gap(const struct fault_spec *f)
{
    return f->at.min / 2 + f->at.max / 2;
}

/* The recurring faults and drawn hiccups, from 0 on. NULL for any other entry. */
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

struct cure_plan cure_plan_of(const struct scenario *s)
{
    const sim_ns timeout = times_timeout(s), own = s->workload.interval;
    struct cure_plan plan = {.duration = s->duration, .interval = own};
    if (own == 0)
        plan.interval = timeout / ADDED_WRITES < ADDED_INTERVAL_MAX ? timeout / ADDED_WRITES + 1
                                                                    : ADDED_INTERVAL_MAX;
    if (s->workload.kind == WORKLOAD_OPERATIONS)
        plan.interval = later(plan.interval, timeout / WRITES_MAX);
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

double cure_plan_span(const struct cure_plan *plan, const struct scenario *s)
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

static void adapt_fault(const struct cures *cures, struct fault_spec *f, double factor)
{
    const sim_ns gap = cures->plan.gap;
    if (f->recurring && is_rare(cures->request.scenario, f) && mean_gap(f) > gap) {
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

struct scenario *cure_plan_apply(struct cures *cures, const struct cure *c, double factor)
{
    struct diagnostics wrong = {0};
    struct scenario *s = scenario_changed(c->scenario, NULL, 0, &wrong);
    diagnostics_clear(&wrong);
    if (s == NULL)
        return NULL;
    struct fault_spec *faults = arena_array(&cures->arena, s->fault_count, sizeof *faults);
    struct hiccup_source *hiccups = arena_array(&cures->arena, s->hiccup_count, sizeof *hiccups);
    for (uint32_t i = 0; faults != NULL && i < s->fault_count; i++) {
        faults[i] = s->faults[i];
        adapt_fault(cures, &faults[i], factor);
    }
    for (uint32_t i = 0; hiccups != NULL && i < s->hiccup_count; i++) {
        hiccups[i] = s->hiccups[i];
        if (hiccups[i].recording == NULL)
            adapt_fault(cures, &hiccups[i].fault, factor);
        else if (factor != 1)
            hiccups[i].recording = lengthen(&cures->arena, hiccups[i].recording, factor);
    }
    if (cures->arena.failed) {
        scenario_free(s);
        return NULL;
    }
    s->faults = faults;
    s->hiccups = hiccups;
    s->duration = cures->plan.duration;
    s->workload.interval = cures->plan.interval;
    return s;
}
