/* A scenario's cluster, prepared for short experiments: it starts, settles, and gets a single
 * fault. All times scale with the cluster's timeouts, so that runs stay short. */
#ifndef CONCLAVE_ADVISER_TESTBED_TESTBED_H
#define CONCLAVE_ADVISER_TESTBED_TESTBED_H

#include "analysis/adviser/testbed/budget.h"
#include "analysis/adviser/testbed/writes.h"
#include "sim/cluster/times.h"

/* X(NAME, key in JSON, words): the short faults that every testbed can inject. */
#define STALL_TYPES(X)                                                                             \
    X(PAUSE, "pause", "pause")                                                                     \
    X(DISK, "disk_stall", "disk stall")                                                            \
    X(PARTITION, "cut", "partition")                                                               \
    X(STORE, "store", "store pause")

#define STALL_ENUM(name, key, words) STALL_##name,
enum stall_type { STALL_TYPES(STALL_ENUM) STALL_TYPE_COUNT };
#undef STALL_ENUM
extern const char *const stall_type_keys[STALL_TYPE_COUNT],
    *const stall_type_words[STALL_TYPE_COUNT];

struct testbed {
    const struct scenario *source; /* borrowed */
    struct scenario *scenario;     /* owned; each experiment sets its faults and its duration */
    const struct fault_spec *kill, *crash;             /* of the leader, which stays away */
    const struct fault_spec *stalls[STALL_TYPE_COUNT]; /* NULL: the cluster has no store */
    sim_ns timeout;                                    /* see times_timeout() */
    sim_ns interval;                                   /* of a light workload */
    sim_ns settled;                                    /* by this time the start is over */
    bool elects;                                       /* false: nobody ever leads */
    double events_per_timeout;                         /* without faults */
    unsigned jobs;
    uint64_t skipped_seeds; /* by starts_find() */
    struct budget *budget;  /* borrowed; all runs are charged to it */
    uint64_t runs;          /* so far */
};

struct experiment {
    const struct fault_spec *faults;
    uint32_t fault_count;
    sim_ns duration;
    bool writes; /* add a light workload if the scenario has none; a heavy one is always reduced */
    bool ignores_load; /* as if the scenario had no writes; clients of a lock stay */
    uint32_t tcp_later_percent;
};

/* These functions return false if *failure says why, also after an interrupt. */

/* `source` must outlive the testbed, and have no `draw:`. Call testbed_close() in any case. */
bool testbed_open(struct testbed *testbed, const struct scenario *source, unsigned jobs,
                  struct budget *budget, struct failure *failure);
/* Finds only the time that a trial must wait for, with an idle cluster. If its runs need too
 * many events, *ready stays a guess, and that is no failure. They may overdraw the budget. */
bool testbed_find_ready(const struct scenario *source, struct budget *budget, sim_ns *ready,
                        struct failure *failure);
/* Experiments replace the faults of a scenario, so it can have no steps; else *failure is set. */
bool testbed_accepts(const struct scenario *scenario, struct failure *failure);
void testbed_close(struct testbed *testbed);
bool testbed_run(struct testbed *testbed, const struct experiment *experiment, struct seeds seeds,
                 run_visitor *visit, void *context, struct failure *failure);

/* Tasks with the numbers from 0 to count - 1, which run at the same time. Each gets its own copy of
 * the testbed for its trials, and may write only its own result. */
struct testbed_tasks {
    bool (*run)(void *context, const struct testbed *testbed, size_t number,
                struct failure *failure);
    void *context;
    size_t count;
    struct progress *progress; /* or NULL */
    const char *noun;          /* see struct batch_tasks */
    size_t done;               /* result: tasks that finished within the budget */
};
bool testbed_run_tasks(const struct testbed *testbed, struct testbed_tasks *tasks,
                       struct failure *failure);

/* Changes *fault so that it happens once, at a random phase of the settled cluster's timers. The
 * experiment borrows it, and lasts until the cluster has had time to react. */
struct experiment testbed_single(const struct testbed *testbed, struct fault_spec *fault);
/* The same, and it lasts exactly this long. */
struct experiment testbed_stall(const struct testbed *testbed, struct fault_spec *fault,
                                sim_ns length);

#endif
