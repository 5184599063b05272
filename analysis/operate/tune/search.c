#include "analysis/operate/tune/search.h"

#include <math.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/steps.h"
#include "analysis/operate/advice/fix/fidelity.h"
#include "analysis/operate/tune/answer.h"
#include "analysis/operate/tune/candidate.h"
#include "analysis/operate/tune/conditions.h"
#include "analysis/operate/tune/marks.h"

#define CLEARLY_BETTER 0.05 /* of the metric of --prefer */

/* ---- The user's conditions ------------------------------------------------------------------- */

/* *pick becomes the candidate if it is still NULL and the candidate meets all conditions. */
static bool offer(struct tune *t, struct tune_candidate *c, struct tune_candidate **pick,
                  struct failure *failure)
{
    if (c == NULL || *pick != NULL)
        return arena_check(t->request.arena, failure);
    if (!tune_check(t, c, t->relaxed != NULL ? DEPTH_GLANCE : DEPTH_FULL, failure)
        || (c->unmet == 0 && !tune_check(t, c, DEPTH_FULL, failure)))
        return false;
    if (c->unmet == 0 && !tune_retest(t, c, failure))
        return false;
    *pick = c->unmet == 0 ? c : NULL;
    if (t->relaxed == NULL && c->unmet == UNMET_EXPECTATION)
        t->relaxed = c;
    return true;
}

/* The best fix first. Those with less margin follow, since they may keep an expectation. */
static bool offer_fixes(struct tune *t, enum rating rating, struct tune_candidate **pick,
                        struct failure *failure)
{
    const struct fix_search *search = t->search;
    for (unsigned i = 0; i < search->count; i++)
        if (search->list[i]->evaluation.rating >= rating
            && !offer(t, tune_candidate_of(t, search->list[i]), pick, failure))
            return false;
    for (struct fix *c = search->present->next; c != NULL && search->count > 0; c = c->next)
        if (c->waits && c->evaluation.rating >= rating
            && !fix_is_better(&search->list[0]->evaluation, &c->evaluation)
            && !offer(t, tune_candidate_of(t, c), pick, failure))
            return false;
    return true;
}

static bool is_spent(const struct tune *t)
{
    return t->search->events >= 2 * t->search->request.budget;
}

/* The smallest change from `base` that meets the options. */
static bool meet_options(struct tune *t, struct tune_candidate *base, struct tune_grid *grid,
                         struct failure *failure)
{
    const bool takes_shorter = (t->now->unmet & (UNMET_REQUIRE | UNMET_RANGE)) != 0;
    if (((t->now->unmet & UNMET_REQUIRE) != 0
         && !offer_fixes(t, RATING_TRADE_OFF, &t->best, failure))
        || (t->best == NULL && !tune_list_grid(t, base, grid, failure)))
        return false;
    for (unsigned i = 0; i < grid->count && t->best == NULL && !is_spent(t); i++) {
        struct tune_candidate *c = grid->all[i];
        if ((takes_shorter || c->timeout >= base->timeout) && !offer(t, c, &t->best, failure))
            return false;
        if ((t->now->unmet & UNMET_TOLERANCE) != 0 && c->timeout > t->now->timeout
            && (t->longer == NULL || c->timeout > t->longer->timeout))
            t->longer = c;
    }
    return true;
}

/* Less is better. Shares near 100 % would all be ties, so what is missing counts. */
static double preferred_cost(const struct tune *t, const struct tune_candidate *c)
{
    const struct metric_info *metric = &metric_infos[t->request.preferred];
    const double value = tune_preferred(c);
    return metric->less_is_better ? value : metric->unit == UNIT_RATIO ? 1 - value : -value;
}

static bool is_preferred(const struct tune *t, const struct tune_candidate *a,
                         const struct tune_candidate *b)
{
    return preferred_cost(t, a)
           < preferred_cost(t, b) - CLEARLY_BETTER * fabs(preferred_cost(t, b));
}

/* Screens the fixes and one candidate for each timeout with a few runs. The best of these must then
 * hold up in more runs. */
