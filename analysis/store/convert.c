#include "analysis/store/convert.h"

#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

#include "analysis/store/earlier.h"
#include "analysis/store/earlier_metrics.h"
#include "analysis/store/meaning.h"
#include "analysis/store/parameter_view.h"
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
    char *additions; /* earlier_additions_sql() */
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
        return refuse(c, subject, sqlite3_errmsg(c->db));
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

/* Such a view would silently lose its rows. A quote precedes the name, or the stem of a LIKE. */
static bool check_metric_names(const struct conversion *c)
{
    const struct renamed_metric *m;
    bool good = true;
    for (unsigned n = 0; good && (m = earlier_metric_at(c->version, n)) != NULL; n++) {
        const int before = (int) strcspn(m->before, "."), now = (int) strcspn(m->now, ".");
        good = refuse_any(
            c, sqlite3_mprintf("SELECT " SUBJECT ", 'it uses the metric %.*s, which is"
                               " now called %.*s' FROM (%s) WHERE type <> 'table'"
                               " AND sql GLOB '*[''\"]%.*s[.%%''\"]*'",
                               before, m->before, now, m->now, c->additions, before, m->before));
    }
    return good;
}

static bool check_column_count(const struct conversion *c, const char *table, const char *count)
{
    return refuse_any(c, sqlite3_mprintf("SELECT 'column `%q.' || name || '`',"
                                         " 'the new schema has no place for it'"
                                         " FROM pragma_table_xinfo(%Q) WHERE cid >= %s",
                                         table, table, count));
}

