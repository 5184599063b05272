/* The calls that name a file by a path. */
#include <string.h>
#include <unistd.h>

#include "analysis/program/native/calls/beneath.h"
#include "analysis/program/native/calls/changes.h"
#include "analysis/program/native/calls/clocks.h"
#include "analysis/program/native/calls/disk.h"
#include "analysis/program/native/calls/fifos.h"
#include "analysis/program/native/calls/installed.h"
#include "analysis/program/native/calls/paths.h"
#include "analysis/program/native/calls/pipes.h"
#include "analysis/program/native/calls/snapshots.h"
#include "analysis/program/native/calls/users.h"
#include "analysis/program/native/core/trap.h"
#include "analysis/program/native/kernel_lines.h"

/* Only fifo_open() waits, and no call uses these afterwards. */
static struct place place, other_place;

/* ---- Reading --------------------------------------------------------------------------------- */

static long sys_newfstatat(int folder, const char *path, struct stat *facts, int flags)
{
    long result = path_resolve(folder, path, flags, &place);
    if (result < 0 || place.kind == PLACE_DESCRIPTOR)
        return result < 0 ? result : sys_fstat(place.number, facts);
    const bool is_simulated = strncmp(place.real, "/proc/", 6) == 0 || place.kind == PLACE_DEVICE;
    result = real(lstat, place.real, facts);
    if (result == 0 && is_simulated)
        *facts = (struct stat){.st_mode = facts->st_mode, .st_rdev = facts->st_rdev, .st_nlink = 1};
    if (result == 0)
        disk_disguise(facts, place_is_in_root(&place));
    return result;
}

static long sys_faccessat2(int folder, const char *path, int mode, int flags)
{
    long result = path_resolve(folder, path, flags, &place);
    if (result < 0 || place.kind == PLACE_DESCRIPTOR)
        return result;
    result = real(access, place.real, place.is_beneath ? mode & ~W_OK : mode);
    const bool is_fixed = place.kind == PLACE_READ_ONLY && !place.is_beneath;
    return result == 0 && (mode & W_OK) != 0 && is_fixed ? -EROFS : result;
}

static long sys_readlinkat(int folder, const char *path, char *into, int size)
{
    long result = path_resolve(folder, path, AT_SYMLINK_NOFOLLOW, &place);
    if (result < 0 || size <= 0)
        return result < 0 ? result : -EINVAL;
    if (place.is_program)
        strcpy(place.name, self->process->program);
    else if (place.kind != PLACE_DESCRIPTOR)
        return real(readlink, place.real, into, size);
    else if (path_of_descriptor(place.number, place.name) != 0)
        return -EINVAL;
    result = MIN((long) strlen(place.name), size);
    memcpy(into, place.name, result);
    return result;
}

static long sys_getcwd(char *into, size_t size)
{
    const long result = path_of_descriptor(AT_FDCWD, place.name);
    if (result < 0 || strlen(place.name) >= size)
        return result < 0 ? result : -ERANGE;
    return stpcpy(into, place.name) - into + 1;
}

static long sys_fchdir(int fd)
{
    if (descriptor_of_kind(fd, FILE_DISK) == NULL)
        return descriptor_file(fd) == NULL ? -EBADF : -ENOTDIR;
    return real(fchdir, fd);
}

static long sys_chdir(const char *path)
{
    const long result = path_resolve(AT_FDCWD, path, 0, &place);
    if (result < 0)
        return result;
    return place.kind == PLACE_DESCRIPTOR ? sys_fchdir(place.number) : real(chdir, place.real);
}

/* ---- Changing folders ------------------------------------------------------------------------ */

static bool exists(const struct place *p)
{
    struct stat facts;
    return real(lstat, p->real, &facts) == 0;
}

/* Finds a name that a call adds or removes. `if_exists` is the error for a name that is fixed. */
static long resolve_entry(int folder, const char *path, struct place *p, int if_exists)
{
    const long result = path_resolve(folder, path, AT_SYMLINK_NOFOLLOW, p);
    if (result == 0)
        beneath_copy(p);
    if (result < 0 || p->kind == PLACE_OWN)
        return result;
    return exists(p) ? -if_exists : -EROFS;
}

/* Dates the folder of the place, if the call has succeeded. */
static long entry_changed(struct place *p, long result)
{
    char *slash = strrchr(p->real, '/');
    if (result < 0)
        return result;
    *slash = '\0';
    disk_changed(AT_FDCWD, p->real);
    *slash = '/';
    return result;
}

