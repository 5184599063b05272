/* The findings that need no survey. */
#include <ctype.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/probes.h"
#include "analysis/operate/advice/findings/findings.h"
#include "scenarios/language/read/assumed.h"
#include "scenarios/language/text/units.h"
#include "scenarios/language/text/wording.h"

/* ---- Runs ------------------------------------------------------------------------------------ */

static bool open_search(struct findings *f, struct fix_search *search, enum fix_subject subject,
                        struct failure *failure)
{
    const struct findings_request *r = &f->request;
    const struct fix_request request = {f->real != NULL ? f->real : r->scenario,
                                        FIX_BUDGET_FULL,
                                        .jobs = r->jobs,
                                        .progress = r->progress,
                                        .shared_budget = &f->budget,
                                        .subject = subject,
                                        .crashes = &f->crashes,
                                        .is_retested = true,
                                        .thorough = r->runs_scenario,
                                        .failures = r->failures,
                                        .min_tolerance = r->min_tolerance,
                                        .limits = r->limits,
                                        .limit_count = r->limit_count};
    if (f->home == NULL)
        f->home = search;
    return fix_search_open(search, &request, failure);
}

static bool leave_out_invented_faults(struct findings *f, struct failure *failure)
{
    static const struct fix_changes no_faults = {{{"faults", "[]"}}, 1};
    if (!scenario_faults_are_invented(f->request.scenario))
        return true;
    f->real = change_apply(f->request.scenario, &no_faults, f->request.arena);
    return f->real != NULL || failure_set(failure, "out of memory");
}

/* The calm runs are long. They are not needed if the scenario itself shows a problem without a
 * fault. */
static bool find_problems(struct findings *f, struct failure *failure)
{
    struct fix_search *written = &f->written, *calm = &f->calm;
    if (f->request.runs_scenario && !open_search(f, written, SUBJECT_SCENARIO, failure))
        return false;
    const bool is_calm = f->request.runs_scenario && !has_any_fault(written->request.scenario);
    const bool counts = written->is_measured && written->uncertainty != UNCERTAINTY_OBSERVED;
    if (!(is_calm && counts && !written->is_normal) && !open_search(f, calm, SUBJECT_CALM, failure))
        return false;
    if (range_place_of(&f->home->range, f->request.scenario) == RANGE_ABOVE)
        (void) findings_add(
            f, &(struct finding){FINDING_TIMEOUT, PROBLEM_OUTAGE, .goal.kind = GOAL_RANGE});
    if (counts && (!is_calm || !written->is_normal || stalls_have_rates(&written->stalls)))
        (void) findings_add(f, &(struct finding){is_calm ? FINDING_CALM : FINDING_SCENARIO,
                                                 written->problem, .is_minor = true,
                                                 .search = written});
    if (calm->is_measured && !calm->is_normal)
        (void) findings_add(f, &(struct finding){FINDING_CALM, calm->problem, .search = calm});
    return true;
}

/* ---- Failures of the leader ------------------------------------------------------------------ */

const char *findings_worded(const struct findings *f, const char *text)
{
    struct builder b;
    wording_put(builder_open(&b, f->request.arena), &f->request.scenario->wording, text);
    return builder_close(&b);
}

static void find_fatal_crash(struct findings *f)
{
    const struct fix *present = f->home->present;
    struct failure_case *loss = arena_take(f->request.arena, sizeof *loss);
    if (loss == NULL || !problems_have(&present->crash.problems, PROBLEM_STAYS_DOWN))
        return;
    const char *text = builder_format(
        f->request.arena, "The cluster %s after a leader crash; `conclave survive` says why.",
        problems_are_unstable(&present->crash.problems) ? "does not stabilise" : "stays down");
    (void) findings_add(
        f, &(struct finding){FINDING_FAILURE, PROBLEM_STAYS_DOWN, findings_worded(f, text),
                             findings_worded(f, "the loss of the leader's machine"),
                             .testbed = &present->testbed,
                             .trial = crash_fatal_trial(&present->crash, present->scenario, loss)});
}

