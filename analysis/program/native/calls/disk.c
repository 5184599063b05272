#include "analysis/program/native/calls/disk.h"

#include <linux/magic.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/statfs.h>

#include "analysis/program/native/calls/changes.h"
#include "analysis/program/native/calls/clocks.h"
#include "analysis/program/native/calls/devices.h"
#include "analysis/program/native/calls/installed.h"
#include "analysis/program/native/calls/snapshots.h"
#include "analysis/program/native/calls/users.h"
#include "analysis/program/native/core/scheduler.h"
#include "analysis/program/native/core/trap.h"

#define BLOCK 4096
#define DISK_BLOCKS (1L << 28)
#define DAY 86400
#define WRITE_MAX 0x7ffff000L        /* Linux writes no more in one call */
#define LOCKS (&machine->last_inode) /* threads wait on this address for any lock */

/* ---- Facts ----------------------------------------------------------------------------------- */

struct inode {
    struct inode *next;
    unsigned long real_number;
    long number;
    bool is_mapped; /* shared, now or earlier */
};

static struct inode *inode_of(unsigned long real_number)
{
    struct inode **list = &machine->inodes[real_number % COUNT_OF(machine->inodes)];
    FOR_EACH (known, *list)
        if (known->real_number == real_number)
            return known;
    struct inode *added = memory_take(sizeof *added);
    *added = (struct inode){*list, real_number, 0, false};
    return *list = added;
}

long disk_inode(unsigned long real_inode)
{
    struct inode *i = inode_of(real_inode);
    if (i->number == 0)
        i->number = ++machine->last_inode;
    return i->number;
}

void disk_created(const struct stat *real_facts)
{
    struct inode *i = inode_of(real_facts->st_ino);
    i->number = ++machine->last_inode;
    i->is_mapped = false;
    changes_add(FILE_CREATED, real_facts);
}

void disk_changed(int fd, const char *real_path)
{
    const struct timespec now = clocks_split(clocks_read(CLOCK_REALTIME)), times[] = {now, now};
    real(utimensat, fd, real_path, times, real_path != NULL ? AT_SYMLINK_NOFOLLOW : 0);
}

void disk_resized(int fd, const char *real_path)
{
    disk_changed(fd, real_path);
    changes_add_of(FILE_RESIZED, fd, real_path);
}

void disk_disguise(struct stat *facts, bool is_own)
{
    /* The real kernel dates a write through a mapping, and the launcher's files. Real folders such
     * as / change at any time. */
    const bool has_real_date = is_own && labs(facts->st_mtime - facts->st_ctime) < DAY;
    if (has_real_date || (!is_own && S_ISDIR(facts->st_mode)))
        facts->st_mtim = clocks_split(CLOCKS_FIRST_DATE);
    facts->st_atim = facts->st_ctim = facts->st_mtim;
    if (is_own) {
        facts->st_ino = disk_inode(facts->st_ino);
        facts->st_dev = 1;
    }
    if (is_own && machine->pretends_user)
        facts->st_uid = facts->st_gid = machine->user;
    if (S_ISDIR(facts->st_mode)) {
        facts->st_size = BLOCK;
        facts->st_nlink = 1; /* the number of subfolders is not known */
    }
    facts->st_blksize = BLOCK;
    facts->st_blocks = (facts->st_size + BLOCK - 1) / BLOCK * (BLOCK / 512);
}

long sys_fstat(int fd, struct stat *facts)
{
    struct file *f = descriptor_file(fd);
    if (f == NULL)
        return -EBADF;
    if (f->kind == FILE_DISK) {
        const long result = real(fstat, fd, facts);
        if (result == 0)
            disk_disguise(facts, ((struct disk_file *) f)->is_in_root);
        return result;
    }
    *facts = (struct stat){.st_dev = 2,
                           .st_ino = f->inode,
                           .st_nlink = 1,
                           .st_mode = 0600,
                           .st_uid = users_user(),
                           .st_blksize = BLOCK};
    if (file_type(f)->describe != NULL)
        file_type(f)->describe(f, facts);
    return 0;
}

static long sys_fstatfs(int fd, struct statfs *facts)
{
    *facts = (struct statfs){.f_type = EXT4_SUPER_MAGIC,
                             .f_bsize = BLOCK,
                             .f_frsize = BLOCK,
                             .f_blocks = DISK_BLOCKS,
                             .f_bfree = DISK_BLOCKS,
                             .f_bavail = DISK_BLOCKS,
                             .f_files = DISK_BLOCKS,
                             .f_ffree = DISK_BLOCKS,
                             .f_namelen = NAME_MAX};
    return descriptor_file(fd) != NULL ? 0 : -EBADF;
}

