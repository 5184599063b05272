#include "analysis/operate/review/review.h"

#include "analysis/base/builder.h"
#include "analysis/operate/tune/conditions.h"
#include "analysis/operate/tune/marks.h"

#define KEY(name, key) key,
const char *const review_verdict_keys[] = {REVIEW_VERDICTS(KEY)};

static bool tune_settings(struct review *r, struct failure *failure)
{
    struct findings *f = &r->survey->findings;
    if (!tune_has_space(r->scenario))
        return true;
    r->is_tuned = true;
    r->tune.findings = f;
    r->tune.options = (struct tune_options){.preferred = UINT32_MAX, .shows_trade_off = true};
    if (!tune_search(&r->tune, failure))
        return false;
    r->has_rows = !r->tune.is_over_budget;
    return tune_answer_make(&r->tune, &r->tune_answer, failure);
}

/* Whether something is unknown that could hide a finding. */
static bool is_inconclusive(const struct review *r)
{
    const struct findings *f = &r->survey->findings;
    if (!findings_are_complete(f) || r->survey->is_unstable
        || f->written.uncertainty == UNCERTAINTY_OBSERVED)
        return true;
    return r->is_tuned
           && (r->tune.verdict == FIX_CANNOT_TELL
               || (r->tune.other == NULL && tune_is_conditional(&r->tune)));
}

static enum review_verdict verdict_of(const struct review *r)
{
    const struct finding *problem = findings_first_problem(&r->survey->findings);
    if (r->is_unrecognised)
        return REVIEW_CANNOT_TELL;
    if (r->has_rows && tune_misses_goal(&r->tune) && !r->tune.table.is_spent)
        return REVIEW_NO_FIX;
    if (problem != NULL)
        return finding_is_fixed(problem) ? REVIEW_CHANGE : REVIEW_NO_FIX;
    if (changes_needed(&r->changes) > 0 && findings_are_complete(&r->survey->findings))
        return REVIEW_CHANGE;
    if (survey_unmet(r->survey) > 0
        || (r->is_tuned && tune_failed_goal(&r->tune, r->tune.now) != NULL))
        return REVIEW_CANNOT_TELL; /* no finding explains it */
    if (r->is_tuned && tune_marks_of(&r->tune).problem_count > 0)
        return r->tune.marks.outcome == CHANGES_JUDGED && r->tune.marks.row_count == 0
                   ? REVIEW_NO_FIX
                   : REVIEW_CANNOT_TELL;
    return is_inconclusive(r) || r->question != NULL ? REVIEW_CANNOT_TELL : REVIEW_NOTHING;
}

bool review_make(struct review *review, const struct scenario *scenario, const char *name,
                 const struct review_options *options, struct failure *failure)
{
    struct survey *v = review->survey;
    struct findings *f = &v->findings;
    struct findings_request request = options->findings;
    review->scenario = request.scenario = scenario;
    review->arena = request.arena;
    review->question = scenario_provenance(scenario)->observed.question;
    review->cluster = options->cluster;
    review->is_unrecognised = options->is_unrecognised;
    findings_open(f, &request);
    if ((!options->only_alerts && !findings_find(f, failure))
        || !survey_make(v, name, &options->required, failure)
        || !alert_rules_plan(&review->alerts, v, review->arena, failure))
        return false;
    if (options->only_alerts)
        return true;
    survey_add_findings(v);
    if (!checklist_try(review, failure) || !findings_fix(f, failure))
        return false;
    if (!tune_settings(review, failure) || !checklist_answer(review, failure))
        return false;
    if (!changes_find(review, failure))
        return false;
    review->verdict = verdict_of(review);
    sim_assert(review->verdict != REVIEW_CHANGE || changes_needed(&review->changes) > 0
               || review->arena->failed);
    return arena_check(review->arena, failure);
}

void review_close(struct review *review)
{
    if (review->is_tuned)
        tune_close(&review->tune);
    survey_close(review->survey);
}
