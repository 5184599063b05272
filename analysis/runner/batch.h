/* Runs a batch of seeds on all cores, with a budget of events, progress and Ctrl-C. The result is
 * the same with any number of jobs.
 *
 *     struct batch batch = {scenario, {1, 100}, .budget = 2000000};
 *     if (!batch_run(&batch, count_outages, &outages, failure))
 *         return false;
 *
 * After interrupt_catch(), a signal ends a batch with the failure "interrupted". */
#ifndef CONCLAVE_RUNNER_BATCH_H
#define CONCLAVE_RUNNER_BATCH_H

#include "analysis/base/progress.h"
#include "analysis/runner/run_one.h"

struct seeds {
    uint64_t first, count;
};

/* Only the scenario and the seeds are needed; 0 is the default of everything else. */
struct batch {
    const struct scenario *scenario;
    struct seeds seeds;
    unsigned jobs;                   /* 0: all cores; 1: the caller's thread */
    uint64_t events_max, memory_max; /* of each run */
    uint64_t budget;                 /* the batch ends with the run that spends so many events */
    struct progress *progress;
    bool without_hash;     /* see struct worker_options */
    bool with_candidacies; /* the same */
    bool keeps_draw;       /* else, with `draw:`, each seed draws its own scenario */
    bool finds_prognoses;  /* see run_find_prognosis() */
    const sim_ns *calm; /* not NULL: each run waits for the cluster; see worker_create_waiting() */

    /* With one of these, a run depends on the earlier ones. So the caller's thread does all. */
    bool budget_cuts;                /* the last run ends where the budget does */
    const struct observer *observer; /* sees all runs */

    uint64_t runs, events; /* results: what the visitor has received */
};

/* Receives the runs in the order of their seeds, in the caller's thread. The record is freed
 * afterwards. False: no more runs are needed. */
typedef bool run_visitor(void *context, const struct run_record *record);

/* False: *failure says why. A visitor that fails sets the same *failure, and returns false. */
bool batch_run(struct batch *batch, run_visitor *visit, void *context, struct failure *failure);

/* For runs that each need another scenario: tasks with the numbers from 0 to count - 1. Tasks run
 * at the same time, so each may write only its own result. */
struct batch_tasks {
    bool (*run)(void *context, size_t number, struct failure *failure);
    void *context;
    size_t count;
    unsigned jobs;             /* as above */
    struct progress *progress; /* or NULL */
    const char *noun;          /* of a task: "failure" gives "tried 3 of 20 failures" */
    /* Receives the finished tasks in order, in the caller's thread. False: no more are needed. Can
     * be NULL. */
    bool (*finish)(void *context, size_t number);
};

/* False: *failure is that of the failed task with the lowest number. */
bool batch_run_tasks(const struct batch_tasks *tasks, struct failure *failure);

#endif
