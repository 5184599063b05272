/* Classifies the x86-64 instructions that a spin-wait can consist of: see spins.h. */
#ifndef CONCLAVE_NATIVE_INSTRUCTIONS_H
#define CONCLAVE_NATIVE_INSTRUCTIONS_H

/* True if the instruction changes only general registers and status flags, or sets bits of the
 * memory to values that those determine. False for an increment of memory, for a system call, for
 * all instructions that are not known here, and for an address that cannot be read. */
bool instruction_is_repeatable(long address);

#endif
