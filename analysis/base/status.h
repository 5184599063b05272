/* Exit statuses of the program, and its messages on standard error. */
#ifndef CONCLAVE_BASE_STATUS_H
#define CONCLAVE_BASE_STATUS_H

#include <stdint.h>

#include "analysis/base/failure.h"

enum exit_status {
    EXIT_WELL = 0,    /* everything went well */
    EXIT_FAILED = 1,  /* an expectation failed, a replay differed, a hunt found nothing, runs
                      * are missing after a merge */
    EXIT_USAGE = 2,   /* the command line or the scenario is wrong */
    EXIT_MACHINE = 3, /* disk full, database locked, gnuplot missing, out of memory */
};

/* Prints "conclave: …" to standard error, and returns `status`. */
#define cli_fail(status, ...) cli_ends_with(cli_say(__VA_ARGS__), status)
int cli_say(const char *format, ...) __attribute__((format(printf, 1, 2)));
static inline enum exit_status cli_ends_with(int, enum exit_status status)
{
    return status;
}

/* Prints to standard error how many runs were ignored because the database has them twice. */
void cli_say_left_out(uint64_t runs);

/* Prints a failure, clears it, and returns its exit status: EXIT_USAGE for a user error,
 * else EXIT_MACHINE. */
enum exit_status cli_fail_with(struct failure *failure);

#endif
