/* A sweep as JUnit test cases: one for each expectation and objective of each variant, one for its
 * invariants, and one for what its runs did not test. */
#include "analysis/search/sweep/goals.h"
#include "analysis/verdict/test_cases.h"

static void add_variant(struct sweep *s, const struct evaluation *evaluation, unsigned v,
                        struct junit *tests)
{
    const struct scenario *scenario = s->plan->scenarios[v];
    const struct caveats caveats
        = s->checks.variants[v].has_failed
              ? caveats_of_invariants(&s->arena, &evaluation->sums[v].excused)
              : sweep_caveats(s, evaluation, v);
    const struct case_texts texts
        = {*s->plan->names[v] == '\0' ? scenario->title : s->plan->names[v],
           caveats_text(&s->arena, caveats), .scenario = scenario,
           .events_max = s->request->pool.events_max};
    const size_t first = tests->count;
    test_cases_add(tests, &s->checks, v, &texts);
    for (size_t i = 0; i < s->failed_goal_count; i++)
        if (s->failed_goals[i].variant == v)
            failed_goal_describe(tests, first, &s->failed_goals[i].goal);
}

void sweep_write_junit(struct sweep *s, const struct evaluation *evaluation, const char *error,
                       FILE *out)
{
    struct junit tests = {.arena = &s->arena};
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        add_variant(s, evaluation, v, &tests);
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
