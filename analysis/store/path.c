#include "analysis/store/path.h"

#include <errno.h>
#include <limits.h>
#include <pthread.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/memory.h"

/* SQLite takes some names for something else than a file: `:memory:`, or `file:a?mode=memory`. This
 * function returns a name of the same file that SQLite takes as it is. The caller frees it. */
static char *path_for_sqlite(const char *path)
{
    size_t size = strlen(path) + 3;
    char *name = memory_array(size, 1);
    (void) snprintf(name, size, "%s%s", *path == '/' ? "" : "./", path);
    return name;
}

static sqlite3_mem_methods usual_allocator;

static void *allocate(int size)
{
    return memory_needed(usual_allocator.xMalloc(size));
}

static void *reallocate(void *old, int size)
{
    return memory_needed(usual_allocator.xRealloc(old, size));
}

/* To a database, an exit in the middle of a transaction is a crash, which its journal undoes.
 * SQLite takes these settings only before its first use. */
static void configure_sqlite(void)
{
    if (sqlite3_config(SQLITE_CONFIG_GETMALLOC, &usual_allocator) != SQLITE_OK)
        return;
    sqlite3_mem_methods allocator = usual_allocator;
    allocator.xMalloc = allocate;
    allocator.xRealloc = reallocate;
    (void) sqlite3_config(SQLITE_CONFIG_MALLOC, &allocator);
    /* The statistics would lock a mutex at each allocation. */
    (void) sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
}

int path_open(const char *path, int flags, struct sqlite3 **db)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    (void) pthread_once(&once, configure_sqlite);
    char *name = path_for_sqlite(path);
    flags |= SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX;
    const int code = sqlite3_open_v2(name, db, flags, NULL);
    free(name);
    return code;
}

static bool ends_with(const char *path, const char *ending)
{
    size_t length = strlen(path), own = strlen(ending);
    return length >= own && strcmp(path + length - own, ending) == 0;
}

/* Whether a new file can be made in the folder of the path. */
static bool folder_takes_files(const char *path, struct failure *failure)
{
    char *folder = path_for_sqlite(path);
    char *slash = strrchr(folder, '/');
    slash[slash == folder] = '\0';
    bool good
        = access(folder, W_OK) == 0
          || failure_set_user(failure, "%s: cannot make this file: %s", path, strerror(errno));
    free(folder);
    return good;
}

bool path_keeps_results(const char *path, struct failure *failure)
{
    static const char *const own[] = {"-journal", "-wal", "-shm"};
    struct stat status;
    if (*path == '\0')
        return failure_set_user(failure, "--db needs the name of a file");
    for (unsigned i = 0; i < sizeof own / sizeof *own; i++)
        if (ends_with(path, own[i]))
            return failure_set_user(failure,
                                    "%s: SQLite uses names that end in `%s` for temporary files; "
                                    "give --db another name",
                                    path, own[i]);
    if (stat(path, &status) != 0)
        return errno != ENOENT || folder_takes_files(path, failure)
               || failure_set_user(failure, "%s: %s", path, strerror(errno));
    return S_ISREG(status.st_mode)
           || failure_set_user(failure,
                               "%s: is %s, which cannot keep results; give --db another name", path,
                               S_ISDIR(status.st_mode) ? "a directory" : "not a regular file");
}

/* Byte 18 of the header is 2 in WAL mode. SQLite itself cannot tell before it has read the file. */
static bool is_in_wal_mode(const char *path)
{
    unsigned char header[19] = {0};
    FILE *file = fopen(path, "rb");
    if (file == NULL) {
        (void) memory_check_error(errno);
        return false;
    }
    const size_t length = fread(header, 1, sizeof header, file);
    (void) fclose(file);
    return length == sizeof header && header[18] == 2;
}

const char *path_error_text(struct sqlite3 *db)
{
    const char *text = sqlite3_errmsg(db);
    if ((sqlite3_errcode(db) & 255) != SQLITE_IOERR)
        return text;
    /* After a failed COMMIT, only the file itself knows the cause. */
    int error = sqlite3_system_errno(db);
    if (error == 0)
        (void) sqlite3_file_control(db, "main", SQLITE_FCNTL_LAST_ERRNO, &error);
    return error != 0 ? strerror(error) : text;
}

bool path_explain_read_only(const char *path, int code, struct failure *failure)
{
    if (code == SQLITE_READONLY_ROLLBACK)
        return !failure_set_user(failure,
                                 "%s: a command was killed while it wrote to this database. SQLite "
                                 "can repair it, but may not write here; copy %s and %s-journal to "
                                 "a folder of yours",
                                 path, path, path);
    if (code != SQLITE_READONLY_DIRECTORY && (code & 255) != SQLITE_CANTOPEN)
        return false;
    struct failure folder = {0};
    const bool is_read_only = !folder_takes_files(path, &folder) && folder.user;
    failure_clear(&folder);
    if (!is_read_only || !is_in_wal_mode(path))
        return false;
    char log[PATH_MAX];
    const bool has_log
        = snprintf(log, sizeof log, "%s-wal", path) < (int) sizeof log && access(log, F_OK) == 0;
    return !failure_set_user(failure,
                             "%s: is in WAL mode, so even a reader must make files beside it, but "
                             "its folder is read-only; copy %s%s%s to a folder of yours",
                             path, path, has_log ? " and " : "", has_log ? log : "");
}
