#include "analysis/search/shrink/fixes.h"

#include <math.h>

#include "analysis/explain/advice/cell.h"
#include "analysis/explain/advice/settings/suspects.h"
#include "analysis/explain/advice/thresholds.h"
#include "analysis/search/shrink/crash.h"
#include "sim/cluster/times.h"

#define TIMEOUTS_TRIED 4u /* each is about half of the one before */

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

static struct fix_changes with_timeout(struct fix_survey *s, struct changes base, double size)
{
    const struct remedy rung
        = ladder_remedy(&s->ladders, s->ladders.all, size, false, &s->test->arena);
    struct fix_changes all = {0};
    for (unsigned i = 0; i < base.count; i++)
        (void) fix_changes_add(&all, base.all[i]);
    for (unsigned i = 0; i < rung.changes.count; i++)
        (void) fix_changes_add(&all, rung.changes.list[i]);
    return all;
}

static struct fix_changes longest_sensible(struct fix_survey *s)
{
    if (s->ladders.count == 0)
        return (struct fix_changes){0};
    return with_timeout(s, (struct changes){0}, s->ladders.all[0].high);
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
    if (depends_on_duration && s->test->duration > s->plain.scenario->duration)
        return false;
    /* Such a crash can hide a part of the problem, so it is only for a test that must not grow. */
    if (time == CRASH_MEANWHILE && !depends_on_duration)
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
    *sums = now;
    s->text = text;
    s->bounds.allowed = allowed;
    s->bounds.crash_length = length;
    return true;
}

static enum crash_time add_crash(struct fix_survey *s, struct trial_sums *sums)
{
    double timeout = s->bounds.longest_timeout * 1e9;
    for (unsigned i = 0; i < s->known_count; i++)
        timeout = fmax(timeout, (double) timeout_with(s, s->known[i].changes));
    const struct run_costs *plain = s->known_count > 0 ? &s->bounds.allowed : &s->original.costs;
    const struct crash_needs needs
        = {(sim_ns) timeout, .failover = (sim_ns) (plain->worst[COST_FAILOVER] * 1e9)};
    for (enum crash_time time = CRASH_UNDER_REPETITION; time < CRASH_NEVER; time++) {
        const struct sketch_copy before = sketch_remember(s->test);
        const sim_ns length = sketch_add_crash(s->test, s->plain.scenario, time, needs);
        if (length > 0 && accept_crash(s, time, length, sums))
            return time;
        sketch_restore(s->test, &before);
    }
    return CRASH_NEVER;
}

/* ---- Other fixes ----------------------------------------------------------------------------- */

/* A cluster that is down has no storm either. But safety is worth any downtime. */
static bool adds_downtime(const struct fix_survey *s, const struct run_costs *costs)
{
    const struct bounds *b = &s->bounds;
    if (goal_is_safety(&s->job->goal))
        return false;
    if (s->known_count > 0 && bounds_lower_downtime(b, &b->allowed))
        return !bounds_lower_downtime(b, costs);
    return bounds_downtime_of(b, costs)
           > BOUNDS_MARGIN
                 * fmax(b->original.worst[COST_DOWNTIME], b->allowed.worst[COST_DOWNTIME]);
}

/* Widens the bounds for the change, if it is a fix. */
static bool allow(struct fix_survey *s, const struct fix_changes *changes)
{
    struct bounds *b = &s->bounds;
    struct trial_sums with;
    if (!passes(s, s->text, list_of(changes), s->original.flawed, &with)
        || adds_downtime(s, &with.costs) || run_costs_lack_failover(&with.costs, b->crash_length))
        return false;
    /* A condition on safety says itself how much the user accepts. */
    const bool follows_known = s->known_count > 0 && !goal_is_safety(&s->job->goal);
    if (run_costs_are_less_safe(&with.costs, follows_known ? &b->allowed : &b->original))
        return false;
    b->basis = BOUNDS_FIXES;
    run_costs_add(&b->allowed, &with.costs);
    return true;
}

/* As for the adviser, a timeout that may only outlast the faults fixes no safety problem. */
static bool may_only_outlast(const struct fix_survey *s, const struct fix_changes *changes)
{
    const double timeout = (double) timeout_with(s, list_of(changes));
    return goal_is_safety(&s->job->goal)
           && scenario_has_fault_within(s->plain.scenario, MUCH * timeout);
}

