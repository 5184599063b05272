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

/* The view of the versions 4 to 11 is known by the beginning and the length of its text. */
#define FIRST_TEXT_BEGIN                                                                           \
    "CREATE VIEW " PARAMETER_VIEW " AS SELECT run_id, key, text,"                                  \
    " CASE WHEN low = high THEN low END AS value, CASE WHEN high NOT NULL THEN low END AS low,"
#define FIRST_TEXT_LENGTH 2003

/* Splits the column `text` into a number, which is NULL unless it begins with one, and a unit.
 * DuckDB casts only a text without a unit, and its REAL has 32 bits. */
static void write_number(sqlite3_str *sql, const char *text)
{
    sqlite3_str_appendf(
        sql,
        "CASE WHEN ltrim(%s, '-') GLOB '[0-9]*' AND %s NOT LIKE '%%.%%.%%'"
        " AND %s NOT LIKE '--%%' THEN CAST(substr(%s, 1, length(%s)"
        " - length(ltrim(ltrim(%s, '-'), '0123456789.'))) AS DOUBLE) END AS %s_number,"
        " ltrim(ltrim(%s, '-0123456789.')) AS %s_unit",
        text, text, text, text, text, text, text, text, text);
}

/* The number in its base unit; NULL if the unit is unknown. */
static void write_scaled(sqlite3_str *sql, const char *text)
{
    sqlite3_str_appendf(sql, "CASE %s_unit", text);
    for (size_t i = 0; i < sizeof units / sizeof *units; i++)
        sqlite3_str_appendf(sql, " WHEN %Q THEN %s_number %s", units[i].unit, text,
                            units[i].scaling);
    sqlite3_str_appendall(sql, " END");
}

char *parameter_view_sql(void)
{
    sqlite3_str *sql = sqlite3_str_new(NULL);
    sqlite3_str_appendall(
        sql, "CREATE VIEW " PARAMETER_VIEW " AS SELECT run_id, key, text,"
             " CASE WHEN low = high THEN low END AS value,"
             " CASE WHEN high IS NOT NULL THEN low END AS low,"
             " CASE WHEN low IS NOT NULL THEN high END AS high FROM (SELECT run_id, key, text,");
    /* In 150..300ms, the first number has no unit of its own. */
    sqlite3_str_appendall(sql, " CASE WHEN (head GLOB '*[0-9]') = (tail GLOB '*[0-9]') THEN ");
    write_scaled(sql, "head");
    sqlite3_str_appendall(sql, " END AS low, ");
    write_scaled(sql, "tail");
    sqlite3_str_appendall(sql, " AS high FROM (SELECT *, ");
    write_number(sql, "head");
    sqlite3_str_appendall(sql, ", ");
    write_number(sql, "tail");
    sqlite3_str_appendall(sql, " FROM (SELECT *,"
                               " trim(substr(text, 1, instr(text || '..', '..') - 1)) AS head,"
                               " trim(CASE instr(text, '..') WHEN 0 THEN text"
                               " ELSE substr(text, instr(text, '..') + 2) END) AS tail");
    /* DuckDB's json_each() leaves the quotes on a value, but not on a key. So each string passes
     * through a key. The operator ->> would make the file unreadable for SQLite before 3.38. */
    sqlite3_str_appendall(
        sql, " FROM (SELECT run.id AS run_id, p.key AS key,"
             " coalesce(unquoted.key, p.value || '') AS text"
             " FROM run, json_each(run.parameters) AS p,"
             " json_each(CASE WHEN json_quote(p.value) LIKE '\"%'"
             " THEN '{' || json_quote(p.value) || ':0}' ELSE '0' END) AS unquoted))))");
    return sqlite3_str_finish(sql);
}

char *parameter_view_condition_sql(void)
{
    char *view = parameter_view_sql();
    char *condition = sqlite3_mprintf("(sql = %Q OR (instr(sql, %Q) = 1 AND length(sql) = %d))",
                                      view, FIRST_TEXT_BEGIN, FIRST_TEXT_LENGTH);
    sqlite3_free(view);
    return condition;
}
