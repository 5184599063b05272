/* Writes the results of `why` as text, to text_out(). Runs nothing. */
#ifndef CONCLAVE_EXPLAIN_WHY_TEXT_H
#define CONCLAVE_EXPLAIN_WHY_TEXT_H

#include "analysis/explain/election_diff.h"
#include "analysis/explain/why_election.h"
#include "analysis/runner/load.h"

/* Needs why_election_find_details(). `known`: see blame_is_known(). */
void why_print_election(const struct run_record *record, const struct why_election *found,
                        uint32_t known);
/* `changes` are the values of --twin. */
void why_print_counterfactual(const struct run_record *here, const struct election_diff *diff,
                              const struct text_list *changes);
/* Warns if a disk stalls in a scenario without writes; else prints nothing. */
void why_print_hidden_stall(const struct run_record *record, const char *before, const char *after);
/* Names what a client has lost or could not check, the faults that did not happen, and a
 * limit that ended the run. */
void why_print_untested(const struct run_record *record);

#endif
