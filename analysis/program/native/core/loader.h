/* Runs a program into which the GNU loader cannot bring the kernel: a static one, or one with
 * another loader. Linux runs the launcher in its place, with the same arguments. Before any code of
 * the launcher runs, the kernel maps the program and jumps to it. The launcher only lends its C
 * library. */
#ifndef CONCLAVE_NATIVE_LOADER_H
#define CONCLAVE_NATIVE_LOADER_H

#include <elf.h>

/* `stack` is as Linux has made it, and `facts` is its auxiliary vector. */
[[noreturn]] void loader_run(long *stack, Elf64_auxv_t *facts);

#endif
