/* Shows on a terminal how far a long piece of work is. */
#ifndef CONCLAVE_BASE_PROGRESS_H
#define CONCLAVE_BASE_PROGRESS_H

#include "sim/world.h"

struct progress {
    double begun, shown; /* times of seconds_now(); `shown` is 0 before the first message */
    bool hidden;
};

/* Seconds of a clock that never goes back. Its zero point has no meaning. */
double seconds_now(void);

/* The progress is hidden if the user wants quiet, or if standard error is no terminal. */
struct progress progress_begin(bool quiet);
/* Whether it is time for a message. Quick work gets none. `p` can be NULL. */
[[nodiscard]] bool progress_is_due(const struct progress *p);
/* Replaces the last message, like printf(), if it is time for that. `p` can be NULL. */
void progress_say(struct progress *p, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Shows how many runs are done, and the time that is left. `wanted` is 0 if it is unknown. */
void progress_count_runs(struct progress *p, uint64_t done, uint64_t wanted, uint64_t failed);
/* Shows how far one run is. It is a worker_watcher; `progress` is a struct progress. */
void progress_show(void *progress, const struct world *world);
/* Code that waits long, and knows no command, reports to the progress that its thread has set. Both
 * can be NULL. */
void progress_set_current(struct progress *p);
struct progress *progress_current(void);
/* Removes the message from the terminal. */
void progress_end(const struct progress *p);

#endif
