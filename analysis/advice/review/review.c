#include "analysis/advice/review/review.h"

#include "analysis/base/builder.h"

#define KEY(name, key) key,
const char *const review_verdict_keys[] = {REVIEW_VERDICTS(KEY)};

static bool tune_settings(struct review *r, const struct review_options *options,
                          struct failure *failure)
{
    if (!tune_has_space(r->scenario))
        return true;
    r->is_tuned = true;
    r->tune.request = (struct tune_request){
        r->scenario,         .preferred = UINT32_MAX,      .ride_out = options->ride_out,
        .shows_trade = true, .jobs = options->survey.jobs, .progress = options->survey.progress,
        .arena = r->arena};
    return tune_search(&r->tune, failure) && tune_answer_make(&r->tune, &r->tune_answer, failure);
}

/* Makers design a cluster for one failure at a time, and for a store that works. Some also accept
 * two leaders; that is a problem only if a trade could remove them. */
static bool has_open_problem(const struct review *r)
{
    for (unsigned i = 0; i < r->changes.count; i++)
        if (r->changes.list[i].harm == HARM_TWO_WRITERS)
            return true;
    for (size_t i = 0; i < r->survey->case_count; i++) {
        const struct outcome *o = &r->survey->outcomes[i];
        const enum case_kind kind = r->survey->cases[i].kind;
        if (outcome_is_defeat(o) && !o->harms.of[harms_worst(&o->harms)].by_design
            && kind != CASE_MAINTENANCE && kind != CASE_STORE)
            return true;
    }
    return false;
}

static enum review_verdict verdict_of(const struct review *r)
{
    const struct survey *v = r->survey;
    const enum cure_ruling ruling = r->is_tuned ? r->tune.ruling : CURE_KEEP;
    if (changes_needed(&r->changes) > 0)
        return REVIEW_CHANGE;
    if (v->case_count == 0 || ruling == CURE_CANNOT_TELL)
        return REVIEW_CANNOT_TELL;
    if (has_open_problem(r) || ruling == CURE_NO_CURE || ruling == CURE_TRADE)
        return REVIEW_NO_CURE;
    return r->is_tuned && r->tune.other == NULL && tune_is_doubtful(&r->tune) ? REVIEW_CANNOT_TELL
                                                                              : REVIEW_NOTHING;
}

bool review_make(struct review *review, const struct scenario *scenario, const char *name,
                 const struct review_options *options, struct failure *failure)
{
    review->scenario = scenario;
    review->arena = options->survey.arena;
    if (!survey_make(review->survey, scenario, name, &options->survey, failure)
        || !alert_rules_plan(&review->alerts, review->survey, review->arena, failure))
        return false;
    if (options->only_alerts)
        return true;
    if (!tune_settings(review, options, failure) || !checklist_make(review, failure)
        || !changes_find(review, failure))
        return false;
    review->verdict = verdict_of(review);
    return arena_check(review->arena, failure);
}

void review_close(struct review *review)
{
    changes_close(&review->changes);
    if (review->is_tuned)
        tune_close(&review->tune);
    survey_close(review->survey);
}
