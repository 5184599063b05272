#include "analysis/operate/review/changes.h"

#include "analysis/adviser/candidates.h"
#include "analysis/base/builder.h"
#include "analysis/operate/advice/answer.h"
#include "analysis/operate/review/review.h"

unsigned changes_needed(const struct changes *changes)
{
    unsigned count = 0;
    for (unsigned i = 0; i < changes->count; i++)
        count += !changes->list[i].is_optional;
    return count;
}

const struct change *changes_find(const struct changes *changes, const struct finding *finding)
{
    for (unsigned i = 0; i < changes->count; i++)
        if (changes->list[i].candidate == finding->fix)
            return &changes->list[i];
    return NULL;
}

static void write_effect(FILE *out, struct advice_search *search, const struct candidate *candidate,
                         const struct finding *f)
{
    const char *words = finding_words(search, f->trial, f->symptom);
    if (f->trial == TRIAL_CHECK)
        fprintf(out, "It answers the warning: %s.", words);
    else
        fprintf(out, "Against %s%s: %s instead of %s.",
                symptom_of(search, f)->goal != NULL ? "failures of " : "", words,
                count_words(search, candidate, f->trial, f->symptom).text,
                count_words(search, search->present, f->trial, f->symptom).text);
}

/* The change consists of the candidate's adjustments that `before` lacks. `finding` can be NULL. */
static void add(struct review *r, struct change c, const struct candidate *before,
                const struct finding *finding, const char *cost)
{
    struct advice_search *search = r->search;
    struct changes *all = &r->changes;
    const unsigned needed = changes_needed(all);
    struct builder b;
    FILE *out = builder_open(&b, &search->arena);
    if (finding != NULL)
        write_effect(out, search, c.candidate, finding);
    if (*cost != '\0')
        fprintf(out, "%sCost: %s.", finding != NULL ? " " : "", cost);
    c.reason = builder_close(&b);
    const bool has_runs = finding != NULL && finding->trial != TRIAL_CHECK;
    c.trial = has_runs ? finding->trial : TRIAL_WRITTEN;
    c.problem = finding != NULL ? symptom_of(search, finding)->problem : PROBLEM_COUNT;
    if (c.problem == PROBLEM_COUNT)
        c.problem = PROBLEM_OUTAGE;
    struct candidate own = {.adjustment_count = 0};
    for (unsigned i = 0; i < c.candidate->adjustment_count; i++)
        if (!candidate_has_adjustment(before, c.candidate->adjustments[i]))
            own.adjustments[own.adjustment_count++] = c.candidate->adjustments[i];
    c.source = candidate_source(&own, 0);
    c.number = 1 + (c.is_optional ? all->count - needed : needed);
    c.steps = change_steps_of(search, &own, c.settings, r->cluster);
    all->list[all->count++] = c;
}

/* The worst one that the choice was made for, and helps against; or NULL. */
static const struct finding *finding_of_choice(const struct advice_search *search)
{
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++)
        if (f->fix == search->choice && f->standing == STANDING_ASKED)
            return f;
    return NULL;
}

void changes_list(struct review *review)
{
    struct advice_search *search = review->search;
    if (search->choice != search->present)
        add(review,
            (struct change){search->choice, &search->choice->changes,
                            candidate_name(search, search->choice),
                            .is_optional = search->verdict == ADVICE_TRADE},
            search->present, finding_of_choice(search),
            candidate_cost(search, search->choice, search->present));
    for (const struct addition *one = search->additions;
         one < search->additions + search->addition_count; one++) {
        add(review,
            (struct change){one->candidate, &one->adjustment->fix.changes,
                            adjustment_name(search, one->adjustment),
                            .is_optional = one->is_optional},
            one->before, one->finding,
            one->only_outlasts ? "it only outlasts these faults"
                               : candidate_cost(search, one->candidate, one->before));
    }
}
