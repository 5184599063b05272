/* Says what a candidate makes worse. */
#include <math.h>

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/rates.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/adviser/words_parts.h"
#include "scenarios/language/systems/translation.h"

/* The scenario may not state its version, or may have a model of settings that came later. */
static const char *needed_version(struct advice_search *search, const struct override *change)
{
    const struct scenario *s = search->bench.scenario;
    const struct translation *system = scenario_translation(s);
    const struct setting *setting
        = system != NULL ? setting_called(system, name_in_key(change->key)) : NULL;
    const char *since = setting != NULL ? yaml_text_of(setting->spec, "since") : NULL;
    if (since == NULL || system_compare_versions(stated_version(s), since) >= 0)
        return "";
    return arena_format(&search->arena, "it needs version %s or later", since);
}

static const char *new_problems(struct advice_search *search, const struct candidate *candidate,
                                const struct candidate *before)
{
    const char *list = "";
    for (unsigned symptom = 0; symptom < search->bench.symptoms.count; symptom++) {
        unsigned trial = 0;
        while (trial < search->trial_count && !rule_is_new(search, candidate, trial, symptom))
            trial++;
        /* Each table shows the failover. */
        if (trial == search->trial_count || symptom == SYMPTOM_SLOW
            || rule_is_new(search, before, trial, symptom))
            continue;
        if (trial == TRIAL_RATE) {
            list = words_join(search, list, "; ", words_of_high_rate(search, candidate));
            continue;
        }
        const struct phrase runs = count_words(search, candidate, trial, symptom);
        const char *verb = search->bench.symptoms.all[symptom].goal != NULL ? " fails" : "";
        list = words_join(search, list, "; ",
                          symptom == SYMPTOM_RANGE
                              ? "the timeout is outside the usual range"
                              : arena_format(&search->arena, "%s%s in %s runs",
                                             finding_words(search, trial, symptom), verb,
                                             runs.text));
    }
    return list;
}

/* A longer timeout also lengthens the split brain, or the lost writes, that the cluster had. */
static const char *grown_problems(struct advice_search *search, const struct candidate *candidate,
                                  const struct candidate *before)
{
    const char *list = "";
    uint64_t grown = 0;
    for (unsigned i = 0; i < search->finding_count; i++) {
        const struct finding *f = &search->findings[i];
        const double is = rule_count(search, candidate, f->trial, f->symptom).amount;
        const struct count was = rule_count(search, before, f->trial, f->symptom);
        const bool is_time = f->symptom == SYMPTOM_SPLIT_BRAIN || f->symptom == SYMPTOM_LOST_WRITES;
        /* A trial lasts longer with a longer timeout, and so does a problem that ends with it. */
        const bool lasts_with_trial = is > (double) candidate->pace.timeout / 1e9 * MARGIN_FACTOR
                                      && search->trials[f->trial].role != ROLE_OWN;
        const bool has_grown = was.failing >= EVIDENCE_RUNS && is > MARGIN_FACTOR * was.amount;
        if (!is_time || lasts_with_trial || !has_grown)
            continue;
        grown |= FINDING_BIT(i);
        if (!words_repeat(search, grown, i))
            list = words_join(search, list, "; ",
                              arena_format(&search->arena, "%s: %s instead of %s",
                                           finding_words(search, f->trial, f->symptom),
                                           phrase_estimate(is, ROUND_NEAREST).text,
                                           phrase_estimate(was.amount, ROUND_NEAREST).text));
    }
    return list;
}

/* Fencing accepts a replaced leader's writes until its successor writes. That is no split brain,
 * so no symptom counts it, but `run` warns of it. */
static const char *new_stale_writes(struct advice_search *search, const struct candidate *candidate,
                                    const struct candidate *before)
{
    const double is = mean_of(candidate, TRIAL_WRITTEN, "stale_writes");
    const double was = mean_of(before, TRIAL_WRITTEN, "stale_writes");
    if (was != 0 || !(is > 0) || fails(search, candidate, TRIAL_WRITTEN, SYMPTOM_SPLIT_BRAIN))
        return "";
    return arena_format(&search->arena, "the mean number of stale writes rises from 0 to %s",
                        phrase_number(is).text);
}

