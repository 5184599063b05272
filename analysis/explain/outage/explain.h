/* Explains a period without a usable leader or without writes, also if there was no election. */
#ifndef CONCLAVE_EXPLAIN_OUTAGE_EXPLAIN_H
#define CONCLAVE_EXPLAIN_OUTAGE_EXPLAIN_H

#include "analysis/base/failure.h"
#include "analysis/explain/blame/blame.h"
#include "analysis/explain/election/chain.h"
#include "analysis/explain/outage/account.h"
#include "analysis/runner/run_one.h"

enum outage_kind {
    OUTAGE_OF_LEADER, /* no usable leader: a row of the result's outages */
    OUTAGE_OF_WRITES  /* no client could write: a row of the result's write_outages */
};
extern const char *const outage_kind_names[]; /* "leader", "writes" */

struct outage {
    uint32_t number; /* first the rows of the result, from 0; then the periods without writes */
    enum outage_kind kind;
    sim_ns begin, end;
    bool open; /* the run ended first: `end` is the run's end */
};

uint32_t outage_total(const struct run_record *record);
/* The number must be below that total. */
struct outage outage_of(const struct run_record *record, uint32_t number);

/* Whether a leader that lacks replicas only refuses writes, and keeps its role. */
bool outage_can_be_refusal(const struct scenario *scenario);
/* Whether this row is no real election: such a leader has only begun to accept writes again. */
bool outage_is_resumption(const struct run_record *record, const struct election_row *row);

/* The election that ended an outage, or that was held during it; or NULL. If winners warmed up or
 * hung, it is the first of their elections. */
const struct election_row *outage_election(const struct run_result *result,
                                           const struct outage *outage);
/* The number of the first time without a leader during an outage of writes; 0: there is none. */
uint32_t outage_behind_writes(const struct run_record *record, const struct outage *writes);
/* The fault of the event with which an outage of the leader began, or NO_FAULT. */
uint32_t outage_first_fault(const struct history *h, const struct outage *outage);
struct run_symptom outage_symptom(const struct run_record *record, const struct outage *outage);

struct outage_explained {
    const char *summary;   /* what happened and why, in a few sentences; in the arena of `chain` */
    const char *step_down; /* a sentence in that arena if a step-down mattered; or NULL */
    uint32_t fault;        /* row of the fault behind the outage, or NO_FAULT */
    struct blame blame;    /* the counterfactual test of that fault, and of a second one */
    struct account account;
    struct chain chain; /* the events, latest first */
};

/* Repeats the run to explain one outage. Free the result with outage_explained_clear(), also after
 * a failure. `known`: see blame_print(). False: *failure says why. */
bool outage_explain(const struct run_record *record, uint32_t number, uint32_t known,
                    struct outage_explained *explained, struct failure *failure);
void outage_explained_clear(struct outage_explained *explained);

/* Whether an election before this one was won during the outage. */
bool outage_has_win_before(const struct election_row *row, const struct outage *outage);

#endif
