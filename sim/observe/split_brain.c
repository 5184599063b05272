#include "sim/observe/split_brain.h"

bool split_brain_is_stale_write(const struct run_result *result, const struct stale_write_row *row)
{
    if (!row->is_late)
        return false;
    for (uint32_t i = 0; i < result->overlap_count && result->overlaps[i].begin <= row->end; i++)
        if (result->overlaps[i].end >= row->begin && result->overlaps[i].is_split_brain)
            return false;
    return true;
}

uint32_t split_brain_count(const struct run_result *result)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < result->overlap_count; i++)
        count += result->overlaps[i].is_split_brain;
    for (uint32_t i = 0; i < result->stale_write_count; i++)
        count += split_brain_is_stale_write(result, &result->stale_writes[i]);
    return count;
}
