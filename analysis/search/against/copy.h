/* A folder that gets the files of a git revision as they are needed. It has what a checkout would
 * have: unlike `git archive`, it ignores `export-ignore`, applies filters and enters submodules. */
#ifndef CONCLAVE_SEARCH_AGAINST_COPY_H
#define CONCLAVE_SEARCH_AGAINST_COPY_H

#include "analysis/search/against/revision.h"

struct repository;

struct revision_copy {
    struct git git; /* its failure says why a file could not be copied */
    const char *top;
    struct repository *repository;
    unsigned repository_count;
    /* The last submodule that a fetched path has led into, if the clone lacks its commit. */
    const char *lacking_submodule;
};

/* The copy goes below git.scratch, which the caller removes. The revision must have a commit.
 * False with git.failure. */
bool copy_open(struct revision_copy *copy, struct git git, const struct revision *revision);

/* Copies the file or folder, and all links on the way to it, as far as the revision has them. The
 * path begins at the top. A folder comes without its hidden subfolders. */
void copy_fetch(struct revision_copy *copy, const char *path);
/* The same, but of a folder only the YAML files. */
void copy_fetch_yaml(struct revision_copy *copy, const char *path);
/* The same for many files outside submodules, with few calls of git. */
void copy_fetch_all(struct revision_copy *copy, struct git_lines paths);

/* The place in the copy for an absolute path into the checkout. Any other path stays. */
const char *copy_translate(const struct revision_copy *copy, const char *path);
/* The path from the top of the copy; NULL if it does not begin there. */
const char *copy_path_below(const struct revision_copy *copy, const char *path);

#endif
