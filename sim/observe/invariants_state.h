/* What the invariants remember during a run. */
#ifndef CONCLAVE_SIM_INVARIANTS_STATE_H
#define CONCLAVE_SIM_INVARIANTS_STATE_H

#include "sim/observe/assumptions.h"
#include "sim/observe/committed.h"
#include "sim/observe/following.h"
#include "sim/observe/invariants.h"
#include "sim/observe/leases.h"
#include "sim/observe/log_chain.h"
#include "sim/observe/one_leader.h"
#include "sim/observe/terms.h"
#include "sim/observe/tokens.h"
#include "sim/observe/voters.h"
#include "sim/observe/writes.h"

/* A vote counts as sent if the callback that announces it also sends an election message to the
 * candidate. */
struct ballot {
    uint64_t term;
    node_id candidate, receiver; /* or NODE_NONE */
};

struct invariants {
    const struct sim_memory *memory;
    const struct scenario *scenario;
    struct watched_member *members;
    struct leases leases;
    struct voters voters;
    struct ballot ballot; /* of the present callback */
    struct committed committed;
    struct log_chain chain;
    struct writes writes;
    struct terms terms;
    struct following following;
    struct tokens tokens;
    struct one_leader one_leader;
    void *rows;
    uint32_t row_capacity, row_count;
    uint32_t rows_of[2]; /* by `promised` */
    struct assumptions assumptions;
    struct log_position last_committed;
    uint64_t committed_in; /* the term of the leader that has committed that */
    sim_ns settled_at;     /* or TIME_NONE */
    uint32_t liveness_checks;
    enum liveness_state liveness; /* on_end() sets these two */
    sim_ns liveness_time;
    bool out_of_memory;
};

#endif
