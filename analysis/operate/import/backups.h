/* Finds the old copies among the files of a folder. Each would count as one more member. */
#ifndef CONCLAVE_IMPORT_BACKUPS_H
#define CONCLAVE_IMPORT_BACKUPS_H

#include "analysis/operate/import/folder.h"

/* `files` are in and below `folder`. Clears is_read[i] for each backup; files for which it is false
 * already do not count. A file is a backup
 * - if it is in a folder such as `old`, and another file is not;
 * - or if its path is that of another file with a date or a word such as `copy` added. */
void backups_skip(struct arena *arena, const char *folder, const struct paths *files,
                  bool *is_read);

#endif
