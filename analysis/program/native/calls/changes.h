/* Tells Conclave what happens to the node's files: see disk/file_changes.h. Each
 * descriptor is a real one, of a file that is the node's own. */
#ifndef CONCLAVE_NATIVE_CHANGES_H
#define CONCLAVE_NATIVE_CHANGES_H

#include <sys/stat.h>

#include "analysis/program/disk/file_changes.h"

/* For the kinds that need nothing but the present facts of the file. */
void changes_add(enum file_change_kind kind, const struct stat *real_facts);
/* The same by a real path, or by `fd` if that is NULL. */
void changes_add_of(enum file_change_kind kind, int fd, const char *real_path);
/* The real inode of a file that can survive a crash; else 0. */
unsigned long changes_inode_of(int fd);
/* For the kinds that need nothing but that inode. */
void changes_add_inode(enum file_change_kind kind, unsigned long inode);
/* Makes the write. `flags` are those of the open file, and the offset -1 is its position. */
long changes_write(int fd, int flags, const char *bytes, long length, long offset);
/* Waits for the simulated disk. Returns the number of writes before this sync. */
long changes_await_sync(void);
/* That sync covers this inode, or EVERY_INODE. */
void changes_add_sync(unsigned long inode, long writes_before);

#endif
