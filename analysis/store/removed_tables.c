#include "analysis/store/removed_tables.h"

#include <sqlite3.h>
#include <string.h>

#include "analysis/store/names.h"
#include "sim/assert.h"

/* Places in removed_tables[]. */
enum { RUN_END, NOTE, SCENARIO, INVARIANTS, LAST_OUTAGE, TAIL, DRAWN, SOMETIMES };

const struct removed_table removed_tables[REMOVED_TABLE_COUNT] = {
    [RUN_END] = {"conclave_run_end", 7, 12, .column_count = "2"},
    [NOTE] = {"conclave_configuration_note", 9, 12, .column_count = "2"},
    [SCENARIO] = {"conclave_scenario", 10, 12, .column_count = "6"},
    [INVARIANTS] = {"conclave_invariants", 10, 12, .column_count = "5"},
    [LAST_OUTAGE] = {"conclave_last_outage", 10, 12, .column_count = "2"},
    [TAIL] = {"conclave_tail", 11, 12, .column_count = "8"},
    [DRAWN] = {"conclave_drawn", 10, 12, .column_count = "2"},
    [SOMETIMES] = {"conclave_sometimes", 10, 12, .column_count = "2", .has_index = true},
    /* The public views of version 2 show all data of these. */
    {"name", 2, 2, .column_count = "2"},
    {"scenario_file", 2, 2, .column_count = "3"},
    {"build", 2, 2, .column_count = "3"},
    {"configuration", 2, 2, .column_count = "10"},
    {"run_row", 2, 2, .column_count = "18"},
    {"election_row", 2, 2, .column_count = "14"},
    {"outage_row", 2, 2, .column_count = "5"},
    {"expectation_row", 2, 2, .column_count = "4"},
    {"metric_column", 2, 2, .column_count = "3"},
    {"metric_row", 2, 2, .column_count = "(SELECT count(*) + 1 FROM metric_column)"},
};

static const struct moved_column {
    enum table_id table;
    const char *name;
    unsigned from;     /* a removed table with at most one row for each run */
    const char *value; /* SQL, in a query of `from`; NULL: see write_marks() */
} moved_columns[] = {
    {TABLE_RUN, "drawn", SCENARIO, NULL},
    {TABLE_EXPECTATION, "sometimes", SCENARIO, NULL},
    {TABLE_SUMMARY, "has_periods", RUN_END, "1"},
    {TABLE_SUMMARY, "end_vacant_ns", RUN_END, "vacant_ns"},
    {TABLE_SUMMARY, "settle_ns", SCENARIO, "settle_ns"},
    {TABLE_SUMMARY, "timeout_ns", SCENARIO, "timeout_ns"},
    {TABLE_SUMMARY, "write_interval_ns", SCENARIO, "write_interval_ns"},
    {TABLE_SUMMARY, "constant_metrics", SCENARIO, "constant_metrics"},
    {TABLE_SUMMARY, "drawn_faults", SCENARIO, "drawn_faults"},
    {TABLE_SUMMARY, "invariants_in_force", INVARIANTS, "in_force"},
    {TABLE_SUMMARY, "invariants_excused", INVARIANTS, "excused"},
    {TABLE_SUMMARY, "invariants_violated", INVARIANTS, "violated"},
    {TABLE_SUMMARY, "broken_assumptions", INVARIANTS, "assumptions"},
    {TABLE_SUMMARY, "last_outage_whole_ns", LAST_OUTAGE, "whole_ns"},
    {TABLE_SUMMARY, "configuration_note", NOTE, "text"},
    {TABLE_SUMMARY, "tail_recovers", TAIL, "recovers"},
    {TABLE_SUMMARY, "tail_cuts_goals", TAIL, "cuts_goals"},
    {TABLE_SUMMARY, "tail_broken", TAIL, "broken"},
    {TABLE_SUMMARY, "tail_needed_ns", TAIL, "needed_ns"},
    {TABLE_SUMMARY, "tail_late_entry", TAIL, "late_entry"},
    {TABLE_SUMMARY, "tail_late_ns", TAIL, "late_ns"},
    {TABLE_SUMMARY, "tail_unsettled_ns", TAIL, "unsettled_ns"},
};
#define MOVED_COLUMN_COUNT (sizeof moved_columns / sizeof *moved_columns)

bool removed_table_exists(unsigned removed, int version)
{
    return removed_tables[removed].since <= version && version <= removed_tables[removed].until;
}

static const struct moved_column *find(enum table_id id, const char *column)
{
    for (const struct moved_column *m = moved_columns; m < moved_columns + MOVED_COLUMN_COUNT; m++)
        if (m->table == id && strcmp(m->name, column) == 0)
            return m;
    return NULL;
}

bool removed_has_column(enum table_id id, const char *column, int version)
{
    const struct moved_column *m = find(id, column);
    return m != NULL && removed_table_exists(m->from, version);
}

/* Two tables only marked keys and expectations. No mark means "no" only for a run that has a row in
 * SCENARIO, because earlier runs in the same file recorded neither. */
static void write_marks(sqlite3_str *sql, enum table_id id, const struct names *names)
{
    if (id == TABLE_RUN)
        sqlite3_str_appendf(sql,
                            "(SELECT json_group_array(key) FROM main.%s WHERE run_id = run.id)",
                            names->removed[DRAWN]);
    else
        sqlite3_str_appendf(sql,
                            "EXISTS (SELECT 1 FROM main.%s WHERE run_id = expectation.run_id"
                            " AND text = expectation.text)",
                            names->removed[SOMETIMES]);
}

void removed_write_value(struct sqlite3_str *sql, enum table_id id, const char *column,
                         const struct names *names)
{
    const struct moved_column *m = find(id, column);
    sim_assert(m != NULL);
    sqlite3_str_appendall(sql, "(SELECT ");
    if (m->value != NULL)
        sqlite3_str_appendall(sql, m->value);
    else
        write_marks(sql, id, names);
    sqlite3_str_appendf(sql, " FROM main.%s WHERE run_id = %s.%s)", names->removed[m->from],
                        names->table[id], schema_tables[id].columns[0].name);
}

static void write_update(sqlite3_str *sql, enum table_id id, int version, const struct names *names)
{
    bool is_first = true;
    for (const struct moved_column *m = moved_columns; m < moved_columns + MOVED_COLUMN_COUNT;
         m++) {
        if (m->table != id || !removed_table_exists(m->from, version))
            continue;
        if (is_first)
            sqlite3_str_appendf(sql, "UPDATE %s SET ", names->table[id]);
        sqlite3_str_appendf(sql, "%s%s%s = ", is_first ? "" : ", ",
                            names_prefix_of(names, id, m->name), m->name);
        removed_write_value(sql, id, m->name, names);
        is_first = false;
    }
    sqlite3_str_appendall(sql, ";");
}

char *removed_move_sql(int version, const struct names *names)
{
    sqlite3_str *sql = sqlite3_str_new(NULL);
    /* A user can have deleted the summary of a run, and kept its other rows. */
    for (unsigned from = RUN_END; from <= TAIL; from++)
        if (removed_table_exists(from, version))
            sqlite3_str_appendf(sql,
                                "INSERT INTO %s (run_id) SELECT run_id FROM %s"
                                " EXCEPT SELECT run_id FROM %s;",
                                names->table[TABLE_SUMMARY], names->removed[from],
                                names->table[TABLE_SUMMARY]);
    for (unsigned id = 0; id < TABLE_COUNT; id++)
        write_update(sql, id, version, names);
    return sqlite3_str_finish(sql);
}
