/* The processes of a node. A life ends with its first process, as a container does. */
#ifndef CONCLAVE_NATIVE_PROCESSES_H
#define CONCLAVE_NATIVE_PROCESSES_H

#include "analysis/program/native/core/machine.h"

/* Adds a copy of the present process, or the first process. Returns its only thread. */
struct thread *process_add(void);
long process_clone(unsigned long flags, long *stack, int *parent_id, int *child_id);
/* Whether the process is one that kill() or waitpid() means by this number. */
bool process_matches(const struct process *p, int target);
/* Ends the run if a thread ends while it holds a robust mutex. */
void process_check_locks(const struct thread *t);
/* For execve: ends the other threads and the timers, and wakes a parent that waits in vfork(). */
void process_leave_program(void);
/* Ends the present process. `status` is what wait() gives. */
[[noreturn]] void process_end(int status);
/* Kills all processes, and closes their files. The launcher then serves the machine. */
[[noreturn]] void process_end_life(void);
/* Frees them. The launcher calls it when no real process waits for a baton any more. */
void process_forget_all(void);

#endif
