#include "analysis/store/rows.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/memory.h"
#include "analysis/store/names.h"
#include "sim/assert.h"
#include "sim/metrics.h"

bool rows_execute(struct sqlite3 *db, char *sql)
{
    bool done = sqlite3_exec(db, sql, NULL, NULL, NULL) == SQLITE_OK;
    sqlite3_free(sql);
    return done;
}

bool rows_configure(struct sqlite3 *db)
{
    /* Pages of this size take less time to write than twice as many of SQLite's size. Larger pages
     * would make a file with a single run large. A database that has tables keeps its size.
     * Some builds of SQLite turn foreign keys on; dropping an old table would then delete rows in
     * the user's tables. */
    return sqlite3_exec(db, "PRAGMA page_size = 8192; PRAGMA foreign_keys = OFF", NULL, NULL, NULL)
           == SQLITE_OK;
}

static int by_name(const void *a, const void *b)
{
    return strcmp(metric_infos[*(const uint32_t *) a].name,
                  metric_infos[*(const uint32_t *) b].name);
}

static void sort_metrics(struct rows *rows)
{
    rows->metrics = memory_array(metric_count(), sizeof *rows->metrics);
    for (uint32_t i = 0; i < metric_count(); i++)
        rows->metrics[i] = i;
    qsort(rows->metrics, metric_count(), sizeof *rows->metrics, by_name);
}

bool rows_open(struct rows *rows, struct sqlite3 *db)
{
    struct names names;
    bool good = names_read(&names, db, STORE_VERSION);
    sort_metrics(rows);
    rows->db = db;
    for (unsigned i = 0; good && i < TABLE_COUNT; i++) {
        const struct schema_table *table = &schema_tables[i];
        /* By name, because the user may have added columns. */
        char *columns = schema_columns_sql(i, table->column_count, &names);
        char *target = sqlite3_mprintf("%s (%s)", names.table[i], columns);
        good = bulk_open(&rows->tables[i], db, table->name, target, table->column_count);
        sqlite3_free(columns);
        sqlite3_free(target);
    }
    return good;
}

void rows_close(struct rows *rows)
{
    for (unsigned i = 0; i < TABLE_COUNT; i++)
        bulk_close(&rows->tables[i]);
    free(rows->metrics);
    *rows = (struct rows){0};
}

bool rows_flush(struct rows *rows)
{
    bool written = true;
    for (unsigned i = 0; written && i < TABLE_COUNT; i++)
        written = bulk_flush(&rows->tables[i]);
    return written;
}

void rows_forget(struct rows *rows)
{
    for (unsigned i = 0; i < TABLE_COUNT; i++)
        bulk_forget(&rows->tables[i]);
    rows->failed = false;
}

struct row row_begin(struct rows *rows, enum table_id table)
{
    struct row row = {rows, &rows->tables[table], .bad = rows->failed};
    /* The runs go first, because a user's trigger may look up the run of a row. */
    if (!row.bad && bulk_is_full(row.table))
        row.bad = !(bulk_flush(&rows->tables[TABLE_RUN]) && bulk_flush(row.table));
    if (!row.bad) {
        row.next = bulk_add(row.table);
        row.end = row.next + row.table->columns;
    }
    row_integer(&row, rows->run);
    return row;
}

static void add_value(struct row *row, struct bulk_value value)
{
    if (row->bad)
        return;
    sim_assert(row->next < row->end);
    *row->next++ = value;
}

void row_integer(struct row *row, int64_t value)
{
    add_value(row, (struct bulk_value){.type = BULK_INTEGER, .integer = value});
}

void row_real_number(struct row *row, double value)
{
    add_value(row, (struct bulk_value){.type = BULK_REAL, .real = value});
}

void row_null(struct row *row)
{
    add_value(row, (struct bulk_value){.type = BULK_NULL});
}

void row_time(struct row *row, sim_ns time)
{
    if (time == TIME_NONE)
        row_null(row);
    else
        row_integer(row, time);
}

void row_fixed_text(struct row *row, const char *text)
{
    add_value(row, (struct bulk_value){.type = BULK_FIXED_TEXT, .fixed_text = text});
}

void row_copied_text(struct row *row, const char *text)
{
    char *copy = row->bad ? NULL : memory_text(text);
    row->table->owned_bytes += strlen(text) + 1;
    add_value(row, (struct bulk_value){.type = BULK_TEXT, .text = copy});
}

void row_text_or_null(struct row *row, const char *text)
{
    if (text != NULL)
        row_copied_text(row, text);
    else
        row_null(row);
}

void row_value(struct row *row, struct sqlite3_value *value)
{
    const int type = sqlite3_value_type(value);
    if (type == SQLITE_INTEGER) {
        row_integer(row, sqlite3_value_int64(value));
    } else if (type == SQLITE_FLOAT) {
        row_real_number(row, sqlite3_value_double(value));
    } else {
        sqlite3_value *copy = row->bad ? NULL : sqlite3_value_dup(value);
        row->table->owned_bytes += (size_t) sqlite3_value_bytes(value) + 1;
        add_value(row, (struct bulk_value){.type = BULK_ANY, .any = copy});
    }
}

bool row_end(const struct row *row)
{
    sim_assert(row->bad || row->next == row->end);
    row->rows->failed |= row->bad;
    return !row->bad;
}