static bool follow_preference(struct tune *t, struct tune_grid *grid, struct failure *failure)
{
    unsigned count = 0;
    if (!tune_list_grid(t, t->best, grid, failure))
        return false;
    for (unsigned i = 0; i < grid->count; i++)
        if ((tune_prefers_speed(t) || grid->all[i]->timeout >= t->now->timeout)
            && (count == 0 || grid->all[i]->timeout != grid->all[count - 1]->timeout))
            grid->all[count++] = grid->all[i];
    for (unsigned i = 0; i < t->search->count && count < TUNE_GRID_MAX - 1; i++)
        grid->all[count++] = tune_candidate_of(t, t->search->list[i]);
    grid->all[count++ % TUNE_GRID_MAX] = t->now;
    if (!arena_check(t->request.arena, failure))
        return false;
    for (unsigned i = 0; i < count && !is_spent(t); i++)
        if (!tune_check(t, grid->all[i], DEPTH_GLANCE, failure))
            return false;
    for (;;) {
        struct tune_candidate *leading = t->best;
        for (unsigned i = 0; i < count; i++) {
            struct tune_candidate *c = grid->all[i];
            const bool is_eligible = c->unmet == 0 && c->preferred_count > 0;
            const bool is_affordable = c->checked == DEPTH_FULL || !is_spent(t);
            if (is_eligible && is_preferred(t, c, leading) && is_affordable)
                leading = c;
        }
        if (leading->checked == DEPTH_FULL && !tune_retest(t, leading, failure))
            return false;
        if (leading->checked == DEPTH_FULL && (leading->unmet == 0 || leading == t->best)) {
            if (leading != t->best)
                t->reason = REASON_OPTIONS;
            t->best = leading;
            return true;
        }
        if (!tune_check(t, leading, DEPTH_FULL, failure))
            return false;
    }
}

/* ---- Reasons for shorter timeouts ------------------------------------------------------------ */

static bool has_defaults(const struct tune_space *space)
{
    for (unsigned i = 0; i < space->setting_count; i++)
        if (!space->settings[i].is_default)
            return false;
    return true;
}

/* With --ride-out, the shortest timeouts that tolerate it win, if they gain enough. */
static bool shorten(struct tune *t, struct tune_grid *grid, struct failure *failure)
{
    const bool advised = t->now->differs != NULL && t->is_fast && has_defaults(&t->search->space);
    const bool allowed = t->request.min_tolerance > 0 && t->now->year.time_down > FIX_GAIN_MIN;
    struct tune_candidate *pick = NULL, *const relaxed = t->relaxed;
    if (!advised && !allowed)
        return true;
    if (!tune_list_grid(t, t->now, grid, failure))
        return false;
    for (unsigned end = grid->count, begin; end > 0 && pick == NULL; end = begin) {
        for (begin = end - 1;
             begin > 0 && grid->all[begin - 1]->timeout == grid->all[begin]->timeout;)
            begin--;
        struct tune_candidate *c = grid->all[begin];
        const bool has_reason = allowed || c->differs == NULL;
        if (c->timeout < t->best->timeout && has_reason && !is_spent(t)
            && !offer(t, c, &pick, failure))
            return false;
    }
    t->relaxed = relaxed;
    if (pick == NULL || !fix_weigh_year(t->search, pick->fix, failure))
        return pick == NULL;
    if (advised && pick->differs == NULL)
        t->reason = REASON_VENDOR;
    else if (tune_lost_time(t, t->now) - tune_lost_time(t, pick) >= FIX_GAIN_MIN)
        t->reason = REASON_OPTIONS;
    if (t->reason == REASON_VENDOR || t->reason == REASON_OPTIONS)
        t->best = pick;
    return true;
}

/* ---- The choice ------------------------------------------------------------------------------ */

/* The answer is about the first problem. But a fix for the scenario itself comes before a problem
 * that has none, or needs more machines. */
