/* Which acknowledged writes are missing from the log of a later leader.
 *
 * A leader's own entries follow the log that it had before its first one. This log never changes as
 * long as the leader leads. So a write is lost for this leader if the write's entry was not there
 * when the leader appended its first entry. sim/observe/log_chain.h says what a log holds. */
#ifndef CONCLAVE_SIM_WRITES_H
#define CONCLAVE_SIM_WRITES_H

#include "sim/observe/log_chain.h"
#include "sim/observer.h"
#include "sim/result.h"

struct writes {
    const struct sim_memory *memory;
    void *runs; /* acknowledged writes that no leader was seen to lack, by position */
    uint32_t capacity, count;
    struct log_chain chain;
    struct log_position newest; /* the first own entry of the newest leader that has one */
    node_id leader;             /* that one; the caller sets it */
    uint64_t lost, noted;
    void *losses; /* of struct write_loss_row; they hold the `noted` writes */
    uint32_t loss_capacity, loss_count;
    bool knows_the_log; /* the algorithm says which entry holds a write */
    bool out_of_memory;
    bool may_begin_anew; /* a node has lost its disk since `newest` */
    bool has_loss_row;   /* the last of `losses` is that of the newest leader */
    node_id sidelined;   /* the last such leader of writes_note_sidelined(), or NODE_NONE */
};

void writes_open(struct writes *w, const struct sim_memory *memory);
void writes_reset(struct writes *w);
void writes_close(struct writes *w);

/* A client was told that its write is done; `entry` holds it. False: a later leader lacks it
 * already. */
bool writes_acknowledge(struct writes *w, struct log_position entry);
/* A node has lost its disk, and with it the terms that it knew. */
void writes_forget_terms(struct writes *w);
/* Whether a leader of `term` that has its first own entry now comes after the newest leader. Terms
 * say so, unless nodes have forgotten them. */
bool writes_is_later(const struct writes *w, uint64_t term);
/* Whether such a leader has forgotten its terms, while the newest leader still leads. It then
 * replaces no log, and its own writes are lost. */
bool writes_note_sidelined(struct writes *w, const struct world *world, node_id leader,
                           uint64_t term);
/* The leader of `term` has its first own entry, behind a log that ended at `before`. If only the
 * index is known, before.term is `term`. Returns how many acknowledged writes this log lacks. */
uint64_t writes_lead(struct writes *w, uint64_t term, struct log_position before);
/* Call this when one of these two has found lost writes. It adds them to `losses`. */
void writes_note_losses(struct writes *w, sim_ns at);

#endif
