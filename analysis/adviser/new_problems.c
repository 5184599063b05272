/* The part of rule.h that finds the problems that a candidate adds. */

#include "analysis/adviser/rates.h"
#include "analysis/adviser/rule_parts.h"
#include "analysis/adviser/thresholds.h"

/* Whether most runs had no leader yet when their faults began. */
static bool misses_faults(const struct candidate *candidate, unsigned trial)
{
    const struct trial_result *result = candidate_result(candidate, trial);
    return 2 * result->unled_runs > result->problems.runs;
}

bool rule_evades_faults(const struct advice_search *search, const struct candidate *candidate)
{
    return misses_faults(candidate, TRIAL_WRITTEN)
           && !misses_faults(search->present, TRIAL_WRITTEN);
}

/* Aim: never recommend a value that `check` warns against, even if it warns of the present one. */
static bool sets_warned_value(const struct candidate *candidate, const struct symptom *warning)
{
    for (unsigned i = 0; warning->basis != BASIS_MODEL && i < candidate->changes.count; i++)
        if (strcmp(name_in_key(candidate->changes.list[i].key), warning->setting) == 0)
            return true;
    return false;
}

static bool has_new_rate(const struct advice_search *search, const struct candidate *candidate)
{
    const struct count own = rule_count(search, candidate, TRIAL_RATE, SYMPTOM_FALSE_FAILOVERS);
    const struct count now
        = rule_count(search, search->present, TRIAL_RATE, SYMPTOM_FALSE_FAILOVERS);
    if (candidate_must_pass(search, candidate))
        return own.failing > 0 || own.is_open;
    return own.failing > 0 && now.runs > 0 && (now.failing == 0 || own.amount > MUCH * now.amount);
}

bool rule_is_new(const struct advice_search *search, const struct candidate *candidate,
                 unsigned trial, unsigned symptom)
{
    const struct symptom *s = &search->bench.symptoms.all[symptom];
    if (search->trials[trial].role == ROLE_EVIDENCE || s->is_remark
        || rule_is_accepted(search, trial, symptom))
        return false;
    if (rule_expects_problem(search, symptom))
        return false;
    /* A slow failover is no loss where there was none. */
    if (symptom == SYMPTOM_SLOW && fails(search, search->present, trial, SYMPTOM_STAYS_DOWN))
        return false;
    if (trial == TRIAL_RATE)
        return symptom == SYMPTOM_FALSE_FAILOVERS && has_new_rate(search, candidate);
    /* Runs of absurd settings show nothing, so the reference stands in for them. */
    const bool is_masked = search->present->results[trial][0] == NULL
                           || fails(search, search->present, trial, SYMPTOM_TOO_BUSY);
    const struct candidate *before = is_masked ? search->reference : search->present;
    /* A trial without a leader to depose has not shown that the leader would stay. */
    const bool is_standard = search->trials[trial].role == ROLE_STANDARD;
    if (s->rank == RANK_ELECTIONS && is_standard && misses_faults(before, trial))
        return false;
    const struct count own = rule_count(search, candidate, trial, symptom);
    const struct count now = rule_count(search, before, trial, symptom);
    /* A goal that held must be shown to hold. */
    if (own.is_open)
        return !now.is_open && !rule_is_failing(s, now);
    /* A lost packet can cause split brain in any run, so a few such runs show nothing. */
    const bool is_usual
        = rule_is_failing(s, now)
          || (now.runs > 0 && s->goal == NULL && rates_judge_symptom(search, symptom));
    if (!rule_is_failing(s, own) || !is_usual || sets_warned_value(candidate, s))
        return rule_is_failing(s, own);
    return is_clearly_more(own.failing, own, now.failing, now);
}

const struct symptom *rule_new_warning(const struct advice_search *search,
                                       const struct candidate *candidate)
{
    for (unsigned symptom = SYMPTOM_FIRST_GOAL; symptom < search->bench.symptoms.count; symptom++)
        if (rule_is_new(search, candidate, TRIAL_CHECK, symptom))
            return &search->bench.symptoms.all[symptom];
    return NULL;
}

bool rule_lacks_failover(const struct advice_search *search, unsigned trial)
{
    EACH_FINDING (f, search) {
        const bool is_down_here
            = f->trial == trial && rule_is_halted(search, f) && !search->trials[trial].is_double;
        const bool is_blocked
            = rule_blocks_failover(search, f) || is_down_here || f->symptom == SYMPTOM_TOO_BUSY;
        const bool is_poor = f->symptom == SYMPTOM_SLOW
                             || (f->symptom == SYMPTOM_FALSE_FAILOVERS && f->trial == TRIAL_CRASH);
        if (f->standing != STANDING_NORMAL && (is_blocked || is_poor))
            return true;
    }
    return false;
}
