#include "analysis/store/query.h"

#include <errno.h>
#include <inttypes.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/memory.h"
#include "analysis/store/earlier.h"
#include "analysis/store/earlier_metrics.h"
#include "analysis/store/numbering.h"
#include "analysis/store/path.h"
#include "analysis/store/rows.h"
#include "analysis/store/statements.h"
#include "analysis/store/stored_rates.h"

#define NUMBER_PARAMETER 9
#define BUSY_TIMEOUT_MS 60000 /* a sweep locks the database only for moments */

struct database {
    sqlite3 *db;
    char *path;
    int version; /* of the file's schema */
    int64_t observed;
    bool has_offset;
    int64_t offset;        /* see numbering.h */
    unsigned data_version; /* SQLite's count of changes when `offset` was read */
    struct kept_values *kept;
    struct distinct repeated;
    struct kept_rates rates;
    struct statements statements;
};

struct database_row {
    sqlite3_stmt *statement;
};

struct database_cursor {
    struct database *database;
    struct database_row row;
    int code; /* of the last step */
};

#define NOT_OURS "%s: is not a database of Conclave; `conclave sweep SCENARIO --db FILE` writes one"

static bool fail(const struct database *d, struct failure *failure)
{
    bool alien = sqlite3_errcode(d->db) == SQLITE_NOTADB;
    if (alien)
        return failure_set_user(failure, NOT_OURS, d->path);
    if (path_explain_read_only(d->path, sqlite3_extended_errcode(d->db), failure))
        return false;
    return failure_set(failure, "%s: %s", d->path, sqlite3_errmsg(d->db));
}

/* A command asks many queries, and must not mix old runs with those that have replaced them. Each
 * replacement raises the offset. */
static bool has_same_runs(struct database *d, struct failure *failure)
{
    unsigned version = 0;
    int64_t offset;
    (void) sqlite3_file_control(d->db, "main", SQLITE_FCNTL_DATA_VERSION, &version);
    if (d->has_offset && version == d->data_version)
        return true;
    if (!numbering_read(d->db, &offset))
        return fail(d, failure);
    if (d->has_offset && offset != d->offset)
        return failure_set(failure,
                           "%s: a sweep replaced the runs while this command read them; repeat "
                           "the command",
                           d->path);
    d->has_offset = true;
    d->offset = offset;
    d->data_version = version;
    return true;
}

static bool take_number(void *context, const struct database_row *row)
{
    *(int64_t *) context = row_number(row, 0);
    return true;
}

static bool check_identity(struct database *d, struct failure *failure)
{
    int64_t application = 0, version = 0, tables = 0;
    if (!database_each(d, "PRAGMA application_id", 0, take_number, &application, failure)
        || !database_each(d, "PRAGMA user_version", 0, take_number, &version, failure))
        return false;
    if (application == 0
        && !database_each(d, "SELECT count(*) FROM sqlite_schema", 0, take_number, &tables,
                          failure))
        return false;
    if (application == 0 && tables == 0)
        return failure_set_user(failure, "%s: is empty; no run was stored in it yet", d->path);
    if (application != STORE_APPLICATION_ID)
        return failure_set_user(failure, NOT_OURS, d->path);
    if (version > STORE_VERSION)
        return failure_set_user(failure,
                                "%s: is from a later version of Conclave: its schema has version "
                                "%" PRId64 ", and this program knows versions up to %d",
                                d->path, version, STORE_VERSION);
    if (version < STORE_VERSION_OLDEST)
        return failure_set_user(failure, "%s: has the unknown schema version %" PRId64, d->path,
                                version);
    d->version = (int) version;
    struct names names;
    if (!names_read(&names, d->db, d->version) || !earlier_metrics_define(d->db))
        return fail(d, failure);
    /* The views also hide the user's own columns, whose names could make a query ambiguous. */
    return rows_execute(d->db, earlier_views_sql(d->version, &names)) || fail(d, failure);
}

/* A command that was killed while it wrote leaves a journal. SQLite then restores the old content
 * before it reads, but only through a connection that may write. */
static bool open_file(struct database *d, struct failure *failure)
{
    const int code = path_open(d->path, 0, &d->db);
    (void) sqlite3_busy_timeout(d->db, BUSY_TIMEOUT_MS);
    return (code == SQLITE_OK || fail(d, failure)) && check_identity(d, failure)
           && (sqlite3_exec(d->db, "PRAGMA query_only = 1", NULL, NULL, NULL) == SQLITE_OK
               || fail(d, failure));
}

struct database *database_open_any(const char *path, struct failure *failure)
{
    if (access(path, R_OK) != 0) {
        failure_set_user(failure, "%s: %s", path, strerror(errno));
        return NULL;
    }
    struct stat status;
    if (stat(path, &status) == 0 && S_ISDIR(status.st_mode)) {
        failure_set_user(failure, "%s: is a directory, not a database", path);
        return NULL;
    }
    struct database *d = memory_array(1, sizeof *d);
    d->path = memory_text(path);
    if (!open_file(d, failure)
        || !database_each(d, IS_OBSERVED_SQL, 0, take_number, &d->observed, failure)) {
        database_close(d);
        return NULL;
    }
    return d;
}

