#include "analysis/store/convert.h"

#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/store/earlier.h"
#include "analysis/store/earlier_metrics.h"
#include "analysis/store/parameter_view.h"
#include "analysis/store/path.h"
#include "analysis/store/views.h"

#define NEW_TABLE "conclave_converted" /* a table's name while the old one still exists */

/* The result of a query with two columns: a subject for messages, such as "view `mine`", and a
 * text. It is in memory, because SQLite drops no table while a query runs. */
struct list {
    char **cells;
    int count;
};

struct conversion {
    sqlite3 *db;
    int version;
    const char *path;
    struct failure *failure;
    struct names names;
    char *additions;    /* earlier_additions_sql() */
    char *view_columns; /* of the user's views: each name stands between two blanks */
};

static const char *subject_at(const struct list *list, int i)
{
    return list->cells[2 * i + 2];
}

static char *text_at(const struct list *list, int i)
{
    return list->cells[2 * i + 3];
}

static bool refuse(const struct conversion *c, const char *subject, const char *reason)
{
    return failure_set_user(c->failure,
                            "%s: is from an earlier version of Conclave, and a conversion cannot "
                            "keep the %s: %s. The file is unchanged, and commands can still read "
                            "it. Remove this obstacle, or give --db another file",
                            c->path, subject, reason);
}

/* Tells an obstacle in the file from a failure of the machine. */
static bool check(const struct conversion *c, int code, const char *subject)
{
    if (code == SQLITE_CONSTRAINT
        && sqlite3_extended_errcode(c->db) == SQLITE_CONSTRAINT_PRIMARYKEY)
        return refuse(c, subject, "a run has two rows with the same number or name");
    if (code == SQLITE_ERROR || code == SQLITE_CONSTRAINT)
        return refuse(c, subject, path_error_text(c->db));
    return code == SQLITE_OK
           || failure_set(c->failure, "%s: converting it: %s", c->path, sqlite3_errstr(code));
}

/* This function and the next two free `sql`. */
static bool execute(const struct conversion *c, const char *subject, char *sql)
{
    int code = sqlite3_exec(c->db, sql, NULL, NULL, NULL);
    sqlite3_free(sql);
    return check(c, code, subject);
}

static bool read_list(const struct conversion *c, struct list *list, char *sql)
{
    int code = sqlite3_get_table(c->db, sql, &list->cells, &list->count, NULL, NULL);
    sqlite3_free(sql);
    return check(c, code, "schema");
}

/* The query selects obstacles, each with its reason. */
static bool refuse_any(const struct conversion *c, char *sql)
{
    struct list found = {0};
    bool good = read_list(c, &found, sql)
                && (found.count == 0 || refuse(c, subject_at(&found, 0), text_at(&found, 0)));
    sqlite3_free_table(found.cells);
    return good;
}

/* ---- Obstacles that SQLite would not notice -------------------------------------------------- */

#define SUBJECT "type || ' `' || name || '`'"

static bool check_first_version(const struct conversion *c)
{
    bool good = true;
    for (unsigned i = 0; good && i < TABLE_COUNT; i++)
        if (earlier_is_table(i, c->version))
            good = refuse_any(
                c, sqlite3_mprintf("SELECT " SUBJECT ", 'its original columns were changed'"
                                   " FROM sqlite_schema WHERE type <> 'trigger' AND name LIKE %Q"
                                   " AND sql <> '%q)' AND sql NOT GLOB '%q,*)'",
                                   schema_tables[i].name, earlier_definition(i),
                                   earlier_definition(i)));
    return good;
}

/* Whether a quoted text in `sql`, as a name or as a pattern, selects only the old name. */
static bool selects_old_name(const char *sql, const struct renamed_metric *m)
{
    bool selects = false;
    const char *end = sql;
    for (const char *quote; !selects && (quote = strpbrk(end, "'\"")) != NULL; end++) {
        if ((end = strchr(quote + 1, *quote)) == NULL)
            break;
        char *text = sqlite3_mprintf("%.*s", (int) (end - quote - 1), quote + 1);
        selects
            = (sqlite3_strlike(text, m->before, 0) == 0 && sqlite3_strlike(text, m->now, 0) != 0)
              || (sqlite3_strglob(text, m->before) == 0 && sqlite3_strglob(text, m->now) != 0);
        sqlite3_free(text);
    }
    return selects;
}

