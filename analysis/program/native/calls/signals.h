/* The signals of a node. None of them is real: a handler runs at the end of a system call. */
#ifndef CONCLAVE_NATIVE_SIGNALS_H
#define CONCLAVE_NATIVE_SIGNALS_H

#include "analysis/program/native/core/machine.h"

/* Sends a signal to a process, or only to one of its threads. The signal 0 does nothing. */
void signal_post(struct process *p, struct thread *only, int signal, struct origin origin);
/* Whether the present thread has a signal to handle. */
bool signal_is_due(void);
/* Until the present call ends, this mask holds, unless it is NULL. */
void signal_use_mask(const uint64_t *mask);
/* Runs the handlers at the end of a call. Returns whether an interrupted call may begin again. */
bool signal_deliver(void *context, bool is_interrupted);
/* Gives a real fault to the program. */
void signal_deliver_fault(int signal, siginfo_t *info, void *context);

#endif
