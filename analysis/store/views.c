#include "analysis/store/views.h"

#include <string.h>

#include "analysis/store/election_view.h"
#include "analysis/store/parameter_view.h"
#include "sim/observe/metric_aliases.h"

static const struct schema_column election_columns[] = {
    {"run_id", COLUMN_INTEGER, .about = "`id` of the run"},
    {"scenario", COLUMN_TEXT, .about = "as in `run`"},
    {"system", COLUMN_TEXT, .about = "as in `run`"},
    {"algorithm", COLUMN_TEXT, .about = "as in `run`"},
    {"variant", COLUMN_TEXT, .about = "as in `run`"},
    {"seed", COLUMN_INTEGER, .about = "as in `run`"},
    {"nodes", COLUMN_INTEGER, .about = "as in `run`"},
    {"parameters", COLUMN_TEXT, .about = "as in `run`"},
    {"run_outcome", COLUMN_TEXT, .about = "`outcome` of the run"},
    {"number", COLUMN_INTEGER, .about = "as in `election`"},
    {"trigger", COLUMN_TEXT, .about = "as in `election`"},
    {"cause", COLUMN_TEXT, .about = "as in `election`"},
    {"fault", COLUMN_TEXT, .about = "`kind` of the fault behind the election, or NULL"},
    {"outcome", COLUMN_TEXT, .about = "as in `election`"},
    {"previous_leader", COLUMN_TEXT, .about = "as in `election`"},
    {"winner", COLUMN_TEXT, .about = "as in `election`"},
    {"term", COLUMN_INTEGER, .about = "as in `election`"},
    {"rounds", COLUMN_INTEGER, .about = "as in `election`"},
    {"candidates", COLUMN_INTEGER, .about = "as in `election`"},
    {"messages", COLUMN_INTEGER, .about = "as in `election`"},
    {"vacant_ms", COLUMN_REAL, .about = "`vacant_ns` of the election"},
    {"started_ms", COLUMN_REAL, .about = "`started_ns` of the election"},
    {"decided_ms", COLUMN_REAL, .about = "`decided_ns` of the election"},
    {"recognized_ms", COLUMN_REAL, .about = "`recognized_ns` of the election"},
    {"detection_ms", COLUMN_REAL,
     .about = "from the loss of the leader to the first candidacy, or NULL"},
    {"election_ms", COLUMN_REAL, .about = "from the first candidacy to the win, or NULL"},
    {"failover_ms", COLUMN_REAL, .about = "from the loss of the leader to the win, or NULL"},
    {"run_end_ms", COLUMN_REAL, .about = "`duration_ns` of the run"},
};

static const struct schema_column metric_columns[] = {
    {"run_id", COLUMN_INTEGER, .about = "`id` of the run"},
    {"name", COLUMN_TEXT, .about = "as in `metric`, or with `.median` for `.p50`"},
    {"value", COLUMN_REAL, .about = "as in `metric`"},
};

static const struct schema_column parameter_columns[] = {
    {"run_id", COLUMN_INTEGER, .about = "`id` of the run"},
    {"key", COLUMN_TEXT, .about = "as in `run.parameters`"},
    {"text", COLUMN_TEXT, .about = "its value there"},
    {"value", COLUMN_REAL,
     .about = "as a number in the base unit, s or 1; NULL for a range or another text"},
    {"low", COLUMN_REAL, .about = "lower end of a range, or `value`"},
    {"high", COLUMN_REAL, .about = "upper end of a range, or `value`"},
};

#define COLUMNS(all) .columns = (all), .column_count = sizeof(all) / sizeof *(all)

const struct schema_table schema_views[VIEW_COUNT] = {
    {ELECTION_VIEW, "a view of each election with its run; times are in milliseconds",
     COLUMNS(election_columns)},
    {METRIC_VIEW, "a view of `metric`, in which each `.p50` also has a row as `.median`",
     COLUMNS(metric_columns)},
    {PARAMETER_VIEW, "a view of `run.parameters`, with the settings as numbers",
     COLUMNS(parameter_columns)},
};

/* With its trigger, the view takes rows as the tables do. The trigger has no INSERT with a SELECT
 * from the same table, because SQLite would open a temporary table for each run. */
void views_write_origin(sqlite3_str *sql, const char *name)
{
    sqlite3_str_appendf(
        sql,
        "CREATE VIEW %s AS SELECT run_id, build, settings, inputs FROM origin_of_run CROSS JOIN "
        "origin_text WHERE origin_text.id = text_id;CREATE TRIGGER origin_insert INSTEAD OF INSERT "
        "ON "
        "%s BEGIN INSERT INTO origin_text (build, settings, inputs) VALUES (NEW.build, "
        "NEW.settings, NEW.inputs) ON CONFLICT DO NOTHING; INSERT INTO origin_of_run (run_id, "
        "text_id) VALUES (NEW.run_id, (SELECT id FROM origin_text WHERE (build, settings, inputs) "
        "= (NEW.build, NEW.settings, NEW.inputs))); END;",
        name, name);
}

static void write_metric_view(sqlite3_str *sql)
{
    const char *alias;
    sqlite3_str_appendall(sql, "CREATE VIEW IF NOT EXISTS " METRIC_VIEW
                               " AS SELECT run_id, name, value FROM metric");
    for (uint32_t i = metric_count(); (alias = metric_typed_name(i)) != NULL; i++)
        sqlite3_str_appendf(sql, " UNION ALL SELECT run_id, %Q, value FROM metric WHERE name = %Q",
                            alias, metric_infos[metric_find(alias, strlen(alias))].name);
    sqlite3_str_appendall(sql, ";");
}

void views_write(sqlite3_str *sql, const struct names *names)
{
    char *elections = election_view_sql(names), *parameters = parameter_view_sql();
    views_write_origin(sql, names->table[TABLE_ORIGIN]);
    sqlite3_str_appendf(sql, "%s;", elections);
    if (!names->is_parameter_view_taken)
        sqlite3_str_appendf(sql, "%s;", parameters);
    write_metric_view(sql);
    sqlite3_free(elections);
    sqlite3_free(parameters);
}

char *views_sql(const struct names *names)
{
    sqlite3_str *sql = sqlite3_str_new(NULL);
    views_write(sql, names);
    return sqlite3_str_finish(sql);
}
