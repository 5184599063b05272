/* The causal chain of a safety problem: split brain or lost writes. */
#ifndef CONCLAVE_EXPLAIN_SAFETY_EXPLAIN_H
#define CONCLAVE_EXPLAIN_SAFETY_EXPLAIN_H

#include "analysis/explain/blame/blame.h"
#include "analysis/explain/election/chain.h"
#include "analysis/problems/problems.h"

struct safety_explained {
    enum problem_kind problem;
    struct chain chain; /* earliest first */
    struct blame blame;
    uint32_t takeover_fault; /* behind the election of the new leader, or NO_FAULT */
    bool is_due_to_guard;    /* of lost writes: see why_overview_find_contributors() */
};

/* Explains the run's worst case of PROBLEM_SPLIT_BRAIN or PROBLEM_LOST_WRITES, which must exist.
 * Call chain_clear(&explained->chain) afterwards in any case. False: *failure says why. */
bool safety_explain(const struct run_record *record, enum problem_kind problem,
                    struct safety_explained *explained, struct failure *failure);
/* Makes a row of the run's faults the second one that the problem needs, and adds its steps. */
bool safety_blame_second(const struct run_record *record, struct safety_explained *explained,
                         uint32_t fault, struct failure *failure);
/* The steps of the longest time in which an old leader acted beside a newer one, earliest first.
 * Call chain_clear() afterwards in any case. False: *failure says why. */
bool safety_explain_stale_leader(const struct run_record *record, struct chain *chain,
                                 struct failure *failure);

#endif
