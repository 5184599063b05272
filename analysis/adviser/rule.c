#include "analysis/adviser/rule.h"

#include <math.h>

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/outlasting.h"
#include "analysis/adviser/rates.h"
#include "analysis/adviser/rule_parts.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/rate/everyday.h"
#include "sim/assert.h"

/* ---- Counts ---------------------------------------------------------------------------------- */

static struct count count_in(const struct trial_result *result, unsigned symptom)
{
    const struct count count = result != NULL ? result->counts[symptom] : (struct count){0};
    sim_assert(count.failing <= count.runs);
    return count;
}

/* Aim: the timeout does not depend on the duration. Long runs may have what the limit allows. */
static bool is_within_limit(const struct advice_search *search, const struct trial_result *result,
                            struct count count)
{
    const double days = result->seconds * (double) SECOND / (double) DAY;
    const uint64_t all = (uint64_t) round(count.amount * (double) count.runs);
    return count.failing > 0 && days > 0
           && estimate_poisson(all, days).low <= search->bench.limit.per_day;
}

struct count rule_count(const struct advice_search *search, const struct candidate *candidate,
                        unsigned trial, unsigned symptom)
{
    const struct symptom *s = &search->bench.symptoms.all[symptom];
    const struct count first = count_in(candidate->results[trial][0], symptom);
    const struct count fresh = count_in(candidate->results[trial][1], symptom);
    const bool is_objective = s->goal != NULL && s->goal->kind == USER_OBJECTIVE;
    const bool has_witness = symptom_is_strict(s) && !is_objective && first.failing > 0;
    struct count count = fresh.runs == 0 || (has_witness && fresh.failing == 0) ? first : fresh;
    if (symptom == SYMPTOM_FALSE_FAILOVERS && trial == TRIAL_WRITTEN
        && is_within_limit(search, candidate_result(candidate, trial), count))
        count.failing = 0;
    return count;
}

static struct goal_result goal_result_in(const struct advice_search *search,
                                         const struct candidate *candidate, unsigned trial,
                                         unsigned goal)
{
    const struct count count = rule_count(search, candidate, trial, SYMPTOM_FIRST_GOAL + goal);
    const struct trial_result *result = candidate_result(candidate, trial);
    if (count.runs == 0)
        return (struct goal_result){0};
    /* rule_count() prefers the first runs if only they have the problem. */
    const struct trial_result *first = candidate->results[trial][0];
    const bool is_of_first = first != NULL && count.runs != result->goals.runs;
    return goal_sample_result(is_of_first ? &first->goals : &result->goals, goal);
}

struct goal_result rule_goal_result(const struct advice_search *search,
                                    const struct candidate *candidate, unsigned goal,
                                    unsigned *trial)
{
    const struct goal_result written = goal_result_in(search, candidate, TRIAL_WRITTEN, goal);
    const struct goal_result crash = goal_result_in(search, candidate, TRIAL_CRASH, goal);
    const bool is_empty = written.measured == 0 || written.state == GOAL_UNTESTED;
    const bool is_closer = written.state == GOAL_HOLDS && crash.margin < written.margin;
    const bool says_more
        = crash.state == GOAL_FAILS || ((is_empty || is_closer) && crash.measured > 0);
    *trial = written.state != GOAL_FAILS && says_more ? TRIAL_CRASH : TRIAL_WRITTEN;
    return *trial == TRIAL_CRASH ? crash : written;
}

const char *rule_why_unmeasured(const struct advice_search *search,
                                const struct candidate *candidate, unsigned goal)
{
    const struct goal_result written = goal_result_in(search, candidate, TRIAL_WRITTEN, goal);
    const struct goal_result crash = goal_result_in(search, candidate, TRIAL_CRASH, goal);
    const struct user_goal *g = &search->bench.symptoms.goals.all[goal];
    if (written.state != GOAL_UNTESTED)
        return NULL;
    if (g->obstacle != NULL)
        return g->obstacle;
    const struct objective_verdicts *judged
        = &candidate_result(candidate, TRIAL_WRITTEN)->goals.verdicts;
    if (user_goal_limits_rate(&search->bench.symptoms.goals, g) && g->index < judged->count)
        return judged->all[g->index].obstacle;
    const bool has_other_trials = crash.state != GOAL_UNTESTED || g->is_surveyed;
    return written.runs == 0 || has_other_trials ? NULL : "no run had anything to measure";
}

bool rule_measures_goals(const struct advice_search *search)
{
    for (unsigned i = 0; i < search->bench.symptoms.goals.count; i++)
        if (rule_why_unmeasured(search, search->present, i) != NULL)
            return false;
    return true;
}

/* Aim: luck neither fixes a problem, nor decides between two candidates. */
static bool is_too_rare(struct count count)
{
    return count.failing < EVIDENCE_RUNS && share_of(count.failing, count) < OFTEN_SHARE;
}

bool rule_is_failing(const struct symptom *symptom, struct count count)
{
    if (symptom_is_strict(symptom))
        return count.failing > 0;
    const bool is_chance = symptom->rank != RANK_DOWN && is_too_rare(count);
    return share_of(count.failing, count) > NOISE_SHARE && !is_chance;
}

/* ---- The problems of the present settings ---------------------------------------------------- */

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
static bool is_accepted(const struct advice_search *search, unsigned trial, unsigned symptom)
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
    if (is_everyday || is_by_design(search, f) || is_accepted(search, f->trial, f->symptom))
        return STANDING_NORMAL;
    if (!is_too_rare(present_count(search, f)))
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

/* ---- What a candidate does to them ----------------------------------------------------------- */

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

/* ---- What a candidate adds ------------------------------------------------------------------- */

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
        || is_accepted(search, trial, symptom))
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
