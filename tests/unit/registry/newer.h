/* Two kinds of fault that only this program has. They stand in front of all others. */
#ifndef CONCLAVE_TESTS_NEWER_H
#define CONCLAVE_TESTS_NEWER_H

#include "sim/faults/fault.h"

/* Random faults include `surge` if a scenario names no kinds. They include `quake` only if the
 * scenario names it. */
extern const struct fault_kind surge_fault, quake_fault;

#endif
