/* Compares a simulation with real logs, and has words for the faults that they allow. */
#ifndef CONCLAVE_RECORD_OBSERVED_H
#define CONCLAVE_RECORD_OBSERVED_H

#include <stdio.h>

#include "scenarios/language/read/assumed.h"

/* Writes "a pause, a cut or a slow disk". `set` has a bit for each enum possible_fault. */
void possible_faults_write(FILE *out, unsigned set, const char *last_separator);

/* Of one run, or the mean of several. Times are in seconds. */
struct simulated_problems {
    double changes, no_leader, two_leaders;
    bool stays_down;
};
#define OBSERVED_FACTOR 2.5 /* runs and logs may differ by so much */
/* Whether the simulation lacks the changes, the outage or the two leaders of the logs. */
bool observed_problems_are_missing(const struct observed *logs,
                                   const struct simulated_problems *run);

/* Whether `assumed:` lists single faults or stalls, which `logs` has guessed. */
bool has_guessed_fault(const struct scenario *scenario);
/* Writes which faults the logs allow, and which of them the scenario assumes. False: the scenario
 * has no such guess, and nothing is written. */
bool observed_write_doubt(FILE *out, const struct scenario *scenario);
/* How a sentence about a confirmed cause begins, up to its colon. A counterfactual run without a
 * guessed fault shows what the simulation does, and nothing about the real cause. */
const char *counterfactual_verdict(const struct scenario *scenario);

#endif
