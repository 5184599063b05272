#include "analysis/advice/review/changes.h"

#include "analysis/advice/review/review.h"

/* The number of keys of `part` that `all` sets, too. Two searches can find other values for a
 * key. */
static unsigned shared_keys(const struct cure *all, const struct cure *part)
{
    unsigned count = 0;
    for (unsigned i = 0; i < part->changes.count; i++)
        count += cure_changes_value(&all->changes, part->changes.list[i].key) != NULL;
    return count;
}

const struct change *changes_find_cure(const struct changes *changes, const struct cure *cure)
{
    for (unsigned i = 0; i < changes->count; i++)
        if (shared_keys(changes->list[i].cure, cure) == cure->changes.count)
            return &changes->list[i];
    return NULL;
}

unsigned changes_needed(const struct changes *changes)
{
    unsigned count = 0;
    for (unsigned i = 0; i < changes->count; i++)
        count += !changes->list[i].is_optional;
    return count;
}

/* Users apply all changes together, so no two may set the same key. The earlier one stays. */
static void add(struct review *r, struct change change)
{
    struct changes *all = &r->changes;
    if (change.cure == NULL || all->count == CHANGES_MAX)
        return;
    for (unsigned i = 0; i < all->count; i++)
        if (shared_keys(all->list[i].cure, change.cure) > 0)
            return;
    const unsigned needed = changes_needed(all);
    change.number = 1 + (change.is_optional ? all->count - needed : needed);
    if (change.harm == HARM_COUNT)
        change.harm = HARM_OUTAGE;
    change.steps = change_steps_of(change.cures, change.cure, r->cluster, r->arena);
    all->list[all->count++] = change;
}

static struct change change_of_finding(const struct review *r, const struct finding *one)
{
    const struct tune *t = &r->tune;
    struct change c = {one, one->cures, one->cure, one->harm,
                       .is_optional = one->is_trade || (one->is_normal && one->is_optional)};
    /* With the user's options, the choice of `tune` contains the cure, and goes further. */
    const bool is_chosen_by_options
        = r->is_tuned && t->ruling == CURE_CHOOSE && t->reason == REASON_OPTIONS;
    if (is_chosen_by_options && one == t->finding && one->cure != NULL)
        c = (struct change){one, t->cures, t->best->cure, .harm = one->harm};
    const bool is_candidate_of_tune
        = c.cure != NULL && c.cures == t->cures && one->goal.kind == GOAL_NONE;
    c.is_of_tune = r->has_rows && is_candidate_of_tune
                   && (one == t->finding || one->kind == FINDING_CHECKLIST);
    return c;
}

/* What the makers advise for production, or longer timeouts for short ones. */
static struct change change_of_tune(const struct review *r)
{
    const struct tune *t = &r->tune;
    struct change c = {NULL, t->cures, .harm = HARM_OUTAGE, .is_optional = t->ruling != CURE_CHOOSE,
                       .is_of_tune = true};
    if (r->has_rows && t->ruling == CURE_CHOOSE && t->reason == REASON_MAKERS)
        c.cure = t->best->cure;
    else if (r->has_rows && t->ruling == CURE_KEEP && t->other == NULL && tune_is_doubtful(t))
        c.cure = t->longer->cure;
    return c;
}

/* The cures of problems come first, then the other changes, and then the other options. */
void changes_find(struct review *review)
{
    const struct finding *one = review->survey->findings.first;
    const struct change tuning = change_of_tune(review);
    for (; one != NULL && !one->is_normal; one = one->next)
        if (one->follows == NULL)
            add(review, change_of_finding(review, one));
    for (unsigned optional = 0; optional < 2; optional++) {
        for (const struct finding *normal = one; normal != NULL; normal = normal->next) {
            const struct change c = change_of_finding(review, normal);
            if (normal->follows == NULL && c.is_optional == optional)
                add(review, c);
        }
        if (tuning.is_optional == optional)
            add(review, tuning);
    }
}
