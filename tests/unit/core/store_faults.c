/* A full disk, a locked file, reads and writes that fail, and a killed process. These tests put a
 * file system between SQLite and the real one. For every n, it lets the n-th operation fail, alone
 * or with all later ones. */
#include <criterion/criterion.h>
#include <signal.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "analysis/store/query.h"
#include "analysis/store/writer.h"
#include "analysis/variants/groups.h"
#include "tests/tools/checks/sample.h"
#include "tests/unit/core/finished.h"

struct shim_file {
    sqlite3_file base;
    sqlite3_file *real; /* in the same block of memory, after this struct */
};

enum operation { OPERATION_READ, OPERATION_WRITE, OPERATION_SYNC, OPERATION_LOCK, OPERATION_COUNT };

static struct {
    sqlite3_vfs *real;
    int count[OPERATION_COUNT];
    enum operation failing;
    int fail_at, error; /* fail_at 0: no operation fails */
    bool lasting;       /* all later operations fail, too */
    bool killing;       /* the operation kills the process instead of failing */
} shim;

static int step(enum operation operation)
{
    int count = ++shim.count[operation];
    if (operation != shim.failing || shim.fail_at == 0)
        return SQLITE_OK;
    if (shim.killing && count == shim.fail_at)
        (void) raise(SIGKILL);
    return count == shim.fail_at || (shim.lasting && count > shim.fail_at) ? shim.error : SQLITE_OK;
}

static sqlite3_file *real_of(sqlite3_file *file)
{
    return ((struct shim_file *) file)->real;
}

#define STEP(name, operation, parameters, ...)                                                     \
    static int name parameters                                                                     \
    {                                                                                              \
        int error = step(operation);                                                               \
        return error != SQLITE_OK ? error : real_of(f)->pMethods->name(real_of(f), __VA_ARGS__);   \
    }

static int xClose(sqlite3_file *f)
{
    return real_of(f)->pMethods->xClose(real_of(f));
}
/* A killed process loses nothing that it has written, so no sync must reach the disk. */
static int xSync(sqlite3_file *, int)
{
    return step(OPERATION_SYNC);
}
static int xFileSize(sqlite3_file *f, sqlite3_int64 *size)
{
    return real_of(f)->pMethods->xFileSize(real_of(f), size);
}
static int xCheckReservedLock(sqlite3_file *f, int *out)
{
    return real_of(f)->pMethods->xCheckReservedLock(real_of(f), out);
}
static int xUnlock(sqlite3_file *f, int level)
{
    return real_of(f)->pMethods->xUnlock(real_of(f), level);
}
static int xFileControl(sqlite3_file *f, int what, void *argument)
{
    return real_of(f)->pMethods->xFileControl(real_of(f), what, argument);
}
static int xSectorSize(sqlite3_file *f)
{
    return real_of(f)->pMethods->xSectorSize(real_of(f));
}
static int xDeviceCharacteristics(sqlite3_file *f)
{
    return real_of(f)->pMethods->xDeviceCharacteristics(real_of(f));
}
static int xTruncate(sqlite3_file *f, sqlite3_int64 size)
{
    return real_of(f)->pMethods->xTruncate(real_of(f), size);
}
STEP(xRead, OPERATION_READ, (sqlite3_file * f, void *into, int size, sqlite3_int64 at), into, size,
     at)
STEP(xWrite, OPERATION_WRITE, (sqlite3_file * f, const void *from, int size, sqlite3_int64 at),
     from, size, at)
STEP(xLock, OPERATION_LOCK, (sqlite3_file * f, int level), level)

static const sqlite3_io_methods methods = {.iVersion = 1,
                                           .xClose = xClose,
                                           .xRead = xRead,
                                           .xWrite = xWrite,
                                           .xTruncate = xTruncate,
                                           .xSync = xSync,
                                           .xFileSize = xFileSize,
                                           .xLock = xLock,
                                           .xUnlock = xUnlock,
                                           .xCheckReservedLock = xCheckReservedLock,
                                           .xFileControl = xFileControl,
                                           .xSectorSize = xSectorSize,
                                           .xDeviceCharacteristics = xDeviceCharacteristics};