static bool check_compact_version(const struct conversion *c)
{
    bool good = true;
    for (unsigned i = 0; good && i < COMPACT_TABLE_COUNT; i++) {
        const char *name = compact_tables[i].name;
        good = check_column_count(c, name, compact_tables[i].column_count)
               && refuse_any(c, sqlite3_mprintf("SELECT " SUBJECT ", 'it refers to `%q`, which the"
                                                " new schema does not have'"
                                                " FROM (%s), pragma_foreign_key_list(name)"
                                                " WHERE lower(\"table\") = %Q",
                                                name, c->additions, name));
    }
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

static bool replace_tables(const struct conversion *c)
{
    /* Otherwise RENAME refuses, because the user's views name a table that was just dropped. */
    bool good = execute(c, "schema", sqlite3_mprintf("PRAGMA legacy_alter_table = ON"))
                && execute(c, "schema", schema_private_sql(c->version));
    for (unsigned i = 0; good && i < TABLE_COUNT; i++)
        good = replace_table(c, i);
    for (unsigned i = 0; good && c->version == STORE_VERSION_COMPACT && i < COMPACT_TABLE_COUNT;
         i++)
        good = execute(c, "schema", sqlite3_mprintf("DROP TABLE %s", compact_tables[i].name));
    return good && execute(c, "schema", schema_finish_sql(0, &c->names));
}

/* The versions after the compact one have the tables in today's form, so no row has to move. */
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

/* The columns of version 2 have no fallback name. They can capture only a name that the text of a
 * view or trigger has, so this refuses one that names such a column and now reads it. */
static bool check_captured_names(const struct conversion *c, enum table_id id,
                                 const struct list *uses)
{
    const struct schema_table *table = &schema_tables[id];
    bool good = true;
    for (unsigned k = 0; k < schema_base_column_count(id); k++) {
        const char *name = table->columns[k].name;
        for (int i = 0; good && table->columns[k].since > c->version && i < uses->count; i++)
            if (meaning_reads(c->db, text_at(uses, i), table->name, name))
                good = refuse_any(
                    c, sqlite3_mprintf("SELECT " SUBJECT ", 'its name `%q` would now mean the new"
                                       " column `%q.%q`' FROM (%s) WHERE instr(%Q, '`' || name"
                                       " || '`') AND lower(sql) || ' ' GLOB '*[^a-z_'']%q[^a-z_]*'",
                                       name, table->name, name, c->additions, subject_at(uses, i),
                                       name));
    }
    return good;
}

static bool rebuild(const struct conversion *c, const struct list *uses)
{
    struct list attached = {0};
    bool good
        = (c->version == STORE_VERSION_COMPACT ? check_compact_version(c) : check_first_version(c))
          && read_attached(c, &attached) && replace_tables(c);
    for (int i = 0; good && i < attached.count; i++)
        good = define(c, subject_at(&attached, i), text_at(&attached, i));
    sqlite3_free_table(attached.cells);
    for (unsigned id = 0; good && id < TABLE_COUNT; id++)
        good = check_captured_names(c, id, uses);
    return good;
}

/* ---- The columns that are appended ----------------------------------------------------------- */

static bool append(const struct conversion *c, enum table_id id, unsigned place)
{
    const struct schema_column *column = &schema_tables[id].columns[place];
    return execute(c, "schema",
                   sqlite3_mprintf("ALTER TABLE %s ADD COLUMN %s%s %s", c->names.table[id],
                                   names_column_prefix(&c->names, id, place), column->name,
                                   column_type_names[column->type]));
}

/* What the user's views and triggers would mean if the column had this name. Leaves the table as it
 * is. */
static bool try_name(struct conversion *c, enum table_id id, unsigned place,
                     enum column_naming naming, const struct list *uses, struct meaning *meaning)
{
    c->names.column[id][place] = naming;
    const char *prefix = names_column_prefix(&c->names, id, place);
    bool good = execute(c, "schema", sqlite3_mprintf("SAVEPOINT trial")) && append(c, id, place);
    for (int i = 0; good && i < uses->count; i++)
        good = check(c,
                     meaning_add(meaning, c->db, text_at(uses, i), prefix,
                                 schema_tables[id].columns[place].name),
                     subject_at(uses, i));
    return good && execute(c, "schema", sqlite3_mprintf("ROLLBACK TO trial; RELEASE trial"));
}

/* A new name can hide an alias, capture the name of an outer query, or enter a natural join. The
 * qualified name does none of that, because no user's SQL has it. So it is the reference. */
static bool changes_uses(struct conversion *c, enum table_id id, unsigned place,
                         const struct list *uses, bool *changes)
{
    struct meaning usual = {0}, reference = {0};
    const bool good = uses->count == 0
                      || (try_name(c, id, place, COLUMN_USUAL, uses, &usual)
                          && try_name(c, id, place, COLUMN_QUALIFIED, uses, &reference));
    *changes = !meaning_is_same(&usual, &reference);
    return good;
}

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

/* The column gets its usual name, unless the user has a column of this name, or the name would
 * change one of the user's views or triggers. */
static bool add_column(struct conversion *c, enum table_id id, unsigned place,
                       const struct list *uses)
{
    const char *table = c->names.table[id], *name = schema_tables[id].columns[place].name;
    bool yields = false;
    if (!names_find_column(c->db, table, "", name, &yields))
        return check(c, sqlite3_errcode(c->db), "schema");
    if (!refuse_any(c, sqlite3_mprintf("SELECT 'column `%q.' || name || '`', 'the new schema needs"
                                       " this name' FROM pragma_table_xinfo(%Q, 'main')"
                                       " WHERE lower(name) IN ('" NAMES_PREFIX "%q', '%q%q')",
                                       table, table, name, c->names.qualified_prefix[id], name)))
        return false;
    if (!yields && !changes_uses(c, id, place, uses, &yields))
        return false;
    c->names.column[id][place] = yields ? fallback_of(&c->names, name) : COLUMN_USUAL;
    return append(c, id, place);
}

static bool add_columns(struct conversion *c, const struct list *uses)
{
    bool good = true;
    for (unsigned id = 0; id < TABLE_COUNT; id++)
        for (unsigned i = schema_base_column_count(id); good && i < schema_tables[id].column_count;
             i++)
            good = schema_tables[id].columns[i].since <= c->version || add_column(c, id, i, uses);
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
        return failure_set(failure, "%s: converting it: %s", path, sqlite3_errmsg(db));
    c.additions = earlier_additions_sql(version, &c.names);
    struct list uses = {0};
    const bool good = check_names(&c) && check_metric_names(&c) && read_uses(&c, &uses)
                      && (version > STORE_VERSION_COMPACT ? add_tables(&c) : rebuild(&c, &uses))
                      && add_columns(&c, &uses) && rename_metrics(&c) && rebuild_views(&c)
                      && check_uses(&c, &uses);
    sqlite3_free_table(uses.cells);
    if (good)
        note_other_names(&c);
    sqlite3_free(c.additions);
    return good;
}