static void choose_finding(struct tune *t)
{
    struct findings *f = t->request.findings;
    struct finding *first = NULL, *own = NULL;
    const bool is_fixed = !f->written.is_normal && f->written.verdict == FIX_CHOOSE;
    t->search = &f->written;
    if (tune_is_other_incident(t))
        return;
    if (f->calm.is_measured && !f->calm.is_normal && !is_fixed)
        t->search = &f->calm;
    for (struct finding *one = f->first; one != NULL; one = one->next) {
        if (one->is_of_survey || one->follows != NULL)
            continue;
        if (!tune_is_searched_apart(t, one))
            own = one;
        /* The answer reports only one of the two searches in runs. If another finding needs its
         * trade-off as a fix, the answer is about that finding. */
        const bool is_in_runs = one->kind == FINDING_CALM || one->kind == FINDING_SCENARIO;
        const bool is_skipped
            = is_in_runs
              && (one->search != t->search
                  || (finding_is_fixed(one) && t->search->verdict == FIX_TRADE_OFF));
        if (first == NULL && !one->is_normal && !is_skipped)
            first = one;
    }
    const bool has_fix = first != NULL && finding_is_fixed(first) && !fix_grows(first->fix);
    t->finding = first != NULL && (has_fix || t->search->verdict != FIX_CHOOSE) ? first : own;
    if (t->finding != NULL && t->finding->is_normal && t->search->verdict == FIX_KEEP
        && t->search->count == 0)
        t->finding = NULL;
}

/* *candidate is NULL if the finding has no fix. */
static bool adopt_fix(struct tune *t, struct tune_candidate **candidate, struct failure *failure)
{
    struct fix *fix = NULL;
    if (t->finding->fix != NULL && !fix_make(t->search, t->finding->fix, NULL, NULL, &fix, failure))
        return false;
    *candidate = tune_candidate_of(t, fix);
    return arena_check(t->request.arena, failure);
}

/* The fix from a separate search has passed its own trials. Only the user's options can refuse
 * it. */
static bool offer_separate_fix(struct tune *t, struct tune_candidate **base,
                               struct failure *failure)
{
    struct tune_candidate *c;
    if (!adopt_fix(t, &c, failure) || (c != NULL && !tune_check(t, c, DEPTH_FULL, failure)))
        return false;
    if (c != NULL && t->finding->is_trade_off) {
        t->other = c;
    } else if (c != NULL) {
        *base = c;
        t->reason = REASON_FINDING;
        if ((c->unmet & UNMET_OPTIONS) == 0)
            t->best = c;
    }
    return true;
}

/* The fix for a timeout above the range stops at its end. With --ride-out, it may go further. */
static bool may_shorten(const struct tune *t)
{
    if (t->best != NULL && t->reason == REASON_FINDING)
        return t->finding->kind == FINDING_TIMEOUT && t->request.min_tolerance > 0;
    return t->best == t->now && !tune_has_problem(t);
}

/* If the present settings stay, the best fix of the search is the other side of a trade-off. */
static bool find_other_side(struct tune *t, struct failure *failure)
{
    const struct fix_search *search = t->search;
    const bool has_fix
        = search->count > 0 && search->verdict != FIX_NO_FIX && search->verdict != FIX_CANNOT_TELL;
    if (t->best == t->now && !tune_is_searched_apart(t, t->finding) && has_fix)
        t->other = tune_candidate_of(t, search->list[0]);
    return arena_check(t->request.arena, failure);
}

static bool is_no_worse(const struct fix *a, const struct fix *b)
{
    bool is = a->crash.median <= b->crash.median;
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        is &= a->impact.of[kind] <= b->impact.of[kind];
    return is;
}

/* Longer timeouts have a cost, so they must beat each fix that does without them in some figure. */
static bool avoid_waiting(struct tune *t, struct failure *failure)
{
    struct tune_candidate *pick = NULL;
    for (unsigned i = 0; t->best != NULL && t->best->fix->waits && i < t->search->count; i++) {
        struct fix *other = t->search->list[i];
        const bool is_simple = !other->waits && !fix_grows(other) && !fix_weakens(other);
        if (is_simple && other->evaluation.rating == RATING_FIX && is_no_worse(other, t->best->fix)
            && !offer(t, tune_candidate_of(t, other), &pick, failure))
            return false;
    }
    t->best = pick != NULL ? pick : t->best;
    return true;
}

/* The search for goals runs only the scenario. These options are also about other runs. */
static bool needs_grid(const struct tune *t)
{
    return t->request.required.count > 0 || (t->now->unmet & (UNMET_TOLERANCE | UNMET_RANGE)) != 0;
}

