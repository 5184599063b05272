/* Makes conclave_counting print the events of each run on standard error. The linker's option
 * --wrap sends the program's calls of world_finish() here, and those of cluster_close(), which
 * ends a run of the estimate. */
#include <inttypes.h>
#include <stdio.h>

#include "analysis/rate/cluster.h"
#include "analysis/runner/run_one.h"

const struct run_result *real_finish(struct world *w) __asm__("__real_world_finish");
const struct run_result *counting_finish(struct world *w) __asm__("__wrap_world_finish");
uint64_t real_close(struct sampled_cluster *c) __asm__("__real_cluster_close");
uint64_t counting_close(struct sampled_cluster *c) __asm__("__wrap_cluster_close");

const struct run_result *counting_finish(struct world *w)
{
    const struct run_result *result = real_finish(w);
    fprintf(stderr, "counted %" PRIu64 "\n", result->events);
    return result;
}

uint64_t counting_close(struct sampled_cluster *c)
{
    const uint64_t events = real_close(c);
    fprintf(stderr, "counted %" PRIu64 "\n", events);
    return events;
}
