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
    for (unsigned i = 0; i < REMOVED_TABLE_COUNT; i++)
        sqlite3_snprintf(NAME_SIZE, names->removed[i], "%s", removed_tables[i].name);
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

static bool is_called(const char *found, const char *prefix, const char *name)
{
    const size_t length = strlen(prefix);
    return strncmp(found, prefix, length) == 0 && strcmp(found + length, name) == 0;
}

static bool read_columns(struct names *names, sqlite3 *db, enum table_id id, int version)
{
    static const char sql[] = "SELECT lower(name) FROM pragma_table_xinfo(?, 'main')"
                              " WHERE lower(name) GLOB '" NAMES_PREFIX "*'";
    const struct schema_table *table = &schema_tables[id];
    const unsigned first = schema_base_column_count(id);
    sqlite3_stmt *statement;
    if (first == table->column_count)
        return true;
    if (sqlite3_prepare_v2(db, sql, -1, &statement, NULL) != SQLITE_OK)
        return false;
    (void) sqlite3_bind_text(statement, 1, names->table[id], -1, SQLITE_STATIC);
    while (sqlite3_step(statement) == SQLITE_ROW) {
        const char *found = (const char *) sqlite3_column_text(statement, 0);
        for (unsigned i = first; i < table->column_count && table->columns[i].since <= version;
             i++) {
            if (is_called(found, NAMES_PREFIX, table->columns[i].name))
                names->column[id][i] = COLUMN_PREFIXED;
            else if (is_called(found, names->qualified_prefix[id], table->columns[i].name))
                names->column[id][i] = COLUMN_QUALIFIED;
        }
    }
    return sqlite3_finalize(statement) == SQLITE_OK;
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
    for (unsigned i = 0; i < REMOVED_TABLE_COUNT; i++)
        if (removed_tables[i].since >= NAMES_YIELD_SINCE && removed_table_exists(i, version)
            && !choose(names->removed[i], db, true))
            return false;
    return find(db, PARAMETER_VIEW, &names->is_parameter_view_taken);
}

const char *names_prefix_of(const struct names *names, enum table_id id, const char *column)
{
    for (unsigned i = 0; i < schema_tables[id].column_count; i++)
        if (strcmp(schema_tables[id].columns[i].name, column) == 0)
            return names_column_prefix(names, id, i);
    sim_unreachable();
}
