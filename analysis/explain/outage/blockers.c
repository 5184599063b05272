#include "analysis/explain/outage/blockers.h"

/* When this fault or a later one started the node; at most `limit`. */
static sim_ns started_at(const struct run_result *result, uint32_t fault, node_id node,
                         sim_ns limit)
{
    for (uint32_t i = fault; i < result->fault_count && result->faults[i].begin < limit; i++)
        if (fault_does(result, i, FAULT_STARTS) && fault_hits(result, i, node))
            return result->faults[i].begin;
    return limit;
}

static bool ends_processes(const struct run_result *result, uint32_t fault)
{
    return fault_does(result, fault, FAULT_CRASHES) || fault_does(result, fault, FAULT_SHUTS_DOWN);
}

/* Unlike in fault_end(), a crash lasts until the last of its nodes has started. */
static sim_ns end_of(const struct run_result *result, uint32_t fault)
{
    const struct fault_row *f = &result->faults[fault];
    const sim_ns limit = f->lasts ? f->end : SIM_FOREVER;
    if (!ends_processes(result, fault))
        return limit;
    sim_ns end = f->begin;
    for (uint32_t i = 0; i < f->target_count; i++) {
        const sim_ns start
            = started_at(result, fault, result->fault_targets[f->target_begin + i], limit);
        end = start > end ? start : end;
    }
    return end;
}

/* Loss and delay separate nodes only if they are severe, which the engine records. */
static bool can_block(const struct run_result *result, const struct history *h, uint32_t fault)
{
    const struct fault_row *f = &result->faults[fault];
    const uint32_t effects = FAULT_PAUSES | FAULT_CUTS | FAULT_CHANGES_MEMBERS;
    if (ends_processes(result, fault) || (fault_kinds[f->kind]->effects & effects) != 0)
        return true;
    for (size_t i = history_since(h, f->begin); i < h->count && h->records[i].at == f->begin; i++)
        if (h->records[i].kind == RECORD_CONNECTIVITY && fault_of(&h->records[i]) == fault)
            return true;
    return false;
}

/* A row for each occurrence of a recurring fault would flood the account. */
static bool recurs(const struct run_result *result, uint32_t fault, sim_ns since)
{
    for (uint32_t i = fault; i-- > 0 && result->faults[i].begin >= since;)
        if (result->faults[i].spec == result->faults[fault].spec)
            return true;
    return false;
}

/* If the outage began without a quorum, the counterfactual runs know its fault best. */
struct blocker blocker_first(const struct run_result *result, const struct blockage *b,
                             uint32_t blamed, sim_ns outage_begin)
{
    const bool is_blamed = blamed != NO_FAULT && b->since <= outage_begin
                           && result->faults[blamed].begin <= outage_begin
                           && fault_end(result, blamed) > outage_begin;
    const uint32_t fault = is_blamed ? blamed : b->fault;
    return (struct blocker){fault, b->since,
                            fault == NO_FAULT ? SIM_FOREVER : end_of(result, fault)};
}

/* The faults from before `since` had left a quorum, so a newer one must have a part in its loss.
 * Without any, the nodes are still recovering from the last fault. */
struct blocker blocker_next(const struct run_result *result, const struct history *h,
                            struct blocker last)
{
    struct blocker next = {last.fault, last.since, SIM_FOREVER};
    uint32_t active = 0;
    for (uint32_t i = 0; i < result->fault_count && result->faults[i].begin < next.until; i++) {
        const sim_ns begin = result->faults[i].begin;
        if (begin < last.since)
            continue;
        const sim_ns end = end_of(result, i);
        if (end <= last.until || !can_block(result, h, i))
            continue;
        if (begin > last.until) {
            next.until = active == 0 ? begin : next.until;
            break;
        }
        next.fault = ++active == 1 && !recurs(result, i, last.since) ? i : NO_FAULT;
        next.until = end < next.until ? end : next.until;
    }
    return next;
}

uint32_t blocker_fault(const struct run_record *record, const struct blocker *blocker,
                       const struct blockage *b)
{
    const struct scenario *s = record->scenario;
    if (!b->first.is_of_services || !ends_processes(&record->result, blocker->fault))
        return blocker->fault;
    for (node_id id = s->nodes; id < s->nodes + s->services; id++)
        if (fault_hits(&record->result, blocker->fault, id))
            return blocker->fault;
    return NO_FAULT;
}
