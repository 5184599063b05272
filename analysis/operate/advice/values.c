/* The values of the candidates that a command shows. They come after the choice, and never change
 * it. */
#include "analysis/operate/advice/adviser.h"

#include <math.h>
#include <string.h>

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/thresholds.h"
#include "scenarios/language/systems/translation.h"

#define NEIGHBOUR_FACTOR 2.0
#define NEIGHBOUR_SHARE 4u /* a neighbour gets a quarter of the stalls and years */

/* ---- One candidate --------------------------------------------------------------------------- */

/* A neighbour gets fewer phases, and a longer stall can end at a luckier moment. Its tolerance must
 * not contradict the trial of --ride-out. */
static bool measure_tolerance(const struct adviser *a, struct candidate_values *f,
                              struct testbed *testbed, unsigned phases, struct failure *failure)
{
    if (!tolerance_measure(testbed, phases, &f->tolerance, failure))
        return false;
    const struct count stall = rule_count(&a->search, f->candidate, a->stall_trial, SYMPTOM_STALL);
    return stall.failing == 0 || tolerance_shortest(&f->tolerance) < a->request.min_tolerance
           || tolerance_correct(testbed, a->request.min_tolerance, &f->tolerance, failure);
}

static bool measure_on(struct adviser *a, struct candidate_values *f, struct testbed *testbed,
                       struct failure *failure)
{
    const bool is_full = f->candidate == a->search.present || f->candidate == a->search.choice;
    const unsigned part = is_full ? 1 : NEIGHBOUR_SHARE, phases = tolerance_phases(testbed) / part;
    f->has_store = testbed->stalls[STALL_STORE] != NULL;
    if (!crash_is_known(&f->crash) && !crash_measure(testbed, &f->crash, failure))
        return false;
    /* Without a stable leader, stalls have nothing to depose, and the whole year is downtime. */
    f->elects = testbed->elects = testbed->elects && !rule_never_works(&a->search, f->candidate);
    const struct year_request year
        = {a->request.failures, phases, YEARS_MAX / part, a->request.budget, &f->crash};
    return measure_tolerance(a, f, testbed, phases, failure)
           && year_measure(&f->year, testbed, &year, failure);
}

/* Without the budget for its own trials, a crash may still be known to leave the cluster down. */
static void complete_crash(struct candidate_values *f)
{
    const struct problems *crashes = &candidate_result(f->candidate, TRIAL_CRASH)->problems;
    const bool stays_down = 2 * crashes->of[PROBLEM_STAYS_DOWN].runs > crashes->runs;
    if (!crash_is_known(&f->crash) && stays_down)
        f->crash = (struct crash){*crashes, .median = INFINITY, .bound = INFINITY};
}

static bool measure(struct adviser *a, struct candidate_values *f, struct failure *failure)
{
    const struct advice_search *search = &a->search;
    struct testbed testbed;
    progress_say(search->request.progress, "measuring a timeout of %s",
                 phrase_time(f->candidate->pace.timeout).text);
    f->is_measured = testbed_open(&testbed, f->scenario, search->request.jobs, &a->budget, failure)
                     && measure_on(a, f, &testbed, failure);
    a->runs += testbed.runs;
    testbed_close(&testbed);
    complete_crash(f);
    /* The measured lengths are rounded down, and the user's own length has had its own test. */
    const struct count stall = rule_count(search, f->candidate, a->stall_trial, SYMPTOM_STALL);
    for (unsigned i = 0; i < STALL_TYPE_COUNT && stall.runs > 0; i++) {
        double *seconds = &f->tolerance.seconds[i];
        *seconds = stall.failing == 0 ? fmax(*seconds, a->request.min_tolerance) : *seconds;
    }
    return budget_optional(&a->budget, PART_TIMEOUTS, f->is_measured, failure);
}

static bool add_candidate(struct adviser *a, struct candidate *candidate, const struct crash *crash,
                          struct failure *failure)
{
    if (adviser_values(a, candidate) != NULL)
        return true;
    struct candidate_values *f = &a->shown[a->shown_count++];
    *f = (struct candidate_values){
        candidate, .scenario = change_require(a->scenario, &candidate->changes, failure)};
    if (crash != NULL)
        f->crash = *crash;
    candidate->crash = &f->crash;
    return f->scenario != NULL && measure(a, f, failure);
}

