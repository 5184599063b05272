/* The three kinds of timers: the alarm of a process and those of timer_create(), which send a
 * signal, and those of timerfd_create(), which count their ticks. */
#ifndef CONCLAVE_NATIVE_TIMERS_H
#define CONCLAVE_NATIVE_TIMERS_H

#include "analysis/program/native/calls/descriptors.h"

/* Fires the timers that are due. Returns the time of the next one, or NEVER. */
long timers_fire(void);
/* Somebody has set the wall clock forward by so much. */
void timers_follow_wall(long step);
/* Removes the timers of a process. Its alarm survives an execve. */
void timers_forget(const struct process *p, bool keeps_alarm);
/* Frees the file of timerfd_create(). */
void timers_close(struct file *f);

#endif
