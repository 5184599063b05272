/* The values of the candidates that a command shows. They come after the choice, and never change
 * it. */
#include "analysis/operate/advice/adviser.h"

#include <math.h>
#include <string.h>

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/operate/advice/year/stall_year.h"
#include "scenarios/language/systems/translation.h"

#define NEIGHBOUR_FACTOR 2.0
#define NEIGHBOUR_SHARE 4u  /* a neighbour gets a quarter of the stalls and years */
#define COUNTED_DEPOSALS 10 /* with fewer, their yearly rate is only a lower bound */

/* ---- One candidate --------------------------------------------------------------------------- */

/* A neighbour gets fewer phases, and a longer stall can end at a luckier moment. Its tolerance must
 * not contradict the trial of --ride-out. */
static bool measure_tolerance(const struct adviser *a, struct candidate_values *f,
                              struct testbed *testbed, unsigned phases, struct failure *failure)
{
    if (!tolerance_measure(testbed, phases, &f->tolerance, failure))
        return false;
    const struct count stall = rule_count(&a->table, f->candidate, a->stall_column, SYMPTOM_STALL);
    return stall.failing == 0 || tolerance_shortest(&f->tolerance) < a->request.min_tolerance
           || tolerance_correct(testbed, a->request.min_tolerance, &f->tolerance, failure);
}

static bool measure_on(struct adviser *a, struct candidate_values *f, struct testbed *testbed,
                       struct failure *failure)
{
    const bool is_full = f->candidate == a->table.present || f->candidate == a->table.choice;
    const unsigned part = is_full ? 1 : NEIGHBOUR_SHARE, phases = tolerance_phases(testbed) / part;
    f->has_store = testbed->stalls[STALL_STORE] != NULL;
    if (!crash_is_known(&f->crash) && !crash_measure(testbed, &f->crash, failure))
        return false;
    /* Without a stable leader, stalls have nothing to depose, and the whole year is downtime. */
    f->elects = testbed->elects = testbed->elects && !rule_never_works(&a->table, f->candidate);
    const struct year_request year
        = {a->request.failures, phases, YEARS_MAX / part, a->request.budget, &f->crash};
    return measure_tolerance(a, f, testbed, phases, failure)
           && adviser_try_recordings(a, testbed, phases, &f->tolerates_recording, failure)
           && year_measure(&f->year, testbed, &year, failure)
           && (!stalls_have_rates(&a->stalls)
               || adviser_year_of_stalls(a, testbed, &f->stalls, failure));
}

/* The estimate takes each stall alone. But with regular stalls, the next one of a new leader comes
 * sooner than on average. So the scenario's own runs decide if they have counted more. */
static void correct_by_runs(const struct adviser *a, struct candidate_values *f)
{
    const struct problems *runs = &candidate_cell(f->candidate, COLUMN_WRITTEN)->problems;
    const double counted = (double) runs->of[PROBLEM_LEADER_CHANGES].count;
    const double seconds = (double) runs->runs * (double) a->table.bench.duration / 1e9;
    const double estimated = f->stalls.of[PROBLEM_LEADER_CHANGES] * seconds / YEAR_SECONDS;
    const bool has_only_stalls = a->scenario->fault_count + a->scenario->chaos.faults == 0
                                 && !scenario_loses_messages(a->scenario);
    if (!has_only_stalls || estimated < COUNTED_DEPOSALS || counted < TIE_FACTOR * estimated)
        return;
    f->stalls.of[PROBLEM_LEADER_CHANGES] *= counted / estimated;
    f->stalls.of[PROBLEM_OUTAGE]
        = fmax(f->stalls.of[PROBLEM_OUTAGE], problems_time_down(runs) / seconds * YEAR_SECONDS);
}

/* Without the budget for its own trials, a crash may still be known to leave the cluster down. */
static void complete_crash(struct candidate_values *f)
{
    const struct problems *crashes = &candidate_cell(f->candidate, COLUMN_CRASH)->problems;
    const bool stays_down = 2 * crashes->of[PROBLEM_STAYS_DOWN].runs > crashes->runs;
    if (!crash_is_known(&f->crash) && stays_down)
        f->crash = (struct crash){*crashes, .median = INFINITY, .bound = INFINITY};
}

