/* Runs from logs, and from versions before 0.4.0, have no rows in the table `harm`. This module
 * takes their problems from the outages and metrics. Nobody has waited after these runs, so none of
 * them stays down: it has an outage that did not end. */
#ifndef CONCLAVE_VARIANTS_EARLIER_PROBLEMS_H
#define CONCLAVE_VARIANTS_EARLIER_PROBLEMS_H

#include "analysis/variants/evidence.h"

/* Adds a row of the table `outage` to `outages`, which is all zero at first. */
void earlier_add_outage(struct problem *outages, sim_ns begin, sim_ns end, bool open);

/* The metrics have only sums, so split brain and lost writes are one incident each. */
struct problems earlier_problems(const struct readings *readings, const struct problem *outages,
                                 const struct traits *traits);

#endif
