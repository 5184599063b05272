/* Several scenarios in one command, with one summary and one JUnit file. A scenario that its
 * algorithm cannot obey is skipped. */
#ifndef CONCLAVE_SUITE_SUITE_H
#define CONCLAVE_SUITE_SUITE_H

#include "analysis/runner/check.h"
#include "analysis/runner/plan.h"
#include "analysis/suite/run.h"

/* Both return EXIT_USAGE if a scenario has errors, and EXIT_FAILED if
 * one failed, if all were skipped, or if the request is strict and one was skipped. */

/* Runs each file as a test: see seeds_plan(). A scenario gets the seeds of the request, or of its
 * `runs`. It writes no trace. With `load.run`, the only scenario is that of this run of the
 * database `load.path`. */
enum exit_status suite_run(const struct run_request *request, struct text_list arguments);
/* Runs one file, whose plan the caller has made with seeds_plan(). */
enum exit_status suite_run_loaded(const struct run_request *request, const struct loaded *loaded,
                                  struct plan *plan);
/* `junit` is a file to write, or NULL. */
enum exit_status suite_check(const struct check_request *request, struct text_list arguments,
                             const char *junit);

#endif
