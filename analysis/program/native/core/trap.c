#include "analysis/program/native/core/trap.h"

#include <sys/prctl.h>
#include <sys/statfs.h>
#include <time.h>

#include "analysis/program/native/calls/installed.h"
#include "analysis/program/native/calls/signals.h"
#include "analysis/program/native/core/hang.h"
#include "analysis/program/native/core/processor.h"
#include "analysis/program/native/core/scheduler.h"
#include "analysis/program/native/core/shortcuts.h"
#include "analysis/program/native/core/spins.h"
#include "analysis/program/native/core/stacks.h"

#define CALL_NUMBERS 512
#define HAS_RESTORER 0x04000000
#define PROBE_INTERVAL (100 * MILLISECOND) /* of real processor time */
#define SPIN_SLEEPS_MAX 1000               /* per process, so that an endless loop is reported */

/* Unwinders know a signal's frame by the bytes of gate_return. */
__asm__(".pushsection .text\n"
        ".globl gate, gate_return, gate_begin, gate_end\n"
        ".hidden gate, gate_return, gate_begin, gate_end\n"
        "gate_begin:\n"
        "gate:\n"
        "    mov %rdi, %rax; mov %rsi, %rdi; mov %rdx, %rsi; mov %rcx, %rdx\n"
        "    mov %r8, %r10; mov %r9, %r8; mov 8(%rsp), %r9\n"
        "    syscall\n"
        "    ret\n"
        "gate_return:\n"
        "    movq $15, %rax\n"
        "    syscall\n"
        "    hlt\n"
        "gate_end:\n"
        ".popsection");

static const char *const names[CALL_NUMBERS] = {
#include "call_names.inc" /* the build takes them from the headers of Linux */
};

static const struct call *calls[CALL_NUMBERS];
int trap_number;
long trap_turns;
greg_t *trap_registers;

const char *trap_call_name(int number)
{
    return number >= 0 && number < CALL_NUMBERS ? names[number] : NULL;
}

void trap_sleep(long delay)
{
    long number = SLEEP_CALL;
    if (stacks_is_in_kernel())
        (void) scheduler_wait_firmly(NULL, machine->now + delay);
    else
        __asm__ volatile("syscall" : "+a"(number) : "D"(delay) : "rcx", "r11", "memory");
}

/* ---- Real signals ---------------------------------------------------------------------------- */

static long perform(int number, greg_t *r)
{
    const struct call *call = number >= 0 && number < CALL_NUMBERS ? calls[number] : NULL;
    if (call == NULL)
        return gap_call(number);
    trap_number = number;
    trap_registers = r;
    if (call->function == NULL)
        return gate(number, r[REG_RDI], r[REG_RSI], r[REG_RDX], r[REG_R10], r[REG_R8], r[REG_R9]);
    const long result = ((long (*)(long, long, long, long, long, long)) call->function)(
        r[REG_RDI], r[REG_RSI], r[REG_RDX], r[REG_R10], r[REG_R8], r[REG_R9]);
    if (result == -ENOSPC || result == -EDQUOT)
        gap_full_disk();
    return result;
}

static long answer_call(int number, ucontext_t *context)
{
    long result;
    bool restarts;
    processor_relax();
    do {
        installed_begin_call(number, context->uc_mcontext.gregs);
        result = perform(number, context->uc_mcontext.gregs);
        if (!installed_call_was_free())
            scheduler_charge(result == -EAGAIN ? WORK_IDLE_CALL : WORK_CALL);
        scheduler_preempt();
        restarts = signal_deliver(context, result == -EINTR || result == -ERESTART_CALL);
    } while (result == -ERESTART_CALL && restarts);
    return result == -ERESTART_CALL ? -EINTR : result;
}

void trap_answer(int number, ucontext_t *context)
{
    greg_t *registers = context->uc_mcontext.gregs;
    trap_turns = 0;
    if (number == SLEEP_CALL) {
        trap_sleep(registers[REG_RDI]);
        (void) signal_deliver(context, false);
    } else {
        registers[REG_RAX] = answer_call(number, context);
    }
}

static void on_call(int, siginfo_t *info, void *context)
{
    stacks_signal_came();
    stacks_enter_kernel();
    shortcuts_count_trap(info->si_syscall, context);
    trap_answer(info->si_syscall, context);
    stacks_leave_kernel();
    stacks_signal_returns(context);
}

static bool is_real_disk_full(void)
{
    struct statfs facts;
    return real(statfs, machine->root, &facts) == 0 && facts.f_bavail == 0;
}

static bool has_interrupted_kernel(const greg_t *registers)
{
    extern const char __ehdr_start[], __etext[];
    const char *place = (const char *) registers[REG_RIP];
    return stacks_is_in_kernel() || (place >= __ehdr_start && place < __etext);
}

