/* What the invariants have found so far. */
#include "sim/observe/invariants.h"

#include "sim/observe/invariants_state.h"
#include "sim/observe/properties.h"

bool invariants_out_of_memory(const struct invariants *i)
{
    return i->out_of_memory || i->voters.out_of_memory || i->committed.out_of_memory
           || i->chain.out_of_memory || i->writes.out_of_memory || i->writes.chain.out_of_memory
           || i->terms.out_of_memory || i->leases.out_of_memory;
}

const struct watched_member *invariants_members(const struct invariants *i)
{
    return i->members;
}

const struct violation_row *invariants_rows(const struct invariants *i, uint32_t *count)
{
    *count = i->row_count;
    return i->rows;
}

uint32_t invariants_liveness_checks(const struct invariants *i)
{
    return i->liveness_checks;
}

struct invariant_coverage invariants_coverage(const struct invariants *i)
{
    const uint32_t declared = i->assumptions.properties & ~properties_guaranteed(0);
    const struct invariant_coverage none = {.has_safety = (declared & ~OF_LIVENESS) != 0};
    if ((declared & OF_LIVENESS) == 0)
        return none;
    return (struct invariant_coverage){none.has_safety, i->liveness, i->liveness_time};
}

struct voided_promises invariants_voided(const struct invariants *i)
{
    return assumptions_voided(&i->assumptions, i->settled_at != TIME_NONE);
}

/* The properties for which this run had nothing to check. */
static uint32_t idle_properties(const struct invariants *i, const struct client_report *client)
{
    const struct workload *load = &i->scenario->workload;
    uint32_t idle = 0;
    if (i->liveness != LIVENESS_CHECKED)
        idle |= OF_LIVENESS;
    if (load->interval == 0 || load->guard != GUARD_FENCING)
        idle |= FENCING_MONOTONIC;
    if (load->kind != WORKLOAD_LOCK)
        idle |= LOCK_TOKEN_INCREASES;
    if (!i->writes.knows_the_log || !workload_asks_majority(load))
        idle |= WRITE_DURABILITY;
    if (client->read_back != READ_BACK_COMPLETE)
        idle |= WRITES_SURVIVE;
    return idle;
}

struct invariant_outcomes invariants_outcomes(const struct invariants *i,
                                              const struct client_report *client)
{
    return assumptions_outcomes(&i->assumptions, idle_properties(i, client));
}

const struct write_loss_row *invariants_write_losses(const struct invariants *i, uint32_t *count)
{
    *count = i->writes.loss_count;
    return i->writes.losses;
}

uint64_t invariants_lost_writes(const struct invariants *i, bool *known)
{
    *known = i->writes.knows_the_log;
    return i->writes.lost;
}
