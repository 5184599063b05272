/* Finds the earlier version of each test: in a file, a folder or a git revision. */
#ifndef CONCLAVE_SEARCH_AGAINST_EARLIER_H
#define CONCLAVE_SEARCH_AGAINST_EARLIER_H

#include "analysis/compare/regression/regression.h"
#include "analysis/runner/load.h"

struct test_versions {
    const char *name;              /* its path from the suite's folder */
    const char *files[SIDE_COUNT]; /* the old one is NULL if the test is new */
};

struct earlier_suite {
    struct test_versions *tests;
    size_t count;
    const char **removed; /* the names of tests that only the old side has */
    size_t removed_count;
    const char *copy; /* the top folder of a revision's files; or NULL */
    bool is_first_commit;
};

/* `load` has the new file or folder. A revision is copied below `scratch`; see revision.h. Tests
 * are matched by name. One that has moved is found by its file's name, if that is unambiguous.
 * False: *failure says why. */
bool earlier_find(struct arena *arena, const struct load_request *load, const char *against,
                  const char *scratch, struct earlier_suite *suite, struct failure *failure);

/* The old side may use bases below its counterpart of the working folder. For `tests` and
 * `../old/tests`, that is `../old`. */
void earlier_allow_bases(struct arena *arena, const char *new, const char *old);

#endif
