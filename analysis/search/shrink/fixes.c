#include "analysis/search/shrink/fixes.h"

#include <math.h>

#include "analysis/search/shrink/crash.h"
#include "analysis/settings/value_ranges.h"
#include "sim/cluster/times.h"

#define FAILOVER_TIMEOUTS 2 /* with a second election round */

/* The fix of --twin, or that of the adviser. */
struct known_fix {
    struct changes changes;
    struct trial_sums plain;
};

struct fix_survey {
    struct shrink_job *job;
    struct sketch *test;
    struct value_ranges ranges;
    const char *plain_text, *text; /* of the test without the crash, and as it is now */
    struct written plain;
    struct trial_sums original; /* of the plain test */
    struct known_fix known[2];
    unsigned known_count;
    struct bounds bounds;
    const struct own_limit *broken; /* only this limit of the user has ruled out a crash; or NULL */
};

/* ---- Runs ------------------------------------------------------------------------------------ */

static struct changes list_of(const struct fix_changes *changes)
{
    return (struct changes){changes->list, changes->count};
}

/* `flawed_max`: so many runs may skip a part of the scenario. */
static bool passes(struct fix_survey *s, const char *text, struct changes changes,
                   uint64_t flawed_max, struct trial_sums *sums)
{
    const struct shrink_trial trial = {.text = text, .changes = changes, .matches_max = 1};
    return shrink_job_run_with_limits(s->job, trial, sums) && sums->matches == 0
           && sums->flawed <= flawed_max;
}

/* In nanoseconds; 0 if the scenario refuses the changes. */
static sim_ns timeout_with(const struct fix_survey *s, struct changes changes)
{
    struct diagnostics wrong = {0};
    struct scenario *changed
        = scenario_changed(s->plain.scenario, changes.all, changes.count, &wrong);
    const sim_ns timeout = changed != NULL ? times_timeout(changed) : 0;
    diagnostics_clear(&wrong);
    scenario_free(changed);
    return timeout;
}

static struct fix_changes longest_sensible(struct fix_survey *s)
{
    if (s->ranges.count == 0)
        return (struct fix_changes){0};
    const struct value_range *timeout = s->ranges.all;
    return value_range_fix(&s->ranges, timeout, timeout->high, false, &s->test->arena).changes;
}

/* ---- The known fixes, and the crash ---------------------------------------------------------- */

static void add_known(struct fix_survey *s, struct changes changes, uint64_t flawed_max)
{
    struct known_fix fix = {changes, {0}};
    if (changes.count == 0 || !passes(s, s->plain_text, changes, flawed_max, &fix.plain))
        return;
    s->known[s->known_count++] = fix;
    s->bounds.basis = BOUNDS_FIXES;
    run_costs_add(&s->bounds.allowed, &fix.plain.costs);
}

/* Runs the test with only these faults. */
static bool passes_with_faults(struct fix_survey *s, const char *faults, struct trial_sums *sums)
{
    struct fix_changes alone = {0};
    fix_changes_calm(&alone, s->plain.scenario);
    fix_changes_set(&alone, "faults", faults);
    return passes(s, sketch_text(s->test), list_of(&alone), 0, sums);
}

/* Without a known fix, a scenario without the user's faults stands in for one. A condition such as
 * `elections > 0` holds after any crash. Sets *broken to a limit that the crash breaks. */
static bool crash_passes_alone(struct fix_survey *s, const struct own_limit **broken)
{
    struct trial_sums with, without;
    if (!passes_with_faults(s, sketch_last_item(s->test, "faults"), &with))
        return false;
    if (s->job->limits.count > 0 && passes_with_faults(s, "[]", &without))
        *broken = own_limits_broken(&s->job->limits, with.limits, without.limits);
    return true;
}

