/* Calls `git`. No call changes the checkout, its index or its list of worktrees. */
#ifndef CONCLAVE_SEARCH_AGAINST_GIT_H
#define CONCLAVE_SEARCH_AGAINST_GIT_H

#include "analysis/base/failure.h"
#include "scenarios/language/text/arena.h"

struct git {
    struct arena *arena;
    const char *scratch;         /* an absolute path, for the files of a call */
    struct failure *failure;     /* a call sets it only if git cannot run at all */
    const char *index;           /* replaces that of the checkout; or NULL */
    const char *output, *errors; /* of the last call, without the last newline */
    size_t output_size;
};

/* Whether git has ended with status 0. `arguments` ends with NULL. */
bool git_call(struct git *g, const char *folder, const char *const *arguments);
#define GIT(g, folder, ...) git_call(g, folder, (const char *const[]){__VA_ARGS__, NULL})

struct git_lines {
    const char **all;
    size_t count;
};

/* The output of the last call, which had the option -z. */
struct git_lines git_lines(const struct git *g);

/* The full name of the commit, or NULL. `revision` is any text. */
const char *git_commit_of(struct git *g, const char *folder, const char *revision);

#endif
