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
    const uint32_t declared = i->assumptions.promises & ~properties_promised(0);
    const struct invariant_coverage none = {.has_safety = (declared & ~OF_LIVENESS) != 0};
    if ((declared & OF_LIVENESS) == 0)
        return none;
    return (struct invariant_coverage){none.has_safety, i->liveness, i->liveness_time};
}

struct voided_promises invariants_voided(const struct invariants *i)
{
    return assumptions_voided(&i->assumptions, i->settled_at != TIME_NONE);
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