static int open_file(sqlite3_vfs *, const char *name, sqlite3_file *file, int flags, int *out)
{
    struct shim_file *f = (struct shim_file *) file;
    f->real = (sqlite3_file *) (void *) (f + 1);
    int error = shim.real->xOpen(shim.real, name, f->real, flags, out);
    f->base.pMethods = f->real->pMethods != NULL ? &methods : NULL;
    return error;
}

/* The tests do not wait for a lock. Time only seems to pass. */
static int sleep_not(sqlite3_vfs *, int microseconds)
{
    return microseconds;
}

static void shim_install(sqlite3_vfs *vfs)
{
    shim.real = sqlite3_vfs_find(NULL);
    *vfs = *shim.real;
    vfs->zName = "shim";
    vfs->szOsFile = (int) sizeof(struct shim_file) + shim.real->szOsFile;
    vfs->xOpen = open_file;
    vfs->xSleep = sleep_not;
    cr_assert_eq(sqlite3_vfs_register(vfs, 1), SQLITE_OK);
}

static bool store_one(const char *path, const struct run_record *record, struct failure *failure)
{
    struct store *s = store_open(path, failure);
    bool stored = s != NULL && store_begin(s, failure) && store_write(s, record, 0, NULL, failure)
                  && store_commit(s, failure);
    store_close(s);
    return stored;
}

static int take_text(void *context, int, char **values, char **)
{
    (void) snprintf(context, 40, "%s", values[0]);
    return 0;
}

/* What another program finds in the file: a sound database with the expected number of runs. */
static void expect_whole(const char *path, bool stored, int earlier)
{
    sqlite3 *db;
    char text[40] = "", count[40] = "";
    cr_assert_eq(sqlite3_open(path, &db), SQLITE_OK);
    sqlite3_exec(db, "PRAGMA integrity_check", take_text, text, NULL);
    sqlite3_exec(db, "SELECT count(*) FROM run", take_text, count, NULL);
    sqlite3_close(db);
    cr_assert_str_eq(text, "ok", "%s fails at %d", text, shim.fail_at);
    cr_assert(strtol(count, NULL, 10) == earlier + stored, "%s runs after one was %s", count,
              stored ? "stored" : "not");
}

/* The contents of the file before the test. */
enum earlier {
    NO_FILE,
    ONE_RUN,
    FIRST_RELEASE,  /* a database of version 1, which the program must convert */
    SECOND_RELEASE, /* the same in version 2 */
    TWELFTH_SCHEMA  /* its conversion moves data between tables */
};
static const char *const earlier_paths[] = {
    [FIRST_RELEASE] = "tests/data/databases/0.1.0/runs.db",
    [SECOND_RELEASE] = "tests/data/databases/0.2.0/runs.db",
    [TWELFTH_SCHEMA] = "tests/data/databases/0.14.0/runs.db",
};
static const int earlier_runs[] = {
    [NO_FILE] = 0, [ONE_RUN] = 1, [FIRST_RELEASE] = 9, [SECOND_RELEASE] = 9, [TWELFTH_SCHEMA] = 10};

static void copy_file(const char *from, const char *to)
{
    char buffer[4096];
    size_t size;
    FILE *in = fopen(from, "rb"), *out = fopen(to, "wb");
    cr_assert_not_null(in, "%s", from);
    cr_assert_not_null(out, "%s", to);
    while ((size = fread(buffer, 1, sizeof buffer, in)) > 0)
        cr_assert_eq(fwrite(buffer, 1, size, out), size);
    (void) fclose(in);
    cr_assert_eq(fclose(out), 0);
}

static void prepare(const char *path, enum earlier earlier, const struct run_record *record)
{
    struct failure failure = {0};
    (void) unlink(path);
    if (earlier == ONE_RUN)
        cr_assert(store_one(path, record, &failure));
    if (earlier_paths[earlier] != NULL)
        copy_file(earlier_paths[earlier], path);
    memset(shim.count, 0, sizeof shim.count);
}

static struct finished finish_short_run(void)
{
    static sqlite3_vfs vfs;
    if (shim.real == NULL)
        shim_install(&vfs);
    return finish_run("duration: 3s\ncluster: {nodes: 3}\nalgorithm: raft\n", 1);
}

