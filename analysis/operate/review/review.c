#include "analysis/operate/review/review.h"

#include "analysis/operate/advice/judge.h"
#include "analysis/operate/survive/answer.h"
#include "analysis/operate/survive/command.h"

#define KEY(name, key) key,
const char *const review_verdict_keys[] = {REVIEW_VERDICTS(KEY)};

/* Whether a problem beside the search's question is left. A lesser one yields to a change. */
static bool leaves_problem(const struct advice_search *search, bool has_change)
{
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++)
        if (f->standing == STANDING_OTHER && !finding_is_fixed(search, f)
            && (!has_change || symptom_of(search, f)->rank <= RANK_DOWN))
            return true;
    return false;
}

static enum review_verdict verdict_of(const struct review *r)
{
    const struct advice_search *search = r->search;
    const struct survey *v = r->survey;
    const bool has_change = survey_needed_candidate(v) != search->present;
    if (r->is_unrecognised)
        return REVIEW_CANNOT_TELL;
    if (search->verdict == ADVICE_NO_FIX)
        return REVIEW_NO_FIX;
    if (search->verdict == ADVICE_CANNOT_TELL
        && (!has_change || rule_unmet(search) != 0 || search->objection != NULL))
        return REVIEW_CANNOT_TELL;
    if (leaves_problem(search, has_change))
        return budget_left_out(&r->adviser->budget, PART_FIXES) ? REVIEW_CANNOT_TELL
                                                                : REVIEW_NO_FIX;
    if (has_change)
        return REVIEW_CHANGE;
    const bool is_sound = survey_is_complete(v) && !v->is_unstable && v->verdict.failure == NULL;
    return is_sound && r->question == NULL ? REVIEW_NOTHING : REVIEW_CANNOT_TELL;
}

bool review_make(struct review *review, const struct scenario *scenario, const char *name,
                 const struct review_options *options, struct failure *failure)
{
    struct survey *v = review->survey;
    struct adviser_request request = options->adviser;
    review->scenario = request.search.scenario = scenario;
    review->arena = options->arena;
    review->question = scenario_provenance(scenario)->observed.question;
    review->cluster = options->cluster;
    review->is_unrecognised = options->is_unrecognised;
    survey_open(v, name, &request, review->arena);
    review->adviser = v->adviser;
    review->search = &v->adviser->search;
    const bool only_alerts
        = options->is_misconfigured || (options->only_alerts && !advice_has_goals(&request));
    review->verdict = REVIEW_CANNOT_TELL;
    if ((!only_alerts && !adviser_choose(v->adviser, failure)) || !survey_make(v, failure)
        || !alert_rules_plan(&review->alerts, v, review->arena, failure))
        return false;
    if (only_alerts)
        return survey_judge(v, failure);
    survey_add_trials(v);
    if (!checklist_try(review, failure) || !adviser_blame(v->adviser, true, failure)
        || !adviser_add_adjustments(v->adviser, failure) || !survey_retry_survived(v, failure)
        || !adviser_measure_candidates(v->adviser, true, &v->crash, failure)
        || !survey_judge(v, failure))
        return false;
    checklist_answer(review);
    changes_list(review);
    review->verdict = verdict_of(review);
    if (review->verdict == REVIEW_CANNOT_TELL)
        adviser_doubt(v->adviser, review->search->present, &v->verdict);
    return true;
}

void review_close(struct review *review)
{
    survey_close(review->survey);
}

const struct candidate_values *review_values(const struct review *review)
{
    const struct candidate_values *now = adviser_values(review->adviser, review->search->present);
    return now != NULL && now->is_measured ? now : NULL;
}
