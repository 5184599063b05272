#include "analysis/store/writer.h"

#include <fcntl.h>
#include <inttypes.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "analysis/base/build.h"
#include "analysis/base/phrase.h"
#include "analysis/store/claim.h"
#include "analysis/store/convert.h"
#include "analysis/store/inputs.h"
#include "analysis/store/path.h"
#include "analysis/store/result_rows.h"
#include "analysis/store/settings.h"
#include "analysis/store/stored_advice.h"
#include "analysis/store/stored_recordings.h"

#define BUSY_TIMEOUT_MS 10000

struct store {
    sqlite3 *db;
    struct rows rows; /* open after the first store_begin() */
    int64_t last_run; /* the highest number of a run */
    char *path;
    int file; /* holds the claim; closing it before the database would end SQLite's locks */
    bool made, committed, in_transaction, ready, observed, replaces;
    bool locked; /* the last failure: another process holds the database */
    /* The origin of the last run, because the next one usually has the same. */
    const struct scenario *scenario;
    char *settings;
    const char *inputs;
    struct arena texts; /* holds `inputs` */
};

static bool fail(struct store *s, struct failure *failure, const char *doing)
{
    int code = sqlite3_extended_errcode(s->db);
    if (code == SQLITE_OK || code == SQLITE_ROW || code == SQLITE_DONE) /* not SQLite's failure */
        return failure_set(failure, "out of memory");
    s->locked = (code & 255) == SQLITE_BUSY || (code & 255) == SQLITE_LOCKED;
    if (path_explain_read_only(s->path, code, failure))
        return false;
    const char *hint = s->locked ? " (another process holds it)" : "";
    return failure_set(failure, "%s: %s: %s%s", s->path, doing, sqlite3_errmsg(s->db), hint);
}

static bool execute(struct store *s, const char *sql, const char *doing, struct failure *failure)
{
    return sqlite3_exec(s->db, sql, NULL, NULL, NULL) == SQLITE_OK || fail(s, failure, doing);
}

static bool read_number(struct store *s, const char *sql, int64_t *value, struct failure *failure)
{
    sqlite3_stmt *statement;
    if (sqlite3_prepare_v2(s->db, sql, -1, &statement, NULL) != SQLITE_OK)
        return fail(s, failure, "reading the database");
    bool read = sqlite3_step(statement) == SQLITE_ROW;
    if (read)
        *value = sqlite3_column_int64(statement, 0);
    sqlite3_finalize(statement);
    return read || fail(s, failure, "reading the database");
}

/* Accepts an empty file, or a database of Conclave that this program can write. Sets *version to 0
 * for an empty file. */
static bool check_identity(struct store *s, int64_t *version, struct failure *failure)
{
    int64_t application = 0, tables = 0;
    /* The tables come first, because another process may make them between two questions. */
    if (!read_number(s, "SELECT count(*) FROM sqlite_schema", &tables, failure)
        || !read_number(s, "PRAGMA application_id", &application, failure)
        || !read_number(s, "PRAGMA user_version", version, failure)) {
        failure->user |= sqlite3_errcode(s->db) == SQLITE_NOTADB;
        return false;
    }
    if (tables == 0) {
        *version = 0;
        return true;
    }
    if (application != STORE_APPLICATION_ID)
        return failure_set_user(
            failure, "%s: is a database, but not one of Conclave; nothing was written", s->path);
    if (*version > STORE_VERSION)
        return failure_set_user(failure,
                                "%s: is from a later version of Conclave: its schema has version "
                                "%" PRId64 ", and this program knows versions up to %d; nothing "
                                "was written (give --db another file)",
                                s->path, *version, STORE_VERSION);
    if (*version < STORE_VERSION_OLDEST)
        return failure_set_user(failure,
                                "%s: has the unknown schema version %" PRId64
                                "; nothing was written (give --db another file)",
                                s->path, *version);
    return true;
}

static bool make_tables(struct store *s, struct failure *failure)
{
    return rows_execute(s->db, schema_sql()) || fail(s, failure, "making the tables");
}

/* Takes the lock for writing once, so that a file that cannot be written is refused before the
 * first run. An old database stays as it is until store_begin(). */
static bool set_up(struct store *s, struct failure *failure)
{
    int64_t version;
    return check_identity(s, &version, failure)
           && (rows_configure(s->db) || fail(s, failure, "opening for writing"))
           && execute(s, "BEGIN IMMEDIATE", "opening for writing", failure)
           && check_identity(s, &version, failure) /* another process may have been faster */
           && (version != 0 || make_tables(s, failure))
           && execute(s, "COMMIT", "making the tables", failure);
}

