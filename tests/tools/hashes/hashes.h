/* Trace hashes of fixed runs: every shipped scenario with each variant, every algorithm with every
 * kind of fault, and some runs of the swarm. This code needs only the engine and the language, so
 * it also runs on machines without the test libraries. */
#ifndef CONCLAVE_TESTS_HASHES_H
#define CONCLAVE_TESTS_HASHES_H

#include <stdio.h>

#include "sim/engine/scheduler.h"

/* Writes a line with the hash and the name of each run. The event queue must not change the hashes.
 * Aborts on errors. Do not call this from several threads. */
void hashes_write(FILE *out, enum scheduler_structure structure);
/* Writes only the runs of the swarm. */
void hashes_write_swarm(FILE *out, enum scheduler_structure structure);

#endif