/* Such a view would silently lose its rows. */
static bool check_metric_names(const struct conversion *c)
{
    const struct renamed_metric *m;
    struct list code = {0};
    bool good = read_list(
        c, &code,
        sqlite3_mprintf("SELECT " SUBJECT ", sql FROM (%s) WHERE type <> 'table'", c->additions));
    for (int i = 0; good && i < code.count; i++)
        for (unsigned n = 0; good && (m = earlier_metric_at(c->version, n)) != NULL; n++)
            if (selects_old_name(text_at(&code, i), m))
                good = refuse(c, subject_at(&code, i),
                              phrase_format("it uses the metric %s, which is now called %s",
                                            m->before, m->now)
                                  .text);
    sqlite3_free_table(code.cells);
    return good;
}

static bool check_column_count(const struct conversion *c, const char *table, const char *count)
{
    return refuse_any(c, sqlite3_mprintf("SELECT 'column `%q.' || name || '`',"
                                         " 'the new schema has no place for it'"
                                         " FROM pragma_table_xinfo(%Q) WHERE cid >= %s",
                                         table, table, count));
}

/* SQLite would drop the user's columns, indexes and triggers together with such a table. */
static bool check_removed_tables(const struct conversion *c)
{
    static const char dependents[]
        = "SELECT " SUBJECT ", 'it refers to `%q`, which the new schema does not have'"
          " FROM (%s) AS added WHERE lower(tbl_name) = %Q OR %Q IN"
          " (SELECT lower(\"table\") FROM pragma_foreign_key_list(added.name))";
    bool good = true;
    for (unsigned i = 0; good && i < REMOVED_TABLE_COUNT; i++) {
        const char *name = c->names.removed[i];
        if (removed_table_exists(i, c->version))
            good = check_column_count(c, name, removed_tables[i].column_count)
                   && refuse_any(c, sqlite3_mprintf(dependents, name, c->additions, name, name));
    }
    return good;
}

static bool check_compact_version(const struct conversion *c)
{
    bool good = true;
    for (unsigned i = 0; good && i < TABLE_COUNT; i++) {
        char count[16];
        sqlite3_snprintf(sizeof count, count, "%u", earlier_column_count(i, c->version));
        good = schema_tables[i].since > c->version
               || check_column_count(c, schema_tables[i].name, count);
    }
    return good;
}

static bool check_name(const struct conversion *c, const char *before, const char *name,
                       const char *after)
{
    return refuse_any(c, sqlite3_mprintf("SELECT " SUBJECT ", 'the new schema needs this name'"
                                         " FROM (%s) WHERE type <> 'trigger'"
                                         " AND lower(name) = '%q%q%q'",
                                         c->additions, before, name, after));
}

/* After the conversion, a name with the prefix would count as ours (names.h). */
static bool check_names(const struct conversion *c)
{
    bool good = true;
    for (const struct schema_table *t = schema_tables; good && t < schema_tables + TABLE_COUNT; t++)
        good = t->since < NAMES_YIELD_SINCE ? check_name(c, "", t->name, "")
                                            : check_name(c, NAMES_PREFIX, t->name, "")
                                                  && check_name(c, NAMES_PREFIX, t->name, "_run");
    return good;
}

/* ---- The user's views, indexes and triggers -------------------------------------------------- */

static int compile(const struct conversion *c, const char *sql)
{
    sqlite3_stmt *statement = NULL;
    int code = sqlite3_prepare_v2(c->db, sql, -1, &statement, NULL);
    (void) sqlite3_finalize(statement);
    return code;
}

/* SQLite checks a view or a trigger only when it compiles a statement that uses it. Lists such
 * statements, and empties those that fail already. They are never executed. */
