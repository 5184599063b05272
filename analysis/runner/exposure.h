/* Watches what the faults of a run put to the test: how each loss of the leader ended, and whether
 * a write met a fault. It changes nothing in the run. */
#ifndef CONCLAVE_RUNNER_EXPOSURE_H
#define CONCLAVE_RUNNER_EXPOSURE_H

#include "analysis/record/run_record.h"

struct stuck_write { /* it waited for a stalled disk when its process or the run ended */
    node_id node;
    sim_ns at;
};

struct exposure {
    const struct scenario *scenario;
    bool keeps_losses, watches_writes, watches_stalls;
    /* The rest belongs to the present run. */
    struct leader_loss *losses;
    size_t loss_count;
    uint32_t election; /* that the leader of the last loss had won */
    bool is_lost, write_waited;
    bool *has_met_write; /* by entry of `faults`; NULL: none has */
    uint32_t met_count;
    struct stuck_write *stuck;
    size_t stuck_count;
};

/* `is_stored`: the runs go into a database. The observer has no interest if there is nothing to
 * watch. */
struct observer exposure_open(struct exposure *e, const struct scenario *s, bool is_stored);
/* Forgets the run, and frees its memory. */
void exposure_reset(struct exposure *e);
/* Gives the losses to the record, and adds a miss for each fault that met no write. */
void exposure_finish(struct exposure *e, struct run_record *record);

#endif
