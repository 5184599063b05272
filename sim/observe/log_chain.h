/* What lies before the entries of a term in the logs, so that the end of a log tells its contents.
 *
 * If two logs have an entry with the same index and term, they are the same up to this entry (Raft
 * paper 5.3). The leader of a term appends the entries of this term after the log that it had
 * before. So from the last entry of a log, this module can go back term by term. */
#ifndef CONCLAVE_SIM_LOG_CHAIN_H
#define CONCLAVE_SIM_LOG_CHAIN_H

#include <stdint.h>

#include "sim/memory.h"
#include "sim/observer.h"

/* the number of terms that are remembered */
#define LOG_CHAIN_MAX 1024u

struct log_chain {
    const struct sim_memory *memory;
    void *links; /* of one term each, in their order */
    uint32_t capacity, count;
    bool out_of_memory;
};

void log_chain_open(struct log_chain *c, const struct sim_memory *memory);
void log_chain_reset(struct log_chain *c);
void log_chain_close(struct log_chain *c);

/* The log of the leader of `term` ended at `before` until the leader appended its first own entry.
 * If only the index is known, before.term is `term`. After a second leader of the term, nothing is
 * known about the log before the entries of this term. */
void log_chain_note(struct log_chain *c, uint64_t term, struct log_position before);
/* Forgets what is before the entries of this term and of all earlier terms. */
void log_chain_forget(struct log_chain *c, uint64_t term);
/* The same for this term alone. */
void log_chain_drop(struct log_chain *c, uint64_t term);
/* Goes back along the log that ends at *last, to its last entry whose term is at most `term`.
 * False: the chain does not know this entry. Then last->index is the highest index that the entry
 * can have, and last->term is a later term. */
bool log_chain_go_back(const struct log_chain *c, uint64_t term, struct log_position *last);
/* Whether a log that ends at `last` is known to lack this entry. */
bool log_chain_lacks(const struct log_chain *c, struct log_position last,
                     struct log_position entry);

#endif
