#include "analysis/store/copy.h"

#include <sqlite3.h>
#include <stddef.h>

#include "analysis/store/earlier.h"
#include "analysis/store/path.h"

/* The place of this column in all of schema_tables[]. */
enum { RUN_ID = 0 };

static bool fail(const struct copy_source *source, struct failure *failure)
{
    return failure_set(failure, "%s: %s", source->path, sqlite3_errmsg(source->db));
}

/* ---- Opening --------------------------------------------------------------------------------- */

static bool advance(struct copy_source *source, enum table_id table, struct failure *failure)
{
    int step = sqlite3_step(source->tables[table]);
    source->more[table] = step == SQLITE_ROW;
    return step == SQLITE_ROW || step == SQLITE_DONE || fail(source, failure);
}

/* Whether the metrics of a database of version 1 are stored in the order of the runs. It has no
 * index for this order, and sorting needs much space. */
static bool metrics_are_sorted(sqlite3 *db)
{
    sqlite3_stmt *statement;
    int64_t last = 0;
    bool sorted = sqlite3_prepare_v2(db, "SELECT run_id FROM main.metric ORDER BY rowid", -1,
                                     &statement, NULL)
                  == SQLITE_OK;
    while (sorted && sqlite3_step(statement) == SQLITE_ROW) {
        sorted = sqlite3_column_int64(statement, 0) >= last;
        last = sqlite3_column_int64(statement, 0);
    }
    return sqlite3_finalize(statement) == SQLITE_OK && sorted;
}

static char *ordered_sql(const struct copy_source *source, enum table_id table)
{
    const char *order = earlier_is_table(table, source->version) ? "1, _rowid_" : "1";
    if (schema_tables[table].without_rowid)
        order = schema_tables[table].key;
    if (table == TABLE_METRIC && source->version == 1 && metrics_are_sorted(source->db))
        order = "_rowid_";
    char *select = earlier_select_sql(table, schema_tables[table].column_count, source->version,
                                      &source->names, "");
    char *sql = sqlite3_mprintf("%s ORDER BY %s", select, order);
    sqlite3_free(select);
    return sql;
}

bool source_open(struct copy_source *source, struct sqlite3 *db, int version, const char *path,
                 struct failure *failure)
{
    *source = (struct copy_source){.db = db, .path = path, .version = version};
    if (!names_read(&source->names, db, version))
        return fail(source, failure);
    for (unsigned i = 0; i < TABLE_COUNT; i++) {
        char *sql = ordered_sql(source, i);
        bool prepared = sqlite3_prepare_v2(db, sql, -1, &source->tables[i], NULL) == SQLITE_OK;
        sqlite3_free(sql);
        if (!prepared)
            return fail(source, failure);
        if (!advance(source, i, failure))
            return false;
    }
    return true;
}

void source_close(struct copy_source *source)
{
    for (unsigned i = 0; i < TABLE_COUNT; i++)
        (void) sqlite3_finalize(source->tables[i]);
    *source = (struct copy_source){0};
}

bool source_next(const struct copy_source *source, int64_t *run)
{
    /* Users can give a run any number. */
    if (source->more[TABLE_RUN]
        && __builtin_add_overflow(sqlite3_column_int64(source->tables[TABLE_RUN], RUN_ID),
                                  source->shift, run))
        *run = INT64_MAX;
    return source->more[TABLE_RUN];
}

/* ---- Copying one run ------------------------------------------------------------------------- */

static bool copy_row(sqlite3_stmt *from, struct rows *target, enum table_id table)
{
    struct row row = row_begin(target, table);
    for (int i = 1; i < (int) schema_tables[table].column_count; i++)
        row_value(&row, sqlite3_column_value(from, i));
    return row_end(&row);
}

bool source_copy(struct copy_source *source, struct rows *target, const char *target_path,
                 struct failure *failure)
{
    const int64_t run = sqlite3_column_int64(source->tables[TABLE_RUN], RUN_ID);
    (void) source_next(source, &target->run);
    for (unsigned i = 0; i < TABLE_COUNT; i++) {
        sqlite3_stmt *from = source->tables[i];
        while (source->more[i] && sqlite3_column_int64(from, RUN_ID) <= run) {
            /* A row with a lower number is what a deleted run left behind. */
            if (sqlite3_column_int64(from, RUN_ID) == run && !copy_row(from, target, i))
                return failure_set(failure, "%s: %s", target_path, path_error_text(target->db));
            if (!advance(source, i, failure))
                return false;
        }
    }
    return true;
}
