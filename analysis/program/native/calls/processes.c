#include "analysis/program/native/calls/processes.h"

#include <linux/futex.h>
#include <sched.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include "analysis/program/native/calls/clocks.h"
#include "analysis/program/native/calls/descriptors.h"
#include "analysis/program/native/calls/segments.h"
#include "analysis/program/native/calls/signals.h"
#include "analysis/program/native/calls/timers.h"
#include "analysis/program/native/calls/users.h"
#include "analysis/program/native/core/events.h"
#include "analysis/program/native/core/scheduler.h"
#include "analysis/program/native/core/trap.h"
#include "analysis/program/native/kernel_lines.h"

#define INIT 1 /* the parent of an orphan */
/* A program that fails sooner in its first life has a wrong command line or configuration. */
#define START_TIME SECOND
#define VFORK (CLONE_VM | CLONE_VFORK)

/* The child of a vfork() gets a copy of the memory. But posix_spawn() reports a failed execve in a
 * variable of its parent. So a child that exits gives back its changes near the parent's stack. */
struct vfork {
    bool is_over;
    char *place; /* NULL: nothing goes back */
    char before[512], after[512];
};

/* ---- Beginning ------------------------------------------------------------------------------- */

struct thread *process_add(void)
{
    struct process *p = memory_take(sizeof *p), *parent = self != NULL ? self->process : NULL;
    if (parent != NULL) {
        p->nice = parent->nice;
        p->is_go = parent->is_go;
        p->needs_loader = parent->needs_loader;
        memcpy(p->actions, parent->actions, sizeof p->actions);
        memcpy(p->limits, parent->limits, sizeof p->limits);
        memcpy(p->descriptors, parent->descriptors, sizeof p->descriptors);
        strcpy(p->program, parent->program);
        segments_inherit(p, parent);
    }
    for (int fd = 0; fd < DESCRIPTORS_MAX; fd++)
        if (p->descriptors[fd].file != NULL)
            p->descriptors[fd].file->references++;
    struct thread *t = scheduler_add(p);
    p->parent = parent;
    p->id = t->id;
    p->began_at = clocks_read(CLOCK_BOOTTIME);
    p->group = parent != NULL ? parent->group : p->id;
    p->session = parent != NULL ? parent->session : p->id;
    LIST_APPEND(machine->processes, p);
    return t;
}

static void await_vfork(struct vfork *v)
{
    while (!v->is_over)
        (void) scheduler_wait_firmly(v, NEVER);
    for (size_t i = 0; v->place != NULL && i < sizeof v->after; i++)
        if (v->after[i] != v->before[i])
            v->place[i] = v->after[i];
    memory_give(v);
}

long process_clone(unsigned long flags, long *stack, int *parent_id, int *child_id)
{
    greg_t *registers = trap_registers;
    const long kind = flags & ~(CLONE_CHILD_SETTID | CLONE_CHILD_CLEARTID | CLONE_PARENT_SETTID);
    if (kind != SIGCHLD && kind != (VFORK | SIGCHLD))
        return gap_refuse_argument(EINVAL, "the flags", flags);
    struct thread *t = process_add();
    struct process *p = t->process;
    const int id = p->id;
    struct vfork *v = p->vfork = (kind & VFORK) != 0 ? memory_take(sizeof *v) : NULL;
    if (v != NULL && stack != NULL) {
        v->place = (char *) registers[REG_RSP];
        memcpy(v->before, v->place, sizeof v->before);
        memcpy(v->after, v->place, sizeof v->after);
    }
    const long real_id = real(clone, CLONE_PARENT | SIGCHLD); /* the launcher watches all */
    if (real_id < 0)
        gap_end_run("the host gives no more processes: error %ld", -real_id);
    if (real_id > 0) {
        p->real_id = real_id;
        if ((flags & CLONE_PARENT_SETTID) != 0)
            *parent_id = id;
        if (v != NULL)
            await_vfork(v);
        return id;
    }
    self = t;
    scheduler_await_baton(p);
    trap_continue();
    if ((flags & CLONE_CHILD_SETTID) != 0)
        *child_id = id;
    if ((flags & CLONE_CHILD_CLEARTID) != 0)
        t->clears_at_exit = child_id;
    if (stack != NULL)
        registers[REG_RSP] = (long) stack;
    return 0;
}

