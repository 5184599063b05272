/* Several scenarios in one command, with one summary and one JUnit file. A scenario that its
 * algorithm cannot obey is skipped. */
#ifndef CONCLAVE_RUN_SUITE_H
#define CONCLAVE_RUN_SUITE_H

#include "analysis/run/run.h"
#include "analysis/runner/check.h"

/* Both return EXIT_USAGE if a scenario has errors, and EXIT_FAILED if
 * one failed, if all were skipped, or if the request is strict and one was skipped. */

/* Runs each scenario with `seed_count` seeds, from `load.seed` or its own seed on; or as its `runs`
 * says. It writes no trace. With `load.run`, the only scenario is that of this run of the
 * database `load.path`. */
enum exit_status suite_run(const struct run_request *request, struct text_list arguments,
                           uint64_t seed_count);
/* Whether the scenario's `runs` selects the seeds of this request. */
bool suite_takes_runs(const struct run_request *request, const struct scenario *scenario);
/* Runs such a scenario, which the caller has made from `loaded`. */
enum exit_status suite_run_loaded(const struct run_request *request, const struct loaded *loaded,
                                  struct scenario *scenario);
/* `junit` is a file to write, or NULL. */
enum exit_status suite_check(const struct check_request *request, struct text_list arguments,
                             const char *junit);

#endif
