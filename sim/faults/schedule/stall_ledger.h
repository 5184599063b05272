/* Tells the stalls that caused something from the harmless ones. A harmless stall is only
 * counted: it loses its row, and so does the short outage in which it held the leader up. */
#ifndef CONCLAVE_SIM_STALL_LEDGER_H
#define CONCLAVE_SIM_STALL_LEDGER_H

#include "sim/result.h"

#ifdef __cplusplus
extern "C" {
#endif

struct world;

/* An outage of this length is not harmless, even if the leader stays. */
#define STALL_NOTICED SECOND

/* All zero at the start of a run. */
struct stall_ledger {
    struct harmless_hiccups harmless;
    sim_ns harmless_write_outage_time;
    uint64_t begun;
    sim_ns longest; /* of all faults and stalls that have an end */
    struct {
        uint32_t faults, elections, outages, write_outages, violations;
    } done;           /* so many rows are final; without the outage of the start */
    bool caused_last; /* the last election with a winner */
};

/* Call this before a stall gets its row. Rows of faults and outages may move. */
void stall_ledger_begin_one(struct world *w);
/* The run has ended, and the observers of sim/ have closed their rows. */
void stall_ledger_finish(struct world *w);

/* For an observer's on_end(): turns record.fault into the index of its row, plus 1. Returns 0 for
 * 0, and for a stall without a row. */
uint32_t world_fault_row_number(const struct world *w, uint32_t fault);

#ifdef __cplusplus
}
#endif

#endif