/* ---- The candidates -------------------------------------------------------------------------- */

/* It gets the results that the table shows. */
static bool add_neighbour(struct adviser *a, struct candidate *candidate, struct failure *failure)
{
    struct advice_search *search = &a->search;
    if (candidate == NULL || budget_left_out(&a->budget, PART_TIMEOUTS))
        return true;
    if (!search_fill(search, candidate, TRIAL_CHECK, DEPTH_SCREEN, failure))
        return false;
    if (candidate->is_refused || rule_new_warning(search, candidate) != NULL
        || rule_count(search, candidate, TRIAL_CHECK, SYMPTOM_LIMITS).failing > 0)
        return true;
    for (unsigned trial = TRIAL_WRITTEN; trial < search->trial_count; trial++) {
        bool is_shown = trial == a->stall_trial
                        || (trial == search->preferred_trial && search->request.preferred != NULL)
                        || (trial == TRIAL_WRITTEN && has_any_fault(a->scenario))
                        || (trial >= TRIAL_LONGER && trial <= TRIAL_EXTENDED
                            && candidate_has_depth(search->choice, trial, DEPTH_SAMPLE));
        for (const struct finding *f = search->findings;
             f < search->findings + search->finding_count; f++)
            is_shown |= f->trial == trial && f->standing == STANDING_ASKED;
        if (is_shown && trial != TRIAL_RATE
            && !search_fill(search, candidate, trial, DEPTH_SAMPLE, failure))
            return false;
    }
    const enum depth depth = candidate == a->shorter ? DEPTH_SAMPLE : DEPTH_SCREEN;
    if (!search_fill(search, candidate, TRIAL_RATE, depth, failure))
        return false;
    return add_candidate(a, candidate, NULL, failure);
}

bool adviser_rides_out(const struct adviser *a, const struct candidate *candidate)
{
    const struct count stall = rule_count(&a->search, candidate, a->stall_trial, SYMPTOM_STALL);
    return stall.runs > 0 && stall.failing == 0;
}

/* The shortest timeout that outlasts the stall, or else the longest that the system accepts. */
static bool is_nearer(const struct adviser *a, const struct candidate *candidate,
                      const struct candidate *other)
{
    if (adviser_rides_out(a, candidate) != adviser_rides_out(a, other))
        return adviser_rides_out(a, candidate);
    return adviser_rides_out(a, candidate) ? candidate->pace.timeout < other->pace.timeout
                                           : candidate->pace.timeout > other->pace.timeout;
}

/* Aim: if --ride-out is not met, show what is in the way: another goal, or a limit of the
 * system. */
static bool add_nearest(struct adviser *a, struct failure *failure)
{
    struct advice_search *search = &a->search;
    struct candidate *nearest = search->choice;
    if (a->stall_trial == 0 || search->verdict != ADVICE_NO_FIX
        || adviser_rides_out(a, search->choice))
        return true;
    for (struct candidate *candidate = search->present->next; candidate != NULL;
         candidate = candidate->next)
        if (candidate_has_depth(candidate, a->stall_trial, DEPTH_SCREEN)
            && candidate_waits_longer(candidate) && !candidate->is_refused
            && is_nearer(a, candidate, nearest))
            nearest = candidate;
    if (nearest == search->choice)
        return true;
    a->nearest = nearest;
    return search_fill(search, nearest, a->stall_trial, DEPTH_SAMPLE, failure)
           && add_candidate(a, nearest, NULL, failure);
}

bool adviser_find_option(struct adviser *a, struct failure *failure)
{
    struct advice_search *search = &a->search;
    const bool has_timeout = search->bench.ranges.count > 0 && !search->bench.ranges.all->is_off;
    if (search->verdict != ADVICE_KEEP || !has_timeout || !search->bench.ranges.has_stalls
        || !candidate_has_ruling(search, search->present, RATE_PASSES))
        return true;
    /* The values come afterwards. */
    a->budget.kept = a->budget.left / 2;
    const bool good = rates_find_shortest(search, &a->option, failure);
    a->budget.kept = 0;
    return good;
}