struct database *database_open(const char *path, struct failure *failure)
{
    struct database *d = database_open_any(path, failure);
    if (d == NULL || !database_is_observed(d))
        return d;
    database_close(d);
    failure_set_user(failure,
                     "%s: holds runs that were observed in logs, and this command needs simulated "
                     "ones; use `plot` or `report`, or make a scenario with `logs -o FILE.yaml`",
                     path);
    return NULL;
}

const char *database_path(const struct database *d)
{
    return d->path;
}

bool database_is_observed(const struct database *d)
{
    return d->observed != 0;
}

void database_close(struct database *d)
{
    if (d == NULL)
        return;
    statements_close(&d->statements);
    sqlite3_close(d->db);
    free(d->kept);
    distinct_free(&d->repeated);
    arena_free(&d->rates.arena);
    free(d->path);
    free(d);
}

struct kept_rates *database_rates(struct database *d)
{
    return &d->rates;
}

struct distinct *database_repeated_runs(struct database *d)
{
    return &d->repeated;
}

const char *database_usual_metric(const struct database *d, const char *name)
{
    return d->version == 1 ? earlier_metric_name(name) : name;
}

const char *database_configuration(const struct database *d)
{
    return d->version == STORE_VERSION_COMPACT
               ? "(SELECT configuration FROM run_row WHERE run_row.id = run.id)"
               : "NULL";
}

struct sqlite3 *database_connection(const struct database *d, int *version)
{
    *version = d->version;
    return d->db;
}

void database_keep(struct database *d, struct kept_values *kept)
{
    free(d->kept);
    d->kept = kept;
}

const struct kept_values *database_kept(const struct database *d)
{
    return d->kept;
}

bool database_each(struct database *d, const char *sql, int64_t number, database_visitor *visitor,
                   void *context, struct failure *failure)
{
    const struct database_row row = {statements_acquire(&d->statements, d->db, sql)};
    if (row.statement == NULL)
        return fail(d, failure);
    if (sqlite3_bind_parameter_count(row.statement) >= NUMBER_PARAMETER)
        sqlite3_bind_int64(row.statement, NUMBER_PARAMETER, number);
    int code;
    bool go_on = true;
    while (go_on && (code = sqlite3_step(row.statement)) == SQLITE_ROW)
        go_on = visitor(context, &row);
    bool done = !go_on || code == SQLITE_DONE || fail(d, failure);
    statements_release(&d->statements, row.statement);
    return done && has_same_runs(d, failure);
}

struct database_cursor *cursor_open(struct database *d, const char *sql, struct failure *failure)
{
    struct database_cursor *c = memory_array(1, sizeof *c);
    c->database = d;
    c->code = SQLITE_ROW;
    c->row.statement = statements_acquire(&d->statements, d->db, sql);
    if (c->row.statement != NULL)
        return c;
    fail(d, failure);
    free(c);
    return NULL;
}

void cursor_bind_number(struct database_cursor *cursor, int index, int64_t number)
{
    (void) sqlite3_bind_int64(cursor->row.statement, index, number);
}

void cursor_again(struct database_cursor *cursor)
{
    if (cursor->code == SQLITE_ROW || cursor->code == SQLITE_DONE) {
        (void) sqlite3_reset(cursor->row.statement);
        cursor->code = SQLITE_ROW;
    }
}

bool cursor_next(struct database_cursor *cursor)
{
    if (cursor->code == SQLITE_ROW)
        cursor->code = sqlite3_step(cursor->row.statement);
    return cursor->code == SQLITE_ROW;
}

const struct database_row *cursor_row(const struct database_cursor *cursor)
{
    return &cursor->row;
}

bool cursor_close(struct database_cursor *cursor, struct failure *failure)
{
    if (cursor == NULL)
        return false;
    bool good = cursor->code == SQLITE_ROW || cursor->code == SQLITE_DONE
                || fail(cursor->database, failure);
    statements_release(&cursor->database->statements, cursor->row.statement);
    good = good && has_same_runs(cursor->database, failure);
    free(cursor);
    return good;
}

const char *row_text(const struct database_row *row, int column)
{
    return (const char *) sqlite3_column_text(row->statement, column);
}

int64_t row_number(const struct database_row *row, int column)
{
    return sqlite3_column_int64(row->statement, column);
}

double row_real(const struct database_row *row, int column)
{
    return sqlite3_column_double(row->statement, column);
}

bool row_is_null(const struct database_row *row, int column)
{
    return sqlite3_column_type(row->statement, column) == SQLITE_NULL;
}

bool database_has_one_run(struct database *d)
{
    struct failure ignored = {0};
    struct database_cursor *runs = cursor_open(d, "SELECT id FROM run LIMIT 2", &ignored);
    unsigned count = 0;
    while (runs != NULL && cursor_next(runs))
        count++;
    return cursor_close(runs, &ignored) && count == 1;
}