static bool read_uses(const struct conversion *c, struct list *uses)
{
    static const char sql[]
        = "WITH added AS (%s), watched AS (SELECT tbl_name AS t,"
          " 'trigger `' || group_concat(name, '` or `') || '`' AS subject"
          " FROM added WHERE type = 'trigger' GROUP BY tbl_name)"
          " SELECT " SUBJECT ", printf('SELECT * FROM \"%%w\"', name) FROM added"
          " WHERE type = 'view'"
          " UNION ALL SELECT subject, printf('DELETE FROM \"%%w\"', t) FROM watched"
          " UNION ALL SELECT subject, printf('INSERT INTO \"%%w\" DEFAULT VALUES', t) FROM watched"
          " UNION ALL SELECT subject, printf('UPDATE \"%%w\" SET \"%%w\" = 0', t, name)"
          " FROM watched, pragma_table_info(t)";
    bool good = read_list(c, uses, sqlite3_mprintf(sql, c->additions));
    for (int i = 0; good && i < uses->count; i++) {
        int code = compile(c, text_at(uses, i));
        if (code == SQLITE_ERROR)
            *text_at(uses, i) = '\0';
        else
            good = check(c, code, subject_at(uses, i));
    }
    return good;
}

/* The indexes and triggers that SQLite drops together with the old tables. */
static bool read_attached(const struct conversion *c, struct list *attached)
{
    return read_list(c, attached,
                     sqlite3_mprintf("WITH added AS (%s) SELECT " SUBJECT ", sql FROM added"
                                     " WHERE lower(tbl_name) NOT IN (SELECT lower(name) FROM added"
                                     " WHERE type IN ('table', 'view'))",
                                     c->additions));
}

/* Free the result with sqlite3_free(). */
static char *read_view_columns(const struct conversion *c, const struct list *uses)
{
    sqlite3_str *names = sqlite3_str_new(NULL);
    sqlite3_str_appendall(names, " ");
    for (int i = 0; i < uses->count; i++) {
        sqlite3_stmt *statement = NULL;
        (void) sqlite3_prepare_v2(c->db, text_at(uses, i), -1, &statement, NULL);
        for (int k = 0; k < sqlite3_column_count(statement); k++)
            sqlite3_str_appendf(names, "%s ", sqlite3_column_name(statement, k));
        (void) sqlite3_finalize(statement);
    }
    return sqlite3_str_finish(names);
}

/* Executes only the first statement of a text that comes from the file, as SQLite does when it
 * reads a schema. */
static bool define(const struct conversion *c, const char *subject, const char *sql)
{
    sqlite3_stmt *statement = NULL;
    int code = sqlite3_prepare_v2(c->db, sql, -1, &statement, NULL);
    if (code == SQLITE_OK) {
        (void) sqlite3_step(statement);
        code = sqlite3_finalize(statement);
    }
    return check(c, code, subject);
}

/* ---- The tables ------------------------------------------------------------------------------ */

/* `more` names further columns, each after a comma. */
static bool copy_rows(const struct conversion *c, enum table_id id, const char *subject,
                      const char *more)
{
    const char *run = schema_tables[id].columns[0].name;
    const unsigned count = schema_base_column_count(id);
    char *columns = schema_columns_sql(id, count, &c->names),
         *select = earlier_select_sql(id, count, c->version, &c->names, more);
    char *sql = sqlite3_mprintf("INSERT OR FAIL INTO " NEW_TABLE " (%s%s) %s"
                                " WHERE +%s IN (SELECT id FROM main.run) ORDER BY %s",
                                columns, more, select, run,
                                earlier_is_table(id, c->version) ? "_rowid_" : run);
    sqlite3_free(columns);
    sqlite3_free(select);
    return execute(c, subject, sql);
}

/* ALTER TABLE appends a user's column to the table's definition. Taking this text keeps the
 * column's default, collation and constraints. pragma_table_info() omits generated columns. */
static bool copy_with_users_columns(const struct conversion *c, enum table_id id,
                                    const char *subject)
{
    static const char sql[]
        = "SELECT %Q || ifnull((SELECT group_concat(printf(', \"%%w\"', name), '')"
          " FROM pragma_table_info(%Q) WHERE cid >= %u), ''),"
          " substr(substr(sql, 1, length(sql) - 1), length(%Q) + 1)"
          " FROM sqlite_schema WHERE type = 'table' AND name = %Q";
    const char *name = schema_tables[id].name;
    struct list more = {0}; /* the names of the columns, and their definitions */
    bool good = read_list(c, &more,
                          sqlite3_mprintf(sql, id == TABLE_RUN ? "" : ", _rowid_", name,
                                          earlier_column_count(id, c->version),
                                          earlier_definition(id), name));
    if (good && more.count == 0) {
        good = refuse(c, subject, "it is missing");
    } else if (good) {
        char *table = schema_table_sql(id, NEW_TABLE, text_at(&more, 0));
        good = define(c, subject, table) && copy_rows(c, id, subject, subject_at(&more, 0));
        sqlite3_free(table);
    }
    sqlite3_free_table(more.cells);
    return good;
}

