/* Decides which thread runs. A thread runs until it waits; then the one runs that has been ready
 * for longest. If none is ready, the node answers Conclave, and time passes.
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

/* Lets the other ready threads run first. */
void scheduler_yield(void);
/* Computing takes no time. So time would stand while a thread keeps asking for it, or for anything
 * else. After many calls at one instant, this lets the thread sleep. `is_idle`: the call only
 * asks. */
void scheduler_count_call(bool is_idle);

/* Adds a thread that is ready. */
struct thread *scheduler_add(struct process *p);
/* Frees a thread other than the present one. */
void scheduler_remove(struct thread *t);
/* Frees the present thread. If its process has ended, the real process ends, too. */
_Noreturn void scheduler_leave(void);
/* A new real process calls this before it touches the machine. */
void scheduler_await_baton(struct process *p);
/* Collects real processes that have ended, and fails the run if one has escaped the simulation. */
void scheduler_collect_processes(void);

#endif
