/* An unexpected exit fails `conclave run` only with --strict, which rejects what is normal with
 * random faults. So its test has fixed faults, and a step that checks that the node runs. */
#ifndef CONCLAVE_SEARCH_FUZZ_EXIT_TEST_H
#define CONCLAVE_SEARCH_FUZZ_EXIT_TEST_H

#include "analysis/search/fuzz/target.h"

/* For a run without steps in which a server has exited. Removes faults in at most `runs` runs.
 * *text stays as it is if no such test fails. False: *failure says why. */
bool exit_test_make(const char **text, struct arena *arena, const struct target *t,
                    const struct run_record *record, uint64_t runs, struct failure *failure);

#endif
