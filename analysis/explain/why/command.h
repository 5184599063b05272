/* `conclave why`: the root cause of a run's worst problem, or of a chosen one. */
#ifndef CONCLAVE_EXPLAIN_WHY_COMMAND_H
#define CONCLAVE_EXPLAIN_WHY_COMMAND_H

#include "analysis/base/json.h"
#include "analysis/explain/cause_counts/breakdown.h"
#include "analysis/record/run_record.h"
#include "analysis/runner/load.h"

struct why_request {
    struct load_request load;
    const uint64_t *election;  /* from 1; NULL: the worst problem */
    const uint64_t *outage;    /* explain this outage instead; or NULL */
    const uint64_t *violation; /* or this violation, from 1; or NULL */
    const char *unwanted;      /* --for; or NULL */
    bool skips_advice;
    bool json;
    bool all; /* append the details to the screen */
};

/* Repeats the run, and prints the explanation. */
enum exit_status why_explain(const struct why_request *request);

#endif
