/* Clocks and sleeps. */
#ifndef CONCLAVE_NATIVE_CLOCKS_H
#define CONCLAVE_NATIVE_CLOCKS_H

#include <sys/time.h>
#include <time.h>

#include "analysis/program/native/core/machine.h"

#define CLOCKS_FIRST_DATE (946684800 * SECOND) /* 1 January 2000 */

/* Takes the time of an event. */
void clocks_set(long now, long wall_offset);
/* Nanoseconds on a clock such as CLOCK_REALTIME; -EINVAL if there is none. */
long clocks_read(int clock);

/* Nanoseconds, but at most NEVER, which is also the result for NULL. Negative: the value is
 * wrong. */
long clocks_join(const struct timespec *t);
struct timespec clocks_split(long nanoseconds);
/* The deadline of a wait that begins now. */
long clocks_after(long delay);
/* Like scheduler_wait(), until a clock shows `time`. */
long clocks_wait_until(const void *cause, int clock, long time);

/* The vDSO calls these, too. */
long sys_clock_gettime(int clock, struct timespec *t);
long sys_clock_getres(int clock, struct timespec *t);
long sys_gettimeofday(struct timeval *t, struct timezone *zone);
long sys_time(long *seconds);
long sys_getcpu(unsigned *core, unsigned *socket);

#endif