static long sys_statfs(const char *path, struct statfs *facts)
{
    (void) sys_fstatfs(-1, facts);
    return sys_access(path, F_OK);
}

/* ---- Bytes ----------------------------------------------------------------------------------- */

static long disk_sync(int fd)
{
    const struct disk_file *d = descriptor_of_kind(fd, FILE_DISK);
    if (d == NULL)
        return descriptor_file(fd) == NULL ? -EBADF : -EINVAL;
    if (!d->is_own)
        return 0;
    const unsigned long inode = changes_inode_of(fd);
    const long begun = changes_await_sync();
    if (inode != 0)
        changes_add_sync(inode, begun);
    return 0;
}

static long sync_all(void)
{
    changes_add_sync(EVERY_INODE, changes_await_sync());
    return 0;
}

static long sys_syncfs(int fd)
{
    return disk_check_own(fd) == 0 ? sync_all() : disk_sync(fd);
}

static long sys_sync_file_range(int fd)
{
    if (disk_check_own(fd) == 0)
        changes_add_of(FILE_FLUSHED, fd, NULL);
    return 0;
}

static long read_disk(struct file *, char *into, long size, struct transfer *t)
{
    return t->offset < 0 ? real(read, t->fd, into, size)
                         : real(pread64, t->fd, into, size, t->offset);
}

static long write_disk(struct file *f, const char *bytes, long length, struct transfer *t)
{
    const long result = changes_write(t->fd, f->flags, bytes, length, t->offset);
    if (result >= 0 && result < MIN(length, WRITE_MAX))
        gap_full_disk();
    if (result > 0)
        disk_changed(t->fd, NULL);
    if (result > 0 && (f->flags & O_DSYNC) != 0)
        (void) disk_sync(t->fd);
    return result;
}

static void close_disk(struct file *f)
{
    struct disk_file *d = (struct disk_file *) f;
    if (d->written_inode != 0)
        changes_add_inode(FILE_CLOSED, d->written_inode);
    buffer_free(&d->listing);
    memory_give(f);
}

const struct file_type disk_type = {.read = read_disk, .write = write_disk, .close = close_disk};

long disk_adopt(int real_fd, int flags, bool is_own, bool is_in_root)
{
    const int only_for_open = O_CREAT | O_EXCL | O_TRUNC | O_NOCTTY | O_CLOEXEC;
    struct disk_file *d = file_make(FILE_DISK, sizeof *d, (flags & ~only_for_open) | LARGE_FILE);
    d->is_own = is_own;
    d->is_in_root = is_in_root;
    d->written_inode = (flags & O_ACCMODE) != O_RDONLY ? changes_inode_of(real_fd) : 0;
    const long fd = descriptor_add(&d->file, flags);
    if (fd >= 0 && fd != real_fd)
        real(dup2, real_fd, fd);
    if (fd != real_fd)
        real(close, real_fd);
    return fd;
}

void disk_close_real(int fd)
{
    real(close, fd);
    scheduler_wake_all(LOCKS);
}

long disk_check_own(int fd)
{
    const struct disk_file *d = descriptor_of_kind(fd, FILE_DISK);
    if (d == NULL)
        return descriptor_file(fd) == NULL ? -EBADF : -EINVAL;
    return d->is_own ? 0 : -EROFS;
}

static long sys_lseek(int fd, long offset, int from)
{
    struct disk_file *d = descriptor_of_kind(fd, FILE_DISK);
    if (descriptor_of_kind(fd, FILE_SNAPSHOT) != NULL)
        return snapshot_seek(descriptor_file(fd), offset, from);
    if (d == NULL) {
        const struct device *device = descriptor_of_kind(fd, FILE_DEVICE);
        return descriptor_file(fd) == NULL                ? -EBADF
               : device && device->kind < DEVICE_KEYBOARD ? 0
                                                          : -ESPIPE;
    }
    if (!d->is_listed)
        return real(lseek, fd, offset, from);
    d->listed = MIN(MAX(offset + (from == SEEK_CUR ? d->listed : 0), 0), d->listing.length);
    d->is_listed = d->listed > 0;
    return d->listed;
}

static long sys_ftruncate(int fd, long length)
{
    const long result = disk_check_own(fd) == 0 ? real(ftruncate, fd, length) : -EINVAL;
    if (result == 0)
        disk_resized(fd, NULL);
    return descriptor_file(fd) != NULL ? result : -EBADF;
}

