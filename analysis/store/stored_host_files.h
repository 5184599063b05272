/* Checksums of analysis/record/host_files.h, so that `replay` can name a file that has changed. The
 * private table `conclave_host_file` exists only if a real server has run. It has each state of a
 * file that any run has seen. */
#ifndef CONCLAVE_STORE_STORED_HOST_FILES_H
#define CONCLAVE_STORE_STORED_HOST_FILES_H

#include <stdio.h>

#include "analysis/store/query.h"

/* These two return false if SQLite fails. *written counts the files that the database has got. */
[[nodiscard]] bool stored_host_files_write(struct sqlite3 *db, uint32_t *written);
[[nodiscard]] bool stored_host_files_copy(struct sqlite3 *from, struct sqlite3 *to);
/* After a replay: writes a line for each file that differs from its stored state. */
void stored_host_files_compare(struct database *d, FILE *out);

#endif
