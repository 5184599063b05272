/* Names the place at which a thread computes without ever waiting. */
#ifndef CONCLAVE_NATIVE_HANG_H
#define CONCLAVE_NATIVE_HANG_H

#include <ucontext.h>

/* Prints the stack of the present thread, which has these registers, and fails the run. */
[[noreturn]] void hang_report(const greg_t *registers);

#endif
