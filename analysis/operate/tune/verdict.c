#include "analysis/operate/tune/verdict.h"

#include "analysis/operate/advice/fix/fidelity.h"
#include "analysis/operate/tune/candidate.h"
#include "analysis/operate/tune/conditions.h"
#include "analysis/operate/tune/search.h"
#include "scenarios/language/read/assumed.h"

static bool has_preference(const struct tune_request *r)
{
    return r->min_tolerance > 0 || r->required.count > 0 || r->preferred != UINT32_MAX;
}

bool tune_has_options(const struct tune_request *request)
{
    return has_preference(request) || request->limit_count > 0 || request->unwanted != NULL;
}

bool tune_is_searched_apart(const struct tune *t, const struct finding *finding)
{
    return finding != NULL && (finding->search != t->search || finding->goal.kind != GOAL_NONE);
}

/* ---- Without trials of settings -------------------------------------------------------------- */

static bool is_misconfigured(const struct tune *t)
{
    return fidelity_of(&t->request.findings->written) == FIDELITY_MISCONFIGURED;
}

static bool has_unchecked_fix(const struct tune *t)
{
    return t->unchecked != NULL;
}

static bool has_unchecked_trade_off(const struct tune *t)
{
    return has_unchecked_fix(t) && t->finding->is_trade_off;
}

static bool budget_has_ended(const struct tune *t)
{
    return t->is_over_budget;
}

static bool was_unfixable_before_end(const struct tune *t)
{
    return t->is_over_budget && t->finding != NULL && !tune_has_options(&t->request)
           && finding_is_settled(t->finding);
}

static bool goals_need_events(const struct tune *t)
{
    return t->for_goals.is_spent && (t->best == NULL || t->best == t->now);
}

static bool goals_have_no_solution(const struct tune *t)
{
    return t->for_goals.outcome == CHANGES_JUDGED;
}

/* No search for it was possible, as after a violation. */
static bool goal_fails(const struct tune *t)
{
    return tune_failed_goal(t, t->now) != NULL;
}

static bool nothing_meets_options(const struct tune *t)
{
    return t->best == NULL;
}

static bool has_better_settings(const struct tune *t)
{
    return t->best != t->now;
}

static bool finding_is_apart(const struct tune *t)
{
    return tune_is_searched_apart(t, t->finding);
}

static bool finding_has_trade_off(const struct tune *t)
{
    return finding_is_apart(t) && t->other != NULL;
}

static bool finding_is_unfixable(const struct tune *t)
{
    return finding_is_apart(t) && finding_is_settled(t->finding);
}

static bool search_found_no_fix(const struct tune *t)
{
    return t->search->verdict == FIX_NO_FIX;
}

static bool search_cannot_tell(const struct tune *t)
{
    return t->search->verdict == FIX_CANNOT_TELL;
}

/* The user accepts a problem that is not severe, if the present settings meet the options. */
static bool fix_has_drawback(const struct tune *t)
{
    const bool is_accepted = has_preference(&t->request) && t->search->problem >= PROBLEM_OUTAGE;
    return t->search->verdict != FIX_KEEP && !is_accepted;
}

/* ---- Objections to keeping the settings ------------------------------------------------------ */

/* Only the runs of `tune` are long enough to show rare elections without a fault. */
static bool deposes_leaders(const struct tune *t)
{
    const struct fix_search *calm = &t->request.findings->calm;
    const bool is_known = calm->is_measured && calm->present->impact.of[PROBLEM_LEADER_CHANGES] > 0;
    return t->finding == NULL && t->now->year.deposed > 0 && !is_known;
}

static bool trials_were_left_out(const struct tune *t)
{
    return t->finding == NULL && !findings_are_complete(t->request.findings);
}

static bool logs_are_unexplained(const struct tune *t)
{
    return scenario_provenance(t->request.scenario)->observed.unexplained != NULL;
}

static bool objective_is_open(const struct tune *t)
{
    return objectives_worst(&tune_goals_of(t, t->now)->verdicts) != OBJECTIVE_PASS;
}

static bool always(const struct tune *t)
{
    (void) t;
    return true;
}

#define RULE_ROW(name, condition, verdict) {condition, verdict},
static const struct {
    bool (*applies)(const struct tune *t);
    enum fix_verdict verdict;
} rules[] = {TUNE_RULES(RULE_ROW)};
#undef RULE_ROW

enum tune_rule tune_rule_of(const struct tune *t)
{
    unsigned rule = 0;
    while (!rules[rule].applies(t))
        rule++;
    return (enum tune_rule) rule;
}

enum fix_verdict tune_verdict_of(enum tune_rule rule)
{
    return rules[rule].verdict;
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
