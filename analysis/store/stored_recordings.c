#include "analysis/store/stored_recordings.h"

#include <errno.h>
#include <iconv.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/memory.h"
#include "scenarios/language/read/inputs.h"
#include "scenarios/language/text/characters.h"

typedef bool file_visitor(void *context, const char *key, const struct source *file);

static bool insert(void *db, const char *key, const struct source *file)
{
    static const char table[]
        = "CREATE TABLE IF NOT EXISTS recording_text (digest TEXT PRIMARY KEY, text BLOB NOT NULL)";
    static const char row[] = "INSERT OR IGNORE INTO recording_text VALUES (?1, ?2)";
    sqlite3_stmt *statement;
    if (sqlite3_exec(db, table, NULL, NULL, NULL) != SQLITE_OK
        || sqlite3_prepare_v2(db, row, -1, &statement, NULL) != SQLITE_OK)
        return false;
    (void) sqlite3_bind_text(statement, 1, key, -1, SQLITE_STATIC);
    (void) sqlite3_bind_blob(statement, 2, file->text, (int) file->length, SQLITE_STATIC);
    (void) sqlite3_step(statement);
    return sqlite3_finalize(statement) == SQLITE_OK;
}

/* `sql` selects a name, a text and a key; its parameter, if it has one, is `run`. */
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
        const char *key = (const char *) sqlite3_column_text(rows, 2);
        good = file.name != NULL && file.text != NULL && key != NULL && visit(context, key, &file);
    }
    return sqlite3_finalize(rows) == SQLITE_OK && good;
}

bool stored_recordings_write(struct sqlite3 *db, const struct scenario *scenario)
{
    bool good = true;
    for (const struct shared_input *s = scenario_shared_inputs(scenario); good && s != NULL;
         s = s->next) {
        char *key
            = sqlite3_mprintf("%s%s%s", s->digest, *s->excerpt != '\0' ? " " : "", s->excerpt);
        good = insert(db, memory_needed(key), &(struct source){s->path, s->text, s->length});
        sqlite3_free(key);
    }
    return good;
}

bool stored_recordings_copy(struct sqlite3 *from, struct sqlite3 *to)
{
    return each_file(from, "SELECT digest, text, digest FROM recording_text ORDER BY rowid", 0,
                     insert, to);
}

/* ---- Encodings that releases up to 0.14.0 read ----------------------------------------------- */

/* They took a file for UTF-16 by its byte-order mark, or by a first character of ASCII. */
static const char *utf16_of(const struct source *file)
{
    const char *b = file->text;
    if (file->length < 2 || file->length % 2 != 0)
        return NULL;
    if (memcmp(b, "\xFE\xFF", 2) == 0 || (b[0] == 0 && b[1] != 0))
        return "UTF-16BE";
    return memcmp(b, "\xFF\xFE", 2) == 0 || (b[0] != 0 && b[1] == 0) ? "UTF-16LE" : NULL;
}

/* Writes at most two bytes for each byte, and moves *to behind them. */
static bool convert(const char *encoding, const char *bytes, size_t length, char **to)
{
    iconv_t converter = iconv_open("UTF-8", encoding);
    if ((intptr_t) converter == -1) {
        (void) memory_check_error(errno);
        return false;
    }
    char *from = (char *) bytes;
    size_t room = 2 * length;
    const bool good = iconv(converter, &from, &length, to, &room) != (size_t) -1;
    (void) iconv_close(converter);
    return good;
}

/* They skipped any bytes in comments and titles, and knew the µ of Latin-1 beside that of UTF-8. So
 * only the bad bytes are converted. */
static bool convert_bad_bytes(const struct source *file, char **to)
{
    for (const char *at = file->text, *end = at + file->length; at < end;) {
        if (*at != '\0' && (unsigned char) *at < 0x80) { /* nearly all, so they must be quick */
            *(*to)++ = *at++;
            continue;
        }
        const size_t size = utf8_length((const unsigned char *) at, (size_t) (end - at));
        if (size == 0 && !convert("ISO-8859-1", at, 1, to))
            return false;
        memcpy(*to, *at == '\0' ? "?" : at, size);
        *to += size;
        at += size > 0 ? size : 1;
    }
    return true;
}

/* A file in UTF-8 stays as it is. */
static bool add_to_document(void *document, const char *digest, const struct source *file)
{
    const char *utf16 = utf16_of(file);
    char *text = memory_resize(NULL, file->length + 1, 2), *end = text;
    const bool good
        = (utf16 != NULL ? convert(utf16, file->text, file->length, &end)
                         : convert_bad_bytes(file, &end))
          && document_add_stored_input(
              document, &(struct source){file->name, text, (size_t) (end - text)}, digest);
    free(text);
    return good;
}

bool stored_recordings_read(struct database *d, int64_t run, struct document *document,
                            struct failure *failure)
{
    /* A whole file serves for every way of reading it. `!` follows the blank in ASCII. */
    static const char sql[]
        = "SELECT * FROM (SELECT key, coalesce((SELECT text FROM recording_text WHERE digest = "
          "value), (SELECT group_concat(text, '') FROM recording_text WHERE digest > value || ' ' "
          "AND digest < value || '!')) AS content, value FROM origin, json_each(inputs) "
          "WHERE run_id = ?1) WHERE content IS NOT NULL";
    int version;
    return each_file(database_connection(d, &version), sql, run, add_to_document, document)
           || failure_set(failure, "cannot read the stored input files: the database is damaged");
}