static long entry_created(struct place *p, long result)
{
    struct stat facts;
    if (result >= 0 && real(lstat, p->real, &facts) == 0) {
        disk_created(&facts);
        disk_changed(AT_FDCWD, p->real);
    }
    return entry_changed(p, result);
}

static long sys_mkdirat(int folder, const char *path, int mode)
{
    const long result = resolve_entry(folder, path, &place, EEXIST);
    return result < 0 ? result : entry_created(&place, real(mkdir, place.real, mode));
}

static long sys_mknodat(int folder, const char *path, int mode)
{
    const long result = resolve_entry(folder, path, &place, EEXIST);
    if (result == 0 && (S_ISCHR(mode) || S_ISBLK(mode)))
        return gap_refuse(EPERM, "a new device file");
    return result < 0 ? result : entry_created(&place, real(mknod, place.real, mode, 0));
}

long disk_make_socket(const char *path, int mode)
{
    return sys_mknodat(AT_FDCWD, path, S_IFSOCK | mode);
}

static long sys_symlinkat(const char *target, int folder, const char *path)
{
    const long result = resolve_entry(folder, path, &place, EEXIST);
    return result < 0 ? result : entry_created(&place, real(symlink, target, place.real));
}

static long sys_unlinkat(int folder, const char *path, int flags)
{
    const long result = resolve_entry(folder, path, &place, EROFS);
    if (result == 0)
        beneath_release(&place);
    return result < 0 ? result : entry_changed(&place, real(unlinkat, AT_FDCWD, place.real, flags));
}

static long sys_renameat2(int folder, const char *path, int new_folder, const char *new_path,
                          int flags)
{
    long result = resolve_entry(folder, path, &place, EROFS);
    if (result < 0 || (result = resolve_entry(new_folder, new_path, &other_place, EROFS)) < 0)
        return result;
    beneath_release(&place);
    beneath_release(&other_place);
    const bool replaces = exists(&other_place);
    result = real(renameat2, AT_FDCWD, place.real, AT_FDCWD, other_place.real, flags);
    if (result == 0 && replaces)
        changes_add_of(FILE_REPLACES, AT_FDCWD, other_place.real);
    return entry_changed(&other_place, entry_changed(&place, result));
}

/* A second name for a read-only file would make it writable. */
static long sys_linkat(int folder, const char *path, int new_folder, const char *new_path,
                       int flags)
{
    long result
        = path_resolve(folder, path, flags & AT_SYMLINK_FOLLOW ? 0 : AT_SYMLINK_NOFOLLOW, &place);
    if (result < 0 || (result = resolve_entry(new_folder, new_path, &other_place, EEXIST)) < 0)
        return result;
    beneath_copy(&place);
    if (!place_is_own(&place))
        return -EXDEV;
    return entry_changed(&other_place, real(link, place.real, other_place.real));
}

/* ---- Opening --------------------------------------------------------------------------------- */

static long open_fifo(const struct stat *real_facts, int flags)
{
    if ((~flags & (O_CREAT | O_EXCL)) == 0)
        return -EEXIST;
    if ((flags & O_DIRECTORY) != 0)
        return -ENOTDIR;
    if ((flags & O_PATH) != 0)
        return gap_refuse(EACCES, "O_PATH for a named pipe");
    return fifo_open(disk_inode(real_facts->st_ino), flags);
}

static long open_real(int flags, int mode)
{
    const int not_for_linux = O_CLOEXEC | O_SYNC | O_DIRECT | O_NOATIME | O_ASYNC;
    const bool writes = (flags & O_PATH) == 0 && (flags & (O_ACCMODE | O_TRUNC)) != 0;
    struct stat facts;
    if (writes)
        beneath_copy(&place);
    const long found = real(lstat, place.real, &facts);
    if (!place_is_own(&place) && (found == 0 ? writes : (flags & O_CREAT) != 0))
        return found == 0 && (flags & O_EXCL) != 0 ? -EEXIST : -EROFS;
    if (found == 0 && S_ISFIFO(facts.st_mode) && place_is_own(&place))
        return open_fifo(&facts, flags);
    /* A real pipe, socket or device leads out of the run. */
    if (found == 0 && !S_ISREG(facts.st_mode) && !S_ISDIR(facts.st_mode) && !S_ISLNK(facts.st_mode))
        return -EACCES;
    const int real_flags = (flags & ~not_for_linux) | O_NOFOLLOW;
    /* changes_write() reads the bytes that it replaces. */
    long fd = (flags & O_ACCMODE) == O_WRONLY
                  ? real(open, place.real, real_flags ^ O_WRONLY ^ O_RDWR, mode)
                  : -EACCES;
    if (fd == -EACCES)
        fd = real(open, place.real, real_flags, mode);
    if (fd < 0)
        return fd;
    if (path_is_installed(place.real))
        installed_note_read(place.real);
    if (found != 0)
        (void) entry_created(&place, fd);
    else if (writes && (flags & O_TRUNC) != 0)
        disk_resized(fd, NULL);
    return disk_adopt(fd, flags, place_is_own(&place), place_is_in_root(&place));
}

