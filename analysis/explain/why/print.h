/* Writes the results of `why` as text, or as members of the open JSON object. Runs nothing. */
#ifndef CONCLAVE_EXPLAIN_WHY_PRINT_H
#define CONCLAVE_EXPLAIN_WHY_PRINT_H

#include "analysis/base/json.h"
#include "analysis/explain/cause_counts/breakdown.h"
#include "analysis/explain/election/diff.h"
#include "analysis/explain/safety/explain.h"
#include "analysis/explain/why/election.h"
#include "analysis/explain/why/screen.h"
#include "analysis/runner/load.h"

/* Writes a marked row of the run's table. A problem after the first begins with "also: ". */
void why_print_problem(FILE *out, const struct run_record *record,
                       const struct problem_table *table, const struct problem_row *row,
                       bool is_first);
/* Writes a line with the broken assumptions if the run has an excused violation. */
void why_print_excused(FILE *out, const char *before, const struct problem_table *table,
                       const char *after);
/* Needs why_election_find_details(). `known`: see blame_print(). */
void why_print_election(FILE *out, const struct run_record *record,
                        const struct why_election *found, uint32_t known);
/* Its short form. */
void why_election_to_screen(struct why_screen *screen, const struct why_election *found);
/* `changes` are the values of --twin. */
void why_print_counterfactual(const struct run_record *here, const struct election_diff *diff,
                              const struct text_list *changes);
/* Warns if a disk stalls in a scenario without writes; else prints nothing. */
void why_print_hidden_stall(const struct run_record *record, const char *before, const char *after);
/* Names what a client has lost or could not check, the mishaps of real servers, and a limit that
 * ended the run. */
void why_print_untested(const struct run_record *record);
/* Names the faults that did not happen or had no effect; or prints nothing. */
void why_print_misses(const struct run_record *record, const char *before, const char *after,
                      struct arena *arena);

void why_json_election(struct json *j, const struct why_election *found);
void why_json_counterfactual(struct json *j, const struct election_diff *diff);

/* Prints the groups as a table, and an empty line. */
void why_breakdown_print(FILE *out, const struct run_record *record,
                         const struct breakdown *breakdown);
/* Writes the member `storm`. */
void why_breakdown_json(struct json *j, const struct run_record *record,
                        const struct breakdown *breakdown, const struct prevention *prevention,
                        struct arena *arena);

/* Prints the member `story` of a JSON object if `j` is not NULL, else text. */
void why_safety_print(FILE *out, const struct run_record *record,
                      const struct safety_explained *explained, struct json *j);
/* Writes the members `harms`, `storms`, `assumptions` and `untested`. */
void why_common_json(const struct run_record *record, struct json *j);

#endif
