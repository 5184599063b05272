/* The part of rule.h that grades what a candidate does to a finding. */
#include <math.h>

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/outlasting.h"
#include "analysis/adviser/rates.h"
#include "analysis/adviser/rule_parts.h"
#include "analysis/adviser/thresholds.h"

uint64_t rule_hidden_by(const struct advice_search *search, const struct candidate *candidate)
{
    uint64_t hidden = 0;
    EACH_FINDING (f, search) {
        if (f->standing != STANDING_ASKED || f->trial != TRIAL_WRITTEN)
            continue;
        EACH_FINDING (same, search)
            if (same->standing == STANDING_OTHER && same->symptom == f->symptom
                && rule_grade(search, candidate, same, false) == GRADE_REMAINS)
                hidden |= bit_of(search, same);
    }
    return candidate_waits_longer(candidate) ? hidden : 0;
}

bool rule_only_postpones(const struct advice_search *search, const struct candidate *candidate,
                         const struct finding *f)
{
    /* What accumulates in any run, such as messages, is larger in a longer one. */
    const bool accumulates = symptom_of(search, f)->problem == PROBLEM_COUNT;
    if (f->trial != TRIAL_WRITTEN || accumulates)
        return false;
    const struct count written = rule_count(search, candidate, TRIAL_WRITTEN, f->symptom);
    const struct count complete = rule_count(search, candidate, TRIAL_COMPLETED, f->symptom);
    return rule_is_failing(symptom_of(search, f), complete)
           && share_of(complete.failing, complete) > share_of(written.failing, written);
}

/* Aim: a storm of false failovers is not over if they are only too far apart to count as one. */
bool rule_only_spreads(const struct advice_search *search, const struct candidate *candidate,
                       unsigned trial, unsigned symptom)
{
    const struct storm_sums now = candidate_result(search->present, trial)->storms;
    if (symptom != SYMPTOM_STORM || 2 * now.wins <= now.rounds
        || fails(search, candidate, trial, symptom))
        return false;
    const double all = mean_of(candidate, trial, "false_failovers") * (double) now.runs;
    return MUCH * (all - (double) now.other_false_failovers) > (double) now.wins;
}

/* Aim: only large differences count. A cluster that stays down less often still stays down. */
static unsigned own_grade(const struct advice_search *search, const struct candidate *candidate,
                          const struct finding *f)
{
    const struct symptom *s = symptom_of(search, f);
    const unsigned trial = rule_only_postpones(search, candidate, f) ? TRIAL_COMPLETED : f->trial;
    const struct count count = rule_count(search, candidate, trial, f->symptom);
    if (candidate->is_refused || fails(search, candidate, f->trial, SYMPTOM_TOO_BUSY)
        || count.is_open)
        return GRADE_REMAINS;
    if (rule_only_spreads(search, candidate, f->trial, f->symptom))
        return GRADE_REMAINS;
    const double before = present_count(search, f).amount;
    /* Aim: no fix by slipping under a threshold. */
    const bool has_threshold = f->symptom == SYMPTOM_LONG_OUTAGE || f->symptom == SYMPTOM_SLOW;
    if (!rule_is_failing(s, count))
        return has_threshold && TIE_FACTOR * count.amount > before ? GRADE_REMAINS : GRADE_GONE;
    const double thirds = log(before / count.amount) / log(MUCH);
    if (s->rank == RANK_DOWN || !(thirds >= 1))
        return GRADE_REMAINS;
    return GRADE_REMAINS - 2 - (unsigned) fmin(thirds, MUCH);
}

bool rule_only_escapes_faults(const struct advice_search *search, const struct candidate *candidate,
                              const struct finding *f)
{
    const struct candidate *control = with_same_faults(candidate);
    return control != candidate && trial_varies_scenario(&search->trials[f->trial])
           && own_grade(search, control, f) > own_grade(search, candidate, f);
}

static unsigned grade_with_same_faults(const struct advice_search *search,
                                       const struct candidate *candidate, const struct finding *f)
{
    return own_grade(search,
                     rule_only_escapes_faults(search, candidate, f) ? with_same_faults(candidate)
                                                                    : candidate,
                     f);
}

unsigned rule_grade(const struct advice_search *search, const struct candidate *candidate,
                    const struct finding *f, bool accepts_outlasting)
{
    const bool has_control = candidate->controls[CONTROL_TIMEOUTS] != NULL
                             || candidate->controls[CONTROL_LONGER_FAULTS] != NULL;
    const struct candidate *control
        = has_control && !accepts_outlasting ? outlasting_control(search, candidate, f) : NULL;
    double grade = grade_with_same_faults(search, candidate, f);
    if (control != NULL)
        grade = fmax(grade, grade_with_same_faults(search, control, f));
    return (unsigned) grade;
}

/* A longer timeout only keeps a leader, or lets an election finish. So it can help in two cases:
 * the longest timeout so far still expires too early, or the elections follow a fault that ends. */
bool rule_may_need_longer_timeout(const struct advice_search *search,
                                  const struct candidate *longest, uint64_t findings)
{
    static const unsigned signs[] = {SYMPTOM_TOO_BUSY,        SYMPTOM_STALL,        SYMPTOM_STORM,
                                     SYMPTOM_FALSE_FAILOVERS, SYMPTOM_SINGLE_STALL, SYMPTOM_STORE};
    const struct scenario *s = search->bench.scenario;
    bool may = rule_never_works(search, search->choice), has_end = false;
    for (uint32_t i = 0; i < s->fault_count; i++)
        has_end |= s->faults[i].has_for;
    EACH_FINDING (f, search) {
        if ((findings & bit_of(search, f)) == 0 || rule_doubts_timeouts(search, longest, f))
            continue;
        const bool has_run = rule_count(search, longest, f->trial, f->symptom).runs > 0;
        if (has_run && own_grade(search, longest, f) == GRADE_GONE)
            continue;
        for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
            may |= rule_count(search, has_run ? longest : search->choice, f->trial, signs[i])
                       .touched
                   > 0;
        may |= symptom_of(search, f)->problem == PROBLEM_LEADER_CHANGES
               && candidate_fails_rate(search, longest);
        may |= has_end && f->trial == TRIAL_WRITTEN
               && symptom_of(search, f)->problem == PROBLEM_LEADER_CHANGES;
    }
    return may;
}
