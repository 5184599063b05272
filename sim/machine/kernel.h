/* A node whose program runs on a simulated kernel of its own, as real servers do. That kernel goes
 * on while the process is paused or has ended, until the machine crashes.
 *
 * Meanwhile the algorithm still gets on_message() for the messages of other nodes, and on_timer()
 * for KERNEL_TIMER, with the state that its last callback has left. It may then only send, and set
 * that timer. The timer also fires at once when the process ends or resumes.
 *
 * With `network.transport: tcp`, the engine's own connections answer for a process that has
 * ended. */
#ifndef CONCLAVE_SIM_KERNEL_H
#define CONCLAVE_SIM_KERNEL_H

#include "sim/algorithm.h"

#define KERNEL_TIMER 0u

enum process_state { PROCESS_RUNS, PROCESS_PAUSED, PROCESS_ENDED };

/* Call it in on_start(), but not inside another algorithm. */
void kernel_attach(struct node *n);
enum process_state kernel_process_state(const struct node *n);

#endif