static const char *grown_downtime(struct advice_search *search, const struct candidate *candidate,
                                  const struct candidate *before)
{
    const double is = result_downtime(candidate_result(candidate, TRIAL_WRITTEN));
    const double was = result_downtime(candidate_result(before, TRIAL_WRITTEN));
    if (!rule_adds_downtime(search, candidate, before))
        return "";
    return arena_format(&search->arena, "the mean %s of a run rises from %s to %s",
                        downtime_label(search), phrase_estimate(was, ROUND_NEAREST).text,
                        phrase_estimate(is, ROUND_NEAREST).text);
}

static const char *grown_leader_changes(struct advice_search *search,
                                        const struct candidate *candidate,
                                        const struct candidate *before)
{
    const double is = result_leader_changes(candidate_result(candidate, TRIAL_WRITTEN));
    const double was = result_leader_changes(candidate_result(before, TRIAL_WRITTEN));
    if (!rule_adds_leader_changes(search, candidate, before))
        return "";
    return arena_format(&search->arena, "the mean number of leader changes rises from %s to %s",
                        phrase_number(was).text, phrase_number(is).text);
}

/* The table shows each failover, but one that has become far longer must not hide there. It is also
 * what a lower rate costs, even if the scenario has no failure. */
static const char *grown_failover(struct advice_search *search, const struct candidate *candidate,
                                  const struct candidate *before)
{
    const double is = candidate_failover(candidate), was = candidate_failover(before);
    const bool is_far_longer = is > MUCH * was && is - was > LONG_TIME / 1e9;
    const bool is_price_of_rate
        = candidate == search->choice && is > COST_FACTOR * was && rates_are_fixed(search);
    if (!isfinite(is) || !(is_far_longer || is_price_of_rate))
        return "";
    return arena_format(&search->arena, "the %s after a crash is %s instead of %s",
                        noun_of_trial_outage(search->bench.scenario),
                        phrase_estimate(is, ROUND_NEAREST).text,
                        phrase_estimate(was, ROUND_NEAREST).text);
}

static const char *lost_margin(struct advice_search *search, const struct candidate *candidate,
                               const struct candidate *before)
{
    const struct margin margin = rule_margin(search, candidate);
    const char *list = "";
    for (const struct finding *f = margin.failures; f < margin.failures + margin.failure_count; f++)
        if (!fails(search, candidate, TRIAL_WRITTEN, f->symptom)
            && margin_is_lost(search, candidate, before, f))
            list = words_join(search, list, "; ",
                              words_of_relapse(search, candidate, f->trial, f->symptom));
    return list;
}

const char *candidate_cost(struct advice_search *search, const struct candidate *candidate,
                           const struct candidate *before)
{
    const char *list = "";
    for (unsigned i = 0; i < candidate->adjustment_count; i++) {
        if (candidate_has_adjustment(before, candidate->adjustments[i]))
            continue;
        const struct fix *r = &candidate->adjustments[i]->fix;
        if (r->kind == FIX_GROWS)
            list = words_join(search, list, "; ",
                              arena_format(&search->arena, "it needs %s", r->name));
        list = words_join(search, list, "; ", r->cost != NULL ? r->cost : "");
        for (unsigned k = 0; k < r->changes.count; k++)
            list = words_join(search, list, "; ", needed_version(search, &r->changes.list[k]));
    }
    if (candidate->pace.timeout < before->pace.timeout && !search->bench.ranges.all[0].is_off)
        list = words_join(search, list, "; ",
                          system_worded(search, "shorter stalls depose the leader"));
    list = words_join(search, list, "; ", new_problems(search, candidate, before));
    list = words_join(search, list, "; ", grown_problems(search, candidate, before));
    list = words_join(search, list, "; ", new_stale_writes(search, candidate, before));
    list = words_join(search, list, "; ", grown_failover(search, candidate, before));
    list = words_join(search, list, "; ", lost_margin(search, candidate, before));
    list = words_join(search, list, "; ", grown_downtime(search, candidate, before));
    return words_join(search, list, "; ", grown_leader_changes(search, candidate, before));
}
