#include "analysis/program/native/core/processor.h"

#include <asm/prctl.h>
#include <cpuid.h>
#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>

#include "analysis/program/native/calls/clocks.h"
#include "analysis/program/native/core/scheduler.h"
#include "analysis/program/native/core/trap.h"

/* ---- The vDSO -------------------------------------------------------------------------------- */

/* A caller first asks for the parameters of its state, and uses the system call if that fails. But
 * glibc 2.41 has asked before this library starts, and passes later errors on to the program. */
static long vdso_getrandom(void *into, size_t size, unsigned, const void *, size_t state_size)
{
    const bool asks_for_parameters = state_size == SIZE_MAX;
    if (asks_for_parameters)
        return call_is_missing();
    machine_draw_bytes(into, size);
    return (long) size;
}

static const struct {
    const char *name;
    void (*function)(void);
} replacements[] = {
    {"__vdso_clock_gettime", (void (*)(void)) sys_clock_gettime},
    {"__vdso_clock_getres", (void (*)(void)) sys_clock_getres},
    {"__vdso_gettimeofday", (void (*)(void)) sys_gettimeofday},
    {"__vdso_time", (void (*)(void)) sys_time},
    {"__vdso_getcpu", (void (*)(void)) sys_getcpu},
    {"__vdso_getrandom", (void (*)(void)) vdso_getrandom},
};

bool processor_write_code(const void *place, const char *code, long length)
{
    const long memory = real(open, "/proc/self/mem", O_WRONLY);
    const bool is_written = real(pwrite64, memory, code, length, place) == length;
    real(close, memory);
    return is_written;
}

/* Kernels forbid either way to change that code, but rarely both. */
static bool overwrite(const Elf64_Ehdr *vdso, char *place, const char *code, long length)
{
    const long size = (long) vdso->e_shoff + (long) vdso->e_shnum * vdso->e_shentsize;
    if (processor_write_code(place, code, length))
        return true;
    if (real(mprotect, vdso, size, PROT_READ | PROT_WRITE) != 0)
        return false;
    memcpy(place, code, length);
    return real(mprotect, vdso, size, PROT_READ | PROT_EXEC) == 0;
}

static void redirect(const Elf64_Ehdr *vdso, const Elf64_Sym *symbol, const char *name)
{
    for (int i = 0; i < COUNT_OF(replacements); i++) {
        if (strcmp(name, replacements[i].name) != 0)
            continue;
        char near[] = "\xe9----", far[] = "\x48\xb8--------\xff\xe0"; /* jmp; movabs and jmp */
        char *place = (char *) vdso + symbol->st_value;
        const long distance = (char *) replacements[i].function - (place + sizeof near - 1);
        memcpy(near + 1, &distance, 4);
        memcpy(far + 2, &replacements[i].function, 8);
        /* With random addresses, the vDSO can be far away. Its functions are aligned to 16
         * bytes. */
        const bool is_near = distance == (int32_t) distance;
        if (!overwrite(vdso, place, is_near ? near : far, (is_near ? sizeof near : sizeof far) - 1))
            gap_end_run("the host forbids Conclave to replace the clocks in the vDSO");
    }
}

void processor_patch_vdso(const Elf64_Ehdr *vdso)
{
    const char *base = (const char *) vdso;
    const Elf64_Shdr *sections = (const Elf64_Shdr *) (base + vdso->e_shoff);
    for (const Elf64_Shdr *s = sections; s < sections + vdso->e_shnum; s++) {
        const Elf64_Sym *symbols = (const Elf64_Sym *) (base + s->sh_offset);
        for (size_t i = 0; s->sh_type == SHT_DYNSYM && i < s->sh_size / sizeof *symbols; i++)
            redirect(vdso, &symbols[i], base + sections[s->sh_link].sh_offset + symbols[i].st_name);
    }
}

/* ---- Instructions ---------------------------------------------------------------------------- */

/* While cpuid faults, each switch between real processes is slow, above all in a virtual machine.
 * Programs ask for the features at their start. */
#define CPUID_FAULT_TIME SECOND
static long cpuid_faults_until = NEVER;

void processor_relax(void)
{
    if (machine->now < cpuid_faults_until)
        return;
    cpuid_faults_until = NEVER;
    real(arch_prctl, ARCH_SET_CPUID, 1);
}

void processor_set_faults(bool on)
{
    cpuid_faults_until = machine->now + CPUID_FAULT_TIME;
    real(prctl, PR_SET_TSC, on ? PR_TSC_SIGSEGV : PR_TSC_ENABLE);
    real(arch_prctl, ARCH_SET_CPUID, !on);
}

/* Hides the generators of random numbers, and the number of the real core. */
static void emulate_cpuid(greg_t *r)
{
    const uint32_t leaf = r[REG_RAX], part = r[REG_RCX];
    uint32_t a, b, c, d;
    real(arch_prctl, ARCH_SET_CPUID, 1);
    __asm__ volatile("cpuid"
                     : "=a"(a), "=b"(b), "=c"(c), "=d"(d)
                     : "a"(leaf), "c"(part)
                     : "memory");
    real(arch_prctl, ARCH_SET_CPUID, 0);
    if (leaf == 1) {
        b &= 0xffffff;
        c &= ~bit_RDRND;
    } else if (leaf == 7 && part == 0) {
        b &= ~bit_RDSEED;
        c &= ~bit_RDPID;
    } else if (leaf == 0xb || leaf == 0x1f) {
        d = 0;
    }
    r[REG_RAX] = a;
    r[REG_RBX] = b;
    r[REG_RCX] = c;
    r[REG_RDX] = d;
}

bool processor_emulate(greg_t *r)
{
    const unsigned char *code = (const unsigned char *) r[REG_RIP];
    const bool is_cpuid = code[0] == 0x0f && code[1] == 0xa2;
    const bool is_rdtsc = code[0] == 0x0f && code[1] == 0x31;
    const bool is_rdtscp = code[0] == 0x0f && code[1] == 0x01 && code[2] == 0xf9;
    if (is_cpuid) {
        emulate_cpuid(r);
    } else if (is_rdtsc || is_rdtscp) { /* the counter has 1 GHz */
        scheduler_charge(WORK_CLOCK);
        r[REG_RAX] = (uint32_t) clocks_read(CLOCK_MONOTONIC);
        r[REG_RDX] = clocks_read(CLOCK_MONOTONIC) >> 32;
        r[REG_RCX] = is_rdtscp ? 0 : r[REG_RCX];
    } else {
        return false;
    }
    r[REG_RIP] += is_rdtscp ? 3 : 2;
    return true;
}
