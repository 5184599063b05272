/* A small algorithm and a small scenario, for tests of the engine. Nodes ping each other or
 * announce what a script says, and the test reads the records. */
#ifndef CONCLAVE_TESTS_TOY_H
#define CONCLAVE_TESTS_TOY_H

#include "sim/world.h"

#define TOY_RECORDS_MAX 4096
#define TOY_FAULTS_MAX 16
#define TOY_NODES_MAX 80

enum toy_timer { TOY_TICK, TOY_SCRIPT };
enum toy_message { TOY_PING, TOY_BALLOT };

struct toy_ping {
    uint32_t number;
};

/* What a node does in a script. The states of other nodes do not matter. */
enum toy_act {
    TOY_STAND,
    TOY_TAKE_OVER,
    TOY_LEAD,
    TOY_FOLLOW,
    TOY_STEP_DOWN,
    TOY_LOSE_QUORUM,
    TOY_VOTE,
    TOY_HOLD,            /* takes the lease for `peer` milliseconds of its clock */
    TOY_DRAW,            /* draws a number and sends it to the next node */
    TOY_PERSIST,         /* makes a write, which takes the disk's time */
    TOY_COMMIT,          /* commits up to the entry of this term at index `peer` */
    TOY_COMMIT_AND_STOP, /* commits as a leader, and stops leading in the same callback */
    TOY_LOG              /* from now on, the log ends with an entry of this term at index `peer` */
};
struct toy_action {
    sim_ns at;
    node_id node;
    enum toy_act act;
    uint64_t term;
    node_id peer; /* for TOY_FOLLOW, TOY_VOTE, TOY_HOLD, TOY_COMMIT and TOY_LOG */
};

struct toy_config {
    sim_ns every;     /* time between two pings; 0: no pings */
    uint32_t persist; /* writes before each ping, which leaves after the last write */
    uint32_t leader;  /* the node that leads from the start; or NODE_NONE */
    uint32_t to_self;
    uint32_t others_first; /* number of unused messages and timers in front of the toy's own ones */
    const struct toy_action *script; /* by ascending time */
    uint32_t script_count;
};

struct toy {
    struct scenario scenario;
    struct toy_config config;
    const void *configs[TOY_NODES_MAX];
    struct fault_spec faults[TOY_FAULTS_MAX];
    struct selector_item items[TOY_FAULTS_MAX * 3];
    struct region regions[2];
    struct record records[TOY_RECORDS_MAX];
    /* the number in the record's message, if the record has a message */
    uint32_t pings[TOY_RECORDS_MAX];
    uint32_t record_count;
    struct observer observer;
    struct world *world;
    const struct run_result *result;
};

extern const struct algorithm toy_algorithm;
/* The same algorithm, which also counts the processes that began and ended. */
struct algorithm toy_counted(void);
extern unsigned toy_begun, toy_ended;

/* `nodes` members. Each one pings the next one every 10 ms, and a message takes 1 ms. The run lasts
 * one second. */
void toy_init(struct toy *t, uint32_t nodes);
/* Adds a fault of this kind on one node. `lasting` 0: the fault has no `for`. */
struct fault_spec *toy_fault(struct toy *t, const char *kind, sim_ns at, sim_ns lasting,
                             node_id target);
/* Replaces the pings by a script, whose actions are in the order of time. */
void toy_script(struct toy *t, const struct toy_action *script, uint32_t count);
#define TOY_SCRIPT_OF(t, ...)                                                                      \
    toy_script(t, (const struct toy_action[]){__VA_ARGS__},                                        \
               sizeof((const struct toy_action[]){__VA_ARGS__}) / sizeof(struct toy_action))
/* Runs the scenario with its own seed to the end. */
void toy_run(struct toy *t);
void toy_close(struct toy *t);

/* Return a metric of the run. toy_metric() fails the test if the metric is not defined. */
const struct metric_value *toy_metric_value(const struct toy *t, const char *name);
double toy_metric(const struct toy *t, const char *name);
void toy_near(double value, double expected);

/* The beginning of a script: n1 leads term 1 from 110 ms on, and n2 and n3 follow it. */
#define TOY_FIRST_LEADER                                                                           \
    {100 * MILLISECOND, 0, TOY_STAND, 1, 0}, {110 * MILLISECOND, 0, TOY_LEAD, 1, 0},               \
        {112 * MILLISECOND, 1, TOY_FOLLOW, 1, 0},                                                  \
    {                                                                                              \
        113 * MILLISECOND, 2, TOY_FOLLOW, 1, 0                                                     \
    }

/* Return the `nth` record (from 0) of a kind at a node, or NULL; and the number of such records. */
const struct record *toy_find(const struct toy *t, enum record_kind kind, node_id node,
                              uint32_t nth);
uint32_t toy_count(const struct toy *t, enum record_kind kind, node_id node);

/* Memory from malloc(). */
extern const struct sim_memory heap_memory;

#endif
