/* `sweep --each-fault`: divides the entries of `faults` into failures, each of which runs alone. */
#ifndef CONCLAVE_RUNNER_EACH_FAULT_H
#define CONCLAVE_RUNNER_EACH_FAULT_H

#include "analysis/base/status.h"
#include "scenarios/language/language.h"
#include "scenarios/language/text/arena.h"

struct lone_failure {
    const char *name;       /* no other failure of the scenario has it */
    struct override faults; /* leaves only its entries in the scenario */
};

struct lone_failures {
    struct lone_failure *all; /* in the order of their first entries */
    unsigned count;
};

/* Entries with one name form one failure. An entry without a name that needs another one, such as a
 * `restart`, joins that one. The result lives in the arena. Errors go to standard error. */
enum exit_status each_fault_divide(const struct scenario *scenario, struct arena *arena,
                                   struct lone_failures *failures);

/* The name of an entry of `faults`, or else its kind and target as they are written: "crash dc2".
 * The text lives in the arena. */
const char *each_fault_label(struct arena *arena, const struct scenario *scenario, uint32_t fault);

#endif
