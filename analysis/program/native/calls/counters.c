#include "analysis/program/native/calls/counters.h"

#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/timerfd.h>

#include "analysis/program/native/calls/clocks.h"
#include "analysis/program/native/calls/descriptors.h"
#include "analysis/program/native/core/trap.h"

#define COUNT_MAX (UINT64_MAX - 1)

struct counter {
    struct file file;
    struct counter *next; /* of all timers */
    uint64_t count;
    bool is_semaphore, is_timer;
    int clock;
    long fires_at, period;
    bool fires_at_date;
};

static long read_counter(struct file *f, char *into, long size, struct transfer *t)
{
    (void) t;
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
    struct counter *c = (struct counter *) f;
    if (c->is_timer)
        LIST_REMOVE(machine->timers, c);
    memory_give(c);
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

/* ---- Timers ---------------------------------------------------------------------------------- */

long counters_fire(void)
{
    long next = NEVER;
    FOR_EACH (c, machine->timers) {
        if (c->fires_at <= machine->now) {
            c->count += clocks_advance_timer(&c->fires_at, c->period);
            file_changed(&c->file);
        }
        next = MIN(next, c->fires_at);
    }
    return next;
}

void counters_follow_wall(long step)
{
    FOR_EACH (c, machine->timers)
        if (c->fires_at_date && c->fires_at < NEVER)
            c->fires_at -= step;
}

static long sys_timerfd_create(int clock, int flags)
{
    if (clock != CLOCK_REALTIME && clock != CLOCK_MONOTONIC && clock != CLOCK_BOOTTIME)
        return -EINVAL;
    struct counter *c = file_make(FILE_COUNTER, sizeof *c, O_RDWR);
    c->is_timer = true;
    c->clock = clock;
    c->fires_at = NEVER;
    LIST_APPEND(machine->timers, c);
    return descriptor_add(&c->file, flags);
}

static long sys_timerfd_gettime(int fd, struct itimerspec *present)
{
    const struct counter *c = descriptor_of_kind(fd, FILE_COUNTER);
    if (c == NULL || !c->is_timer)
        return descriptor_file(fd) == NULL ? -EBADF : -EINVAL;
    present->it_interval = clocks_split(c->period);
    present->it_value = clocks_split(c->fires_at < NEVER ? MAX(c->fires_at - machine->now, 1) : 0);
    return 0;
}

static long sys_timerfd_settime(int fd, int flags, const struct itimerspec *next,
                                struct itimerspec *before)
{
    struct counter *c = descriptor_of_kind(fd, FILE_COUNTER);
    const long value = clocks_join(&next->it_value), period = clocks_join(&next->it_interval);
    struct itimerspec unwanted;
    if ((flags & ~TFD_TIMER_ABSTIME) != 0)
        trap_unsupported("the flags", flags);
    const long result = sys_timerfd_gettime(fd, before != NULL ? before : &unwanted);
    if (result < 0 || value < 0 || period < 0)
        return result < 0 ? result : -EINVAL;
    const long delay = flags != 0 ? value - clocks_read(c->clock) : value;
    c->count = 0;
    c->period = period;
    c->fires_at = value == 0 || value == NEVER ? NEVER : MIN(machine->now + delay, NEVER);
    c->fires_at_date = flags != 0 && c->clock == CLOCK_REALTIME;
    (void) counters_fire();
    return 0;
}

const struct call counter_calls[] = {CALL(eventfd2), CALL(timerfd_create), CALL(timerfd_gettime),
                                     CALL(timerfd_settime), CALLS_END};
