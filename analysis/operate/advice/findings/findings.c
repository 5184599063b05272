/* The list, and the search for the fix of each finding. find.c adds the first findings. */
#include "analysis/operate/advice/findings/findings.h"

#include "analysis/base/builder.h"
#include "analysis/operate/advice/findings/retest.h"
#include "analysis/runner/pool.h"

#define FIX_SHARES 4u     /* 1/4 of the budget is reserved for fixes, */
#define RETEST_SHARES 16u /* which includes 1/16 for retests */
/* A run with endless elections can need 50 MB. More threads would save under a second. */
#define JOBS_MAX 4u

void findings_open(struct findings *f, const struct findings_request *request)
{
    *f = (struct findings){*request, .budget = budget_of(request->scenario, request->budget)};
    f->budget.kept = f->budget.total / FIX_SHARES;
    f->cache.arena = f->crashes.arena = request->arena;
    f->budget.cache = &f->cache;
    if (request->jobs == 0 && pool_cores() > JOBS_MAX)
        f->request.jobs = JOBS_MAX;
}

void findings_close(struct findings *f)
{
    for (struct finding *one = f->first; one != NULL; one = one->next) {
        if (one->scenario != NULL && one->search != NULL)
            fix_search_close(one->search);
        scenario_free(one->scenario);
    }
    fix_search_close(&f->calm);
    fix_search_close(&f->written);
    scenario_free(f->real);
}

static const struct finding *first_of_chain(const struct finding *one)
{
    while (one->follows != NULL)
        one = one->follows;
    return one;
}

static bool is_normal(const struct finding *one)
{
    if (!one->is_searched)
        return one->is_expected;
    if (one->follows != NULL)
        return first_of_chain(one)->is_normal;
    if (one->goal.kind != GOAL_NONE)
        return one->is_goal_waived;
    return one->has_search_result ? one->search->is_normal : one->is_expected;
}

struct finding *findings_add(struct findings *f, const struct finding *finding)
{
    struct finding **last = &f->first;
    sim_assert((finding->testbed != NULL) + (finding->goal.kind != GOAL_NONE)
                   + (finding->follows != NULL)
               <= 1);
    while (*last != NULL)
        last = &(*last)->next;
    *last = arena_take(f->request.arena, sizeof **last);
    if (*last == NULL)
        return NULL;
    **last = *finding;
    (*last)->is_normal = is_normal(*last);
    return *last;
}

/* ---- Fixes ----------------------------------------------------------------------------------- */

static void take_result(struct finding *one)
{
    const struct fix_search *search = one->search;
    one->has_search_result = true;
    one->is_normal = is_normal(one);
    one->fix = fix_search_best(search) != NULL ? search->list[0] : NULL;
    one->is_trade_off = search->verdict == FIX_TRADE_OFF;
    if (one->kind != FINDING_FAILURE && one->kind != FINDING_CHECKLIST)
        one->problem = search->problem;
}

/* The failure is permanent, so no longer timeout can help. */
static bool search_trial(struct findings *f, struct finding *one, struct failure *failure)
{
    one->scenario = trial_scenario(one->testbed, &one->trial, failure);
    if (one->scenario == NULL)
        return false;
    one->search = arena_take(f->request.arena, sizeof *one->search);
    /* The setup can cause split brain with any settings, so its time is skipped. That is not
     * possible for lost writes, because those of the setup may show only after the failure. */
    const bool skips_setup = *one->trial.setup != '\0' && one->problem == PROBLEM_SPLIT_BRAIN;
    const bool has_stop
        = one->trial.failure != NULL && one->trial.failure->kind == CASE_MAINTENANCE;
    const struct fix_request request = {one->scenario,
                                        FIX_BUDGET_QUICK,
                                        one->trial.seed,
                                        f->request.jobs,
                                        .shared_budget = &f->budget,
                                        .subject = SUBJECT_TRIAL,
                                        .acceptance = one->acceptance,
                                        .only = PROBLEM_BIT(one->problem),
                                        .setup = skips_setup ? one->trial.ready : 0,
                                        .prepared = has_stop ? one->trial.ready : 0,
                                        .crashes = &f->crashes,
                                        .is_retested = true,
                                        .no_waiting = true,
                                        .min_tolerance = f->request.min_tolerance,
                                        .limits = f->request.limits,
                                        .limit_count = f->request.limit_count};
    if (one->search == NULL)
        return arena_check(f->request.arena, failure);
    if (!fix_search_open(one->search, &request, failure) || !findings_search(f, one, failure))
        return false;
    take_result(one);
    return true;
}