static bool choose_settings(struct tune *t, struct failure *failure)
{
    struct tune_grid *grid = arena_take(t->request.arena, sizeof *grid);
    const bool fixed = t->search->verdict == FIX_CHOOSE && !tune_is_searched_apart(t, t->finding);
    struct tune_candidate *base = fixed ? tune_candidate_of(t, t->search->list[0]) : t->now;
    if (grid == NULL || base == NULL)
        return failure_set(failure, "out of memory");
    if (t->solution != NULL) {
        t->best = t->solution;
        t->reason = REASON_OPTIONS;
    } else if (fixed) {
        if (!offer_fixes(t, RATING_FIX, &t->best, failure) || !avoid_waiting(t, failure))
            return false;
    } else if (tune_is_searched_apart(t, t->finding) && !offer_separate_fix(t, &base, failure)) {
        return false;
    }
    if (t->best == NULL && (t->now->unmet & UNMET_OPTIONS) == 0)
        t->best = t->now;
    if (t->best == NULL) {
        t->reason = REASON_OPTIONS;
        if (needs_grid(t) && !meet_options(t, base, grid, failure))
            return false;
    }
    if (t->best != NULL && t->request.preferred != UINT32_MAX) {
        if (!follow_preference(t, grid, failure))
            return false;
    } else if (may_shorten(t) && !shorten(t, grid, failure)) {
        return false;
    }
    return find_other_side(t, failure) && tune_take_fix_of_why(t, failure);
}

/* Without the budget for its own trials, `tune` can only pass on the finding's fix. It cannot tell
 * whether that meets the user's options. */
static bool choose_without_trials(struct tune *t, struct failure *failure)
{
    t->is_over_budget = true;
    t->best = t->now;
    t->solution = t->other = t->relaxed = t->shorter = t->longer = NULL;
    t->row_count = 0;
    t->reason = REASON_FINDING;
    if (t->finding == NULL || tune_has_options(&t->request))
        return true;
    if (!adopt_fix(t, &t->unchecked, failure))
        return false;
    if (t->unchecked != NULL)
        *(t->finding->is_trade_off ? &t->other : &t->best) = t->unchecked;
    return true;
}

/* The finding must name the same fix. */
static void update_finding(struct tune *t)
{
    const struct tune_candidate *named = t->verdict == FIX_CHOOSE ? t->best : t->other;
    struct finding *finding = t->finding;
    if (finding == NULL || named == NULL || t->is_over_budget)
        return;
    if (!tune_is_searched_apart(t, finding) && named->fix->evaluation.rating >= RATING_TRADE_OFF) {
        finding->fix = named->fix;
        finding->is_trade_off = named == t->other;
    }
}

bool tune_is_other_incident(const struct tune *t)
{
    const enum fidelity found = fidelity_of(&t->request.findings->written);
    return found >= (t->request.min_tolerance > 0 ? FIDELITY_MISCONFIGURED : FIDELITY_ASSUMED);
}

bool tune_has_problem(const struct tune *t)
{
    return t->finding != NULL || tune_is_other_incident(t);
}

/* ---- The table ------------------------------------------------------------------------------- */

static bool add_row(struct tune *t, struct tune_candidate *c, struct failure *failure)
{
    for (unsigned i = 0; i < t->row_count; i++)
        if (t->rows[i] == c)
            return true;
    if (c == NULL || t->row_count == TUNE_ROWS_MAX)
        return arena_check(t->request.arena, failure);
    unsigned at = t->row_count++;
    for (; at > 0 && c->timeout < t->rows[at - 1]->timeout; at--)
        t->rows[at] = t->rows[at - 1];
    t->rows[at] = c;
    return tune_complete(t, c, failure);
}

/* Timeouts below the sensible range stand beside the default ones. */
static bool find_longer(struct tune *t, struct failure *failure)
{
    const struct timeout_range *range = &t->search->range;
    struct fix *fix = NULL;
    if (range_place_of(range, t->request.scenario) == RANGE_BELOW && t->request.limit_count == 0
        && range->present < 1
        && !fix_make(t->search, NULL, NULL, &(struct tune_point){.stretch = 1 / range->present},
                     &fix, failure))
        return false;
    t->longer = fix != t->now->fix ? tune_candidate_of(t, fix) : NULL;
    return t->longer != NULL || tune_find_step(t, TUNE_STEPS, &t->longer, failure);
}