static void on_fault(int signal, siginfo_t *info, void *context)
{
    greg_t *registers = ((ucontext_t *) context)->uc_mcontext.gregs;
    const bool is_ours = has_interrupted_kernel(registers);
    spins_end_probe(registers);
    stacks_signal_came();
    stacks_enter_kernel();
    if (signal == SIGBUS && is_real_disk_full()) /* a write through a mapping */
        gap_full_disk();
    if (info->si_code == SI_KERNEL && processor_emulate(registers))
        (void) signal_deliver(context, false);
    else if (is_ours)
        gap_end_run("the system call %s got a wrong address from %s, and EFAULT is not simulated",
                    trap_call_name(trap_number), self->process->program);
    else
        signal_deliver_fault(signal, info, context);
    stacks_leave_kernel();
    stacks_signal_returns(context);
}

static int spin_sleeps;
static volatile bool is_hang_report_due;

/* This signal comes at no reproducible moment, so it must change nothing that the program sees. */
static void on_probe_timer(int, siginfo_t *, void *context)
{
    greg_t *registers = ((ucontext_t *) context)->uc_mcontext.gregs;
    const bool may_probe
        = !spins_is_probing() && spin_sleeps < SPIN_SLEEPS_MAX && !machine->is_late;
    if (may_probe && !has_interrupted_kernel(registers))
        spins_begin_probe(registers);
}

static void sleep_in_spin_wait(ucontext_t *context)
{
    spin_sleeps++;
    stacks_signal_came();
    stacks_enter_kernel();
    trap_sleep(MILLISECOND);
    (void) signal_deliver(context, false);
    stacks_leave_kernel();
    stacks_signal_returns(context);
    if (spin_sleeps < SPIN_SLEEPS_MAX) /* the loop may go on, and the timer would be slow */
        spins_begin_probe(context->uc_mcontext.gregs);
}

static void on_debug_trap(int signal, siginfo_t *info, void *context)
{
    greg_t *registers = ((ucontext_t *) context)->uc_mcontext.gregs;
    if (!spins_is_probing()) {
        on_fault(signal, info, context);
    } else if (is_hang_report_due) {
        stacks_signal_came();
        hang_report(registers);
    } else if (spins_step(registers)) {
        sleep_in_spin_wait(context);
    }
}

/* Conclave sends this signal to all processes when its time limit is over. */
static void on_time_limit(int, siginfo_t *, void *context)
{
    const bool has_baton
        = __atomic_load_n(&machine->baton_holder, __ATOMIC_SEQ_CST) == real(getpid, 0);
    if (!has_baton || machine->awaits_event)
        return;
    is_hang_report_due = true;
    if (spins_is_probing()) /* the context can be that of a handler, so the next step reports */
        return;
    stacks_signal_came();
    hang_report(((ucontext_t *) context)->uc_mcontext.gregs);
}

/* Handlers switch threads and call the program, so no real signal is ever blocked. */
static void catch_signal(int signal, void (*handler)(int, siginfo_t *, void *))
{
    const int flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER | SA_RESTART | HAS_RESTORER;
    const struct action action = {handler, flags, gate_return, 0};
    real(rt_sigaction, signal, &action, NULL, sizeof action.mask);
}

/* A fork does not inherit this kind of timer, and an exec deletes it. If its signal is pending
 * then, the default action ignores it. Without the timer, a spin-wait is reported as a hang. */
static void start_probe_timer(void)
{
    const struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGWINCH};
    const struct itimerspec period = {{0, PROBE_INTERVAL}, {0, PROBE_INTERVAL}};
    int timer;
    if (real(timer_create, CLOCK_THREAD_CPUTIME_ID, &event, &timer) == 0)
        real(timer_settime, timer, 0, &period, NULL);
}

void trap_continue(void)
{
    start_probe_timer();
    if (real(prctl, PR_SET_SYSCALL_USER_DISPATCH, PR_SYS_DISPATCH_ON, gate_begin,
             (long) gate_end - (long) gate_begin, NULL)
        != 0)
        gap_end_run("the host has refused syscall user dispatch");
}

void trap_begin(void)
{
#define LIST_FAMILY(name) name##_calls,
    static const struct call *const families[] = {CALL_FAMILIES(LIST_FAMILY)};
    static const int faults[] = {SIGSEGV, SIGBUS, SIGFPE, SIGILL};
    for (int i = 0; i < COUNT_OF(families); i++)
        for (const struct call *call = families[i]; call->number >= 0; call++)
            calls[call->number] = call;
    for (int i = 0; i < COUNT_OF(faults); i++)
        catch_signal(faults[i], on_fault);
    stacks_begin();
    catch_signal(SIGSYS, on_call);
    catch_signal(SIGTRAP, on_debug_trap);
    catch_signal(SIGWINCH, on_probe_timer);
    catch_signal(SIGURG, on_time_limit);
    trap_continue();
}
