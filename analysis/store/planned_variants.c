#include "analysis/store/planned_variants.h"

#include <sqlite3.h>

#include "analysis/base/array.h"
#include "analysis/store/rows.h"

bool planned_variants_write(struct sqlite3 *db, const struct planned_variants *variants)
{
    static const char table[]
        = "CREATE TABLE IF NOT EXISTS " PLANNED_VARIANTS_TABLE " (place INTEGER PRIMARY KEY,"
          " variant TEXT NOT NULL, algorithm TEXT NOT NULL, settings TEXT NOT NULL);"
          " DELETE FROM " PLANNED_VARIANTS_TABLE;
    static const char row[] = "INSERT INTO " PLANNED_VARIANTS_TABLE " VALUES (%u, %Q, %Q, %Q)";
    if (variants->count == 0)
        return rows_execute(db, sqlite3_mprintf("DROP TABLE IF EXISTS " PLANNED_VARIANTS_TABLE));
    bool good = rows_execute(db, sqlite3_mprintf(table));
    for (unsigned i = 0; good && i < variants->count; i++) {
        const struct variant_identity *v = &variants->all[i];
        good = rows_execute(db, sqlite3_mprintf(row, i + 1, v->variant, v->algorithm, v->settings));
    }
    return good;
}

static const char *copy_text(struct arena *arena, sqlite3_stmt *row, int column)
{
    const char *text = (const char *) sqlite3_column_text(row, column);
    return arena_format(arena, "%s", text == NULL ? "" : text);
}

bool planned_variants_read(struct sqlite3 *db, struct arena *arena,
                           struct planned_variants *variants)
{
    static const char sql[]
        = "SELECT variant, algorithm, settings FROM main." PLANNED_VARIANTS_TABLE " ORDER BY place";
    sqlite3_stmt *rows;
    const int prepared = sqlite3_prepare_v2(db, sql, -1, &rows, NULL);
    *variants = (struct planned_variants){0};
    if (prepared != SQLITE_OK)
        return prepared == SQLITE_ERROR; /* there is no such table */
    while (sqlite3_step(rows) == SQLITE_ROW) {
        const struct variant_identity variant = {.scenario = "",
                                                 .scenario_text = "",
                                                 .variant = copy_text(arena, rows, 0),
                                                 .algorithm = copy_text(arena, rows, 1),
                                                 .settings = copy_text(arena, rows, 2),
                                                 .version = ""};
        ARRAY_APPEND(arena, variants->all, variants->count, variant);
    }
    return sqlite3_finalize(rows) == SQLITE_OK;
}

const char *planned_variant_difference(struct arena *arena, const struct variant_identity *own,
                                       const struct variant_identity *planned)
{
    struct variant_identity expected = *own;
    expected.variant = planned->variant;
    expected.algorithm = planned->algorithm;
    expected.settings = planned->settings;
    return identity_difference(arena, own, &expected);
}
