#include "analysis/program/native/core/gaps.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "analysis/program/native/core/events.h"
#include "analysis/program/native/core/trap.h"
#include "analysis/program/native/kernel_lines.h"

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
    char text[200];
    va_list arguments;
    va_start(arguments, what);
    (void) vsnprintf(text, sizeof text, what, arguments);
    va_end(arguments);
    for (char *at = text; (at = strchr(at, '\n')) != NULL;) /* a path can have one */
        *at = '?';
    note("%s" KERNEL_LINE_REFUSAL "%s", text, strerrorname_np(error));
    return -error;
}

static bool is_among(int number, const short *calls, int count)
{
    while (count > 0 && calls[count - 1] != number)
        count--;
    return count > 0;
}

long gap_call(int number)
{
    /* These deliver data or signals, and no earlier call has told that they are missing. */
    static const short delivering[] = {SYS_vmsplice,          SYS_tee,
                                       SYS_process_vm_writev, SYS_remap_file_pages,
                                       SYS_rt_sigqueueinfo,   SYS_rt_tgsigqueueinfo};
    /* A container forbids these. */
    static const short privileged[]
        = {SYS_mount,  SYS_umount2, SYS_chroot,      SYS_pivot_root, SYS_unshare,      SYS_setns,
           SYS_ptrace, SYS_reboot,  SYS_sethostname, SYS_capset,     SYS_clock_adjtime};
    const char *name = trap_call_name(number);
    /* Programs that try a call which is newer than our headers also know kernels without it. */
    if (name == NULL)
        return -ENOSYS;
    if (is_among(number, delivering, COUNT_OF(delivering)))
        gap_end_run("the system call %s (%d) is not simulated; %s made it", name, number,
                    self->process->program);
    return gap_refuse(is_among(number, privileged, COUNT_OF(privileged)) ? EPERM : ENOSYS,
                      "the system call %s", name);
}

long gap_refuse_argument(int error, const char *what, long number)
{
    return gap_refuse(error, "the system call %s with %s %#lx", trap_call_name(trap_number), what,
                      number);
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