/* There are hundreds of reads and writes, but few syncs and locks. */
static int next_try(enum operation operation, int at)
{
    const bool frequent = operation == OPERATION_READ || operation == OPERATION_WRITE;
    return at + (frequent ? (int) sample_step() : 1);
}

/* Lets each operation fail, one in each try. Returns how many failures were reported. */
static int fail_each(enum operation operation, int error, enum earlier earlier, bool lasting)
{
    struct finished f = finish_short_run();
    char *folder = make_folder(), *path = path_in(folder, "runs.db");
    bool reached = true;
    int failures = 0;
    for (int at = 1; reached; at = next_try(operation, at)) {
        struct failure failure = {0};
        prepare(path, earlier, &f.record);
        shim.failing = operation;
        shim.error = error;
        shim.lasting = lasting;
        shim.fail_at = at;
        bool stored = store_one(path, &f.record, &failure);
        reached = shim.count[operation] >= at;
        shim.fail_at = 0;
        failures += !stored;
        cr_assert(stored != failure.set, "at %d: %s", at, stored ? "stored" : "silent");
        if (access(path, F_OK) == 0)
            expect_whole(path, stored, earlier_runs[earlier]);
        else
            cr_assert(!stored && earlier == NO_FILE);
        failure_clear(&failure);
    }
    finished_close(&f);
    remove_folder(folder);
    free(path);
    return failures;
}

static bool take_number(void *context, const struct database_row *row)
{
    *(int64_t *) context = row_number(row, 0);
    return true;
}

/* After a killed command, the next one must find whole runs. */
static void expect_readable(const char *path, int earlier, int at)
{
    struct failure failure = {0};
    int64_t runs = 0, metrics = 0;
    struct database *d = database_open(path, &failure);
    cr_assert_not_null(d, "killed at %d: %s", at, failure_text(&failure));
    cr_assert(database_each(d, "SELECT count(*) FROM run", 0, take_number, &runs, &failure));
    cr_assert(database_each(d, "SELECT count(DISTINCT run_id) FROM metric", 0, take_number,
                            &metrics, &failure));
    database_close(d);
    cr_assert(runs == earlier || runs == earlier + 1, "killed at %d: %d runs", at, (int) runs);
    cr_assert_eq(runs, metrics);
    expect_whole(path, runs > earlier, earlier);
}

/* Kills the process at each operation, one in each try. Returns the number of killed processes. */
static int kill_at_each(enum operation operation, enum earlier earlier)
{
    struct finished f = finish_short_run();
    char *folder = make_folder(), *path = path_in(folder, "runs.db");
    int killed = 0, status = 0;
    for (int at = 1; at == 1 || WIFSIGNALED(status); at = next_try(operation, at)) {
        prepare(path, earlier, &f.record);
        pid_t child = fork();
        cr_assert_geq(child, 0);
        if (child == 0) {
            struct failure failure = {0};
            shim.failing = operation;
            shim.killing = true;
            shim.fail_at = at;
            _exit(!store_one(path, &f.record, &failure));
        }
        cr_assert_eq(waitpid(child, &status, 0), child);
        killed += WIFSIGNALED(status);
        expect_readable(path, earlier_runs[earlier], at);
    }
    finished_close(&f);
    remove_folder(folder);
    free(path);
    return killed;
}

Test(store_faults, a_full_disk_leaves_a_whole_database)
{
    for (int lasting = 0; lasting < 2; lasting++) {
        cr_expect_gt(fail_each(OPERATION_WRITE, SQLITE_FULL, NO_FILE, lasting), 0);
        cr_expect_gt(fail_each(OPERATION_WRITE, SQLITE_FULL, ONE_RUN, lasting), 0);
    }
}

Test(store_faults, a_write_or_sync_that_fails_leaves_a_whole_database)
{
    for (int i = 0; i < 4; i++) {
        enum earlier earlier = i & 1 ? ONE_RUN : NO_FILE;
        cr_expect_gt(fail_each(OPERATION_WRITE, SQLITE_IOERR_WRITE, earlier, i & 2), 0);
        cr_expect_gt(fail_each(OPERATION_SYNC, SQLITE_IOERR_FSYNC, earlier, i & 2), 0);
    }
}

