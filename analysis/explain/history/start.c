#include "analysis/explain/history/start.h"

#include "analysis/record/time_scale.h"
#include "analysis/record/work.h"

bool outage_start_failed(const struct run_record *record)
{
    const struct outage_row *start = &record->result.outages[0];
    const sim_ns with_leader = work_delay_in(&record->result, (struct sim_range){0, start->end});
    return start->open || start->end - with_leader > time_scale_reach(record->scenario);
}
