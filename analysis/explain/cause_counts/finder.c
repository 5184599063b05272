#include "analysis/explain/cause_counts/finder.h"

#include <stdlib.h>

#include "analysis/base/memory.h"
#include "analysis/explain/outage/explain.h"

static void *open_history(struct observer *observer)
{
    struct history *h = memory_array(1, sizeof *h);
    *observer = history_observer(h);
    return h;
}

static void reset_history(void *history)
{
    history_reset(history);
}

/* `faults` has those of the elections, and of the outages before this one. */
static uint32_t fault_of_outage(const struct history *h, struct counterfactuals *x,
                                const struct outage *outage, const uint32_t *faults)
{
    const struct run_result *result = &x->record->result;
    const struct run_symptom symptom = outage_symptom(x->record, outage);
    if (outage->number == 0)
        return NO_FAULT;
    if (outage->kind == OUTAGE_OF_WRITES) {
        const uint32_t behind = outage_behind_writes(x->record, outage);
        const uint32_t fault = behind == 0 ? NO_FAULT : faults[result->election_count + behind];
        if (fault != NO_FAULT && result->faults[fault].begin <= symptom.caused_by)
            return fault;
    } else {
        const struct election_row *row = outage_election(result, outage);
        uint32_t fault = outage_first_fault(h, outage);
        if (fault != NO_FAULT)
            return fault;
        if (row != NULL
            && (faults[row->number - 1] != NO_FAULT
                || x->record->causes[row->number - 1] == ROOT_LOSS))
            return faults[row->number - 1];
    }
    return blame_find(x, symptom, NO_FAULT).fault;
}

/* To keep sweeps fast, this makes counterfactual runs only where no event points at a fault. */
static bool find_causes(const void *history, const struct run_record *record, uint8_t *causes,
                        uint32_t *faults)
{
    const struct history *h = history;
    const struct run_result *result = &record->result;
    struct counterfactuals x = {.record = record};
    if (h->too_many)
        return false;
    for (uint32_t i = 0; i < result->election_count; i++) {
        struct explanation e = explain_election(h, record->scenario, result, &result->elections[i]);
        if (e.fault == NO_FAULT)
            (void) blame_election(&x, e.election, &e.cause, &e.fault);
        causes[i] = (uint8_t) e.cause;
        faults[i] = e.fault;
    }
    for (uint32_t i = 0; i < outage_total(record); i++) {
        const struct outage outage = outage_of(record, i);
        faults[result->election_count + i] = fault_of_outage(h, &x, &outage, faults);
    }
    return counterfactuals_close(&x, NULL);
}

static void close_history(void *history)
{
    history_clear(history);
    free(history);
}

const struct cause_finder root_cause_finder = {.open = open_history,
                                               .reset = reset_history,
                                               .find = find_causes,
                                               .close = close_history,
                                               .names = root_cause_names};
