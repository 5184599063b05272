#include "analysis/store/places.h"

#include <sqlite3.h>

#include "analysis/store/query.h"
#include "analysis/store/rows.h"

#define INSERT                                                                                     \
    "CREATE TABLE IF NOT EXISTS " PLACES_TABLE " (variant TEXT PRIMARY KEY,"                       \
    " place INTEGER NOT NULL) WITHOUT ROWID; INSERT OR IGNORE INTO " PLACES_TABLE

bool places_keep(struct sqlite3 *db, const struct sweep_scope *scope, const char *replaced)
{
    static const char newcomer[]
        = INSERT " SELECT %Q, coalesce((SELECT place FROM " PLACES_TABLE " WHERE variant = %Q),"
                 " (SELECT min(place) FROM run JOIN " PLACES_TABLE " USING (variant) WHERE %s))";
    bool good
        = rows_execute(db, sqlite3_mprintf(INSERT " SELECT variant, min(id) FROM run GROUP BY 1"));
    for (unsigned i = 0; good && i < scope->count; i++)
        good = rows_execute(db,
                            sqlite3_mprintf(newcomer, scope->all[i]->variant,
                                            i > 0 ? scope->all[i - 1]->variant : NULL, replaced));
    return good;
}

bool places_copy(struct sqlite3 *from, struct sqlite3 *to)
{
    sqlite3_stmt *rows;
    const int prepared
        = sqlite3_prepare_v2(from, "SELECT variant, place FROM " PLACES_TABLE, -1, &rows, NULL);
    bool good = true;
    if (prepared != SQLITE_OK)
        return prepared == SQLITE_ERROR; /* there is no such table */
    while (good && sqlite3_step(rows) == SQLITE_ROW)
        good = rows_execute(to, sqlite3_mprintf(INSERT " VALUES (%Q, %lld)",
                                                sqlite3_column_text(rows, 0),
                                                sqlite3_column_int64(rows, 1)));
    return sqlite3_finalize(rows) == SQLITE_OK && good;
}

bool place_read(struct database *database, const char *variant, int64_t *place)
{
    int version;
    sqlite3 *db = database_connection(database, &version);
    sqlite3_stmt *row;
    const int prepared = sqlite3_prepare_v2(
        db, "SELECT place FROM " PLACES_TABLE " WHERE variant = ?", -1, &row, NULL);
    *place = INT64_MAX;
    if (prepared != SQLITE_OK)
        return prepared == SQLITE_ERROR; /* there is no such table */
    if (sqlite3_bind_text(row, 1, variant, -1, SQLITE_STATIC) == SQLITE_OK
        && sqlite3_step(row) == SQLITE_ROW)
        *place = sqlite3_column_int64(row, 0);
    return sqlite3_finalize(row) == SQLITE_OK;
}
