/* The result of a run, for people or for machines. */
#ifndef CONCLAVE_RUNNER_SUMMARY_SUMMARY_H
#define CONCLAVE_RUNNER_SUMMARY_SUMMARY_H

#include <stdio.h>

#include "analysis/base/check_list.h"
#include "analysis/problems/untested.h"
#include "analysis/runner/run_one.h"
#include "analysis/runner/summary/endings.h"
#include "scenarios/language/text/arena.h"

/* The sections that `run --all` appends. `endings` are the processes that ended by themselves, or
 * NULL. */
void summary_print(const struct run_record *record, const struct endings *endings, FILE *out);
/* What the heading of a screen leaves out: "Crash of the leader [pre-vote] (Raft)". */
const char *summary_title(struct arena *arena, const struct scenario *scenario);
/* An entry of `expect`, with its value in this run. */
struct check_line summary_expectation(struct arena *arena, const struct run_record *record,
                                      uint32_t index);
/* Adds the mishaps of clients and servers, the missed faults, and an early end. */
void summary_add_incidents(struct check_list *list, const struct run_record *record);
/* The same as plain lines for JSON and JUnit, with the violations and the failed step. */
void summary_print_incidents(const struct run_record *record, FILE *out);
/* Of these, only the violations. */
void summary_print_violations(const struct run_record *record, FILE *out);
void summary_print_json(const struct run_record *record, const struct endings *endings, FILE *out);
/* The same keys, into an open object. */
void summary_put_json(struct json *j, const struct run_record *record,
                      const struct endings *endings, bool passed);

/* Says why a run that has not failed does not pass. `topics` are those of untested.h
 * that the user has not seen yet. */
void summary_print_untested(const struct run_record *record, unsigned topics, struct arena *arena,
                            FILE *out);

/* The reason why the run could not decide this expectation, and what to do about it. */
const char *summary_undecided_text(const struct run_record *record, uint32_t expectation);

#endif
