#include "analysis/program/native/calls/fifos.h"

#include <fcntl.h>
#include <poll.h>
#include <string.h>

#include "analysis/program/native/calls/transfers.h"
#include "analysis/program/native/core/scheduler.h"
#include "analysis/program/native/core/trap.h"

/* It exists while it has an end. Both arrays are indexed by the direction. */
struct fifo {
    struct fifo *next;
    long inode;
    struct buffer bytes;
    struct fifo_end *ends;
    long open[2], ever_opened[2];
};

struct fifo_end {
    struct file file;
    struct fifo_end *next;
    struct fifo *fifo;
    long past_writers; /* those that had left before this end came cause no POLLHUP */
};

static struct fifo *fifo_of(const struct file *f)
{
    return ((const struct fifo_end *) f)->fifo;
}

static bool moves(const struct file *f, enum direction direction)
{
    return (f->flags & O_ACCMODE) != (direction == READING ? O_WRONLY : O_RDONLY);
}

static long room_in(const struct fifo *p)
{
    return PIPE_SIZE - p->bytes.length;
}

static void tell_ends(const struct fifo *p, enum direction direction)
{
    FOR_EACH (e, p->ends)
        if (moves(&e->file, direction))
            file_changed(&e->file);
}

static long read_fifo(struct file *f, char *into, long size, struct transfer *)
{
    struct fifo *p = fifo_of(f);
    const long count = MIN(size, p->bytes.length);
    if (count == 0)
        return size == 0 || p->open[WRITING] == 0 ? 0 : -EAGAIN;
    if (room_in(p) < PIPE_BUF)
        tell_ends(p, WRITING);
    memcpy(into, p->bytes.at, count);
    buffer_drop(&p->bytes, count);
    return count;
}

static long write_fifo(struct file *f, const char *bytes, long length, struct transfer *)
{
    struct fifo *p = fifo_of(f);
    if (p->open[READING] == 0)
        return -EPIPE;
    if (room_in(p) < MIN(length, PIPE_BUF))
        return -EAGAIN;
    length = MIN(length, room_in(p));
    buffer_add(&p->bytes, bytes, length);
    tell_ends(p, READING);
    return length;
}

static int readiness(struct file *f)
{
    const struct fifo *p = fifo_of(f);
    const bool had_writer = p->ever_opened[WRITING] > ((struct fifo_end *) f)->past_writers;
    int ready = 0;
    if (moves(f, READING) && p->bytes.length > 0)
        ready |= POLLIN;
    if (had_writer && p->open[WRITING] == 0)
        ready |= POLLHUP;
    if (moves(f, WRITING) && room_in(p) >= PIPE_BUF)
        ready |= POLLOUT;
    return ready | (p->open[READING] == 0 ? POLLERR : 0);
}

static long unread(struct file *f)
{
    return fifo_of(f)->bytes.length;
}

static void describe(const struct file *f, struct stat *facts)
{
    facts->st_mode = S_IFIFO | 0600;
    facts->st_dev = 1;
    facts->st_ino = fifo_of(f)->inode;
}

static void close_fifo(struct file *f)
{
    struct fifo *p = fifo_of(f);
    LIST_REMOVE(p->ends, (struct fifo_end *) f);
    for (enum direction d = READING; d <= WRITING; d++)
        if (moves(f, d) && --p->open[d] == 0)
            tell_ends(p, d == READING ? WRITING : READING);
    memory_give(f);
    if (p->ends != NULL)
        return;
    LIST_REMOVE(machine->fifos, p);
    buffer_free(&p->bytes);
    memory_give(p);
}

const struct file_type fifo_type = {read_fifo, write_fifo, readiness, unread, describe, close_fifo};

static struct fifo_end *add_end(long inode, int access)
{
    struct fifo *p = machine->fifos;
    while (p != NULL && p->inode != inode)
        p = p->next;
    if (p == NULL) {
        p = memory_take(sizeof *p);
        p->inode = inode;
        LIST_APPEND(machine->fifos, p);
    }
    struct fifo_end *e = file_make(FILE_FIFO, sizeof *e, access);
    e->fifo = p;
    e->past_writers = p->ever_opened[WRITING] - p->open[WRITING];
    LIST_APPEND(p->ends, e);
    for (enum direction d = READING; d <= WRITING; d++) {
        p->open[d] += moves(&e->file, d);
        p->ever_opened[d] += moves(&e->file, d);
    }
    scheduler_wake_all(p);
    return e;
}

long fifo_open(long inode, int flags)
{
    struct fifo_end *e = add_end(inode, flags & O_ACCMODE);
    const struct fifo *p = e->fifo;
    const enum direction other = (flags & O_ACCMODE) == O_RDONLY ? WRITING : READING;
    /* The other side may open and close before this thread runs again. */
    const long past = p->ever_opened[other] - p->open[other];
    const bool waits = (flags & O_NONBLOCK) == 0;
    long result = !waits && p->open[READING] == 0 ? -ENXIO : 0;
    file_hold(&e->file);
    while (waits && result == 0 && p->ever_opened[other] == past)
        result = scheduler_wait(p, NEVER) == 0 ? 0 : -ERESTART_CALL;
    if (result == 0)
        result = descriptor_add(&e->file, flags);
    file_let_go();
    return result;
}
