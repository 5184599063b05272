/* Asks git about a revision, and about the checkout that is compared with it. */
#ifndef CONCLAVE_SEARCH_AGAINST_REVISION_H
#define CONCLAVE_SEARCH_AGAINST_REVISION_H

#include "analysis/search/against/git.h"

struct revision {
    const char *checkout; /* the real path of its top folder */
    const char *folder;   /* the given one, from there: "" or "tests/" */
    const char *commit;   /* NULL: the parent of a first commit */
};

/* `folder` selects the repository. `name` is any text. False: g->failure says why; an unknown
 * revision is a user error. */
bool revision_find(struct git *g, const char *folder, const char *name, struct revision *revision);

/* The files of the revision that the checkout has lost, from its top. False with g->failure. */
bool revision_list_deleted(struct git *g, const struct revision *revision, struct git_lines *paths);

/* What a commit of the checkout would lack to read this file or folder: the path itself, the target
 * of a link, a file in the folder, or a clone that is no submodule. NULL if git tracks it all. */
const char *revision_find_untracked(struct git *g, const struct revision *revision,
                                    const char *path);

/* Whether `.gitignore` keeps this file, or the target of this link, out of every commit. */
bool revision_ignores(struct git *g, const char *path);

#endif
