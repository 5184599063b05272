/* Supplies the files that old tests read, and tells a lost old version from an invalid one. */
#ifndef CONCLAVE_SEARCH_AGAINST_OLD_FILES_H
#define CONCLAVE_SEARCH_AGAINST_OLD_FILES_H

#include <stdatomic.h>

#include "analysis/search/against/copy.h"
#include "sim/scenario.h"

/* All zero means that the old tests lie in a folder of the user. */
struct old_files {
    struct revision revision;
    struct revision_copy copy; /* its `top` is NULL without a revision */
    struct arena arena;
    atomic_bool has_missed;
};

/* Only one can be open, and it must not move. */
void old_files_open(struct old_files *files);
void old_files_close(struct old_files *files);

/* Call this before an old test is loaded. */
void old_files_forget_misses(struct old_files *files);

/* After an attempt to load an old test: how to supply the file that it lacks, as a clause. NULL if
 * it lacks none, or was itself wrong. `new` is one of its new scenarios. */
const char *old_files_find_missing(struct old_files *files, const struct scenario *new,
                                   struct arena *arena);
/* The same if a path has led into a submodule whose commit the clone lacks; or NULL. */
const char *old_files_lacking_submodule(const struct old_files *files, struct arena *arena);

/* Takes the path of the copy out of the text, because it is gone when the user reads that. */
void old_files_shorten_paths(const struct old_files *files, char *text);

#endif
