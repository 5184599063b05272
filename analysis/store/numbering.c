#include "analysis/store/numbering.h"

#include <sqlite3.h>
#include <stddef.h>

#include "analysis/store/query.h"
#include "analysis/store/rows.h"

/* *number becomes 0 if the query has no row. Users can write any number into a file. */
static bool read_number(sqlite3 *db, const char *sql, int64_t *number)
{
    sqlite3_stmt *statement;
    const int prepared = sqlite3_prepare_v2(db, sql, -1, &statement, NULL);
    *number = 0;
    if (prepared != SQLITE_OK)
        return prepared == SQLITE_ERROR; /* there is no such table */
    const int64_t found
        = sqlite3_step(statement) == SQLITE_ROW ? sqlite3_column_int64(statement, 0) : 0;
    if (found > 0)
        *number = found > NUMBERING_OFFSET_MAX ? NUMBERING_OFFSET_MAX + 1 : found;
    return sqlite3_finalize(statement) == SQLITE_OK;
}

bool numbering_read(struct sqlite3 *db, int64_t *offset)
{
    return read_number(db, "SELECT run_offset FROM main." NUMBERING_TABLE, offset);
}

bool numbering_of(struct database *database, int64_t *offset, struct failure *failure)
{
    int version;
    return numbering_read(database_connection(database, &version), offset)
           || failure_set(failure, "cannot read the numbering of the runs");
}

bool numbering_write(struct sqlite3 *db, int64_t offset)
{
    static const char sql[]
        = "CREATE TABLE IF NOT EXISTS " NUMBERING_TABLE " (run_offset INTEGER NOT NULL);"
          " DELETE FROM " NUMBERING_TABLE "; INSERT INTO " NUMBERING_TABLE " VALUES (%lld)";
    return offset == 0 || rows_execute(db, sqlite3_mprintf(sql, (long long) offset));
}

bool numbering_last(struct sqlite3 *db, int64_t *last)
{
    int64_t offset, planned;
    if (!numbering_read(db, &offset)
        || !read_number(db, "SELECT variants * seeds FROM main.sweep", &planned)
        || !read_number(db, "SELECT max(id) FROM main.run", last))
        return false;
    const int64_t end = offset > NUMBERING_OFFSET_MAX ? offset : offset + planned;
    if (end > *last)
        *last = end;
    return true;
}
