#include "analysis/program/native/core/trap.h"

#include <dlfcn.h>
#include <execinfo.h>
#include <string.h>
#include <sys/prctl.h>

#include "analysis/program/native/calls/signals.h"
#include "analysis/program/native/core/processor.h"
#include "analysis/program/native/core/scheduler.h"

#define CALL_NUMBERS 512
#define HAS_RESTORER 0x04000000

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
static int last_call;
greg_t *trap_registers;

static const char *name_of(long number)
{
    return number >= 0 && number < CALL_NUMBERS && names[number] != NULL ? names[number]
                                                                         : "unnamed";
}

void trap_unsupported(const char *what, long number)
{
    fail("the system call %s with %s %#lx is not simulated; %s made it", name_of(last_call), what,
         number, self->process->program);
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

/* ---- Real signals ---------------------------------------------------------------------------- */

static long perform(int number, greg_t *r)
{
    const struct call *call = number >= 0 && number < CALL_NUMBERS ? calls[number] : NULL;
    /* Programs that try a call which is newer than our headers also know kernels without it. */
    if (call == NULL && number > SYS_faccessat2 && strcmp(name_of(number), "unnamed") == 0)
        return -ENOSYS;
    if (call == NULL)
        fail("the system call %s (%d) is not simulated; %s made it", name_of(number), number,
             self->process->program);
    last_call = number;
    trap_registers = r;
    if (call->function == NULL)
        return gate(number, r[REG_RDI], r[REG_RSI], r[REG_RDX], r[REG_R10], r[REG_R8], r[REG_R9]);
    return ((long (*)(long, long, long, long, long, long)) call->function)(
        r[REG_RDI], r[REG_RSI], r[REG_RDX], r[REG_R10], r[REG_R8], r[REG_R9]);
}

static void on_call(int signal, siginfo_t *info, void *context)
{
    (void) signal;
    greg_t *registers = ((ucontext_t *) context)->uc_mcontext.gregs;
    long result;
    bool restarts;
    processor_relax();
    do {
        result = perform(info->si_syscall, registers);
        scheduler_count_call(result == -EAGAIN);
        restarts = signal_deliver(context, result == -EINTR || result == -ERESTART_CALL);
    } while (result == -ERESTART_CALL && restarts);
    registers[REG_RAX] = result == -ERESTART_CALL ? -EINTR : result;
}

static void on_fault(int signal, siginfo_t *info, void *context)
{
    extern const char __ehdr_start[], __etext[];
    greg_t *registers = ((ucontext_t *) context)->uc_mcontext.gregs;
    const char *place = (const char *) registers[REG_RIP];
    if (info->si_code == SI_KERNEL && processor_emulate(registers)) {
        (void) signal_deliver(context, false);
        return;
    }
    if (place >= __ehdr_start && place < __etext)
        fail("the system call %s got a wrong address from %s", name_of(last_call),
             self->process->program);
    signal_deliver_fault(signal, info, context);
}

/* Leaves out the frames of this handler, which come before the interrupted place. */
static void print_stack(const void *interrupted)
{
    void *frames[32];
    const int count = backtrace(frames, COUNT_OF(frames));
    int first = 0;
    while (first < count && frames[first] != interrupted)
        first++;
    for (int i = first; i < count; i++) {
        Dl_info place = {.dli_fname = "code without a file"};
        (void) dladdr(frames[i], &place);
        note("#%d %s in %s+%#lx", i - first, place.dli_sname != NULL ? place.dli_sname : "?",
             place.dli_fname, (long) frames[i] - (long) place.dli_fbase);
    }
}

/* Conclave sends this signal to all processes when its time limit is over. */
static void on_time_limit(int signal, siginfo_t *info, void *context)
{
    (void) signal;
    (void) info;
    Dl_info place = {.dli_fname = "code without a file"};
    if (machine->awaits_event || machine->running != self)
        return;
    const void *interrupted = (void *) ((ucontext_t *) context)->uc_mcontext.gregs[REG_RIP];
    (void) dladdr(interrupted, &place);
    print_stack(interrupted);
    fail("thread %d (%s) of %s spins in %s: it has not waited for anything within "
         "--program-timeout, and no other thread can run until it does",
         self->number, self->name, self->process->program, place.dli_fname);
}

/* Handlers switch threads and call the program, so no real signal is ever blocked. */
static void catch_signal(int signal, void (*handler)(int, siginfo_t *, void *))
{
    const struct action action
        = {handler, SA_SIGINFO | SA_NODEFER | SA_RESTART | HAS_RESTORER, gate_return, 0};
    real(rt_sigaction, signal, &action, NULL, sizeof action.mask);
}

void trap_continue(void)
{
    if (real(prctl, PR_SET_SYSCALL_USER_DISPATCH, PR_SYS_DISPATCH_ON, gate_begin,
             (long) gate_end - (long) gate_begin, NULL)
        != 0)
        fail("the kernel has refused syscall user dispatch");
}

void trap_begin(void)
{
#define LIST_FAMILY(name) name##_calls,
    static const struct call *const families[] = {CALL_FAMILIES(LIST_FAMILY)};
    static const int faults[] = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP};
    for (int i = 0; i < COUNT_OF(families); i++)
        for (const struct call *call = families[i]; call->number >= 0; call++)
            calls[call->number] = call;
    for (int i = 0; i < COUNT_OF(faults); i++)
        catch_signal(faults[i], on_fault);
    catch_signal(SIGSYS, on_call);
    catch_signal(SIGURG, on_time_limit);
    trap_continue();
}
