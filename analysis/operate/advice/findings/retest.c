#include "analysis/operate/advice/findings/retest.h"

#include "analysis/explain/changes/probes.h"
#include "analysis/operate/advice/fix/measure.h"
#include "analysis/operate/advice/fix/retest.h"

#define USUAL_SIZE 5u /* each further member mitigates some problem, so the advice needs a limit */

/* ---- One fix --------------------------------------------------------------------------------- */

static bool run_scenario(struct findings *f, const struct fix_changes *changes, struct retests *all,
                         struct failure *failure)
{
    struct fix_search *search = &f->written;
    struct fix *c;
    if (!f->request.runs_scenario)
        return true;
    if (!search->is_measured) {
        all->is_incomplete = true;
        return true;
    }
    const enum retest_kind written = retest_kind_of(search, RETEST_WRITTEN);
    if (!fix_with_changes(search, changes, &c, failure))
        return false;
    if (c == NULL) {
        all->result = RETEST_ADDS_PROBLEM;
        return true;
    }
    all->planned = &c->retests[RETEST_PLANNED];
    all->written = &c->retests[written];
    return fix_retest(search, c, RETEST_PLANNED, failure)
           && fix_retest(search, c, written, failure);
}

static bool run_cases(struct findings *f, const struct finding *one,
                      const struct fix_changes *changes, struct retests *all,
                      struct failure *failure)
{
    struct scenario *s = change_apply(f->request.scenario, changes, f->request.arena);
    const uint64_t kept = f->budget.kept;
    if (s == NULL)
        return failure_set(failure, "out of memory");
    f->budget.kept = 0;
    const bool good = f->retry_cases(f->survey, one, s, &all->cases, failure);
    f->budget.kept = kept;
    scenario_free(s);
    all->cases_before = &one->cases;
    all->is_incomplete |= !good;
    return budget_optional(&f->budget, PART_RETEST, good, failure);
}

/* Runs the failures of the finding. The cheap runs come first, because they can be decisive. */
static bool run_own(struct findings *f, const struct finding *one, struct fix *c,
                    struct retests *all, struct failure *failure)
{
    struct fix_search *search = one->search;
    *all = (struct retests){.problem = search->problem,
                            .is_normal = search->is_normal,
                            .own = &c->retests[RETEST_PLANNED]};
    all->must_remove = fix_grows(c) && scenario_first_members(f->request.scenario) >= USUAL_SIZE;
    c->is_fix = true;
    if (search->plan.as_year
        && !budget_optional(&f->budget, PART_RETEST, fix_take_year(search, c, true, failure),
                            failure))
        return false;
    if (!fix_retest(search, c, RETEST_PLANNED, failure))
        return false;
    all->result = retests_result(all);
    if (one->cases.runs > 0 && all->problem == one->problem && !retests_refute(all)
        && !run_cases(f, one, &c->changes, all, failure))
        return false;
    all->result = retests_result(all);
    return true;
}

static bool add_scenario(struct findings *f, const struct fix_changes *changes, struct retests *all,
                         struct failure *failure)
{
    if (retests_refute(all))
        return true;
    if (!run_scenario(f, changes, all, failure))
        return false;
    if (all->result != RETEST_ADDS_PROBLEM)
        all->result = retests_result(all);
    return true;
}

bool findings_retest_fix(struct findings *f, const struct finding *one, struct fix *c,
                         struct failure *failure)
{
    if (c->last.own != NULL)
        return true;
    progress_say(f->request.progress, "running the fix %.60s", c->changes.list[0].key);
    return run_own(f, one, c, &c->last, failure) && add_scenario(f, &c->changes, &c->last, failure);
}

bool findings_retest_choice(struct findings *f, struct fix *c, enum problem_kind against,
                            struct failure *failure)
{
    if (c->last.result != RETEST_NOT_ASKED)
        return true;
    c->last.problem = against;
    return add_scenario(f, &c->changes, &c->last, failure);
}

/* ---- The fixes of a search ------------------------------------------------------------------- */

struct retesting {
    struct findings *findings;
    const struct finding *one;
};

static bool retest(void *context, struct fix *c, struct failure *failure)
{
    const struct retesting *r = context;
    return r->one->goal.kind == GOAL_NONE
               ? findings_retest_fix(r->findings, r->one, c, failure)
               : findings_retest_choice(r->findings, c, r->one->problem, failure);
}

bool findings_search(struct findings *f, const struct finding *one, struct failure *failure)
{
    struct fix_search *search = one->search;
    search->retest = retest;
    search->context = &(struct retesting){f, one};
    if (!fix_search_continue(search, failure))
        return false;
    /* Only now is it known whether a year of stalls is normal. */
    for (unsigned i = 0; i < search->count; i++) {
        struct retests *all = &search->list[i]->last;
        all->is_normal = search->is_normal;
        all->result = retests_result(all);
    }
    /* `survive` does not print the note. */
    if (search->note != NULL && f->request.runs_scenario
        && !findings_retest_fix(f, one, search->note, failure))
        return false;
    if (search->note != NULL && retests_refute(&search->note->last))
        search->note = NULL;
    return true;
}

