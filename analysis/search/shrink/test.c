/* The regression test for a condition on metrics. A minimal run lies at the edge of its condition,
 * so almost any change would pass it. This test is the original scenario instead, with enough seeds
 * for ten matches. It keeps all faults, because one that is harmless now can limit the fix. Then it
 * gets a crash of the leader, and bounds for what a fix may cost. All steps work on a copy; only
 * the written file can extend the scenario. */
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/interrupt.h"
#include "analysis/search/shrink/extension.h"
#include "analysis/search/shrink/fixes.h"
#include "analysis/settings/fixes.h"
#include "analysis/statistics/decision.h"
#include "scenarios/language/text/yaml.h"
#include "sim/cluster/times.h"

#define MATCHES 10u         /* a change that only halves their share passes once in 150 times */
#define SEEDS_MAX 10000u    /* as for `hunt` */
#define SEARCH_SHARES 3u    /* the search for seeds gets one of so many shares of the budget */
#define QUICK_SHARES 20u    /* a test that takes one of so many shares, about a second, is quick */
#define TEST_SHARES 4u      /* no test takes more than one of so many shares */
#define QUICK_RUNS 30u      /* they rule out a problem in 10 % of all runs */
#define SETTLE_TIMEOUTS 100 /* of the present settings; a fix can have a much longer one */
#define SETTLE_MIN (30 * SECOND)
#define SETTLE_MAX (300 * SECOND)

struct shrink_test {
    struct shrink_job *job;
    struct sketch sketch;
    struct trial_sums sums;     /* of the runs of the sketch */
    struct trial_sums original; /* of the unchanged scenario with the same seeds */
    struct bounds bounds;
    /* Of the user's own faults; or NULL. In a storm, the added crash often finds no leader. */
    const char *misses;
    bool adds_settle;
    bool is_limited; /* it has lost runs, to stay short */
};

/* ---- Runs ------------------------------------------------------------------------------------ */

/* The text with its bounds. Without any, it gets expectations that a cluster without a leader
 * fails. They allow half of what the worst run has reached, and `settle` does not count for
 * them. */
static const char *guarded(struct shrink_test *t, const char *text, const struct trial_sums *sums)
{
    const struct sketch *s = &t->sketch;
    const bool is_scripted = s->scenario->step_count > 0;
    const double startup
        = ceil(fmax((double) s->duration / 2e9, 2 * sums->costs.worst[COST_STARTUP]));
    struct builder b;
    FILE *out = builder_open(&b, &t->sketch.arena);
    fputs(text, out);
    if (t->bounds.basis != BOUNDS_NONE) {
        bounds_write(out, &t->bounds, t->job->goal.text);
        return builder_close(&b);
    }
    if (!is_scripted || sums->uptime_min > 0)
        bounds_write_uptime(out, sums->uptime_min);
    if (!is_scripted && startup < (double) s->duration / 1e9)
        fprintf(out, "  - startup_time < %s   # nor one that gets its first leader very late\n",
                exact_time((sim_ns) startup * SECOND).text);
    bounds_write_elections(out, &(struct bounds){.original = sums->costs}, t->job->goal.text);
    bounds_write_success(out, &sums->costs);
    return builder_close(&b);
}

/* Also true without --twin. *with receives the runs with it. */
static bool counterfactual_passes(struct shrink_test *t, const char *text, struct trial_sums *with)
{
    struct shrink_trial trial = {.text = text};
    trial.changes = t->job->counterfactual;
    trial.judges = true;
    return t->job->counterfactual.count == 0
           || (shrink_job_run(t->job, trial, with) && with->failure == NULL);
}

static void tell_step(const struct shrink_test *t, const char *what)
{
    if (t->job->request->steps)
        fprintf(stderr, "%6" PRIu64 " of %6" PRIu64 " runs match, %10s  %s\n", t->sums.matches,
                t->sums.runs, phrase_instant(t->sketch.duration).text, what);
}

