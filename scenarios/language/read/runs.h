/* The key `runs:`, with which a scenario says how many runs it needs. */
#ifndef CONCLAVE_LANGUAGE_READ_RUNS_H
#define CONCLAVE_LANGUAGE_READ_RUNS_H

#include "scenarios/language/language.h"

struct wanted_runs { /* all zero: the scenario does not say */
    uint64_t count;  /* 0 with `auto` */
    bool is_auto;
};
struct wanted_runs scenario_runs(const struct scenario *scenario);

/* For the table of keys: reports a wrong value. */
struct reader;
void read_runs(struct reader *r, const struct yaml *value, void *base);

#endif