/* Whether the change is still a fix if every fault lasts much longer than its timeout. */
static bool holds_with_long_faults(struct fix_survey *s, struct fix_changes changes)
{
    const struct scenario *plain = s->plain.scenario;
    struct arena *arena = &s->test->arena;
    const sim_ns length = (sim_ns) MUCH * timeout_with(s, list_of(&changes));
    const char *text = arena_format(arena, "%s", exact_time(length).text);
    const struct phrase duration = exact_time(plain->duration + length);
    bool is_possible = plain->hiccup_count + plain->chaos.faults == 0
                       && fix_changes_add(&changes, (struct override){"duration", duration.text});
    for (unsigned i = 0; i < plain->fault_count && is_possible; i++)
        if (plain->faults[i].has_for && plain->faults[i].lasting.min < length)
            is_possible = fix_changes_add(
                &changes, (struct override){arena_format(arena, "faults.%u.for", i), text});
    struct trial_sums sums;
    return is_possible && passes(s, s->plain_text, list_of(&changes), s->original.flawed, &sums);
}

/* Allows the longest timeout in the sensible range that is a fix together with `base`. True: it is
 * the end of that range. */
static bool allow_timeout(struct fix_survey *s, struct changes base)
{
    const struct ladder *main = s->ladders.all;
    double rungs[LADDER_RUNGS_MAX], last = INFINITY;
    unsigned left = s->ladders.count > 0 ? ladder_rungs(main, main->present, main->high, rungs) : 0;
    for (unsigned tried = 0; left > 0 && tried < TIMEOUTS_TRIED;) {
        const double size = rungs[--left];
        const struct fix_changes changes = with_timeout(s, base, size);
        if (size > last / 2)
            continue;
        /* Bounds for `base` with such a timeout would let the timeout pass alone, too. */
        if (may_only_outlast(s, &changes)
            && (base.count > 0 || !holds_with_long_faults(s, changes)))
            continue;
        if (allow(s, &changes))
            return size == main->high;
        last = size;
        tried++;
    }
    return false;
}

static void allow_switches(struct fix_survey *s)
{
    struct shrink_job *j = s->job;
    struct remedies list = {.arena = &s->test->arena};
    suspects_list(&list, j->scenario);
    if (j->failure.set || !remedies_read(&list, j->scenario, &s->ladders.space, &j->failure))
        return;
    const sim_ns present = times_timeout(s->plain.scenario);
    for (const struct remedy *r = list.first; r != NULL; r = r->next) {
        const bool waits_longer = timeout_with(s, list_of(&r->changes)) > present;
        if (!budget_is_spent(&j->budget) && !(waits_longer && may_only_outlast(s, &r->changes)))
            (void) allow(s, &r->changes);
    }
}

static void allow_without_fix(struct fix_survey *s, const struct fix_changes *longest)
{
    struct trial_sums with;
    if (s->ladders.count == 0
        || !shrink_job_run(
            s->job, (struct shrink_trial){.text = s->text, .changes = list_of(longest)}, &with))
        return;
    s->bounds.basis = BOUNDS_TIMEOUT;
    s->bounds.allows_longest = true;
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
    [CRASH_NEVER] = "It adds no crash of the leader, because a crash fails it even with a fix, "
                    "hides the problem, or needs more time. A slow failover can pass.\n",
};

static const char *const basis_remarks[] = {
    [BOUNDS_NONE] = "No fix was verified, so it has no limit for the failover.\n",
    [BOUNDS_TIMEOUT] = ("No fix was verified, so its limits allow the present settings and the "
                        "longest sensible timeout.\n"),
    [BOUNDS_FIXES] = "",
};

static void survey(struct fix_survey *s, struct trial_sums *sums)
{
    struct shrink_job *j = s->job;
    const struct fix_changes longest = longest_sensible(s);
    const sim_ns timeout = timeout_with(s, list_of(&longest));
    s->bounds.longest_timeout
        = (double) (timeout > 0 ? timeout : times_timeout(s->plain.scenario)) / 1e9;
    add_known(s, j->twin, UINT64_MAX);
    add_known(s, shrink_job_fix(j, s->plain_text), sums->runs / FLAWED_ONE_IN);
    const enum crash_time time = add_crash(s, sums);
    s->bounds.original = sums->costs;
    bool allows_longest = allow_timeout(s, (struct changes){0});
    for (unsigned i = 0; i < s->known_count && !allows_longest; i++)
        allows_longest = allow_timeout(s, s->known[i].changes);
    s->bounds.allows_longest = allows_longest;
    /* Only a switch that buys safety with downtime may cost more than the longest timeout. */
    if (!allows_longest || goal_is_safety(&j->goal))
        allow_switches(s);
    if (s->bounds.basis == BOUNDS_NONE)
        allow_without_fix(s, &longest);
    if (!j->failure.set)
        fprintf(j->remarks, "%s%s", crash_remarks[time], basis_remarks[s->bounds.basis]);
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
