/* Which assumptions of an algorithm a run has broken, and so which of its invariants hold. */
#ifndef CONCLAVE_SIM_ASSUMPTIONS_H
#define CONCLAVE_SIM_ASSUMPTIONS_H

#include "sim/world.h"

#define OF_LIVENESS ((uint32_t) (EVENTUAL_LEADER | EVENTUAL_AGREEMENT | HIGHEST_LEADS))

struct assumptions {
    const struct scenario *scenario;
    uint32_t properties;                  /* of the algorithm with its options */
    uint32_t broken, broken_since_settle; /* sets of enum assumption */
    int64_t drift_bound;                  /* parts of 10^9 */
    sim_ns skew_bound;                    /* SIM_FOREVER: wall clocks do not matter */
    struct sim_range clock_errors;        /* of the members' wall clocks so far */
    bool store_lost;                      /* a service has lost data, or all members have */
    struct voided_promises excused;       /* the safety violations that did not count, and why */
};

/* The scenario is borrowed. */
void assumptions_open(struct assumptions *a, const struct scenario *scenario);
/* A new run starts. At this time only the scenario's clocks can have broken an assumption. */
void assumptions_reset(struct assumptions *a);

/* `broken` is a set. `healthy`: it also counts for invariants that hold after `settle`. */
void assumptions_break(struct assumptions *a, uint32_t broken, bool healthy);
/* A clock gains or loses this many parts of 10^9. */
void assumptions_note_drift(struct assumptions *a, int64_t drift);
/* The node has started, or its wall clock has a new rate, or has just jumped by `jump`. */
void assumptions_note_clock(struct assumptions *a, const struct world *w, node_id node,
                            sim_ns jump);
/* The run ends. Until then, drift can have moved the wall clocks apart. */
void assumptions_note_end(struct assumptions *a, const struct world *w);
/* A node has started without what it had made durable. */
void assumptions_note_loss(struct assumptions *a, node_id node);
/* Two members hold a lease at once. Notes whether a pause or a clock can be the cause. */
void assumptions_note_rivals(struct assumptions *a, const struct world *w, node_id one,
                             node_id other);
/* `settle` has healed its faults. Checks once which faults remain. */
void assumptions_settle(struct assumptions *a, const struct world *w);

/* Whether the algorithm still guarantees this property after everything that has happened in the
 * run. */
bool assumptions_guarantee(const struct assumptions *a, uint32_t property);
/* The run violates this property now. Returns assumptions_guarantee(), and remembers an excuse. */
bool assumptions_note_violation(struct assumptions *a, uint32_t property);
/* Whether the run has broken an assumption of durable storage, or of a safety property that the
 * algorithm guarantees. */
bool assumptions_excuse_crash(const struct assumptions *a);
/* The invariants that no longer hold. Those of liveness count only in a run that has `settled`. */
struct voided_promises assumptions_voided(const struct assumptions *a, bool settled);
/* At the end of a run, which had nothing to check for the properties in the set `idle`. */
struct invariant_outcomes assumptions_outcomes(const struct assumptions *a, uint32_t idle);

#endif
