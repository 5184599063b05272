#include "analysis/program/native/calls/changes.h"

#include <fcntl.h>
#include <sys/uio.h>
#include <unistd.h>

#include "analysis/program/native/core/events.h"
#include "analysis/program/native/core/gaps.h"

static void append(struct file_change c, void *replaced, long length)
{
    c.at = machine->now;
    const struct iovec parts[] = {{&c, sizeof c}, {replaced, length}};
    if (real(writev, REAL_CHANGES, parts, COUNT_OF(parts)) != (long) sizeof c + length)
        gap_full_disk();
}

/* A file without a name does not outlive its process. One of memfd_create() is on another file
 * system, so its inode could be taken for that of another file. */
static bool can_survive(const struct stat *real_facts)
{
    return S_ISREG(real_facts->st_mode) && real_facts->st_nlink > 0;
}

void changes_add(enum file_change_kind kind, const struct stat *real_facts)
{
    if (can_survive(real_facts))
        append((struct file_change){kind, .inode = real_facts->st_ino, .size = real_facts->st_size},
               NULL, 0);
}

void changes_add_of(enum file_change_kind kind, int fd, const char *real_path)
{
    struct stat facts;
    if ((real_path != NULL ? real(lstat, real_path, &facts) : real(fstat, fd, &facts)) == 0)
        changes_add(kind, &facts);
}

unsigned long changes_inode_of(int fd)
{
    struct stat facts;
    return real(fstat, fd, &facts) == 0 && can_survive(&facts) ? facts.st_ino : 0;
}

void changes_add_inode(enum file_change_kind kind, unsigned long inode)
{
    append((struct file_change){kind, .inode = inode}, NULL, 0);
}

/* Conclave empties the file of the records every few seconds of simulated time. */
static bool has_room_for(long replaced)
{
    return real(lseek, REAL_CHANGES, 0, SEEK_END) + replaced <= FILE_CHANGES_MAX;
}

long changes_write(int fd, int flags, const char *bytes, long length, long offset)
{
    struct stat facts = {0};
    struct buffer old = {0};
    real(fstat, fd, &facts);
    struct file_change c = {FILE_WRITTEN, .inode = facts.st_ino, .size = facts.st_size};
    c.offset = (flags & O_APPEND) != 0 ? c.size : offset;
    if (c.offset < 0)
        c.offset = real(lseek, fd, 0, SEEK_CUR);
    c.count = length;
    const long replaced = file_change_replaced(&c);
    const bool can_undo
        = replaced == 0
          || (has_room_for(replaced)
              && real(pread64, fd, buffer_room(&old, replaced), replaced, c.offset) == replaced);
    c.count
        = offset < 0 ? real(write, fd, bytes, length) : real(pwrite64, fd, bytes, length, offset);
    if (!can_undo || (flags & O_DIRECT) != 0 || machine->installs) {
        changes_add(FILE_FLUSHED, &facts);
    } else if (c.count > 0 && can_survive(&facts)) {
        append(c, old.at, file_change_replaced(&c));
        machine->writes++;
    }
    buffer_free(&old);
    return c.count;
}

long changes_await_sync(void)
{
    const long writes = machine->writes;
    events_sync();
    return writes;
}

void changes_add_sync(unsigned long inode, long writes_before)
{
    append(
        (struct file_change){FILE_SYNCED, .inode = inode, .count = machine->writes - writes_before},
        NULL, 0);
}
