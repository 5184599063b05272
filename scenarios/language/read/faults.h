/* What the readers of `faults:` and `steps:` share. */
#ifndef CONCLAVE_LANGUAGE_FAULTS_H
#define CONCLAVE_LANGUAGE_FAULTS_H

#include "sim/scenario.h"

/* The time in which a recurring fault can begin. */
sim_ns fault_span(const struct scenario *s, const struct fault_spec *spec);

#endif
