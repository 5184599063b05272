#include "analysis/program/native/calls/timers.h"

#include <fcntl.h>

#include "analysis/program/native/calls/clocks.h"
#include "analysis/program/native/calls/counters.h"
#include "analysis/program/native/calls/signals.h"
#include "analysis/program/native/core/trap.h"

#define ALARM LONG_MIN /* the number of that timer */

struct timer {
    struct counter ticks; /* those that the program has not learnt of */
    struct timer *next;
    int clock;
    long at, period;
    bool is_at_date;

    struct process *owner; /* NULL: it is a file */
    long number;
    int signal, thread; /* 0: no signal, and any thread */
    long value;         /* for the handler */
};

static long check_clock(int clock)
{
    if (clock != CLOCK_REALTIME && clock != CLOCK_MONOTONIC && clock != CLOCK_BOOTTIME)
        return gap_refuse_argument(EINVAL, "the clock", clock);
    return 0;
}

static struct timer *add_timer(int clock)
{
    struct timer *t = file_make(FILE_COUNTER, sizeof *t, O_RDWR);
    t->ticks.is_timer = true;
    t->clock = clock;
    t->at = NEVER;
    LIST_APPEND(machine->timers, t);
    return t;
}

void timers_close(struct file *f)
{
    LIST_REMOVE(machine->timers, (struct timer *) f);
    memory_give(f);
}

void timers_forget(const struct process *p, bool keeps_alarm)
{
    FOR_EACH_SAFELY (t, machine->timers)
        if (t->owner == p && !(keeps_alarm && t->number == ALARM))
            timers_close(&t->ticks.file);
}

/* ---- Ticking --------------------------------------------------------------------------------- */

/* While a signal of the same number is pending, the ticks wait. Those of the timer that has sent it
 * count as its overruns. */
static void signal_ticks(struct timer *t)
{
    struct thread *only = NULL;
    FOR_EACH (thread, machine->threads)
        only = thread->id == t->thread ? thread : only;
    struct origin *last = &t->owner->origins[t->signal];
    const uint64_t pending = only != NULL ? only->pending : t->owner->pending;
    if (t->number == ALARM)
        signal_post(t->owner, NULL, SIGALRM, (struct origin){.code = SI_KERNEL});
    else if ((pending & SIGNAL_BIT(t->signal)) == 0)
        signal_post(t->owner, only, t->signal,
                    (struct origin){SI_TIMER, t->number, t->value, t->ticks.count - 1});
    else if (last->code == SI_TIMER && last->sender == t->number)
        last->overruns += t->ticks.count;
    else
        return;
    t->ticks.count = 0;
}

long timers_fire(void)
{
    long next = NEVER;
    FOR_EACH (t, machine->timers) {
        if (t->at <= machine->clock) {
            const long count = t->period > 0 ? 1 + (machine->clock - t->at) / t->period : 1;
            t->at = t->period > 0 ? MIN(t->at + count * t->period, NEVER) : NEVER;
            t->ticks.count += count;
            file_changed(&t->ticks.file);
        }
        if (t->signal != 0 && t->ticks.count > 0)
            signal_ticks(t);
        next = MIN(next, t->at);
    }
    return next;
}

void timers_follow_wall(long step)
{
    FOR_EACH (t, machine->timers)
        if (t->is_at_date && t->at < NEVER)
            t->at -= step;
}

/* ---- Reading and setting --------------------------------------------------------------------- */

static long get_time(const struct timer *t, struct itimerspec *present)
{
    if (t == NULL)
        return -EINVAL;
    if (present != NULL) {
        present->it_interval = clocks_split(t->period);
        present->it_value
            = clocks_split(t->at < NEVER ? MAX(t->at - machine->clock, MICROSECOND) : 0);
    }
    return 0;
}

static long set_time(struct timer *t, int flags, const struct itimerspec *next,
                     struct itimerspec *before)
{
    const long value = clocks_join(&next->it_value), period = clocks_join(&next->it_interval);
    if ((flags & ~TIMER_ABSTIME) != 0)
        return gap_refuse_argument(EINVAL, "the flags", flags);
    if (value < 0 || period < 0 || get_time(t, before) < 0)
        return -EINVAL;
    const long delay = flags != 0 ? value - clocks_read(t->clock) : value;
    t->ticks.count = 0;
    t->period = period;
    t->at = value == 0 || value == NEVER ? NEVER : MIN(machine->clock + delay, NEVER);
    t->is_at_date = flags != 0 && t->clock == CLOCK_REALTIME;
    (void) timers_fire();
    return 0;
}

/* ---- timerfd --------------------------------------------------------------------------------- */