static bool replace_table(const struct conversion *c, enum table_id id)
{
    const char *name = c->names.table[id];
    const bool was_table = earlier_is_table(id, c->version);
    char subject[64];
    sqlite3_snprintf(sizeof subject, subject, "table `%s`", name);
    bool good = was_table ? copy_with_users_columns(c, id, subject)
                          : execute(c, subject, schema_table_sql(id, NEW_TABLE, ""))
                                && copy_rows(c, id, subject, "");
    if (good && schema_tables[id].since <= c->version)
        good = execute(c, subject,
                       sqlite3_mprintf("DROP %s %s", was_table ? "TABLE" : "VIEW", name));
    if (id == TABLE_ORIGIN) /* SQLite cannot rename a view */
        return good && execute(c, subject, sqlite3_mprintf("DROP VIEW " NEW_TABLE))
               && execute(c, subject, schema_table_sql(id, name, ""));
    return good
           && execute(c, subject, sqlite3_mprintf("ALTER TABLE " NEW_TABLE " RENAME TO %s", name));
}

static bool drop_removed_tables(const struct conversion *c)
{
    bool good = true;
    for (unsigned i = 0; good && i < REMOVED_TABLE_COUNT; i++)
        if (removed_table_exists(i, c->version))
            good = execute(c, "schema", sqlite3_mprintf("DROP TABLE %s", c->names.removed[i]));
    return good;
}

static bool replace_tables(const struct conversion *c)
{
    /* Otherwise RENAME refuses, because the user's views name a table that was just dropped. */
    bool good = execute(c, "schema", sqlite3_mprintf("PRAGMA legacy_alter_table = ON"))
                && execute(c, "schema", schema_private_sql(c->version));
    for (unsigned i = 0; good && i < TABLE_COUNT; i++)
        good = replace_table(c, i);
    return good && execute(c, "schema", schema_finish_sql(0, &c->names));
}

/* The versions after the compact one have their tables in today's form, except for new columns. */
static bool add_tables(const struct conversion *c)
{
    bool good = execute(c, "schema", sqlite3_mprintf("DROP TRIGGER IF EXISTS run_delete"));
    for (unsigned i = 0; good && i < TABLE_COUNT; i++)
        if (schema_tables[i].since > c->version)
            good = execute(c, "schema", schema_table_sql(i, c->names.table[i], ""));
    return good && execute(c, "schema", schema_finish_sql(c->version, &c->names));
}

static bool check_uses(const struct conversion *c, const struct list *uses)
{
    bool good = true;
    for (int i = 0; good && i < uses->count; i++)
        good = check(c, compile(c, text_at(uses, i)), subject_at(uses, i));
    return good;
}

/* The ends of a GLOB pattern for a word that does not begin a string literal. */
#define BEFORE_WORD "'*[^a-z0-9_'']"
#define AFTER_WORD "[^a-z0-9_]*'"

/* A new column can hide an alias, capture a name of an outer query, or enter a natural join. This
 * selects each view and trigger that has the column's name, also through `*`, or the word NATURAL.
 * Any of them may name the table, because one view can read it through another. */
static char *affected_sql(const struct conversion *c, enum table_id id, const char *column)
{
    /* The objects that the conversion of version 1 has just made look like additions. */
    static const char sql[]
        = "WITH code AS (SELECT *, lower(sql) || ' ' AS words FROM (%s)"
          " WHERE type IN ('view', 'trigger')"
          " AND name NOT IN ('run_delete', 'origin', 'origin_insert'))"
          " SELECT " SUBJECT ", 'the new column `%q.%q` could change its meaning' FROM code"
          " WHERE (words GLOB " BEFORE_WORD "%q" AFTER_WORD " OR words GLOB " BEFORE_WORD
          "natural" AFTER_WORD " OR instr(words, '*') AND instr(lower(%Q), ' %q '))"
          " AND EXISTS (SELECT 1 FROM code WHERE words GLOB " BEFORE_WORD "%q" AFTER_WORD ")";
    const char *table = c->names.table[id];
    return sqlite3_mprintf(sql, c->additions, table, column, column, c->view_columns, column,
                           table);
}

