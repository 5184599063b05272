/* Copies the files of a git revision into a folder, by calling `git`. The checkout, its index and
 * its list of worktrees stay as they are. */
#ifndef CONCLAVE_SEARCH_AGAINST_REVISION_H
#define CONCLAVE_SEARCH_AGAINST_REVISION_H

#include "analysis/base/failure.h"
#include "scenarios/language/text/arena.h"

struct revision_copy {
    const char *top;    /* of the repository's files; NULL: the parent of a first commit */
    const char *folder; /* the copy of the given folder, which the revision may lack */
};

/* `folder` selects the repository. `revision` is any text. The copy goes below `scratch`, an
 * absolute path that the caller removes. It includes each submodule that is checked out, and has
 * the commit. False: *failure says why; an unknown revision is a user error. */
bool revision_copy(struct arena *arena, const char *folder, const char *revision,
                   const char *scratch, struct revision_copy *copy, struct failure *failure);

#endif
