/* A run with one injected failure: the cluster starts, a chosen member leads, and the failure
 * begins. An injection is the user's scenario with a few changes, so `conclave run` can repeat
 * it. */
#ifndef CONCLAVE_ADVISER_TESTBED_INJECTION_H
#define CONCLAVE_ADVISER_TESTBED_INJECTION_H

#include "analysis/adviser/testbed/cases.h"
#include "analysis/adviser/testbed/requirements.h"
#include "analysis/adviser/testbed/testbed.h"
#include "analysis/problems/problems.h"
#include "scenarios/language/text/arena.h"

#define SETUP_TEXT_MAX 256
#define SERVICE_PERIOD (10 * SECOND) /* the timers of services do not shrink with the timeouts */

/* One entry of `faults:`. Each seed draws its times from the ranges. */
struct injection_fault {
    const char *what; /* such as "kill: leader"; NULL: there is no such fault */
    struct sim_range at;
    struct sim_range lasting; /* zero: it never ends */
};

enum injection_load {
    LOAD_LIGHT,  /* enough writes to measure an outage */
    LOAD_SPARSE, /* enough to show a problem */
    LOAD_IDLE,   /* no writes */
    LOAD_OWN,    /* those of the scenario, even if a disk cannot keep up */
};

/* Its faults are `setup`, `preparation`, `fault` and `failure`, in this order. All are optional. */
struct injection {
    const struct failure_case *failure; /* of named targets */
    const char *setup; /* faults that move the leadership first; "" in a result without any */
    uint64_t seed;
    sim_ns ready;  /* the start and the setup are over */
    sim_ns at;     /* of `failure`; problems count from here on */
    sim_ns window; /* the run lasts this long after `at`, and always past `failure` */
    struct injection_fault preparation, fault;
    enum injection_load load;
    bool keeps_stalls; /* the scenario's stalls and chaos stay, and so does its time to settle */
};

struct injection_result {
    struct injection injection; /* its window is long enough to show the problems */
    struct problems problems;   /* from the failure on */
    node_id leader;             /* just before the failure, or NODE_NONE */
    bool ends_with_leader;      /* who need not be usable */
    bool spare_votes;           /* the first spare, at the end */
    bool breaks_requirement;
};

/* The changes that turn the scenario into the injection. The faults are the first one. The arena
 * owns the texts. */
struct fix_changes injection_changes(const struct injection *injection,
                                     const struct scenario *scenario, struct arena *arena);

/* Most clusters recover within the first half of this time. */
sim_ns injection_window(const struct testbed *testbed);
/* After this long without an incident, a failure is assumed to have no delayed effect. */
sim_ns injection_calm(const struct testbed *testbed);
/* By this time, TCP has closed a silent connection to the store, and the cluster has reacted. Until
 * then, a leader need not notice that it has lost its store. 0: there is no such connection. */
sim_ns injection_silence(const struct scenario *scenario);
/* The time between two writes. */
sim_ns injection_interval(const struct testbed *testbed);
/* Rounds a time up, so that commands show few digits. */
sim_ns injection_round(const struct testbed *testbed, sim_ns time);

/* An injection without a failure yet. The seed and `repeat` choose its time, and so the phase of
 * the timers. */
struct injection injection_plan(const struct testbed *testbed, const char *setup, sim_ns ready,
                                uint64_t seed, unsigned repeat);
/* An injection whose only fault is one like "stop: leader". With a `length` of 0, the leader stays
 * away, unless its system starts it again. */
struct injection injection_of_leader(const struct testbed *testbed, sim_ns ready, const char *fault,
                                     sim_ns length, uint64_t seed);
/* The longest outage in seconds. */
double injection_outage(const struct injection_result *result);

/* These functions return false or NULL if *failure says why. `required` can be NULL. */

/* The caller owns the scenario. It serves all seeds. */
struct scenario *injection_scenario(const struct testbed *testbed,
                                    const struct injection *injection, struct failure *failure);
bool injection_observe(const struct injection *injection, const struct run_record *record,
                       const struct requirements *required, struct injection_result *result,
                       struct failure *failure);
/* Runs to the end of the window. The record owns the scenario; free the record in any case. */
bool injection_simulate(const struct testbed *testbed, const struct injection *injection,
                        struct run_record *record, struct failure *failure);
/* Runs on until the cluster has been calm for the time `calm`, or stays down; see
 * runner/waiting.h. */
bool injection_wait(const struct testbed *testbed, const struct injection *injection, sim_ns calm,
                    const struct requirements *required, struct injection_result *result,
                    struct failure *failure);

/* The command that repeats the injection. */
const char *injection_command(struct arena *arena, const struct testbed *testbed,
                              const struct injection *injection, const char *path);

#endif
