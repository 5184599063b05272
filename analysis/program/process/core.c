#define _GNU_SOURCE /* for sched_setaffinity() */
#include "analysis/program/process/core.h"

#ifdef __linux__
#include <sched.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>

#include "analysis/program/process/child.h"

/* Of each round of events, the first few are free. The kernel then moves the worker away from a
 * core that has become busy, and its children follow. */
#define ROUND 2048u
#define FREE 4u

static atomic_uint workers_on[CPU_SETSIZE];

static _Thread_local struct {
    cpu_set_t allowed;
    unsigned core; /* counted from 1; 0: the thread is not bound */
    unsigned events;
} worker;

static void bind_worker(void)
{
    const int present = sched_getcpu();
    if (present < 0 || present >= CPU_SETSIZE
        || sched_getaffinity(0, sizeof worker.allowed, &worker.allowed) != 0)
        return;
    unsigned best = (unsigned) present;
    for (unsigned core = 0; core < CPU_SETSIZE && workers_on[best] > 0; core++)
        if (CPU_ISSET(core, &worker.allowed) && workers_on[core] < workers_on[best])
            best = core;
    workers_on[best]++;
    worker.core = best + 1;
    cpu_set_t one;
    CPU_ZERO(&one);
    CPU_SET(best, &one);
    (void) sched_setaffinity(0, sizeof one, &one);
}

/* The launcher of a server is the parent of all its processes. */
static void bind_children(pid_t parent, const cpu_set_t *cores)
{
    char path[64], numbers[4096];
    (void) snprintf(path, sizeof path, "/proc/%d/task/%d/children", (int) parent, (int) parent);
    FILE *file = fopen(path, "re");
    if (file == NULL)
        return;
    char *at = fgets(numbers, sizeof numbers, file);
    for (long id; at != NULL && (id = strtol(at, &at, 10)) > 0 && *at == ' ';)
        (void) sched_setaffinity((pid_t) id, sizeof *cores, cores);
    (void) fclose(file);
}

void core_share(struct child *child)
{
    worker.events++;
    if (worker.events == FREE)
        bind_worker();
    else if (worker.events == ROUND)
        core_release();
    cpu_set_t ours;
    if (child->core != worker.core && sched_getaffinity(0, sizeof ours, &ours) == 0) {
        (void) sched_setaffinity(child->process, sizeof ours, &ours);
        if (child->is_server)
            bind_children(child->process, &ours);
        child->core = worker.core;
    }
}

void core_release(void)
{
    worker.events = 0;
    if (worker.core == 0)
        return;
    (void) sched_setaffinity(0, sizeof worker.allowed, &worker.allowed);
    workers_on[worker.core - 1]--;
    worker.core = 0;
}
#else
void core_share(struct child *)
{
}

void core_release(void)
{
}
#endif
