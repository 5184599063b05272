/* Finds the files to read: those in folders, but not those that repeat another file. */
#ifndef CONCLAVE_LOGS_FOLDER_H
#define CONCLAVE_LOGS_FOLDER_H

#include "analysis/base/failure.h"
#include "scenarios/language/text/arena.h"

struct paths {
    const char **list;
    unsigned count;
};

/* `endings` is a list such as ".yaml .yml". False for NULL. */
bool path_has_ending(const char *path, const char *endings);

/* Appends the path; or the regular files in and below a folder, in the order of their names. Hidden
 * files, links to folders, and what `logs` itself writes are left out. No output may replace the
 * appended files. */
bool folder_expand(struct paths *into, const char *path, struct arena *arena,
                   struct failure *failure);

/* Returns, for each path, whether it is a copy. A copy has the same text as another file, with or
 * without gzip, or it is the beginning of that file and has at least 4 kB. Of equal files, the one
 * with the shortest path is read. Pipes and unreadable files are no copies. NULL: memory is out. */
const bool *copies_find(const char *const *paths, unsigned count, struct arena *arena);

#endif