/* A fix of another finding comes first, so that the user gets few changes. */
bool findings_search_goal(struct findings *f, struct finding *one, struct failure *failure)
{
    struct fix *others[ADVICE_FIXES_MAX];
    size_t count = 0;
    for (const struct finding *other = f->first; other != NULL; other = other->next)
        if (other->fix != NULL && !other->is_normal && count < ADVICE_FIXES_MAX)
            others[count++] = other->fix;
    one->search->retest = retest;
    one->search->context = &(struct retesting){f, one};
    if (!goal_search(one->search, &one->goal, others, count, &one->fix, failure))
        return false;
    one->is_minor = false;
    for (size_t i = 0; i < count && one->fix != NULL; i++)
        one->is_minor |= fix_changes_are_equal(&others[i]->changes, &one->fix->changes);
    return true;
}

/* ---- Together -------------------------------------------------------------------------------- */

/* Whether runs have shown the finding's problem, and that its fix helps. */
static bool is_fixed_in_runs(const struct finding *one)
{
    return one != NULL && one->goal.kind == GOAL_NONE && one->fix != NULL
           && one->fix->last.own != NULL;
}

static bool run_finding(struct findings *f, const struct finding *one,
                        const struct fix_changes *changes, struct retests *all,
                        struct failure *failure)
{
    struct fix *c;
    *all = (struct retests){.result = RETEST_HOLDS};
    bool is_met = true;
    if (one != NULL && one->goal.kind != GOAL_NONE
        && !goal_is_met_by(one->search, &one->goal, changes, &is_met, failure))
        return false;
    if (!is_met)
        all->result = RETEST_NO_HELP;
    if (!is_fixed_in_runs(one))
        return true;
    if (!fix_with_changes(one->search, changes, &c, failure))
        return false;
    if (c == NULL)
        all->result = RETEST_ADDS_PROBLEM;
    else if (c->last.own != NULL)
        *all = c->last;
    else
        return run_own(f, one, c, all, failure);
    return true;
}

bool advice_set_fixes(struct advice_set *set, struct findings *f, const struct finding *one,
                      bool *helps, struct failure *failure)
{
    struct retests all;
    /* The runs do not measure what the checklist asks for, such as --ride-out. */
    const bool shows_in_runs = is_fixed_in_runs(one) && one->kind != FINDING_CHECKLIST;
    *helps = false;
    if (one->goal.kind == GOAL_NONE && !shows_in_runs)
        return true;
    if (!run_finding(f, one, &set->changes, &all, failure))
        return false;
    *helps = all.result == RETEST_HOLDS && (all.own == NULL || all.own->has_problem)
             && set->count < ADVICE_FIXES_MAX;
    if (*helps) {
        set->fixed[set->count++] = one;
        set->remains |= retests_remains(&all);
    }
    return true;
}

/* Adds what the failures of each finding show to *set. */
static bool run_together(struct advice_set *set, struct findings *f, bool *fits,
                         struct failure *failure)
{
    set->last = (struct retests){.problem = set->problem};
    set->remains = 0;
    for (unsigned i = 0; i < set->count && *fits; i++) {
        const struct finding *one = set->fixed[i];
        struct retests all;
        if (!run_finding(f, one, &set->changes, &all, failure))
            return false;
        *fits = !retests_refute(&all);
        set->last.is_incomplete |= all.result == RETEST_UNTRIED;
        set->remains |= retests_remains(&all);
    }
    if (*fits && !add_scenario(f, &set->changes, &set->last, failure))
        return false;
    set->remains |= retests_remains(&set->last);
    *fits = *fits && !retests_refute(&set->last);
    return true;
}

bool advice_set_add(struct advice_set *set, struct findings *f, const struct finding *one,
                    const struct fix *c, bool *fits, struct failure *failure)
{
    struct advice_set more = *set;
    *fits = more.count < ADVICE_FIXES_MAX;
    for (unsigned i = 0; i < c->changes.count; i++)
        *fits = *fits && fix_changes_add(&more.changes, c->changes.list[i]);
    if (!*fits)
        return true;
    more.fixed[more.count++] = one;
    more.fix_count++;
    if (set->count == 0 || c->last.problem < more.problem)
        more.problem = c->last.problem;
    if (set->count == 0) {
        more.last = c->last;
        more.remains = retests_remains(&c->last);
    } else if (!run_together(&more, f, fits, failure)) {
        return false;
    }
    *fits = *fits && !retest_brings_back(set->last.written, more.last.written);
    if (*fits)
        *set = more;
    return true;
}
