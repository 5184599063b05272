/* Turns the lines of a survey into trials of the adviser's search. */
#include <inttypes.h>
#include <math.h>

#include "analysis/adviser/thresholds.h"
#include "analysis/base/builder.h"
#include "analysis/operate/survive/answer.h"

#define LEAST_AMOUNT 1e-3 /* in seconds; a violation has no length */

struct line {
    const struct survey *survey;
    size_t index; /* of its first case */
    struct problems problems;
    bool lacks_store;
};

/* ---- Measuring ------------------------------------------------------------------------------- */

/* A failure that is fatal in one trial is not survived. And a survey stops at that trial, so shares
 * would mean nothing: the worst trial stands for all. */
static void take_worst(const struct result_job *job, const struct problems *problems)
{
    result_take_problems(job->result, problems);
    for (unsigned symptom = 0; symptom <= SYMPTOM_STAYS_DOWN; symptom++) {
        const struct problem *p = &problems->of[job->bench->symptoms.all[symptom].problem];
        struct count *count = &job->result->counts[symptom];
        if (count->failing == 0)
            continue;
        count->failing = count->runs;
        count->amount = fmax(fmax(p->longest, p->remaining), LEAST_AMOUNT);
    }
}

static struct phrase trial_words(struct count count)
{
    return phrase_format("%" PRIu64 " of %" PRIu64, count.touched, count.runs);
}

static bool retry_line(const struct result_job *job, const void *context, struct testbed *testbed)
{
    const struct line *line = context;
    struct problems problems = {0};
    testbed->skipped_seeds = job->depth == DEPTH_VERIFY ? FRESH_SEED - 1 : 0;
    if (!survey_retry_line(line->survey, line->index, testbed, &problems, job->failure))
        return false;
    take_worst(job, &problems);
    if (job->depth == DEPTH_SCREEN)
        job->result->depth = DEPTH_SAMPLE;
    return true;
}

static bool run_line(const struct result_job *job, const struct trial *trial)
{
    const struct line *line = trial->context;
    if (job->pace != &line->survey->adviser->search.present->pace)
        return trial_with_testbed(job, trial, retry_line);
    take_worst(job, &line->problems);
    job->result->lacks_store = line->lacks_store;
    job->result->depth = DEPTH_VERIFY;
    return true;
}

/* ---- Listing --------------------------------------------------------------------------------- */

/* The standard failure that has shown this problem of the case; 0 if none has. Any failover can
 * lose writes, so for them the kind of failure does not matter. */
static unsigned covering_trial(const struct advice_search *search, const struct failure_case *c,
                               enum problem_kind problem)
{
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++) {
        const struct trial *trial = &search->trials[f->trial];
        if (trial->role != ROLE_STANDARD || f->symptom > SYMPTOM_STAYS_DOWN
            || symptom_of(search, f)->problem != problem)
            continue;
        if (problem == PROBLEM_LOST_WRITES || trial_tries_case(trial, c))
            return f->trial;
    }
    return 0;
}

/* Systems are designed for one failure at a time, and for a working store. */
static unsigned add_trial(const struct survey *v, size_t index, const struct outcome *outcome)
{
    struct advice_search *search = &v->adviser->search;
    const enum case_kind kind = v->cases[index].kind;
    struct line *line = arena_take(&search->arena, sizeof *line);
    struct builder b;
    *line = (struct line){v, index, outcome->problems, outcome->lacks_store};
    case_write_line(builder_open(&b, &search->arena), v, index);
    const unsigned trial = search_add_trial(
        search, &(struct trial){builder_close(&b), ROLE_STANDARD, PART_FIXES, run_line, line,
                                .words = trial_words,
                                .is_double = kind == CASE_MAINTENANCE || kind == CASE_STORE,
                                .is_late = true});
    return trial < TRIALS_MAX ? trial : 0;
}

void survey_add_trials(struct survey *survey)
{
    struct outcome line;
    survey->adviser->search.present->crash = &survey->crash;
    for (size_t i = 0; i < survey->case_count; i++) {
        if (!case_begins_line(survey, i, &line)
            || problems_worst(&line.problems) > PROBLEM_LOST_WRITES)
            continue;
        const size_t repeated = case_repeated(survey, i);
        unsigned *trial = &survey->outcomes[i].trial;
        *trial = covering_trial(&survey->adviser->search, &survey->cases[i],
                                problems_worst(&line.problems));
        if (*trial == 0)
            *trial = repeated != i ? survey->outcomes[repeated].trial : add_trial(survey, i, &line);
    }
}

static bool is_shown(const struct advice_search *search, const struct candidate *candidate)
{
    for (unsigned i = 0; i < search->addition_count; i++)
        if (search->additions[i].candidate == candidate)
            return true;
    return candidate == search->present || candidate == search->choice;
}

/* The standard failures have only an outage of the store, and not its loss. */
bool survey_retry_survived(struct survey *survey, struct failure *failure)
{
    struct advice_search *search = &survey->adviser->search;
    struct outcome line;
    const bool has_change = search->choice != search->present || search->addition_count > 0;
    for (size_t i = 0; i < survey->case_count && has_change; i++) {
        if (survey->cases[i].kind != CASE_STORE || survey->outcomes[i].trial != 0
            || !case_begins_line(survey, i, &line))
            continue;
        const unsigned trial = survey->outcomes[i].trial = add_trial(survey, i, &line);
        for (struct candidate *candidate = search->present; trial != 0 && candidate != NULL;
             candidate = candidate->next)
            if (is_shown(search, candidate)
                && !search_fill(search, candidate, trial, DEPTH_SCREEN, failure))
                return false;
    }
    return true;
}

const struct finding *survey_finding(const struct survey *survey, size_t index)
{
    const struct advice_search *search = &survey->adviser->search;
    const struct outcome *first = &survey->outcomes[case_line_of(survey, index)];
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++)
        if (first->trial != 0 && f->trial == first->trial && f->symptom <= SYMPTOM_STAYS_DOWN
            && symptom_of(search, f)->problem == problems_worst(&first->problems))
            return f;
    return NULL;
}
