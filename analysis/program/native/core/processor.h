/* What a program can learn without a system call: the clocks of the vDSO, the time stamp counter,
 * and the features of the processor. */
#ifndef CONCLAVE_NATIVE_PROCESSOR_H
#define CONCLAVE_NATIVE_PROCESSOR_H

#include <elf.h>
#include <ucontext.h>

/* Changes this process's copy of read-only code. False: Linux forbids it. */
bool processor_write_code(const void *place, const char *code, long length);
/* Leads the functions of the vDSO to the simulated clocks. */
void processor_patch_vdso(const Elf64_Ehdr *vdso);
/* Lets rdtsc fault, and cpuid if the processor can do that. The loader needs both instructions. */
void processor_set_faults(bool on);
/* Ends the faults of cpuid, if the start of the program is over. */
void processor_relax(void);
/* Performs the instruction that has faulted. False: it is none of those. */
bool processor_emulate(greg_t *registers);

#endif
