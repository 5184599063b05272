/* A verdict as JUnit's test cases, for every command. */
#ifndef CONCLAVE_CHECKS_TEST_CASES_H
#define CONCLAVE_CHECKS_TEST_CASES_H

#include "analysis/base/junit.h"
#include "analysis/base/status.h"
#include "analysis/checks/checks.h"

struct case_texts { /* all are borrowed, and all but the first can be NULL */
    const char *classname;
    const char *caveats;             /* the output of the case for the invariants */
    const char *command;             /* repeats all runs */
    const char *gap_command;         /* repeats one that left something untested */
    const struct scenario *scenario; /* for ledger_repeat(), as is the next one */
    uint64_t events_max;
};

/* Adds a variant's invariants and goals, and what it left untested. */
void test_cases_add(struct junit *tests, const struct checks *checks, uint32_t variant,
                    const struct case_texts *texts);
/* Adds the failure of --strict, which belongs to no variant. `warnings` can be NULL. */
void test_cases_add_warnings(struct junit *tests, const char *title, const char *warnings);
/* Adds those of each group, and the runs that the sweep lacks. The cases borrow
 * from the groups. False with *failure. */
bool test_cases_add_groups(struct database *database, const struct run_groups *groups,
                           const struct checks *checks, const struct problem_sums *sums,
                           struct junit *tests, struct failure *failure);
/* The same, but it judges the groups first. */
bool test_cases_read(struct database *database, const struct run_groups *groups,
                     struct check_rules rules, struct junit *tests, struct failure *failure);
/* Writes a JUnit file with one suite, unless `path` is NULL. False with *failure. */
bool test_cases_write(const struct junit *tests, const char *suite, const char *path,
                      struct failure *failure);
/* The first case that has failed, or else the first that is undecided; or NULL. */
const struct junit_case *test_cases_failure(const struct junit *tests);
/* EXIT_FAILED if a case has failed. Then it names that one on standard error. */
enum exit_status test_cases_status(const struct junit *tests);

/* The `classname` of the cases of a group. */
const char *test_cases_class(const struct run_group *group);

#endif
