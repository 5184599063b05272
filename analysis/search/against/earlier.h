/* Finds the earlier version of each test: in a file, a folder or a git revision. */
#ifndef CONCLAVE_SEARCH_AGAINST_EARLIER_H
#define CONCLAVE_SEARCH_AGAINST_EARLIER_H

#include "analysis/compare/regression/regression.h"
#include "analysis/runner/load.h"
#include "analysis/search/against/old_files.h"

struct test_versions {
    const char *name;              /* its path from the suite's folder */
    const char *files[SIDE_COUNT]; /* the old one is NULL if the test is new */
    const char *renamed_from;      /* the name of the old file, if that is another; or NULL */
    const char *missing;           /* why it is unknown whether there is an old one; or NULL */
};

/* It must not move while it is open. */
struct earlier_suite {
    struct test_versions *tests;
    size_t count;
    const char **removed; /* the names of tests that only the old side has */
    size_t removed_count;
    struct old_files files;
    bool is_first_commit;
};

/* `load` has the new file or folder. The files of a revision go below `scratch`. partners.h says
 * how tests are matched. False: *failure says why; it is a user error if `against` is a path and
 * also a revision, or a path without an old version of any test.
 * Until earlier_close(), which must follow in any case, *failure is also set if git cannot copy a
 * file that an old test reads. */
bool earlier_find(struct arena *arena, const struct load_request *load, const char *against,
                  const char *scratch, struct earlier_suite *suite, struct failure *failure);
/* The lists stay valid. */
void earlier_close(struct earlier_suite *suite);

/* The old side may use bases below its counterpart of the working folder. For `tests` and
 * `../old/tests`, that is `../old`. */
void earlier_allow_bases(struct arena *arena, const char *new, const char *old);

#endif
