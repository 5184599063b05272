#include "analysis/program/native/core/scheduler.h"

#include <linux/futex.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>

#include "analysis/program/native/calls/signals.h"
#include "analysis/program/native/calls/timers.h"
#include "analysis/program/native/core/events.h"
#include "analysis/program/native/network/host.h"

/* A thread sleeps for NAP after CALLS_PER_NAP calls. If it still does not wait after some naps, it
 * is probably in a loop, and each idle call counts as many, so that the loop costs less. */
#define NAP MILLISECOND
#define CALLS_PER_NAP 2000
#define PATIENT_NAPS 5
#define IDLE_CALL_WEIGHT 100

/* Saves the registers that a function must keep, stores the stack, and goes on with the other
 * one. */
void swap_stacks(void **save, void *other);
__asm__(".pushsection .text\n"
        ".globl swap_stacks; .hidden swap_stacks\n"
        "swap_stacks:\n"
        "    push %rbp; push %rbx; push %r12; push %r13; push %r14; push %r15\n"
        "    mov %rsp, (%rdi); mov %rsi, %rsp\n"
        "    pop %r15; pop %r14; pop %r13; pop %r12; pop %rbx; pop %rbp\n"
        "    ret\n"
        ".popsection");

/* ---- Real processes -------------------------------------------------------------------------- */

void scheduler_collect_processes(void)
{
    for (int status = 0; real(wait4, -1, &status, WNOHANG, NULL) > 0;) {
        const char *program = machine->running->process->program;
        if (WIFSIGNALED(status))
            fail("the real kernel has ended a process of %s with signal %d", program,
                 WTERMSIG(status));
        if (WEXITSTATUS(status) != REAL_EXIT_STATUS)
            fail("cannot load %s: status %d", program, WEXITSTATUS(status));
    }
}

/* A process that the real kernel has ended never passes the baton on, so its parent looks for
 * it. */
void scheduler_await_baton(struct process *p)
{
    const struct timespec look_after = {0, 200 * MILLISECOND};
    while (__atomic_exchange_n(&p->baton, 0, __ATOMIC_SEQ_CST) == 0)
        if (real(futex, &p->baton, FUTEX_WAIT, 0, &look_after) == -ETIMEDOUT)
            scheduler_collect_processes();
}

static void pass_baton(struct process *from, struct process *to)
{
    const bool has_ended = from->has_ended;
    __atomic_store_n(&to->baton, 1, __ATOMIC_SEQ_CST);
    real(futex, &to->baton, FUTEX_WAKE, 1);
    if (has_ended)
        real(exit_group, REAL_EXIT_STATUS);
    scheduler_await_baton(from);
}

/* ---- Choosing a thread ----------------------------------------------------------------------- */

static struct thread *first_ready(void)
{
    struct thread *first = NULL;
    FOR_EACH (t, machine->threads) {
        if (t->waits && t->deadline <= machine->now)
            scheduler_wake(t, -ETIMEDOUT);
        if (!t->waits && (first == NULL || t->ticket < first->ticket))
            first = t;
    }
    return first;
}

/* The network sends only when all threads wait, so that their writes share packets. */
static struct thread *await_ready(void)
{
    struct thread *next;
    while ((next = first_ready()) == NULL) {
        long wake = host_flush();
        const long timer = timers_fire();
        bool is_any_ready = false;
        wake = MIN(wake, timer);
        FOR_EACH (t, machine->threads) {
            is_any_ready |= !t->waits;
            wake = MIN(wake, t->deadline);
        }
        if (!is_any_ready)
            events_exchange(wake);
    }
    return next;
}

/* Returns when it is the turn of `old` again. */
static void run_others(struct thread *old)
{
    machine->running = await_ready();
    if (machine->running->process != old->process)
        pass_baton(old->process, machine->running->process);
    self = machine->running;
    if (self == old)
        return;
    __asm__ volatile("rdfsbase %0; wrfsbase %1"
                     : "=&r"(old->storage)
                     : "r"(self->storage)
                     : "memory");
    swap_stacks(&old->stack, self->stack);
}

/* ---- Waiting --------------------------------------------------------------------------------- */

static long wait_once(const void *cause, long deadline)
{
    self->waits = true;
    self->cause = cause;
    self->deadline = deadline;
    self->ticket = ++machine->tickets;
    run_others(self);
    return self->outcome;
}

/* Another thread can take the signal for which this one was woken. Meanwhile, this one has missed
 * any wake-up, so callers must look again after the result 0. */
long scheduler_wait(const void *cause, long deadline)
{
    if (signal_is_due())
        return -EINTR;
    if (deadline <= machine->now)
        return -ETIMEDOUT;
    const long outcome = wait_once(cause, deadline);
    return outcome == -EINTR && !signal_is_due() ? 0 : outcome;
}

long scheduler_wait_firmly(const void *cause, long deadline)
{
    return wait_once(cause, deadline) == -ETIMEDOUT ? -ETIMEDOUT : 0;
}

void scheduler_wake(struct thread *t, long outcome)
{
    if (!t->waits)
        return;
    t->waits = false;
    t->outcome = outcome;
    t->ticket = ++machine->tickets;
}

void scheduler_wake_all(const void *cause)
{
    FOR_EACH (t, machine->threads)
        if (t->cause == cause)
            scheduler_wake(t, 0);
}

void scheduler_yield(void)
{
    self->ticket = ++machine->tickets;
    run_others(self);
}

void scheduler_count_call(bool is_idle)
{
    if (self->counted_at != machine->now)
        self->calls = self->naps = 0;
    self->calls += is_idle && self->naps >= PATIENT_NAPS ? IDLE_CALL_WEIGHT : 1;
    if (self->calls >= CALLS_PER_NAP) {
        (void) scheduler_wait_firmly(NULL, machine->now + NAP);
        self->process->busy += NAP;
        self->calls = 0;
        self->naps++;
    }
    self->counted_at = machine->now;
}

/* ---- Beginning and ending -------------------------------------------------------------------- */

struct thread *scheduler_add(struct process *p)
{
    struct thread *t = memory_take(sizeof *t);
    *t = (struct thread){.process = p,
                         .id = ++machine->last_id,
                         .number = ++p->threads_made,
                         .ticket = ++machine->tickets,
                         .signal_stack.ss_flags = SS_DISABLE};
    if (self != NULL) {
        t->mask = self->mask;
        memcpy(t->name, self->name, sizeof t->name);
    }
    LIST_APPEND(machine->threads, t);
    return t;
}

void scheduler_remove(struct thread *t)
{
    LIST_REMOVE(machine->threads, t);
    memory_give(t);
}

void scheduler_leave(void)
{
    struct thread gone = *self;
    scheduler_remove(self);
    machine->running = self = &gone;
    run_others(&gone);
    __builtin_unreachable();
}
