#include "analysis/program/native/calls/signals.h"

#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <sys/signalfd.h>

#include "analysis/program/native/calls/clocks.h"
#include "analysis/program/native/calls/polling.h"
#include "analysis/program/native/calls/processes.h"
#include "analysis/program/native/calls/users.h"
#include "analysis/program/native/core/scheduler.h"
#include "analysis/program/native/core/stacks.h"
#include "analysis/program/native/core/trap.h"

#define UNBLOCKABLE (SIGNAL_BIT(SIGKILL) | SIGNAL_BIT(SIGSTOP))
#define HARMLESS                                                                                   \
    (SIGNAL_BIT(SIGCHLD) | SIGNAL_BIT(SIGURG) | SIGNAL_BIT(SIGWINCH) | SIGNAL_BIT(SIGCONT))
#define STOPPING                                                                                   \
    (SIGNAL_BIT(SIGSTOP) | SIGNAL_BIT(SIGTSTP) | SIGNAL_BIT(SIGTTIN) | SIGNAL_BIT(SIGTTOU))
#define FIRST_QUEUED 34 /* Linux counts each signal from here on; glibc uses 32 and 33 */

/* ---- Delivery -------------------------------------------------------------------------------- */

static bool is_ignored(const struct process *p, int signal)
{
    const void *handler = p->actions[signal].handler;
    return handler == SIG_IGN || (handler == SIG_DFL && (SIGNAL_BIT(signal) & HARMLESS) != 0);
}

static uint64_t pending(void)
{
    return self->pending | self->process->pending;
}

/* As on Linux, a signal for the process goes to its main thread, unless that one blocks it. NULL:
 * all threads block it. */
static struct thread *receiver_of(const struct process *p, int signal)
{
    FOR_EACH (t, machine->threads)
        if (t->process == p && (t->mask & SIGNAL_BIT(signal)) == 0)
            return t;
    return NULL;
}

/* The pending signals that the running thread must handle. */
static uint64_t due(void)
{
    uint64_t own = self->pending & ~self->mask;
    for (uint64_t rest = self->process->pending & ~self->mask; rest != 0; rest &= rest - 1)
        if (receiver_of(self->process, __builtin_ctzl(rest) + 1) == self)
            own |= rest & (0 - rest);
    return own;
}

/* Removes the lowest pending signal of the set, and describes it. */
static siginfo_t take(uint64_t set)
{
    siginfo_t info = {.si_signo = __builtin_ctzl(pending() & set) + 1};
    const struct origin *origin = &self->process->origins[info.si_signo];
    const uint64_t bit = SIGNAL_BIT(info.si_signo);
    *((self->pending & bit) != 0 ? &self->pending : &self->process->pending) &= ~bit;
    info.si_code = origin->code;
    info.si_pid = origin->sender;
    info.si_uid = origin->code == SI_TIMER ? origin->overruns : users_user(); /* si_overrun */
    info.si_value.sival_ptr = (void *) origin->value;                         /* also si_status */
    return info;
}

void signal_post(struct process *p, struct thread *only, int signal, struct origin origin)
{
    if (signal == 0 || p->has_ended)
        return;
    uint64_t *set = only != NULL ? &only->pending : &p->pending;
    if (signal >= FIRST_QUEUED && (*set & SIGNAL_BIT(signal)) != 0)
        gap_end_run("a queue of the real-time signal %d is not simulated; %s needs it", signal,
                    p->program);
    struct thread *t = only == NULL                             ? receiver_of(p, signal)
                       : (only->mask & SIGNAL_BIT(signal)) == 0 ? only
                                                                : NULL;
    if (t != NULL && is_ignored(p, signal))
        return;
    *set |= SIGNAL_BIT(signal);
    p->origins[signal] = origin;
    if (t != NULL)
        scheduler_wake(t, -EINTR);
    polling_wake(); /* for signalfd() and sigwait() */
}