static bool is_like_original(struct shrink_test *t, struct trial_sums *now)
{
    const struct trial_sums *was = &t->original;
    if (!shrink_job_run(t->job, (struct shrink_trial){.text = sketch_text(&t->sketch)}, now))
        return false;
    const bool tests_less
        = now->flawed > was->flawed
          || (untested_never_hit(&now->untested) && !untested_never_hit(&was->untested));
    return trial_sums_keep_problem(now, was) && !tests_less;
}

/* False: the caller must undo its change of the sketch. */
static bool accept(struct shrink_test *t, const char *what)
{
    struct trial_sums now, with;
    if (!is_like_original(t, &now)
        || !counterfactual_passes(t, guarded(t, sketch_text(&t->sketch), &now), &with))
        return false;
    t->sums = now;
    tell_step(t, what);
    return true;
}

/* ---- Steps ----------------------------------------------------------------------------------- */

static void set_runs(struct shrink_test *t, uint64_t runs)
{
    sketch_set(&t->sketch, "runs", NULL, phrase_format("%" PRIu64, runs).text);
}

/* `settle` heals the faults of a fixed cluster, so that no outage is open at the end. */
static void set_duration(struct shrink_test *t, sim_ns duration)
{
    const sim_ns wanted = SETTLE_TIMEOUTS * times_timeout(t->sketch.scenario) / SECOND * SECOND;
    const sim_ns settle = wanted < SETTLE_MIN   ? SETTLE_MIN
                          : wanted < SETTLE_MAX ? wanted
                                                : SETTLE_MAX;
    t->sketch.duration = duration;
    sketch_keep(&t->sketch, "settle", NULL, !t->adds_settle && t->sketch.scenario->settle > 0);
    if (t->adds_settle)
        sketch_set(&t->sketch, "settle", NULL,
                   exact_time(duration < settle ? duration : settle).text);
}

/* Calm time would dilute a share or a rate. It must not add to the problem either, as it does if
 * the network itself loses messages. */
static void add_settle(struct shrink_test *t)
{
    const struct scenario *s = t->sketch.scenario;
    struct trial_sums now;
    const struct goal *goal = &t->job->goal;
    /* `uptime` ends where `settle` begins, and `recovery_time` begins there. */
    const bool is_diluted
        = (goal_is_rate(goal) && !expression_has_metric(goal->expression, "uptime"))
          || expression_has_metric(goal->expression, "recovery_time");
    if (s->settle > 0 || s->step_count > 0 || is_diluted)
        return;
    t->adds_settle = true;
    set_duration(t, t->sketch.duration);
    t->adds_settle = is_like_original(t, &now) && !trial_sums_add_to_problem(&now, &t->sums);
    set_duration(t, t->sketch.duration);
    if (!t->adds_settle)
        return;
    t->sums = now;
    tell_step(t, "`settle` added");
}

/* Call it only before a step. */
static bool may_go_on(const struct shrink_test *t)
{
    t->job->is_cut = budget_is_spent(&t->job->budget);
    return !t->job->failure.set && !t->job->is_cut;
}

/* In this time, each fault happens at least once, and the cluster has as long again to react. */
static sim_ns time_for_faults(const struct scenario *s)
{
    sim_ns end = 0;
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const struct fault_spec *f = &s->faults[i];
        const sim_ns begin = f->has_first ? f->first.max : f->at.max;
        const sim_ns own = sim_add(begin, f->has_for ? f->lasting.max : 0);
        end = own > end ? own : end;
    }
    return sim_add(end, end);
}

static void halve_duration(struct shrink_test *t)
{
    const uint64_t quick = t->job->budget.total / QUICK_SHARES;
    const sim_ns least = time_for_faults(t->sketch.scenario);
    while (t->sums.events > quick && t->sketch.duration > SECOND && may_go_on(t)) {
        const sim_ns before = t->sketch.duration;
        if (before / 2 < least)
            return;
        set_duration(t, (before / 2 + SECOND - 1) / SECOND * SECOND);
        if (!accept(t, "duration halved")) {
            set_duration(t, before);
            return;
        }
    }
}

/* Begins the test with as many seeds as ten matches need, or with that of the original run. Time
 * goes first, because it makes all later steps cheap. */
