/* Keeps the records of one run, so that causes can be followed: every record names its cause. */
#ifndef CONCLAVE_EXPLAIN_HISTORY_HISTORY_H
#define CONCLAVE_EXPLAIN_HISTORY_HISTORY_H

#include <stddef.h>

#include "analysis/explain/history/lock_incidents.h"
#include "sim/engine/inspect.h"
#include "sim/observer.h"
#include "sim/world.h"

/* A longer history is truncated, and `too_many` is set. */
#define HISTORY_RECORDS_MAX ((size_t) 8000000)

/* Records of what happens to a node's process. */
#define PROCESS_CHANGES                                                                            \
    (INTEREST(STARTED) | INTEREST(CRASHED) | INTEREST(PAUSED) | INTEREST(RESUMED) | INTEREST(ADMIN))

/* Records that begin or end a pause, which also ends with its process. */
#define PAUSE_CHANGES (PROCESS_CHANGES & ~INTEREST(ADMIN))

/* Records whose effect can last for any time. */
#define LASTING_CHANGES (PROCESS_CHANGES | INTEREST(CLOCK_DRIFTED))

/* Records that can make a leader unusable. In a history, their `value` is 1 if the newest leader
 * was still usable afterwards, and else 0. */
#define LOSS_KINDS                                                                                 \
    (INTEREST(CRASHED) | INTEREST(PAUSED) | INTEREST(STEPPED_DOWN) | INTEREST(CONNECTIVITY)        \
     | INTEREST(STOPS_WORKING))

/* A member's wall clock after a record STARTED, CLOCK_JUMPED or CLOCK_DRIFTED. */
struct clock_reading {
    struct record record;
    struct wall_clock clock;
};

/* All zero is an empty history of the whole run. */
struct history {
    struct record *records; /* in order; bodies are NULL */
    size_t count, capacity;
    struct record *changes; /* LASTING_CHANGES, also those before `from`, which may still last */
    size_t change_count, change_capacity;
    uint64_t change_kinds;        /* the set of kinds in `changes` */
    struct clock_reading *clocks; /* also those before `from`; only with ASSUMES_BOUNDED_SKEW */
    size_t clock_count, clock_capacity;
    sim_ns from, to;   /* keep records from..to, both included; `to` 0: to the end of the run */
    size_t recent_max; /* at this number of records, drop the older half; 0: keep all */
    /* Selects the records to keep within that time; NULL: all. */
    bool (*filter)(void *context, const struct record *r);
    void *filter_context;
    struct lock_incidents locks; /* of the whole run; lock_incidents_find() adds them */
    bool too_many;
    bool skipped; /* there were records before `from` */
};

/* Returns an observer that fills *h. *h must live as long as the observer. When the run has
 * ended, `fault` of each record is the index of a row of the result, plus 1. */
struct observer history_observer(struct history *h);
/* Removes the records, but keeps the memory for the next run. */
void history_reset(struct history *h);
void history_clear(struct history *h);

/* The record with this number, or NULL if it was not kept. */
const struct record *history_find(const struct history *h, uint64_t number);
/* The cause of a record. NULL: it has none, or the cause was not kept. */
const struct record *history_cause(const struct history *h, const struct record *r);
/* The first and the last record of these kinds in a period, both ends included; or NULL. NODE_NONE
 * stands for any node. */
const struct record *history_first(const struct history *h, node_id node, uint64_t kinds,
                                   struct sim_range time);
const struct record *history_last(const struct history *h, node_id node, uint64_t kinds,
                                  struct sim_range time);
/* The node's last change of these `kinds` of LASTING_CHANGES, no later than `at`; or NULL. */
const struct record *history_last_change(const struct history *h, node_id node, uint64_t kinds,
                                         sim_ns at);
/* Of the records of these kinds at one instant, the one with which the leader was lost: its own, or
 * else the first that left it unusable. `leader` can be NODE_NONE. NULL: there is no such record.
 * `kinds` is a subset of LOSS_KINDS. */
const struct record *history_loss(const struct history *h, node_id leader, uint64_t kinds,
                                  sim_ns at);
/* Whether the sender's process was paused, or had ended. Only the kernel of a real server sends
 * then. `sent` can be NULL. */
bool history_is_from_kernel(const struct history *h, const struct record *sent);
/* Index of the first record at or after time `at`; `count` if there is none. */
size_t history_since(const struct history *h, sim_ns at);

#endif