/* Real file systems differ, and space on this disk never runs out. So only the size matters. */
static long sys_fallocate(int fd, int mode, long offset, long length)
{
    struct stat facts;
    if (disk_check_own(fd) != 0 || (descriptor_file(fd)->flags & O_ACCMODE) == O_RDONLY)
        return -EBADF;
    if (offset < 0 || length <= 0 || (mode & ~FALLOC_FL_KEEP_SIZE) != 0)
        return offset < 0 || length <= 0 ? -EINVAL : -EOPNOTSUPP;
    real(fstat, fd, &facts);
    return mode == 0 && facts.st_size < offset + length ? sys_ftruncate(fd, offset + length) : 0;
}

/* ---- Locks ----------------------------------------------------------------------------------- */

/* A real lock on a read-only file would reach other nodes and runs, so it is only pretended. */
static long lock(long call, int fd, int command, struct flock *range, bool waits)
{
    long result = disk_check_own(fd);
    if (result != 0)
        return result == -EROFS ? 0 : result;
    scheduler_wake_all(LOCKS);
    while ((result = gate(call, fd, command, (long) range, 0, 0, 0)) == -EAGAIN && waits)
        if (scheduler_wait(LOCKS, NEVER) != 0)
            return -ERESTART_CALL;
    return result;
}

static long sys_flock(int fd, int command)
{
    return lock(SYS_flock, fd, command | LOCK_NB, NULL, (command & LOCK_NB) == 0);
}

long disk_lock_range(int fd, int command, struct flock *range)
{
    if (command == F_SETLKW || command == F_OFD_SETLKW)
        return lock(SYS_fcntl, fd, command == F_SETLKW ? F_SETLK : F_OFD_SETLK, range, true);
    const long result = lock(SYS_fcntl, fd, command, range, false);
    if (result == 0 && (command == F_GETLK || command == F_OFD_GETLK)) {
        range->l_type = disk_check_own(fd) == 0 ? range->l_type : F_UNLCK;
        range->l_pid = MIN(range->l_pid, 0); /* as for a holder in another container */
    }
    return result;
}

/* ---- Mappings -------------------------------------------------------------------------------- */

static long sys_mmap(void *address, size_t size, int access, int flags, int fd, long offset)
{
    const struct device *device = descriptor_of_kind(fd, FILE_DEVICE);
    if ((flags & MAP_ANONYMOUS) != 0 || (device != NULL && device->kind == DEVICE_ZERO))
        return real(mmap, address, size, access, flags | MAP_ANONYMOUS, -1, 0);
    if (descriptor_of_kind(fd, FILE_DISK) == NULL)
        return descriptor_file(fd) == NULL ? -EBADF : -ENODEV;
    if ((descriptor_file(fd)->flags & O_ACCMODE) == O_WRONLY)
        return -EACCES; /* the real descriptor can read */
    if (address == NULL && access == PROT_READ)
        address = installed_address_of(fd);
    const long result = real(mmap, address, size, access, flags, fd, offset);
    const bool is_shared = result >= 0 && (flags & MAP_SHARED) != 0 && disk_check_own(fd) == 0;
    const unsigned long inode = is_shared ? changes_inode_of(fd) : 0;
    if (inode != 0)
        inode_of(inode)->is_mapped = true;
    if (inode != 0 && (access & PROT_WRITE) != 0)
        changes_add_inode(FILE_MAPPED, inode);
    return result;
}

/* We do not know which file is at the address, so it counts for each one with a shared mapping. */
static long sys_msync(void *address, size_t size, int flags)
{
    const long result = real(msync, address, size, MS_ASYNC);
    if (result != 0 || (flags & MS_SYNC) == 0)
        return result;
    const long begun = changes_await_sync();
    for (int list = 0; list < COUNT_OF(machine->inodes); list++)
        FOR_EACH (i, machine->inodes[list])
            if (i->is_mapped)
                changes_add_sync(i->real_number, begun);
    return 0;
}

static long sys_memfd_create(const char *name, int flags)
{
    struct stat facts;
    const long fd = real(memfd_create, name, flags & ~MFD_CLOEXEC);
    if (fd < 0 || real(fstat, fd, &facts) != 0)
        return fd;
    disk_created(&facts);
    return disk_adopt(fd, O_RDWR | ((flags & MFD_CLOEXEC) != 0 ? O_CLOEXEC : 0), true, true);
}

CALL_TABLE(disk, CALL(fstat), CALL(fstatfs), CALL(statfs), CALL(lseek), CALL(ftruncate),
           CALL(fallocate), CALL(flock), CALL(mmap), CALL(msync), CALL(memfd_create),
           CALL_AS(fsync, disk_sync), CALL_AS(fdatasync, disk_sync), CALL(syncfs),
           CALL_AS(sync, sync_all), CALL(sync_file_range), CALL_AS(fadvise64, call_succeeds),
           CALL_AS(readahead, call_succeeds));
