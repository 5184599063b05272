#include "analysis/operate/review/changes.h"

#include "analysis/base/builder.h"
#include "analysis/operate/review/review.h"
#include "analysis/operate/tune/conditions.h"

/* The number of keys of `part` that `all` sets, too. Two searches can find other values for a
 * key. */
static unsigned shared_keys(const struct fix *all, const struct fix *part)
{
    unsigned count = 0;
    for (unsigned i = 0; i < part->changes.count; i++)
        count += fix_changes_value(&all->changes, part->changes.list[i].key) != NULL;
    return count;
}

const struct change *changes_find_fix(const struct changes *changes, const struct fix *fix)
{
    for (unsigned i = 0; i < changes->count; i++)
        if (shared_keys(changes->list[i].fix, fix) == fix->changes.count)
            return &changes->list[i];
    return NULL;
}

bool changes_also_fix(const struct changes *changes, const struct finding *finding)
{
    for (unsigned i = 0; i < changes->count; i++)
        if (changes->list[i].finding == finding)
            return false;
    for (unsigned i = 0; i < changes->needed.count; i++)
        if (changes->needed.fixed[i] == finding)
            return true;
    return false;
}

unsigned changes_needed(const struct changes *changes)
{
    unsigned count = 0;
    for (unsigned i = 0; i < changes->count; i++)
        count += !changes->list[i].is_optional;
    return count;
}

/* ---- The fixes that are wanted --------------------------------------------------------------- */

static void want(struct changes *wanted, struct change change)
{
    if (change.fix != NULL && wanted->count < CHANGES_MAX)
        wanted->list[wanted->count++] = change;
}

static struct change change_of_finding(const struct review *r, const struct finding *one)
{
    const struct tune *t = &r->tune;
    struct change c = {one, one->search, one->fix, one->problem,
                       .is_optional = one->is_trade_off || (one->is_normal && one->is_optional)};
    /* With the user's options, the choice of `tune` contains the fix, and goes further. */
    const bool is_chosen_by_options
        = r->is_tuned && t->verdict == FIX_CHOOSE && t->reason == REASON_OPTIONS;
    if (is_chosen_by_options && one == t->finding && one->fix != NULL)
        c = (struct change){one, t->search, t->best->fix, .problem = one->problem};
    const bool is_candidate_of_tune
        = c.fix != NULL && c.search == t->search && one->goal.kind == GOAL_NONE;
    c.is_of_tune = r->has_rows && is_candidate_of_tune && !tune_misses_goal(t)
                   && (one == t->finding || one->kind == FINDING_CHECKLIST);
    return c;
}

/* The fix of a failed goal, the vendor's advice for production, or longer timeouts in place of very
 * short ones. */
static struct change change_of_tune(const struct review *r)
{
    const struct tune *t = &r->tune;
    struct change c = {NULL, t->search, .problem = PROBLEM_OUTAGE,
                       .is_optional = t->verdict != FIX_CHOOSE, .is_of_tune = true};
    if (r->has_rows && t->verdict == FIX_CHOOSE && (t->reason == REASON_VENDOR || t->is_solved))
        c.fix = t->best->fix;
    else if (r->has_rows && t->verdict == FIX_KEEP && t->other == NULL && tune_is_conditional(t))
        c.fix = retests_refute(&t->longer->fix->last) ? NULL : t->longer->fix;
    return c;
}

/* The fixes of problems come first, then the other changes, and then the other options. */
static void list_wanted(const struct review *r, struct changes *wanted)
{
    const struct finding *one = r->survey->findings.first;
    const struct change tuning = change_of_tune(r);
    for (; one != NULL && !one->is_normal; one = one->next)
        if (one->follows == NULL)
            want(wanted, change_of_finding(r, one));
    for (unsigned optional = 0; optional < 2; optional++) {
        for (const struct finding *normal = one; normal != NULL; normal = normal->next) {
            const struct change c = change_of_finding(r, normal);
            if (normal->follows == NULL && c.is_optional == optional)
                want(wanted, c);
        }
        if (tuning.is_optional == optional)
            want(wanted, tuning);
    }
}

