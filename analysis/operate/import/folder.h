/* Finds the files in a folder that the user gives instead of files. */
#ifndef CONCLAVE_IMPORT_FOLDER_H
#define CONCLAVE_IMPORT_FOLDER_H

#include "analysis/base/failure.h"
#include "scenarios/language/text/arena.h"

#define ENVIRONMENT_FILE ".env" /* of Docker Compose */

struct paths {
    const char **list;
    unsigned count;
};

/* `endings` is a list such as ".yaml .yml". False for NULL. */
bool path_has_ending(const char *path, const char *endings);
bool path_is_folder(const char *path);

/* Appends the path; or the regular files in and below a folder, in the order of their names. Hidden
 * files, links to folders, and Conclave's own outputs are left out; a hidden file with the name
 * `wanted`, which can be NULL, is not. No output may replace the appended files. */
bool folder_expand(struct paths *into, const char *path, const char *wanted, struct arena *arena,
                   struct failure *failure);

/* False for a file in a folder that no server reads as its configuration: a manual, a log, a
 * backup, a key, or anything but a text of a configuration's size. */
bool folder_may_configure(const char *path);

/* Whether the first lines of the file contain the text. False if it cannot be read. */
bool folder_file_mentions(const char *path, const char *text);

#endif
