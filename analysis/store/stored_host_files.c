#include "analysis/store/stored_host_files.h"

#include <ctype.h>
#include <sqlite3.h>
#include <unistd.h>

#include "analysis/record/host_files.h"
#include "analysis/store/rows.h"

#define NAMED_MAX 10u

static bool insert(sqlite3 *db, const char *path, int64_t checksum)
{
    char *sql = sqlite3_mprintf("CREATE TABLE IF NOT EXISTS conclave_host_file (path TEXT, "
                                "checksum INTEGER, PRIMARY KEY (path, checksum)) WITHOUT ROWID;"
                                "INSERT OR IGNORE INTO conclave_host_file VALUES (%Q, %lld)",
                                path, (long long) checksum);
    return rows_execute(db, sql);
}

bool stored_host_files_write(struct sqlite3 *db, uint32_t *written)
{
    for (const char *path; (path = host_files_at(*written)) != NULL; ++*written)
        if (!insert(db, path, host_file_read(path).checksum))
            return false;
    return true;
}

bool stored_host_files_copy(struct sqlite3 *from, struct sqlite3 *to)
{
    sqlite3_stmt *rows;
    const int prepared = sqlite3_prepare_v2(from, "SELECT path, checksum FROM conclave_host_file",
                                            -1, &rows, NULL);
    bool good = true;
    if (prepared != SQLITE_OK)
        return prepared == SQLITE_ERROR; /* there is no such table */
    while (good && sqlite3_step(rows) == SQLITE_ROW) {
        const char *path = (const char *) sqlite3_column_text(rows, 0);
        good = path != NULL && insert(to, path, sqlite3_column_int64(rows, 1));
    }
    return sqlite3_finalize(rows) == SQLITE_OK && good;
}

/* ---- Comparing ------------------------------------------------------------------------------- */

struct comparison {
    sqlite3 *db;
    FILE *out;
    unsigned count;
};

static void name(struct comparison *c, const char *what, const char *path)
{
    if (c->count++ >= NAMED_MAX)
        return;
    fprintf(c->out, "  %s: ", what);
    for (; *path != '\0'; path++)
        (void) fputc(iscntrl((unsigned char) *path) ? '?' : *path, c->out);
    (void) fputc('\n', c->out);
}

/* A database can name any path, so this opens only those that the replay has read. */
static void name_read(struct comparison *c, enum host_file_kind kind, const char *sql,
                      const char *what)
{
    sqlite3_stmt *differs;
    if (sqlite3_prepare_v2(c->db, sql, -1, &differs, NULL) != SQLITE_OK)
        return;
    for (uint32_t i = 0; host_files_at(i) != NULL; i++) {
        const struct host_file now = host_file_read(host_files_at(i));
        (void) sqlite3_bind_int64(differs, 1, now.checksum);
        (void) sqlite3_bind_text(differs, 2, host_files_at(i), -1, SQLITE_STATIC);
        if (now.kind == kind && sqlite3_step(differs) == SQLITE_ROW)
            name(c, what, host_files_at(i));
        (void) sqlite3_reset(differs);
    }
    (void) sqlite3_finalize(differs);
}

static int name_if_missing(void *comparison, int, char **values, char **)
{
    if (*values != NULL && access(*values, F_OK) != 0)
        name(comparison, "a file that the server read is missing", *values);
    return 0;
}

/* A run that differs for another reason can read other files, and folders change often. So these
 * are named only if no file has changed. */
void stored_host_files_compare(struct database *d, FILE *out)
{
    static const char changed[]
        = "SELECT 1 FROM conclave_host_file WHERE path = ?2 AND checksum != ?1";
    static const char added[] = "SELECT 1 WHERE ?2 NOT IN (SELECT path FROM conclave_host_file)";
    int version;
    struct comparison c = {database_connection(d, &version), out, 0};
    if (host_files_at(0) == NULL)
        return;
    name_read(&c, HOST_FILE_PLAIN, changed, "a file that the server reads has changed");
    (void) sqlite3_exec(c.db, "SELECT DISTINCT path FROM conclave_host_file", name_if_missing, &c,
                        NULL);
    if (c.count == 0) {
        name_read(&c, HOST_FILE_PLAIN, added, "the server now also reads");
        name_read(&c, HOST_FILE_FOLDER, changed,
                  "a folder that the server opens has other entries");
    }
    if (c.count > NAMED_MAX)
        fprintf(out, "  and %u more\n", c.count - NAMED_MAX);
}