bool signal_is_due(void)
{
    for (uint64_t set; (set = due()) != 0; (void) take(set))
        if (!is_ignored(self->process, __builtin_ctzl(set) + 1))
            return true;
    return false;
}

void signal_use_mask(const uint64_t *mask)
{
    if (mask == NULL)
        return;
    self->usual_mask = self->mask;
    self->has_usual_mask = true;
    self->mask = *mask & ~UNBLOCKABLE;
}

/* Afterwards, the mask is `after`, unless the handler changes that in its context. */
static void run_handler(siginfo_t *info, ucontext_t *context, uint64_t after)
{
    const int signal = info->si_signo;
    const struct action action = self->process->actions[signal];
    if (action.handler == NULL && (SIGNAL_BIT(signal) & STOPPING) != 0)
        gap_end_run("stopping a process is not simulated; %s got the signal %d",
                    self->process->program, signal);
    if (action.handler == NULL)
        process_end(signal);
    if ((action.flags & SA_RESETHAND) != 0)
        self->process->actions[signal].handler = NULL;
    self->mask |= (action.mask | ((action.flags & SA_NODEFER) != 0 ? 0 : SIGNAL_BIT(signal)))
                  & ~UNBLOCKABLE;
    uint64_t *saved = (uint64_t *) &context->uc_sigmask;
    *saved = after;
    stacks_call_handler(&action, info, context);
    self->mask = *saved & ~UNBLOCKABLE;
    *saved = 0; /* Linux takes the real mask from here */
}

bool signal_deliver(void *context, bool is_interrupted)
{
    uint64_t after = self->has_usual_mask ? self->usual_mask : self->mask;
    bool restarts = true;
    self->has_usual_mask = false;
    if (!is_interrupted)
        self->mask = after;
    for (; signal_is_due(); after = self->mask) {
        siginfo_t info = take(due());
        restarts &= (self->process->actions[info.si_signo].flags & SA_RESTART) != 0;
        run_handler(&info, context, after);
    }
    self->mask = after;
    return restarts;
}

void signal_deliver_fault(int signal, siginfo_t *info, void *context)
{
    if (is_ignored(self->process, signal) || (self->mask & SIGNAL_BIT(signal)) != 0)
        process_end(signal);
    run_handler(info, context, self->mask);
}

/* ---- Handlers and masks ---------------------------------------------------------------------- */

static long sys_rt_sigaction(int signal, const struct action *next, struct action *before)
{
    if (signal < 1 || signal > SIGNAL_COUNT
        || (next != NULL && (SIGNAL_BIT(signal) & UNBLOCKABLE) != 0))
        return -EINVAL;
    const struct action old = self->process->actions[signal];
    if (next != NULL)
        self->process->actions[signal] = *next;
    if (before != NULL)
        *before = old;
    while (next != NULL && is_ignored(self->process, signal)
           && (pending() & SIGNAL_BIT(signal)) != 0)
        (void) take(SIGNAL_BIT(signal));
    return 0;
}

static long sys_rt_sigprocmask(int how, const uint64_t *set, uint64_t *before)
{
    const uint64_t old = self->mask;
    if (set != NULL && how != SIG_BLOCK && how != SIG_UNBLOCK && how != SIG_SETMASK)
        return -EINVAL;
    if (set != NULL)
        self->mask = (how == SIG_BLOCK     ? old | *set
                      : how == SIG_UNBLOCK ? old & ~*set
                                           : *set)
                     & ~UNBLOCKABLE;
    if (before != NULL)
        *before = old;
    return 0;
}

static long sys_rt_sigpending(uint64_t *set)
{
    *set = pending() & self->mask;
    return 0;
}

static long sys_sigaltstack(const stack_t *next, stack_t *before)
{
    const stack_t old = self->signal_stack;
    if (next != NULL)
        self->signal_stack = *next;
    if (before != NULL)
        *before = old;
    return 0;
}

/* ---- Sending and waiting --------------------------------------------------------------------- */

