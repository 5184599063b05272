/* Counts the lost probes in the output of ping, fping and mtr. It prefers counts to percentages,
 * because several tools round 8 lost probes of 1000 down to `0%`. */
#ifndef CONCLAVE_IMPORT_LOSSES_H
#define CONCLAVE_IMPORT_LOSSES_H

#include "scenarios/language/samples/samples.h"

struct losses {
    double sent, lost; /* `sent` is 0 if the text does not tell */
};

/* The text has the lines about one host, from any number of calls of a tool. Returns false and
 * fills *refusal if a summary counts more answers than probes. */
bool losses_count(struct slice text, struct losses *into, struct sample_refusal *refusal);

#endif
