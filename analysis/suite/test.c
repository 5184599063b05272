#include "analysis/suite/test.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/runner/repeat.h"
#include "analysis/suite/case.h"
#include "analysis/suite/seeds.h"

static bool pass_on(void *context, uint64_t, struct run_record *record)
{
    const struct test_request *request = context;
    return record == NULL || request->visit == NULL || request->visit(request->context, record);
}

/* The first expectation or objective that has not passed, with its evidence; or NULL. */
static const char *unmet_goal(struct arena *arena, const struct checks *checks)
{
    for (size_t i = 0; i < checks->expectation_count; i++) {
        const struct checked_goal *goal = &checks->expectations[i].all;
        if (goal->result < CHECK_UNDECIDED)
            continue;
        const struct check_line line = checked_goal_line(arena, goal, checks->rules);
        return arena_format(arena, "%s: %s", line.subject, line.value);
    }
    for (size_t i = 0; i < checks->objectives->count; i++) {
        const struct objective_verdict *own = &checks->objectives->all[i];
        if (own->result == OBJECTIVE_FAIL)
            return arena_format(arena, "%s: %s", own->text, objective_evidence(arena, own));
    }
    return NULL;
}

/* For the checks of one variant, which has the status 1. */
static const char *reason_of(struct arena *arena, const struct checks *checks)
{
    const struct checked_variant *variant = checks->variants;
    if (variant->breaks_invariants || variant->ledger->limited > 0)
        return checks->failure;
    const char *goal = unmet_goal(arena, checks);
    if (goal != NULL)
        return goal;
    const char *gaps = case_gap_lines(arena, variant);
    size_t length = strcspn(gaps, "\n");
    if (length == 0 || !checks->is_untested || checks->is_undecided)
        return checks->failure;
    length -= gaps[length - 1] == '.';
    return arena_format(arena, "%s. %.*s", checks->failure, (int) length, gaps);
}

static struct test_verdict verdict_of(const struct run_sums *sums)
{
    const struct checks *checks = &sums->checks;
    if (checks->failure == NULL)
        return (struct test_verdict){.checks = checks};
    struct builder b;
    repeat_write(builder_open(&b, sums->arena), &(struct repeat){.scenario = sums->scenario});
    const char *command = builder_close(&b);
    return (struct test_verdict){reason_of(sums->arena, checks), checks->variants->has_failed,
                                 command, checks};
}

bool test_judge(const struct test_request *request, struct arena *arena,
                struct test_verdict *verdict, struct failure *failure)
{
    const struct run_request run = {.events_max = EVENTS_MAX_DEFAULT,
                                    .memory_max = MEMORY_MAX_DEFAULT,
                                    .jobs = request->jobs > 0 ? request->jobs : pool_cores(),
                                    .quiet = !request->shows_progress,
                                    .seed_count = 1,
                                    .leaves_seeds_open = true};
    struct test_request own = *request;
    struct plan plan = {&own.scenario, .variant_count = 1};
    struct series series = {arena, .failure = failure, .context = &own, .keep = pass_on};
    seeds_open(&series, &run, &plan);
    if (request->rate != NULL)
        series.sums->objectives.rate = *request->rate;
    const bool good = seeds_run(&series, &run) == POOL_DONE;
    *verdict = good ? verdict_of(series.sums) : (struct test_verdict){0};
    series_close(&series);
    return good || (!failure->set && run_failed(failure));
}

struct test_verdict test_judge_gaps(struct arena *arena, const struct untested *untested)
{
    const struct ledger ledger = {arena, .runs = untested->runs,
                                  .invariants.tally.passed = untested->runs, .untested = *untested};
    const struct objective_verdicts none = {0};
    /* As with --against, the goal is outside the file. */
    const struct check_rules rules = {.lacks_variants = true, .is_compared = true};
    const struct checks checks = checks_judge(arena, &ledger, &none, 1, rules);
    return (struct test_verdict){.failure
                                 = checks.failure != NULL ? reason_of(arena, &checks) : NULL};
}
