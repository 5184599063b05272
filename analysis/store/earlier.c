#include "analysis/store/earlier.h"

#include <sqlite3.h>
#include <stddef.h>
#include <string.h>

#include "analysis/store/earlier_metrics.h"
#include "analysis/store/election_view.h"
#include "analysis/store/numbering.h"
#include "analysis/store/parameter_view.h"
#include "analysis/store/places.h"
#include "analysis/store/planned_variants.h"

static const char *const first_definitions[TABLE_COUNT] = {
    [TABLE_RUN]
    = "CREATE TABLE run (id INTEGER PRIMARY KEY, scenario TEXT NOT NULL, variant TEXT NOT NULL,"
      " algorithm TEXT NOT NULL, seed INTEGER NOT NULL, nodes INTEGER NOT NULL,"
      " duration_ns INTEGER NOT NULL, parameters TEXT NOT NULL, scenario_text TEXT NOT NULL,"
      " version TEXT NOT NULL, events INTEGER NOT NULL, messages INTEGER NOT NULL,"
      " trace_hash TEXT NOT NULL, outcome TEXT NOT NULL",
    [TABLE_ELECTION]
    = "CREATE TABLE election (run_id INTEGER NOT NULL, number INTEGER NOT NULL,"
      " trigger TEXT NOT NULL, outcome TEXT NOT NULL, previous_leader TEXT, winner TEXT,"
      " term INTEGER NOT NULL, vacant_ns INTEGER, started_ns INTEGER, decided_ns INTEGER,"
      " recognized_ns INTEGER, rounds INTEGER NOT NULL, candidates INTEGER NOT NULL,"
      " messages INTEGER NOT NULL",
    [TABLE_LEADERSHIP]
    = "CREATE TABLE leadership (run_id INTEGER NOT NULL, node TEXT NOT NULL,"
      " term INTEGER NOT NULL, begin_ns INTEGER NOT NULL, end_ns INTEGER NOT NULL,"
      " end_reason TEXT NOT NULL",
    [TABLE_FAULT]
    = "CREATE TABLE fault (run_id INTEGER NOT NULL, kind TEXT NOT NULL, target TEXT NOT NULL,"
      " begin_ns INTEGER NOT NULL, end_ns INTEGER NOT NULL",
    [TABLE_TRAFFIC] = "CREATE TABLE traffic (run_id INTEGER NOT NULL, message TEXT NOT NULL,"
                      " sent INTEGER NOT NULL, delivered INTEGER NOT NULL, lost INTEGER NOT NULL,"
                      " duplicated INTEGER NOT NULL",
    [TABLE_VIOLATION] = "CREATE TABLE violation (run_id INTEGER NOT NULL, property TEXT NOT NULL,"
                        " at_ns INTEGER NOT NULL, node TEXT, other_node TEXT, detail TEXT NOT NULL",
    [TABLE_METRIC] = "CREATE TABLE metric (run_id INTEGER NOT NULL, name TEXT NOT NULL, value REAL",
    [TABLE_EXPECTATION]
    = "CREATE TABLE expectation (run_id INTEGER NOT NULL, text TEXT NOT NULL, value REAL,"
      " passed INTEGER",
};

const char *earlier_definition(enum table_id id)
{
    return first_definitions[id];
}

unsigned earlier_column_count(enum table_id id, int version)
{
    const struct schema_table *table = &schema_tables[id];
    unsigned count = 0;
    for (unsigned i = 0; table->since <= version && i < table->column_count; i++)
        count += table->columns[i].since <= version;
    return count;
}

bool earlier_is_table(enum table_id id, int version)
{
    return version != STORE_VERSION_COMPACT && id != TABLE_ORIGIN
           && schema_tables[id].since <= version;
}

static void write_select(sqlite3_str *sql, enum table_id id, unsigned count, int version,
                         const struct names *names, const char *more)
{
    const struct schema_table *table = &schema_tables[id];
    const bool existed = table->since <= version;
    for (unsigned i = 0; i < count; i++) {
        const struct schema_column *column = &table->columns[i];
        sqlite3_str_appendall(sql, i == 0 ? "SELECT " : ", ");
        if (id == TABLE_METRIC && strcmp(column->name, "name") == 0)
            earlier_metrics_write_name(sql, version);
        else if (existed && column->since <= version)
            sqlite3_str_appendf(sql, "%s%s", names_column_prefix(names, id, i), column->name);
        else if (removed_has_column(id, column->name, version))
            removed_write_value(sql, id, column->name, names);
        else if (i == 0)
            sqlite3_str_appendall(sql, "id");
        else
            sqlite3_str_appendall(sql, column->fallback != NULL ? column->fallback : "NULL");
        sqlite3_str_appendf(sql, " AS %s", column->name);
    }
    if (existed)
        sqlite3_str_appendf(sql, "%s FROM main.%s", more, names->table[id]);
    else /* Every run has an origin. Other new tables are empty. */
        sqlite3_str_appendf(sql, " FROM (SELECT id FROM main.run WHERE %d)", id == TABLE_ORIGIN);
}

