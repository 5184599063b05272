/* The gate: the only instructions from which a system call reaches Linux. */
#ifndef CONCLAVE_NATIVE_REAL_H
#define CONCLAVE_NATIVE_REAL_H

#include <sys/syscall.h>

/* Returns the result of Linux, or minus the number of the error. */
long gate(long number, long a, long b, long c, long d, long e, long f);
/* Returns from a real signal. */
void gate_return(void);
extern char gate_begin[], gate_end[];

/* real(read, fd, into, size) has at least one argument after the name. */
#define real(name, ...) real_with_six(SYS_##name, __VA_ARGS__, 0, 0, 0, 0, 0, 0)
#define real_with_six(number, a, b, c, d, e, f, ...)                                               \
    gate(number, (long) (a), (long) (b), (long) (c), (long) (d), (long) (e), (long) (f))

/* A program can use the descriptors below DESCRIPTORS_MAX. Each process also has these real
 * ones. */
enum {
    DESCRIPTORS_MAX = 1000,
    REAL_HOST_FILES = 1013, /* see installed.h */
    REAL_PADDING,           /* see padding.h */
    REAL_LIFELINE,          /* see confine_lifetime() */
    REAL_LAUNCHER,          /* see loader.h */
    REAL_CHANGES,
    REAL_LOCK, /* after a crash, the next launcher waits until all processes have closed it */
    REAL_LIBRARY,
    REAL_MEMORY,
    REAL_EVENTS,
    REAL_ANSWERS,
    REAL_OUTPUT,
    REAL_DESCRIPTORS_END
};

/* Each process that the simulated kernel ends has this real status. Any other one is an
 * accident. */
#define REAL_EXIT_STATUS 113

#endif
