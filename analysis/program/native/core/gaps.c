#include "analysis/program/native/core/gaps.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "analysis/program/native/core/events.h"
#include "analysis/program/native/core/trap.h"

void gap_end_run(const char *format, ...)
{
    char reason[512];
    va_list arguments;
    va_start(arguments, format);
    (void) vsnprintf(reason, sizeof reason, format, arguments);
    va_end(arguments);
    events_flush_output(true);
    machine_end_run(GAP_KEY, reason);
}

long gap_refuse(int error, const char *what, ...)
{
    char text[160];
    va_list arguments;
    va_start(arguments, what);
    (void) vsnprintf(text, sizeof text, what, arguments);
    va_end(arguments);
    note("%s is not simulated, and fails with %s", text, strerrorname_np(error));
    return -error;
}

long gap_call(int number)
{
    const char *name = trap_call_name(number);
    /* Programs that try a call which is newer than our headers also know kernels without it. */
    if (name == NULL && number > SYS_faccessat2)
        return -ENOSYS;
    gap_end_run("the system call %s (%d) is not simulated; %s made it",
                name != NULL ? name : "without a name", number, self->process->program);
}

void gap_argument(const char *what, long number)
{
    gap_end_run("the system call %s with %s %#lx is not simulated; %s made it",
                trap_call_name(trap_number), what, number, self->process->program);
}

void gap_full_disk(void)
{
    gap_end_run("the host's disk is full; the nodes' files are in TMPDIR");
}

long call_succeeds(void)
{
    return 0;
}

long call_is_missing(void)
{
    return -ENOSYS;
}

long call_is_forbidden(void)
{
    return -EPERM;
}
