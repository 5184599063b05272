#include "analysis/store/parameter_view.h"

#include <sqlite3.h>
#include <stddef.h>

/* A division gives the number that a user types: 5 / 100.0 equals 0.05. */
static const struct {
    const char *unit, *scaling;
} units[] = {
    {"", "* 1"},     {"x", "* 1"},    {"%", "/ 1e2"},  {"ppm", "/ 1e6"}, {"ppb", "/ 1e9"},
    {"ns", "/ 1e9"}, {"us", "/ 1e6"}, {"µs", "/ 1e6"}, {"ms", "/ 1e3"},  {"s", "* 1"},
    {"sec", "* 1"},  {"m", "* 60"},   {"min", "* 60"}, {"h", "* 3600"},  {"d", "* 86400"},
};

/* The number in the column `text`, in its base unit; NULL unless it is digits with a known unit. */
static void write_number(sqlite3_str *sql, const char *text)
{
    sqlite3_str_appendf(sql,
                        "CASE WHEN ltrim(%s, '-') GLOB '[0-9]*' AND %s NOT GLOB '*.*.*' THEN"
                        " CASE ltrim(ltrim(%s, '-0123456789.'))",
                        text, text, text);
    for (size_t i = 0; i < sizeof units / sizeof *units; i++)
        sqlite3_str_appendf(sql, " WHEN %Q THEN CAST(%s AS REAL) %s", units[i].unit, text,
                            units[i].scaling);
    sqlite3_str_appendall(sql, " END END");
}

char *parameter_view_sql(void)
{
    sqlite3_str *sql = sqlite3_str_new(NULL);
    sqlite3_str_appendall(
        sql, "CREATE VIEW " PARAMETER_VIEW " AS SELECT run_id, key, text,"
             " CASE WHEN low = high THEN low END AS value,"
             " CASE WHEN high NOT NULL THEN low END AS low,"
             " CASE WHEN low NOT NULL THEN high END AS high FROM (SELECT run_id, key, text,");
    /* In 150..300ms, the first number has no unit of its own. */
    sqlite3_str_appendall(sql, " CASE WHEN (head GLOB '*[0-9]') = (tail GLOB '*[0-9]') THEN ");
    write_number(sql, "head");
    sqlite3_str_appendall(sql, " END AS low, ");
    write_number(sql, "tail");
    sqlite3_str_appendall(sql,
                          " AS high FROM (SELECT run.id AS run_id, p.key AS key, p.value AS text,"
                          " trim(substr(p.value, 1, instr(p.value || '..', '..') - 1)) AS head,"
                          " trim(CASE instr(p.value, '..') WHEN 0 THEN p.value"
                          " ELSE substr(p.value, instr(p.value, '..') + 2) END) AS tail"
                          " FROM run, json_each(run.parameters) AS p))");
    return sqlite3_str_finish(sql);
}
