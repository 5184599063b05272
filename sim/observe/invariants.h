/* Properties that are checked while a run goes on, each in one function. */
#ifndef CONCLAVE_SIM_INVARIANTS_H
#define CONCLAVE_SIM_INVARIANTS_H

#include "sim/memory.h"
#include "sim/observer.h"
#include "sim/result.h"
#include "sim/scenario.h"

struct invariants;

/* NULL when memory is out. The scenario is borrowed. */
struct invariants *invariants_create(const struct sim_memory *memory,
                                     const struct scenario *scenario);
void invariants_reset(struct invariants *i);
void invariants_destroy(struct invariants *i); /* NULL is fine */
struct observer invariants_observer(struct invariants *i);
/* What the invariants remember of a member; of a service, only what concerns its disk. */
struct watched_member {
    uint64_t term; /* the highest it was seen in */
    uint64_t commit_index, commit_term;
    uint64_t led_term;        /* the last term in which it led since it started */
    struct log_position last; /* of its log, after its last callback */
    sim_ns lease_until;       /* on its own clock, after its last callback */
    node_id leader;           /* whom it followed then */
    bool leads;
    bool unsettled; /* it has voted or moved on to a new term, and that may not be durable yet */
    bool has_disk;  /* something that it has written is durable... */
    bool lied_to;   /* ...but not what the disk last reported as such */
};
/* All members, and then the services. The invariants own them. */
const struct watched_member *invariants_members(const struct invariants *i);
/* Whether view() shows the same of a member as after its last callback. */
static inline bool invariants_have_seen(const struct watched_member *m, const struct node_view *now)
{
    return now->term == m->term && now->last_index == m->last.index
           && now->last_term == m->last.term && now->commit_index == m->commit_index
           && now->commit_term == m->commit_term && now->lease_until == m->lease_until
           && now->leader == m->leader && (now->role == ROLE_LEADER) == m->leads;
}
/* After each other callback on a member, with what view() shows then; also if the member has
 * announced something in it. True: call it after the member's next callback, too. */
bool invariants_after_callback(struct invariants *i, const struct world *w, node_id node,
                               const struct node_view *now);
/* A message leaves without waiting for the disk, in a callback that has written or announced
 * something. Needed only where disks take time. */
void invariants_note_sent(struct invariants *i, node_id node, node_id to, unsigned kind);
/* A write of the node is durable, or the disk lied about that. */
void invariants_note_synced(struct invariants *i, node_id node, bool lied);
/* The algorithm has broken a rule of sim/engine/node_rules.h, in the words of `detail`. */
void invariants_report_call(struct invariants *i, sim_ns at, node_id node, uint64_t term,
                            const char *detail);
/* The same for a crash of foreign code. True: a broken assumption excuses it. */
bool invariants_report_crash(struct invariants *i, sim_ns at, node_id node, uint64_t term,
                             const char *detail);
/* Adds what another module has found. The invariants decide whether it is a violation. */
void invariants_report(struct invariants *i, const struct violation_row *v);
bool invariants_out_of_memory(const struct invariants *i);
/* Rows after on_end(), the violations of guaranteed properties first; owned by the observer until
 * the next reset. */
const struct violation_row *invariants_rows(const struct invariants *i, uint32_t *count);
/* Liveness properties whose premises held at the end: they were asked for, and kept or not. */
uint32_t invariants_liveness_checks(const struct invariants *i);
/* Valid after on_end(). */
struct invariant_coverage invariants_coverage(const struct invariants *i);
/* The invariants whose assumptions the run has broken. */
struct voided_promises invariants_voided(const struct invariants *i);
/* Valid after on_end(). */
struct invariant_outcomes invariants_outcomes(const struct invariants *i,
                                              const struct client_report *client);
/* Acknowledged writes that are missing from a later leader's log. *known: the algorithm says which
 * entries hold the writes. */
uint64_t invariants_lost_writes(const struct invariants *i, bool *known);
/* The same, by the leader that lacks them. */
const struct write_loss_row *invariants_write_losses(const struct invariants *i, uint32_t *count);

#endif
