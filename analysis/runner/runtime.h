/* Lets runs happen inside the runtime of another language, such as Go. Otherwise each call to a
 * library in that language would enter and leave the runtime, which is slow. */
#ifndef CONCLAVE_RUNNER_RUNTIME_H
#define CONCLAVE_RUNNER_RUNTIME_H

/* Calls `work` on this thread. */
typedef void runtime_entry(void (*work)(void *context), void *context);
/* Call it before the first run. */
void run_use_runtime(runtime_entry *entry);
/* Calls `work` inside that runtime, or directly if there is none. */
void run_in_runtime(void (*work)(void *context), void *context);

#endif
