/* Keeps a worker and its children on one processor core. They never run at the same time, and
 * waking a process on another core takes longer than most events. Only Linux offers this. */
#ifndef CONCLAVE_PROGRAM_CORE_H
#define CONCLAVE_PROGRAM_CORE_H

struct child;

/* Call it before each event that this thread sends to the child. */
void core_share(struct child *child);
/* Lets this thread run anywhere again. Call it after a run, and before the thread starts a process,
 * which would inherit the core. A child follows at its next event. */
void core_release(void);

#endif
