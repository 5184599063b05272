/* Repeats a run, and keeps what the account of one outage needs: its records, the periods in
 * which too few nodes were up and connected for any leader, and those with other obstacles. */
#ifndef CONCLAVE_EXPLAIN_OUTAGE_HISTORY_H
#define CONCLAVE_EXPLAIN_OUTAGE_HISTORY_H

#include "analysis/explain/history/faults.h"
#include "analysis/explain/outage/obstacles.h"
#include "analysis/explain/outage/quorum_loss.h"
#include "scenarios/language/text/arena.h"

/* A part of such a period, with one quorum_loss_reason(). */
struct blockage {
    sim_ns begin, end;        /* they can be outside the outage */
    sim_ns since;             /* the begin of the whole period */
    uint32_t fault;           /* the one with which the period began, or NO_FAULT */
    struct quorum_loss first; /* at its begin, or at the outage's */
};

struct outage_history {
    /* `flags` of a fired timer has the enum wait_fact about its node. A very long outage keeps only
     * its latest records. */
    struct history history;
    struct blockage *blockages; /* in order, in `arena` */
    size_t blockage_count;
    struct obstruction *obstructions; /* in order, in `arena`; brief ones are left out */
    size_t obstruction_count;
    struct arena arena;
};

/* False: *failure says why. Call outage_history_clear() in any case. */
bool outage_history_find(const struct run_record *record, struct sim_range outage,
                         struct outage_history *found, struct failure *failure);
void outage_history_clear(struct outage_history *found);

#define FAULT_EVENTS (INTEREST(FAULT_BEGAN) | INTEREST(FAULT_ENDED))

/* The cause; for a record without one, the previous record of that instant. Nothing causes a fault.
 */
const struct record *outage_step_back(const struct history *h, const struct record *r);

/* Whether, from `since` until it fired, only this timer made its node send to the peer. */
bool outage_timer_sends_alone(const struct history *h, const struct record *fired, node_id peer,
                              sim_ns since);
/* Whether WAIT_ASKS_FOLLOWER holds for the timer's wait. */
bool outage_timer_asks_follower(const struct run_result *result, const struct history *h,
                                const struct record *fired);
/* From when on, but not before `since`, the causes of `fired` pass through no other timer. */
sim_ns outage_begin_of_repeats(const struct history *h, const struct record *fired, sim_ns since);

/* As outage_step_back(), but from the begin of a fault with `when`, it goes on to its action. */
const struct record *outage_cause_of(const struct run_record *record, const struct history *h,
                                     const struct record *r);
/* Whether two faults are the same, or of the same entry of `faults`. Each can be NO_FAULT. */
bool outage_faults_share_entry(const struct run_record *record, uint32_t one, uint32_t other);
/* If the requests of a candidacy had reached no majority when a timer of its node fired: the
 * hold of one that TCP was still retransmitting to a running member. Else NULL. */
const struct record *outage_held_request(const struct scenario *s, const struct history *h,
                                         const struct record *candidacy,
                                         const struct record *fired);

/* The event that made a leader usable at this time; or NULL. */
const struct record *outage_recovery_at(const struct history *h, sim_ns at);

#endif
