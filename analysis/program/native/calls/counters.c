#include "analysis/program/native/calls/counters.h"

#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <sys/eventfd.h>

#include "analysis/program/native/calls/timers.h"
#include "analysis/program/native/core/trap.h"

#define COUNT_MAX (UINT64_MAX - 1)

static long read_counter(struct file *f, char *into, long size, struct transfer *)
{
    struct counter *c = (struct counter *) f;
    const uint64_t taken = c->is_semaphore ? 1 : c->count;
    if (size < (long) sizeof taken)
        return -EINVAL;
    if (c->count == 0)
        return -EAGAIN;
    if (c->count == COUNT_MAX)
        file_changed(f);
    c->count -= taken;
    memcpy(into, &taken, sizeof taken);
    return sizeof taken;
}

static long write_counter(struct file *f, const char *bytes, long length, struct transfer *t)
{
    struct counter *c = (struct counter *) f;
    uint64_t more;
    if (c->is_timer || length < (long) sizeof more)
        return -EINVAL;
    memcpy(&more, bytes, sizeof more);
    if (more > COUNT_MAX - c->count)
        return more > COUNT_MAX ? -EINVAL : -EAGAIN;
    c->count += more;
    t->is_message = true;
    file_changed(f);
    return sizeof more;
}

static int readiness(struct file *f)
{
    const struct counter *c = (struct counter *) f;
    return (c->count > 0 ? POLLIN : 0) | (!c->is_timer && c->count < COUNT_MAX ? POLLOUT : 0);
}

static void close_counter(struct file *f)
{
    if (((struct counter *) f)->is_timer)
        timers_close(f);
    else
        memory_give(f);
}

const struct file_type counter_type
    = {read_counter, write_counter, readiness, NULL, NULL, close_counter};

static long sys_eventfd2(unsigned count, int flags)
{
    struct counter *c = file_make(FILE_COUNTER, sizeof *c, O_RDWR);
    c->count = count;
    c->is_semaphore = (flags & EFD_SEMAPHORE) != 0;
    return descriptor_add(&c->file, flags);
}

CALL_TABLE(counter, CALL(eventfd2));