static long sys_kill(int target, int signal)
{
    long result = -ESRCH;
    if (signal < 0 || signal > SIGNAL_COUNT)
        return -EINVAL;
    FOR_EACH (p, machine->processes)
        if (process_matches(p, target) && (target != -1 || p != self->process)) {
            signal_post(p, NULL, signal, (struct origin){SI_USER, self->process->id, 0, 0});
            result = 0;
        }
    return result;
}

static long sys_tkill(int thread, int signal)
{
    if (signal < 0 || signal > SIGNAL_COUNT)
        return -EINVAL;
    FOR_EACH (t, machine->threads)
        if (t->id == thread) {
            signal_post(t->process, t, signal, (struct origin){SI_TKILL, self->process->id, 0, 0});
            return 0;
        }
    return -ESRCH;
}

static long sys_tgkill(int, int thread, int signal)
{
    /* no number of a thread is used twice */
    return sys_tkill(thread, signal);
}

static long sys_pause(void)
{
    while (scheduler_wait(NULL, NEVER) == 0)
        continue;
    return -EINTR;
}

static long sys_rt_sigsuspend(const uint64_t *mask)
{
    signal_use_mask(mask);
    return sys_pause();
}

static long sys_rt_sigtimedwait(const uint64_t *set, siginfo_t *into, const struct timespec *t)
{
    const long deadline = clocks_after(clocks_join(t));
    long outcome = clocks_join(t) < 0 ? -EINVAL : 0;
    while ((pending() & *set & ~UNBLOCKABLE) == 0) {
        if (outcome != 0)
            return outcome == -ETIMEDOUT ? -EAGAIN : outcome;
        outcome = scheduler_wait(&machine->epolls, deadline);
    }
    const siginfo_t info = take(*set & ~UNBLOCKABLE);
    if (into != NULL)
        *into = info;
    return info.si_signo;
}

/* ---- signalfd -------------------------------------------------------------------------------- */

struct signal_file {
    struct file file;
    uint64_t set;
};

static int readiness(struct file *f)
{
    return (pending() & ((struct signal_file *) f)->set) != 0 ? POLLIN : 0;
}

static long read_signals(struct file *f, char *into, long size, struct transfer *)
{
    struct signalfd_siginfo told = {0};
    long done = 0;
    if (size < (long) sizeof told)
        return -EINVAL;
    for (; size - done >= (long) sizeof told && readiness(f) != 0; done += sizeof told) {
        const siginfo_t info = take(((struct signal_file *) f)->set);
        told.ssi_signo = info.si_signo;
        told.ssi_code = info.si_code;
        told.ssi_pid = info.si_pid;
        told.ssi_uid = info.si_uid;
        told.ssi_status = told.ssi_int = info.si_status;
        told.ssi_ptr = (long) info.si_value.sival_ptr;
        told.ssi_tid = info.si_timerid;
        told.ssi_overrun = info.si_code == SI_TIMER ? info.si_overrun : 0;
        memcpy(into + done, &told, sizeof told);
        f->changes++; /* the next signal is a new edge */
    }
    return done > 0 ? done : -EAGAIN;
}

const struct file_type signals_type = {.read = read_signals, .readiness = readiness};

static long sys_signalfd4(int fd, const uint64_t *set, size_t, int flags)
{
    struct signal_file *f = fd == -1 ? file_make(FILE_SIGNALS, sizeof *f, O_RDWR)
                                     : descriptor_of_kind(fd, FILE_SIGNALS);
    if (f == NULL)
        return -EINVAL;
    f->set = *set & ~UNBLOCKABLE;
    return fd == -1 ? descriptor_add(&f->file, flags) : fd;
}

CALL_TABLE(signal, CALL(rt_sigaction), CALL(rt_sigprocmask), CALL(rt_sigpending), CALL(sigaltstack),
           CALL(kill), CALL(tkill), CALL(tgkill), CALL(pause), CALL(rt_sigsuspend),
           CALL(rt_sigtimedwait), CALL(signalfd4));
