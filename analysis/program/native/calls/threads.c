/* Threads, and the futexes on which all their locks rest. */
#include <asm/prctl.h>
#include <linux/futex.h>
#include <sched.h>
#include <string.h>

#include "analysis/program/native/calls/clocks.h"
#include "analysis/program/native/calls/processes.h"
#include "analysis/program/native/core/scheduler.h"
#include "analysis/program/native/core/stacks.h"
#include "analysis/program/native/core/trap.h"
#include "analysis/program/native/go/monitor.h"

#define THREAD_NEEDS (CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_THREAD)
#define THREAD_MAY_HAVE                                                                            \
    (CLONE_SETTLS | CLONE_SYSVSEM | CLONE_PARENT_SETTID | CLONE_CHILD_CLEARTID | CLONE_DETACHED)

/* ---- Futexes --------------------------------------------------------------------------------- */

static struct thread *longest_waiting(const int *address, uint32_t bits)
{
    struct thread *first = NULL;
    FOR_EACH (t, machine->threads) {
        const bool matches = t->waits && t->futex == address && (t->futex_bits & bits) != 0;
        if (matches && t->process == self->process && (first == NULL || t->ticket < first->ticket))
            first = t;
    }
    return first;
}

/* Another process can have a shared futex at another address. A waiter must expect to wake without
 * a reason, so all of them look again. */
static long futex_wake(const int *address, uint32_t bits, int most, bool is_shared)
{
    long count = 0;
    for (struct thread *t; count < most && (t = longest_waiting(address, bits)) != NULL; count++)
        scheduler_wake(t, 0);
    FOR_EACH (t, machine->threads)
        if (is_shared && t->futex != NULL && t->futex_is_shared && t->process != self->process)
            scheduler_wake(t, 0);
    return count;
}

static long futex_wait(int *address, int operation, const struct timespec *t, uint32_t bits)
{
    const bool is_delay = (operation & FUTEX_CMD_MASK) == FUTEX_WAIT;
    const int clock = (operation & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    const long time = clocks_join(t);
    if (time < 0)
        return -EINVAL;
    self->futex = address;
    self->futex_bits = bits;
    self->futex_is_shared = (operation & FUTEX_PRIVATE_FLAG) == 0;
    self->slack = self->is_monitor ? MONITOR_SLACK : 0;
    const long outcome = is_delay ? scheduler_wait(NULL, clocks_after(time))
                                  : clocks_wait_until(NULL, clock, time);
    self->futex = NULL;
    self->slack = 0;
    return outcome == -EINTR && t == NULL ? -ERESTART_CALL : outcome;
}

static long sys_futex(int *address, int operation, int value, const struct timespec *t, const int *,
                      uint32_t last)
{
    const bool is_shared = (operation & FUTEX_PRIVATE_FLAG) == 0;
    const int command = operation & FUTEX_CMD_MASK;
    const uint32_t bits = command == FUTEX_WAIT_BITSET || command == FUTEX_WAKE_BITSET ? last : ~0u;
    switch (command) {
    case FUTEX_WAIT:
    case FUTEX_WAIT_BITSET:
        return *address != value ? -EAGAIN : futex_wait(address, operation, t, bits);
    case FUTEX_WAKE:
    case FUTEX_WAKE_BITSET:
        return futex_wake(address, bits, value < 0 ? INT_MAX : value, is_shared);
    case FUTEX_CMP_REQUEUE:
    case FUTEX_REQUEUE: /* those that Linux would move wake without a reason */
        if (command == FUTEX_CMP_REQUEUE && (uint32_t) *address != last)
            return -EAGAIN;
        return futex_wake(address, bits, INT_MAX, is_shared);
    case FUTEX_UNLOCK_PI: /* so the C library learns that no lock inherits a priority */
        return -ENOSYS;
    default:
        gap_argument("the operation", command);
    }
}

/* ---- Threads --------------------------------------------------------------------------------- */

static long sys_clone(unsigned long flags, long *stack, int *parent_id, int *child_id, long storage)
{
    if ((flags & CLONE_THREAD) == 0)
        return process_clone(flags, stack, parent_id, child_id);
    if ((flags & ~THREAD_MAY_HAVE) != THREAD_NEEDS)
        return gap_refuse_argument(EINVAL, "the flags", flags);
    struct thread *t = scheduler_add(self->process);
    stacks_add_thread(t, trap_registers, stack);
    if ((flags & CLONE_SETTLS) != 0)
        t->storage = storage;
    if ((flags & CLONE_PARENT_SETTID) != 0)
        *parent_id = t->id;
    if ((flags & CLONE_CHILD_CLEARTID) != 0)
        t->clears_at_exit = child_id;
    return t->id;
}

static long sys_exit(int status)
{
    process_check_locks(self);
    if (self->clears_at_exit != NULL) {
        *self->clears_at_exit = 0;
        (void) futex_wake(self->clears_at_exit, ~0u, 1, false);
    }
    FOR_EACH (t, machine->threads)
        if (t->process == self->process && t != self) {
            stacks_drop_thread();
            scheduler_leave();
        }
    process_end((status & 0xff) << 8);
}

static long sys_arch_prctl(int command, long *argument)
{
    if (command == ARCH_SET_FS)
        self->storage = (long) argument;
    else if (command == ARCH_GET_FS)
        *argument = self->storage;
    else
        return -EINVAL;
    return 0;
}

static long sys_gettid(void)
{
    return self->id;
}

static long sys_set_tid_address(int *address)
{
    self->clears_at_exit = address;
    return self->id;
}

static long sys_set_robust_list(struct robust_list_head *locks)
{
    self->robust_locks = locks;
    return 0;
}

static long sys_sched_yield(void)
{
    scheduler_yield();
    scheduler_charge(WORK_IDLE_CALL);
    return 0;
}

CALL_TABLE(thread, CALL(futex), CALL(clone), CALL(exit), CALL(gettid), CALL(set_tid_address),
           CALL(set_robust_list), CALL(sched_yield), CALL(arch_prctl),
           CALL_AS(clone3, call_is_missing), CALL_AS(rseq, call_is_missing),
           CALL_AS(membarrier, call_is_missing));
