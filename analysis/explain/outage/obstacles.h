/* Why no failover happened although enough nodes were up: the algorithm's reasons why nodes could
 * not lead, finish writes or fail over; or a leader that keeps its followers in vain. */
#ifndef CONCLAVE_EXPLAIN_OUTAGE_OBSTACLES_H
#define CONCLAVE_EXPLAIN_OUTAGE_OBSTACLES_H

#include <stdio.h>

#include "analysis/runner/run_one.h"
#include "scenarios/language/text/arena.h"

/* A period in which the same obstacles blocked the whole cluster. */
struct obstruction {
    struct sim_range time;
    const char *words;   /* "n2 and n3 could not become leader: the priority is 0" */
    const char *setting; /* the first one that the words name; or NULL */
};

/* Asks the nodes of a repetition of the run, between two events. The result has no time, and the
 * arena owns its words. They are NULL if nothing blocks the whole cluster. */
struct obstruction obstruction_now(struct arena *arena, const struct run_record *record,
                                   const struct world *w);

/* Repeats the run, and asks the nodes just after `at`. Writes a blank and a sentence for each
 * reason that blocks the whole cluster; else nothing. False: *failure says why. */
bool obstacles_print(FILE *out, const struct run_record *record, sim_ns at,
                     struct failure *failure);

#endif
