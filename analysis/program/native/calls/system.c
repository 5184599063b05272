/* What a program asks about its machine, and the calls for its own memory. Every node
 * has the same hardware, so that a seed repeats on other machines. */
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>

#include "analysis/program/native/calls/clocks.h"
#include "analysis/program/native/calls/facts.h"
#include "analysis/program/native/core/trap.h"

#define PAGE 4096

/* ---- The machine ----------------------------------------------------------------------------- */

static long sys_uname(struct utsname *names)
{
    *names = (struct utsname){"Linux", "", "6.1.0", "#1", "x86_64", "(none)"};
    strcpy(names->nodename, machine->host_name);
    return 0;
}

static long sys_sysinfo(struct sysinfo *facts)
{
    *facts = (struct sysinfo){.uptime = clocks_read(CLOCK_BOOTTIME) / SECOND,
                              .totalram = FACTS_MEMORY_BYTES,
                              .freeram = FACTS_MEMORY_BYTES,
                              .procs = 1,
                              .mem_unit = 1};
    return 0;
}

static long sys_getrandom(void *into, size_t size)
{
    machine_draw_bytes(into, size);
    return size;
}

static long sys_sched_getaffinity(int, size_t size, unsigned long *cores)
{
    if (size < sizeof *cores)
        return -EINVAL;
    *cores = 1;
    return sizeof *cores;
}

static long sys_sched_setaffinity(int, size_t size, const unsigned char *cores)
{
    return size > 0 && (*cores & 1) != 0 ? 0 : -EINVAL;
}

static long sys_sched_getparam(int, int *priority)
{
    return *priority = 0;
}

static long sys_sched_setscheduler(int, int policy)
{
    return policy == 0 ? 0 : -EPERM;
}

/* ---- The process ----------------------------------------------------------------------------- */

/* A program may lower a limit, which then only prlimit64() knows. */
static long sys_prlimit64(int process, unsigned resource, const struct limit *next,
                          struct limit *before)
{
    if (process != 0 && process != self->process->id)
        return gap_refuse_argument(EPERM, "the process", process);
    if (resource >= LIMIT_COUNT || (next != NULL && next->soft > next->hard))
        return -EINVAL;
    struct limit *limit = &self->process->limits[resource];
    const struct limit old = *limit;
    if (next != NULL && next->hard > old.hard)
        return -EPERM;
    if (next != NULL)
        *limit = *next;
    if (before != NULL)
        *before = old;
    return 0;
}

static long sys_getrlimit(unsigned resource, struct limit *limit)
{
    return sys_prlimit64(0, resource, NULL, limit);
}

static long sys_setrlimit(unsigned resource, const struct limit *limit)
{
    return sys_prlimit64(0, resource, limit, NULL);
}

static long sys_getpriority(void)
{
    return 20 - self->process->nice;
}

static long sys_setpriority(int, int, int nice)
{
    if (nice < self->process->nice)
        return -EACCES;
    self->process->nice = MIN(nice, 19);
    return 0;
}

static long sys_prctl(int command, char *argument)
{
    switch (command) {
    case PR_SET_NAME:
        memcpy(memset(self->name, 0, sizeof self->name), argument,
               strnlen(argument, sizeof self->name - 1));
        return 0;
    case PR_GET_NAME:
        memcpy(argument, self->name, sizeof self->name);
        return 0;
    case PR_SET_PDEATHSIG:
        if ((unsigned long) argument > SIGNAL_COUNT)
            return -EINVAL;
        self->process->orphan_signal = (long) argument;
        return 0;
    case PR_SET_DUMPABLE:
    case PR_GET_DUMPABLE:
    case PR_SET_NO_NEW_PRIVS:
    case PR_SET_THP_DISABLE:
    case PR_GET_THP_DISABLE:
        return 0;
    case PR_SET_VMA: /* kernels can lack these */
    case PR_SET_PTRACER:
    case PR_CAPBSET_READ:
        return -EINVAL;
    default:
        return gap_refuse_argument(EINVAL, "the command", command);
    }
}

/* Which pages the real kernel holds differs from run to run, so all of them are resident. */
static long sys_mincore(void *address, size_t size, char *pages)
{
    const long result = real(msync, address, size, MS_ASYNC); /* fails for unmapped pages */
    if (result == 0)
        memset(pages, 1, (size + PAGE - 1) / PAGE);
    return result;
}

/* The real kernel takes freed pages away only when it needs them, which a program could see. */
static long sys_madvise(void *address, size_t size, int advice)
{
    return real(madvise, address, size, advice == MADV_FREE ? MADV_DONTNEED : advice);
}

CALL_TABLE(system, CALL(uname), CALL(sysinfo), CALL(getrandom), CALL(sched_getaffinity),
           CALL(sched_setaffinity), CALL(sched_getparam), CALL(sched_setscheduler), CALL(prlimit64),
           CALL(getrlimit), CALL(setrlimit), CALL(getpriority), CALL(setpriority), CALL(prctl),
           CALL(madvise), CALL(mincore), CALL_REAL(brk), CALL_REAL(munmap), CALL_REAL(mremap),
           CALL_REAL(mprotect), CALL_REAL(sched_get_priority_min),
           CALL_REAL(sched_get_priority_max), CALL_AS(sched_getscheduler, call_succeeds),
           CALL_AS(mlock, call_succeeds), CALL_AS(munlock, call_succeeds),
           CALL_AS(mlockall, call_succeeds), CALL_AS(munlockall, call_succeeds),
           CALL_AS(setgroups, call_is_forbidden), CALL_AS(capget, call_is_missing),
           CALL_AS(pkey_alloc, call_is_missing), CALL_AS(get_mempolicy, call_is_missing),
           CALL_AS(mbind, call_is_missing));