static long sys_fork(void)
{
    return process_clone(SIGCHLD, NULL, NULL, NULL);
}

static long sys_vfork(void)
{
    return process_clone(VFORK | SIGCHLD, NULL, NULL, NULL);
}

/* ---- Ending ---------------------------------------------------------------------------------- */

void process_check_locks(const struct thread *t)
{
    if (t->robust_locks != NULL && t->robust_locks->list.next != &t->robust_locks->list)
        gap_end_run("a thread of %s ends while it holds a robust mutex, which is not simulated",
                    t->process->program);
}

void process_leave_program(void)
{
    struct process *p = self->process;
    FOR_EACH_SAFELY (t, machine->threads)
        if (t->process == p && t != self)
            scheduler_remove(t);
    timers_forget(p, true);
    segments_forget(p);
    if (p->vfork != NULL) {
        p->vfork->is_over = true;
        scheduler_wake_all(p->vfork);
        p->vfork = NULL;
    }
}

static void close_all(struct process *p)
{
    for (int fd = 0; fd < DESCRIPTORS_MAX; fd++)
        descriptor_close(p, fd);
}

static void forget(struct process *p)
{
    LIST_REMOVE(machine->processes, p);
    memory_give(p);
}

void process_end_life(void)
{
    const int own_real_id = real(getpid, 0);
    __atomic_store_n(&machine->is_alive, false, __ATOMIC_SEQ_CST);
    FOR_EACH (p, machine->processes) {
        if (!p->has_ended && p->real_id != own_real_id)
            real(kill, p->real_id, SIGKILL);
        close_all(p);
        timers_forget(p, false);
        segments_forget(p);
        memory_give(p->vfork);
    }
    while (machine->threads != NULL)
        scheduler_remove(machine->threads);
    for (;;)
        real(exit_group, REAL_EXIT_STATUS);
}

void process_forget_all(void)
{
    while (machine->processes != NULL)
        forget(machine->processes);
}

[[noreturn]] static void end_node(int status)
{
    const char *what = WIFEXITED(status) ? "status" : "signal";
    const int number = WIFEXITED(status) ? WEXITSTATUS(status) : WTERMSIG(status);
    const bool is_early = machine->is_first_life && machine->now - machine->began_at < START_TIME;
    if (status != 0 && is_early && !machine->is_stopping)
        fail("%s" KERNEL_EARLY_EXIT "%s %d", machine->name, what, number);
    events_print_exit(what, number);
    machine->has_exited = true;
    process_end_life();
}

static struct origin origin_of_end(const struct process *p)
{
    return WIFEXITED(p->status) ? (struct origin){CLD_EXITED, p->id, WEXITSTATUS(p->status), 0}
                                : (struct origin){CLD_KILLED, p->id, WTERMSIG(p->status), 0};
}

static void leave_children(const struct process *parent)
{
    FOR_EACH_SAFELY (p, machine->processes) {
        if (p->parent != parent)
            continue;
        p->parent = NULL;
        signal_post(p, NULL, p->orphan_signal, (struct origin){SI_USER, parent->id, 0, 0});
        if (p->has_ended)
            forget(p);
    }
}

void process_end(int status)
{
    static struct process gone; /* the parent can free the real one before this has left */
    struct process *p = self->process, *parent = p->parent;
    if (p == machine->first)
        end_node(status);
    FOR_EACH (t, machine->threads)
        if (t->process == p)
            process_check_locks(t);
    if (p->vfork != NULL && p->vfork->place != NULL)
        memcpy(p->vfork->after, p->vfork->place, sizeof p->vfork->after);
    process_leave_program();
    close_all(p);
    leave_children(p);
    p->has_ended = gone.has_ended = true;
    p->status = status;
    timers_forget(p, false);
    self->process = &gone;
    if (parent != NULL) {
        scheduler_wake_all(parent);
        signal_post(parent, NULL, SIGCHLD, origin_of_end(p));
    }
    if (parent == NULL || (void *) parent->actions[SIGCHLD].handler == SIG_IGN
        || (parent->actions[SIGCHLD].flags & SA_NOCLDWAIT) != 0)
        forget(p);
    scheduler_leave();
}