/* The columns of version 2 have no fallback name. */
static bool check_base_columns(const struct conversion *c, enum table_id id)
{
    const struct schema_column *columns = schema_tables[id].columns;
    bool good = true;
    for (unsigned k = 0; good && k < schema_base_column_count(id); k++)
        if (columns[k].since > c->version)
            good = refuse_any(c, affected_sql(c, id, columns[k].name));
    return good;
}

static bool rebuild(const struct conversion *c)
{
    struct list attached = {0};
    bool good
        = (c->version == STORE_VERSION_COMPACT ? check_compact_version(c) : check_first_version(c))
          && read_attached(c, &attached) && replace_tables(c);
    for (int i = 0; good && i < attached.count; i++)
        good = define(c, subject_at(&attached, i), text_at(&attached, i));
    sqlite3_free_table(attached.cells);
    for (unsigned id = 0; good && id < TABLE_COUNT; id++)
        good = check_base_columns(c, id);
    return good;
}

/* ---- The columns that are appended ----------------------------------------------------------- */

/* No two tables get the same fallback name, because a natural join would compare these columns. */
static enum column_naming fallback_of(const struct names *names, const char *name)
{
    for (unsigned id = 0; id < TABLE_COUNT; id++)
        for (unsigned i = 0; i < schema_tables[id].column_count; i++)
            if (names->column[id][i] == COLUMN_PREFIXED
                && strcmp(schema_tables[id].columns[i].name, name) == 0)
                return COLUMN_QUALIFIED;
    return COLUMN_PREFIXED;
}

/* The column gets its usual name, unless the user has a column of this name, or the name could
 * change one of the user's views or triggers. */
static bool add_column(struct conversion *c, enum table_id id, unsigned place)
{
    const struct schema_column *column = &schema_tables[id].columns[place];
    const char *table = c->names.table[id], *name = column->name;
    if (!refuse_any(c, sqlite3_mprintf("SELECT 'column `%q.' || name || '`', 'the new schema needs"
                                       " this name' FROM pragma_table_xinfo(%Q, 'main')"
                                       " WHERE lower(name) IN ('" NAMES_PREFIX "%q', '%q%q')",
                                       table, table, name, c->names.qualified_prefix[id], name)))
        return false;
    struct list rivals = {0};
    const bool good = read_list(c, &rivals,
                                sqlite3_mprintf("%z UNION ALL SELECT name, '' FROM"
                                                " pragma_table_xinfo(%Q, 'main')"
                                                " WHERE lower(name) = %Q",
                                                affected_sql(c, id, name), table, name));
    sqlite3_free_table(rivals.cells);
    c->names.column[id][place] = rivals.count > 0 ? fallback_of(&c->names, name) : COLUMN_USUAL;
    return good
           && execute(c, "schema",
                      sqlite3_mprintf("ALTER TABLE %s ADD COLUMN %s%s %s", table,
                                      names_column_prefix(&c->names, id, place), name,
                                      column_type_names[column->type]));
}

static bool add_columns(struct conversion *c)
{
    bool good = true;
    for (unsigned id = 0; id < TABLE_COUNT; id++)
        for (unsigned i = schema_base_column_count(id); good && i < schema_tables[id].column_count;
             i++)
            good = schema_tables[id].columns[i].since <= c->version || add_column(c, id, i);
    return good;
}

/* ---- The rows that change -------------------------------------------------------------------- */

/* Frees `sql`. */
static bool execute_without_triggers(const struct conversion *c, const char *subject, char *sql)
{
    (void) sqlite3_db_config(c->db, SQLITE_DBCONFIG_ENABLE_TRIGGER, 0, NULL);
    const bool good = execute(c, subject, sql);
    (void) sqlite3_db_config(c->db, SQLITE_DBCONFIG_ENABLE_TRIGGER, 1, NULL);
    return good;
}

static bool rename_metrics(const struct conversion *c)
{
    const struct renamed_metric *m;
    bool good = true;
    for (unsigned n = 0; good && (m = earlier_metric_at(c->version, n)) != NULL; n++)
        good = execute_without_triggers(
            c, "table `metric`",
            sqlite3_mprintf("UPDATE metric SET name = %Q WHERE run_id IN (SELECT id FROM run)"
                            " AND name = %Q",
                            m->now, m->before));
    return good;
}