static bool search_goal(struct findings *f, struct finding *one, struct failure *failure)
{
    bool is_the_users = true;
    one->search = f->home;
    if (one->acceptance != ACCEPT_NEVER
        && !budget_optional(&f->budget, PART_DEFAULTS,
                            goal_is_met_by_defaults(f->home, &one->goal, &is_the_users, failure),
                            failure))
        return false;
    one->is_goal_waived = one->acceptance != ACCEPT_NEVER
                          && (!is_the_users || budget_left_out(&f->budget, PART_DEFAULTS));
    one->is_normal = is_normal(one);
    return one->is_normal || findings_search_goal(f, one, failure);
}

static bool search_finding(struct findings *f, struct finding *one, struct failure *failure)
{
    one->is_searched = true;
    if (one->testbed != NULL)
        return search_trial(f, one, failure);
    if (one->goal.kind != GOAL_NONE)
        return search_goal(f, one, failure);
    if (one->follows != NULL || one->search == NULL)
        return true;
    if (!findings_search(f, one, failure))
        return false;
    take_result(one);
    return true;
}

/* The order of the searches, lowest first. A far too long timeout makes all other searches costly,
 * but its own fix is cheap to find. */
static unsigned urgency_of(const struct finding *one)
{
    if (one->kind == FINDING_TIMEOUT)
        return 0;
    if (one->kind == FINDING_CALM || one->kind == FINDING_SCENARIO)
        return 1;
    return 2 + (unsigned) one->problem;
}

/* Of two findings with the same problem, the one that has a fix comes first. */
static unsigned rank_of(const struct finding *one)
{
    if (one->is_normal)
        return 2 * (PROBLEM_COUNT + 1) + (unsigned) one->problem;
    return 2 * (unsigned) one->problem + !finding_is_fixed(one);
}

/* Equal findings keep their order. */
static void sort(struct findings *f, unsigned (*key)(const struct finding *))
{
    struct finding *rest = f->first;
    f->first = NULL;
    while (rest != NULL) {
        struct finding *one = rest, **at = &f->first;
        rest = rest->next;
        while (*at != NULL && key(*at) <= key(one))
            at = &(*at)->next;
        one->next = *at;
        *at = one;
    }
}

static void follow(struct finding *one)
{
    const struct finding *leading = first_of_chain(one);
    one->is_normal = is_normal(one);
    one->search = leading->search;
    one->fix = leading->fix;
    one->is_trade_off = leading->is_trade_off;
}

/* A change that another problem needs anyway is no trade-off. */
static void settle_trade_offs(struct findings *f)
{
    for (struct finding *one = f->first; one != NULL; one = one->next)
        for (const struct finding *other = f->first; other != NULL && one->is_trade_off;
             other = other->next)
            if (!other->is_normal && finding_is_fixed(other)
                && fix_changes_are_equal(&one->fix->changes, &other->fix->changes))
                one->is_trade_off = false;
}

static bool needs_more_machines(const struct finding *one)
{
    return !one->is_normal && one->fix != NULL && fix_grows(one->fix);
}

/* A warning about the number of members is a problem only if another finding needs more. */
static void link_counts(struct findings *f)
{
    for (struct finding *count = f->first; count != NULL; count = count->next)
        for (const struct finding *other = f->first; other != NULL && count->is_about_count;
             other = other->next)
            if (count->follows == NULL && other->follows == NULL && needs_more_machines(other))
                count->follows = other;
}

bool findings_fix(struct findings *f, struct failure *failure)
{
    f->budget.kept = f->budget.total / RETEST_SHARES;
    sort(f, urgency_of);
    for (struct finding *one = f->first; one != NULL; one = one->next)
        if (!one->is_searched && !search_finding(f, one, failure))
            return false;
    settle_trade_offs(f);
    link_counts(f);
    for (struct finding *one = f->first; one != NULL; one = one->next)
        if (one->follows != NULL)
            follow(one);
    sort(f, rank_of);
    return arena_check(f->request.arena, failure);
}

/* ---- Results --------------------------------------------------------------------------------- */

void findings_drop_fix(struct findings *f, const struct fix *fix)
{
    for (struct finding *one = f->first; one != NULL; one = one->next)
        if (one->fix != NULL && fix_changes_are_equal(&one->fix->changes, &fix->changes)) {
            one->dropped = one->fix;
            one->fix = NULL;
            one->is_trade_off = false;
        }
}

bool findings_are_complete(const struct findings *f)
{
    return (f->budget.untried & ((1u << PART_FIXES) - 1)) == 0;
}

const struct finding *findings_first_problem(const struct findings *f)
{
    return f->first != NULL && !f->first->is_normal ? f->first : NULL;
}

bool finding_is_fixed(const struct finding *finding)
{
    return finding->fix != NULL && (finding->is_normal || !finding->is_trade_off);
}

bool finding_is_settled(const struct finding *finding)
{
    const struct fix_search *search = finding->search;
    if (search == NULL)
        return false;
    return finding->goal.kind != GOAL_NONE ? !budget_left_out(search->budget, PART_FIXES)
                                           : search->uncertainty == UNCERTAINTY_NONE;
}