/* Without a problem, the rows show what shorter and longer timeouts would do. */
static bool add_rows(struct tune *t, struct failure *failure)
{
    const struct scenario *s = t->now->fix->scenario;
    if (!add_row(t, t->best, failure) || !add_row(t, t->other, failure)
        || !add_row(t, t->relaxed, failure))
        return false;
    if (t->best != NULL)
        t->longer = NULL;
    if (tune_has_problem(t) && t->longer == NULL && !t->request.shows_trade_off)
        return true;
    if (!tune_find_step(t, -TUNE_STEPS, &t->shorter, failure)
        || (t->longer == NULL && !find_longer(t, failure)))
        return false;
    if (t->shorter != NULL && t->best == t->now && has_any_fault(s)
        && !fix_examine(t->search, t->shorter->fix, false, failure))
        return false;
    return add_row(t, t->longer, failure) && add_row(t, t->shorter, failure);
}

/* ---- The search ------------------------------------------------------------------------------ */

static void plan_kills(struct tune *t, const struct scenario *s)
{
    const double timeout = fmax((double) times_timeout(s) / 1e9, 2 * t->request.min_tolerance);
    const long long away = (long long) ceil(6 * timeout);
    if (s->fault_count + s->chaos.faults > 0)
        return;
    const char *faults = builder_format(t->request.arena,
                                        "[{at: %llds..%llds, for: %llds, kill: leader}, "
                                        "{at: %llds..%llds, for: %llds, crash: leader}]",
                                        away, 2 * away, away, 4 * away, 5 * away, away);
    const char *duration
        = builder_format(t->request.arena, "%s", exact_time(7 * away * SECOND).text);
    (void) fix_changes_add(&t->kills, (struct override){"faults", faults});
    if (s->duration < 7 * away * SECOND)
        (void) fix_changes_add(&t->kills, (struct override){"duration", duration});
}

bool tune_adds_kills(const struct tune *t)
{
    return t->kills.count > 0 && t->request.findings->real == NULL && t->search->is_normal;
}

struct fix_changes tune_changes_of(const struct tune *t, const struct tune_candidate *c)
{
    struct fix_changes all = tune_adds_kills(t) ? t->kills : (struct fix_changes){0};
    if (!t->search->is_normal && !t->search->plan.is_written)
        writes_add(&all, t->request.scenario, t->search->plan.interval, t->request.arena);
    for (unsigned i = 0; i < c->fix->changes.count; i++)
        (void) fix_changes_add(&all, c->fix->changes.list[i]);
    return all;
}

static bool try_examples(struct tune *t, struct failure *failure)
{
    struct findings *f = t->request.findings;
    const struct fix_request request = {t->request.scenario,         FIX_BUDGET_QUICK,
                                        .jobs = f->request.jobs,     .shared_budget = &f->budget,
                                        .subject = SUBJECT_EXAMPLES, .no_waiting = true};
    return f->real == NULL || fix_search_run(&t->examples, &request, failure);
}

static bool open_present(struct tune *t, struct failure *failure)
{
    const struct tune_space *space = &t->search->space;
    char value[TUNE_VALUE_MAX];
    struct tune_candidate *shorter, *longer;

    t->phases = tolerance_phases(&t->now->fix->testbed);
    for (unsigned i = 0; i < space->setting_count; i++)
        t->now->unmet |= tune_value(space, &(struct tune_point){0}, i, value) ? 0 : UNMET_RANGE;
    if (t->request.limit_count > 0
        && !(tune_find_step(t, -1, &shorter, failure) && tune_find_step(t, 1, &longer, failure)))
        return false;
    if (t->request.limit_count > 0 && shorter == NULL && longer == NULL)
        return failure_set_user(failure, "no other settings can be tried: each one is beyond the "
                                         "limits of --vary, is refused, or gives a warning");
    return tune_check(t, t->now, DEPTH_FULL, failure) && add_row(t, t->now, failure);
}

bool tune_fits(const struct tune_request *request, struct failure *failure)
{
    struct tune_space space;
    if (scenario_draws(request->scenario))
        return failure_set_user(failure, "`tune` needs fixed settings, but this scenario draws "
                                         "them for each seed (`draw:`, or shuffled priorities)");
    return tune_space_open(&space, request->scenario, request->limits, request->limit_count,
                           failure);
}