static void choose_seeds(struct shrink_test *t, bool has_runs)
{
    struct sketch *s = &t->sketch;
    const struct goal *goal = &t->job->goal;
    t->adds_settle = false;
    set_duration(t, s->scenario->duration);
    s->expectation = goal_as_test(&s->arena, goal, goal->text);
    s->seed = has_runs ? 1 : t->job->seed;
    set_runs(t, SEEDS_MAX);
    if (!has_runs)
        sketch_keep(s, "runs", NULL, false);
    struct shrink_trial search = {.text = sketch_text(s)};
    search.matches_max = MATCHES;
    search.events_max = t->job->budget.total / SEARCH_SHARES;
    (void) shrink_job_run(t->job, search, &t->original);
    t->sums = t->original;
    if (t->sums.matches == 0)
        return;
    if (has_runs)
        set_runs(t, t->sums.runs);
    /* A test accepts a run without an outage to measure, but not one without an election. */
    if (!t->sums.lacks_witness)
        s->expectation
            = goal_as_test(&s->arena, goal, goal_with_witnesses(&s->arena, goal, "elections"));
    tell_step(t, "the original scenario");
    if (goal_is_shortage(&s->arena, goal))
        return;
    /* A limit such as `downtime.total < 30s` was meant for the whole duration. */
    if (has_runs && !s->scenario->ends_with_steps && t->job->limits.count == 0)
        halve_duration(t);
    add_settle(t);
}

/* One seed is a weak test, so it is the last choice. */
static void begin(struct shrink_test *t)
{
    struct sketch *s = &t->sketch;
    struct trial_sums with = {0};
    const char *weakness = NULL;
    /* Among several runs, `run` excuses an expectation that an outage leaves undecided. */
    if (t->job->goal.kind == GOAL_EXPECTATION && t->job->goal.truth == TRUTH_UNDECIDED) {
        weakness = "the expectation is only undecided";
    } else {
        choose_seeds(t, true);
        if (t->sums.matches == 0 && interrupt_came())
            weakness = "the search for more was interrupted";
        else if (t->sums.matches == 0)
            weakness = arena_format(&s->arena, "none of %s has the problem",
                                    phrase_counted(t->sums.runs, "other seed").text);
        else if (!counterfactual_passes(t, guarded(t, sketch_text(s), &t->sums), &with)
                 && !t->job->failure.set)
            weakness = arena_format(&s->arena,
                                    "a test with %" PRIu64 " runs fails with the change of "
                                    "--twin, too; %" PRIu64 " of them still have the problem",
                                    t->sums.runs, with.matches);
    }
    if (weakness == NULL)
        return;
    fprintf(t->job->remarks, "The test is weak: it has only seed %" PRIu64 ", because %s.\n",
            t->job->seed, weakness);
    choose_seeds(t, false);
}

/* The runs that take one of so many shares of the budget. */
static uint64_t runs_within(const struct shrink_test *t, unsigned shares)
{
    return t->job->budget.total / shares * t->sums.runs / (t->sums.events + 1);
}

/* Ten runs are enough for the problem, but not for a change that only makes it rarer. The fixes
 * will repeat all runs, so the test stays well below a quick one. */
static void add_runs(struct shrink_test *t)
{
    const uint64_t quick = runs_within(t, 3 * QUICK_SHARES);
    const uint64_t runs = quick < QUICK_RUNS ? quick / MATCHES * MATCHES : QUICK_RUNS;
    if (runs <= t->sums.runs || !may_go_on(t))
        return;
    set_runs(t, runs);
    if (!accept(t, "runs added"))
        set_runs(t, t->sums.runs);
}

/* The test begins at its first match, which `why` then explains. It gets no seeds beyond those
 * that were tried, because only these are known to pass with the fix. */
static void trim_runs(struct shrink_test *t)
{
    if (t->sums.matches == 0)
        return;
    const uint64_t left = t->sums.runs - (t->sums.first_match - t->sketch.seed);
    const uint64_t affordable = runs_within(t, TEST_SHARES);
    const uint64_t most = affordable > 0 ? affordable : 1;
    t->is_limited = most < left;
    t->sketch.seed = t->sums.first_match;
    set_runs(t, t->is_limited ? most : left);
}

/* ---- The user's limits ----------------------------------------------------------------------- */

