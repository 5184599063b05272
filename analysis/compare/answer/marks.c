#include "analysis/compare/answer/marks.h"

#include "analysis/compare/answer/verdict.h"
#include "analysis/compare/winner/flaws.h"
#include "analysis/record/labels.h"
#include "sim/assert.h"

const struct mark_words mark_words[FAILURE_MARK_COUNT] = {
    [FAILURE_VIOLATION] = {"Invariant violated", "invariant violated", "#"},
    [FAILURE_SPLIT_BRAIN] = {"Split brain", LABEL_SPLIT_BRAIN, "!"},
    [FAILURE_LATE_WRITES] = {"Late writes", "late writes", "@"},
    [FAILURE_DOUBLE_GRANTS] = {"Double grants", "double grants", "+"},
    [FAILURE_STALE_WRITES] = {"Stale writes", "stale writes", "$"},
    [FAILURE_LOST_WRITES] = {"Lost writes", LABEL_LOST_WRITES, "&"},
    [FAILURE_STAYS_DOWN] = {"Stays down", "stays down", "^"},
    [FAILURE_UNSTABLE] = {"Unstable", "unstable", "="},
    [FAILURE_STORMS] = {"Election storms", LABEL_STORMS, "~"},
};

static uint64_t larger(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

uint64_t marks_runs(const struct verdict *v, uint32_t group, enum failure_mark mark)
{
    const struct problem *of = v->problems[group].of;
    const struct variant_facts *facts = &v->facts[group];
    switch (mark) {
    case FAILURE_VIOLATION:
        return of[PROBLEM_VIOLATION].runs;
    case FAILURE_SPLIT_BRAIN: /* the problem also has the runs with only a late write */
        return of[PROBLEM_SPLIT_BRAIN].runs - facts->only_late_runs;
    case FAILURE_LATE_WRITES:
        return facts->shows_late_writes ? facts->late_runs : 0;
    case FAILURE_DOUBLE_GRANTS:
        return facts->double_grant_runs;
    case FAILURE_STALE_WRITES:
        return facts->stale_runs;
    case FAILURE_LOST_WRITES: /* as in the summary of `run` */
        return larger(of[PROBLEM_LOST_WRITES].runs, v->sums[group].lost_writes.runs);
    case FAILURE_STAYS_DOWN:
        return flaws_stay_down(&v->problems[group]) ? of[PROBLEM_STAYS_DOWN].runs : 0;
    case FAILURE_UNSTABLE:
        return v->sums[group].storms.runs == 0 ? v->problems[group].unstable_runs : 0;
    case FAILURE_STORMS:
        return v->sums[group].storms.runs;
    case FAILURE_MARK_COUNT:
        break;
    }
    sim_unreachable();
}
