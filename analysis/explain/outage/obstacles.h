/* Why no failover happened although enough nodes were up: the algorithm's reasons why nodes could
 * not lead, finish writes or start a failover; or a leader that keeps its followers in vain. */
#ifndef CONCLAVE_EXPLAIN_OUTAGE_OBSTACLES_H
#define CONCLAVE_EXPLAIN_OUTAGE_OBSTACLES_H

#include <stdio.h>

#include "analysis/runner/run_one.h"

/* Repeats the run, and asks the nodes just after `at`. Writes a blank and a sentence for each
 * reason that blocks the whole cluster; else nothing. False: *failure says why. */
bool obstacles_print(FILE *out, const struct run_record *record, sim_ns at,
                     struct failure *failure);

#endif
