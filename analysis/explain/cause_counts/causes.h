/* Counts the root causes of elections over many runs. */
#ifndef CONCLAVE_EXPLAIN_CAUSE_COUNTS_CAUSES_H
#define CONCLAVE_EXPLAIN_CAUSE_COUNTS_CAUSES_H

#include <stdio.h>

#include "analysis/base/json.h"
#include "analysis/explain/election/cause.h"
#include "analysis/runner/run_one.h"

#define TALLY_KINDS_MAX 48u

/* What the faults of one kind caused. */
struct fault_tally {
    uint64_t elections, outages, write_outages;
};

struct cause_tally {
    uint64_t leaderless_runs; /* that never had a usable leader */
    uint64_t elections[ROOT_CAUSE_COUNT];
    struct fault_tally faults[TALLY_KINDS_MAX]; /* as fault_kinds[] */
};

/* Adds the elections of a run. Does nothing if the run's causes were not searched for. */
void cause_tally_add(struct cause_tally *tally, const struct run_record *record);
/* Writes the members `causes` and `caused_by`. */
void cause_tally_json(const struct cause_tally *tally, struct json *j);
/* Prints the table of the variant `name`, with one row for each cause that occurred. */
void cause_tally_print(const struct cause_tally *tally, const struct scenario *scenario,
                       const char *name, FILE *out);

#endif