/* If the file cannot be opened, SQLite says why. */
static bool claim(struct store *s, bool alone, struct failure *failure)
{
    s->file = open(s->path, O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, 0666);
    /* if two processes make the file at the same time, only one of them succeeds */
    const bool made = s->file >= 0;
    if (!made)
        s->file = open(s->path, O_CREAT | O_RDWR | O_CLOEXEC, 0666);
    if (s->file >= 0 && !claim_file(s->file, alone))
        return failure_set_user(failure,
                                "%s: another Conclave command is writing to this database, and a "
                                "sweep needs a database for itself; wait until that command ends, "
                                "or give --db another file; nothing was written",
                                s->path);
    s->made = made;
    return true;
}

static struct store *open_store(const char *path, bool alone, struct failure *failure)
{
    if (!path_keeps_results(path, failure))
        return NULL;
    struct store *s = calloc(1, sizeof *s);
    if (s == NULL || (s->path = strdup(path)) == NULL) {
        free(s);
        failure_set(failure, "out of memory");
        return NULL;
    }
    if (!claim(s, alone, failure)) {
        store_close(s);
        return NULL;
    }
    /* SQLite's statistics about memory would lock a mutex at each allocation. The call fails if
     * SQLite is already in use, which does no harm. */
    (void) sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX;
    char *name = path_for_sqlite(path);
    int code = name == NULL ? SQLITE_NOMEM : sqlite3_open_v2(name, &s->db, flags, NULL);
    free(name);
    if (code != SQLITE_OK) {
        failure_set(failure, "%s: %s", path,
                    s->db == NULL ? "out of memory" : sqlite3_errmsg(s->db));
        store_close(s);
        return NULL;
    }
    sqlite3_busy_timeout(s->db, BUSY_TIMEOUT_MS);
    if (!set_up(s, failure)) {
        store_close(s);
        return NULL;
    }
    return s;
}

struct store *store_open(const char *path, struct failure *failure)
{
    return open_store(path, false, failure);
}

struct store *store_open_alone(const char *path, struct failure *failure)
{
    return open_store(path, true, failure);
}

static bool roll_back(struct store *s)
{
    if (s->in_transaction)
        (void) sqlite3_exec(s->db, "ROLLBACK", NULL, NULL, NULL);
    s->in_transaction = false;
    rows_forget(&s->rows);
    if (!s->committed) { /* the preparations of make_ready() are undone, too */
        rows_close(&s->rows);
        s->ready = false;
    }
    return false;
}

/* Inside the first transaction: converts an old database, and prepares to write. */
static bool make_ready(struct store *s, struct failure *failure)
{
    int64_t version;
    if (!check_identity(s, &version, failure))
        return false;
    if (version < STORE_VERSION && !convert_file(s->db, (int) version, s->path, failure))
        return false;
    s->ready = rows_open(&s->rows, s->db) || fail(s, failure, "preparing to write");
    if (!s->ready)
        rows_close(&s->rows);
    return s->ready;
}

bool store_begin(struct store *s, struct failure *failure)
{
    s->locked = false;
    if (!execute(s, "BEGIN IMMEDIATE", "beginning to write", failure))
        return false;
    s->in_transaction = true;
    if (!s->ready && !make_ready(s, failure))
        return roll_back(s);
    /* Another process may have written since the last transaction. */
    int64_t observed = s->observed;
    if (!read_number(s, "SELECT max(id) FROM run", &s->last_run, failure)
        || (s->last_run > 0 && !read_number(s, IS_OBSERVED_SQL, &observed, failure)))
        return roll_back(s);
    return observed == s->observed
           || failure_set_user(
               failure,
               "%s: observed and simulated runs never share a database; give --db another file",
               s->path)
           || roll_back(s);
}

bool store_write_observed(struct store *s, bool (*write)(struct rows *, const void *),
                          const void *context, struct failure *failure)
{
    s->observed = true;
    if (!store_begin(s, failure))
        return false;
    s->rows.run = s->last_run + 1;
    return write(&s->rows, context) ? store_commit(s, failure)
                                    : fail(s, failure, "writing a run") || roll_back(s);
}

bool store_commit(struct store *s, struct failure *failure)
{
    if (!rows_flush(&s->rows)) {
        (void) fail(s, failure, "writing runs");
        return roll_back(s);
    }
    if (!execute(s, "COMMIT", "writing", failure))
        return roll_back(s);
    s->in_transaction = false;
    s->committed = true;
    /* Another process that made the file may have failed and taken it away. */
    return access(s->path, F_OK) == 0
           || failure_set(failure, "%s: was removed while runs were written to it", s->path);
}

void store_set_patience(struct store *s, int milliseconds)
{
    (void) sqlite3_busy_timeout(s->db, milliseconds);
}

bool store_is_locked(const struct store *s)
{
    return s->locked;
}

