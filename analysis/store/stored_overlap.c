#include "analysis/store/stored_overlap.h"

#include <string.h>

bool version_overstates_writers(const char *version)
{
    return strncmp(version, "0.1.", 4) == 0 || strncmp(version, "0.2.", 4) == 0;
}

static bool take_times(void *context, const struct database_row *row)
{
    struct stored_overlap *overlap = context;
    const char *version = row_text(row, 0);
    overlap->has_periods = !row_is_null(row, 3);
    if (version == NULL || row_is_null(row, 2))
        return true;
    overlap->writing = row_real(row, 2);
    if (overlap->writing == 0)
        overlap->writers = WRITERS_ONE;
    else if (overlap->writing < row_real(row, 1))
        overlap->writers = WRITERS_SOMETIMES_TWO;
    else if (!version_overstates_writers(version))
        overlap->writers = WRITERS_TWO;
    return true;
}

bool stored_overlap_read(struct database *database, int64_t run, struct stored_overlap *overlap,
                         struct failure *failure)
{
    static const char sql[]
        = "SELECT version,"
          " (SELECT value FROM metric WHERE run_id = ?9 AND name = 'leader_overlap_time'),"
          " (SELECT value FROM metric WHERE run_id = ?9 AND name = 'effective_split_brain_time'),"
          " (SELECT value FROM metric WHERE run_id = ?9 AND name = 'split_brain')"
          " FROM run WHERE id = ?9";
    *overlap = (struct stored_overlap){.writers = WRITERS_UNKNOWN};
    return database_each(database, sql, run, take_times, overlap, failure);
}
