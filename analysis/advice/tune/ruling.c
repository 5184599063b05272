#include "analysis/advice/tune/ruling.h"

#include "analysis/advice/cure/resemblance.h"
#include "analysis/advice/tune/candidate.h"
#include "analysis/advice/tune/search.h"
#include "scenarios/language/read/assumed.h"

static bool has_preference(const struct tune_request *r)
{
    return r->ride_out > 0 || r->required.count > 0 || r->preferred != UINT32_MAX;
}

bool tune_has_options(const struct tune_request *request)
{
    return has_preference(request) || request->limit_count > 0;
}

bool tune_is_searched_apart(const struct tune *t, const struct finding *finding)
{
    return finding != NULL && (finding->cures != t->cures || finding->goal.kind != GOAL_NONE);
}

/* ---- Without trials of settings -------------------------------------------------------------- */

static bool setup_has_mistake(const struct tune *t)
{
    return resemblance_of(&t->request.findings->written) == RESEMBLES_NOT_MISTAKE;
}

static bool has_unchecked_cure(const struct tune *t)
{
    return t->unchecked != NULL;
}

static bool has_unchecked_trade(const struct tune *t)
{
    return has_unchecked_cure(t) && t->finding->is_trade;
}

static bool budget_has_ended(const struct tune *t)
{
    return t->is_cut;
}

static bool was_incurable_before_cut(const struct tune *t)
{
    return t->is_cut && t->finding != NULL && !tune_has_options(&t->request)
           && finding_is_settled(t->finding);
}

/* ---- After the trials ------------------------------------------------------------------------ */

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

static bool finding_has_trade(const struct tune *t)
{
    return finding_is_apart(t) && t->other != NULL;
}

static bool finding_is_incurable(const struct tune *t)
{
    return finding_is_apart(t) && finding_is_settled(t->finding);
}

static bool search_found_no_cure(const struct tune *t)
{
    return t->cures->ruling == CURE_NO_CURE;
}

static bool search_cannot_tell(const struct tune *t)
{
    return t->cures->ruling == CURE_CANNOT_TELL;
}

/* The user accepts a harm that is not grave, if the present settings meet the options. */
static bool cure_has_price(const struct tune *t)
{
    const bool is_accepted = has_preference(&t->request) && t->cures->problem >= HARM_OUTAGE;
    return t->cures->ruling != CURE_KEEP && !is_accepted;
}

/* ---- Objections to keeping the settings ------------------------------------------------------ */

/* Only the runs of `tune` are long enough to show rare elections without a fault. */
static bool deposes_leaders(const struct tune *t)
{
    const struct cures *calm = &t->request.findings->calm;
    const bool is_known = calm->is_measured && calm->present->impact.of[HARM_LEADER_CHANGES] > 0;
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

static bool always(const struct tune *t)
{
    (void) t;
    return true;
}

/* ---- The ruling ------------------------------------------------------------------------------ */

#define RULE_ROW(name, condition, ruling) {condition, ruling},
static const struct {
    bool (*applies)(const struct tune *t);
    enum cure_ruling ruling;
} rules[] = {TUNE_RULES(RULE_ROW)};
#undef RULE_ROW

enum tune_rule tune_rule_of(const struct tune *t)
{
    unsigned rule = 0;
    while (!rules[rule].applies(t))
        rule++;
    return (enum tune_rule) rule;
}

enum cure_ruling tune_ruling_of(enum tune_rule rule)
{
    return rules[rule].ruling;
}

/* Runs on machines that never stall cannot vouch for settings that the makers would find short.
 * Their own advice for production is no such setting. */
bool tune_is_doubtful(const struct tune *t)
{
    const struct scenario *s = t->request.scenario;
    const struct tune_candidate *now = t->now, *longer = t->longer;
    const bool knows_stalls = t->request.ride_out != 0 || s->hiccup_count > 0;
    if (knows_stalls || !tune_knows_years(t) || longer == NULL)
        return false;
    const bool makers_prefer_present = now->differs == NULL && longer->differs != NULL;
    const bool longer_is_safer
        = ride_out_shortest(&longer->ride_out) > ride_out_shortest(&now->ride_out);
    return !makers_prefer_present && longer_is_safer && *s->system != '\0'
           && range_place_of(&t->cures->range, s) == RANGE_BELOW;
}
