/* Raft's log without the contents of its entries, because elections compare only indexes and terms.
 * Consecutive entries of the same term are stored as one run. Of the committed entries, only the
 * last one is kept, as if there were a snapshot of them.
 *
 * Uncommitted entries of more than one term are rare. So only the newest run lies in the log
 * itself, and the older ones in the node's annex. */
#ifndef CONCLAVE_ALGORITHMS_RAFT_LOG_H
#define CONCLAVE_ALGORITHMS_RAFT_LOG_H

#include "sim/algorithm.h"

/* Words for an option of type FIELD_COUNTS: how many entries the logs have at the start. `equal`:
 * none. `distinct`: n1 has none, n2 has one, n3 has two, and so on. */
enum initial_log { INITIAL_LOG_EQUAL, INITIAL_LOG_DISTINCT };
extern const char *const initial_log_words[];

/* Most terms that the uncommitted entries may have. If that many leaders in a row commit nothing,
 * the next leader cannot append. */
#define RAFT_RUNS_MAX 24u

struct raft_log {
    uint32_t commit, commit_term; /* commitIndex, and the term of that entry */
    uint32_t last, last_term;     /* of the last entry, committed or not */
    uint32_t older_count;         /* uncommitted runs before the one that ends with `last` */
};

struct raft_run {
    uint32_t term, last; /* entries of `term` up to index `last` */
};
struct raft_whole_log { /* in a message */
    struct raft_log log;
    struct raft_run older[RAFT_RUNS_MAX - 1];
};
/* The `annex_size` of an algorithm that has a log. The log uses the node's annex alone. */
#define RAFT_LOG_ANNEX ((RAFT_RUNS_MAX - 1) * (uint32_t) sizeof(struct raft_run))

static inline uint32_t raft_log_last(const struct raft_log *l)
{
    return l->last;
}

static inline uint32_t raft_log_last_term(const struct raft_log *l)
{
    return l->last_term;
}

/* Whether the log has no room for an entry of `term`. */
static inline bool raft_log_is_full(const struct raft_log *l, uint64_t term)
{
    return l->older_count + 1 == RAFT_RUNS_MAX && l->last_term != term;
}

/* Appends the entries that the option gives to `node`, in term 1. False: it gives none. */
bool raft_log_begin(struct raft_log *l, const struct counts_option *o, node_id node);
/* The term of the entry at `index`, which lies between the commit index and the last index. */
uint32_t raft_log_term(const struct raft_log *l, struct node *self, uint32_t index);
/* Whether the log has an entry with that index and term. False for discarded entries. */
bool raft_log_has(const struct raft_log *l, struct node *self, uint32_t index, uint32_t term);
/* Last index of the run that contains `index`. That entry must not be committed yet. */
uint32_t raft_log_run_end(const struct raft_log *l, struct node *self, uint32_t index);
/* Last index whose term is at most `term`, but never less than the commit index. */
uint32_t raft_log_end_of_term(const struct raft_log *l, struct node *self, uint32_t term);
/* A leader has entries of `term` from first + 1 to `end`. Returns the last index up to which this
 * log has the same entries; `first` if they differ from the beginning. */
uint32_t raft_log_agrees_to(const struct raft_log *l, struct node *self, uint32_t first,
                            uint32_t end, uint32_t term);
/* Appends `count` > 0 entries. False: the log has no room for another run, and is unchanged. */
bool raft_log_append(struct raft_log *l, struct node *self, uint32_t term, uint32_t count);
/* Deletes all entries after `last`, which must be at least the commit index. */
void raft_log_truncate(struct raft_log *l, struct node *self, uint32_t last);
/* Raises the commit index to `index`. Does nothing if that entry is committed already. */
void raft_log_commit(struct raft_log *l, struct node *self, uint32_t index);
/* Replaces the whole log by committed entries of which only the last one is known. */
void raft_log_replace(struct raft_log *l, struct node *self, uint32_t index, uint32_t term);

/* Copies a log with all its runs. */
void raft_log_pack(const struct raft_log *l, struct node *self, struct raft_whole_log *to);
void raft_log_unpack(struct raft_log *l, struct node *self, const struct raft_whole_log *from);

#endif
