/* In a comparison, a fault can name the store although the algorithm has none. */
#ifndef CONCLAVE_SIM_FAULTS_ABSENT_STORE_H
#define CONCLAVE_SIM_FAULTS_ABSENT_STORE_H

#include "sim/scenario.h"

/* Whether its target, an end of its links or one of its groups is only such a store. If it then
 * finds no node or no link, that is no miss. */
bool fault_lacks_store(const struct scenario *s, const struct fault_spec *fault);

/* Whether the scenario lists faults, and that leaves all of them without an effect. */
bool faults_are_for_absent_store(const struct scenario *s);

#endif
