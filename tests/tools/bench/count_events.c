/* Makes conclave_counting print the events of each run on standard error. The linker's option
 * --wrap sends the program's calls of world_finish() here. */
#include <inttypes.h>
#include <stdio.h>

#include "analysis/runner/run_one.h"

const struct run_result *real_finish(struct world *w) __asm__("__real_world_finish");
const struct run_result *counting_finish(struct world *w) __asm__("__wrap_world_finish");

const struct run_result *counting_finish(struct world *w)
{
    const struct run_result *result = real_finish(w);
    fprintf(stderr, "counted %" PRIu64 "\n", result->events);
    return result;
}
