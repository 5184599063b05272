#include "analysis/store/views.h"

#include <string.h>

#include "analysis/store/election_view.h"
#include "analysis/store/parameter_view.h"
#include "sim/observe/metric_aliases.h"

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
