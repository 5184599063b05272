/* What a verdict needs to know about a run's scenario. The database holds it, because the scenario
 * cannot be rebuilt without its program or plug-in. */
#ifndef CONCLAVE_STORE_STORED_FACTS_H
#define CONCLAVE_STORE_STORED_FACTS_H

#include "analysis/store/rows.h"
#include "sim/scenario.h"

struct scenario_facts {
    bool is_known; /* false: the other members are 0 */
    sim_ns settle, timeout, write_interval;
    unsigned constants; /* scenario_constants() */
};

struct scenario_facts scenario_facts_of(const struct scenario *scenario);

/* Writes the facts, the drawn keys, and the expectations that are `sometimes`. */
void stored_facts_write(struct rows *rows, const struct scenario *scenario);

#endif
