/* The rows of the faults that have begun: finding one, and closing them at the end of a run. */
#include "sim/faults/schedule/schedule.h"

const struct fault_row *result_fault(const struct run_result *r, uint32_t fault)
{
    uint32_t first = 0, after = r->fault_count;
    while (first < after) {
        uint32_t middle = first + (after - first) / 2;
        if (r->faults[middle].occurrence + 1 == fault)
            return &r->faults[middle];
        if (r->faults[middle].occurrence < fault)
            first = middle + 1;
        else
            after = middle;
    }
    return NULL;
}

struct fault_row *schedule_find_row(const struct world *w, uint32_t occurrence)
{
    const struct run_result so_far
        = {.faults = w->fault_rows.items, .fault_count = w->fault_rows.count};
    const struct fault_row *row = result_fault(&so_far, occurrence + 1);
    return row == NULL ? NULL : (struct fault_row *) w->fault_rows.items + (row - so_far.faults);
}

void schedule_close_rows(struct world *w)
{
    /* Without memory, a slot may never have got its fault. */
    for (uint32_t slot = 0; slot < w->faults.count && w->status != WORLD_OUT_OF_MEMORY; slot++) {
        const struct active_fault *f = schedule_fault(w, slot);
        if (f->active)
            schedule_row(w, f->occurrence)->end = f->replaced_at;
    }
    struct fault_row *rows = w->fault_rows.items;
    for (uint32_t i = 0; i < w->fault_rows.count; i++) {
        sim_assert(rows[i].begin <= w->now);
        if (rows[i].end == SIM_FOREVER)
            rows[i].end = w->now;
    }
}
