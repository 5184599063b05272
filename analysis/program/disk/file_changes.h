/* What a simulated kernel tells Conclave about the files of its node. It appends these records to
 * the file NODE.changes in the folder of the run. The kernel decides nothing: unsynced.h has the
 * rule for a crash. go/internal/machine/changes.go has the same definitions. */
#ifndef CONCLAVE_PROGRAM_FILE_CHANGES_H
#define CONCLAVE_PROGRAM_FILE_CHANGES_H

#include <stdint.h>

#define FILE_CHANGES_ENDING ".changes"
#define FILE_CHANGES_MAX (INT64_C(32) << 20) /* in a longer file, an overwrite counts as flushed */
#define EVERY_INODE 0

enum file_change_kind {
    FILE_WRITTEN,  /* the bytes that the write has replaced follow the record */
    FILE_SYNCED,   /* a sync has returned */
    FILE_FLUSHED,  /* the kernel writes the file out, and no time passes */
    FILE_CREATED,  /* it can have the inode of a removed file */
    FILE_RESIZED,  /* by anything but a write */
    FILE_REPLACES, /* a rename has put it in the place of another file */
    FILE_CLOSED,   /* the last descriptor of an open file that could write */
    FILE_MAPPED    /* shared and writable */
};

struct file_change {
    int64_t kind;
    int64_t at;     /* on the node's monotonic clock */
    uint64_t inode; /* the real one; SYNCED and CLOSED can have EVERY_INODE */
    int64_t size;   /* of the file. WRITTEN: before the write. RESIZED: the new one */
    int64_t offset; /* WRITTEN */
    int64_t count;  /* WRITTEN: of bytes. SYNCED: of the node's writes since the sync began */
};

/* The number of bytes that follow a record FILE_WRITTEN. */
static inline int64_t file_change_replaced(const struct file_change *c)
{
    const int64_t rest = c->size > c->offset ? c->size - c->offset : 0;
    return rest < c->count ? rest : c->count;
}

#endif
