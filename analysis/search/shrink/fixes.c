#include "analysis/search/shrink/fixes.h"

#include <math.h>

#include "analysis/explain/advice/settings/ladders.h"
#include "analysis/search/shrink/crash.h"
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
    struct ladders ladders;
    const char *plain_text, *text; /* of the test without the crash, and as it is now */
    struct written plain;
    struct trial_sums original; /* of the plain test */
    struct known_fix known[2];
    unsigned known_count;
    struct bounds bounds;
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
    return shrink_job_run(s->job, trial, sums) && sums->matches == 0 && sums->flawed <= flawed_max;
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
    if (s->ladders.count == 0)
        return (struct fix_changes){0};
    const struct ladder *timeout = s->ladders.all;
    return ladder_remedy(&s->ladders, timeout, timeout->high, false, &s->test->arena).changes;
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

/* A condition such as `elections > 0` holds after any crash. */
static bool crash_matches_alone(struct fix_survey *s)
{
    struct fix_changes alone = {0};
    struct trial_sums sums;
    fix_changes_calm(&alone, s->plain.scenario);
    fix_changes_set(&alone, "faults", sketch_last_item(s->test, "faults"));
    return !passes(s, sketch_text(s->test), list_of(&alone), 0, &sums);
}

/* The test must still fail as it is, and it must be possible to pass it. */
static bool accept_crash(struct fix_survey *s, enum crash_time time, sim_ns length,
                         struct trial_sums *sums)
{
    const char *text = sketch_text(s->test);
    struct run_costs allowed = {0};
    struct trial_sums now;
    const struct goal *goal = &s->job->goal;
    const bool depends_on_duration = goal_is_rate(goal) || goal_is_shortage(&s->test->arena, goal);
    const bool has_allowance = goal_has_allowance(&s->test->arena, goal);
    if (depends_on_duration && s->test->duration > s->plain.scenario->duration)
        return false;
    /* Such a crash can hide a part of the problem, so it is only for a test that must not grow. */
    if (time == CRASH_MEANWHILE && !depends_on_duration && !has_allowance)
        return false;
    if (s->known_count == 0 && (time != CRASH_AFTERWARDS || crash_matches_alone(s)))
        return false;
    for (const struct known_fix *fix = s->known; fix < s->known + s->known_count; fix++) {
        if (!passes(s, text, fix->changes, fix->plain.flawed, &now)
            || run_costs_are_less_safe(&now.costs, &fix->plain.costs)
            || run_costs_lack_failover(&now.costs, length))
            return false;
        run_costs_add(&allowed, &now.costs);
    }
    if (!shrink_job_run(s->job, (struct shrink_trial){.text = text}, &now)
        || !trial_sums_keep_problem(&now, &s->original))
        return false;
    /* The user's limit was meant for the scenario, so a valid fix could exceed it in this test. */
    if (has_allowance && trial_sums_add_to_problem(&now, &s->original))
        return false;
    *sums = now;
    s->text = text;
    s->bounds.allowed = allowed;
    s->bounds.crash_length = length;
    return true;
}

static struct crash_needs needs_of(const struct fix_survey *s)
{
    const struct run_costs *plain = s->known_count > 0 ? &s->bounds.allowed : &s->original.costs;
    double of_fixes = 0;
    for (unsigned i = 0; i < s->known_count; i++)
        of_fixes = fmax(of_fixes, (double) timeout_with(s, s->known[i].changes) / 1e9);
    /* The added failover has not run yet, so its share of the downtime is an estimate. */
    const double warm_up = (double) distribution_upper(&s->plain.scenario->workload.warm_up) / 1e9;
    const double downtime = plain->worst[COST_DOWNTIME] + FAILOVER_TIMEOUTS * of_fixes + warm_up;
    return (struct crash_needs){
        .timeout = (sim_ns) (fmax(s->bounds.longest_timeout, of_fixes) * 1e9),
        .failover = bounds_limit(&s->bounds, COST_FAILOVER, plain->worst[COST_FAILOVER]),
        .downtime = bounds_limit(&s->bounds, COST_DOWNTIME, downtime),
    };
}

static enum crash_time add_crash(struct fix_survey *s, struct trial_sums *sums)
{
    const struct crash_needs needs = needs_of(s);
    for (enum crash_time time = CRASH_UNDER_REPETITION; time < CRASH_NEVER; time++) {
        const struct sketch_copy before = sketch_remember(s->test);
        const sim_ns length = sketch_add_crash(s->test, s->plain.scenario, time, needs);
        if (length > 0 && accept_crash(s, time, length, sums))
            return time;
        sketch_restore(s->test, &before);
    }
    return CRASH_NEVER;
}

static void allow_without_fix(struct fix_survey *s, const struct fix_changes *longest)
{
    struct trial_sums with;
    if (s->ladders.count == 0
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

static void survey(struct fix_survey *s, struct trial_sums *sums)
{
    struct shrink_job *j = s->job;
    const struct fix_changes longest = longest_sensible(s);
    const sim_ns timeout = timeout_with(s, list_of(&longest));
    s->bounds.longest_timeout
        = (double) (timeout > 0 ? timeout : times_timeout(s->plain.scenario)) / 1e9;
    s->bounds.is_for_safety = goal_is_safety(&j->goal);
    add_known(s, j->twin, UINT64_MAX);
    add_known(s, shrink_job_fix(j, s->plain_text), sums->runs / FLAWED_ONE_IN);
    const enum crash_time time = add_crash(s, sums);
    s->bounds.original = sums->costs;
    if (s->bounds.basis == BOUNDS_NONE)
        allow_without_fix(s, &longest);
    if (j->failure.set)
        return;
    fputs(crash_remarks[time], j->remarks);
    if (time != CRASH_NEVER && s->plain.scenario->chaos.faults > 0)
        fputs("`chaos` lasts as long as the test, so its faults also come during and after that "
              "crash.\n",
              j->remarks);
    fputs(basis_remarks[s->bounds.basis], j->remarks);
}

struct bounds fixes_bound_test(struct shrink_job *j, struct sketch *test, struct trial_sums *sums)
{
    struct fix_survey s = {j, test, .original = *sums};
    s.text = s.plain_text = sketch_text(test);
    s.plain = written_open(j->scenario, j->path, s.plain_text);
    if (s.plain.scenario != NULL && !j->failure.set
        && ladders_open(&s.ladders, j->scenario, NULL, 0, &j->failure))
        survey(&s, sums);
    written_close(&s.plain);
    /* After a signal, the bounds could be too tight for the fixes that were not tried. */
    if (j->failure.set)
        return (struct bounds){.basis = BOUNDS_NONE};
    return s.bounds;
}
