#include "analysis/program/native/calls/clocks.h"

#include <sys/resource.h>
#include <sys/times.h>

#include "analysis/program/native/calls/timers.h"
#include "analysis/program/native/core/scheduler.h"
#include "analysis/program/native/core/trap.h"
#include "analysis/program/native/go/monitor.h"

#define SLACK (50 * MICROSECOND) /* Linux ends each wait so much later */
#define TICK (10 * MILLISECOND)  /* of times() */

/* ---- Clocks ---------------------------------------------------------------------------------- */

void clocks_set(long now, long wall_offset)
{
    const long step = wall_offset - machine->wall_offset;
    machine->now = now;
    machine->clock = MAX(machine->clock, now);
    machine->wall_offset = wall_offset;
    if (step == 0)
        return;
    timers_follow_wall(step);
    FOR_EACH (t, machine->threads)
        if (t->deadline_is_date && t->deadline < NEVER)
            t->deadline -= step;
}

long clocks_read(int clock)
{
    switch (clock) {
    case CLOCK_REALTIME:
    case CLOCK_REALTIME_COARSE:
    case CLOCK_TAI:
        return CLOCKS_FIRST_DATE + machine->clock + machine->wall_offset;
    case CLOCK_MONOTONIC:
    case CLOCK_MONOTONIC_RAW:
    case CLOCK_MONOTONIC_COARSE:
    case CLOCK_BOOTTIME:
        return machine->uptime + machine->clock;
    case CLOCK_PROCESS_CPUTIME_ID:
    case CLOCK_THREAD_CPUTIME_ID:
        return MILLISECOND + self->process->busy;
    default: /* a negative number names the processor time of a thread */
        return clock < 0 ? clocks_read(CLOCK_THREAD_CPUTIME_ID) : -EINVAL;
    }
}

long clocks_join(const struct timespec *t)
{
    if (t != NULL && (t->tv_sec < 0 || t->tv_nsec < 0 || t->tv_nsec >= SECOND))
        return -EINVAL;
    return t == NULL || t->tv_sec >= NEVER / SECOND ? NEVER : t->tv_sec * SECOND + t->tv_nsec;
}

struct timespec clocks_split(long nanoseconds)
{
    return (struct timespec){nanoseconds / SECOND, nanoseconds % SECOND};
}

static struct timeval in_microseconds(long nanoseconds)
{
    return (struct timeval){nanoseconds / SECOND, nanoseconds % SECOND / MICROSECOND};
}

long sys_clock_gettime(int clock, struct timespec *t)
{
    scheduler_charge(WORK_CLOCK);
    const long time = clocks_read(clock);
    if (time >= 0)
        *t = clocks_split(time);
    return MIN(time, 0);
}

long sys_clock_getres(int clock, struct timespec *t)
{
    if (t != NULL)
        *t = clocks_split(1);
    return MIN(clocks_read(clock), 0);
}

long sys_gettimeofday(struct timeval *t, struct timezone *zone)
{
    scheduler_charge(WORK_CLOCK);
    if (t != NULL)
        *t = in_microseconds(clocks_read(CLOCK_REALTIME));
    if (zone != NULL)
        *zone = (struct timezone){0};
    return 0;
}

long sys_time(long *seconds)
{
    scheduler_charge(WORK_CLOCK);
    if (seconds != NULL)
        *seconds = clocks_read(CLOCK_REALTIME) / SECOND;
    return clocks_read(CLOCK_REALTIME) / SECOND;
}

long sys_getcpu(unsigned *core, unsigned *socket)
{
    if (core != NULL)
        *core = 0;
    if (socket != NULL)
        *socket = 0;
    return 0;
}

static long sys_times(struct tms *used)
{
    if (used != NULL)
        *used = (struct tms){.tms_utime = self->process->busy / TICK};
    return clocks_read(CLOCK_MONOTONIC) / TICK;
}

static long sys_getrusage(int who, struct rusage *used)
{
    *used = (struct rusage){.ru_utime = in_microseconds(who < 0 ? 0 : self->process->busy)};
    return 0;
}

/* ---- Sleeping -------------------------------------------------------------------------------- */

long clocks_after(long delay)
{
    return delay <= 0 ? machine->now : MIN(machine->clock + delay + SLACK, NEVER);
}

long clocks_wait_until(const void *cause, int clock, long time)
{
    self->deadline_is_date = clock == CLOCK_REALTIME;
    const long outcome
        = scheduler_wait(cause, time == NEVER ? NEVER : clocks_after(time - clocks_read(clock)));
    self->deadline_is_date = false;
    return outcome;
}

static long sys_clock_nanosleep(int clock, int flags, const struct timespec *t,
                                struct timespec *left)
{
    const bool is_delay = (flags & TIMER_ABSTIME) == 0;
    long end = clocks_join(t), outcome;
    if (end < 0 || clocks_read(clock) < 0)
        return -EINVAL;
    if (clock != CLOCK_REALTIME && clock != CLOCK_MONOTONIC && clock != CLOCK_BOOTTIME)
        return gap_refuse_argument(EINVAL, "the clock", clock);
    if (is_delay) {
        clock = CLOCK_MONOTONIC;
        end = MIN(end + clocks_read(clock), NEVER);
    }
    if (end <= clocks_read(clock)) /* Python's sleep(0), which lets the other threads run */
        end = clocks_read(clock) + 1;
    while ((outcome = clocks_wait_until(NULL, clock, end)) == 0)
        continue;
    if (outcome == -EINTR && is_delay && left != NULL)
        *left = clocks_split(MAX(end - clocks_read(clock), 0));
    return outcome == -EINTR ? outcome : 0;
}

static long sys_nanosleep(const struct timespec *t, struct timespec *left)
{
    if (monitor_skips_sleep(clocks_join(t)))
        return 0;
    const long result = sys_clock_nanosleep(CLOCK_MONOTONIC, 0, t, left);
    self->rested_at = machine->now;
    return result;
}

CALL_TABLE(clock, CALL(clock_gettime), CALL(clock_getres), CALL(gettimeofday), CALL(time),
           CALL(getcpu), CALL(times), CALL(getrusage), CALL(clock_nanosleep), CALL(nanosleep),
           CALL_AS(clock_settime, call_is_forbidden), CALL_AS(settimeofday, call_is_forbidden));
