#include "analysis/operate/tune/search.h"

#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/moves.h"
#include "analysis/operate/advice/fix/fidelity.h"
#include "analysis/operate/tune/answer.h"
#include "analysis/operate/tune/candidate.h"
#include "analysis/operate/tune/conditions.h"
#include "analysis/operate/tune/marks.h"
#include "scenarios/language/read/assumed.h"

#define REFUSALS_MAX 6u /* of rows that have had all trials, which are costly */

static bool has_preference(const struct tune *t)
{
    return t->request.min_tolerance > 0 || t->options.required.count > 0
           || t->options.preferred != UINT32_MAX;
}

bool tune_has_options(const struct tune *t)
{
    return has_preference(t) || t->request.limit_count > 0 || t->options.unwanted != NULL;
}

/* ---- The finding ----------------------------------------------------------------------------- */

/* Whether the finding has another search than the one that has the candidates. */
static bool is_searched_apart(const struct tune *t, const struct finding *finding)
{
    return finding != NULL && (finding->search != t->search || finding->goal.kind != GOAL_NONE);
}

/* The answer is about the first problem. But a fix for the scenario itself comes before a problem
 * that has none, or needs more machines. */
static void choose_finding(struct tune *t)
{
    struct findings *f = t->findings;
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
        if (!is_searched_apart(t, one))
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

/* ---- The search ------------------------------------------------------------------------------ */

static bool may_shorten(const struct tune *t)
{
    const uint64_t missed = t->table.search.present.score.missed;
    struct goal_score ride_out = {0};
    goal_score_add(&ride_out, GOAL_RIDE_OUT, DISTANCE_UNKNOWN);
    return (missed & ~ride_out.missed) != 0 || tune_prefers_speed(t) || t->shortens;
}

static bool measure(void *context, struct search_row *row, struct failure *failure)
{
    struct tune *t = context;
    struct tune_candidate *c;
    if (!change_table_measure(&t->table, row, failure))
        return false;
    if (row->score.is_out)
        return true;
    if (!tune_make(t, &row->remedy, &c, failure))
        return false;
    row->score.is_out = c == NULL;
    if (c != NULL && !c->is_offered)
        row->score.is_out = change_adds_warning(c->fix->scenario, t->now->fix->scenario)
                            || (c->timeout < t->base->timeout ? !may_shorten(t) : t->shortens);
    if (row->score.is_out)
        return true;
    c->row = row->data;
    const bool is_final = row->stage == STAGE_VERIFIED && row->score.missed == 0;
    const bool has_trials = tune_has_options(t) || t->shortens || is_final;
    if (has_trials && !tune_judge(t, c, row->stage, &row->score, failure))
        return false;
    if (c->fails_ride_out && !tune_has_other_changes(t, c)
        && c->timeout > (t->longer != NULL ? t->longer : t->now)->timeout)
        t->longer = c;
    const bool meets_options = row->stage == STAGE_VERIFIED && !tune_fails_options(t, c);
    if (meets_options && tune_lost_expectation(t, c) != NULL
        && (t->relaxed == NULL || c->timeout < t->relaxed->timeout))
        t->relaxed = c;
    t->refusals += is_final && (row->score.is_out || row->score.missed != 0);
    /* The conflict with an expectation is an answer, and its rows need budget, too. */
    if (t->relaxed != NULL && t->findings->budget.left < t->findings->budget.total / 2)
        t->refusals = REFUSALS_MAX;
    t->table.search.is_spent |= t->refusals >= REFUSALS_MAX;
    return true;
}

/* *base becomes the row of this fix, if it is the first that loses no goal. */
static bool offer(struct tune *t, const struct fix *fix, struct search_row **base,
                  struct failure *failure)
{
    struct search *search = &t->table.search;
    struct tune_candidate *c;
    struct search_row *row = NULL;
    if (*base != &search->present)
        return true;
    if (!tune_make(t, fix->moves, &c, failure) || c == NULL)
        return !failure->set;
    c->is_offered = true;
    if (!search_try(search, fix->moves, STAGE_VERIFIED, &row, failure)
        || (fix == c->fix && !tune_retest(t, c, failure)))
        return false;
    if (row == NULL || row->score.is_out)
        return true;
    row->score.is_out = retests_refute(&fix->last);
    if (!row->score.is_out && (row->score.missed & ~search->present.score.missed) == 0) {
        *base = row;
        t->best = c;
        t->reason = is_searched_apart(t, t->finding) ? REASON_FINDING : REASON_SCENARIO;
    }
    return true;
}

/* The best fix first. Those with less margin follow, since they may keep an expectation. */
static bool offer_fixes(struct tune *t, struct search_row **base, struct failure *failure)
{
    const struct fix_search *search = t->search;
    if (is_searched_apart(t, t->finding))
        return !finding_is_fixed(t->finding) || offer(t, t->finding->fix, base, failure);
    for (unsigned i = 0; search->verdict == FIX_CHOOSE && i < search->count; i++)
        if (search->list[i]->evaluation.rating == RATING_FIX
            && !offer(t, search->list[i], base, failure))
            return false;
    for (const struct fix *c = search->present; search->verdict == FIX_CHOOSE && c != NULL;
         c = c->next)
        if (c->is_scaled && c->evaluation.rating == RATING_FIX
            && c->evaluation.left <= search->list[0]->evaluation.left + FIX_EQUAL
            && !offer(t, c, base, failure))
            return false;
    return true;
}

static bool has_defaults(const struct tune_space *space)
{
    for (unsigned i = 0; i < space->setting_count; i++)
        if (!space->settings[i].is_default)
            return false;
    return true;
}

static bool is_advised_against(const struct tune *t)
{
    return t->now->differs != NULL && t->is_fast && has_defaults(&t->search->space);
}

/* The fix for a timeout above the range stops at its end. With --ride-out, it may go further. */
static bool wants_shorter(const struct tune *t)
{
    const bool is_allowed = t->request.min_tolerance > 0 && t->now->year.time_down > FIX_GAIN_MIN;
    if (t->reason == REASON_FINDING)
        return t->finding->kind == FINDING_TIMEOUT && is_allowed;
    return t->best == t->now && !tune_has_problem(t) && (is_allowed || is_advised_against(t));
}

static bool take(struct tune *t, const struct search_row *row, struct failure *failure)
{
    struct tune_candidate *c;
    if (!tune_make(t, &row->remedy, &c, failure)
        || (t->shortens && !fix_weigh_year(t->search, c->fix, failure)))
        return false;
    const bool is_advised = t->shortens && is_advised_against(t) && c->differs == NULL;
    const double gain = tune_lost_time(t, t->now) - tune_lost_time(t, c);
    if (c != t->best && (!t->shortens || is_advised || gain >= FIX_GAIN_MIN)) {
        t->reason = is_advised ? REASON_VENDOR : REASON_OPTIONS;
        t->best = c;
    }
    t->is_solved = t->table.is_for_goals;
    t->relaxed = t->is_solved ? NULL : t->relaxed;
    t->reason = t->is_solved ? REASON_OPTIONS : t->reason;
    return true;
}

/* A goal that fails as written comes first. The options only add to the fix of the finding. */
static bool choose_settings(struct tune *t, struct failure *failure)
{
    struct search *search = &t->table.search;
    struct search_row *base = &search->present, *best = base;
    search->measure = measure;
    search->context = t;
    /* Some systems tolerate only a tenth of their timeout. */
    search->reach *= fmax(1, t->request.min_tolerance * 1e9 / (double) t->now->timeout);
    if (!tune_judge(t, t->now, STAGE_VERIFIED, &base->score, failure)
        || !offer_fixes(t, &base, failure))
        return false;
    const struct tune_candidate *fallback = t->best;
    base = t->table.is_for_goals ? &search->present : base;
    t->base = t->table.is_for_goals ? t->now : t->best;
    search->present.score.is_out = base != &search->present && t->options.preferred == UINT32_MAX;
    t->shortens = base->score.distance == 0 && wants_shorter(t);
    if (t->shortens && !tune_judge(t, t->base, STAGE_VERIFIED, &base->score, failure))
        return false;
    if (base->score.distance == 0)
        return true;
    if (!search_steps(search, base, &best, failure))
        return false;
    search->is_spent &= t->refusals < REFUSALS_MAX;
    if (!change_table_fill(&t->table, best, failure))
        return false;
    const bool is_confirmed = t->table.row_count > 0 && t->table.rows[0]->meets_goals;
    if (best != NULL && best->score.missed == 0 && (is_confirmed || !t->table.is_for_goals))
        return take(t, best, failure);
    t->best = tune_fails_options(t, fallback) ? NULL : t->best;
    /* One of the rows that conflict may meet the options, and so become `relaxed`. */
    for (unsigned i = 0; i < t->table.row_count && t->best == NULL && t->relaxed == NULL; i++)
        if (!search_try(search, &t->table.rows[i]->remedy, STAGE_VERIFIED, &best, failure))
            return false;
    t->longer = tune_can_ride_out(t) ? NULL : t->longer;
    return true;
}

/* If the present settings stay, the best fix is the other side of a trade-off. If a goal fails, the
 * row that comes nearest takes its place. */
static bool find_other_side(struct tune *t, struct failure *failure)
{
    const struct fix_search *search = t->search;
    const bool has_fix
        = search->count > 0 && search->verdict != FIX_NO_FIX && search->verdict != FIX_CANNOT_TELL;
    const struct fix *fix = has_fix ? search->list[0] : NULL;
    if (is_searched_apart(t, t->finding))
        fix = t->finding->fix;
    if (t->best != t->now || fix == NULL)
        return true;
    if (t->table.outcome != CHANGES_JUDGED)
        return tune_make(t, fix->moves, &t->other, failure);
    if (tune_is_like_nearest(t, fix)
        && !tune_make(t, &t->table.rows[0]->remedy, &t->other, failure))
        return false;
    return t->other == NULL
           || (fix_examine(t->search, t->other->fix, false, failure)
               && tune_retest(t, t->other, failure));
}

/* Without the budget for its own trials, `tune` can only pass on the finding's fix. It cannot tell
 * whether that meets the user's options. */
static bool choose_without_trials(struct tune *t, struct failure *failure)
{
    const bool has_fix = t->finding != NULL && t->finding->fix != NULL;
    t->is_over_budget = true;
    t->is_solved = false;
    t->best = t->now;
    t->other = t->relaxed = t->shorter = t->longer = NULL;
    t->taken = NULL;
    t->row_count = 0;
    t->reason = REASON_FINDING;
    return !has_fix || tune_has_options(t)
           || tune_make(t, t->finding->fix->moves, t->finding->is_trade_off ? &t->other : &t->best,
                        failure);
}

/* ---- The verdict ----------------------------------------------------------------------------- */

static enum tune_doubt doubt_of(const struct tune *t)
{
    const struct findings *f = t->findings;
    const bool knows_deposals
        = f->calm.is_measured && f->calm.present->impact.of[PROBLEM_LEADER_CHANGES] > 0;
    if (tune_failed_goal(t, t->now) != NULL)
        return DOUBT_GOAL;
    if (t->finding == NULL && t->now->year.deposed > 0 && !knows_deposals)
        return DOUBT_DEPOSALS;
    if (t->finding == NULL && !findings_are_complete(f))
        return DOUBT_BUDGET;
    if (scenario_provenance(t->request.scenario)->observed.unexplained != NULL)
        return DOUBT_LOGS;
    const bool is_open = objectives_worst(&tune_goals_of(t->now)->verdicts) != OBJECTIVE_PASS;
    return is_open ? DOUBT_OBJECTIVE : DOUBT_NONE;
}

static enum fix_verdict verdict_of(const struct tune *t)
{
    const bool stays = t->best == NULL || t->best == t->now;
    if (fidelity_of(&t->findings->written) == FIDELITY_MISCONFIGURED)
        return FIX_NO_FIX;
    if (!stays || t->taken != NULL)
        return stays ? FIX_TRADE_OFF : FIX_CHOOSE;
    if (t->is_over_budget && (t->finding == NULL || tune_has_options(t)))
        return FIX_CANNOT_TELL;
    if (tune_is_other_incident(t) || t->table.is_spent)
        return FIX_CANNOT_TELL;
    if (t->best == NULL || (t->table.outcome == CHANGES_JUDGED && !t->is_over_budget))
        return FIX_NO_FIX;
    if (t->is_over_budget || is_searched_apart(t, t->finding))
        return t->other != NULL                 ? FIX_TRADE_OFF
               : finding_is_settled(t->finding) ? FIX_NO_FIX
                                                : FIX_CANNOT_TELL;
    if (t->search->verdict != FIX_CHOOSE && t->search->verdict != FIX_TRADE_OFF)
        return t->search->verdict;
    /* The user accepts a problem that is not severe, if the present settings meet the options. */
    return has_preference(t) && t->search->problem >= PROBLEM_OUTAGE ? FIX_KEEP : FIX_TRADE_OFF;
}

static void decide(struct tune *t)
{
    t->verdict = verdict_of(t);
    t->doubt = t->verdict == FIX_KEEP ? doubt_of(t) : DOUBT_NONE;
    t->verdict = t->doubt != DOUBT_NONE ? FIX_CANNOT_TELL : t->verdict;
}

/* Runs without stalls cannot show that timeouts below the sensible range are safe. The vendor's
 * own advice for production is exempt. */
bool tune_is_conditional(const struct tune *t)
{
    const struct scenario *s = t->request.scenario;
    const struct tune_candidate *now = t->now, *longer = t->longer;
    const bool knows_stalls = t->request.min_tolerance != 0 || s->hiccup_count > 0;
    if (knows_stalls || !tune_knows_years(t) || longer == NULL)
        return false;
    const bool vendor_prefers_present = now->differs == NULL && longer->differs != NULL;
    const bool longer_is_safer
        = tolerance_shortest(&longer->tolerance) > tolerance_shortest(&now->tolerance);
    return !vendor_prefers_present && longer_is_safer && *s->system != '\0'
           && range_place_of(&t->search->range, s) == RANGE_BELOW;
}

/* The finding must name the same fix. */
static void update_finding(struct tune *t)
{
    const struct tune_candidate *named = t->verdict == FIX_CHOOSE ? t->best : t->other;
    struct finding *finding = t->finding;
    if (finding == NULL || named == NULL || t->is_over_budget || t->taken != NULL)
        return;
    if (!is_searched_apart(t, finding) && named->fix->evaluation.rating >= RATING_TRADE_OFF) {
        finding->fix = named->fix;
        finding->is_trade_off = named == t->other;
    }
}

bool tune_is_other_incident(const struct tune *t)
{
    const enum fidelity found = fidelity_of(&t->findings->written);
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

/* Without a problem, the rows show what shorter and longer timeouts would do. */
static bool add_rows(struct tune *t, struct failure *failure)
{
    const struct scenario *s = t->now->fix->scenario;
    if (!add_row(t, t->best, failure) || !add_row(t, t->other, failure)
        || !add_row(t, t->relaxed, failure))
        return false;
    if (t->best != NULL)
        t->longer = NULL;
    if (tune_has_problem(t) && t->longer == NULL && !t->options.shows_trade_off)
        return true;
    /* Timeouts below the sensible range stand beside the default ones. */
    const struct timeout_range *range = &t->search->range;
    const bool is_short = range_place_of(range, s) == RANGE_BELOW && t->request.limit_count == 0
                          && range->present < 1;
    if (!tune_find_multiple(t, 0.5, &t->shorter, failure)
        || (t->longer == NULL
            && !tune_find_multiple(t, is_short ? 1 / range->present : 2, &t->longer, failure)))
        return false;
    if (t->shorter != NULL && t->best == t->now && has_any_fault(s)
        && !fix_examine(t->search, t->shorter->fix, false, failure))
        return false;
    return add_row(t, t->longer, failure) && add_row(t, t->shorter, failure);
}

/* ---- All together ---------------------------------------------------------------------------- */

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
    fix_changes_set(&t->kills, "faults", faults);
    if (s->duration < 7 * away * SECOND)
        fix_changes_set(&t->kills, "duration", duration);
}

bool tune_adds_kills(const struct tune *t)
{
    return t->kills.count > 0 && t->findings->real == NULL && t->search->is_normal;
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
    struct findings *f = t->findings;
    const struct fix_request request = {t->request.scenario,         FIX_BUDGET_QUICK,
                                        .jobs = f->request.jobs,     .shared_budget = &f->budget,
                                        .subject = SUBJECT_EXAMPLES, .no_waiting = true};
    return f->real == NULL || fix_search_run(&t->examples, &request, failure);
}

static bool open_present(struct tune *t, struct failure *failure)
{
    struct tune_candidate *shorter = t->now, *longer = NULL;
    t->phases = tolerance_phases(&t->now->fix->testbed);
    if (t->request.limit_count > 0
        && !(tune_find_multiple(t, 0.5, &shorter, failure)
             && tune_find_multiple(t, 2, &longer, failure)))
        return false;
    if (shorter == NULL && longer == NULL)
        return failure_set_user(failure, "no other settings can be tried: each one is beyond the "
                                         "limits of --vary, is refused, or gives a warning");
    return add_row(t, t->now, failure);
}

static bool open_goals(struct tune *t, struct failure *failure)
{
    const struct findings_request *r = &t->request;
    const struct tune_options *o = &t->options;
    const struct goal_options options
        = {o->unwanted, o->unwanted_text, o->required.list, o->required.texts, o->required.count};
    t->goals = user_goals_of(r->scenario, &options, r->arena);
    /* Goals have a second budget. Objectives need so many runs that they also share the first. */
    struct budget *first = &t->findings->budget;
    const uint64_t shared = t->goals.objectives.count > 0 ? first->left / 2 : 0;
    first->left -= shared;
    const struct change_request request
        = {r->scenario, r->scenario->seed,   first->total + shared,         CHANGE_STEPS_MAX,
           &t->goals,   .limits = r->limits, .limit_count = r->limit_count, .jobs = r->jobs};
    t->now->row = &t->table.written;
    return change_table_open(&t->table, &request, failure);
}

bool tune_fits(const struct findings_request *request, struct failure *failure)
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
    /* If the outages call for a change, any value within --vary may be the best one. */
    const bool costs_time = t->search->verdict == FIX_CHOOSE && t->search->problem >= PROBLEM_OUTAGE
                            && t->kills.count == 0 && !t->search->plan.as_year;
    if (t->request.limit_count > 0 && costs_time && !has_preference(t))
        t->options.preferred = metric_find("lost_time", strlen("lost_time"));
    t->best = t->base = t->now;
    if (!open_present(t, failure) || tune_is_other_incident(t))
        return !failure->set;
    if (!choose_settings(t, failure) || !find_other_side(t, failure))
        return false;
    decide(t);
    return tune_find_marks(t, failure) && add_rows(t, failure);
}

