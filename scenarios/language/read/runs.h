/* The key `runs:`, with which a scenario says how many runs it needs. */
#ifndef CONCLAVE_LANGUAGE_READ_RUNS_H
#define CONCLAVE_LANGUAGE_READ_RUNS_H

#include "scenarios/language/language.h"

/* Without the key, `count` is 0 and `is_auto` tells whether there are objectives. */
struct wanted_runs {
    uint64_t first_seed; /* the scenario's `seed`; the other runs have the following seeds */
    uint64_t count;      /* 0 with `auto` */
    bool is_auto;
};
struct wanted_runs scenario_runs(const struct scenario *scenario);

/* For the table of keys: reports a wrong value. */
struct reader;
void read_runs(struct reader *r, const struct yaml *value, void *base);

/* Whether the scenario has the key, or objectives. */
static inline bool runs_are_wanted(struct wanted_runs runs)
{
    return runs.count > 0 || runs.is_auto;
}

#endif