/* Ends a transaction without runs. That is no commit: store_close() still removes a new file. */
static bool end_note(struct store *s, bool written, const char *doing, struct failure *failure)
{
    if (!(written ? execute(s, "COMMIT", doing, failure) : fail(s, failure, doing)))
        return roll_back(s);
    s->in_transaction = false;
    return true;
}

/* The trigger of `run` deletes the rows of each run. The user's own tables stay. */
static bool delete_runs(struct store *s)
{
    return sqlite3_exec(s->db,
                        "DELETE FROM run; DELETE FROM origin_text; DELETE FROM sweep;"
                        " DROP TABLE IF EXISTS recording_text; DROP TABLE IF EXISTS tune_advice",
                        NULL, NULL, NULL)
           == SQLITE_OK;
}

bool store_plan(struct store *s, const struct sweep_plan *plan, struct failure *failure)
{
    return store_begin(s, failure)
           && end_note(s,
                       (!s->replaces || delete_runs(s))
                           && (plan == NULL || sweep_plan_write(s->db, plan)),
                       "writing the plan of the sweep", failure);
}

bool store_advice(struct store *s, const struct stored_advice *advice, struct failure *failure)
{
    return store_begin(s, failure)
           && end_note(s, stored_advice_write(s->db, advice), "writing advice", failure);
}

/* Whether no other process has written a run yet. Keeps other writers out until the database is
 * closed. */
static bool is_still_empty(struct store *s)
{
    struct failure ignored = {0};
    int64_t runs = 1;
    bool empty = sqlite3_exec(s->db, "BEGIN EXCLUSIVE", NULL, NULL, NULL) == SQLITE_OK
                 && (!read_number(s, "SELECT count(*) FROM sqlite_schema WHERE name = 'run'", &runs,
                                  &ignored)
                     || runs == 0
                     || (read_number(s, "SELECT count(*) FROM run", &runs, &ignored) && runs == 0));
    failure_clear(&ignored);
    return empty;
}

void store_close(struct store *s)
{
    if (s == NULL)
        return;
    roll_back(s);
    if (s->made && !s->committed && claim_file(s->file, true) && is_still_empty(s))
        (void) unlink(s->path);
    rows_close(&s->rows);
    sqlite3_close(s->db);
    if (s->file >= 0)
        (void) close(s->file);
    free(s->settings);
    arena_free(&s->texts);
    free(s->path);
    free(s);
}

static bool refuse_other_scenario(const struct store *s, const char *title, struct failure *failure)
{
    return failure_set_user(failure,
                            "%s: holds runs of another scenario, `%s`; give --db another file, or "
                            "remove it; nothing was written",
                            s->path, title);
}

/* Says why the run in the row (its scenario, version and build) is not of the same sweep. */
static void explain_stranger(const struct store *s, const struct scenario *scenario,
                             sqlite3_stmt *row, struct failure *failure)
{
    static const char advice[]
        = "; give --db another file, or delete these runs with --replace; nothing was written";
    const char *title = (const char *) sqlite3_column_text(row, 0);
    const char *version = (const char *) sqlite3_column_text(row, 1);
    const char *build = (const char *) sqlite3_column_text(row, 2);
    if (title == NULL || version == NULL || build == NULL)
        (void) failure_set(failure, "out of memory");
    else if (strcmp(title, scenario->title) != 0)
        (void) refuse_other_scenario(s, title, failure);
    else if (strcmp(version, CONCLAVE_VERSION) != 0 || strcmp(build, build_digest) != 0)
        (void) failure_set_user(
            failure, "%s: holds runs of version %s%s%s of the program, this is %s+%s%s", s->path,
            version, *build == '\0' ? "" : "+", build, CONCLAVE_VERSION, build_digest, advice);
    else
        (void) failure_set_user(failure, "%s: holds runs of this scenario as its file was before%s",
                                s->path, advice);
}

/* Looks for a stored run that cannot be of the same sweep. Returns true with *failure if there is
 * one. */
static bool find_stranger(struct store *s, const struct scenario *scenario, struct failure *failure)
{
    static const char new_sql[] = "SELECT scenario, version, o.build FROM run JOIN origin AS o"
                                  " ON o.run_id = id WHERE scenario_text <> ? OR version <> ?"
                                  " OR o.build <> ? LIMIT 1";
    static const char old_sql[] = "SELECT scenario, version, '' FROM run"
                                  " WHERE scenario_text <> ? OR version <> ? OR '' <> ? LIMIT 1";
    int64_t schema;
    if (!read_number(s, "PRAGMA user_version", &schema, failure))
        return true;
    const char *sql = schema < schema_tables[TABLE_ORIGIN].since ? old_sql : new_sql;
    sqlite3_stmt *statement;
    if (sqlite3_prepare_v2(s->db, sql, -1, &statement, NULL) != SQLITE_OK)
        return !fail(s, failure, "reading the runs");
    sqlite3_bind_text(statement, 1, scenario->text, -1, SQLITE_STATIC);
    sqlite3_bind_text(statement, 2, CONCLAVE_VERSION, -1, SQLITE_STATIC);
    sqlite3_bind_text(statement, 3, build_digest, -1, SQLITE_STATIC);
    int step = sqlite3_step(statement);
    if (step == SQLITE_ROW)
        explain_stranger(s, scenario, statement, failure);
    else if (step != SQLITE_DONE)
        fail(s, failure, "reading the runs");
    sqlite3_finalize(statement);
    return failure->set;
}

