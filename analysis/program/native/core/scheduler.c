#include "analysis/program/native/core/scheduler.h"

#include <linux/futex.h>
#include <string.h>

#include "analysis/program/native/calls/signals.h"
#include "analysis/program/native/calls/timers.h"
#include "analysis/program/native/core/events.h"
#include "analysis/program/native/core/stacks.h"
#include "analysis/program/native/core/trap.h"
#include "analysis/program/native/network/host.h"

/* ---- Real processes -------------------------------------------------------------------------- */

void scheduler_await_baton(struct process *p)
{
    while (__atomic_exchange_n(&p->baton, 0, __ATOMIC_SEQ_CST) == 0)
        real(futex, &p->baton, FUTEX_WAIT, 0, NULL);
}

static void pass_baton(struct process *from, struct process *to)
{
    const bool has_ended = from->has_ended;
    __atomic_store_n(&machine->baton_holder, to->real_id, __ATOMIC_SEQ_CST);
    __atomic_store_n(&to->baton, 1, __ATOMIC_SEQ_CST);
    real(futex, &to->baton, FUTEX_WAKE, 1);
    if (has_ended)
        real(exit_group, REAL_EXIT_STATUS);
    scheduler_await_baton(from);
}

/* ---- Choosing a thread ----------------------------------------------------------------------- */

static bool is_chosen_of(long count)
{
    return count == 1 || generator_draw(&machine->order) % count == 0;
}

/* The present thread is ready only if it yields. It then comes after the others, and Go's monitor
 * comes last. */
static struct thread *choose_ready(void)
{
    struct thread *chosen = NULL, *last = NULL;
    long count = 0;
    FOR_EACH (t, machine->threads) {
        const bool yields = t == self && !t->waits;
        if (t->waits && t->deadline <= machine->now)
            scheduler_wake(t, -ETIMEDOUT);
        if (t->waits)
            continue;
        if (!yields && !t->is_monitor)
            chosen = is_chosen_of(++count) ? t : chosen;
        else if (last == NULL || !t->is_monitor)
            last = t;
    }
    return chosen != NULL ? chosen : last;
}

/* The network sends only when all threads wait, so that their writes share packets. */
static struct thread *await_ready(void)
{
    struct thread *next;
    while ((next = choose_ready()) == NULL) {
        long wake = host_flush();
        const long timer = timers_fire();
        bool is_any_ready = false;
        wake = MIN(wake, timer);
        FOR_EACH (t, machine->threads) {
            is_any_ready |= !t->waits;
            wake = MIN(wake, t->deadline + t->slack);
        }
        if (!is_any_ready)
            events_exchange(wake);
        while (machine->is_paused)
            events_exchange(host_flush());
    }
    return next;
}

/* Returns when it is the turn of `old` again. */
static void run_others(struct thread *old)
{
    machine->running = await_ready();
    machine->has_woken = false;
    if (machine->running->process != old->process)
        pass_baton(old->process, machine->running->process);
    self = machine->running;
    if (self == old)
        return;
    stacks_disarm();
    stacks_swap(&old->stack, self->stack);
}

/* ---- Waiting --------------------------------------------------------------------------------- */

static long wait_once(const void *cause, long deadline)
{
    self->waits = true;
    self->cause = cause;
    self->deadline = deadline;
    self->ticket = ++machine->tickets;
    run_others(self);
    return self->outcome;
}

/* Another thread can take the signal for which this one was woken. Meanwhile, this one has missed
 * any wake-up, so callers must look again after the result 0. */
long scheduler_wait(const void *cause, long deadline)
{
    if (signal_is_due())
        return -EINTR;
    if (deadline <= machine->now)
        return -ETIMEDOUT;
    const long outcome = wait_once(cause, deadline);
    return outcome == -EINTR && !signal_is_due() ? 0 : outcome;
}

