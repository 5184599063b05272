#include "analysis/store/names.h"

#include <sqlite3.h>
#include <string.h>

#include "analysis/store/parameter_view.h"
#include "sim/assert.h"

void names_usual(struct names *names)
{
    *names = (struct names){0};
    for (unsigned i = 0; i < TABLE_COUNT; i++) {
        sim_assert(schema_tables[i].column_count <= NAMES_COLUMNS_MAX);
        sqlite3_snprintf(NAME_SIZE, names->qualified_prefix[i], NAMES_PREFIX "%s_",
                         schema_tables[i].name);
        sqlite3_snprintf(NAME_SIZE, names->table[i], "%s", schema_tables[i].name);
        sqlite3_snprintf(NAME_SIZE, names->index[i], "%s_run", schema_tables[i].name);
    }
}

static bool find(sqlite3 *db, const char *name, bool *found)
{
    /* Tables, views and indexes share their names, and case does not count. */
    static const char sql[]
        = "SELECT 1 FROM main.sqlite_schema WHERE type <> 'trigger' AND lower(name) = ?";
    sqlite3_stmt *statement;
    if (sqlite3_prepare_v2(db, sql, -1, &statement, NULL) != SQLITE_OK)
        return false;
    (void) sqlite3_bind_text(statement, 1, name, -1, SQLITE_STATIC);
    *found = sqlite3_step(statement) == SQLITE_ROW;
    return sqlite3_finalize(statement) == SQLITE_OK;
}

/* `is_made`: the file has our table or index already, under one of the two names. */
static bool choose(char name[NAME_SIZE], sqlite3 *db, bool is_made)
{
    char prefixed[NAME_SIZE];
    bool found;
    sqlite3_snprintf(NAME_SIZE, prefixed, NAMES_PREFIX "%s", name);
    if (!find(db, is_made ? prefixed : name, &found))
        return false;
    if (found)
        memcpy(name, prefixed, strlen(prefixed) + 1);
    return true;
}

bool names_find_column(struct sqlite3 *db, const char *table, const char *prefix, const char *name,
                       bool *found)
{
    static const char sql[]
        = "SELECT 1 FROM pragma_table_xinfo(?1, 'main') WHERE lower(name) = ?2 || ?3";
    sqlite3_stmt *statement;
    if (sqlite3_prepare_v2(db, sql, -1, &statement, NULL) != SQLITE_OK)
        return false;
    (void) sqlite3_bind_text(statement, 1, table, -1, SQLITE_STATIC);
    (void) sqlite3_bind_text(statement, 2, prefix, -1, SQLITE_STATIC);
    (void) sqlite3_bind_text(statement, 3, name, -1, SQLITE_STATIC);
    *found = sqlite3_step(statement) == SQLITE_ROW;
    return sqlite3_finalize(statement) == SQLITE_OK;
}

static bool read_columns(struct names *names, sqlite3 *db, enum table_id id, int version)
{
    const struct schema_table *table = &schema_tables[id];
    for (unsigned i = schema_base_column_count(id); i < table->column_count; i++) {
        const char *name = table->columns[i].name;
        bool is_prefixed, is_qualified;
        if (table->columns[i].since > version)
            continue;
        if (!names_find_column(db, names->table[id], NAMES_PREFIX, name, &is_prefixed)
            || !names_find_column(db, names->table[id], names->qualified_prefix[id], name,
                                  &is_qualified))
            return false;
        if (is_prefixed || is_qualified)
            names->column[id][i] = is_prefixed ? COLUMN_PREFIXED : COLUMN_QUALIFIED;
    }
    return true;
}

const char *names_column_prefix(const struct names *names, enum table_id id, unsigned column)
{
    switch (names->column[id][column]) {
    case COLUMN_USUAL:
        return "";
    case COLUMN_PREFIXED:
        return NAMES_PREFIX;
    case COLUMN_QUALIFIED:
        return names->qualified_prefix[id];
    }
    sim_unreachable();
}

bool names_read(struct names *names, struct sqlite3 *db, int version)
{
    names_usual(names);
    for (unsigned i = 0; i < TABLE_COUNT; i++) {
        const int since = schema_tables[i].since;
        const bool yields = since >= NAMES_YIELD_SINCE, has_index = schema_tables[i].key == NULL;
        if (yields && !choose(names->table[i], db, since <= version))
            return false;
        if (yields && has_index && !choose(names->index[i], db, since <= version))
            return false;
        if (!read_columns(names, db, i, version))
            return false;
    }
    return find(db, PARAMETER_VIEW, &names->is_parameter_view_taken);
}

const char *names_prefix_of(const struct names *names, enum table_id id, const char *column)
{
    for (unsigned i = 0; i < schema_tables[id].column_count; i++)
        if (strcmp(schema_tables[id].columns[i].name, column) == 0)
            return names_column_prefix(names, id, i);
    sim_unreachable();
}