Test(store_faults, a_read_that_fails_or_finds_nonsense_leaves_a_whole_database)
{
    for (int lasting = 0; lasting < 2; lasting++) {
        cr_expect_gt(fail_each(OPERATION_READ, SQLITE_IOERR_READ, ONE_RUN, lasting), 0);
        cr_expect_gt(fail_each(OPERATION_READ, SQLITE_CORRUPT, ONE_RUN, lasting), 0);
    }
}

/* Opens the file and reads the groups of its runs. False: an error was reported. */
static bool read_all_runs(const char *path)
{
    struct failure failure = {0};
    struct run_groups groups = {0};
    struct database *d = database_open(path, &failure);
    bool read = d != NULL && groups_read(d, NULL, &groups, &failure);
    cr_assert(read != failure.set, "at %d: %s", shim.fail_at, read ? "read" : "silent");
    cr_assert(!read || (int) groups.run_count == earlier_runs[FIRST_RELEASE],
              "a read that fails at %d hides runs: %d are left", shim.fail_at,
              (int) groups.run_count);
    groups_free(&groups);
    database_close(d);
    failure_clear(&failure);
    return read;
}

Test(store_faults, a_read_that_fails_never_hides_runs_from_compare)
{
    struct finished f = finish_short_run();
    char *folder = make_folder(), *path = path_in(folder, "runs.db");
    int failures = 0;
    prepare(path, FIRST_RELEASE, &f.record);
    shim.failing = OPERATION_READ;
    shim.error = SQLITE_IOERR_READ;
    do {
        shim.fail_at++;
        shim.count[OPERATION_READ] = 0;
        failures += !read_all_runs(path);
    } while (shim.count[OPERATION_READ] >= shim.fail_at);
    shim.fail_at = 0;
    cr_expect_gt(failures, 0);
    finished_close(&f);
    remove_folder(folder);
    free(path);
}

Test(store_faults, a_command_waits_for_a_lock_that_ends)
{
    cr_expect_eq(fail_each(OPERATION_LOCK, SQLITE_BUSY, NO_FILE, false), 0);
    cr_expect_eq(fail_each(OPERATION_LOCK, SQLITE_BUSY, ONE_RUN, false), 0);
    cr_expect_eq(fail_each(OPERATION_LOCK, SQLITE_BUSY, FIRST_RELEASE, false), 0);
}

Test(store_faults, a_lock_that_stays_is_reported_and_leaves_a_whole_database)
{
    cr_expect_gt(fail_each(OPERATION_LOCK, SQLITE_BUSY, NO_FILE, true), 0);
    cr_expect_gt(fail_each(OPERATION_LOCK, SQLITE_BUSY, ONE_RUN, true), 0);
}

Test(store_faults, a_conversion_that_fails_leaves_the_old_content)
{
    cr_expect_gt(fail_each(OPERATION_WRITE, SQLITE_FULL, FIRST_RELEASE, true), 0);
    cr_expect_gt(fail_each(OPERATION_WRITE, SQLITE_FULL, SECOND_RELEASE, true), 0);
    cr_expect_gt(fail_each(OPERATION_WRITE, SQLITE_IOERR_WRITE, FIRST_RELEASE, false), 0);
    cr_expect_gt(fail_each(OPERATION_SYNC, SQLITE_IOERR_FSYNC, FIRST_RELEASE, false), 0);
    cr_expect_gt(fail_each(OPERATION_READ, SQLITE_IOERR_READ, FIRST_RELEASE, false), 0);
}

Test(store_faults, a_killed_command_leaves_a_database_that_the_next_one_can_read)
{
    cr_expect_gt(kill_at_each(OPERATION_WRITE, ONE_RUN), 0);
    cr_expect_gt(kill_at_each(OPERATION_WRITE, FIRST_RELEASE), 0);
    cr_expect_gt(kill_at_each(OPERATION_SYNC, FIRST_RELEASE), 0);
    cr_expect_gt(kill_at_each(OPERATION_WRITE, SECOND_RELEASE), 0);
    cr_expect_gt(kill_at_each(OPERATION_SYNC, SECOND_RELEASE), 0);
    cr_expect_gt(kill_at_each(OPERATION_SYNC, TWELFTH_SCHEMA), 0);
}