/* A setting other than the timeout can make failovers slow. Only the defaults can show that. */
static void find_slow_failovers(struct findings *f)
{
    static const struct {
        const char *fault, *occasion;
    } faults[] = {{"crash: leader", "a crash of the leader"},
                  {"kill: leader", "a SIGKILL of the leader's process"}};
    const struct testbed *testbed = &f->home->present->testbed;
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++)
        (void) findings_add(
            f, &(struct finding){FINDING_FAILURE, PROBLEM_OUTAGE,
                                 .occasion = findings_worded(f, faults[i].occasion),
                                 .is_minor = true, .testbed = testbed,
                                 .trial = trial_of_leader(testbed, starts_settled(testbed),
                                                          faults[i].fault, 0, 1, f->request.arena),
                                 .acceptance = ACCEPT_WITHOUT_FIX});
}

/* A member with a slow disk seldom wins an election. So a few plain runs miss what it then does. */
static void find_slow_leader(struct findings *f)
{
    const struct testbed *testbed = &f->home->present->testbed;
    const struct scenario *s = testbed->source;
    struct arena *arena = f->request.arena;
    const node_id slow = faults_slow_member(s, arena);
    if (slow == NODE_NONE || s->workload.interval == 0 || s->algorithm->on_admin == NULL)
        return;
    const sim_ns settled = starts_settled(testbed), ready = settled + trial_calm(testbed);
    const char *setup
        = builder_format(arena, "{at: %s, transfer: n%u}", exact_time(settled).text, slow + 1);
    const char *occasion = builder_format(arena, "the choice of n%u as leader", slow + 1);
    const struct trial trial
        = {NULL, setup, 1, ready, ready, trial_window(testbed), .has_own_load = true};
    (void) findings_add(f, &(struct finding){FINDING_FAILURE, PROBLEM_OUTAGE,
                                             .occasion = findings_worded(f, occasion),
                                             .is_minor = true, .testbed = testbed, .trial = trial});
}

/* ---- Warnings -------------------------------------------------------------------------------- */

static const char *key_of(const struct findings *f, const char *setting)
{
    const struct suspects *suspects = &f->home->suspects;
    for (unsigned i = 0; setting != NULL && i < suspects->count; i++)
        if (strcmp(suspects->list[i].setting.name, setting) == 0)
            return suspects->list[i].setting.key;
    return NULL;
}

/* A warning about a setting that has no effect, or an unexpected one, is not a problem. */
static void add_warning(struct findings *f, const struct warning *w)
{
    struct finding one = {
        FINDING_WARNING,
        PROBLEM_COUNT,
        builder_format(f->request.arena, "%c%s.", toupper((unsigned char) *w->words), w->words + 1),
        .is_minor = true,
        .is_about_count = w->basis == BASIS_COUNT,
        .setting = key_of(f, w->setting)};
    one.is_expected = w->is_idle || w->kind->topic != ADVICE_ON_CLUSTER || one.is_about_count;
    if (!one.is_expected) {
        one.goal = (struct fix_goal){GOAL_WARNING, w->kind};
        one.acceptance = w->basis == BASIS_MAKERS ? ACCEPT_LIKE_DEFAULTS : ACCEPT_NEVER;
    }
    (void) findings_add(f, &one);
}

static void find_warnings(struct findings *f)
{
    struct advice_list list
        = {.skipped = ADVICE_ON_FILE | (f->request.runs_scenario ? 0 : ADVICE_ON_FAULTS)};
    struct warning w;
    advice_add(&list, f->request.scenario, true);
    for (size_t i = 0; i < list.count; i++)
        if (advice_warning(&list, i, &w))
            add_warning(f, &w);
    advice_clear(&list);
}

bool findings_find(struct findings *f, struct failure *failure)
{
    if (!leave_out_invented_faults(f, failure) || !find_problems(f, failure))
        return false;
    /* Instability without faults, or a far too long timeout, would mask the effect of a failure. */
    const bool is_steady = f->home->is_measured && f->home->present->testbed.elects
                           && f->calm.is_normal
                           && range_place_of(&f->home->range, f->request.scenario) != RANGE_ABOVE;
    if (is_steady && !f->request.has_survey)
        find_fatal_crash(f);
    if (is_steady && f->home->suspects.defaults != NULL
        && !crash_stays_down(&f->home->present->crash))
        find_slow_failovers(f);
    if (is_steady && f->request.runs_scenario && f->written.is_normal)
        find_slow_leader(f);
    find_warnings(f);
    return arena_check(f->request.arena, failure);
}
