#include "analysis/operate/advice/fix/retest.h"

#include "analysis/operate/advice/fix/measure.h"
#include "analysis/operate/advice/fix/runs.h"

#define SHARES 8u       /* of the search's budget; a retest gets at most one */
#define FEWER_SEEDS 4u  /* divisor if the search found no problem in such runs */
#define TRIAL_SEEDS 10u /* the runs of a trial differ little */

/* ---- The runs -------------------------------------------------------------------------------- */

static bool is_in_year(const struct fault_spec *f)
{
    return f->has_for && f->recurring && f->when == NULL && f->lengths != NULL;
}

static bool has_only_stalls(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->fault_count; i++)
        if (!is_in_year(&s->faults[i]))
            return false;
    return s->chaos.faults == 0;
}

enum retest_kind retest_kind_of(const struct fix_search *search, enum retest_kind kind)
{
    const struct fix_plan *plan = &search->plan;
    const struct scenario *s = search->request.scenario;
    const bool is_as_written = plan->is_written && plan->gap == 0;
    if (kind == RETEST_STALLS && has_only_stalls(s))
        kind = RETEST_WRITTEN;
    return kind == RETEST_WRITTEN && is_as_written ? RETEST_PLANNED : kind;
}

static struct fix_plan plan_of(const struct fix_search *search, enum retest_kind kind)
{
    if (kind == RETEST_PLANNED)
        return search->plan;
    struct fix_plan plan = search->plan.is_written ? search->plan : search->other_plan;
    if (plan.gap > 0 && plan.duration > search->request.scenario->duration)
        plan.duration = search->request.scenario->duration;
    plan.gap = 0;
    return plan;
}

static unsigned seeds_of(const struct fix_search *search, enum retest_kind kind)
{
    const unsigned seeds = plan_of(search, kind).seeds;
    const bool meets_problem = kind == RETEST_PLANNED ? search->problem < PROBLEM_COUNT
                                                      : stalls_have_rates(&search->stalls);
    const struct problems *problems = &search->present->problems;
    if (search->weights.is_trial && meets_problem
        && problems->of[search->problem].runs == problems->runs)
        return seeds < TRIAL_SEEDS ? seeds : TRIAL_SEEDS;
    return meets_problem ? seeds : (seeds + FEWER_SEEDS - 1) / FEWER_SEEDS;
}

static void keep_only_stalls(struct scenario *s, struct arena *arena)
{
    struct fault_spec *kept = arena_array(arena, s->fault_count, sizeof *kept);
    uint32_t count = 0;
    for (uint32_t i = 0; kept != NULL && i < s->fault_count; i++)
        if (is_in_year(&s->faults[i]))
            kept[count++] = s->faults[i];
    s->faults = kept;
    s->fault_count = count;
    s->chaos.faults = 0;
}

static bool run(struct fix_search *search, struct fix *c, enum retest_kind kind,
                struct failure *failure)
{
    struct retest *r = &c->retests[kind];
    struct budget *budget = search->budget;
    if (r->has_run)
        return true;
    const struct fix_plan plan = plan_of(search, kind);
    struct fix_sample sample = {.skipped = RETEST_SKIPPED_SEEDS};
    struct scenario *s = fix_plan_apply(search, &plan, c, 1);
    if (s == NULL)
        return failure_set(failure, "out of memory");
    if (kind == RETEST_STALLS)
        keep_only_stalls(s, &search->arena);
    *r = (struct retest){true, .duration = s->duration, .has_faults = has_any_fault(s),
                         .impact = c->has_failovers ? c->impact : search->present->impact};
    const uint64_t events = search->events, kept = budget->kept;
    budget->kept = 0;
    r->is_tried = fix_run_seeds(search, s, &sample, seeds_of(search, kind),
                                search->request.budget / SHARES, failure);
    budget->kept = kept;
    search->events = events; /* the search has a limit of its own */
    if (r->is_tried)
        r->problems = fix_sum_runs(search, c, &sample, sample.count, &r->impact);
    return budget_optional(budget, PART_RETEST, r->is_tried, failure);
}

/* ---- A year ---------------------------------------------------------------------------------- */

static bool has_rare_lengths(const struct stalls *all)
{
    for (const struct stall_class *c = all->classes; c < all->classes + all->count; c++)
        if (c->fault.lengths != NULL || (c->sources != NULL && c->sources->recording != NULL))
            return true;
    return false;
}

