/* The steps that `why` tells for split brain and for lost writes. */
#include "analysis/explain/safety/explain.h"

#include <criterion/criterion.h>

#include "analysis/explain/safety/lost_writes.h"
#include "tests/unit/core/finished.h"

/* The caller clears the steps. */
static struct safety_explained explanation_of(const struct finished *f, enum problem_kind problem)
{
    struct safety_explained explained;
    cr_assert(safety_explain(&f->record, problem, &explained, &(struct failure){0}));
    for (size_t i = 1; i < explained.chain.count; i++)
        cr_expect_geq(explained.chain.steps[i].at, explained.chain.steps[i - 1].at);
    return explained;
}

static bool has_step(const struct safety_explained *explained, sim_ns at)
{
    for (size_t i = 0; i < explained->chain.count; i++)
        if (explained->chain.steps[i].at == at)
            return true;
    return false;
}

Test(safety, split_brain_is_told_by_its_longest_overlap_and_its_fault)
{
    struct finished f = finish_run("duration: 2m\nsystem: keepalived\n"
                                   "cluster: {nodes: 2, priorities: {n1: 150, n2: 100}}\n"
                                   "faults: [{at: 20s, for: 9s, isolate: n2},\n"
                                   "         {at: 60s, for: 30s, block: {from: n1, to: n2}}]\n",
                                   1);
    struct safety_explained explained = explanation_of(&f, PROBLEM_SPLIT_BRAIN);
    const struct run_result *r = &f.record.result;
    const struct overlap_row *last = &r->overlaps[r->overlap_count - 1];
    cr_expect_eq(explained.blame.fault, 1);
    cr_expect_eq(explained.blame.outcome, BLAME_CONFIRMED);
    cr_expect(has_step(&explained, 60 * SECOND));
    cr_expect(has_step(&explained, last->begin));
    cr_expect(has_step(&explained, last->end));
    cr_expect_not(has_step(&explained, 20 * SECOND));
    chain_clear(&explained.chain);
    finished_close(&f);
}

Test(safety, a_stale_write_is_told_with_the_pause_that_delayed_it)
{
    struct finished f = finish_run("duration: 2m\nsystem: curator\ncluster: {nodes: 2}\n"
                                   "curator: {sessionTimeoutMs: 5000}\n"
                                   "workload: {interval: 200ms, duration: 50ms}\n"
                                   "faults: [{at: 60s, for: 8s, pause: leader}]\n",
                                   1);
    struct safety_explained explained = explanation_of(&f, PROBLEM_SPLIT_BRAIN);
    cr_expect_eq(explained.blame.fault, 0);
    cr_expect_eq(explained.blame.outcome, BLAME_CONFIRMED);
    cr_expect(has_step(&explained, 60 * SECOND));
    cr_expect(has_step(&explained, f.record.result.stale_writes[0].end));
    chain_clear(&explained.chain);
    finished_close(&f);
}

Test(safety, lost_writes_begin_with_the_cut_that_kept_them_from_the_replica_not_with_the_crash)
{
    struct finished f = finish_run("duration: 2m\nsystem: redis_sentinel\ncluster: {nodes: 2}\n"
                                   "workload: {interval: 500ms}\n"
                                   "faults: [{at: 20.2s, for: 6s, block: {from: n1, to: n2}},\n"
                                   "         {at: 25.2s, crash: n1}]\n",
                                   1);
    struct lost_writes lost;
    cr_assert_eq(f.record.result.write_loss_count, 1);
    cr_assert(
        lost_writes_find(&f.record, f.record.result.write_losses, &lost, &(struct failure){0}));
    cr_expect_eq(lost.node, 0);
    cr_expect_eq(lost.first / (100 * MILLISECOND), 205);
    cr_expect_eq(lost.last / (100 * MILLISECOND), 250);
    struct safety_explained explained = explanation_of(&f, PROBLEM_LOST_WRITES);
    cr_expect_eq(explained.blame.fault, 0);
    cr_expect_eq(explained.blame.outcome, BLAME_CONFIRMED);
    cr_expect(has_step(&explained, 25200 * MILLISECOND));
    chain_clear(&explained.chain);
    finished_close(&f);
}