static bool measure(struct adviser *a, struct candidate_values *f, struct failure *failure)
{
    const struct advice_table *t = &a->table;
    struct testbed testbed;
    progress_say(t->request.progress, "measuring a timeout of %s",
                 phrase_time(f->candidate->pace.timeout).text);
    f->is_measured = testbed_open(&testbed, f->scenario, t->request.jobs, &a->budget, failure)
                     && measure_on(a, f, &testbed, failure);
    a->runs += testbed.runs;
    testbed_close(&testbed);
    correct_by_runs(a, f);
    complete_crash(f);
    /* The measured lengths are rounded down, and the user's own length has had its own test. */
    const struct count stall = rule_count(t, f->candidate, a->stall_column, SYMPTOM_STALL);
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

/* It gets the cells that the table shows. */
static bool add_neighbour(struct adviser *a, double factor, struct failure *failure)
{
    struct advice_table *t = &a->table;
    struct candidate *candidate = candidate_scaled(t, t->choice, factor);
    if (candidate == NULL || budget_left_out(&a->budget, PART_TIMEOUTS))
        return true;
    if (!table_fill(t, candidate, COLUMN_CHECK, DEPTH_SCREEN, failure))
        return false;
    if (candidate->is_refused || rule_new_warning(t, candidate) != NULL
        || rule_count(t, candidate, COLUMN_CHECK, SYMPTOM_LIMITS).failing > 0)
        return true;
    for (unsigned column = COLUMN_WRITTEN; column < t->column_count; column++) {
        bool is_shown = column == a->stall_column
                        || (column == t->preferred_column && t->request.preferred != NULL)
                        || (column == COLUMN_WRITTEN && has_any_fault(a->scenario))
                        || (column >= COLUMN_LONGER && column <= COLUMN_EXTENDED
                            && candidate_has_depth(t->choice, column, DEPTH_SAMPLE));
        for (const struct finding *f = t->findings; f < t->findings + t->finding_count; f++)
            is_shown |= f->column == column && f->standing == STANDING_ASKED;
        if (is_shown && !table_fill(t, candidate, column, DEPTH_SAMPLE, failure))
            return false;
    }
    return add_candidate(a, candidate, NULL, failure);
}

bool adviser_rides_out(const struct adviser *a, const struct candidate *candidate)
{
    const struct count stall = rule_count(&a->table, candidate, a->stall_column, SYMPTOM_STALL);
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
    struct advice_table *t = &a->table;
    struct candidate *nearest = t->choice;
    if (a->stall_column == 0 || t->verdict != ADVICE_NO_FIX || adviser_rides_out(a, t->choice))
        return true;
    for (struct candidate *candidate = t->present->next; candidate != NULL;
         candidate = candidate->next)
        if (candidate_has_depth(candidate, a->stall_column, DEPTH_SCREEN)
            && candidate_waits_longer(candidate) && !candidate->is_refused
            && is_nearer(a, candidate, nearest))
            nearest = candidate;
    if (nearest == t->choice)
        return true;
    a->nearest = nearest;
    return table_fill(t, nearest, a->stall_column, DEPTH_SAMPLE, failure)
           && add_candidate(a, nearest, NULL, failure);
}

bool adviser_measure_candidates(struct adviser *a, bool shows_trade_off, const struct crash *crash,
                                struct failure *failure)
{
    struct advice_table *t = &a->table;
    if (!add_candidate(a, t->present, crash, failure) || !add_candidate(a, t->choice, NULL, failure)
        || !add_nearest(a, failure))
        return false;
    const bool changes_timeout = t->choice->pace.size != t->present->pace.size;
    if (!shows_trade_off && !changes_timeout && t->verdict != ADVICE_KEEP)
        return true;
    return add_neighbour(a, 1 / NEIGHBOUR_FACTOR, failure)
           && add_neighbour(a, NEIGHBOUR_FACTOR, failure);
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

bool adviser_knows_years(const struct adviser *a)
{
    return stalls_demanded(&a->stalls) == NULL;
}

bool adviser_passes_over(const struct adviser *a, const struct candidate_values *values)
{
    const struct advice_table *t = &a->table;
    const struct candidate_values *now = &a->shown[0];
    if (t->verdict != ADVICE_KEEP || !values->is_measured || !now->is_measured)
        return false;
    if (t->request.preferred != NULL)
        return rule_preferred_cost(t, values->candidate) < rule_preferred_cost(t, t->present);
    return values->crash.median < now->crash.median
           || adviser_downtime(a, values) < adviser_downtime(a, now);
}

bool adviser_shows_years(const struct adviser *a)
{
    return a->scenario->fault_count + a->scenario->chaos.faults == 0 && adviser_knows_years(a);
}

double adviser_downtime(const struct adviser *a, const struct candidate_values *values)
{
    return adviser_shows_years(a)
               ? values_time_down(values)
               : cell_downtime(candidate_cell(values->candidate, COLUMN_WRITTEN));
}

double values_time_down(const struct candidate_values *values)
{
    return fmin(values->year.time_down + values->stalls.of[PROBLEM_OUTAGE], YEAR_SECONDS);
}

double values_changes(const struct candidate_values *values)
{
    return values->year.changes + values->stalls.of[PROBLEM_LEADER_CHANGES];
}

double values_lost_time(const struct candidate_values *values)
{
    return values_time_down(values)
           + values_changes(values) * (double) values->scenario->leader_change_cost / 1e9;
}

bool values_miss_elections(const struct candidate_values *f)
{
    return scenario_loses_messages(f->scenario) && f->year.deposed < COUNTED_DEPOSALS;
}

/* ---- The vendor's advice --------------------------------------------------------------------- */

struct vendor_advice {
    struct arena *arena;
    const char *text;
    bool is_of_round_trip;
};

static void collect_advice(void *context, const struct yaml *at, const struct yaml *entry,
                           bool is_of_round_trip)
{
    struct vendor_advice *v = context;
    (void) at;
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