/* The answer can name `relaxed` and `longer`, and the fixes of other problems. Users who make
 * several changes make them together. */
static bool retest_rest(struct tune *t, struct failure *failure)
{
    struct findings *f = t->findings;
    const bool is_apart = is_searched_apart(t, t->finding) && t->reason != REASON_OPTIONS;
    bool fits;
    if (t->verdict == FIX_KEEP && t->other == NULL && tune_is_conditional(t)
        && !tune_retest(t, t->longer, failure))
        return false;
    if (t->relaxed != NULL && !tune_retest(t, t->relaxed, failure))
        return false;
    if (t->relaxed != NULL && retests_refute(&t->relaxed->fix->last))
        t->relaxed = NULL;
    if (t->verdict != FIX_CHOOSE || t->options.shows_trade_off)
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
    t->request = t->findings->request;
    const struct findings_request *r = &t->request;
    const struct scenario *s = r->scenario;
    struct budget *budget = &t->findings->budget;
    choose_finding(t);
    if (tune_candidate_of(t, t->search->present) == NULL)
        return failure_set(failure, "out of memory");
    if (!open_goals(t, failure))
        return false;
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
    decide(t);
    if (t->doubt == DOUBT_DEPOSALS)
        t->finding
            = findings_add(t->findings, &(struct finding){FINDING_CALM, PROBLEM_LEADER_CHANGES,
                                                          .text = tune_deposals_text(t)});
    update_finding(t);
    if (!findings_fix(t->findings, failure) || !retest_rest(t, failure)
        || !tune_try_other_faults(t, failure))
        return false;
    if (t->best != NULL)
        t->rollout = rollout_of(t->search, t->best->fix, r->arena);
    return arena_check(r->arena, failure);
}

void tune_close(struct tune *t)
{
    for (struct tune_candidate *c = t->now; c != NULL; c = c->next) {
        year_free(&c->year);
        scenario_free(c->stored);
    }
    change_table_close(&t->table);
    change_table_close(&t->marks);
    fix_search_close(&t->examples);
}
