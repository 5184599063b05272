/* A sweep as JUnit test cases: one for each expectation and objective of each variant, one for its
 * invariants, and one for what its runs did not test. */
#include <inttypes.h>
#include <string.h>

#include "analysis/base/junit.h"
#include "analysis/search/sweep/goals.h"

static const char *class_of(const struct sweep *s, unsigned variant)
{
    const char *name = s->plan->names[variant];
    return *name == '\0' ? s->plan->scenarios[variant]->title : name;
}

/* Completes a test case of one variant with the number of runs that failed. All test cases of a
 * variant share its runs, so each gets the same part of their time. CI servers add them up. */
static void add_case(const struct sweep *s, unsigned variant, struct junit_case c,
                     const struct tally *tally, struct junit *tests)
{
    const struct scenario *scenario = s->plan->scenarios[variant];
    c.classname = class_of(s, variant);
    c.seconds = s->took[variant] / (scenario->expectation_count + 1);
    if (c.failure != NULL) {
        c.command = sweep_repeat(s, tests->arena, variant, tally->first_failed);
        c.detail = arena_format(tests->arena,
                                "%" PRIu64 " of %" PRIu64 " runs failed, %" PRIu64
                                " undecided, first with seed %" PRIu64,
                                tally->failures - tally->undecided, tally->shown + tally->failures,
                                tally->undecided, tally->first_failed);
    }
    junit_add(tests, c);
}

static const char *failure_of(const struct sweep *s, unsigned variant, uint32_t i)
{
    if (!sweep_fails(s, variant, i))
        return NULL;
    if (s->plan->scenarios[variant]->expectations[i].step != 0)
        return "the step failed";
    return s->plan->scenarios[variant]->expectations[i].sometimes
               ? "no run showed it"
               : "the expectation failed or is undecided";
}

static void add_variant(const struct sweep *s, unsigned v, struct junit *tests)
{
    const struct scenario *sc = s->plan->scenarios[v];
    const char *untested = gaps_words(tests->arena, &s->gaps[v], 1, UNTESTED_ALL);
    if (*untested != '\0' && untested_any(&s->gaps[v].untested))
        junit_add(tests, (struct junit_case){
                             .classname = class_of(s, v),
                             .name = JUNIT_UNTESTED,
                             .failure = s->gaps[v].untested.ended_early > 0 ? untested : NULL,
                             .skipped = untested});
    add_case(s, v,
             (struct junit_case){
                 .name = "promises of the algorithm",
                 .failure = s->invariants[v].failures > 0 ? "an invariant was violated" : NULL},
             &s->invariants[v], tests);
    for (uint32_t i = 0; i < sc->expectation_count; i++)
        add_case(s, v,
                 (struct junit_case){.name = sc->expectations[i].text,
                                     .failure = failure_of(s, v, i),
                                     .skipped = sweep_skips(s, v, i)},
                 sweep_tally_of(s, v, i), tests);
}

/* For the variant's cases, which begin with the index `first`. */
static void describe_variant(struct sweep *s, const struct figures *figures, unsigned v,
                             struct junit *tests, size_t first)
{
    bool has_failed = false;
    for (size_t i = 0; i < s->failed_goal_count; i++)
        if (s->failed_goals[i].variant == v)
            failed_goal_describe(tests, first, &s->failed_goals[i].goal);
    for (size_t i = first; i < tests->count; i++)
        has_failed |= tests->cases[i].failure != NULL;
    const struct caveats caveats = has_failed
                                       ? caveats_of_invariants(&s->arena, &figures->sums[v].excused)
                                       : sweep_caveats(s, figures, v);
    const bool has_gaps = strcmp(tests->cases[first].name, JUNIT_UNTESTED) == 0;
    caveats_describe(tests, first + has_gaps, caveats);
}

void sweep_write_junit(struct sweep *s, const struct figures *figures, const char *error, FILE *out)
{
    struct junit tests = {.arena = &s->arena, .strict = s->request->strict};
    for (unsigned v = 0; v < s->plan->variant_count; v++) {
        const size_t first = tests.count;
        add_variant(s, v, &tests);
        const struct objective_verdicts *own = &figures->objectives[v];
        /* The other shards may decide what this one leaves open. */
        for (size_t i = 0; i < own->count; i++)
            if (s->plan->shard_count == 1 || own->all[i].result == OBJECTIVE_FAIL)
                objectives_add_cases(&tests, &(struct objective_verdicts){&own->all[i], 1},
                                     class_of(s, v), NULL);
        describe_variant(s, figures, v, &tests, first);
    }
    if (error != NULL)
        junit_add(&tests, (struct junit_case){.classname = s->plan->scenarios[0]->title,
                                              .name = "the result is complete",
                                              .failure = error});
    if (s->until != NULL && !until_reached(s->until))
        junit_add(&tests, (struct junit_case){.classname = s->plan->scenarios[0]->title,
                                              .name = s->request->until,
                                              .failure = "the interval is not narrow enough"});
    junit_write(&tests, s->plan->scenarios[0]->title, out);
}
