/* What all readers of measured times need. The functions are in samples.c. */
#ifndef CONCLAVE_LANGUAGE_SAMPLE_TIMES_H
#define CONCLAVE_LANGUAGE_SAMPLE_TIMES_H

#include "scenarios/language/samples/samples.h"

/* Reads a bare number, multiplies it by `unit`, and rounds it. False: it is none, or too large. */
bool read_scaled(struct slice text, sim_ns unit, sim_ns most, sim_ns *into);
void times_sort(int64_t *times, size_t count);

#endif
