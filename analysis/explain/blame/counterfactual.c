#include "analysis/explain/blame/counterfactual.h"

#include <stdlib.h>

#include "analysis/base/memory.h"
#include "sim/steps/step.h"

static void (*watcher)(void *context, bool is_running);
static void *watcher_context;

void counterfactuals_watch(void (*watch)(void *context, bool is_running), void *context)
{
    watcher = watch;
    watcher_context = context;
}

static bool are_same(const struct run_record *record, struct omission a, struct omission b)
{
    bool only_one = record->result.fault_count == 1 && record->scenario->hiccup_count == 0;
    return only_one || (a.kind == b.kind && a.fault == b.fault && a.second == b.second);
}

/* Fills *options, and returns their list, which the caller frees. */
static bool *omit_rows(const struct run_result *result, struct omission o,
                       struct world_options *options)
{
    const uint32_t count = result->faults[result->fault_count - 1].occurrence + 1;
    bool *omitted = memory_array(count, sizeof *omitted);
    omitted[result->faults[o.fault].occurrence] = true;
    if (o.second != NO_FAULT)
        omitted[result->faults[o.second].occurrence] = true;
    *options = (struct world_options){.omitted_faults = omitted, .omitted_fault_count = count};
    return omitted;
}

/* The same for whole entries. These include the harmless stalls, which have no rows. */
static bool *omit_entries(const struct run_record *record, struct omission o,
                          struct world_options *options)
{
    const struct scenario *s = record->scenario;
    const uint32_t count = fault_spec_count(s);
    bool *omitted = memory_array(count, sizeof *omitted);
    for (uint32_t spec = 0; spec < count; spec++)
        omitted[spec] = o.kind == OMIT_ALL || fault_entry(s, spec) == o.fault
                        || fault_entry(s, spec) == o.second;
    *options = (struct world_options){.omitted_specs = omitted, .omitted_spec_count = count};
    return omitted;
}

static bool run(struct counterfactuals *x, struct omission omission, struct run_record *into)
{
    const struct run_result *result = &x->record->result;
    struct world_options options;
    bool *omitted = omission.kind == OMIT_ROWS ? omit_rows(result, omission, &options)
                                               : omit_entries(x->record, omission, &options);
    /* Without its crashes, a run can have many more events. */
    bool ran = run_without_faults(x->record, &options,
                                  2 * result->events + COUNTERFACTUAL_EVENTS_MAX / 4, into);
    free(omitted);
    x->events += into->result.events;
    return ran;
}

/* Whether the run is not comparable: it failed a step that the original passed, or its client did
 * not complete the read that showed the original's lost writes. */
static bool diverges(const struct run_result *run, const struct run_result *original)
{
    if (original->lost_writes > 0 && run->client.read_back != original->client.read_back)
        return true;
    const struct step_row *failed = steps_failed(run);
    return failed != NULL && original->steps[failed - run->steps].outcome == STEP_PASSED;
}

const struct run_record *counterfactual_record(struct counterfactuals *x, struct omission omission)
{
    uint32_t i = 0;
    while (i < x->count && !are_same(x->record, x->omissions[i], omission))
        i++;
    if (i == x->count) {
        if (i == COUNTERFACTUALS_MAX || x->events >= COUNTERFACTUAL_EVENTS_MAX || x->has_failed)
            return NULL;
        x->omissions[x->count++] = omission;
        if (watcher != NULL)
            watcher(watcher_context, true);
        x->has_failed = !run(x, omission, &x->runs[i]);
    }
    /* A run that ended early cannot prove that a symptom is absent. */
    const struct run_result *r = &x->runs[i].result;
    const bool is_valid
        = !x->has_failed && r->status == WORLD_ENDED && !diverges(r, &x->record->result);
    return is_valid ? &x->runs[i] : NULL;
}

const struct run_result *counterfactual_result(struct counterfactuals *x, struct omission omission)
{
    const struct run_record *record = counterfactual_record(x, omission);
    return record == NULL ? NULL : &record->result;
}

bool counterfactuals_close(struct counterfactuals *x, struct failure *failure)
{
    if (watcher != NULL)
        watcher(watcher_context, false);
    while (x->count > 0)
        run_record_free(&x->runs[--x->count]);
    return !x->has_failed || (failure != NULL && run_failed(failure));
}
