/* The part of rule.h that finds the problems of the present settings, and which of them to fix. */
#include <math.h>

#include "analysis/adviser/rates.h"
#include "analysis/adviser/rule_parts.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/rate/everyday.h"

/* Aim: a scenario that demonstrates a problem gets its fix. What holds only because of the faults,
 * such as `storms > 0`, is no limit that a candidate must keep. */
bool rule_expects_problem(const struct advice_search *search, unsigned symptom)
{
    const struct user_goal *goal = search->bench.symptoms.all[symptom].goal;
    if (goal == NULL || goal->kind != USER_EXPECTS
        || fails(search, search->present, TRIAL_WRITTEN, symptom))
        return false;
    /* A calm run passes `downtime.max > 3s`, because it has no outage to measure. */
    return goal->needs_problem || fails(search, search->present, TRIAL_CALM, symptom);
}

/* A cluster that only flaps has leaders, and needs no less protection to get one. */
bool rule_is_halted(const struct advice_search *search, const struct finding *f)
{
    return f->symptom == SYMPTOM_STAYS_DOWN
           && !problems_are_unstable(&candidate_result(search->present, f->trial)->problems);
}

/* Aim: safety first. A leader without its store must stop, and no cluster has to survive two
 * failures at once. */
bool rule_blocks_failover(const struct advice_search *search, const struct finding *f)
{
    return rule_is_halted(search, f) && !search->trials[f->trial].is_double
           && !candidate_result(search->present, f->trial)->lacks_store;
}

bool rule_never_works(const struct advice_search *search, const struct candidate *candidate)
{
    const struct count calm = rule_count(search, candidate, TRIAL_CALM, SYMPTOM_STAYS_DOWN);
    return calm.runs > 0 && calm.failing == calm.runs;
}

/* Whether the user has limits on the failover, and the crashes of the leader meet them all. */
static bool is_fast_enough(const struct advice_search *search)
{
    bool has_limit = false;
    for (unsigned i = SYMPTOM_FIRST_GOAL; i < search->bench.symptoms.count; i++) {
        if (!search->bench.symptoms.all[i].is_of_failover || rule_expects_problem(search, i))
            continue;
        const struct count count = rule_count(search, search->present, TRIAL_CRASH, i);
        if (count.runs == 0 || count.touched > 0)
            return false;
        has_limit = true;
    }
    return has_limit;
}

/* Aim: no alarm for a healthy cluster. What the reference suffers in a standard failure is normal.
 * That never excuses staying down after one failure, a slow failover after a crash, or false
 * failovers that the scenario has too: a longer timeout would hide them, where a switch removes
 * them. */
static bool is_by_design(const struct advice_search *search, const struct finding *f)
{
    const struct trial *trial = &search->trials[f->trial];
    const struct symptom *s = symptom_of(search, f);
    if (f->trial == TRIAL_CHECK && (s->kind == NULL || s->basis != BASIS_MAKERS))
        return s->is_remark;
    if (trial->role != ROLE_STANDARD || s->goal != NULL)
        return trial->role == ROLE_REMARK;
    if (f->symptom == SYMPTOM_STAYS_DOWN && !trial->is_double)
        return false;
    if (f->symptom == SYMPTOM_SLOW && f->trial == TRIAL_CRASH)
        return is_fast_enough(search);
    if (f->symptom == SYMPTOM_FALSE_FAILOVERS
        && fails(search, search->present, TRIAL_WRITTEN, f->symptom))
        return false;
    const struct count own = present_count(search, f);
    const struct count usual = rule_count(search, search->reference, f->trial, f->symptom);
    const double noise = s->rank == RANK_SAFETY ? 0 : NOISE_SHARE;
    return s->is_remark
           || share_of(own.failing, own) <= MUCH * fmax(share_of(usual.failing, usual), noise);
}

/* Whether only the adviser's own limits make it a problem, and the faults may be to blame. */
static bool is_default_goal(unsigned symptom)
{
    return symptom == SYMPTOM_LONG_OUTAGE || symptom == SYMPTOM_CHANGES || symptom == SYMPTOM_STORE;
}