char *earlier_select_sql(enum table_id id, unsigned count, int version, const struct names *names,
                         const char *more)
{
    sqlite3_str *sql = sqlite3_str_new(NULL);
    write_select(sql, id, count, version, names, more);
    return sqlite3_str_finish(sql);
}

/* One SELECT for each new name, so that a condition on the name can use the old index. */
static void write_old_metrics(sqlite3_str *sql, int version, const struct names *names)
{
    const struct renamed_metric *m;
    char at_least[NAME_SIZE + sizeof "at_least"] = "NULL";
    if (version >= STORE_VERSION_APPENDS)
        sqlite3_snprintf(sizeof at_least, at_least, "%sat_least",
                         names_prefix_of(names, TABLE_METRIC, "at_least"));
    sqlite3_str_appendf(sql, "SELECT run_id, name, value, %s AS at_least FROM main.metric WHERE 1",
                        at_least);
    for (unsigned n = 0; (m = earlier_metric_at(version, n)) != NULL; n++)
        sqlite3_str_appendf(sql, " AND name <> %Q", m->before);
    for (unsigned n = 0; (m = earlier_metric_at(version, n)) != NULL; n++)
        sqlite3_str_appendf(sql,
                            " UNION ALL SELECT run_id, CAST(%Q AS TEXT), value, %s"
                            " FROM main.metric WHERE name = %Q",
                            m->now, at_least, m->before);
}

char *earlier_views_sql(int version, const struct names *names)
{
    sqlite3_str *sql = sqlite3_str_new(NULL);
    for (unsigned i = 0; i < TABLE_COUNT; i++) {
        sqlite3_str_appendf(sql, "CREATE TEMP VIEW %s AS ", schema_tables[i].name);
        if (i == TABLE_METRIC && earlier_metric_at(version, 0) != NULL)
            write_old_metrics(sql, version, names);
        else
            write_select(sql, i, schema_tables[i].column_count, version, names, "");
        sqlite3_str_appendall(sql, ";");
    }
    return sqlite3_str_finish(sql);
}

char *earlier_additions_sql(int version, const struct names *names)
{
    char *is_parameter_view = parameter_view_condition_sql();
    sqlite3_str *sql = sqlite3_str_new(NULL);
    sqlite3_str_appendall(sql, "SELECT type, name, tbl_name, sql FROM main.sqlite_schema"
                               " WHERE name NOT GLOB 'sqlite_*' AND type || ' ' || name NOT IN (");
    sqlite3_str_appendall(sql, version == 1 ? "'index metric_name'"
                                            : "'table sweep', 'trigger run_delete'");
    if (version > STORE_VERSION_COMPACT)
        sqlite3_str_appendall(sql,
                              ", 'table origin_text', 'table origin_of_run', 'trigger "
                              "origin_insert', 'table recording_text', 'table conclave_host_file'");
    if (version >= ELECTION_VIEW_SINCE)
        sqlite3_str_appendall(sql, ", 'view " ELECTION_VIEW "'");
    if (version >= METRIC_VIEW_SINCE)
        sqlite3_str_appendall(sql, ", 'view " METRIC_VIEW "'");
    if (version >= 4)
        sqlite3_str_appendall(sql, ", 'table " NUMBERING_TABLE "', 'table " PLANNED_VARIANTS_TABLE
                                   "', 'table " PLACES_TABLE "'");
    for (unsigned i = 0; i < REMOVED_TABLE_COUNT; i++) {
        if (!removed_table_exists(i, version))
            continue;
        sqlite3_str_appendf(sql, ", 'table %s'", names->removed[i]);
        if (removed_tables[i].has_index)
            sqlite3_str_appendf(sql, ", 'index %s_run'", names->removed[i]);
    }
    for (unsigned i = 0; i < TABLE_COUNT; i++) {
        const struct schema_table *table = &schema_tables[i];
        const bool is_table = earlier_is_table(i, version);
        if (table->since <= version)
            sqlite3_str_appendf(sql, ", '%s %s'", is_table ? "table" : "view", names->table[i]);
        if (is_table && (table->key == NULL || (version == 1 && i == TABLE_ELECTION)))
            sqlite3_str_appendf(sql, ", 'index %s'", names->index[i]);
    }
    sqlite3_str_appendf(sql, ") AND NOT %s ORDER BY rowid", is_parameter_view);
    sqlite3_free(is_parameter_view);
    return sqlite3_str_finish(sql);
}
