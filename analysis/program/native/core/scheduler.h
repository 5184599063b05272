/* Decides which thread runs, and what its calls cost. A thread runs until it waits, or until it has
 * made another one ready; then the seed chooses among those that are ready. If none is, the node
 * answers Conclave, and time passes.
 *
 * The threads of a process are stacks in one real thread. Processes are real, and pass a baton. */
#ifndef CONCLAVE_NATIVE_SCHEDULER_H
#define CONCLAVE_NATIVE_SCHEDULER_H

#include "analysis/program/native/core/machine.h"

/* Waits until somebody wakes `cause`, which is an address in the shared memory, or NULL. Returns 0,
 * -ETIMEDOUT, or -EINTR if a signal is due. */
long scheduler_wait(const void *cause, long deadline);
/* The same, but signals have to wait, too. */
long scheduler_wait_firmly(const void *cause, long deadline);
/* Ends the wait of a thread with this result. */
void scheduler_wake(struct thread *t, long outcome);
void scheduler_wake_all(const void *cause);

/* Lets another thread run, if one is ready. */
void scheduler_yield(void);
/* At the end of a call: if it has made another thread ready, the seed decides which one goes on. */
void scheduler_preempt(void);

enum work {
    WORK_CLOCK,    /* a read of a clock, without a system call */
    WORK_CALL,     /* a system call */
    WORK_IDLE_CALL /* one that has only asked whether there is something to do */
};
/* Moves the machine's clock by the cost of the work. Computing takes no time, so only this lets
 * time pass for a thread that never waits. The thread may sleep until the simulation has caught
 * up. */
void scheduler_charge(enum work work);

/* Adds a thread that is ready. */
struct thread *scheduler_add(struct process *p);
/* Frees a thread that will not run again. */
void scheduler_remove(struct thread *t);
/* Frees the present thread. If its process has ended, the real process ends, too. */
[[noreturn]] void scheduler_leave(void);
/* A new real process calls this before it touches the machine. */
void scheduler_await_baton(struct process *p);

#endif
