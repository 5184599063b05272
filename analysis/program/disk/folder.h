/* The temporary folder in which the nodes of one run keep their files. */
#ifndef CONCLAVE_PROGRAM_FOLDER_H
#define CONCLAVE_PROGRAM_FOLDER_H

#include "analysis/base/failure.h"
#include "analysis/program/protocol/bytes.h"

/* The kernels list here the host's paths that the nodes have read. A zero ends each. */
#define RUN_FOLDER_HOST_FILES "host-files"
#define RUN_FOLDER_PREFIX "conclave-run-"

/* Makes an empty folder in $TMPDIR, and writes its absolute path into the empty *path. A signal
 * that would end the program waits for run_folder_remove(): see interrupt_defer(). */
bool run_folder_make(struct bytes *path, struct failure *failure);
/* Removes the contents. An empty path is fine. */
void run_folder_clear(const struct bytes *path);
/* Removes the folder with its contents, and frees *path. An empty path is fine. */
void run_folder_remove(struct bytes *path);
/* Gives the paths of RUN_FOLDER_HOST_FILES to host_files_add(). A read error sets *failure. */
void run_folder_note_host_files(const struct bytes *path, struct failure *failure);

#endif
