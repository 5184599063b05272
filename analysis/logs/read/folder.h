/* Replaces the folders among the inputs with their files. */
#ifndef CONCLAVE_LOGS_FOLDER_H
#define CONCLAVE_LOGS_FOLDER_H

#include "analysis/base/failure.h"
#include "scenarios/language/text/arena.h"

struct paths {
    const char **list;
    unsigned count;
};

/* Appends the path; or the regular files in and below a folder, in the order of their names. Hidden
 * files, links to folders, and what `logs` itself writes are left out. No output may replace the
 * appended files. */
bool folder_expand(struct paths *into, const char *path, struct arena *arena,
                   struct failure *failure);

#endif