bool store_resume(struct store *s, const struct scenario *scenario, bool resume, uint64_t *first,
                  struct failure *failure)
{
    int64_t highest = 0, count = 0;
    if (!read_number(s, "SELECT coalesce(max(id), 0) FROM run", &highest, failure))
        return false;
    *first = (uint64_t) highest;
    if (highest == 0)
        return true;
    if (find_stranger(s, scenario, failure))
        return false;
    return resume
           || (read_number(s, "SELECT count(*) FROM run", &count, failure)
               && failure_set_user(failure,
                                   "%s: already holds %" PRId64 " %s of this scenario; "
                                   "continue with --resume, start anew with --replace, or choose "
                                   "another file with --db",
                                   s->path, count, plural((uint64_t) count, "run", "runs")));
}

bool store_replace(struct store *s, const struct scenario *scenario, struct failure *failure)
{
    sqlite3_stmt *statement;
    if (sqlite3_prepare_v2(s->db, "SELECT scenario FROM run WHERE scenario <> ? LIMIT 1", -1,
                           &statement, NULL)
        != SQLITE_OK)
        return fail(s, failure, "reading the runs");
    sqlite3_bind_text(statement, 1, scenario->title, -1, SQLITE_STATIC);
    const int step = sqlite3_step(statement);
    const unsigned char *title = step == SQLITE_ROW ? sqlite3_column_text(statement, 0) : NULL;
    if (title != NULL)
        (void) refuse_other_scenario(s, (const char *) title, failure);
    else if (step != SQLITE_DONE)
        (void) fail(s, failure, "reading the runs");
    sqlite3_finalize(statement);
    s->replaces = step == SQLITE_DONE;
    return s->replaces;
}

/* ---- Writing a run --------------------------------------------------------------------------- */

static bool write_run(struct store *s, const struct run_record *record)
{
    const struct scenario *scenario = record->scenario;
    const struct run_result *r = &record->result;
    char hash[17];
    (void) snprintf(hash, sizeof hash, "%016" PRIx64, run_record_hash(record));
    struct row row = row_begin(&s->rows, TABLE_RUN);
    row_copied_text(&row, scenario->title);
    row_copied_text(&row, scenario->variant);
    row_copied_text(&row, scenario->system);
    row_copied_text(&row, scenario->algorithm->name);
    row_integer(&row, (int64_t) r->seed);
    row_integer(&row, scenario->nodes);
    row_integer(&row, r->ended_at);
    row_copied_text(&row, scenario->parameters);
    row_copied_text(&row, scenario->text);
    row_fixed_text(&row, CONCLAVE_VERSION);
    row_integer(&row, (int64_t) r->events);
    row_integer(&row, (int64_t) r->messages);
    row_copied_text(&row, hash);
    row_fixed_text(&row, world_status_names[r->status]);
    return row_end(&row);
}

static bool write_origin(struct store *s, const struct run_record *record)
{
    if (s->scenario != record->scenario) {
        if (!stored_recordings_write(s->db, record->scenario))
            return false;
        free(s->settings);
        arena_free(&s->texts);
        s->settings = settings_text(record->scenario);
        s->inputs = inputs_text(&s->texts, record->scenario);
    }
    const bool known = s->settings != NULL && !s->texts.failed;
    /* A scenario that the run owns is freed with it, and the next one may get its address. */
    s->scenario = known && record->drawn == NULL ? record->scenario : NULL;
    if (!known)
        return false;
    struct row row = row_begin(&s->rows, TABLE_ORIGIN);
    row_fixed_text(&row, build_digest);
    row_copied_text(&row, s->settings);
    row_copied_text(&row, s->inputs);
    return row_end(&row);
}

bool store_write(struct store *s, const struct run_record *record, int64_t id, int64_t *given,
                 struct failure *failure)
{
    sim_assert(s->ready);
    sim_assert(s->in_transaction);
    if (id == 0)
        id = s->last_run + 1;
    if (id > s->last_run)
        s->last_run = id;
    if (given != NULL)
        *given = id;
    s->rows.run = id;
    bool written
        = write_run(s, record) && write_origin(s, record) && result_rows_write(&s->rows, record);
    if (written)
        return true;
    (void) fail(s, failure, "writing a run");
    return roll_back(s);
}