/* Their results with the change of --twin, or else with the adviser's. NULL: no fix is known. */
static const enum own_result *limits_with_fix(struct shrink_test *t)
{
    struct shrink_job *j = t->job;
    struct shrink_trial trial = {.text = sketch_text(&t->sketch), .matches_max = 1};
    struct trial_sums with;
    if (j->limits.count == 0 || interrupt_came())
        return NULL;
    trial.changes = j->counterfactual.count > 0 ? j->counterfactual : shrink_job_fix(j, trial.text);
    const bool is_fix = trial.changes.count > 0 && shrink_job_run_with_limits(j, trial, &with)
                        && with.matches == 0;
    return is_fix ? with.limits : NULL;
}

/* `result` is NULL if no fix is known. */
static void tell_own_limit(const struct shrink_test *t, const struct own_limit *limit,
                           const enum own_result *result)
{
    FILE *out = t->job->remarks;
    const bool is_met = result != NULL ? *result == OWN_MET : !limit->needs_problem;
    const bool is_longer = t->adds_settle || t->sketch.duration > t->sketch.scenario->duration;
    const char *fix
        = t->job->counterfactual.count > 0 ? "the change of --twin" : "the recommended change";
    const char *left_out = t->job->is_extension ? NULL : "so the test leaves it out";
    if (result == NULL && !is_met)
        fprintf(out, "Your limit `%s` demands a problem, %s.\n", limit->text,
                left_out != NULL ? left_out : "so a fix can fail the test");
    if (result != NULL && *result == OWN_MISSED)
        fprintf(out, "With %s, your limit `%s` fails, %s.\n", fix, limit->text,
                left_out != NULL ? left_out : "and so does the test");
    if (result != NULL && *result == OWN_UNDECIDED)
        fprintf(out, "With %s, these runs do not decide your limit `%s`, %s.\n", fix, limit->text,
                left_out != NULL ? left_out : "which fails the test");
    if (limit->is_per_time && is_longer && (is_met || left_out == NULL))
        fprintf(out, "Its runs are longer than yours, so they can meet `%s` more easily.\n",
                limit->text);
}

static void tell_own_limits(const struct shrink_test *t, const enum own_result *results)
{
    const struct own_limits *limits = &t->job->limits;
    if (results == NULL && limits->count > 0)
        fputs("No fix was verified against your own limits.\n", t->job->remarks);
    for (uint32_t i = 0; i < limits->count; i++)
        tell_own_limit(t, &limits->all[i], results != NULL ? &results[i] : NULL);
}

/* ---- The test -------------------------------------------------------------------------------- */

/* `has_run`: the sums are those of the written file. */
static void tell_weaknesses(struct shrink_test *t, bool has_run)
{
    struct sketch *s = &t->sketch;
    FILE *out = t->job->remarks;
    const char *misses = t->misses != NULL
                             ? t->misses
                             : untested_words(&s->arena, &t->sums.untested, UNTESTED_MISSES);
    const bool has_runs = sketch_has(s, "runs", NULL);
    const uint64_t matches = t->is_limited ? t->sums.matches : t->original.matches;
    if (!has_run)
        fputs("The test is unchecked, because `shrink` was interrupted. Check that it fails.\n",
              out);
    if (has_runs && matches < MATCHES)
        fprintf(out, "The test is weak: only %s had the problem.\n",
                phrase_counted(matches, "run").text);
    if (has_runs)
        fprintf(out, "%s can miss a problem that affects up to %.2g %% of the seeds.\n",
                phrase_counted(t->sums.runs, "run").text, 100 * share_ruled_out(t->sums.runs));
    else
        fputs("A change can pass by chance; add `runs` to the file to test more seeds.\n", out);
    if (t->adds_settle)
        fputs("`settle` adds time without faults, so that no outage is open at the end.\n", out);
    if (yaml_find(scenario_tree(s->scenario), "draw", NULL) != NULL)
        fputs("It has the settings that the seed of the original run drew.\n", out);
    if (*misses != '\0')
        fprintf(out, "It can also fail for this reason: %s\n", misses);
}