long scheduler_wait_firmly(const void *cause, long deadline)
{
    return wait_once(cause, deadline) == -ETIMEDOUT ? -ETIMEDOUT : 0;
}

void scheduler_wake(struct thread *t, long outcome)
{
    if (!t->waits)
        return;
    t->waits = false;
    t->outcome = outcome;
    machine->has_woken = true;
}

void scheduler_wake_all(const void *cause)
{
    FOR_EACH (t, machine->threads)
        if (t->cause == cause)
            scheduler_wake(t, 0);
}

void scheduler_yield(void)
{
    run_others(self);
}

/* Patterns need whole lines, and some programs write the newline in a call of its own. */
void scheduler_preempt(void)
{
    const bool may_yield = machine->has_woken && !machine->is_late && !events_is_inside_line();
    machine->has_woken = false;
    if (may_yield && is_chosen_of(2))
        scheduler_yield();
}

/* ---- The cost of calls ----------------------------------------------------------------------- */

/* The costs are about those of a real machine. At these costs, a thread that polls would make the
 * simulation slower than real time. So each time that it has polled PATIENT_POLLS times without
 * waiting, its polls cost twice as much. Conclave reports that added time. */
static const struct {
    long cost;
    long polls; /* a trap takes the host a hundred times as long as a read of the clock */
} works[] = {[WORK_CLOCK] = {40, 1}, [WORK_CALL] = {500, 0}, [WORK_IDLE_CALL] = {500, 100}};
#define PATIENT_POLLS 1000000
#define DOUBLINGS_MAX 11
#define POLL_COST_MAX (50 * MICROSECOND)

/* The clock leads the simulation by less than this. Each sleep to catch up is an event. */
#define LEAD_MAX (100 * MICROSECOND)
#define POLLING_LEAD_MAX MILLISECOND

void scheduler_charge(enum work work)
{
    if (self->charged_at != machine->now)
        self->polls = self->added_time = 0;
    if (self->polls == 0)
        self->idle_call = SYS_clock_gettime;
    if (work == WORK_IDLE_CALL)
        self->idle_call = trap_number;
    self->polls += works[work].polls;
    const long doublings = works[work].polls > 0 ? self->polls / PATIENT_POLLS : 0;
    const long cost = MIN(works[work].cost << MIN(doublings, DOUBLINGS_MAX), POLL_COST_MAX);
    machine->clock += cost;
    self->process->busy += cost;
    self->added_time += cost - works[work].cost;
    if (self->added_time > machine->added_time) {
        machine->added_time = self->added_time;
        machine->polling_call = self->idle_call;
    }
    const long lead = machine->clock - machine->now;
    const long most = self->added_time > 0 ? POLLING_LEAD_MAX : LEAD_MAX;
    if (lead >= most && !machine->is_late)
        trap_sleep(lead - lead % most);
    self->charged_at = machine->now;
}

/* ---- Beginning and ending -------------------------------------------------------------------- */

struct thread *scheduler_add(struct process *p)
{
    struct thread *t = memory_take(sizeof *t);
    *t = (struct thread){.process = p,
                         .id = ++machine->last_id,
                         .number = ++p->threads_made,
                         .signal_stack.ss_flags = SS_DISABLE};
    if (self != NULL) {
        t->mask = self->mask;
        t->storage = self->storage;
        t->kernel_stack = self->kernel_stack; /* the child of a fork has a copy of it */
        memcpy(t->name, self->name, sizeof t->name);
    }
    LIST_APPEND(machine->threads, t);
    machine->has_woken = true;
    return t;
}

void scheduler_remove(struct thread *t)
{
    LIST_REMOVE(machine->threads, t);
    if (t->held != NULL)
        file_release(t->held);
    memory_give(t);
}

void scheduler_leave(void)
{
    struct thread gone = *self;
    scheduler_remove(self);
    machine->running = self = &gone;
    run_others(&gone);
    __builtin_unreachable();
}