static struct timer *timer_of_file(int fd)
{
    struct timer *t = descriptor_of_kind(fd, FILE_COUNTER);
    return t != NULL && t->ticks.is_timer ? t : NULL;
}

static long sys_timerfd_create(int clock, int flags)
{
    const long result = check_clock(clock);
    return result < 0 ? result : descriptor_add(&add_timer(clock)->ticks.file, flags);
}

static long sys_timerfd_gettime(int fd, struct itimerspec *present)
{
    return descriptor_file(fd) == NULL ? -EBADF : get_time(timer_of_file(fd), present);
}

static long sys_timerfd_settime(int fd, int flags, const struct itimerspec *next,
                                struct itimerspec *before)
{
    return descriptor_file(fd) == NULL ? -EBADF : set_time(timer_of_file(fd), flags, next, before);
}

/* ---- Timers that send a signal --------------------------------------------------------------- */

static struct timer *numbered(long number)
{
    FOR_EACH (t, machine->timers)
        if (t->owner == self->process && t->number == number)
            return t;
    return NULL;
}

static struct timer *add_numbered(int clock, long number)
{
    struct timer *t = add_timer(clock);
    t->owner = self->process;
    t->number = t->value = number;
    t->signal = SIGALRM;
    return t;
}

static long sys_timer_create(int clock, const struct sigevent *event, int *number)
{
    const bool signals = event != NULL && event->sigev_notify != SIGEV_NONE;
    if (signals && (event->sigev_signo < 1 || event->sigev_signo > SIGNAL_COUNT))
        return -EINVAL;
    if (check_clock(clock) < 0)
        return -EINVAL;
    struct timer *t = add_numbered(clock, *number = self->process->timers_made++);
    if (event != NULL) {
        t->signal = signals ? event->sigev_signo : 0;
        t->thread = event->sigev_notify == SIGEV_THREAD_ID ? event->_sigev_un._tid : 0;
        t->value = (long) event->sigev_value.sival_ptr;
    }
    return 0;
}

static long sys_timer_gettime(int number, struct itimerspec *present)
{
    return get_time(numbered(number), present);
}

static long sys_timer_settime(int number, int flags, const struct itimerspec *next,
                              struct itimerspec *before)
{
    return set_time(numbered(number), flags, next, before);
}

static long sys_timer_getoverrun(int number)
{
    if (numbered(number) == NULL)
        return -EINVAL;
    const struct origin *last = &self->process->origins[numbered(number)->signal];
    return last->code == SI_TIMER && last->sender == number ? last->overruns : 0;
}

static long sys_timer_delete(int number)
{
    if (numbered(number) == NULL)
        return -EINVAL;
    timers_close(&numbered(number)->ticks.file);
    return 0;
}

static long sys_getitimer(int which, struct itimerval *present)
{
    struct itimerspec exact = {0};
    (void) get_time(which == ITIMER_REAL ? numbered(ALARM) : NULL, &exact);
    TIMESPEC_TO_TIMEVAL(&present->it_interval, &exact.it_interval);
    TIMESPEC_TO_TIMEVAL(&present->it_value, &exact.it_value);
    return 0;
}

static long sys_setitimer(int which, const struct itimerval *next, struct itimerval *before)
{
    struct itimerspec exact = {0};
    if (next != NULL) {
        TIMEVAL_TO_TIMESPEC(&next->it_interval, &exact.it_interval);
        TIMEVAL_TO_TIMESPEC(&next->it_value, &exact.it_value);
    }
    if (before != NULL)
        (void) sys_getitimer(which, before);
    if (which != ITIMER_REAL && clocks_join(&exact.it_value) != 0)
        return gap_refuse_argument(EINVAL, "the timer", which);
    if (numbered(ALARM) == NULL)
        (void) add_numbered(CLOCK_MONOTONIC, ALARM);
    return which == ITIMER_REAL ? set_time(numbered(ALARM), 0, &exact, NULL) : 0;
}

static long sys_alarm(unsigned seconds)
{
    struct itimerval before;
    (void) sys_setitimer(ITIMER_REAL, &(struct itimerval){.it_value.tv_sec = seconds}, &before);
    const long rounded = before.it_value.tv_sec + (before.it_value.tv_usec >= 500000);
    return timerisset(&before.it_value) ? MAX(rounded, 1) : 0;
}

CALL_TABLE(timer, CALL(timerfd_create), CALL(timerfd_gettime), CALL(timerfd_settime),
           CALL(timer_create), CALL(timer_gettime), CALL(timer_settime), CALL(timer_getoverrun),
           CALL(timer_delete), CALL(getitimer), CALL(setitimer), CALL(alarm));