/* In the job's arena. */
static const char *completed(struct shrink_test *t, const char *text,
                             const struct own_limits *limits)
{
    /* The limits of the guards need runs. */
    const char *whole = t->sums.runs > 0 ? guarded(t, text, &t->sums) : text;
    return arena_format(&t->job->arena, "%s", own_limits_after(limits, whole));
}

static void tell_extension(const struct shrink_job *j, const struct test_extension *e)
{
    if (*e->pinned != '\0')
        fprintf(j->remarks,
                "It sets %s as the original run did, so it does not follow edits of these.\n",
                e->pinned);
    if (strstr(e->pinned, "`algorithm`") != NULL)
        fprintf(j->remarks, "Put your fix into the scenario's section `%s:`.\n",
                j->scenario->algorithm->name);
    if (!written_has_folder(j->path))
        fputs("Its `extends` is relative to the working folder, so save it there.\n", j->remarks);
}

static void write_test(struct shrink_test *t)
{
    struct shrink_job *j = t->job;
    struct sketch *s = &t->sketch;
    const enum own_result *results = limits_with_fix(t);
    const struct own_limits met = own_limits_met(&j->limits, results);
    const struct test_extension e
        = j->request->extend ? extension_of(s, j->path, &j->limits) : (struct test_extension){0};
    j->is_extension = e.text != NULL;
    if (e.obstacle != NULL)
        j->obstacle = arena_format(&j->arena, "%s", e.obstacle);
    if (j->is_extension)
        tell_extension(j, &e);
    const char *text = j->is_extension ? e.text : written_with_bases(j->remarks, s, j->path);
    j->text = completed(t, text, j->is_extension ? &e.absent : &met);
    if (j->is_extension && met.count < j->limits.count)
        j->passable = completed(t, sketch_text(s), &met);
    written_tell_files(j->remarks, s, j->path, text);
    tell_own_limits(t, results);
}

static const char *refusal_of_counterfactual(struct shrink_job *j, const struct trial_sums *with)
{
    if (with->matches > 0 || with->failure == NULL)
        return COUNTERFACTUAL_FAILS;
    return arena_format(&j->arena,
                        "the change of --twin solves the problem, but the test still fails: %s",
                        with->failure);
}

/* Writes the test, and runs what it has written. */
static void finish(struct shrink_test *t)
{
    struct shrink_job *j = t->job;
    struct trial_sums own = {0}, with = {0};
    write_test(t);
    struct shrink_trial trial = {.text = j->text};
    trial.judges = true;
    if (interrupt_came() || !shrink_job_run(t->job, trial, &own) || own.failure == NULL
        || own.matches == 0)
        j->refusal = NOT_SHOWN;
    else if (!counterfactual_passes(t, j->passable != NULL ? j->passable : j->text, &with))
        j->refusal = refusal_of_counterfactual(j, &with);
    if (j->refusal == NULL) {
        t->sums = own;
        likeness_tell(j->notes, &j->likeness);
    }
    tell_weaknesses(t, j->refusal == NULL);
    j->heading = arena_format(&j->arena, "%s%s", j->goal.text,
                              j->goal.kind == GOAL_EXPRESSION ? "" : " does not pass");
    j->size = arena_format(&j->arena, "The test has %s; the problem occurs in %" PRIu64 ".\n",
                           phrase_counted(own.runs, "run").text, own.matches);
}

void shrink_make_test(struct shrink_job *j)
{
    struct shrink_test t = {.job = j};
    sketch_open_as_written(&t.sketch, j->scenario, j->seed, NULL);
    j->limits = own_limits_of(&j->arena, j->scenario,
                              j->goal.kind == GOAL_EXPECTATION ? j->goal.text : NULL);
    begin(&t);
    if (sketch_has(&t.sketch, "runs", NULL)) {
        add_runs(&t);
        t.misses = untested_words(&t.sketch.arena, &t.sums.untested, UNTESTED_MISSES);
        if (j->scenario->step_count == 0)
            t.bounds = fixes_bound_test(j, &t.sketch, &t.sums);
        trim_runs(&t);
    }
    finish(&t);
    if (interrupt_came())
        failure_clear(&j->failure);
    sketch_free(&t.sketch);
}