/* The test must still fail as it is, and it must be possible to pass it. */
static bool accept_crash(struct fix_survey *s, enum crash_time time, sim_ns length,
                         struct trial_sums *sums)
{
    const char *text = sketch_text(s->test);
    struct run_costs allowed = {0};
    struct trial_sums now;
    const struct own_limit *broken = NULL;
    const struct goal *goal = &s->job->goal;
    const bool depends_on_duration = goal_is_rate(goal) || goal_is_shortage(&s->test->arena, goal);
    const bool has_allowance = goal_has_allowance(&s->test->arena, goal);
    if (depends_on_duration && s->test->duration > s->plain.scenario->duration)
        return false;
    /* Such a crash can hide a part of the problem, so it is only for a test that must not grow. */
    if (time == CRASH_MEANWHILE && !depends_on_duration && !has_allowance)
        return false;
    if (s->known_count == 0 && (time != CRASH_AFTERWARDS || !crash_passes_alone(s, &broken)))
        return false;
    for (const struct known_fix *fix = s->known; fix < s->known + s->known_count; fix++) {
        if (!passes(s, text, fix->changes, fix->plain.flawed, &now)
            || run_costs_are_less_safe(&now.costs, &fix->plain.costs)
            || run_costs_lack_failover(&now.costs, length))
            return false;
        run_costs_add(&allowed, &now.costs);
        if (broken == NULL)
            broken = own_limits_broken(&s->job->limits, now.limits, fix->plain.limits);
    }
    if (!shrink_job_run(s->job, (struct shrink_trial){.text = text}, &now)
        || !trial_sums_keep_problem(&now, &s->original))
        return false;
    /* The user's limit was meant for the scenario, so a valid fix could exceed it in this test. */
    if (has_allowance && trial_sums_add_to_problem(&now, &s->original))
        return false;
    s->broken = broken != NULL ? broken : s->broken;
    if (broken != NULL)
        return false;
    *sums = now;
    s->text = text;
    s->bounds.allowed = allowed;
    s->bounds.crash_length = length;
    return true;
}

static struct crash_needs crash_needs_of(const struct fix_survey *s, bool has_pause)
{
    const struct run_costs *plain = s->known_count > 0 ? &s->bounds.allowed : &s->original.costs;
    double of_fixes = 0;
    for (unsigned i = 0; i < s->known_count; i++)
        of_fixes = fmax(of_fixes, (double) timeout_with(s, s->known[i].changes) / 1e9);
    /* The added failovers have not run yet, so their share of the downtime is an estimate. */
    const double warm_up = (double) distribution_upper(&s->plain.scenario->workload.warm_up) / 1e9;
    const double of_each = FAILOVER_TIMEOUTS * of_fixes + warm_up;
    const double downtime = plain->worst[COST_DOWNTIME] + (has_pause ? 2 : 1) * of_each;
    return (struct crash_needs){
        .timeout = (sim_ns) (fmax(s->bounds.longest_timeout, of_fixes) * 1e9),
        .failover = bounds_limit(&s->bounds, COST_FAILOVER, plain->worst[COST_FAILOVER]),
        .downtime = bounds_limit(&s->bounds, COST_DOWNTIME, downtime),
        .has_pause = has_pause,
    };
}

/* Replaces what an earlier call has added to `plain`. False: the test stays as it is. */
static bool try_crash(struct fix_survey *s, enum crash_time time, struct crash_needs needs,
                      const struct sketch_copy *plain, struct trial_sums *sums)
{
    const struct sketch_copy before = sketch_remember(s->test);
    sketch_restore(s->test, plain);
    /* The sketch changes its settings in place, and `plain` is needed again. */
    const struct sketch_copy own = sketch_remember(s->test);
    sketch_restore(s->test, &own);
    const sim_ns length = sketch_add_crash(s->test, s->plain.scenario, time, needs);
    if (length > 0 && accept_crash(s, time, length, sums))
        return true;
    sketch_restore(s->test, &before);
    return false;
}

struct added_faults {
    enum crash_time crash;
    bool has_pause;
};

static struct added_faults add_faults(struct fix_survey *s, struct trial_sums *sums)
{
    const struct sketch_copy plain = sketch_remember(s->test);
    /* Both come from the runs without a crash, whose costs an accepted crash replaces. */
    const struct crash_needs alone = crash_needs_of(s, false), paired = crash_needs_of(s, true);
    enum crash_time time = CRASH_UNDER_REPETITION;
    while (time < CRASH_NEVER && !try_crash(s, time, alone, &plain, sums))
        time++;
    const bool has_time = time != CRASH_NEVER && time != CRASH_MEANWHILE;
    const bool may_pause = has_time && s->known_count > 0 && crash_has_holder(s->plain.scenario);
    return (struct added_faults){time, may_pause && try_crash(s, time, paired, &plain, sums)};
}

