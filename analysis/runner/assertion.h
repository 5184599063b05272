/* If an assertion of the engine fails, prints the simulated time, the node, and the command that
 * repeats the run. */
#ifndef CONCLAVE_RUNNER_ASSERTION_H
#define CONCLAVE_RUNNER_ASSERTION_H

struct scenario;
struct world;

/* Names the world that this thread runs, or NULL for none. */
void assertion_watch(const struct world *world);

/* For a command whose scenarios are in no file yet: `save` writes that of the failed run, so that
 * the printed command works. Call it before the first thread starts. */
void assertion_saves_with(void (*save)(const struct scenario *scenario));

#endif