/* Aim: the user decides. A goal that fails, or one on the same subject, says which outages and
 * elections matter. But only an objective on their rate replaces the limit of everyday false
 * failovers. */
bool rule_is_accepted(const struct advice_search *search, unsigned trial, unsigned symptom)
{
    const struct symptoms *all = &search->bench.symptoms;
    if (symptom_is_false_failover(symptom) && search->bench.limit.is_objective)
        return trial == TRIAL_WRITTEN;
    if (!is_default_goal(symptom) && symptom != SYMPTOM_SINGLE_STALL)
        return false;
    for (unsigned i = SYMPTOM_FIRST_GOAL; i < SYMPTOM_FIRST_GOAL + all->goals.count; i++)
        if ((symptom_replaces_limit(&all->all[i], symptom) && !rule_expects_problem(search, i))
            || fails(search, search->present, TRIAL_WRITTEN, i))
            return true;
    return false;
}

static enum finding_standing standing_of(const struct advice_search *search,
                                         const struct finding *f)
{
    const bool is_everyday = trial_varies_scenario(&search->trials[f->trial])
                             && rates_judge_symptom(search, f->symptom)
                             && symptom_of(search, f)->goal == NULL;
    if (is_everyday || is_by_design(search, f) || rule_is_accepted(search, f->trial, f->symptom))
        return STANDING_NORMAL;
    if (!rule_is_too_rare(present_count(search, f)))
        return STANDING_OTHER;
    return symptom_is_strict(symptom_of(search, f)) ? STANDING_RARE : STANDING_NORMAL;
}

bool rule_is_own(const struct advice_search *search, const struct finding *f)
{
    const struct symptom *s = symptom_of(search, f);
    return search->trials[f->trial].role == ROLE_OWN || symptom_is_demand(s);
}

/* Aim: each change of the choice is for the user's question, and other problems get additions. But
 * no choice holds for a cluster that cannot fail over at all, so its repair is always a part. */
static void find_question(struct advice_search *search)
{
    bool has_own = false;
    EACH_FINDING (f, search)
        has_own |= f->standing == STANDING_OTHER && rule_is_own(search, f);
    for (struct finding *f = search->findings; f < search->findings + search->finding_count; f++) {
        const bool is_fragile
            = f->symptom == SYMPTOM_STAYS_DOWN && search->trials[f->trial].is_crash;
        if (f->standing == STANDING_OTHER && (!has_own || rule_is_own(search, f) || is_fragile))
            f->standing = STANDING_ASKED;
    }
}

static void list_of_trial(struct advice_search *search, unsigned trial, enum rank rank)
{
    const struct symptoms *symptoms = &search->bench.symptoms;
    /* The goals come first in their rank, because they are the user's own words. */
    for (unsigned k = 0; k < symptoms->count && search->finding_count < FINDINGS_MAX; k++) {
        struct finding f = {trial, .symptom = (k + SYMPTOM_FIRST_GOAL) % symptoms->count};
        if (symptoms->all[f.symptom].rank != rank
            || !fails(search, search->present, trial, f.symptom))
            continue;
        f.standing = standing_of(search, &f);
        search->findings[search->finding_count++] = f;
    }
}

void rule_list_unsafe(struct advice_search *search, unsigned trial)
{
    list_of_trial(search, trial, RANK_SAFETY);
}

void rule_list_findings(struct advice_search *search, bool late)
{
    for (enum rank rank = 0; rank < RANK_COUNT; rank++)
        for (unsigned trial = 0; trial < search->trial_count; trial++)
            if (search->trials[trial].is_late == late
                && search->trials[trial].role != ROLE_EVIDENCE)
                list_of_trial(search, trial, rank);
    if (!late)
        find_question(search);
}