/* The program starts in the folder of the server file, so a path within it is relative. */
static void note_log(const char *name)
{
    const size_t length = strlen(machine->beneath);
    const bool is_within
        = length > 0 && strncmp(name, machine->beneath, length) == 0 && name[length] == '/';
    note(KERNEL_SIGN_LOG "%s", is_within ? name + length + 1 : name);
}

static long sys_openat(int folder, const char *path, int flags, int mode)
{
    const bool follows = (flags & O_NOFOLLOW) == 0 && (~flags & (O_CREAT | O_EXCL)) != 0;
    long result = path_resolve(folder, path, follows ? 0 : AT_SYMLINK_NOFOLLOW, &place);
    if (result < 0)
        return result;
    if ((flags & O_TMPFILE) == O_TMPFILE)
        return -EOPNOTSUPP;
    if (place.kind == PLACE_DEVICE)
        return (flags & O_DIRECTORY) != 0 ? -ENOTDIR : device_open(place.number, flags);
    if (place.kind == PLACE_DESCRIPTOR && descriptor_file(place.number)->kind != FILE_DISK)
        return descriptor_duplicate(place.number, 0, flags);
    if (place.kind == PLACE_DESCRIPTOR) { /* the file is opened anew */
        result = path_of_descriptor(place.number, other_place.name);
        if (result < 0 || (result = path_resolve(AT_FDCWD, other_place.name, 0, &place)) < 0)
            return result;
    }
    if ((flags & O_APPEND) != 0 && (flags & O_ACCMODE) != O_RDONLY && place_is_own(&place))
        note_log(place.name);
    return snapshot_can_open(place.real, flags) ? snapshot_open(flags) : open_real(flags, mode);
}

/* ---- Changing files -------------------------------------------------------------------------- */

/* Linux lets a program change the mode, owner and dates of a socket or pipe, too. */
static bool is_socket_or_pipe(const struct place *p)
{
    return p->kind == PLACE_DESCRIPTOR
           && (descriptor_of_kind(p->number, FILE_SOCKET) != NULL
               || descriptor_of_kind(p->number, FILE_PIPE) != NULL);
}

/* Finds a file whose facts a call changes. NULL names the descriptor itself. */
static long resolve_own(int folder, const char *path, int flags)
{
    const long result = path_resolve(folder, path != NULL ? path : "",
                                     flags | (path ? 0 : AT_EMPTY_PATH), &place);
    if (result < 0 || is_socket_or_pipe(&place))
        return result;
    if (place.kind == PLACE_DESCRIPTOR && descriptor_of_kind(place.number, FILE_DISK) == NULL)
        return gap_refuse(EINVAL, "a change of the mode, owner or dates of a special file");
    if (place.kind == PLACE_DESCRIPTOR)
        return disk_check_own(place.number);
    beneath_copy(&place);
    return place_is_own(&place) ? 0 : exists(&place) ? -EROFS : -ENOENT;
}

static long sys_fchmodat(int folder, const char *path, int mode)
{
    const long result = resolve_own(folder, path, 0);
    if (result < 0)
        return result;
    if (is_socket_or_pipe(&place)) {
        struct pipe_end *e = descriptor_of_kind(place.number, FILE_PIPE);
        if (e != NULL)
            e->mode = mode & 07777;
        return 0;
    }
    return place.kind == PLACE_DESCRIPTOR ? real(fchmod, place.number, mode)
                                          : real(chmod, place.real, mode);
}

static long sys_fchownat(int folder, const char *path, int user, int group, int flags)
{
    const long result = resolve_own(folder, path, flags);
    if (result < 0 || is_socket_or_pipe(&place))
        return result;
    if (machine->pretends_user && place.kind != PLACE_DESCRIPTOR && !exists(&place))
        return -ENOENT;
    if (machine->pretends_user)
        return users_are_present(user, group) ? 0 : gap_refuse(EPERM, "another owner of a file");
    return place.kind == PLACE_DESCRIPTOR ? real(fchown, place.number, user, group)
                                          : real(lchown, place.real, user, group);
}