static bool try_settings(struct tune *t, struct failure *failure)
{
    if (!tune_is_other_incident(t))
        return open_present(t, failure) && tune_seek_goals(t, GOAL_STEPS_MAX, failure)
               && choose_settings(t, failure) && add_rows(t, failure);
    t->best = t->now;
    return open_present(t, failure);
}

/* The answer can name `relaxed` and `longer`, and the fixes of other problems. Users who make
 * several changes make them together. */
static bool retest_rest(struct tune *t, struct failure *failure)
{
    struct findings *f = t->request.findings;
    const bool is_apart = tune_is_searched_apart(t, t->finding) && t->reason != REASON_OPTIONS;
    bool fits;
    if (t->verdict == FIX_KEEP && t->other == NULL && tune_is_conditional(t)
        && !tune_retest(t, t->longer, failure))
        return false;
    if (t->relaxed != NULL && !tune_retest(t, t->relaxed, failure))
        return false;
    if (t->relaxed != NULL && retests_refute(&t->relaxed->fix->last))
        t->relaxed = NULL;
    if (t->verdict != FIX_CHOOSE || t->request.shows_trade_off)
        return true;
    const struct fix *best = is_apart && t->finding->fix != NULL ? t->finding->fix : t->best->fix;
    if (!advice_set_add(&t->advice, f, t->finding, best, &fits, failure))
        return false;
    for (const struct finding *one = f->first; one != NULL; one = one->next) {
        if (!tune_names_other_fix(t, one) || !finding_is_fixed(one)
            || fix_changes_share_keys(&t->advice.changes, &one->fix->changes))
            continue;
        if (!advice_set_add(&t->advice, f, one, one->fix, &fits, failure))
            return false;
        if (!fits)
            findings_drop_fix(f, one->fix);
    }
    return true;
}

bool tune_search(struct tune *t, struct failure *failure)
{
    const struct tune_request *r = &t->request;
    const struct scenario *s = r->scenario;

    struct budget *budget = &r->findings->budget;
    choose_finding(t);
    if (tune_candidate_of(t, t->search->present) == NULL)
        return failure_set(failure, "out of memory");
    plan_kills(t, t->search->request.scenario);
    assumptions_add(&t->assumptions, r->arena, s,
                    COVERS_MACHINES | COVERS_WRITES | COVERS_TIMEOUTS
                        | (has_any_fault(s) ? COVERS_FAULTS : 0));
    const bool can_try = t->search->is_measured && !budget_is_spent(budget);
    if (!can_try)
        budget->untried |= 1u << PART_TIMEOUTS;
    else if (!try_examples(t, failure)
             || !budget_optional(budget, PART_TIMEOUTS, try_settings(t, failure), failure))
        return false;
    if (budget_left_out(budget, PART_TIMEOUTS) && !choose_without_trials(t, failure))
        return false;
    if (t->goals.arena == NULL && !tune_seek_goals(t, 0, failure))
        return false;
    t->rule = tune_rule_of(t);
    t->verdict = tune_verdict_of(t->rule);
    if (t->rule == TUNE_RULE_DEPOSES_LEADERS)
        t->finding
            = findings_add(r->findings, &(struct finding){FINDING_CALM, PROBLEM_LEADER_CHANGES,
                                                          .text = tune_deposals_text(t)});
    if (t->rule == TUNE_RULE_GOALS_HAVE_NO_SOLUTION || t->rule == TUNE_RULE_GOALS_NEED_EVENTS)
        t->other = NULL;
    update_finding(t);
    if (!findings_fix(r->findings, failure) || !retest_rest(t, failure)
        || !tune_try_other_faults(t, failure))
        return false;
    if (t->best != NULL && !tune_judge_goals(t, t->best, failure))
        return false;
    if (t->best != NULL)
        t->rollout = rollout_of(t->search, t->best->fix, r->arena);
    return tune_find_marks(t, failure) && arena_check(r->arena, failure);
}

void tune_close(struct tune *t)
{
    for (struct tune_candidate *c = t->now; c != NULL; c = c->next) {
        year_free(&c->year);
        goal_sample_free(&c->goals);
        scenario_free(c->stored);
    }

    change_table_close(&t->table);
    change_table_close(&t->of_why);
    change_table_close(&t->for_goals);
    fix_search_close(&t->examples);
}
