/* The result of a run, for people or for machines. */
#ifndef CONCLAVE_RUNNER_SUMMARY_SUMMARY_H
#define CONCLAVE_RUNNER_SUMMARY_SUMMARY_H

#include <stdio.h>

#include "analysis/problems/untested.h"
#include "analysis/runner/run_one.h"
#include "analysis/runner/summary/endings.h"
#include "scenarios/language/text/arena.h"

/* `endings` are the processes that ended by themselves, or NULL. */
void summary_print(const struct run_record *record, const struct endings *endings, bool colour,
                   FILE *out);
/* The answer, the first events, the main metrics and the expectations. */
void summary_print_brief(const struct run_record *record, const struct endings *endings,
                         bool colour, FILE *out);
/* Prints only problems: an early end, violations, and expectations that did not pass. */
void summary_print_failures(const struct run_record *record, FILE *out);
/* The same without the expectations. */
void summary_print_incidents(const struct run_record *record, FILE *out);
/* Of these, only the violations. */
void summary_print_violations(const struct run_record *record, FILE *out);
void summary_print_json(const struct run_record *record, const struct endings *endings, FILE *out);
/* The same keys, into an open object. */
void summary_put_json(struct json *j, const struct run_record *record,
                      const struct endings *endings, bool passed);

/* Why the run has failed, as a clause; NULL unless run_record_failed(). */
const char *summary_failure(struct arena *arena, const struct run_record *record);
/* Prints the last line of a command that fails. */
void summary_print_reason(FILE *out, const char *reason);
/* Says why a run that has not failed does not pass with --strict. `topics` are those of untested.h
 * that the user has not seen yet. */
void summary_print_strict(const struct run_record *record, unsigned topics, struct arena *arena,
                          FILE *out);

/* The reason why the run could not decide this expectation, and what to do about it. */
const char *summary_undecided_text(const struct run_record *record, uint32_t expectation);

#endif
