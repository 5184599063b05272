/* `conclave compare tests/ --against HEAD^`: compares each test with its earlier version. */
#ifndef CONCLAVE_SEARCH_AGAINST_SUITE_H
#define CONCLAVE_SEARCH_AGAINST_SUITE_H

#include "analysis/compare/regression/against.h"
#include "analysis/search/sweep/command.h"

/* `request.files` has a file or a folder as the new side, and a file, a folder or a git revision as
 * the old one. A test without a different, valid old version is only run. With
 * `sweep->leaves_seeds_open`, each test's `runs` counts. EXIT_USAGE if a new test has errors, or if
 * its old version is lost; EXIT_FAILED if one got worse, has failed, or is undecided. */
enum exit_status against_suite(const struct sweep_request *sweep, struct regression_request request,
                               const struct against_outputs *to);

#endif
