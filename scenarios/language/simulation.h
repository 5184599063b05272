/* Runs a scenario file in a few lines of C or C++, with the metrics and the expectations of
 * `conclave run`. The functions of language.h and sim/world.h offer more: variants, changed
 * settings, and every event.
 *
 *     struct simulation *s = simulation_open("mine.yaml", stderr);
 *     if (s != NULL && simulation_run(s, 7) != NULL)
 *         printf("%g s\n", simulation_metric(s, "downtime.max"));
 *     simulation_close(s); */
#ifndef CONCLAVE_LANGUAGE_SIMULATION_H
#define CONCLAVE_LANGUAGE_SIMULATION_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "sim/result.h"

#ifdef __cplusplus
extern "C" {
#endif

struct simulation;

/* Reads a scenario file. Returns NULL after messages on `errors` if the file cannot be read, or if
 * the scenario is wrong. The simulation keeps `errors` for later messages. */
struct simulation *simulation_open(const char *path, FILE *errors);
/* NULL is fine. */
void simulation_close(struct simulation *s);

/* Runs the scenario for exactly its `duration` and `settle`, or until its steps end it. The same
 * file and seed always give the same result. The simulation owns the result, which stays valid
 * until the next run. Returns NULL after a message if memory is out, or if the values that the seed
 * draws (`draw:`) do not fit.
 *
 * The trace hash is that of `conclave run`, unless the program extends the run because its end
 * would hide the effects of a fault. The library simulates nothing after the end: sums of time stop
 * there, `stays_down` has no value, and a limit on an open outage is undecided. */
const struct run_result *simulation_run(struct simulation *s, uint64_t seed);

/* A metric of the last run, in seconds, as a share of 1, as a count, or per hour; see `conclave
 * list metrics`. NAN: there is no metric with this name, or the run had nothing to measure. */
double simulation_metric(const struct simulation *s, const char *name);
/* Whether the last run ended well: each line of `expect:` holds, except those marked `sometimes`,
 * and the algorithm kept its invariants. It says nothing about the time after the end. */
bool simulation_passed(const struct simulation *s);

#ifdef __cplusplus
}
#endif

#endif
