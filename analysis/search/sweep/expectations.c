/* Judges the expectations of a sweep. */
#include <string.h>

#include "analysis/base/distinct.h"
#include "analysis/search/sweep/sweep.h"
#include "scenarios/language/advice/unmeasured.h"
#include "sim/assert.h"

/* Expectations with the same text are the same, unless only one of them has `sometimes`. */
static struct distinct_text *entry_of(struct distinct *kinds, const struct expectation *e)
{
    struct distinct_text *entry = distinct_entry(kinds, e->text, strlen(e->text));
    if (!e->sometimes)
        return entry;
    const uint32_t number = entry->number;
    return distinct_entry(kinds, &number, sizeof number);
}

/* At least one run of any variant must show a `sometimes`. Every run of the variants that have it
 * must meet any other expectation. */
static void judge(struct judged *judged, bool sometimes, bool sharded)
{
    judged->good = sometimes ? judged->all.shown > 0 : judged->all.failures == 0;
    judged->open = !judged->good && sometimes && sharded;
}

void sweep_add_up(struct sweep *s)
{
    const struct plan *plan = s->plan;
    const size_t count = plan->variant_count * (size_t) s->width;
    struct distinct kinds = {0};
    sim_assert(s->judged == NULL);
    s->judged_as = arena_array(&s->arena, count + 1, sizeof *s->judged_as);
    s->judged = arena_array(&s->arena, 2 * count + 1, sizeof *s->judged);
    for (unsigned v = 0; v < plan->variant_count; v++)
        for (uint32_t i = 0; i < plan->scenarios[v]->expectation_count; i++) {
            const struct expectation *e = &plan->scenarios[v]->expectations[i];
            struct distinct_text *kind = entry_of(&kinds, e);
            const size_t at = v * (size_t) s->width + i;
            struct judged *judged = &s->judged[kind->number];
            if (kind->value++ == 0)
                judged->first = at;
            judged->all.shown += s->tallies[at].shown;
            judged->all.failures += s->tallies[at].failures;
            judged->all.undecided += s->tallies[at].undecided;
            judged->all.unmeasured += s->tallies[at].unmeasured;
            s->judged_as[at] = kind->number;
            judge(judged, e->sometimes, plan->shard_count > 1);
        }
    distinct_free(&kinds);
}

void sweep_excuse(struct sweep *s, unsigned variant, uint32_t i)
{
    const size_t at = variant * (size_t) s->width + i;
    struct judged *judged = &s->judged[s->judged_as[at]];
    judged->all.failures -= s->tallies[at].failures;
    judged->all.undecided -= s->tallies[at].undecided;
    judged->all.excused += s->tallies[at].undecided;
    tally_excuse(&s->tallies[at]);
    judge(judged, false, s->plan->shard_count > 1);
}

const struct judged *sweep_judge(const struct sweep *s, unsigned variant, uint32_t i)
{
    sim_assert(s->judged != NULL);
    const size_t at = variant * (size_t) s->width + i;
    const struct judged *judged = &s->judged[s->judged_as[at]];
    return judged->first == at ? judged : NULL;
}

const struct tally *sweep_tally_like(const struct sweep *s, unsigned variant,
                                     const struct judged *judged)
{
    const uint32_t count = s->plan->scenarios[variant]->expectation_count;
    const uint32_t likely = (uint32_t) (judged->first % s->width); /* in most variants */
    for (uint32_t i = 0; i < count; i++) {
        const uint32_t place = (likely + i) % count;
        const size_t at = variant * (size_t) s->width + place;
        if (&s->judged[s->judged_as[at]] == judged)
            return &s->tallies[at];
    }
    return NULL;
}

bool sweep_fails(const struct sweep *s, unsigned variant, uint32_t i)
{
    sim_assert(s->judged != NULL);
    if (!s->plan->scenarios[variant]->expectations[i].sometimes)
        return sweep_tally_of(s, variant, i)->failures > 0;
    const size_t at = variant * (size_t) s->width + i;
    return s->judged[s->judged_as[at]].all.shown == 0 && s->plan->shard_count == 1;
}

const char *sweep_skips(const struct sweep *s, unsigned variant, uint32_t i)
{
    const struct tally *tally = sweep_tally_of(s, variant, i);
    /* Another shard may have the run that shows or measures it. */
    if (s->plan->shard_count > 1 || sweep_fails(s, variant, i) || tally->shown > tally->unmeasured)
        return NULL;
    const struct tally *runs = &s->invariants[variant];
    if (tally->shown + tally->failures == 0 && runs->shown + runs->failures > 0)
        return "no run reached this step";
    if (tally->shown + tally->failures == 0)
        return "the sweep stopped before this variant";
    const char *reason = expectation_cannot_fail(s->plan->scenarios[variant], i);
    if (reason != NULL)
        return reason;
    return tally->shown > 0 ? "no run had anything to measure" : "only other variants showed it";
}

bool sweep_is_untested(const struct sweep *s)
{
    for (unsigned v = 0; v < s->plan->variant_count; v++) {
        if (untested_any(&s->gaps[v].untested))
            return true;
        for (uint32_t i = 0; i < s->plan->scenarios[v]->expectation_count; i++)
            if (sweep_skips(s, v, i) != NULL)
                return true;
    }
    return false;
}