static long sys_utimensat(int folder, const char *path, const struct timespec *given, int flags)
{
    const long result = resolve_own(folder, path, flags);
    struct timespec times[2];
    if (result < 0 || is_socket_or_pipe(&place))
        return result;
    for (int i = 0; i < 2; i++)
        times[i] = given == NULL || given[i].tv_nsec == UTIME_NOW
                       ? clocks_split(clocks_read(CLOCK_REALTIME))
                       : given[i];
    return place.kind == PLACE_DESCRIPTOR
               ? real(utimensat, place.number, NULL, times, 0)
               : real(utimensat, AT_FDCWD, place.real, times, AT_SYMLINK_NOFOLLOW);
}

static long sys_truncate(const char *path, long length)
{
    long result = resolve_own(AT_FDCWD, path, 0);
    if (result == 0 && is_socket_or_pipe(&place))
        return -EINVAL;
    if (result == 0 && (result = real(truncate, place.real, length)) == 0)
        disk_resized(AT_FDCWD, place.real);
    return result;
}

/* ---- The older forms of these calls ---------------------------------------------------------- */

#define HERE AT_FDCWD
#define NO_FOLLOW AT_SYMLINK_NOFOLLOW
#define OLDER(name, parameters, call)                                                              \
    static long sys_##name parameters                                                              \
    {                                                                                              \
        return sys_##call;                                                                         \
    }

OLDER(open, (const char *path, int flags, int mode), openat(HERE, path, flags, mode))
OLDER(creat, (const char *path, int mode), openat(HERE, path, O_CREAT | O_WRONLY | O_TRUNC, mode))
OLDER(stat, (const char *path, struct stat *facts), newfstatat(HERE, path, facts, 0))
OLDER(lstat, (const char *path, struct stat *facts), newfstatat(HERE, path, facts, NO_FOLLOW))
OLDER(faccessat, (int folder, const char *path, int mode), faccessat2(folder, path, mode, 0))
OLDER(readlink, (const char *path, char *into, int size), readlinkat(HERE, path, into, size))
OLDER(mkdir, (const char *path, int mode), mkdirat(HERE, path, mode))
OLDER(mknod, (const char *path, int mode), mknodat(HERE, path, mode))
OLDER(symlink, (const char *target, const char *path), symlinkat(target, HERE, path))
OLDER(unlink, (const char *path), unlinkat(HERE, path, 0))
OLDER(rmdir, (const char *path), unlinkat(HERE, path, AT_REMOVEDIR))
OLDER(rename, (const char *from, const char *to), renameat2(HERE, from, HERE, to, 0))
OLDER(renameat, (int a, const char *from, int b, const char *to), renameat2(a, from, b, to, 0))
OLDER(link, (const char *from, const char *to), linkat(HERE, from, HERE, to, 0))
OLDER(chmod, (const char *path, int mode), fchmodat(HERE, path, mode))
OLDER(fchmod, (int fd, int mode), fchmodat(fd, NULL, mode))
OLDER(chown, (const char *path, int user, int group), fchownat(HERE, path, user, group, 0))
OLDER(lchown, (const char *path, int user, int group), fchownat(HERE, path, user, group, NO_FOLLOW))
OLDER(fchown, (int fd, int user, int group), fchownat(fd, NULL, user, group, 0))

long sys_access(const char *path, int mode)
{
    return sys_faccessat2(HERE, path, mode, 0);
}

static long lacks_attributes(void)
{
    return -EOPNOTSUPP;
}

#define ATTRIBUTES(verb)                                                                           \
    CALL_AS(verb, lacks_attributes), CALL_AS(l##verb, lacks_attributes),                           \
        CALL_AS(f##verb, lacks_attributes)

CALL_TABLE(file, CALL(newfstatat), CALL(faccessat2), CALL(readlinkat), CALL(getcwd), CALL(fchdir),
           CALL(chdir), CALL(mkdirat), CALL(mknodat), CALL(mknod), CALL(symlinkat), CALL(unlinkat),
           CALL(renameat2), CALL(linkat), CALL(openat), CALL(fchmodat), CALL(fchownat),
           CALL(utimensat), CALL(truncate), CALL(open), CALL(creat), CALL(stat), CALL(lstat),
           CALL(faccessat), CALL(access), CALL(readlink), CALL(mkdir), CALL(symlink), CALL(unlink),
           CALL(rmdir), CALL(rename), CALL(renameat), CALL(link), CALL(chmod), CALL(fchmod),
           CALL(chown), CALL(lchown), CALL(fchown), CALL_REAL(umask),
           CALL_AS(statx, call_is_missing), CALL_AS(openat2, call_is_missing), ATTRIBUTES(getxattr),
           ATTRIBUTES(setxattr), ATTRIBUTES(listxattr), ATTRIBUTES(removexattr));
