/* If an assertion of the engine fails, prints the simulated time, the node, and the command that
 * repeats the run. */
#ifndef CONCLAVE_RUNNER_ASSERTION_H
#define CONCLAVE_RUNNER_ASSERTION_H

#define ASSERTION_TEXT_SIZE 400

struct scenario;
struct world;

/* Names the world that this thread runs, or NULL for none. */
void assertion_watch(const struct world *world);

/* For a command whose scenarios are in no file yet: `save` writes that of the failed run, so that
 * the printed command works. Call it before the first thread starts. */
void assertion_saves_with(void (*save)(const struct scenario *scenario));

/* For a command that searches for bugs: from now on, assertion_guard() catches. Call it before the
 * first thread starts. */
void assertion_start_catching(void);
/* Calls `work`, which runs the watched world. False: an assertion failed and was caught. Then that
 * world is in no defined state, and must be neither used nor destroyed. */
bool assertion_guard(void (*work)(void *context), void *context);
/* One line about the assertion that ended this thread's latest run, or NULL. */
const char *assertion_caught(void);

#endif
