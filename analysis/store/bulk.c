#include "analysis/store/bulk.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/memory.h"
#include "sim/assert.h"

#define VALUES_MAX 4096u /* 64 KiB for each table, so that the values stay in the cache */
#define OWNED_BYTES_MAX 131072u

/* ---- The virtual table ----------------------------------------------------------------------- */

struct table {
    sqlite3_vtab base;
    const struct bulk *bulk;
};

struct cursor {
    sqlite3_vtab_cursor base;
    const struct bulk_value *row, *end;
    unsigned columns;
};

static int connect(sqlite3 *db, void *context, int, const char *const *, sqlite3_vtab **made,
                   char **)
{
    const struct bulk *bulk = context;
    sqlite3_str *sql = sqlite3_str_new(NULL);
    for (unsigned i = 0; i < bulk->columns; i++)
        sqlite3_str_appendf(sql, "%s%u", i == 0 ? "CREATE TABLE waiting (c" : ", c", i);
    sqlite3_str_appendall(sql, ")");
    char *text = sqlite3_str_finish(sql);
    int code = sqlite3_declare_vtab(db, text);
    sqlite3_free(text);
    if (code != SQLITE_OK)
        return code;
    struct table *table = memory_array(1, sizeof *table);
    table->bulk = bulk;
    *made = &table->base;
    return SQLITE_OK;
}

static int disconnect(sqlite3_vtab *table)
{
    free(table);
    return SQLITE_OK;
}

static int plan(sqlite3_vtab *, sqlite3_index_info *info)
{
    info->estimatedCost = 1;
    return SQLITE_OK;
}

static int open_cursor(sqlite3_vtab *, sqlite3_vtab_cursor **made)
{
    struct cursor *cursor = memory_array(1, sizeof *cursor);
    *made = &cursor->base;
    return SQLITE_OK;
}

static int close_cursor(sqlite3_vtab_cursor *cursor)
{
    free(cursor);
    return SQLITE_OK;
}

static int first(sqlite3_vtab_cursor *base, int, const char *, int, sqlite3_value **)
{
    struct cursor *cursor = (struct cursor *) base;
    const struct bulk *bulk = ((const struct table *) base->pVtab)->bulk;
    cursor->columns = bulk->columns;
    cursor->row = bulk->values;
    cursor->end = bulk->values + (size_t) bulk->rows * bulk->columns;
    return SQLITE_OK;
}

static int next(sqlite3_vtab_cursor *base)
{
    struct cursor *cursor = (struct cursor *) base;
    cursor->row += cursor->columns;
    return SQLITE_OK;
}

static int at_end(sqlite3_vtab_cursor *base)
{
    const struct cursor *cursor = (const struct cursor *) base;
    return cursor->row >= cursor->end;
}

static int give_value(sqlite3_vtab_cursor *base, sqlite3_context *result, int column)
{
    const struct bulk_value *value = ((const struct cursor *) base)->row + column;
    switch (value->type) {
    case BULK_NULL:
        break; /* the result is NULL already */
    case BULK_INTEGER:
        sqlite3_result_int64(result, value->integer);
        break;
    case BULK_REAL:
        sqlite3_result_double(result, value->real);
        break;
    case BULK_ANY:
        sqlite3_result_value(result, value->any);
        break;
    case BULK_FIXED_TEXT:
        sqlite3_result_text(result, value->fixed_text, -1, SQLITE_STATIC);
        break;
    case BULK_TEXT:
        sqlite3_result_text(result, value->text, -1, SQLITE_STATIC);
        break;
    }
    return SQLITE_OK;
}

static int give_row_id(sqlite3_vtab_cursor *base, sqlite3_int64 *id)
{
    const struct cursor *cursor = (const struct cursor *) base;
    *id = cursor->end - cursor->row;
    return SQLITE_OK;
}

/* Without xCreate, the table exists as soon as its module does, and no file mentions it. */
static const sqlite3_module waiting_module = {
    .xConnect = connect,
    .xBestIndex = plan,
    .xDisconnect = disconnect,
    .xOpen = open_cursor,
    .xClose = close_cursor,
    .xFilter = first,
    .xNext = next,
    .xEof = at_end,
    .xColumn = give_value,
    .xRowid = give_row_id,
};

/* ---- Inserting ------------------------------------------------------------------------------- */

bool bulk_open(struct bulk *bulk, struct sqlite3 *db, const char *name, const char *target,
               unsigned columns)
{
    sim_assert(columns > 0);
    sim_assert(bulk->source == NULL);
    bulk->db = db;
    bulk->columns = columns;
    bulk->rows_max = VALUES_MAX / columns + 1;
    bulk->values = memory_array((size_t) bulk->rows_max * columns, sizeof *bulk->values);
    bulk->source = sqlite3_mprintf("conclave_waiting_%s", name);
    /* A clause such as OR FAIL would override the clauses in the user's triggers. */
    char *sql
        = sqlite3_mprintf("INSERT INTO main.%s SELECT * FROM conclave_waiting_%s", target, name);
    bool good = sqlite3_create_module(db, bulk->source, &waiting_module, bulk) == SQLITE_OK
                && sqlite3_prepare_v3(db, sql, -1, SQLITE_PREPARE_PERSISTENT, &bulk->insert, NULL)
                       == SQLITE_OK;
    sqlite3_free(sql);
    return good;
}

void bulk_forget(struct bulk *bulk)
{
    size_t count = bulk->owned_bytes > 0 ? (size_t) bulk->rows * bulk->columns : 0;
    for (size_t i = 0; i < count; i++)
        if (bulk->values[i].type == BULK_TEXT)
            free(bulk->values[i].text);
        else if (bulk->values[i].type == BULK_ANY)
            sqlite3_value_free(bulk->values[i].any);
    bulk->owned_bytes = 0;
    bulk->rows = 0;
}

void bulk_close(struct bulk *bulk)
{
    bulk_forget(bulk);
    (void) sqlite3_finalize(bulk->insert);
    if (bulk->source != NULL)
        (void) sqlite3_create_module(bulk->db, bulk->source, NULL, NULL);
    sqlite3_free(bulk->source);
    free(bulk->values);
    *bulk = (struct bulk){0};
}

bool bulk_is_full(const struct bulk *bulk)
{
    return bulk->rows == bulk->rows_max || bulk->owned_bytes > OWNED_BYTES_MAX;
}

struct bulk_value *bulk_add(struct bulk *bulk)
{
    sim_assert(bulk->rows < bulk->rows_max);
    struct bulk_value *row = bulk->values + (size_t) bulk->rows++ * bulk->columns;
    memset(row, 0, bulk->columns * sizeof *row);
    return row;
}

bool bulk_flush(struct bulk *bulk)
{
    if (bulk->rows == 0)
        return true;
    bool written = sqlite3_step(bulk->insert) == SQLITE_DONE;
    written = sqlite3_reset(bulk->insert) == SQLITE_OK && written;
    bulk_forget(bulk);
    return written;
}
