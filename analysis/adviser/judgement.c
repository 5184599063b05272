/* The one answer to "did this change help?". Labels, JSON keys and vetoes are mappings of it. */
#include "analysis/adviser/rates.h"
#include "analysis/adviser/rule_parts.h"
#include "analysis/adviser/thresholds.h"
#include "sim/assert.h"

/* ---- The margin ------------------------------------------------------------------------------ */

/* Longer faults make longer outages with any settings, so a limit on time can have no margin. */
static bool grows_with_faults(const struct advice_search *search, const struct finding *f)
{
    const enum problem_kind problem = symptom_of(search, f)->problem;
    const bool is_of_time = problem == PROBLEM_OUTAGE && f->symptom != SYMPTOM_STORM;
    return is_of_time || problem == PROBLEM_COUNT;
}

static bool is_asked_of_scenario(const struct advice_search *search, const struct finding *f)
{
    return f->standing == STANDING_ASKED && trial_varies_scenario(&search->trials[f->trial]);
}

static bool needs_margin(const struct advice_search *search, const struct finding *f)
{
    return is_asked_of_scenario(search, f) && !grows_with_faults(search, f)
           && !rates_judge_symptom(search, f->symptom);
}

/* The user also learns of a goal that can have no margin, although it does not decide the fix. */
static bool reports_margin(const struct advice_search *search, const struct finding *f)
{
    return symptom_of(search, f)->goal != NULL ? is_asked_of_scenario(search, f)
                                               : needs_margin(search, f);
}

const struct finding *rule_worst_problem(const struct advice_search *search)
{
    const struct finding *worst = NULL;
    EACH_FINDING (f, search) {
        if (!needs_margin(search, f))
            continue;
        /* The kinds of elections are equally bad, so the most frequent one counts. */
        const bool is_as_bad = worst != NULL && symptom_of(search, worst)->rank == RANK_ELECTIONS
                               && f->trial == worst->trial;
        if (worst == NULL
            || (is_as_bad
                && present_count(search, f).failing > present_count(search, worst).failing))
            worst = f;
    }
    return worst;
}

/* Aim: a fix holds when a failover is needed. That failover is no problem, and neither is what any
 * crash of the leader costs, such as the writes of an asynchronous replica. */
bool rule_counts_meanwhile(const struct advice_search *search, const struct candidate *candidate,
                           unsigned symptom)
{
    if (search->bench.symptoms.all[symptom].rank != RANK_SAFETY)
        return symptom == SYMPTOM_STORM || symptom == SYMPTOM_NO_SUCCESSOR;
    const bool is_by_design = symptom == SYMPTOM_LOST_WRITES
                              && candidate_result(candidate, TRIAL_MEANWHILE)
                                     ->problems.of[PROBLEM_LOST_WRITES]
                                     .by_design;
    return !is_by_design && !rates_judge_symptom(search, symptom)
           && !fails(search, search->reference, TRIAL_CRASH, symptom);
}

/* The worst symptom that the candidate removes only because the scenario ends early; or NULL. */
static const struct finding *postponed(const struct advice_search *search,
                                       const struct candidate *candidate)
{
    const uint64_t question = rule_findings(search, STANDING_ASKED) & ~rule_set_aside(search);
    EACH_FINDING (f, search) {
        const bool is_removed = (question & bit_of(search, f)) != 0 && f->trial == TRIAL_WRITTEN
                                && !fails(search, candidate, TRIAL_WRITTEN, f->symptom);
        if (is_removed && fails(search, candidate, TRIAL_EXTENDED, f->symptom))
            return f;
    }
    return NULL;
}

struct margin rule_margin(const struct advice_search *search, const struct candidate *candidate)
{
    const struct finding *worst = rule_worst_problem(search);
    struct margin margin = {.failure_count = 0};
    if (worst != NULL && fails_with_same_faults(search, candidate, TRIAL_LONGER, worst->symptom))
        margin.failures[margin.failure_count++]
            = (struct finding){TRIAL_LONGER, .symptom = worst->symptom};
    for (unsigned symptom = 0; symptom < SYMPTOM_FIRST_GOAL; symptom++)
        if (rule_counts_meanwhile(search, candidate, symptom)
            && rule_count(search, candidate, TRIAL_MEANWHILE, symptom).failing > 0) {
            margin.failures[margin.failure_count++]
                = (struct finding){TRIAL_MEANWHILE, .symptom = symptom};
            break;
        }
    const struct finding *late = postponed(search, candidate);
    if (late != NULL)
        margin.failures[margin.failure_count++]
            = (struct finding){TRIAL_EXTENDED, .symptom = late->symptom};
    return margin;
}

uint64_t rule_returning(const struct advice_search *search, const struct candidate *candidate)
{
    uint64_t returning = 0;
    EACH_FINDING (f, search) {
        if (!reports_margin(search, f) || fails(search, candidate, TRIAL_WRITTEN, f->symptom))
            continue;
        if (fails_with_same_faults(search, candidate, TRIAL_LONGER, f->symptom))
            returning |= bit_of(search, f);
    }
    return returning;
}

/* ---- The judgement --------------------------------------------------------------------------- */

static void judge_finding(const struct advice_search *search, const struct candidate *candidate,
                          const struct finding *f, struct candidate_judgement *j)
{
    const unsigned grade = rule_grade(search, candidate, f, false);
    const uint64_t bit = bit_of(search, f);
    if (grade == GRADE_GONE)
        j->gone |= bit;
    else if (grade < GRADE_REMAINS)
        j->reduced |= bit;
    else
        j->unchanged |= bit;
    if (grade != GRADE_GONE && rule_grade(search, candidate, f, true) == GRADE_GONE)
        j->outlasted |= bit;
    const bool has_limit = symptom_is_demand(symptom_of(search, f)) || f->trial == TRIAL_RATE;
    const bool is_enough = has_limit ? grade == GRADE_GONE : grade < GRADE_REMAINS;
    if (is_enough)
        j->fixed |= bit;
}

struct candidate_judgement rule_judge(const struct advice_search *search,
                                      const struct candidate *candidate)
{
    struct candidate_judgement j = {0};
    EACH_FINDING (f, search)
        judge_finding(search, candidate, f, &j);
    for (unsigned trial = 0; trial < search->trial_count; trial++)
        for (unsigned symptom = 0; symptom < search->bench.symptoms.count; symptom++)
            if (rule_is_new(search, candidate, trial, symptom)) {
                j.new_in[symptom < SYMPTOM_FIRST_GOAL ? symptom : SYMPTOM_FIRST_GOAL]
                    |= TRIAL_BIT(trial);
                j.has_new = true;
            }
    return j;
}

uint64_t candidate_judgement_adds(const struct candidate_judgement *own,
                                  const struct candidate_judgement *base, unsigned last)
{
    uint64_t trials = 0;
    sim_assert(last <= SYMPTOM_FIRST_GOAL);
    for (unsigned symptom = 0; symptom <= last; symptom++)
        trials |= own->new_in[symptom] & ~base->new_in[symptom];
    return trials;
}
