/* A record outlives its world. */
#include <criterion/criterion.h>
#include <criterion/redirect.h>
#include <signal.h>

#include "tests/unit/core/finished.h"

Test(run_record, keeps_what_the_clients_saw_when_its_worker_runs_again)
{
    struct finished f = finish_run("duration: 5s\ncluster: {nodes: 3}\nalgorithm: raft\n"
                                   "workload: {interval: 20ms, guard: quorum}\n",
                                   1);
    struct worker *worker = worker_create(f.scenario, MEMORY_MAX_DEFAULT, NULL, 0);
    struct run_record whole, cut;
    cr_assert(worker_run(worker, 1, EVENTS_MAX_DEFAULT, &whole));
    const uint64_t accepted = whole.result.clients->accepted;
    cr_assert(worker_run(worker, 1, 1, &cut));
    cr_expect_lt(cut.result.clients->accepted, accepted);
    cr_expect_eq(whole.result.clients->accepted, accepted);
    cr_expect_eq(whole.result.clients->outages, whole.result.write_outages);
    worker_free(worker);
    run_record_free(&whole);
    run_record_free(&cut);
    finished_close(&f);
}

Test(run_record, refuses_to_give_a_hash_that_was_not_computed, .signal = SIGABRT,
     .init = cr_redirect_stderr)
{
    struct finished f = finish_run("duration: 1s\ncluster: {nodes: 3}\nalgorithm: raft\n", 1);
    struct run_record again;
    cr_assert(
        run_without_faults(&f.record, &(struct world_options){0}, EVENTS_MAX_DEFAULT, &again));
    (void) run_record_hash(&again);
}
