#include "analysis/store/stored_recordings.h"

#include <sqlite3.h>

#include "scenarios/language/read/inputs.h"
#include "scenarios/language/text/digest.h"

typedef bool file_visitor(void *context, const struct source *file);

static bool insert(void *db, const struct source *file)
{
    static const char table[]
        = "CREATE TABLE IF NOT EXISTS recording_text (digest TEXT PRIMARY KEY, text BLOB NOT NULL)";
    static const char row[] = "INSERT OR IGNORE INTO recording_text VALUES (?1, ?2)";
    char digits[DIGEST_TEXT_SIZE];
    struct digest digest;
    sqlite3_stmt *statement;
    digest_begin(&digest);
    digest_add(&digest, file->text, file->length);
    digest_end(&digest, digits);
    if (sqlite3_exec(db, table, NULL, NULL, NULL) != SQLITE_OK
        || sqlite3_prepare_v2(db, row, -1, &statement, NULL) != SQLITE_OK)
        return false;
    (void) sqlite3_bind_text(statement, 1, digits, -1, SQLITE_STATIC);
    (void) sqlite3_bind_blob(statement, 2, file->text, (int) file->length, SQLITE_STATIC);
    (void) sqlite3_step(statement);
    return sqlite3_finalize(statement) == SQLITE_OK;
}

/* `sql` selects a name and a text; its parameter, if it has one, is `run`. */
static bool each_file(sqlite3 *db, const char *sql, int64_t run, file_visitor *visit, void *context)
{
    sqlite3_stmt *rows;
    const int prepared = sqlite3_prepare_v2(db, sql, -1, &rows, NULL);
    bool good = true;
    if (prepared != SQLITE_OK)
        return prepared == SQLITE_ERROR; /* there is no such table */
    if (sqlite3_bind_parameter_count(rows) > 0)
        (void) sqlite3_bind_int64(rows, 1, run);
    while (good && sqlite3_step(rows) == SQLITE_ROW) {
        struct source file
            = {(const char *) sqlite3_column_text(rows, 0), sqlite3_column_blob(rows, 1), 0};
        file.length = (size_t) sqlite3_column_bytes(rows, 1);
        good = file.name != NULL && file.text != NULL && visit(context, &file);
    }
    return sqlite3_finalize(rows) == SQLITE_OK && good;
}

bool stored_recordings_write(struct sqlite3 *db, const struct scenario *scenario)
{
    for (const struct input_place *p = scenario_inputs(scenario); p != NULL; p = p->next)
        if (!insert(db, &(struct source){p->path, p->text, p->length}))
            return false;
    return true;
}

bool stored_recordings_copy(struct sqlite3 *from, struct sqlite3 *to)
{
    return each_file(from, "SELECT digest, text FROM recording_text ORDER BY rowid", 0, insert, to);
}

static bool add_to_document(void *document, const struct source *file)
{
    return document_add_input(document, file);
}

bool stored_recordings_read(struct database *d, int64_t run, struct document *document,
                            struct failure *failure)
{
    static const char sql[] = "SELECT key, text FROM origin, json_each(inputs), recording_text "
                              "WHERE run_id = ?1 AND digest = value";
    int version;
    return each_file(database_connection(d, &version), sql, run, add_to_document, document)
           || failure_set(failure, "cannot read the stored input files: the database is damaged");
}
