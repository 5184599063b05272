/* The parts of cause.h that need only the result of a run, and no history. */
#include "analysis/explain/election/cause.h"

#include "analysis/record/leaderships.h"
#include "sim/cluster/needs.h"
#include "sim/cluster/times.h"

const char *root_cause_about(const struct scenario *scenario, enum root_cause cause)
{
    static const char *const with_store[ROOT_CAUSE_COUNT] = {
        [ROOT_PARTITION] = "a partition blocked renewals or other messages to or from the store",
        [ROOT_LOSS] = "renewals or other messages to or from the store were lost at random",
        [ROOT_DELAY] = "renewals or other messages to or from the store arrived too late",
    };
    if (cause == ROOT_CLOCK && times_skew_bound(scenario) != SIM_FOREVER)
        return "the wall clocks disagreed";
    return needs_of(scenario).what == NEEDS_STORE && with_store[cause] != NULL
               ? with_store[cause]
               : root_cause_abouts[cause];
}

sim_ns election_begin(const struct election_row *row)
{
    return row->lost != TIME_NONE && row->lost < row->started ? row->lost : row->started;
}

sim_ns election_horizon(const struct run_result *result, const struct election_row *row)
{
    const sim_ns end = row->decided == TIME_NONE ? row->started : row->decided;
    const sim_ns begun = row->lost > row->started ? row->lost : row->started;
    const sim_ns last = sim_add(end, LATEST_ARRIVAL);
    const sim_ns horizon = end - begun > LATEST_ARRIVAL ? delivery_horizon(result, begun) : last;
    return horizon < last ? horizon : last;
}

const struct member_row *removal_of(const struct run_result *result, node_id node, sim_ns at)
{
    for (uint32_t i = result->member_event_count; i-- > 0;) {
        const struct member_row *m = &result->member_events[i];
        if (m->node == node && m->at <= at && member_event_changes_set(m->event))
            return m->event == MEMBER_EVENT_REMOVED ? m : NULL;
    }
    return NULL;
}

uint32_t fault_behind_kill(const struct run_result *result, const struct watchdog_row *kill)
{
    const struct fault_row *hang = result_fault(result, kill->fault);
    if (kill->state != WORK_ACTIVE)
        return hang == NULL ? NO_FAULT : (uint32_t) (hang - result->faults);
    const uint32_t pause = fault_on(result, kill->node, FAULT_PAUSES, kill->at);
    return pause != NO_FAULT ? pause : fault_on(result, kill->node, FAULT_STALLS, kill->at);
}

uint32_t fault_that_wiped(const struct run_result *result, node_id node, struct sim_range time)
{
    for (uint32_t i = result->fault_count; i-- > 0 && result->faults[i].begin >= time.min;)
        if (result->faults[i].begin <= time.max && fault_does(result, i, FAULT_ERASES)
            && fault_hits(result, i, node))
            return i;
    return NO_FAULT;
}

uint32_t fault_that_wiped_store(const struct scenario *s, const struct run_result *result,
                                const struct election_row *row)
{
    const struct leadership_row *previous = leadership_before(result, row);
    if (previous == NULL || needs_of(s).what != NEEDS_STORE)
        return NO_FAULT;
    const sim_ns since = row->started - times_timeout(s);
    const struct sim_range time = {since > previous->begin ? since : previous->begin, row->started};
    uint32_t wiped = 0, last = 0;
    for (node_id server = s->nodes; server < s->nodes + s->services; server++) {
        const uint32_t wipe = fault_that_wiped(result, server, time);
        if (wipe == NO_FAULT)
            continue;
        wiped++;
        last = wipe > last ? wipe : last;
    }
    return wiped > s->services / 2 ? last : NO_FAULT;
}

enum root_cause cause_of_fault(const struct run_result *result, uint32_t fault)
{
    static const struct {
        enum fault_effect effect;
        enum root_cause cause;
    } causes[] = {{FAULT_CUTS, ROOT_PARTITION},      {FAULT_HOLDS, ROOT_DELAY},
                  {FAULT_LOSES, ROOT_LOSS},          {FAULT_DELAYS, ROOT_DELAY},
                  {FAULT_CRASHES, ROOT_CRASH},       {FAULT_SHUTS_DOWN, ROOT_STOP},
                  {FAULT_STARTS, ROOT_RESTART},      {FAULT_STALLS, ROOT_DISK},
                  {FAULT_HANDS_OVER, ROOT_TRANSFER}, {FAULT_PAUSES, ROOT_PAUSE},
                  {FAULT_SICKENS, ROOT_UNHEALTHY},   {FAULT_CHANGES_MEMBERS, ROOT_MEMBERS},
                  {FAULT_HANGS, ROOT_HANG},          {FAULT_DEFERS, ROOT_DELAY}};
    for (size_t i = 0; i < sizeof causes / sizeof *causes; i++)
        if (fault_does(result, fault, causes[i].effect))
            return causes[i].cause;
    return ROOT_FAULT;
}

/* The fault `slow` declares no effect, but it isolates a node by delaying its messages. */
enum root_cause cause_of_isolation(const struct run_result *result, uint32_t fault)
{
    const enum root_cause cause = cause_of_fault(result, fault);
    return cause == ROOT_FAULT && fault != NO_FAULT ? ROOT_DELAY : cause;
}

uint32_t elections_of_start(const struct run_result *result)
{
    uint32_t count = 0;
    while (count < result->election_count && result->elections[count].trigger == TRIGGER_STARTUP)
        count++;
    return count;
}

bool election_counts(const struct run_result *result, uint32_t index, bool failed)
{
    const struct election_row *row = &result->elections[index];
    return row->trigger != TRIGGER_STARTUP && (row->outcome != ELECTION_WON) == failed;
}

uint32_t elections_counted(const struct run_result *result, bool failed)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < result->election_count; i++)
        count += election_counts(result, i, failed);
    return count;
}
