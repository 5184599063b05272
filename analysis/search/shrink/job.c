#include "analysis/search/shrink/job.h"

#include "analysis/base/interrupt.h"
#include "analysis/base/text.h"

bool shrink_job_run(struct shrink_job *j, struct shrink_trial trial, struct trial_sums *sums)
{
    trial.original = j->scenario;
    trial.goal = &j->goal;
    trial.path = j->path;
    trial.arena = &j->arena;
    trial.progress = &j->progress;
    *sums = (struct trial_sums){0};
    const bool good = !j->failure.set && shrink_trial_run(&trial, sums, &j->failure);
    budget_take(&j->budget, sums->events);
    return good && sums->runs > 0;
}

bool shrink_job_run_with_limits(struct shrink_job *j, struct shrink_trial trial,
                                struct trial_sums *sums)
{
    if (j->limits.count > 0) {
        trial.text = own_limits_after(&j->limits, trial.text);
        trial.limits = &j->limits;
    }
    return shrink_job_run(j, trial, sums);
}

static void ask_adviser(struct shrink_job *j)
{
    j->progress.hidden |= !text_is_terminal(stderr); /* a log hears only of the search */
    progress_say(&j->progress, "looking for a fix");
    j->advice = run_advice_find(&j->first, &j->advice_goals, &j->failure);
    if (j->advice != NULL && run_advice_sentences(j->advice) != NULL)
        j->fixed = run_advice_apply(j->advice);
}

static struct changes changes_of_fix(const struct shrink_job *j)
{
    if (j->fixed == NULL)
        return (struct changes){0};
    unsigned own, all;
    (void) scenario_overrides(j->scenario, &own);
    const struct override *overrides = scenario_overrides(j->fixed, &all);
    sim_assert(all >= own);
    return (struct changes){overrides + own, all - own};
}

static bool fix_passes(struct shrink_job *j, const char *text)
{
    const struct shrink_trial trial
        = {j->scenario, &j->goal, j->path, text, changes_of_fix(j), .matches_max = 1};
    struct trial_sums sums = {0};
    return j->fixed != NULL && shrink_trial_run(&trial, &sums, &j->failure) && sums.runs > 0
           && sums.matches == 0;
}

struct changes shrink_job_fix(struct shrink_job *j, const char *text)
{
    /* The search for a fix can take as long as the whole budget, so it needs some to be left. */
    if (j->advice != NULL || j->failure.set || interrupt_came() || budget_is_spent(&j->budget))
        return changes_of_fix(j);
    /* Users apply the fix of `why`, so the test must allow that one if it meets the condition. */
    ask_adviser(j);
    const bool has_condition = j->request->as_test && j->goal.kind == GOAL_EXPRESSION;
    if (has_condition && !fix_passes(j, text) && !j->failure.set) {
        shrink_job_close_advice(j);
        j->advice_goals = (struct goal_options){j->goal.expression, .unwanted_text = j->goal.text};
        ask_adviser(j);
    }
    return changes_of_fix(j);
}

void shrink_job_close_advice(struct shrink_job *j)
{
    scenario_free(j->fixed);
    run_advice_close(j->advice);
    j->fixed = NULL;
    j->advice = NULL;
}