bool adviser_measure_candidates(struct adviser *a, bool shows_trade_off, const struct crash *crash,
                                struct failure *failure)
{
    struct advice_search *search = &a->search;
    if (!add_candidate(a, search->present, crash, failure)
        || !add_candidate(a, search->choice, NULL, failure) || !add_nearest(a, failure))
        return false;
    const bool changes_timeout = search->choice->pace.size != search->present->pace.size;
    if (!shows_trade_off && !changes_timeout && search->verdict != ADVICE_KEEP)
        return true;
    const bool has_passed = search->bench.ranges.count > 0
                            && candidate_has_ruling(search, search->choice, RATE_PASSES);
    const bool is_by_rate = changes_timeout
                                ? candidate_fails_rate(search, search->present)
                                : search->verdict == ADVICE_KEEP && search->bench.ranges.has_stalls;
    if (has_passed && is_by_rate && !shows_trade_off) {
        a->shorter = a->option != NULL ? a->option : candidate_next_shorter(search, search->choice);
        return add_neighbour(a, a->shorter, failure);
    }
    return add_neighbour(a, candidate_scaled(search, search->choice, 1 / NEIGHBOUR_FACTOR), failure)
           && add_neighbour(a, candidate_scaled(search, search->choice, NEIGHBOUR_FACTOR), failure);
}

const struct candidate_values *adviser_values(const struct adviser *a,
                                              const struct candidate *candidate)
{
    for (const struct candidate_values *f = a->shown; f < a->shown + a->shown_count; f++)
        if (f->candidate == candidate)
            return f;
    return NULL;
}

/* ---- Values ---------------------------------------------------------------------------------- */

bool adviser_passes_over(const struct adviser *a, const struct candidate_values *values)
{
    const struct advice_search *search = &a->search;
    const struct candidate_values *now = &a->shown[0];
    if (search->verdict != ADVICE_KEEP || !values->is_measured || !now->is_measured
        || values->candidate == a->option)
        return false;
    if (search->request.preferred != NULL)
        return rule_preferred_cost(search, values->candidate)
               < rule_preferred_cost(search, search->present);
    return values->crash.median < now->crash.median
           || adviser_downtime(a, values) < adviser_downtime(a, now);
}

bool adviser_shows_years(const struct adviser *a)
{
    return a->scenario->fault_count + a->scenario->chaos.faults == 0;
}

double adviser_downtime(const struct adviser *a, const struct candidate_values *values)
{
    return adviser_shows_years(a)
               ? values->year.time_down
               : result_downtime(candidate_result(values->candidate, TRIAL_WRITTEN));
}

double values_changes(const struct candidate_values *values)
{
    const double per_day = values->candidate->pace.rate.per_day.value;
    return values->year.changes + per_day * YEAR_SECONDS / DAY_SECONDS;
}

double values_lost_time(const struct candidate_values *values)
{
    return values->year.time_down
           + values_changes(values) * (double) values->scenario->leader_change_cost / 1e9;
}

/* ---- The vendor's advice --------------------------------------------------------------------- */

struct vendor_advice {
    struct arena *arena;
    const char *text;
    bool is_of_round_trip;
};

static void collect_advice(void *context, const struct yaml *, const struct yaml *entry,
                           bool is_of_round_trip)
{
    struct vendor_advice *v = context;
    if (v->text == NULL || is_of_round_trip)
        v->text = arena_format(v->arena, "%s", yaml_text_of(entry, "say"));
    v->is_of_round_trip |= is_of_round_trip;
}

const char *vendor_advice_of(const struct scenario *scenario, const char *key, struct arena *arena,
                             bool *is_of_round_trip)
{
    struct vendor_advice v = {arena, NULL, false};
    (void) advice_of_vendor(scenario, key, collect_advice, &v);
    if (is_of_round_trip != NULL)
        *is_of_round_trip = v.is_of_round_trip;
    return v.text;
}