bool fix_retest_year(struct fix_search *search, struct fix *c, struct failure *failure)
{
    const enum retest_kind kind = retest_kind_of(search, RETEST_STALLS);
    const bool has_year
        = stalls_have_rates(&search->stalls) && stalls_demanded(&search->stalls) == NULL;
    if (!fix_weigh_year(search, c, failure))
        return false;
    if (!has_year || search->request.subject != SUBJECT_SCENARIO)
        return true;
    if (!run(search, c, kind, failure))
        return false;
    const struct retest *r = &c->retests[kind];
    if (r->is_tried) {
        const double years = (double) r->problems.runs * (double) r->duration / 1e9 / YEAR_SECONDS;
        double *of = c->year.of;
        const double changes = of[PROBLEM_LEADER_CHANGES], outages = of[PROBLEM_OUTAGE];
        of[PROBLEM_LEADER_CHANGES]
            = retest_changes_a_year(of[PROBLEM_LEADER_CHANGES], &r->problems, years);
        of[PROBLEM_OUTAGE] = retest_outages_a_year(of[PROBLEM_OUTAGE], &r->problems, years,
                                                   has_rare_lengths(&search->stalls));
        search->retests_years
            |= of[PROBLEM_LEADER_CHANGES] != changes || of[PROBLEM_OUTAGE] != outages;
    }
    return true;
}

/* ---- The comparison -------------------------------------------------------------------------- */

/* A fix need not remove unrelated problems, but it must end a storm completely. A problem that a
 * blamed fault still causes is never normal, because the user can remove that fault. */
static bool is_whole(const struct fix_search *search, const struct retest *r,
                     const struct evaluation *v, uint32_t sought)
{
    const uint32_t related
        = (sought & PROBLEM_BIT(PROBLEM_STAYS_DOWN)) != 0 ? sought | AVAILABILITY_PROBLEMS : sought;
    const uint32_t abnormal = impact_abnormal(&r->impact, &search->weights) & AVAILABILITY_PROBLEMS;
    const bool leaves_outages
        = search->problem == PROBLEM_OUTAGE && (v->removes & PROBLEM_BIT(PROBLEM_OUTAGE)) == 0;
    if (search->faults.blamed != 0 && (leaves_outages || v->left > FIX_EQUAL))
        return false;
    return v->is_whole || (v->left <= FIX_EQUAL && (abnormal & related) == 0);
}

/* `before` comes from the same kind of runs. A yearly estimate is compared with a yearly one. */
static void compare(const struct fix_search *search, struct fix *c, enum retest_kind kind,
                    struct impact before)
{
    struct retest *r = &c->retests[kind];
    struct weights weights = search->weights;
    weights.only = search->lesser != 0 ? search->lesser : weights.only;
    const bool by_year = search->plan.as_year && c->has_year;
    const struct impact was = by_year ? search->present->impact : before;
    const struct evaluation v = fix_evaluate_runs(search, c, &r->problems, was,
                                                  by_year ? c->impact : r->impact, &weights);
    const uint32_t sought = impact_abnormal_problems(&search->present->impact, &weights);
    r->before = before;
    r->adds = retest_added_problems(&before, &r->impact, &r->problems);
    r->has_problem = (impact_abnormal_problems(&was, &weights) & sought) != 0;
    r->helps = retest_helps(&v);
    r->is_whole = is_whole(search, r, &v, sought);
}

/* The present settings were measured with other seeds. Before that comparison rejects a change,
 * they run with the change's seeds, too. */
bool fix_retest(struct fix_search *search, struct fix *c, enum retest_kind kind,
                struct failure *failure)
{
    struct fix *present = search->present;
    const struct retest *r = &c->retests[kind], *same_seeds = &present->retests[kind];
    const struct fix_sample *sample = &present->samples[LOAD_WORSE];
    struct impact before = {0};
    sim_assert(search->is_measured && kind == retest_kind_of(search, kind));
    if (!run(search, c, kind, failure))
        return false;
    if (!r->is_tried)
        return true;
    if (kind == RETEST_PLANNED) {
        before = present->impact;
        (void) fix_sum_runs(search, present, sample, sample->count, &before);
    }
    compare(search, c, kind, before);
    const bool is_meant_to_help = !search->plan.as_year && (c->is_fix || search->weights.is_trial);
    const bool fails = is_meant_to_help && r->has_problem && !r->helps;
    if (r->adds == 0 && !fails)
        return true;
    if (!run(search, present, kind, failure))
        return false;
    if (same_seeds->is_tried)
        compare(search, c, kind, same_seeds->impact);
    return true;
}

bool retest_scenario(const struct scenario *scenario, const struct fix_changes *changes,
                     struct budget *shared_budget, unsigned jobs, struct retest *result,
                     struct failure *failure)
{
    const struct fix_request request
        = {scenario, FIX_BUDGET_QUICK, .jobs = jobs, .shared_budget = shared_budget,
           .subject = SUBJECT_EXAMPLES};
    const uint64_t kept = shared_budget->kept;
    struct fix_search search;
    struct fix *c = NULL;
    *result = (struct retest){0};
    shared_budget->kept = 0;
    bool good = fix_search_open(&search, &request, failure);
    shared_budget->kept = kept;
    good = good && (!search.is_measured || fix_with_changes(&search, changes, &c, failure));
    if (good && c != NULL) {
        c->is_fix = true;
        good = fix_retest(&search, c, RETEST_PLANNED, failure);
        *result = c->retests[RETEST_PLANNED];
    }
    fix_search_close(&search);
    return good;
}
