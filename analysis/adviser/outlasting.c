/* Tells a longer timeout that fixes a problem from one that only outlasts the scenario's faults. */
#include "analysis/adviser/outlasting.h"

#include <math.h>

#include "algorithms/shared/facts.h"
#include "analysis/adviser/candidates.h"
#include "analysis/adviser/rates.h"
#include "analysis/adviser/rule_parts.h"
#include "analysis/adviser/short_faults.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/problems/needed.h"

double rule_short_time(const struct candidate *candidate)
{
    return MUCH * (double) candidate->pace.timeout;
}

/* Whether runs show that the problem does not need the short faults, and that alone they never
 * cause it. */
static bool are_short_faults_harmless(const struct advice_search *search,
                                      const struct candidate *candidate, const struct finding *f)
{
    const struct candidate *only_short = candidate->controls[CONTROL_SHORT_FAULTS];
    const struct candidate *only_long = candidate->controls[CONTROL_LONG_FAULTS];
    if (only_short == NULL || only_long == NULL)
        return false;
    const struct count alone = rule_count(search, only_short, f->trial, f->symptom);
    const struct removal removal
        = {.whole = present_count(search, f).amount,
           .left = rule_count(search, only_long, f->trial, f->symptom).amount,
           .is_tested = true};
    return alone.runs > 0 && alone.failing == 0 && needed_faults(&removal, 1) == 0;
}

static bool may_outlast_short_fault(const struct advice_search *search,
                                    const struct candidate *candidate, const struct finding *f)
{
    const struct symptom *s = symptom_of(search, f);
    const bool is_too_slow
        = s->is_of_failover && fails(search, search->present, TRIAL_CRASH, f->symptom);
    return (s->rank <= RANK_DOWN || is_too_slow)
           && scenario_has_fault_within(search->bench.scenario, rule_short_time(candidate))
           && !are_short_faults_harmless(search, candidate, f);
}

static bool ends_once(const struct fault_spec *f)
{
    return f->has_for && !f->recurring;
}

/* A system can derive far longer limits from its timeout: Sentinel promotes no replica whose link
 * was down for ten of them. If the leader returns, the cluster does not stay down, but the long
 * outage has the same cause. */
static bool is_blocked_failover(const struct advice_search *search, const struct finding *f)
{
    if (f->symptom == SYMPTOM_STAYS_DOWN)
        return true;
    return facts_of(search->bench.scenario->algorithm)->has_long_limit
           && symptom_of(search, f)->problem == PROBLEM_OUTAGE && f->symptom != SYMPTOM_STORM
           && !fails(search, search->present, f->trial, SYMPTOM_STAYS_DOWN);
}

static bool may_outlast_long_fault(const struct advice_search *search,
                                   const struct candidate *candidate, const struct finding *f)
{
    const struct scenario *s = search->bench.scenario;
    bool has_end = false;
    for (uint32_t i = 0; i < s->fault_count; i++)
        has_end |= ends_once(&s->faults[i]);
    return has_end && f->trial == TRIAL_WRITTEN && is_blocked_failover(search, f)
           && candidate->pace.timeout > search->present->pace.timeout;
}

/* Aim: no overfitting. A longer timeout gets no credit for hiding a grave problem until the fault
 * is over, nor for hiding a failover that a crash shows to be too slow. */
bool rule_doubts_timeouts(const struct advice_search *search, const struct candidate *candidate,
                          const struct finding *f)
{
    if (!trial_varies_scenario(&search->trials[f->trial])
        || rates_judge_symptom(search, f->symptom))
        return false;
    const struct count calm = rule_count(search, search->present, TRIAL_CALM, f->symptom);
    return candidate_waits_longer(candidate) && MUCH * calm.amount < present_count(search, f).amount
           && (may_outlast_short_fault(search, candidate, f)
               || may_outlast_long_fault(search, candidate, f));
}

/* ---- The control ----------------------------------------------------------------------------- */

/* The candidate, with faults that have grown by the same factor as its timeout. */
static struct candidate *with_longer_faults(struct advice_search *search,
                                            const struct candidate *candidate)
{
    const struct scenario *s = search->bench.scenario;
    const double factor = (double) candidate->pace.timeout / (double) search->present->pace.timeout;
    struct fix_changes changes = {0};
    double added = 0;
    for (uint32_t i = 0; i < s->fault_count; i++)
        if (ends_once(&s->faults[i]))
            added = fmax(added, (factor - 1) * (double) s->faults[i].lasting.max);
    fix_changes_set(
        &changes, "duration",
        arena_format(&search->arena, "%.0fms", ((double) s->duration + added) / MILLISECOND));
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const double length = factor * (double) s->faults[i].lasting.max / MILLISECOND;
        if (ends_once(&s->faults[i]) && changes.count < FIX_CHANGES_MAX / 2)
            fix_changes_set(&changes, arena_format(&search->arena, "faults.%u.for", i),
                            arena_format(&search->arena, "%.0fms", ceil(length)));
    }
    return candidate_altered(search, candidate, &changes);
}

static struct candidate *without_longer_timeouts(struct advice_search *search,
                                                 const struct candidate *candidate)
{
    unsigned kept = 0;
    for (unsigned i = 0; i < candidate->adjustment_count; i++)
        kept |= (unsigned) !candidate->adjustments[i]->is_longer << i;
    return candidate_keeping(search, candidate, kept);
}

bool outlasting_find_control(struct advice_search *search, struct candidate *candidate,
                             const struct finding *f, struct candidate **control,
                             struct failure *failure)
{
    *control = NULL;
    if (f->standing == STANDING_NORMAL || !rule_doubts_timeouts(search, candidate, f))
        return true;
    if (may_outlast_short_fault(search, candidate, f)
        && !short_faults_fill(search, candidate, f->trial, failure))
        return false;
    if (may_outlast_short_fault(search, candidate, f))
        *control = candidate->controls[CONTROL_TIMEOUTS]
            = without_longer_timeouts(search, candidate);
    else if (may_outlast_long_fault(search, candidate, f)
             && !fails(search, candidate, f->trial, f->symptom)) {
        if (candidate->controls[CONTROL_LONGER_FAULTS] == NULL)
            candidate->controls[CONTROL_LONGER_FAULTS] = with_longer_faults(search, candidate);
        *control = candidate->controls[CONTROL_LONGER_FAULTS];
    }
    return true;
}

const struct candidate *outlasting_control(const struct advice_search *search,
                                           const struct candidate *candidate,
                                           const struct finding *f)
{
    if (!rule_doubts_timeouts(search, candidate, f))
        return NULL;
    return candidate
        ->controls[may_outlast_short_fault(search, candidate, f) ? CONTROL_TIMEOUTS
                                                                 : CONTROL_LONGER_FAULTS];
}