static long sys_exit_group(int status)
{
    process_end((status & 0xff) << 8);
}

/* ---- Waiting --------------------------------------------------------------------------------- */

bool process_matches(const struct process *p, int target)
{
    if (target == 0 || target < -1)
        return p->group == (target == 0 ? self->process->group : -target);
    return target == -1 || p->id == target;
}

/* Sets *ended to a child that has ended, if there is one. */
static long await_child(int target, int options, struct process **ended, struct rusage *used)
{
    if (used != NULL)
        *used = (struct rusage){0};
    for (;;) {
        bool has_child = false;
        FOR_EACH (p, machine->processes)
            if (p->parent == self->process && process_matches(p, target)) {
                has_child = true;
                *ended = *ended == NULL && p->has_ended ? p : *ended;
            }
        if (!has_child || *ended != NULL || (options & WNOHANG) != 0)
            return has_child ? 0 : -ECHILD;
        if (scheduler_wait(self->process, NEVER) != 0)
            return -ERESTART_CALL;
    }
}

static long sys_wait4(int target, int *status, int options, struct rusage *used)
{
    struct process *p = NULL;
    const long result = await_child(target, options, &p, used);
    if (p == NULL)
        return result;
    const int id = p->id;
    if (status != NULL)
        *status = p->status;
    forget(p);
    return id;
}

static long sys_waitid(int kind, int id, siginfo_t *info, int options, struct rusage *used)
{
    struct process *p = NULL;
    if (kind != P_ALL && kind != P_PID && kind != P_PGID)
        return -EINVAL;
    if ((options & WEXITED) == 0)
        return gap_refuse_argument(EINVAL, "the options", options);
    const long result = await_child(kind == P_ALL   ? -1
                                    : kind == P_PID ? id
                                                    : -id,
                                    options, &p, used);
    if (info != NULL)
        *info = (siginfo_t){0};
    if (p != NULL && info != NULL) {
        info->si_signo = SIGCHLD;
        info->si_code = origin_of_end(p).code;
        info->si_pid = p->id;
        info->si_uid = users_user();
        info->si_status = origin_of_end(p).value;
    }
    if (p != NULL && (options & WNOWAIT) == 0)
        forget(p);
    return result;
}

/* ---- Numbers --------------------------------------------------------------------------------- */

static struct process *numbered(int id)
{
    FOR_EACH (p, machine->processes)
        if (p->id == id)
            return p;
    return id == 0 ? self->process : NULL;
}

static long sys_getpid(void)
{
    return self->process->id;
}

static long sys_getppid(void)
{
    return self->process->parent != NULL ? self->process->parent->id : INIT;
}

static long sys_getpgid(int id)
{
    return numbered(id) != NULL ? numbered(id)->group : -ESRCH;
}

static long sys_getpgrp(void)
{
    return self->process->group;
}

static long sys_getsid(int id)
{
    return numbered(id) != NULL ? numbered(id)->session : -ESRCH;
}

static long sys_setpgid(int id, int group)
{
    struct process *p = numbered(id);
    if (p == NULL || group < 0)
        return p == NULL ? -ESRCH : -EINVAL;
    p->group = group != 0 ? group : p->id;
    return 0;
}

static long sys_setsid(void)
{
    struct process *p = self->process;
    if (p->group == p->id)
        return -EPERM;
    return p->group = p->session = p->id;
}

CALL_TABLE(process, CALL(fork), CALL(vfork), CALL(exit_group), CALL(wait4), CALL(waitid),
           CALL(getpid), CALL(getppid), CALL(getpgid), CALL(getpgrp), CALL(getsid), CALL(setpgid),
           CALL(setsid), CALL_AS(pidfd_open, call_is_missing));
