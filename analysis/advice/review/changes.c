#include "analysis/advice/review/changes.h"

#include <string.h>

#include "analysis/advice/review/review.h"
#include "analysis/advice/survive/answer.h"
#include "analysis/base/builder.h"
#include "scenarios/language/language.h"

/* ---- The list -------------------------------------------------------------------------------- */

/* Whether `all` sets each key of `part`. Two searches can find other values for the same key. */
static bool contains(const struct cure *all, const struct cure *part)
{
    for (unsigned i = 0; i < part->changes.count; i++) {
        unsigned k = 0;
        while (k < all->changes.count
               && strcmp(all->changes.list[k].key, part->changes.list[i].key) != 0)
            k++;
        if (k == all->changes.count)
            return false;
    }
    return true;
}

unsigned changes_number_of(const struct changes *changes, const struct cure *cure)
{
    for (unsigned i = 0; i < changes->count; i++)
        if (contains(changes->list[i].cure, cure))
            return i + 1;
    return 0;
}

unsigned changes_needed(const struct changes *changes)
{
    unsigned count = 0;
    for (unsigned i = 0; i < changes->count; i++)
        count += !changes->list[i].is_optional;
    return count;
}

/* Less is more important: the needed changes, and then the order of the harms. */
static unsigned rank_of(const struct change *c)
{
    return (c->is_optional ? HARM_COUNT + 1 : 0) + (unsigned) c->harm;
}

static void add(struct review *r, struct change change)
{
    struct changes *all = &r->changes;
    unsigned at = 0, kept = 0;
    if (change.cure == NULL)
        return;
    for (; at < all->count && rank_of(&all->list[at]) <= rank_of(&change); at++)
        if (contains(all->list[at].cure, change.cure))
            return;
    for (unsigned i = 0; i < all->count; i++)
        if (i < at || !contains(change.cure, all->list[i].cure))
            all->list[kept++] = all->list[i];
    if (at == CHANGES_MAX)
        return;
    all->count = kept < CHANGES_MAX ? kept + 1 : CHANGES_MAX;
    memmove(&all->list[at + 1], &all->list[at], (all->count - 1 - at) * sizeof change);
    change.recipe = recipe_of(change.cures, change.cure, r->arena);
    all->list[at] = change;
}

/* ---- Where the cures come from --------------------------------------------------------------- */

static void add_tuning(struct review *r)
{
    struct tune *t = &r->tune;
    struct change c = {OCCASION_SCENARIO, .cures = &t->cures, .harm = t->cures.problem,
                       .is_optional = t->ruling != CURE_CHOOSE};
    if (t->ruling == CURE_CHOOSE) {
        c.cure = t->best->cure;
    } else if (t->ruling == CURE_TRADE) {
        c.cure = t->other->cure;
    } else if (t->ruling == CURE_KEEP && t->other == NULL && tune_is_doubtful(t)) {
        c.occasion = OCCASION_DOUBT;
        c.cure = t->longer->cure;
    } else if (t->ruling == CURE_NO_CURE && !t->cures.of_crash) {
        c.occasion = OCCASION_MEMBERS;
        c.cure = t->cures.note;
    }
    if (c.harm == HARM_COUNT)
        c.harm = HARM_OUTAGE;
    add(r, c);
}

/* As in `survive`, no longer timeout counts: it would only outlast this one fault. */
static bool search(struct review *r, const struct trial *trial, struct change *change,
                   struct failure *failure)
{
    const struct testbed *testbed = &r->survey->testbed;
    struct scenario *scenario = trial_scenario(testbed, trial, failure);
    struct trial_search *s = scenario != NULL ? arena_take(r->arena, sizeof *s) : NULL;
    if (s == NULL) {
        scenario_free(scenario);
        return scenario != NULL && arena_check(r->arena, failure);
    }
    s->scenario = scenario;
    s->next = r->changes.searches;
    r->changes.searches = s;
    const struct cure_request request
        = {scenario,          CURE_BUDGET_QUICK, trial->seed,
           testbed->jobs,     .is_trial = true,  .only = HARM_BIT(change->harm),
           .no_waiting = true};
    if (!cures_find(&s->cures, &request, failure))
        return false;
    change->cures = &s->cures;
    change->cure = cures_best(&s->cures);
    change->is_optional |= s->cures.ruling != CURE_CHOOSE;
    return true;
}

/* More members cost machines. So they are a needed change only if the loss of one machine stops
 * the cluster, and no change at all against two failures. */
static void take_from_survey(const struct survey *v, struct change *c)
{
    const struct failure_case *failure = &v->cases[c->case_index];
    c->cures = v->outcomes[c->case_index].cures;
    c->cure = cures_best(c->cures);
    c->is_optional = c->cures->ruling != CURE_CHOOSE || failure->kind == CASE_MAINTENANCE;
    if (c->cure == NULL && c->cures->note != NULL) {
        c->cure = c->cures->note;
        c->is_optional = failure->kind != CASE_MACHINE;
    }
}

static bool add_case(struct review *r, size_t index, struct failure *failure)
{
    const struct survey *v = r->survey;
    struct outcome line;
    if (!case_begins_line(v, index, &line) || harms_worst(&line.harms) > HARM_LOST_WRITES)
        return true;
    struct change *c = &r->changes.of_case[index];
    *c = (struct change){OCCASION_FAILURE, index, .harm = harms_worst(&line.harms)};
    if (v->outcomes[index].cures != NULL) {
        take_from_survey(v, c);
    } else {
        const bool loses = c->harm == HARM_LOST_WRITES;
        c->is_optional = (loses && line.harms.of[c->harm].by_design)
                         || v->cases[index].kind == CASE_MAINTENANCE;
        if (!search(r, loses ? &line.losing.trial : &line.worst.trial, c, failure))
            return false;
    }
    if (c->cure != c->cures->note || v->cases[index].kind != CASE_MAINTENANCE)
        add(r, *c);
    return true;
}

static bool add_trial(struct review *r, const struct trial *trial, struct change *change,
                      struct failure *failure)
{
    if (!search(r, trial, change, failure))
        return false;
    add(r, *change);
    return true;
}

bool changes_find(struct review *review, struct failure *failure)
{
    const struct survey *v = review->survey;
    const struct checklist *checklist = &review->checklist;
    review->changes.of_case = arena_array(review->arena, v->case_count + 1, sizeof(struct change));
    if (review->changes.of_case == NULL)
        return arena_check(review->arena, failure);
    if (review->is_tuned)
        add_tuning(review);
    for (size_t i = 0; i < v->case_count; i++)
        if (!add_case(review, i, failure))
            return false;
    if (harms_have(&checklist->pause.harms, HARM_TWO_WRITERS)
        && !add_trial(review, &checklist->pause.worst.trial,
                      &(struct change){OCCASION_PAUSE, .harm = HARM_TWO_WRITERS}, failure))
        return false;
    struct change *shutdown = &review->changes.of_shutdown;
    *shutdown = (struct change){OCCASION_SHUTDOWN, .harm = HARM_OUTAGE, .is_optional = true};
    return checklist->answers[CHECK_HANDOVER] != ANSWER_NO
           || add_trial(review, &checklist->stop.worst.trial, shutdown, failure);
}

void changes_close(struct changes *changes)
{
    for (struct trial_search *s = changes->searches; s != NULL; s = s->next) {
        cures_close(&s->cures);
        scenario_free(s->scenario);
    }
}
