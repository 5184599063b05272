/* Runs one simulation. Every command uses these functions. */
#ifndef CONCLAVE_RUNNER_RUN_ONE_H
#define CONCLAVE_RUNNER_RUN_ONE_H

#include "analysis/base/failure.h"
#include "analysis/record/run_record.h"

#define EVENTS_MAX_DEFAULT UINT64_C(1000000000)
#define MEMORY_MAX_DEFAULT (UINT64_C(2) << 30)

/* Finds the root cause of each election; explain/finder.h has one. Each worker opens its own
 * state. */
struct cause_finder {
    /* Returns the state, and the observer that fills it. */
    void *(*open)(struct observer *observer);
    void (*reset)(void *state); /* before each run */
    /* Writes the record's `causes` and `cause_faults`. False: the state could not hold the whole
     * run. */
    bool (*find)(const void *state, const struct run_record *record, uint8_t *causes,
                 uint32_t *faults);
    void (*close)(void *state);
    const char *const *names; /* of the causes */
};

struct worker;

/* A worker can have observers, `causes` or `calm`, but only one of the three. */
struct worker_options {
    uint64_t memory_max;
    const struct observer *observers; /* they must outlive the worker */
    uint32_t observer_count;
    /* Not NULL: finds the root cause of every election. This needs more memory. */
    const struct cause_finder *causes;
    const sim_ns *calm; /* not NULL: see worker_create_waiting() */
    bool without_hash;  /* faster, for runs that nobody stores or prints; see run_record_hash() */
    bool with_candidacies; /* for runs that are stored; see struct world_options */
};

/* Makes a worker for one scenario, which must outlive it. NULL: `memory_max` is too low. */
struct worker *worker_create_with(const struct scenario *scenario,
                                  const struct worker_options *options);
/* The same, with only these options. */
struct worker *worker_create(const struct scenario *scenario, uint64_t memory_max,
                             const struct observer *observers, uint32_t observer_count);
void worker_free(struct worker *worker);
/* Runs one seed to its end (see extension.h), or to `events_max` events. False: a program cannot be
 * hosted, the history is too long, interrupt_came(), or assertion_caught(); after the last, the
 * worker can only be freed. A run that needs more than `memory_max` bytes is no failure, because it
 * would need them on every machine: the result's status shows it. */
bool worker_run(struct worker *worker, uint64_t seed, uint64_t events_max,
                struct run_record *record);
/* Says in *failure why worker_run() has failed, and returns false. */
bool run_failed(struct failure *failure);
/* The worker calls `watch` from time to time during a run. `watch` must not change the world. */
typedef void worker_watcher(void *context, const struct world *world);
void worker_watch(struct worker *worker, worker_watcher *watch, void *context);

/* From now on, records share the worker's memory, so that long results need no copy. They are valid
 * until the next run or worker_free(). */
void worker_lend(struct worker *worker);

/* Makes a worker whose runs go on after the scenario's end, until the cluster serves again or
 * the wait is over; see waiting.h for `calm`. Its records have a prognosis, and no trace
 * hash. */
struct worker *worker_create_waiting(const struct scenario *scenario, uint64_t memory_max,
                                     sim_ns calm);
/* Sets the prognosis of a finished run. If the run ends with a problem, this repeats it, and waits.
 * problems_of() needs the prognosis to tell that a cluster stays down. It also decides the
 * expectations that an open outage has left undecided. False: *failure says why. */
bool run_find_prognosis(struct run_record *record, struct failure *failure);
/* The same, and all else that a verdict needs: see tail.h. */
bool run_find_tail(struct run_record *record, struct failure *failure);
/* The same, but it checks safety in the tail also if no expectation asks for that. */
bool run_find_unsafe_tail(struct run_record *record, struct failure *failure);

/* Runs one seed with a new worker. `observer` can be NULL. False: *failure says why. */
bool run_once(const struct scenario *scenario, uint64_t seed, uint64_t events_max,
              const struct observer *observer, struct run_record *record, struct failure *failure);

/* The following runs have no trace hash. */

/* Repeats a finished run for an observer. False: *failure says why. */
bool run_observed(const struct run_record *record, uint64_t events_max,
                  const struct observer *observer, struct failure *failure);
/* Repeats a finished run without the faults that `omitted` names. False: as worker_run(). */
bool run_without_faults(const struct run_record *record, const struct world_options *omitted,
                        uint64_t events_max, struct run_record *into);

#endif
