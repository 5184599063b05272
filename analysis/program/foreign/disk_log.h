/* The disk of a Raft server of a foreign library: term, vote, the newest snapshot, and the log. The
 * log does not store contents, only runs of entries with the same term and type. The struct has no
 * pointers, so a server restarts from a plain copy of it. It is large enough for every log that the
 * options allow. */
#ifndef CONCLAVE_FOREIGN_DISK_LOG_H
#define CONCLAVE_FOREIGN_DISK_LOG_H

#include <stdbool.h>
#include <stdint.h>

#define DISK_RUNS_MAX 1280u

/* Only a change of the members has contents: a byte whose highest bit is set. It takes the place of
 * the term's highest bits. */
#define DISK_CHANGE 0x80u
#define DISK_CHANGE_SHIFT 24
#define DISK_CHANGE_TERM_MAX ((1u << DISK_CHANGE_SHIFT) / 4 - 1)

struct disk_run {
    uint32_t term_and_type; /* term * 4 + type */
    uint32_t last;          /* index of its last entry */
};

struct disk_log {
    uint64_t term;
    uint32_t voted_for; /* the library's number of the server; 0: no vote */
    uint32_t snapshot_index, snapshot_term;
    uint32_t first; /* index of the first entry that the log holds */
    uint32_t run_count;
    struct disk_run runs[DISK_RUNS_MAX];
};

struct disk_position {
    uint32_t index, term;
};

/* The last entry. If the log is empty: the end of the snapshot. */
struct disk_position disk_log_last(const struct disk_log *d);
/* `index` and the term of its entry, or of the snapshot that ends there. Term 0: there is neither.
 */
struct disk_position disk_log_at(const struct disk_log *d, uint32_t index);
uint32_t disk_log_entries(const struct disk_log *d);
/* The run with the entry `index`, which must be in the log. */
const struct disk_run *disk_log_run(const struct disk_log *d, uint32_t index);
/* Appends one entry. False: the disk is full. */
bool disk_log_append(struct disk_log *d, uint32_t term, uint32_t type);
/* Removes the entry `from` and all later ones. */
void disk_log_truncate(struct disk_log *d, uint32_t from);
/* Stores a snapshot up to `at`, and keeps the `trailing` last entries before its end. If `trailing`
 * is 0, the snapshot replaces the whole log, as raft_io defines it. */

void disk_log_snapshot(struct disk_log *d, struct disk_position at, uint32_t trailing);

/* The contents of a change of the members; 0: these are other entries. */
static inline uint32_t disk_run_change(const struct disk_run *r)
{
    const uint32_t byte = r->term_and_type >> DISK_CHANGE_SHIFT;
    return byte >= DISK_CHANGE ? byte : 0;
}

static inline uint32_t disk_run_term(const struct disk_run *r)
{
    return (r->term_and_type - (disk_run_change(r) << DISK_CHANGE_SHIFT)) / 4;
}

static inline uint32_t disk_run_type(const struct disk_run *r)
{
    return r->term_and_type % 4;
}

#endif
