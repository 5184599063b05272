#include "analysis/explain/history/faults.h"

#include "analysis/record/time_scale.h"
#include "sim/cluster/needs.h"

uint32_t fault_of(const struct record *r)
{
    return r->fault == 0 ? NO_FAULT : r->fault - 1;
}

uint32_t fault_behind(const struct history *h, const struct record *r)
{
    for (const struct record *cause = r; cause != NULL && cause->at == r->at;
         cause = history_cause(h, cause))
        if (cause->fault != 0)
            return fault_of(cause);
    return NO_FAULT;
}

bool fault_does(const struct run_result *result, uint32_t fault, enum fault_effect effect)
{
    return fault != NO_FAULT && (fault_kinds[result->faults[fault].kind]->effects & effect) != 0;
}

bool fault_is_past(const struct scenario *s, const struct run_result *result, uint32_t fault,
                   sim_ns at)
{
    const enum fault_effect passing
        = FAULT_CRASHES | FAULT_SHUTS_DOWN | FAULT_PAUSES | FAULT_HANDS_OVER;
    return fault_does(result, fault, passing) && !fault_does(result, fault, FAULT_ERASES)
           && sim_add(fault_end(result, fault), time_scale_reach(s)) < at;
}

uint32_t fault_entry(const struct scenario *s, uint32_t spec)
{
    const struct hiccup_source *source = scenario_hiccup(s, spec);
    while (source != NULL && source > s->hiccups && source[-1].entry == source->entry) {
        source--;
        spec--;
    }
    return spec;
}

uint32_t fault_spec_count(const struct scenario *s)
{
    return s->fault_count + s->chaos.faults + s->hiccup_count;
}

bool fault_hits(const struct run_result *result, uint32_t fault, node_id node)
{
    const struct fault_row *f = &result->faults[fault];
    for (uint32_t i = 0; i < f->target_count; i++)
        if (result->fault_targets[f->target_begin + i] == node)
            return true;
    return false;
}

bool fault_hit_leader(const struct run_record *record, uint32_t fault)
{
    const struct run_result *result = &record->result;
    const bool counts_earlier = needs_of(record->scenario).what == NEEDS_NOBODY;
    const sim_ns at = result->faults[fault].begin;
    for (uint32_t i = result->leadership_count; i-- > 0;) {
        const struct leadership_row *l = &result->leaderships[i];
        /* A node that the fault restarts can lead at once. */
        if (l->begin > at || (l->begin == at && fault_does(result, fault, FAULT_STARTS)))
            continue;
        const bool is_hit = l->end >= at && fault_hits(result, fault, l->node);
        if (is_hit || !counts_earlier)
            return is_hit;
    }
    return false;
}

sim_ns fault_end(const struct run_result *result, uint32_t fault)
{
    const struct fault_row *f = &result->faults[fault];
    if (f->end > f->begin || f->target_count == 0 || fault_kinds[f->kind]->duration != FAULT_EITHER)
        return f->end;
    for (uint32_t later = fault + 1; later < result->fault_count; later++)
        for (uint32_t i = 0; i < f->target_count && fault_does(result, later, FAULT_STARTS); i++)
            if (fault_hits(result, later, result->fault_targets[f->target_begin + i]))
                return result->faults[later].begin;
    return SIM_FOREVER;
}

uint32_t fault_on(const struct run_result *result, node_id node, enum fault_effect effect,
                  sim_ns at)
{
    for (uint32_t i = result->fault_count; i-- > 0;)
        if (result->faults[i].begin <= at && result->faults[i].end >= at
            && fault_does(result, i, effect)
            && (node == NODE_NONE ? result->faults[i].target_count > 0
                                  : fault_hits(result, i, node)))
            return i;
    return NO_FAULT;
}

uint32_t fault_that_paused(const struct history *h, node_id node, sim_ns from, sim_ns to)
{
    const struct record *last
        = history_last_change(h, node, INTEREST(PAUSED) | INTEREST(RESUMED), to);
    if (last == NULL)
        return NO_FAULT;
    const bool lasted
        = last->kind == RECORD_PAUSED && history_last_change(h, node, PAUSE_CHANGES, from) == last;
    return lasted || last->at >= from ? fault_of(last) : NO_FAULT;
}

uint32_t fault_that_isolated(const struct history *h, node_id node, sim_ns at, bool *incomplete)
{
    for (size_t i = history_since(h, at + 1); i-- > 0;) {
        const struct record *r = &h->records[i];
        if (r->kind == RECORD_LOST && r->flags == LOSS_CUT && (r->node == node || r->peer == node))
            return fault_of(r);
    }
    *incomplete |= h->skipped;
    return NO_FAULT;
}

/* The fault behind the loss or delay of the last message between two nodes. */
static uint32_t fault_between(const struct history *h, node_id a, node_id b, sim_ns at,
                              bool *incomplete)
{
    for (size_t i = history_since(h, at + 1); i-- > 0;) {
        const struct record *r = &h->records[i];
        if (!(r->node == a && r->peer == b) && !(r->node == b && r->peer == a))
            continue;
        if (r->kind == RECORD_LOST || r->kind == RECORD_HELD)
            return fault_of(r);
        const struct record *sent = r->kind == RECORD_DELIVERED ? history_cause(h, r) : NULL;
        if (sent != NULL)
            return fault_of(sent);
    }
    *incomplete |= h->skipped;
    return NO_FAULT;
}

uint32_t fault_against(const struct history *h, node_id node, node_id leader, sim_ns at,
                       bool *incomplete)
{
    const struct record *down = history_last_change(h, node, PAUSE_CHANGES, at);
    if (down != NULL && (down->kind == RECORD_CRASHED || down->kind == RECORD_PAUSED))
        return fault_of(down);
    return fault_between(h, node, leader, at, incomplete);
}
