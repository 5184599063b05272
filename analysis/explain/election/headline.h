/* The first sentences of an explanation: the cause, and the setting that decided. */
#ifndef CONCLAVE_EXPLAIN_ELECTION_HEADLINE_H
#define CONCLAVE_EXPLAIN_ELECTION_HEADLINE_H

#include <stdio.h>

#include "analysis/explain/election/cause.h"
#include "analysis/runner/run_one.h"

/* Writes what the fault did, as exactly as the run shows it: "the store crashed". `lost_at` is when
 * the leader was lost, or TIME_NONE. Writes `otherwise` if nothing more exact is known. */
void headline_cause(FILE *out, const struct run_record *record, enum root_cause cause,
                    uint32_t fault, sim_ns lost_at, const char *otherwise);

/* If the fault isolated one node one-way, writes "n3 could send but not receive". Else false. */
bool headline_one_way(FILE *out, const struct run_record *record, uint32_t fault);

/* Whether the old leader gave up by itself, and the election depended on that. */
bool headline_needs_step_down(const struct run_record *record, const struct explanation *e);
/* Writes a sentence that says why the leader stepped down. */
void headline_step_down(FILE *out, const struct history *h, const struct run_record *record,
                        const struct record *gave_up);
/* Writes `before` and a sentence for each setting that decided: "The leader key expired after ttl
 * (30 s)." May write nothing. */
void headline_settings(FILE *out, const char *before, const struct history *h,
                       const struct run_record *record, const struct explanation *e);
/* Writes `before` and a sentence if this election began a split brain, or its winner began to work
 * during the wind-down of an old leader. */
void headline_split_brain(FILE *out, const char *before, const struct run_record *record,
                          const struct election_row *row);

/* Writes `before` and a sentence if the candidate came back from an isolation with a higher term,
 * and thereby deposed the leader. */
void headline_return(FILE *out, const char *before, const struct run_record *record,
                     const struct explanation *e);

#endif
