/* The summary of a run as JUnit's XML. */
#include "analysis/base/junit.h"

#include "analysis/base/builder.h"
#include "analysis/problems/untested.h"
#include "analysis/runner/summary/steps.h"
#include "analysis/runner/summary/summary.h"

static const char *failure_of(const struct run_record *record, uint32_t i)
{
    const enum truth truth = record->expectations[i].truth;
    if (record->scenario->expectations[i].sometimes || truth == TRUTH_TRUE)
        return NULL;
    return truth == TRUTH_FALSE ? "the expectation failed" : summary_undecided_text(record, i);
}

/* What a failed step has cut short is no second failure. */
static void judge_after_failed_step(const struct run_record *record, uint32_t i,
                                    struct arena *arena, struct junit_case *c)
{
    struct builder b;
    if (record->expectations[i].truth == TRUTH_UNDECIDED) {
        c->failure = NULL;
        c->skipped = summary_undecided_text(record, i);
    } else if (c->failure != NULL) {
        steps_write_failure_line(builder_open(&b, arena), record);
        c->failure = builder_close(&b);
        steps_print_failure(builder_open(&b, arena), record);
        c->detail = builder_close(&b);
    }
}

/* All test cases share one run, so each gets the same part of its time. CI servers add them up. */
struct junit summary_junit(const struct run_record *record, const struct untested *untested,
                           const char *command, bool strict, struct arena *arena)
{
    const struct scenario *s = record->scenario;
    const uint32_t broken = run_record_broken(record);
    const struct junit_case shared
        = {.classname = *s->variant == '\0' ? s->title : s->variant, .command = command};
    struct junit tests = {.arena = arena, .strict = strict};
    struct junit_case c = shared;
    if (untested_any(untested)) {
        c.name = JUNIT_UNTESTED;
        c.skipped = untested_words(arena, untested, UNTESTED_ALL);
        c.failure = untested->ended_early > 0 ? c.skipped : NULL;
        junit_add(&tests, c);
    }
    c = shared;
    c.seconds = record->took / (s->expectation_count + 1);
    c.name = "promises of the algorithm";
    c.failure = broken > 0 ? "an invariant was violated" : NULL;
    c.detail = builder_format(arena, "value: %u", broken);
    junit_add(&tests, c);
    for (uint32_t i = 0; i < s->expectation_count; i++) {
        const struct expectation_outcome *o = &record->expectations[i];
        c.name = s->expectations[i].text;
        c.failure = failure_of(record, i);
        c.skipped = untested_expectation(record, i);
        c.detail = o->has_value ? builder_format(arena, "value: %.6g", o->value) : "no value";
        if (steps_failed(&record->result) != NULL)
            judge_after_failed_step(record, i, arena, &c);
        junit_add(&tests, c);
    }
    return tests;
}
