/* Decides what a program gets for anything that Conclave does not simulate. There are two outcomes:
 * an error that a real kernel could give, or the end of the run. Neither is the program's fault. */
#ifndef CONCLAVE_NATIVE_GAPS_H
#define CONCLAVE_NATIVE_GAPS_H

#define GAP_KEY "unsupported" /* of the answer that ends a run */

/* Ends the run with the outcome `unsupported`. */
[[noreturn]] __attribute__((format(printf, 1, 2))) void gap_end_run(const char *format, ...);
/* Notes "WHAT is not simulated, and fails with ERROR" once in a life. Returns minus the error. */
__attribute__((format(printf, 2, 3))) long gap_refuse(int error, const char *what, ...);

/* The result of a call that is in no table. */
long gap_call(int number);
/* gap_refuse() for an argument of the present call: "CALL with WHAT NUMBER is not simulated". */
long gap_refuse_argument(int error, const char *what, long number);
/* Ends the run for such an argument. This is for errors that programs do not expect, and that would
 * silently change what they store or send. */
[[noreturn]] void gap_argument(const char *what, long number);
/* The real disk has no room. The simulated one is never full, so the program must not see that. */
[[noreturn]] void gap_full_disk(void);

/* Functions for calls that always have the same result, and need no note. */
long call_succeeds(void);
long call_is_missing(void); /* as in an older kernel; programs then take another way */
long call_is_forbidden(void);

#endif
