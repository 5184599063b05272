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

static void write_effect(FILE *out, struct advice_table *t, const struct candidate *candidate,
                         const struct finding *f)
{
    const char *words = finding_words(t, f->column, f->symptom);
    if (f->column == COLUMN_CHECK)
        fprintf(out, "It answers the warning: %s.", words);
    else
        fprintf(out, "Against %s%s: %s instead of %s.",
                symptom_of(t, f)->goal != NULL ? "failures of " : "", words,
                count_words(t, candidate, f->column, f->symptom).text,
                count_words(t, t->present, f->column, f->symptom).text);
}

/* The change consists of the candidate's adjustments that `before` lacks. `finding` can be NULL. */
static void add(struct review *r, struct change c, const struct candidate *before,
                const struct finding *finding, const char *cost)
{
    struct advice_table *t = r->table;
    struct changes *all = &r->changes;
    const unsigned needed = changes_needed(all);
    struct builder b;
    FILE *out = builder_open(&b, &t->arena);
    if (finding != NULL)
        write_effect(out, t, c.candidate, finding);
    if (*cost != '\0')
        fprintf(out, "%sCost: %s.", finding != NULL ? " " : "", cost);
    c.reason = builder_close(&b);
    const bool has_runs = finding != NULL && finding->column != COLUMN_CHECK;
    c.column = has_runs ? finding->column : COLUMN_WRITTEN;
    c.problem = finding != NULL ? symptom_of(t, finding)->problem : PROBLEM_COUNT;
    if (c.problem == PROBLEM_COUNT)
        c.problem = PROBLEM_OUTAGE;
    struct candidate own = {.adjustment_count = 0};
    for (unsigned i = 0; i < c.candidate->adjustment_count; i++)
        if (!candidate_has_adjustment(before, c.candidate->adjustments[i]))
            own.adjustments[own.adjustment_count++] = c.candidate->adjustments[i];
    c.source = candidate_source(&own, 0);
    c.number = 1 + (c.is_optional ? all->count - needed : needed);
    c.steps = change_steps_of(t, &own, c.settings, r->cluster);
    all->list[all->count++] = c;
}

/* The worst one that the choice was made for, and helps against; or NULL. */
static const struct finding *finding_of_choice(const struct advice_table *t)
{
    for (const struct finding *f = t->findings; f < t->findings + t->finding_count; f++)
        if (f->fix == t->choice && f->standing == STANDING_ASKED)
            return f;
    return NULL;
}

void changes_list(struct review *review)
{
    struct advice_table *t = review->table;
    if (t->choice != t->present)
        add(review,
            (struct change){t->choice, &t->choice->changes, candidate_name(t, t->choice),
                            .is_optional = t->verdict == ADVICE_TRADE},
            t->present, finding_of_choice(t), candidate_cost(t, t->choice, t->present));
    for (const struct addition *one = t->additions; one < t->additions + t->addition_count; one++) {
        add(review,
            (struct change){one->candidate, &one->adjustment->fix.changes,
                            adjustment_name(t, one->adjustment), .is_optional = one->is_optional},
            one->before, one->finding,
            one->only_outlasts ? "it only outlasts these faults"
                               : candidate_cost(t, one->candidate, one->before));
    }
}
