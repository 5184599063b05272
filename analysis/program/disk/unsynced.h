/* What a crash does to the files of a real program. The real files are the node's page cache. Its
 * kernel records how to undo each write (file_changes.h), and a crash undoes some of them.
 *
 * The model is ext4 with its defaults: data=ordered, delayed allocation and auto_da_alloc. There,
 * the kernel may commit the journal or write a file out at any time. So it is always possible that
 * a change survives, and we choose that whenever we are in doubt.
 *
 * Each file loses its last unsynced writes, and the seed decides how many. The oldest lost write
 * can keep its first pages. Appended bytes vanish. Overwritten bytes return, and so do the zeros
 * of a preallocated file. A file with several names is one file.
 *
 * These writes survive:
 * - Those before the begin of a sync that has returned: fsync, fdatasync, or a write with O_SYNC
 *   or O_DSYNC. sync and syncfs cover all files, and msync all that have had a shared mapping. A
 *   sync of a folder covers none.
 * - Those that writeback has reached. It comes 30 s after a clean file was written.
 * - Those before a rename over another file, and before the close of a file that was truncated to
 *   nothing (auto_da_alloc).
 * - Those before a truncation, a fallocate that extends the file, or sync_file_range, and those
 *   with O_DIRECT. ext4 guarantees nothing here, but its outcomes depend on the drive's cache.
 * - All in a file with a shared, writable mapping, because we do not see its changes.
 * - Those before an overwrite, if the node has overwritten FILE_CHANGES_MAX bytes within seconds.
 * - Those of the server file's `files`, and all of a Go server with cgo.
 *
 * ext4 also allows these outcomes, which we never produce: a name, a removal or a truncation is
 * undone; a later write survives an earlier one of the same file; a page is torn; zeros stand in
 * the place of appended bytes. */
#ifndef CONCLAVE_PROGRAM_UNSYNCED_H
#define CONCLAVE_PROGRAM_UNSYNCED_H

#include "analysis/base/failure.h"
#include "analysis/program/protocol/bytes.h"
#include "sim/algorithm.h"

/* The unsynced writes of one node. Zeroed memory has none. */
struct unsynced {
    struct unsynced_file **lists; /* by a hash of the inode; NULL: there are no files */
    int64_t writes; /* so far, to all files */
    sim_ns read_at; /* the last time of unsynced_read() */
};

struct unsynced_crash {
    sim_ns at; /* on the node's monotonic clock */
    uint64_t seed;
    bool has_root; /* the node's folder has `conclave` and `tmp`; else it is /conclave itself */
    /* Gets each file that loses writes, in the order of the paths. The words continue "n2 lost". */
    void (*tell)(void *context, const char *path, const char *words);
    void *context;
};

/* `folder` is the real folder of the node. No process of the node may run during a call. */

/* Takes the records that the node's kernel has added, and empties their file. */
bool unsynced_read(struct unsynced *u, const char *folder, sim_ns now, struct failure *failure);
/* The node's processes have ended, and its machine has closed their files. */
void unsynced_close_all(struct unsynced *u);
/* Undoes writes in the folder. Afterwards, all that is left is durable. */
bool unsynced_crash(struct unsynced *u, const char *folder, const struct unsynced_crash *crash,
                    struct failure *failure);
/* Makes *u empty. */
void unsynced_free(struct unsynced *u);

#endif