/* ---- The fixes together ---------------------------------------------------------------------- */

/* The first accepted change that sets a key of this one; or NULL. */
static const struct change *rival_of(const struct changes *wanted, const bool *accepted,
                                     const struct change *c)
{
    for (unsigned i = 0; i < wanted->count; i++)
        if (accepted[i] && fix_changes_share_keys(&wanted->list[i].fix->changes, &c->fix->changes))
            return &wanted->list[i];
    return NULL;
}

/* An option must not bring back the problem that the changes have just fixed. */
static bool add_to_set(struct advice_set *set, struct findings *f, const struct change *c,
                       bool *fits, struct failure *failure)
{
    struct advice_set more = *set;
    if (!advice_set_add(&more, f, c->finding, c->fix, fits, failure))
        return false;
    if (c->is_optional && !f->written.is_normal)
        *fits = *fits && !retest_undoes(set->last.written, more.last.written);
    if (*fits)
        *set = more;
    return true;
}

/* Users apply all changes together, so no two may set the same key. A problem that the earlier
 * changes fix needs no change of its own. If they do not, its change can take the place of one of
 * them, provided that it fixes both problems. */
static bool accept(struct review *r, struct changes *wanted, bool *accepted, unsigned index,
                   struct failure *failure)
{
    struct findings *f = &r->survey->findings;
    struct advice_set *set = &r->changes.all;
    struct change *c = &wanted->list[index];
    const struct change *rival = rival_of(wanted, accepted, c);
    const bool is_problem = c->finding != NULL && !c->finding->is_normal && !c->is_optional;
    /* The user's options can ask for more than the fix of the finding. */
    const bool may_be_fixed = is_problem && set->count > 0 && c->fix == c->finding->fix;
    bool is_fixed = false;
    if (may_be_fixed && !advice_set_fixes(set, f, c->finding, &is_fixed, failure))
        return false;
    const bool is_same
        = rival != NULL && fix_changes_are_equal(&rival->fix->changes, &c->fix->changes);
    if (is_fixed || is_same || (rival != NULL && !is_problem))
        return true;
    const bool covers
        = rival == NULL || shared_keys(c->fix, rival->fix) == rival->fix->changes.count;
    if (rival != NULL && covers)
        accepted[rival - wanted->list] = false;
    const bool has_room = covers && rival_of(wanted, accepted, c) == NULL;
    if (has_room && !add_to_set(set, f, c, &accepted[index], failure))
        return false;
    if (rival != NULL)
        accepted[rival - wanted->list] = !accepted[index];
    if (!accepted[index] && c->finding != NULL && (rival == NULL || has_room))
        findings_drop_fix(f, c->fix);
    c->remains = set->remains;
    c->result = set->last.result;
    return true;
}

static void add(struct review *r, struct change change)
{
    struct changes *all = &r->changes;
    const unsigned needed = changes_needed(all);
    change.number = 1 + (change.is_optional ? all->count - needed : needed);
    if (change.problem == PROBLEM_COUNT)
        change.problem = PROBLEM_OUTAGE;
    if (!change.is_optional) {
        change.remains = all->needed.remains;
        change.result = all->needed.last.result;
    }
    change.steps = change_steps_of(change.search, change.fix, r->cluster, r->arena);
    all->list[all->count++] = change;
}

bool changes_find(struct review *review, struct failure *failure)
{
    struct changes *wanted = arena_take(review->arena, sizeof *wanted);
    bool accepted[CHANGES_MAX] = {0};
    if (wanted == NULL)
        return arena_check(review->arena, failure);
    list_wanted(review, wanted);
    for (unsigned optional = 0; optional < 2; optional++) {
        review->changes.needed = review->changes.all;
        for (unsigned i = 0; i < wanted->count; i++)
            if (wanted->list[i].is_optional == optional
                && !accept(review, wanted, accepted, i, failure))
                return false;
    }
    for (unsigned i = 0; i < wanted->count; i++)
        if (accepted[i])
            add(review, wanted->list[i]);
    return true;
}