static void allow_without_fix(struct fix_survey *s, const struct fix_changes *longest)
{
    struct trial_sums with;
    if (s->ranges.count == 0
        || !shrink_job_run(
            s->job, (struct shrink_trial){.text = s->text, .changes = list_of(longest)}, &with))
        return;
    s->bounds.basis = BOUNDS_TIMEOUT;
    s->bounds.allowed = s->bounds.original;
    run_costs_add(&s->bounds.allowed, &with.costs);
}

/* ---- All steps ------------------------------------------------------------------------------- */

static const char *const crash_remarks[] = {
    [CRASH_UNDER_REPETITION]
    = "At the end, it repeats a fault and crashes the leader, so a fix must be able to fail over "
      "then.\n",
    [CRASH_MEANWHILE]
    = "It adds a crash of the leader once the fault has begun, so a fix must be able to "
      "fail over then.\n",
    [CRASH_AFTERWARDS] = "It adds a crash of the leader, so a fix must be able to fail over.\n",
    [CRASH_NEVER]
    = "It adds no crash of the leader, because a crash fails it even with a fix, "
      "hides or enlarges the problem, or needs more time. A slow failover can pass.\n",
};

static const char *const basis_remarks[] = {
    [BOUNDS_NONE] = "No fix was verified, so it has no limit for the failover.\n",
    [BOUNDS_TIMEOUT] = ("No fix was verified, so its limits allow the present settings and the "
                        "longest sensible timeout. With --twin, they come from your own fix.\n"),
    [BOUNDS_FIXES] = "",
};

static void tell_added(const struct fix_survey *s, struct added_faults added)
{
    FILE *out = s->job->remarks;
    if (added.crash == CRASH_NEVER && s->broken != NULL)
        fprintf(out,
                "It adds no crash of the leader, because that would break your limit `%s`. A "
                "failover is tested only if your faults cause one.\n",
                s->broken->text);
    else
        fputs(crash_remarks[added.crash], out);
    if (added.has_pause)
        fputs("Then it pauses the holder, so a fix must not cause split brain after a pause.\n",
              out);
    else if (crash_has_holder(s->plain.scenario))
        fputs("It adds no pause of the holder, because no fix is known to pass that. A change that "
              "causes split brain after a pause can pass.\n",
              out);
    if (added.crash != CRASH_NEVER && s->plain.scenario->chaos.faults > 0)
        fputs("`chaos` lasts as long as the test, so its faults also come during and after that "
              "crash.\n",
              out);
}

static void survey(struct fix_survey *s, struct trial_sums *sums)
{
    struct shrink_job *j = s->job;
    const struct fix_changes longest = longest_sensible(s);
    const sim_ns timeout = timeout_with(s, list_of(&longest));
    s->bounds.longest_timeout
        = (double) (timeout > 0 ? timeout : times_timeout(s->plain.scenario)) / 1e9;
    s->bounds.is_for_safety = goal_is_safety(&j->goal);
    add_known(s, j->counterfactual, UINT64_MAX);
    add_known(s, shrink_job_fix(j, s->plain_text), sums->runs / FLAWED_ONE_IN);
    const struct added_faults added = add_faults(s, sums);
    s->bounds.original = sums->costs;
    s->bounds.mean_elections = sums->elections / (double) sums->runs;
    if (s->bounds.basis == BOUNDS_NONE)
        allow_without_fix(s, &longest);
    if (j->failure.set)
        return;
    tell_added(s, added);
    fputs(basis_remarks[s->bounds.basis], j->remarks);
}

struct bounds fixes_bound_test(struct shrink_job *j, struct sketch *test, struct trial_sums *sums)
{
    struct fix_survey s = {j, test, .original = *sums};
    s.text = s.plain_text = sketch_text(test);
    s.plain = written_open(j->scenario, j->path, s.plain_text);
    if (s.plain.scenario != NULL && !j->failure.set
        && value_ranges_open(&s.ranges, j->scenario, NULL, 0, &j->failure))
        survey(&s, sums);
    written_close(&s.plain);
    /* After a signal, the bounds could be too tight for the fixes that were not tried. */
    if (j->failure.set)
        return (struct bounds){.basis = BOUNDS_NONE};
    return s.bounds;
}