uint64_t rule_findings(const struct advice_search *search, enum finding_standing standing)
{
    uint64_t bits = 0;
    EACH_FINDING (f, search)
        bits |= f->standing == standing ? bit_of(search, f) : 0;
    return bits;
}

/* Stalls that follow every leader never end, so a fix that ignored them would only be followed by
 * another. */
bool rule_storm_comes_first(const struct advice_search *search)
{
    return fails(search, search->present, TRIAL_WRITTEN, SYMPTOM_STORM)
           && !scenario_stalls_each_leader(search->bench.scenario)
           && !search->bench.limit.is_objective;
}

bool rule_keeps_timeout(const struct advice_search *search)
{
    return search->request.with_faults != NULL && search->bench.ranges.has_stalls;
}

/* Aim: a storm gets the smallest change that ends it, as if that were the user's goal. */
uint64_t rule_beside_storm(const struct advice_search *search)
{
    if (!fails(search, search->present, TRIAL_WRITTEN, SYMPTOM_STORM))
        return 0;
    uint64_t lesser = 0;
    EACH_FINDING (f, search) {
        const enum rank rank = symptom_of(search, f)->rank;
        const bool is_of_service = rank == RANK_SERVICE || rank == RANK_ELECTIONS;
        const bool is_lesser
            = trial_varies_scenario(&search->trials[f->trial])
                  ? is_default_goal(f->symptom) || f->symptom == SYMPTOM_SINGLE_STALL
                  : is_of_service && f->standing == STANDING_OTHER;
        const bool is_default_rate = f->trial == TRIAL_RATE && rule_storm_comes_first(search);
        lesser |= is_lesser || is_default_rate ? bit_of(search, f) : 0;
    }
    return lesser;
}

/* Aim: beside any graver problem, a single stall is a test of the failover. That includes other
 * false failovers: a timeout that outlasts the stall would hide them, where a switch removes them,
 * and is longer than their rate needs. */
static uint64_t lesser_single_stalls(const struct advice_search *search)
{
    bool is_grave = fails(search, search->present, TRIAL_WRITTEN, SYMPTOM_FALSE_FAILOVERS)
                    || candidate_fails_rate(search, search->present);
    uint64_t single = 0;
    EACH_FINDING (f, search) {
        const bool is_of_scenario = f->standing == STANDING_ASKED && f->trial == TRIAL_WRITTEN;
        is_grave |= is_of_scenario && symptom_of(search, f)->rank < RANK_ELECTIONS;
        single |= f->symptom == SYMPTOM_SINGLE_STALL ? bit_of(search, f) : 0;
    }
    return is_grave && !search->bench.limit.is_objective ? single : 0;
}

/* Aim: a fix for safety comes without a trade. Where the faults cause long outages, fewer elections
 * would mean waiting even longer for the leader. Only the rate is worth that, and even it waits for
 * the user's own goal of safety, unless the same stalls cause both. */
uint64_t rule_set_aside(const struct advice_search *search)
{
    bool is_unsafe = false, fails_safety_goal = false, is_down_long = false;
    uint64_t elections = 0, rate = 0;
    EACH_FINDING (f, search) {
        const struct symptom *s = symptom_of(search, f);
        const bool is_of_scenario = f->standing == STANDING_ASKED && f->trial == TRIAL_WRITTEN;
        const bool is_of_safety = is_of_scenario && s->rank == RANK_SAFETY;
        is_unsafe |= is_of_safety;
        fails_safety_goal |= is_of_safety && s->goal != NULL && search->everyday_problems == 0;
        is_down_long |= is_of_scenario && f->symptom == SYMPTOM_LONG_OUTAGE;
        if (f->trial == TRIAL_RATE)
            rate |= bit_of(search, f);
        else if (s->rank == RANK_ELECTIONS)
            elections |= bit_of(search, f);
    }
    const bool rate_waits = fails_safety_goal && !search->bench.limit.is_objective;
    return rule_beside_storm(search) | lesser_single_stalls(search) | (rate_waits ? rate : 0)
           | (is_unsafe && is_down_long ? elections : 0);
}