static bool move_columns(const struct conversion *c)
{
    return execute_without_triggers(c, "schema", removed_move_sql(c->version, &c->names))
           && drop_removed_tables(c);
}

/* ---- Our views ------------------------------------------------------------------------------- */

static bool drop_views(struct conversion *c, const struct list *views)
{
    bool good = true;
    for (int i = 0; good && i < views->count; i++) {
        good = execute(c, subject_at(views, i),
                       sqlite3_mprintf("DROP VIEW \"%w\"", text_at(views, i)));
        if (strcmp(text_at(views, i), PARAMETER_VIEW) == 0)
            c->names.is_parameter_view_taken = false;
    }
    return good;
}

/* Gives all views today's definition. SQLite drops the user's triggers together with a view. */
static bool rebuild_views(struct conversion *c)
{
    char *ours = sqlite3_mprintf("SELECT name FROM main.sqlite_schema WHERE type = 'view' AND"
                                 " (name = 'origin' OR name NOT IN (SELECT name FROM (%s)"
                                 " WHERE type = 'view'))",
                                 c->additions);
    struct list views = {0}, triggers = {0};
    bool good = read_list(c, &views,
                          sqlite3_mprintf("SELECT 'view `' || name || '`', name FROM (%s)", ours))
                && read_list(c, &triggers,
                             sqlite3_mprintf("SELECT " SUBJECT ", sql FROM main.sqlite_schema"
                                             " WHERE type = 'trigger' AND name <> 'origin_insert'"
                                             " AND lower(tbl_name) IN (%s) ORDER BY rowid",
                                             ours))
                && drop_views(c, &views) && execute(c, "schema", views_sql(&c->names));
    for (int i = 0; good && i < triggers.count; i++)
        good = define(c, subject_at(&triggers, i), text_at(&triggers, i));
    sqlite3_free_table(views.cells);
    sqlite3_free_table(triggers.cells);
    sqlite3_free(ours);
    return good;
}

/* ---- The whole file -------------------------------------------------------------------------- */

static void note_other_columns(const struct conversion *c, enum table_id id)
{
    const struct schema_table *table = &schema_tables[id];
    for (unsigned i = 0; i < table->column_count; i++)
        if (table->columns[i].since > c->version && c->names.column[id][i] != COLUMN_USUAL)
            fprintf(stderr,
                    "note: %s keeps your own columns and views as they are, so Conclave's column "
                    "`%s.%s` is called `%s%s` there\n",
                    c->path, table->name, table->columns[i].name,
                    names_column_prefix(&c->names, id, i), table->columns[i].name);
}

static void note_other_names(const struct conversion *c)
{
    for (unsigned i = 0; i < TABLE_COUNT; i++)
        if (schema_tables[i].since > c->version
            && strcmp(c->names.table[i], schema_tables[i].name) != 0)
            fprintf(stderr,
                    "note: %s keeps your own `%s`, so Conclave's table is called `%s` there\n",
                    c->path, schema_tables[i].name, c->names.table[i]);
    for (unsigned i = 0; i < TABLE_COUNT; i++)
        note_other_columns(c, i);
}

bool convert_file(struct sqlite3 *db, int version, const char *path, struct failure *failure)
{
    struct conversion c = {.db = db, .version = version, .path = path, .failure = failure};
    if (!names_read(&c.names, db, version))
        return failure_set(failure, "%s: converting it: %s", path, path_error_text(db));
    c.additions = earlier_additions_sql(version, &c.names);
    struct list uses = {0};
    bool good = check_names(&c) && check_metric_names(&c) && check_removed_tables(&c)
                && read_uses(&c, &uses);
    c.view_columns = read_view_columns(&c, &uses);
    good = good && (version > STORE_VERSION_COMPACT ? add_tables(&c) : rebuild(&c))
           && add_columns(&c) && move_columns(&c) && rename_metrics(&c) && rebuild_views(&c)
           && check_uses(&c, &uses);
    sqlite3_free(c.view_columns);
    sqlite3_free_table(uses.cells);
    if (good)
        note_other_names(&c);
    sqlite3_free(c.additions);
    return good;
}
