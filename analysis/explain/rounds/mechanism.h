/* What lies between a fault and its problem: why rounds failed, or a leader that did not resign. */
#ifndef CONCLAVE_EXPLAIN_ROUNDS_MECHANISM_H
#define CONCLAVE_EXPLAIN_ROUNDS_MECHANISM_H

#include "analysis/base/json.h"
#include "analysis/explain/rounds/ballots.h"

#define STALE_TIMEOUTS 10 /* a leader that is stale for so long is a problem */

/* It covers the run's storms; without a storm, its outages. All zero says nothing. */
struct mechanism {
    uint32_t rounds, pre_votes; /* that failed */
    sim_ns vote_time; /* in the rounds with a split vote: the mean time until the last answer */
    struct reason_count {
        enum round_reason reason;
        uint32_t count;
    } reasons[ROUND_REASON_COUNT];      /* of both, the most frequent first */
    const struct leadership_row *stale; /* borrowed: it went on without a quorum; or NULL */
    sim_ns stale_time;                  /* after the next election */
};

/* Repeats the run. False: *failure says why. */
bool mechanism_find(const struct run_record *record, struct mechanism *m, struct failure *failure);
/* Writes a line about the rounds and a line about the stale leader, if there are any. */
void mechanism_print(FILE *out, const struct run_record *record, const struct mechanism *m);
/* Writes the member `failed_rounds`. */
void mechanism_json(struct json *j, const struct mechanism *m);

#endif
